//! The playground's buttons. Each types ordinary commands, so the terminal shows how to do the
//! same.

use yew::prelude::*;

use super::go_editor;
use session::view::{Cluster, Power, ShellState};
use sim::MembershipState;
use ui_base::components::Button;
use ui_host::{PanelProps, host::Session};

/// The values that the playground's write button stores. Each click puts the next one.
const SAMPLE_VALUES: [&str; 4] = ["world", "etcd", "again", "there"];

/// Renders the buttons. One that has nothing to run passes the reason to `on_notice`.
pub(super) fn render_suggestions(pane: &PanelProps, on_notice: &Callback<&'static str>) -> Html {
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
    let fault = |verb: &str| {
        leader
            .map(|name| vec![format!("sim {verb} {name}")])
            .ok_or(strings.needs_leader)
    };
    let last = match repairs.is_empty() {
        true => (strings.cut, fault("isolate")),
        false => (strings.repair, Ok(repairs)),
    };
    let mut shells = pane.host.read(Session::shells).into_iter();
    let is_watching = shells
        .any(|shell| shell.state == ShellState::Holding && shell.title.ends_with("watch hello"));
    let watch = match is_watching {
        true => Err(strings.already_watching),
        false => Ok(vec![format!("etcdctl{endpoint} watch hello")]),
    };
    let buttons = [
        (
            strings.write,
            Ok(vec![format!("etcdctl put hello {value}{endpoint}")]),
        ),
        (strings.watch, watch),
        (
            strings.grant,
            Ok(lease.map(|line| format!("{line}{endpoint}")).into()),
        ),
        (strings.kill, fault("kill")),
        last,
    ];
    let button = |(label, commands): (&'static str, Result<Vec<String>, &'static str>)| {
        let (host, on_notice) = (pane.host.clone(), on_notice.clone());
        let disabled = commands.is_err();
        let onclick = move |_| match commands.clone() {
            Ok(commands) => host.run_lines(commands),
            Err(reason) => on_notice.emit(reason),
        };
        html! { <li><Button is_unavailable={disabled} {onclick}>{ label }</Button></li> }
    };
    let (host, is_open) = (pane.host.clone(), go_editor::is_open(&pane.host));
    html! {
        <ul class="learn-suggestions" aria-label={strings.suggestions}>
            { for buttons.map(button) }
            <li>
                <button type="button" class="button learn-go" aria-expanded={is_open.to_string()}
                    onclick={move |_| go_editor::set_open(&host, !is_open)}>{ strings.run_go }</button>
            </li>
        </ul>
    }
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
