//! The facts of one or more parts of a session, and the state of the members at each.

use std::sync::Arc;

use raft::Decision;
use session::{FactReplay, model::Round};
use sim::{
    DecisionId, Owner, Packet,
    facts::{ClientFact, Commit, Fact, PacketFact},
};
use units::{Index, Map, MemberIndex, Micros, Names, NodeId, Set, Term};

use crate::{Arrow, Fate, Lane, MemberState, Span, WAIT_MIN};

/// A job, and its number for a call or a stream.
pub(crate) type Connection = (Owner, u32);

/// The place of a fact: the index of its moment, and its index there.
pub(crate) type At = (usize, usize);

/// A place after all others.
pub(crate) const END: At = (usize::MAX, 0);

/// One simulation step or input.
pub(crate) struct Moment {
    pub(crate) time: Micros,
    pub(crate) facts: Vec<Fact>,
    pub(crate) before: Arc<[MemberState]>,
    pub(crate) after: Arc<[MemberState]>,
    /// For each member, the last index on its disk.
    pub(crate) synced: Vec<Index>,
    /// For each member, when its disk has finished what it was given.
    pub(crate) syncs_until: Vec<Micros>,
}

impl Moment {
    /// Returns how long a running member still has to wait for its disk, if that is long enough to be drawn.
    pub(crate) fn disk_wait(&self, member: usize) -> Option<Span> {
        let wait = self.syncs_until.get(member)?.since(self.time);
        (wait >= WAIT_MIN && self.after[member].power == sim::Power::Up).then_some(Span(wait))
    }

    /// Whether a member's process has ended by the end of this moment, or was replaced in it.
    pub(crate) fn has_stopped(&self, member: usize) -> bool {
        let (before, after) = (self.before.get(member), self.after.get(member));
        after.is_none_or(|after| {
            after.role.is_none() || before.is_some_and(|before| before.epoch != after.epoch)
        })
    }
}

#[derive(Default)]
pub(crate) struct Recording {
    pub(crate) names: Names,
    pub(crate) moments: Vec<Moment>,
    /// The latest state of each round of votes, and the moment in which it got that. Some began before the
    /// recording.
    pub(crate) rounds: Map<DecisionId, (Round, usize)>,
    pub(crate) is_cut_short: bool,
    /// Whether it has several parts, between which a member may have got an entry.
    pub(crate) has_gaps: bool,
    /// Whether one of Raft's rules was disabled at any recorded time.
    pub(crate) lacks_rules: bool,
    pub(crate) sent: Map<u64, At>,
    pub(crate) delivered: Map<u64, At>,
    /// The latest other fact about each packet.
    pub(crate) fates: Map<u64, PacketFact>,
    pub(crate) stalled: Set<u64>,
}

/// Returns the member, the ID of the causing packet and the decision, if the fact is one of Raft's.
pub(crate) const fn raft_decision(fact: &Fact) -> Option<(usize, Option<u64>, Decision)> {
    match fact {
        Fact::Decided {
            member,
            packet,
            decision: sim::Decision::Raft(decision),
            ..
        } => Some((*member, *packet, *decision)),
        _ => None,
    }
}

/// Returns the packet that a step delivered.
pub(crate) fn delivered_packet(facts: &[Fact]) -> Option<&Packet> {
    facts.iter().find_map(|fact| match fact {
        Fact::Delivered(packet) => Some(packet.as_ref()),
        _ => None,
    })
}

impl Recording {
    pub(crate) fn add_moment(
        &mut self,
        replay: &mut FactReplay<'_>,
        before: Arc<[MemberState]>,
        after: Arc<[MemberState]>,
    ) {
        let (facts, moment, world) = (
            std::mem::take(&mut replay.facts),
            self.moments.len(),
            replay.world(),
        );
        self.lacks_rules |= world.rules() != raft::Rules::default();
        let members = world
            .nodes()
            .map(|node| (node.identity().id, &node.member().name));
        if !members.eq(self.names.members.iter().map(|(id, name)| (*id, name))) {
            self.names = replay.names();
        }
        for (index, fact) in facts.iter().enumerate() {
            match fact {
                Fact::Sent(packet) => _ = self.sent.insert(packet.id, (moment, index)),
                Fact::Delivered(packet) => _ = self.delivered.insert(packet.id, (moment, index)),
                Fact::Packet(id, what) => {
                    self.fates.insert(*id, *what);
                    if *what != PacketFact::Lost {
                        self.stalled.insert(*id);
                    }
                }
                _ => {}
            }
        }
        for round in replay.rounds() {
            if self
                .rounds
                .get(&round.id)
                .is_none_or(|(known, _)| known != round)
            {
                self.rounds.insert(round.id, (round.clone(), moment));
            }
        }
        self.moments.push(Moment {
            time: world.now(),
            before,
            after,
            synced: world
                .nodes()
                .map(|node| node.disk().synced_index())
                .collect(),
            syncs_until: world.nodes().map(sim::Node::syncs_until).collect(),
            facts,
        });
    }

    pub(crate) fn time(&self, (moment, _): At) -> Micros {
        self.moments[moment].time
    }

    pub(crate) fn member_with_id(&self, id: NodeId) -> Option<MemberIndex> {
        self.names
            .members
            .iter()
            .position(|(known, _)| *known == id)
            .map(MemberIndex)
    }

    /// Returns the round with which a member won a term.
    pub(crate) fn winning_round(&self, member: usize, term: Term) -> Option<&Round> {
        let mut rounds = self.rounds.values().map(|(round, _)| round);
        rounds.find(|round| {
            round.is_won()
                && !round.candidacy.is_pre_vote
                && (round.candidate(), round.candidacy.term) == (member, term)
        })
    }

    pub(crate) fn facts_in(&self, moment: usize) -> impl DoubleEndedIterator<Item = (At, &Fact)> {
        let facts = self.moments[moment].facts.iter().enumerate();
        facts.map(move |(index, fact)| ((moment, index), fact))
    }

    pub(crate) fn facts(&self) -> impl DoubleEndedIterator<Item = (At, &Fact)> {
        (0..self.moments.len()).flat_map(|moment| self.facts_in(moment))
    }

    /// Returns Raft's decisions, each with its member and the ID of the packet that caused it.
    pub(crate) fn decisions(
        &self,
    ) -> impl DoubleEndedIterator<Item = (At, usize, Option<u64>, Decision)> {
        let decisions = self
            .facts()
            .filter_map(|(at, fact)| Some((at, raft_decision(fact)?)));
        decisions.map(|(at, (member, packet, decision))| (at, member, packet, decision))
    }

    pub(crate) fn place_of(&self, decision: DecisionId) -> Option<At> {
        let first = self
            .moments
            .partition_point(|moment| moment.time < decision.at);
        let moments = (first..self.moments.len())
            .take_while(|moment| self.moments[*moment].time == decision.at);
        let mut facts = moments.flat_map(|moment| self.facts_in(moment));
        facts.find_map(|(at, fact)| {
            matches!(fact, Fact::Decided { id, .. } if *id == decision).then_some(at)
        })
    }

    pub(crate) fn commits(&self) -> impl Iterator<Item = (At, &Commit)> {
        self.facts().filter_map(|(at, fact)| match fact {
            Fact::Committed(commit) => Some((at, commit.as_ref())),
            _ => None,
        })
    }

    fn packet_at(&self, at: At) -> Option<&Packet> {
        match &self.moments[at.0].facts[at.1] {
            Fact::Sent(packet) | Fact::Delivered(packet) => Some(packet),
            _ => None,
        }
    }

    fn find_messages(
        &self,
        places: &Map<u64, At>,
        is_wanted: &dyn Fn(&Packet, &raft::Message) -> bool,
    ) -> Vec<MessageAt<'_>> {
        let found = places.values().filter_map(|at| {
            let packet = self.packet_at(*at)?;
            let message = packet
                .messages()
                .find(|message| is_wanted(packet, message))?;
            Some(MessageAt {
                at: *at,
                packet,
                message,
            })
        });
        found.collect()
    }

    /// Returns the sent packets that have a message for which `is_wanted` holds, each with that message.
    pub(crate) fn sent(
        &self,
        is_wanted: &dyn Fn(&Packet, &raft::Message) -> bool,
    ) -> Vec<MessageAt<'_>> {
        self.find_messages(&self.sent, is_wanted)
    }

    /// Like [`Self::sent`], but with the places at which packets were read.
    pub(crate) fn read(
        &self,
        is_wanted: &dyn Fn(&Packet, &raft::Message) -> bool,
    ) -> Vec<MessageAt<'_>> {
        self.find_messages(&self.delivered, is_wanted)
    }

    /// Returns a packet and where it was sent, if that was recorded.
    pub(crate) fn packet(&self, id: u64) -> Option<(At, &Packet)> {
        let at = *self.sent.get(&id)?;
        Some((at, self.packet_at(at)?))
    }

    /// Returns the ID of the packet that carries this one's messages after a stall.
    fn carrier(&self, id: u64) -> u64 {
        match self.fates.get(&id) {
            Some(PacketFact::Resumed(carrier)) if *carrier != id => self.carrier(*carrier),
            _ => id,
        }
    }

    pub(crate) fn was_stalled(&self, id: u64) -> bool {
        self.stalled.contains(&id)
    }

    pub(crate) fn delivery(&self, id: u64) -> Option<At> {
        self.delivered.get(&self.carrier(id)).copied()
    }

    pub(crate) fn arrow(&self, packet: &Packet, name: &'static str) -> Arrow {
        let named = packet.messages().filter(|message| message.name() == name);
        let (term, delivery) = (
            named.map(|message| message.term).max(),
            self.delivery(packet.id),
        );
        let took = delivery.map(|at| self.time(at).since(packet.sent));
        // A forwarded request has no term.
        let is_outdated = |at: At| {
            let receiver = self.moments[at.0].before.get(packet.to);
            term.zip(receiver)
                .is_some_and(|(term, receiver)| term != Term::default() && term < receiver.term)
        };
        Arrow {
            from: Lane::Member(packet.from),
            to: Lane::Member(packet.to),
            name,
            packet: Some(packet.id),
            sent: packet.sent,
            took: took
                .filter(|took| *took >= WAIT_MIN && !self.was_stalled(packet.id))
                .map(Span),
            fate: match (delivery, self.fates.get(&self.carrier(packet.id))) {
                (Some(at), _) if is_outdated(at) => Fate::Outdated,
                (Some(_), _) if self.was_stalled(packet.id) => Fate::Late,
                (Some(_), _) => Fate::Delivered,
                (None, Some(PacketFact::Lost)) => Fate::Lost,
                (None, Some(PacketFact::Stalled)) => Fate::Stalled,
                (None, _) => Fate::Pending,
            },
        }
    }

    pub(crate) fn arrows(&self, messages: &[MessageAt<'_>]) -> Vec<Arrow> {
        let arrow = |found: &MessageAt<'_>| self.arrow(found.packet, found.message.name());
        messages.iter().map(arrow).collect()
    }

    /// Returns the steps of a call or stream, each with the member that it was last sent to.
    pub(crate) fn client_facts(
        &self,
        connection: Connection,
    ) -> Vec<(At, Option<usize>, &ClientFact)> {
        let found = self.facts().filter_map(|(at, fact)| {
            let (member, what) = client_fact(fact, connection)?;
            Some((at, member, what))
        });
        found.collect()
    }
}

pub(crate) fn client_fact(
    fact: &Fact,
    connection: Connection,
) -> Option<(Option<usize>, &ClientFact)> {
    match fact {
        Fact::Client {
            owner,
            number,
            member,
            what,
        } if (*owner, *number) == connection => Some((*member, what)),
        _ => None,
    }
}

/// A Raft message, and the place at which it was sent or read.
#[derive(Clone, Copy)]
pub(crate) struct MessageAt<'a> {
    pub(crate) at: At,
    pub(crate) packet: &'a Packet,
    pub(crate) message: &'a raft::Message,
}
