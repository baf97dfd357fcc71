//! The legend popover, which names the glyphs in the cluster and store diagrams.

use yew::prelude::*;

use super::{legend_marks::render_store_section, message::PAUSE_MARK_PATH};
use crate::{
    diagram::{
        link::render_cut_mark,
        machine_faults::{render_clock_icon, render_disk_icon},
        member::{render_role_glyph, render_state_glyph},
        message_glyph::render_message_glyph,
    },
    i18n::ClusterStrings as _,
};
use raft::Role;
use session::view::{MessageKind, Power};
use ui_base::{
    drawing::{
        geometry::Point,
        glossary::{FieldTerm, render_glossary_term, render_tabbable_glossary_term},
        memo::render_memoized,
    },
    i18n::Strings,
};

/// The DOM ID of the legend, which its button uses as the `popovertarget`.
pub const ID: &str = "legend";

/// The Raft message kinds with their glossary terms, in legend order. Each request precedes its
/// response.
const MESSAGE_KINDS: [(MessageKind, FieldTerm); 14] = [
    (MessageKind::Append, FieldTerm::MsgApp),
    (MessageKind::AppendResponse, FieldTerm::MsgAppResp),
    (MessageKind::Heartbeat, FieldTerm::MsgHeartbeat),
    (MessageKind::HeartbeatResponse, FieldTerm::MsgHeartbeatResp),
    (MessageKind::PreVote, FieldTerm::MsgPreVote),
    (MessageKind::PreVoteResponse, FieldTerm::MsgPreVoteResp),
    (MessageKind::Vote, FieldTerm::MsgVote),
    (MessageKind::VoteResponse, FieldTerm::MsgVoteResp),
    (MessageKind::Snapshot, FieldTerm::MsgSnap),
    (MessageKind::Proposal, FieldTerm::MsgProp),
    (MessageKind::ReadIndex, FieldTerm::MsgReadIndex),
    (MessageKind::ReadIndexResponse, FieldTerm::MsgReadIndexResp),
    (MessageKind::TransferLeader, FieldTerm::MsgTransferLeader),
    (MessageKind::TimeoutNow, FieldTerm::MsgTimeoutNow),
];

/// Renders one legend entry: a glyph and its name.
pub fn render_legend_entry(glyph: Html, name: &str) -> Html {
    render_legend_item(glyph, html! { name })
}

/// Renders a legend entry whose name opens the glossary explanation of `term`.
pub fn render_glossary_entry(glyph: Html, term: FieldTerm, name: &'static str) -> Html {
    render_legend_item(glyph, render_glossary_term(term, name))
}

fn render_legend_item(glyph: Html, name: Html) -> Html {
    html! {
        <li>
            <svg class="glyph-box" viewBox="-9 -9 18 18" aria-hidden="true">{ glyph }</svg>
            { name }
        </li>
    }
}

/// Renders the sample glyph of a held message.
fn render_held_message_glyph() -> Html {
    let glyph = render_message_glyph(MessageKind::Heartbeat, false);
    html! {
        <g class="message" transform="translate(0 -5)">
            { glyph }
            <path class="held" d={PAUSE_MARK_PATH} />
        </g>
    }
}

/// Renders the legend's sample of the symbol for a link that has too many messages to draw
/// individually.
fn render_crowded_link_glyph() -> Html {
    html! {
        <g class="crowd">
            <circle r="8.5" />
            <text y="4" text-anchor="middle">{ "40" }</text>
        </g>
    }
}

/// Renders the explanation of the number prefixes: `#` for an index, `r` for a revision, `v` for a
/// version and `t` for a term.
fn render_number_prefixes(strings: &'static Strings) -> Html {
    let strings = strings.stage();
    let number = |sample: &'static str, term: FieldTerm, name: &'static str| {
        let explained = match term {
            FieldTerm::Index => render_tabbable_glossary_term(term, name),
            _ => render_glossary_term(term, name),
        };
        html! { <span><code>{ sample }</code>{ " " }{ explained }</span> }
    };
    html! {
        <p class="legend-numbers">
            <span>{ strings.numbers }</span>
            { number("#28", FieldTerm::Index, strings.number_index) }
            { number("r14", FieldTerm::Revision, strings.number_revision) }
            { number("r13.1", FieldTerm::SubRevision, strings.number_sub) }
            { number("v2", FieldTerm::Version, strings.number_version) }
            { number("t3", FieldTerm::Term, strings.number_term) }
        </p>
    }
}

fn render_message_section(strings: &'static Strings) -> Html {
    let kinds = MESSAGE_KINDS.iter().map(|(kind, term)| {
        render_glossary_entry(render_message_glyph(*kind, false), *term, term.name())
    });
    html! {
        <section class="legend-messages">
            <h3>{ strings.stage().legend_messages }</h3>
            <ul>
                { for kinds }
                { render_glossary_entry(render_message_glyph(MessageKind::Lease, false), FieldTerm::LeaseOverHttp,
                    strings.stage().legend_lease) }
                { render_legend_entry(render_message_glyph(MessageKind::Heartbeat, true), strings.stage().legend_lost) }
                { render_legend_entry(render_held_message_glyph(), strings.stage().legend_held) }
                { render_legend_entry(render_crowded_link_glyph(), strings.stage().legend_grouped) }
            </ul>
        </section>
    }
}

fn render_member_section(strings: &'static Strings) -> Html {
    let leaderless = strings.picture().leaderless;
    let (strings, machine) = (strings.stage(), strings.machine());
    let role = |role: Role, term, name: &'static str| {
        render_glossary_entry(render_role_glyph(role, Power::Up, 6.5), term, name)
    };
    let ring = |class: &'static str| {
        html! { <circle class="ring-run" data-timer={class} r="6" stroke-dasharray="14 40" /> }
    };
    html! {
        <section>
            <h3>{ strings.legend_members }</h3>
            <ul>
                { role(Role::Leader, FieldTerm::Leader, strings.leader) }
                { role(Role::Follower, FieldTerm::Follower, strings.follower) }
                { render_glossary_entry(render_state_glyph("learner", 6.5), FieldTerm::Learner, strings.learner) }
                { role(Role::PreCandidate, FieldTerm::PreCandidate, leaderless) }
                { role(Role::Candidate, FieldTerm::Candidate, strings.candidate) }
                { render_legend_entry(render_role_glyph(Role::Follower, Power::Down, 6.5), strings.down) }
                { render_legend_entry(render_state_glyph("waiting", 6.5), strings.waiting) }
                { render_glossary_entry(ring("election"), FieldTerm::ElectionTimer, strings.legend_timer) }
                { render_glossary_entry(ring("heartbeat"), FieldTerm::Heartbeat, strings.legend_heartbeat) }
                { render_legend_entry(html! { <g class="badge-sync" data-disk="full">
                    { render_disk_icon("full") }</g> }, machine.legend_disk) }
                { render_legend_entry(html! { <g class="badge-clock">{ render_clock_icon() }</g> },
                    machine.legend_clock) }
                { render_legend_entry(render_cut_mark(Point::default(), 7.0), strings.legend_cut) }
            </ul>
        </section>
    }
}

/// The memoization key of the legend, which depends only on the UI strings.
#[derive(PartialEq)]
struct LegendInput(&'static Strings);

/// Renders the legend as a native popover, which closes on Escape or a click outside it.
pub fn render_legend(strings: &'static Strings) -> Html {
    render_memoized(LegendInput(strings), |legend| {
        render_legend_popover(legend.0)
    })
}

fn render_legend_popover(strings: &'static Strings) -> Html {
    html! {
        <div id={ID} class="menu legend" popover="auto" role="dialog" aria-label={strings.stage().legend}>
            { render_number_prefixes(strings) }
            <div class="legend-columns">
                { render_message_section(strings) }
                { render_member_section(strings) }
                { render_store_section(strings) }
            </div>
        </div>
    }
}
