//! What a server's files hold: its configuration, its snapshot and its append-only file. It must
//! not know when they are written; the server asks for that, and whoever drives it lets time pass.

use super::{Id, Settings, Watch, commands::Words, data::Data};
use units::{List, StateHash};

/// The files of one server.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Disk {
    pub settings: Settings,
    /// The last snapshot (`dump.rdb`), always synced before it takes its name.
    pub snapshot: Option<Snapshot>,
    pub log: Option<Log>,
    /// A sentinel's file, if this is one.
    pub watch: Option<Watch>,
}

/// A snapshot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Snapshot {
    pub data: Data,
    /// The stream that led to it, and how far it was: from there on a replica can follow again.
    pub history: Option<(Id, u64)>,
}

/// An append-only file: what it began with, and the commands since.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Log {
    pub base: Data,
    /// The number of its first command; numbers never begin anew.
    first: u64,
    commands: List<Words>,
    /// Commands before this number survive a machine without power.
    synced: u64,
}

impl Log {
    /// The commands, oldest first.
    pub fn commands(&self) -> impl Iterator<Item = &Words> {
        self.commands.iter()
    }

    /// The number that the next command gets.
    pub const fn end(&self) -> u64 {
        self.first + self.commands.len() as u64
    }

    /// How many commands a machine without power would forget.
    pub const fn unsynced(&self) -> u64 {
        self.end() - self.synced
    }
}

/// A write to one of the files. It is there at once for whoever reads, but not yet synced.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Write {
    /// Commands at the end of the append-only file.
    Append(Vec<Words>),
    /// A new append-only file that begins with this, synced.
    Rewrite(Data),
    /// A snapshot, synced.
    Snapshot(Snapshot),
    /// The configuration, synced.
    Settings(Settings),
    /// A sentinel's configuration, synced.
    Watch(Box<Watch>),
}

impl Disk {
    /// Does a write.
    pub fn write(&mut self, write: Write) {
        match write {
            Write::Append(commands) => {
                let log = self.log.get_or_insert_default();
                log.commands.extend(commands);
            }
            Write::Rewrite(base) => {
                let first = self.log.as_ref().map_or(0, Log::end);
                let (synced, commands) = (first, List::new());
                self.log = Some(Log {
                    base,
                    first,
                    commands,
                    synced,
                });
            }
            Write::Snapshot(snapshot) => self.snapshot = Some(snapshot),
            Write::Settings(settings) => self.settings = settings,
            Write::Watch(watch) => self.watch = Some(*watch),
        }
    }

    /// A sync of the append-only file is over that began when it had this end.
    pub fn synced(&mut self, end: u64) {
        if let Some(log) = &mut self.log {
            log.synced = end.clamp(log.synced, log.end());
        }
    }

    /// The machine lost its power: what was not synced is gone.
    pub fn lose_power(&mut self) {
        if let Some(log) = &mut self.log {
            log.commands.truncate((log.synced - log.first) as usize);
        }
    }

    /// Folds in all of it.
    pub fn fold(&self, hash: &mut StateHash) {
        if let Some(snapshot) = &self.snapshot {
            snapshot.data.fold(hash);
        }
        if let Some(log) = &self.log {
            log.base.fold(hash);
            hash.u64(log.end()).u64(log.synced);
        }
    }
}
