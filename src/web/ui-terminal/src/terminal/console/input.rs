//! The area below the transcript, in which the user types.

use std::{cell::RefCell, rc::Rc};

use yew::prelude::*;

use super::{Change, Parts, Usage, footer, prompt_target::PromptTarget};
use crate::terminal::{
    editor::Editor,
    endpoint::{render_endpoint_picker, use_endpoint_picker},
    enlarge::OpenForm,
    memory::PromptMemory,
    prompt::Prompt,
};
use ui_base::command::UiCommand;
use ui_host::host::StableHost;

/// Renders the prompt, or the file editor that takes its place.
#[hook]
pub(super) fn use_input(
    parts: Parts<'_>,
    target: &PromptTarget,
    memory: Rc<RefCell<PromptMemory>>,
    show_latest: &Callback<()>,
    next_entry: u64,
    shows_welcome: bool,
) -> Html {
    let Parts {
        props,
        pane,
        scope,
        clients,
        change,
    } = parts;
    let (host, words, usage, shell) = (&pane.host, pane.words, props.usage, &target.shell);
    let (field, redraw) = (use_node_ref(), use_force_update());
    let picker = use_endpoint_picker(host, Some(shell));
    let on_enter = {
        let (host, change, keeps_filter) = (host.clone(), change.clone(), target.keeps_filter);
        show_latest.reform(move |()| {
            if !keeps_filter {
                change.emit(Change::Filter(None));
            }
            host.dispatch(UiCommand::StayInTour);
        })
    };
    let endpoint_picker =
        html! { if !usage.is_guided() { { render_endpoint_picker(host, shell, &picker, words) } } };
    let has_choice = !clients.choices.is_empty();
    html! {
        <div class="composer" data-shell={shell.name.clone()} data-testid={(!target.has_chip && !has_choice).then(|| format!("shell-{}", shell.name))}>
            { footer::render_past_question(pane) }
            { footer::render_reading_label(pane, shell) }
            if let Some(editing) = host.edited_file(&shell.name) {
                <OpenForm host={StableHost(host.clone())} />
                <Editor host={host.clone()} {words} shell={shell.name.clone()} {editing} />
            } else {
                <Prompt host={host.clone()} {words} shell={shell.name.clone()} kind={shell.kind} state={target.state} lease={shell.lease.clone()}
                    {next_entry} {memory} {field} past={scope.is_past && usage != Usage::Playground} offers_verbs={usage != Usage::Following && !host.has_demonstration()}
                    {endpoint_picker}
                    interrupted_shell={target.interrupted_shell.clone()} client={has_choice.then(|| AttrValue::from(clients.name(&shell.name)))}
                    first_visit={shows_welcome} {on_enter} on_clear={move |()| redraw.force_update()} />
            }
        </div>
    }
}
