//! What changed from one database to another: by what belongs together, and by key.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::{Reading, reading::State, to_text};
use kubernetes::{Named, named};

/// Keys that are told; of more, the largest changes.
const KEYS: usize = 1000;

/// What changed from an old database to a new one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Comparison {
    /// The largest change of size first; what stayed as it was isn't told.
    pub groups: Vec<GroupChange>,
    pub keys: Vec<KeyChange>,
    pub appeared: u64,
    pub vanished: u64,
    pub written: u64,
}

/// Keys that belong together, old and new.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct GroupChange {
    pub prefix: String,
    /// As `kubectl get` takes it; empty outside Kubernetes.
    pub resource: String,
    pub old: Holds,
    pub new: Holds,
}

/// What keys take.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Holds {
    /// All that is kept of them.
    pub bytes: u64,
    pub keys: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct KeyChange {
    pub key: String,
    pub named: Option<Named>,
    pub fate: Fate,
    pub old_bytes: u64,
    pub new_bytes: u64,
}

/// What became of a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Fate {
    Appeared,
    Vanished,
    /// It has another last change.
    Written,
}

impl Fate {
    fn of(old: State, new: State) -> Option<Self> {
        match (old.lives, new.lives) {
            (false, true) => Some(Self::Appeared),
            (true, false) => Some(Self::Vanished),
            (true, true) if old.revision != new.revision => Some(Self::Written),
            _ => None,
        }
    }
}

impl Comparison {
    /// Whether both hold the same keys, last written at the same revisions.
    pub const fn is_same(&self) -> bool {
        self.appeared + self.vanished + self.written == 0
    }
}

/// Compares two databases, as far as they were read.
pub fn compare(old: &Reading, new: &Reading) -> Comparison {
    let mut comparison = Comparison::default();
    let mut keys: Vec<(u64, &[u8], Fate, State, State)> = Vec::new();
    let olds = old
        .states()
        .map(|(key, before)| (key, before, new.state(key).unwrap_or_default()));
    let news = new.states().filter(|(key, _)| old.state(key).is_none());
    let news = news.map(|(key, after)| (key, State::default(), after));
    for (key, before, after) in olds.chain(news) {
        let Some(fate) = Fate::of(before, after) else {
            continue;
        };
        *match fate {
            Fate::Appeared => &mut comparison.appeared,
            Fate::Vanished => &mut comparison.vanished,
            Fate::Written => &mut comparison.written,
        } += 1;
        keys.push((before.bytes.abs_diff(after.bytes), key, fate, before, after));
    }
    keys.sort_unstable_by(|one, other| (other.0, one.1).cmp(&(one.0, other.1)));
    keys.truncate(KEYS);
    let told = keys.into_iter().map(|(_, key, fate, before, after)| {
        let key = to_text(key);
        KeyChange {
            named: named(&key),
            key,
            fate,
            old_bytes: before.bytes,
            new_bytes: after.bytes,
        }
    });
    comparison.keys = told.collect();
    comparison.groups = groups(old, new);
    comparison
}

fn groups(old: &Reading, new: &Reading) -> Vec<GroupChange> {
    let mut groups: BTreeMap<String, GroupChange> = BTreeMap::new();
    let mut add = |reading: &Reading, place: fn(&mut GroupChange) -> &mut Holds| {
        for group in reading.all_groups() {
            let change = groups.entry(group.prefix.clone()).or_default();
            *place(change) = Holds {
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
