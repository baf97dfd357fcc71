//! Watches a replay until one election or one write has an outcome.

use etcd::api::{Request, Response, Rpc};
use explanation::{Failure, Quoted, Span, Subject, joins_lock_queue, key_first_in_line, subjects};
use raft::Role;
use session::{
    Rebase, Session,
    model::{ConsoleQuery, EntryContent, Event},
    view::{RequestKey, WriteOutcome, WriteStatus},
};
use sim::{Node, Owner, Power, Trail, World};
use units::{Index, MemberIndex, Micros, Term};

use crate::{Heard, Outcome, WriteFate};

/// How many election timeouts after the original's outcome a replay still waits for its own.
const PATIENCE_TIMEOUTS: u64 = 10;

fn deadline_after(session: &Session, time: Micros) -> Micros {
    time + Micros(PATIENCE_TIMEOUTS * session.world().config().flags.election.0)
}

/// One write of the original.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Write {
    pub(crate) run: u64,
    pub(crate) call: u32,
    pub(crate) sent: Micros,
    pub(crate) rpc: Rpc,
}

impl Write {
    pub(crate) fn of_subject(subject: &Subject) -> Option<Self> {
        let Subject::Request(request) = subject else {
            return None;
        };
        let (RequestKey::Call(run, call), Some(rpc)) = (request.key, request.rpc) else {
            return None;
        };
        Some(Self {
            run,
            call,
            sent: request.since,
            rpc,
        })
    }

    pub(crate) fn trail<'a>(&self, world: &'a World) -> Option<&'a Trail> {
        world.request_trail_of_call(Owner(self.run), self.call)
    }

    /// Returns what has become of each attempt. A client repeats some calls on another member.
    pub(crate) fn outcomes(self, session: &Session) -> impl Iterator<Item = WriteOutcome> {
        let trails = session.world().trails();
        let own = trails.filter(move |trail| (trail.owner.0, trail.call) == (self.run, self.call));
        own.filter_map(|trail| session.outcome_of_request(trail.request))
    }

    /// Returns the same write in a replay, once its command has started.
    pub(crate) fn in_replay(self, rebase: &Rebase) -> Option<Self> {
        Some(Self {
            run: rebase.pairing().new_run(self.run)?,
            ..self
        })
    }

    /// Returns the writes of other calls that were in progress at the same time.
    pub(crate) fn racers(&self, session: &Session) -> Vec<Self> {
        let (end, world) = (
            |trail: &Trail| trail.applied.unwrap_or(trail.named),
            session.world(),
        );
        let Some(own) = self.trail(world) else {
            return Vec::new();
        };
        let overlapping = world.trails().filter(|other| {
            other.request != own.request && other.named <= end(own) && own.named <= end(other)
        });
        let calls = overlapping.filter_map(|other| {
            session.latest_exchange(RequestKey::Call(other.owner.0, other.call))
        });
        calls
            .filter_map(|request| Self::of_subject(&Subject::Request(request)))
            .collect()
    }
}

#[derive(Clone, Debug)]
pub(crate) enum Probe {
    Election(ElectionProbe),
    Write(WriteProbe),
}

impl Probe {
    /// Returns the outcome, once the replay has one. Call it after each step. `is_over` forces a result.
    pub(crate) fn observe(&mut self, rebase: &Rebase, is_over: bool) -> Option<Outcome> {
        match self {
            Self::Election(probe) => probe.observe(rebase.session().world(), is_over),
            Self::Write(probe) => probe.observe(rebase, is_over),
        }
    }

    /// Returns the replay's console entry that has the outcome, and the index of its subject.
    pub(crate) fn find_entry(&self, rebase: &Rebase) -> Option<(u64, usize)> {
        let (session, mut query) = (rebase.session(), ConsoleQuery::latest(usize::MAX));
        match self {
            Self::Election(_) => {
                query.first_id = rebase.pairing().first_entry();
                let is_win =
                    |content: &EntryContent| matches!(content.event(), Some(Event::Elected(..)));
                Some((
                    session
                        .console(&query)
                        .entries
                        .iter()
                        .find(|entry| is_win(&entry.content))?
                        .id,
                    0,
                ))
            }
            Self::Write(probe) => {
                let write = probe.write.in_replay(rebase)?;
                query.run = Some(write.run);
                let is_own = |subject: &Subject| {
                    Write::of_subject(subject).is_some_and(|other| other.call == write.call)
                };
                let entries = session.console(&query).entries;
                entries.iter().find_map(|entry| {
                    Some((
                        entry.id,
                        subjects(session, entry.id).iter().position(is_own)?,
                    ))
                })
            }
        }
    }
}

#[derive(Clone, Debug)]
pub(crate) struct ElectionProbe {
    /// The term of the latest leader at the start.
    term: Term,
    started: Micros,
    deadline: Micros,
    pub(crate) has_committed_entries: bool,
    /// The running voters that lost, each with whether its log was behind the winner's.
    pub(crate) losers: Vec<(MemberIndex, bool)>,
}

fn leader_term(node: &Node) -> Option<Term> {
    let raft = node.server()?.raft();
    (raft.role() == Role::Leader).then(|| raft.term())
}

impl ElectionProbe {
    /// `time` is when the original's round began.
    pub(crate) fn new(start: &Session, time: Micros) -> Self {
        Self {
            term: start
                .world()
                .nodes()
                .filter_map(leader_term)
                .max()
                .unwrap_or_default(),
            started: start.now(),
            deadline: deadline_after(start, time),
            has_committed_entries: true,
            losers: Vec::new(),
        }
    }

    fn observe(&mut self, world: &World, is_over: bool) -> Option<Outcome> {
        let mut nodes = world.nodes().enumerate();
        let Some((member, winner)) = nodes.find(|(_, node)| leader_term(node) > Some(self.term))
        else {
            let waited = Span(self.deadline.since(self.started));
            return (is_over || world.now() > self.deadline).then_some(Outcome::NoWinner(waited));
        };
        let raft = winner.server()?.raft();
        let log = raft.log();
        // The winner has just appended an entry of its own term.
        let last = Index(log.last_index().0.saturating_sub(1));
        for (loser, node) in world
            .nodes()
            .enumerate()
            .filter(|(_, node)| node.is_member() && node.identity().id != raft.id())
        {
            let own = node.server().map(|server| server.raft().log());
            let committed = own
                .map_or(node.disk().hard_state().commit, |own| own.committed())
                .max(node.state().consistent_index());
            let term = own.map_or(node.disk().term(committed), |own| own.term(committed));
            self.has_committed_entries &= committed <= last
                && term
                    .zip(log.term(committed))
                    .is_none_or(|(own, other)| own == other);
            if let Some(own) = own.filter(|_| {
                node.power() == Power::Up && raft.configuration().is_voter(node.identity().id)
            }) {
                let is_behind = (Some(own.last_term()), own.last_index()) < (log.term(last), last);
                self.losers.push((MemberIndex(loser), is_behind));
            }
        }
        Some(Outcome::Winner(MemberIndex(member)))
    }
}

#[derive(Clone, Debug)]
pub(crate) struct WriteProbe {
    pub(crate) write: Write,
    racers: Vec<Write>,
    deadline: Micros,
    /// The client's result, and the key if it put one.
    heard: Option<(Heard, Option<Vec<u8>>)>,
}

fn describe_result(request: &Request, result: Result<&Response, &etcd::api::Error>) -> Heard {
    match (request, result) {
        (_, Err(error)) => Heard::Error(Failure::Error(error.clone())),
        (Request::Txn(request), Ok(Response::Txn(response))) if joins_lock_queue(request) => {
            Heard::Queued(key_first_in_line(request, response).is_some())
        }
        (Request::Txn(request), Ok(Response::Txn(response))) if !request.compare.is_empty() => {
            Heard::Compared(response.succeeded)
        }
        _ => Heard::Ok,
    }
}

impl WriteProbe {
    pub(crate) fn new(session: &Session, write: Write, racers: Vec<Write>) -> Self {
        // The client may wait for several seconds before the cluster's own timeouts matter.
        let deadline = deadline_after(session, deadline_after(session, write.sent));
        Self {
            write,
            racers,
            deadline,
            heard: None,
        }
    }

    pub(crate) fn observe(&mut self, rebase: &Rebase, is_over: bool) -> Option<Outcome> {
        let (session, now) = (rebase.session(), rebase.session().now());
        let is_over = is_over || now > self.deadline;
        let write = self.write.in_replay(rebase);
        let call = write.and_then(|write| session.recent_call((write.run, write.call)));
        if self.heard.is_none() {
            match call {
                Some((request, _)) if request.rpc() != self.write.rpc => {
                    return Some(Outcome::NotSent);
                }
                Some((request, Some(result))) => {
                    let key = match request {
                        Request::Put(put) if !self.racers.is_empty() => Some(put.key.to_vec()),
                        _ => None,
                    };
                    self.heard = Some((describe_result(request, result), key));
                }
                None if is_over => return Some(Outcome::NotSent),
                _ => {}
            }
        }
        let has_result = |racer: &Write| {
            let call = racer
                .in_replay(rebase)
                .and_then(|racer| session.recent_call((racer.run, racer.call)));
            call.is_some_and(|(_, result)| result.is_some())
        };
        if !is_over && (self.heard.is_none() || !self.racers.iter().all(has_result)) {
            return None;
        }
        let attempts = Vec::from_iter(write?.outcomes(session).map(|attempt| attempt.outcome));
        let fate = if attempts
            .iter()
            .any(|status| matches!(status, WriteStatus::Committed { .. }))
        {
            WriteFate::Committed
        } else if attempts.iter().any(WriteStatus::is_undecided) {
            is_over.then_some(WriteFate::Undecided)?
        } else {
            WriteFate::Lost
        };
        let (heard, key) = self.heard.clone().unwrap_or((Heard::Nothing, None));
        let pair = key
            .filter(|_| heard == Heard::Ok)
            .and_then(|key| crate::keys::state_of(session)?.store.get(&key));
        Some(Outcome::Write(
            heard,
            fate,
            pair.map(|pair| (Quoted(pair.key), Quoted(pair.value))),
        ))
    }
}
