//! The network between members: link latency, ordering, packet loss and cuts.

use std::{collections::VecDeque, sync::Arc};

use super::{config::Delay, stall::retransmission_delay};
use units::{Micros, Rng};

/// The contents of a packet between members.
#[derive(Clone, Debug)]
pub enum Payload {
    /// One or more Raft messages that were sent together. A snapshot message is paired with the
    /// sender's state.
    Raft(Vec<(raft::Message, Option<Arc<etcd::State>>)>),
    /// A lease request or response, which etcd sends between peers over HTTP rather than through
    /// Raft.
    Lease(Box<etcd::PeerMessage>),
}

impl Payload {
    /// Whether the payload travels on the members' long-lived stream. Snapshots and lease requests use
    /// separate HTTP requests.
    pub(super) fn uses_stream(&self) -> bool {
        matches!(self, Self::Raft(messages) if messages.iter().all(|(_, state)| state.is_none()))
    }
}

/// A packet sent from one member to another.
#[derive(Clone, Debug)]
pub struct Packet {
    /// The packet's ID, which is unique within the simulation.
    pub id: u64,
    /// The index of the sending member.
    pub from: usize,
    /// The index of the receiving member.
    pub to: usize,
    /// The time at which the packet was sent.
    pub sent: Micros,
    pub arrives: Micros,
    /// The time at which the packet was lost, or `None` if it was not lost.
    pub lost: Option<Micros>,
    /// The time at which the user put the packet on hold, or `None` if it is not held.
    pub held: Option<Micros>,
    /// The time at which the packet's current stretch of travel began, and how much of the distance
    /// it had covered by then, in parts per million. Diagrams use this so that a held or delayed
    /// packet continues from where it was.
    pub leg: (Micros, u32),
    pub payload: Payload,
}

/// The state of the link from one member to another, in one direction.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct DirectedLink {
    /// The time at which the link was cut, or `None` if it is open.
    pub cut_since: Option<Micros>,
    /// The time at which the link was last reconnected, or zero if it never was.
    pub open_since: Micros,
    /// The number of packets lost since the link was last cut or reconnected.
    pub lost: u64,
    /// The rate of random packet loss, in parts per million.
    pub loss_ppm: u32,
    /// The latency that this link adds to the normal peer latency.
    pub delay: Delay,
    /// The rate at which packets are delivered twice, in parts per million.
    pub duplicate_ppm: u32,
    /// The rate at which packets are delayed so that later ones can overtake them, in parts per
    /// million.
    pub reorder_ppm: u32,
    /// The arrival time of the last packet sent in order. Later packets never arrive earlier,
    /// because links preserve order as TCP does.
    last_arrival: Micros,
}

impl DirectedLink {
    /// Whether nothing gets through, because the link is cut or loses every packet.
    pub const fn is_blocked(&self) -> bool {
        self.cut_since.is_some() || self.loss_ppm >= 1_000_000
    }

    /// Whether the link has no faults: no cut, loss, duplication, reordering or extra delay.
    pub fn is_healthy(&self) -> bool {
        let fault_ppm = self.loss_ppm + self.duplicate_ppm + self.reorder_ppm;
        self.cut_since.is_none() && fault_ppm == 0 && self.delay == Delay::default()
    }
}

/// The whole distance from sender to receiver, in parts per million.
const FULL_DISTANCE_PPM: u64 = 1_000_000;

/// The maximum extra delay of a reordered or duplicated packet, as a multiple of its travel time.
const LATE_DELIVERY_FACTOR: u64 = 4;

/// The time after which a member gives up an HTTP request whose packets keep getting lost
/// (`rafthttp.DefaultConnReadTimeout`).
const REQUEST_TIMEOUT: Micros = Micros::from_secs(5);

/// The number of lost packets retained for the cluster diagram.
const LOST_PACKETS_MAX: usize = 64;

/// The time for which the cluster diagram shows a lost packet.
const LOST_PACKET_DISPLAY_TIME: Micros = Micros::from_ms(600);

/// The links between all pairs of members, and the packets that are held or were recently lost.
#[derive(Clone, Debug)]
pub(super) struct Network {
    members: usize,
    links: Vec<DirectedLink>,
    lost: VecDeque<Packet>,
    /// The packets that the user has put on hold, oldest first.
    held: Vec<Packet>,
    last_packet_id: u64,
}

impl Network {
    pub(super) fn new(members: usize) -> Self {
        let links = vec![DirectedLink::default(); members * members];
        Self {
            members,
            links,
            lost: VecDeque::new(),
            held: Vec::new(),
            last_packet_id: 0,
        }
    }

    /// Grows the network to `members` members. The new links have no faults.
    pub(super) fn grow(&mut self, members: usize) {
        let mut grown = Self::new(members).links;
        for (from, to, link) in self.links() {
            grown[from * members + to] = link;
        }
        (self.members, self.links) = (members, grown);
    }

    /// Resets all links to and from a member to their initial, fault-free state.
    pub(super) fn reset_links_of(&mut self, member: usize) {
        for other in 0..self.members {
            for (from, to) in [(member, other), (other, member)] {
                if let Some(link) = self.link_mut(from, to) {
                    *link = DirectedLink::default();
                }
            }
        }
    }

    pub(super) fn link(&self, from: usize, to: usize) -> DirectedLink {
        self.links
            .get(from * self.members + to)
            .copied()
            .unwrap_or_default()
    }

    fn link_mut(&mut self, from: usize, to: usize) -> Option<&mut DirectedLink> {
        self.links.get_mut(from * self.members + to)
    }

    /// Cuts one direction of a link at time `since`, or reconnects it if `since` is `None`.
    pub(super) fn set_cut(&mut self, from: usize, to: usize, since: Option<Micros>) {
        let Some(link) = self.link_mut(from, to) else {
            return;
        };
        if link.cut_since.is_some() != since.is_some() {
            link.cut_since = since;
            link.lost = 0;
        }
    }

    /// Records `now` as the time at which a cut link reopens. Call this before `set_cut` reconnects
    /// the link.
    pub(super) fn record_reopening(&mut self, from: usize, to: usize, now: Micros) {
        if let Some(link) = self.link_mut(from, to)
            && link.cut_since.is_some()
        {
            link.open_since = now;
        }
    }

    pub(super) fn set_loss(&mut self, from: usize, to: usize, loss_ppm: u32) {
        if let Some(link) = self.link_mut(from, to) {
            link.loss_ppm = loss_ppm;
        }
    }

    pub(super) fn set_delay(&mut self, from: usize, to: usize, delay: Delay) {
        if let Some(link) = self.link_mut(from, to) {
            link.delay = delay;
        }
    }

    pub(super) fn set_duplication(&mut self, from: usize, to: usize, ppm: u32) {
        if let Some(link) = self.link_mut(from, to) {
            link.duplicate_ppm = ppm;
        }
    }

    pub(super) fn set_reordering(&mut self, from: usize, to: usize, ppm: u32) {
        if let Some(link) = self.link_mut(from, to) {
            link.reorder_ppm = ppm;
        }
    }

    pub(super) fn is_cut(&self, from: usize, to: usize) -> bool {
        self.link(from, to).cut_since.is_some()
    }

    /// Creates a packet and computes its arrival time. Returns the packet as `Err` if the link is
    /// cut or drops it. With `is_tcp`, loss delays an HTTP request instead, and the caller has already
    /// applied it to a stream.
    pub(super) fn send(
        &mut self,
        (from, to): (usize, usize),
        now: Micros,
        payload: Payload,
        (delay, rng): (Delay, &mut Rng),
        is_tcp: bool,
    ) -> Result<Box<Packet>, Box<Packet>> {
        let mut packet = self.new_packet((from, to), now, payload, (delay, rng));
        let link = self.link(from, to);
        let dropped = !is_tcp && link.loss_ppm > 0 && rng.chance(link.loss_ppm);
        let retransmission = match is_tcp && !packet.payload.uses_stream() {
            true => retransmission_delay(link.loss_ppm, rng),
            false => Micros::ZERO,
        };
        if link.cut_since.is_some() || dropped || retransmission > REQUEST_TIMEOUT {
            return Err(packet);
        }
        if retransmission > Micros::ZERO {
            // The request has its own connection, so it holds up no later packet.
            packet.arrives = packet.arrives + retransmission;
        } else if link.reorder_ppm > 0 && rng.chance(link.reorder_ppm) {
            // The link's `last_arrival` is not updated, so later packets can overtake this one.
            let max_extra_delay =
                Micros(packet.arrives.since(now).0.max(1_000) * LATE_DELIVERY_FACTOR);
            packet.arrives = packet.arrives + Micros(rng.below(max_extra_delay.0));
        } else {
            self.preserve_order_after(&packet);
        }
        Ok(packet)
    }

    /// Sends a stalled packet again. It keeps its ID and the time at which it was first sent.
    pub(super) fn resend(&mut self, packet: &mut Packet, now: Micros, latency: (Delay, &mut Rng)) {
        packet.arrives = self.arrival_time((packet.from, packet.to), now, latency);
        packet.leg = (now, 0);
        self.preserve_order_after(packet);
    }

    /// Randomly duplicates `packet`, at the link's duplication rate, and returns the copy if one is
    /// made. The copy arrives after the original.
    pub(super) fn maybe_duplicate(
        &mut self,
        packet: &Packet,
        now: Micros,
        (delay, rng): (Delay, &mut Rng),
    ) -> Option<Box<Packet>> {
        let ppm = self.link(packet.from, packet.to).duplicate_ppm;
        if ppm == 0 || !packet.is_safe_to_duplicate() || !rng.chance(ppm) {
            return None;
        }
        let ends = (packet.from, packet.to);
        let max_extra_delay = Micros(delay.sample(rng).0.max(1_000) * LATE_DELIVERY_FACTOR);
        let mut copy = self.new_packet(ends, now, packet.payload.clone(), (delay, rng));
        copy.arrives = copy.arrives.max(packet.arrives) + Micros(1 + rng.below(max_extra_delay.0));
        Some(copy)
    }

    /// Sends a copy of `packet` from its sender, with a new ID.
    pub(super) fn send_copy(
        &mut self,
        packet: &Packet,
        now: Micros,
        latency: (Delay, &mut Rng),
    ) -> Box<Packet> {
        let copy = self.new_packet(
            (packet.from, packet.to),
            now,
            packet.payload.clone(),
            latency,
        );
        self.preserve_order_after(&copy);
        copy
    }

    fn arrival_time(
        &self,
        (from, to): (usize, usize),
        now: Micros,
        (delay, rng): (Delay, &mut Rng),
    ) -> Micros {
        let link = self.link(from, to);
        let mut travel = delay.sample(rng);
        if link.delay != Delay::default() {
            travel = travel + link.delay.sample(rng);
        }
        (now + travel).max(link.last_arrival)
    }

    pub(super) fn new_packet(
        &mut self,
        (from, to): (usize, usize),
        now: Micros,
        payload: Payload,
        latency: (Delay, &mut Rng),
    ) -> Box<Packet> {
        self.last_packet_id += 1;
        Box::new(Packet {
            id: self.last_packet_id,
            from,
            to,
            sent: now,
            arrives: self.arrival_time((from, to), now, latency),
            lost: None,
            held: None,
            leg: (now, 0),
            payload,
        })
    }

    /// Ensures that packets sent later on the same link do not arrive before `packet`.
    fn preserve_order_after(&mut self, packet: &Packet) {
        if let Some(link) = self.link_mut(packet.from, packet.to) {
            link.last_arrival = packet.arrives;
        }
    }

    /// Stores a packet that the user has put on hold.
    pub(super) fn hold(&mut self, packet: Packet) {
        self.held.push(packet);
    }

    /// Removes and returns the held packet with this ID.
    pub(super) fn take_held(&mut self, id: u64) -> Option<Packet> {
        let index = self.held.iter().position(|packet| packet.id == id)?;
        Some(self.held.remove(index))
    }

    /// Returns the packets that the user has put on hold.
    pub(super) fn held(&self) -> impl Iterator<Item = &Packet> {
        self.held.iter()
    }

    pub(super) fn count_lost(&mut self, from: usize, to: usize, packets: usize) {
        if let Some(link) = self.link_mut(from, to) {
            link.lost += packets as u64;
        }
    }

    /// Records that `packet` was lost at time `at`.
    pub(super) fn record_loss(&mut self, mut packet: Packet, at: Micros) {
        self.count_lost(packet.from, packet.to, 1);
        packet.lost = Some(at);
        if self.lost.len() == LOST_PACKETS_MAX {
            self.lost.pop_front();
        }
        self.lost.push_back(packet);
    }

    /// Returns the lost packets that are recent enough to appear in the cluster diagram.
    pub(super) fn recently_lost(&self, now: Micros) -> impl Iterator<Item = &Packet> {
        self.lost.iter().filter(move |packet| {
            packet
                .lost
                .is_some_and(|at| now.since(at) < LOST_PACKET_DISPLAY_TIME)
        })
    }

    pub(super) fn links(&self) -> impl Iterator<Item = (usize, usize, DirectedLink)> {
        let members = self.members;
        self.links
            .iter()
            .enumerate()
            .map(move |(index, link)| (index / members, index % members, *link))
            .filter(|(from, to, _)| from != to)
    }
}

impl Packet {
    /// Returns the packet's Raft messages. A lease request has none.
    pub fn messages(&self) -> impl Iterator<Item = &raft::Message> {
        let messages = match &self.payload {
            Payload::Raft(messages) => &messages[..],
            Payload::Lease(_) => &[],
        };
        messages.iter().map(|(message, _)| message)
    }

    /// Whether etcd tolerates receiving this packet twice. That is false for forwarded proposals
    /// and lease requests: etcd relies on TCP not to duplicate them, and would execute them twice.
    pub fn is_safe_to_duplicate(&self) -> bool {
        match &self.payload {
            Payload::Lease(_) => false,
            Payload::Raft(messages) => messages
                .iter()
                .all(|(message, _)| !matches!(message.body, raft::Body::Propose(_))),
        }
    }

    /// Returns the fraction of its distance that the packet has covered at `now`, in parts per
    /// million.
    pub fn distance_covered_ppm(&self, now: Micros) -> u32 {
        let (since, covered_before) = self.leg;
        let at = self.held.or(self.lost).unwrap_or(now).min(now);
        let remaining = FULL_DISTANCE_PPM - u64::from(covered_before.min(1_000_000));
        let span = u128::from(self.arrives.since(since).0.max(1));
        let covered_since = u128::from(at.since(since).0).min(span) * u128::from(remaining) / span;
        covered_before + u32::try_from(covered_since).unwrap_or_default()
    }
}

impl Delay {
    pub(super) fn sample(self, rng: &mut Rng) -> Micros {
        self.base + Micros(rng.below(self.spread.0 + 1))
    }
}
