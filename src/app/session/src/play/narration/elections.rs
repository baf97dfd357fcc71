//! Summarizes each election from the members' decisions, and says why leaders stepped down.

use super::{Event, member_names};
use crate::{Session, view::FaultEvent};
use raft::{Decision, VoteRefusal};
use sim::DecisionRecord;
use units::{Arrange as _, Micros, NodeId, Term};

/// The time after which an election without a winner is reported as failed.
const VOTING_TIME: Micros = Micros::from_ms(200);

/// When a member made a decision, which member, and the decision.
type Record = (Micros, usize, Decision);

pub(super) fn narrate(session: &Session, since: Micros) -> Vec<(Micros, Event)> {
    let mut recent: Vec<_> = session
        .world()
        .decisions()
        .filter(|record| record.at >= since)
        .collect();
    recent.arrange_by_key(|record| record.number);
    let records: Vec<Record> = recent
        .iter()
        .filter_map(|record| match record.decision {
            sim::Decision::Raft(decision) => Some((record.at, record.member, decision)),
            sim::Decision::Server(_) => None,
        })
        .collect();
    let mut events: Vec<(Micros, Event)> = Vec::new();
    for (index, &(at, member, decision)) in records.iter().enumerate() {
        let name = member_names(session, [member]);
        let new = match decision {
            Decision::Campaigns { term, .. } => {
                summarize(session, (at, member, term), &records[index + 1..])
            }
            Decision::QuorumLost { active, voters } => {
                vec![Event::QuorumLost(name, active, voters)]
            }
            Decision::HigherTerm { from, old, new } if was_leading(session, (at, member, old)) => {
                vec![Event::Deposed(name, name_of(session, from), new.0)]
            }
            Decision::CommitWaitsForOwnTerm { term, .. } => {
                vec![Event::OldEntryWaits(name, term.0)]
            }
            _ => Vec::new(),
        };
        for event in new {
            let mut since_last_leader = events
                .iter()
                .rev()
                .take_while(|(_, other)| !matches!(other, Event::Elected(..)));
            if since_last_leader.all(|(_, other)| *other != event) {
                // The old leader steps down while the votes are collected.
                let won = records[index..].iter().find(|(_, _, later)| {
                    matches!(
                        (&event, later),
                        (Event::Elected(..), Decision::Elected { .. })
                    )
                });
                events.push((won.map_or(at, |(at, ..)| *at), event));
            }
        }
    }
    events
}

/// Returns whether the member was elected in this term, and had not stepped down or restarted since.
fn was_leading(session: &Session, (at, member, term): (Micros, usize, Term)) -> bool {
    let world = session.world();
    let last_change = world.decisions().rfind(|record| {
        record.member == member
            && record.at < at
            && matches!(
                record.decision,
                sim::Decision::Raft(
                    Decision::Elected { .. }
                        | Decision::QuorumLost { .. }
                        | Decision::SteppedDown { .. }
                )
            )
    });
    let Some(&DecisionRecord {
        at: elected_at,
        decision: sim::Decision::Raft(Decision::Elected { term: won, .. }),
        ..
    }) = last_change
    else {
        return false;
    };
    let name = member_names(session, [member]);
    let faults = &session.branches[session.current_branch].chronicle.faults;
    won == term
        && !faults.iter().any(|fault| {
            (elected_at..=at).contains(&fault.at.stamp.time) && starts_process(&fault.what, &name)
        })
}

/// Returns whether the event gives `member` a new process, which always starts as a follower.
fn starts_process(event: &FaultEvent, member: &str) -> bool {
    match event {
        FaultEvent::Started(name) | FaultEvent::Restarted(name) | FaultEvent::Forced(name) => {
            name == member
        }
        _ => matches!(event, FaultEvent::Booted(_)),
    }
}

fn name_of(session: &Session, id: NodeId) -> String {
    member_names(session, session.world().member_index(id))
}

/// Describes one round of vote requests. A successful pre-vote is left out, because the vote follows.
fn summarize(
    session: &Session,
    (started, candidate, term): (Micros, usize, Term),
    later: &[Record],
) -> Vec<Event> {
    let world = session.world();
    let is_candidate = |id| world.member_index(id) == Some(candidate);
    let (mut granted, mut refused, mut has_won) = (vec![candidate], Vec::new(), false);
    for &(_, member, decision) in later {
        match decision {
            Decision::Campaigns {
                pre: false,
                term: next,
                ..
            } if member == candidate && next == term => return Vec::new(),
            Decision::Campaigns { .. } if member == candidate => break,
            Decision::Elected { .. } if member == candidate => has_won = true,
            Decision::VoteGranted { to, pre, .. }
                if is_candidate(to) && !granted.contains(&member) && !(pre && has_won) =>
            {
                granted.push(member);
            }
            Decision::VoteRefused { to, why, .. } if is_candidate(to) => {
                refused.push((member, why));
            }
            _ => {}
        }
    }
    let name = member_names(session, [candidate]);
    let everyone = || 0..world.nodes().len();
    let mut events = Vec::new();
    for (_, why) in &refused {
        let sentence = |voters, why| describe_refusal(session, voters, name.clone(), term, why);
        let has_same_reason = |voter: &usize| {
            refused.iter().any(|(other, reason)| {
                other == voter && sentence(String::new(), *reason) == sentence(String::new(), *why)
            })
        };
        events.push(sentence(
            member_names(session, everyone().filter(has_same_reason)),
            *why,
        ));
    }
    let voters = world
        .node(candidate)
        .map(|node| node.state().configuration().voters())
        .unwrap_or_default();
    let is_silent = |member: &usize| {
        world
            .node(*member)
            .is_some_and(|node| voters.contains(&node.identity().id))
            && !granted.contains(member)
            && refused.iter().all(|(other, _)| other != member)
    };
    let (silent, needed) = (
        member_names(session, everyone().filter(is_silent)),
        voters.len() / 2 + 1,
    );
    if has_won {
        events.push(Event::Elected(
            name,
            term.0,
            member_names(
                session,
                everyone().filter(|member| granted.contains(member)),
            ),
        ));
    } else if session.now() >= started + VOTING_TIME && granted.len() < needed {
        events.push(match silent.is_empty() {
            true => Event::NotElected(name, granted.len(), needed),
            false => Event::Unanswered(name, granted.len(), needed, silent),
        });
    }
    events
}

fn describe_refusal(
    session: &Session,
    voters: String,
    member: String,
    Term(term): Term,
    why: VoteRefusal,
) -> Event {
    match why {
        VoteRefusal::LeaderAlive { leader, .. } => {
            Event::LeaderAlive(voters, member, name_of(session, leader))
        }
        VoteRefusal::AlreadyVoted {
            vote: NodeId::NONE,
            leader,
        } => Event::HasLeader(voters, member, term, name_of(session, leader)),
        VoteRefusal::AlreadyVoted { vote, .. } => {
            Event::AlreadyVoted(voters, member, term, name_of(session, vote))
        }
        VoteRefusal::StaleLog { candidate, own } if candidate.1 >= own.1 => {
            Event::LogOlder(voters, member, candidate.0.0)
        }
        VoteRefusal::StaleLog { .. } => Event::LogBehind(voters, member),
        VoteRefusal::OldTerm { .. } => Event::OldTerm(voters, member, term),
    }
}
