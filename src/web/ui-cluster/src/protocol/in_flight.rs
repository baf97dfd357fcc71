//! Computes which in-flight messages are drawn and where, as pure functions of the cluster view and
//! the time.
//!
//! A lane is one direction of a link. A lane with too many messages shows a single glyph with their
//! count.

use crate::diagram::flight::FlightPath;
use session::view::{Cluster, Message, MessageKind};
use ui_base::drawing::geometry::{
    Point, Rect,
    labels::{self, LabelPosition, LabelRequest},
    members::{Layout, MIN_FONT},
    text,
};
use units::Micros;

/// The maximum number of messages drawn individually on one direction of a link. Above this, a
/// single symbol shows their count.
const MAX_MESSAGES_PER_LANE: usize = 24;

/// Returns the messages to draw individually, and a `(from, to, message count)` tuple for each link
/// direction that has too many messages for that.
pub fn separate_messages_from_crowded_links(
    view: &Cluster,
) -> (Vec<Message>, Vec<(usize, usize, usize)>) {
    let count = |from: usize, to: usize| {
        view.messages
            .iter()
            .filter(|message| message.from == from && message.to == to)
            .count()
    };
    let lanes = view
        .links
        .iter()
        .map(|link| (link.from, link.to, count(link.from, link.to)));
    let crowded: Vec<_> = lanes
        .filter(|(_, _, count)| *count > MAX_MESSAGES_PER_LANE)
        .collect();
    let is_crowded = |message: &Message| {
        crowded
            .iter()
            .any(|(from, to, _)| (*from, *to) == (message.from, message.to))
    };
    let individual = view
        .messages
        .iter()
        .filter(|message| !is_crowded(message))
        .cloned()
        .collect();
    (individual, crowded)
}

/// The label of an in-flight message, with its position.
#[derive(Clone, Debug, PartialEq)]
pub struct MessageLabel {
    pub text: String,
    /// The position relative to the message, or `None` if there is currently no space for the
    /// label.
    pub placement: Option<LabelPosition>,
}

/// Returns an optional label for each message, positioned for time `now`. On each direction of a
/// link, only the newest message with label text gets a label. `taken` has the areas of the
/// links' own labels.
pub fn place_message_labels(
    layout: &Layout,
    messages: &[Message],
    taken: &[Rect],
    now: Micros,
    reduced_motion: bool,
) -> Vec<Option<MessageLabel>> {
    let newer = |message: &Message, other: &Message| {
        (message.from, message.to) == (other.from, other.to)
            && (message.sent, message.id) < (other.sent, other.id)
            && label_text(other).is_some()
    };
    let newest = |message: &Message| !messages.iter().any(|other| newer(message, other));
    let texts = messages
        .iter()
        .map(|message| label_text(message).filter(|_| newest(message)));
    let texts: Vec<Option<String>> = texts.collect();
    let positions = messages
        .iter()
        .map(|message| FlightPath::of_message(layout, message).position(now, reduced_motion));
    let positions: Vec<Point> = positions.collect();
    let requests = |((message, at), text): ((&Message, &Point), &Option<String>)| {
        Some(LabelRequest {
            lane: (message.from, message.to),
            position: *at,
            width: text::mono_width(text.as_ref()?, MIN_FONT),
            is_held: message.held.is_some(),
        })
    };
    let requests = messages
        .iter()
        .zip(&positions)
        .zip(&texts)
        .filter_map(requests);
    let requests: Vec<LabelRequest> = requests.collect();
    let mut placements =
        labels::place_message_labels(layout, &requests, &positions, taken).into_iter();
    let label = |text: Option<String>| {
        let text = text?;
        let spot = placements.next().flatten();
        Some(MessageLabel {
            text,
            placement: spot,
        })
    };
    texts.into_iter().map(label).collect()
}

/// Returns the text of a message's label. Only vote and pre-vote requests and responses have one,
/// as do appends, snapshots and proposals that carry an index range. Lost messages have none.
pub fn label_text(message: &Message) -> Option<String> {
    if message.lost.is_some() {
        return None;
    }
    let entries = message.entries.map(|(first, last)| {
        if first == last {
            first.to_string()
        } else {
            format!("{first}–{}", last.0)
        }
    });
    match message.kind {
        MessageKind::Append | MessageKind::Snapshot | MessageKind::Proposal => {
            entries.map(|entry| format!("{} {entry}", message.name))
        }
        MessageKind::Vote | MessageKind::PreVote => {
            Some(format!("{} {}", message.name, message.term))
        }
        MessageKind::VoteResponse | MessageKind::PreVoteResponse => {
            let fields = message.parts.first().map_or(&[][..], |part| &part.fields);
            let is_rejected = fields.contains(&("Reject", "true".to_owned()));
            Some(format!(
                "{} {}",
                message.name,
                if is_rejected { "✗" } else { "✓" }
            ))
        }
        MessageKind::AppendResponse
        | MessageKind::Heartbeat
        | MessageKind::HeartbeatResponse
        | MessageKind::ReadIndex
        | MessageKind::ReadIndexResponse
        | MessageKind::TransferLeader
        | MessageKind::TimeoutNow
        | MessageKind::Lease => None,
    }
}
