//! The Learn view's cluster picture: members on a ring, the latest write on each member that has it,
//! and the messages that carry writes and votes. Members and links open the Workbench's fault menus.

use std::f64::consts::TAU;

use raft::Role;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use crate::{
    Pane, browser, figures,
    geometry::{Point, Size, dash, number, part, polygon, quarters, text, turn::sin_cos},
    host::Session,
    i18n::learn::Learn as Words,
    measure::use_size,
    motion::use_motion,
    stage::{
        self,
        open::{Act, Open},
    },
    store::{self, labels},
    svg::{self, band},
    use_pane,
};
use session::{
    PaneData,
    view::{Cluster, EntryAction, LogEntry, LogTail, Member, Message, MessageKind, Power},
};

const SIZE: Size = Size::new(290.0, 230.0);

struct Picture<'a> {
    pane: &'a Pane,
    words: &'static Words,
    cluster: &'a Cluster,
    /// The end of each member's log.
    logs: Vec<LogTail>,
    /// Each member's center. Members never change places.
    centers: Vec<Point>,
    radius: f64,
    on_act: Callback<Act>,
}

/// Places members on an ellipse, the first at the top.
fn ring(count: usize, size: Size, radius: f64) -> Vec<Point> {
    let angles = (0..count).map(|index| sin_cos(-TAU * index as f64 / count as f64));
    let units: Vec<Point> = angles.map(|(sin, cos)| Point::new(sin, -cos)).collect();
    let widest = units.iter().map(|unit| unit.x.abs()).fold(0.5, f64::max);
    let lowest = units.iter().map(|unit| unit.y).fold(0.0, f64::max);
    // The margins leave room for the write under each member.
    let across = (size.w / 2.0 - radius - 30.0).min(size.h * 0.75) / widest;
    let down = (size.h - 2.0 * radius - 28.0).min(size.w) / (1.0 + lowest);
    let top = (size.h - 18.0 - down * (1.0 + lowest)) / 2.0;
    let place =
        |unit: &Point| Point::new(size.w / 2.0 + unit.x * across, top + (unit.y + 1.0) * down);
    units.iter().map(place).collect()
}

/// Whether a client caused the entry, or the leader on a lease's behalf.
fn is_write(entry: &LogEntry) -> bool {
    !matches!(
        entry.action,
        EntryAction::NewLeader | EntryAction::Membership | EntryAction::Other
    )
}

impl Picture<'_> {
    fn last_write(&self, member: usize) -> Option<&LogEntry> {
        let log = self.logs.iter().find(|log| log.member == member)?;
        log.entries.last().filter(|entry| is_write(entry))
    }

    fn chip(&self, entry: &LogEntry, at: Point, is_committed: bool) -> Html {
        let (label, tint) = match &entry.action {
            EntryAction::Put { key, value } => {
                let value = figures::excerpt(value, 40).0;
                (
                    format!("{} = {value}", figures::key(key)),
                    labels::tint(key),
                )
            }
            action => {
                let (verb, object) = store::describe(action, &self.pane.words.store);
                (format!("{verb} {object}"), "tint-none")
            }
        };
        let label = text::shorten(&label, if self.centers.len() > 3 { 11 } else { 14 });
        let half = text::mono(&label, 12.0) / 2.0 + 6.0;
        let class = if is_committed {
            "store-entry"
        } else {
            "store-entry uncommitted"
        };
        let area = band(at.x - half, at.x + half, at.y, 21.0);
        svg::group(
            tint,
            vec![
                svg::rect(class, area, 6.0),
                svg::text("store-entry-text middle", at, 12.0, label),
            ],
        )
    }

    /// Makes a drawing a button that opens a menu.
    fn button(&self, class: Classes, label: String, open: Open, children: Vec<Html>) -> Html {
        let onclick = self.on_act.reform(move |_| Act::Open(open));
        let on_act = self.on_act.clone();
        let onkeydown = move |event: KeyboardEvent| {
            if matches!(event.key().as_str(), "Enter" | " ") {
                event.prevent_default();
                event.stop_propagation();
                on_act.emit(Act::Open(open));
            }
        };
        let (member, link) = match open {
            Open::Link(from, to) => (None, Some(format!("{from}-{to}"))),
            Open::Member(index) => (Some(index.to_string()), None),
            _ => (None, None),
        };
        html! {
            <g {class} role="button" tabindex="0" aria-haspopup="true" aria-label={label}
                data-member={member} data-link={link} {onclick} {onkeydown}>
                { for children }
            </g>
        }
    }

    fn link(&self, a: usize, b: usize) -> Html {
        let mut directions = self
            .cluster
            .links
            .iter()
            .filter(|link| [link.from, link.to] == [a, b] || [link.to, link.from] == [a, b]);
        let is_cut = directions.any(|link| link.cut_since.is_some());
        let is_up = [a, b]
            .iter()
            .all(|end| self.cluster.members[*end].power == Power::Up);
        let is_leaders = self
            .cluster
            .leader
            .is_some_and(|leader| leader == a || leader == b);
        let state = match (is_cut, is_up, is_leaders) {
            (true, ..) => "cut",
            (_, false, _) => "silent",
            (_, _, true) => "leading",
            _ => "idle",
        };
        let (from, to) = (self.centers[a], self.centers[b]);
        let middle = from.between(to, 0.5);
        let mut parts = vec![
            svg::line("learn-wire", from, to),
            svg::circle("learn-link-target", middle, 12.0),
        ];
        if is_cut {
            parts.extend([
                svg::circle("learn-cut", middle, 9.0),
                svg::cross("store-cross", middle, 3.2),
            ]);
        }
        let label = (self.words.link)(self.cluster.name(a), self.cluster.name(b), is_cut);
        self.button(
            classes!("learn-link", state),
            label,
            Open::Link(a, b),
            parts,
        )
    }

    fn member(&self, index: usize, member: &Member) -> Html {
        let (at, radius, words) = (self.centers[index], self.radius, self.words);
        let (class, role) = match (member.power, member.role) {
            (Power::Down, _) => ("down", words.down),
            (Power::Frozen, _) => ("down", words.frozen),
            (_, Role::Leader) => ("leader", words.leader),
            (_, Role::Candidate | Role::PreCandidate) => ("candidate", words.candidate),
            _ if member.learner => ("follower", words.learner),
            _ => ("follower", words.follower),
        };
        let transform = format!("translate({})", at.words());
        let mut parts = vec![match class {
            "leader" => {
                html! { <polygon class="learn-shape" points={polygon(6, radius + 4.0)} transform={transform.clone()} /> }
            }
            _ => svg::circle("learn-shape", at, radius),
        }];
        // A follower that hears heartbeats resets its timer every tick or two.
        if class == "follower" && member.election_elapsed > 2 && member.election_timeout > 0 {
            let waited = f64::from(member.election_elapsed) / f64::from(member.election_timeout);
            parts.push(html! {
                <circle class="learn-timer" r={number(radius + 5.0)} stroke-dasharray={dash(radius + 5.0, waited)}
                    transform={format!("{transform} rotate(-90)")} />
            });
        }
        let name = labels::fit_name(&member.name, 2.0 * radius - 4.0, 12.0);
        parts.extend([
            svg::text("learn-name middle", at.moved(0.0, -7.0), 13.0, name.clone()),
            svg::text("learn-role middle", at.moved(0.0, 8.0), 12.0, role),
        ]);
        self.button(
            classes!("learn-member", class),
            format!("{name} {role}"),
            Open::Member(index),
            parts,
        )
    }

    /// What a message looks like at the origin. Acknowledgments and heartbeats are small dots.
    fn message(&self, message: &Message) -> Html {
        let origin = Point::new(0.0, 0.0);
        let write = self.last_write(message.from);
        let content = match (
            message.kind,
            write.filter(|entry| message.carries((entry.index, entry.term))),
        ) {
            (MessageKind::Append, Some(entry)) => self.chip(entry, origin, false),
            (MessageKind::Vote | MessageKind::PreVote, _) => {
                let half = text::sans(self.words.vote_request, 12.0) / 2.0 + 8.0;
                let label = svg::text("middle", origin, 12.0, self.words.vote_request);
                svg::group(
                    "learn-vote",
                    vec![svg::rect("", band(-half, half, 0.0, 22.0), 11.0), label],
                )
            }
            (MessageKind::VoteResponse | MessageKind::PreVoteResponse, _) => {
                svg::circle("learn-ballot", origin, 6.0)
            }
            _ => svg::circle("learn-pulse", origin, 3.5),
        };
        html! { <g key={message.id} class="learn-message">{ content }</g> }
    }

    /// The shell's connection.
    fn client(&self, size: Size) -> Option<Html> {
        let client = self.cluster.clients.first()?;
        let (at, target) = (
            Point::new(28.0, self.centers[0].y.min(size.h / 5.0)),
            self.centers.get(client.member?)?,
        );
        let class = if client.busy {
            "learn-client busy"
        } else {
            "learn-client"
        };
        Some(svg::group(
            class,
            vec![
                svg::line("learn-wire", at, *target),
                svg::rect(
                    "learn-shape",
                    band(at.x - 24.0, at.x + 24.0, at.y, 26.0),
                    7.0,
                ),
                svg::text("learn-name middle", at, 13.0, self.words.you),
            ],
        ))
    }

    /// One line about the cluster: its kind, how many voters it counts, and the text.
    fn summary(&self) -> (&'static str, usize, String) {
        let (health, words) = (self.pane.host.read(Session::health), self.words);
        let voters = health.voters.len();
        let members = self.cluster.members.iter();
        let candidates =
            members.filter(|member| member.power == Power::Up && member.role == Role::Candidate);
        if let Some(votes) = candidates.map(|member| member.votes.len()).max() {
            return ("election", votes, (words.votes)(votes, voters));
        }
        if let Some(write) = self
            .cluster
            .leader
            .and_then(|leader| self.last_write(leader))
        {
            let has_it = |(voter, _): &&(usize, bool)| {
                let entry = self.last_write(*voter);
                entry.is_some_and(|entry| (entry.index, entry.term) == (write.index, write.term))
            };
            let copies = health.voters.iter().filter(has_it).count();
            if !write.is_committed || health.quorum {
                let kind = if write.is_committed {
                    "committed"
                } else {
                    "pending"
                };
                return (
                    kind,
                    copies,
                    (words.copies)(copies, voters, write.is_committed),
                );
            }
        }
        match (self.cluster.leader, health.quorum) {
            (None, true) => ("election", 0, words.no_leader.to_owned()),
            (_, quorum) => {
                let kind = if quorum { "idle" } else { "pending" };
                (
                    kind,
                    health.reached(),
                    (words.members_up)(health.reached(), health.needed()),
                )
            }
        }
    }
}

/// Moves the drawn messages along their links.
fn fly(
    drawing: &Element,
    messages: &[Message],
    centers: &[Point],
    frame: &crate::motion::Frame,
) -> Option<()> {
    let elements = drawing.query_selector_all(".learn-message").ok()?;
    for (index, message) in (0..).zip(messages) {
        let element: Element = elements.get(index)?.dyn_into().ok()?;
        let now = message.held.unwrap_or(frame.now).min(frame.now);
        let share = part(message.sent, message.arrives, now);
        let share = if frame.reduced {
            quarters(share)
        } else {
            share
        };
        let at = centers
            .get(message.from)?
            .between(*centers.get(message.to)?, 0.2 + 0.6 * share);
        browser::put_attribute(&element, "transform", &format!("translate({})", at.words()));
    }
    Some(())
}

#[component]
pub(super) fn ClusterPicture(pane: &Pane) -> Html {
    let pane = &use_pane(pane, PaneData::Cluster);
    let (section, body) = (use_node_ref(), use_node_ref());
    let size = use_size(&body, SIZE);
    let open = use_state_eq(|| Open::Nothing);
    let on_act = {
        let (host, open) = (pane.host.clone(), open.setter());
        Callback::from(move |act| stage::act(&host, &open, act))
    };
    let cluster = pane.host.cluster();
    let count = cluster.members.len();
    let radius = if count > 3 { 27.0 } else { 32.0 };
    let picture = Picture {
        pane,
        words: &pane.words.learn,
        cluster: &cluster,
        logs: pane.host.read(|session| session.log_tails(4)),
        centers: ring(count, size, radius),
        radius,
        on_act: on_act.clone(),
    };
    // At full speed a message lives for less than a frame, and would only flicker.
    let is_visible = |message: &&Message| message.lost.is_none() && !pane.host.frame().is_fast();
    let messages: Vec<Message> = cluster
        .messages
        .iter()
        .filter(is_visible)
        .cloned()
        .collect();
    {
        let (body, messages, centers) = (body.clone(), messages.clone(), picture.centers.clone());
        use_motion(&pane.host, move |frame| {
            if let Some(body) = body.cast::<Element>() {
                fly(&body, &messages, &centers, frame);
            }
        });
    }
    let members = || {
        cluster
            .members
            .iter()
            .enumerate()
            .filter(|(_, member)| !member.is_gone())
    };
    let pairs = members().flat_map(|(a, _)| {
        members()
            .filter(move |(b, _)| a < *b)
            .map(move |(b, _)| (a, b))
    });
    let write = |(index, _): (usize, &Member)| {
        let entry = picture.last_write(index)?;
        Some(picture.chip(
            entry,
            picture.centers[index].moved(0.0, radius + 3.0),
            entry.is_committed,
        ))
    };
    let (kind, counted, summary) = picture.summary();
    let dot = |index: usize| html! { <i data-on={(index < counted).to_string()} /> };
    html! {
        <section class="learn-cluster" ref={section.clone()} aria-label={picture.words.cluster} data-testid="stage">
            <div ref={body}>
                <svg viewBox={format!("0 0 {} {}", number(size.w), number(size.h))}>
                    <g aria-hidden="true">{ picture.client(size).unwrap_or_default() }</g>
                    <g>{ for pairs.map(|(a, b)| picture.link(a, b)) }</g>
                    <g>{ for members().map(|(index, member)| picture.member(index, member)) }</g>
                    <g class="learn-overlay" aria-hidden="true">
                        <g>{ for members().filter_map(write) }</g>
                        <g>{ for messages.iter().map(|message| picture.message(message)) }</g>
                    </g>
                </svg>
            </div>
            <p data-kind={kind} data-testid="cluster-summary">{ for (0..cluster.voters).map(dot) }{ summary }</p>
            { stage::opened(pane, &cluster, &section, *open, &on_act) }
        </section>
    }
}
