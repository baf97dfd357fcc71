//! Compares two databases, both by key group and by individual key.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::{DatabaseReader, escape_key, reading::KeyState};
use kubernetes::{ObjectName, parse_object_key};

/// The maximum number of changed keys that a comparison lists. The largest size changes are kept.
const MAX_LISTED_KEYS: usize = 1000;

/// The differences between an old database and a new one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Comparison {
    /// The groups of keys with a common prefix whose size or key count changed, largest size change
    /// first.
    pub groups: Vec<GroupChange>,
    pub keys: Vec<KeyChange>,
    pub appeared: u64,
    pub vanished: u64,
    pub written: u64,
}

/// The size and key count of one group of keys with a common prefix, in the old database and in the
/// new one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct GroupChange {
    pub prefix: String,
    /// The resource name as `kubectl get` accepts it, or empty for keys outside Kubernetes.
    pub resource: String,
    pub old: GroupUsage,
    pub new: GroupUsage,
}

/// The size and live key count of a group of keys with a common prefix.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct GroupUsage {
    /// The total size of all stored revisions of the group's keys.
    pub bytes: u64,
    pub keys: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct KeyChange {
    pub key: String,
    pub named: Option<ObjectName>,
    pub fate: KeyChangeKind,
    pub old_bytes: u64,
    pub new_bytes: u64,
}

/// The way in which a key differs between two databases.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum KeyChangeKind {
    Appeared,
    Vanished,
    /// The key exists in both databases, but has another value or was last written at another revision.
    Written,
}

impl KeyChangeKind {
    fn between(old: KeyState, new: KeyState) -> Option<Self> {
        let hashes = old.value_hash.zip(new.value_hash);
        let has_other_value = hashes.is_some_and(|(old, new)| old != new);
        match (old.is_live, new.is_live) {
            (false, true) => Some(Self::Appeared),
            (true, false) => Some(Self::Vanished),
            (true, true) if old.revision != new.revision || has_other_value => Some(Self::Written),
            _ => None,
        }
    }
}

impl Comparison {
    /// Returns whether both databases have the same live keys, with the same values and revisions.
    pub const fn is_unchanged(&self) -> bool {
        self.appeared + self.vanished + self.written == 0
    }
}

/// Compares two databases, using the parts of each that have been read so far. Values count only
/// after [`DatabaseReader::hash_values`].
pub fn compare(old: &DatabaseReader, new: &DatabaseReader) -> Comparison {
    let mut comparison = Comparison::default();
    let mut keys: Vec<(u64, &[u8], KeyChangeKind, KeyState, KeyState)> = Vec::new();
    let old_keys = old
        .key_states()
        .map(|(key, before)| (key, before, new.key_state(key).unwrap_or_default()));
    let added_keys = new
        .key_states()
        .filter(|(key, _)| old.key_state(key).is_none());
    let added_keys = added_keys.map(|(key, after)| (key, KeyState::default(), after));
    for (key, before, after) in old_keys.chain(added_keys) {
        let Some(fate) = KeyChangeKind::between(before, after) else {
            continue;
        };
        *match fate {
            KeyChangeKind::Appeared => &mut comparison.appeared,
            KeyChangeKind::Vanished => &mut comparison.vanished,
            KeyChangeKind::Written => &mut comparison.written,
        } += 1;
        keys.push((before.bytes.abs_diff(after.bytes), key, fate, before, after));
    }
    keys.sort_unstable_by(|left, right| (right.0, left.1).cmp(&(left.0, right.1)));
    keys.truncate(MAX_LISTED_KEYS);
    let rows = keys.into_iter().map(|(_, key, fate, before, after)| {
        let key = escape_key(key);
        KeyChange {
            named: parse_object_key(&key),
            key,
            fate,
            old_bytes: before.bytes,
            new_bytes: after.bytes,
        }
    });
    comparison.keys = rows.collect();
    comparison.groups = groups(old, new);
    comparison
}

fn groups(old: &DatabaseReader, new: &DatabaseReader) -> Vec<GroupChange> {
    let mut groups: BTreeMap<String, GroupChange> = BTreeMap::new();
    let mut add = |reading: &DatabaseReader, side: fn(&mut GroupChange) -> &mut GroupUsage| {
        for group in reading.all_groups() {
            let change = groups.entry(group.prefix.clone()).or_default();
            *side(change) = GroupUsage {
                bytes: group.bytes,
                keys: group.keys,
            };
            (change.prefix, change.resource) = (group.prefix, group.resource);
        }
    };
    add(old, |change| &mut change.old);
    add(new, |change| &mut change.new);
    let mut groups: Vec<GroupChange> = groups.into_values().collect();
    groups.retain(|group| group.old != group.new);
    groups.sort_by_key(|group| std::cmp::Reverse(group.old.bytes.abs_diff(group.new.bytes)));
    groups
}
