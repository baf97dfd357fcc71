//! The key figures in the status bar: leader, term, revision and quorum.

use yew::prelude::*;

use session::view::{Cluster, Health};
use ui_base::{
    drawing::{
        glossary::{FieldTerm, render_glossary_term},
        icon::{Glyph, icon},
    },
    i18n::Strings,
};
use units::Micros;

/// Renders the leader, term, revision and quorum, preceded by the time until the next lease
/// expires, if one will.
pub(crate) fn render_cluster_facts(
    cluster: &Cluster,
    health: &Health,
    now: Micros,
    strings: &'static Strings,
) -> Html {
    let strings = &strings.status;
    let leader = health.leader.and_then(|leader| cluster.members.get(leader));
    // A stale leader is not the leader of the term that is displayed next to it.
    let leader = leader.filter(|member| member.term == cluster.term);
    let leader_label = match leader {
        Some(member) => html! { <>{ icon(Glyph::Hexagon) }{ &member.name }</> },
        None => html! { strings.no_leader },
    };
    // Round down, as the lease's bar and `etcdctl lease timetolive` do.
    let seconds_left = health.expires.map(|at| at.since(now.min(at)).as_secs());
    let (term, revision) = (cluster.term.to_string(), format!("r{}", cluster.revision));
    html! {
        <dl class="health" aria-label={strings.health}>
            if let Some(seconds_left) = seconds_left {
                { render_fact(FieldTerm::Lease, strings.lease, false, html! {
                    <>{ icon(Glyph::Clock) }{ format!("{seconds_left} s") }</>
                }) }
            }
            { render_fact(FieldTerm::Leader, strings.leader, leader.is_none(), leader_label) }
            { render_fact(FieldTerm::Term, strings.term, false, html! { term }) }
            { render_fact(FieldTerm::Revision, strings.revision, false, html! { revision }) }
            { render_fact(FieldTerm::Quorum, strings.quorum, !health.quorum, render_quorum_dots(health)) }
        </dl>
    }
}

fn render_fact(term: FieldTerm, label: &'static str, alarm: bool, value: Html) -> Html {
    let id = term.name();
    html! {
        <div class="fact" data-fact={id} data-alarm={alarm.to_string()}>
            <dt>{ render_glossary_term(term, label) }</dt>
            <dd data-testid={format!("health-{id}")}>{ value }</dd>
        </div>
    }
}

/// Renders a dot for each voter, filled if the voter is reachable, followed by a count such as
/// `2/3`.
fn render_quorum_dots(health: &Health) -> Html {
    let all = health.voters.iter();
    html! {
        <>
            <span class="dots" aria-hidden="true">
                { for all.map(|(_, reached)| html! { <i data-up={reached.to_string()} /> }) }
            </span>
            <span>{ format!("{}/{}", health.reachable_voter_count(), health.voters.len()) }</span>
        </>
    }
}
