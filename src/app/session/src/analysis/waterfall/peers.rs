//! Adds the waterfall parts for the messages that members exchange about a request.

use super::WaterfallBuilder;
use crate::view::{SpanKind, WaterfallSpan};
use etcd::{PeerMessage, PeerRequest, api::Response, record::request_id_of};
use raft::{Body, Message};
use sim::{Packet, Payload, World};
use units::Index;

impl WaterfallBuilder {
    pub(super) fn observe_packets(&mut self, world: &World) {
        let first = self.next_packet_id;
        let mut stalled: Vec<&Packet> = world.stalled_packets().collect();
        stalled.retain(|packet| {
            packet.id >= first || self.packet_parts.iter().any(|pair| pair.0 == packet.id)
        });
        for packet in world.packets().into_iter().chain(stalled.iter().copied()) {
            if let Some((_, part_index)) = self.packet_parts.iter().find(|pair| pair.0 == packet.id)
            {
                let part = &mut self.waterfall.parts[*part_index];
                part.lost = packet.lost.is_some();
                part.ends = packet.lost.unwrap_or(packet.arrives);
            } else if packet.id >= first {
                self.next_packet_id = self.next_packet_id.max(packet.id + 1);
                let kind = match &packet.payload {
                    Payload::Raft(messages) => messages
                        .iter()
                        .find_map(|(message, _)| self.classify_raft_message(packet, message)),
                    Payload::Lease(message) => self.classify_http_message(packet, message),
                };
                if let Some(kind) = kind {
                    self.add_packet_part(packet, kind);
                }
            }
        }
        // A stalled packet is drawn as not arriving, until its link is healed.
        for (id, part_index) in &self.packet_parts {
            self.waterfall.parts[*part_index].lost |= stalled.iter().any(|packet| packet.id == *id);
        }
    }

    fn add_packet_part(&mut self, packet: &Packet, kind: SpanKind) {
        let part_index = self.add_part(WaterfallSpan {
            what: kind,
            from: Some(packet.from),
            to: Some(packet.to),
            begins: packet.sent,
            ends: packet.lost.unwrap_or(packet.arrives),
            lost: packet.lost.is_some(),
        });
        self.packet_parts
            .extend(part_index.map(|part_index| (packet.id, part_index)));
    }

    /// Returns the part kind for an HTTP request to the leader or its response, or `None` if it is
    /// unrelated to the traced request. Also records a successful lease renewal.
    fn classify_http_message(
        &mut self,
        packet: &Packet,
        message: &PeerMessage,
    ) -> Option<SpanKind> {
        match message {
            PeerMessage::Ask {
                number,
                question: request,
                ..
            } if self.http_request_id == Some(*number) && self.member == Some(packet.from) => {
                Some(SpanKind::AskLeader(http_path(request)))
            }
            PeerMessage::Tell { number, answer, .. }
                if self.http_request_id == Some(*number) && self.member == Some(packet.to) =>
            {
                let renewed =
                    matches!(answer, Some(Ok(Response::LeaseKeepAlive(lease))) if lease.ttl > 0);
                if renewed {
                    self.add_local_part(SpanKind::Renew, Some(packet.from), packet.sent);
                }
                Some(SpanKind::TellLeader)
            }
            _ => None,
        }
    }

    /// Returns the part kind for a Raft message. Returns `None` if the message is unrelated to the
    /// traced request, or repeats an earlier one on the same link.
    fn classify_raft_message(&self, packet: &Packet, message: &Message) -> Option<SpanKind> {
        let ends = (Some(packet.from), Some(packet.to));
        let already_seen = |what| {
            let parts = self.waterfall.parts.iter();
            let mut parts = parts.filter(|part| part.begins >= self.attempt_start && !part.lost);
            parts.any(|part| part.what == what && (part.from, part.to) == ends)
        };
        let request = self.request.unwrap_or(u64::MAX);
        let reaches = |index: Index| self.waterfall.entry.is_some_and(|entry| index >= entry);
        let what = match &message.body {
            Body::Propose(all) => {
                let mut all = all.iter();
                let contains_request =
                    all.any(|proposal| request_id_of(proposal.kind, &proposal.data) == request);
                contains_request.then_some(SpanKind::Forward)
            }
            Body::Append {
                entries, commit, ..
            } => {
                let mut entries = entries.iter();
                if entries.any(|entry| request_id_of(entry.kind, &entry.data) == request) {
                    Some(SpanKind::Append)
                } else {
                    reaches(*commit).then_some(SpanKind::Commit)
                }
            }
            Body::Appended { index } => reaches(*index).then_some(SpanKind::Acknowledge),
            Body::Heartbeat { commit, context } => {
                let beat = context
                    .filter(|_| self.read_context.is_some())
                    .map(|_| SpanKind::Beat);
                beat.or_else(|| reaches(*commit).then_some(SpanKind::Commit))
            }
            Body::HeartbeatAnswer { context } => context
                .filter(|_| self.read_context.is_some())
                .map(|_| SpanKind::Confirm),
            Body::ReadIndex { context } => {
                (Some(*context) == self.read_context).then_some(SpanKind::AskIndex)
            }
            Body::ReadIndexAnswer { context, .. } => {
                (Some(*context) == self.read_context).then_some(SpanKind::TellIndex)
            }
            _ => None,
        };
        what.filter(|kind| !already_seen(*kind))
    }
}

/// Returns the HTTP path at which etcd serves this peer request (see `lease/leasehttp` and
/// `api/etcdhttp`).
const fn http_path(request: &PeerRequest) -> &'static str {
    match request {
        PeerRequest::Renew(_) => "/leases",
        PeerRequest::TimeToLive(_) => "/leases/internal",
        PeerRequest::Promote(_) => "/members/promote",
    }
}
