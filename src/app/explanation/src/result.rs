//! Chooses the answer and the advice for a client's call.

use etcd::api::{
    Code, Error, Request, Response, StreamRequest, StreamResponse, TxnRequest, TxnResponse,
};
use etcd::record::request_id_of;
use raft::Role;
use session::{
    Session,
    model::Comparison,
    view::{WriteOutcome, WriteStatus},
};
use sim::{
    Node, Power, Trail,
    facts::{ClientFact, ClientMessage, Reply},
};
use units::{Index, MemberIndex, MemberSet};

use crate::{
    Advice, Answer, Condition, Failure, MemberState, Quoted, Span,
    faults::{has_majority, missing_for_majority},
    lock::{is_queued_behind, key_first_in_line},
    progress::Progress,
    recording::{At, Connection, Recording},
    write::Commit,
};

/// Everything that the answer is chosen from.
pub(crate) struct Call<'a> {
    pub(crate) session: &'a Session,
    pub(crate) recording: &'a Recording,
    pub(crate) connection: Connection,
    pub(crate) progress: Progress,
    /// The call's steps up to its result.
    pub(crate) facts: &'a [(At, Option<usize>, &'a ClientFact)],
    pub(crate) commit: Option<Commit>,
    pub(crate) read: Option<Answer>,
    /// The leader whose answer a follower relayed, and where it gave that.
    pub(crate) asked_leader: Option<(usize, Option<At>)>,
}

impl Call<'_> {
    pub(crate) fn answer(self) -> (Answer, Option<Advice>) {
        let Some(&(at, member, _)) = self.facts.last() else {
            return (Answer::Unknown, None);
        };
        let writes = self.progress.requests.iter().filter_map(|(_, request)| {
            self.session
                .world()
                .trail(*request)
                .zip(self.session.outcome_of_request(*request))
        });
        let is_definite = writes
            .clone()
            .next_back()
            .is_some_and(|(trail, _)| trail.answered.is_some());
        let write = writes.max_by_key(|(trail, write)| {
            (
                trail.applied.is_some(),
                matches!(write.outcome, WriteStatus::Committed { .. }),
                write.is_safe,
                write.outcome.is_undecided(),
                write.entry.is_some(),
            )
        });
        let reply = self.progress.end.as_ref().map(|(_, reply)| reply);
        match (
            member,
            write,
            reply.map(|reply| (reply, Failure::of(reply))),
        ) {
            (Some(member), _, Some((reply, None))) => {
                (self.answer_success(MemberIndex(member), reply), None)
            }
            (_, Some((trail, _)), Some((_, Some(error))))
                if is_definite && trail.applied.is_some() =>
            {
                (Answer::FailedWhenApplied(error), None)
            }
            (_, Some((trail, write)), _) if !is_definite => self.answer_open_write(trail, &write),
            (Some(member), _, result) => {
                self.answer_failure(member, result.and_then(|(_, error)| error))
            }
            (None, ..) => (
                Answer::NoEndpoint,
                advise_on_stopped_member(&self.recording.moments[at.0].before),
            ),
        }
    }

    /// Says what has become of a write whose client has no definite result, as of the playhead.
    fn answer_open_write(&self, trail: &Trail, write: &WriteOutcome) -> (Answer, Option<Advice>) {
        let (world, has_failed, member) = (
            self.session.world(),
            self.progress.end.is_some(),
            MemberIndex(trail.member),
        );
        let states = MemberState::all_in(world);
        let missing = missing_for_majority(&states, trail.member);
        let lacks_majority = !(0..states.len()).any(|member| has_majority(&states, member));
        let is_own = |entry: &raft::Entry| request_id_of(entry.kind, &entry.data) == trail.request;
        let members_with = |has: &dyn Fn(&Node, Index) -> bool| -> MemberSet {
            let nodes = world.nodes().enumerate();
            nodes
                .filter(|(_, node)| write.entry.is_some_and(|(index, _)| has(node, index)))
                .map(|(member, _)| member)
                .collect()
        };
        let holders = members_with(&|node, index| {
            node.server()
                .map_or(node.disk().entry(index), |server| {
                    server.raft().log().entry(index)
                })
                .is_some_and(is_own)
        });
        let informed = members_with(&|node, index| {
            node.power() == Power::Up
                && node
                    .server()
                    .is_some_and(|server| server.raft().log().committed() >= index)
        });
        let answer = match &write.outcome {
            WriteStatus::Committed { .. } if trail.applied.is_none() && informed.is_empty() => {
                Answer::CommittedUnapplied(lacks_majority)
            }
            WriteStatus::Committed { .. } => Answer::CommittedUnheard(has_failed),
            WriteStatus::Open if write.is_safe => Answer::Safe(
                members_with(&|node, index| {
                    node.disk().synced_index() >= index
                        && node.disk().entry(index).is_some_and(is_own)
                }),
                lacks_majority,
            ),
            WriteStatus::Open if holders.is_empty() => Answer::OnItsWay,
            WriteStatus::Open
                if let Some(missing) = missing.filter(|_| holders.contains(trail.member)) =>
            {
                Answer::UndecidedWithoutMajority(holders, member, missing)
            }
            WriteStatus::Open => Answer::Undecided(holders),
            WriteStatus::Waits { .. } => Answer::WaitsForLeader(member),
            WriteStatus::NeverProposed { .. } => Answer::NeverProposed(member),
            // Only a damaged disk can lose a committed entry.
            WriteStatus::InNoLog if self.commit.is_some() => Answer::LostWithMembers,
            WriteStatus::InNoLog => Answer::InNoLog,
            WriteStatus::Replaced { by, .. } => Answer::Replaced(by.term),
            WriteStatus::Lost { .. } => Answer::LostWithMembers,
        };
        // A majority that was lost only after the client's failure has nothing to do with that.
        let at_failure = self
            .progress
            .last_moment
            .map_or(&states[..], |last| &self.recording.moments[last].before);
        let lacked_majority = !(0..at_failure.len()).any(|member| has_majority(at_failure, member))
            || trail.member < at_failure.len()
                && missing_for_majority(at_failure, trail.member).is_some();
        let advice = match lacked_majority && (missing.is_some() || lacks_majority) {
            true => Advice::RestoreMajorityAndCheck,
            false => Advice::CheckBeforeRetrying,
        };
        (answer, has_failed.then_some(advice))
    }

    fn answer_success(&self, member: MemberIndex, reply: &Reply) -> Answer {
        let leader = self
            .asked_leader
            .map_or(member, |(leader, _)| MemberIndex(leader));
        match (&self.progress.message, reply) {
            (
                Some(ClientMessage::Call(Request::Txn(request))),
                Reply::Call(Response::Txn(response)),
            ) if !request.compare.is_empty() => {
                answer_transaction(request, response, &self.progress.comparisons)
            }
            _ if let Some(freshness) = &self.progress.freshness => freshness.clone(),
            (Some(ClientMessage::Stream(StreamRequest::WatchCreate(watch))), _) => {
                match is_queued_behind(self.session, self.connection, &watch.key) {
                    true => Answer::WaitsBehind(Quoted::new(&watch.key)),
                    false => Answer::Watching(member, Quoted::new(&watch.key)),
                }
            }
            (
                _,
                Reply::Stream(StreamResponse::LeaseKeepAlive(renewal))
                | Reply::Call(Response::LeaseKeepAlive(renewal)),
            ) => match renewal.ttl {
                ..=0 => Answer::LeaseWasGone,
                ttl => self.answer_renewal(leader, ttl),
            },
            (_, Reply::Call(Response::LeaseGrant(lease))) if let Some(commit) = self.commit => {
                Answer::LeaseGranted(commit.leader, lease.ttl)
            }
            (_, Reply::Call(Response::LeaseTimeToLive(lease))) => match lease.ttl {
                -1 if lease.granted_ttl == 0 => Answer::NoSuchLease,
                ttl => Answer::TimeLeft(leader, ttl),
            },
            _ => match (self.commit, &self.read) {
                (
                    Some(Commit {
                        leader: old,
                        repeated_by: Some((leader, term)),
                        ..
                    }),
                    _,
                ) if old != member => Answer::CommittedAgain(old, member, leader, term),
                (Some(commit), _) if commit.is_in_later_term => {
                    Answer::CommittedInLaterTerm(commit.leader, commit.term)
                }
                (Some(commit), _) => {
                    Answer::Committed(commit.leader, commit.confirmed, commit.voters)
                }
                (_, Some(read)) => read.clone(),
                _ if leader != member => Answer::AskedLeader(member, leader),
                _ if self.has_replied_at_once() => Answer::AnsweredAlone(member),
                _ => Answer::Answered(member),
            },
        }
    }

    fn place_of_reply(&self) -> Option<At> {
        let reply = self
            .facts
            .iter()
            .rfind(|fact| matches!(fact.2, ClientFact::Replied(_)));
        reply.map(|fact| fact.0)
    }

    /// Whether the member replied in the step in which it read the request.
    fn has_replied_at_once(&self) -> bool {
        let arrival = self
            .facts
            .iter()
            .rfind(|fact| *fact.2 == ClientFact::Received);
        arrival
            .zip(self.place_of_reply())
            .is_some_and(|(arrival, reply)| arrival.0.0 == reply.0)
    }

    fn answer_renewal(&self, leader: MemberIndex, ttl: i64) -> Answer {
        let renewed = self
            .asked_leader
            .map_or(self.place_of_reply(), |(_, at)| at);
        let states = renewed.map_or(&[][..], |at| &self.recording.moments[at.0].before);
        let own_term = states.get(leader.0).map(|state| state.term);
        match states
            .iter()
            .position(|state| state.role == Some(Role::Leader) && Some(state.term) > own_term)
        {
            Some(newer) => Answer::RenewedByOldLeader(leader, MemberIndex(newer)),
            None => Answer::Renewed(leader, ttl),
        }
    }

    /// Returns the last member that was elected while the client waited, and how long after the call began.
    fn latest_election(&self) -> Option<(MemberIndex, Span)> {
        let (first, last) = (self.facts.first()?.0, self.facts.last()?.0);
        let mut decisions = self.recording.decisions();
        let (at, member, ..) = decisions.rfind(|(at, .., decision)| {
            (first..last).contains(at) && matches!(decision, raft::Decision::Elected { .. })
        })?;
        Some((
            MemberIndex(member),
            Span(self.recording.time(at).since(self.recording.time(first))),
        ))
    }

    /// `error` is `None` if the client has no result.
    fn answer_failure(&self, member: usize, error: Option<Failure>) -> (Answer, Option<Advice>) {
        let (moments, who) = (&self.recording.moments, MemberIndex(member));
        // What last decided the call's fate. Everything after that only carries the news to the client.
        let cause = self
            .facts
            .iter()
            .rfind(|fact| !matches!(fact.2, ClientFact::Heard(_) | ClientFact::Returned(_)));
        let has_heard = self
            .facts
            .iter()
            .rev()
            .take_while(|fact| Some(fact.0) > cause.map(|cause| cause.0))
            .any(|fact| matches!(fact.2, ClientFact::Heard(_)));
        let states = match (cause, self.progress.last_moment) {
            (Some((at, _, ClientFact::Broke)), _) => &moments[at.0].after,
            (Some((at, _, ClientFact::Replied(_))), _) if has_heard => &moments[at.0].before,
            // The next command can change the cluster in the step in which a client gets its result.
            (_, Some(last)) if member < moments[last].before.len() => &moments[last].before,
            _ => &moments[moments.len() - 1].after,
        };
        let is_local = matches!(&self.progress.message, Some(ClientMessage::Call(Request::Range(range))) if range.serializable);
        let may_have_written = matches!(
            self.progress.message,
            Some(ClientMessage::Call(
                Request::Put(_) | Request::DeleteRange(_) | Request::Txn(_)
            ))
        );
        let (cause, power) = (cause.map(|fact| fact.2), states[member].power);
        let is_unavailable = |reply: &Reply| matches!(reply, Reply::Error(error) if matches!(error.code(), Code::Unavailable | Code::DeadlineExceeded));
        let has_reached_member = match cause {
            Some(ClientFact::Replied(reply)) => is_unavailable(reply),
            _ => cause == Some(&ClientFact::Received),
        };
        let missing =
            missing_for_majority(states, member).filter(|_| has_reached_member && !is_local);
        match (cause, error) {
            (Some(ClientFact::Replied(reply)), Some(error))
                if has_heard && !is_unavailable(reply) =>
            {
                (Answer::Rejected(who, error), None)
            }
            (cause, _) if power != Power::Up && !matches!(cause, Some(ClientFact::Replied(_))) => (
                Answer::MemberStopped(who, power == Power::Frozen),
                may_have_written
                    .then_some(Advice::CheckBeforeRetrying)
                    .or(advise_on_stopped_member(states)),
            ),
            (Some(ClientFact::Unreachable), _) => (Answer::NoEndpoint, None),
            _ if let Some(missing) = missing => (
                Answer::NoMajority(who, missing),
                Some(Advice::RestoreMajority),
            ),
            (_, Some(Failure::Error(Error::DeadlineExceeded)))
                if let Some((leader, waited)) = self
                    .latest_election()
                    .filter(|_| has_reached_member && !is_local) =>
            {
                (Answer::TimedOutOverElection(who, leader, waited), None)
            }
            (_, Some(error)) => (Answer::Failed(who, error), None),
            (_, None) if self.progress.last_moment.is_some() => (Answer::Abandoned(who), None),
            (_, None) => (Answer::NoReplyYet(who), None),
        }
    }
}

/// Returns `None` if no member has stopped.
fn advise_on_stopped_member(states: &[MemberState]) -> Option<Advice> {
    let voters = || states.iter().filter(|state| state.is_voter);
    let (running, all) = (
        voters().filter(|state| state.power == Power::Up).count(),
        voters().count(),
    );
    (running < all).then_some(if 2 * running > all {
        Advice::UseAllEndpoints
    } else {
        Advice::StartMajority
    })
}

fn answer_transaction(
    request: &TxnRequest,
    response: &TxnResponse,
    comparisons: &[Comparison],
) -> Answer {
    if let Some(key) = key_first_in_line(request, response) {
        return Answer::WasFirstInLine(Quoted::new(key));
    }
    match (
        response.succeeded,
        comparisons,
        comparisons.iter().find(|comparison| !comparison.holds),
    ) {
        (true, [only], None) if request.compare.len() == 1 => {
            Answer::ComparisonHeld(Condition(only.clone()))
        }
        (false, _, Some(failed)) => Answer::ComparisonFailed(Condition(failed.clone())),
        _ => Answer::Compared(response.succeeded),
    }
}
