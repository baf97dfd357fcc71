//! The explanation that the user has opened from a console entry, with its controls.

use std::rc::Rc;

use yew::prelude::*;

use super::{
    comparison::{ComparisonView, Source},
    crashes::{crash_column, render_crash_notes},
    resolve::{Resolved, resolve},
    sequence::{Sequence, shown_rows},
    slices::use_task,
    stores::RenderStore,
    timings::render_timings,
};
use crate::{i18n::TerminalStrings as _, requests::Notations};
use explanation::{Subject, rpc_name};
use session::model::EntryContent;
use ui_base::{
    command::{ExplanationPath, UiCommand, WhatIf},
    components::{Button, Field, IconButton, Size, Variant},
    drawing::{
        icon::Glyph,
        prose::{render_prose, strip_markup},
    },
    i18n::Strings,
    platform::{announce::Announcement, browser, focus},
};
use ui_host::{
    PanelProps,
    effect::{Effect, Owner},
    host::{Host, use_effect_owner, use_host_value},
};
use units::Say as _;
use what_if::{Crashes, Timings};

const BODY_ID: &str = "why-body";

pub(crate) fn why_button_id(entry: u64) -> String {
    format!("why-{entry}")
}

#[derive(PartialEq, Properties)]
pub struct ExplanationPanelProps {
    pub pane: PanelProps,
    /// Draws the store of each run of a comparison. A screen without *What if…* needs none.
    #[prop_or_default]
    pub render_store: Option<RenderStore>,
}

/// Renders nothing while no explanation is open.
#[component]
pub fn ExplanationPanel(
    ExplanationPanelProps { pane, render_store }: &ExplanationPanelProps,
) -> Html {
    let (path, shows_protocol) = use_host_value(&pane.host, |host| {
        let ui = host.ui();
        (ui.explanation().cloned(), ui.shows_protocol())
    });
    html! { if let Some(path) = path { <OpenPanel pane={pane.clone()} {path} {shows_protocol} render_store={render_store.clone()} /> } }
}

#[derive(PartialEq, Properties)]
struct Props {
    pane: PanelProps,
    path: ExplanationPath,
    shows_protocol: bool,
    render_store: Option<RenderStore>,
}

/// Moves the focus into the panel, and back to the entry's button unless the user has put it elsewhere.
#[hook]
fn use_focus(path: &ExplanationPath) {
    let entry = use_mut_ref(|| 0);
    entry.replace(path.entry);
    let is_comparison = path.what_if.as_ref().is_some_and(WhatIf::is_comparison);
    use_effect_with(
        (
            path.entry,
            path.causes.len(),
            is_comparison,
            path.in_replay.clone(),
        ),
        |_| {
            browser::focus_by_id(BODY_ID);
        },
    );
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
    let own = path.clone().with_what_if(None);
    let (state, redraw) = (use_mut_ref(|| (own.clone(), 1)), use_force_update());
    if state.borrow().0 != own && !path.is_edit() {
        // The class has already seen an explanation to which the presenter returns.
        let is_return = state.borrow().0.clone().parent().as_ref() == Some(&own);
        state.replace((own.clone(), if is_return { rows + 1 } else { 1 }));
    }
    if path.what_if.is_some() && !path.is_edit() {
        state.borrow_mut().1 = rows + 1;
    }
    let is_revealing = path.what_if.is_none();
    let shared = state.clone();
    let perform = Callback::from(move |effect| {
        if !is_revealing {
            return;
        }
        let shown = shared.borrow().1.min(rows + 1);
        shared.borrow_mut().1 = if effect == Effect::RevealRow(true) {
            (shown + 1).min(rows + 1)
        } else {
            (shown - 1).max(1)
        };
        redraw.force_update();
    });
    use_effect_owner(host, Some(Owner::Explanation), perform);
    let revealed = if browser::is_presenting() && is_revealing {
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

/// Renders the buttons that ask further questions about an explanation.
fn render_questions(pane: &PanelProps, path: &ExplanationPath, offers: [bool; 2]) -> Html {
    let strings = pane.words.what_if();
    let questions = [
        (WhatIf::Crashes, strings.crashes),
        (WhatIf::Timings, strings.timings),
    ];
    let buttons = questions.into_iter().zip(offers).filter(|(_, is_offered)| *is_offered).map(|((question, text), _)| {
        let is_pressed = path.what_if.as_ref() == Some(&question);
        let next = path.clone().with_what_if((!is_pressed).then_some(question));
        html! { <Button size={Size::Small} {is_pressed} onclick={pane.host.on_click(UiCommand::Explain(Some(next)))}>{ text }</Button> }
    });
    html! { if offers.contains(&true) { <div class="why__questions">{ for buttons }</div> } }
}

#[component]
fn OpenPanel(
    Props {
        pane,
        path,
        shows_protocol,
        render_store,
    }: &Props,
) -> Html {
    let (host, words, strings) = (&pane.host, pane.words, pane.words.explanations());
    let own = (!path.is_edit()).then(|| path.clone().with_what_if(None));
    let resolved = use_memo(own.clone(), |own| {
        host.read(|session| resolve(session, own.as_ref()?))
    });
    let found = resolved.as_ref().as_ref();
    let offers = use_memo(own.clone(), |_| {
        let found = found.filter(|_| host.allows_what_if())?;
        let has_timings = host.read(|session| Timings::applies_to(session, &found.subject));
        Some([
            Crashes::applies_to(&found.subject, &found.explanation),
            has_timings,
        ])
    });
    let offers = offers.unwrap_or_default();
    let has_crashes = offers[0] && matches!(path.what_if, Some(WhatIf::Crashes | WhatIf::Crash(_)));
    let has_timings =
        offers[1] && matches!(path.what_if, Some(WhatIf::Timings | WhatIf::Timing(_)));
    let crashes = use_task((own.clone(), has_crashes), String::new(), || {
        found.filter(|_| has_crashes).map(|found| {
            host.read(|session| Crashes::new(session, &found.subject, &found.explanation))
        })
    });
    let timings = use_task((own, has_timings), String::new(), || {
        found
            .filter(|_| has_timings)
            .map(|found| host.read(|session| Timings::new(session, &found.subject)))
    });
    let rows = found.map_or(0, |found| {
        shown_rows(&found.explanation, *shows_protocol).count()
    });
    let revealed = use_revealed_rows(host, path, rows);
    use_focus(path);
    let source = match (&path.what_if, crashes.as_ref(), timings.as_ref()) {
        (Some(WhatIf::Replaced(text)), ..) => Some(Source::Edit(text.clone().unwrap_or_default())),
        (Some(WhatIf::Removed), ..) => Some(Source::Edit(String::new())),
        (Some(WhatIf::Crash(index)), Some(Ok(crashes)), _) => {
            Some(Source::Crash(crashes.clone(), *index))
        }
        (Some(WhatIf::Timing(seed)), _, Some(Ok(timings))) => {
            Some(Source::Timing(timings.clone(), *seed))
        }
        _ => None,
    };
    if let Some(source) = source {
        return html! { <ComparisonView pane={pane.clone()} path={path.clone()} {source} body_id={BODY_ID} shows_protocol={*shows_protocol} render_store={render_store.clone()} /> };
    }
    let open = |next: fn(ExplanationPath, usize) -> ExplanationPath| {
        let (host, path) = (host.clone(), path.clone());
        Callback::from(move |index| {
            host.dispatch(UiCommand::Explain(Some(next(path.clone(), index))));
        })
    };
    let error = crashes
        .as_ref()
        .and_then(|task| task.as_ref().err())
        .or(timings.as_ref().and_then(|task| task.as_ref().err()));
    let (crashes, timings) = (
        crashes.as_ref().and_then(|task| task.as_ref().ok()),
        timings.as_ref().and_then(|task| task.as_ref().ok()),
    );
    let on_crash = open(|path, index| path.with_what_if(Some(WhatIf::Crash(index))));
    let on_timing = open(|path, seed| path.with_what_if(Some(WhatIf::Timing(seed as u64))));
    let column = crashes.map(|crashes| Rc::new(crash_column(&crashes.borrow(), words, &on_crash)));
    let button = |command: UiCommand, icon: Option<Glyph>, variant, text: &str| {
        html! { <Button size={Size::Small} {variant} {icon} onclick={host.on_click(command)}>{ text }</Button> }
    };
    html! {
        <section class="panel why" aria-label={strings.region} data-testid="why">
            <div class="panel__head">
                if !path.causes.is_empty() { { button(UiCommand::Explain(path.clone().with_what_if(None).parent()), Some(Glyph::Left), Variant::Normal, strings.back) } }
                if path.causes.is_empty() { { render_title(host, path.entry, words) } } else { <h2><span class="unseen">{ strings.region }</span></h2> }
                if let Some(found) = found.filter(|found| found.subjects.len() > 1 && path.causes.is_empty()) {
                    { render_request_choice(host, path.entry, found, words) }
                }
                if revealed <= rows {
                    { button(UiCommand::RevealRow(true), None, Variant::Primary, if revealed < rows { strings.next } else { strings.show_answer }) }
                }
                { render_protocol_switch(host, words) }
                { render_close_button(host, words) }
            </div>
            <div class="why__body" id={BODY_ID} tabindex="0" role="group" aria-label={strings.region}>
                if let Some(error) = error.map(|error| error.say(words.language.speech())) { <p class="why__error">{ render_prose(&error) }<Announcement first=true text={error.clone()} /></p> }
                if let Some(timings) = timings { { render_timings(&timings.borrow(), words, &on_timing) } }
                if let Some(found) = found {
                    <Sequence explanation={found.explanation.clone()} {words} shows_protocol={*shows_protocol} {revealed} on_cause={open(ExplanationPath::with_cause)} {column} />
                }
                if let Some(crashes) = crashes { { render_crash_notes(&crashes.borrow(), words) } }
                if let Some(Subject::Request(request)) = found.filter(|_| path.what_if.is_none() && revealed > rows).map(|found| found.subject) {
                    <Notations pane={pane.clone()} of={request.key} />
                }
            </div>
            { render_questions(pane, path, offers) }
        </section>
    }
}

pub(super) fn render_close_button(host: &Host, words: &Strings) -> Html {
    html! { <IconButton icon={Glyph::Cross} label={words.menu.close} onclick={host.on_click(UiCommand::Explain(None))} /> }
}

fn render_protocol_switch(host: &Host, words: &Strings) -> Html {
    let (strings, is_pressed) = (words.explanations(), host.ui().shows_protocol());
    html! {
        <Button size={Size::Small} variant={Variant::Quiet} {is_pressed} title={strings.protocol_help} onclick={host.on_click(UiCommand::ToggleProtocol)}>
            { strings.protocol }
        </Button>
    }
}

/// A long title ends in an ellipsis, so its tooltip has all of it.
fn render_title(host: &Host, entry: u64, words: &Strings) -> Html {
    let entry = host.read(|session| session.console_entry_with_id(entry));
    let (text, is_command) = match entry.as_ref().map(|entry| &entry.content) {
        Some(EntryContent::Output(output)) => {
            let line = output.command.text.lines().next();
            (line.map(str::to_owned), true)
        }
        other => (
            other.and_then(|other| words.language.sentence_of(other)),
            false,
        ),
    };
    let text = text.unwrap_or_default();
    let title = if is_command {
        text.clone()
    } else {
        strip_markup(&text)
    };
    html! { <h2 {title}>if is_command { <code>{ text }</code> } else { { render_prose(&text) } }</h2> }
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
