//! Builds the view model of a message between members, using etcd's message and field names.

use std::sync::Arc;

use crate::view::{Message, MessageKind, MessagePart};
use etcd::{PeerMessage, PeerRequest};
use raft::Body;
use sim::{Packet, Payload};
use units::{Arrange, Index, LeaseId, Term};

type Fields = Vec<(&'static str, String)>;

/// Builds the view model of a packet. A packet with several Raft messages is drawn as the most
/// significant one.
pub(crate) fn message_view(packet: &Packet) -> Message {
    let (kind, name, term, mut parts) = match &packet.payload {
        Payload::Raft(messages) => {
            let chosen = most_significant_message(messages);
            let parts: Vec<MessagePart> = messages
                .iter()
                .map(|(message, _)| MessagePart {
                    name: message.name(),
                    fields: raft_fields(message),
                })
                .collect();
            let kind = chosen.map_or(MessageKind::Heartbeat, |chosen| message_kind(&chosen.body));
            let term = chosen.map_or(Term(0), |chosen| chosen.term);
            (kind, packet_name(packet), term, parts)
        }
        Payload::Lease(message) => {
            let (name, fields) = describe_http_message(message);
            let part = MessagePart { name, fields };
            (MessageKind::Lease, name, Term(0), vec![part])
        }
    };
    // List the message that gives the packet its name first.
    let first = parts.iter().position(|part| part.name == name);
    parts[..=first.unwrap_or_default()].rotate_right(1);
    let refuses_vote = matches!(&packet.payload, Payload::Raft(messages) if messages
        .iter()
        .any(|(message, _)| matches!(message.body, Body::VoteAnswer { reject: true, .. })));
    Message {
        id: packet.id,
        kind,
        name,
        from: packet.from,
        to: packet.to,
        sent: packet.sent,
        arrives: packet.arrives,
        lost: packet.lost,
        held: packet.held,
        leg: packet.leg,
        entries: entry_range(packet),
        terms: first_index_of_each_term(packet),
        term,
        refuses_vote,
        parts,
    }
}

/// Returns the type name of the most significant message in a packet, such as `MsgApp`.
pub(crate) fn packet_name(packet: &Packet) -> &'static str {
    match &packet.payload {
        Payload::Raft(messages) => {
            most_significant_message(messages).map_or("", raft::Message::name)
        }
        Payload::Lease(message) => describe_http_message(message).0,
    }
}

type MessageBatch = [(raft::Message, Option<Arc<etcd::State>>)];

/// Returns the most significant message in a batch, preferring the first on a tie.
fn most_significant_message(messages: &MessageBatch) -> Option<&raft::Message> {
    let messages = messages.iter().map(|(message, _)| message).rev();
    messages.max_by_key(|message| display_priority(&message.body))
}

/// Ranks a message for display. The message with the highest rank represents its packet.
fn display_priority(body: &Body) -> u8 {
    match body {
        Body::Append { entries, .. } if !entries.is_empty() => 7,
        Body::Snapshot(_) => 6,
        Body::Vote { .. } | Body::VoteAnswer { .. } => 5,
        Body::Propose(_) | Body::TimeoutNow | Body::TransferLeader => 4,
        Body::Appended { .. } | Body::AppendRejected(_) | Body::Append { .. } => 3,
        Body::ReadIndex { .. } | Body::ReadIndexAnswer { .. } => 2,
        Body::Heartbeat { .. } | Body::HeartbeatAnswer { .. } => 1,
    }
}

fn message_kind(body: &Body) -> MessageKind {
    match body {
        Body::Propose(_) => MessageKind::Proposal,
        Body::Append { .. } => MessageKind::Append,
        Body::Appended { .. } | Body::AppendRejected(_) => MessageKind::AppendResponse,
        Body::Vote { pre: false, .. } => MessageKind::Vote,
        Body::Vote { pre: true, .. } => MessageKind::PreVote,
        Body::VoteAnswer { pre: false, .. } => MessageKind::VoteResponse,
        Body::VoteAnswer { pre: true, .. } => MessageKind::PreVoteResponse,
        Body::Heartbeat { .. } => MessageKind::Heartbeat,
        Body::HeartbeatAnswer { .. } => MessageKind::HeartbeatResponse,
        Body::Snapshot(_) => MessageKind::Snapshot,
        Body::ReadIndex { .. } => MessageKind::ReadIndex,
        Body::ReadIndexAnswer { .. } => MessageKind::ReadIndexResponse,
        Body::TransferLeader => MessageKind::TransferLeader,
        Body::TimeoutNow => MessageKind::TimeoutNow,
    }
}

/// Returns the lowest and highest index of the log entries in a packet, or `None` if it carries
/// none.
fn entry_range(packet: &Packet) -> Option<(Index, Index)> {
    let Payload::Raft(messages) = &packet.payload else {
        return None;
    };
    let mut all = messages.iter().filter_map(|(message, _)| {
        let Body::Append { entries, .. } = &message.body else {
            return None;
        };
        Some((entries.first()?.index, entries.last()?.index))
    });
    let first = all.next()?;
    Some(all.fold(first, |(low, high), (first, last)| {
        (low.min(first), high.max(last))
    }))
}

/// Returns the first index of each term among the log entries in a packet.
fn first_index_of_each_term(packet: &Packet) -> Vec<(Index, Term)> {
    let Payload::Raft(messages) = &packet.payload else {
        return Vec::new();
    };
    let carried = messages
        .iter()
        .flat_map(|(message, _)| match &message.body {
            Body::Append { entries, .. } => &entries[..],
            _ => &[],
        });
    let mut terms: Vec<(Index, Term)> = carried
        .map(|carried| (carried.index, carried.term))
        .collect();
    terms.arrange();
    terms.dedup_by_key(|term| term.1);
    terms
}

/// Returns the `raftpb.Message` fields that this type of message uses, except `From` and `To`.
fn raft_fields(message: &raft::Message) -> Fields {
    let mut fields = vec![("Term", message.term.to_string())];
    let mut add = |name, value: String| fields.push((name, value));
    match &message.body {
        Body::Propose(proposals) => add("Entries", proposals.len().to_string()),
        Body::Append {
            prev_index,
            prev_term,
            entries,
            commit,
        } => {
            add("LogTerm", prev_term.to_string());
            add("Index", prev_index.to_string());
            add("Entries", format_entry_range(entries));
            add("Commit", commit.to_string());
        }
        Body::Appended { index } => add("Index", index.to_string()),
        Body::AppendRejected(rejection) => {
            add("LogTerm", rejection.hint_term.to_string());
            add("Index", rejection.index.to_string());
            add("RejectHint", rejection.hint.to_string());
            fields.push(("Reject", "true".to_owned()));
        }
        Body::Vote {
            last_index,
            last_term,
            transfer,
            ..
        } => {
            add("LogTerm", last_term.to_string());
            add("Index", last_index.to_string());
            if *transfer {
                fields.push(("Context", "CampaignTransfer".to_owned()));
            }
        }
        Body::VoteAnswer { reject, .. } => fields.push(("Reject", reject.to_string())),
        Body::Heartbeat { commit, context } => {
            add("Commit", commit.to_string());
            fields.extend(context.map(|context| ("Context", format!("{:x}", context.0))));
        }
        Body::HeartbeatAnswer { context } => {
            fields.extend(context.map(|context| ("Context", format!("{:x}", context.0))));
        }
        Body::Snapshot(snapshot) => {
            add("Snapshot.Index", snapshot.index.to_string());
            add("Snapshot.Term", snapshot.term.to_string());
        }
        Body::ReadIndex { context } => fields.push(("Context", format!("{:x}", context.0))),
        Body::ReadIndexAnswer { context, index } => {
            add("Index", index.to_string());
            fields.push(("Context", format!("{:x}", context.0)));
        }
        Body::TransferLeader | Body::TimeoutNow => {}
    }
    fields
}

/// Formats the index range of `entries` as `#28` or `#28–30`, or as `0` if there are none.
fn format_entry_range(entries: &[raft::Entry]) -> String {
    match entries {
        [] => "0".to_owned(),
        [one] => one.index.to_string(),
        [first, .., last] => format!("{}–{}", first.index, last.index.0),
    }
}

/// Returns the display name and fields of a lease or promotion message, which members send over
/// HTTP rather than Raft.
fn describe_http_message(message: &PeerMessage) -> (&'static str, Fields) {
    match message {
        etcd::PeerMessage::Ask {
            question: request, ..
        } => {
            let (name, id) = match request {
                PeerRequest::Renew(lease) => ("LeaseKeepAlive", lease.to_string()),
                PeerRequest::TimeToLive(ttl_request) => {
                    ("LeaseTimeToLive", LeaseId(ttl_request.id).to_string())
                }
                PeerRequest::Promote(member) => ("MemberPromote", member.to_string()),
            };
            (name, vec![("ID", id)])
        }
        etcd::PeerMessage::Tell {
            answer: response, ..
        } => {
            let text = match response {
                None => "not the leader".to_owned(),
                Some(Ok(_)) => "ok".to_owned(),
                Some(Err(error)) => error.to_string(),
            };
            ("Lease answer", vec![("Answer", text)])
        }
    }
}
