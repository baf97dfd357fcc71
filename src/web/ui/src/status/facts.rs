//! Leader, term, revision and quorum as figures.

use yew::prelude::*;

use crate::{
    i18n::Words,
    icon::{Glyph, icon},
    terms::{FieldTerm, explained},
};
use session::view::{Cluster, Health};
use units::Micros;

/// The list of facts.
pub(super) fn facts(
    cluster: &Cluster,
    health: &Health,
    now: Micros,
    words: &'static Words,
) -> Html {
    let words = &words.status;
    let leader = health.leader.and_then(|leader| cluster.members.get(leader));
    // One that others have left leads no more in the term that stands beside it.
    let leader = leader.filter(|member| member.term == cluster.term);
    let leads = match leader {
        Some(member) => html! { <>{ icon(Glyph::Hexagon) }{ &member.name }</> },
        None => html! { words.none },
    };
    // Begun seconds count, as on a kitchen clock.
    let left = health
        .expires
        .map(|at| at.since(now.min(at)).0.div_ceil(1_000_000));
    let (term, revision) = (cluster.term.to_string(), format!("r{}", cluster.revision));
    html! {
        <dl class="health" aria-label={words.health}>
            if let Some(left) = left {
                { fact(FieldTerm::Lease, words.lease, false, html! {
                    <>{ icon(Glyph::Clock) }{ format!("{left} s") }</>
                }) }
            }
            { fact(FieldTerm::Leader, words.leader, leader.is_none(), leads) }
            { fact(FieldTerm::Term, words.term, false, html! { term }) }
            { fact(FieldTerm::Revision, words.revision, false, html! { revision }) }
            { fact(FieldTerm::Quorum, words.quorum, !health.quorum, dots(health)) }
        </dl>
    }
}

fn fact(term: FieldTerm, label: &'static str, alarm: bool, value: Html) -> Html {
    let id = term.name();
    html! {
        <div class="fact" data-fact={id} data-alarm={alarm.to_string()}>
            <dt>{ explained(term, label) }</dt>
            <dd data-testid={format!("health-{id}")}>{ value }</dd>
        </div>
    }
}

/// A dot per voter, filled while it is reached, and the fraction.
fn dots(health: &Health) -> Html {
    let all = health.voters.iter();
    html! {
        <>
            <span class="dots" aria-hidden="true">
                { for all.map(|(_, reached)| html! { <i data-up={reached.to_string()} /> }) }
            </span>
            <span>{ format!("{}/{}", health.reached(), health.voters.len()) }</span>
        </>
    }
}
