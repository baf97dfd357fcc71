//! What a key is now, for comparing two databases.

use units::Revision;

use super::{Reading, index::Key, report::group};
use crate::Group;

/// What a database holds of a key.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct State {
    /// The key is there.
    pub(crate) lives: bool,
    /// That of its last change.
    pub(crate) revision: Revision,
    /// Those of its last change.
    pub(crate) bytes: u64,
}

impl Reading {
    fn state_of(&self, key: &Key) -> State {
        let last = self.index.changes.get(key.last);
        last.map_or_else(State::default, |last| State {
            lives: !last.is_deletion(),
            revision: last.revision,
            bytes: if last.is_deletion() { 0 } else { last.bytes() },
        })
    }

    /// All keys that a change is kept of.
    pub(crate) fn states(&self) -> impl Iterator<Item = (&[u8], State)> {
        let keys = self.index.keys.iter();
        keys.map(|key| (self.index.name(key), self.state_of(key)))
    }

    /// What it holds of a key; nothing if it never heard of it.
    pub(crate) fn state(&self, key: &[u8]) -> Option<State> {
        self.index.key(key).map(|key| self.state_of(key))
    }

    /// Keys that belong together, all of them.
    pub(crate) fn all_groups(&self) -> Vec<Group> {
        self.groups().into_iter().map(group).collect()
    }
}
