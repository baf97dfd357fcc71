//! The Leases tab: the store diagram and the lease heap, a table of the leases in expiry heap
//! order, and notes on the last and the next expiry.

use std::rc::Rc;

use yew::prelude::*;

use crate::{
    revisions::stale_notice::render_stale_data_notice,
    store::{Store, heap::LeaseHeap, inspector::Inspector, tab::TabOptions},
};
use ui_host::{PanelProps, follow::Subject};
use units::{Micros, Term};

pub mod notes;
pub mod panel;
pub mod table;

use panel::{LeasePanel, use_lease_panel};

/// Bootstrap entries use term 1, so the first election produces term 2.
const FIRST_LEADER_TERM: Term = Term(2);

/// Rounds a time down to a tenth of a second. Countdowns show only tenths, so finer changes need no
/// redraw.
fn truncate_to_tenths(now: Micros) -> Micros {
    Micros(now.0 / 100_000 * 100_000)
}

#[component]
pub fn Leases(pane: &PanelProps) -> Html {
    let cluster = pane.host.cluster();
    let mut view = pane.host.read(|session| session.leases());
    // A new cluster's first leader inherited no leases, so its promotion isn't worth a note.
    view.promoted_at = view
        .promoted_at
        .filter(|_| cluster.term > FIRST_LEADER_TERM);
    let notice = render_stale_data_notice(pane, view.member);
    let (is_empty, inspected) = (view.leases.is_empty(), view.member);
    let tab = TabOptions {
        member: view.member,
        tools: None,
        on_read: use_callback((), |_, ()| ()),
    };
    let member = cluster.member_name(view.member).to_owned();
    let host = pane.host.clone();
    let followed = pane.follow.trace.lease;
    let on_follow = pane.follow.toggle_callback().reform(Subject::Lease);
    let panel = use_lease_panel(&LeasePanel {
        view: Rc::new(view),
        member: member.into(),
        now: truncate_to_tenths(cluster.now),
        followed,
        words: pane.words,
        lease_letter: Some(Callback::from(move |id| {
            host.read(|session| session.lease_letter(id))
        })),
        on_follow,
        on_run_command: pane.host.make_run_line_callback(),
    });
    html! {
        <>
            { notice }
            <div class="store-tab leases" data-empty={is_empty.to_string()}>
                <Store pane={pane.clone()} {tab} />
                <div class="lease-details">
                    <LeaseHeap pane={pane.clone()} leases_min=1 />
                    { panel }
                    if let Some(subject) = pane.follow.subject.clone() {
                        <Inspector pane={pane.clone()} {subject} member={inspected} on_select={&pane.follow.select} has_actions=true />
                    }
                </div>
            </div>
        </>
    }
}
