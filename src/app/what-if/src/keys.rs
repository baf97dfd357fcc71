//! Compares the stores of the original and of a replay.

use bytes::Bytes;
use etcd::{
    State,
    api::{Request, request_op},
    store::{KeyVersion, Store, in_range},
};
use explanation::{Quoted, Span};
use session::{Pairing, Rebase, Session, view::WriteStatus};
use sim::Trail;
use units::{Arrange as _, LeaseId, Map, Micros};

use crate::{Contrast, Effect, comparison::TIME_DIFFERENCE_MIN, effects::Severity};

/// The number of differing keys that are drawn. Both stores then fit on a laptop's screen.
const KEYS_MAX: usize = 4;

/// If this many keys end differently, the main effect is their number.
const MANY_KEYS: usize = 3;

/// The keys whose histories differ. Each pair has the original first, and then the replay.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct KeyDifferences {
    pub count: usize,
    /// Whether to draw the whole stores, because they are small or no key differs.
    pub are_all_drawn: bool,
    /// The keys with the most serious differences. A lock's key can have another name in each run.
    pub shown: [Vec<Bytes>; 2],
    /// The first revision that changes one of those keys in a way that the other run does not.
    pub first_revisions: [Option<u64>; 2],
}

impl KeyDifferences {
    /// Returns how many keys `shown` stands for.
    pub fn shown_count(&self) -> usize {
        self.count.min(KEYS_MAX)
    }

    fn new(ranked: &[&KeyPair], stores: [&Store; 2]) -> Self {
        let is_small = |store: &Store| store.keys(b"").nth(KEYS_MAX).is_none();
        let shown = &ranked[..ranked.len().min(KEYS_MAX)];
        let first_revision = |side: usize| {
            let versions = shown
                .iter()
                .filter_map(|pair| pair.sides[side].after.get(pair.common));
            versions.map(|version| version.revision.main).min()
        };
        let names = |side: usize| shown.iter().filter_map(|pair| pair.name(side)).collect();
        Self {
            count: ranked.len(),
            are_all_drawn: ranked.is_empty()
                || (ranked.len() <= KEYS_MAX && stores.into_iter().all(is_small)),
            shown: [0, 1].map(names),
            first_revisions: [0, 1].map(first_revision),
        }
    }
}

/// Returns the state of the member that has applied the most.
pub(crate) fn state_of(session: &Session) -> Option<&State> {
    let members = session.world().nodes().filter(|node| node.is_member());
    members
        .map(sim::Node::state)
        .max_by_key(|state| state.consistent_index())
}

/// A key on one branch: its last version before the fork, and those after it.
#[derive(Default)]
struct Versions {
    before: Option<KeyVersion>,
    after: Vec<KeyVersion>,
}

impl Versions {
    fn all(&self) -> impl DoubleEndedIterator<Item = &KeyVersion> {
        self.before.iter().chain(&self.after)
    }

    fn current(&self) -> Option<&KeyVersion> {
        self.all()
            .next_back()
            .filter(|version| !version.is_tombstone())
    }
}

/// A key in the original and in the replay.
struct KeyPair {
    /// Its name in the original.
    key: Vec<u8>,
    /// Its name in each run that has changed it.
    own_names: [Option<Vec<u8>>; 2],
    sides: [Versions; 2],
    /// The number of versions after the fork that both have.
    common: usize,
    /// Whether it ends in the ID of its lease, as a lock's key does. The replay may give that ID to
    /// another lease, so the original's name would mislead there.
    is_named_after_lease: bool,
}

impl KeyPair {
    /// Returns the key's name in one run, unless that run has no such lock key.
    fn name(&self, side: usize) -> Option<Bytes> {
        let is_known = !self.is_named_after_lease || self.sides[side].before.is_some();
        let name = self.own_names[side].as_ref();
        name.or(is_known.then_some(&self.key))
            .map(|name| Bytes::copy_from_slice(name))
    }
}

fn is_same_value(pairing: &Pairing, old: &KeyVersion, new: &KeyVersion) -> bool {
    old.value == new.value
        || str::from_utf8(&new.value).is_ok_and(|text| old.value == pairing.with_original_ids(text))
}

fn is_same_lease(pairing: &Pairing, old: &KeyVersion, new: &KeyVersion) -> bool {
    pairing.counterpart_of_id(old.lease.0.cast_unsigned()) == Some(new.lease.0.cast_unsigned())
}

fn is_same(pairing: &Pairing, old: &KeyVersion, new: &KeyVersion) -> bool {
    old.is_tombstone() == new.is_tombstone()
        && is_same_lease(pairing, old, new)
        && is_same_value(pairing, old, new)
}

/// Returns the keys whose histories differ.
fn differing_keys(stores: [&Store; 2], pairing: &Pairing) -> Vec<KeyPair> {
    let (after, mut names) = (
        pairing.fork_revision() + 1..=u64::MAX,
        Map::<Vec<u8>, [Option<Vec<u8>>; 2]>::new(),
    );
    for (side, store) in stores.into_iter().enumerate() {
        // A restore or a lost disk changes keys without a new revision.
        let value_in = |store: &Store, key: &[u8]| store.get(key).map(|pair| pair.value);
        let has_changed = |key: &&Bytes| {
            !store.key_versions(key, after.clone()).is_empty()
                || value_in(store, key) != value_in(stores[1 - side], key)
        };
        for key in store.keys(b"").filter(has_changed) {
            // A lock's key contains its lease ID.
            let name = match str::from_utf8(key) {
                Ok(text) if side == 1 => pairing.with_original_ids(text).into_bytes(),
                _ => key.to_vec(),
            };
            names.get_or_insert_default(name)[side] = Some(key.to_vec());
        }
    }
    let versions = |side: usize, key: &[u8]| Versions {
        before: stores[side]
            .key_versions(key, 0..=pairing.fork_revision())
            .pop(),
        after: stores[side].key_versions(key, after.clone()),
    };
    let pairs = names.iter().filter_map(|(name, own)| {
        let sides = [0, 1].map(|side| match &own[side] {
            Some(key) => versions(side, key),
            // In the replay, this name contains the ID of another lease.
            None if side == 1
                && str::from_utf8(name)
                    .is_ok_and(|text| pairing.with_original_ids(text) != text) =>
            {
                Versions::default()
            }
            None => versions(side, name),
        });
        let [old, new] = &sides;
        let common = old
            .after
            .iter()
            .zip(&new.after)
            .take_while(|(old, new)| is_same(pairing, old, new))
            .count();
        let ends_alike = match (old.current(), new.current()) {
            (Some(old), Some(new)) => is_same(pairing, old, new),
            (old, new) => old.is_none() && new.is_none(),
        };
        let is_different = !ends_alike || common < old.after.len().max(new.after.len());
        let is_named_after_lease = sides.iter().zip(own).any(|(side, key)| {
            let key = key.as_ref().unwrap_or(name);
            let mut leased = side.all().filter(|version| version.lease != LeaseId::NONE);
            leased.any(|version| key.ends_with(format!("/{:x}", version.lease.0).as_bytes()))
        });
        is_different.then(|| KeyPair {
            is_named_after_lease,
            own_names: own.clone(),
            key: name.clone(),
            sides,
            common,
        })
    });
    pairs.collect()
}

/// Returns whether a request puts or deletes `key`, if it succeeds.
fn writes(request: &Request, key: &[u8]) -> bool {
    match request {
        Request::Put(put) => put.key == key,
        Request::DeleteRange(delete) => in_range(&delete.key, &delete.range_end, key),
        Request::Txn(txn) => txn.success.iter().any(|operation| matches!(&operation.request, Some(request_op::Request::Put(put)) if put.key == key)),
        _ => false,
    }
}

/// Finds out how each key ends.
struct Ends<'a> {
    original: &'a Session,
    rebase: &'a Rebase,
    /// The replay's writes that are not applied, each with its command and whether it is safe.
    pending: Vec<(&'a Request, String, bool)>,
    /// The replay's puts that were acknowledged, although its newest store may not have them.
    acknowledged: units::Set<&'a [u8]>,
}

impl<'a> Ends<'a> {
    fn new(original: &'a Session, rebase: &'a Rebase) -> Self {
        let replay = rebase.session();
        let call_of = |trail: &Trail| replay.recent_call((trail.owner.0, trail.call));
        let pending = replay
            .world()
            .trails()
            .filter(|trail| trail.applied.is_none())
            .filter_map(|trail| {
                let write = replay.outcome_of_request(trail.request)?;
                let is_safe = match write.outcome {
                    WriteStatus::Committed { .. } => true,
                    WriteStatus::Open | WriteStatus::Waits { .. } => write.is_safe,
                    _ => return None,
                };
                Some((call_of(trail)?.0, write.asked, is_safe))
            });
        let mut acknowledged = units::Set::new();
        for call in replay.world().trails().filter_map(call_of) {
            if let (Request::Put(put), Some(Ok(_))) = call {
                acknowledged.insert(&put.key[..]);
            }
        }
        Self {
            original,
            rebase,
            pending: pending.collect(),
            acknowledged,
        }
    }

    /// Returns how much later, or earlier, the replay has deleted a key that both branches have deleted.
    fn moved_deletion(&self, [old, new]: &[Versions; 2]) -> Option<(Span, bool)> {
        let time = |session: &Session, side: &Versions| {
            session.time_of_revision(
                side.after
                    .last()
                    .filter(|last| last.is_tombstone())?
                    .revision
                    .main,
            )
        };
        let (old, new) = (time(self.original, old)?, time(self.rebase.session(), new)?);
        let distance = Micros(old.0.abs_diff(new.0));
        (distance >= TIME_DIFFERENCE_MIN).then_some((Span(distance), new > old))
    }

    fn effect_on(&self, pair: &KeyPair) -> Option<Effect> {
        if pair.is_named_after_lease {
            return None;
        }
        let (key, [old, new], pairing) =
            (Quoted::new(&pair.key), &pair.sides, self.rebase.pairing());
        let last_put =
            |side: &'_ Versions| side.all().rfind(|version| !version.is_tombstone()).cloned();
        let has_lease = |version: &KeyVersion| version.lease != LeaseId::NONE;
        let effect = match (old.current(), new.current()) {
            (None, Some(new)) if has_lease(new) => Effect::LeasedKeyExists(key),
            (None, Some(new)) => Effect::KeyExists(key, Quoted(new.value.clone())),
            (Some(old), None) => {
                let had_it = new
                    .all()
                    .any(|version| !version.is_tombstone() && is_same_value(pairing, old, version));
                let has_vanished = new.all().next().is_none()
                    && (pair.sides[0].before.is_some()
                        || self.acknowledged.contains(&&pair.key[..]));
                match had_it || has_vanished {
                    true => Effect::KeysAreLost(1, key),
                    false => Effect::KeyIsMissing(key),
                }
            }
            (Some(old), Some(new)) if !is_same_value(pairing, old, new) => {
                let (new, old) = (Quoted(new.value.clone()), Quoted(old.value.clone()));
                Effect::ValueDiffers(key, Contrast { new, old })
            }
            (Some(old), Some(new)) if has_lease(old) != has_lease(new) => {
                Effect::LeaseDiffers(key, has_lease(new))
            }
            _ => {
                let (old, new) = last_put(old).zip(last_put(new))?;
                let is_moved = has_lease(&old)
                    && has_lease(&new)
                    && is_same_value(pairing, &old, &new)
                    && !is_same_lease(pairing, &old, &new);
                return is_moved
                    .then(|| Effect::OtherLease(key, new.lease, self.moved_deletion(&pair.sides)));
            }
        };
        // The store does not have the last word while a write is under way.
        let pending = self
            .pending
            .iter()
            .filter(|(request, ..)| writes(request, &pair.key));
        Some(
            pending
                .max_by_key(|(.., is_safe)| *is_safe)
                .map_or(effect, |(_, write, is_safe)| {
                    Effect::WriteIsPending(
                        Quoted::new(&pair.key),
                        Quoted::new(write.as_bytes()),
                        *is_safe,
                    )
                }),
        )
    }
}

/// Returns the most serious difference at the end, and the keys whose histories differ.
pub(crate) fn compare_keys(
    original: &Session,
    rebase: &Rebase,
) -> (Option<Effect>, KeyDifferences) {
    let Some((old, new)) = state_of(original).zip(state_of(rebase.session())) else {
        return (None, KeyDifferences::default());
    };
    let (keys, ends) = (
        differing_keys([&old.store, &new.store], rebase.pairing()),
        Ends::new(original, rebase),
    );
    let mut ranked: Vec<(Option<Effect>, &KeyPair)> = keys
        .iter()
        .map(|pair| (ends.effect_on(pair), pair))
        .collect();
    ranked.arrange_by_key(|(effect, _)| (effect.is_none(), effect.as_ref().map(Effect::severity)));
    let ends_differently = |effect: &&Effect| !matches!(effect, Effect::OtherLease(..));
    let count = ranked
        .iter()
        .filter_map(|(effect, _)| effect.as_ref())
        .filter(ends_differently)
        .count();
    let effect = ranked
        .first()
        .and_then(|(effect, pair)| match effect.as_ref()? {
            Effect::KeysAreLost(_, key) => {
                let lost = ranked
                    .iter()
                    .filter(|(effect, _)| matches!(effect, Some(Effect::KeysAreLost(..))));
                Some(Effect::KeysAreLost(lost.count(), key.clone()))
            }
            effect
                if count >= MANY_KEYS
                    && effect.severity() != Severity::LostData
                    && ends_differently(&effect) =>
            {
                Some(Effect::KeysDiffer(count, Quoted::new(&pair.key)))
            }
            effect => Some(effect.clone()),
        });
    let pairs: Vec<&KeyPair> = ranked.iter().map(|(_, pair)| *pair).collect();
    (
        effect,
        KeyDifferences::new(&pairs, [&old.store, &new.store]),
    )
}
