//! Chooses the answer and the advice for a client's call.

use etcd::api::{Error, Request, Response, StreamRequest, StreamResponse, TxnRequest, TxnResponse};
use raft::Role;
use session::{
    Session,
    model::Comparison,
    view::{WriteOutcome, WriteStatus},
};
use sim::facts::{ClientFact, ClientMessage, Reply};

use crate::{
    Advice, Answer, MemberState,
    builder::out_of_reach,
    call::{Progress, error_text},
    lock::{is_queued_behind, key_first_in_line},
    recording::{At, Connection, Moment, Recording},
    sentences::quote,
    write::Commit,
};

/// Everything that the answer is chosen from.
pub(crate) struct Call<'a> {
    pub(crate) session: &'a Session,
    pub(crate) recording: &'a Recording,
    pub(crate) connection: Connection,
    pub(crate) progress: Progress,
    /// The call's last step up to its result.
    pub(crate) last: Option<(At, Option<usize>, &'a ClientFact)>,
    pub(crate) commit: Option<Commit>,
    pub(crate) read: Option<Answer>,
    pub(crate) asked_leader: Option<usize>,
}

impl Call<'_> {
    pub(crate) fn answer(self) -> (Answer, Option<Advice>) {
        let Some((at, member, _)) = self.last else {
            return (Answer::Unknown, None);
        };
        let outcomes = self
            .progress
            .requests
            .iter()
            .filter_map(|(_, request)| self.session.outcome_of_request(*request));
        let outcome = outcomes.max_by_key(|outcome| {
            (
                matches!(outcome.outcome, WriteStatus::Committed { .. }),
                outcome.outcome.is_undecided(),
            )
        });
        let reply = self.progress.end.as_ref().map(|(_, reply)| reply);
        let error = reply.and_then(error_text);
        let is_definite = self
            .progress
            .requests
            .last()
            .and_then(|(_, request)| self.session.world().trail(*request)?.answered)
            .is_some();
        match (member, outcome, error) {
            (Some(member), _, None) if reply.is_some() => (self.answer_success(member), None),
            (_, Some(outcome), Some(error)) if is_definite && outcome.entry.is_some() => {
                (Answer::FailedWhenApplied(error), None)
            }
            (_, Some(outcome), _) if !is_definite => self.answer_open_write(&outcome, member),
            (Some(member), _, error) => self.answer_failure(at, member, error),
            (None, ..) => (
                Answer::NoEndpoint,
                Some(advise_on_stopped_member(
                    &self.recording.moments[at.0].before,
                )),
            ),
        }
    }

    fn answer_open_write(
        &self,
        outcome: &WriteOutcome,
        member: Option<usize>,
    ) -> (Answer, Option<Advice>) {
        let (recording, has_failed) = (self.recording, self.progress.end.is_some());
        let states = recording
            .moments
            .last()
            .map_or(&[][..], |moment| &moment.after);
        let voters = states.iter().filter(|state| state.is_voter).count();
        let running = member.filter(|member| states[*member].power == sim::Power::Up);
        let without_majority = running
            .map(|member| (member, out_of_reach(states, member)))
            .filter(|(_, lost)| 2 * lost.len() >= voters);
        let advice = if without_majority.is_some() {
            Advice::RestoreMajorityAndCheck
        } else {
            Advice::CheckBeforeRetrying
        };
        let answer = match (answer_write(outcome, has_failed), without_majority) {
            (Answer::Undecided(holders), Some((member, lost)))
                if outcome.held_by.contains(&recording.name(member)) =>
            {
                Answer::UndecidedWithoutMajority(
                    holders,
                    recording.name(member),
                    recording.names(&lost),
                )
            }
            (answer, _) => answer,
        };
        (answer, has_failed.then_some(advice))
    }

    fn answer_success(&self, member: usize) -> Answer {
        let (recording, name) = (self.recording, self.recording.name(member));
        let Some((_, reply)) = &self.progress.end else {
            return Answer::Unknown;
        };
        match (&self.progress.message, reply) {
            (
                Some(ClientMessage::Call(Request::Txn(request))),
                Reply::Call(Response::Txn(response)),
            ) if !request.compare.is_empty() => {
                answer_transaction(request, response, &self.progress.comparisons)
            }
            (Some(ClientMessage::Call(Request::Range(range))), _) if range.serializable => {
                let revisions = self
                    .moment_of_reply()
                    .map_or(&[][..], |moment| &moment.revisions);
                match (revisions.get(member), revisions.iter().max()) {
                    (Some(own), Some(newest)) if own < newest => {
                        Answer::ReadStale(name, *own, *newest)
                    }
                    (own, _) => Answer::ReadOwnCopy(name, own.copied().unwrap_or_default()),
                }
            }
            (Some(ClientMessage::Stream(StreamRequest::WatchCreate(watch))), _) => {
                let key = quote(&watch.key);
                match is_queued_behind(self.session, self.connection, &watch.key) {
                    true => Answer::WaitsBehind(key),
                    false => Answer::Watching(name, key),
                }
            }
            (
                _,
                Reply::Stream(StreamResponse::LeaseKeepAlive(renewal))
                | Reply::Call(Response::LeaseKeepAlive(renewal)),
            ) => match renewal.ttl {
                ..=0 => Answer::LeaseWasGone,
                ttl => self.answer_renewal(self.asked_leader.unwrap_or(member), ttl),
            },
            (_, Reply::Call(Response::LeaseGrant(lease))) if let Some(commit) = self.commit => {
                Answer::LeaseGranted(recording.name(commit.leader), lease.ttl)
            }
            (_, Reply::Call(Response::LeaseTimeToLive(lease))) => match lease.ttl {
                -1 if lease.granted_ttl == 0 => Answer::NoSuchLease,
                ttl => Answer::TimeLeft(recording.name(self.asked_leader.unwrap_or(member)), ttl),
            },
            _ => match (self.commit, &self.read, self.asked_leader) {
                (Some(commit), ..) => Answer::Committed(
                    recording.name(commit.leader),
                    commit.confirmed,
                    commit.voters,
                ),
                (_, Some(read), _) => read.clone(),
                (_, _, Some(leader)) => Answer::AskedLeader(name, recording.name(leader)),
                _ if self.progress.requests.is_empty() => Answer::AnsweredAlone(name),
                _ => Answer::Answered(name),
            },
        }
    }

    fn moment_of_reply(&self) -> Option<&Moment> {
        let facts = self.recording.client_facts(self.connection);
        let mut replies = facts
            .iter()
            .filter(|fact| matches!(fact.2, ClientFact::Replied(_)));
        let (at, ..) = replies.rfind(|fact| self.last.is_some_and(|last| fact.0 <= last.0))?;
        Some(&self.recording.moments[at.0])
    }

    fn answer_renewal(&self, leader: usize, ttl: i64) -> Answer {
        let states = self
            .moment_of_reply()
            .map_or(&[][..], |moment| &moment.after);
        let own_term = states.get(leader).map(|state| state.term);
        let name = self.recording.name(leader);
        match states
            .iter()
            .position(|state| state.role == Some(Role::Leader) && Some(state.term) > own_term)
        {
            Some(newer) => Answer::RenewedByOldLeader(name, self.recording.name(newer)),
            None => Answer::Renewed(name, ttl),
        }
    }

    fn answer_failure(
        &self,
        at: At,
        member: usize,
        error: Option<String>,
    ) -> (Answer, Option<Advice>) {
        let (recording, name) = (self.recording, self.recording.name(member));
        let moment = self
            .progress
            .end
            .as_ref()
            .map_or(recording.moments.len() - 1, |_| at.0);
        // The next command can change the cluster in the step in which a client gets its result.
        let moment = &recording.moments[moment];
        let states = if error.is_some() && moment.before.len() == moment.after.len() {
            &moment.before
        } else {
            &moment.after
        };
        let lost = out_of_reach(states, member);
        let voters = states.iter().filter(|state| state.is_voter).count();
        let facts = recording.client_facts(self.connection);
        let has_replied = facts.iter().rev().find_map(|fact| match fact.2 {
            ClientFact::Replied(reply) => {
                Some(!matches!(reply.as_ref(), Reply::Error(error) if is_unavailable(error)))
            }
            ClientFact::Sent(_) | ClientFact::Broke | ClientFact::Unreachable => Some(false),
            _ => None,
        });
        let is_local = matches!(&self.progress.message, Some(ClientMessage::Call(Request::Range(range))) if range.serializable);
        let is_on_its_way =
            error.is_none() && !matches!(self.last, Some((_, _, ClientFact::Received)));
        let waits_for_majority = !is_local && !is_on_its_way;
        let may_have_written = matches!(
            self.progress.message,
            Some(ClientMessage::Call(
                Request::Put(_) | Request::DeleteRange(_) | Request::Txn(_)
            ))
        );
        match error {
            Some(error) if has_replied == Some(true) => (Answer::Rejected(name, error), None),
            _ if states[member].power != sim::Power::Up => (
                Answer::MemberStopped(name, states[member].power == sim::Power::Frozen),
                Some(if may_have_written {
                    Advice::CheckBeforeRetrying
                } else {
                    advise_on_stopped_member(states)
                }),
            ),
            _ if 2 * lost.len() >= voters && waits_for_majority => (
                Answer::NoMajority(name, recording.names(&lost)),
                Some(Advice::RestoreMajority),
            ),
            Some(error) => (Answer::Failed(name, error), None),
            None => (Answer::NoReplyYet(name), None),
        }
    }
}

fn advise_on_stopped_member(states: &[MemberState]) -> Advice {
    let voters = states.iter().filter(|state| state.is_voter);
    match 2 * voters
        .clone()
        .filter(|state| state.power == sim::Power::Up)
        .count()
        > voters.count()
    {
        true => Advice::UseAllEndpoints,
        false => Advice::StartMajority,
    }
}

fn is_unavailable(error: &Error) -> bool {
    matches!(
        error.code(),
        etcd::api::Code::Unavailable | etcd::api::Code::DeadlineExceeded
    )
}

fn answer_transaction(
    request: &TxnRequest,
    response: &TxnResponse,
    comparisons: &[Comparison],
) -> Answer {
    let condition = |Comparison {
                         target,
                         key,
                         operator,
                         expected,
                         ..
                     }: &Comparison| {
        format!(
            "{target}(\"{}\") {operator} \"{}\"",
            quote(key),
            quote(expected)
        )
    };
    if let Some(key) = key_first_in_line(request, response) {
        return Answer::WasFirstInLine(quote(key));
    }
    match (
        response.succeeded,
        comparisons,
        comparisons.iter().find(|comparison| !comparison.holds),
    ) {
        (true, [only], _) if request.compare.len() == 1 => Answer::ComparisonHeld(condition(only)),
        (
            false,
            _,
            Some(
                failed @ Comparison {
                    found: Some(found), ..
                },
            ),
        ) => Answer::ComparisonFailed(condition(failed), quote(found)),
        (false, _, Some(failed)) => Answer::ComparedMissingKey(condition(failed)),
        _ => Answer::Compared(response.succeeded),
    }
}

/// Says what has become of a write whose client has no definite result.
fn answer_write(outcome: &WriteOutcome, has_failed: bool) -> Answer {
    match &outcome.outcome {
        WriteStatus::Committed { .. } => Answer::CommittedUnheard(has_failed),
        WriteStatus::Open if outcome.held_by.is_empty() => Answer::OnItsWay,
        WriteStatus::Open => Answer::Undecided(outcome.held_by.join(", ")),
        WriteStatus::Waits { member } => Answer::WaitsForLeader(member.clone()),
        WriteStatus::NeverProposed { member } => Answer::NeverProposed(member.clone()),
        WriteStatus::InNoLog => Answer::InNoLog,
        WriteStatus::Replaced { by, .. } => Answer::Replaced(by.index.0, by.term.0),
        WriteStatus::Lost { .. } => Answer::LostWithMembers,
    }
}
