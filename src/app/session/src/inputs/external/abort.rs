//! Ends external calls early: when the client cancels, when its deadline passes, and when a stream
//! that requires a leader has lost it.

use std::sync::Arc;

use super::ExternalJob;
use crate::scene::Scene;
use etcd::api::Error;
use units::{Micros, Rng};

impl Scene {
    /// Cancels a call, and sends `error` to its client if there is one. The job stays for as long as
    /// the member has work left, such as deleting the key of a waiting lock.
    pub(super) fn abort_external_call(&mut self, owner: u64, error: Option<&Error>) {
        let job = self.external_calls.get(&owner);
        let Some(mut job) = job.filter(|job| job.linger_timer.is_none()).cloned() else {
            return;
        };
        let linger_time = self.linger_time(owner, &job);
        let ExternalJob {
            context,
            call,
            disconnected,
            linger_timer,
            ..
        } = Arc::make_mut(&mut job);
        context.now = self.world.config().unix + self.world.now();
        if let Some(error) = error.filter(|_| !*disconnected) {
            self.queue_external_responses(owner, call.error_response(context, error));
        }
        *disconnected = true;
        if !call.cancel(context) {
            let Some(linger_time) = linger_time else {
                return self.remove_external_call(owner);
            };
            *linger_timer = Some(context.start_timer(linger_time));
        }
        self.update_external_call(owner, job, Vec::new());
    }

    /// Decides whether a canceled request still reaches its member, and returns how long that takes.
    ///
    /// Real etcd may read a request together with its cancellation, for example after it was frozen.
    /// The request's handler then races with the cancellation, so a write may take effect although
    /// its client gave up. The seed decides each such race.
    fn linger_time(&self, owner: u64, job: &ExternalJob) -> Option<Micros> {
        let config = self.world.config();
        let is_request = job.call.awaits_response() && !job.call.is_stream();
        let wins_race = Rng::new(config.seed ^ owner).chance(500_000);
        let link = config.delays.client_link;
        (is_request && wins_race).then(|| link.base + link.spread)
    }

    /// Ends the streams that require a leader at each member that has had none for too long.
    pub(crate) fn end_leaderless_external_streams(&mut self) {
        if self.external_calls.is_empty() {
            return;
        }
        let member_count = self.world.nodes().len();
        for member in 0..member_count {
            if !self.world.has_lost_leader_for_long(member) {
                continue;
            }
            let jobs = self.external_calls.iter();
            let jobs = jobs.filter(|(_, job)| job.leader_required_at == Some(member));
            for owner in jobs.map(|(owner, _)| *owner).collect::<Vec<_>>() {
                self.abort_external_call(owner, Some(&Error::NoLeader));
            }
        }
    }
}
