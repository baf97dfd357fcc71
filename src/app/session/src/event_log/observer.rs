//! Notices what the cluster does, at the step in which it happens. The observer is part of the scene,
//! so a branch that forks or is undone goes on exactly as an uninterrupted one would.

use std::sync::Arc;

use super::{
    ClientEvent, CountdownStarts, Event, FaultEffect, Keys, Round, clients::Clients,
    countdowns::Countdowns, elections::Elections,
};
use crate::{
    analysis::reachability::can_serve_requests,
    model::EntryRequest,
    scene::{Scene, TimelineEvent},
    time::LeaseEvent,
    view::{FaultEvent, RecordKind},
};
use sim::{DecisionId, Happened, MembershipState, Node};
use units::{Index, LeaseId, Micros, Names, NodeId, Term};

#[derive(Clone, Debug)]
pub(crate) enum Observation {
    /// An event, and the decision that explains it.
    Event(Event, Option<DecisionId>),
    /// An event that happened to a request, which the input with the index `input` caused.
    RequestEvent {
        event: Event,
        request: EntryRequest,
        input: Option<usize>,
    },
    /// Something happened to the command with this run ID.
    Client(u64, ClientEvent),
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
        keys: Keys,
        revision: Option<u64>,
    },
    /// The members or the alarms may have changed.
    Reconfigured,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Observer {
    /// The number of the first decision that has not been read.
    next_decision: u64,
    elections: Elections,
    pub(super) clients: Clients,
    pub(super) countdowns: Countdowns,
    /// The index and term of the last entry that any member has committed. That member may have crashed
    /// before it told anyone.
    pub(crate) committed: (Index, Term),
    /// That entry, unless it came in a snapshot. A forced new cluster can have another with its index and term.
    pub(crate) committed_entry: Option<raft::Entry>,
    /// The highest index that any member has applied.
    pub(super) applied: Index,
    /// The revision that the store had at `applied`.
    pub(super) revision: u64,
    lacks_quorum: bool,
    removed: Vec<NodeId>,
    /// The time of the latest dropped log entries, and the request and member of each.
    pub(super) drops: (Micros, Vec<(u64, usize)>),
}

impl Observer {
    pub(crate) fn rounds(&self) -> impl Iterator<Item = &Round> {
        self.elections.rounds()
    }

    pub(crate) fn countdown_starts(&self, lease: LeaseId) -> CountdownStarts {
        self.countdowns.starts_of(lease)
    }
}

impl Scene {
    /// Returns the members' names, for a sentence about this moment.
    pub(crate) fn names(&self) -> Names {
        let nodes = self.world.nodes();
        Names {
            members: nodes
                .map(|node| (node.identity().id, node.member().name.clone()))
                .collect(),
            leases: Vec::new(),
        }
    }

    fn has_election_news(&self) -> bool {
        let last = self.world.decisions().next_back();
        last.is_some_and(|last| last.number >= self.observer.next_decision)
            || self.observer.elections.has_news(&self.world)
    }

    pub(super) fn record_observation(&mut self, observation: Observation) {
        self.timeline_events
            .push(TimelineEvent::Observed(observation));
    }

    /// Reports what the latest step did, before any client hears of it.
    pub(crate) fn observe_cluster(&mut self, happened: Happened) {
        if self.has_election_news() {
            let (observer, decisions) = (&mut self.observer, self.world.decisions().rev());
            let mut new: Vec<_> = decisions
                .take_while(|record| record.number >= observer.next_decision)
                .collect();
            new.reverse();
            observer.next_decision = new
                .last()
                .map_or(observer.next_decision, |last| last.number + 1);
            observer.countdowns.read_takeovers(&new);
            for observation in observer.elections.take_observations(&self.world, &new) {
                self.record_observation(observation);
            }
            self.observe_dropped_entries(Event::LostInCrash);
            self.observe_quorum();
        }
        if happened == Happened::Something {
            self.observer.countdowns.read_renewals(&self.world);
            self.observe_applied_entries();
        }
    }

    /// Reports what has changed by the end of a step or an input, after any faults that commands injected.
    pub(crate) fn observe_outcome(&mut self) {
        if self.has_election_news() {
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
        self.observe_connections();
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
        let events = names.into_iter().map(|name| {
            TimelineEvent::Fault(FaultEvent::Removed(name), FaultEffect::default(), None)
        });
        self.timeline_events.extend(events);
        self.observer.removed = self
            .removed_nodes()
            .map(|node| node.identity().id)
            .collect();
    }

    /// Reports a fault and its consequences.
    pub(crate) fn observe_fault(&mut self, fault: FaultEvent, effect: FaultEffect) {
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
            let leases = state.into_iter().flat_map(|state| state.lessor.iter());
            let leases: Vec<LeaseId> = leases.map(|(id, _)| id).collect();
            (self.observer.applied, self.observer.revision) = state
                .map(|state| (state.consistent_index(), state.store.revision()))
                .unwrap_or_default();
            self.observer.countdowns.reset(leases.into_iter());
        }
        let loss = match fault {
            FaultEvent::Machine(..) | FaultEvent::Booted(_) | FaultEvent::Forced(_) => {
                Event::Erased
            }
            // A member that was down loses an entry only to a damaged disk.
            FaultEvent::Started(_) if effect.stopped.is_empty() => Event::Erased,
            _ => Event::LostInCrash,
        };
        self.timeline_events
            .push(TimelineEvent::Fault(fault, effect, None));
        self.observe_dropped_entries(loss);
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
            if let TimelineEvent::Fault(.., cause @ None) = event {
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
            let event = match lacks_quorum {
                true => Event::MajorityLost,
                false => Event::MajorityRegained,
            };
            self.record_observation(Observation::Event(event, None));
        }
    }
}
