//! Tracks two versions of the cluster view: the one that the cluster diagram last rendered, and the
//! latest one. The diagram re-renders only for changes that the per-frame animation does not cover.

use std::{cell::RefCell, rc::Rc};

use yew::prelude::*;

use super::ring::elapsed_ticks_without_flicker;
use raft::Role;
use session::{
    PaneData,
    view::{Cluster, Member},
};
use ui_host::host::Host;
use units::Micros;

/// A shared handle to the latest cluster view, which the animation reads on every frame.
pub type LatestCluster = Rc<RefCell<Rc<Cluster>>>;

/// The cluster view that the cluster diagram renders. Two values are equal if they differ only in
/// ways that need no re-render.
#[derive(Clone, Debug)]
pub struct RenderedView {
    pub view: Rc<Cluster>,
    /// Whether the simulation runs too fast for timers to be readable.
    pub is_fast: bool,
    /// Whether the app's first render is done, so that secondary UI such as the legend can be
    /// rendered.
    is_app_ready: bool,
}

impl PartialEq for RenderedView {
    fn eq(&self, other: &Self) -> bool {
        let summary = |rendered: &Self| {
            let Cluster {
                term,
                revision,
                voters,
                ..
            } = *rendered.view;
            (
                term,
                revision,
                voters,
                rendered.is_fast,
                rendered.is_app_ready,
            )
        };
        let (left, right) = (&*self.view, &*other.view);
        let timer = |cluster: &Cluster, member: &Member| {
            ms_until_heartbeat(member, cluster.now, self.is_fast)
        };
        summary(self) == summary(other)
            && left.messages == right.messages
            && left.links == right.links
            && left.clients == right.clients
            && left.members.len() == right.members.len()
            && left.members.iter().zip(&right.members).all(|(a, b)| {
                timer(left, a) == timer(right, b)
                    && without_animated_fields(a, self.is_fast)
                        == without_animated_fields(b, self.is_fast)
            })
    }
}

/// Returns a copy of `member` without its fast-changing timer values. The animation draws those
/// values, so they must not trigger a re-render. A non-leader keeps its elapsed election ticks,
/// which its label shows.
#[must_use]
pub fn without_animated_fields(member: &Member, is_fast: bool) -> Member {
    let ticks = member.election_elapsed;
    let ticks = match member.role {
        Role::Leader => 0,
        _ if is_fast => elapsed_ticks_without_flicker(ticks),
        _ => ticks,
    };
    Member {
        tick_at: Micros::ZERO,
        heartbeat_at: None,
        election_elapsed: ticks,
        ..member.clone()
    }
}

/// Returns the milliseconds until a leader's next heartbeat. Returns `None` for other roles, or if
/// the simulation runs too fast for a countdown to be readable.
#[must_use]
pub fn ms_until_heartbeat(member: &Member, now: Micros, is_fast: bool) -> Option<u64> {
    let shows_countdown = member.role == Role::Leader && !is_fast;
    shows_countdown.then(|| member.heartbeat_at.unwrap_or(now).since(now).as_ms())
}

/// Subscribes to cluster changes. Returns the view to render, and a handle to the latest view for
/// the animation.
#[hook]
pub fn use_rendered_view(host: &Host) -> (RenderedView, LatestCluster) {
    let latest: LatestCluster = use_mut_ref(|| host.cluster());
    let read_view = {
        let latest = latest.clone();
        move |host: &Host| {
            let view = host.cluster();
            latest.replace(view.clone());
            RenderedView {
                view,
                is_fast: host.animation_frame().is_fast(),
                is_app_ready: host.is_startup_complete(),
            }
        }
    };
    let rendered = use_state_eq(|| read_view(host));
    let (host, setter) = (host.clone(), rendered.setter());
    use_effect_with((), move |()| {
        setter.set(read_view(&host));
        let listener = Callback::from(move |host: Host| setter.set(read_view(&host)));
        let id = host.subscribe(PaneData::Cluster, listener);
        move || host.unsubscribe(id)
    });
    ((*rendered).clone(), latest)
}
