//! Chooses the clients and messages that the Learn view shows, and labels them in plain words.

use yew::prelude::*;

use super::{CROWDED_WIDTH, ClusterRenderer};
use crate::diagram::{
    client::{client_size, render_client_body},
    flight::{FlightPath, Timing},
    link_faults::is_cut_between,
};
use crate::i18n::ClusterStrings as _;
use session::{
    FIRST_SHELL,
    view::{ClientContent, EntryAction, LogEntry, Message, MessageKind, Power},
};
use ui_base::{
    command::UiCommand,
    drawing::{
        formatting,
        geometry::{
            Point, Rect, Size,
            links::{Segment, message_path_between},
            members::{COMPACT_WIDTH, Detail},
            overview, text,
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
const MIN_LABEL_COLUMNS: usize = 7;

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
    /// Returns the number of characters that the playground has room for in a label. If its members have no
    /// labels, messages still do.
    fn label_columns(&self) -> Option<usize> {
        let columns = overview::label_columns(self.layout).max(MIN_LABEL_COLUMNS);
        self.is_playground.then_some(columns)
    }

    /// Returns the label of a put, and whether it has the whole key.
    pub(super) fn label_for_put(&self, key: &[u8], value: &[u8]) -> (String, bool) {
        if let Some(columns) = self.label_columns() {
            let value = formatting::elide_value(value, columns);
            let label = format!("{} = {value}", formatting::escape_key(key));
            let fits = text::elide_middle(&label, columns) == label;
            return (if fits { label } else { value }, fits);
        }
        let (members, width) = (self.layout.members.len(), self.layout.size.w);

        // A few letters each of the key and the value would identify neither.
        if members > 3 && width < CROWDED_WIDTH {
            let value =
                formatting::elide_value(value, if self.layout.is_phone_sized() { 8 } else { 13 });
            return (value, false);
        }
        let max_chars = if members <= 3 && width > 600.0 { 15 } else { 9 };
        let value = formatting::elide_value(value, max_chars - 1);
        let short_key = formatting::shorten_key(key, max_chars);
        let label = format!("{short_key} = {value}");
        // Two labels must fit side by side.
        let fits =
            text::mono_width(&label, self.layout.font_size) + 16.0 <= self.layout.size.w / 2.0;
        if fits && !self.layout.is_phone_sized() {
            (label, short_key == formatting::escape_key(key))
        } else {
            (value, false)
        }
    }

    /// Returns the label of a log entry and the CSS class that colors it.
    pub(super) fn entry_label_and_tint(&self, entry: &LogEntry) -> (String, &'static str) {
        let plain = if let EntryAction::Put { key, value } = &entry.action {
            let (label, has_key) = self.label_for_put(key, value);
            // The store picture has the rest of a write that does not fit.
            // In the playground, a value without its key would look like the member's address or name.
            let lacks_key = self.is_playground && !has_key;
            let revision = entry
                .revision
                .filter(|_| self.staging.is_none() && (lacks_key || label.contains('…')));
            (
                revision.map_or(label, |revision| format!("rev {revision}")),
                labels::tint_class(key),
            )
        } else {
            let (verb, object) = labels::describe_entry(&entry.action, &self.pane.words.labels);
            (
                text::elide_middle(
                    format!("{verb} {object}").trim_end(),
                    self.label_columns().unwrap_or(16),
                ),
                "tint-none",
            )
        };
        labels::mark_outcome(plain, self.entry_outcome(entry).as_ref())
    }

    /// Renders a boxed label, with a dashed outline until the entry is committed. The box is
    /// shifted to stay inside the diagram.
    pub(super) fn render_boxed_label(
        &self,
        (label, tint): (String, &'static str),
        at: Point,
        is_committed: bool,
    ) -> Drawing {
        let font = self.layout.font_size;
        let half = text::mono_width(&label, font) / 2.0 + 6.0;
        let x = if at == ORIGIN {
            0.0
        } else {
            at.x.min(self.layout.size.w - half - 2.0).max(half + 2.0)
        };
        let class = if is_committed {
            "learn-entry"
        } else {
            "learn-entry uncommitted"
        };
        let label = svg::text("learn-entry-text middle", Point::new(x, at.y), font, label);
        let area = centered_rect(x - half, x + half, at.y, font + 9.0);
        (
            svg::group(tint, vec![svg::rect(class, area, 6.0), label]),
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

    /// Returns the areas of the texts that a message must not cover.
    pub(super) fn text_areas(&self, client_positions: &[Point]) -> Vec<Rect> {
        let (font, mut areas) = (self.layout.font_size, Vec::new());
        for (index, at) in self.layout.members.iter().enumerate() {
            areas.push(Rect::centered(*at, Size::new(font * 4.6, font * 2.4)));
            areas.extend(self.slow_disk_label_area(index));
            areas.extend(self.render_member_label(index).and_then(|(_, area)| area));
        }
        for (label, at) in self.client_labels.iter().zip(client_positions) {
            let size = client_size(self.layout, &label.text);
            let text = Size::new(size.w - 8.0, font + 4.0);
            areas.push(Rect::centered(
                *at,
                if self.is_playground { size } else { text },
            ));
        }
        areas
    }

    fn render_peer_message(&self, message: &Message) -> Option<Drawing> {
        let log = self.logs.iter().find(|log| log.member == message.from);
        let mut entries = log.into_iter().flat_map(|log| &log.entries);
        let write = entries
            .rfind(|entry| is_write(entry) && message.carries_entry((entry.index, entry.term)));
        Some(match (message.kind, write) {
            _ if message.lost.is_some() => return None,
            (MessageKind::Append, Some(entry)) => self.render_boxed_label(
                self.entry_label_and_tint(entry),
                ORIGIN,
                entry.is_committed,
            ),
            (MessageKind::Vote, _)
                if (self.staging.is_some() || self.is_playground)
                    && self.layout.size.w < COMPACT_WIDTH =>
            {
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

    pub(super) fn render_client(&self, index: usize, at: Point) -> Html {
        let (actor, label) = (&self.actors[index], &self.client_labels[index]);
        let font = self.layout.font_size;
        let is_protocol = self.layout.detail == Detail::Protocol;
        let has_crashed =
            actor.is_interrupted && self.staging.is_some() && actor.shell != FIRST_SHELL;
        let is_cut_off = actor
            .member
            .is_some_and(|member| self.cluster.members[member].power != Power::Up);
        let class = match actor.is_busy {
            _ if has_crashed => "learn-client down",
            _ if label.is_stalled => "learn-client down silent",
            _ if is_cut_off => "learn-client silent",
            true => "learn-client busy",
            false => "learn-client",
        };
        let member = actor.member.filter(|_| !has_crashed);
        let mut parts = render_client_body(self.layout, at, label.text.clone(), member);
        let note = match has_crashed {
            true => Some(self.words.crashed),
            // The console reports the timeout.
            false if self.is_playground || is_protocol => None,
            // Among many clients, the note would run into another one.
            false => (actor.has_timed_out && (self.staging.is_some() || self.actors.len() <= 2))
                .then_some(self.words.timed_out),
        };
        let below = Point::new(at.x.max(font * 3.0), at.y + font * 1.9);
        parts.extend(note.map(|note| svg::text("learn-trouble middle", below, font, note)));
        if let Some(run) = label.run.filter(|_| self.is_playground || is_protocol) {
            return self.render_job_button((class, label), run, parts);
        }
        // A click shows the client's shell. Keyboard users have its chip in the console.
        let shell = Some(actor.shell.clone()).filter(|shell| is_protocol && !shell.is_empty());
        let name = member.filter(|_| is_protocol).map(|member| {
            (self.pane.words.stage().client)(
                &label.text.replace('\n', " "),
                self.cluster.member_name(member),
            )
        });
        html! {
            <g {class} data-client={label.color} role={name.as_ref().map(|_| "img")} aria-hidden={name.is_none().then_some("true")} aria-label={name}
                onclick={shell.map(|shell| self.pane.host.on_click(UiCommand::ShowShell(Some(shell))))}>{ for parts }</g>
        }
    }

    fn render_client_message(&self, content: &ClientContent) -> Drawing {
        match content {
            ClientContent::Put { key, value } => self.render_boxed_label(
                (self.label_for_put(key, value).0, labels::tint_class(key)),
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
        client_positions: &[Point],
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
        let (mut obstacles, mut flights) = (self.text_areas(client_positions), Vec::new());
        obstacles.extend(
            self.layout
                .pairs()
                .filter_map(|(a, b)| Some(self.link_fault_label(a, b)?.1)),
        );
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
        for message in &self.cluster.messages {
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
        for (actor, at) in self.actors.iter().zip(client_positions) {
            let Some(member) = actor
                .member
                .and_then(|member| self.layout.members.get(member))
            else {
                continue;
            };
            let near = member.lerp(*at, self.layout.radius / member.distance(*at).max(1.0));
            for message in &actor.messages {
                let (start, end) = if message.content.is_request() {
                    (*at, near)
                } else {
                    (near, *at)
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
