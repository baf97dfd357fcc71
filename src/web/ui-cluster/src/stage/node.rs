//! Adds the protocol's detail to a member: its caption, timer ring, fault badges and menu button.

use std::rc::Rc;

use yew::prelude::*;

use super::{
    ring::{self, render_timer_ring},
    votes,
};
use crate::{
    diagram::{
        machine_faults,
        member::{member_state_name, render_member_body},
        overlay::{Overlay, StageAction},
    },
    i18n::ClusterStrings as _,
};
use raft::Role;
use session::view::{Member, Power, Queues};
use sim::Exit;
use ui_base::{
    drawing::{
        geometry::{
            Point,
            members::{Caption, Layout, Side},
            svg_number,
        },
        glossary::FieldTerm,
        memo::AlwaysEqual,
    },
    i18n::Strings,
};
use units::Term;

const LINE_HEIGHT: f64 = 15.0;
/// The width that a caption needs for two lines, and for full addresses.
const MEDIUM_CAPTION: f64 = 140.0;
const WIDE_CAPTION: f64 = 200.0;

/// All inputs for drawing one member. The member is re-rendered only when they change.
#[derive(PartialEq)]
pub struct MemberNode {
    pub member: Member,
    /// The member's index in the cluster view.
    pub index: usize,
    pub layout: Rc<Layout>,
    /// The highest term in the cluster. A leader in an older term is stale.
    pub latest_term: Term,
    /// The number of votes needed to win an election.
    pub quorum_size: usize,
    /// The name of the member that this one voted for. `None` if it voted for itself, or if the
    /// cluster view reports no vote.
    pub voted_for: Option<String>,
    /// The time until a leader's next heartbeat. `None` for other roles, or if the simulation runs
    /// too fast for a countdown to be readable.
    pub next_heartbeat_ms: Option<u64>,
    pub strings: &'static Strings,
    /// Whether this member gets the focus when the user tabs into the cluster diagram.
    pub is_tab_stop: bool,
    /// Whether the member's menu is open.
    pub is_menu_open: bool,
    /// Receives the action that opens the member's menu.
    pub on_action: AlwaysEqual<StageAction>,
    /// Called when the member gains the focus.
    pub on_focus: AlwaysEqual<Overlay>,
}

impl MemberNode {
    fn caption(&self) -> Option<Caption> {
        let caption = *self.layout.captions.get(self.index)?;
        let lines = match caption.bounds.w {
            ..MEDIUM_CAPTION => 1,
            _ => (caption.bounds.h / LINE_HEIGHT) as usize,
        };
        Some(Caption { lines, ..caption })
    }

    fn has_narrow_caption(&self) -> bool {
        self.caption()
            .is_none_or(|caption| caption.bounds.w < WIDE_CAPTION)
    }
}

/// Returns the localized name of a member's role, or of its status if it is down, frozen, waiting
/// to start or removed.
pub fn role_label(member: &Member, strings: &'static Strings) -> &'static str {
    match member_state_name(member) {
        "removed" => return strings.stage().removed,
        "waiting" => return strings.stage().waiting,
        "learner" if member.power == Power::Up => return strings.stage().learner,
        _ => {}
    }
    match (member.power, member.role) {
        (Power::Down, _) => strings.stage().down,
        (Power::Frozen, _) => strings.stage().frozen,
        (Power::Up, Role::Leader) => strings.stage().leader,
        (Power::Up, Role::Follower) => strings.stage().follower,
        (Power::Up, Role::Candidate) => strings.stage().candidate,
        (Power::Up, Role::PreCandidate) => strings.stage().pre_candidate,
    }
}

/// Returns the accessible name of a member: its name, role, term and machine faults.
pub fn member_aria_label(member: &Member, strings: &'static Strings) -> String {
    let name = (strings.stage().member)(&member.name, role_label(member, strings), member.term.0);
    let faults = machine_faults::describe_machine_faults(member, strings).into_iter();
    let parts: Vec<String> = Some(name).into_iter().chain(faults).collect();
    parts.join(strings.stage().comma)
}

/// Returns the most useful status text for a member's label, whether that text is a warning, and
/// the glossary term that explains it.
pub fn status_line(node: &MemberNode) -> (String, bool, Option<FieldTerm>) {
    let member = &node.member;
    let strings = node.strings.stage();
    let timer = if node.has_narrow_caption() {
        strings.timer_short
    } else {
        strings.timer
    };
    let timer = || {
        let ticks = member
            .election_timeout
            .saturating_sub(member.election_elapsed);
        timer(member.tick.as_ms() * u64::from(ticks))
    };
    // A narrow caption has space for only one item, and the ring shows the timer anyway.
    let with_timer = |status: String| {
        if node.has_narrow_caption() || member.election_timeout == 0 {
            status
        } else {
            format!("{status} · {}", timer())
        }
    };
    match member.power {
        Power::Down if member_state_name(member) == "waiting" => {
            return (strings.not_started.to_owned(), true, None);
        }
        Power::Down if member.disk.wiped => {
            return (node.strings.machine().wiped.to_owned(), true, None);
        }
        Power::Down => {
            let exit = member.exit.unwrap_or(Exit::Killed);
            return ((node.strings.machine().exit)(exit).to_owned(), true, None);
        }
        Power::Frozen => return (strings.stopped.to_owned(), true, None),
        Power::Up => {}
    }
    // Faults take priority over the timer, which the ring shows anyway.
    if let Some(summary) = machine_faults::summarize_machine_faults(member, node.strings) {
        return (summary, true, None);
    }
    if let Some(Queues { append, apply }) = member.queues
        && append + apply > 0
    {
        return ((node.strings.machine().queued)(append, apply), false, None);
    }
    let (status, warn) = match member.role {
        Role::Leader => {
            let interval_text = || (strings.heartbeat_every)(member.tick.as_ms());
            (
                node.next_heartbeat_ms
                    .map_or_else(interval_text, strings.heartbeat_in),
                false,
            )
        }
        Role::Candidate | Role::PreCandidate => {
            let votes = (strings.votes)(member.votes.len(), node.quorum_size);
            (with_timer(votes), false)
        }
        Role::Follower if node.voted_for.is_some() => {
            let vote = node.voted_for.as_deref().map(strings.voted);
            (with_timer(vote.unwrap_or_default()), false)
        }
        Role::Follower if member.behind > 0 => (with_timer((strings.behind)(member.behind)), true),
        Role::Follower if member.election_timeout == 0 => return (String::new(), false, None),
        Role::Follower => (timer(), false),
    };
    let term = match member.role {
        Role::Leader => FieldTerm::Heartbeat,
        _ => FieldTerm::ElectionTimer,
    };
    (status, warn, Some(term))
}

/// Formats a member's client and peer addresses. The peer's host is omitted if it matches the
/// client's, and narrow layouts omit the client's host too.
fn format_addresses(node: &MemberNode) -> String {
    let client = &node.member.client;
    let peer = &node.member.peer;
    let (host, port) = client.rsplit_once(':').unwrap_or((client, ""));
    let peer = match peer.rsplit_once(':') {
        Some((peer_host, peer_port)) if peer_host == host => format!(":{peer_port}"),
        _ => peer.clone(),
    };
    let label = node.strings.stage().peer;
    if node.has_narrow_caption() {
        format!(":{port} · {label} {peer}")
    } else {
        format!("{client} · {label} {peer}")
    }
}

/// Renders as many lines of a member's caption as fit. Screen readers read the member's button
/// instead, so the caption is hidden from them, except for a status that links to the glossary.
fn render_caption(node: &MemberNode, center: Point) -> Option<Html> {
    let Caption {
        bounds,
        side,
        lines,
        ..
    } = node.caption()?;
    let indent = match side {
        Side::Left => bounds.w,
        Side::Middle => bounds.w / 2.0,
        Side::Right => 0.0,
    };
    let x = svg_number(bounds.x + indent - center.x);
    let line = |row: usize| svg_number(bounds.y - center.y + 11.5 + row as f64 * LINE_HEIGHT);
    let (status, warn, term) = status_line(node);
    let names_role = lines > 1 && member_state_name(&node.member) == "pre-candidate";
    Some(html! {
        <g class="member-label" text-anchor={side.text_anchor()}>
            <text class="member-position" x={x.clone()} y={line(0)} aria-hidden="true">
                if lines > 1 {
                    <tspan class="member-term" data-explains={FieldTerm::Term.name()}>{ (node.strings.log().term)(node.member.term.0) }</tspan>
                    if !names_role { { " · " }<tspan data-explains={FieldTerm::Index.name()}>{ (node.strings.stage().last_entry)(node.member.last_index.0) }</tspan> }
                } else {
                    <tspan class="member-term" data-explains={FieldTerm::Term.name()}>{ node.member.term.to_string() }</tspan>
                    { " " }<tspan data-explains={FieldTerm::Index.name()}>{ node.member.last_index.to_string() }</tspan>
                }
                if names_role { { format!(" · {}", node.strings.stage().pre_candidate) } }
            </text>
            if lines > 1 {
                <text class="member-fact" data-warn={warn.to_string()} x={x.clone()}
                    y={line(1)} data-explains={term.map(FieldTerm::name)}
                    role={term.map(|_| "button")} tabindex={term.map(|_| "-1")}
                    aria-hidden={term.is_none().then_some("true")}>
                    { status }
                </text>
            }
            if lines > 2 {
                <text class="member-address" data-explains={FieldTerm::Addresses.name()}
                    {x} y={line(2)} aria-hidden="true">
                    { format_addresses(node) }
                </text>
            }
        </g>
    })
}

/// What the text under a member's name shows.
enum SubtitleKind {
    RoleOrVotes,
    Index,
    TermAndIndex,
}

/// Returns the text under a member's name. The shape already shows the role, so the role gives way
/// to votes, or to the term and last index, when the caption has no room for them.
fn subtitle(node: &MemberNode) -> (String, SubtitleKind) {
    let (member, lines) = (
        &node.member,
        node.caption().map_or(0, |caption| caption.lines),
    );
    // The name of a pre-candidate's role is too long for its shape.
    let shows_votes = lines < 2 || member.role == Role::PreCandidate;
    match votes::vote_tally(node).or_else(|| votes::voted_for_label(node)) {
        Some(votes) if shows_votes => (votes, SubtitleKind::RoleOrVotes),
        _ if lines > 0 || member.power != Power::Up => (
            role_label(member, node.strings).to_owned(),
            SubtitleKind::RoleOrVotes,
        ),
        _ if node.layout.radius < 27.0 && member.last_index.0 > 99 => {
            (member.last_index.to_string(), SubtitleKind::Index)
        }
        _ => (
            format!("{} {}", member.term, member.last_index),
            SubtitleKind::TermAndIndex,
        ),
    }
}

/// Renders the areas that open the glossary entries for a member's subtitle, which its button covers.
fn render_subtitle_terms(node: &MemberNode, state: &str) -> Html {
    let area = |x: i32, width: i32, term: Option<FieldTerm>| {
        html! { <rect class="member-role" x={x.to_string()} y="3" width={width.to_string()} height="13" data-explains={term.map(FieldTerm::name)} /> }
    };
    match subtitle(node).1 {
        SubtitleKind::Index => area(-22, 44, Some(FieldTerm::Index)),
        SubtitleKind::TermAndIndex => {
            html! { <>{ area(-22, 20, Some(FieldTerm::Term)) }{ area(-2, 24, Some(FieldTerm::Index)) }</> }
        }
        SubtitleKind::RoleOrVotes => area(-22, 44, FieldTerm::from_name(state)),
    }
}

/// Renders a member's timer ring, role shape, inner text and fault badges.
fn render_member_shape(node: &MemberNode) -> Html {
    let member = &node.member;
    // `animation::animate_frame` animates the ring between ticks.
    let progress = ring::timer_progress_in_whole_ticks(member);
    let timeout = (member.role != Role::Leader).then_some(member.election_timeout);
    let state = member_state_name(member);
    let badge = svg_number(node.layout.ring_radius() * 0.72);
    html! {
        <>
            if let Some(progress) = progress {
                { render_timer_ring(node.layout.ring_radius(), progress, timeout) }
            }
            <g class={classes!("learn-member", state)}>
                { for render_member_body(&node.layout, Point::default(), state, &member.name, &[("learn-role middle", subtitle(node).0)]) }
            </g>
            if member.power == Power::Frozen {
                <path class="badge-frozen" d="M-5-5v10M1-5v10"
                    transform={format!("translate({badge} {badge})")} />
            }
            { machine_faults::render_machine_badges(member, node.layout.ring_radius() * 0.72, node.strings) }
        </>
    }
}

/// Renders one member: its shape, its label and the button that opens its menu.
pub fn render_member_node(node: &MemberNode) -> Html {
    let index = node.index;
    let Some(&center) = node.layout.members.get(index) else {
        return html! {};
    };
    let state = member_state_name(&node.member);
    let is_stale = node.member.term < node.latest_term;
    let vote = node.voted_for.as_deref().map(node.strings.stage().voted);
    let label_parts = [member_aria_label(&node.member, node.strings)]
        .into_iter()
        .chain(vote);
    let label_parts: Vec<String> = label_parts.collect();
    let menu = Overlay::Member(index);
    let onclick = node
        .on_action
        .0
        .reform(move |_: MouseEvent| StageAction::Open(menu));
    let onfocus = node.on_focus.0.reform(move |_: FocusEvent| menu);
    html! {
        <g key={node.member.name.clone()} class="member" data-state={state}
            data-left={is_stale.to_string()}
            transform={format!("translate({})", center.to_svg_coords())} {onclick}>
            <g aria-hidden="true">{ render_member_shape(node) }</g>
            { render_caption(node, center) }
            // The button has no text content, so `aria-label` must describe the member completely.
            <circle class="member-hit" r={svg_number(node.layout.ring_radius() + 2.0)}
                data-member={index.to_string()} data-testid={format!("node-{}", node.member.name)}
                role="button" tabindex={if node.is_tab_stop { "0" } else { "-1" }}
                aria-label={label_parts.join(node.strings.stage().comma)}
                aria-haspopup="menu" aria-expanded={node.is_menu_open.to_string()}
                {onfocus} />
            { render_subtitle_terms(node, state) }
        </g>
    }
}
