//! The legend: every glyph that can appear, with its name.

use yew::prelude::*;

use super::{
    legend_marks::legend_marks,
    machine::{clock_face, disk_chip},
    message::HELD,
    message_glyph::message_glyph,
    role_glyph::{mark_glyph, role_glyph},
};
use crate::{
    i18n::Words,
    still::still,
    terms::{FieldTerm, explained, explained_first},
};
use raft::Role;
use session::view::{MessageKind, Power};

/// The id that the legend's button names.
pub const ID: &str = "legend";

/// The messages, requests before answers.
const MESSAGES: [(MessageKind, FieldTerm); 14] = [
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

/// One line of the legend.
pub fn entry(glyph: Html, name: &str) -> Html {
    line(glyph, html! { name })
}

/// The same for a term.
pub fn term_entry(glyph: Html, term: FieldTerm, name: &'static str) -> Html {
    line(glyph, explained(term, name))
}

fn line(glyph: Html, name: Html) -> Html {
    html! {
        <li>
            <svg class="glyph-box" viewBox="-9 -9 18 18" aria-hidden="true">{ glyph }</svg>
            { name }
        </li>
    }
}

/// A message that is held up.
fn held() -> Html {
    let glyph = message_glyph(MessageKind::Heartbeat, false);
    html! {
        <g class="message" transform="translate(0 -5)">
            { glyph }
            <path class="held" d={HELD} />
        </g>
    }
}

/// Many messages in one glyph.
fn crowd() -> Html {
    html! {
        <g class="crowd">
            <circle r="8.5" />
            <text y="4" text-anchor="middle">{ "40" }</text>
        </g>
    }
}

/// The numbers' prefixes.
fn numbers(words: &'static Words) -> Html {
    let words = &words.stage;
    let number = |sample: &'static str, term: FieldTerm, name: &'static str| {
        let explained = match term {
            FieldTerm::Index => explained_first(term, name),
            _ => explained(term, name),
        };
        html! { <span><code>{ sample }</code>{ " " }{ explained }</span> }
    };
    html! {
        <p class="legend-numbers">
            <span>{ words.numbers }</span>
            { number("#28", FieldTerm::Index, words.number_index) }
            { number("r14", FieldTerm::Revision, words.number_revision) }
            { number("r13.1", FieldTerm::SubRevision, words.number_sub) }
            { number("v2", FieldTerm::Version, words.number_version) }
            { number("t3", FieldTerm::Term, words.number_term) }
        </p>
    }
}

fn messages(words: &'static Words) -> Html {
    let kinds = MESSAGES
        .iter()
        .map(|(kind, term)| term_entry(message_glyph(*kind, false), *term, term.name()));
    html! {
        <section class="legend-messages">
            <h3>{ words.stage.legend_messages }</h3>
            <ul>
                { for kinds }
                { term_entry(message_glyph(MessageKind::Lease, false), FieldTerm::LeaseOverHttp,
                    words.stage.legend_lease) }
                { entry(message_glyph(MessageKind::Heartbeat, true), words.stage.legend_lost) }
                { entry(held(), words.stage.legend_held) }
                { entry(crowd(), words.stage.legend_crowd) }
            </ul>
        </section>
    }
}

fn members(words: &'static Words) -> Html {
    let (words, machine) = (&words.stage, &words.machine);
    let role = |role: Role, term, name: &'static str| {
        term_entry(role_glyph(role, Power::Up, 6.5), term, name)
    };
    let ring = |class: &'static str| {
        html! { <circle class="ring-run" data-timer={class} r="6" stroke-dasharray="14 40" /> }
    };
    html! {
        <section>
            <h3>{ words.legend_members }</h3>
            <ul>
                { role(Role::Leader, FieldTerm::Leader, words.leader) }
                { role(Role::Follower, FieldTerm::Follower, words.follower) }
                { term_entry(mark_glyph("learner", 6.5), FieldTerm::Learner, words.learner) }
                { role(Role::PreCandidate, FieldTerm::PreCandidate, words.pre_candidate) }
                { role(Role::Candidate, FieldTerm::Candidate, words.candidate) }
                { entry(role_glyph(Role::Follower, Power::Down, 6.5), words.down) }
                { entry(mark_glyph("waiting", 6.5), words.waiting) }
                { entry(mark_glyph("removed", 6.5), words.removed) }
                { entry(html! { <path class="badge-frozen" d="M-3-5v10M3-5v10" /> },
                    words.frozen) }
                { term_entry(ring("election"), FieldTerm::ElectionTimer, words.legend_timer) }
                { term_entry(ring("heartbeat"), FieldTerm::Heartbeat, words.legend_heartbeat) }
                { term_entry(html! { <path class="badge-sync"
                    d="M-5-5h10v10h-10zM-2.5-5v3.5h5v-3.5" /> }, FieldTerm::Wal, words.syncing) }
                { entry(html! { <g class="badge-sync" data-disk="full">
                    { disk_chip("full") }</g> }, machine.legend_disk) }
                { entry(html! { <g class="badge-clock">{ clock_face() }</g> },
                    machine.legend_clock) }
                { entry(html! { <g class="wall"><path d="M0-8V8" /></g> }, words.legend_cut) }
                { entry(html! { <path class="lane" data-faulty="true" d="M-8 0H8" /> },
                    words.legend_slow) }
            </ul>
        </section>
    }
}

/// What the legend shows.
#[derive(PartialEq)]
struct Legend(&'static Words);

/// The legend; its button opens it natively, Escape or a click elsewhere closes it.
pub fn legend(words: &'static Words) -> Html {
    still(Legend(words), |legend| draw(legend.0))
}

fn draw(words: &'static Words) -> Html {
    html! {
        <div id={ID} class="legend" popover="auto" role="dialog" aria-label={words.stage.legend}>
            { numbers(words) }
            <div class="legend-columns">
                { messages(words) }
                { members(words) }
                { legend_marks(words) }
            </div>
        </div>
    }
}
