//! Decides how long to stay with a command that does not exit at once: a Go program, or a keep-alive
//! that the author ended with `^C`.
//!
//! Such a command may wait for time to pass, or for a later command. A copy of the session tells which.

use crate::{Outcome, PlannedCommand, evaluate::read_output};
use session::{Action, Session, view::ShellState};
use units::{LeaseId, Micros};

/// Less than the checker's and the page's limits for one command.
const MAX_SECS: u64 = 300;

/// A program that is busy for longer than this probably never exits.
const MAX_BUSY_SECS: u64 = 120;

const TRIAL_STEP: Micros = Micros::from_ms(500);

/// Returns the time at which the command exits, or has printed as much as the article shows. Returns
/// the current time if neither happens soon. `older_leases` existed before the command started.
pub(crate) fn find_end(
    session: &Session,
    step: &PlannedCommand,
    outcome: &Outcome,
    is_interrupted: bool,
    older_leases: &[LeaseId],
) -> Micros {
    let now = session.now();
    let limit = if step.command.line.contains("keep-alive") {
        Micros::from_secs(MAX_SECS)
    } else if session.shell_state(&outcome.shell) == Some(ShellState::Running) {
        Micros::from_secs(MAX_BUSY_SECS)
    } else {
        // Waiting for any other lease would get ahead of the article.
        let leases = session.leases().leases.into_iter();
        let own = leases.filter(|lease| !older_leases.contains(&lease.id));
        let expiry = own.filter_map(|lease| lease.expires).max();
        let wait = expiry.map(|time| time.since(now) + Micros::from_secs(2));
        wait.unwrap_or_default().min(Micros::from_secs(MAX_SECS))
    };
    let is_output = |row: &str| !row.trim().is_empty() && !row.starts_with("^C") && row != "...";
    let shown = step.printed.iter().filter(|row| is_output(&row.1)).count();
    let (mut trial, mut printed_all_at) = (session.clone(), None);
    loop {
        if trial.shell_state(&outcome.shell) == Some(ShellState::Idle) {
            return trial.now();
        }
        if printed_all_at.is_none() {
            let output = read_output(&trial, &outcome.shell, outcome.first_line);
            let count = output.iter().filter(|row| is_output(row)).count();
            printed_all_at = (count >= shown).then(|| trial.now());
        }
        let is_over = trial.now() >= now + limit || is_interrupted && printed_all_at.is_some();
        if is_over || trial.apply(Action::Advance(TRIAL_STEP)).is_err() {
            return printed_all_at.unwrap_or(now);
        }
    }
}
