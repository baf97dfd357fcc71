//! Records a trail for each request, which is the history of its ID, log entry, revision and watch
//! events. Also records the recent choices of Raft and the server, such as refusing a vote, with
//! their reasons.

use super::{DroppedLogEntry, Owner, ProtocolEventKind, World, facts::Fact};
use etcd::{CallKey, TraceEvent};
use units::{Arrange, Index, List, Map, Micros, Term, sentences};

/// The record of one request's progress through the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Trail {
    /// The request ID that the member assigned.
    pub request: u64,
    /// The client job that sent the request, or [`Owner::UNTRACED`] if the lessor proposed it.
    pub owner: Owner,
    /// The number that the job assigned to the call.
    pub call: u32,
    /// The index of the member that received the request.
    pub member: usize,
    /// The time at which that member assigned the request ID.
    pub named: Micros,
    /// The term and index of the request's log entry, once any member has applied it.
    pub entry: Option<(Term, Index)>,
    /// The time at which the request was first applied by any member.
    pub applied: Option<Micros>,
    /// The store revision that the request created, if any.
    pub revision: Option<u64>,
    /// The number of watch events that all members sent for the request.
    pub events: u32,
    /// The time the client waited for a definite result, or `None` if it has not received one.
    pub answered: Option<Micros>,
    /// Whether the client gave up while the member was still waiting for a leader to propose the
    /// request to.
    pub withdrawn: bool,
}

/// The maximum number of requests whose progress records (`Trail`) are retained. The oldest are
/// evicted first.
const TRAILS_MAX: usize = 10_000;

/// The maximum number of retained records of a member's choices, such as refusing a vote. Choices
/// that occur constantly in a healthy cluster have a separate list with the same limit, so that
/// they cannot evict the rest.
const DECISIONS_MAX: usize = 256;

/// A choice that a member's Raft or server layer made, such as refusing a vote or rejecting a
/// request, with its reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Decision {
    Raft(raft::Decision),
    /// A choice of the etcd server layer rather than of Raft, such as revoking an expired lease.
    Server(etcd::Decision),
}

sentences! { Decision:
    Self::Raft(decision) => [decision] "{decision}";
    Self::Server(decision) => [decision] "{decision}";
}

impl Decision {
    /// Returns the unique name of this kind of decision, as listed in [`raft::Decision::NAMES`] or
    /// [`etcd::Decision::NAMES`].
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Raft(decision) => decision.name(),
            Self::Server(decision) => decision.name(),
        }
    }

    /// Returns the file and function in etcd's source that make this decision.
    pub const fn source(&self) -> (&'static str, &'static str) {
        match self {
            Self::Raft(decision) => decision.source(),
            Self::Server(decision) => decision.source(),
        }
    }

    /// Whether this kind of decision occurs constantly in a healthy cluster, such as accepting an
    /// append.
    pub const fn is_frequent_in_healthy_cluster(&self) -> bool {
        match self {
            Self::Raft(decision) => decision.is_frequent_in_healthy_cluster(),
            Self::Server(_) => false,
        }
    }
}

/// A choice that a member made, such as refusing a vote, together with the member's index and the
/// time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DecisionRecord {
    /// The decision's sequence number within the simulation. Later decisions have higher numbers.
    pub number: u64,
    pub at: Micros,
    /// The index of the member that made the decision.
    pub member: usize,
    /// The ID of the packet that triggered the decision, if any.
    pub packet: Option<u64>,
    /// The decision and its reason.
    pub decision: Decision,
}

/// Identifies a decision, and says where a replay finds it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct DecisionId {
    pub number: u64,
    pub at: Micros,
}

impl DecisionRecord {
    pub const fn id(&self) -> DecisionId {
        DecisionId {
            number: self.number,
            at: self.at,
        }
    }
}

/// The recent history kept for diagrams: each request's progress, the members' decisions, and the
/// log entries that members dropped.
#[derive(Clone, Debug, Default)]
pub(super) struct Trails {
    by_request: Map<u64, Trail>,
    by_owner: Map<(Owner, u32), u64>,
    order: List<u64>,
    decision_count: u64,
    decisions: List<DecisionRecord>,
    routine_decisions: List<DecisionRecord>,
    /// The dropped log entries, keyed by request ID and member index.
    dropped: Map<(u64, usize), DroppedLogEntry>,
}

impl Trails {
    fn add(&mut self, trail: Trail) {
        if self.order.len() >= TRAILS_MAX
            && let Some(oldest) = self.order.pop_front()
            && let Some(old) = self.by_request.remove(&oldest)
        {
            self.by_owner.remove(&(old.owner, old.call));
            let next_dropped_key = |all: &Map<(u64, usize), DroppedLogEntry>| {
                let first = all.iter_from(&(oldest, 0)).next().map(|(key, _)| *key);
                first.filter(|key| key.0 == oldest)
            };
            while let Some(key) = next_dropped_key(&self.dropped) {
                self.dropped.remove(&key);
            }
        }
        self.order.push_back(trail.request);
        self.by_owner
            .insert((trail.owner, trail.call), trail.request);
        self.by_request.insert(trail.request, trail);
    }

    /// Records that a member dropped a log entry. Does nothing if the progress of the entry's
    /// request is not being tracked.
    pub(super) fn record_dropped_entry(&mut self, dropped: DroppedLogEntry) {
        if self.by_request.contains_key(&dropped.request) {
            let key = (dropped.request, dropped.member);
            self.dropped.insert(key, dropped);
        }
    }

    /// Returns a mutable reference to the progress record (`Trail`) of the request behind a job's
    /// call.
    pub(super) fn trail_of_call_mut(&mut self, owner: Owner, call: u32) -> Option<&mut Trail> {
        let request = self.by_owner.get(&(owner, call))?;
        self.by_request.get_mut(request)
    }

    fn push_decision(&mut self, decision: DecisionRecord) {
        self.decision_count += 1;
        let decisions = if decision.decision.is_frequent_in_healthy_cluster() {
            &mut self.routine_decisions
        } else {
            &mut self.decisions
        };
        if decisions.len() == DECISIONS_MAX {
            decisions.pop_front();
        }
        decisions.push_back(decision);
    }

    pub(super) fn len(&self) -> usize {
        self.order.len()
    }
}

impl World {
    pub(super) fn record_trace_event(&mut self, member: usize, event: TraceEvent) {
        match event {
            TraceEvent::Named { call, request } => self.begin_call_trail(member, call, request),
            TraceEvent::Revokes { request, lease } => {
                self.protocol_events
                    .add(member, ProtocolEventKind::Revokes { lease });
                self.note(|| Fact::Revoking {
                    member,
                    request,
                    lease,
                });
                self.begin_trail(member, (Owner::UNTRACED, 0), request);
            }
            TraceEvent::Applied {
                request,
                index,
                term,
                revision,
                events,
            } => {
                let now = self.now;
                self.note(|| Fact::Applied {
                    member,
                    request,
                    index,
                    revision,
                });
                if request == 0 || self.trails.order.is_empty() {
                    return;
                }
                if let Some(trail) = self.trails.by_request.get_mut(&request) {
                    trail.entry = Some((term, index));
                    trail.applied.get_or_insert(now);
                    trail.revision = trail.revision.or(revision);
                    trail.events += events;
                }
            }
            TraceEvent::Raft(decision) => self.record_decision(member, Decision::Raft(decision)),
            TraceEvent::Server(decision) => {
                self.record_decision(member, Decision::Server(decision));
            }
        }
    }

    fn record_decision(&mut self, member: usize, decision: Decision) {
        let packet = self.delivering;
        let record = DecisionRecord {
            number: self.trails.decision_count,
            at: self.now,
            member,
            packet,
            decision,
        };
        self.note(|| Fact::Decided {
            id: record.id(),
            member,
            packet,
            decision,
        });
        if let Decision::Raft(raft::Decision::Committed { from, to }) = decision {
            self.note_commit(member, from, to);
        }
        self.trails.push_decision(record);
    }

    fn begin_call_trail(&mut self, member: usize, call: CallKey, request: u64) {
        let Some(call) = self.calls.get(&call) else {
            return;
        };
        if call.owner == Owner::UNTRACED {
            return;
        }
        let (owner, call) = (call.owner, call.number);
        self.note(|| Fact::Named {
            member,
            owner,
            call,
            request,
        });
        self.begin_trail(member, (owner, call), request);
    }

    fn begin_trail(&mut self, member: usize, (owner, call): (Owner, u32), request: u64) {
        let named = self.now;
        self.trails.add(Trail {
            request,
            owner,
            call,
            member,
            named,
            entry: None,
            applied: None,
            revision: None,
            events: 0,
            answered: None,
            withdrawn: false,
        });
    }

    /// Returns the progress record (`Trail`) of the request with this ID, if the record is still
    /// retained.
    pub fn trail(&self, request: u64) -> Option<&Trail> {
        self.trails.by_request.get(&request)
    }

    /// Returns the retained progress records (`Trail`) of all requests, newest first.
    pub fn trails(&self) -> impl Iterator<Item = &Trail> {
        let order = self.trails.order.iter().rev();
        order.filter_map(|request| self.trails.by_request.get(request))
    }

    /// Returns the progress record (`Trail`) of the request behind a job's call, if there is one.
    pub fn request_trail_of_call(&self, owner: Owner, call: u32) -> Option<&Trail> {
        self.trail(*self.trails.by_owner.get(&(owner, call))?)
    }

    /// Returns the term and index of the log entry of the job's latest applied call.
    pub fn last_applied_entry_of_job(&self, owner: Owner) -> Option<(Term, Index)> {
        let mut call = u32::MAX;
        loop {
            let ((by, number), request) = self.trails.by_owner.last_at_or_before(&(owner, call))?;
            if *by != owner {
                return None;
            }
            if let Some(entry) = self.trail(*request).and_then(|trail| trail.entry) {
                return Some(entry);
            }
            call = number.checked_sub(1)?;
        }
    }

    /// Returns the progress records (`Trail`) of a job's calls, in order of call number.
    pub fn request_trails_of_job(&self, owner: Owner) -> impl Iterator<Item = &Trail> {
        self.trails
            .by_owner
            .iter_from(&(owner, 0))
            .take_while(move |((by, _), _)| *by == owner)
            .filter_map(|(_, request)| self.trails.by_request.get(request))
    }

    /// Returns the progress records (`Trail`) of a job's calls, latest call first.
    pub fn request_trails_of_job_newest_first(&self, owner: Owner) -> impl Iterator<Item = &Trail> {
        let trails = &self.trails;
        let up_to = move |call: u32| {
            let (key, request) = trails.by_owner.last_at_or_before(&(owner, call))?;
            (key.0 == owner).then_some((key.1, *request))
        };
        let all = std::iter::successors(up_to(u32::MAX), move |(call, _)| {
            call.checked_sub(1).and_then(up_to)
        });
        all.filter_map(|(_, request)| trails.by_request.get(&request))
    }

    /// Returns the uncommitted log entries that members dropped, sorted by request ID and member
    /// index.
    pub fn dropped_entries(&self) -> impl Iterator<Item = &DroppedLogEntry> {
        self.trails.dropped.values()
    }

    /// Returns the log entries of one request that members dropped before they were committed.
    pub fn dropped_entries_of_request(
        &self,
        request: u64,
    ) -> impl Iterator<Item = &DroppedLogEntry> {
        let own = self.trails.dropped.iter_from(&(request, 0));
        own.take_while(move |(key, _)| key.0 == request)
            .map(|(_, dropped)| dropped)
    }

    /// Returns the records of the members' recent choices, such as granting a vote, newest first.
    /// The frequent kinds ([`Decision::is_frequent_in_healthy_cluster`]) are evicted sooner, so
    /// they usually cover a shorter period than the others.
    pub fn all_decisions(&self) -> Vec<&DecisionRecord> {
        let (decisions, routine) = (&self.trails.decisions, &self.trails.routine_decisions);
        let mut all: Vec<&DecisionRecord> = decisions.iter().chain(routine.iter()).collect();
        all.arrange_by_key(|record| std::cmp::Reverse(record.number));
        all
    }

    /// Returns the records of the members' recent choices, such as refusing a vote, oldest first.
    /// The kinds that occur constantly in a healthy cluster are left out.
    pub fn decisions(&self) -> impl DoubleEndedIterator<Item = &DecisionRecord> {
        self.trails.decisions.iter()
    }
}
