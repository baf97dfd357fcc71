//! Stalls the messages on a cut link and delivers them when it is healed, as TCP retransmission does
//! for etcd's peer streams (`rafthttp`). This applies only with [`Config::cuts_stall`].
//!
//! Stalled messages belong to a connection, so they are lost when their receiver exits or TCP's keep-alive
//! gives up. If their sender exits, its kernel keeps retransmitting them for a while.
//!
//! A link that loses packets stalls in the same way, until a retransmission gets through.
//!
//! Snapshots and forwarded lease requests use HTTP requests of their own, which time out instead.
//!
//! [`Config::cuts_stall`]: super::Config::cuts_stall

use std::sync::Arc;

use super::{Exit, Happened, Packet, Payload, Power, World, event_queue::Event, facts::PacketFact};
use raft::Body;
use units::{List, Map, Micros, Rng, StateHash};

/// The number of messages that can be stalled in one direction of a link. This limit bounds the
/// simulator's memory. A real link is limited by the size of its buffers.
const STALLED_MESSAGES_MAX: usize = 4_096;

/// How long a sender keeps sending new data that is not acknowledged. It is Linux's minimum
/// retransmission timeout, after which TCP only repeats its oldest segment.
const RETRANSMISSION_TIMEOUT: Micros = Micros::from_ms(200);

/// The length of a cut after which Linux no longer retransmits the data of a process that has exited
/// (`tcp_orphan_retries`).
const ORPHAN_TIMEOUT: Micros = Micros::from_secs(50);

/// The silence after which a receiver closes a peer stream. TCP's keep-alive starts after 30 s
/// (`transport.NewTransport`), and sends nine probes, 15 s apart.
const KEEP_ALIVE_TIMEOUT: Micros = Micros::from_secs(165);

/// Returns how much later a packet arrives on a link that loses `loss_ppm` of its packets. TCP doubles
/// its timeout after each loss. The result is at most [`KEEP_ALIVE_TIMEOUT`].
pub(super) fn retransmission_delay(loss_ppm: u32, rng: &mut Rng) -> Micros {
    let mut delay = Micros::ZERO;
    while loss_ppm > 0 && delay < KEEP_ALIVE_TIMEOUT && rng.chance(loss_ppm) {
        delay = delay + delay + RETRANSMISSION_TIMEOUT;
    }
    delay.min(KEEP_ALIVE_TIMEOUT)
}

/// One direction of a link that has lost a packet, or is cut in this direction or the opposite one.
#[derive(Clone, Debug, Default)]
struct StalledLink {
    /// The time at which the first unacknowledged packet was sent.
    unacknowledged_since: Micros,
    /// The stalled packets, oldest first.
    packets: List<Arc<Packet>>,
    messages: usize,
    /// The time at which the wait for a lost packet ends.
    retransmission_at: Option<Micros>,
    /// Whether loss has closed the connection, so that nothing waits until another one is open.
    is_closed: bool,
}

/// The links that have unacknowledged packets, by sender and receiver. Clones share the packets.
#[derive(Clone, Debug, Default)]
pub(super) struct StalledLinks(Map<(usize, usize), StalledLink>);

impl StalledLinks {
    pub(super) fn hash_into(&self, hash: &mut StateHash) {
        for ((from, to), link) in &self.0 {
            hash.len(*from)
                .len(*to)
                .u64(link.unacknowledged_since.0)
                .len(link.messages);
        }
    }
}

impl World {
    /// Returns the number of stalled messages from member `from` to member `to`.
    pub fn stalled_message_count(&self, from: usize, to: usize) -> usize {
        let link = self.stalled.0.get(&(from, to));
        link.filter(|_| self.can_still_deliver(from, to))
            .map_or(0, |link| link.messages)
    }

    /// Returns the packets that wait for a cut link to be healed. Those of one link are in order.
    pub fn stalled_packets(&self) -> impl Iterator<Item = &Packet> {
        let links = self.stalled.0.iter();
        links
            .filter(|((from, to), _)| self.can_still_deliver(*from, *to))
            .flat_map(|(_, link)| link.packets.iter().map(AsRef::as_ref))
    }

    /// Returns the time since which a link has been cut in either direction.
    fn interrupted_since(&self, one: usize, other: usize) -> Option<Micros> {
        let cuts = [(one, other), (other, one)].map(|(from, to)| self.network.link(from, to));
        cuts.iter().filter_map(|link| link.cut_since).min()
    }

    fn has_run_since(&self, member: usize, time: Micros) -> bool {
        let node = &self.nodes[member];
        node.power != Power::Down && node.started_at < time
    }

    /// Whether two members still have the connection that they had when their link was cut. They
    /// cannot open another one until it is healed.
    fn is_connection_open(&self, one: usize, other: usize) -> bool {
        self.interrupted_since(one, other).is_none_or(|cut_at| {
            self.now.since(cut_at) < KEEP_ALIVE_TIMEOUT
                && self.has_run_since(one, cut_at)
                && self.has_run_since(other, cut_at)
        })
    }

    /// Whether the packets that are stalled in one direction would arrive if the link were healed now.
    fn can_still_deliver(&self, from: usize, to: usize) -> bool {
        self.interrupted_since(from, to).is_none_or(|cut_at| {
            let timeout = match self.has_run_since(from, cut_at) {
                true => KEEP_ALIVE_TIMEOUT,
                false => ORPHAN_TIMEOUT,
            };
            self.now.since(cut_at) < timeout
        })
    }

    /// Whether a cut keeps a packet that is sent now from arriving. A cut in the opposite direction
    /// drops TCP's acknowledgments, so it soon has the same effect. Starts the time for that.
    pub(super) fn check_blocked_by_cut(&mut self, from: usize, to: usize) -> bool {
        if !self.config.cuts_stall || self.interrupted_since(from, to).is_none() {
            return false;
        }
        if !self.can_still_deliver(from, to) {
            self.discard_stalled_packets(|ends| ends == (from, to));
            return true;
        }
        let now = self.now;
        if !self.stalled.0.contains_key(&(from, to)) {
            let link = StalledLink {
                unacknowledged_since: now,
                ..StalledLink::default()
            };
            self.stalled.0.insert((from, to), link);
        }
        let is_backed_up = self.stalled.0.get(&(from, to)).is_some_and(|link| {
            link.messages > 0 || now.since(link.unacknowledged_since) >= RETRANSMISSION_TIMEOUT
        });
        is_backed_up || self.network.is_cut(from, to) || !self.is_connection_open(from, to)
    }

    /// Whether a packet that is sent now on a peer stream must wait, because it or an earlier one is
    /// lost. Schedules the retransmission.
    pub(super) fn check_blocked_by_loss(&mut self, from: usize, to: usize) -> bool {
        self.config.cuts_stall
            && (self.awaits_retransmission(from, to) || self.sample_loss(from, to).is_some())
    }

    fn awaits_retransmission(&self, from: usize, to: usize) -> bool {
        let link = self.stalled.0.get(&(from, to));
        link.is_some_and(|link| link.retransmission_at.is_some())
    }

    /// Decides whether a link loses its next packet. If it does, stalls the link and returns it.
    fn sample_loss(&mut self, from: usize, to: usize) -> Option<&mut StalledLink> {
        let delay = retransmission_delay(self.network.link(from, to).loss_ppm, &mut self.rng);
        if delay == Micros::ZERO {
            return None;
        }
        let link = StalledLink {
            unacknowledged_since: self.now,
            retransmission_at: Some(self.now + delay),
            ..StalledLink::default()
        };
        self.stalled.0.insert((from, to), link);
        self.event_queue
            .schedule(self.now + delay, Event::Retransmission { from, to });
        self.stalled.0.get_mut(&(from, to))
    }

    /// Ends a link's wait for a lost packet, unless something else has ended it already.
    pub(super) fn on_retransmission(&mut self, from: usize, to: usize) -> Happened {
        let link = self.stalled.0.get(&(from, to));
        let Some(link) = link.filter(|link| link.retransmission_at == Some(self.now)) else {
            return Happened::Nothing;
        };
        if self.now.since(link.unacknowledged_since) < KEEP_ALIVE_TIMEOUT {
            self.finish_retransmission(from, to);
        } else {
            self.discard_stalled_packets(|ends| ends == (from, to));
            if let Some(link) = self.sample_loss(from, to) {
                link.is_closed = true;
            }
        }
        Happened::Something
    }

    /// Sends the packets that waited for a lost one, unless the link has been cut meanwhile.
    fn finish_retransmission(&mut self, from: usize, to: usize) {
        if self.interrupted_since(from, to).is_none() {
            self.resume_link(from, to);
        } else if let Some(link) = self.stalled.0.get_mut(&(from, to)) {
            link.retransmission_at = None;
        }
    }

    /// Sets the share of packets that one direction of a link loses. A lower share ends the wait for a
    /// retransmission, as healing a cut does.
    pub(super) fn set_link_loss(&mut self, from: usize, to: usize, loss_ppm: u32) {
        let is_lower = loss_ppm < self.network.link(from, to).loss_ppm;
        self.network.set_loss(from, to, loss_ppm);
        if is_lower && self.awaits_retransmission(from, to) {
            self.finish_retransmission(from, to);
        }
    }

    /// Adds a packet that is blocked to its link's queue, or loses it if it cannot wait.
    pub(super) fn stall_packet(&mut self, mut packet: Packet) {
        let (from, to, now) = (packet.from, packet.to, self.now);
        let is_open = self.is_connection_open(from, to);
        let Payload::Raft(messages) = &mut packet.payload else {
            return self.record_loss(packet, now);
        };
        let sender = self.nodes[from].process(from);
        if messages.iter().any(|(_, snapshot)| snapshot.is_some()) {
            messages.retain(|(_, snapshot)| snapshot.is_none());
            let failure = Event::SnapshotSent {
                at: sender,
                peer: to,
                arrived: false,
            };
            let at = self.time_after_local_delay(from, self.config.flags.peer_dial_timeout());
            self.event_queue.schedule(at, failure);
        }
        let count = messages.len();
        let link = self.stalled.0.get_mut(&(from, to));
        let link = link.filter(|link| is_open && !link.is_closed);
        match link.filter(|link| link.messages + count <= STALLED_MESSAGES_MAX) {
            Some(_) if count == 0 => self.note_packet(packet.id, PacketFact::Lost),
            Some(link) => {
                link.messages += count;
                let id = packet.id;
                link.packets.push_back(Arc::new(packet));
                self.note_packet(id, PacketFact::Stalled);
            }
            None => self.record_loss(packet, now),
        }
    }

    /// Cuts one direction of a link at the current time, or reconnects it.
    pub(super) fn set_link_cut(&mut self, from: usize, to: usize, is_cut: bool) {
        if !is_cut {
            self.network.record_reopening(from, to, self.now);
            for ends in [(from, to), (to, from)] {
                if !self.can_still_deliver(ends.0, ends.1) {
                    self.discard_stalled_packets(|other| other == ends);
                }
            }
        }
        self.network.set_cut(from, to, is_cut.then_some(self.now));
        if !self.config.cuts_stall {
            return;
        }
        if is_cut {
            self.stall_packets_in_flight(from, to);
        } else if self.interrupted_since(from, to).is_none() {
            for (from, to) in [(from, to), (to, from)] {
                if !self.awaits_retransmission(from, to) {
                    self.resume_link(from, to);
                }
            }
        }
    }

    /// Stalls the packets on a link that was just cut, so that they stay ahead of later ones.
    fn stall_packets_in_flight(&mut self, from: usize, to: usize) {
        let in_flight = self.event_queue.remove_matching(
            |event| matches!(event, Event::Deliver(packet) if (packet.from, packet.to) == (from, to)),
        );
        for (_, event) in in_flight {
            if let Event::Deliver(packet) = event {
                self.block_packet_in_flight(*packet);
            }
        }
    }

    /// Stalls or loses a packet whose link was cut after the packet was sent.
    pub(super) fn block_packet_in_flight(&mut self, packet: Packet) {
        match self.check_blocked_by_cut(packet.from, packet.to) {
            true => self.stall_packet(packet),
            false => self.lose_packet(packet, self.now),
        }
    }

    /// Sends the stalled packets of a healed link, in order.
    fn resume_link(&mut self, from: usize, to: usize) {
        let Some(link) = self.stalled.0.remove(&(from, to)) else {
            return;
        };
        let mut packets: Vec<Packet> = Vec::new();
        let mut follows_routine = false;
        for packet in &link.packets {
            // A long cut stalls thousands of heartbeats. One packet is cheaper to simulate and to draw.
            let can_merge = std::mem::replace(&mut follows_routine, is_routine(packet));
            let previous = packets.last_mut().filter(|_| can_merge && follows_routine);
            match (previous.map(|last| &mut last.payload), &packet.payload) {
                (Some(Payload::Raft(merged)), Payload::Raft(messages)) => {
                    merged.extend_from_slice(messages);
                }
                _ => packets.push(Packet::clone(packet)),
            }
            let carrier = packets.last().map_or(packet.id, |last| last.id);
            self.note_packet(packet.id, PacketFact::Resumed(carrier));
        }
        for mut packet in packets {
            let latency = (self.config.delays.peer_link, &mut self.rng);
            self.network.resend(&mut packet, self.now, latency);
            self.event_queue
                .schedule(packet.arrives, Event::Deliver(Box::new(packet)));
        }
    }

    /// Loses the stalled packets to a member whose process has ended, and also its own if its machine
    /// lost power.
    pub(super) fn close_stalled_connections(&mut self, member: usize, exit: Exit) {
        match exit {
            Exit::PowerLost => self.discard_stalled_packets_of(member),
            _ => self.discard_stalled_packets(|(_, to)| to == member),
        }
    }

    /// Loses the stalled packets from and to a member.
    pub(super) fn discard_stalled_packets_of(&mut self, member: usize) {
        self.discard_stalled_packets(|(from, to)| from == member || to == member);
    }

    fn discard_stalled_packets(&mut self, is_closed: impl Fn((usize, usize)) -> bool) {
        let closed = self
            .stalled
            .0
            .keys()
            .copied()
            .filter(|ends| is_closed(*ends));
        for (from, to) in closed.collect::<Vec<_>>() {
            if let Some(link) = self.stalled.0.remove(&(from, to)) {
                self.network.count_lost(from, to, link.packets.len());
                for packet in &link.packets {
                    self.note_packet(packet.id, PacketFact::Lost);
                }
            }
        }
    }
}

/// Whether the packet has only the messages that a member keeps repeating while it gets no response.
fn is_routine(packet: &Packet) -> bool {
    let Payload::Raft(messages) = &packet.payload else {
        return false;
    };
    messages.iter().all(|(message, _)| {
        matches!(
            message.body,
            Body::Heartbeat { .. } | Body::Vote { pre: true, .. }
        )
    })
}
