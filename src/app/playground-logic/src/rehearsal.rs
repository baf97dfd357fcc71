//! The cleanup that an operator rehearses on a copy of a database, and what it has freed so far.

use session::{Input, Session, view::Alarm};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rehearsal {
    /// The size of the file that the cluster was restored from.
    pub snapshot_bytes: u64,
    /// The size of the largest member's database.
    pub bytes: u64,
    /// The number of revisions that a compaction would discard the old values of.
    pub history_revisions: u64,
    /// Whether NOSPACE is the alarm to disarm. Disarming would also clear CORRUPT.
    pub is_full: bool,
}

impl Rehearsal {
    /// Returns `None` unless the session began with a snapshot.
    pub fn of(session: &Session) -> Option<Self> {
        let Input::Borrow(snapshot) = session.inputs().next()? else {
            return None;
        };
        let states = session.world().nodes().map(|node| node.state());
        let largest = states.max_by_key(|state| state.file_bytes())?;
        Some(Self {
            snapshot_bytes: snapshot.size,
            bytes: largest.file_bytes(),
            history_revisions: largest
                .store
                .revision()
                .saturating_sub(largest.store.compacted().max(1).cast_unsigned()),
            is_full: matches!(session.health().alarm, Some(Alarm::NoSpace(_))),
        })
    }

    /// Returns the commands that compact, defragment and disarm, as the snapshot viewer recommends them.
    pub fn commands() -> Vec<String> {
        runbook::commands("reclaim-space", &[])
    }
}
