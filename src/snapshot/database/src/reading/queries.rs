//! Runs queries against a database: key listings, histories, values and recent writes.

use std::{cmp::Reverse, collections::BTreeMap};

use bytes::Bytes;
use kubernetes::{Filter, ObjectName, parse_object_key};

use super::{
    DatabaseReader, Leaf, Stage,
    change::Change,
    index::{Index, IndexedChange, IndexedKey},
    pages::LoadedPage,
};
use crate::{
    KeyRow, MissingBytes, PartialFile, Query, QueryResult, Sort, Source, Version, Write,
    escape_key,
    file::try_map_collecting_missing_ranges,
    manifests::export_manifests,
    object::{
        decode_secret, diff_revisions, kubectl_manifest_query_result, rendered_value_query_result,
    },
    unescape_key,
};

/// The maximum number of rows returned for one level of the key tree.
const MAX_TREE_ROWS: usize = 1000;

/// The size of the largest value that can be displayed.
const MAX_VALUE_BYTES: usize = 64 << 20;

/// Returns a key as escaped text, with its Kubernetes resource and name if it has them.
pub(super) fn describe_key(key: &[u8]) -> (String, Option<ObjectName>) {
    let text = escape_key(key);
    let named = parse_object_key(&text);
    (text, named)
}

/// The minimum length of history, in seconds, from which a write rate is computed.
const SHORTEST_HISTORY_SECONDS: u64 = 30;

/// Builds and sorts the `KeyRow`s for query results.
pub(super) struct KeyRowBuilder {
    /// The time from the last compaction to the last write, if it is known and long enough.
    pub(super) history_seconds: Option<u64>,
}

impl KeyRowBuilder {
    pub(super) fn new(reading: &DatabaseReader) -> Self {
        let dates = reading.clock.timeline();
        let period = dates
            .time_at(reading.index.history_start)
            .zip(dates.latest_time());
        let seconds = period.map(|(start, end)| end.saturating_sub(start));
        Self {
            history_seconds: seconds.filter(|seconds| *seconds >= SHORTEST_HISTORY_SECONDS),
        }
    }

    /// Converts a number of puts since the last compaction to a rate. All keys share that period,
    /// so their rates can be compared. It rounds up, so that only an idle key has a rate of 0.
    fn writes_per_hour(&self, recent_puts: u64) -> Option<u64> {
        Some((recent_puts * 3600).div_ceil(self.history_seconds?))
    }

    fn build_row(&self, index: &Index, key: &IndexedKey) -> KeyRow {
        let (text, named) = describe_key(index.key_name(key));
        KeyRow {
            key: text,
            named,
            bytes: key.bytes,
            revisions: key.revisions.into(),
            keys: index.is_key_live(key).into(),
            writes: key.version,
            total_writes: key.total_writes(),
            writes_an_hour: self.writes_per_hour(key.recent_puts.into()),
        }
    }

    /// Returns the number that a key is ranked by for this sort order. Larger numbers come first.
    pub(super) fn sort_value(&self, key: &IndexedKey, sort: Sort) -> u64 {
        match sort {
            Sort::Bytes => key.bytes,
            Sort::Revisions => key.revisions.into(),
            Sort::Writes => key.total_writes().unwrap_or_default(),
            Sort::Pace => key.recent_puts.into(),
            Sort::Name => 0,
        }
    }

    /// Returns one page of rows, sorted by descending rank and then by key name. The last argument
    /// is the number of rows to skip and the maximum number to return.
    pub(super) fn sorted_rows<'a>(
        &self,
        index: &Index,
        keys: impl Iterator<Item = &'a IndexedKey>,
        measure: impl Fn(&IndexedKey) -> u64,
        (skip, limit): (usize, usize),
    ) -> Vec<KeyRow> {
        // Beyond this many rows, sorting all keys is faster than maintaining a sorted list.
        const MAX_INSERTION_SORT_ROWS: usize = 1000;
        let end = skip.saturating_add(limit);
        let keys = keys.map(|key| (measure(key), key));
        let order = |left: &(u64, &IndexedKey), other: &(u64, &IndexedKey)| {
            let by_name = || index.key_name(left.1).cmp(index.key_name(other.1));
            other.0.cmp(&left.0).then_with(by_name)
        };
        let mut top: Vec<(u64, &IndexedKey)> = Vec::new();
        if end > MAX_INSERTION_SORT_ROWS {
            top.extend(keys);
            top.sort_unstable_by(order);
        } else {
            for key in keys {
                let sorts_before = |last| order(last, &key).is_lt();
                if top.len() == end && top.last().is_none_or(sorts_before) {
                    continue;
                }
                let position = top.partition_point(|known| order(known, &key).is_lt());
                top.insert(position, key);
                top.truncate(end);
            }
        }
        let page = top.into_iter().skip(skip).take(limit);
        page.map(|(_, key)| self.build_row(index, key)).collect()
    }
}

impl DatabaseReader {
    /// Returns whether a query needs the full scan of the database. If such a query runs before the
    /// scan completes, its result covers only the pages read so far.
    pub const fn needs_full_scan(query: &Query) -> bool {
        matches!(
            query,
            Query::Report
                | Query::Tree { .. }
                | Query::Keys { .. }
                | Query::History { .. }
                | Query::Part { .. }
                | Query::Deleted { .. }
                | Query::Writers
        )
    }

    /// Runs a query using the data read so far. [`Query::Writers`] needs [`Self::prepare_query`]
    /// first.
    ///
    /// # Errors
    /// Returns [`MissingBytes::Wanted`] with the ranges to load before retrying.
    pub fn run_query(
        &self,
        file: &PartialFile,
        query: &Query,
    ) -> Result<QueryResult, MissingBytes> {
        Ok(match query {
            Query::Report => QueryResult::Report(Box::new(self.report())),
            Query::Tree { path, sort } => self.list_children(&unescape_key(path), *sort),
            Query::Keys {
                filter,
                sort,
                skip,
                most,
            } => self.list_keys(filter, *sort, (*skip as usize, *most as usize)),
            Query::Latest { most } => self.latest_writes(file, *most as usize)?,
            Query::History { key } => self.key_history(key),
            Query::Value {
                key,
                revision,
                open,
            } => {
                let value = self.value_at(file, &unescape_key(key), *revision)?;
                rendered_value_query_result(key, *revision, &value.unwrap_or_default(), *open)
            }
            Query::Applicable {
                key,
                revision,
                open,
            } => {
                let value = self.value_at(file, &unescape_key(key), *revision)?;
                kubectl_manifest_query_result(key, *revision, &value.unwrap_or_default(), *open)
            }
            Query::Changes {
                key,
                from,
                to,
                open,
            } => {
                let value = |revision: &u64| self.value_at(file, &unescape_key(key), *revision);
                let [old, new] = [value(from)?, value(to)?].map(Option::unwrap_or_default);
                diff_revisions(key, (*from, &old), (*to, &new), *open)
            }
            Query::Part { of } => self.measure_excerpt(of),
            Query::Decoded { key, revision } => {
                let value = self.value_at(file, &unescape_key(key), *revision)?;
                let rows = decode_secret(*revision, &value.unwrap_or_default());
                QueryResult::Decoded { rows }
            }
            Query::Deleted { filter, most } => self.list_deleted_keys(filter, *most),
            Query::Manifests { rows, open } => {
                let values =
                    try_map_collecting_missing_ranges(rows, |row| match row.last_revision {
                        Some(revision) => self.value_at(file, &unescape_key(&row.key), revision),
                        None => Ok(None),
                    })?;
                export_manifests(rows.iter().zip(values), *open)
            }
            Query::Writers => self.list_writers(),
        })
    }

    fn list_children(&self, path: &[u8], sort: Sort) -> QueryResult {
        let rows = KeyRowBuilder::new(self);
        // Each row is paired with its number of puts since the last compaction.
        let mut level: BTreeMap<&[u8], (KeyRow, u64)> = BTreeMap::new();
        for key in self.index.keys.iter() {
            let name = self.index.key_name(key);
            let Some(rest) = name.strip_prefix(path) else {
                continue;
            };
            // Leading slashes belong to the entry's name and don't end it.
            let start = rest.iter().position(|byte| *byte != b'/');
            let start = start.unwrap_or(rest.len());
            let end = rest[start..].iter().position(|byte| *byte == b'/');
            let end = end.map_or(rest.len(), |end| start + end + 1);
            let (row, recent_puts) = level.entry(&name[..path.len() + end]).or_default();
            row.bytes += key.bytes;
            row.revisions += u64::from(key.revisions);
            row.keys += u64::from(self.index.is_key_live(key));
            row.writes = row.writes.saturating_add(key.version);
            if let Some(writes) = key.total_writes() {
                row.total_writes = Some(writes.saturating_add(row.total_writes.unwrap_or(0)));
            }
            *recent_puts += u64::from(key.recent_puts);
        }
        let all = level.len() as u64;
        let mut level: Vec<_> = level.into_iter().collect();
        level.sort_by_key(|(_, (row, recent_puts))| {
            Reverse(match sort {
                Sort::Bytes => row.bytes,
                Sort::Revisions => row.revisions,
                Sort::Writes => row.total_writes.unwrap_or_default(),
                Sort::Pace => *recent_puts,
                Sort::Name => 0,
            })
        });
        level.truncate(MAX_TREE_ROWS);
        let row = |(name, (row, recent_puts))| {
            let (key, named) = describe_key(name);
            KeyRow {
                key,
                named,
                writes_an_hour: rows.writes_per_hour(recent_puts),
                ..row
            }
        };
        QueryResult::Tree {
            rows: level.into_iter().map(row).collect(),
            all,
        }
    }

    fn list_keys(&self, filter: &str, sort: Sort, offset_and_limit: (usize, usize)) -> QueryResult {
        let keys = self.matching_keys(filter);
        let all = keys.len() as u64;
        let rows = KeyRowBuilder::new(self);
        let measure = |key: &IndexedKey| rows.sort_value(key, sort);
        let rows = rows.sorted_rows(&self.index, keys.into_iter(), measure, offset_and_limit);
        QueryResult::Keys { rows, all }
    }

    /// Returns the keys that match a filter, including deleted keys.
    pub(super) fn matching_keys(&self, filter: &str) -> Vec<&IndexedKey> {
        let filter = Filter::parse(filter);
        let resource_filter = match &filter {
            Filter::Objects { resources, .. } => Some(Filter::Objects {
                resources: resources.clone(),
                namespace: String::new(),
                names: Vec::new(),
            }),
            _ => None,
        };
        // Most key groups hold a single Kubernetes resource, so a whole group can be ruled out
        // without examining its keys.
        let mut groups = vec![true; self.index.groups.iter().count()];
        for (prefix, group_index, _) in self.index.groups.iter() {
            let (prefix, named) = describe_key(prefix);
            let may_match =
                |resource_filter: &Filter| named.is_none() || resource_filter.matches(&prefix);
            groups[group_index as usize] = resource_filter.as_ref().is_none_or(may_match);
        }
        let is_match = |key: &&IndexedKey| {
            groups[key.group as usize] && filter.matches(&escape_key(self.index.key_name(key)))
        };
        self.index.keys.iter().filter(is_match).collect()
    }

    fn latest_writes(&self, file: &PartialFile, limit: usize) -> Result<QueryResult, MissingBytes> {
        if self.stage == Stage::Complete && self.has_unreadable_keys() {
            return Ok(self.latest_writes_from_index(limit));
        }
        let dates = self.clock.timeline();
        let found = match &self.store {
            Some(store) => {
                let late = self
                    .wal_changes
                    .iter()
                    .flat_map(|late| late.latest_changes(limit));
                let mut found: Vec<(LoadedPage, Change)> = late.collect();
                let rest = limit - found.len();
                found.extend(store.latest_changes(&store.pager(file), rest)?);
                found
            }
            None => Vec::new(),
        };
        let row = |(_, change): (LoadedPage, Change)| {
            let (key, named) = describe_key(&change.key);
            Write {
                revision: change.mod_revision.main,
                key,
                named,
                is_deletion: change.is_deletion,
                bytes: change.bytes,
                at: dates.time_at(change.mod_revision.main),
                source: self.wal_changes.as_ref().map_or(Source::Database, |late| {
                    late.source_of(change.mod_revision.main)
                }),
            }
        };
        Ok(QueryResult::Latest {
            rows: found.into_iter().map(row).collect(),
        })
    }

    /// Returns the latest writes from the index. This is used when the B+tree is too damaged to
    /// traverse.
    fn latest_writes_from_index(&self, limit: usize) -> QueryResult {
        let dates = self.clock.timeline();
        let mut found: Vec<&IndexedChange> = self.index.changes.iter().collect();
        found.sort_unstable_by_key(|change| Reverse(change.revision()));
        found.truncate(limit);
        let row = |change: &IndexedChange| {
            let (key, named) = describe_key(self.index.changed_key_name(change));
            Write {
                revision: change.revision().main,
                key,
                named,
                is_deletion: change.is_deletion(),
                bytes: change.bytes(),
                at: dates.time_at(change.revision().main),
                source: Source::Database,
            }
        };
        QueryResult::Latest {
            rows: found.into_iter().map(row).collect(),
        }
    }

    fn key_history(&self, key: &str) -> QueryResult {
        let dates = self.clock.timeline();
        let key = self.index.key(&unescape_key(key));
        let history = key.map_or_else(Vec::new, |key| self.index.history(key));
        let rows = history.iter().map(|change| Version {
            revision: change.revision().main,
            is_deletion: change.is_deletion(),
            bytes: change.bytes(),
            at: dates.time_at(change.revision().main),
        });
        QueryResult::History {
            rows: rows.collect(),
        }
    }

    /// Returns the stored value that was written to `key` at exactly this revision. Returns `None`
    /// if there was no such put or the value is too large.
    ///
    /// # Errors
    /// Returns [`MissingBytes::Wanted`] with the ranges to load before retrying.
    pub fn value_at(
        &self,
        file: &PartialFile,
        key: &[u8],
        revision: u64,
    ) -> Result<Option<Bytes>, MissingBytes> {
        let Some(store) = &self.store else {
            return Ok(None);
        };
        if let Some(value) = self
            .wal_changes
            .as_ref()
            .and_then(|late| late.value_at(key, revision))
        {
            return Ok(Some(value));
        }
        let pager = store.pager(file);
        let mut found = match self.leaf_containing(key, revision) {
            Some(leaf) => {
                let found = pager.load_page(leaf.page, false)?.unwrap_or_default();
                let changes = pager.read_changes(&found)?.0;
                changes
                    .into_iter()
                    .map(|change| (found.clone(), change))
                    .collect()
            }
            None => store.changes_near_revision(&pager, revision)?,
        };
        found.retain(|(_, change)| change.mod_revision.main == revision && change.key == key);
        match found.first() {
            Some((found, change))
                if change.value.len() <= MAX_VALUE_BYTES && !change.is_deletion =>
            {
                Ok(Some(pager.read_value(found, change)?))
            }
            _ => Ok(None),
        }
    }

    /// Returns the leaf that holds the change of `key` at `revision`. Returns `None` if there is no
    /// such change or the scan is not complete.
    fn leaf_containing(&self, key: &[u8], revision: u64) -> Option<&Leaf> {
        if self.stage != Stage::Complete {
            return None;
        }
        let change_index = self.index.change_index_at(self.index.key(key)?, revision)?;
        let next = self
            .leaves
            .partition_point(|leaf| leaf.first_change <= change_index);
        self.leaves.get(next.checked_sub(1)?)
    }
}
