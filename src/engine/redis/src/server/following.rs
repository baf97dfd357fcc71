//! A replica and its primary: asking for the stream, taking it in, and giving up on it.

use super::{Output, Server, history::History, replicas::SILENCE};
use crate::{
    Address, Id, Message, Snapshot, Write,
    commands::{Call, Effect, Run, Service, Words, find},
    data::Data,
};
use units::Micros;

/// After this long without an answer a replica asks anew.
const PATIENCE: Micros = Micros::from_secs(2);

/// How far a replica is with its primary.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Link {
    /// It will ask with the next second.
    Down,
    /// It has asked, at this time.
    Asked(Micros),
    /// It has the stream.
    Up,
}

impl Link {
    /// As `ROLE` names it.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Down => "connect",
            Self::Asked(_) => "connecting",
            Self::Up => "connected",
        }
    }
}

/// Whom a replica follows.
#[derive(Clone, Debug)]
pub(super) struct Following {
    pub(super) primary: Address,
    pub(super) link: Link,
    /// When the primary was last heard.
    pub(super) heard: Micros,
    /// When the stream broke off.
    pub(super) down_since: Option<Micros>,
}

impl Following {
    pub(super) const fn new(primary: Address) -> Self {
        let (link, heard, down_since) = (Link::Down, Micros::ZERO, None);
        Self {
            primary,
            link,
            heard,
            down_since,
        }
    }

    pub(super) fn is_connected(&self) -> bool {
        self.link == Link::Up
    }
}

impl Server {
    /// Becomes the replica of this one; its own history says from where on it needs the stream.
    pub(super) fn start_following(&mut self, primary: Address) {
        self.part_from_primary();
        self.unblock_all();
        self.part_from_replicas();
        self.say(format!("REPLICAOF {primary} enabled"));
        self.settings.replica_of = Some(primary.clone());
        let mut following = Following::new(primary);
        following.down_since = Some(self.now);
        self.following = Some(following);
        self.ask();
    }

    fn part_from_primary(&mut self) -> bool {
        let Some(following) = self.following.take() else {
            return false;
        };
        if following.is_connected() {
            self.say("Connection with master lost.");
        }
        self.send(following.primary, Message::Closed);
        true
    }

    pub(super) fn follows(&self, primary: &Address) -> bool {
        let known = self.following.as_ref().map(|following| &following.primary);
        known == Some(primary)
    }

    /// Becomes a primary, whose history has a new name from here on.
    pub(super) fn stop_following(&mut self) {
        self.settings.replica_of = None;
        if !self.part_from_primary() {
            return;
        }
        self.part_from_replicas();
        let (old, new) = (self.history.id, Id::draw(&mut self.rng));
        self.history.rename(new);
        let end = self.history.end + 1;
        self.say(format!(
            "Setting secondary replication ID to {old}, valid up to offset: {end}. New replication \
             ID is {new}"
        ));
        self.say("MASTER MODE enabled");
    }

    fn ask(&mut self) {
        let (history, offset) = (self.history.id, self.history.end);
        let now = self.now;
        if let Some(following) = &mut self.following {
            following.link = Link::Asked(now);
            let primary = following.primary.clone();
            self.send(primary, Message::Psync { history, offset });
        }
    }

    pub(super) fn lose_primary(&mut self, address: &Address) {
        let now = self.now;
        let Some(following) = self
            .following
            .as_mut()
            .filter(|following| following.primary == *address)
        else {
            return;
        };
        let was_up = following.is_connected();
        following.link = Link::Down;
        if was_up {
            following.down_since = Some(now);
            self.say("Connection with master lost.");
            self.ask();
        }
    }

    /// Each second: a replica says how far it is, or asks for its primary.
    pub(super) fn follow_cron(&mut self) {
        let now = self.now;
        let Some(following) = &mut self.following else {
            return;
        };
        match following.link {
            Link::Up if now.since(following.heard) > SILENCE => {
                let primary = following.primary.clone();
                self.lose_primary(&primary);
            }
            Link::Up => self.acknowledge(),
            Link::Asked(since) if now.since(since) < PATIENCE => {}
            Link::Asked(_) | Link::Down => self.ask(),
        }
    }

    fn acknowledge(&mut self) {
        if let Some(following) = &self.following {
            let (primary, offset) = (following.primary.clone(), self.history.end);
            self.send(primary, Message::Ack(offset));
        }
    }

    /// Whether this comes from the primary; if so, it counts as a sign of life.
    fn hears(&mut self, from: &Address) -> Option<&mut Following> {
        let now = self.now;
        let following = self
            .following
            .as_mut()
            .filter(|following| following.primary == *from)?;
        following.heard = now;
        Some(following)
    }

    /// The primary's data in place of our own.
    pub(super) fn replace(&mut self, from: &Address, history: Id, offset: u64, data: Data) {
        let Some(following) = self.hears(from).filter(|hear| !hear.is_connected()) else {
            return;
        };
        following.link = Link::Up;
        following.down_since = None;
        self.say(format!("Full resync from master: {history}:{offset}"));
        self.say("MASTER <-> REPLICA sync: Flushing old data");
        self.part_from_replicas();
        self.history = History::at(history, offset);
        self.data = data.clone();
        let history = self.history.place();
        let snapshot = Write::Snapshot(Snapshot { data, history });
        self.outputs.push(Output::Write(snapshot));
        if self.settings.append_only {
            self.rewrite_log();
        }
        self.acknowledge();
    }

    /// The stream goes on where we are.
    pub(super) fn go_on(&mut self, from: &Address, history: Id) {
        let Some(following) = self.hears(from).filter(|hear| !hear.is_connected()) else {
            return;
        };
        following.link = Link::Up;
        following.down_since = None;
        self.say("Successful partial resynchronization with master.");
        if history != self.history.id {
            self.part_from_replicas();
            self.history.rename(history);
        }
    }

    /// Takes in a part of the stream; what is known already is passed over, and after a gap nothing
    /// is taken until the gap is sent again.
    pub(super) fn follow(&mut self, from: &Address, offset: u64, commands: Vec<Words>) {
        if !self
            .hears(from)
            .is_some_and(|following| following.is_connected())
        {
            return;
        }
        let mut at = offset;
        for command in commands {
            if at == self.history.end {
                self.obey(&command);
                self.history.copy(command.clone());
            }
            at += super::history::size(&command);
        }
    }

    fn obey(&mut self, words: &Words) {
        let Some(command) = words.first().and_then(|word| find(word)) else {
            // `SELECT` has one database to choose from.
            let asked = words
                .get(1)
                .is_some_and(|word| word.eq_ignore_ascii_case(b"getack"));
            if asked {
                self.acknowledge();
            }
            return;
        };
        match command.run {
            Run::Data(run) if command.takes(words.len()) => {
                let (data, effect) = (&mut self.data, Effect::None);
                let mut call = Call {
                    data,
                    now: 0,
                    words,
                    effect,
                };
                // The primary did it already: it cannot fail.
                drop(run(&mut call));
                if call.effect != Effect::None {
                    self.saving.changes += 1;
                    self.log_command(words.clone());
                }
            }
            Run::Server(Service::Publish) if command.takes(words.len()) => {
                self.publish(&words[1], &words[2]);
            }
            Run::Data(_) | Run::Server(_) => {}
        }
    }
}
