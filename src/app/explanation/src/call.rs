//! Explains a client's call, or one exchange on a stream: whom the client asked, and what it heard.

use etcd::{
    PeerMessage, ReadStage,
    api::{Error, Request, Response, Rpc, StreamRequest, StreamResponse},
};
use raft::Decision;
use session::{
    ReplayedStep, Session,
    model::{Comparison, EntryRequest},
    view::WriteStatus,
};
use sim::{
    Payload,
    facts::{ClientFact, ClientMessage, Fact, Reply},
};
use units::Micros;

use crate::{
    Arrow, Explanation, Fate, Lane, Span, Step,
    builder::Builder,
    read::{ReadRound, add_confirmation, add_round},
    recording::{At, Connection, Recording, SETTLING_TIME, client_fact},
    result::Call,
    rpc_name,
    sentences::quote,
    write::{add_watches, add_write},
};

/// How long before the end of a stream its replay starts.
const CLOSING_TIME: Micros = Micros::from_ms(100);

/// What is noted about a call during its replay, beyond the facts.
#[derive(Default)]
pub(crate) struct Progress {
    pub(crate) message: Option<ClientMessage>,
    /// The moment in which the client got its result, and that result.
    pub(crate) end: Option<(usize, Reply)>,
    /// The member and the request ID of each attempt that was proposed.
    pub(crate) requests: Vec<(usize, u64)>,
    read_rounds: Vec<ReadRound>,
    pub(crate) comparisons: Vec<Comparison>,
    ends_at: Option<Micros>,
}

impl Progress {
    fn note_facts(
        &mut self,
        step: &ReplayedStep<'_>,
        moment: usize,
        connection: Connection,
        ends_stream: bool,
    ) {
        for fact in &step.facts {
            if let Fact::Named {
                member,
                owner,
                call,
                request,
            } = fact
                && (*owner, *call) == connection
            {
                self.requests.push((*member, *request));
            }
            let end = match client_fact(fact, connection).map(|(_, what)| what) {
                Some(ClientFact::Sent(message)) => {
                    self.message.get_or_insert_with(|| *message.clone());
                    None
                }
                Some(ClientFact::Returned(result)) => {
                    Some(result.clone().map_or_else(Reply::Error, Reply::Call))
                }
                Some(ClientFact::Heard(reply)) => {
                    let is_stream = matches!(self.message, Some(ClientMessage::Stream(_)));
                    (if ends_stream {
                        is_last(reply)
                    } else {
                        is_stream
                    })
                    .then(|| *reply.clone())
                }
                _ => None,
            };
            if let (
                Some(ClientMessage::Call(Request::Txn(request))),
                Some(Reply::Call(Response::Txn(response))),
            ) = (&self.message, &end)
            {
                self.comparisons = step.comparisons(request, response);
            }
            self.end = self.end.take().or(end.map(|reply| (moment, reply)));
        }
    }

    fn note_read_round(
        &mut self,
        step: &ReplayedStep<'_>,
        moment: usize,
        (owner, number): Connection,
    ) {
        let world = step.world();
        let asked = world
            .pending_calls_of(owner)
            .find(|call| call.number == number)
            .and_then(|call| {
                match world
                    .node(call.member?)?
                    .server()?
                    .linearizable_read_progress(call.key)?
                {
                    ReadStage::Asked(context) => Some((call.member?, context)),
                    ReadStage::NextRound | ReadStage::Applies(_) => None,
                }
            });
        let open = self
            .read_rounds
            .last_mut()
            .filter(|round| round.end.is_none());
        if open.as_ref().map(|round| (round.member, round.context)) != asked {
            open.into_iter().for_each(|round| round.end = Some(moment));
            self.read_rounds
                .extend(asked.map(|(member, context)| ReadRound {
                    member,
                    context,
                    start: moment,
                    end: None,
                }));
        }
    }

    /// Returns when the replay can end, once the client has its result. `None` means the playhead.
    fn time_of_outcome(&self, session: &Session, now: Micros) -> Option<Micros> {
        let mut end = now;
        for (_, request) in &self.requests {
            end = end.max(
                match session
                    .outcome_of_request(*request)
                    .map(|outcome| outcome.outcome)
                {
                    Some(WriteStatus::Committed { .. }) => {
                        session.world().trail(*request)?.applied?
                    }
                    Some(WriteStatus::Replaced { at, .. }) => at?,
                    Some(WriteStatus::Lost { at }) => at,
                    Some(status) if status.is_undecided() => return None,
                    _ => now,
                },
            );
        }
        Some(end + SETTLING_TIME)
    }
}

/// Whether a reply ends its stream, or the watch or the renewals on it.
fn is_last(reply: &Reply) -> bool {
    match reply {
        Reply::Stream(StreamResponse::Watch(watch)) => watch.canceled,
        Reply::Stream(StreamResponse::LeaseKeepAlive(renewal)) => renewal.ttl <= 0,
        _ => true,
    }
}

pub(crate) fn explain(
    session: &Session,
    connection: Connection,
    request: EntryRequest,
) -> Explanation {
    let (mut recording, mut progress) = (Recording::default(), Progress::default());
    let lead = if request.ends_stream {
        CLOSING_TIME
    } else {
        Micros::ZERO
    };
    recording.record(session, request.since.since(lead), &mut |step, moment| {
        let now = step.world().now();
        if progress.end.is_none() {
            progress.note_facts(step, moment, connection, request.ends_stream);
            progress.note_read_round(step, moment, connection);
            progress.ends_at = progress
                .end
                .as_ref()
                .and_then(|_| progress.time_of_outcome(session, now));
        }
        progress.ends_at.is_none_or(|end| now <= end)
    });
    let mut builder = Builder::new(&recording);
    let mut facts = recording.client_facts(connection);
    facts.retain(|(at, ..)| progress.end.as_ref().is_none_or(|(end, _)| at.0 <= *end));
    add_client_rows(&mut builder, connection, &facts);
    let arrivals: Vec<(At, usize)> = facts
        .iter()
        .filter(|fact| *fact.2 == ClientFact::Received)
        .filter_map(|fact| Some((fact.0, fact.1?)))
        .collect();
    let mut asked_leader = None;
    for (at, member) in &arrivals {
        add_decisions_on_arrival(&mut builder, *at, *member);
        asked_leader = add_question_to_leader(&mut builder, *at, *member);
    }
    let mut commit = None;
    for (member, request) in &progress.requests {
        let (committed, revision) = add_write(&mut builder, *request, *member);
        revision
            .into_iter()
            .for_each(|revision| add_watches(&mut builder, revision));
        commit = committed.or(commit);
    }
    let rounds = progress
        .read_rounds
        .iter()
        .map(|round| add_round(&mut builder, *round));
    let read = match rounds.collect::<Vec<_>>().pop() {
        Some(read) => read,
        None => arrivals
            .last()
            .and_then(|(at, _)| add_confirmation(&mut builder, at.0, None)),
    };
    builder.add_leader_changes();
    let sent = facts
        .iter()
        .find(|fact| matches!(fact.2, ClientFact::Sent(_)));
    let result = progress
        .end
        .as_ref()
        .filter(|(_, reply)| error_text(reply).is_none());
    let took = sent
        .zip(result)
        .map(|(sent, (end, _))| Span(recording.time((*end, 0)).since(recording.time(sent.0))));
    let call = Call {
        session,
        recording: &recording,
        connection,
        progress,
        last: facts.last().copied(),
        commit,
        read,
        asked_leader,
    };
    let (answer, advice) = call.answer();
    Explanation {
        took,
        ..builder.finish(answer, advice)
    }
}

/// Returns the arrow of the request that a client sent to `member`.
pub(crate) fn request_arrow(
    recording: &Recording,
    (at, member): (At, usize),
    connection: Connection,
) -> Arrow {
    let facts = recording.client_facts(connection);
    let mut later = facts.iter().filter(|fact| fact.0 >= at).map(|fact| fact.2);
    let name = match later.next() {
        Some(ClientFact::Sent(message)) => match message.as_ref() {
            ClientMessage::Call(request) => rpc_name(request.rpc()),
            ClientMessage::Stream(StreamRequest::LeaseKeepAlive(_)) => {
                rpc_name(Rpc::LeaseKeepAlive)
            }
            _ => rpc_name(Rpc::Watch),
        },
        _ => "",
    };
    Arrow {
        from: Lane::Client(connection.0.0),
        to: Lane::Member(member),
        name,
        packet: None,
        took: None,
        sent: recording.time(at),
        fate: match later.find(|what| matches!(what, ClientFact::Received | ClientFact::Broke)) {
            Some(ClientFact::Received) => Fate::Delivered,
            Some(_) => Fate::Lost,
            None => Fate::Pending,
        },
    }
}

/// Returns the arrow of a reply that `member` sent.
pub(crate) fn reply_arrow(
    recording: &Recording,
    (at, member): (At, usize),
    connection: Connection,
    reply: &Reply,
) -> Arrow {
    let facts = recording.client_facts(connection);
    let is_heard = facts
        .iter()
        .any(|fact| fact.0 > at && matches!(fact.2, ClientFact::Heard(heard) if **heard == *reply));
    Arrow {
        from: Lane::Member(member),
        to: Lane::Client(connection.0.0),
        name: "",
        packet: None,
        took: None,
        sent: recording.time(at),
        fate: if is_heard {
            Fate::Delivered
        } else {
            Fate::Pending
        },
    }
}

fn add_client_rows(
    builder: &mut Builder<'_>,
    connection: Connection,
    facts: &[(At, Option<usize>, &ClientFact)],
) {
    let (recording, client) = (builder.recording, Lane::Client(connection.0.0));
    for (index, (at, member, what)) in facts.iter().copied().enumerate() {
        let name = member
            .map(|member| recording.name(member))
            .unwrap_or_default();
        match (what, member) {
            (ClientFact::Sent(_), Some(member)) => {
                let arrow = request_arrow(recording, (at, member), connection);
                builder
                    .other(at, Some(client), Step::Asked(name))
                    .arrows([arrow]);
            }
            (ClientFact::Replied(reply), Some(member)) => {
                let step = match error_text(reply) {
                    Some(error) => Step::RepliedWithError(name, error),
                    None => Step::Replied(name),
                };
                let arrow = reply_arrow(recording, (at, member), connection, reply);
                builder
                    .other(at, Some(Lane::Member(member)), step)
                    .arrows([arrow]);
            }
            (ClientFact::Unreachable, _) => _ = builder.other(at, Some(client), Step::Unreachable),
            (ClientFact::Broke, _) => {
                builder.other((at.0, usize::MAX), None, Step::ConnectionBroke(name));
            }
            (ClientFact::Returned(result), _)
                if **result == Err(Error::DeadlineExceeded)
                    && facts[..index].last().is_none_or(|fact| fact.0.0 != at.0) =>
            {
                let waited = recording.time(at).since(recording.time(facts[0].0));
                builder.other(at, Some(client), Step::GaveUp(Span(waited)));
            }
            _ => {}
        }
    }
}

pub(crate) fn error_text(reply: &Reply) -> Option<String> {
    match reply {
        Reply::Error(error) => Some(quote(error.to_string().as_bytes())),
        Reply::Stream(StreamResponse::Watch(watch)) if watch.compact_revision > 0 => {
            Some(Error::Compacted.to_string())
        }
        Reply::Stream(StreamResponse::Watch(watch)) if watch.canceled => {
            Some(watch.cancel_reason.clone()).filter(|reason| !reason.is_empty())
        }
        _ => None,
    }
}

fn add_decisions_on_arrival(builder: &mut Builder<'_>, arrival: At, member: usize) {
    for (at, fact) in builder.recording.facts_in(arrival.0) {
        match fact {
            Fact::Decided {
                decision: sim::Decision::Server(etcd::Decision::WaitsForLeader { .. }),
                ..
            } => {
                builder.member(at, member, Step::WaitedForLeader);
            }
            Fact::Decided {
                decision: sim::Decision::Server(decision),
                ..
            } => {
                let decision = *decision;
                builder.member(at, member, move |who| Step::Decided(who, decision));
            }
            Fact::Decided {
                decision: sim::Decision::Raft(Decision::ProposalDropped { .. }),
                ..
            } => {
                builder.member(at, member, Step::DroppedProposal);
            }
            _ => {}
        }
    }
}

/// Adds the HTTP request with which a follower passes a lease request to the leader. Returns the leader.
fn add_question_to_leader(builder: &mut Builder<'_>, arrival: At, member: usize) -> Option<usize> {
    let recording = builder.recording;
    let mut http = recording.facts().filter_map(|(at, fact)| match fact {
        Fact::Sent(packet) if let Payload::Lease(message) = &packet.payload => {
            Some((at, packet, message.as_ref()))
        }
        _ => None,
    });
    let (at, question, asked) = http.find_map(|(at, packet, message)| match message {
        PeerMessage::Ask { number, .. } if at.0 == arrival.0 => Some((at, packet, *number)),
        _ => None,
    })?;
    let leader = recording.name(question.to);
    builder
        .member(at, member, move |who| Step::Forwarded(who, leader.clone()))
        .arrows([recording.arrow(question, "HTTP")]);
    let is_answer = |message: &PeerMessage| matches!(message, PeerMessage::Tell { number, .. } if *number == asked);
    if let Some((at, answer, _)) = http.find(|(_, packet, message)| {
        (packet.from, packet.to) == (question.to, member) && is_answer(message)
    }) {
        let to = recording.name(member);
        builder
            .member(at, answer.from, move |who| {
                Step::AnsweredMember(who, to.clone())
            })
            .arrows([recording.arrow(answer, "HTTP")]);
    }
    Some(question.to)
}
