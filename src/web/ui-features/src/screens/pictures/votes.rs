//! The election diagram: the latest vote requests and their responses, oldest first.

use raft::{Decision, VoteRefusal};
use yew::prelude::*;

use crate::i18n::FeatureStrings as _;
use lesson::Picture;
use ui_cluster::decisions::member_names;
use ui_host::PanelProps;
use units::Micros;
use units::NodeId;

/// The number of the members' most recent logged actions that are searched for campaigns, votes and
/// election wins.
const MAX_DECISIONS_SEARCHED: usize = 400;
/// The time by which a new cluster has elected its first leader. That election happens before the
/// user sees the cluster, so it is left out.
const STARTUP_DURATION: Micros = Micros::from_secs(1);
const MAX_ROWS: usize = 9;

pub(super) fn render_votes_picture(pane: &PanelProps) -> Html {
    let (cluster, strings) = (pane.host.cluster(), pane.words.pictures());
    let names = member_names(&cluster);
    let name = |id: NodeId| names.name(id).to_string();
    let decisions = pane
        .host
        .read(|session| session.decisions(None, MAX_DECISIONS_SEARCHED));
    let rows = decisions
        .iter()
        .filter(|record| record.at >= STARTUP_DURATION)
        .filter_map(|record| {
            let sim::Decision::Raft(decision) = record.decision else {
                return None;
            };
            let member = cluster.member_name(record.member);
            Some(match decision {
                Decision::Campaigns { term, pre, .. } => {
                    ("asks", (strings.asks_for_votes)(member, term.0, pre))
                }
                Decision::VoteGranted { to, .. } => ("yes", (strings.grants)(member, &name(to))),
                Decision::VoteRefused { to, why, .. } => {
                    let reason = match why {
                        VoteRefusal::StaleLog { .. } => 0,
                        VoteRefusal::AlreadyVoted { .. } => 1,
                        VoteRefusal::LeaderAlive { .. } => 2,
                        VoteRefusal::OldTerm { .. } => 3,
                    };
                    (
                        "no",
                        (strings.refuses)(member, &name(to), strings.refusal_reasons[reason]),
                    )
                }
                Decision::Elected {
                    term,
                    votes,
                    voters,
                } => ("wins", (strings.wins)(member, term.0, votes, voters)),
                _ => return None,
            })
        });
    let mut rows: Vec<_> = rows.collect();
    rows.dedup();
    if rows.is_empty() {
        return html! { <p class="picture-empty">{ strings.no_votes }</p> };
    }
    let rows = rows.into_iter().take(MAX_ROWS).rev();
    html! {
        <div class="votes-picture" tabindex="0" role="group" aria-label={(strings.title)(Picture::Votes)}>
            <ol>{ for rows.map(|(kind, text)| html! { <li data-kind={kind}>{ text }</li> }) }</ol>
        </div>
    }
}
