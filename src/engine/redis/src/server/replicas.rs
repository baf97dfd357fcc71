//! A primary and those who follow it: whole and partial resynchronisation, the stream, and what
//! they acknowledge.

use super::Server;
use crate::{Address, Id, Message, commands::words};
use units::Micros;

/// After this much silence a connection is given up (`repl-timeout`).
pub(super) const SILENCE: Micros = Micros::from_secs(60);

/// One who follows.
#[derive(Clone, Debug)]
pub(super) struct Replica {
    /// What it has for sure.
    pub(super) acked: u64,
    pub(super) acked_at: Micros,
    /// Whether it has all data and said so.
    pub(super) online: bool,
    /// What was sent to it.
    sent: u64,
    /// What had been sent a while ago, and when that was.
    due: (Micros, u64),
}

impl Server {
    /// A replica asks for the stream.
    pub(super) fn resync(&mut self, from: Address, history: Id, offset: u64) {
        if self
            .following
            .as_ref()
            .is_some_and(|following| !following.is_connected())
        {
            // It will ask again (`NOMASTERLINK`).
            return;
        }
        self.say(format!("Replica {from} asks for synchronization"));
        let goes_on = self.history.continues(history, offset);
        let (message, acked) = if goes_on {
            let (bytes, first) = (self.history.end - offset, offset + 1);
            self.say(format!(
                "Partial resynchronization request from {from} accepted. Sending {bytes} bytes of \
                 backlog starting from offset {first}."
            ));
            let history = self.history.id;
            (Message::Continue { history }, offset)
        } else {
            let id = Id::draw(&mut self.rng);
            self.history.begin(id);
            let (history, offset) = (self.history.id, self.history.end);
            let data = self.data.clone();
            (
                Message::FullResync {
                    history,
                    offset,
                    data,
                },
                0,
            )
        };
        let sent = if goes_on { offset } else { self.history.end };
        let replica = Replica {
            acked,
            acked_at: self.now,
            online: goes_on,
            sent,
            due: (self.now, sent),
        };
        self.replicas.insert(from.clone(), replica);
        self.send(from, message);
    }

    /// A replica says how far it is.
    pub(super) fn acknowledged(&mut self, from: Address, offset: u64) {
        let now = self.now;
        let Some(replica) = self.replicas.get_mut(&from) else {
            // It follows a process that is no more.
            self.send(from, Message::Closed);
            return;
        };
        replica.acked = replica.acked.max(offset);
        replica.acked_at = now;
        let is_new = !std::mem::replace(&mut replica.online, true);
        // What was under way for so long is lost: it is sent again.
        if now.since(replica.due.0) >= Micros::from_ms(900) {
            if offset < replica.due.1 {
                replica.sent = offset;
            }
            replica.due = (now, replica.sent);
        }
        if is_new {
            self.say(format!("Synchronization with replica {from} succeeded"));
        }
        self.settle_waits();
    }

    /// Sends the replicas what they have not been sent.
    pub(super) fn feed_replicas(&mut self) {
        let end = self.history.end;
        let behind = self
            .replicas
            .iter()
            .filter(|(_, replica)| replica.sent < end);
        let behind: Vec<_> = behind
            .map(|(address, replica)| (address.clone(), replica.sent))
            .collect();
        for (address, from) in behind {
            let Some(commands) = self.history.since(from) else {
                self.replicas.remove(&address);
                self.send(address, Message::Closed);
                continue;
            };
            if let Some(replica) = self.replicas.get_mut(&address) {
                replica.sent = end;
            }
            self.send(address, Message::Stream { from, commands });
        }
        self.history.trim(self.settings.backlog_size);
    }

    /// Ends all connections: the replicas have to learn of another history.
    pub(super) fn part_from_replicas(&mut self) {
        for (address, _) in &std::mem::take(&mut self.replicas) {
            self.say(format!("Connection with replica {address} lost."));
            self.send(address.clone(), Message::Closed);
        }
    }

    /// Each second: who was silent too long is given up, the others hear from us now and then.
    pub(super) fn replica_cron(&mut self, loops: u64) {
        let now = self.now;
        let late = self.replicas.iter();
        let late = late.filter(|(_, replica)| now.since(replica.acked_at) > SILENCE);
        for address in late.map(|(address, _)| address.clone()).collect::<Vec<_>>() {
            self.lose(&address);
        }
        let speaks = self.following.is_none() && !self.replicas.is_empty();
        if speaks && loops.is_multiple_of(10) {
            self.history.append(words([b"PING"]));
        }
    }

    /// How many replicas acknowledged lately.
    pub(super) fn good_replicas(&self) -> usize {
        let lag = |replica: &super::Replica| {
            self.now
                .as_secs()
                .saturating_sub(replica.acked_at.as_secs())
        };
        let most = u64::from(self.settings.max_lag);
        let good = self
            .replicas
            .values()
            .filter(|replica| replica.online && lag(replica) <= most);
        good.count()
    }

    /// Whether too few replicas are there for a write.
    pub(super) fn lacks_replicas(&self) -> bool {
        let wanted = self.settings.min_replicas as usize;
        self.settings.max_lag > 0 && self.good_replicas() < wanted
    }
}
