//! The facts of one or more stretches of a session, and the state of the members at each.

use std::sync::Arc;

use raft::Decision;
use session::{ReplayedStep, Session};
use sim::{
    Owner, Packet, Payload, World,
    facts::{ClientFact, Fact, PacketFact},
};
use units::{Arrange as _, Index, Map, Micros, NodeId, Set, Term};

use crate::{Arrow, Fate, Lane, MemberState, Span, WAIT_MIN};

/// The number of steps that one stretch replays. An idle cluster of three takes about four minutes for them.
const STEPS_MAX: usize = 20_000;

/// How long a replay continues after the outcome, so that messages in flight can arrive.
pub(crate) const SETTLING_TIME: Micros = Micros::from_ms(50);

/// A job, and its number for a call or a stream.
pub(crate) type Connection = (Owner, u32);

/// The place of a fact: the index of its moment, and its index there.
pub(crate) type At = (usize, usize);

/// One simulation step or input.
pub(crate) struct Moment {
    pub(crate) time: Micros,
    pub(crate) facts: Vec<Fact>,
    pub(crate) before: Arc<[MemberState]>,
    pub(crate) after: Arc<[MemberState]>,
    /// For each member, the last index on its disk.
    pub(crate) synced: Vec<Index>,
    /// For each member, its store's revision.
    pub(crate) revisions: Vec<u64>,
    /// The highest commit index of any member.
    pub(crate) committed: Index,
    /// If a leader committed entries, the last index that each voter had confirmed to it.
    pub(crate) confirmed: Vec<Index>,
    /// The term of the last entry that this leader committed.
    pub(crate) commit_term: Term,
}

#[derive(Default)]
pub(crate) struct Recording {
    pub(crate) names: Vec<String>,
    ids: Vec<NodeId>,
    pub(crate) moments: Vec<Moment>,
    pub(crate) is_cut_short: bool,
    /// Whether it has several stretches, between which a member may have got an entry.
    pub(crate) has_gaps: bool,
    /// Whether one of Raft's rules was disabled at any recorded time.
    pub(crate) lacks_rules: bool,
    /// Where each packet was sent.
    sent: Map<u64, At>,
    /// The latest fact about each packet.
    fates: Map<u64, (At, PacketFact)>,
    stalled: Set<u64>,
}

fn member_states(world: &World) -> Vec<MemberState> {
    let informed = world.nodes().filter(|node| node.is_member());
    let informed = informed.max_by_key(|node| node.state().consistent_index());
    let is_learner = |id| informed.is_some_and(|node| node.state().configuration().is_learner(id));
    let mut states: Vec<MemberState> = world
        .nodes()
        .map(|node| {
            let raft = node.server().map(etcd::Server::raft);
            MemberState {
                power: node.power(),
                role: raft.map(raft::Raft::role),
                term: raft.map_or(node.disk().hard_state().term, raft::Raft::term),
                is_voter: node.is_member() && !is_learner(node.identity().id),
                cut_links: 0,
                outgoing_cuts: 0,
                epoch: node.epoch(),
            }
        })
        .collect();
    for (from, to, _) in world
        .links()
        .filter(|(_, _, link)| link.cut_since.is_some())
    {
        states[from].cut_links |= 1 << to;
        states[from].outgoing_cuts |= 1 << to;
        states[to].cut_links |= 1 << from;
    }
    states
}

fn confirmed_indexes(world: &World, facts: &[Fact]) -> Option<(Vec<Index>, Term)> {
    let committer = facts.iter().find_map(|fact| match raft_decision(fact)? {
        (member, _, Decision::Committed { .. }) => Some(member),
        _ => None,
    })?;
    let raft = world.node(committer)?.server()?.raft();
    let voters = raft.configuration().voters().into_iter();
    let confirmed: Option<_> = voters.map(|id| Some(raft.progress(id)?.matched)).collect();
    confirmed.zip(raft.log().term(raft.log().committed()))
}

/// Returns the member, the ID of the causing packet and the decision, if the fact is one of Raft's.
pub(crate) const fn raft_decision(fact: &Fact) -> Option<(usize, Option<u64>, Decision)> {
    match fact {
        Fact::Decided {
            member,
            packet,
            decision: sim::Decision::Raft(decision),
        } => Some((*member, *packet, *decision)),
        _ => None,
    }
}

pub(crate) fn messages(packet: &Packet) -> impl Iterator<Item = &raft::Message> {
    let messages = match &packet.payload {
        Payload::Raft(messages) => &messages[..],
        Payload::Lease(_) => &[],
    };
    messages.iter().map(|(message, _)| message)
}

impl Recording {
    /// Records from the time `from`, which must follow any earlier stretch, until `goes_on` returns
    /// `false`. That gets each step, and the index that its moment has.
    pub(crate) fn record(
        &mut self,
        session: &Session,
        from: Micros,
        goes_on: &mut dyn FnMut(&ReplayedStep<'_>, usize) -> bool,
    ) {
        self.has_gaps = !self.moments.is_empty();
        let (mut steps, mut states) = (0, None::<Arc<[MemberState]>>);
        session.replay_facts(from, &mut |step| {
            let go_on = goes_on(&step, self.moments.len());
            let now = member_states(step.world());
            let before = states.clone().unwrap_or_else(|| now.as_slice().into());
            let after = if *before == *now {
                Arc::clone(&before)
            } else {
                now.into()
            };
            states = Some(Arc::clone(&after));
            self.add_moment(step, before, after);
            steps += 1;
            self.is_cut_short |= go_on && steps == STEPS_MAX;
            go_on && steps < STEPS_MAX
        });
    }

    /// Records stretches of time, each given by its start and end. They may overlap.
    pub(crate) fn of_stretches(
        session: &Session,
        mut stretches: Vec<(Micros, Micros)>,
        visit: &mut dyn FnMut(&ReplayedStep<'_>, usize),
    ) -> Self {
        stretches.arrange_by_key(|stretch| stretch.0);
        let (mut recording, mut reached) = (Self::default(), None);
        for (from, until) in stretches {
            let from = reached.map_or(from, |reached| from.max(reached + Micros(1)));
            if from <= until.min(session.now()) {
                recording.record(session, from, &mut |step, moment| {
                    visit(step, moment);
                    reached = Some(step.world().now());
                    // An input can come between two events, so this also takes the first step after the end.
                    let is_due = step.world().next_event_at() == reached;
                    step.world().now() <= until || is_due
                });
            }
        }
        recording
    }

    fn add_moment(
        &mut self,
        step: ReplayedStep<'_>,
        before: Arc<[MemberState]>,
        after: Arc<[MemberState]>,
    ) {
        let world = step.world();
        self.lacks_rules |= world.rules() != raft::Rules::default();
        if !self
            .ids
            .iter()
            .copied()
            .eq(world.nodes().map(|node| node.identity().id))
        {
            self.ids = world.nodes().map(|node| node.identity().id).collect();
            self.names = world
                .nodes()
                .map(|node| node.member().name.clone())
                .collect();
        }
        for (index, fact) in step.facts.iter().enumerate() {
            let at = (self.moments.len(), index);
            match fact {
                Fact::Sent(packet) => drop(self.sent.insert(packet.id, at)),
                Fact::Packet(id, what) => {
                    self.fates.insert(*id, (at, *what));
                    if *what == PacketFact::Stalled {
                        self.stalled.insert(*id);
                    }
                }
                _ => {}
            }
        }
        let commits = world
            .nodes()
            .filter_map(|node| Some(node.server()?.raft().log().committed()));
        let (confirmed, commit_term) = confirmed_indexes(world, &step.facts).unwrap_or_default();
        self.moments.push(Moment {
            time: world.now(),
            before,
            after,
            synced: world
                .nodes()
                .map(|node| node.disk().synced_index())
                .collect(),
            revisions: world
                .nodes()
                .map(|node| node.state().store.revision())
                .collect(),
            committed: commits.max().unwrap_or_default(),
            confirmed,
            commit_term,
            facts: step.facts,
        });
    }

    pub(crate) fn time(&self, (moment, _): At) -> Micros {
        self.moments[moment].time
    }

    pub(crate) fn name(&self, member: usize) -> String {
        self.names.get(member).cloned().unwrap_or_default()
    }

    pub(crate) fn names(&self, members: &[usize]) -> String {
        let names = (0..self.names.len()).filter(|member| members.contains(member));
        names
            .map(|member| self.name(member))
            .collect::<Vec<_>>()
            .join(", ")
    }

    pub(crate) fn member_with_id(&self, id: NodeId) -> Option<usize> {
        self.ids.iter().position(|known| *known == id)
    }

    pub(crate) fn name_of_id(&self, id: NodeId) -> String {
        self.member_with_id(id)
            .map_or_else(|| format!("{:x}", id.0), |member| self.name(member))
    }

    pub(crate) fn facts_in(&self, moment: usize) -> impl DoubleEndedIterator<Item = (At, &Fact)> {
        let facts = self.moments[moment].facts.iter().enumerate();
        facts.map(move |(index, fact)| ((moment, index), fact))
    }

    pub(crate) fn facts(&self) -> impl DoubleEndedIterator<Item = (At, &Fact)> {
        (0..self.moments.len()).flat_map(|moment| self.facts_in(moment))
    }

    /// Returns Raft's decisions, each with its member and the ID of the packet that caused it.
    pub(crate) fn decisions(&self) -> Vec<(At, usize, Option<u64>, Decision)> {
        let decisions = self
            .facts()
            .filter_map(|(at, fact)| Some((at, raft_decision(fact)?)));
        decisions
            .map(|(at, (member, packet, decision))| (at, member, packet, decision))
            .collect()
    }

    /// Returns the packets that have a message for which `is_wanted` holds, each with that message.
    pub(crate) fn sent(
        &self,
        is_wanted: &dyn Fn(&Packet, &raft::Message) -> bool,
    ) -> Vec<Sent<'_>> {
        let packets = self.sent.keys().filter_map(|id| self.packet(*id));
        let found = packets.filter_map(|(at, packet)| {
            let message = messages(packet).find(|message| is_wanted(packet, message))?;
            Some(Sent {
                at,
                packet,
                message,
            })
        });
        found.collect()
    }

    pub(crate) fn packet(&self, id: u64) -> Option<(At, &Packet)> {
        let at = *self.sent.get(&id)?;
        match &self.moments[at.0].facts[at.1] {
            Fact::Sent(packet) => Some((at, packet)),
            _ => None,
        }
    }

    /// Returns the ID of the packet that carries this one's messages after a stall.
    pub(crate) fn carrier(&self, id: u64) -> u64 {
        match self.fates.get(&id) {
            Some((_, PacketFact::Resumed(carrier))) if *carrier != id => self.carrier(*carrier),
            _ => id,
        }
    }

    pub(crate) fn was_stalled(&self, id: u64) -> bool {
        self.stalled.contains(&id)
    }

    pub(crate) fn delivery(&self, id: u64) -> Option<At> {
        let (at, what) = self.fates.get(&self.carrier(id))?;
        (*what == PacketFact::Delivered).then_some(*at)
    }

    pub(crate) fn arrow(&self, packet: &Packet, name: &'static str) -> Arrow {
        let term = messages(packet)
            .filter(|message| message.name() == name)
            .map(|message| message.term)
            .max();
        let took = self
            .delivery(packet.id)
            .map(|at| self.time(at).since(packet.sent));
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
            fate: match self.fates.get(&self.carrier(packet.id)) {
                Some((at, PacketFact::Delivered)) if is_outdated(*at) => Fate::Outdated,
                Some((_, PacketFact::Delivered)) if self.stalled.contains(&packet.id) => Fate::Late,
                Some((_, PacketFact::Delivered)) => Fate::Delivered,
                Some((_, PacketFact::Lost)) => Fate::Lost,
                Some((_, PacketFact::Stalled)) => Fate::Stalled,
                _ => Fate::Pending,
            },
        }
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

/// A Raft message that was sent.
#[derive(Clone, Copy)]
pub(crate) struct Sent<'a> {
    pub(crate) at: At,
    pub(crate) packet: &'a Packet,
    pub(crate) message: &'a raft::Message,
}
