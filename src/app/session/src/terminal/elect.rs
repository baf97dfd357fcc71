//! Ends `sim elect` once its wait is over, and explains a failure from the decisions that the members
//! recorded meanwhile.

use crate::{commands::Notice, scene::Scene};
use ::shell::SimCommandResult;
use raft::{Decision, VoteRefusal};
use sim::{Node, Power, World};
use units::{Micros, NodeId};

/// How long `World::await_leadership` lets a member campaign.
const CAMPAIGN_TIME: Micros = Micros::from_secs(1);

/// Why a voter did not help to elect the candidate.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Obstacle {
    Leader(NodeId),
    NewerLog,
    VoteTaken,
    Silence,
}

impl Scene {
    /// Returns the result of `sim elect`. The reasons for a failure go to the terminal if
    /// `errors_shown`, and otherwise to wherever the command's stderr is redirected.
    pub(super) fn finish_elect(
        &mut self,
        shell_index: usize,
        member: usize,
        errors_shown: bool,
    ) -> SimCommandResult {
        let node = self.world.node(member);
        let Some(candidate) = node.filter(|_| !self.is_member_leader(member)) else {
            return SimCommandResult::Said(String::new());
        };
        let reasons = failure_reasons(&self.world, member, candidate);
        if !errors_shown {
            let lines = reasons.iter().map(|reason| reason.to_string() + "\n");
            return SimCommandResult::Refused(Some(lines.collect()));
        }
        for reason in &reasons {
            self.print_notice(shell_index, reason);
        }
        SimCommandResult::Refused(None)
    }
}

/// Returns the Raft decisions that `member` made during the campaign, newest first.
fn recent_decisions(world: &World, member: usize) -> impl Iterator<Item = Decision> {
    let since = world.now().since(CAMPAIGN_TIME);
    let recent = world.decisions().rev();
    recent
        .take_while(move |record| record.at >= since)
        .filter_map(move |record| match record.decision {
            sim::Decision::Raft(decision) if record.member == member => Some(decision),
            _ => None,
        })
}

/// Returns one notice for each kind of obstacle, and at least one.
fn failure_reasons(world: &World, member: usize, candidate: &Node) -> Vec<Notice> {
    let (name, id) = (&candidate.member().name, candidate.identity().id);
    let voters = candidate.state().configuration().voters();
    let has_campaigned = recent_decisions(world, member).find_map(|decision| match decision {
        Decision::Campaigns { .. } => Some(true),
        Decision::CampaignRefused { .. } => Some(false),
        _ => None,
    });
    if candidate.power() != Power::Up || !voters.contains(&id) || has_campaigned == Some(false) {
        return vec![Notice::CannotCampaign(name.clone())];
    }
    let mut groups: Vec<(Obstacle, String)> = Vec::new();
    for voter in voters.iter().copied().filter(|voter| *voter != id) {
        let Some(obstacle) = find_obstacle(world, (member, id), voter) else {
            continue;
        };
        match groups.iter_mut().find(|(known, _)| *known == obstacle) {
            Some((_, names)) => names.extend([", ", &name_of(world, voter)]),
            None => groups.push((obstacle, name_of(world, voter))),
        }
    }
    if groups.is_empty() {
        return vec![Notice::VotesTooSlow(name.clone())];
    }
    let describe = |(obstacle, names)| match obstacle {
        Obstacle::Leader(leader) => Notice::LeaderInTouch(name.clone(), name_of(world, leader)),
        Obstacle::NewerLog => Notice::LogBehind(name.clone(), names),
        Obstacle::VoteTaken => Notice::VoteTaken(name.clone(), names),
        Obstacle::Silence => Notice::NoVote(name.clone(), names),
    };
    groups.into_iter().map(describe).collect()
}

/// Returns `None` if `voter` granted the candidate's last request, and the candidate has heard from it.
fn find_obstacle(world: &World, (member, id): (usize, NodeId), voter: NodeId) -> Option<Obstacle> {
    let refusal = world.member_index(voter).and_then(|voter| {
        recent_decisions(world, voter).find_map(|decision| match decision {
            Decision::VoteGranted { to, .. } if to == id => Some(None),
            Decision::VoteRefused { to, why, .. } if to == id => Some(Some(why)),
            _ => None,
        })?
    });
    match refusal {
        Some(VoteRefusal::LeaderAlive { leader, .. }) => Some(Obstacle::Leader(leader)),
        Some(VoteRefusal::StaleLog { .. }) => Some(Obstacle::NewerLog),
        Some(VoteRefusal::AlreadyVoted { .. } | VoteRefusal::OldTerm { .. }) => {
            Some(Obstacle::VoteTaken)
        }
        None => {
            let is_answer =
                |decision| matches!(decision, Decision::VoteCounted { from, .. } if from == voter);
            (!recent_decisions(world, member).any(is_answer)).then_some(Obstacle::Silence)
        }
    }
}

/// A member that was added but never started has no name, and goes by its ID.
fn name_of(world: &World, id: NodeId) -> String {
    let node = world.member_index(id).and_then(|index| world.node(index));
    let name = node.map(|node| node.member().name.clone());
    name.filter(|name| !name.is_empty())
        .unwrap_or_else(|| format!("{:x}", id.0))
}
