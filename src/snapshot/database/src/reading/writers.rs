//! Attributes the writes in a database to the managers in their objects' `managedFields`.
//!
//! That needs every value, which the first walk doesn't read. So it is a second pass over the
//! leaves, made only on request and in steps of bounded size.

use std::{cmp::Reverse, collections::BTreeMap};

use kubernetes::last_manager;

use super::{
    Reading, Stage,
    answer::shown,
    change::Change,
    index::Index,
    pages::{Found, Paged},
    store::Keys,
    walk::{PIECES, STEP, pieces, read},
};
use crate::{Absent, Answer, Ask, File, WriterRow, file::all, to_text};

/// The state of the second pass.
#[derive(Default)]
pub(super) struct WriterScan {
    /// The ID and length of each leaf that is still to be read, in reverse file order.
    pending: Vec<(u64, u32)>,
    managers: BTreeMap<String, Tally>,
    unattributed: u64,
}

#[derive(Default)]
struct Tally {
    bytes: u64,
    /// Writes per key. A key is identified by the index of its last change.
    writes: BTreeMap<u32, u64>,
}

impl WriterScan {
    /// Counts the puts among these changes. Counts nothing unless all values are available.
    fn count(
        &mut self,
        index: &Index,
        paged: &Paged<'_>,
        changes: &[(Found, Change)],
    ) -> Result<(), Absent> {
        let puts = changes.iter().filter(|(_, change)| !change.is_deletion);
        let values = all(puts.clone(), |(found, change)| paged.value(found, change))?;
        for ((_, change), value) in puts.zip(values) {
            let Some(key) = index.key(&change.key) else {
                continue;
            };
            let Some(manager) = last_manager(&value) else {
                self.unattributed += 1;
                continue;
            };
            let tally = self.managers.entry(manager).or_default();
            tally.bytes += change.bytes;
            *tally.writes.entry(key.last).or_default() += 1;
        }
        Ok(())
    }

    /// Reads and counts the next few mebibytes of leaves.
    fn step(&mut self, index: &Index, paged: &Paged<'_>) -> Result<(), Absent> {
        let mut bytes = 0;
        let next = self.pending.iter().rev().take_while(|(_, length)| {
            let has_room = bytes < STEP;
            bytes += u64::from(*length) * paged.page_size as u64;
            has_room
        });
        let ids: Vec<u64> = next.map(|(id, _)| *id).collect();
        let (spans, count) = pieces(&ids, paged, STEP, PIECES);
        read(paged, &spans)?;
        let leaves = all(&ids[..count], |id| paged.page(*id, false))?;
        let changes = all(leaves.iter().flatten(), |leaf| changes_of(paged, leaf))?;
        self.count(index, paged, &changes.concat())?;
        self.pending.truncate(self.pending.len() - count);
        Ok(())
    }
}

fn changes_of(paged: &Paged<'_>, leaf: &Found) -> Result<Vec<(Found, Change)>, Absent> {
    let changes = paged.changes(leaf)?.0.into_iter();
    Ok(changes.map(|change| (leaf.clone(), change)).collect())
}

impl Reading {
    /// Does one step of the extra reading that a question needs. Returns `true` once there is
    /// nothing left to read, and [`Self::answer`] can be called.
    ///
    /// # Errors
    /// [`Absent::Wanted`].
    pub fn prepare(&mut self, file: &File, ask: &Ask) -> Result<bool, Absent> {
        let is_needed = *ask == Ask::Writers && self.stage == Stage::Complete;
        let Some(store) = self.store.as_ref().filter(|_| is_needed) else {
            return Ok(true);
        };
        let paged = store.paged(file);
        if let Some(scan) = &mut self.writer_scan {
            scan.step(&self.index, &paged)?;
            return Ok(scan.pending.is_empty());
        }
        let leaves = self.leaves.iter().map(|leaf| (leaf.page, leaf.pages));
        let mut scan = WriterScan {
            pending: leaves.collect(),
            ..WriterScan::default()
        };
        scan.pending.sort_unstable_by_key(|leaf| Reverse(*leaf));
        // These changes are on no leaf page.
        let late = self.late.iter().flat_map(|late| late.latest(usize::MAX));
        let mut changes: Vec<(Found, Change)> = late.collect();
        if let Some(Keys::Inline(leaf)) = &store.keys {
            changes.extend(changes_of(&paged, leaf)?);
        }
        scan.count(&self.index, &paged, &changes)?;
        self.writer_scan = Some(scan);
        Ok(false)
    }

    /// Returns the managers that the second pass has found, the busiest first.
    pub(super) fn writers(&self) -> Answer {
        let row = |(manager, tally): (&String, &Tally)| {
            let (top, top_key_writes) = tally.writes.iter().max_by_key(|(_, writes)| **writes)?;
            let (top_key, named) = shown(self.index.name_of(self.index.changes.get(*top)?));
            Some(WriterRow {
                manager: to_text(manager.as_bytes()),
                writes: tally.writes.values().sum(),
                bytes: tally.bytes,
                objects: tally.writes.len() as u64,
                top_key,
                named,
                top_key_writes: *top_key_writes,
            })
        };
        let scan = self.writer_scan.as_ref();
        let managers = scan.iter().flat_map(|scan| &scan.managers);
        let mut rows: Vec<WriterRow> = managers.filter_map(row).collect();
        rows.sort_by_key(|row| Reverse(row.writes));
        Answer::Writers {
            rows,
            unattributed: scan.map_or(0, |scan| scan.unattributed),
        }
    }
}
