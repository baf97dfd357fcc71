//! Notices what the cluster does, at the step in which it happens. The observer is part of the scene,
//! so a branch that forks or is undone goes on exactly as an uninterrupted one would.

use std::sync::Arc;

use super::elections::Elections;
use crate::{
    analysis::reachability::can_serve_requests,
    model::EntryRequest,
    play::narration::Event,
    scene::{Scene, TimelineEvent},
    time::LeaseEvent,
    view::{FaultEvent, RecordKind},
};
use sim::{Happened, MembershipState, Node};
use units::{Index, LeaseId, Micros, NodeId, Term};

#[derive(Clone, Debug)]
pub(crate) enum Observation {
    Event(Event),
    /// An event that happened to a request, which the input with the index `input` caused.
    RequestEvent {
        event: Event,
        request: EntryRequest,
        input: Option<usize>,
    },
    /// The cluster has a new leader, with this term and member index, or none.
    Leader {
        leader: Option<(Term, usize)>,
        name: Arc<str>,
        campaign_started: Option<Micros>,
    },
    /// A member started a campaign, granted a vote or received one.
    Vote,
    Commit {
        index: Index,
        term: Term,
        kind: RecordKind,
    },
    /// A client granted or revoked a lease.
    Lease(LeaseId, LeaseEvent),
    /// A request created a revision.
    Write {
        revision: u64,
        request: u64,
        ends_lease: bool,
    },
    /// A lease expired. `revision` deleted `keys`, if it had any.
    Expiry {
        lease: LeaseId,
        request: EntryRequest,
        keys: String,
        revision: Option<u64>,
    },
    /// The members or the alarms may have changed.
    Reconfigured,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Observer {
    elections: Elections,
    /// The highest index that any member has committed.
    pub(super) committed: Index,
    /// The highest index that any member has applied.
    pub(super) applied: Index,
    /// The revision that the store had at `applied`.
    pub(super) revision: u64,
    lacks_quorum: bool,
    removed: Vec<NodeId>,
    /// The time of the latest dropped log entries, and the request and member of each.
    pub(super) drops: (Micros, Vec<(u64, usize)>),
}

impl Scene {
    pub(super) fn record_observation(&mut self, observation: Observation) {
        self.timeline_events
            .push(TimelineEvent::Observed(observation));
    }

    /// Reports what the latest step did, before any client hears of it.
    pub(crate) fn observe_cluster(&mut self, happened: Happened) {
        if self.observer.elections.has_news(&self.world) {
            for observation in self.observer.elections.take_observations(&self.world) {
                self.record_observation(observation);
            }
            self.observe_dropped_entries();
            self.observe_quorum();
        }
        if happened == Happened::Something {
            self.observe_applied_entries();
        }
    }

    /// Reports what has changed by the end of a step or an input, after any faults that commands injected.
    pub(crate) fn observe_outcome(&mut self) {
        if self.observer.elections.has_news(&self.world) {
            self.observe_cluster(Happened::Nothing);
        }
        if let Some(change) = self.observer.elections.take_leader_change(&self.world) {
            self.record_observation(change);
        }
        if !self.removed_nodes().map(|node| node.identity().id).eq(self
            .observer
            .removed
            .iter()
            .copied())
        {
            self.observe_removals();
        }
        self.observe_commits();
    }

    fn removed_nodes(&self) -> impl Iterator<Item = &Node> {
        let nodes = self.world.nodes();
        nodes.filter(|node| node.membership() == MembershipState::Removed)
    }

    fn observe_removals(&mut self) {
        let new = self
            .removed_nodes()
            .filter(|node| !self.observer.removed.contains(&node.identity().id));
        let names: Vec<String> = new.map(|node| node.member().name.clone()).collect();
        let events = names
            .into_iter()
            .map(|name| TimelineEvent::Fault(FaultEvent::Removed(name), None));
        self.timeline_events.extend(events);
        self.observer.removed = self
            .removed_nodes()
            .map(|node| node.identity().id)
            .collect();
    }

    /// Reports a fault and its consequences.
    pub(crate) fn observe_fault(&mut self, fault: FaultEvent) {
        // Booting from other data directories replaces all members, which is no removal.
        if matches!(fault, FaultEvent::Booted(_)) {
            self.observer.removed = self
                .removed_nodes()
                .map(|node| node.identity().id)
                .collect();
        }
        // With other data, the cluster's history starts anew.
        if matches!(fault, FaultEvent::Booted(_) | FaultEvent::Forced(_)) {
            let state = self.most_applied_node().map(Node::state);
            (self.observer.applied, self.observer.revision) = state
                .map(|state| (state.consistent_index(), state.store.revision()))
                .unwrap_or_default();
        }
        self.timeline_events.push(TimelineEvent::Fault(fault, None));
        self.observe_dropped_entries();
        self.observe_quorum();
    }

    /// Calls `act`, and records that the input with this index caused the faults that it injects.
    pub(crate) fn attribute_faults<T>(
        &mut self,
        input: Option<usize>,
        act: impl FnOnce(&mut Self) -> T,
    ) -> T {
        let first = self.timeline_events.len();
        let result = act(self);
        for event in self.timeline_events.iter_mut().skip(first) {
            if let TimelineEvent::Fault(_, cause @ None) = event {
                *cause = input;
            }
        }
        result
    }

    pub(super) fn observe_quorum(&mut self) {
        // A new cluster knows no members until it has applied its first entries.
        if !self.observer.elections.has_had_leader() {
            return;
        }
        let lacks_quorum =
            !(0..self.world.nodes().len()).any(|member| can_serve_requests(&self.world, member));
        if std::mem::replace(&mut self.observer.lacks_quorum, lacks_quorum) != lacks_quorum {
            self.record_observation(Observation::Event(match lacks_quorum {
                true => Event::MajorityLost,
                false => Event::MajorityRegained,
            }));
        }
    }
}
