//! The rows that explain the outcome of a write whose command failed or got no response.
//!
//! They are not part of the command's output and are never copied with it. While the user views the
//! past, outcomes that are still to come appear with the future lines.

use yew::prelude::*;

use super::{lines::KeyedLine, retry};
use session::{
    Seek,
    view::{FailureDetails, Line, LineKind, WriteOutcome, WriteStatus},
};
use ui_base::{
    components::{Button, Size},
    drawing::{formatting::format_seconds, prose::render_prose},
    i18n::Strings,
};
use ui_host::{follow::TraceTarget, host::Host, trace_bar::reveal_in_panel};
use units::Micros;

/// The context needed to render write outcome rows.
#[derive(Clone, Copy)]
pub(super) struct OutcomeContext<'a> {
    pub host: &'a Host,
    pub strings: &'static Strings,
    /// The shell's name.
    pub shell: &'a str,
    /// Called to select a log entry and highlight it in every panel.
    pub choose: &'a Callback<TraceTarget>,
}

/// Returns the index of the last line printed by the command that `lines` starts with. Cluster
/// events after that line are not counted.
pub(super) fn last_output_index<'a>(lines: impl Iterator<Item = &'a Line>) -> usize {
    let command_lines = lines
        .enumerate()
        .take_while(|(index, line)| *index == 0 || line.kind != LineKind::Command);
    let printed = command_lines.filter(|(_, line)| line.kind != LineKind::World);
    printed.last().map_or(0, |(index, _)| index)
}

/// Whether the line is a command that failed or has not exited yet.
fn has_not_succeeded(line: &Line) -> bool {
    line.kind == LineKind::Command && line.did.as_ref().is_some_and(|did| did.exit != Some(0))
}

/// Renders the write outcomes of a transcript's commands. Each group of rows comes with the index
/// of the transcript row that it goes under.
pub(super) fn render_write_outcomes_with_row_indexes(
    context: OutcomeContext<'_>,
    rows: &[KeyedLine],
) -> Vec<(usize, Vec<Html>)> {
    let commands = rows
        .iter()
        .enumerate()
        .filter(|(_, (_, line))| has_not_succeeded(line));
    let outcomes = commands.map(|(index, (_, line))| {
        let from_command = rows[index..].iter().map(|(_, line)| line);
        (
            index + last_output_index(from_command),
            render_command_outcome_rows(context, line),
        )
    });
    outcomes.collect()
}

/// While the user views the past, renders the outcomes that these commands will have at the end of
/// the branch.
pub(super) fn render_future_write_outcomes(
    context: OutcomeContext<'_>,
    rows: &[KeyedLine],
) -> Vec<Html> {
    let commands = rows
        .iter()
        .map(|(_, line)| line)
        .filter(|line| has_not_succeeded(line));
    let fates = commands.flat_map(|line| {
        let later = context
            .host
            .read(|session| session.command_failure_details_at_branch_end(context.shell, line.id));
        let writes = later.map_or_else(Vec::new, |later| later.writes);
        let row = |(write_index, fate): (usize, WriteOutcome)| {
            render_write_outcome_row(context, &fate, (line.id, write_index), true)
        };
        writes.into_iter().enumerate().map(row).collect::<Vec<_>>()
    });
    fates.collect()
}

/// Renders the outcome rows for one command. There are none if the command got a response.
fn render_command_outcome_rows(context: OutcomeContext<'_>, command: &Line) -> Vec<Html> {
    let id = command.id;
    let aftermath = context
        .host
        .read(|session| session.command_failure_details(context.shell, id));
    let is_running = command.did.as_ref().is_none_or(|did| did.exit.is_none());
    // While the command runs, the waiting row explains the delay, so show only lost writes.
    let settled = |fate: &&WriteOutcome| !is_running || fate.outcome.is_lost();
    let writes = aftermath.writes.iter().filter(settled).enumerate();
    let rows = writes.map(|(write_index, fate)| {
        render_write_outcome_row(context, fate, (id, write_index), false)
    });
    rows.chain(render_no_response_row(context, &aftermath, id))
        .collect()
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
    (line, write_index): (u64, usize),
    later: bool,
) -> Html {
    let strings = &context.strings.write_outcome;
    let when = if later { "later" } else { "now" };
    html! {
        <div aria-atomic="true" key={format!("{when} {line} {write_index}")} class="row" data-kind="fate"
            data-fate={outcome_css_name(&fate.outcome)} data-when={when} lang={context.strings.language.tag()}>
            <span class="text">
                if later { { strings.later }{ " " } }
                <b>{ (strings.summary)(&fate.outcome) }</b>{ " " }{ render_prose(&(strings.explanation)(fate)) }
            </span>
            { render_show_entry_button(context, fate) }
        </div>
    }
}

/// Renders the button that shows the write's log entry. If the entry was dropped, the button also
/// seeks to just before that happened.
fn render_show_entry_button(context: OutcomeContext<'_>, fate: &WriteOutcome) -> Html {
    let strings = &context.strings.write_outcome;
    let Some((index, term)) = fate.entry else {
        return Html::default();
    };
    let at = match fate.outcome {
        WriteStatus::Replaced { at, .. } => at,
        WriteStatus::Lost { at } => Some(at),
        _ => None,
    };
    let label = at.map_or_else(
        || strings.show.to_owned(),
        |at| (strings.go_to_time)(&format_seconds(at)),
    );
    let (host, choose) = (context.host.clone(), context.choose.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        let thing = TraceTarget::Entry(index, term);
        choose.emit(thing.clone());
        if let Some(at) = at {
            host.seek(Seek::To(Micros(at.0.saturating_sub(1))));
        }
        reveal_in_panel(&thing);
    });
    html! {
        <Button size={Size::Small} {onclick}>{ label }</Button>
    }
}

/// Renders the row for a command that wrote nothing and got no response: the reason, and a member
/// that would respond.
fn render_no_response_row(
    context: OutcomeContext<'_>,
    aftermath: &FailureDetails,
    line: u64,
) -> Option<Html> {
    let strings = &context.strings.write_outcome;
    let reason = aftermath
        .gave_up
        .as_ref()
        .filter(|_| aftermath.writes.is_empty());
    let reason = (strings.timeout_reason)(reason?)?;
    let other =
        retry::suggest_retry(context.host, context.shell).filter(|again| again.line == line);
    Some(html! {
        <div key={format!("no answer {line}")} class="row" data-kind="fate" data-fate="none"
            aria-atomic="true" lang={context.strings.language.tag()}>
            <span class="text">
                <b>{ strings.no_response }</b>{ " " }{ reason }
                if let Some(other) = &aftermath.ask { { " " }{ (strings.still_available)(&other.member) } }
            </span>
            { retry::render_retry_button(context.host, context.strings, context.shell, other.as_ref()) }
        </div>
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn last_output_index_excludes_trailing_cluster_events() {
        use LineKind::{Command, Err, Out, World};
        let line = |kind| Line {
            kind,
            ..Line::default()
        };
        let end = |kinds: &[LineKind]| {
            let lines: Vec<Line> = kinds.iter().copied().map(line).collect();
            last_output_index(lines.iter())
        };
        assert_eq!(end(&[Command]), 0);
        assert_eq!(end(&[Command, Err, World, Command, Out]), 1);
        assert_eq!(end(&[Command, World, Err]), 2);
    }
}
