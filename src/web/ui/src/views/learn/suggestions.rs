//! The playground's buttons. Each types ordinary commands, so the terminal shows how to do the
//! same.

use yew::prelude::*;

use session::view::{Cluster, Power};
use sim::MembershipState;
use ui_base::platform::route::Screen;
use ui_host::{
    PanelProps,
    host::{RequestPhase, Session},
};

/// The values that the playground's write button stores. Each click puts the next one.
const SAMPLE_VALUES: [&str; 4] = ["world", "etcd", "again", "there"];

pub(super) fn render_playground_panel(pane: &PanelProps) -> Html {
    let (strings, host) = (&pane.words.learn, pane.host.clone());
    let draft_lesson = move |_| {
        host.request_screen(Screen::Editor { from_session: true }, RequestPhase::Open);
    };
    html! {
        <section class="learn-guide" aria-label={strings.playground}>
            <h1>{ strings.playground }</h1>
            <p>{ strings.introduction }</p>
            { render_suggestions(pane) }
            <button type="button" class="learn-to-lesson" disabled={pane.host.input_count() == 0} onclick={draft_lesson}>
                { pane.words.editor.from_session }
            </button>
        </section>
    }
}

fn render_suggestions(pane: &PanelProps) -> Html {
    let (strings, cluster) = (&pane.words.learn, pane.host.cluster());
    let leader = cluster.leader.map(|leader| cluster.member_name(leader));
    // The shell's default endpoint may be down or partitioned, so use a reachable one.
    let other = pane.host.read(Session::fallback_for_new_shell);
    let endpoint = other.map_or_else(String::new, |other| {
        format!(" --endpoints={}", other.endpoint)
    });
    let value =
        SAMPLE_VALUES[(cluster.revision.saturating_sub(1) % SAMPLE_VALUES.len() as u64) as usize];
    let lease = [
        "etcdctl lease grant 10",
        "etcdctl put web/addr 10.0.0.1 --lease=$LEASE",
        "etcdctl put web/state ready --lease=$LEASE",
    ];
    let repairs = commands_to_repair_cluster(&cluster);
    let fault = |verb: &str| Vec::from_iter(leader.map(|name| format!("sim {verb} {name}")));
    let last = match repairs.is_empty() {
        true => (strings.cut, fault("isolate")),
        false => (strings.repair, repairs),
    };
    let buttons = [
        (
            strings.write,
            vec![format!("etcdctl put hello {value}{endpoint}")],
        ),
        (
            strings.grant,
            lease.map(|line| format!("{line}{endpoint}")).into(),
        ),
        (strings.kill, fault("kill")),
        last,
    ];
    let button = |(label, commands): (&'static str, Vec<String>)| {
        let (host, disabled) = (pane.host.clone(), commands.is_empty());
        let onclick = move |_| host.run_lines(commands.clone());
        html! { <li><button type="button" aria-disabled={disabled.to_string()} {onclick}>{ label }</button></li> }
    };
    html! { <ul class="learn-suggestions" aria-label={strings.suggestions}>{ for buttons.map(button) }</ul> }
}

/// Returns the commands that heal all cut links and restart or thaw every stopped member.
fn commands_to_repair_cluster(cluster: &Cluster) -> Vec<String> {
    let is_cut = cluster.links.iter().any(|link| link.cut_since.is_some());
    let members = cluster
        .members
        .iter()
        .filter(|member| member.standing == MembershipState::Member);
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
