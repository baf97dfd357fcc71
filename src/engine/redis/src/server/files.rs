//! The append-only file and snapshots: when they are written and synced, and who waits for that.

use super::{ClientKey, Input, Output, Server, history::History};
use crate::{
    Disk, Fsync, Id, Reply, Snapshot, Write,
    commands::{Call, Effect, Run, Words, find},
    data::Data,
    reply::{Outcome, SAVING},
};

/// Snapshots.
#[derive(Clone, Debug, Default)]
pub(super) struct Saving {
    /// Changes that the last snapshot lacks.
    pub(super) changes: u64,
    /// Changes that the snapshot under way holds.
    pub(super) under_way: Option<u64>,
    /// Seconds since 1970.
    pub(super) last: u64,
    pub(super) saves: u64,
}

/// What the whole process waits for.
#[derive(Clone, Debug)]
pub(super) enum Frozen {
    /// A sync up to here, before anybody hears of the writes.
    Sync(u64, Vec<Output>),
    /// A snapshot that this client asked for.
    Save(ClientKey),
}

/// The data that a process begins with.
pub(super) fn load(disk: &Disk) -> Data {
    if !disk.settings.append_only {
        let snapshot = disk.snapshot.as_ref();
        return snapshot
            .map(|snapshot| snapshot.data.clone())
            .unwrap_or_default();
    }
    let Some(log) = &disk.log else {
        return Data::default();
    };
    let mut data = log.base.clone();
    for words in log.commands() {
        let command = words.first().and_then(|word| find(word));
        let command = command.filter(|command| command.takes(words.len()));
        if let Some(Run::Data(run)) = command.map(|command| command.run) {
            let (now, effect) = (0, Effect::None);
            // It stands there because it succeeded.
            drop(run(&mut Call {
                data: &mut data,
                now,
                words,
                effect,
            }));
        }
    }
    data
}

/// The history that a process begins with: a replica goes on with that of its snapshot, a primary
/// lets others go on with it.
pub(super) fn remember(disk: &Disk, id: Id) -> History {
    let snapshot = disk
        .snapshot
        .as_ref()
        .filter(|_| !disk.settings.append_only);
    match snapshot.and_then(|snapshot| snapshot.history) {
        None => History::new(id),
        Some((known, end)) => {
            let mut history = History::at(known, end);
            if disk.settings.replica_of.is_none() {
                history.rename(id);
            }
            history
        }
    }
}

impl Server {
    pub(super) fn log_command(&mut self, words: Words) {
        if self.settings.append_only {
            self.unlogged.push(words);
        }
    }

    /// Begins the append-only file anew with the data of now.
    pub(super) fn rewrite_log(&mut self) {
        self.unlogged.clear();
        self.log.1 = self.log.0;
        let write = Write::Rewrite(self.data.clone());
        self.outputs.push(Output::Write(write));
    }

    /// Writes what is new, before anybody hears of it: there are so many outputs of earlier inputs.
    /// With `appendfsync always` the later ones wait for the sync.
    pub(super) fn write_log(&mut self, earlier: usize) {
        if self.unlogged.is_empty() {
            return;
        }
        let commands = std::mem::take(&mut self.unlogged);
        self.log.0 += commands.len() as u64;
        let write = Output::Write(Write::Append(commands));
        if self.settings.fsync == Fsync::Always && self.frozen.is_none() {
            self.log.1 = self.log.0;
            let later = self.outputs.split_off(earlier);
            self.outputs.extend([write, Output::Sync(self.log.0)]);
            self.frozen = Some(Frozen::Sync(self.log.0, later));
        } else {
            self.outputs.insert(earlier, write);
        }
    }

    /// Each second: syncs in the background. A system that is not asked takes half a minute.
    pub(super) fn sync_log(&mut self, loops: u64) {
        let due = self.settings.fsync != Fsync::No || loops.is_multiple_of(30);
        if due && self.log.1 < self.log.0 {
            self.log.1 = self.log.0;
            self.outputs.push(Output::Sync(self.log.0));
        }
    }

    /// Wakes up if what the process waited for has come in.
    pub(super) fn thaw(&mut self) {
        let last = self.queue.back();
        match &mut self.frozen {
            Some(Frozen::Sync(end, later)) if last == Some(&Input::Synced(*end)) => {
                self.outputs.append(later);
            }
            Some(Frozen::Save(client)) if last == Some(&Input::Saved) => {
                let client = *client;
                self.outputs.push(Output::Reply(client, Reply::ok()));
                self.saved();
            }
            _ => return,
        }
        self.queue.pop_back();
        self.frozen = None;
    }

    pub(super) fn save(&mut self, client: ClientKey) -> Result<(), crate::Refusal> {
        self.begin_save()?;
        self.frozen = Some(Frozen::Save(client));
        Ok(())
    }

    pub(super) fn bgsave(&mut self) -> Outcome {
        self.begin_save()?;
        Ok(Reply::Status("Background saving started".to_owned()))
    }

    fn begin_save(&mut self) -> Result<(), crate::Refusal> {
        if self.saving.under_way.is_some() {
            return Err(SAVING.into());
        }
        self.saving.under_way = Some(self.saving.changes);
        let history = self.history.place();
        let data = self.data.clone();
        self.outputs.push(Output::Save(Snapshot { data, history }));
        Ok(())
    }

    pub(super) fn saved(&mut self) {
        if let Some(held) = self.saving.under_way.take() {
            self.saving.changes -= held;
            self.saving.saves += 1;
            self.saving.last = self.unix_ms() / 1_000;
        }
    }
}
