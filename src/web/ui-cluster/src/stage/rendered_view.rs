//! Decides which changes of the cluster render the protocol's picture again. The per-frame animation
//! covers the others.

use std::rc::Rc;

use super::ring::elapsed_ticks_without_flicker;
use raft::Role;
use session::view::{Cluster, Member};
use ui_host::host::Host;
use units::Micros;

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

impl RenderedView {
    pub fn of(host: &Host) -> Self {
        Self {
            view: host.cluster(),
            is_fast: host.animation_frame().is_fast(),
            is_app_ready: host.is_startup_complete(),
        }
    }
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
