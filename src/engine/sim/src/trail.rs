//! What each request left behind: its id, its entry, its revision, its events; and what Raft
//! decided lately.

use super::{Departed, Dropped, Owner, World};
use etcd::{CallKey, TraceEvent};
use units::{Arrange, Index, List, Map, Micros, Term, sentences};

/// The way of one request through the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Trail {
    /// The id the member gave it.
    pub request: u64,
    /// The job that asked; [`Owner::UNTRACED`] where the lessor did.
    pub owner: Owner,
    /// The job's own number of the call.
    pub call: u32,
    /// Place of the member that was asked.
    pub member: usize,
    /// When that member took it in.
    pub named: Micros,
    /// Its entry, once it is applied anywhere.
    pub entry: Option<(Term, Index)>,
    /// When it was first applied.
    pub applied: Option<Micros>,
    /// The revision it made.
    pub revision: Option<u64>,
    /// Watch events sent for it, by all members.
    pub events: u32,
    /// How long whoever asked waited until told for sure what became of it, if ever.
    pub answered: Option<Micros>,
    /// Whether its client left while the member still waited for a leader to propose it to.
    pub withdrawn: bool,
}

/// Trails kept; the oldest go first.
const TRAILS_MAX: usize = 10_000;

/// Decisions kept of each sort: those that come with ordinary work must not push out the others.
const DECISIONS_MAX: usize = 256;

/// What was decided, and why.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Decision {
    Raft(raft::Decision),
    /// By the server around it.
    Server(etcd::Decision),
}

sentences! { Decision:
    Self::Raft(decision) => [decision] "{decision}";
    Self::Server(decision) => [decision] "{decision}";
}

impl Decision {
    /// A name of its own for each kind, in [`raft::Decision::NAMES`] or [`etcd::Decision::NAMES`].
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Raft(decision) => decision.name(),
            Self::Server(decision) => decision.name(),
        }
    }

    /// etcd's file and function that make this decision.
    pub const fn source(&self) -> (&'static str, &'static str) {
        match self {
            Self::Raft(decision) => decision.source(),
            Self::Server(decision) => decision.source(),
        }
    }

    /// Whether it comes with ordinary work.
    pub const fn is_routine(&self) -> bool {
        match self {
            Self::Raft(decision) => decision.is_routine(),
            Self::Server(_) => false,
        }
    }
}

/// Something a member decided.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DecisionRecord {
    /// Its number in the world: later ones have higher numbers.
    pub number: u64,
    pub at: Micros,
    /// Place of the member.
    pub member: usize,
    /// The number of the packet that made it decide, if one did.
    pub packet: Option<u64>,
    /// What and why.
    pub decision: Decision,
}

/// All trails and decisions.
#[derive(Clone, Debug, Default)]
pub(super) struct Trails {
    by_request: Map<u64, Trail>,
    by_owner: Map<(Owner, u32), u64>,
    order: List<u64>,
    decided: u64,
    decisions: List<DecisionRecord>,
    routine: List<DecisionRecord>,
    /// By request and member.
    dropped: Map<(u64, usize), Dropped>,
}

impl Trails {
    fn add(&mut self, trail: Trail) {
        if self.order.len() >= TRAILS_MAX
            && let Some(oldest) = self.order.pop_front()
            && let Some(old) = self.by_request.remove(&oldest)
        {
            self.by_owner.remove(&(old.owner, old.call));
            let own = |all: &Map<(u64, usize), Dropped>| {
                let first = all.from(&(oldest, 0)).next().map(|(key, _)| *key);
                first.filter(|key| key.0 == oldest)
            };
            while let Some(key) = own(&self.dropped) {
                self.dropped.remove(&key);
            }
        }
        self.order.push_back(trail.request);
        self.by_owner
            .insert((trail.owner, trail.call), trail.request);
        self.by_request.insert(trail.request, trail);
    }

    /// Notes that a member dropped an entry, if its request is known.
    pub(super) fn drop_entry(&mut self, dropped: Dropped) {
        if self.by_request.contains_key(&dropped.request) {
            let key = (dropped.request, dropped.member);
            self.dropped.insert(key, dropped);
        }
    }

    /// The trail of a job's call, to write on.
    pub(super) fn of_call(&mut self, owner: Owner, call: u32) -> Option<&mut Trail> {
        let request = self.by_owner.get(&(owner, call))?;
        self.by_request.get_mut(request)
    }

    fn decide(&mut self, decision: DecisionRecord) {
        self.decided += 1;
        let decisions = if decision.decision.is_routine() {
            &mut self.routine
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
    pub(super) fn told(&mut self, member: usize, told: TraceEvent) {
        match told {
            TraceEvent::Named { call, request } => self.named(member, call, request),
            TraceEvent::Revokes { request, lease } => {
                self.departures.add(member, Departed::Revokes { lease });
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
            TraceEvent::Raft(decision) => self.decided(member, Decision::Raft(decision)),
            TraceEvent::Server(decision) => self.decided(member, Decision::Server(decision)),
        }
    }

    fn decided(&mut self, member: usize, decision: Decision) {
        let decision = DecisionRecord {
            number: self.trails.decided,
            at: self.now,
            member,
            packet: self.delivering,
            decision,
        };
        self.trails.decide(decision);
    }

    fn named(&mut self, member: usize, call: CallKey, request: u64) {
        let Some(call) = self.calls.get(&call) else {
            return;
        };
        if call.owner == Owner::UNTRACED {
            return;
        }
        let asker = (call.owner, call.number);
        self.begin_trail(member, asker, request);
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

    /// The trail of the request with this id, if it is still kept.
    pub fn trail(&self, request: u64) -> Option<&Trail> {
        self.trails.by_request.get(&request)
    }

    /// All trails kept, newest first.
    pub fn trails(&self) -> impl Iterator<Item = &Trail> {
        let order = self.trails.order.iter().rev();
        order.filter_map(|request| self.trails.by_request.get(request))
    }

    /// The trail of a job's call.
    pub fn trail_of(&self, owner: Owner, call: u32) -> Option<&Trail> {
        self.trail(*self.trails.by_owner.get(&(owner, call))?)
    }

    /// The last entry that a job's calls became.
    pub fn last_entry_of(&self, owner: Owner) -> Option<(Term, Index)> {
        let mut call = u32::MAX;
        loop {
            let ((by, number), request) = self.trails.by_owner.last_to(&(owner, call))?;
            if *by != owner {
                return None;
            }
            if let Some(entry) = self.trail(*request).and_then(|trail| trail.entry) {
                return Some(entry);
            }
            call = number.checked_sub(1)?;
        }
    }

    /// The trails of a job's calls, by number of the call.
    pub fn trails_of(&self, owner: Owner) -> impl Iterator<Item = &Trail> {
        self.trails
            .by_owner
            .from(&(owner, 0))
            .take_while(move |((by, _), _)| *by == owner)
            .filter_map(|(_, request)| self.trails.by_request.get(request))
    }

    /// The same, the last call first.
    pub fn last_trails_of(&self, owner: Owner) -> impl Iterator<Item = &Trail> {
        let trails = &self.trails;
        let up_to = move |call: u32| {
            let (key, request) = trails.by_owner.last_to(&(owner, call))?;
            (key.0 == owner).then_some((key.1, *request))
        };
        let all = std::iter::successors(up_to(u32::MAX), move |(call, _)| {
            call.checked_sub(1).and_then(up_to)
        });
        all.filter_map(|(_, request)| trails.by_request.get(&request))
    }

    /// Entries of requests that members dropped uncommitted, by request and member.
    pub fn dropped(&self) -> impl Iterator<Item = &Dropped> {
        self.trails.dropped.values()
    }

    /// Those of one request.
    pub fn dropped_of(&self, request: u64) -> impl Iterator<Item = &Dropped> {
        let own = self.trails.dropped.from(&(request, 0));
        own.take_while(move |(key, _)| key.0 == request)
            .map(|(_, dropped)| dropped)
    }

    /// What members decided lately, newest first; decisions that come with ordinary work
    /// ([`Decision::is_routine`]) go back less far than the others.
    pub fn all_decisions(&self) -> Vec<&DecisionRecord> {
        let (decisions, routine) = (&self.trails.decisions, &self.trails.routine);
        let mut all: Vec<&DecisionRecord> = decisions.iter().chain(routine.iter()).collect();
        all.arrange_by_key(|record| std::cmp::Reverse(record.number));
        all
    }

    /// What members decided lately besides ordinary work, oldest first.
    pub fn decisions(&self) -> impl DoubleEndedIterator<Item = &DecisionRecord> {
        self.trails.decisions.iter()
    }
}
