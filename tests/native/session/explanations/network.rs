//! A record of a session's network and members that is made without the facts that explanations use. It
//! looks at the simulation from outside, after each event.

use std::collections::{BTreeMap, BTreeSet};

use etcd::record::request_id_of;
use raft::{Body, Role};
use session::Session;
use sim::{Packet, Payload, Power, World};
use units::{Micros, Term};

#[derive(Debug)]
pub(super) struct SeenPacket {
    pub(super) packet: Packet,
    pub(super) was_lost: bool,
    pub(super) was_stalled: bool,
    /// The last time at which it was seen on its way, and whether it was stalled then.
    pub(super) last_seen: (Micros, bool),
}

impl SeenPacket {
    pub(super) fn names(&self) -> Vec<&'static str> {
        match &self.packet.payload {
            Payload::Raft(messages) => messages.iter().map(|(message, _)| message.name()).collect(),
            Payload::Lease(_) => vec!["HTTP"],
        }
    }

    pub(super) fn bodies(&self) -> Vec<(Term, &Body)> {
        match &self.packet.payload {
            Payload::Raft(messages) => messages
                .iter()
                .map(|(message, _)| (message.term, &message.body))
                .collect(),
            Payload::Lease(_) => Vec::new(),
        }
    }

    /// Returns the IDs of the requests that the packet forwards or copies, with each copy's term and index.
    pub(super) fn requests(&self) -> Vec<(u64, Option<(u64, u64)>)> {
        let of_body = |(_, body): (Term, &Body)| match body {
            Body::Propose(all) => all
                .iter()
                .map(|one| (request_id_of(one.kind, &one.data), None))
                .collect(),
            Body::Append { entries, .. } => entries
                .iter()
                .map(|entry| {
                    (
                        request_id_of(entry.kind, &entry.data),
                        Some((entry.term.0, entry.index.0)),
                    )
                })
                .collect(),
            _ => Vec::new(),
        };
        self.bodies().into_iter().flat_map(of_body).collect()
    }
}

type Members = Vec<(Power, Option<(Role, Term)>)>;

#[derive(Default)]
pub(super) struct Network {
    pub(super) packets: BTreeMap<u64, SeenPacket>,
    members: Vec<(Micros, Members)>,
    /// The owner, time and direction (`true` towards a member) of each message of a client, as first seen.
    pub(super) client_messages: BTreeSet<(u64, Micros, bool)>,
    /// The same messages, by the time at which they arrive.
    arrivals: BTreeSet<(u64, Micros, bool)>,
    /// The owner, number and member of each open stream.
    streams: Vec<(u64, u32, Option<usize>)>,
}

impl Network {
    /// Types a line, and looks at the simulation after that and after each event of the next `ms`.
    pub(super) fn enter(&mut self, session: &mut Session, line: &str, ms: u64) {
        super::enter(session, line, 0);
        self.look_at(session.world());
        let end = session.now() + Micros::from_ms(ms);
        while let Some(at) = session.world().next_event_at().filter(|at| *at <= end) {
            session.advance(at.since(session.now()).max(Micros(1)));
            self.look_at(session.world());
        }
        session.advance(end.since(session.now()));
    }

    fn look_at(&mut self, world: &World) {
        let moving = world.packets().into_iter().map(|packet| (packet, false));
        for (packet, is_stalled) in
            moving.chain(world.stalled_packets().map(|packet| (packet, true)))
        {
            let seen = self.packets.entry(packet.id).or_insert_with(|| SeenPacket {
                packet: packet.clone(),
                was_lost: false,
                was_stalled: false,
                last_seen: (world.now(), is_stalled),
            });
            seen.was_lost |= packet.lost.is_some();
            seen.was_stalled |= is_stalled;
            seen.packet.arrives = packet.arrives;
            seen.last_seen = (world.now(), is_stalled);
        }
        for packet in world.client_packets() {
            use sim::ClientPayload::{Request, StreamRequest};
            let is_request = matches!(packet.payload, Request(_) | StreamRequest(_));
            if self
                .arrivals
                .insert((packet.owner.0, packet.arrives, is_request))
            {
                self.client_messages
                    .insert((packet.owner.0, world.now(), is_request));
            }
        }
        // The message that closes a stream is no packet, but the stream leaves its member.
        let streams: Vec<_> = world
            .streams()
            .map(|stream| (stream.owner.0, stream.number, stream.member))
            .collect();
        let closed = self
            .streams
            .iter()
            .filter(|stream| stream.2.is_some() && !streams.contains(stream));
        self.client_messages
            .extend(closed.map(|stream| (stream.0, world.now(), false)));
        self.streams = streams;
        let state = |node: &sim::Node| {
            (
                node.power(),
                node.server()
                    .map(|server| (server.raft().role(), server.raft().term())),
            )
        };
        self.members
            .push((world.now(), world.nodes().map(state).collect()));
    }

    /// Returns the states that the members had at `time`, and just before and after it.
    pub(super) fn members_at(&self, time: Micros) -> impl Iterator<Item = &Members> {
        let first = self
            .members
            .partition_point(|(at, _)| *at < time)
            .saturating_sub(1);
        let end = self.members.partition_point(|(at, _)| *at <= time);
        self.members[first..self.members.len().min(end + 1)]
            .iter()
            .map(|(_, members)| members)
    }
}
