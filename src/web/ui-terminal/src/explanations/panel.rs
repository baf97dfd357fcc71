//! The explanation that the user has opened from a console entry, with its controls.

use std::rc::Rc;

use yew::prelude::*;

use super::sequence::{Sequence, shown_rows};
use crate::i18n::TerminalStrings as _;
use explanation::{Explanation, Subject, explain, main_subject, rpc_name, subjects};
use session::{Session, model::EntryContent};
use ui_base::{
    command::{ExplanationPath, UiCommand},
    components::{Button, Field, Size, Variant},
    drawing::{icon::Glyph, prose::render_prose},
    i18n::Strings,
    platform::{browser, focus},
};
use ui_host::{
    PanelProps,
    effect::{Effect, Owner},
    host::{Host, use_effect_owner, use_host_value},
};

const BODY_ID: &str = "why-body";

pub(crate) fn why_button_id(entry: u64) -> String {
    format!("why-{entry}")
}

/// What a path names.
struct Resolved {
    subjects: Vec<Subject>,
    chosen: usize,
    explanation: Rc<Explanation>,
}

/// A path from a URL may name a request or a row that does not exist. It is followed as far as possible.
fn resolve(session: &Session, path: &ExplanationPath) -> Option<Resolved> {
    let subjects = subjects(session, path.entry);
    let chosen = path
        .request
        .filter(|index| *index < subjects.len())
        .unwrap_or_else(|| main_subject(&subjects));
    let mut explanation = explain(session, subjects.get(chosen)?);
    for row in &path.causes {
        let Some(cause) = explanation
            .rows
            .get(*row)
            .and_then(|row| row.cause.as_ref())
        else {
            break;
        };
        explanation = explain(session, cause);
    }
    Some(Resolved {
        subjects,
        chosen,
        explanation: Rc::new(explanation),
    })
}

/// Renders nothing while no explanation is open.
#[component]
pub fn ExplanationPanel(pane: &PanelProps) -> Html {
    let (path, shows_protocol) = use_host_value(&pane.host, |host| {
        let ui = host.ui();
        (ui.explanation().cloned(), ui.shows_protocol())
    });
    html! { if let Some(path) = path { <OpenPanel pane={pane.clone()} {path} {shows_protocol} /> } }
}

#[derive(PartialEq, Properties)]
struct Props {
    pane: PanelProps,
    path: ExplanationPath,
    shows_protocol: bool,
}

/// Moves the focus into the panel, and back to the entry's button unless the user has put it elsewhere.
#[hook]
fn use_focus(path: &ExplanationPath) {
    let entry = use_mut_ref(|| 0);
    entry.replace(path.entry);
    use_effect_with((path.entry, path.causes.len()), |_| {
        browser::focus_by_id(BODY_ID);
    });
    use_effect_with((), move |()| {
        move || {
            if browser::element_exists(".why:focus-within") && !focus::last_input_was_touch() {
                browser::reveal_when_rendered(format!("#{}", why_button_id(*entry.borrow())));
            }
        }
    });
}

/// Returns how many rows a presenter has revealed. A click past either end does nothing, because in
/// the playground behind it the clicker would undo a command.
#[hook]
fn use_revealed_rows(host: &Host, path: &ExplanationPath, rows: usize) -> usize {
    let (state, redraw) = (use_mut_ref(|| (path.clone(), 1)), use_force_update());
    if state.borrow().0 != *path {
        // The class has already seen an explanation to which the presenter returns.
        let is_return = state.borrow().0.clone().parent().as_ref() == Some(path);
        state.replace((path.clone(), if is_return { rows + 1 } else { 1 }));
    }
    let shared = state.clone();
    let perform = Callback::from(move |effect| {
        let shown = shared.borrow().1.min(rows + 1);
        shared.borrow_mut().1 = if effect == Effect::RevealRow(true) {
            (shown + 1).min(rows + 1)
        } else {
            (shown - 1).max(1)
        };
        redraw.force_update();
    });
    use_effect_owner(host, Some(Owner::Explanation), perform);
    let revealed = if browser::is_presenting() {
        state.borrow().1
    } else {
        usize::MAX
    };
    use_effect_with((path.clone(), revealed), move |(_, revealed)| {
        if *revealed <= rows {
            browser::scroll_within_panel(".why li[data-newest]");
        } else if let Some(body) =
            browser::document().and_then(|document| document.get_element_by_id(BODY_ID))
        {
            body.set_scroll_top(0);
        }
    });
    revealed
}

#[component]
fn OpenPanel(
    Props {
        pane,
        path,
        shows_protocol,
    }: &Props,
) -> Html {
    let (host, words, strings) = (&pane.host, pane.words, pane.words.explanations());
    let resolved = use_memo(path.clone(), |path| {
        host.read(|session| resolve(session, path))
    });
    let rows = resolved.as_ref().as_ref().map_or(0, |found| {
        shown_rows(&found.explanation, *shows_protocol).count()
    });
    let revealed = use_revealed_rows(host, path, rows);
    use_focus(path);
    let on_cause = {
        let (host, path) = (host.clone(), path.clone());
        Callback::from(move |row| {
            host.dispatch(UiCommand::Explain(Some(path.clone().with_cause(row))));
        })
    };
    let button = |command: UiCommand, icon: Option<Glyph>, variant, text: &str| {
        html! { <Button size={Size::Small} {variant} {icon} onclick={host.on_click(command)}>{ text }</Button> }
    };
    html! {
        <section class="panel why" aria-label={strings.region} data-testid="why">
            <div class="panel__head">
                if !path.causes.is_empty() { { button(UiCommand::LeaveExplanation, Some(Glyph::Left), Variant::Normal, strings.back) } }
                <h2>if path.causes.is_empty() { { render_title(host, path.entry, words) } } else { <span class="unseen">{ strings.region }</span> }</h2>
                if let Some(found) = resolved.as_ref().as_ref().filter(|found| found.subjects.len() > 1 && path.causes.is_empty()) {
                    { render_request_choice(host, path.entry, found, words) }
                }
                if revealed <= rows {
                    { button(UiCommand::RevealRow(true), None, Variant::Primary, if revealed < rows { strings.next } else { strings.show_answer }) }
                }
                { render_protocol_switch(host, words) }
                { button(UiCommand::Explain(None), None, Variant::Normal, strings.close) }
            </div>
            <div class="why__body" id={BODY_ID} tabindex="0" role="group" aria-label={strings.region}>
                if let Some(found) = resolved.as_ref() {
                    <Sequence explanation={found.explanation.clone()} {words} shows_protocol={*shows_protocol} {revealed} {on_cause} />
                }
            </div>
        </section>
    }
}

pub(crate) fn render_protocol_switch(host: &Host, words: &Strings) -> Html {
    let (strings, is_pressed) = (words.explanations(), host.ui().shows_protocol());
    html! {
        <Button size={Size::Small} variant={Variant::Quiet} {is_pressed} title={strings.protocol_help} onclick={host.on_click(UiCommand::ToggleProtocol)}>
            { strings.protocol }
        </Button>
    }
}

fn render_title(host: &Host, entry: u64, words: &Strings) -> Option<Html> {
    let entry = host.read(|session| session.console_entry_with_id(entry))?;
    Some(match &entry.content {
        EntryContent::Output(output) => {
            html! { <code>{ output.command.text.lines().next() }</code> }
        }
        other => render_prose(&words.language.sentence_of(other)?),
    })
}

fn render_request_choice(host: &Host, entry: u64, found: &Resolved, words: &Strings) -> Html {
    let host = host.clone();
    let onchange = move |event: Event| {
        let request = event
            .target_unchecked_into::<web_sys::HtmlSelectElement>()
            .value()
            .parse()
            .ok();
        host.dispatch(UiCommand::Explain(Some(ExplanationPath {
            request,
            ..ExplanationPath::of_entry(entry)
        })));
    };
    let option = |(index, subject): (usize, &Subject)| {
        let name = format!(
            "{}/{} {}",
            index + 1,
            found.subjects.len(),
            subject.rpc().map_or("", rpc_name)
        );
        html! { <option value={index.to_string()} selected={index == found.chosen}>{ name }</option> }
    };
    html! { <Field><select key={entry} aria-label={words.explanations().request} {onchange}>{ for found.subjects.iter().enumerate().map(option) }</select></Field> }
}
