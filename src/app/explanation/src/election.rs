//! Explains a candidate's round of votes, and the rounds that led to it.

use raft::{Body, Decision};
use session::Session;
use units::Micros;

use crate::{
    Answer, Explanation, Step,
    builder::Builder,
    recording::{At, Recording},
    round::{Round, add_delayed_contact, find_rounds, last_contact},
};

/// How many election timeouts before the event the replay starts. A timer runs for at most two.
const LOOKBACK_TIMEOUTS: u64 = 5;

/// How long a round may still be won after the console has reported a refusal.
const VOTING_TIME: Micros = Micros::from_ms(200);

/// The number of rounds that are shown, the explained one included.
const ROUNDS_MAX: usize = 4;

/// Adds the last contact of a round's candidate with a leader. Returns whether there was one.
fn add_last_contact(builder: &mut Builder<'_>, round: &Round<'_>) -> bool {
    let decisions = builder.recording.decisions();
    // An earlier round that is not shown has restarted the timer too.
    let has_asked_since = |contact: At| {
        decisions.iter().any(|found| {
            (contact..round.at).contains(&found.0)
                && found.0.0 != round.at.0
                && found.1 == round.candidate
                && matches!(found.3, Decision::Campaigns { .. })
        })
    };
    let Some((_, sent)) = last_contact(builder.recording, round.candidate, round.at)
        .filter(|(at, _)| !has_asked_since(*at))
    else {
        return false;
    };
    if !add_delayed_contact(builder, round.candidate, round.at) {
        let to = builder.recording.name(round.candidate);
        builder.message(sent, move |who| Step::LastContact(who, to.clone()));
    }
    true
}

/// Adds why each other candidate of the `earlier` rounds lost, and returns why `won` was won.
fn add_rivals(
    builder: &mut Builder<'_>,
    earlier: &[Round<'_>],
    won: &Round<'_>,
    (at, votes, voters): (At, u32, u32),
) -> Answer {
    let (recording, term) = (builder.recording, won.term.0);
    let (winner, first) = (
        recording.name(won.candidate),
        earlier
            .first()
            .filter(|first| first.at < won.at)
            .unwrap_or(won),
    );
    let mut answer = Answer::Won(winner.clone(), term, votes, voters);
    let mut rivals = vec![won.candidate];
    for round in earlier.iter().rev() {
        if rivals.contains(&round.candidate) {
            continue;
        }
        rivals.push(round.candidate);
        match round.answer_loss(recording, recording.time(at)) {
            Answer::LogWasBehind(rival, _)
                if round.at < won.at && matches!(answer, Answer::Won(..)) =>
            {
                answer = Answer::WonOverStaleLog(winner.clone(), term, rival);
            }
            Answer::Unknown => {}
            reason => _ = builder.other((at.0, usize::MAX), None, Step::RivalLost(reason)),
        }
    }
    // A full list may lack earlier rounds.
    let is_unrivaled = rivals.len() == 1 && earlier.len() < ROUNDS_MAX - 1;
    match is_unrivaled && voters > 1 && first.follows_timeout(recording) {
        true => Answer::WonFirst(winner, term, votes, voters),
        false => answer,
    }
}

pub(crate) fn explain(session: &Session, candidate: &str, time: Micros) -> Explanation {
    let flags = &session.world().config().flags;
    let from = time.since(Micros(LOOKBACK_TIMEOUTS * flags.election.0));
    let recording =
        Recording::of_stretches(session, vec![(from, time + VOTING_TIME)], &mut |_, _| {});
    let mut builder = Builder::new(&recording);
    let mut rounds = find_rounds(&recording);
    // A round that starts as the console reports the previous one's failure has no votes yet.
    let is_explained = |round: &Round<'_>| {
        let has_started = recording.time(round.at) < time
            || round
                .win(&recording)
                .is_some_and(|win| recording.time(win.0) <= time);
        recording.name(round.candidate) == candidate && has_started
    };
    let Some(last) = rounds.iter().rposition(is_explained) else {
        return builder.finish(Answer::Unknown, None);
    };
    let win = rounds[last].win(&recording);
    let (start, end) = (rounds[last].at, win.map_or((usize::MAX, 0), |win| win.0));
    let explained = rounds.remove(last);
    let earlier_win = rounds
        .iter()
        .filter_map(|round| round.win(&recording))
        .map(|win| win.0)
        .filter(|at| *at < start)
        .max();
    rounds.retain(|round| {
        Some(round.at) > earlier_win && round.at < end && recording.time(round.at) < time
    });
    rounds.drain(..rounds.len().saturating_sub(ROUNDS_MAX - 1));
    let loss = win
        .is_none()
        .then(|| explained.answer_loss(&recording, time));
    // A win shows each round that began a term. Otherwise, only a candidate's latest round matters, and only
    // if it reached a voter or led to this one.
    let matters = |(index, round): &(usize, &Round<'_>)| {
        let is_latest = rounds[index + 1..]
            .iter()
            .all(|later| later.candidate != round.candidate);
        let has_reached_voter = round.requests.iter().any(|sent| {
            recording
                .delivery(sent.packet.id)
                .is_some_and(|at| at < end)
        });
        let raises_term = loss.is_none() && !round.is_pre_vote;
        raises_term
            || is_latest
                && match round.candidate == explained.candidate {
                    true => round.is_pre_vote && !explained.is_pre_vote,
                    false => {
                        has_reached_voter
                            && matches!(
                                loss,
                                None | Some(Answer::TermWasTaken(..) | Answer::Withdrew(_))
                            )
                    }
                }
    };
    let shown: Vec<&Round<'_>> = rounds
        .iter()
        .enumerate()
        .filter(matters)
        .map(|(_, round)| round)
        .collect();
    for round in shown.iter().chain([&&explained]) {
        round.add_rows(&mut builder, end);
    }
    let first = shown.first().filter(|first| first.at < start);
    if !first.is_some_and(|first| add_last_contact(&mut builder, first)) {
        add_last_contact(&mut builder, &explained);
    }
    let Some((at, votes, voters)) = win else {
        builder.add_leader_changes();
        return builder.finish(loss.unwrap_or(Answer::Unknown), None);
    };
    let term = explained.term.0;
    builder.member(at, explained.candidate, move |who| {
        Step::Elected(who, term, votes, voters)
    });
    let last_index = explained
        .requests
        .first()
        .and_then(|sent| match sent.message.body {
            Body::Vote { last_index, .. } => Some(last_index),
            _ => None,
        });
    let answer = add_rivals(&mut builder, &rounds, &explained, (at, votes, voters));
    // Wiped disks can break the argument too, so it is checked against the commit index.
    if !recording.lacks_rules && last_index >= Some(recording.moments[at.0].committed) {
        builder.other(
            (at.0, usize::MAX),
            None,
            Step::HasEveryCommittedEntry(candidate.to_owned()),
        );
    }
    builder.finish(answer, None)
}
