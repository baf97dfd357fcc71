//! The footer of the playground's cluster picture: *Messages*, the status line and the fault buttons.

use yew::prelude::*;

use crate::{i18n::ClusterStrings as _, protocol::legend};
use session::view::{Cluster, Power};
use sim::MembershipState;
use ui_base::{
    command::LayoutCommand,
    components::{Button, Size, Target, Variant},
    platform::browser,
};
use ui_host::{PanelProps, faults::can_heal};

/// The width below which the status line has a row of its own.
const ONE_ROW_WIDTH: f64 = 600.0;

pub(super) fn render_footer(
    pane: &PanelProps,
    shows_protocol: bool,
    width: f64,
    status: Html,
) -> Html {
    let (host, words) = (&pane.host, pane.words);
    html! {
        <div class="cluster-foot" data-rows={if width < ONE_ROW_WIDTH { "2" } else { "1" }}>
            <Button size={Size::Small} act="messages" is_pressed={shows_protocol} title={words.app.messages_help}
                onclick={host.on_click(LayoutCommand::ShowMessages(!shows_protocol))}>{ words.app.messages }</Button>
            if shows_protocol {
                <Button size={Size::Small} variant={Variant::Quiet} target={Target::Dialog(legend::ID)}>{ words.stage().legend }</Button>
                { legend::render_legend(words) }
            }
            { status }
            <span class="cluster-foot__faults">{ render_fault_buttons(pane, &host.cluster()) }</span>
        </div>
    }
}

/// The row is aligned to its end, so *Kill* stays in place when *Repair* appears before it.
fn render_fault_buttons(pane: &PanelProps, cluster: &Cluster) -> Html {
    let (words, repairs) = (pane.words.picture(), commands_to_repair(cluster));
    let (needs_repair, has_leader) = (!repairs.is_empty(), cluster.leader.is_some());
    let host = pane.host.clone();
    let repair = move |_| {
        // The button is about to disappear, and would drop the keyboard focus.
        if browser::element_exists("[data-act=repair]:focus-visible") {
            browser::reveal_when_rendered("[data-act=kill-leader]".to_owned());
        }
        host.run_lines(repairs.clone());
    };
    let host = pane.host.clone();
    let kill = move |_| {
        let cluster = host.cluster();
        if let Some(leader) = cluster.leader {
            host.run_lines(vec![format!("sim kill {}", cluster.member_name(leader))]);
        }
    };
    html! {
        <>
            if needs_repair { <Button size={Size::Small} act="repair" onclick={repair}>{ words.repair }</Button> }
            <Button size={Size::Small} act="kill-leader" is_unavailable={!has_leader}
                title={(!has_leader).then_some(words.needs_leader)} onclick={kill}>{ words.kill_leader }</Button>
        </>
    }
}

/// Returns the commands that heal every fault and restart or thaw every stopped member.
fn commands_to_repair(cluster: &Cluster) -> Vec<String> {
    let members = cluster
        .members
        .iter()
        .filter(|member| member.standing == MembershipState::Member);
    let starts = members.filter_map(|member| match member.power {
        Power::Up => None,
        Power::Down => Some(format!("sim restart {}", member.name)),
        Power::Frozen => Some(format!("sim thaw {}", member.name)),
    });
    can_heal(cluster)
        .then(|| "sim heal".to_owned())
        .into_iter()
        .chain(starts)
        .collect()
}
