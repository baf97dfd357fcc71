//! Tests for the explanations of console entries.

mod examples;
mod network;
mod random;

use etcdscope::{
    session::{
        ALL_MEMBERS,
        model::{ConsoleEntry, ConsoleQuery, EntryContent},
        script::parse_new_settings,
    },
    units::Say as _,
};
use explanation::{Answer, Explanation, Fate, Lane, Step, explain, subjects};

use super::*;

/// Returns a playground's cluster with these settings.
fn cluster(settings: &str) -> Session {
    let settings = parse_new_settings(settings).expect("the settings are valid");
    let mut session = Session::ready_with_settings(settings);
    let (shell, endpoint) = (SHELL.to_owned(), ALL_MEMBERS.to_owned());
    assert_eq!(
        session.apply_input(Input::Endpoint { shell, endpoint }),
        Ok(())
    );
    session
}

/// Types a line as the playground does, and lets `ms` pass.
fn enter(session: &mut Session, line: &str, ms: u64) {
    let mut shell = session.prompt_shell().to_owned();
    if session.shell_state(&shell) != Some(ShellState::Idle) {
        let (copy, name) = session.shell_copy(&shell);
        if session.apply_input(copy).is_ok() {
            shell = name;
        }
    }
    submit(session, &shell, line);
    session.advance(Micros::from_ms(ms));
}

fn entries(session: &Session) -> Vec<ConsoleEntry> {
    session.console(&ConsoleQuery::latest(usize::MAX)).entries
}

fn entry_text(entry: &ConsoleEntry) -> String {
    match &entry.content {
        EntryContent::Output(output) => format!("{} {:?}", output.command.text, output.rows),
        EntryContent::Event(event, _) => event.to_string(),
        other => format!("{other:?}"),
    }
}

/// Formats an explanation with one line for each row, and its arrows in brackets.
fn render(explanation: &Explanation) -> String {
    let lane = |lane| match lane {
        Lane::Member(member) => (member + 1).to_string(),
        Lane::Client(_) => "client".to_owned(),
    };
    let mut lines = vec![explanation.answer.to_string()];
    lines.extend(explanation.advice.map(|advice| advice.to_string()));
    for row in &explanation.rows {
        let mut line = format!("- {}", row.step);
        for arrow in &row.arrows {
            line += &format!(
                " [{}>{} {:?}]",
                lane(arrow.from),
                lane(arrow.to),
                arrow.fate
            );
        }
        lines.push(line);
    }
    lines.join("\n")
}
