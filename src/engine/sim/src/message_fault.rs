//! Faults that target a single packet: dropping, delaying, duplicating, delivering immediately or
//! holding it.
//!
//! Links preserve order, as TCP does, unless they have a reordering fault. These faults can break
//! that order: later packets may overtake a delayed or held packet, and a packet that is delivered
//! immediately overtakes earlier ones.

use super::{FaultError, Packet, World, event_queue::Event, fault::DELAY_MAX};
use units::{Arrange, Micros};

/// An action that a user can apply to one packet in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PacketAction {
    /// Drops the packet.
    Drop,
    /// Delays the packet's arrival by this duration, up to [`DELAY_MAX`].
    Delay(Micros),
    /// Sends a copy of the packet, with a new ID.
    Duplicate,
    /// Delivers the packet immediately.
    Deliver,
    /// Holds the packet at its current position until it is released.
    Hold,
    /// Lets a held packet continue.
    Release,
}

impl World {
    pub(super) fn apply_packet_action(
        &mut self,
        id: u64,
        action: PacketAction,
    ) -> Result<(), FaultError> {
        let found = self
            .packets_in_flight()
            .into_iter()
            .find(|packet| packet.id == id);
        let Some(packet) = found else {
            let stalled = self.stalled_packets().find(|packet| packet.id == id);
            return Err(match (stalled, action) {
                (Some(&Packet { from, to, .. }), PacketAction::Deliver) => {
                    FaultError::CutLink { from, to }
                }
                _ => FaultError::NoSuchMessage(id),
            });
        };
        let (from, to, held) = (packet.from, packet.to, packet.held.is_some());
        let now = self.now;
        match action {
            PacketAction::Delay(_) | PacketAction::Hold if held => {
                return Err(FaultError::Held(id));
            }
            PacketAction::Release if !held => return Err(FaultError::NotHeld(id)),
            PacketAction::Deliver if self.network.is_cut(from, to) => {
                return Err(FaultError::CutLink { from, to });
            }
            PacketAction::Drop => {
                let packet = self.take_packet(id)?;
                self.lose_packet(*packet, now);
            }
            PacketAction::Delay(delay) => {
                let mut packet = self.take_packet(id)?;
                packet.arrives = packet.arrives + delay.min(DELAY_MAX);
                self.event_queue
                    .schedule(packet.arrives, Event::Deliver(packet));
            }
            PacketAction::Duplicate => {
                let packet = packet.clone();
                let latency = (self.config.delays.peer_link, &mut self.rng);
                let copy = self.network.send_copy(&packet, now, latency);
                self.note_sent(&copy);
                self.event_queue
                    .schedule(copy.arrives, Event::Deliver(copy));
            }
            PacketAction::Deliver => {
                let mut packet = self.take_packet(id)?;
                packet.arrives = now;
                self.event_queue.schedule(now, Event::Deliver(packet));
            }
            PacketAction::Hold => {
                let mut packet = self.take_packet(id)?;
                packet.held = Some(now);
                self.network.hold(*packet);
            }
            PacketAction::Release => {
                let packet = self.take_packet(id)?;
                self.event_queue
                    .schedule(packet.arrives, Event::Deliver(packet));
            }
        }
        Ok(())
    }

    /// Removes a packet from the event queue or from the held packets. The arrival time of a held
    /// packet is postponed by the time it was held.
    fn take_packet(&mut self, id: u64) -> Result<Box<Packet>, FaultError> {
        let held = self.network.take_held(id).map(Box::new);
        let taken = held.or_else(|| self.event_queue.remove_packet(id));
        let mut packet = taken.ok_or(FaultError::NoSuchMessage(id))?;
        packet.leg = (self.now, packet.distance_covered_ppm(self.now));
        if let Some(since) = packet.held.take() {
            packet.arrives = packet.arrives + self.now.since(since);
        }
        Ok(packet)
    }

    /// Releases all packets held on the link from member `from` to member `to`.
    pub(super) fn release_held_packets(&mut self, from: usize, to: usize) {
        let held = self.network.held();
        let on_link = held.filter(|packet| (packet.from, packet.to) == (from, to));
        let ids: Vec<u64> = on_link.map(|packet| packet.id).collect();
        for id in ids {
            if let Ok(packet) = self.take_packet(id) {
                self.event_queue
                    .schedule(packet.arrives, Event::Deliver(packet));
            }
        }
    }

    /// Returns the packets between members that are in flight or held, sorted by ID.
    pub fn packets_in_flight(&self) -> Vec<&Packet> {
        let moving = self
            .event_queue
            .events()
            .filter_map(|(_, event)| match event {
                Event::Deliver(packet) => Some(packet.as_ref()),
                _ => None,
            });
        let mut packets: Vec<&Packet> = moving.chain(self.network.held()).collect();
        packets.arrange_by_key(|packet| packet.id);
        packets
    }
}
