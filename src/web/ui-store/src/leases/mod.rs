//! The *Lease heap* tab: the leader's heap, and notes on the last and the next expiry.

pub mod notes;

use yew::prelude::*;

use crate::{i18n::StoreStrings as _, store::heap::LeaseHeap};
use ui_base::drawing::pieces::render_empty_state;
use ui_host::{PanelProps, host::Session};
use units::Term;

/// Bootstrap entries use term 1, so the first election produces term 2.
const FIRST_LEADER_TERM: Term = Term(2);

#[component]
pub fn Leases(pane: &PanelProps) -> Html {
    let (host, strings, cluster) = (&pane.host, pane.words.leases(), pane.host.cluster());
    let mut view = host.read(Session::leases);
    // A new cluster's first leader inherited no leases, so its promotion isn't worth a note.
    view.promoted_at
        .take_if(|_| cluster.term <= FIRST_LEADER_TERM);
    let letter = |id| host.read(|session| session.lease_letter(id));
    let sentences = notes::describe(&view, cluster.member_name(view.member), &letter, pane.words);
    html! {
        <div class="leases">
            if view.count == 0 {
                { render_empty_state(strings.empty_state, strings.run_this, "etcdctl lease grant 60", &host.make_run_line_callback()) }
            } else {
                <LeaseHeap pane={pane.clone()} leases_min=1 />
            }
            <div class="lease-notes">for sentence in sentences { <p>{ sentence }</p> }</div>
        </div>
    }
}
