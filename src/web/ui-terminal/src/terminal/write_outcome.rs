//! The rows that explain the outcome of a write whose command failed or got no response.
//!
//! They are not part of the command's output and are never copied with it.

use yew::prelude::*;

use super::retry;
use session::{
    Seek,
    view::{FailureDetails, Line, WriteOutcome, WriteStatus},
};
use ui_base::{
    components::{Button, Size},
    drawing::{formatting::format_clock_time, prose::render_prose},
    i18n::Strings,
};
use ui_host::{
    follow::{Subject, reveal_in_panel},
    host::Host,
};
use units::Micros;

/// The context needed to render write outcome rows.
#[derive(Clone, Copy)]
pub(super) struct OutcomeContext<'a> {
    pub host: &'a Host,
    pub strings: &'static Strings,
    /// The shell's name.
    pub shell: &'a str,
    /// Called to select a log entry and highlight it in every panel.
    pub choose: Option<&'a Callback<Option<Subject>>>,
}

/// Renders the outcome rows for one command. There are none if the command got a response.
pub(super) fn render_command_outcome_rows(
    context: OutcomeContext<'_>,
    command: &Line,
) -> Vec<Html> {
    if command.did.as_ref().is_none_or(|did| did.exit == Some(0)) {
        return Vec::new();
    }
    let id = command.id;
    let (aftermath, member, is_stalled) = context.host.read(|session| {
        (
            session.command_failure_details(context.shell, id),
            session.member_of_failure(context.shell, id),
            session.has_stalled_write(context.shell, id),
        )
    });
    let is_running = command.did.as_ref().is_none_or(|did| did.exit.is_none());
    // While the command runs, the waiting row explains the delay, so show only lost writes.
    let settled = |fate: &&WriteOutcome| !is_running || fate.outcome.is_lost();
    let writes = aftermath.writes.iter().filter(settled).enumerate();
    let row = |(index, fate)| render_write_outcome_row(context, fate, index, is_stalled);
    let mut rows: Vec<Html> = writes.map(row).collect();
    let member = member.filter(|_| !is_running && rows.is_empty());
    let sent_to = member.map(|member| (context.strings.write_outcome.sent_to)(&member));
    rows.extend(render_no_response_row(context, &aftermath, id, sent_to));
    rows
}

/// Returns the `data-fate` attribute value for an outcome, which the style sheet uses.
fn outcome_css_name(outcome: &WriteStatus) -> &'static str {
    match outcome {
        WriteStatus::Open | WriteStatus::Waits { .. } => "open",
        WriteStatus::Committed { .. } => "committed",
        _ => "lost",
    }
}

fn render_write_outcome_row(
    context: OutcomeContext<'_>,
    fate: &WriteOutcome,
    index: usize,
    is_stalled: bool,
) -> Html {
    let strings = &context.strings.write_outcome;
    let explanation = match (&fate.outcome, fate.entry) {
        (WriteStatus::Open, None) if is_stalled => (strings.stalled)(&fate.asked),
        (WriteStatus::Open, _) if fate.is_safe => (strings.awaits_commit)(fate),
        _ => (strings.explanation)(fate),
    };
    html! {
        <div aria-atomic="true" key={format!("write {index}")} class="row" data-kind="fate"
            data-fate={outcome_css_name(&fate.outcome)} lang={context.strings.language.tag()}>
            <span class="text">
                <b>{ (strings.summary)(&fate.outcome) }</b>{ " " }
                { render_prose(&explanation) }
            </span>
            { render_show_entry_button(context, fate) }
        </div>
    }
}

/// Renders the button that shows the write's log entry. If the entry was dropped, the button also
/// seeks to just before that happened.
fn render_show_entry_button(context: OutcomeContext<'_>, fate: &WriteOutcome) -> Html {
    let strings = &context.strings.write_outcome;
    let Some(((index, term), choose)) = fate.entry.zip(context.choose) else {
        return Html::default();
    };
    let at = match fate.outcome {
        WriteStatus::Replaced { at, .. } => at,
        WriteStatus::Lost { at } => Some(at),
        _ => None,
    };
    let label = at.map_or_else(
        || strings.show.to_owned(),
        |at| (strings.go_to_time)(&format_clock_time(at)),
    );
    let (host, choose) = (context.host.clone(), choose.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        let thing = Subject::Entry(index, term);
        choose.emit(Some(thing.clone()));
        if let Some(at) = at {
            host.seek(Seek::To(Micros(at.0.saturating_sub(1))));
        }
        reveal_in_panel(&host, &thing);
    });
    html! {
        <Button size={Size::Small} {onclick}>{ label }</Button>
    }
}

/// Renders the row for a command that wrote nothing and failed at a member: that member, the reason for
/// a timeout, and a member that would respond.
fn render_no_response_row(
    context: OutcomeContext<'_>,
    aftermath: &FailureDetails,
    line: u64,
    sent_to: Option<String>,
) -> Option<Html> {
    let strings = &context.strings.write_outcome;
    let reason = aftermath
        .gave_up
        .as_ref()
        .filter(|_| aftermath.writes.is_empty());
    let has_timed_out = reason.is_some();
    let reason = reason.and_then(strings.timeout_reason);
    let sentences: Vec<String> = sent_to.into_iter().chain(reason).collect();
    if sentences.is_empty() {
        return None;
    }
    let other =
        retry::suggest_retry(context.host, context.shell).filter(|again| again.line == line);
    Some(html! {
        <div key={format!("no answer {line}")} class="row" data-kind="fate" data-fate="none"
            aria-atomic="true" lang={context.strings.language.tag()}>
            <span class="text">
                if has_timed_out { <b>{ strings.no_response }</b>{ " " } }
                { sentences.join(" ") }
                if let Some(other) = &aftermath.ask { { " " }{ (strings.still_available)(&other.member) } }
            </span>
            { retry::render_retry_button(context.host, context.strings, context.shell, other.as_ref()) }
        </div>
    })
}
