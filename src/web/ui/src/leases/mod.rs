//! The Leases tab: the store picture with its Internals on, a table of the leases in heap order,
//! and notes on what expired last and what expires next.

use std::rc::Rc;

use yew::prelude::*;

use super::{
    Pane,
    follow::Thing,
    revisions::data_of::data_of,
    store::{Store, workbench::Workbench},
};
use units::{Micros, Term};

pub mod left;
pub mod notes;
pub mod panel;
pub mod table;

use panel::{LeasePanel, use_panel};

/// The term of a new cluster's first leader.
const FIRST: Term = Term(2);

/// Countdowns show tenths: nothing is drawn anew in between.
fn tenths(now: Micros) -> Micros {
    Micros(now.0 / 100_000 * 100_000)
}

#[component]
pub fn Leases(pane: &Pane) -> Html {
    let cluster = pane.host.cluster();
    let mut view = pane.host.read(|session| session.leases());
    // The first leader of a new cluster took over nothing.
    view.promoted_at = view.promoted_at.filter(|_| cluster.term > FIRST);
    let notice = data_of(pane, view.member);
    let is_empty = view.leases.is_empty();
    let workbench = Workbench {
        member: view.member,
        tools: None,
        shows_internals: true,
        on_read: use_callback((), |_, ()| ()),
    };
    let member = cluster.name(view.member).to_owned();
    let host = pane.host.clone();
    let followed = pane.follow.thread.lease;
    let on_follow = pane.follow.toggle().reform(Thing::Lease);
    let panel = use_panel(&LeasePanel {
        view: Rc::new(view),
        member: member.into(),
        now: tenths(cluster.now),
        followed,
        words: pane.words,
        letter: Some(Callback::from(move |id| {
            host.read(|session| session.lease_letter(id))
        })),
        on_follow,
        run: pane.host.runner(),
    });
    html! {
        <>
            { notice }
            <div class="store-tab leases" data-empty={is_empty.to_string()}>
                <Store pane={pane.clone()} {workbench} />
                <div class="lease-details">{ panel }</div>
            </div>
        </>
    }
}
