//! The leader, term, revision and quorum, for screen readers and scripts. The pictures show the same.

use yew::prelude::*;

use crate::i18n::LayoutStrings as _;
use ui_base::i18n::Strings;
use ui_host::host::{Host, Session, StableHost, use_host_value};

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub host: StableHost,
    pub words: &'static Strings,
}

/// Returns the leader's name, if there is one, and the other three values.
fn read_facts(host: &Host) -> (Option<String>, [String; 3]) {
    let (cluster, health) = (host.cluster(), host.read(Session::health));
    let leader = health.leader.and_then(|leader| cluster.members.get(leader));
    // A stale leader is not the leader of the term that is listed next to it.
    let leader = leader.filter(|member| member.term == cluster.term);
    let quorum = format!("{}/{}", health.reachable_voter_count(), health.voters.len());
    (
        leader.map(|member| member.name.clone()),
        [
            cluster.term.to_string(),
            format!("r{}", cluster.revision),
            quorum,
        ],
    )
}

#[component]
pub(crate) fn Facts(props: &Props) -> Html {
    let (strings, (leader, [term, revision, quorum])) = (
        props.words.status(),
        use_host_value(&props.host.0, read_facts),
    );
    let facts = [
        (
            "leader",
            strings.leader,
            leader.unwrap_or_else(|| strings.no_leader.to_owned()),
        ),
        ("term", strings.term, term),
        ("revision", strings.revision, revision),
        ("quorum", strings.quorum, quorum),
    ];
    let render = |(id, label, value)| html! { <><dt>{ label }</dt><dd data-testid={format!("health-{id}")}>{ value }</dd></> };
    html! { <dl aria-label={strings.health}>{ for facts.map(render) }</dl> }
}
