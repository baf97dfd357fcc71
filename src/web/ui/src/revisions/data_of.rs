//! Whose data a panel shows, in large letters, where that is not the cluster's newest.

use yew::prelude::*;

use crate::{Pane, host::Session};
use session::view::{Cluster, Member, Power};

/// Whether others have newer data than a member that cannot learn of it.
pub(super) fn is_stale(pane: &Pane, cluster: &Cluster, place: usize) -> bool {
    let behind = |member: &Member| member.revision < cluster.revision;
    cluster.members.get(place).is_some_and(behind)
        && !pane.host.read(|session| session.answers(place))
}

/// The notice over the data of a member; nothing where it can know the newest.
pub fn data_of(pane: &Pane, place: usize) -> Html {
    let words = &pane.words.fate;
    let cluster = pane.host.cluster();
    let Some(member) = cluster.members.get(place) else {
        return Html::default();
    };
    let (own, newest) = (member.revision, cluster.revision);
    let text = if member.power == Power::Down {
        (words.down)(&member.name, own, newest)
    } else if is_stale(pane, &cluster, place) {
        (words.behind)(&member.name, own, newest)
    } else {
        return Html::default();
    };
    let informed = pane.host.read(Session::informed);
    let other = cluster.members.get(informed).filter(|_| informed != place);
    let onclick = pane.follow.look_at.reform(|_: MouseEvent| None);
    html! {
        <p class="data-of" role="status" aria-live="off" data-testid="data-of">
            { text }
            if let Some(other) = other {
                <button type="button" class="button" {onclick}>
                    { (words.look_at)(&other.name) }
                </button>
            }
        </p>
    }
}
