//! What the simulator did: each member's state after each step, and the life of each packet.

use std::{collections::BTreeMap, ops::RangeInclusive, rc::Rc};

use etcd::record::request_id_of;
use raft::{Body, Message, Raft, Role};
use session::{Position, Session};
use sim::{
    Node, Packet, Power, World,
    facts::{Fact, PacketFact},
};
use units::{Index, MemberSet, Micros, NodeId, Term};

/// A log entry's index and term.
pub(crate) type EntryId = (Index, Term);

/// Whether a forced new cluster has put an entry in the place of an uncommitted one of the same term.
fn is_forced(entry: &raft::Entry) -> bool {
    entry.kind != raft::EntryKind::Normal
        && entry.term > Term(1)
        && request_id_of(entry.kind, &entry.data) == 0
}

/// The cluster after one event or input.
pub(crate) struct Tick {
    pub(crate) at: Position,
    pub(crate) facts: Vec<Fact>,
    pub(crate) nodes: Vec<Rc<Node>>,
    /// The directed links that let nothing through.
    pub(crate) cuts: Vec<(usize, usize)>,
}

impl Tick {
    pub(crate) const fn time(&self) -> Micros {
        self.at.stamp.time
    }

    pub(crate) fn members(&self) -> std::ops::Range<usize> {
        0..self.nodes.len()
    }

    pub(crate) fn raft(&self, member: usize) -> Option<&Raft> {
        Some(self.nodes.get(member)?.server()?.raft())
    }

    pub(crate) fn power(&self, member: usize) -> Power {
        self.nodes
            .get(member)
            .map_or(Power::Down, |node| node.power())
    }

    pub(crate) fn index_of(&self, id: NodeId) -> Option<usize> {
        self.nodes.iter().position(|node| node.identity().id == id)
    }

    pub(crate) fn is(&self, member: usize, role: Role, term: Term) -> bool {
        self.raft(member)
            .is_some_and(|raft| (raft.role(), raft.term()) == (role, term))
    }

    /// Returns the term in which a member believes that it leads.
    pub(crate) fn led_term(&self, member: usize) -> Option<Term> {
        self.raft(member)
            .filter(|raft| raft.role() == Role::Leader)
            .map(Raft::term)
    }

    pub(crate) fn leader_of(&self, member: usize) -> Option<usize> {
        self.index_of(self.raft(member)?.leader())
    }

    pub(crate) fn voters(&self, member: usize) -> MemberSet {
        let ids = self.raft(member).map_or_else(
            || self.nodes[member].state().configuration().voters(),
            |raft| raft.configuration().voters(),
        );
        ids.into_iter().filter_map(|id| self.index_of(id)).collect()
    }

    pub(crate) fn can_talk(&self, one: usize, other: usize) -> bool {
        [one, other]
            .iter()
            .all(|member| self.power(*member) == Power::Up && self.nodes[*member].is_member())
            && !self.cuts.contains(&(one, other))
            && !self.cuts.contains(&(other, one))
    }

    /// Returns the voters that a member has applied, and those of them that it can talk to.
    pub(crate) fn reach(&self, member: usize) -> (MemberSet, MemberSet) {
        let ids = self.nodes[member].state().configuration().voters();
        let voters: MemberSet = ids.into_iter().filter_map(|id| self.index_of(id)).collect();
        (
            voters,
            voters
                .iter()
                .filter(|other| self.can_talk(member, *other))
                .collect(),
        )
    }

    pub(crate) fn has_majority(&self, member: usize) -> bool {
        let (voters, reached) = self.reach(member);
        self.nodes[member].is_member() && 2 * reached.len() > voters.len()
    }

    /// Whether a running member has no majority, and `others` are exactly the voters that it misses.
    pub(crate) fn misses(&self, member: usize, others: MemberSet) -> bool {
        let (voters, reached) = self.reach(member);
        self.power(member) == Power::Up
            && 2 * reached.len() <= voters.len()
            && voters - reached == others
    }

    pub(crate) fn has_in_log(&self, member: usize, (index, term): EntryId) -> bool {
        match self.raft(member).map(Raft::log) {
            Some(log) => log.term(index) == Some(term) && !log.entry(index).is_some_and(is_forced),
            None => self.has_on_disk(member, (index, term)),
        }
    }

    pub(crate) fn has_on_disk(&self, member: usize, (index, term): EntryId) -> bool {
        let disk = self.nodes[member].disk();
        disk.term(index) == Some(term) && !disk.entry(index).is_some_and(is_forced)
    }

    pub(crate) fn log_end(&self, member: usize) -> Option<(Term, Index)> {
        self.raft(member)
            .map(|raft| (raft.log().last_term(), raft.log().last_index()))
    }

    /// Returns Raft's decisions of one member.
    pub(crate) fn decisions(&self, of: usize) -> impl Iterator<Item = raft::Decision> {
        self.facts.iter().filter_map(move |fact| match fact {
            Fact::Decided {
                member,
                decision: sim::Decision::Raft(decision),
                ..
            } if *member == of => Some(*decision),
            _ => None,
        })
    }

    /// Returns the messages that a member read, each with its sender.
    pub(crate) fn read_by(&self, member: usize) -> impl Iterator<Item = (usize, &Message)> {
        let packets = self.facts.iter().filter_map(move |fact| match fact {
            Fact::Delivered(packet) if packet.to == member => Some(packet),
            _ => None,
        });
        packets.flat_map(|packet| packet.messages().map(|message| (packet.from, message)))
    }
}

/// A packet, and the indexes of the ticks in which something happened to it.
pub(crate) struct PacketLife {
    pub(crate) packet: Packet,
    pub(crate) sent: usize,
    pub(crate) stalled: Option<usize>,
    pub(crate) delivered: Option<usize>,
    pub(crate) lost: Option<usize>,
}

pub(crate) struct Record {
    pub(crate) ticks: Vec<Tick>,
    pub(crate) packets: BTreeMap<u64, PacketLife>,
    /// The entries that each request became.
    pub(crate) entries: BTreeMap<u64, Vec<EntryId>>,
    /// The tick in which each entry was first committed.
    pub(crate) commits: BTreeMap<EntryId, usize>,
    /// Whether data was destroyed or a rule was disabled, so that Raft's guarantees need not hold.
    pub(crate) is_damaged: bool,
}

/// Returns what a claim can depend on. A node is copied only when that changes.
fn fingerprint(node: &Node) -> impl PartialEq + use<> {
    let raft = node.server().map(|server| {
        let (raft, log) = (server.raft(), server.raft().log());
        (
            raft.role(),
            raft.term(),
            raft.vote(),
            raft.leader(),
            log.committed(),
            log.last_index(),
            log.last_term(),
            raft.configuration().voters(),
        )
    });
    let (state, disk) = (node.state(), node.disk());
    let deadlines = Vec::from_iter(
        state
            .lessor
            .iter()
            .map(|(lease, _)| state.lessor.expiry(lease)),
    );
    let stored = (
        disk.synced_index(),
        disk.term(disk.synced_index()),
        disk.hard_state().term,
    );
    (
        node.power(),
        node.epoch(),
        node.is_member(),
        raft,
        stored,
        state.consistent_index(),
        deadlines,
        node.clock().ppm(),
        node.syncs_until(),
    )
}

impl Record {
    pub(crate) fn of(session: &Session) -> Self {
        let is_damage = |entry: &session::model::ConsoleEntry| {
            use session::view::FaultEvent::{Forced, Machine, Rule};
            use sim::MachineFault::{DamageLog, TearRecord, WipeDisk};
            matches!(&entry.content, session::model::EntryContent::Fault(fault) if matches!(**fault, Forced(_) | Rule { .. } | Machine(_, TearRecord | DamageLog | WipeDisk)))
        };
        let mut record = Self {
            ticks: Vec::new(),
            packets: BTreeMap::new(),
            entries: BTreeMap::new(),
            commits: BTreeMap::new(),
            is_damaged: crate::sessions::entries(session).iter().any(is_damage),
        };
        let (mut replay, mut carried) = (session.replay_facts(Micros::ZERO), BTreeMap::new());
        for packet in replay
            .world()
            .packets_in_flight()
            .into_iter()
            .chain(replay.world().stalled_packets())
        {
            record.add_packet(packet);
        }
        loop {
            let facts = std::mem::take(&mut replay.facts);
            record.add_tick(replay.world(), replay.position(), facts, &mut carried);
            if !replay.step() {
                return record;
            }
        }
    }

    fn add_packet(&mut self, packet: &Packet) {
        let life = PacketLife {
            packet: packet.clone(),
            sent: self.ticks.len(),
            stalled: None,
            delivered: None,
            lost: None,
        };
        self.packets.insert(packet.id, life);
        for message in packet.messages() {
            if let Body::Append { entries, .. } = &message.body {
                self.add_entries(entries);
            }
        }
    }

    fn add_entry(&mut self, request: u64, entry: EntryId) {
        let known = self.entries.entry(request).or_default();
        if !known.contains(&entry) {
            known.push(entry);
        }
    }

    fn add_entries(&mut self, entries: &[raft::Entry]) {
        for entry in entries {
            self.add_entry(
                request_id_of(entry.kind, &entry.data),
                (entry.index, entry.term),
            );
        }
    }

    /// `carried` has the packets whose messages continue in another one.
    fn add_tick(
        &mut self,
        world: &World,
        at: Position,
        facts: Vec<Fact>,
        carried: &mut BTreeMap<u64, Vec<u64>>,
    ) {
        let (index, previous) = (
            self.ticks.len(),
            self.ticks.last().map_or(&[][..], |tick| &tick.nodes),
        );
        let nodes = world
            .nodes()
            .enumerate()
            .map(|(member, node)| match previous.get(member) {
                Some(known) if fingerprint(known) == fingerprint(node) => Rc::clone(known),
                _ => Rc::new(node.clone()),
            });
        let cuts = world
            .links()
            .filter(|(.., link)| link.cut_since.is_some() || link.loss_ppm == 1_000_000);
        let tick = Tick {
            at,
            facts,
            nodes: nodes.collect(),
            cuts: cuts.map(|(from, to, _)| (from, to)).collect(),
        };
        for fact in &tick.facts {
            let (id, field): (u64, fn(&mut PacketLife) -> &mut Option<usize>) = match fact {
                Fact::Sent(packet) => {
                    self.add_packet(packet);
                    continue;
                }
                // A member can lose an entry that it has neither sent nor begun to write.
                Fact::Dropped(dropped) => {
                    self.add_entry(dropped.request, (dropped.entry.1, dropped.entry.0));
                    continue;
                }
                Fact::Logged { entries, .. } => {
                    self.add_entries(entries);
                    continue;
                }
                Fact::Decided {
                    member,
                    decision: sim::Decision::Raft(raft::Decision::Committed { from, to }),
                    ..
                } => {
                    for entry in (from.0 + 1..=to.0).map(Index) {
                        // The member may have crashed in this step.
                        let term = [Some(&tick), self.ticks.last()]
                            .into_iter()
                            .flatten()
                            .find_map(|tick| tick.raft(*member)?.log().term(entry));
                        term.into_iter().for_each(|term| {
                            _ = self.commits.entry((entry, term)).or_insert(index);
                        });
                    }
                    continue;
                }
                Fact::Packet(id, PacketFact::Resumed(carrier)) => {
                    if id != carrier {
                        let mut inner = carried.remove(id).unwrap_or_default();
                        inner.push(*id);
                        carried.entry(*carrier).or_default().extend(inner);
                    }
                    (*id, |life| &mut life.stalled)
                }
                Fact::Delivered(packet) => (packet.id, |life| &mut life.delivered),
                Fact::Packet(id, PacketFact::Lost) => (*id, |life| &mut life.lost),
                Fact::Packet(id, PacketFact::Stalled) => (*id, |life| &mut life.stalled),
                _ => continue,
            };
            if let Fact::Delivered(packet) = fact
                && !self.packets.contains_key(&id)
            {
                self.add_packet(packet);
            }
            for id in carried.get(&id).into_iter().flatten().chain([&id]) {
                self.packets
                    .get_mut(id)
                    .into_iter()
                    .for_each(|life| _ = field(life).get_or_insert(index));
            }
        }
        self.ticks.push(tick);
    }

    pub(crate) fn last(&self) -> &Tick {
        self.ticks.last().expect("a record has its first state")
    }

    /// Returns the tick before this one, which has the state in which it began.
    pub(crate) fn before(&self, tick: usize) -> &Tick {
        &self.ticks[tick.saturating_sub(1)]
    }

    /// Returns the indexes of the ticks at these times.
    pub(crate) fn during(&self, times: RangeInclusive<Micros>) -> std::ops::Range<usize> {
        self.ticks
            .partition_point(|tick| tick.time() < *times.start())
            ..self
                .ticks
                .partition_point(|tick| tick.time() <= *times.end())
    }

    pub(crate) fn tick_at(&self, at: Position) -> usize {
        self.ticks
            .partition_point(|tick| tick.at < at)
            .min(self.ticks.len() - 1)
    }

    /// Whether a member's process ended in a tick.
    pub(crate) fn stops(&self, tick: usize, member: usize) -> bool {
        let (before, after) = (self.before(tick), &self.ticks[tick]);
        before.power(member) != Power::Down
            && (after.power(member) == Power::Down
                || before.nodes[member].epoch() != after.nodes[member].epoch())
    }

    /// Returns the ticks in which a member applied a request, each with the member and the revision.
    pub(crate) fn applications(
        &self,
        of: u64,
    ) -> impl Iterator<Item = (usize, usize, Option<u64>)> {
        self.facts().filter_map(move |(tick, fact)| match fact {
            Fact::Applied {
                member,
                request,
                revision,
                ..
            } if *request == of => Some((tick, *member, *revision)),
            _ => None,
        })
    }

    pub(crate) fn facts(&self) -> impl DoubleEndedIterator<Item = (usize, &Fact)> {
        let ticks = self.ticks.iter().enumerate();
        ticks.flat_map(|(index, tick)| tick.facts.iter().map(move |fact| (index, fact)))
    }

    /// Whether so many voters have an entry on disk after a tick that no member without it can get a majority.
    pub(crate) fn is_safe(&self, tick: usize, entry: EntryId) -> bool {
        let state = &self.ticks[tick];
        let can_win = |candidate: usize| {
            let end_of = |member: usize| {
                let disk = state.nodes[member].disk();
                (
                    disk.term(disk.synced_index()).unwrap_or_default(),
                    disk.synced_index(),
                )
            };
            let (own, voters) = (
                state
                    .log_end(candidate)
                    .filter(|_| !state.has_in_log(candidate, entry))
                    .unwrap_or_default()
                    .max(end_of(candidate)),
                state.voters(candidate),
            );
            let votes = voters
                .iter()
                .filter(|voter| !state.has_on_disk(*voter, entry) || end_of(*voter) <= own);
            2 * votes.count() > voters.len()
        };
        let mut members = state
            .members()
            .filter(|member| state.nodes[*member].is_member());
        self.commits
            .get(&entry)
            .is_some_and(|committed| *committed <= tick)
            || members.all(|member| state.has_on_disk(member, entry) || !can_win(member))
    }
}
