//! Helps to diagnose a failing lesson step: finds commands that were rejected before they did
//! anything, and lists the faults that occurred.

use super::expectations::matches_wildcard;
use crate::{
    Session,
    terminal::transcript::Transcript,
    view::{Diagnostic, Line, LineKind},
};
use lesson::{Expect, Step};
use units::Micros;

/// The exit codes of a command that never ran: the shell's for a program that it cannot find or
/// execute, and etcdctl's for bad arguments.
const NEVER_RAN_EXIT_CODES: [i32; 3] = [126, 127, 128];

/// The prefixes of the errors that etcdctl prints for a command line that it cannot parse.
const USAGE_ERROR_PREFIXES: [&str; 2] = ["Error: unknown ", "Error: accepts "];

/// The maximum number of fault descriptions that are reported.
const MAX_LISTED_FAULTS: usize = 4;

impl Session {
    /// Returns the descriptions of the latest faults and repairs at or after `since`. Each is
    /// quoted so that it can be pasted into a lesson's `expect happened` line.
    pub fn fault_names_since(&self, since: Micros) -> Vec<String> {
        let mut names: Vec<String> = Vec::new();
        let faults = self.branches[self.current_branch].chronicle.faults.iter();
        for fault in faults.filter(|fault| fault.at.stamp.time >= since).rev() {
            let name = format!("\"{}\"", fault.what);
            if names.len() < MAX_LISTED_FAULTS && !names.contains(&name) {
                names.push(name);
            }
        }
        names.reverse();
        names
    }
}

/// Returns the first command in a shell that was rejected at or after `since`, and the first
/// line of its error. Returns `None` if there is no such command, or if `step` expects that
/// error.
pub fn find_rejected_command(
    session: &Session,
    step: Option<&Step>,
    since: Micros,
) -> Option<(String, String)> {
    let question = step.and_then(|step| step.question.as_ref());
    let conditions = question.into_iter().flat_map(|question| &question.choices);
    let conditions = conditions.filter_map(|choice| choice.holds.as_ref());
    let expects = step
        .into_iter()
        .flat_map(|step| &step.expects)
        .chain(conditions);
    let patterns = expects.filter_map(|expect| match expect {
        Expect::Printed(lines) => Some(lines),
        _ => None,
    });
    let patterns: Vec<&String> = patterns.flatten().collect();
    let is_expected = |error: &str| {
        patterns
            .iter()
            .any(|patterns| matches_wildcard(error, patterns))
    };
    let mut shells = session.scene.transcripts();
    let found = shells.find_map(|(_, transcript)| first_rejected_command(transcript, since));
    found.filter(|(_, error)| !is_expected(error))
}

/// Returns whether a diagnostic rejects the command itself, as opposed to reporting on its outcome.
const fn is_rejection((diagnostic, _): &(Diagnostic, usize)) -> bool {
    matches!(
        diagnostic,
        Diagnostic::Mistake(_) | Diagnostic::Doubt(_) | Diagnostic::Refused(..)
    )
}

fn first_rejected_command(transcript: &Transcript, since: Micros) -> Option<(String, String)> {
    let mut typed: Option<&Line> = None;
    for line in transcript.lines_from(0).filter(|line| line.time >= since) {
        match line.kind {
            LineKind::Command => typed = Some(line),
            LineKind::Err => {
                let exit = typed.and_then(|line| line.did.as_ref()?.exit);
                let is_usage_error = USAGE_ERROR_PREFIXES
                    .iter()
                    .any(|prefix| line.text.starts_with(prefix));
                let never_ran = exit.is_some_and(|code| NEVER_RAN_EXIT_CODES.contains(&code));
                if is_usage_error
                    || never_ran
                    || line.objection.as_deref().is_some_and(is_rejection)
                {
                    let typed = typed.map_or("", |line| line.text.as_str());
                    return Some((typed.to_owned(), line.text.clone()));
                }
            }
            _ => {}
        }
    }
    None
}
