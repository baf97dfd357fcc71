//! Edits a past command in place, for a comparison.

use yew::prelude::*;

use crate::{explanations::has_crash_column, i18n::TerminalStrings as _};
use session::{Rebase, Session};
use ui_base::{
    command::{ExplanationPath, UiCommand, WhatIf},
    components::{Button, Size, Variant},
    drawing::prose::render_prose,
    i18n::Strings,
    platform::{announce::Announcement, browser, focus, keys::key_name},
};
use ui_host::host::StableHost;
use units::Say as _;
use what_if::suggestions;

const ROWS_MAX: usize = 8;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Editable {
    /// The ID of the entry with the command. For a typed fault, it precedes the fault's own entry.
    pub command: u64,
    pub is_latest: bool,
    pub is_open: bool,
}

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub host: StableHost,
    pub words: &'static Strings,
    pub entry: u64,
    pub on_close: Callback<()>,
}

fn member_names(session: &Session) -> Vec<String> {
    let members = session.world().nodes().filter(|node| node.is_member());
    members.map(|node| node.member().name.clone()).collect()
}

/// Scrolls to the editor, and puts the caret at the end of its text. A phone's keyboard would hide the suggestions.
#[hook]
fn use_initial_focus(field: &NodeRef) {
    use_effect_with(field.clone(), |field| {
        if let Some(field) = field.cast::<web_sys::HtmlTextAreaElement>() {
            focus::focus_unless_touch(&field);
            drop(field.set_selection_range(u32::MAX, u32::MAX));
        }
        browser::scroll_within_panel(".what-if-editor");
    });
}

#[component]
pub(super) fn WhatIfEditor(
    Props {
        host: StableHost(host),
        words,
        entry,
        on_close,
    }: &Props,
) -> Html {
    let (strings, speech, entry) = (words.what_if(), words.language.speech(), *entry);
    let original = use_memo(entry, |entry| {
        host.read(|session| session.editable_text(*entry))
            .unwrap_or_default()
            .trim_end()
            .to_owned()
    });
    let (text, error, field) = (
        use_state(|| (*original).clone()),
        use_state(|| None),
        use_node_ref(),
    );
    let has_crashes = use_memo(entry, |entry| {
        host.read(|session| has_crash_column(session, *entry))
    });
    let crashes = ExplanationPath::of_entry(entry).with_what_if(Some(WhatIf::Crashes));
    use_initial_focus(&field);
    let compare = {
        let (host, text, error) = (host.clone(), text.setter(), error.setter());
        Callback::from(move |new: String| {
            let refusal = host.read(|session| Rebase::editing(session, entry, &new).err());
            error.set(refusal);
            let what_if = if new.trim().is_empty() {
                WhatIf::Removed
            } else {
                text.set(new.clone());
                WhatIf::Replaced(Some(new))
            };
            if refusal.is_none() {
                host.dispatch(UiCommand::Explain(Some(
                    ExplanationPath::of_entry(entry).with_what_if(Some(what_if)),
                )));
            }
        })
    };
    let close = on_close.reform(|()| focus::focus_prompt());
    let onkeydown = {
        let (compare, close, text) = (compare.clone(), close.clone(), (*text).clone());
        move |event: KeyboardEvent| {
            match key_name(&event).as_str() {
                "Enter" if !event.shift_key() => compare.emit(text.clone()),
                "Escape" => close.emit(()),
                // The transcript would move the focus.
                "ArrowUp" | "ArrowDown" => return event.stop_propagation(),
                _ => return,
            }
            event.prevent_default();
            event.stop_propagation();
        }
    };
    let oninput = {
        let text = text.setter();
        move |event: InputEvent| {
            text.set(
                event
                    .target_unchecked_into::<web_sys::HtmlTextAreaElement>()
                    .value(),
            );
        }
    };
    let choice = |label: Html, new: String| html! { <Button size={Size::Small} onclick={compare.reform(move |_| new.clone())}>{ label }</Button> };
    let suggested = suggestions(&original, &host.read(member_names));
    html! {
        <div class="what-if-editor" role="group" aria-label={strings.ask} aria-live="off">
            if !original.is_empty() {
                <p>{ strings.editor_help }</p>
                <textarea ref={field} aria-label={strings.editor} rows={text.split('\n').count().clamp(2, ROWS_MAX).to_string()} value={(*text).clone()}
                    spellcheck="false" autocapitalize="off" autocorrect="off" autocomplete="off" {oninput} {onkeydown} />
            }
            if let Some(error) = *error { <p class="what-if-editor__error">{ render_prose(&error.say(speech)) }<Announcement first=true text={error.say(speech)} /></p> }
            <div>
                { for suggested.into_iter().map(|found| choice(render_prose(&found.label.say(speech)), found.text)) }
                { choice(strings.leave_out.into(), String::new()) }
                if *has_crashes { <Button size={Size::Small} onclick={host.on_click(UiCommand::Explain(Some(crashes)))}>{ strings.leader_crashes }</Button> }
                <span>
                    <Button size={Size::Small} variant={Variant::Quiet} onclick={close.reform(|_| ())}>{ strings.cancel }</Button>
                    <Button size={Size::Small} variant={Variant::Primary} disabled={*text == *original} onclick={let text = (*text).clone(); compare.reform(move |_| text.clone())}>
                        { strings.compare }
                    </Button>
                </span>
            </div>
        </div>
    }
}
