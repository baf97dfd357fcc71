//! Summarizes each election from the members' decisions, says why leaders stepped down, and tracks
//! who leads.

use super::Observation;
use crate::play::narration::{Event, member_names};
use raft::{Decision, VoteRefusal};
use sim::World;
use units::{Micros, NodeId, Term};

/// The time after which an election without a winner is reported as failed.
const VOTING_TIME: Micros = Micros::from_ms(200);

/// One round of vote or pre-vote requests, with the answers so far.
#[derive(Clone, Debug)]
struct Campaign {
    candidate: usize,
    term: Term,
    is_pre_vote: bool,
    started: Micros,
    /// The start of the previous round for the same term, such as the pre-vote, or else `started`.
    first_started: Micros,
    /// When the round is reported as failed. `None` once it has been, although votes may still arrive.
    deadline: Option<Micros>,
    /// The members whose vote has reached the candidate.
    counted: Vec<usize>,
    refused: Vec<(usize, VoteRefusal)>,
}

/// The state of the elections, as far as the members' decisions have been read.
#[derive(Clone, Debug, Default)]
pub(super) struct Elections {
    /// The number of the first decision that has not been read.
    next_decision: u64,
    /// Each member's latest round, unless it has won that.
    campaigns: Vec<Campaign>,
    /// The index, term and process epoch of each member that was elected and has not stepped down.
    leaders: Vec<(usize, Term, u32)>,
    has_had_leader: bool,
    /// The term and index of the cluster's leader, as last reported.
    current: Option<(Term, usize)>,
    /// For each member that has won an election, when its latest winning campaign started.
    wins: Vec<(usize, Micros)>,
}

impl Elections {
    pub(super) const fn has_had_leader(&self) -> bool {
        self.has_had_leader
    }

    pub(super) fn has_news(&self, world: &World) -> bool {
        world
            .decisions()
            .next_back()
            .is_some_and(|last| last.number >= self.next_decision)
            || self
                .campaigns
                .iter()
                .any(|campaign| campaign.is_overdue(world))
    }

    /// Reads the new decisions, and returns what they amount to.
    pub(super) fn take_observations(&mut self, world: &World) -> Vec<Observation> {
        let first = self.next_decision;
        let new: Vec<_> = world
            .decisions()
            .rev()
            .take_while(|record| record.number >= first)
            .collect();
        // A leader records that it steps down before it records why.
        let leaders = self.leaders.clone();
        let (mut events, mut has_vote) = (Vec::new(), false);
        for record in new.into_iter().rev() {
            self.next_decision = record.number + 1;
            if let sim::Decision::Raft(decision) = record.decision {
                has_vote |= is_election_step(world, record.member, decision);
                events.extend(self.read_vote(world, (record.member, record.at), decision));
                events.extend(describe_leader_decision(
                    world,
                    &leaders,
                    record.member,
                    decision,
                ));
            }
        }
        for campaign in &mut self.campaigns {
            if campaign.is_overdue(world) {
                events.extend(campaign.summarize(world, false));
                (campaign.deadline, campaign.refused) = (None, Vec::new());
            }
        }
        let events = events.into_iter().map(Observation::Event);
        events
            .chain(has_vote.then_some(Observation::Vote))
            .collect()
    }

    /// Reports the cluster's leader if it has changed. That takes no election if the leader fails.
    pub(super) fn take_leader_change(&mut self, world: &World) -> Option<Observation> {
        let node = world
            .leader()
            .and_then(|member| Some((member, world.node(member)?)));
        let leader = node.and_then(|(member, node)| Some((node.server()?.raft().term(), member)));
        if std::mem::replace(&mut self.current, leader) == leader {
            return None;
        }
        let win = self
            .wins
            .iter()
            .find(|(winner, _)| Some(*winner) == world.leader());
        Some(Observation::Leader {
            leader,
            name: node.map_or("", |(_, node)| &node.member().name).into(),
            campaign_started: win.map(|(_, started)| *started),
        })
    }

    /// Returns the summary of the round that `decision` ends, if any.
    fn read_vote(
        &mut self,
        world: &World,
        (member, at): (usize, Micros),
        decision: Decision,
    ) -> Vec<Event> {
        let index_of = |candidate| {
            self.campaigns
                .iter()
                .position(|campaign| Some(campaign.candidate) == candidate)
        };
        // A delayed request of an earlier round says nothing about the candidate's current one.
        let round_of = |to, term, pre| {
            index_of(world.member_index(to)).filter(|index| {
                let campaign = &self.campaigns[*index];
                (campaign.term, campaign.is_pre_vote) == (term, pre)
            })
        };
        match decision {
            Decision::Campaigns { term, pre, .. } => {
                let previous = index_of(Some(member)).map(|index| self.campaigns.remove(index));
                let deadline = Some(world.now() + VOTING_TIME);
                self.campaigns.push(Campaign {
                    candidate: member,
                    term,
                    is_pre_vote: pre,
                    started: at,
                    first_started: previous
                        .as_ref()
                        .filter(|previous| previous.term == term)
                        .map_or(at, |previous| previous.started),
                    deadline,
                    counted: vec![member],
                    refused: Vec::new(),
                });
                // A successful pre-vote is left out, because the vote follows.
                let failed = previous.filter(|previous| {
                    previous.deadline.is_some() && (pre || previous.term != term)
                });
                return failed
                    .map(|failed| failed.summarize(world, false))
                    .unwrap_or_default();
            }
            Decision::Elected { term, .. } => {
                let won = index_of(Some(member)).map(|index| self.campaigns.remove(index));
                self.leaders.retain(|(leader, ..)| *leader != member);
                self.leaders.push((member, term, epoch_of(world, member)));
                self.has_had_leader = true;
                self.wins.retain(|(winner, _)| *winner != member);
                self.wins
                    .extend(won.as_ref().map(|won| (member, won.first_started)));
                // Rivals have lost, which is worth a sentence only if they were refused. That came first.
                let mut events = Vec::new();
                for rival in self.campaigns.iter_mut().filter(|rival| rival.term <= term) {
                    if rival.deadline.take().is_some() && !rival.refused.is_empty() {
                        events.extend(rival.summarize(world, false));
                    }
                }
                events.extend(won.iter().flat_map(|won| won.summarize(world, true)));
                return events;
            }
            Decision::VoteCounted {
                from,
                granted: true,
                ..
            } if let Some((index, voter)) =
                index_of(Some(member)).zip(world.member_index(from)) =>
            {
                let counted = &mut self.campaigns[index].counted;
                if !counted.contains(&voter) {
                    counted.push(voter);
                }
            }
            Decision::VoteRefused { to, term, pre, why }
                if let Some(index) = round_of(to, term, pre) =>
            {
                let refused = &mut self.campaigns[index].refused;
                refused.retain(|(voter, _)| *voter != member);
                refused.push((member, why));
            }
            Decision::QuorumLost { .. } | Decision::SteppedDown { .. } => {
                self.leaders.retain(|(leader, ..)| *leader != member);
            }
            _ => {}
        }
        Vec::new()
    }
}

/// Returns whether a decision is a visible step of an election: starting a campaign, granting a vote
/// (but not a pre-vote), or receiving one. A candidate's vote for itself is part of starting the campaign.
fn is_election_step(world: &World, member: usize, decision: Decision) -> bool {
    match decision {
        Decision::Campaigns { .. } => true,
        Decision::VoteGranted { pre, .. } => !pre,
        Decision::VoteCounted { from, granted, .. } => {
            granted && world.member_index(from) != Some(member)
        }
        _ => false,
    }
}

fn epoch_of(world: &World, member: usize) -> u32 {
    world.node(member).map_or(0, sim::Node::epoch)
}

fn describe_leader_decision(
    world: &World,
    leaders: &[(usize, Term, u32)],
    member: usize,
    decision: Decision,
) -> Option<Event> {
    let name = || member_names(world, [member]);
    Some(match decision {
        Decision::QuorumLost { active, voters } => Event::QuorumLost(name(), active, voters),
        // A leader that has restarted since its election is a follower already.
        Decision::HigherTerm { from, old, new }
            if leaders.contains(&(member, old, epoch_of(world, member))) =>
        {
            Event::Deposed(name(), name_of(world, from), new.0)
        }
        Decision::CommitWaitsForOwnTerm { term, .. } => Event::OldEntryWaits(name(), term.0),
        _ => return None,
    })
}

fn name_of(world: &World, id: NodeId) -> String {
    member_names(world, world.member_index(id))
}

impl Campaign {
    fn is_overdue(&self, world: &World) -> bool {
        self.deadline
            .is_some_and(|deadline| world.now() >= deadline)
    }

    /// Returns one sentence for each reason for a refusal, and one for the result.
    fn summarize(&self, world: &World, has_won: bool) -> Vec<Event> {
        let name = member_names(world, [self.candidate]);
        let names = |is_named: &dyn Fn(&usize) -> bool| {
            member_names(world, (0..world.nodes().len()).filter(is_named))
        };
        let describe = match self.is_pre_vote {
            true => describe_pre_vote_refusal,
            false => describe_refusal,
        };
        let sentence = |voters, why| describe(world, voters, name.clone(), self.term, why);
        let mut events = Vec::new();
        for (_, why) in &self.refused {
            let has_same_reason = |voter: &usize| {
                self.refused.iter().any(|(other, reason)| {
                    other == voter
                        && sentence(String::new(), *reason) == sentence(String::new(), *why)
                })
            };
            let event = sentence(names(&has_same_reason), *why);
            if !events.contains(&event) {
                events.push(event);
            }
        }
        let candidate = world.node(self.candidate);
        let voters = candidate
            .map(|node| node.state().configuration().voters())
            .unwrap_or_default();
        let silent = names(&|member| {
            world
                .node(*member)
                .is_some_and(|node| voters.contains(&node.identity().id))
                && !self.counted.contains(member)
                && self.refused.iter().all(|(other, _)| other != member)
        });
        let (votes, needed) = (self.counted.len(), voters.len() / 2 + 1);
        if has_won {
            events.push(Event::Elected(
                name,
                self.term.0,
                names(&|member| self.counted.contains(member)),
            ));
        } else if votes < needed {
            events.push(match (self.is_pre_vote, silent.is_empty()) {
                (false, true) => Event::NotElected(name, votes, needed),
                (false, false) => Event::Unanswered(name, votes, needed, silent),
                (true, true) => Event::PreVoteLost(name, votes, needed),
                (true, false) => Event::PreVoteUnanswered(name, votes, needed, silent),
            });
        }
        events
    }
}

fn describe_refusal(
    world: &World,
    voters: String,
    member: String,
    Term(term): Term,
    why: VoteRefusal,
) -> Event {
    match why {
        VoteRefusal::LeaderAlive { leader, .. } => {
            Event::LeaderAlive(voters, member, name_of(world, leader))
        }
        VoteRefusal::AlreadyVoted {
            vote: NodeId::NONE,
            leader,
        } => Event::HasLeader(voters, member, term, name_of(world, leader)),
        VoteRefusal::AlreadyVoted { vote, .. } => {
            Event::AlreadyVoted(voters, member, term, name_of(world, vote))
        }
        VoteRefusal::StaleLog { candidate, own } if candidate.1 >= own.1 => {
            Event::LogOlder(voters, member, candidate.0.0)
        }
        VoteRefusal::StaleLog { .. } => Event::LogBehind(voters, member),
        VoteRefusal::OldTerm { .. } => Event::OldTerm(voters, member, term),
    }
}

fn describe_pre_vote_refusal(
    world: &World,
    voters: String,
    member: String,
    Term(term): Term,
    why: VoteRefusal,
) -> Event {
    match why {
        VoteRefusal::LeaderAlive { leader, .. } => {
            Event::PreVoteLeaderAlive(voters, member, name_of(world, leader))
        }
        VoteRefusal::StaleLog { candidate, own } if candidate.1 >= own.1 => {
            Event::PreVoteLogOlder(voters, member, candidate.0.0)
        }
        VoteRefusal::StaleLog { .. } => Event::PreVoteLogBehind(voters, member),
        VoteRefusal::AlreadyVoted { .. } | VoteRefusal::OldTerm { .. } => {
            Event::PreVoteTermTaken(voters, member, term)
        }
    }
}
