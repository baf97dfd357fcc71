//! The playground's buttons: a fault or its repair, and the Go editor.

use yew::prelude::*;

use super::go_editor;
use session::view::{Cluster, Power};
use sim::MembershipState;
use ui_base::components::{Button, Size};
use ui_features::i18n::FeatureStrings as _;
use ui_host::PanelProps;

/// Renders the buttons. One that has nothing to run passes the reason to `on_notice`.
pub(super) fn render_suggestions(pane: &PanelProps, on_notice: &Callback<&'static str>) -> Html {
    let (strings, cluster) = (pane.words.learn(), pane.host.cluster());
    let kill = cluster
        .leader
        .map(|leader| vec![format!("sim kill {}", cluster.member_name(leader))]);
    let repairs =
        Some(commands_to_repair_cluster(&cluster)).filter(|commands| !commands.is_empty());
    let button = |label: &'static str, commands: Option<Vec<String>>| {
        let (host, on_notice) = (pane.host.clone(), on_notice.clone());
        let is_unavailable = commands.is_none();
        let onclick = move |_| match commands.clone() {
            Some(commands) => host.run_lines(commands),
            None => on_notice.emit(strings.needs_leader),
        };
        html! { <Button size={Size::Small} {is_unavailable} {onclick}>{ label }</Button> }
    };
    let (host, is_open) = (pane.host.clone(), go_editor::is_open(&pane.host));
    html! {
        <>
            { button(strings.kill, kill) }
            { repairs.map(|commands| button(strings.repair, Some(commands))) }
            <Button size={Size::Small} act="go-editor" is_expanded={is_open} onclick={move |_| go_editor::set_open(&host, !is_open)}>{ strings.run_go }</Button>
        </>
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
