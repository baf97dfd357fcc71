//! A member's persistent storage: the write-ahead log (WAL) and the backend database file.
//!
//! The data that survives depends on how the process ends:
//!
//! * A killed process loses only the writes it had not yet passed to the operating system. For the
//!   WAL these are hard state updates that need no sync, which etcd leaves in its own buffer.
//!   Everything else reaches the disk without the process.
//! * A power failure loses every write that was not synced.
//!
//! The backend only ever retains its last committed batch. It stores its consistent index, so a
//! restarted member knows where to resume applying the log (`server/etcdserver/cindex`).

use std::sync::Arc;

use super::Delay;
use etcd::{State, backend::Boot};
use raft::{Entries, Entry, HardState, Log, Recovered, Snapshot, Write};
use units::{Index, Micros, Term};

/// A member's write-ahead log (WAL) and backend database file.
#[derive(Clone, Debug)]
pub struct Disk {
    /// The snapshot that the log starts after.
    snapshot: Snapshot,
    /// The synced log entries. Entries at or below the snapshot index are ignored.
    entries: Entries,
    /// The synced Raft hard state (term, vote and commit index).
    hard_state: HardState,
    /// Writes that are not synced yet. A power failure loses them.
    unsynced: Vec<Write>,
    /// The backend state as of the last committed batch.
    backend: Arc<State>,
    /// The data needed to undo the last WAL record, or `None` if there is no record to undo.
    last_record_undo: Option<RecordUndo>,
    /// Whether the last WAL record is only half written.
    torn: bool,
    /// Whether a record in the middle of the WAL is corrupt.
    damaged: bool,
    /// Whether all data has been erased.
    wiped: bool,
    /// Whether the disk is full, so that no file can grow.
    full: bool,
    /// The size of the entries that were written to the WAL since the disk became full.
    bytes_written_while_full: usize,
    /// The extra latency of each WAL sync and each backend commit.
    extra_delay: Delay,
}

/// The data that one WAL record replaced, saved so that the record can be undone if it is torn.
#[derive(Clone, Debug)]
enum RecordUndo {
    HardState(HardState),
    /// The record was a log entry. Holds the entries that it overwrote.
    Entry(Vec<Entry>),
    Snapshot(Snapshot, Entries),
}

impl Disk {
    /// Creates freshly formatted storage whose log consists of `entries`, all synced and committed.
    pub(super) fn format(entries: Entries, backend: Arc<State>) -> Self {
        let commit = entries.last_index();
        let term = entries.get(commit).map_or(Term(0), |entry| entry.term);
        Self {
            snapshot: Snapshot::default(),
            entries,
            hard_state: HardState {
                term,
                commit,
                ..HardState::default()
            },
            unsynced: Vec::new(),
            backend,
            last_record_undo: None,
            torn: false,
            damaged: false,
            wiped: false,
            full: false,
            bytes_written_while_full: 0,
            extra_delay: Delay::default(),
        }
    }

    /// Creates storage whose log consists of `entries`, none of them known to be committed, and
    /// whose hard state is at `term`.
    pub(super) fn with_uncommitted_log(entries: Entries, backend: Arc<State>, term: Term) -> Self {
        Self {
            hard_state: HardState {
                term,
                ..HardState::default()
            },
            ..Self::format(entries, backend)
        }
    }

    /// Creates the storage of a member whose data directory was restored from a snapshot.
    pub(super) fn from_restored_data(boot: Boot) -> Self {
        let (index, term) = boot.start;
        let configuration = boot.state.configuration().clone();
        Self {
            snapshot: Snapshot {
                index,
                term,
                configuration,
            },
            hard_state: boot.hard_state,
            ..Self::format(Entries::starting_after(index), Arc::new(boot.state))
        }
    }

    /// Appends a write to the WAL without syncing it.
    pub(super) fn write(&mut self, write: Write) {
        self.unsynced.push(write);
    }

    /// Makes all pending writes durable. Returns whether they included a snapshot from the leader.
    fn sync_all(&mut self) -> bool {
        let has_snapshot = self.unsynced.iter().any(|write| write.snapshot.is_some());
        for write in std::mem::take(&mut self.unsynced) {
            self.persist(write);
        }
        has_snapshot
    }

    /// Makes pending writes durable up to and including the oldest one that requires a sync.
    /// Returns whether they included a snapshot from the leader.
    pub(super) fn sync(&mut self) -> bool {
        let oldest = self.unsynced.iter().position(|write| write.must_sync);
        let later = self.unsynced.split_off(oldest.map_or(0, |at| at + 1));
        let has_snapshot = self.sync_all();
        self.unsynced = later;
        has_snapshot
    }

    fn persist(&mut self, write: Write) {
        if let Some(snapshot) = write.snapshot.map(|boxed| *boxed) {
            let entries =
                std::mem::replace(&mut self.entries, Entries::starting_after(snapshot.index));
            let snapshot = std::mem::replace(&mut self.snapshot, snapshot);
            self.last_record_undo = Some(RecordUndo::Snapshot(snapshot, entries));
        }
        if let Some(first) = write.entries.first() {
            let last_retained = first.index.prev().max(self.snapshot.index);
            let overwritten = if write.entries.len() == 1 {
                let overwritten = self
                    .entries
                    .range(last_retained.next(), self.synced_index());
                overwritten.cloned().collect()
            } else {
                Vec::new()
            };
            self.entries.truncate(last_retained);
            self.entries.extend(write.entries);
            self.last_record_undo = Some(RecordUndo::Entry(overwritten));
        }
        if let Some(hard_state) = write.hard_state {
            self.last_record_undo = Some(RecordUndo::HardState(self.hard_state));
            self.hard_state = hard_state;
        }
    }

    /// Handles a killed process: only the writes it had passed to the operating system reach the
    /// disk. Returns whether they included a snapshot from the leader.
    pub(super) fn on_process_killed(&mut self) -> bool {
        self.drop_writes_in_etcd_buffer();
        self.sync_all()
    }

    /// Handles a graceful shutdown, in which etcd also flushes its own buffer (`wal.go`, `Close`).
    /// Returns whether the flushed writes included a snapshot from the leader.
    pub(super) fn on_clean_shutdown(&mut self) -> bool {
        self.sync_all()
    }

    /// Discards the writes that are still in etcd's own buffer, which are those after the last
    /// write that requires a sync.
    fn drop_writes_in_etcd_buffer(&mut self) {
        let last_flushed = self.unsynced.iter().rposition(|write| write.must_sync);
        self.unsynced
            .truncate(last_flushed.map_or(0, |last| last + 1));
    }

    /// Discards all unsynced writes, as a power failure does.
    pub(super) fn on_power_loss(&mut self) {
        self.unsynced.clear();
    }

    /// Whether the WAL has a last record that can be torn.
    pub(super) fn has_last_record(&self) -> bool {
        self.last_record_undo.is_some()
    }

    /// Marks the last WAL record as half written. etcd detects this by checksum at startup and
    /// truncates the record (`wal/repair.go`).
    pub(super) fn tear_last_record(&mut self) {
        self.torn = self.last_record_undo.is_some();
    }

    /// Removes the last WAL record if it is torn, as etcd does at startup.
    pub(super) fn remove_torn_wal_record(&mut self) {
        if !std::mem::take(&mut self.torn) {
            return;
        }
        match self.last_record_undo.take() {
            Some(RecordUndo::HardState(before)) => self.hard_state = before,
            Some(RecordUndo::Entry(overwritten)) => {
                self.entries.truncate(self.synced_index().prev());
                self.entries.extend(overwritten);
            }
            Some(RecordUndo::Snapshot(snapshot, entries)) => {
                (self.snapshot, self.entries) = (snapshot, entries);
            }
            None => {}
        }
    }

    /// Marks a record in the middle of the WAL as corrupt. etcd detects this by checksum at
    /// startup, but can only repair the end of the log.
    pub(super) const fn corrupt_log(&mut self) {
        self.damaged = true;
    }

    /// Replaces the log entries after index `keep` with `entries` and marks the whole log as
    /// committed.
    pub(super) fn replace_log_tail(&mut self, keep: Index, entries: Vec<Entry>) {
        self.entries.truncate(keep);
        self.entries.extend(entries);
        self.hard_state.commit = self.entries.last_index();
        self.last_record_undo = None;
    }

    /// Erases all data and installs `empty_backend`. A full or slow disk stays full or slow.
    pub(super) fn wipe(&mut self, empty_backend: Arc<State>) {
        *self = Self {
            wiped: true,
            full: self.full,
            extra_delay: self.extra_delay,
            ..Self::format(Entries::starting_after(Index(0)), empty_backend)
        };
    }

    /// Whether all data has been erased.
    pub const fn is_wiped(&self) -> bool {
        self.wiped
    }

    /// Whether the last WAL record is only half written.
    pub const fn is_torn(&self) -> bool {
        self.torn
    }

    /// Whether a record in the middle of the WAL is corrupt.
    pub const fn is_damaged(&self) -> bool {
        self.damaged
    }

    /// Whether the disk is full, so that no file can grow.
    pub const fn is_full(&self) -> bool {
        self.full
    }

    /// Returns the extra latency of each WAL sync and each backend commit.
    pub const fn extra_delay(&self) -> Delay {
        self.extra_delay
    }

    pub(super) const fn set_full(&mut self, full: bool) {
        self.full = full;
        self.bytes_written_while_full = 0;
    }

    /// Counts a WAL write to a full disk, and returns the total size of such writes.
    pub(super) const fn count_write_while_full(&mut self, bytes: usize) -> usize {
        self.bytes_written_while_full += bytes;
        self.bytes_written_while_full
    }

    pub(super) const fn set_extra_delay(&mut self, slow: Delay) {
        self.extra_delay = slow;
    }

    /// Stores `state` as the backend's last committed batch.
    pub(super) fn commit_backend(&mut self, state: Arc<State>) {
        self.backend = state;
    }

    /// Records `snapshot` and discards the log entries that it covers.
    pub(super) fn compact(&mut self, snapshot: Snapshot) {
        let entries = self.entries.clone();
        if self.synced_index() < snapshot.index {
            self.entries = Entries::starting_after(snapshot.index);
        }
        self.entries.forget(snapshot.index);
        let snapshot = std::mem::replace(&mut self.snapshot, snapshot);
        self.last_record_undo = Some(RecordUndo::Snapshot(snapshot, entries));
    }

    /// Returns the backend state as of the last committed batch.
    pub fn backend(&self) -> &Arc<State> {
        &self.backend
    }

    /// Returns the highest log index that is synced to disk.
    pub fn synced_index(&self) -> Index {
        self.entries.last_index()
    }

    /// Returns the highest log index that was written, whether synced or not.
    pub fn written_index(&self) -> Index {
        let last_unsynced = self.unsynced.iter().rev().find_map(|write| {
            let snapshot = write.snapshot.as_ref().map(|snapshot| snapshot.index);
            write.entries.last().map(|entry| entry.index).or(snapshot)
        });
        last_unsynced.unwrap_or_else(|| self.synced_index())
    }

    /// Returns the first log index after the snapshot. Earlier entries have been compacted.
    pub fn first_index(&self) -> Index {
        self.snapshot.index.next()
    }

    /// Returns the synced entry at `index`, or `None` if it is compacted or not on disk.
    pub fn entry(&self, index: Index) -> Option<&Entry> {
        self.entries
            .get(index)
            .filter(|_| index > self.snapshot.index)
    }

    /// Returns the term of the synced entry or snapshot at `index`, or `None` if there is neither.
    pub fn term(&self, index: Index) -> Option<Term> {
        if index == self.snapshot.index {
            return Some(self.snapshot.term);
        }
        self.entry(index).map(|entry| entry.term)
    }

    /// Whether the entry with this index and term would survive a power failure.
    pub fn has_synced(&self, index: Index, term: Term) -> bool {
        self.synced_index() >= index && self.term(index) == Some(term)
    }

    /// Returns the synced Raft hard state (term, vote and commit index).
    pub fn hard_state(&self) -> HardState {
        self.hard_state
    }

    /// Returns the Raft state that a restarting process reads from disk.
    pub(super) fn recover(&self) -> Recovered {
        let start = (self.snapshot.index, self.snapshot.term);
        let applied = self.backend.consistent_index();
        let commit = self.hard_state.commit.max(applied);
        Recovered {
            hard_state: self.hard_state,
            log: Log::restore(start, self.entries.clone(), commit, applied),
            configuration: self.backend.configuration().clone(),
        }
    }
}

/// The interval at which the backend commits its batch (`backend.go`, `defaultBatchInterval`).
pub(super) const BATCH_INTERVAL: Micros = Micros::from_ms(100);

/// The number of operations after which the backend commits its batch early (`defaultBatchLimit`).
pub(super) const BATCH_LIMIT: usize = 10_000;
