//! Finds the Raft messages whose fate is still open, wherever they wait.

use super::{Packet, Power, World, event_queue::Event};
use units::Micros;

/// A Raft message that its receiver may still read.
#[derive(Clone, Copy, Debug)]
pub struct UnreadMessage<'a> {
    pub message: &'a raft::Message,
    /// `None` until it has left its sender, which may have to wait for its disk.
    pub sent: Option<Micros>,
}

fn messages_of(packet: &Packet) -> impl Iterator<Item = UnreadMessage<'_>> {
    let sent = Some(packet.sent);
    let messages = packet.messages();
    messages.map(move |message| UnreadMessage { message, sent })
}

fn packet_of(event: &Event) -> Option<&Packet> {
    match event {
        Event::Deliver(packet) => Some(packet),
        _ => None,
    }
}

impl World {
    fn unsent_messages(&self, power: Power) -> impl Iterator<Item = UnreadMessage<'_>> {
        let nodes = self.nodes().filter(move |node| node.power() == power);
        let messages = nodes.flat_map(|node| {
            node.server()
                .into_iter()
                .flat_map(etcd::Server::unsent_messages)
        });
        messages.map(|message| UnreadMessage {
            message,
            sent: None,
        })
    }

    /// Returns the messages that are in flight, or that a running member is about to send.
    pub fn moving_messages(&self) -> impl Iterator<Item = UnreadMessage<'_>> {
        let packets = self
            .event_queue
            .events()
            .filter_map(|(_, event)| packet_of(event));
        packets
            .flat_map(messages_of)
            .chain(self.unsent_messages(Power::Up))
    }

    /// Returns the messages that are stalled, on hold, or inside a frozen process.
    pub fn blocked_messages(&self) -> impl Iterator<Item = UnreadMessage<'_>> {
        let frozen = self
            .nodes()
            .flat_map(|node| &node.stash)
            .filter_map(packet_of);
        let packets = self
            .stalled_packets()
            .chain(self.network.held())
            .chain(frozen);
        packets
            .flat_map(messages_of)
            .chain(self.unsent_messages(Power::Frozen))
    }

    /// Returns the time by which every packet in flight has arrived, and every disk sync in progress has ended.
    pub fn end_of_pending_work(&self) -> Option<Micros> {
        let pending = self.event_queue.events().filter(|(_, event)| {
            matches!(
                event,
                Event::Deliver(_)
                    | Event::Synced(_)
                    | Event::Applied(_)
                    | Event::CallArrives { .. }
                    | Event::AnswerArrives { .. }
                    | Event::StreamUp { .. }
                    | Event::StreamDown { .. }
                    | Event::StreamClosed { .. }
            )
        });
        pending.map(|(at, _)| at).max()
    }
}
