//! Explains a lease's expiry: the grant, each restart of the countdown, and the revoke.
//!
//! A lease can live for hours, so until the revoke only those moments are replayed at which the countdown was
//! started, a fault was injected or the leader changed.

use session::{FactReplay, Session, model::EntryRequest, view::RequestKey};
use sim::{
    Owner, Trail,
    facts::{ClientFact, Fact},
};
use units::{LeaseId, MemberIndex, MemberSet, Micros};

use crate::{
    Answer, Explanation, Lane, Span, Step, Subject,
    builder::{Builder, unknown},
    call::request_arrow,
    faults::missing_for_majority,
    recorder::Recorder,
    recording::{At, Recording},
    write::{Commit, add_watches, add_write},
};

/// The number of faults, and of changes of the leader, that are shown.
const CHANGES_MAX: usize = 12;

/// A leader's countdown of one lease.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Countdown {
    leader: usize,
    /// The deadline on the leader's own clock.
    deadline: Micros,
    ttl: Span,
}

fn countdowns(replay: &FactReplay<'_>, lease: LeaseId) -> Vec<Countdown> {
    let found = replay
        .world()
        .nodes()
        .enumerate()
        .filter_map(|(leader, node)| {
            let lessor = &node.server()?.state().lessor;
            Some(Countdown {
                leader,
                deadline: lessor.expiry(lease)?,
                ttl: Span(Micros::from_secs(lessor.get(lease)?.ttl.unsigned_abs())),
            })
        });
    found.collect()
}

/// A step in which the countdown was started.
#[derive(Clone, Copy)]
struct Start {
    moment: usize,
    countdown: Countdown,
    /// The time that was left then.
    left: Span,
    cause: StartCause,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum StartCause {
    Grant,
    Renewal,
    /// A new leader added this grace period.
    Takeover(Span),
}

/// `is_extended` says whether more than the TTL is left. A new leader can also grant or renew a lease in its first step.
fn cause_of_start(facts: &[Fact], is_extended: bool, is_new: bool) -> StartCause {
    let extension = facts.iter().find_map(|fact| match fact {
        Fact::Decided {
            decision: sim::Decision::Server(etcd::Decision::LeasesExtended { extension, .. }),
            ..
        } => Some(Span(*extension)),
        _ => None,
    });
    match extension.filter(|_| is_extended) {
        Some(grace) => StartCause::Takeover(grace),
        None if is_new => StartCause::Grant,
        None => StartCause::Renewal,
    }
}

/// Returns the members that have applied a lease's grant.
fn holders(replay: &FactReplay<'_>, lease: LeaseId) -> MemberSet {
    let nodes = replay.world().nodes().enumerate();
    nodes
        .filter(|(_, node)| node.state().lessor.get(lease).is_some())
        .map(|(member, _)| member)
        .collect()
}

/// Returns the lease of a revoke that a step proposed.
fn revoked_lease(fact: &Fact, revoke: u64) -> Option<LeaseId> {
    match fact {
        Fact::Revoking { request, lease, .. } if *request == revoke => Some(*lease),
        _ => None,
    }
}

/// Replays the life of the lease that `revoke` ended. Returns the starts of its countdown, and its last renewal if
/// that had no reply.
fn record(
    session: &Session,
    revoke: &Trail,
) -> Option<(Recording, Vec<Start>, Option<EntryRequest>)> {
    let mut replay = session.replay_facts(revoke.named);
    let lease = loop {
        if !replay.step() || replay.world().now() > revoke.named {
            return None;
        }
        if let Some(lease) = replay
            .facts
            .iter()
            .find_map(|fact| revoked_lease(fact, revoke.request))
        {
            break lease;
        }
    };
    let (times, unanswered) = (
        replay.countdown_starts(lease),
        replay.unanswered_renewal(lease),
    );
    let since = times.renewed.or(times.granted).unwrap_or_default();
    let mut instants: Vec<Micros> = times
        .takeovers
        .into_iter()
        .filter(|time| *time >= since)
        .collect();
    let since = times
        .renewed
        .or(times.granted)
        .or(instants.first().copied())
        .unwrap_or(revoke.named);
    instants.extend(session.fault_times(since, revoke.named).take(CHANGES_MAX));
    instants.extend(
        session
            .leader_change_times(since, revoke.named)
            .take(CHANGES_MAX),
    );
    instants.extend(
        [since, revoke.named]
            .into_iter()
            .chain(unanswered.map(|renewal| renewal.since)),
    );
    let mut recorder = Recorder::new(
        session,
        instants.iter().copied().chain(times.granted).min()?,
    );
    let (mut starts, mut known) = (Vec::new(), countdowns(recorder.replay(), lease));
    let mut have_lease = holders(recorder.replay(), lease);
    let mut visit = |replay: &FactReplay<'_>, moment| {
        let had_lease = std::mem::replace(&mut have_lease, holders(replay, lease));
        let earlier = std::mem::replace(&mut known, countdowns(replay, lease));
        // The state after a gap has no facts. A renewal that only a deposed leader has got changes nothing.
        let new = known
            .iter()
            .filter(|new| !replay.facts.is_empty() && !earlier.contains(new));
        for countdown in new.filter(|new| replay.world().leader() == Some(new.leader)) {
            let now = replay
                .world()
                .node(countdown.leader)
                .map(|node| node.clock().monotonic_reading(replay.world().now()));
            let left = Span(countdown.deadline.since(now.unwrap_or_default()));
            starts.push(Start {
                moment,
                countdown: *countdown,
                left,
                cause: cause_of_start(
                    &replay.facts,
                    left.0 > countdown.ttl.0,
                    !had_lease.contains(countdown.leader),
                ),
            });
        }
    };
    if let Some(granted) = times.granted {
        // The leader need not be the first to apply the grant.
        recorder.record_through(granted, &mut visit);
        if countdowns(recorder.replay(), lease).is_empty() {
            recorder.record_until(&mut |replay, moment| {
                visit(replay, moment);
                !countdowns(replay, lease).is_empty()
            });
        }
    }
    if let Some(renewal) = unanswered {
        recorder.record_instants(
            instants
                .extract_if(.., |time| *time <= renewal.since)
                .collect(),
            &mut visit,
        );
        // The renewal's arrow needs its fate.
        let arrivals = recorder
            .replay()
            .world()
            .client_packets()
            .map(|packet| packet.arrives);
        let end = arrivals.max().unwrap_or_default().min(revoke.named);
        recorder.record_through(end, &mut visit);
    }
    recorder.record_instants(instants, &mut visit);
    recorder.record_through(revoke.applied.unwrap_or(session.now()), &mut |_, _| {});
    Some((recorder.finish(), starts, unanswered))
}

pub(crate) fn explain(session: &Session, revoke: &Trail) -> Explanation {
    let Some((recording, mut starts, unanswered)) = record(session, revoke) else {
        return unknown();
    };
    let Some((at, lease)) = recording
        .facts()
        .find_map(|(at, fact)| Some((at, revoked_lease(fact, revoke.request)?)))
    else {
        return unknown();
    };
    let mut builder = Builder::new(&recording);
    starts.retain(|start| start.moment < at.0);
    // The last renewal supersedes all but the grant.
    let renewal = starts
        .iter()
        .rposition(|start| start.cause == StartCause::Renewal);
    let superseded = starts.drain(..renewal.unwrap_or(0)).collect::<Vec<_>>();
    let grant = superseded
        .iter()
        .filter(|start| start.cause == StartCause::Grant);
    grant
        .chain(&starts)
        .for_each(|start| add_start(&mut builder, start));
    unanswered
        .into_iter()
        .for_each(|renewal| add_unanswered_renewal(&mut builder, renewal));
    let overdue = recording.facts_in(at.0).find_map(|(_, fact)| match fact {
        Fact::Decided {
            decision:
                sim::Decision::Server(etcd::Decision::LeaseExpired {
                    lease: own,
                    overdue,
                    ..
                }),
            ..
        } if *own == lease => Some(Span(*overdue)),
        _ => None,
    });
    if let Some(overdue) = overdue {
        builder.member(
            at,
            revoke.member,
            Step::FoundExpired(MemberIndex(revoke.member), overdue),
        );
    }
    let (commit, revision) = add_write(&mut builder, revoke.request, Some(revoke.member));
    revision
        .into_iter()
        .for_each(|revision| add_watches(&mut builder, revision));
    builder.add_leader_changes();
    let answer = answer(&recording, revoke, (at, commit), &starts);
    builder.finish(answer, None)
}

/// Names what has made the lease last longest. `starts` begin with the grant or the last renewal, if that is known.
fn answer(
    recording: &Recording,
    revoke: &Trail,
    (proposed, commit): (At, Option<Commit>),
    starts: &[Start],
) -> Answer {
    let (Some(first), Some(last), Some(applied)) = (starts.first(), starts.last(), revoke.applied)
    else {
        return Answer::Unknown;
    };
    let (ttl, leader) = (last.countdown.ttl, revoke.member);
    let since_first = |time: Micros| time.since(recording.moments[first.moment].time);
    let end = commit.map_or(recording.moments.len(), |commit| commit.at.0);
    // A revoke is held up if it needed another leader, or its own was without a majority in the meantime.
    let mut states = recording.moments[proposed.0..end]
        .iter()
        .filter(|moment| moment.time < applied)
        .map(|moment| &moment.after);
    let missing = states.find_map(|states| missing_for_majority(states, leader));
    let is_held_up = missing.is_some()
        || commit
            .is_some_and(|commit| commit.term > recording.moments[proposed.0].before[leader].term);
    let (waited, restarted) = (
        applied.since(revoke.named),
        since_first(revoke.named).since(ttl.0),
    );
    match last.cause {
        StartCause::Takeover(_) if !is_held_up || restarted > waited => {
            let is_known = !matches!(first.cause, StartCause::Takeover(_));
            Answer::ExpiredLate(
                ttl,
                is_known.then(|| Span(since_first(applied))),
                first.cause == StartCause::Renewal,
            )
        }
        _ if is_held_up => Answer::RevokeWaited(
            Span(waited),
            MemberIndex(leader),
            missing.unwrap_or(MemberSet::EMPTY),
        ),
        _ => Answer::Expired(ttl),
    }
}

fn add_start(builder: &mut Builder<'_>, start: &Start) {
    let (recording, Countdown { leader, ttl, .. }) = (builder.recording, start.countdown);
    let who = MemberIndex(leader);
    let (step, election) = match start.cause {
        StartCause::Grant => (Step::Granted(who, ttl), None),
        StartCause::Renewal => (Step::LastRenewal(who, ttl), None),
        StartCause::Takeover(grace) => (
            Step::RestartedCountdown(who, ttl, grace, start.left),
            recording.winning_round(leader, recording.moments[start.moment].after[leader].term),
        ),
    };
    builder.member((start.moment, 0), leader, step).row.cause =
        election.map(|round| Subject::Election {
            candidate: who,
            round: round.id,
        });
}

fn add_unanswered_renewal(builder: &mut Builder<'_>, request: EntryRequest) {
    let (recording, RequestKey::Call(run, stream)) = (builder.recording, request.key) else {
        return;
    };
    let connection = (Owner(run), stream);
    let mut facts = recording.client_facts(connection).into_iter();
    if let Some((at, Some(member), _)) = facts.find(|fact| {
        recording.time(fact.0) == request.since && matches!(fact.2, ClientFact::Sent(_))
    }) {
        let row = builder
            .add(
                at,
                Some(Lane::Client(run)),
                Step::RenewalUnanswered(MemberIndex(member)),
            )
            .arrows([request_arrow(recording, (at, member), connection)]);
        row.row.cause = Some(Subject::Request(request));
    }
}
