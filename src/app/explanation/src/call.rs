//! Explains a client's call, or one exchange on a stream: whom the client asked, and what it heard.

use etcd::{
    PeerMessage,
    api::{Error, Rpc, StreamRequest, StreamResponse},
};
use raft::Decision;
use session::{FactReplay, Session, model::EntryRequest};
use sim::{
    Packet, Payload,
    facts::{ClientFact, ClientMessage, Fact, Reply},
};
use units::{MemberIndex, Micros};

use crate::{
    Arrow, Explanation, Failure, Fate, Lane, Span, Step,
    builder::Builder,
    progress::Progress,
    read::{add_confirmation, add_round},
    recorder::Recorder,
    recording::{At, Connection, Recording, client_fact, delivered_packet},
    result::Call,
    rpc_name,
    write::{add_watches, add_write},
};

/// Whether a reply ends its stream, or the watch or the renewals on it.
pub(crate) fn is_last(reply: &Reply) -> bool {
    match reply {
        Reply::Stream(StreamResponse::Watch(watch)) => watch.canceled,
        Reply::Stream(StreamResponse::LeaseKeepAlive(renewal)) => renewal.ttl <= 0,
        _ => true,
    }
}

/// Returns when a stream was closed, or its connection broke. Its client heard of that at `heard`.
fn start_of_closing(session: &Session, connection: Connection, heard: Micros) -> Micros {
    let find = |replay: &FactReplay<'_>| {
        let mut facts = replay
            .facts
            .iter()
            .rev()
            .filter_map(|fact| client_fact(fact, connection));
        facts.find_map(|(_, what)| match what {
            ClientFact::Broke => Some(replay.world().now()),
            ClientFact::Replied(reply) if is_last(reply) => Some(replay.world().now()),
            ClientFact::Replied(_) => Some(heard),
            _ => None,
        })
    };
    session.search_back(heard, &find).next().unwrap_or(heard)
}

pub(crate) fn explain(
    session: &Session,
    connection: Connection,
    request: EntryRequest,
) -> Explanation {
    let start = match request.ends_stream {
        true => start_of_closing(session, connection, request.since),
        false => request.since,
    };
    let (mut recorder, mut progress) = (
        Recorder::new(session, start),
        Progress::new(connection, request.ends_stream),
    );
    if recorder.record_until(&mut |replay, moment| progress.follow(replay, moment)) {
        let end = progress.time_of_outcome(session);
        if end > recorder.replay().world().now() {
            recorder.record_until(&mut |replay, _| replay.world().now() >= end);
            recorder.record_through(end.min(recorder.replay().world().now()), &mut |_, _| {});
        }
    }
    let recording = recorder.finish();
    let mut builder = Builder::new(&recording);
    let mut facts = recording.client_facts(connection);
    facts.retain(|(at, ..)| progress.last_moment.is_none_or(|last| at.0 <= last));
    // A client can send its next request on a stream in the step in which it hears the result of this one.
    let is_result = |fact: &(At, _, &ClientFact)| {
        Some(fact.0.0) == progress.last_moment
            && matches!(fact.2, ClientFact::Heard(_) | ClientFact::Returned(_))
    };
    facts.truncate(
        facts
            .iter()
            .rposition(is_result)
            .map_or(usize::MAX, |last| last + 1),
    );
    add_client_rows(&mut builder, connection, &facts);
    let arrivals: Vec<(At, usize)> = facts
        .iter()
        .filter(|fact| *fact.2 == ClientFact::Received)
        .filter_map(|fact| Some((fact.0, fact.1?)))
        .collect();
    for (at, member) in &arrivals {
        add_decisions_on_arrival(&mut builder, *at, *member);
    }
    let replied = facts
        .iter()
        .rfind(|fact| matches!(fact.2, ClientFact::Replied(_)))
        .map(|fact| fact.0);
    let asked_leader = add_questions_to_leader(&mut builder, &arrivals, replied);
    let mut commit = None;
    for (member, request) in &progress.requests {
        let (committed, revision) = add_write(&mut builder, *request, Some(*member));
        revision
            .into_iter()
            .for_each(|revision| add_watches(&mut builder, revision));
        commit = committed.or(commit);
    }
    let rounds = progress
        .read_rounds
        .iter()
        .map(|round| add_round(&mut builder, *round));
    // The round of an earlier attempt has not allowed this one.
    let is_current = progress
        .read_rounds
        .last()
        .zip(arrivals.last())
        .is_some_and(|(round, arrival)| round.start >= arrival.0.0);
    let read = match rounds.collect::<Vec<_>>().pop().filter(|_| is_current) {
        Some(read) => read,
        None => arrivals
            .last()
            .and_then(|(at, _)| add_confirmation(&mut builder, at.0, None)),
    };
    builder.end = facts
        .iter()
        .rfind(|fact| *fact.2 == ClientFact::Broke)
        .map(|fact| fact.0.0 + 1);
    builder.add_leader_changes();
    let sent = facts
        .iter()
        .find(|fact| matches!(fact.2, ClientFact::Sent(_)));
    let result = progress
        .end
        .as_ref()
        .filter(|(_, reply)| Failure::of(reply).is_none());
    let took = sent
        .zip(result)
        .map(|(sent, (end, _))| Span(recording.time((*end, 0)).since(recording.time(sent.0))));
    let call = Call {
        session,
        recording: &recording,
        connection,
        progress,
        facts: &facts,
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
        match (what, member.map(MemberIndex)) {
            (ClientFact::Sent(_), Some(member)) => {
                let arrow = request_arrow(recording, (at, member.0), connection);
                builder
                    .add(at, Some(client), Step::Asked(member))
                    .arrows([arrow]);
            }
            (ClientFact::Replied(reply), Some(member)) => {
                let step = Failure::of(reply).map_or(Step::Replied(member), |error| {
                    Step::RepliedWithError(member, error)
                });
                let arrow = reply_arrow(recording, (at, member.0), connection, reply);
                builder.member(at, member.0, step).arrows([arrow]);
            }
            (ClientFact::Unreachable, _) => _ = builder.add(at, Some(client), Step::Unreachable),
            (ClientFact::Broke, Some(member)) => {
                _ = builder.add((at.0, usize::MAX), None, Step::ConnectionBroke(member));
            }
            (ClientFact::Returned(result), _)
                if **result == Err(Error::DeadlineExceeded)
                    && facts[..index].last().is_none_or(|fact| fact.0.0 != at.0) =>
            {
                let waited = recording.time(at).since(recording.time(facts[0].0));
                builder.add(at, Some(client), Step::GaveUp(Span(waited)));
            }
            _ => {}
        }
    }
}

fn add_decisions_on_arrival(builder: &mut Builder<'_>, arrival: At, member: usize) {
    let who = MemberIndex(member);
    for (at, fact) in builder.recording.facts_in(arrival.0) {
        let Fact::Decided { decision, .. } = fact else {
            continue;
        };
        let step = match *decision {
            sim::Decision::Server(etcd::Decision::WaitsForLeader { .. }) => {
                Step::WaitedForLeader(who)
            }
            sim::Decision::Server(decision) => Step::Decided(who, decision),
            sim::Decision::Raft(Decision::ProposalDropped { .. }) => Step::DroppedProposal(who),
            sim::Decision::Raft(_) => continue,
        };
        builder.member(at, member, step);
    }
}

fn lease_message(packet: &Packet) -> Option<&PeerMessage> {
    match &packet.payload {
        Payload::Lease(message) => Some(message),
        Payload::Raft(_) => None,
    }
}

/// Adds the HTTP requests with which a follower passes a lease request to the leader: the one that it sent on
/// arrival, and the one whose answer it relayed. Returns the leader that gave that answer, and where it did.
fn add_questions_to_leader(
    builder: &mut Builder<'_>,
    arrivals: &[(At, usize)],
    replied: Option<At>,
) -> Option<(usize, Option<At>)> {
    let recording = builder.recording;
    let answer = replied.and_then(|at| delivered_packet(&recording.moments[at.0].facts));
    let answer = answer.and_then(|packet| match lease_message(packet)? {
        PeerMessage::Tell {
            number,
            answer: Some(_),
            ..
        } => Some((packet, *number)),
        _ => None,
    });
    for (at, fact) in recording.facts() {
        let Fact::Sent(packet) = fact else {
            continue;
        };
        let (from, to) = (MemberIndex(packet.from), MemberIndex(packet.to));
        let is_answered = |asked| {
            answer.is_some_and(|(answer, number)| (answer.to, number) == (packet.from, asked))
        };
        let step = match lease_message(packet) {
            Some(PeerMessage::Ask { number, .. })
                if is_answered(*number) || arrivals.iter().any(|arrival| arrival.0.0 == at.0) =>
            {
                Step::Forwarded(from, to)
            }
            Some(PeerMessage::Tell { .. })
                if answer.is_some_and(|(answer, _)| answer.id == packet.id) =>
            {
                Step::AnsweredMember(from, to)
            }
            _ => continue,
        };
        builder
            .member(at, packet.from, step)
            .arrows([recording.arrow(packet, "HTTP")]);
    }
    answer.map(|(packet, _)| (packet.from, recording.packet(packet.id).map(|(at, _)| at)))
}
