//! Replays part of a branch on a copy that records facts, for explanations.

use etcd::api::{Request, TxnRequest, TxnResponse};
use forms::ClientRequest;
use sim::{World, facts::Fact};
use units::{LeaseId, Micros};

use super::{BranchReplay, LeaseEvent, Position, Replay, ReplayTarget};
use crate::{
    Session,
    analysis::{TraceTarget, comparisons::comparisons_of, write_outcome::write_outcome},
    model::{Comparison, EntryRequest},
    scene::Scene,
    view::{RequestKey, WriteOutcome},
};

/// The state of a replay after one event or input.
#[derive(Debug)]
pub struct ReplayedStep<'a> {
    scene: &'a Scene,
    pub facts: Vec<Fact>,
}

impl ReplayedStep<'_> {
    pub fn world(&self) -> &World {
        self.scene.world()
    }

    pub fn position(&self) -> Position {
        self.scene.position()
    }

    /// Returns the comparisons of a transaction that was just answered, with the values that they found.
    pub fn comparisons(&self, request: &TxnRequest, response: &TxnResponse) -> Vec<Comparison> {
        comparisons_of(self.scene, request, response).unwrap_or_default()
    }

    /// Returns the latest renewal of `lease` that a client has sent, if it has had no response.
    pub fn unanswered_renewal(&self, lease: LeaseId) -> Option<EntryRequest> {
        let renewals = self.scene.exchanges.iter().filter(|(_, exchange)| {
            matches!(exchange.request, ClientRequest::KeepAlive(id) if id == lease.0)
        });
        let (stream, exchange) = renewals.max_by_key(|(_, exchange)| exchange.last_sent_at)?;
        let is_answered = exchange.responded_at >= Some(exchange.last_sent_at)
            && matches!(exchange.response, Some(Ok(_)));
        (!is_answered).then(|| self.scene.entry_request(*stream, exchange.last_sent_at))
    }
}

impl Session {
    /// Calls `visit` with the state just before the time `from`, and then after each step up to the
    /// playhead, until it returns `false`. A `from` that the history no longer has is moved to its start.
    pub fn replay_facts(&self, from: Micros, visit: &mut dyn FnMut(ReplayedStep<'_>) -> bool) {
        let branch = &self.branches[self.current_branch];
        let before = from.min(self.now()).since(Micros(1));
        let mut scene = branch
            .keyframes
            .at_or_before_time(before)
            .scene
            .as_ref()
            .clone();
        if before > scene.world.now() {
            BranchReplay::new(&mut scene, branch, ReplayTarget::Time(before)).finish();
        }
        scene.world.record_facts();
        let mut replay = BranchReplay::new(&mut scene, branch, ReplayTarget::At(self.position()));
        loop {
            let (facts, scene) = (replay.scene.world.take_facts(), &*replay.scene);
            if !visit(ReplayedStep { scene, facts }) || replay.step().is_none() {
                return;
            }
        }
    }

    /// Whether a call, a log entry or the latest exchange on a stream is still under way.
    pub fn is_under_way(&self, key: RequestKey) -> bool {
        TraceTarget::for_request(&self.scene, key).is_some_and(|target| !target.is_finished)
    }

    /// Returns a call, a log entry, or the latest exchange on a stream, with the time of its latest response.
    pub fn latest_exchange(&self, key: RequestKey) -> Option<(EntryRequest, Micros)> {
        let target = TraceTarget::for_request(&self.scene, key)?;
        let (RequestKey::Call(run, number) | RequestKey::Event(run, number, _)) = key else {
            return Some((EntryRequest::new(key, target.start_time), target.start_time));
        };
        let mut request = self.scene.entry_request((run, number), target.start_time);
        if let Some(revision) = target.event {
            request.key = RequestKey::Event(run, number, revision);
        }
        let responded_at = self.scene.exchanges.get(&(run, number))?.responded_at;
        Some((request, responded_at.unwrap_or(self.now())))
    }

    /// Returns the calls of the command with this run ID that are still stored.
    pub fn recent_calls_of(&self, run: u64) -> impl Iterator<Item = &Request> {
        let exchanges = self
            .scene
            .exchanges
            .iter()
            .filter(move |(key, _)| key.0 == run);
        exchanges.filter_map(|(_, exchange)| match &exchange.request {
            ClientRequest::Call(request) => Some(request),
            ClientRequest::Watch(_) | ClientRequest::KeepAlive(_) => None,
        })
    }

    /// Returns what has become of the request with this ID by the playhead.
    pub fn outcome_of_request(&self, request: u64) -> Option<WriteOutcome> {
        Some(write_outcome(&self.scene, self.world().trail(request)?))
    }

    /// Returns the times before `until` at which the cluster's leader changed, latest first.
    pub fn leader_changes_before(&self, until: Micros) -> impl Iterator<Item = Micros> {
        let changes = self.branches[self.current_branch]
            .chronicle
            .elections
            .iter();
        let times = changes.rev().map(|change| change.at.stamp.time);
        times.skip_while(move |time| *time >= until)
    }

    /// Returns the latest time before `until` at which `lease` was granted.
    pub fn grant_time(&self, lease: LeaseId, until: Micros) -> Option<Micros> {
        let records = self.branches[self.current_branch].chronicle.leases.iter();
        let grants =
            records.filter(|record| (record.lease, record.what) == (lease, LeaseEvent::Granted));
        grants
            .map(|grant| grant.at.stamp.time)
            .rfind(|time| *time < until)
    }
}
