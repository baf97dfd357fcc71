//! The first screen, from what is known: exact once all was read, before that by the leaves that
//! were drawn for those that are missing.

use std::{cmp::Reverse, collections::BTreeMap};

use kubernetes::{Stored, last_writer, stored};
use units::Revision;

use super::{
    Damage, Leaf, Reading, Stage,
    answer::{Rows, shown},
    groups::{Sum, scaled},
    index::{Index, Key},
    store::Store,
};
use crate::{
    Absent, Advice, File, Group, KeyRow, LeaseRow, Report, Sort, Space,
    advice::{Compacted, Defragmented, Pages, Size, Sizes, lines},
    from_text,
};

/// Groups and keys of a report.
const GROUPS: usize = 1000;
const BUSIEST: usize = 20;
const LARGEST: usize = 5;

impl Reading {
    /// What stands in the database, as far as it is known.
    pub fn report(&self) -> Report {
        let mut report = Report {
            file_bytes: self.file_bytes,
            exact: self.stage == Stage::Complete,
            digest: self.digest,
            damage: self.damages(),
            ..Report::default()
        };
        let Some(store) = &self.store else {
            report.space.rest = self.file_bytes;
            return report;
        };
        let dates = self.clock.dates();
        let groups = self.groups();
        let mut all = Sum::default();
        for sum in groups.values() {
            all.add(sum);
        }
        report.space = match &self.late {
            Some(late) => late.space,
            None => self.space(&all),
        };
        report.records = store.records;
        report.history_seconds = Rows::new(self).history_seconds;
        report.in_log = self.late.as_ref().map_or(0, |late| late.len() as u64);
        report.pages = store.pages;
        report.pages_read = match report.exact {
            true => store.pages,
            false => self.walk.place(),
        };
        report.release.clone_from(&store.release);
        (report.revision, report.compacted) = (self.revision, store.compacted);
        report.alarms.clone_from(&store.alarms);
        report.saved_at = dates.last();
        (report.keys, report.revisions) = (all.keys, all.revisions);
        report.tombstones = all.tombstones;
        report.groups = groups.into_iter().map(group).collect();
        let largest = |group: &Group| (Reverse(group.bytes), group.prefix.clone());
        report.groups.sort_by_cached_key(largest);
        report.groups.truncate(GROUPS);
        report.busiest = self.busiest();
        report.busiest_writer.clone_from(&self.writer);
        report.largest = self.largest();
        let leases = self.index.leases.iter().map(|lease| LeaseRow {
            id: format!("{:x}", lease.id),
            ttl_seconds: lease.ttl,
            keys: lease.keys,
            // Nobody renews the leases of events and of API servers: they end as they began.
            ends_at: dates
                .at(lease.first)
                .filter(|_| lease.first > 0)
                .and_then(|first| first.checked_add(u64::try_from(lease.ttl).ok()?)),
        });
        report.leases = leases.collect();
        let unused = self.index.leases.iter().filter(|lease| lease.keys == 0);
        report.leases_without_keys = unused.count() as u64;
        report.advice.clone_from(&self.advice);
        report
    }

    /// Returns the damage that was found so far.
    pub fn damages(&self) -> Vec<Damage> {
        let mut damages = self.damage.clone();
        let lost = self.lost_pages + self.store.as_ref().map_or(0, |store| store.lost);
        let unordered = self.store.as_ref().map_or(0, |store| store.unordered);
        let unordered = unordered + self.unordered_pages;
        let counts = [
            (lost, Damage::Pages(lost)),
            (unordered, Damage::KeyOrder(unordered)),
            (self.lost_changes, Damage::Changes(self.lost_changes)),
            (u64::from(self.searched.is_some()), Damage::Searched),
        ];
        let there = counts.into_iter().filter(|(count, _)| *count > 0);
        damages.extend(there.map(|(_, damage)| damage));
        damages
    }

    /// The leaves that weren't read yet, as a part of those that were drawn.
    fn missing(&self) -> Option<(u64, u64)> {
        let sample = self.sample.as_ref()?;
        let missing = sample.of.saturating_sub(self.leaves.len() as u64);
        Some((missing, sample.leaves))
    }

    /// Sums by prefix.
    pub(super) fn groups(&self) -> BTreeMap<&[u8], Sum> {
        let known = self.index.groups.iter();
        let mut groups: BTreeMap<&[u8], Sum> =
            known.map(|(prefix, _, sum)| (prefix, *sum)).collect();
        if let (Some(sample), Some(missing)) = (&self.sample, self.missing()) {
            for (prefix, _, sum) in sample.index.groups.iter() {
                groups.entry(prefix).or_default().add_scaled(sum, missing);
            }
            for sum in groups.values_mut() {
                *sum = sum.estimated();
            }
        }
        groups
    }

    /// Where the bytes of the file are, by what its changes sum up to.
    fn space(&self, all: &Sum) -> Space {
        let Some(store) = &self.store else {
            return Space::default();
        };
        let size = store.page_size as u64;
        let drawn = self.sample.as_ref().zip(self.missing());
        let drawn = drawn.map_or(0, |(sample, missing)| scaled(sample.leaf_pages, missing));
        let leaves = (self.leaf_pages + drawn) * size;
        let others: u64 = store.others.iter().map(|(_, length)| length).sum();
        let branches = self.sample.as_ref().map_or(0, |sample| sample.branches);
        let others = 2.min(store.pages) + others + self.branch_pages.max(branches);
        let others = others * size;
        // A few keys stand in the page that names the buckets.
        let inline = if leaves == 0 { all.bytes } else { 0 };
        let behind = self.file_bytes - store.pages * size;
        let mut left = self.file_bytes;
        let mut take = |bytes: u64| {
            let taken = bytes.min(left);
            left -= taken;
            taken
        };
        let rest = take((behind + others).saturating_sub(inline));
        let live = take(all.live_bytes);
        let history = take(all.bytes.saturating_sub(all.live_bytes));
        let waste = take(leaves.saturating_sub(all.bytes));
        Space {
            live,
            history,
            waste,
            free: left,
            rest,
        }
    }

    /// Keys by their revisions; of a sample, as many more as the tree has leaves.
    fn busiest(&self) -> Vec<KeyRow> {
        let rows = Rows::new(self);
        let revisions = |key: &Key| rows.measure(key, Sort::Revisions);
        let first = |index: &Index| rows.sorted(index, index.keys.iter(), revisions, (0, BUSIEST));
        let Some((sample, (missing, drawn))) = self.sample.as_ref().zip(self.missing()) else {
            return first(&self.index);
        };
        let mut busiest = first(&sample.index);
        for row in &mut busiest {
            row.bytes = scaled(row.bytes, (missing.max(drawn), drawn));
            row.revisions = scaled(row.revisions, (missing.max(drawn), drawn));
        }
        busiest
    }

    /// Who wrote the busiest key last, if it is an object that tells.
    pub(super) fn busiest_writer(&self, file: &File) -> Result<Option<String>, Absent> {
        let busiest = self.busiest();
        let busiest = busiest.first().map(|row| from_text(&row.key));
        let busiest = busiest.and_then(|key| self.index.key(&key));
        let last = busiest.and_then(|key| Some((key, self.index.changes.get(key.last)?)));
        let Some((key, last)) = last else {
            return Ok(None);
        };
        let revision = last.revision.main;
        let value = self.value(file, self.index.name(key), revision)?;
        Ok(value.and_then(|value| match stored(&value, revision) {
            Stored::Object(object) => last_writer(&object).map(str::to_owned),
            _ => None,
        }))
    }

    /// Keys by their last values; of a sample, those that it has.
    fn largest(&self) -> Vec<KeyRow> {
        let index = match &self.sample {
            Some(sample) if self.missing().is_some_and(|(missing, _)| missing > 0) => &sample.index,
            _ => &self.index,
        };
        let live = |key: &Key| index.live_bytes(key);
        let keys = index.keys.iter().filter(|key| index.lives(key));
        let mut largest = Rows::new(self).sorted(index, keys, live, (0, LARGEST));
        for row in &mut largest {
            let key = index.key(&from_text(&row.key));
            row.bytes = key.map_or(0, live);
        }
        largest
    }

    /// Returns the store unless damage was found, in which case its sizes can't be trusted.
    pub(super) fn intact_store(&self) -> Option<&Store> {
        let is_intact = !self.is_broken() && self.damages().is_empty();
        self.store.as_ref().filter(|_| is_intact)
    }

    /// What helps, by the sizes that a compaction and a defragmentation leave.
    pub(super) fn advise(&self) -> Vec<Advice> {
        let Some(store) = self.intact_store() else {
            return Vec::new();
        };
        let page_bytes = store.page_size as u64;
        let others: u64 = store.others.iter().map(|(_, length)| length).sum();
        let pages = Pages {
            page_bytes,
            all: store.high_water,
            in_use: 2 + others + self.branch_pages + self.leaf_pages,
            branches: self.branch_pages,
        };
        let mut compacted = Compacted::new(pages);
        let mut live = Vec::new();
        for (leaf, end) in self.leaves_in_order() {
            let places = leaf.first..end;
            let stay = places.clone().filter_map(|place| {
                let kept = self.index.changes.get(place)?;
                self.index.is_live(place, kept).then(|| kept.bytes())
            });
            let stay: Vec<u64> = stay.collect();
            compacted.leaf(u64::from(leaf.pages), places.len() as u64, &stay);
            live.extend(stay);
        }
        let mut defragmented = Defragmented::new(page_bytes);
        for (name, pairs) in &store.buckets {
            defragmented.bucket(name);
            let pairs = if name == "key" { &live } else { pairs };
            pairs.iter().for_each(|bytes| defragmented.pair(*bytes));
        }
        let now = Size {
            bytes: pages.all * page_bytes,
            in_use_bytes: pages.in_use * page_bytes,
        };
        let sizes = Sizes {
            now,
            compacted: compacted.size(),
            defragmented: defragmented.size(),
        };
        lines(&self.report(), store.members, &sizes)
    }

    /// Leaves in the order of their revisions, each with the end of its changes in the index.
    fn leaves_in_order(&self) -> Vec<(Leaf, u32)> {
        let ends = self.leaves.iter().skip(1).map(|next| next.first);
        let ends = ends.chain([self.index.changes.len() as u32]);
        let mut leaves: Vec<(Leaf, u32)> = self.leaves.iter().copied().zip(ends).collect();
        let first = |leaf: &Leaf| {
            let kept = self.index.changes.get(leaf.first);
            kept.map_or(Revision::default(), |kept| kept.revision)
        };
        leaves.sort_by_cached_key(|(leaf, _)| first(leaf));
        leaves
    }
}

pub(super) fn group((prefix, sum): (&[u8], Sum)) -> Group {
    let (prefix, named) = shown(prefix);
    Group {
        prefix,
        resource: named.map_or_else(String::new, |named| named.resource),
        bytes: sum.bytes,
        revisions: sum.revisions,
        keys: sum.keys,
        live_bytes: sum.live_bytes,
    }
}
