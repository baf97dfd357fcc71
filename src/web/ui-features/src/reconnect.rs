//! Offers another endpoint when a shell's member is down.

use yew::prelude::*;

use crate::i18n::FeatureStrings as _;
use session::{Input, Session, view::Power};
use ui_base::{
    components::{Button, Size},
    i18n::Strings,
};
use ui_host::{active_shell::active_shell_name, host::Host};

/// If the next command would go to a member that is down, returns its name and a button that moves its
/// shells to the leader.
pub fn render_reconnect_button(host: &Host, words: &Strings) -> Option<(String, Html)> {
    let (host, cluster, mut shells) = (host.clone(), host.cluster(), host.read(Session::shells));
    let leader = cluster
        .members
        .get(cluster.leader?)
        .filter(|_| !host.read(Session::is_in_past))?;
    // A running job keeps its own endpoints, so another one would not help it.
    let jobs = host.read(Session::jobs);
    shells.retain(|shell| {
        !jobs
            .iter()
            .any(|job| job.shell == shell.name && !job.is_background)
    });
    let active = active_shell_name(&host);
    let can_type_in_active = shells.iter().any(|shell| shell.name == active);
    let down = cluster.members.iter().find(|member| {
        member.power == Power::Down
            && shells.iter().any(|shell| {
                shell.endpoint == member.client && (shell.name == active || !can_type_in_active)
            })
    })?;
    shells.retain(|shell| shell.endpoint == down.client);
    let endpoint = leader.client.clone();
    let onclick = move |_| {
        for shell in &shells {
            host.apply(Input::Endpoint {
                shell: shell.name.clone(),
                endpoint: endpoint.clone(),
            });
        }
    };
    Some((
        down.name.clone(),
        html! { <Button size={Size::Small} {onclick}>{ (words.learn().use_member)(&leader.name) }</Button> },
    ))
}
