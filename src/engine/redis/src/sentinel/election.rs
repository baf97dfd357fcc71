//! What sentinels say to each other: who they are, whether the primary is down, and whom they vote
//! for. It must not know what the elected one then does.

use std::sync::Arc;

use super::{Sentinel, instance::HELLO_PERIOD};
use crate::{Address, Hello, Id, Message, Output};
use units::{Map, Micros};

/// How often others are asked, and how long an answer counts.
const ASK_PERIOD: Micros = Micros::from_secs(1);
const ANSWER_AGE: Micros = Micros::from_secs(5);
/// Who gave a vote to another stands back by up to this much more.
pub(super) const DESYNC: u64 = 1_000_000;

/// Another sentinel.
#[derive(Clone, Debug)]
pub(super) struct Peer {
    address: Address,
    says_down: bool,
    vote: Option<(Id, u64)>,
    answered: Micros,
    asked: Option<Micros>,
    greeted: Micros,
}

impl Peer {
    pub(super) const fn new(address: Address) -> Self {
        Self {
            address,
            says_down: false,
            vote: None,
            answered: Micros::ZERO,
            asked: None,
            greeted: Micros::ZERO,
        }
    }

    /// Forgets what it said of an earlier primary.
    pub(super) const fn reset(&mut self) {
        self.says_down = false;
        self.vote = None;
    }
}

impl Sentinel {
    pub(super) fn greet_peers(&mut self) {
        let now = self.now;
        let due = |peer: &Peer| now.since(peer.greeted) > HELLO_PERIOD;
        let due = self
            .peers
            .iter()
            .filter(|(_, peer)| due(peer))
            .map(|(id, _)| *id);
        for id in due.collect::<Vec<_>>() {
            if let Some(peer) = self.peers.get_mut(&id) {
                peer.greeted = now;
                let address = peer.address.clone();
                let hello = Message::Hello(Arc::new(self.hello()));
                self.send(address, hello);
            }
        }
    }

    /// Tells everybody at the next occasion.
    pub(super) fn greet_soon(&mut self) {
        self.primary.greeted = Micros::ZERO;
        for address in self
            .replicas
            .iter()
            .map(|(address, _)| address.clone())
            .collect::<Vec<_>>()
        {
            if let Some(replica) = self.replicas.get_mut(&address) {
                replica.greeted = Micros::ZERO;
            }
        }
    }

    /// Another sentinel says who it is and what it believes.
    pub(super) fn greeted(&mut self, hello: &Hello) {
        if hello.id == self.id || hello.name != self.watch.name {
            return;
        }
        if self
            .peers
            .get(&hello.id)
            .is_none_or(|peer| peer.address != hello.sentinel)
        {
            // A sentinel that lost its file has a new id.
            self.peers
                .retain(|id, peer| *id != hello.id && peer.address != hello.sentinel);
            self.peers
                .insert(hello.id, Peer::new(hello.sentinel.clone()));
            let known = self
                .peers
                .iter()
                .map(|(id, peer)| (*id, peer.address.clone()));
            self.watch.sentinels = known.collect::<Map<_, _>>();
            self.unsaved = true;
            let text = self.peer_text(hello);
            self.outputs
                .push(Output::Event(format!("+sentinel {text}")));
        }
        self.enter(hello.epoch);
        if hello.config_epoch > self.watch.config_epoch {
            self.watch.config_epoch = hello.config_epoch;
            self.unsaved = true;
            if hello.primary != self.primary.address {
                let text = self.peer_text(hello);
                self.outputs
                    .push(Output::Event(format!("+config-update-from {text}")));
                self.switch_to(hello.primary.clone());
            }
        }
    }

    fn peer_text(&self, hello: &Hello) -> String {
        let (id, place) = (hello.id, self.place_text());
        format!("sentinel {id} {} {place}", hello.sentinel.spaced())
    }

    /// Takes over a later epoch.
    fn enter(&mut self, epoch: u64) {
        if epoch > self.watch.epoch {
            self.watch.epoch = epoch;
            self.unsaved = true;
            self.outputs
                .push(Output::Event(format!("+new-epoch {epoch}")));
        }
    }

    /// Whether enough sentinels see the primary down.
    pub(super) fn judge_together(&mut self) {
        let others = self.peers.values().filter(|peer| peer.says_down).count();
        let quorum = self.watch.quorum;
        let down = self.primary.down && 1 + others >= quorum as usize;
        if down == self.agreed_down {
            return;
        }
        self.agreed_down = down;
        let text = self.primary_text();
        self.outputs.push(Output::Event(if down {
            format!("+odown {text} #quorum {}/{quorum}", 1 + others)
        } else {
            format!("-odown {text}")
        }));
    }

    /// Asks the others whether the primary is down; with a failover begun, for their vote too.
    pub(super) fn ask_peers(&mut self, at_once: bool) {
        let now = self.now;
        for id in self.peers.iter().map(|(id, _)| *id).collect::<Vec<_>>() {
            let (down, epoch) = (self.primary.down, self.watch.epoch);
            let candidate = self.failover.as_ref().map(|_| self.id);
            let Some(peer) = self.peers.get_mut(&id) else {
                continue;
            };
            if now.since(peer.answered) > ANSWER_AGE {
                peer.reset();
            }
            let due = at_once || peer.asked.is_none_or(|time| now.since(time) >= ASK_PERIOD);
            if !down || !due {
                continue;
            }
            peer.asked = Some(now);
            let (to, primary) = (peer.address.clone(), self.primary.address.clone());
            self.send(
                to,
                Message::AskDown {
                    primary,
                    epoch,
                    candidate,
                },
            );
        }
    }

    /// Another sentinel asks.
    pub(super) fn asked(
        &mut self,
        from: Address,
        primary: Address,
        epoch: u64,
        candidate: Option<Id>,
    ) {
        let same = primary == self.primary.address;
        let down = same && self.primary.down;
        let vote = match candidate {
            Some(candidate) if same => self.vote(candidate, epoch),
            _ => None,
        };
        self.send(
            from,
            Message::Down {
                primary,
                down,
                vote,
            },
        );
    }

    /// One vote for each epoch, to who asks first; the answer is who has it.
    fn vote(&mut self, candidate: Id, epoch: u64) -> Option<(Id, u64)> {
        self.enter(epoch);
        let voted = self.watch.vote.map_or(0, |(_, epoch)| epoch);
        if voted < epoch && self.watch.epoch <= epoch {
            self.watch.vote = Some((candidate, epoch));
            self.unsaved = true;
            let text = format!("+vote-for-leader {candidate} {epoch}");
            self.outputs.push(Output::Event(text));
            if candidate != self.id {
                self.tried = Some(self.now + Micros(self.rng.below(DESYNC)));
            }
        }
        self.watch.vote
    }

    pub(super) fn answered(
        &mut self,
        from: &Address,
        primary: &Address,
        down: bool,
        vote: Option<(Id, u64)>,
    ) {
        if *primary != self.primary.address {
            return;
        }
        let known = self.peers.iter().find(|(_, peer)| peer.address == *from);
        let id = known.map(|(id, _)| *id);
        if let Some(peer) = id.and_then(|id| self.peers.get_mut(&id)) {
            peer.answered = self.now;
            peer.says_down = down;
            peer.vote = vote.or(peer.vote);
        }
    }

    /// Who leads the failover of this epoch: most votes, half of all sentinels, and the quorum.
    pub(super) fn leader(&mut self, epoch: u64) -> Option<Id> {
        let votes = self.peers.values().filter_map(|peer| peer.vote);
        let votes = votes.filter(|(_, number)| *number == epoch);
        let mut counts: Vec<(Id, usize)> = Vec::new();
        let mut count = |id: Id| match counts.iter_mut().find(|(candidate, _)| *candidate == id) {
            Some((_, count)) => *count += 1,
            None => counts.push((id, 1)),
        };
        votes.for_each(|(id, _)| count(id));
        let most = |counts: &[(Id, usize)]| counts.iter().copied().max_by_key(|(_, votes)| *votes);
        // An own vote that is still free goes to who is ahead.
        let ahead = most(&counts).map_or(self.id, |(id, _)| id);
        if let Some((id, _)) = self
            .vote(ahead, epoch)
            .filter(|(_, number)| *number == epoch)
        {
            match counts.iter_mut().find(|(candidate, _)| *candidate == id) {
                Some((_, count)) => *count += 1,
                None => counts.push((id, 1)),
            }
        }
        let sentinels = self.peers.len() + 1;
        let needed = sentinels / 2 + 1;
        let needed = needed.max(self.watch.quorum as usize);
        let (winner, count) = most(&counts)?;
        (count >= needed).then_some(winner)
    }
}
