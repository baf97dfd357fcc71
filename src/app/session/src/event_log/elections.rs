//! Follows each round of votes through the members' decisions, says why leaders stepped down, and tracks
//! who leads.

use raft::Decision;
use sim::{DecisionId, DecisionRecord, World};
use units::{MemberIndex, MemberSet, Micros, Term};

use super::{Candidacy, Event, Observation, Round, RoundEnd, Shortfall, VoteReason};

/// A round, and how much of it the console has.
#[derive(Clone, Debug)]
struct Campaign {
    round: Round,
    /// The start of the previous round for the same term, such as the pre-vote, or else its own.
    first_started: Micros,
    /// Whether its count of votes needs no further event.
    is_reported: bool,
    reported_refusers: MemberSet,
}

/// The state of the elections, as far as the members' decisions have been read.
#[derive(Clone, Debug, Default)]
pub(super) struct Elections {
    /// Each member's latest round.
    campaigns: Vec<Campaign>,
    /// The rounds that ended at the time of the latest decisions, and that others have replaced.
    replaced: Vec<Round>,
    /// The index, term and process epoch of each member that was elected and has not stepped down.
    leaders: Vec<(usize, Term, u32)>,
    has_had_leader: bool,
    /// The term and index of the cluster's leader, as last reported.
    current: Option<(Term, usize)>,
}

impl Elections {
    pub(super) const fn has_had_leader(&self) -> bool {
        self.has_had_leader
    }

    /// Returns each member's latest round, and those that have only just been replaced.
    pub(super) fn rounds(&self) -> impl Iterator<Item = &Round> {
        let latest = self.campaigns.iter().map(|campaign| &campaign.round);
        self.replaced.iter().chain(latest)
    }

    /// Whether a round has something to report that no decision announces.
    pub(super) fn has_news(&self, world: &World) -> bool {
        self.campaigns
            .iter()
            .any(|campaign| campaign.has_news(world))
    }

    /// Reads new decisions, and returns what they amount to.
    pub(super) fn take_observations(
        &mut self,
        world: &World,
        new: &[&DecisionRecord],
    ) -> Vec<Observation> {
        // A leader records that it steps down before it records why.
        let leaders = self.leaders.clone();
        let (mut found, mut has_vote) = (Vec::new(), false);
        self.replaced
            .retain(|round| round.end.is_some_and(|(_, at)| at == world.now()));
        for record in new {
            if let sim::Decision::Raft(decision) = record.decision {
                has_vote |= is_election_step(world, record.member, decision);
                self.read_vote(world, (record.member, record.id()), decision, &mut found);
                let event = describe_leader_decision(world, &leaders, record.member, decision);
                found.extend(event.map(|event| Observation::Event(event, Some(record.id()))));
            }
        }
        for campaign in &mut self.campaigns {
            if campaign.has_news(world) {
                campaign.settle(world, &mut found);
            }
        }
        found.extend(has_vote.then_some(Observation::Vote));
        found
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
        let win = self.campaign_of(world.leader());
        Some(Observation::Leader {
            leader,
            name: node.map_or("", |(_, node)| &node.member().name).into(),
            campaign_started: win.map(|campaign| campaign.first_started),
        })
    }

    fn campaign_of(&mut self, candidate: Option<usize>) -> Option<&mut Campaign> {
        let mut campaigns = self.campaigns.iter_mut();
        campaigns.find(|campaign| Some(campaign.round.candidate()) == candidate)
    }

    fn open_campaign_of(&mut self, candidate: Option<usize>) -> Option<&mut Campaign> {
        self.campaign_of(candidate)
            .filter(|campaign| campaign.round.end.is_none())
    }

    fn read_vote(
        &mut self,
        world: &World,
        (member, id): (usize, DecisionId),
        decision: Decision,
        found: &mut Vec<Observation>,
    ) {
        match decision {
            Decision::Campaigns { term, pre, .. } => {
                let candidacy = Candidacy {
                    member: MemberIndex(member),
                    term,
                    is_pre_vote: pre,
                };
                self.start(world, Round::new(world, id, candidacy), found);
            }
            Decision::Elected { term, .. } => self.elect(world, member, term, found),
            Decision::CampaignLost { .. }
                if let Some(campaign) = self.open_campaign_of(Some(member)) =>
            {
                campaign.finish(world, RoundEnd::NoMajority, found);
            }
            // A disabled rule can let a candidate count votes that seemed to be out of its reach.
            Decision::VoteCounted { from, granted, .. }
                if let Some((campaign, voter)) =
                    self.campaign_of(Some(member)).zip(world.member_index(from))
                    && (granted || campaign.round.end.is_none()) =>
            {
                campaign.round.add_answer(voter, granted);
            }
            Decision::VoteGranted { to, term, pre, .. }
            | Decision::VoteRefused { to, term, pre, .. } => {
                let reason = match decision {
                    Decision::VoteRefused { why, .. } => Some(VoteReason::new(world, why, pre)),
                    _ => None,
                };
                // A delayed request for another term says nothing about the candidate's current round.
                if let Some(campaign) = self.open_campaign_of(world.member_index(to))
                    && (
                        campaign.round.candidacy.term,
                        campaign.round.candidacy.is_pre_vote,
                    ) == (term, pre)
                {
                    campaign.round.add_decision(member, reason);
                    campaign.is_reported &=
                        reason.is_none() || campaign.reported_refusers.contains(member);
                }
            }
            Decision::QuorumLost { .. } | Decision::SteppedDown { .. } => {
                self.leaders.retain(|(leader, ..)| *leader != member);
            }
            _ => {}
        }
    }

    fn start(&mut self, world: &World, round: Round, found: &mut Vec<Observation>) {
        let mut first_started = round.id.at;
        let own = |campaign: &mut Campaign| campaign.round.candidate() == round.candidate();
        for mut previous in self.campaigns.extract_if(.., own) {
            let (earlier, count) = (previous.round.candidacy, previous.round.count());
            if earlier.term == round.candidacy.term {
                first_started = previous.round.id.at;
            }
            // A successful pre-vote is not reported, because the vote follows.
            if earlier.is_pre_vote && !round.candidacy.is_pre_vote && count.votes >= count.needed {
                previous.round.finish(world, RoundEnd::Won);
            } else if previous.round.end.is_none() {
                let end = previous.round.departure(world);
                previous.finish(world, end.unwrap_or(RoundEnd::AskedAgain), found);
            }
            self.replaced.push(previous.round);
        }
        self.campaigns.push(Campaign {
            round,
            first_started,
            is_reported: false,
            reported_refusers: MemberSet::EMPTY,
        });
    }

    fn elect(&mut self, world: &World, member: usize, term: Term, found: &mut Vec<Observation>) {
        self.leaders.retain(|(leader, ..)| *leader != member);
        self.leaders.push((member, term, epoch_of(world, member)));
        self.has_had_leader = true;
        // The refusals that rivals have had came first. What they get from now on is not worth a sentence.
        for rival in &mut self.campaigns {
            let candidacy = rival.round.candidacy;
            if candidacy.member.0 == member || candidacy.term > term || rival.round.end.is_some() {
                continue;
            }
            match candidacy.term == term && !candidacy.is_pre_vote {
                true => rival.finish(world, RoundEnd::Beaten(MemberIndex(member)), found),
                false => rival.report_refusals(found),
            }
            (rival.is_reported, rival.reported_refusers) = (true, rival.round.voters);
        }
        if let Some(won) = self.campaign_of(Some(member)) {
            won.round.finish(world, RoundEnd::Won);
            won.report_refusals(found);
            let event = Event::Elected(MemberIndex(member), term, won.round.votes);
            found.push(Observation::Event(event, Some(won.round.id)));
        }
    }
}

impl Campaign {
    fn has_news(&self, world: &World) -> bool {
        self.round.end.is_none()
            && (self.round.departure(world).is_some()
                || !self.is_reported && !self.round.has_moving_messages(world))
    }

    /// Reports a round that its candidate has left, or whose messages have their fates.
    fn settle(&mut self, world: &World, found: &mut Vec<Observation>) {
        let (blocked, count) = (self.round.blocked_voters(world), self.round.count());
        match self.round.departure(world) {
            Some(end) => self.finish(world, end, found),
            None if count.votes + blocked.len() < count.needed => {
                self.finish(world, RoundEnd::NoMajority, found);
            }
            None => self.report(blocked, Shortfall::Waiting, found),
        }
    }

    fn finish(&mut self, world: &World, end: RoundEnd, found: &mut Vec<Observation>) {
        self.round.finish(world, end);
        let shortfall = match end {
            RoundEnd::AskedAgain if !self.round.late.is_empty() => Shortfall::TooSlow,
            _ => Shortfall::Lost,
        };
        // Another entry says that a candidate has stopped, or who leads instead.
        if !matches!(end, RoundEnd::NoMajority | RoundEnd::AskedAgain) {
            self.report_refusals(found);
        } else if !self.is_reported {
            let silent = (!self.round.is_lost_by_refusals()).then(|| self.round.silent());
            self.report(silent.unwrap_or_default(), shortfall, found);
        }
    }

    fn report(&mut self, silent: MemberSet, shortfall: Shortfall, found: &mut Vec<Observation>) {
        self.report_refusals(found);
        self.is_reported = true;
        let count = self.round.count();
        if count.votes < count.needed {
            let event = Event::TooFewVotes(self.round.candidacy, count, silent, shortfall);
            found.push(Observation::Event(event, Some(self.round.id)));
        }
    }

    fn report_refusals(&mut self, found: &mut Vec<Observation>) {
        for (voters, reason) in self.round.refusals_by_reason() {
            let new = voters - self.reported_refusers;
            let event = Event::Refused(new, self.round.candidacy, reason);
            found.extend(
                (!new.is_empty()).then_some(Observation::Event(event, Some(self.round.id))),
            );
        }
        self.reported_refusers = self.reported_refusers | self.round.refusers();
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
    let leader = MemberIndex(member);
    Some(match decision {
        Decision::QuorumLost { active, voters } => Event::QuorumLost(leader, active, voters),
        // A leader that has restarted since its election is a follower already.
        Decision::HigherTerm { from, old, new }
            if leaders.contains(&(member, old, epoch_of(world, member))) =>
        {
            Event::Deposed(leader, MemberIndex(world.member_index(from)?), new)
        }
        Decision::CommitWaitsForOwnTerm { term, .. } => Event::OldEntryWaits(leader, term),
        _ => return None,
    })
}
