//! The contents of a Redis process's files: its configuration, snapshot (RDB) and append-only file
//! (AOF). This module must not depend on timing: the process requests writes, and the caller
//! simulates how long they take.

use super::{Id, SentinelConfig, Settings, commands::CommandArgs, data::Data};
use units::{List, StateHash};

/// The files of one Redis server or sentinel.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Disk {
    pub settings: Settings,
    /// The latest snapshot (`dump.rdb`). It is always synced, because Redis syncs the file before
    /// renaming it into place.
    pub snapshot: Option<Snapshot>,
    pub log: Option<AppendOnlyFile>,
    /// The sentinel configuration, or `None` if the process is a server.
    pub watch: Option<SentinelConfig>,
}

/// A snapshot (RDB file) of a server's keyspace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Snapshot {
    pub data: Data,
    /// The replication ID and offset at which the snapshot was taken, from which a replica can
    /// resume. `None` if the server had no replication backlog.
    pub history: Option<(Id, u64)>,
}

/// An append-only file (AOF): a base keyspace and the commands executed since.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AppendOnlyFile {
    pub base: Data,
    /// The sequence number of the first command. Numbering continues across rewrites.
    first: u64,
    commands: List<CommandArgs>,
    /// The sequence number of the first unsynced command. Earlier commands survive a power failure.
    synced_end: u64,
}

impl AppendOnlyFile {
    /// Returns the logged commands, oldest first.
    pub fn commands(&self) -> impl Iterator<Item = &CommandArgs> {
        self.commands.iter()
    }

    /// Returns the sequence number that the next command will get.
    pub const fn end(&self) -> u64 {
        self.first + self.commands.len() as u64
    }
}

/// A write to one of a process's files. It is visible to readers immediately, but an `Append` is
/// not durable until it is synced.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Write {
    /// Appends commands to the append-only file, without syncing.
    Append(Vec<CommandArgs>),
    /// Replaces the append-only file with a synced one that starts from this keyspace.
    Rewrite(Data),
    /// Writes and syncs a snapshot.
    Snapshot(Snapshot),
    /// Writes and syncs the server configuration.
    Settings(Settings),
    /// Writes and syncs the sentinel configuration.
    Watch(Box<SentinelConfig>),
}

impl Disk {
    /// Applies a write to the files.
    pub fn write(&mut self, write: Write) {
        match write {
            Write::Append(commands) => {
                let log = self.log.get_or_insert_default();
                log.commands.extend(commands);
            }
            Write::Rewrite(base) => {
                let first = self.log.as_ref().map_or(0, AppendOnlyFile::end);
                let (synced, commands) = (first, List::new());
                self.log = Some(AppendOnlyFile {
                    base,
                    first,
                    commands,
                    synced_end: synced,
                });
            }
            Write::Snapshot(snapshot) => self.snapshot = Some(snapshot),
            Write::Settings(settings) => self.settings = settings,
            Write::Watch(watch) => self.watch = Some(*watch),
        }
    }

    /// Marks the append-only file as synced up to the command number `end`. Pass the value that
    /// `AppendOnlyFile::end` had when the sync began.
    pub fn mark_synced(&mut self, end: u64) {
        if let Some(log) = &mut self.log {
            log.synced_end = end.clamp(log.synced_end, log.end());
        }
    }

    /// Discards the unsynced commands of the append-only file, as a power failure does.
    pub fn lose_power(&mut self) {
        if let Some(log) = &mut self.log {
            log.commands.truncate((log.synced_end - log.first) as usize);
        }
    }

    /// Adds the snapshot and the state of the append-only file to `hash`.
    pub fn hash_into(&self, hash: &mut StateHash) {
        if let Some(snapshot) = &self.snapshot {
            snapshot.data.hash_into(hash);
        }
        if let Some(log) = &self.log {
            log.base.hash_into(hash);
            hash.u64(log.end()).u64(log.synced_end);
        }
    }
}
