//! Draws the top of the leader's lease heap as a pile of draining bars, each resting on its two
//! children. It has no circles and no links, so that it does not look like a cluster.

use std::{cell::RefCell, rc::Rc};

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::{
    i18n::StoreStrings as _,
    store::{
        lease_bars::{render_renewal_mark, renewal_name},
        motion::{is_expiring, select_all},
    },
};
use playground_logic::Subject;
use session::{PaneData, Session, model::LeaseModel};
use ui_base::{
    drawing::geometry::Point,
    i18n::Strings,
    labels::format_duration,
    platform::browser::{set_attribute_if_changed, set_node_text},
};
use ui_host::{
    PanelProps,
    host::{StableHost, motion::use_animation},
    use_panel_updates,
};
use units::{Arrange, LeaseId, Micros};

/// The number of heap entries that are drawn, which is three full levels.
const BRICKS_MAX: usize = 7;
/// A bar drains in this many steps.
const FILL_STEPS: u64 = 200;

/// Returns the depth of a heap index. The root is at level 0.
const fn heap_level(index: usize) -> u32 {
    (index + 1).ilog2()
}

/// One entry of the heap.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Brick {
    pub id: LeaseId,
    pub letter: String,
    /// `None` if the lease has ended. etcd drops its entry only when that is due at the top.
    pub lease: Option<LeaseModel>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pile {
    /// The first entries of the heap, in array order.
    pub bricks: Vec<Brick>,
    /// The number of further entries.
    pub hidden: usize,
    /// The name of the member that has the heap. `None` while there is no leader.
    pub leader: Option<String>,
}

impl Pile {
    /// Returns `None` if there are fewer than two leases, because then there is no order to show.
    pub fn of(session: &Session) -> Option<Self> {
        (session.lease_count() > 1).then(|| Self::read(session))
    }

    fn read(session: &Session) -> Self {
        let leases = session.leases();
        let heap = leases.heap.iter().filter(|_| leases.primary);
        let ids: Vec<LeaseId> = heap.take(BRICKS_MAX).map(|node| node.lease).collect();
        let models = session.lease_models_of(&ids);
        let brick = |id: &LeaseId| Brick {
            id: *id,
            letter: session.lease_letter(*id),
            lease: models.iter().find(|lease| lease.id == *id).cloned(),
        };
        let leader = session
            .world()
            .node(leases.member)
            .filter(|_| leases.primary);
        Self {
            bricks: ids.iter().map(brick).collect(),
            hidden: leases
                .heap
                .len()
                .max(leases.count)
                .saturating_sub(BRICKS_MAX),
            leader: leader.map(|node| node.member().name.clone()),
        }
    }
}

#[derive(Clone, PartialEq, Properties)]
pub struct LeaseHeapProps {
    pub pane: PanelProps,
    /// The number of leases from which the heap is shown.
    #[prop_or(2)]
    pub leases_min: usize,
}

/// The lease heap's panel.
#[component]
pub fn LeaseHeap(props: &LeaseHeapProps) -> Html {
    // A keep-alive can stall without any change to the leases.
    let pane = use_panel_updates(&props.pane, PaneData::Whole);
    let (host, strings) = (&pane.host, pane.words.store());
    let stamp = host.read(|session| {
        (session.lease_count() >= props.leases_min)
            .then(|| session.store_view_fingerprint(session.best_informed_member()))
    });
    let pile = use_memo((host.session_id(), stamp), |_| {
        stamp.map(|_| Rc::new(host.read(Pile::read)))
    });
    let Some(pile) = (*pile).clone() else {
        return Html::default();
    };
    let selected = match pane.follow.subject {
        Some(Subject::Lease(id)) => Some(id),
        _ => None,
    };
    let paused_at = (!host.animation_frame().playing).then(|| host.now());
    html! {
        <section class="panel lease-heap" aria-label={strings.lease_heap} data-testid="lease-heap">
            <div class="panel__head"><b>{ strings.lease_heap }</b>{ pile.leader.as_deref().map(strings.heap_owner) }</div>
            <LeasePile host={StableHost(host.clone())} words={pane.words} {pile} {selected} {paused_at} on_select={&pane.follow.select} />
        </section>
    }
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct LeasePileProps {
    pub(crate) host: StableHost,
    pub(crate) words: &'static Strings,
    pub(crate) pile: Rc<Pile>,
    pub(crate) selected: Option<LeaseId>,
    /// The current time if the clock is paused, when there are no animation frames.
    pub(crate) paused_at: Option<Micros>,
    pub(crate) on_select: Callback<Option<Subject>>,
}

/// Keeps the seconds and the fill of each brick current. `leases` are in the order of their elements.
#[hook]
fn use_countdowns(props: &LeasePileProps, root: &NodeRef, leases: Vec<LeaseModel>) {
    let (root, units) = (root.clone(), props.words.store().units);
    let drawn = RefCell::new(Vec::new());
    use_animation(&props.host.0, move |frame| {
        let state = |lease: &LeaseModel| {
            let left = lease.expires.map_or(lease.ttl, |at| at.since(frame.now));
            let fill = (left.0 / (lease.ttl.0 / FILL_STEPS).max(1)).min(FILL_STEPS);
            (left.as_secs(), fill, is_expiring(lease, left))
        };
        let states: Vec<_> = leases.iter().map(state).collect();
        let Some(root) = root.cast::<Element>().filter(|_| *drawn.borrow() != states) else {
            return;
        };
        let [bricks, times] = ["button", "time"].map(|selector| select_all(&root, selector));
        for ((brick, time), (seconds, fill, is_expiring)) in bricks.iter().zip(&times).zip(&states)
        {
            set_node_text(time, &format_duration(Micros::from_secs(*seconds), units));
            set_attribute_if_changed(brick, "data-expiring", &is_expiring.to_string());
            let share = format!("{}%", *fill as f64 * 100.0 / FILL_STEPS as f64);
            drop(
                brick
                    .unchecked_ref::<HtmlElement>()
                    .style()
                    .set_property("--left", &share),
            );
        }
        drawn.replace(states);
    });
}

#[component]
pub(crate) fn LeasePile(props: &LeasePileProps) -> Html {
    let (pile, strings, root) = (&props.pile, props.words.store(), use_node_ref());
    // An element that kept its place in the document can slide to its new slot.
    let mut order: Vec<(LeaseId, usize)> =
        pile.bricks.iter().map(|brick| brick.id).zip(0..).collect();
    order.arrange();
    let live = order
        .iter()
        .filter_map(|(_, slot)| pile.bricks[*slot].lease.clone());
    use_countdowns(props, &root, live.collect());

    let render_brick = |&(id, slot): &(LeaseId, usize)| {
        let (brick, level) = (&pile.bricks[slot], heap_level(slot));
        let name = if level < 2 {
            (strings.labels.lease)(&brick.letter)
        } else {
            brick.letter.clone()
        };
        let content = match &brick.lease {
            Some(lease) => {
                let mark = render_renewal_mark(lease, Point::new(8.0, 8.0), strings);
                let onclick = props.on_select.reform(move |_| Some(Subject::Lease(id)));
                html! {
                    <button type="button" data-renewal={renewal_name(lease.renewal)} aria-current={(props.selected == Some(id)).then_some("true")} {onclick}>
                        { mark.map(|mark| html! { <svg viewBox="0 0 16 16">{ mark }</svg> }) }
                        <b>{ name }</b>{ " " }<time></time>
                        if slot == 0 { { " " }<small>{ strings.earliest_deadline }</small> }
                    </button>
                }
            }
            None => {
                html! { <span title={strings.ended_entry_help}>{ name }{ " " }{ strings.ended_entry }</span> }
            }
        };
        html! { <li key={id.0} data-slot={slot.to_string()} data-level={level.to_string()}>{ content }</li> }
    };
    let levels = heap_level(pile.bricks.len().saturating_sub(1)) + 1;
    html! {
        <div class="pile" ref={root}>
            if pile.leader.is_none() {
                <p>{ strings.heap_needs_leader }</p>
            } else {
                <ul data-levels={levels.to_string()}>{ for order.iter().map(render_brick) }</ul>
                <p>{ strings.heap_rule }if pile.hidden > 0 { { " " }{ (strings.deeper)(pile.hidden) } }</p>
            }
        </div>
    }
}
