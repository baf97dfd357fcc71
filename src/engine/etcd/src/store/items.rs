//! The changes as items of a file: where they stand in the history, and how large they are.

use std::ops::Range;

use super::{Store, write::bucket_bytes};
use crate::manner::Manner;
use units::shared_list::Position;

/// What a database has for each item beside its key and its value.
const ITEM: u64 = 16;

impl Store {
    /// Where the last change stands.
    pub(crate) const fn last_position(&self) -> u32 {
        self.history.0.last()
    }

    /// Where the last change stands that a compaction saw.
    pub(crate) const fn compacted_position(&self) -> u32 {
        self.compacted_through
    }

    /// Position and bytes of the changes in a part of the history that are not compacted.
    pub(crate) fn items(&self, positions: Range<u32>) -> Vec<(u32, u64)> {
        let item = |position| {
            let record = self.history.get(position)?;
            if self.is_compacted(position, record) {
                return None;
            }
            Some((position, ITEM + bucket_bytes(self.name(record.key), record)))
        };
        positions.filter_map(item).collect()
    }

    /// How many changes before a main revision are not compacted.
    pub fn kept_before(&self, main: u64) -> usize {
        let end = self.history.through(main.saturating_sub(1));
        let old = self.compacted_through.min(end);
        // Of each key the last change that the compaction saw.
        let kept = |head: &&Position| {
            let position = self.history.seek(**head, self.compacted_through);
            let record = self.history.get(position).filter(|_| position <= end);
            record.is_some_and(|record| !record.tombstone() || self.keeps_tombstone(record))
        };
        let heads = self.heads.iter().filter(|_| old > 0);
        heads.filter(kept).count() + (end - old) as usize
    }

    /// How many keys have changes that are not compacted.
    pub fn keys_kept(&self) -> usize {
        let kept = |head: &&Position| {
            let last = self.history.get(**head);
            last.is_some_and(|last| !self.is_compacted(**head, last))
        };
        self.heads.iter().filter(kept).count()
    }

    /// What compactions dropped that saw more than `through`.
    pub(crate) fn dropped_since(&self, through: u32) -> impl Iterator<Item = u32> {
        let seen = through + 1..=self.compacted_through;
        let kept = self.kept_until(through, !seen.is_empty());
        let dropped = seen.flat_map(|position| {
            let record = self.history.get(position);
            let (before, ends) = record.map_or((0, false), |record| {
                (
                    record.previous,
                    record.tombstone() && !self.keeps_tombstone(record),
                )
            });
            let dropped = [Some(before), ends.then_some(position)];
            dropped.into_iter().flatten().filter(|number| *number != 0)
        });
        kept.chain(dropped)
    }

    /// The tombstones that the compaction before, which saw `through`, left for this one.
    fn kept_until(&self, through: u32, is_over: bool) -> impl Iterator<Item = u32> {
        let keeps = is_over && Manner::of(self.release).keeps_last_tombstones;
        let last = self.history.get(through).filter(|_| keeps);
        let last = last.map(|record| record.revision.main);
        let records = (1..=through).rev().map_while(move |position| {
            let record = self.history.get(position)?;
            (Some(record.revision.main) == last).then_some((position, record.tombstone()))
        });
        records.filter_map(|(position, ends)| ends.then_some(position))
    }
}
