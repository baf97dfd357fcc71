//! Drives a session as the playground does.

use session::{
    ALL_MEMBERS,
    model::{ConsoleEntry, ConsoleQuery, EntryContent},
    script::parse_config,
};

use super::*;

/// Returns a playground's cluster with these settings.
pub(super) fn cluster(settings: &str) -> Session {
    let settings = parse_config(settings).expect("the settings are valid");
    let mut session = Session::with_ready_cluster(settings);
    let (shell, endpoint) = (SHELL.to_owned(), ALL_MEMBERS.to_owned());
    assert_eq!(
        session.apply_input(Input::Endpoint { shell, endpoint }),
        Ok(())
    );
    session
}

/// Types a line as the playground does, and lets `ms` pass.
pub(super) fn enter(session: &mut Session, line: &str, ms: u64) {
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

pub(super) fn entries(session: &Session) -> Vec<ConsoleEntry> {
    session.console(&ConsoleQuery::latest(usize::MAX)).entries
}

pub(super) fn entry_text(entry: &ConsoleEntry) -> String {
    match &entry.content {
        EntryContent::Output(output) => format!("{} {:?}", output.command.text, output.rows),
        EntryContent::Event(event, _) => event.to_string(),
        other => format!("{other:?}"),
    }
}
