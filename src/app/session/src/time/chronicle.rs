//! Records what has happened on a branch. The [`EventLog`] has everything that the user reads, in one
//! order, and the other lists index the history by kind for the timeline.
//!
//! It detects nothing itself, but files what the scene and its [`crate::event_log::Observer`] report.
//! Events are recorded only when time advances for the first time, never during a replay.

use std::sync::Arc;

use super::{Position, ReplayTarget};
use crate::{
    event_log::{
        Body, ClientNote, Delivery, Event, EventLog, Observation, Origin, PendingOutput, Source,
    },
    scene::{CommandRecord, Scene, TimelineEvent},
    view::{FaultEvent, Landmark, RecordKind},
};
use units::{Index, LeaseId, List, Map, Micros, Term};

/// A record that a leader was elected or that the cluster lost its leader.
#[derive(Clone, Debug)]
pub(crate) struct LeaderChange {
    pub(crate) at: Position,
    /// The new leader's term and member index, or `None` if there is no leader from this point on.
    pub(crate) leader_term_and_index: Option<(Term, usize)>,
    /// The leader's name at that time. It is stored because another member may reuse the same index
    /// later.
    pub(crate) name: Arc<str>,
    /// The time at which the new leader started the campaign that it won, if known.
    pub(crate) campaign_started: Option<Micros>,
}

/// A record that a Raft entry was committed.
#[derive(Clone, Copy, Debug)]
pub(crate) struct CommitRecord {
    pub(crate) at: Position,
    pub(crate) index: Index,
    pub(crate) term: Term,
    pub(crate) kind: RecordKind,
}

/// A record that a lease grant, revocation or expiry was first applied by a member.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LeaseRecord {
    pub(crate) at: Position,
    pub(crate) lease: LeaseId,
    pub(crate) what: LeaseEvent,
}

/// A record that a revision was first applied by a member.
#[derive(Clone, Copy, Debug)]
pub(crate) struct WriteRecord {
    pub(crate) at: Position,
    pub(crate) revision: u64,
    pub(crate) request: u64,
    /// Whether the revision deleted the keys of a lease that expired or was revoked.
    pub(crate) ends_lease: bool,
    /// The number of writes just before this one with no input, fault or election in between.
    pub(crate) earlier_in_series: u32,
}

/// The kind of change in a lease's lifecycle.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LeaseEvent {
    Granted,
    Revoked,
    Expired,
}

/// A record that a fault was injected or repaired.
#[derive(Clone, Debug)]
pub(crate) struct FaultRecord {
    pub(crate) at: Position,
    pub(crate) what: Arc<FaultEvent>,
}

/// A record that a command started.
#[derive(Clone, Debug)]
pub(crate) struct CommandStart {
    pub(crate) at: Position,
    pub(crate) typed: Arc<CommandRecord>,
}

/// A record that a command was given the ID of a new lease or member.
#[derive(Clone, Copy, Debug)]
pub(crate) struct CreatedId {
    pub(crate) at: Position,
    pub(crate) run: u64,
    pub(crate) id: u64,
}

/// A record that a command ended.
#[derive(Clone, Copy, Debug)]
pub(crate) struct CommandResult {
    pub(crate) at: Position,
    pub(crate) run: u64,
    pub(crate) checksum: u8,
}

/// The events of one branch.
#[derive(Clone, Debug, Default)]
pub(crate) struct Chronicle {
    pub(crate) log: EventLog,
    pub(crate) client_notes: List<ClientNote>,
    pub(crate) writes: List<WriteRecord>,
    /// The positions at which the members or the alarms may have changed.
    pub(crate) reconfigurations: List<Position>,
    /// Each lease's 1-based number in grant order.
    pub(crate) lease_numbers: Map<LeaseId, u64>,
    grant_count: u64,
    pub(crate) elections: List<LeaderChange>,
    pub(crate) commits: List<CommitRecord>,
    pub(crate) leases: List<LeaseRecord>,
    pub(crate) faults: List<FaultRecord>,
    pub(crate) commands: List<CommandStart>,
    pub(crate) created_ids: List<CreatedId>,
    pub(crate) results: List<CommandResult>,
    /// The positions at which a member started a campaign, granted a vote or received a vote.
    votes: List<Position>,
}

impl Chronicle {
    /// Records the timeline events that have occurred in `scene` since the previous call.
    pub(super) fn record_new_events(&mut self, scene: &mut Scene) {
        let (at, mut requests) = (scene.position(), Vec::new());
        let (mut pending, mut delivery) = (None::<PendingOutput>, Delivery::default());
        for event in scene.take_timeline_events() {
            let continues = match (&event, &pending) {
                (
                    TimelineEvent::Output(source, _) | TimelineEvent::Ended(source, _),
                    Some(pending),
                ) => source.command.run == pending.source.command.run && pending.end.is_none(),
                _ => matches!(
                    event,
                    TimelineEvent::Command(_)
                        | TimelineEvent::Request(..)
                        | TimelineEvent::CreatedId(..)
                        | TimelineEvent::Result(..)
                ),
            };
            if let Some(done) = pending.take_if(|_| !continues) {
                self.log.push_output(at, done);
            }
            let mut begin = |source: Source| {
                let is_own = delivery.run == source.command.run;
                PendingOutput::new(
                    source,
                    if is_own {
                        std::mem::take(&mut delivery)
                    } else {
                        Delivery::default()
                    },
                )
            };
            match event {
                TimelineEvent::Command(typed) => {
                    self.commands.push_back(CommandStart { at, typed });
                }
                TimelineEvent::Fault(what, effect, input) => {
                    let what = Arc::new(what);
                    self.log.push(
                        at,
                        Body::Fault(Arc::clone(&what), effect),
                        Origin::of_input(input),
                    );
                    self.faults.push_back(FaultRecord { at, what });
                }
                TimelineEvent::CreatedId(run, id) => {
                    self.created_ids.push_back(CreatedId { at, run, id });
                }
                TimelineEvent::Result(run, checksum) => {
                    self.results.push_back(CommandResult { at, run, checksum });
                }
                TimelineEvent::Request(run, key) => requests.push((run, key)),
                TimelineEvent::Typed(command, line) => {
                    pending
                        .insert(begin(Source {
                            command,
                            client: None,
                        }))
                        .typed = Some(line);
                }
                TimelineEvent::Output(source, written) => {
                    pending.get_or_insert_with(|| begin(source)).add(written);
                }
                TimelineEvent::Ended(source, summary) => {
                    pending.get_or_insert_with(|| begin(source)).end = Some(summary);
                }
                TimelineEvent::Delivered(next) => delivery = next,
                TimelineEvent::Observed(observation) => self.record_observation(scene, observation),
            }
        }
        if let Some(done) = pending {
            self.log.push_output(at, done);
        }
        // The entry that shows a response may only just have been added.
        for (run, key) in requests {
            self.log.add_request(at, run, key);
        }
    }

    fn record_observation(&mut self, scene: &Scene, observation: Observation) {
        let at = scene.position();
        match observation {
            Observation::Event(event, decision) => {
                self.log.push_event(
                    at,
                    scene.names().name(event),
                    None,
                    Origin::of_decision(decision),
                );
            }
            Observation::RequestEvent {
                event,
                request,
                input,
            } => {
                self.log.push_event(
                    at,
                    scene.names().name(event),
                    None,
                    Origin::of_request(at, request, input),
                );
            }
            Observation::Client(run, event) => {
                let mut event = scene.names().name(event);
                let lease = event.claim.lease();
                event
                    .names
                    .leases
                    .extend(lease.map(|lease| (lease, self.lease_letter(lease))));
                self.client_notes.push_back(ClientNote {
                    at,
                    next_entry: self.log.dropped + self.log.entries.len() as u64,
                    run,
                    event: Arc::new(event),
                });
            }
            Observation::Lease(lease, what) => self.record_lease_event(at, lease, what),
            Observation::Expiry {
                lease,
                request,
                keys,
                revision,
            } => {
                self.record_lease_event(at, lease, LeaseEvent::Expired);
                let mut event = scene.names().name(Event::LeaseExpired(lease, keys));
                event.names.leases.push((lease, self.lease_letter(lease)));
                let origin = Origin::of_request(at, request, None);
                self.log.push_event(at, event, revision, origin);
            }
            Observation::Leader {
                leader,
                name,
                campaign_started,
            } => self.elections.push_back(LeaderChange {
                at,
                leader_term_and_index: leader,
                name,
                campaign_started,
            }),
            Observation::Vote => self.votes.push_back(at),
            Observation::Commit { index, term, kind } => {
                self.commits.push_back(CommitRecord {
                    at,
                    index,
                    term,
                    kind,
                });
            }
            Observation::Write {
                revision,
                request,
                ends_lease,
            } => {
                let last_change = self
                    .faults
                    .last()
                    .map(|fault| fault.at)
                    .max(self.elections.last().map(|election| election.at));
                let previous = self.writes.last().filter(|previous| {
                    !ends_lease
                        && !previous.ends_lease
                        && previous.at.inputs == at.inputs
                        && last_change <= Some(previous.at)
                });
                let earlier_in_series =
                    previous.map_or(0, |previous| previous.earlier_in_series + 1);
                self.writes.push_back(WriteRecord {
                    at,
                    revision,
                    request,
                    ends_lease,
                    earlier_in_series,
                });
            }
            Observation::Reconfigured => self.reconfigurations.push_back(at),
        }
    }

    fn record_lease_event(&mut self, at: Position, lease: LeaseId, what: LeaseEvent) {
        self.leases.push_back(LeaseRecord { at, lease, what });
        self.grant_count += u64::from(what == LeaseEvent::Granted);
        if what == LeaseEvent::Granted && !self.lease_numbers.contains_key(&lease) {
            self.lease_numbers.insert(lease, self.grant_count);
        }
    }

    /// See [`crate::Session::lease_letter`].
    pub(crate) fn lease_letter(&self, id: LeaseId) -> String {
        match self.lease_numbers.get(&id) {
            Some(number) => lesson::lease_label(*number),
            None => format!("{:04x}", id.0 & 0xffff),
        }
    }

    pub(crate) fn lease_with_letter(&self, name: &str) -> Option<LeaseId> {
        let mut leases = self.lease_numbers.iter();
        leases
            .find(|(_, number)| lesson::lease_label(**number) == name)
            .map(|(id, _)| *id)
    }

    /// Returns a copy without the events after `here`, for a branch that forks there.
    pub(super) fn truncated_at(&self, here: Position) -> Self {
        let leases = events_up_to(&self.leases, here, |lease_record| lease_record.at);
        let later = self.leases.iter().skip(leases.len());
        let later_grants = later
            .filter(|record| record.what == LeaseEvent::Granted)
            .count();
        let grant_count = self.grant_count - later_grants as u64;
        let mut lease_numbers = self.lease_numbers.clone();
        lease_numbers.retain(|_, number| *number <= grant_count);
        Self {
            log: self.log.truncated_at(here),
            client_notes: events_up_to(&self.client_notes, here, |note| note.at),
            writes: events_up_to(&self.writes, here, |write| write.at),
            reconfigurations: events_up_to(&self.reconfigurations, here, |at| *at),
            lease_numbers,
            grant_count,
            elections: events_up_to(&self.elections, here, |change| change.at),
            commits: events_up_to(&self.commits, here, |committed| committed.at),
            leases,
            faults: events_up_to(&self.faults, here, |fault| fault.at),
            commands: events_up_to(&self.commands, here, |started| started.at),
            created_ids: events_up_to(&self.created_ids, here, |created| created.at),
            results: events_up_to(&self.results, here, |result| result.at),
            votes: events_up_to(&self.votes, here, |at| *at),
        }
    }

    /// Drops all events that precede the given position.
    pub(super) fn discard_before(&mut self, before: Position) {
        self.log.discard_before(before);
        self.client_notes = events_from(&self.client_notes, before, |note| note.at);
        self.writes = events_from(&self.writes, before, |write| write.at);
        self.reconfigurations = events_from(&self.reconfigurations, before, |at| *at);
        let discarded = self.leases.iter().take_while(|record| record.at < before);
        for ended in discarded.filter(|record| record.what != LeaseEvent::Granted) {
            self.lease_numbers.remove(&ended.lease);
        }
        self.elections = events_from(&self.elections, before, |change| change.at);
        self.commits = events_from(&self.commits, before, |committed| committed.at);
        self.leases = events_from(&self.leases, before, |lease_record| lease_record.at);
        self.faults = events_from(&self.faults, before, |fault| fault.at);
        self.commands = events_from(&self.commands, before, |started| started.at);
        self.created_ids = events_from(&self.created_ids, before, |created| created.at);
        self.results = events_from(&self.results, before, |result| result.at);
        self.votes = events_from(&self.votes, before, |at| *at);
    }

    /// Returns the nearest landmark of the given kind before or after `here`.
    pub(super) fn find_landmark(
        &self,
        which: Landmark,
        here: Position,
        forward: bool,
    ) -> Option<ReplayTarget> {
        let search = DirectionalSearch { here, forward };
        let found = match which {
            Landmark::Commit => search.find_nearest(&self.commits, |committed| Some(committed.at)),
            Landmark::Election => return self.find_election(&search),
            Landmark::Expiry => search.find_nearest(&self.leases, |lease_record| {
                (lease_record.what == LeaseEvent::Expired).then_some(lease_record.at)
            }),
            Landmark::Fault => search.find_nearest(&self.faults, |fault| Some(fault.at)),
            Landmark::Command => search.find_nearest(&self.commands, |started| Some(started.at)),
        };
        found.map(ReplayTarget::At)
    }

    /// Returns the time to seek to in order to step over one timeline event, such as a commit, vote
    /// or fault. Returns `None` if there is no such event.
    ///
    /// The result is always just before an event, so both directions stop at the same times: before
    /// the latest event at or before `here` when going backward, and before the second event after
    /// `here` when going forward.
    pub(super) fn time_of_adjacent_change(&self, here: Micros, forward: bool) -> Option<Micros> {
        let elections = self.elections.iter();
        let asked = elections
            .clone()
            .filter_map(|change| change.campaign_started);
        let changes = (self.commits.iter().map(|committed| committed.at))
            .chain(self.leases.iter().map(|lease_record| lease_record.at))
            .chain(self.faults.iter().map(|fault| fault.at))
            .chain(self.commands.iter().map(|started| started.at))
            .chain(self.votes.iter().copied())
            .chain(elections.map(|change| change.at))
            .map(|position| position.stamp.time)
            .chain(asked);
        if !forward {
            let last = changes.filter(|time| *time <= here).max()?;
            return Some(Micros(last.0.saturating_sub(1)));
        }
        let later: Vec<Micros> = changes.filter(|time| *time > here).collect();
        let next = *later.iter().min()?;
        let after = later.into_iter().filter(|time| *time > next).min()?;
        Some(Micros(after.0 - 1))
    }

    /// Returns the nearest election landmark. A backward search finds the start of a campaign. A
    /// forward search finds the next campaign start or elected leader, whichever comes first.
    fn find_election(&self, search: &DirectionalSearch) -> Option<ReplayTarget> {
        let now = search.here.stamp.time;
        let asked = || {
            self.elections
                .iter()
                .filter_map(|election| election.campaign_started)
        };
        if !search.forward {
            return asked().rfind(|time| *time < now).map(ReplayTarget::Time);
        }
        let asked = asked().find(|time| *time > now);
        let change = search.find_nearest(&self.elections, |change| {
            change.leader_term_and_index.map(|_| change.at)
        });
        match (asked, change) {
            (Some(asked), Some(change)) if asked > change.stamp.time => {
                Some(ReplayTarget::At(change))
            }
            (Some(asked), _) => Some(ReplayTarget::Time(asked)),
            (None, change) => change.map(ReplayTarget::At),
        }
    }
}

struct DirectionalSearch {
    here: Position,
    forward: bool,
}

impl DirectionalSearch {
    fn find_nearest<T: Clone>(
        &self,
        events: &List<T>,
        at: impl Fn(&T) -> Option<Position>,
    ) -> Option<Position> {
        if self.forward {
            events
                .iter()
                .filter_map(at)
                .find(|position| *position > self.here)
        } else {
            events
                .iter()
                .rev()
                .filter_map(at)
                .find(|position| *position < self.here)
        }
    }
}

/// Returns the number of leading items that satisfy `predicate`, using binary search. All such
/// items must precede the others.
pub(crate) fn partition_point<T: Clone>(events: &List<T>, predicate: impl Fn(&T) -> bool) -> usize {
    let (mut low, mut high) = (0, events.len());
    while low < high {
        let middle = low + (high - low) / 2;
        if events.get(middle).is_some_and(&predicate) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    low
}

fn events_up_to<T: Clone>(
    events: &List<T>,
    here: Position,
    at: impl Fn(&T) -> Position,
) -> List<T> {
    events.take(partition_point(events, |value| at(value) <= here))
}

fn events_from<T: Clone>(events: &List<T>, here: Position, at: impl Fn(&T) -> Position) -> List<T> {
    events.skip(partition_point(events, |value| at(value) < here))
}
