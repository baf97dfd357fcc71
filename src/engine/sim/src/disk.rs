//! A member's two disks: the write-ahead log, and the backend file.
//!
//! What survives depends on how the process ends. A killed process loses what it had not handed to
//! the operating system yet: of the log that is a hard state that needs no sync, which etcd leaves
//! in its own buffer; the rest is written and gets to the disk without the process. A power failure
//! takes everything that was not synced. Of the backend only what its last batch committed is ever
//! left. The backend carries the index it is consistent with, so a restart knows where in the log
//! to go on (`server/etcdserver/cindex`).

use std::sync::Arc;

use super::Delay;
use etcd::{State, backend::Boot};
use raft::{Entries, Entry, HardState, Log, Recovered, Snapshot, Write};
use units::{Index, Micros, Term};

/// Both disks.
#[derive(Clone, Debug)]
pub struct Disk {
    /// The snapshot that the log starts after.
    snapshot: Snapshot,
    /// Synced entries; those up to the snapshot don't count.
    entries: Entries,
    /// The synced hard state.
    hard_state: HardState,
    /// Written, not synced: lost in a crash.
    unsynced: Vec<Write>,
    /// The backend as of its last batch.
    backend: Arc<State>,
    /// What the log's last record replaced, if one was written.
    last: Option<Replaced>,
    /// Half of the last record is missing.
    torn: bool,
    /// A record in the middle of the log is not what was written.
    damaged: bool,
    /// There is no data at all.
    wiped: bool,
    /// No write goes through.
    full: bool,
    /// What a sync, or a batch of the backend, takes longer.
    slow: Delay,
}

/// What one record of the log replaced, so that a log without it can be told.
#[derive(Clone, Debug)]
enum Replaced {
    HardState(HardState),
    /// An entry, and those that it overwrote.
    Entry(Vec<Entry>),
    Snapshot(Snapshot, Entries),
}

impl Disk {
    /// The disks of a member that has just been formatted: `entries` are its synced log.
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
            last: None,
            torn: false,
            damaged: false,
            wiped: false,
            full: false,
            slow: Delay::default(),
        }
    }

    /// The same with a log that nobody knows to be committed, and that was written up to this term.
    pub(super) fn written(entries: Entries, backend: Arc<State>, term: Term) -> Self {
        Self {
            hard_state: HardState {
                term,
                ..HardState::default()
            },
            ..Self::format(entries, backend)
        }
    }

    /// The disks of a member whose data directory was restored from a snapshot.
    pub(super) fn restored(boot: Boot) -> Self {
        let (index, term) = boot.start;
        let configuration = boot.state.configuration().clone();
        Self {
            snapshot: Snapshot {
                index,
                term,
                configuration,
            },
            hard_state: boot.hard_state,
            ..Self::format(Entries::after(index), Arc::new(boot.state))
        }
    }

    /// Writes without syncing.
    pub(super) fn write(&mut self, write: Write) {
        self.unsynced.push(write);
    }

    /// Everything written so far is now safe. Says whether a snapshot from the leader was among it.
    fn sync_all(&mut self) -> bool {
        let installs = self.unsynced.iter().any(|write| write.snapshot.is_some());
        for write in std::mem::take(&mut self.unsynced) {
            self.take(write);
        }
        installs
    }

    /// The oldest write that had to be synced is now safe, and what was written before it. Says
    /// whether a snapshot from the leader was among that.
    pub(super) fn sync(&mut self) -> bool {
        let oldest = self.unsynced.iter().position(|write| write.must_sync);
        let later = self.unsynced.split_off(oldest.map_or(0, |at| at + 1));
        let installs = self.sync_all();
        self.unsynced = later;
        installs
    }

    fn take(&mut self, write: Write) {
        if let Some(snapshot) = write.snapshot.map(|boxed| *boxed) {
            let entries = std::mem::replace(&mut self.entries, Entries::after(snapshot.index));
            let snapshot = std::mem::replace(&mut self.snapshot, snapshot);
            self.last = Some(Replaced::Snapshot(snapshot, entries));
        }
        if let Some(first) = write.entries.first() {
            let keep = first.index.prev().max(self.snapshot.index);
            let over = if write.entries.len() == 1 {
                let over = self.entries.range(keep.next(), self.synced_index());
                over.cloned().collect()
            } else {
                Vec::new()
            };
            self.entries.truncate(keep);
            self.entries.extend(write.entries);
            self.last = Some(Replaced::Entry(over));
        }
        if let Some(hard_state) = write.hard_state {
            self.last = Some(Replaced::HardState(self.hard_state));
            self.hard_state = hard_state;
        }
    }

    /// The process is gone: what it handed to the operating system gets to the disk without it.
    /// Says whether a snapshot from the leader was among that.
    pub(super) fn killed(&mut self) -> bool {
        self.drop_buffered();
        self.sync_all()
    }

    /// The process ended in order: it wrote out its own buffer too (`wal.go`, `Close`). Says the
    /// same.
    pub(super) fn closed(&mut self) -> bool {
        self.sync_all()
    }

    /// What the process kept in its own buffer is gone.
    fn drop_buffered(&mut self) {
        let handed = self.unsynced.iter().rposition(|write| write.must_sync);
        self.unsynced.truncate(handed.map_or(0, |last| last + 1));
    }

    /// The power is gone, and with it everything that was not synced.
    pub(super) fn power_lost(&mut self) {
        self.unsynced.clear();
    }

    /// Whether there is a record whose half could be missing.
    pub(super) fn has_last_record(&self) -> bool {
        self.last.is_some()
    }

    /// Half of the last record is missing from now on. etcd finds that by its checksum when it
    /// starts, and cuts it off (`wal/repair.go`).
    pub(super) fn tear(&mut self) {
        self.torn = self.last.is_some();
    }

    /// Cuts a torn record off, as a start does.
    pub(super) fn repair(&mut self) {
        if !std::mem::take(&mut self.torn) {
            return;
        }
        match self.last.take() {
            Some(Replaced::HardState(before)) => self.hard_state = before,
            Some(Replaced::Entry(over)) => {
                self.entries.truncate(self.synced_index().prev());
                self.entries.extend(over);
            }
            Some(Replaced::Snapshot(snapshot, entries)) => {
                (self.snapshot, self.entries) = (snapshot, entries);
            }
            None => {}
        }
    }

    /// A record in the middle of the log is not what was written, from now on. etcd finds that by
    /// its checksum when it starts, and repairs nothing but the end.
    pub(super) const fn damage(&mut self) {
        self.damaged = true;
    }

    /// The log holds `entries` after `keep`, all of them committed.
    pub(super) fn rewrite(&mut self, keep: Index, entries: Vec<Entry>) {
        self.entries.truncate(keep);
        self.entries.extend(entries);
        self.hard_state.commit = self.entries.last_index();
        self.last = None;
    }

    /// Everything is gone; `nothing` is a backend with nothing in it.
    pub(super) fn wipe(&mut self, nothing: Arc<State>) {
        *self = Self {
            wiped: true,
            full: self.full,
            slow: self.slow,
            ..Self::format(Entries::after(Index(0)), nothing)
        };
    }

    /// Whether there is no data at all.
    pub const fn is_wiped(&self) -> bool {
        self.wiped
    }

    /// Whether half of the log's last record is missing.
    pub const fn is_torn(&self) -> bool {
        self.torn
    }

    /// Whether a record in the middle of the log is not what was written.
    pub const fn is_damaged(&self) -> bool {
        self.damaged
    }

    /// Whether no write goes through.
    pub const fn is_full(&self) -> bool {
        self.full
    }

    /// What a sync, or a batch of the backend, takes longer.
    pub const fn slow(&self) -> Delay {
        self.slow
    }

    pub(super) const fn set_full(&mut self, full: bool) {
        self.full = full;
    }

    pub(super) const fn set_slow(&mut self, slow: Delay) {
        self.slow = slow;
    }

    /// Commits the backend's batch.
    pub(super) fn commit_backend(&mut self, state: Arc<State>) {
        self.backend = state;
    }

    /// Lets the log start after `snapshot`.
    pub(super) fn compact(&mut self, snapshot: Snapshot) {
        let entries = self.entries.clone();
        if self.synced_index() < snapshot.index {
            self.entries = Entries::after(snapshot.index);
        }
        self.entries.forget(snapshot.index);
        let snapshot = std::mem::replace(&mut self.snapshot, snapshot);
        self.last = Some(Replaced::Snapshot(snapshot, entries));
    }

    /// The backend as of its last batch.
    pub fn backend(&self) -> &Arc<State> {
        &self.backend
    }

    /// Highest synced index.
    pub fn synced_index(&self) -> Index {
        self.entries.last_index()
    }

    /// Highest index that was written, synced or not.
    pub fn written_index(&self) -> Index {
        let ends = self.unsynced.iter().rev().find_map(|write| {
            let snapshot = write.snapshot.as_ref().map(|snapshot| snapshot.index);
            write.entries.last().map(|entry| entry.index).or(snapshot)
        });
        ends.unwrap_or_else(|| self.synced_index())
    }

    /// First index that the synced log still has.
    pub fn first_index(&self) -> Index {
        self.snapshot.index.next()
    }

    /// A synced entry.
    pub fn entry(&self, index: Index) -> Option<&Entry> {
        self.entries
            .get(index)
            .filter(|_| index > self.snapshot.index)
    }

    /// The term at `index` on disk: a synced entry's, or the snapshot's.
    pub fn term(&self, index: Index) -> Option<Term> {
        if index == self.snapshot.index {
            return Some(self.snapshot.term);
        }
        self.entry(index).map(|entry| entry.term)
    }

    /// The synced hard state.
    pub fn hard_state(&self) -> HardState {
        self.hard_state
    }

    /// What a restart finds.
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

/// The backend's batch interval (`backend.go`, `defaultBatchInterval`).
pub(super) const BATCH_INTERVAL: Micros = Micros::from_ms(100);

/// The backend's batch limit in operations (`defaultBatchLimit`).
pub(super) const BATCH_LIMIT: usize = 10_000;
