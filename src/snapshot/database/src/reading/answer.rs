//! What one asks behind the first screen.

use std::{cmp::Reverse, collections::BTreeMap};

use bytes::Bytes;
use kubernetes::{Filter, Named, named};

use super::{
    Leaf, Reading, Stage,
    change::Change,
    index::{Index, Kept, Key},
    pages::Found,
};
use crate::{
    Absent, Answer, Ask, File, KeyRow, Sort, Source, Version, Write,
    file::all,
    from_text,
    manifests::manifests,
    object::{apply, changes, decoded, show},
    to_text,
};

/// Rows of a tree's level.
const ROWS: usize = 1000;

/// The longest value that is shown.
const VALUE_MAX: usize = 64 << 20;

/// A key as text, and as `kubectl` names it.
pub(super) fn shown(key: &[u8]) -> (String, Option<Named>) {
    let text = to_text(key);
    let named = named(&text);
    (text, named)
}

/// A shorter history is too short to give a write rate.
const SHORTEST_HISTORY_SECONDS: u64 = 30;

/// Makes rows of keys.
pub(super) struct Rows {
    /// The time from the last compaction to the last write, if it is known and long enough.
    pub(super) history_seconds: Option<u64>,
}

impl Rows {
    pub(super) fn new(reading: &Reading) -> Self {
        let dates = reading.clock.dates();
        let period = dates.at(reading.index.history_start).zip(dates.last());
        let seconds = period.map(|(start, end)| end.saturating_sub(start));
        Self {
            history_seconds: seconds.filter(|seconds| *seconds >= SHORTEST_HISTORY_SECONDS),
        }
    }

    /// Converts a number of puts since the last compaction to a rate. All keys share that period,
    /// so their rates can be compared. It rounds up, so that only an idle key has a rate of 0.
    fn per_hour(&self, recent_puts: u64) -> Option<u64> {
        Some((recent_puts * 3600).div_ceil(self.history_seconds?))
    }

    fn row(&self, index: &Index, key: &Key) -> KeyRow {
        let (text, named) = shown(index.name(key));
        KeyRow {
            key: text,
            named,
            bytes: key.bytes,
            revisions: key.revisions.into(),
            keys: index.lives(key).into(),
            writes: key.writes,
            total_writes: key.total_writes(),
            writes_an_hour: self.per_hour(key.recent_puts.into()),
        }
    }

    /// What keys are sorted by, the largest first.
    pub(super) fn measure(&self, key: &Key, sort: Sort) -> u64 {
        match sort {
            Sort::Bytes => key.bytes,
            Sort::Revisions => key.revisions.into(),
            Sort::Writes => key.total_writes().unwrap_or_default(),
            Sort::Pace => key.recent_puts.into(),
            Sort::Name => 0,
        }
    }

    /// Rows of the first keys by what they are sorted by, then by name.
    pub(super) fn sorted<'a>(
        &self,
        index: &Index,
        keys: impl Iterator<Item = &'a Key>,
        measure: impl Fn(&Key) -> u64,
        (skip, most): (usize, usize),
    ) -> Vec<KeyRow> {
        // More than that are sorted faster all at once.
        const FEW: usize = 1000;
        let end = skip.saturating_add(most);
        let keys = keys.map(|key| (measure(key), key));
        let order = |one: &(u64, &Key), other: &(u64, &Key)| {
            let by_name = || index.name(one.1).cmp(index.name(other.1));
            other.0.cmp(&one.0).then_with(by_name)
        };
        let mut first: Vec<(u64, &Key)> = Vec::new();
        if end > FEW {
            first.extend(keys);
            first.sort_unstable_by(order);
        } else {
            for key in keys {
                let is_late = |last| order(last, &key).is_lt();
                if first.len() == end && first.last().is_none_or(is_late) {
                    continue;
                }
                let place = first.partition_point(|known| order(known, &key).is_lt());
                first.insert(place, key);
                first.truncate(end);
            }
        }
        let shown = first.into_iter().skip(skip).take(most);
        shown.map(|(_, key)| self.row(index, key)).collect()
    }
}

impl Reading {
    /// Whether an answer needs all pages; before that it tells only of those that were read.
    pub const fn needs_all(ask: &Ask) -> bool {
        matches!(
            ask,
            Ask::Report
                | Ask::Tree { .. }
                | Ask::Keys { .. }
                | Ask::History { .. }
                | Ask::Part { .. }
                | Ask::Deleted { .. }
                | Ask::Writers
        )
    }

    /// Answers from what is known by now. [`Ask::Writers`] needs [`Self::prepare`] first.
    ///
    /// # Errors
    /// [`Absent::Wanted`].
    pub fn answer(&self, file: &File, ask: &Ask) -> Result<Answer, Absent> {
        Ok(match ask {
            Ask::Report => Answer::Report(Box::new(self.report())),
            Ask::Tree { path, sort } => self.tree(&from_text(path), *sort),
            Ask::Keys {
                filter,
                sort,
                skip,
                most,
            } => self.keys(filter, *sort, (*skip as usize, *most as usize)),
            Ask::Latest { most } => self.latest(file, *most as usize)?,
            Ask::History { key } => self.history(key),
            Ask::Value {
                key,
                revision,
                open,
            } => {
                let value = self.value(file, &from_text(key), *revision)?;
                show(key, *revision, &value.unwrap_or_default(), *open)
            }
            Ask::Applicable {
                key,
                revision,
                open,
            } => {
                let value = self.value(file, &from_text(key), *revision)?;
                apply(key, *revision, &value.unwrap_or_default(), *open)
            }
            Ask::Changes {
                key,
                from,
                to,
                open,
            } => {
                let value = |revision: &u64| self.value(file, &from_text(key), *revision);
                let [old, new] = [value(from)?, value(to)?].map(Option::unwrap_or_default);
                changes(key, (*from, &old), (*to, &new), *open)
            }
            Ask::Part { of } => self.part(of),
            Ask::Decoded { key, revision } => {
                let value = self.value(file, &from_text(key), *revision)?;
                let rows = decoded(*revision, &value.unwrap_or_default());
                Answer::Decoded { rows }
            }
            Ask::Deleted { filter, most } => self.deleted(filter, *most),
            Ask::Manifests { rows, open } => {
                let values = all(rows, |row| match row.last_revision {
                    Some(revision) => self.value(file, &from_text(&row.key), revision),
                    None => Ok(None),
                })?;
                manifests(rows.iter().zip(values), *open)
            }
            Ask::Writers => self.writers(),
        })
    }

    fn tree(&self, path: &[u8], sort: Sort) -> Answer {
        let rows = Rows::new(self);
        // Each row comes with its puts since the last compaction.
        let mut level: BTreeMap<&[u8], (KeyRow, u64)> = BTreeMap::new();
        for key in self.index.keys.iter() {
            let name = self.index.name(key);
            let Some(rest) = name.strip_prefix(path) else {
                continue;
            };
            // Slashes that a name begins with are part of it.
            let start = rest.iter().position(|byte| *byte != b'/');
            let start = start.unwrap_or(rest.len());
            let end = rest[start..].iter().position(|byte| *byte == b'/');
            let end = end.map_or(rest.len(), |end| start + end + 1);
            let (row, recent_puts) = level.entry(&name[..path.len() + end]).or_default();
            row.bytes += key.bytes;
            row.revisions += u64::from(key.revisions);
            row.keys += u64::from(self.index.lives(key));
            row.writes = row.writes.saturating_add(key.writes);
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
        level.truncate(ROWS);
        let row = |(name, (row, recent_puts))| {
            let (key, named) = shown(name);
            KeyRow {
                key,
                named,
                writes_an_hour: rows.per_hour(recent_puts),
                ..row
            }
        };
        Answer::Tree {
            rows: level.into_iter().map(row).collect(),
            all,
        }
    }

    fn keys(&self, filter: &str, sort: Sort, part: (usize, usize)) -> Answer {
        let keys = self.filtered(filter);
        let all = keys.len() as u64;
        let rows = Rows::new(self);
        let measure = |key: &Key| rows.measure(key, sort);
        let rows = rows.sorted(&self.index, keys.into_iter(), measure, part);
        Answer::Keys { rows, all }
    }

    /// Keys that a filter lets through.
    pub(super) fn filtered(&self, filter: &str) -> Vec<&Key> {
        let filter = Filter::read(filter);
        let kind = match &filter {
            Filter::Objects { resources, .. } => Some(Filter::Objects {
                resources: resources.clone(),
                namespace: String::new(),
                names: Vec::new(),
            }),
            _ => None,
        };
        // Most groups hold one kind, so that their keys need not be looked at.
        let mut groups = vec![true; self.index.groups.iter().count()];
        for (prefix, place, _) in self.index.groups.iter() {
            let (prefix, named) = shown(prefix);
            let lets = |kind: &Filter| named.is_none() || kind.lets(&prefix);
            groups[place as usize] = kind.as_ref().is_none_or(lets);
        }
        let fits =
            |key: &&Key| groups[key.group as usize] && filter.lets(&to_text(self.index.name(key)));
        self.index.keys.iter().filter(fits).collect()
    }

    fn latest(&self, file: &File, most: usize) -> Result<Answer, Absent> {
        if self.stage == Stage::Complete && self.is_broken() {
            return Ok(self.latest_found(most));
        }
        let dates = self.clock.dates();
        let found = match &self.store {
            Some(store) => {
                let late = self.late.iter().flat_map(|late| late.latest(most));
                let mut found: Vec<(Found, Change)> = late.collect();
                let rest = most - found.len();
                found.extend(store.latest(&store.paged(file), rest)?);
                found
            }
            None => Vec::new(),
        };
        let row = |(_, change): (Found, Change)| {
            let (key, named) = shown(&change.key);
            Write {
                revision: change.revision.main,
                key,
                named,
                is_deletion: change.is_deletion,
                bytes: change.bytes,
                at: dates.at(change.revision.main),
                source: self
                    .late
                    .as_ref()
                    .map_or(Source::Database, |late| late.source(change.revision.main)),
            }
        };
        Ok(Answer::Latest {
            rows: found.into_iter().map(row).collect(),
        })
    }

    /// The last writes of a broken tree, by what was found of it.
    fn latest_found(&self, most: usize) -> Answer {
        let dates = self.clock.dates();
        let mut found: Vec<&Kept> = self.index.changes.iter().collect();
        found.sort_unstable_by_key(|kept| Reverse(kept.revision));
        found.truncate(most);
        let row = |kept: &Kept| {
            let (key, named) = shown(self.index.name_of(kept));
            Write {
                revision: kept.revision.main,
                key,
                named,
                is_deletion: kept.is_deletion(),
                bytes: kept.bytes(),
                at: dates.at(kept.revision.main),
                source: Source::Database,
            }
        };
        Answer::Latest {
            rows: found.into_iter().map(row).collect(),
        }
    }

    fn history(&self, key: &str) -> Answer {
        let dates = self.clock.dates();
        let key = self.index.key(&from_text(key));
        let history = key.map_or_else(Vec::new, |key| self.index.history(key));
        let rows = history.iter().map(|kept| Version {
            revision: kept.revision.main,
            is_deletion: kept.is_deletion(),
            bytes: kept.bytes(),
            at: dates.at(kept.revision.main),
        });
        Answer::History {
            rows: rows.collect(),
        }
    }

    /// A key's value as it was stored at a revision of its history; nothing if it has none there.
    ///
    /// # Errors
    /// [`Absent::Wanted`].
    pub fn value(&self, file: &File, key: &[u8], revision: u64) -> Result<Option<Bytes>, Absent> {
        let Some(store) = &self.store else {
            return Ok(None);
        };
        if let Some(value) = self
            .late
            .as_ref()
            .and_then(|late| late.value(key, revision))
        {
            return Ok(Some(value));
        }
        let paged = store.paged(file);
        let mut found = match self.leaf_of(key, revision) {
            Some(leaf) => {
                let found = paged.page(leaf.page, false)?.unwrap_or_default();
                let changes = paged.changes(&found)?.0;
                changes
                    .into_iter()
                    .map(|change| (found.clone(), change))
                    .collect()
            }
            None => store.at(&paged, revision)?,
        };
        found.retain(|(_, change)| change.revision.main == revision && change.key == key);
        match found.first() {
            Some((found, change)) if change.value.len() <= VALUE_MAX && !change.is_deletion => {
                Ok(Some(paged.value(found, change)?))
            }
            _ => Ok(None),
        }
    }

    /// The leaf that holds a change, if it was read.
    fn leaf_of(&self, key: &[u8], revision: u64) -> Option<&Leaf> {
        if self.stage != Stage::Complete {
            return None;
        }
        let place = self.index.place(self.index.key(key)?, revision)?;
        let next = self.leaves.partition_point(|leaf| leaf.first <= place);
        self.leaves.get(next.checked_sub(1)?)
    }
}
