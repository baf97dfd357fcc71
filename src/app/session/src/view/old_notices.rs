//! The wording that fault notices had in commit `474a7b4b`, on which two stored formats depend.
//!
//! Lesson files match notices by their text, as in `expect happened "infra1 isolated"`. Submitted
//! lab sheets contain a hash that covers the notices of their experiments. Users never see this
//! wording.

use super::FaultEvent;
use crate::terminal::released_wording::released_wording;

/// Pairs of a notice phrase of commit `2926b7da` and its original wording. Later changes go in
/// [`released_wording`], like those of any other message.
const REWORDED: &[(&str, &str)] = &[
    ("shut down gracefully", "stopped in order"),
    ("restarted gracefully", "restarted in order"),
    ("as a new single-member cluster", "as a cluster of its own"),
    ("election timer expired", "election timer ran out"),
    ("disconnected from the cluster", "cut off from the members"),
    (" reconnected", " connected again"),
    ("wall clock is correct again", "wall clock is right"),
    ("clocks no longer drift", "clocks run right"),
    ("disk is back to normal speed", "disk is as fast as before"),
    ("disk has free space again", "disk has room again"),
    (
        "last WAL record is half-written (torn write)",
        "last record is torn",
    ),
    ("WAL is corrupt", "log is damaged"),
    (
        "clocks and disk are back to normal",
        "clocks and disk are healed",
    ),
    ("delivered immediately", "delivered at once"),
    ("put on hold", "held up"),
];

impl FaultEvent {
    /// Returns the notice's original wording (as of commit `474a7b4b`), which lesson files and
    /// hashes depend on.
    pub(crate) fn legacy_text(&self) -> String {
        let notice = self.to_string();
        let notice = released_wording(&notice).unwrap_or(notice);
        old_wording(&notice).unwrap_or(notice)
    }
}

/// Converts a notice's text to its original wording. Returns `None` if the notice was never
/// reworded.
fn old_wording(notice: &str) -> Option<String> {
    if let Some(link) = notice.strip_suffix(" extra latency") {
        return Some(link.replacen(" has ", " takes ", 1) + " longer");
    }
    if let Some((rule, state)) = notice
        .strip_prefix("Raft rule ")
        .and_then(|rest| rest.split_once(' '))
    {
        return Some(match state.starts_with("disabled") {
            true => format!("not etcd any more: {rule} off"),
            false => format!("{rule} on again"),
        });
    }
    let (new, old) = REWORDED.iter().find(|(new, _)| notice.contains(new))?;
    Some(notice.replacen(new, old, 1))
}
