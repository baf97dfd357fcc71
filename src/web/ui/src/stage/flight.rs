//! Which messages are drawn and where each is at a moment: a function of the view and the time.
//!
//! Pure. A lane that holds too many messages shows them as one glyph with their number.

use crate::geometry::{
    Point,
    labels::{self, Spot, Wanted},
    part, quarters,
    stage::{Layout, lane},
    text,
};
use session::view::{Cluster, Message, MessageKind};
use units::Micros;

/// More messages than this on one lane are drawn as one.
const LANE_MAX: usize = 24;

/// The messages drawn one by one, and the lanes drawn as a number: from, to, count.
pub fn sorted(view: &Cluster) -> (Vec<Message>, Vec<(usize, usize, usize)>) {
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
    let full: Vec<_> = lanes.filter(|(_, _, count)| *count > LANE_MAX).collect();
    let is_full = |message: &Message| {
        full.iter()
            .any(|(from, to, _)| (*from, *to) == (message.from, message.to))
    };
    let single = view
        .messages
        .iter()
        .filter(|message| !is_full(message))
        .cloned()
        .collect();
    (single, full)
}

/// Where a message is at `now`; a lost one stays where it was lost, a held one where it is held.
pub fn place(layout: &Layout, message: &Message, now: Micros, reduced: bool) -> Point {
    let at = message.held.or(message.lost).unwrap_or(now).min(now);
    let (since, behind) = message.leg;
    let behind = f64::from(behind) / 1e6;
    let part = behind + (1.0 - behind) * part(since, message.arrives, at);
    let part = if reduced { quarters(part) } else { part };
    lane(layout, message.from, message.to).at(part)
}

/// The angle of a message's way, for shapes that point.
pub fn angle(layout: &Layout, message: &Message) -> f64 {
    lane(layout, message.from, message.to).angle()
}

/// A label that is drawn, and where; nowhere while there is no room for it.
#[derive(Clone, Debug, PartialEq)]
pub struct Label {
    /// Its text.
    pub text: String,
    /// Its place beside the message.
    pub spot: Option<Spot>,
}

/// The labels of messages at `now`, of the newest of each lane; `faulty` are the lanes with words.
pub fn labels(
    layout: &Layout,
    messages: &[Message],
    faulty: &[(usize, usize)],
    now: Micros,
    reduced: bool,
) -> Vec<Option<Label>> {
    let newer = |message: &Message, other: &Message| {
        (message.from, message.to) == (other.from, other.to)
            && (message.sent, message.id) < (other.sent, other.id)
            && label(other).is_some()
    };
    let newest = |message: &Message| !messages.iter().any(|other| newer(message, other));
    let texts = messages
        .iter()
        .map(|message| label(message).filter(|_| newest(message)));
    let texts: Vec<Option<String>> = texts.collect();
    let places = messages
        .iter()
        .map(|message| place(layout, message, now, reduced));
    let places: Vec<Point> = places.collect();
    let wanted = |((message, at), text): ((&Message, &Point), &Option<String>)| {
        Some(Wanted {
            lane: (message.from, message.to),
            at: *at,
            wide: text::mono(text.as_ref()?, 11.5),
            held: message.held.is_some(),
        })
    };
    let wanted = messages.iter().zip(&places).zip(&texts).filter_map(wanted);
    let wanted: Vec<Wanted> = wanted.collect();
    let mut spots = labels::place(layout, &wanted, &places, faulty).into_iter();
    let label = |text: Option<String>| {
        let text = text?;
        let spot = spots.next().flatten();
        Some(Label { text, spot })
    };
    texts.into_iter().map(label).collect()
}

/// The label beside a message: only appends with entries, snapshots, and votes asked for and given
/// have one.
pub fn label(message: &Message) -> Option<String> {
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
            let refused = fields.contains(&("Reject", "true".to_owned()));
            Some(format!(
                "{} {}",
                message.name,
                if refused { "✗" } else { "✓" }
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
