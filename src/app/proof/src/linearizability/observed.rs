//! Collects what responses and watch events reveal about each key, by revision. The search uses
//! this to decide at which revisions a write with an unknown outcome can have happened.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;

use super::{
    model::{Model, pair_matches},
    op::{Op, Outcome, Pair},
};
use units::Arrange;

/// A revision and the state of one key that a read saw at that revision. `None` means that the key
/// did not exist.
type KeyObservation = (i64, Option<Pair>);

/// The facts that responses and watch events reveal about every key.
#[derive(Clone, Debug, Default)]
pub(super) struct Observations {
    /// The states that reads saw, by key, in ascending order of revision.
    reads: BTreeMap<Bytes, Vec<KeyObservation>>,
    /// The pairs written at each revision, as shown by later responses and watch events.
    written: BTreeMap<i64, Vec<Pair>>,
    /// The keys deleted at each revision, as reported by watches.
    deleted: BTreeMap<i64, Vec<Bytes>>,
    /// The revisions of the acknowledged puts, by key, in ascending order.
    puts: BTreeMap<Bytes, Vec<i64>>,
    /// Whether each key existed at a given revision, in ascending order of revision.
    existence: BTreeMap<Bytes, Vec<(i64, bool)>>,
    /// The values that appear in any response, watch event or comparison.
    referenced_values: BTreeSet<Bytes>,
    /// The revisions known to have written each (key, value) pair.
    write_revisions: BTreeMap<(Bytes, Bytes), Vec<i64>>,
}

/// Ranks the writes with an unknown outcome that the search could place at a revision. Lower values
/// are tried first. The value is either the latest revision at which the write can have happened,
/// or a constant such as `UNCONSTRAINED`.
pub(super) type Priority = i64;

/// The priority of a write that no observation supports or contradicts.
const UNCONSTRAINED: Priority = i64::MAX - 3;

/// The priority of a write whose effect is masked by a known later put.
const MASKED_BY_KNOWN_PUT: Priority = i64::MAX - 2;

/// The priority of a write that another operation with an unknown outcome would have to undo.
const NEEDS_ANOTHER_WRITE: Priority = i64::MAX - 1;

impl Observations {
    /// Records what a response at `revision` reveals. `writes` is whether the request created that
    /// revision.
    pub(super) fn record_response(
        &mut self,
        op: &Op,
        outcome: &Outcome,
        revision: i64,
        writes: bool,
    ) {
        match (op, outcome) {
            (Op::Range { key, end, .. }, Outcome::Pairs(pairs)) => {
                if end.is_empty() && pairs.is_empty() && !writes {
                    self.record_read(key, revision, None);
                }
                for pair in pairs {
                    if !writes {
                        self.record_read(&pair.key, revision, Some(pair.clone()));
                    }
                    self.record_pair(pair);
                }
            }
            (Op::Put { key, .. }, _) if writes => {
                self.puts.entry(key.clone()).or_default().push(revision);
                self.record_existence(key, revision, true);
            }
            (Op::Delete { key, end }, Outcome::Deleted(count)) if end.is_empty() => {
                if *count > 0 {
                    self.record_existence(key, revision - 1, true);
                }
                self.record_existence(key, revision, false);
            }
            (Op::Txn(txn), Outcome::Txn(succeeded, outcomes)) => {
                let steps = if *succeeded {
                    &txn.success
                } else {
                    &txn.failure
                };
                for (op, outcome) in steps.iter().zip(outcomes) {
                    self.record_response(op, outcome, revision, writes);
                }
            }
            _ => {}
        }
    }

    /// Records a watch event: a put, or a deletion if `put` is `None`.
    pub(super) fn record_watch_event(&mut self, revision: i64, key: &Bytes, put: Option<&Pair>) {
        match put {
            Some(pair) => self.record_pair(pair),
            None => self.deleted.entry(revision).or_default().push(key.clone()),
        }
        self.record_existence(key, revision, put.is_some());
    }

    /// Returns whether `model` reflects every put and deletion observed at its current revision.
    pub(super) fn matches_known_writes(&self, model: &Model) -> bool {
        let observed = |observed: &Pair| {
            model
                .get(&observed.key)
                .is_some_and(|pair| pair_matches(observed, pair))
        };
        let deleted = self
            .deleted
            .get(&model.revision)
            .map_or(&[][..], Vec::as_slice);
        self.pairs_written_at(model.revision).iter().all(observed)
            && deleted.iter().all(|key| model.get(key).is_none())
    }

    /// Records a value that a transaction compares against.
    pub(super) fn record_compared_value(&mut self, value: &Bytes) {
        self.referenced_values.insert(value.clone());
    }

    /// Sorts the observations by revision. Call this after recording and before querying.
    pub(super) fn sort_by_revision(&mut self) {
        for reads in self.reads.values_mut() {
            reads.arrange_by_key(|(revision, _)| *revision);
        }
        for existence in self.existence.values_mut() {
            existence.arrange();
        }
        for puts in self.puts.values_mut() {
            puts.arrange();
        }
    }

    fn record_existence(&mut self, key: &Bytes, revision: i64, alive: bool) {
        let existence = self.existence.entry(key.clone()).or_default();
        existence.push((revision, alive));
    }

    fn record_read(&mut self, key: &Bytes, revision: i64, pair: Option<Pair>) {
        self.record_existence(key, revision, pair.is_some());
        let reads = self.reads.entry(key.clone()).or_default();
        reads.push((revision, pair));
    }

    fn record_pair(&mut self, pair: &Pair) {
        self.referenced_values.insert(pair.value.clone());
        if pair.modified > 0 {
            let written = self.written.entry(pair.modified).or_default();
            if !written.contains(pair) {
                written.push(pair.clone());
            }
            let key_value = (pair.key.clone(), pair.value.clone());
            let revisions = self.write_revisions.entry(key_value).or_default();
            if !revisions.contains(&pair.modified) {
                revisions.push(pair.modified);
            }
        }
    }

    /// Returns whether a value appears in any response, watch event or comparison. All other values
    /// are indistinguishable.
    pub(super) fn is_value_referenced(&self, value: &Bytes) -> bool {
        self.referenced_values.contains(value)
    }

    /// Returns the pairs known to have been written at revision `at`.
    pub(super) fn pairs_written_at(&self, at: i64) -> &[Pair] {
        self.written.get(&at).map_or(&[], Vec::as_slice)
    }

    /// Returns the revisions known to have written `value` to `key`.
    pub(super) fn write_revisions(&self, key: &Bytes, value: &Bytes) -> &[i64] {
        let key_value = (key.clone(), value.clone());
        self.write_revisions
            .get(&key_value)
            .map_or(&[], Vec::as_slice)
    }

    /// Returns the search priority of a candidate write, or `None` if the write contradicts the
    /// observations. `before` and `model` are the store before and after the write, and `changed`
    /// lists the keys that it changed.
    pub(super) fn write_priority(
        &self,
        before: &Model,
        model: &Model,
        changed: &[Bytes],
    ) -> Option<Priority> {
        let at = model.revision;
        let deleted = self.deleted.get(&at).map_or(&[][..], Vec::as_slice);
        if !self.matches_known_writes(model) || !deleted.iter().all(|key| changed.contains(key)) {
            return None;
        }
        let is_confirmed = !deleted.is_empty() || !self.pairs_written_at(at).is_empty();
        let mut priority = if is_confirmed { 0 } else { UNCONSTRAINED };
        let mut worst = 0;
        for key in changed {
            let seen = self.priority_from_next_read(model, key, at)?;
            let (was, is) = (before.get(key).is_some(), model.get(key).is_some());
            let alive = if was == is {
                UNCONSTRAINED
            } else {
                self.priority_from_key_existence(is, key, at)?
            };
            priority = priority.min(seen).min(alive);
            worst = worst.max(alive);
        }
        let costly = worst == NEEDS_ANOTHER_WRITE && priority >= UNCONSTRAINED;
        Some(if costly {
            NEEDS_ANOTHER_WRITE
        } else {
            priority
        })
    }

    /// Returns the search priority of a write that creates `key` (if `alive` is true) or deletes it
    /// at revision `at`. The priority depends on the next observation of whether the key exists.
    /// Returns `None` if the write contradicts that observation.
    fn priority_from_key_existence(&self, alive: bool, key: &Bytes, at: i64) -> Option<Priority> {
        let existence = self.existence.get(key).map_or(&[][..], Vec::as_slice);
        let next = existence.partition_point(|(revision, _)| *revision < at);
        let Some(&(known_at, known)) = existence.get(next) else {
            return Some(UNCONSTRAINED);
        };
        let put = self.puts.get(key).is_some_and(|puts| {
            let next = puts.partition_point(|revision| *revision <= at);
            puts.get(next).is_some_and(|revision| *revision <= known_at)
        });
        match (alive, known) {
            _ if known_at == at && alive != known => None,
            (true, true) | (false, true) if put => Some(MASKED_BY_KNOWN_PUT),
            (true, true) | (false, false) => Some(known_at),
            (true, false) | (false, true) => Some(NEEDS_ANOTHER_WRITE),
        }
    }

    /// Returns the search priority of a write to `key` at revision `at`, by comparing the resulting
    /// state in `model` with the next read of that key. Returns `None` if the write contradicts
    /// that read.
    fn priority_from_next_read(&self, model: &Model, key: &Bytes, at: i64) -> Option<Priority> {
        let Some(reads) = self.reads.get(key) else {
            return Some(UNCONSTRAINED);
        };
        let next = reads.partition_point(|(revision, _)| *revision < at);
        match (model.get(key), reads.get(next)) {
            (_, None | Some((_, None))) => Some(UNCONSTRAINED),
            (None, Some((_, Some(seen)))) => {
                (seen.created == 0 || seen.created > at).then_some(UNCONSTRAINED)
            }
            (Some(now), Some((_, Some(seen)))) => self.put_priority(now, seen, at),
        }
    }

    /// Returns the priority of a put at revision `at` that leaves a key as `current`, given that
    /// the next read saw `seen`. `None` means a contradiction.
    fn put_priority(&self, current: &Pair, seen: &Pair, at: i64) -> Option<Priority> {
        if seen.modified == 0 {
            return Some(UNCONSTRAINED);
        }
        if seen.modified <= at {
            return (seen.modified == at && pair_matches(seen, current)).then_some(0);
        }
        if seen.created == 0 || seen.created > at {
            return Some(UNCONSTRAINED);
        }
        if seen.created != current.created {
            return None;
        }
        let known = self.puts.get(&current.key).map_or(0, |puts| {
            let from = puts.partition_point(|revision| *revision <= at);
            puts.partition_point(|revision| *revision <= seen.modified) - from
        });
        let missing = seen.version - current.version - i64::try_from(known).unwrap_or(i64::MAX);
        (seen.version == 0 || missing >= 0).then_some(seen.modified)
    }
}
