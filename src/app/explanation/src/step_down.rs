//! Explains why a leader became a follower, and whether two members believed that they led.

use raft::{Body, Decision, Role};
use session::Session;
use sim::Power;
use units::Micros;

use crate::{
    Answer, Explanation, Span, Step,
    builder::Builder,
    recording::{At, Moment, Recording, SETTLING_TIME, Sent, messages},
};

/// How many election timeouts before the event the replay starts. A leader checks its quorum once in each.
const LOOKBACK_TIMEOUTS: u64 = 3;

pub(crate) fn explain(session: &Session, name: &str, time: Micros) -> Explanation {
    let from = time.since(Micros(
        LOOKBACK_TIMEOUTS * session.world().config().flags.election.0,
    ));
    let recording =
        Recording::of_stretches(session, vec![(from, time + SETTLING_TIME)], &mut |_, _| {});
    let mut builder = Builder::new(&recording);
    let decisions = recording.decisions();
    let found = decisions.iter().rfind(|(at, member, _, decision)| {
        matches!(
            decision,
            Decision::QuorumLost { .. } | Decision::HigherTerm { .. }
        ) && recording.name(*member) == name
            && recording.time(*at) <= time
            && recording.moments[at.0].before[*member].role == Some(Role::Leader)
    });
    let answer = match found.copied() {
        Some((at, leader, _, Decision::QuorumLost { active, voters })) => {
            let silent = add_silence(&mut builder, at, leader);
            builder.member(at, leader, move |who| Step::LostQuorum(who, active, voters));
            Answer::LostQuorum(name.to_owned(), recording.names(&silent))
        }
        Some((at, leader, cause, Decision::HigherTerm { from, new, .. })) => {
            if let Some((at, packet)) = cause.and_then(|id| recording.packet(id))
                && let Some(message) = messages(packet).find(|message| message.term == new)
            {
                builder.message(
                    Sent {
                        at,
                        packet,
                        message,
                    },
                    move |who| Step::SentNewerTerm(who, new.0),
                );
            }
            let sender = recording.name_of_id(from);
            builder.member(at, leader, move |who| {
                Step::FollowedNewerTerm(who, sender.clone(), new.0)
            });
            let is_repair = |moment: &Moment| {
                let (old, new) = (moment.before.get(leader), moment.after.get(leader));
                old.zip(new).is_some_and(|(old, new)| {
                    (old.power, old.cut_links) != (new.power, new.cut_links)
                })
            };
            builder.start = recording.moments[..at.0].iter().rposition(is_repair);
            Answer::Deposed(name.to_owned(), recording.name_of_id(from), new.0)
        }
        _ => Answer::Unknown,
    };
    if let Some((at, leader, ..)) = found {
        add_other_leader(&mut builder, *at, *leader);
    }
    builder.add_leader_changes();
    builder.finish(answer, None)
}

/// Adds the last responses that the leader read, and its first heartbeats after them. Returns the voters
/// that had not responded since its previous check.
fn add_silence(builder: &mut Builder<'_>, end: At, leader: usize) -> Vec<usize> {
    let recording = builder.recording;
    let previous_check = recording
        .decisions()
        .into_iter()
        .rfind(|(at, member, _, decision)| {
            *at < end
                && *member == leader
                && matches!(
                    decision,
                    Decision::LeaseKept { .. } | Decision::Elected { .. }
                )
        });
    let start = previous_check.map(|check| check.0).unwrap_or_default();
    let responses = recording.sent(&|packet, message| {
        packet.to == leader
            && (message.is_append_response()
                || matches!(message.body, Body::HeartbeatAnswer { .. }))
            && recording.delivery(packet.id).is_some_and(|at| at < end)
    });
    let states = &recording.moments[end.0].before;
    let mut silent = Vec::new();
    for member in (0..states.len()).filter(|member| *member != leader && states[*member].is_voter) {
        let last = responses.iter().rfind(|sent| sent.packet.from == member);
        if last.and_then(|sent| recording.delivery(sent.packet.id)) <= Some(start) {
            if let Some(sent) = last {
                builder.message(*sent, Step::LastResponse);
            }
            silent.push(member);
        }
    }
    let mut heartbeats = recording.sent(&|packet, message| {
        packet.from == leader && matches!(message.body, Body::Heartbeat { .. })
    });
    heartbeats.retain(|sent| (start..end).contains(&sent.at));
    if let Some(first) = heartbeats.first().copied() {
        heartbeats.retain(|sent| sent.at.0 == first.at.0);
        let arrows = builder.arrows(&heartbeats);
        builder
            .member(first.at, leader, Step::KeptSendingHeartbeats)
            .arrows(arrows);
    }
    silent
}

fn add_other_leader(builder: &mut Builder<'_>, end: At, old: usize) {
    let recording = builder.recording;
    let states = &recording.moments[end.0].before;
    let is_newer_leader = |member: &usize| {
        let state = &states[*member];
        state.role == Some(Role::Leader)
            && state.power == Power::Up
            && state.term > states[old].term
    };
    let Some(new) = (0..states.len()).find(is_newer_leader) else {
        return;
    };
    let elected = recording
        .decisions()
        .into_iter()
        .find(|(_, member, _, decision)| {
            *member == new
                && matches!(decision, Decision::Elected { term, .. } if *term == states[new].term)
        });
    let (names, terms) = (
        (recording.name(old), recording.name(new)),
        (states[old].term.0, states[new].term.0),
    );
    let (at, overlap) = match elected {
        Some((at, ..)) => (
            (at.0, usize::MAX),
            Some(Span(recording.time(end).since(recording.time(at)))),
        ),
        None => ((end.0.saturating_sub(1), usize::MAX), None),
    };
    builder.other(
        at,
        None,
        Step::TwoLeaders(names.0.clone(), terms.0, names.1, terms.1, overlap),
    );
    if !recording.lacks_rules {
        builder.other(at, None, Step::OldLeaderWasHarmless(names.0, terms.1));
    }
}
