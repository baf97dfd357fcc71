//! The stream of writes: its name, its length in bytes, and its last part, kept for replicas that
//! come back. It must not know who reads it.

use crate::{
    Id,
    commands::{Words, words},
};
use units::List;

/// What a server's data went through.
#[derive(Clone, Debug)]
pub(super) struct History {
    pub(super) id: Id,
    /// The name that it had, and up to where it was the same as what others have under that name.
    pub(super) older: Option<(Id, u64)>,
    /// Bytes so far.
    pub(super) end: u64,
    /// Kept from the first replica on; before that, nothing is counted.
    backlog: Option<Backlog>,
    /// Readers have to hear which database is meant.
    select: bool,
}

#[derive(Clone, Debug)]
struct Backlog {
    /// Where the first command begins.
    start: u64,
    /// Each with where it begins.
    commands: List<(u64, Words)>,
}

/// Bytes of a command on its way.
pub(super) fn size(words: &Words) -> u64 {
    let line = |number: usize| 3 + number.to_string().len();
    let words_size = words.iter().map(|word| line(word.len()) + word.len() + 2);
    (line(words.len()) + words_size.sum::<usize>()) as u64
}

impl History {
    pub(super) const fn new(id: Id) -> Self {
        Self {
            id,
            older: None,
            end: 0,
            backlog: None,
            select: true,
        }
    }

    /// One that goes on from here.
    pub(super) fn at(id: Id, end: u64) -> Self {
        let backlog = Some(Backlog {
            start: end,
            commands: List::new(),
        });
        Self {
            end,
            backlog,
            ..Self::new(id)
        }
    }

    /// A new name for all that follows.
    pub(super) fn rename(&mut self, id: Id) {
        self.older = Some((self.id, self.end));
        self.id = id;
        self.select = true;
    }

    /// Whether a reader that has this much under this name can go on from there.
    pub(super) fn continues(&self, history: Id, offset: u64) -> bool {
        let same = history == self.id;
        let older = self
            .older
            .is_some_and(|(id, end)| history == id && offset <= end);
        let kept = self
            .backlog
            .as_ref()
            .is_some_and(|backlog| backlog.start <= offset);
        (same || older) && kept && offset <= self.end
    }

    /// Somebody begins to read here, who has all data.
    pub(super) fn begin(&mut self, id: Id) {
        if self.backlog.is_none() {
            *self = Self::at(id, self.end);
        }
        self.select = true;
    }

    /// Adds a command of our own.
    pub(super) fn append(&mut self, command: Words) {
        if self.backlog.is_some() && std::mem::take(&mut self.select) {
            self.copy(words([b"SELECT", b"0"]));
        }
        self.copy(command);
    }

    /// Adds a command as it stands.
    pub(super) fn copy(&mut self, command: Words) {
        if let Some(backlog) = &mut self.backlog {
            let from = self.end;
            self.end += size(&command);
            backlog.commands.push_back((from, command));
        }
    }

    /// The commands from this place on; none if some of them are no longer there.
    pub(super) fn since(&self, offset: u64) -> Option<Vec<Words>> {
        let backlog = self
            .backlog
            .as_ref()
            .filter(|backlog| backlog.start <= offset)?;
        let first = backlog.commands.partition_point(|(from, _)| *from < offset);
        let commands = first..backlog.commands.len();
        let commands = commands.filter_map(|at| backlog.commands.get(at));
        Some(commands.map(|(_, words)| words.clone()).collect())
    }

    /// Forgets the oldest commands until the rest takes no more than this.
    pub(super) fn trim(&mut self, size: u64) {
        let Some(backlog) = &mut self.backlog else {
            return;
        };
        while self.end - backlog.start > size && !backlog.commands.is_empty() {
            backlog.commands.pop_front();
            backlog.start = backlog.commands.front().map_or(self.end, |(from, _)| *from);
        }
    }

    /// Its name and its length, once they are kept.
    pub(super) fn place(&self) -> Option<(Id, u64)> {
        self.backlog.as_ref().map(|_| (self.id, self.end))
    }

    /// Where the kept part begins.
    pub(super) fn start(&self) -> Option<u64> {
        self.backlog.as_ref().map(|backlog| backlog.start)
    }
}
