//! What will help, told by the leaves that were drawn: the same lines as in the end, with sizes
//! that are nearly right.

use super::{
    Reading,
    groups::{Sum, scaled},
    index::Index,
    sample::Sample,
};
use crate::{
    Advice,
    advice::{Compacted, Defragmented, Pages, Size, Sizes, lines},
};

/// A group's keys as a part of its revisions: so many of its changes stay.
struct Share {
    keys: u64,
    revisions: u64,
    /// What is owed of the next one that stays.
    owed: u64,
}

impl Share {
    /// Whether the next change is one that stays.
    fn stays(&mut self) -> bool {
        self.owed += self.keys;
        let stays = self.owed >= self.revisions;
        self.owed -= if stays { self.revisions } else { 0 };
        stays
    }
}

fn shares(index: &Index) -> Vec<Share> {
    let mut groups: Vec<_> = index.groups.iter().collect();
    groups.sort_unstable_by_key(|(_, place, _)| *place);
    let share = |(_, _, sum): (_, _, &Sum)| Share {
        keys: sum.estimated().keys,
        revisions: sum.revisions,
        owed: 0,
    };
    groups.into_iter().map(share).collect()
}

impl Sample {
    /// The pages that a compaction leaves of those that were drawn.
    fn compacted_pages(&self, page_bytes: u64) -> u64 {
        let mut shares = shares(&self.index);
        let mut compacted = Compacted::new(Pages {
            page_bytes,
            all: self.leaf_pages,
            in_use: self.leaf_pages,
            branches: 0,
        });
        let ends = self.placed.iter().skip(1).map(|(_, first)| *first);
        let ends = ends.chain([self.index.changes.len() as u32]);
        for ((pages, first), end) in self.placed.iter().zip(ends) {
            let stay = (*first..end).filter_map(|place| {
                let kept = self.index.changes.get(place)?;
                let share = shares.get_mut(self.index.group_of(kept)? as usize)?;
                share.stays().then(|| kept.bytes())
            });
            let stay: Vec<u64> = stay.collect();
            compacted.leaf(*pages, u64::from(end - first), &stay);
        }
        compacted.size().in_use_bytes / page_bytes
    }
}

impl Reading {
    pub(super) fn advise_early(&self) -> Vec<Advice> {
        let Some((store, sample)) = self.intact_store().zip(self.sample.as_ref()) else {
            return Vec::new();
        };
        let page_bytes = store.page_size as u64;
        let others: u64 = store.others.iter().map(|(_, length)| length).sum();
        let leaves = |drawn| scaled(drawn, (sample.of, sample.leaves));
        let size = |drawn| Size {
            bytes: store.high_water * page_bytes,
            in_use_bytes: (2 + others + sample.branches + leaves(drawn)) * page_bytes,
        };
        let mut defragmented = Defragmented::new(page_bytes);
        for (name, pairs) in &store.buckets {
            defragmented.bucket(name);
            if name != "key" {
                pairs.iter().for_each(|bytes| defragmented.pair(*bytes));
                continue;
            }
            for sum in self.groups().values().filter(|sum| sum.keys > 0) {
                let pair = sum.live_bytes / sum.keys;
                (0..sum.keys).for_each(|_| defragmented.pair(pair));
            }
        }
        let sizes = Sizes {
            now: size(sample.leaf_pages),
            compacted: size(sample.compacted_pages(page_bytes)),
            defragmented: defragmented.size(),
        };
        lines(&self.report(), store.members, &sizes)
    }
}
