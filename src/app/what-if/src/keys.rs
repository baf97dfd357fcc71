//! Compares the stores of the original and of a replay, on one axis of time.

use etcd::store::{KeyVersion, Store};
use explanation::quote;
use session::{Rebase, Session};
use units::{Arrange as _, LeaseId, Map, Micros};

use crate::{Effect, effects::quote_difference};

const KEYS_MAX: usize = 6;

/// If this many keys end differently, the main effect is their number.
const MANY_KEYS: usize = 3;

/// The number of moments on the axis. The first column stands for everything before them.
const MOMENTS_MAX: usize = 5;

/// Changes that are this close in time share a column.
const SAME_MOMENT: Micros = Micros::from_ms(300);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyTable {
    /// The time at which each column begins. The first column has none if it shows the state before them.
    pub columns: Vec<Option<Micros>>,
    pub keys: Vec<KeyHistory>,
    /// The number of other keys that differ.
    pub omitted: usize,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyHistory {
    pub key: String,
    pub old: Vec<Stretch>,
    pub new: Vec<Stretch>,
}

/// The columns for which a key keeps one state.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Stretch {
    pub columns: usize,
    /// `None` while the key does not exist.
    pub value: Option<String>,
    /// The label of the key's lease.
    pub lease: Option<String>,
    /// Whether it begins with the key's deletion.
    pub is_deleted: bool,
}

pub(crate) fn store_of(session: &Session) -> Option<&Store> {
    let node = session
        .world()
        .nodes()
        .max_by_key(|node| node.state().consistent_index())?;
    Some(&node.state().store)
}

/// A key on one branch: its last version before the fork, and those after it.
#[derive(Default)]
struct Versions {
    before: Option<KeyVersion>,
    after: Vec<KeyVersion>,
}

impl Versions {
    fn last(&self) -> Option<&KeyVersion> {
        self.after
            .last()
            .or(self.before.as_ref())
            .filter(|version| !version.is_tombstone())
    }
}

/// Returns the versions of each key that changed after the fork, on the original and on the new branch.
fn changed_keys(original: &Session, rebase: &Rebase) -> Vec<(Vec<u8>, [Versions; 2])> {
    let (pairing, mut names) = (
        rebase.pairing(),
        Map::<Vec<u8>, [Option<Vec<u8>>; 2]>::new(),
    );
    let stores = [store_of(original), store_of(rebase.session())];
    let after = pairing.fork_revision() + 1..=u64::MAX;
    for (side, store) in stores.into_iter().enumerate() {
        for key in store.into_iter().flat_map(|store| {
            store
                .keys(b"")
                .filter(|key| !store.key_versions(key, after.clone()).is_empty())
        }) {
            // A lock's key contains its lease ID.
            let name = match str::from_utf8(key) {
                Ok(text) if side == 1 => pairing.with_original_ids(text).into_bytes(),
                _ => key.to_vec(),
            };
            let mut own = names.get(&name).cloned().unwrap_or_default();
            own[side] = Some(key.to_vec());
            names.insert(name, own);
        }
    }
    let versions = |side: usize, key: &[u8]| {
        stores[side].map_or_else(Versions::default, |store| Versions {
            before: store.key_versions(key, 0..=pairing.fork_revision()).pop(),
            after: store.key_versions(key, after.clone()),
        })
    };
    let both = names.iter().map(|(name, own)| {
        (
            name.clone(),
            [0, 1].map(|side| match &own[side] {
                Some(key) => versions(side, key),
                // In the replay, this name contains the ID of another lease.
                None if side == 1
                    && str::from_utf8(name)
                        .is_ok_and(|text| pairing.with_original_ids(text) != text) =>
                {
                    Versions::default()
                }
                None => versions(side, name),
            }),
        )
    });
    both.collect()
}

/// Returns the start of a key that ends in the ID of a lease, as that of a lock does. The replay may give that ID to
/// another lease, so the whole name would mislead.
fn prefix_before_lease_id<'a>(key: &'a [u8], [old, new]: &[Versions; 2]) -> Option<&'a [u8]> {
    let mut versions = [old, new]
        .into_iter()
        .flat_map(|side| side.before.iter().chain(&side.after));
    versions.find_map(|version| {
        key.strip_suffix(format!("/{:x}", version.lease.0).as_bytes())
            .filter(|_| version.lease != LeaseId::NONE)
    })
}

fn final_effect(
    key: &[u8],
    both: &[Versions; 2],
    is_same_value: &dyn Fn(&KeyVersion, &KeyVersion) -> bool,
) -> Option<Effect> {
    if prefix_before_lease_id(key, both).is_some() {
        return None;
    }
    let (key, [old, new]) = (quote(key), both);
    match (old.last(), new.last()) {
        (None, Some(new)) if new.lease != LeaseId::NONE => Some(Effect::LeasedKeyExists(key)),
        (None, Some(new)) => Some(Effect::KeyExists(key, quote_difference(&new.value, b"").0)),
        (Some(_), None) => Some(Effect::KeyIsMissing(key)),
        (Some(old), Some(new)) if !is_same_value(old, new) => {
            let (new, old) = quote_difference(&new.value, &old.value);
            Some(Effect::ValueDiffers(key, new, old))
        }
        (Some(old), Some(new)) if (old.lease == LeaseId::NONE) != (new.lease == LeaseId::NONE) => {
            Some(Effect::LeaseDiffers(key, new.lease != LeaseId::NONE))
        }
        _ => None,
    }
}

/// Returns the first difference at the end, and the keys whose histories differ.
pub(crate) fn compare_keys(
    original: &Session,
    rebase: &Rebase,
) -> (Option<Effect>, Option<KeyTable>) {
    let is_same_value = |old: &KeyVersion, new: &KeyVersion| {
        old.value == new.value
            || str::from_utf8(&new.value)
                .is_ok_and(|text| old.value == rebase.pairing().with_original_ids(text))
    };
    let is_same = |(old, new): (&KeyVersion, &KeyVersion)| {
        let kind = |version: &KeyVersion| (version.is_tombstone(), version.lease == LeaseId::NONE);
        kind(old) == kind(new) && is_same_value(old, new)
    };
    let mut keys = changed_keys(original, rebase);
    keys.retain(|(_, [old, new])| {
        old.after.len() != new.after.len() || !old.after.iter().zip(&new.after).all(is_same)
    });
    let (mut shown, others): (Vec<_>, Vec<_>) = keys
        .iter()
        .partition(|(key, both)| final_effect(key, both, &is_same_value).is_some());
    let effect = shown.first().and_then(|(key, both)| match shown.len() {
        count @ MANY_KEYS.. => Some(Effect::KeysDiffer(count as u64, quote(key))),
        _ => final_effect(key, both, &is_same_value),
    });
    shown.extend(others);
    shown.truncate(KEYS_MAX);
    (
        effect,
        (!shown.is_empty()).then(|| {
            tabulate(
                [original, rebase.session()],
                &shown,
                keys.len() - shown.len(),
            )
        }),
    )
}

fn tabulate(
    sessions: [&Session; 2],
    keys: &[&(Vec<u8>, [Versions; 2])],
    omitted: usize,
) -> KeyTable {
    // A track is one key on one branch.
    let tracks: Vec<(&Session, &Versions)> = keys
        .iter()
        .flat_map(|(_, both)| sessions.into_iter().zip(both))
        .collect();
    let mut changes: Vec<(Micros, usize, &KeyVersion)> = Vec::new();
    for (track, (session, versions)) in tracks.iter().enumerate() {
        // One more than the axis can show gives the state before it.
        let recent = &versions.after[versions.after.len().saturating_sub(MOMENTS_MAX + 1)..];
        changes.extend(recent.iter().map(|version| {
            (
                session
                    .time_of_revision(version.revision.main)
                    .unwrap_or(session.now()),
                track,
                version,
            )
        }));
    }
    changes.arrange_by_key(|(time, track, version)| (*time, *track, version.revision.main));
    let mut moments: Vec<(Micros, Vec<(usize, &KeyVersion)>)> = Vec::new();
    for (time, track, version) in changes {
        match moments.last_mut() {
            Some((start, changed))
                if time.since(*start) < SAME_MOMENT
                    && changed.iter().all(|change| change.0 != track) =>
            {
                changed.push((track, version));
            }
            _ => moments.push((time, vec![(track, version)])),
        }
    }
    let (earlier, moments) = moments.split_at(moments.len().saturating_sub(MOMENTS_MAX));
    let first_version = |track: usize| {
        let hidden = earlier
            .iter()
            .flat_map(|(_, changed)| changed)
            .rfind(|change| change.0 == track);
        hidden
            .map(|change| change.1)
            .or(tracks[track].1.before.as_ref())
            .filter(|version| !version.is_tombstone())
    };
    let has_start = (0..tracks.len()).any(|track| first_version(track).is_some());
    let stretches = |track: usize| {
        let stretch = |version: &KeyVersion| Stretch {
            columns: 1,
            value: (!version.is_tombstone()).then(|| quote(&version.value)),
            lease: (version.lease != LeaseId::NONE)
                .then(|| tracks[track].0.lease_letter(version.lease)),
            is_deleted: version.is_tombstone(),
        };
        let mut all = vec![Stretch {
            columns: usize::from(has_start),
            ..first_version(track).map(stretch).unwrap_or_default()
        }];
        for (_, changed) in moments {
            match (
                changed.iter().find(|change| change.0 == track),
                all.last_mut(),
            ) {
                (None, Some(last)) => last.columns += 1,
                (change, _) => all.extend(change.map(|change| stretch(change.1))),
            }
        }
        all.retain(|stretch| stretch.columns > 0);
        all
    };
    let history = |(index, (key, both)): (usize, &&(Vec<u8>, _))| KeyHistory {
        key: prefix_before_lease_id(key, both)
            .map_or_else(|| quote(key), |prefix| quote(prefix) + "/…"),
        old: stretches(2 * index),
        new: stretches(2 * index + 1),
    };
    KeyTable {
        columns: has_start
            .then_some(None)
            .into_iter()
            .chain(moments.iter().map(|(time, _)| Some(*time)))
            .collect(),
        keys: keys.iter().enumerate().map(history).collect(),
        omitted,
    }
}
