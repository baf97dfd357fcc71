//! A prominent notice that a panel shows the data of a member that is down or behind the cluster.

use yew::prelude::*;

use session::view::{Cluster, Member, Power};
use ui_base::components::Button;
use ui_host::{PanelProps, host::Session};

/// Whether a member is behind the cluster's revision and can't catch up, because it is not running
/// or can't reach a quorum.
fn is_member_stale(pane: &PanelProps, cluster: &Cluster, member_index: usize) -> bool {
    let is_behind = |member: &Member| member.revision < cluster.revision;
    cluster.members.get(member_index).is_some_and(is_behind)
        && !pane
            .host
            .read(|session| session.can_serve_requests(member_index))
}

/// Renders a notice if the member is down or stale, with a button that switches to the most
/// up-to-date member.
pub fn render_stale_data_notice(pane: &PanelProps, member_index: usize) -> Html {
    let strings = &pane.words.write_outcome;
    let cluster = pane.host.cluster();
    let Some(member) = cluster.members.get(member_index) else {
        return Html::default();
    };
    let (member_revision, newest) = (member.revision, cluster.revision);
    let text = if member.power == Power::Down {
        (strings.down)(&member.name, member_revision, newest)
    } else if is_member_stale(pane, &cluster, member_index) {
        (strings.behind)(&member.name, member_revision, newest)
    } else {
        return Html::default();
    };
    let best_member = pane.host.read(Session::best_informed_member);
    let other = cluster
        .members
        .get(best_member)
        .filter(|_| best_member != member_index);
    let onclick = pane.follow.select_member.reform(|_: MouseEvent| None);
    html! {
        <p class="data-of" role="status" aria-live="off" data-testid="data-of">
            { text }
            if let Some(other) = other {
                <Button {onclick}>
                    { (strings.show_member)(&other.name) }
                </Button>
            }
        </p>
    }
}
