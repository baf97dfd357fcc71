//! How leases were renewed last. Requests are forgotten long before a busy program loses a lease.

use ctl::job::{Effect, Event};
use etcd::api::{StreamRequest, StreamResponse};
use units::{LeaseId, Micros};

use super::{outside::Asker, scene::Scene};

/// What a run said last to keep a lease.
#[derive(Clone, Debug)]
pub(super) struct Renewal {
    pub(super) run: u64,
    /// None where a shell's command asked.
    pub(super) asker: Option<Asker>,
    pub(super) at: Micros,
    pub(super) answered: bool,
}

impl Scene {
    /// Notes that a run asks to keep a lease, if that is still there.
    pub(super) fn note_renewal(&mut self, run: u64, effect: &Effect) {
        let (Effect::Open { request, .. } | Effect::Send { request, .. }) = effect else {
            return;
        };
        let StreamRequest::LeaseKeepAlive(renewal) = request else {
            return;
        };
        let lease = LeaseId(renewal.id);
        let mut nodes = self.world.nodes();
        if nodes.any(|node| node.state().lessor.get(lease).is_some()) {
            let renewal = Renewal {
                run,
                asker: self.asker_of(run),
                at: self.world.now(),
                answered: false,
            };
            self.renewals.insert(lease, renewal);
        }
    }

    /// Notes that it was kept.
    pub(super) fn note_kept(&mut self, run: u64, event: &Event) {
        let Event::Message { message, .. } = event else {
            return;
        };
        if let StreamResponse::LeaseKeepAlive(answer) = message
            && answer.ttl > 0
            && let Some(renewal) = self.renewals.get_mut(&LeaseId(answer.id))
        {
            renewal.answered |= renewal.run == run;
        }
    }
}
