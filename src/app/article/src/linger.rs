//! Decides how long to stay with a command that does not exit at once: a Go program, or a keep-alive
//! that the author ended with `^C`.
//!
//! Such a command may wait for time to pass, or for a later command. A copy of the session tells which.

use crate::{Outcome, PlannedCommand, evaluate::read_output};
use session::{Session, view::ShellState};
use units::{LeaseId, Micros};

/// Less than the checker's and the page's limits for one command.
const MAX_SECS: u64 = 300;

/// A program that is busy for longer than this probably never exits.
const MAX_BUSY_SECS: u64 = 120;

const TRIAL_STEP: Micros = Micros::from_ms(500);

/// Returns the time at which the command exits, or has printed as much as the article shows. Returns
/// a moment from now if neither happens soon. `older_leases` existed before the command started.
pub(crate) fn find_end(
    session: &Session,
    step: &PlannedCommand,
    outcome: &Outcome,
    is_interrupted: bool,
    older_leases: &[LeaseId],
) -> Micros {
    let now = session.now();
    let is_keep_alive = step.command.line.contains("keep-alive");
    let needs_time = |trial: &Session| {
        let elapsed = trial.now().since(now).as_secs();
        let is_busy = trial.shell_state(&outcome.shell) == Some(ShellState::Running);
        // Waiting for any other lease would get ahead of the article.
        let mut leases = trial.leases().leases.into_iter();
        let has_lease = leases.any(|lease| !lease.kept_alive && !older_leases.contains(&lease.id));
        elapsed < MAX_SECS && (is_keep_alive || has_lease || is_busy && elapsed < MAX_BUSY_SECS)
    };
    let is_output = |row: &str| !row.trim().is_empty() && !row.starts_with("^C") && row != "...";
    let shown = step.printed.iter().filter(|row| is_output(&row.1)).count();
    let (mut trial, mut printed_all_at) = (session.clone(), None);
    // A program also blocks for a moment while it creates a watch, so every command gets one step.
    loop {
        trial.advance(TRIAL_STEP);
        if trial.shell_state(&outcome.shell) == Some(ShellState::Idle) {
            return trial.now();
        }
        if printed_all_at.is_none() {
            let output = read_output(&trial, &outcome.shell, outcome.first_line);
            let count = output.iter().filter(|row| is_output(row)).count();
            printed_all_at = (count >= shown).then(|| trial.now());
        }
        if !needs_time(&trial) || is_interrupted && printed_all_at.is_some() {
            break;
        }
    }
    printed_all_at.unwrap_or(now + TRIAL_STEP)
}
