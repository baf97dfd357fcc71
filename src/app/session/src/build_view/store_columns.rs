//! Chooses the revisions that get a column in the store diagram, and counts the keys of collapsed
//! groups at those columns.

use bytes::Bytes;

use crate::model::{GroupStep, Row};
use etcd::store::Store;

/// A run of similar revisions shares a column if it is at least this long.
const SQUEEZED_RUN_MIN: u64 = 4;
/// The window ends after this many revisions, so that a refresh takes bounded time.
const REVISIONS_MAX: u64 = 20_000;

/// What a revision changes in the diagram, in ascending order of importance.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Effect {
    Nothing,
    GroupPut,
    GroupDeletion,
    /// It changes a key that has a row.
    Key,
}

/// The keys that the rows stand for.
pub(super) struct Coverage<'a> {
    /// The sorted keys that match the filter.
    keys: &'a [&'a Bytes],
    /// For each of those keys, whether it has a row, and the index of its collapsed group's row.
    rows: Vec<(bool, Option<usize>)>,
}

impl<'a> Coverage<'a> {
    pub(super) fn new(keys: &'a [&'a Bytes], planned: &[super::store_rows::PlannedRow]) -> Self {
        let mut rows = vec![(false, None); keys.len()];
        for (index, (row, range)) in planned.iter().enumerate() {
            for covered in &mut rows[range.clone()] {
                match &row.group {
                    None => covered.0 = true,
                    Some(group) if !group.is_open => covered.1 = Some(index),
                    Some(_) => {}
                }
            }
        }
        Self { keys, rows }
    }

    fn of(&self, key: &Bytes) -> (bool, Option<usize>) {
        self.keys
            .binary_search(&key)
            .map_or((false, None), |index| self.rows[index])
    }

    /// Returns the index of the row of the collapsed group that contains a key.
    pub(super) fn group_of(&self, key: &Bytes) -> Option<usize> {
        self.of(key).1
    }

    pub(super) fn is_omitted(&self, index: usize) -> bool {
        self.rows[index] == (false, None)
    }

    fn effect_of(&self, store: &Store, revision: u64) -> Effect {
        let effects = store
            .changes_in_revision_range(revision..=revision)
            .map(|change| match self.of(change.key()) {
                (true, _) => Effect::Key,
                (_, Some(_)) if change.is_tombstone() => Effect::GroupDeletion,
                (_, Some(_)) => Effect::GroupPut,
                _ => Effect::Nothing,
            });
        effects.max().unwrap_or(Effect::Nothing)
    }

    /// Returns at most `span` columns between `oldest` and `last`, ending with `last`. Each of
    /// `breaks` gets a column if the window reaches it.
    pub(super) fn columns(
        &self,
        store: &Store,
        (oldest, last): (u64, u64),
        span: u64,
        breaks: &[u64],
    ) -> Vec<u64> {
        let oldest = oldest.max(last.saturating_sub(REVISIONS_MAX));
        let (mut columns, mut end) = (Vec::new(), last);
        while (columns.len() as u64) < span {
            let (effect, mut start) = (self.effect_of(store, end), end);
            // The oldest revision has a column of its own, so that the user can read at it.
            while effect != Effect::Key
                && start > oldest + 1
                && !breaks.contains(&(start - 1))
                && self.effect_of(store, start - 1) == effect
            {
                start -= 1;
            }
            let is_squeezed = end - start + 1 >= SQUEEZED_RUN_MIN;
            columns.extend((if is_squeezed { end } else { start }..=end).rev());
            if start <= oldest {
                break;
            }
            end = start - 1;
        }
        columns.truncate(span as usize);
        columns.reverse();
        columns
    }

    /// Fills in the steps of each collapsed group, counting backward from its number of keys at the
    /// last column.
    pub(super) fn count_group_steps(&self, store: &Store, columns: &[u64], rows: &mut [Row]) {
        let mut has_collapsed = false;
        for group in rows
            .iter_mut()
            .filter_map(|row| row.group.as_mut())
            .filter(|group| !group.is_open)
        {
            (group.keys_before, has_collapsed) = (group.keys, true);
        }
        let Some((first, last)) = columns
            .first()
            .zip(columns.last())
            .filter(|_| has_collapsed)
        else {
            return;
        };
        for change in store.changes_in_revision_range(*first..=*last).rev() {
            let Some(group) = self
                .group_of(change.key())
                .and_then(|index| rows[index].group.as_mut())
            else {
                continue;
            };
            let revision =
                columns[columns.partition_point(|column| *column < change.revision().main)];
            let mut step = group
                .steps
                .pop_if(|step| step.revision == revision)
                .unwrap_or(GroupStep {
                    revision,
                    keys: group.keys_before,
                    ..GroupStep::default()
                });
            if change.is_tombstone() {
                step.deletions += 1;
                group.keys_before += 1;
            } else {
                step.puts += 1;
                group.keys_before = group
                    .keys_before
                    .saturating_sub(usize::from(change.to_key_version().version == 1));
            }
            group.steps.push(step);
        }
        for group in rows.iter_mut().filter_map(|row| row.group.as_mut()) {
            group.steps.reverse();
        }
    }
}
