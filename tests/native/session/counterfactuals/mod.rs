//! Tests for edits of the past, crash columns and other timings.

mod crashes;
mod edits;
mod properties;
mod timings;

use explanation::{Subject, main_subject, subjects};
use what_if::{Comparison, Item, Replay, Row, Task as _, Title};

use super::{typing::*, *};

/// Returns a playground in which each line was followed by its pause, in milliseconds.
fn played(settings: &str, lines: &[(&str, u64)]) -> Session {
    let mut session = cluster(settings);
    for (line, ms) in lines {
        enter(&mut session, line, *ms);
    }
    session
}

fn entry_with(session: &Session, text: &str) -> u64 {
    let all = entries(session);
    let found = all.iter().find(|entry| entry_text(entry).contains(text));
    found
        .unwrap_or_else(|| panic!("no entry has {text}:\n{}", session.console_text()))
        .id
}

fn subject_with(session: &Session, text: &str) -> Subject {
    let all = subjects(session, entry_with(session, text));
    all[main_subject(&all)]
}

fn edited(session: &Session, command: &str, text: &str) -> Replay {
    Replay::of_edit(session, entry_with(session, command), text)
        .expect("the command can be edited")
        .finish()
}

fn describe(item: Option<&Item>) -> String {
    let Some(item) = item else {
        return "-".to_owned();
    };
    let title = match &item.title {
        Title::Command(text) => text.clone(),
        Title::Sentence(session::model::EntryContent::Event(event, _)) => event.to_string(),
        Title::Sentence(_) => "fault".to_owned(),
    };
    item.lines
        .iter()
        .fold(title, |text, line| format!("{text} | {}", line.text))
}

/// Returns the effects, and a line for each difference.
fn summary(replay: &Replay) -> Vec<String> {
    let Comparison {
        effects,
        rows,
        names,
        ..
    } = replay.comparison().expect("the replay has finished");
    let differences = rows.iter().filter_map(|row| match row {
        Row::Changed(difference) => {
            let note = difference
                .note
                .as_ref()
                .map(|note| format!(" ({})", names.name(note)))
                .unwrap_or_default();
            Some(format!(
                "{} => {}{note}",
                describe(difference.old.as_ref()),
                describe(difference.new.as_ref())
            ))
        }
        Row::Unchanged(_) => None,
    });
    effects
        .iter()
        .map(|effect| names.name(effect).to_string())
        .chain(differences)
        .collect()
}
