//! Chooses the messages that the cluster picture shows, and labels them in plain words.

use yew::prelude::*;

use super::{ClusterRenderer, captions::LABEL_PADDING};
use crate::diagram::{
    flight::{FlightPath, Timing},
    link_faults::is_cut_between,
};
use session::view::{ClientContent, EntryAction, LogEntry, Message, MessageKind, Power};
use ui_base::{
    drawing::{
        formatting,
        geometry::{
            Point, Rect, Size,
            links::{Segment, message_path_between},
            text,
        },
        svg::{self, centered_rect},
    },
    labels,
};
use units::Micros;

const ORIGIN: Point = Point::new(0.0, 0.0);
/// The number of heartbeats that one moving dot represents. Ten heartbeats a second are too many to
/// follow.
const HEARTBEATS_PER_DOT: u64 = 10;
/// The number of characters that a message's label may have, if the members' labels have fewer.
const MIN_LABEL_COLUMNS: usize = 7;
/// The width of the members' area below which a vote request has a short label.
const COMPACT_WIDTH: f64 = 400.0;

/// An SVG shape that moves from one point to another as simulated time passes.
pub(super) struct AnimatedMessage {
    pub(super) path: FlightPath,
    /// The message's SVG, centered on the origin.
    pub(super) drawing: Html,
    pub(super) test_id: Option<String>,
}

/// The SVG of a message or label, and the area that its text needs. A dot has no such area.
pub(super) type Drawing = (Html, Option<Rect>);

fn dot(class: &'static str) -> Drawing {
    (svg::circle(class, ORIGIN, 4.0), None)
}

/// Whether the entry is a write by a client, or by the leader for an expired lease, rather than
/// cluster bookkeeping.
pub(super) fn is_write(entry: &LogEntry) -> bool {
    !matches!(
        entry.action,
        EntryAction::NewLeader | EntryAction::Membership | EntryAction::Other
    )
}

impl ClusterRenderer<'_> {
    fn message_columns(&self) -> usize {
        self.label_columns().max(MIN_LABEL_COLUMNS)
    }

    /// Returns the label of a put. It leaves out the key unless both fit, because a few letters of each
    /// would identify neither.
    pub(super) fn label_for_put(&self, key: &[u8], value: &[u8], columns: usize) -> String {
        let value = formatting::elide_value(value, columns);
        let whole = format!("{} = {value}", formatting::escape_key(key));
        match text::elide_middle(&whole, columns) == whole {
            true => whole,
            false if value.is_empty() => "\"\"".to_owned(),
            false => value,
        }
    }

    /// Returns the label of a log entry and the CSS class that colors it.
    pub(super) fn entry_label_and_tint(
        &self,
        entry: &LogEntry,
        columns: usize,
    ) -> (String, &'static str) {
        let label = match &entry.action {
            EntryAction::Put { key, value } => (
                self.label_for_put(key, value, columns),
                labels::tint_class(key),
            ),
            action => {
                let (verb, object) = labels::describe_entry(action, &self.pane.words.labels);
                (
                    text::elide_middle(format!("{verb} {object}").trim_end(), columns),
                    "tint-none",
                )
            }
        };
        labels::mark_outcome(label, self.entry_outcome(entry).as_ref())
    }

    /// Renders a boxed label, with a dashed outline until the entry is committed.
    pub(super) fn render_boxed_label(
        &self,
        (label, tint): (String, &'static str),
        at: Point,
        is_committed: bool,
    ) -> Drawing {
        let font = self.layout.font_size;
        let size = Size::new(text::mono_width(&label, font) + LABEL_PADDING, font + 6.0);
        let class = match is_committed {
            true => "learn-entry",
            false => "learn-entry uncommitted",
        };
        let area = Rect::centered(at, size);
        let label = svg::text("learn-entry-text middle", at, font, label);
        (
            svg::group(tint, vec![svg::rect(class, area, 5.0), label]),
            Some(area),
        )
    }

    fn render_rounded_label(&self, class: &'static str, label: &str) -> Drawing {
        let font = self.layout.font_size;
        let half = text::sans_width(label, font) / 2.0 + 9.0;
        let label = svg::text("middle", ORIGIN, font, label.to_owned());
        let area = centered_rect(-half, half, 0.0, font + 10.0);
        (
            svg::group(class, vec![svg::rect("", area, font), label]),
            Some(area),
        )
    }

    /// Returns the areas that a message must not cover.
    fn text_areas(&self) -> Vec<Rect> {
        let (layout, side) = (self.layout, self.layout.radius * 1.6);
        let members = layout.members.iter();
        let rows = Rect::new(ORIGIN, Size::new(layout.column, layout.size.h));
        (members.map(|at| Rect::centered(*at, Size::new(side, side))))
            .chain(layout.captions.iter().map(|caption| caption.bounds))
            .chain(self.link_fault_labels().into_iter().map(|(_, area)| area))
            .chain([rows])
            .collect()
    }

    fn render_peer_message(&self, message: &Message) -> Option<Drawing> {
        let log = self.logs.iter().find(|log| log.member == message.from);
        let mut entries = log.into_iter().flat_map(|log| &log.entries);
        let write = entries
            .rfind(|entry| is_write(entry) && message.carries_entry((entry.index, entry.term)));
        Some(match (message.kind, write) {
            _ if message.lost.is_some() => return None,
            (MessageKind::Append, Some(entry)) => self.render_boxed_label(
                self.entry_label_and_tint(entry, self.message_columns()),
                ORIGIN,
                entry.is_committed,
            ),
            (MessageKind::Vote, _) if self.layout.size.w - self.layout.column < COMPACT_WIDTH => {
                self.render_rounded_label("learn-vote", self.words.short_vote_request)
            }
            (MessageKind::Vote, _) => {
                self.render_rounded_label("learn-vote", self.words.vote_request)
            }
            (MessageKind::VoteResponse, _) => self.render_rounded_label(
                "learn-vote",
                self.words.vote_answers[usize::from(message.refuses_vote)],
            ),
            (MessageKind::PreVote | MessageKind::PreVoteResponse, _) => dot("learn-ballot"),
            (MessageKind::Heartbeat | MessageKind::HeartbeatResponse, _) => return None,
            (MessageKind::AppendResponse, _)
                if self
                    .last_write_to_display(message.from)
                    .is_some_and(|entry| !entry.is_committed) =>
            {
                self.render_rounded_label("learn-reply", self.words.saved)
            }
            _ => dot("learn-pulse"),
        })
    }

    /// Returns a moving dot for each link on which a follower is receiving heartbeats from its
    /// leader.
    fn heartbeat_dots(&self) -> Vec<AnimatedMessage> {
        let members = &self.cluster.members;
        let flight = |(index, member): (usize, &session::view::Member)| {
            let leader = member.leader.filter(|leader| {
                *leader != index && !is_cut_between(self.cluster, index, *leader)
            })?;
            let is_receiving = member.power == Power::Up && members[leader].heartbeat_at.is_some();
            let period = Micros((member.tick.0 * HEARTBEATS_PER_DOT).max(1));
            is_receiving.then(|| AnimatedMessage {
                path: FlightPath {
                    segment: message_path_between(self.layout, leader, index),
                    timing: Timing::Repeats(period),
                },
                drawing: svg::circle("learn-pulse heartbeat", ORIGIN, self.layout.font_size * 0.3),
                test_id: None,
            })
        };
        members.iter().enumerate().filter_map(flight).collect()
    }

    fn render_client_message(&self, content: &ClientContent) -> Drawing {
        match content {
            ClientContent::Put { key, value } => self.render_boxed_label(
                (
                    self.label_for_put(key, value, self.message_columns()),
                    labels::tint_class(key),
                ),
                ORIGIN,
                false,
            ),
            ClientContent::Request(Some(name)) => self.render_rounded_label("learn-request", name),
            ClientContent::Request(None) => dot("learn-pulse"),
            ClientContent::Response { is_error: false } => {
                self.render_rounded_label("learn-reply", "OK")
            }
            ClientContent::Response { is_error: true } => {
                self.render_rounded_label("learn-error", "Error")
            }
            ClientContent::Events {
                key,
                is_delete,
                count,
            } => {
                let verb = if *is_delete { "DELETE" } else { "PUT" };
                let object = if *count > 1 {
                    format!("×{count}")
                } else {
                    formatting::shorten_key(key, 11)
                };
                self.render_boxed_label(
                    (format!("{verb} {object}"), labels::tint_class(key)),
                    ORIGIN,
                    true,
                )
            }
        }
    }

    /// Returns all messages to animate. `send_time_of` maps the arrival time of a client message to
    /// the time it was sent.
    pub(super) fn messages_in_flight(
        &self,
        send_time_of: &mut dyn FnMut(Micros) -> Micros,
    ) -> Vec<AnimatedMessage> {
        let frame = self.pane.host.animation_frame();
        // At full speed a message lives for less than a frame, and would only flicker.
        if frame.is_fast() {
            // The playground rests between commands, at too few frames for moving dots.
            return if frame.reduced_motion || self.is_playground {
                Vec::new()
            } else {
                self.heartbeat_dots()
            };
        }
        let (obstacles, mut flights) = (self.text_areas(), Vec::new());
        let mut labels: Vec<Rect> = Vec::new();
        // A label travels only where it covers no text. If there is no such place, it becomes a dot.
        let mut add = |mut path: FlightPath, (mut drawing, area): Drawing, test_id| {
            // Dots are drawn first, so that they pass behind labels.
            let mut index = 0;
            if let Some(size) = area.map(|area| Size::new(area.w, area.h)) {
                let clear = path.segment.longest_clear_part(size, &obstacles);
                path.segment = clear.unwrap_or(path.segment);
                let area = Rect::centered(path.position(frame.now, frame.reduced_motion), size);
                // Labels may pass each other, but must not come to rest on each other.
                if clear.is_none()
                    || (!frame.playing && labels.iter().any(|other| other.intersects(area)))
                {
                    drawing = dot("learn-pulse").0;
                } else {
                    labels.push(area);
                    index = flights.len();
                }
            }
            let dot_size = Size::new(self.layout.font_size * 0.7, self.layout.font_size * 0.7);
            path.segment = path
                .segment
                .longest_clear_part(dot_size, &obstacles)
                .unwrap_or(path.segment);
            flights.insert(
                index,
                AnimatedMessage {
                    path,
                    drawing,
                    test_id,
                },
            );
        };
        // With *Messages*, the protocol's layer draws these.
        for message in self
            .cluster
            .messages
            .iter()
            .filter(|_| !self.shows_protocol)
        {
            // While paused, a write drawn next to a stopped member would look like its data.
            if !frame.playing && self.cluster.members[message.to].power == Power::Down {
                continue;
            }
            if let Some(drawing) = self.render_peer_message(message) {
                add(
                    FlightPath::of_message(self.layout, message),
                    drawing,
                    Some(format!("msg-{}", message.id)),
                );
            }
        }
        for (row, client) in self.clients.iter().enumerate() {
            let (Some(anchor), Some(member)) = (self.list.anchor(row), client.member) else {
                continue;
            };
            let at = self.wire(row).map_or(anchor, |wire| wire.straight.start);
            let member = self.layout.members[member];
            let near = member.lerp(at, self.layout.radius / member.distance(at).max(1.0));
            for message in &client.messages {
                let (start, end) = if message.content.is_request() {
                    (at, near)
                } else {
                    (near, at)
                };
                let path = FlightPath {
                    segment: Segment { start, end },
                    timing: Timing::Once(send_time_of(message.arrives), message.arrives),
                };
                add(path, self.render_client_message(&message.content), None);
            }
        }
        flights
    }
}
