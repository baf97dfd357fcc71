//! Explains why a leader became a follower, and whether two members believed that they led.

use raft::{Body, Decision, Message, Role};
use session::{FactReplay, Session};
use sim::{DecisionId, Power};
use units::{MemberIndex, MemberSet, Micros, Term};

use crate::{
    Answer, Explanation, MemberState, Span, Step,
    builder::{Builder, unknown},
    faults::{has_majority, within_reach},
    recorder::{Recorder, replay_decision},
    recording::{At, MessageAt, delivered_packet, raft_decision},
};

/// The number of faults between the election of a newer leader and the step-down that are shown.
const FAULTS_MAX: usize = 8;

/// Whether a message tells the leader of `term` that its sender is still there.
fn is_sign_of_life(message: &Message, term: Term) -> bool {
    message.term == term
        && (message.is_append_response() || matches!(message.body, Body::HeartbeatAnswer { .. }))
}

/// What starts a period in which a leader counts who responds.
const fn is_check(decision: Decision) -> bool {
    matches!(
        decision,
        Decision::LeaseKept { .. } | Decision::Elected { .. }
    )
}

/// Returns when the last response set out that came from a voter which the leader then missed. That is the
/// election if there was none.
fn start_of_silence(session: &Session, (leader, term): (usize, Term), end: Micros) -> Micros {
    enum Seen {
        Check(Micros, bool),
        Response(usize, Micros),
    }
    let find = |replay: &FactReplay<'_>| {
        let mut decisions = replay.facts.iter().filter_map(raft_decision);
        let check =
            decisions.find(|(member, _, decision)| *member == leader && is_check(*decision));
        let response = delivered_packet(&replay.facts).filter(|packet| {
            packet.to == leader
                && packet
                    .messages()
                    .any(|message| is_sign_of_life(message, term))
        });
        (check.map(|found| {
            Seen::Check(
                replay.world().now(),
                matches!(found.2, Decision::Elected { .. }),
            )
        }))
        .or(response.map(|packet| Seen::Response(packet.from, packet.leg.0)))
    };
    let (mut heard, mut check) = (MemberSet::EMPTY, None);
    for seen in session.search_back(end, &find) {
        match (seen, check) {
            (Seen::Check(time, true), _) => return time,
            (Seen::Check(time, false), None) => check = Some(time),
            (Seen::Response(from, _), None) => heard.insert(from),
            (Seen::Response(from, sent), Some(_)) if !heard.contains(from) => return sent,
            _ => {}
        }
    }
    check.unwrap_or(end)
}

/// Returns the running leader with the newest term, if that is newer than `term`.
fn newer_leader(states: &[MemberState], term: Term) -> Option<usize> {
    let leaders = (0..states.len()).filter(|member| {
        (states[*member].role, states[*member].power) == (Some(Role::Leader), Power::Up)
    });
    leaders
        .filter(|member| states[*member].term > term)
        .max_by_key(|member| states[*member].term)
}

pub(crate) fn explain(session: &Session, id: DecisionId) -> Explanation {
    let Some((replay, leader, cause, decision)) = replay_decision(session, id) else {
        return unknown();
    };
    let (states, who) = (MemberState::all_in(replay.world()), MemberIndex(leader));
    let (term, start) = match decision {
        Decision::HigherTerm { old, .. } => (
            old,
            delivered_packet(&replay.facts).map_or(id.at, |packet| packet.leg.0),
        ),
        _ => (
            states[leader].term,
            start_of_silence(session, (leader, states[leader].term), id.at),
        ),
    };
    let new = newer_leader(&states, term);
    let elected = replay
        .rounds()
        .filter(|round| Some(round.candidate()) == new && round.is_won())
        .filter_map(|round| Some(round.end?.1))
        .max();
    let mut recorder = Recorder::new(session, elected.map_or(start, |elected| elected.min(start)));
    if let Some(elected) = elected.filter(|elected| *elected < start) {
        let faults = session.fault_times(elected, start).take(FAULTS_MAX);
        recorder.record_instants(faults.chain([elected]).collect(), &mut |_, _| {});
        recorder.skip_to(start, &mut |_, _| {});
    }
    let first = recorder.moment();
    recorder.record_through(id.at, &mut |_, _| {});
    let recording = recorder.finish();
    let (mut builder, Some(at)) = (Builder::new(&recording), recording.place_of(id)) else {
        return unknown();
    };
    builder.start = Some(first);
    let answer = match decision {
        Decision::QuorumLost { active, voters } => {
            let (silent, waited_for_disk) = add_silence(&mut builder, at, (leader, term));
            builder.member(at, leader, Step::LostQuorum(who, active, voters));
            Answer::LostQuorum(who, silent, waited_for_disk)
        }
        Decision::HigherTerm { from, new, .. }
            if let Some(sender) = recording.member_with_id(from) =>
        {
            let is_cause = |packet: &sim::Packet, message: &Message| {
                Some(packet.id) == cause && message.term == new
            };
            let (sent, read) = (recording.sent(&is_cause), recording.read(&is_cause));
            let row = builder.member(at, leader, Step::FollowedNewerTerm(who, sender, new));
            match sent.first() {
                Some(sent) => _ = builder.message(*sent, Step::SentNewerTerm(sender, new)),
                None => _ = row.arrows(recording.arrows(&read)),
            }
            Answer::Deposed(who, sender, new)
        }
        _ => Answer::Unknown,
    };
    add_other_leader(&mut builder, at, leader);
    builder.add_leader_changes();
    builder.finish(answer, None)
}

/// Adds the last responses that the leader read, and its first heartbeats after them. Returns the voters
/// that had not responded since its previous check, and whether its own disk held up its heartbeats.
fn add_silence(
    builder: &mut Builder<'_>,
    end: At,
    (leader, term): (usize, Term),
) -> (MemberSet, bool) {
    let recording = builder.recording;
    let check = recording
        .decisions()
        .rfind(|(at, member, _, decision)| *at < end && *member == leader && is_check(*decision));
    let start = check.map(|check| check.0).unwrap_or_default();
    let responses =
        recording.read(&|packet, message| packet.to == leader && is_sign_of_life(message, term));
    let mut silent = MemberSet::EMPTY;
    for member in (recording.moments[end.0].before[leader].voters - MemberSet::of(leader)).iter() {
        let own = responses
            .iter()
            .filter(|read| read.packet.from == member && read.at < end);
        let last = own.max_by_key(|read| read.at);
        if last.is_none_or(|read| read.at < start) {
            if let Some((read, (at, _))) =
                last.and_then(|read| Some((read, recording.packet(read.packet.id)?)))
            {
                builder.message(
                    MessageAt { at, ..*read },
                    Step::LastResponse(MemberSet::of(member)),
                );
            }
            silent.insert(member);
        }
    }
    // A disk is no cause of the silence of a member that is out of reach.
    let (period, states) = (start.0.max(1)..end.0, &recording.moments[end.0].before);
    for member in (silent & within_reach(states, leader)).iter() {
        builder.add_disk_wait(member, period.clone());
    }
    // A member sends nothing while it syncs its log, unless it writes asynchronously.
    let sends = recording.sent(&|packet, _| packet.from == leader);
    let is_blocked = |moment: &usize| {
        let end = recording.moments[*moment].syncs_until[leader];
        sends
            .iter()
            .all(|sent| sent.at.0 <= *moment || recording.time(sent.at) >= end)
    };
    let waits = period.filter(|moment| recording.moments[*moment].disk_wait(leader).is_some());
    if has_majority(states, leader) && builder.add_disk_wait(leader, waits.filter(is_blocked)) {
        return (silent, true);
    }
    let mut heartbeats = recording.sent(&|packet, message| {
        packet.from == leader && matches!(message.body, Body::Heartbeat { .. })
    });
    heartbeats.retain(|sent| (start..end).contains(&sent.at));
    if let Some(first) = heartbeats.first().copied() {
        heartbeats.retain(|sent| sent.at.0 == first.at.0);
        builder
            .member(
                first.at,
                leader,
                Step::KeptSendingHeartbeats(MemberIndex(leader)),
            )
            .arrows(recording.arrows(&heartbeats));
    }
    (silent, false)
}

fn add_other_leader(builder: &mut Builder<'_>, end: At, old: usize) {
    let recording = builder.recording;
    let states = &recording.moments[end.0].before;
    let Some(new) = newer_leader(states, states[old].term) else {
        return;
    };
    let is_election = |member, decision| {
        member == new
            && matches!(decision, Decision::Elected { term, .. } if term == states[new].term)
    };
    let Some((elected, ..)) = recording
        .decisions()
        .find(|(_, member, _, decision)| is_election(*member, *decision))
    else {
        return;
    };
    let (at, overlap) = (
        (elected.0, usize::MAX),
        Span(recording.time(end).since(recording.time(elected))),
    );
    builder.add(
        at,
        None,
        Step::TwoLeaders(
            MemberIndex(old),
            states[old].term,
            MemberIndex(new),
            states[new].term,
            overlap,
        ),
    );
    // A member that was forced into a new cluster needed no majority of the old one.
    if !recording.lacks_rules && states[old].voters == states[new].voters {
        builder.add(
            at,
            None,
            Step::OldLeaderWasHarmless(MemberIndex(old), states[new].term),
        );
    }
}
