//! Tests for the event log, through the console's view model.

mod clients;
mod entries;
mod folding;
mod jobs;
mod members;
mod origins;
mod records;
mod replay;

use session::{
    model::{CommandOutput, ConsoleEntry, ConsoleQuery, EntryContent, OutputRow},
    view::Line,
};
use units::{Say as _, Speech};

use super::*;

/// Types a line as the playground does: in a copy of the shell if its command keeps running.
fn enter(session: &mut Session, line: &str) {
    let mut shell = session.prompt_shell().to_owned();
    if session.keeps_running(&shell) {
        let (copy, name) = session.shell_copy(&shell);
        session.apply_input(copy).expect("the shell can be copied");
        shell = name;
    }
    submit(session, &shell, line);
    advance(session, Micros::from_ms(600));
}

fn session_after(lines: &[&str]) -> Session {
    let mut session = ready_session();
    let (shell, endpoint) = (SHELL.to_owned(), session::ALL_MEMBERS.to_owned());
    session
        .apply_input(Input::Endpoint { shell, endpoint })
        .expect("the shell exists");
    lines.iter().for_each(|line| enter(&mut session, line));
    session
}

fn entries(session: &Session) -> Vec<ConsoleEntry> {
    session.console(&ConsoleQuery::latest(usize::MAX)).entries
}

fn output_of(entry: &ConsoleEntry) -> Option<&CommandOutput> {
    match &entry.content {
        EntryContent::Output(output) => Some(output),
        _ => None,
    }
}

fn row_texts(rows: &[OutputRow]) -> Vec<String> {
    let text = |row: &OutputRow| match row {
        OutputRow::Line(line) => Line::clone(line).text,
        OutputRow::Repeat { times, .. } => format!("×{times}"),
        OutputRow::Gap(lines) => format!("({lines} more)"),
    };
    rows.iter().map(text).collect()
}

/// Describes an entry in one line. `$` marks a command, and `>` its later output.
fn describe(entry: &ConsoleEntry) -> String {
    let text = match &entry.content {
        EntryContent::Output(output) => {
            let sign = if output.is_start { '$' } else { '>' };
            let parts = [
                vec![format!("{sign} {}", output.command.text)],
                row_texts(&output.rows),
            ];
            parts.concat().join("|")
        }
        EntryContent::Event(event, 1) => event.say(Speech::ENGLISH),
        EntryContent::Event(event, times) => format!("{} ×{times}", event.say(Speech::ENGLISH)),
        _ => "fault".to_owned(),
    };
    entry
        .revision
        .map_or(text.clone(), |revision| format!("{text} [rev {revision}]"))
}

fn transcript(session: &Session) -> Vec<String> {
    entries(session).iter().map(describe).collect()
}

/// Asserts that the transcript has entries with these texts, in this order.
#[track_caller]
fn assert_in_order(session: &Session, expected: &[&str]) {
    let all = transcript(session);
    let mut rest = all.iter();
    for text in expected {
        assert!(
            rest.any(|entry| entry.contains(text)),
            "{text} is missing or too early in {all:#?}"
        );
    }
}

/// Returns the output rows of the last entry.
fn last_rows(session: &Session) -> Vec<String> {
    let last = entries(session).pop().expect("the console has an entry");
    row_texts(&output_of(&last).expect("the last entry is output").rows)
}
