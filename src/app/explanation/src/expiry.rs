//! Explains a lease's expiry: the grant, each restart of the countdown, and the revoke.
//!
//! A lease can live for hours, so only the stretches in which its deadline was set are replayed. Each is
//! found from the deadline that it left behind.

use session::{ReplayedStep, Session, model::EntryRequest, view::RequestKey};
use sim::{
    Owner,
    facts::{ClientFact, Fact},
};
use units::{Index, LeaseId, Micros};

use crate::{
    Answer, Explanation, Lane, Span, Step, Subject,
    builder::Builder,
    call::request_arrow,
    recording::{Recording, SETTLING_TIME},
    write::{add_watches, add_write},
};

/// The number of leader changes that are followed back from the expiry.
const LEADER_CHANGES_MAX: usize = 12;

/// A leader's countdown of one lease.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Countdown {
    leader: usize,
    /// The deadline on the leader's own clock.
    reading: Micros,
    deadline: Micros,
    ttl: Micros,
    /// When the deadline was set, if no grace period was added.
    set_at: Micros,
}

fn countdowns(step: &ReplayedStep<'_>, lease: LeaseId) -> Vec<Countdown> {
    let nodes = step.world().nodes().enumerate();
    let found = nodes.filter_map(|(leader, node)| {
        let lessor = &node.server()?.state().lessor;
        let (reading, ttl) = (
            lessor.expiry(lease)?,
            Micros::from_secs(lessor.get(lease)?.ttl.unsigned_abs()),
        );
        let deadline = node.clock().true_time_of(reading);
        Some(Countdown {
            leader,
            reading,
            deadline,
            ttl,
            set_at: deadline.since(node.clock().true_duration(ttl)),
        })
    });
    found.collect()
}

/// Returns what `read` finds in the state just before `time`.
fn read_before<T: Default>(
    session: &Session,
    time: Micros,
    read: &dyn Fn(&ReplayedStep<'_>) -> T,
) -> T {
    let mut found = T::default();
    session.replay_facts(time, &mut |step| {
        found = read(&step);
        false
    });
    found
}

/// Returns the stretches in which the lease was granted, last renewed, and taken over by new leaders.
fn find_stretches(session: &Session, lease: LeaseId, revoked: Micros) -> Vec<(Micros, Micros)> {
    let granted = session.grant_time(lease, revoked).unwrap_or_default();
    let grace = session.world().config().flags.election;
    let mut stretches = vec![(granted.since(SETTLING_TIME), granted + SETTLING_TIME)];
    let changes = session
        .leader_changes_before(revoked)
        .take_while(|time| *time > granted);
    let mut ends = [revoked]
        .into_iter()
        .chain(changes)
        .take(LEADER_CHANGES_MAX)
        .peekable();
    while let Some(end) = ends.next() {
        let reign_start = ends.peek().copied().unwrap_or(granted);
        // The stretch before a change shows the fault or the election that caused it.
        stretches.push((end.since(SETTLING_TIME), end + SETTLING_TIME));
        let set_at = read_before(session, end, &|step| countdowns(step, lease))
            .iter()
            .map(|countdown| countdown.set_at)
            .max();
        if let Some(set_at) = set_at {
            stretches.push((
                set_at.since(grace + SETTLING_TIME),
                (set_at + SETTLING_TIME).min(end),
            ));
            if set_at > reign_start + grace + grace {
                break;
            }
        }
    }
    stretches
}

/// The log entry at `index` was proposed at `proposed`, and first applied at `applied`.
pub(crate) fn explain(
    session: &Session,
    index: Index,
    (proposed, applied): (Micros, Micros),
) -> Explanation {
    let revoke = vec![
        (proposed, proposed + Micros::from_secs(1)),
        (applied.since(Micros::from_secs(1)), applied + SETTLING_TIME),
    ];
    let first = Recording::of_stretches(session, revoke.clone(), &mut |_, _| {});
    let request = first.facts().find_map(|(_, fact)| match fact {
        Fact::Applied {
            request,
            index: own,
            ..
        } if *own == index => Some(*request),
        _ => None,
    });
    let find_revoke = |recording: &Recording| {
        recording.facts().find_map(|(at, fact)| match fact {
            Fact::Revoking {
                member,
                request: own,
                lease,
            } if Some(*own) == request => Some((at, *member, *own, *lease)),
            _ => None,
        })
    };
    let Some((.., lease)) = find_revoke(&first) else {
        return Builder::new(&first).finish(Answer::Unknown, None);
    };
    let (mut changes, mut known) = (Vec::new(), None::<Vec<Countdown>>);
    let unanswered = read_before(session, proposed, &|step| step.unanswered_renewal(lease));
    let mut stretches = [find_stretches(session, lease, proposed), revoke].concat();
    stretches.extend(unanswered.map(|renewal| (renewal.since, renewal.since + SETTLING_TIME)));
    let recording = Recording::of_stretches(session, stretches, &mut |step, moment| {
        let now = countdowns(step, lease);
        // A stretch's first state has no facts, and may differ from the end of the previous stretch.
        if let Some(earlier) = known.as_ref().filter(|_| !step.facts.is_empty()) {
            let is_new = |new: &&Countdown| {
                earlier
                    .iter()
                    .all(|old| (old.leader, old.reading) != (new.leader, new.reading))
            };
            changes.extend(
                now.iter()
                    .filter(is_new)
                    .map(|countdown| (moment, *countdown)),
            );
        }
        known = Some(now);
    });
    let mut builder = Builder::new(&recording);
    let Some((at, leader, request, _)) = find_revoke(&recording) else {
        return builder.finish(Answer::Unknown, None);
    };
    changes.retain(|(moment, _)| *moment < at.0);
    let (renewal, restarts) = add_countdowns(&mut builder, session, lease, &changes);
    unanswered
        .into_iter()
        .for_each(|renewal| add_unanswered_renewal(&mut builder, renewal));
    let last = changes
        .iter()
        .rfind(|(_, countdown)| countdown.leader == leader);
    let overdue = recording.facts_in(at.0).find_map(|(_, fact)| match fact {
        Fact::Decided {
            decision:
                sim::Decision::Server(etcd::Decision::LeaseExpired {
                    lease: own,
                    overdue,
                    ..
                }),
            ..
        } if *own == lease => Some(*overdue),
        _ => None,
    });
    builder.member(at, leader, move |who| {
        Step::FoundExpired(who, Span(overdue.unwrap_or_default()))
    });
    let (_, revision) = add_write(&mut builder, request, leader);
    revision
        .into_iter()
        .for_each(|revision| add_watches(&mut builder, revision));
    let answer = match last {
        Some((_, countdown)) if restarts > 0 => {
            let lived = renewal.map(|(time, _)| Span(recording.time(at).since(time)));
            Answer::ExpiredLate(
                Span(countdown.ttl),
                lived,
                renewal.is_some_and(|(_, is_grant)| !is_grant),
            )
        }
        Some((_, countdown)) => Answer::Expired(Span(countdown.ttl)),
        None => Answer::Unknown,
    };
    builder.finish(answer, None)
}

/// Adds the grant, the last renewal and each later restart. Returns when the last renewal or
/// else the grant (`true`) was, if the replay went back that far, and the number of restarts.
fn add_countdowns(
    builder: &mut Builder<'_>,
    session: &Session,
    lease: LeaseId,
    changes: &[(usize, Countdown)],
) -> (Option<(Micros, bool)>, usize) {
    let recording = builder.recording;
    let grace_in = |moment: usize| {
        recording.facts_in(moment).find_map(|(_, fact)| match fact {
            Fact::Decided {
                decision: sim::Decision::Server(etcd::Decision::LeasesExtended { extension, .. }),
                ..
            } => Some(*extension),
            _ => None,
        })
    };
    let is_grant = |moment: usize| {
        let time = recording.moments[moment].time;
        session
            .grant_time(lease, time + Micros(1))
            .is_some_and(|granted| time.since(granted) <= SETTLING_TIME)
            && recording
                .facts_in(moment)
                .any(|(_, fact)| matches!(fact, Fact::Applied { .. }))
    };
    let renewal = changes
        .iter()
        .rposition(|(moment, _)| grace_in(*moment).is_none());
    let mut restarts = 0;
    for (position, (moment, countdown)) in changes.iter().enumerate() {
        let (at, ttl) = ((*moment, 0), Span(countdown.ttl));
        let left = Span(countdown.deadline.since(recording.time(at)));
        match grace_in(*moment) {
            None if is_grant(*moment) => {
                builder.member(at, countdown.leader, move |who| Step::Granted(who, ttl));
            }
            None if Some(position) == renewal => {
                builder.member(at, countdown.leader, move |who| Step::LastRenewal(who, ttl));
            }
            Some(grace) if Some(position) > renewal => {
                let elected = session
                    .leader_changes_before(recording.time(at) + Micros(1))
                    .next();
                let cause = Subject::Election {
                    candidate: recording.name(countdown.leader),
                    at: elected.unwrap_or(recording.time(at)),
                };
                builder
                    .member(at, countdown.leader, move |who| {
                        Step::RestartedCountdown(who, ttl, Span(grace), left)
                    })
                    .caused_by(cause);
                restarts += 1;
            }
            _ => {}
        }
    }
    let renewal = renewal.map(|position| changes[position].0);
    // A later renewal could lie before the oldest change of leader that was followed.
    let known = renewal.filter(|_| restarts < LEADER_CHANGES_MAX / 2 - 1);
    (
        known.map(|moment| (recording.moments[moment].time, is_grant(moment))),
        restarts,
    )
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
        let step = Step::RenewalUnanswered(recording.name(member));
        let row = builder
            .other(at, Some(Lane::Client(run)), step)
            .arrows([request_arrow(recording, (at, member), connection)]);
        row.caused_by(Subject::Request {
            request,
            at: request.since,
        });
    }
}
