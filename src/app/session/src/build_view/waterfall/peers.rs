//! What members say to each other about a request.

use super::Observer;
use crate::view::{Part, PartKind};
use etcd::{PeerMessage, PeerRequest, api::Response, record::request_of};
use raft::{Body, Message};
use sim::{Packet, Payload, World};
use units::Index;

impl Observer {
    pub(super) fn see_packets(&mut self, world: &World) {
        let first = self.next_packet;
        for packet in world.packets() {
            if let Some((_, place)) = self.packets.iter().find(|pair| pair.0 == packet.id) {
                let part = &mut self.way.parts[*place];
                part.lost = packet.lost.is_some();
                part.ends = packet.lost.unwrap_or(packet.arrives);
            } else if packet.id >= first {
                self.next_packet = self.next_packet.max(packet.id + 1);
                let what = match &packet.payload {
                    Payload::Raft(messages) => messages
                        .iter()
                        .find_map(|(message, _)| self.part_of(packet, message)),
                    Payload::Lease(message) => self.lease_part(packet, message),
                };
                if let Some(what) = what {
                    self.see_packet(packet, what);
                }
            }
        }
    }

    fn see_packet(&mut self, packet: &Packet, what: PartKind) {
        let place = self.add(Part {
            what,
            from: Some(packet.from),
            to: Some(packet.to),
            begins: packet.sent,
            ends: packet.lost.unwrap_or(packet.arrives),
            lost: packet.lost.is_some(),
        });
        self.packets.extend(place.map(|place| (packet.id, place)));
    }

    /// Which part of this request's way a question over HTTP is, or its answer.
    fn lease_part(&mut self, packet: &Packet, message: &PeerMessage) -> Option<PartKind> {
        match message {
            PeerMessage::Ask {
                number, question, ..
            } if self.question == Some(*number) && self.member == Some(packet.from) => {
                Some(PartKind::AskLeader(path(question)))
            }
            PeerMessage::Tell { number, answer, .. }
                if self.question == Some(*number) && self.member == Some(packet.to) =>
            {
                let renewed =
                    matches!(answer, Some(Ok(Response::LeaseKeepAlive(lease))) if lease.ttl > 0);
                if renewed {
                    self.work(PartKind::Renew, Some(packet.from), packet.sent);
                }
                Some(PartKind::TellLeader)
            }
            _ => None,
        }
    }

    /// Which part of this request's way a message is, if it is the first of its kind there.
    fn part_of(&self, packet: &Packet, message: &Message) -> Option<PartKind> {
        let ends = (Some(packet.from), Some(packet.to));
        let known = |what| {
            let parts = self.way.parts.iter();
            let mut parts = parts.filter(|part| part.begins >= self.tried && !part.lost);
            parts.any(|part| part.what == what && (part.from, part.to) == ends)
        };
        let request = self.request.unwrap_or(u64::MAX);
        let reaches = |index: Index| self.way.entry.is_some_and(|entry| index >= entry);
        let what = match &message.body {
            Body::Propose(all) => {
                let mut all = all.iter();
                let its = all.any(|proposal| request_of(proposal.kind, &proposal.data) == request);
                its.then_some(PartKind::Forward)
            }
            Body::Append {
                entries, commit, ..
            } => {
                let mut entries = entries.iter();
                if entries.any(|entry| request_of(entry.kind, &entry.data) == request) {
                    Some(PartKind::Append)
                } else {
                    reaches(*commit).then_some(PartKind::Commit)
                }
            }
            Body::Appended { index } => reaches(*index).then_some(PartKind::Acknowledge),
            Body::Heartbeat { commit, context } => {
                let beat = context
                    .filter(|_| self.read.is_some())
                    .map(|_| PartKind::Beat);
                beat.or_else(|| reaches(*commit).then_some(PartKind::Commit))
            }
            Body::HeartbeatAnswer { context } => context
                .filter(|_| self.read.is_some())
                .map(|_| PartKind::Confirm),
            Body::ReadIndex { context } => {
                (Some(*context) == self.read).then_some(PartKind::AskIndex)
            }
            Body::ReadIndexAnswer { context, .. } => {
                (Some(*context) == self.read).then_some(PartKind::TellIndex)
            }
            _ => None,
        };
        what.filter(|kind| !known(*kind))
    }
}

/// Where etcd's members ask that (`lease/leasehttp`, `api/etcdhttp`).
const fn path(question: &PeerRequest) -> &'static str {
    match question {
        PeerRequest::Renew(_) => "/leases",
        PeerRequest::TimeToLive(_) => "/leases/internal",
        PeerRequest::Promote(_) => "/members/promote",
    }
}
