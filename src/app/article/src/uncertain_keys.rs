//! Tracks which keys may differ from the author's, and decides whether that explains a mismatch.
//!
//! A doubt about a key ends when the article writes that key again, except for reads of its history.

use std::collections::BTreeMap;

use crate::{
    access::{Access, Keys, Resource},
    key_changes::{KeyChange, Mismatch},
};

/// With more ranges in doubt, all keys are, which keeps the pass linear.
pub(crate) const MAX_KEY_RANGES: usize = 200;

/// What may differ about the keys in a range.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Extent {
    /// Their revisions, versions and earlier values.
    History,
    /// Also whether they exist.
    Presence,
    /// Also their values.
    Everything,
}

struct Doubt {
    keys: Keys,
    extent: Extent,
    /// The zero-based line that is the cause.
    line: usize,
}

#[derive(Default)]
pub(crate) struct UncertainKeys {
    doubts: Vec<Doubt>,
    /// For each key that was put or deleted for certain, the number of doubts that came before.
    written: BTreeMap<String, usize>,
    /// The same for the prefixes that were deleted for certain.
    cleared: Vec<(Keys, usize)>,
}

impl UncertainKeys {
    pub(crate) fn add(&mut self, keys: Keys, extent: Extent, line: usize) {
        if self.doubts.len() == MAX_KEY_RANGES {
            let line = self.doubts[0].line;
            *self = Self::default();
            self.add(Keys::all(), Extent::Everything, line);
        }
        self.doubts.push(Doubt { keys, extent, line });
    }

    /// Records what a read that differs reveals about the author's keys.
    pub(crate) fn add_mismatch(&mut self, access: &Access, mismatch: &Mismatch, line: usize) {
        let extent = match mismatch {
            _ if access.has_flag("rev") => Extent::History,
            Mismatch::Keys(changes) => {
                for (key, _) in changes {
                    self.add(Keys::one(key), Extent::Everything, line);
                }
                return;
            }
            Mismatch::History => Extent::History,
            Mismatch::Count { .. } => Extent::Presence,
            Mismatch::Unknown => Extent::Everything,
        };
        for keys in &access.read_keys {
            self.add(keys.clone(), extent, line);
        }
    }

    /// Records that exactly these keys were put or deleted here as they were for the author.
    pub(crate) fn confirm(&mut self, keys: Keys) {
        if !keys.is_prefix {
            self.written.insert(keys.start, self.doubts.len());
        } else if self.cleared.len() < MAX_KEY_RANGES {
            self.cleared.push((keys, self.doubts.len()));
        }
    }

    /// Returns the doubts that can affect a read of `keys`.
    fn doubts_about(&self, keys: &Keys, reads_history: bool) -> Vec<&Doubt> {
        let is_settled = |keys: &Keys, position: usize| {
            let written = self.written.get(&keys.start).filter(|_| !keys.is_prefix);
            let cleared = self
                .cleared
                .iter()
                .filter(|(range, _)| keys.start.starts_with(&range.start));
            let mut counts = cleared.map(|(_, count)| count).chain(written);
            counts.any(|count| *count > position)
        };
        let applies = |(position, doubt): &(usize, &Doubt)| {
            doubt.keys.overlaps(keys)
                && (reads_history
                    || (doubt.extent != Extent::History
                        && !is_settled(keys, *position)
                        && !is_settled(&doubt.keys, *position)))
        };
        let doubts = self.doubts.iter().enumerate().filter(applies);
        doubts.map(|(_, doubt)| doubt).collect()
    }

    /// Returns the line that explains all of a mismatch, if there is one.
    pub(crate) fn find_cause(&self, access: &Access, mismatch: &Mismatch) -> Option<usize> {
        let is_watch = access.calls.iter().any(|call| call.path == "watch");
        let reads_history = is_watch || access.reads.contains(&Resource::Revisions);
        let ranges = access.read_keys.iter();
        let doubts: Vec<&Doubt> = ranges
            .flat_map(|keys| self.doubts_about(keys, reads_history))
            .collect();
        let first = doubts.first().map(|doubt| doubt.line);
        match mismatch {
            // Keys can be sorted by their revisions or values.
            Mismatch::Keys(changes) if changes.is_empty() => {
                first.filter(|_| reads_history || access.has_flag("sort-by"))
            }
            Mismatch::Keys(changes) => {
                let reads_past = is_watch || access.has_flag("rev");
                let causes = changes.iter().map(|(key, change)| {
                    let mut doubts = self.doubts_about(&Keys::one(key), reads_past).into_iter();
                    let explains = |doubt: &&Doubt| {
                        reads_past
                            || *change == KeyChange::Presence
                            || doubt.extent == Extent::Everything
                    };
                    doubts.find(explains).map(|doubt| doubt.line)
                });
                // `None` is the minimum, so one key without a cause is enough.
                causes.min().flatten()
            }
            Mismatch::Count { shown, actual } => {
                let is_one_key = access.read_keys.iter().all(|keys| !keys.is_prefix);
                let is_bounded = doubts.iter().all(|doubt| !doubt.keys.is_prefix);
                let is_too_far = (is_one_key && *shown > 1)
                    || (is_bounded && shown.abs_diff(*actual) > doubts.len());
                first.filter(|_| !is_too_far)
            }
            Mismatch::History | Mismatch::Unknown => first,
        }
    }
}
