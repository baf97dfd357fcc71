//! One entry of the console: an event, a command with its output, or output that arrived later.

use std::{cell::RefCell, rc::Rc};

use yew::prelude::*;

use super::{
    Change, Usage,
    chips::color_name,
    output::{has_room_for_buttons, is_short, render_output, render_repeat_button},
    what_if_editor::{Editable, WhatIfEditor},
    why_button::{WhatIfButton, Why, WhyButton},
};
use crate::{
    i18n::TerminalStrings as _,
    terminal::{
        error_cause::use_error_catalog,
        memory::PromptMemory,
        release_diff::{ReleaseDiff, use_release_diff},
        row::render_trace_tag,
        waiting::render_status_row,
    },
};
use ctl::job::Signal;
use session::{
    model::Event,
    model::{CommandOutput, ConsoleEntry, EntryContent, JobKind, OutputRow},
    view::{Line, LineKind, Shell},
};
use ui_base::{
    components::{Button, Size},
    drawing::{formatting::format_minutes_seconds, icon::Glyph, prose::render_prose},
    i18n::Strings,
    platform::{browser, focus},
};
use ui_host::{
    follow::SharedSelection,
    host::{CaptionTarget, Host, Session, StableHost},
};

/// What all entries of a console use.
pub(super) struct Shared {
    pub memory: Rc<RefCell<PromptMemory>>,
    pub usage: Usage,
    pub on_change: Callback<Change>,
}

impl PartialEq for Shared {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub entry: ConsoleEntry,
    pub shared: Rc<Shared>,
    pub words: &'static Strings,
    pub host: StableHost,
    /// Set if the entry must be rendered again whenever the session changes.
    pub live_host: Option<Host>,
    /// The name of the command's client, if there are several.
    pub client: Option<AttrValue>,
    /// The selection, with `Usage::NamedShells`.
    pub follow: Option<SharedSelection>,
    /// The kind and name of the command's job, while that runs.
    pub job: Option<(JobKind, String)>,
    /// The command's shell, if the command still runs and this is its newest entry.
    pub running_shell: Option<Shell>,
    /// The search term, and the row key of the current match if it is in this entry.
    pub find: (AttrValue, Option<String>),
    pub is_expanded: bool,
    /// Whether the command's actions are shown.
    pub is_open: bool,
    /// Whether a screen reader may read the output aloud.
    pub is_announced: bool,
    pub is_tab_stop: bool,
    /// The state of the entry's *Why?* button, if it has one.
    pub why: Option<Why>,
    /// Set if the entry has *What if…*.
    pub editable: Option<Editable>,
    /// Whether the user may add a caption above the entry.
    pub takes_caption: bool,
}

/// Returns the key of a row. Row 0 is the command or the sentence, and the output follows.
pub(super) fn row_key(entry: u64, row: usize) -> String {
    format!("{entry}.{row}")
}

pub(super) fn id_in_key(key: &str) -> Option<u64> {
    key.split_once('.')?.0.parse().ok()
}

#[component]
pub(super) fn Entry(props: &Props) -> Html {
    let StableHost(host) = &props.host;
    let output = match &props.entry.content {
        EntryContent::Output(output) => Some(&**output),
        _ => None,
    };
    let exit = output.and_then(|output| output.command.did.as_ref()?.exit);
    let redraw = use_force_update();
    use_error_catalog(exit.is_some_and(|code| code != 0), &redraw);
    let no_command = Line::default();
    let (shell, command) =
        output.map_or(("", &no_command), |output| (&output.shell, &output.command));
    // Challenges offer no such help.
    let should_compare = props.follow.is_some()
        && props.is_tab_stop
        && exit.is_some()
        && host.read(Session::task).is_none();
    let diff = use_release_diff(host, shell, command, should_compare, props.words);
    output.map_or_else(
        || render_event(props),
        |output| render_command(props, output, diff),
    )
}

fn revision_label(revision: u64) -> String {
    format!("rev {revision}")
}

/// Screen readers hear of the cluster's changes from one place, whichever screen is open. `Usage::NamedShells`
/// also confirms each fault here.
fn render_event(props: &Props) -> Html {
    let Props {
        entry,
        words,
        find,
        shared,
        ..
    } = props;
    let is_live = shared.usage == Usage::NamedShells
        && !entry.is_later
        && matches!(entry.content, EntryContent::Fault(_));
    let sentence = words
        .language
        .sentence_of(&entry.content)
        .unwrap_or_default();
    let (tone, times, text) = match &entry.content {
        EntryContent::Event(event, times) => {
            let tone = match event.claim {
                Event::LeaseExpired(..) => Some("lease"),
                Event::Elected(..) => Some("leader"),
                Event::CommittedLate(_) => Some("caution"),
                _ => event.claim.tone().filter(|_| !event.claim.may_repeat()),
            };
            (tone, *times as u64, render_prose(&sentence))
        }
        _ => (Some("fault"), 1, sentence.into()),
    };
    let margin = html! {
        <>
            if let Some(revision) = entry.revision { <b>{ revision_label(revision) }</b>{ " · " } }
            { format_minutes_seconds(entry.at.stamp.time) }
        </>
    };
    let id = entry.id;
    let toggle = shared.on_change.reform(move |_| Change::ToggleActions(id));
    html! {
        <div class="entry" data-entry="event" data-open={props.is_open.then_some("true")} data-explained={is_explained(props)} data-tone={tone} data-later={entry.is_later.then_some("true")} aria-live={(!is_live).then_some("off")}>
            <p class="entry__event" data-found={find.1.is_some().then_some("here")}>
                <span>{ text }if times > 1 { { " " }<b>{ (words.console().repeat)(1, times) }</b> }{ render_why_button(props, true).or_else(|| render_what_if_button(props, true)) }</span>
                if props.takes_caption {
                    <button type="button" class="entry__margin" tabindex="-1" aria-expanded={props.is_open.to_string()} onclick={toggle}>{ margin }</button>
                } else {
                    <span class="entry__margin">{ margin }</span>
                }
            </p>
            if props.is_open { <div class="entry__actions">{ render_caption_button(props) }</div> }
            { render_editor(props) }
        </div>
    }
}

fn render_command(props: &Props, output: &CommandOutput, diff: Option<ReleaseDiff>) -> Html {
    let Props {
        entry, words, job, ..
    } = props;
    let (StableHost(host), strings) = (&props.host, words.console());
    let time = format_minutes_seconds(entry.at.stamp.time);
    // A traced command has its revision on a button of its own.
    let revision = entry.revision.filter(|_| props.follow.is_none());
    let margin_text = match (revision, output.last_printed_at) {
        (Some(revision), _) => revision_label(revision),
        (_, Some(last)) if output.renewals > 1 => {
            format!("{time}–{}", format_minutes_seconds(last))
        }
        _ => time,
    };
    let is_write = revision.map(|_| "true");
    let kind = job
        .as_ref()
        .map(|(kind, _)| kind)
        .or(output.client.as_ref());
    let has_actions = output.is_start && !props.shared.usage.is_guided();
    let (badge, other_output) = diff.unwrap_or_default();
    let is_stop = !output.is_start
        && match &output.rows[..] {
            [OutputRow::Line(line)] => line.kind == LineKind::Interrupt,
            // A job prints nothing when its shell is closed.
            [] => output.client.is_some() && job.is_none() && output.renewals == 0,
            _ => false,
        };
    let (label, margin) = if output.is_start {
        let id = entry.id;
        let margin = html! {
            <>
                { badge }
                if is_short(&output.command.text) { { render_what_if_button(props, false) } }
                if has_actions {
                    <button type="button" class="entry__margin" data-write={is_write} aria-live="off" aria-expanded={props.is_open.to_string()}
                        aria-label={(strings.actions)(&margin_text)} aria-description={output.command.text.lines().next().unwrap_or_default().to_owned()}
                        tabindex={if props.is_tab_stop { "0" } else { "-1" }} onclick={props.shared.on_change.reform(move |_| Change::ToggleActions(id))}>
                        { margin_text }
                    </button>
                } else {
                    <span class="entry__margin" data-write={is_write} aria-live="off">{ margin_text }</span>
                }
            </>
        };
        (None, margin)
    } else {
        let name = job
            .as_ref()
            .filter(|(kind, _)| !matches!(kind, JobKind::Command(_)))
            .map(|(_, name)| name.clone());
        let name = name.or_else(|| Some(ui_host::jobs::describe(output.client.as_ref()?, words)));
        let (is_code, name) = (
            name.is_none() && !is_stop,
            name.unwrap_or_else(|| output.command.text.clone()),
        );
        let is_killed =
            output.command.did.as_ref().and_then(|did| did.exit) == Some(Signal::Kill.exit_code());
        let name = match (is_stop, is_killed) {
            (true, true) => (strings.killed)(&name),
            (true, false) => (strings.stopped)(&name),
            (false, _) => name,
        };
        let tag = props
            .follow
            .as_ref()
            .and_then(|follow| render_trace_tag(&output.command, &output.shell, follow, words));
        let label = html! {
            <p class="entry__label" data-name={props.client.clone()}>
                <b data-code={is_code.then_some("true")} title={name.clone()}>{ name }</b>
                if output.renewals > 0 { { render_repeat_button(props, 1, output.renewals as u64) } }
                <span class="entry__margin" data-write={is_write} aria-live="off">{ tag }{ margin_text }</span>
            </p>
        };
        (Some(label), Html::default())
    };
    let has_failed = output
        .command
        .did
        .as_ref()
        .is_some_and(|did| did.exit.is_some_and(|code| code != 0));
    let why_button = render_why_button(props, props.is_tab_stop || has_failed);
    // A job's own entry keeps growing for as long as it runs.
    let is_live = props.is_announced
        && !entry.is_later
        && !(output.is_start && job.is_some() && output.rows.len() > 3);
    html! {
        <>
            <div class="entry" data-entry={if output.is_start { "command" } else { "output" }} data-client={kind.map(color_name)}
                data-later={entry.is_later.then_some("true")} data-open={props.is_open.then_some("true")} data-explained={is_explained(props)} aria-live={(!is_live).then_some("off")}
                onclick={has_actions.then(|| toggle_actions_on_click(props))}>
                { label.unwrap_or_default() }
                if !is_stop && output.renewals == 0 { { render_output(props, output, margin, other_output, why_button) } } else { { why_button } }
                if has_actions { { render_actions(props, output) } }
                { render_editor(props) }
            </div>
            // Inside the entry, a screen reader would read it out with the command.
            if let Some(shell) = &props.running_shell {
                <div class="entry" data-entry="status" data-client={kind.map(color_name)} aria-live="off">{ render_status_row(host, shell, job.is_some(), output.is_start, words) }</div>
            }
        </>
    }
}

/// A click on a command shows its actions, unless it selects text or hits a control.
fn toggle_actions_on_click(props: &Props) -> Callback<MouseEvent> {
    let id = props.entry.id;
    let on_change = props.shared.on_change.clone();
    Callback::from(move |event: MouseEvent| {
        let is_within = |selector| {
            focus::target_element(event.target())
                .and_then(|target| focus::closest(&target, selector))
                .is_some()
        };
        if is_within(".row[data-kind=command]")
            && !is_within("button, a")
            && !browser::has_text_selection()
        {
            on_change.emit(Change::ToggleActions(id));
        }
    })
}

fn is_explained(props: &Props) -> Option<&'static str> {
    props.why.filter(|why| why.is_open).map(|_| "true")
}

/// Unless the button is `is_prominent` or the latest, it is gray until the user points at its entry.
fn render_why_button(props: &Props, is_prominent: bool) -> Option<Html> {
    let (why, entry) = (props.why?, props.entry.id);
    let about = match &props.entry.content {
        EntryContent::Output(output) => output.command.text.lines().next().map(str::to_owned),
        other => props.words.language.sentence_of(other),
    };
    let is_quiet = !is_prominent && !why.is_latest;
    Some(html! {
        <span class="entry__questions">
            { render_what_if_button(props, true) }
            <WhyButton host={props.host.clone()} words={props.words} {entry} {why} {is_quiet} {about} />
        </span>
    })
}

/// On an earlier entry, the button appears when the user points at the entry: beside the output if that has
/// room, and otherwise beside a short command. It is always among a command's actions.
fn render_what_if_button(props: &Props, is_beside_output: bool) -> Option<Html> {
    let editable = props.editable.filter(|editable| {
        is_beside_output
            == (editable.is_latest || editable.is_open || has_room_for_buttons(&props.entry))
    })?;
    let next = (!editable.is_open).then_some(editable.command);
    Some(html! {
        <WhatIfButton words={props.words} {editable} onclick={props.shared.on_change.reform(move |_| Change::Edit(next))} />
    })
}

fn render_editor(props: &Props) -> Option<Html> {
    let entry = props
        .editable
        .filter(|editable| editable.is_open && editable.command == props.entry.id)?
        .command;
    let on_close = props.shared.on_change.reform(|()| Change::Edit(None));
    Some(
        html! { <WhatIfEditor host={props.host.clone()} words={props.words} {entry} {on_close} /> },
    )
}

fn render_caption_button(props: &Props) -> Option<Html> {
    let target = CaptionTarget::Entry(props.entry.id);
    let onclick = (props.shared.on_change).reform(move |_| Change::WriteCaption(Some(target)));
    (props.takes_caption).then(|| html! { <Button size={Size::Small} icon={Glyph::Pen} {onclick}>{ props.words.console().add_caption }</Button> })
}

fn render_actions(props: &Props, output: &CommandOutput) -> Html {
    let (StableHost(host), strings, id) = (&props.host, props.words.console(), props.entry.id);
    let on_click = |act: fn(&Host, u64)| {
        let host = host.clone();
        Callback::from(move |_: MouseEvent| {
            act(&host, id);
            // The button is about to be hidden or removed.
            focus::focus_prompt();
        })
    };
    html! {
        <div class="entry__actions" aria-live="off">
            if props.editable.is_some() {
                <Button size={Size::Small} onclick={props.shared.on_change.reform(move |_| Change::Edit(Some(id)))}>{ props.words.what_if().ask }</Button>
            }
            { render_caption_button(props) }
            <Button size={Size::Small} icon={Glyph::Replay} onclick={on_click(Host::replay_from_entry)}>{ strings.replay }</Button>
            if host.can_undo_from_entry(id) {
                <Button size={Size::Small} icon={Glyph::Undo} onclick={on_click(|host, id| _ = host.undo_from_entry(id))}>
                    { if output.is_pasted { strings.undo_paste } else { strings.undo } }
                </Button>
            }
        </div>
    }
}
