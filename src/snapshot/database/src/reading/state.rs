//! Exposes the current state of each key, for comparing two databases.

use units::Revision;

use super::{DatabaseReader, index::IndexedKey, report::group_from_totals};
use crate::Group;

/// The state of a key after its latest change.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct KeyState {
    /// Whether the key exists, as opposed to being deleted.
    pub(crate) is_live: bool,
    /// The revision of the key's latest change.
    pub(crate) revision: Revision,
    /// The stored size of the key's latest change, or 0 if the key is deleted.
    pub(crate) bytes: u64,
    /// `None` if the key is deleted, or [`DatabaseReader::hash_values`] has not reached it.
    pub(crate) value_hash: Option<u64>,
}

impl DatabaseReader {
    fn state_of(&self, key: &IndexedKey) -> KeyState {
        let last = self.index.changes.get(key.latest_change);
        last.map_or_else(KeyState::default, |last| KeyState {
            is_live: !last.is_deletion(),
            revision: last.revision(),
            bytes: if last.is_deletion() { 0 } else { last.bytes() },
            value_hash: self.value_hashes.get(last.revision()),
        })
    }

    /// Returns the name and state of every key that has a stored revision.
    pub(crate) fn key_states(&self) -> impl Iterator<Item = (&[u8], KeyState)> {
        let keys = self.index.keys.iter();
        keys.map(|key| (self.index.key_name(key), self.state_of(key)))
    }

    /// Returns the state of a key, or `None` if the database has no revision of it.
    pub(crate) fn key_state(&self, key: &[u8]) -> Option<KeyState> {
        self.index.key(key).map(|key| self.state_of(key))
    }

    /// Returns every key group, without the limit that applies to reports.
    pub(crate) fn all_groups(&self) -> Vec<Group> {
        self.group_totals()
            .into_iter()
            .map(group_from_totals)
            .collect()
    }
}
