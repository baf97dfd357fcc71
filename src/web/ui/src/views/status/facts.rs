//! The key figures in the status bar: leader, term, revision and quorum.

use yew::prelude::*;

use crate::i18n::LayoutStrings as _;
use session::view::{Cluster, Health};
use ui_base::{
    drawing::{
        glossary::{FieldTerm, render_glossary_term},
        icon::{Glyph, icon},
    },
    i18n::Strings,
};
use units::Micros;

/// A figure's glossary term, its label, whether it shows a problem, and its value.
type Fact = (FieldTerm, &'static str, bool, Html);

/// Returns the leader, term, revision and quorum.
fn list_facts(cluster: &Cluster, health: &Health, strings: &'static Strings) -> [Fact; 4] {
    let strings = strings.status();
    let leader = health.leader.and_then(|leader| cluster.members.get(leader));
    // A stale leader is not the leader of the term that is displayed next to it.
    let leader = leader.filter(|member| member.term == cluster.term);
    let leader_label = match leader {
        Some(member) => html! { <>{ icon(Glyph::Hexagon) }{ &member.name }</> },
        None => html! { strings.no_leader },
    };
    [
        (
            FieldTerm::Leader,
            strings.leader,
            leader.is_none(),
            leader_label,
        ),
        (
            FieldTerm::Term,
            strings.term,
            false,
            html! { cluster.term.to_string() },
        ),
        (
            FieldTerm::Revision,
            strings.revision,
            false,
            html! { format!("r{}", cluster.revision) },
        ),
        (
            FieldTerm::Quorum,
            strings.quorum,
            !health.quorum,
            render_quorum_dots(health),
        ),
    ]
}

/// Renders the figures, preceded by the time until the next lease expires, if one will.
pub(super) fn render_cluster_facts(
    cluster: &Cluster,
    health: &Health,
    now: Micros,
    strings: &'static Strings,
) -> Html {
    let lease = health.expires.map(|at| {
        // Round down, as the lease's bar and `etcdctl lease timetolive` do.
        let seconds_left = at.since(now.min(at)).as_secs();
        let value = html! { <>{ icon(Glyph::Clock) }{ format!("{seconds_left} s") }</> };
        (FieldTerm::Lease, strings.status().lease, false, value)
    });
    let explained =
        |fact @ (term, label, ..): Fact| render_fact(render_glossary_term(term, label), fact);
    html! {
        <dl class="health" aria-label={strings.status().health}>
            { lease.map(explained) }{ for list_facts(cluster, health, strings).map(explained) }
        </dl>
    }
}

/// Renders the figures for screen readers and scripts, on a screen whose pictures show them.
pub(crate) fn render_unseen_facts(
    cluster: &Cluster,
    health: &Health,
    strings: &'static Strings,
) -> Html {
    html! {
        <dl class="unseen" aria-label={strings.status().health}>
            { for list_facts(cluster, health, strings).map(|fact @ (_, label, ..)| render_fact(html! { label }, fact)) }
        </dl>
    }
}

fn render_fact(label: Html, (term, _, is_alarm, value): Fact) -> Html {
    let id = term.name();
    html! {
        <div class="fact" data-fact={id} data-alarm={is_alarm.to_string()}>
            <dt>{ label }</dt>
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
