//! The limits of what can be handed in. The app refuses the command that crosses one.

use super::{Homework, format::sessions_text};
use crate::{
    Seek, Session, play,
    script::{Script, Style},
};
use units::Micros;

/// The maximum simulated time of a session, summed over its branches. It bounds the cost of a replay.
const MAX_SIMULATED_TIME: Micros = Micros::from_secs(12 * 3_600);

pub(super) const MAX_SESSIONS: usize = 100;

pub(super) fn is_within_time_limit(script: &Script) -> bool {
    let durations = script.branches.iter().map(|branch| {
        let start = branch.fork.map_or(Micros::ZERO, |fork| fork.at.place.time);
        branch.end.time.since(start).0
    });
    durations.fold(0, u64::saturating_add) <= MAX_SIMULATED_TIME.0
}

/// Returns `None` if the session exceeds the time limit.
pub fn script_to_hand_in(session: &Session) -> Option<String> {
    let script = session.to_script().filter(is_within_time_limit)?;
    Some(script.to_text(Style::Readable))
}

/// Returns whether these scripts fit into one submission.
pub fn is_within_size_limit(scripts: &[String]) -> bool {
    scripts.len() <= MAX_SESSIONS && sessions_text(scripts).len() <= Homework::MAX_BYTES
}

/// Returns the session's current branch as it was before its last command, or `None` if it has none.
pub fn without_last_command(session: &Session) -> Option<Session> {
    let mut earlier = session.clone();
    earlier.seek(Seek::At(play::undo_position(session)?)).ok()?;
    earlier.discard_future_and_other_branches();
    Some(earlier)
}
