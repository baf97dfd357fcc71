//! Explains a candidate's round of votes, and the rounds that led to it.

use raft::{Decision, Role};
use session::{FactReplay, Session, model::VoteReason};
use sim::{DecisionId, Node, Power, facts::Fact};
use units::{MemberIndex, Micros};

use crate::{
    Answer, Explanation, Loss, LossReason, Step, Win,
    builder::{Builder, unknown},
    recorder::Recorder,
    recording::{MessageAt, Recording, delivered_packet, raft_decision},
    round::{RecordedRound, add_delayed_contact, find_rounds, last_contact},
};

/// The number of rounds that are shown, the explained one included.
const ROUNDS_MAX: usize = 4;

/// Something that restarted a member's election timer.
enum TimerStart {
    /// A leader's message, which set out at this time.
    Contact(Micros),
    ProcessStart(Micros),
    Round(DecisionId),
}

fn timer_start(replay: &FactReplay<'_>, member: usize) -> Option<TimerStart> {
    let node = replay.world().node(member)?;
    let round = replay.facts.iter().find_map(|fact| match fact {
        Fact::Decided {
            id,
            member: own,
            decision: sim::Decision::Raft(Decision::Campaigns { .. }),
            ..
        } if *own == member => Some(*id),
        _ => None,
    });
    let raft = node.server()?.raft();
    let contact = delivered_packet(&replay.facts).filter(|packet| {
        packet.to == member
            && packet
                .messages()
                .any(|message| message.is_from_leader() && message.term == raft.term())
    });
    let now = replay.world().now();
    (round.map(TimerStart::Round))
        .or(contact.map(|packet| TimerStart::Contact(packet.leg.0)))
        .or((raft.role() == Role::Leader && !replay.facts.is_empty())
            .then_some(TimerStart::Contact(now)))
        .or((node.started_at() == now).then_some(TimerStart::ProcessStart(now)))
}

/// Returns when the story of a round begins: with the candidate's last contact with a leader, with the start of
/// its process, or else with the earliest of its rounds that can be shown.
pub fn start_of_election(session: &Session, candidate: MemberIndex, round: DecisionId) -> Micros {
    let (mut start, mut rounds) = (round.at, 0);
    let find = |replay: &FactReplay<'_>| timer_start(replay, candidate.0);
    for found in session.search_back(round.at, &find) {
        match found {
            TimerStart::Round(id) if id <= round => (start, rounds) = (id.at, rounds + 1),
            TimerStart::Contact(time) | TimerStart::ProcessStart(time) if rounds > 0 => {
                return time;
            }
            _ => {}
        }
        if rounds == ROUNDS_MAX {
            break;
        }
    }
    start
}

/// Adds the last contact of a round's candidate with a leader. Returns whether there was one.
fn add_last_contact(
    builder: &mut Builder<'_>,
    all: &[RecordedRound<'_>],
    first: &RecordedRound<'_>,
) -> bool {
    let (recording, candidate) = (builder.recording, first.round.candidate());
    // An earlier round that is not shown has restarted the timer too.
    let has_asked_since = |contact: &MessageAt<'_>| {
        all.iter().any(|other| {
            other.round.candidate() == candidate && (contact.at.0..first.at.0).contains(&other.at.0)
        })
    };
    let Some(read) =
        last_contact(recording, candidate, first.at).filter(|read| !has_asked_since(read))
    else {
        return false;
    };
    if add_delayed_contact(builder, candidate, first.at) {
        return true;
    }
    let sent = recording
        .packet(read.packet.id)
        .map(|(at, _)| MessageAt { at, ..read });
    let step = Step::LastContact(MemberIndex(read.packet.from), MemberIndex(candidate));
    sent.map(|sent| builder.message(sent, step)).is_some()
}

/// Whether the winner's timer was the first to run out, and it needed no second attempt.
fn was_first(recording: &Recording, all: &[RecordedRound<'_>], won: &RecordedRound<'_>) -> bool {
    let (first, winner) = (&all[0], won.round.candidate());
    let mut own = all
        .iter()
        .filter(|other| other.round.candidate() == winner && other.at < won.at);
    let is_campaigning = |state: &crate::MemberState| {
        state.power == Power::Up && matches!(state.role, Some(Role::PreCandidate | Role::Candidate))
    };
    first.round.candidate() == winner
        && first.follows_timeout(recording)
        && own.all(|other| {
            other.round.is_won() && other.round.candidacy.term == won.round.candidacy.term
        })
        && !recording.moments[first.at.0]
            .before
            .iter()
            .any(is_campaigning)
}

/// Adds why each other candidate lost its latest round, and returns why `won` was won.
fn add_rivals(
    builder: &mut Builder<'_>,
    all: &[RecordedRound<'_>],
    earlier: &[&RecordedRound<'_>],
    won: &RecordedRound<'_>,
) -> Answer {
    let (win, recording) = (Win::of(won.round), builder.recording);
    let mut answer = match was_first(recording, all, won) {
        _ if win.voters == 1 => Answer::WonAlone(win),
        _ if won.is_transfer => Answer::WonByTransfer(win),
        true => Answer::WonFirst(win),
        false => Answer::Won(win),
    };
    let own_start = earlier
        .iter()
        .rfind(|other| other.round.candidate() == won.round.candidate() && other.round.is_won());
    let own_start = own_start.map_or(won.at, |pre_vote| pre_vote.at);
    let mut seen = units::MemberSet::of(won.round.candidate());
    for rival in earlier.iter().rev() {
        let is_latest = !seen.contains(rival.round.candidate());
        seen.insert(rival.round.candidate());
        let Some(loss) = Loss::of(rival.round).filter(|_| is_latest) else {
            continue;
        };
        let is_log_behind = |reason: &LossReason| {
            matches!(
                reason,
                LossReason::Refused(_, VoteReason::LogBehind | VoteReason::LogOlder(_))
            )
        };
        // The refusals decided it if the voters that gave them would have made a majority.
        let refusers: usize = loss
            .reasons
            .iter()
            .filter(|reason| is_log_behind(reason))
            .map(LossReason::voter_count)
            .sum();
        let count = rival.round.count();
        if answer == Answer::Won(win)
            && rival.at < own_start
            && count.votes + refusers >= count.needed
            && refusers > 0
        {
            answer = Answer::WonOverStaleLog(win, loss.candidacy.member);
        } else {
            builder.add(rival.end.max(won.end), None, Step::RivalLost(loss));
        }
    }
    answer
}

/// Whether a new leader's log has the last entry that any member knows to be committed.
fn has_committed_entries(replay: &FactReplay<'_>, winner: usize) -> bool {
    let world = replay.world();
    let Some(log) = world
        .node(winner)
        .and_then(Node::server)
        .map(|server| server.raft().log())
    else {
        return false;
    };
    let (index, term) = replay.last_committed();
    world.rules() == raft::Rules::default()
        && (log.term(index) == Some(term) || index < log.first_index())
}

pub(crate) fn explain(session: &Session, candidate: MemberIndex, id: DecisionId) -> Explanation {
    let mut recorder = Recorder::new(session, start_of_election(session, candidate, id));
    recorder.record_until(&mut |replay, _| {
        replay
            .rounds()
            .any(|round| round.id == id && round.end.is_some())
    });
    // Wiped disks can break the argument, so it is checked.
    let is_complete = has_committed_entries(recorder.replay(), candidate.0);
    let recording = recorder.finish();
    let (mut builder, all) = (Builder::new(&recording), find_rounds(&recording));
    let Some(explained) = all.iter().find(|other| other.round.id == id) else {
        return unknown();
    };
    let (round, end) = (explained.round, explained.end);
    let (is_elected, loss) = (
        round.is_won() && !round.candidacy.is_pre_vote,
        Loss::of(round),
    );
    // The rounds before another member's election belong to that one.
    let is_election =
        |other: &&RecordedRound<'_>| other.round.is_won() && !other.round.candidacy.is_pre_vote;
    let previous_election = all
        .iter()
        .filter(is_election)
        .map(|other| other.end)
        .filter(|at| *at < explained.at)
        .max();
    let mut earlier: Vec<&RecordedRound<'_>> = all
        .iter()
        .filter(|other| {
            other.round.id != id
                && other.at < end
                && Some(other.at) > previous_election
                && round.voters.contains(other.round.candidate())
        })
        .filter(|other| other.round.candidate() != candidate.0 || other.at < explained.at)
        .collect();
    let is_own_pre_vote = |other: &RecordedRound<'_>| {
        other.round.candidate() == candidate.0
            && other.round.is_won()
            && other.end.0 == explained.at.0
    };
    let has_met_rival = |loss: &Loss| {
        let mut reasons = loss.reasons.iter();
        reasons.any(|reason| {
            matches!(
                reason,
                LossReason::Beaten(_)
                    | LossReason::Followed(_)
                    | LossReason::Refused(
                        _,
                        VoteReason::VotedFor(_) | VoteReason::HasLeader(_) | VoteReason::TermTaken
                    )
            )
        })
    };
    // An election shows each round that began a term. Otherwise, only a rival's latest round matters, and only if
    // it reached a voter.
    let matters = |other: &&RecordedRound<'_>| {
        let is_latest = earlier.iter().all(|later| {
            later.at <= other.at || later.round.candidate() != other.round.candidate()
        });
        let has_reached_voter = other.requests.iter().any(|sent| {
            recording
                .delivery(sent.packet.id)
                .is_some_and(|at| at < end)
        });
        let is_rival = other.round.candidate() != candidate.0 && is_latest && has_reached_voter;
        is_elected && !other.round.candidacy.is_pre_vote
            || is_rival && (is_elected || loss.as_ref().is_some_and(has_met_rival))
    };
    let mut shown: Vec<&RecordedRound<'_>> = earlier.iter().copied().filter(matters).collect();
    let pre_vote = all.iter().find(|other| is_own_pre_vote(other));
    shown.drain(
        ..shown
            .len()
            .saturating_sub(ROUNDS_MAX - 1 - usize::from(pre_vote.is_some())),
    );
    earlier
        .retain(|other| is_own_pre_vote(other) || shown.iter().any(|shown| shown.at == other.at));
    for other in [explained]
        .into_iter()
        .chain(pre_vote)
        .chain(shown.iter().copied())
    {
        other.add_rows(&mut builder, end);
    }
    let own = shown
        .iter()
        .copied()
        .chain(pre_vote)
        .filter(|other| other.round.candidate() == candidate.0);
    add_last_contact(
        &mut builder,
        &all,
        own.min_by_key(|other| other.at).unwrap_or(explained),
    );
    let answer = match loss {
        Some(loss) => Answer::Lost(loss),
        None if is_elected => {
            let elected = recording.facts_in(end.0).find(|(_, fact)| {
                matches!(raft_decision(fact), Some((.., Decision::Elected { .. })))
            });
            builder.member(
                elected.map_or(end, |(at, _)| at),
                candidate.0,
                Step::Elected(Win::of(round)),
            );
            if is_complete && !recording.lacks_rules && round.voters.len() > 1 {
                builder.add(end, None, Step::HasEveryCommittedEntry(candidate));
            }
            add_rivals(&mut builder, &all, &earlier, explained)
        }
        None if round.is_won() => Answer::WonPreVote(Win::of(round)),
        None if recording.is_cut_short => Answer::Unknown,
        None => Answer::StillOpen(round.candidacy, round.count(), round.silent()),
    };
    // The faults up to the end of a lost round can be its cause.
    builder.end = (!is_elected).then(|| end.0.min(recording.moments.len() - 1) + 1);
    builder.add_leader_changes();
    builder.finish(answer, None)
}
