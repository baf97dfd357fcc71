//! The Decisions tab, which lists what each member recently decided and why, such as granting or
//! rejecting a vote. Each decision is one sentence, and the newest comes first. Repeats are counted.
//!
//! The tab only renders what the simulation has recorded.

mod entry;
mod menu;

pub use entry::{
    decision_text, etcd_source_location, member_names, render_decision_row,
    render_decision_with_etcd_source,
};
pub use menu::{render_recent_member_decisions, render_sender_and_receiver_decisions};

use yew::prelude::*;

use crate::i18n::ClusterStrings as _;
use sim::DecisionRecord;
use ui_base::{command::LayoutCommand, drawing::pieces::IncrementalChildren};
use ui_host::PanelProps;

/// The maximum number of rows in the Decisions tab. To see older rows, the user rewinds the
/// simulation.
const MAX_DECISIONS: usize = 200;

/// The number of rows rendered in one chunk.
const ROWS_PER_CHUNK: usize = 40;

/// Pairs each decision with the number of times that it was made. A member's repeats join its newest
/// record if only routine decisions lie between them.
pub fn count_repeats(newest_first: Vec<DecisionRecord>) -> Vec<(DecisionRecord, usize)> {
    let mut counted: Vec<(DecisionRecord, usize)> = Vec::new();
    for record in newest_first {
        let is_same = |other: &DecisionRecord| {
            (other.member, other.decision) == (record.member, record.decision)
        };
        let nearest = counted
            .iter_mut()
            .rfind(|(other, _)| is_same(other) || !other.decision.is_frequent_in_healthy_cluster());
        match nearest.filter(|(other, _)| is_same(other)) {
            Some((_, times)) => *times += 1,
            None => counted.push((record, 1)),
        }
    }
    counted
}

/// The Decisions tab of the inspector.
#[component]
pub fn Decisions(pane: &PanelProps) -> Html {
    let member_filter =
        ui_host::host::use_host_value(&pane.host, |host| host.ui().layout().decisions_member);
    let strings = pane.words;
    let view = pane.host.cluster();
    let decisions = pane
        .host
        .read(|session| session.decisions(member_filter, usize::MAX));
    let mut decisions = count_repeats(decisions);
    decisions.truncate(MAX_DECISIONS);
    let filter_button = |member: Option<usize>, name: &str| {
        let chosen = member_filter == member;
        let onclick = pane.host.on_click(LayoutCommand::ShowDecisions(member));
        let mark = member.map_or_else(|| "all".to_owned(), |member| member.to_string());
        html! {
            <button type="button" class="button button--quiet" data-whose={mark}
                aria-pressed={chosen.to_string()} {onclick}>{ name.to_owned() }</button>
        }
    };
    let members = view.members.iter().enumerate();
    html! {
        <div class="why">
            <div class="why-whose" role="group" aria-label={strings.decisions().member_filter}>
                { filter_button(None, strings.decisions().all_members) }
                { for members.map(|(index, member)| filter_button(Some(index), &member.name)) }
            </div>
            if decisions.is_empty() {
                <p class="text-caption">{ strings.decisions().none }</p>
            }
            <ol class="why-list" aria-label={strings.decisions().decisions}>
                <IncrementalChildren key={member_filter.map_or(0, |member_filter| member_filter + 1)} each={ROWS_PER_CHUNK}>
                    { for decisions.iter().map(|(record, times)| render_decision_row(record, *times, &view, &pane.host, strings)) }
                </IncrementalChildren>
            </ol>
        </div>
    }
}
