//! The playground's buttons. Each types ordinary commands, so the terminal shows how to do the same.

use yew::prelude::*;

use crate::{Pane, host::Session};
use session::view::{Cluster, Power};
use sim::Standing;

/// The values that successive presses write.
const VALUES: [&str; 4] = ["world", "etcd", "again", "there"];

pub(super) fn panel(pane: &Pane) -> Html {
    let words = &pane.words.learn;
    html! {
        <section class="learn-guide" aria-label={words.playground}>
            <h1>{ words.playground }</h1>
            <p>{ words.introduction }</p>
            { suggestions(pane) }
        </section>
    }
}

fn suggestions(pane: &Pane) -> Html {
    let (words, cluster) = (&pane.words.learn, pane.host.cluster());
    let leader = cluster.leader.map(|leader| cluster.name(leader));
    // The shell's own member may be down or cut off.
    let other = pane.host.read(Session::elsewhere);
    let endpoint = other.map_or_else(String::new, |other| {
        format!(" --endpoints={}", other.endpoint)
    });
    let value = VALUES[(cluster.revision.saturating_sub(1) % VALUES.len() as u64) as usize];
    let lease = [
        "etcdctl lease grant 10",
        "etcdctl put web/addr 10.0.0.1 --lease=$LEASE",
        "etcdctl put web/state ready --lease=$LEASE",
    ];
    let repairs = repairs(&cluster);
    let fault = |verb: &str| Vec::from_iter(leader.map(|name| format!("sim {verb} {name}")));
    let last = match repairs.is_empty() {
        true => (words.cut, fault("isolate")),
        false => (words.repair, repairs),
    };
    let all = [
        (
            words.write,
            vec![format!("etcdctl put hello {value}{endpoint}")],
        ),
        (
            words.grant,
            lease.map(|line| format!("{line}{endpoint}")).into(),
        ),
        (words.kill, fault("kill")),
        last,
    ];
    let button = |(label, lines): (&'static str, Vec<String>)| {
        let (host, disabled) = (pane.host.clone(), lines.is_empty());
        let onclick = move |_| host.run_lines(lines.clone());
        html! { <li><button type="button" aria-disabled={disabled.to_string()} {onclick}>{ label }</button></li> }
    };
    html! { <ul class="learn-suggestions" aria-label={words.suggestions}>{ for all.map(button) }</ul> }
}

/// The commands that bring every member back.
fn repairs(cluster: &Cluster) -> Vec<String> {
    let is_cut = cluster.links.iter().any(|link| link.cut_since.is_some());
    let members = cluster
        .members
        .iter()
        .filter(|member| member.standing == Standing::Member);
    let starts = members.filter_map(|member| match member.power {
        Power::Up => None,
        Power::Down => Some(format!("sim restart {}", member.name)),
        Power::Frozen => Some(format!("sim thaw {}", member.name)),
    });
    is_cut
        .then(|| "sim heal".to_owned())
        .into_iter()
        .chain(starts)
        .collect()
}
