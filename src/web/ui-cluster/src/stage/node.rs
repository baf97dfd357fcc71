//! Draws one member in the cluster diagram: its shape, timer ring and label, and a button that
//! opens its menu.

use std::rc::Rc;

use yew::prelude::*;

use super::{
    machine_faults,
    overlay::{Overlay, StageAction},
    ring::{self, render_timer_ring},
    role_glyph::{membership_state, render_membership_glyph, render_role_glyph, role_state_name},
    votes,
};
use raft::Role;
use session::view::{Member, Power, Queues};
use sim::Exit;
use ui_base::{
    drawing::{
        geometry::{
            Point,
            stage::{Arrangement, LINE_HEIGHT, Layout, MemberPosition},
            svg_number, text,
        },
        glossary::FieldTerm,
        memo::AlwaysEqual,
    },
    i18n::Strings,
};
use units::Term;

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

/// Returns the member's state identifier, such as `"leader"` or `"removed"`, which markup, CSS and
/// tests rely on.
fn member_state_name(member: &Member) -> &'static str {
    membership_state(member).unwrap_or_else(|| role_state_name(member.role, member.power))
}

/// Returns the localized name of a member's role, or of its status if it is down, frozen, waiting
/// to start or removed.
pub fn role_label(member: &Member, strings: &'static Strings) -> &'static str {
    match membership_state(member) {
        Some("removed") => return strings.stage.removed,
        Some("waiting") => return strings.stage.waiting,
        Some(_) if member.power == Power::Up => return strings.stage.learner,
        _ => {}
    }
    match (member.power, member.role) {
        (Power::Down, _) => strings.stage.down,
        (Power::Frozen, _) => strings.stage.frozen,
        (Power::Up, Role::Leader) => strings.stage.leader,
        (Power::Up, Role::Follower) => strings.stage.follower,
        (Power::Up, Role::Candidate) => strings.stage.candidate,
        (Power::Up, Role::PreCandidate) => strings.stage.pre_candidate,
    }
}

/// Returns the accessible name of a member: its name, role, term and machine faults.
pub fn member_aria_label(member: &Member, strings: &'static Strings) -> String {
    let name = (strings.stage.member)(&member.name, role_label(member, strings), member.term.0);
    let faults = machine_faults::describe_machine_faults(member, strings).into_iter();
    let parts: Vec<String> = Some(name).into_iter().chain(faults).collect();
    parts.join(strings.stage.comma)
}

/// Returns the most useful status text for a member's label, whether that text is a warning, and
/// the glossary term that explains it.
pub fn status_line(node: &MemberNode) -> (String, bool, Option<FieldTerm>) {
    let member = &node.member;
    let strings = &node.strings.stage;
    let timer = if node.layout.is_narrow {
        strings.timer_short
    } else {
        strings.timer
    };
    let timer = || timer(member.election_elapsed, member.election_timeout);
    // The circular layout has space for only one item, and the ring shows the timer anyway.
    let with_timer = |status: String| match node.layout.arrangement {
        Arrangement::Ellipse => status,
        _ if member.election_timeout == 0 => status,
        Arrangement::Row | Arrangement::Triangle => format!("{status} · {}", timer()),
    };
    match member.power {
        Power::Down if membership_state(member) == Some("waiting") => {
            return (strings.not_started.to_owned(), true, None);
        }
        Power::Down if member.disk.wiped => {
            return (node.strings.machine.wiped.to_owned(), true, None);
        }
        Power::Down => {
            let exit = member.exit.unwrap_or(Exit::Killed);
            return ((node.strings.machine.exit)(exit).to_owned(), true, None);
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
        return ((node.strings.machine.queued)(append, apply), false, None);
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
    let label = node.strings.stage.peer;
    if node.layout.is_narrow {
        format!(":{port} · {label} {peer}")
    } else {
        format!("{client} · {label} {peer}")
    }
}

/// Renders a member's text label with as many lines as the layout allows. Screen readers read the
/// member's button instead, so the label is hidden from them, except for a status line that links
/// to the glossary.
fn render_member_label(node: &MemberNode, placement: &MemberPosition) -> Html {
    let member = &node.member;
    let Point { x, y } = placement
        .label
        .translated(-placement.center.x, -placement.center.y);
    let line = |row: usize| svg_number(y + row as f64 * LINE_HEIGHT);
    let (x, anchor) = (svg_number(x), placement.side.text_anchor());
    let (status, warn, term) = status_line(node);
    let name = html! { <tspan class="member-name">{ &member.name }</tspan> };
    if node.layout.label_lines == 1 {
        return html! {
            <g class="member-label" text-anchor={anchor} aria-hidden="true">
                <text {x} y={line(0)}>{ name }</text>
            </g>
        };
    }
    // The vote can replace the role, because the shape already identifies a follower.
    let vote = votes::voted_for_label(node).filter(|_| node.layout.has_short_labels);
    let role_text = vote.unwrap_or_else(|| role_label(member, node.strings).to_owned());
    // In the short layout, a long role name leaves no space for the term.
    let fits_term = !node.layout.has_short_labels || text::sans_width(&role_text, 12.5) < 58.0;
    let state = member_state_name(member);
    let role = html! {
        <>
            <tspan class={classes!("member-role", state)} data-long={(!fits_term).to_string()}
                data-explains={FieldTerm::from_name(state).map(FieldTerm::name)}
                dx={if node.layout.has_short_labels { "0" } else { "7" }}>{ role_text }</tspan>
            if fits_term {
                <tspan class="member-term" data-explains={FieldTerm::Term.name()} dx="6">
                    { member.term.to_string() }
                </tspan>
            }
        </>
    };
    if node.layout.has_short_labels {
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
            if node.layout.label_lines > 2 {
                <text class="member-address" data-explains={FieldTerm::Addresses.name()}
                    x={x.clone()} y={line(1)} aria-hidden="true">
                    { format_addresses(node) }
                </text>
            }
            <text class="member-fact" data-warn={warn.to_string()} {x}
                y={line(node.layout.label_lines - 1)} data-explains={term.map(FieldTerm::name)}
                role={term.map(|_| "button")} tabindex={term.map(|_| "-1")}
                aria-hidden={term.is_none().then_some("true")}>
                { status }
            </text>
        </g>
    }
}

/// Renders a member's last log index inside its shape. In layouts with short labels, a candidate's
/// shape shows the vote tally instead, because the label has no space for the tally.
fn render_last_index(node: &MemberNode) -> Html {
    let member = &node.member;
    if let (true, Some(votes)) = (node.layout.has_short_labels, votes::vote_tally(node)) {
        return html! { <text class="member-index" y="5">{ votes }</text> };
    }
    // Indexes with three or more digits use a smaller font, so that they fit inside the shape.
    let long = member.last_index.0 > 99;
    html! {
        <>
            <text class="member-index" y={if node.layout.has_short_labels { "5" } else { "1" }}
                data-long={long.to_string()}>
                { member.last_index.to_string() }
            </text>
            if !node.layout.has_short_labels {
                <text class="member-log" y="13">{ node.strings.stage.log }</text>
            }
        </>
    }
}

/// Renders a member's timer ring, role shape, inner text and fault badges.
fn render_member_shape(node: &MemberNode) -> Html {
    let member = &node.member;
    // `animation::animate_frame` animates the ring between ticks.
    let progress = ring::timer_progress_in_whole_ticks(member);
    let timeout = (member.role != Role::Leader).then_some(member.election_timeout);
    let badge = svg_number(node.layout.ring_radius * 0.72);
    html! {
        <>
            if let Some(progress) = progress {
                { render_timer_ring(node.layout.ring_radius, progress, timeout) }
            }
            if let Some(mark) = membership_state(member) {
                { render_membership_glyph(mark, node.layout.radius) }
            } else {
                { render_role_glyph(member.role, member.power, node.layout.radius) }
            }
            // The smallest shapes have no space for a number.
            if member.power != Power::Down && node.layout.label_lines > 1 {
                { render_last_index(node) }
            }
            if member.power == Power::Frozen {
                <path class="badge-frozen" d="M-5-5v10M1-5v10"
                    transform={format!("translate({badge} {badge})")} />
            }
            { machine_faults::render_machine_badges(member, node.layout.ring_radius * 0.72, node.strings) }
        </>
    }
}

/// Renders one member: its shape, its label and the button that opens its menu.
pub fn render_member_node(node: &MemberNode) -> Html {
    let index = node.index;
    let Some(placement) = node.layout.positions.get(index) else {
        return html! {};
    };
    let state = member_state_name(&node.member);
    let is_stale = node.member.term < node.latest_term;
    let vote = node.voted_for.as_deref().map(node.strings.stage.voted);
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
            transform={format!("translate({})", placement.center.to_svg_coords())} {onclick}>
            <g aria-hidden="true">{ render_member_shape(node) }</g>
            { render_member_label(node, placement) }
            // The button has no text content, so `aria-label` must describe the member completely.
            <circle class="member-hit" r={svg_number(node.layout.ring_radius + 5.0)}
                data-member={index.to_string()} data-testid={format!("node-{}", node.member.name)}
                role="button" tabindex={if node.is_tab_stop { "0" } else { "-1" }}
                aria-label={label_parts.join(node.strings.stage.comma)}
                aria-haspopup="menu" aria-expanded={node.is_menu_open.to_string()}
                {onfocus} />
        </g>
    }
}
