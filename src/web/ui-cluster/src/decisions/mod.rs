//! Lists what a member recently decided and why, such as granting or
//! rejecting a vote. Each decision is one sentence, and the newest comes first. Repeats are counted.
//!
//! This module only renders what the simulation has recorded.

mod entry;
mod menu;

pub use entry::{
    decision_text, etcd_source_location, member_names, render_decision_row,
    render_decision_with_etcd_source,
};
pub use menu::{render_recent_member_decisions, render_sender_and_receiver_decisions};

use yew::prelude::*;

use crate::i18n::ClusterStrings as _;
use session::PaneData;
use sim::DecisionRecord;
use ui_host::{PanelProps, use_panel_updates};

/// The maximum number of rows. To see older rows, the user rewinds the
/// simulation.
const MAX_DECISIONS: usize = 40;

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

#[derive(PartialEq, Properties)]
pub struct Props {
    pub pane: PanelProps,
    pub member: usize,
}

/// The last part of a member's inspector.
#[component]
pub fn Decisions(Props { pane, member }: &Props) -> Html {
    let PanelProps { host, words, .. } = use_panel_updates(pane, PaneData::Log);
    let (cluster, strings) = (host.cluster(), words.decisions());
    let mut decisions =
        count_repeats(host.read(|session| session.decisions(Some(*member), usize::MAX)));
    decisions.truncate(MAX_DECISIONS);
    html! {
        <>
            <h3>{ strings.decisions }</h3>
            if decisions.is_empty() { <p>{ strings.none }</p> }
            <ol class="why-list" aria-label={strings.decisions}>
                { for decisions.iter().map(|(record, times)| render_decision_row(record, *times, &cluster, &host, words)) }
            </ol>
        </>
    }
}
