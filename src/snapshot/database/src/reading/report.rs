//! Builds the summary report. It is exact once the scan is complete. Before that, the unread leaves
//! are extrapolated from a sample.

use std::{cmp::Reverse, collections::BTreeMap};

use kubernetes::{Stored, decode_stored_value, last_writer};
use units::Revision;

use super::{
    Damage, DatabaseReader, Leaf, Stage,
    groups::{GroupTotals, scale},
    index::{Index, IndexedKey},
    queries::{KeyRowBuilder, describe_key},
    store::Store,
};
use crate::{
    Advice, Group, KeyRow, LeaseRow, MissingBytes, PartialFile, Report, Sort, SpaceUsage,
    advice::{
        CompactionEstimator, DatabaseSize, DefragEstimator, PageCounts, SizeForecast,
        cleanup_commands,
    },
    unescape_key,
};

/// The maximum number of key groups in a report.
const MAX_GROUPS: usize = 1000;
const MAX_BUSIEST_KEYS: usize = 20;
const MAX_LARGEST_KEYS: usize = 5;

impl DatabaseReader {
    /// Builds the summary report from the data read so far.
    pub fn report(&self) -> Report {
        let mut report = Report {
            file_bytes: self.file_bytes,
            exact: self.stage == Stage::Complete,
            digest: self.digest,
            damage: self.damage_found(),
            ..Report::default()
        };
        let Some(store) = &self.store else {
            report.space.rest = self.file_bytes;
            return report;
        };
        let dates = self.clock.timeline();
        let groups = self.group_totals();
        let mut totals = GroupTotals::default();
        for sum in groups.values() {
            totals.add(sum);
        }
        report.space = match &self.wal_changes {
            Some(late) => late.space,
            None => self.space_usage(&totals),
        };
        report.records = store.records;
        report.history_seconds = KeyRowBuilder::new(self).history_seconds;
        report.in_log = self
            .wal_changes
            .as_ref()
            .map_or(0, |late| late.len() as u64);
        report.pages = store.pages;
        report.pages_read = match report.exact {
            true => store.pages,
            false => self.walk.current_page(),
        };
        report.release.clone_from(&store.etcd_release);
        (report.revision, report.compacted) = (self.revision, store.compacted);
        report.alarms.clone_from(&store.alarms);
        report.saved_at = dates.latest_time();
        (report.keys, report.revisions) = (totals.keys, totals.revisions);
        report.tombstones = totals.tombstones;
        report.groups = groups.into_iter().map(group_from_totals).collect();
        let largest = |group: &Group| (Reverse(group.bytes), group.prefix.clone());
        report.groups.sort_by_cached_key(largest);
        report.groups.truncate(MAX_GROUPS);
        report.busiest = self.busiest_keys();
        report.busiest_writer.clone_from(&self.top_writer);
        report.largest = self.largest_keys();
        let leases = self.index.leases.iter().map(|lease| LeaseRow {
            id: format!("{:x}", lease.id),
            ttl_seconds: lease.ttl,
            keys: lease.keys,
            // The leases of events and API servers are never renewed, so they expire one TTL after
            // their first use.
            ends_at: dates
                .time_at(lease.first_revision)
                .filter(|_| lease.first_revision > 0)
                .and_then(|first| first.checked_add(u64::try_from(lease.ttl).ok()?)),
        });
        report.leases = leases.collect();
        let unused = self.index.leases.iter().filter(|lease| lease.keys == 0);
        report.leases_without_keys = unused.count() as u64;
        // Damage, such as a wrong SHA-256, may have been found after the advice was computed.
        if report.is_intact() {
            report.advice.clone_from(&self.advice);
        }
        report
    }

    /// Returns the damage that was found so far.
    pub fn damage_found(&self) -> Vec<Damage> {
        let mut damages = self.damage.clone();
        let unreadable = self.unreadable_pages
            + self
                .store
                .as_ref()
                .map_or(0, |store| store.unreadable_pages);
        let unordered = self.store.as_ref().map_or(0, |store| store.unordered);
        let unordered = unordered + self.unordered_pages;
        let counts = [
            (unreadable, Damage::Pages(unreadable)),
            (unordered, Damage::KeyOrder(unordered)),
            (
                self.unreadable_changes,
                Damage::Changes(self.unreadable_changes),
            ),
            (
                u64::from(self.salvaged_revisions.is_some()),
                Damage::Searched,
            ),
        ];
        let present = counts.into_iter().filter(|(count, _)| *count > 0);
        damages.extend(present.map(|(_, damage)| damage));
        damages
    }

    /// Returns the estimated number of unread leaves and the number of sampled leaves, or `None` if
    /// there is no sample.
    fn unread_to_sampled_ratio(&self) -> Option<(u64, u64)> {
        let sample = self.sample.as_ref()?;
        let missing = sample
            .estimated_total_leaves
            .saturating_sub(self.leaves.len() as u64);
        Some((missing, sample.leaf_count))
    }

    /// Returns the totals of each key group by prefix. While the scan is in progress, they include
    /// estimates for the unread leaves.
    pub(super) fn group_totals(&self) -> BTreeMap<&[u8], GroupTotals> {
        let known = self.index.groups.iter();
        let mut groups: BTreeMap<&[u8], GroupTotals> =
            known.map(|(prefix, _, sum)| (prefix, *sum)).collect();
        if let (Some(sample), Some(missing)) = (&self.sample, self.unread_to_sampled_ratio()) {
            for (prefix, _, sum) in sample.index.groups.iter() {
                groups.entry(prefix).or_default().add_scaled(sum, missing);
            }
            for sum in groups.values_mut() {
                *sum = sum.with_estimated_keys();
            }
        }
        groups
    }

    /// Splits the file size into live data, history, page overhead, free pages and the rest, given
    /// the totals of all changes.
    fn space_usage(&self, totals: &GroupTotals) -> SpaceUsage {
        let Some(store) = &self.store else {
            return SpaceUsage::default();
        };
        let size = store.page_size as u64;
        let estimated_pages = self.sample.as_ref().zip(self.unread_to_sampled_ratio());
        let estimated_pages =
            estimated_pages.map_or(0, |(sample, missing)| scale(sample.leaf_pages, missing));
        let leaves = (self.leaf_pages + estimated_pages) * size;
        let others: u64 = store
            .other_bucket_pages
            .iter()
            .map(|(_, length)| length)
            .sum();
        let branches = self.sample.as_ref().map_or(0, |sample| sample.branches);
        let others = 2.min(store.pages) + others + self.branch_pages.max(branches);
        let others = others * size;
        // A small `key` bucket is stored inline in the root bucket's page.
        let inline = if leaves == 0 { totals.bytes } else { 0 };
        let trailing = self.file_bytes - store.pages * size;
        let mut remaining = self.file_bytes;
        let mut take = |bytes: u64| {
            let taken = bytes.min(remaining);
            remaining -= taken;
            taken
        };
        let rest = take((trailing + others).saturating_sub(inline));
        let live = take(totals.live_bytes);
        let history = take(totals.bytes.saturating_sub(totals.live_bytes));
        let waste = take(leaves.saturating_sub(totals.bytes));
        SpaceUsage {
            live,
            history,
            waste,
            free: remaining,
            rest,
        }
    }

    /// Returns the keys with the most stored revisions. While the scan is in progress, the counts
    /// are extrapolated from the sample.
    fn busiest_keys(&self) -> Vec<KeyRow> {
        let rows = KeyRowBuilder::new(self);
        let revisions = |key: &IndexedKey| rows.sort_value(key, Sort::Revisions);
        let top_rows = |index: &Index| {
            rows.sorted_rows(index, index.keys.iter(), revisions, (0, MAX_BUSIEST_KEYS))
        };
        let Some((sample, (unread, sampled))) =
            self.sample.as_ref().zip(self.unread_to_sampled_ratio())
        else {
            return top_rows(&self.index);
        };
        let mut busiest = top_rows(&sample.index);
        for row in &mut busiest {
            row.bytes = scale(row.bytes, (unread.max(sampled), sampled));
            row.revisions = scale(row.revisions, (unread.max(sampled), sampled));
        }
        busiest
    }

    /// Returns the `managedFields` manager that last wrote the busiest key, if the key holds a
    /// Kubernetes object that names one.
    pub(super) fn busiest_writer(
        &self,
        file: &PartialFile,
    ) -> Result<Option<String>, MissingBytes> {
        let busiest = self.busiest_keys();
        let busiest = busiest.first().map(|row| unescape_key(&row.key));
        let busiest = busiest.and_then(|key| self.index.key(&key));
        let last = busiest.and_then(|key| Some((key, self.index.changes.get(key.latest_change)?)));
        let Some((key, last)) = last else {
            return Ok(None);
        };
        let revision = last.revision().main;
        let value = self.value_at(file, self.index.key_name(key), revision)?;
        Ok(
            value.and_then(|value| match decode_stored_value(&value, revision) {
                Stored::Object(object) => last_writer(&object).map(str::to_owned),
                _ => None,
            }),
        )
    }

    /// Returns the live keys with the largest current values. While leaves remain unread, only the
    /// sampled keys are considered.
    fn largest_keys(&self) -> Vec<KeyRow> {
        let index = match &self.sample {
            Some(sample)
                if self
                    .unread_to_sampled_ratio()
                    .is_some_and(|(missing, _)| missing > 0) =>
            {
                &sample.index
            }
            _ => &self.index,
        };
        let live = |key: &IndexedKey| index.live_bytes(key);
        let keys = index.keys.iter().filter(|key| index.is_key_live(key));
        let mut largest =
            KeyRowBuilder::new(self).sorted_rows(index, keys, live, (0, MAX_LARGEST_KEYS));
        for row in &mut largest {
            let key = index.key(&unescape_key(&row.key));
            row.bytes = key.map_or(0, live);
        }
        largest
    }

    /// Returns the database's metadata, or `None` if damage was found, because the sizes recorded
    /// in a damaged database can't be trusted.
    pub(super) fn intact_store(&self) -> Option<&Store> {
        let is_intact = !self.has_unreadable_keys() && self.damage_found().is_empty();
        self.store.as_ref().filter(|_| is_intact)
    }

    /// Simulates a compaction and a defragmentation, and returns the recommended cleanup commands.
    pub(super) fn recommend_cleanup(&self) -> Vec<Advice> {
        let Some(store) = self.intact_store() else {
            return Vec::new();
        };
        let page_bytes = store.page_size as u64;
        let other_pages: u64 = store
            .other_bucket_pages
            .iter()
            .map(|(_, length)| length)
            .sum();
        let pages = PageCounts {
            page_bytes,
            all: store.high_water,
            in_use: 2 + other_pages + self.branch_pages + self.leaf_pages,
            branches: self.branch_pages,
        };
        let mut compacted = CompactionEstimator::new(pages);
        let mut live = Vec::new();
        for (leaf, end) in self.leaves_in_order() {
            let change_indexes = leaf.first_change..end;
            let surviving_sizes = change_indexes.clone().filter_map(|change_index| {
                let change = self.index.changes.get(change_index)?;
                self.index
                    .is_current_value(change_index, change)
                    .then(|| change.bytes())
            });
            let surviving_sizes: Vec<u64> = surviving_sizes.collect();
            compacted.add_leaf(
                u64::from(leaf.pages),
                change_indexes.len() as u64,
                &surviving_sizes,
            );
            live.extend(surviving_sizes);
        }
        let mut defragmented = DefragEstimator::new(page_bytes);
        for (name, pairs) in &store.bucket_sizes {
            defragmented.start_bucket(name);
            let pairs = if name == "key" { &live } else { pairs };
            pairs
                .iter()
                .for_each(|bytes| defragmented.add_entry(*bytes));
        }
        let now = DatabaseSize {
            bytes: pages.all * page_bytes,
            in_use_bytes: pages.in_use * page_bytes,
        };
        let sizes = SizeForecast {
            now,
            compacted: compacted.finish(),
            defragmented: defragmented.finish(),
        };
        cleanup_commands(&self.report(), store.members, &sizes)
    }

    /// Returns the leaves in revision order, each with the exclusive end of its range of changes in
    /// the index.
    fn leaves_in_order(&self) -> Vec<(Leaf, u32)> {
        let ends = self.leaves.iter().skip(1).map(|next| next.first_change);
        let ends = ends.chain([self.index.changes.len() as u32]);
        let mut leaves: Vec<(Leaf, u32)> = self.leaves.iter().copied().zip(ends).collect();
        let first_revision = |leaf: &Leaf| {
            let change = self.index.changes.get(leaf.first_change);
            change.map_or(Revision::default(), |change| change.revision())
        };
        leaves.sort_by_cached_key(|(leaf, _)| first_revision(leaf));
        leaves
    }
}

pub(super) fn group_from_totals((prefix, sum): (&[u8], GroupTotals)) -> Group {
    let (prefix, named) = describe_key(prefix);
    Group {
        prefix,
        resource: named.map_or_else(String::new, |named| named.resource),
        bytes: sum.bytes,
        revisions: sum.revisions,
        keys: sum.keys,
        live_bytes: sum.live_bytes,
    }
}
