//! One member on the stage: its shape, its timer's ring, its label; a button that opens its menu.

use std::rc::Rc;

use yew::prelude::*;

use super::{
    in_room, machine,
    open::{Act, Open},
    ring::{self, ring},
    role_glyph::{mark, mark_glyph, role_glyph, state},
};
use crate::{
    geometry::{
        Point, number,
        stage::{LINE, Layout, MemberPlace, Shape},
        text,
    },
    i18n::Words,
    still::Latest,
    terms::FieldTerm,
};
use raft::Role;
use session::view::{Member, Power, Queues};
use sim::Exit;
use units::Term;

/// What shows of one member.
#[derive(PartialEq)]
pub struct Node {
    pub member: Member,
    /// Its place in the configuration.
    pub nth: usize,
    pub layout: Rc<Layout>,
    /// The newest term: who leads in an older one has been left.
    pub newest: Term,
    /// Votes needed to win.
    pub needed: usize,
    /// Whom it gave its vote, if that is another and still matters.
    pub vote: Option<String>,
    /// Milliseconds until its next heartbeat; none where time flows too fast to read them.
    pub heartbeat: Option<u64>,
    pub words: &'static Words,
    /// Whether Tab comes here.
    pub tab_stop: bool,
    /// Whether its menu is open.
    pub open: bool,
    /// Opens its menu.
    pub on_act: Latest<Act>,
    /// It got the focus.
    pub on_focus: Latest<Open>,
}

/// The word that markup, style and tests use for a member.
fn shown(member: &Member) -> &'static str {
    mark(member).unwrap_or_else(|| state(member.role, member.power))
}

/// A member's role or power in words.
pub fn role(member: &Member, words: &'static Words) -> &'static str {
    match mark(member) {
        Some("removed") => return words.stage.removed,
        Some("waiting") => return words.stage.waiting,
        Some(_) if member.power == Power::Up => return words.stage.learner,
        _ => {}
    }
    match (member.power, member.role) {
        (Power::Down, _) => words.stage.down,
        (Power::Frozen, _) => words.stage.frozen,
        (Power::Up, Role::Leader) => words.stage.leader,
        (Power::Up, Role::Follower) => words.stage.follower,
        (Power::Up, Role::Candidate) => words.stage.candidate,
        (Power::Up, Role::PreCandidate) => words.stage.pre_candidate,
    }
}

/// The accessible name of a member.
pub fn name(member: &Member, words: &'static Words) -> String {
    let name = (words.stage.member)(&member.name, role(member, words), member.term.0);
    let said = machine::said(member, words).into_iter();
    let all: Vec<String> = Some(name).into_iter().chain(said).collect();
    all.join(words.stage.comma)
}

/// The one most useful fact, whether it is a warning, and the term that it tells of.
pub fn fact(node: &Node) -> (String, bool, Option<FieldTerm>) {
    let member = &node.member;
    let words = &node.words.stage;
    let timer = if node.layout.narrow {
        words.timer_short
    } else {
        words.timer
    };
    let timer = || timer(member.election_elapsed, member.election_timeout);
    // Beside a member there is room for one fact; its ring shows the timer.
    let with_timer = |fact: String| match node.layout.shape {
        Shape::Around => fact,
        _ if member.election_timeout == 0 => fact,
        Shape::Row | Shape::Triangle => format!("{fact} · {}", timer()),
    };
    match member.power {
        Power::Down if mark(member) == Some("waiting") => {
            return (words.not_started.to_owned(), true, None);
        }
        Power::Down if member.disk.wiped => {
            return (node.words.machine.wiped.to_owned(), true, None);
        }
        Power::Down => {
            let exit = member.exit.unwrap_or(Exit::Killed);
            return ((node.words.machine.exit)(exit).to_owned(), true, None);
        }
        Power::Frozen => return (words.stopped.to_owned(), true, None),
        Power::Up => {}
    }
    // The timer's ring is drawn in any case.
    if let Some(said) = machine::brief(member, node.words) {
        return (said, true, None);
    }
    if let Some(Queues { append, apply }) = member.queues
        && append + apply > 0
    {
        return ((node.words.machine.queued)(append, apply), false, None);
    }
    let (fact, warn) = match member.role {
        Role::Leader => {
            let every = || (words.heartbeat_every)(member.tick.as_ms());
            (node.heartbeat.map_or_else(every, words.heartbeat_in), false)
        }
        Role::Candidate | Role::PreCandidate => {
            let votes = (words.votes)(member.votes.len(), node.needed);
            (with_timer(votes), false)
        }
        Role::Follower if node.vote.is_some() => {
            let vote = node.vote.as_deref().map(words.voted);
            (with_timer(vote.unwrap_or_default()), false)
        }
        Role::Follower if member.behind > 0 => (with_timer((words.behind)(member.behind)), true),
        Role::Follower if member.election_timeout == 0 => return (String::new(), false, None),
        Role::Follower => (timer(), false),
    };
    let term = match member.role {
        Role::Leader => FieldTerm::Heartbeat,
        _ => FieldTerm::ElectionTimer,
    };
    (fact, warn, Some(term))
}

/// Both addresses; the peer's without its host where that is the client's.
fn addresses(node: &Node) -> String {
    let client = &node.member.client;
    let peer = &node.member.peer;
    let (host, port) = client.rsplit_once(':').unwrap_or((client, ""));
    let peer = match peer.rsplit_once(':') {
        Some((peer_host, peer_port)) if peer_host == host => format!(":{peer_port}"),
        _ => peer.clone(),
    };
    let label = node.words.stage.peer;
    if node.layout.narrow {
        format!(":{port} · {label} {peer}")
    } else {
        format!("{client} · {label} {peer}")
    }
}

/// The label's lines: the button's name says the same, but for the fact.
fn label(node: &Node, place: &MemberPlace) -> Html {
    let member = &node.member;
    let Point { x, y } = place.label.moved(-place.at.x, -place.at.y);
    let line = |nth: usize| number(y + nth as f64 * LINE);
    let (x, anchor) = (number(x), place.side.anchor());
    let (fact, warn, term) = fact(node);
    let name = html! { <tspan class="member-name">{ &member.name }</tspan> };
    if node.layout.lines == 1 {
        return html! {
            <g class="member-label" text-anchor={anchor} aria-hidden="true">
                <text {x} y={line(0)}>{ name }</text>
            </g>
        };
    }
    // Its shape says that it follows.
    let vote = in_room::vote(node).filter(|_| node.layout.short);
    let said = vote.unwrap_or_else(|| role(member, node.words).to_owned());
    // A long role has no room for its term where it stands below the name.
    let whole = !node.layout.short || text::sans(&said, 12.5) < 58.0;
    let state = shown(member);
    let role = html! {
        <>
            <tspan class={classes!("member-role", state)} data-long={(!whole).to_string()}
                data-explains={FieldTerm::named(state).map(FieldTerm::name)}
                dx={if node.layout.short { "0" } else { "7" }}>{ said }</tspan>
            if whole {
                <tspan class="member-term" data-explains={FieldTerm::Term.name()} dx="6">
                    { member.term.to_string() }
                </tspan>
            }
        </>
    };
    if node.layout.short {
        return html! {
            <g class="member-label" text-anchor={anchor} aria-hidden="true">
                <text x={x.clone()} y={line(0)}>{ name }</text>
                <text {x} y={line(1)}>{ role }</text>
            </g>
        };
    }
    html! {
        <g class="member-label" text-anchor={anchor}>
            <text x={x.clone()} y={line(0)} aria-hidden="true">{ name }{ role }</text>
            if node.layout.lines > 2 {
                <text class="member-address" data-explains={FieldTerm::Addresses.name()}
                    x={x.clone()} y={line(1)} aria-hidden="true">
                    { addresses(node) }
                </text>
            }
            <text class="member-fact" data-warn={warn.to_string()} {x}
                y={line(node.layout.lines - 1)} data-explains={term.map(FieldTerm::name)}
                role={term.map(|_| "button")} tabindex={term.map(|_| "-1")}
                aria-hidden={term.is_none().then_some("true")}>
                { fact }
            </text>
        </g>
    }
}

/// The last entry of a member's log, in its shape; of who asks for votes how many it has, where the
/// label has no room for that.
fn last_index(node: &Node) -> Html {
    let member = &node.member;
    if let (true, Some(votes)) = (node.layout.short, in_room::votes(node)) {
        return html! { <text class="member-index" y="5">{ votes }</text> };
    }
    // Three digits and more take smaller type, to stay inside the shape.
    let long = member.last_index.0 > 99;
    html! {
        <>
            <text class="member-index" y={if node.layout.short { "5" } else { "1" }}
                data-long={long.to_string()}>
                { member.last_index.to_string() }
            </text>
            if !node.layout.short {
                <text class="member-log" y="13">{ node.words.stage.log }</text>
            }
        </>
    }
}

/// Shape, numbers and badges.
fn body(node: &Node) -> Html {
    let member = &node.member;
    // Between two ticks it is turned by [`super::advance`].
    let part = ring::coarse(member);
    let timeout = (member.role != Role::Leader).then_some(member.election_timeout);
    let badge = number(node.layout.ring * 0.72);
    html! {
        <>
            if let Some(part) = part {
                { ring(node.layout.ring, part, timeout) }
            }
            if let Some(mark) = mark(member) {
                { mark_glyph(mark, node.layout.radius) }
            } else {
                { role_glyph(member.role, member.power, node.layout.radius) }
            }
            // The smallest shapes have no room for a number.
            if node.layout.room {
                { in_room::texts(node) }
            } else if member.power != Power::Down && node.layout.lines > 1 {
                { last_index(node) }
            }
            if member.power == Power::Frozen {
                <path class="badge-frozen" d="M-5-5v10M1-5v10"
                    transform={format!("translate({badge} {badge})")} />
            }
            { machine::badges(member, node.layout.ring * 0.72, node.words) }
        </>
    }
}

/// One member.
pub fn node(node: &Node) -> Html {
    let nth = node.nth;
    let Some(place) = node.layout.places.get(nth) else {
        return html! {};
    };
    let state = shown(&node.member);
    let left = node.member.term < node.newest;
    let vote = node.vote.as_deref().map(node.words.stage.voted);
    let said = [name(&node.member, node.words)].into_iter().chain(vote);
    let said: Vec<String> = said.collect();
    let menu = Open::Member(nth);
    let onclick = node.on_act.0.reform(move |_: MouseEvent| Act::Open(menu));
    let onfocus = node.on_focus.0.reform(move |_: FocusEvent| menu);
    html! {
        <g key={node.member.name.clone()} class="member" data-state={state}
            data-left={left.to_string()}
            transform={format!("translate({})", place.at.words())} {onclick}>
            <g aria-hidden="true">{ body(node) }</g>
            if !node.layout.room {
                { label(node, place) }
            }
            // The button is a shape without a text of its own: its name says it all.
            <circle class="member-hit" r={number(node.layout.ring + 5.0)}
                data-member={nth.to_string()} data-testid={format!("node-{}", node.member.name)}
                role="button" tabindex={if node.tab_stop { "0" } else { "-1" }}
                aria-label={said.join(node.words.stage.comma)}
                aria-haspopup="menu" aria-expanded={node.open.to_string()}
                {onfocus} />
        </g>
    }
}
