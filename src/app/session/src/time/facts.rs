//! Replays part of a branch on a copy that records facts, for explanations.

use etcd::api::{Request, TxnRequest, TxnResponse};
use forms::ClientRequest;
use sim::{DecisionId, World, facts::Fact};
use units::{Index, LeaseId, Micros, Names, Term};

use super::{Branch, BranchReplay, Position, Replay, ReplayTarget};
use crate::{
    Session,
    analysis::{TraceTarget, comparisons::comparisons_of, write_outcome::write_outcome},
    model::{Comparison, CountdownStarts, EntryRequest, Round},
    scene::Scene,
    view::{RequestKey, WriteOutcome},
};

/// The number of keyframes through which [`Session::search_back`] looks. An idle cluster of three takes at least
/// half an hour for them.
const SEARCHED_KEYFRAMES_MAX: usize = 32;

/// A copy of a session's past that moves toward the playhead, one event or input at a time.
#[derive(Debug)]
pub struct FactReplay<'a> {
    branch: &'a Branch,
    end: Position,
    scene: Scene,
    /// What happened in the latest step.
    pub facts: Vec<Fact>,
}

impl<'a> FactReplay<'a> {
    fn new(branch: &'a Branch, scene: &Scene, end: Position) -> Self {
        let mut scene = scene.clone();
        scene.world.record_facts();
        let facts = Vec::new();
        Self {
            branch,
            end,
            scene,
            facts,
        }
    }

    const fn replay(&mut self) -> BranchReplay<'_> {
        BranchReplay::new(&mut self.scene, self.branch, ReplayTarget::At(self.end))
    }

    /// Replays one event or input. Returns `false` at the playhead.
    pub fn step(&mut self) -> bool {
        let mut replay = self.replay();
        let has_stepped = replay.step().is_some();
        replay.discard_output();
        self.facts = self.scene.world.take_facts();
        has_stepped
    }

    /// Returns the time of the next step, or `None` at the playhead.
    pub fn next_time(&mut self) -> Option<Micros> {
        let mut replay = self.replay();
        match replay.is_event_next() {
            true => replay.scene.world.next_event_at(),
            false => Some(replay.next_entry()?.stamp.time),
        }
    }

    /// Passes over the steps before `time`. Returns whether there were any.
    pub fn skip_to(&mut self, time: Micros) -> bool {
        let (start, before) = (
            self.position(),
            time.min(self.end.stamp.time).since(Micros(1)),
        );
        if self.next_time().is_none_or(|next| next > before) {
            return false;
        }
        let keyframe = self.branch.keyframes.at_or_before_time(before);
        if keyframe.at > start {
            self.scene = Scene::clone(&keyframe.scene);
        }
        self.scene.world.stop_recording_facts();
        BranchReplay::new(&mut self.scene, self.branch, ReplayTarget::Time(before)).finish();
        self.scene.world.record_facts();
        self.facts.clear();
        true
    }

    pub fn world(&self) -> &World {
        self.scene.world()
    }

    pub fn position(&self) -> Position {
        self.scene.position()
    }

    pub fn names(&self) -> Names {
        self.scene.names()
    }

    /// Returns each member's latest round of votes, and those that the latest step has replaced.
    pub fn rounds(&self) -> impl Iterator<Item = &Round> {
        self.scene.observer.rounds()
    }

    /// Returns the index and term of the last entry that any member has committed.
    pub const fn last_committed(&self) -> (Index, Term) {
        self.scene.observer.committed
    }

    pub fn countdown_starts(&self, lease: LeaseId) -> CountdownStarts {
        self.scene.observer.countdown_starts(lease)
    }

    /// Returns the comparisons of a transaction that was just answered, with the values that they found.
    pub fn comparisons(&self, request: &TxnRequest, response: &TxnResponse) -> Vec<Comparison> {
        comparisons_of(&self.scene, request, response).unwrap_or_default()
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
    /// Starts a replay just before the time `from`, or else at the start of the stored history.
    pub fn replay_facts(&self, from: Micros) -> FactReplay<'_> {
        let branch = &self.branches[self.current_branch];
        let mut replay = FactReplay::new(branch, &branch.keyframes.first().scene, self.position());
        replay.skip_to(from);
        replay
    }

    /// Returns what `find` finds in the steps up to the time `until`, newest first. Only as much is replayed as
    /// the caller consumes.
    pub fn search_back<'a, T: 'a>(
        &'a self,
        until: Micros,
        find: &'a dyn Fn(&FactReplay<'_>) -> Option<T>,
    ) -> impl Iterator<Item = T> + 'a {
        let (branch, here) = (&self.branches[self.current_branch], self.position());
        let last = branch.keyframes.at_or_before_time(until);
        let last = if last.at > here {
            branch.keyframes.at_or_before(here)
        } else {
            last
        };
        let stretches = std::iter::successors(Some((last, here)), |(later, _)| {
            Some((branch.keyframes.last_before(later.at)?, later.at))
        });
        stretches
            .take(SEARCHED_KEYFRAMES_MAX)
            .flat_map(move |(keyframe, end)| {
                let (mut replay, mut found) =
                    (FactReplay::new(branch, &keyframe.scene, end), Vec::new());
                while replay.step() && replay.world().now() <= until {
                    found.extend(find(&replay));
                }
                found.into_iter().rev()
            })
    }

    /// Returns the members' names at the playhead.
    pub fn names(&self) -> Names {
        self.scene.names()
    }

    /// Returns the decision that a console entry reports, or that started its round of votes.
    pub fn decision_of_entry(&self, id: u64) -> Option<DecisionId> {
        self.event_log().entry_with_id(id)?.origin.decision
    }

    /// Whether a call, a log entry or the latest exchange on a stream is still under way.
    pub fn is_under_way(&self, key: RequestKey) -> bool {
        TraceTarget::for_request(&self.scene, key).is_some_and(|target| !target.is_finished)
    }

    /// Returns a call, a log entry, or the latest exchange on a stream.
    pub fn latest_exchange(&self, key: RequestKey) -> Option<EntryRequest> {
        let target = TraceTarget::for_request(&self.scene, key)?;
        let (RequestKey::Call(run, number) | RequestKey::Event(run, number, _)) = key else {
            return Some(EntryRequest::new(key, target.start_time));
        };
        let mut request = self.scene.entry_request((run, number), target.start_time);
        if let Some(revision) = target.event {
            let responded_at = self.scene.exchanges.get(&(run, number))?.responded_at;
            request.key = RequestKey::Event(run, number, revision);
            request.reported = responded_at
                .filter(|_| target.is_finished)
                .unwrap_or(self.now());
        }
        Some(request)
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

    /// Returns the times of the faults between two times, latest first.
    pub fn fault_times(&self, from: Micros, until: Micros) -> impl Iterator<Item = Micros> {
        let faults = self.branches[self.current_branch].chronicle.faults.iter();
        let times = faults.rev().map(|fault| fault.at.stamp.time);
        times
            .skip_while(move |time| *time > until)
            .take_while(move |time| *time >= from)
    }

    /// Returns the times of the changes of the cluster's leader between two times, latest first.
    pub fn leader_change_times(&self, from: Micros, until: Micros) -> impl Iterator<Item = Micros> {
        let changes = self.branches[self.current_branch]
            .chronicle
            .elections
            .iter();
        let times = changes.rev().map(|change| change.at.stamp.time);
        times
            .skip_while(move |time| *time > until)
            .take_while(move |time| *time >= from)
    }
}
