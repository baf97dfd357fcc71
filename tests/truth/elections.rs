//! Follows a round of votes through the members' states and messages.

use explanation::{Loss, LossReason, Win};
use raft::{Body, Decision, Message, Role};
use session::model::{Candidacy, Shortfall, VoteCount, VoteReason};
use sim::{DecisionId, Power, facts::Fact};
use units::{MemberIndex, MemberSet, Term};

use crate::{Check, record::Record};

pub(crate) struct Round<'a> {
    record: &'a Record,
    pub(crate) candidacy: Candidacy,
    pub(crate) is_transfer: bool,
    /// The tick in which it began, and the one in which its candidate left it, if it has.
    pub(crate) start: usize,
    pub(crate) end: Option<usize>,
    pub(crate) is_won: bool,
}

impl<'a> Round<'a> {
    pub(crate) fn find(record: &'a Record, wanted: DecisionId) -> Result<Self, String> {
        let mut facts = record
            .facts()
            .skip_while(|(_, fact)| !matches!(fact, Fact::Decided { id, .. } if *id == wanted));
        let Some((
            start,
            &Fact::Decided {
                member,
                decision:
                    sim::Decision::Raft(Decision::Campaigns {
                        term,
                        pre,
                        transfer,
                    }),
                ..
            },
        )) = facts.next()
        else {
            return Err("no round began with this decision".to_owned());
        };
        let (mut next, mut previous) = (None, None);
        for (tick, fact) in facts {
            let Fact::Decided {
                member: own,
                decision: sim::Decision::Raft(decision),
                ..
            } = fact
            else {
                continue;
            };
            if *own == member
                && matches!(
                    decision,
                    Decision::Campaigns { .. } | Decision::Elected { .. }
                )
            {
                // A vote that follows a pre-vote, or a win, comes straight after the count.
                next = Some((
                    tick,
                    matches!(previous, Some(Decision::VoteCounted { .. }))
                        && !matches!(decision, Decision::Campaigns { pre: true, .. })
                        && (pre || matches!(decision, Decision::Elected { .. })),
                ));
                break;
            }
            previous = (*own == member).then_some(*decision);
        }
        let has_left = |tick: &usize| {
            record.stops(*tick, member) && *tick > start
                || record.ticks[*tick]
                    .raft(member)
                    .is_none_or(|raft| raft.role() == Role::Follower)
        };
        let left = (start..next.map_or(record.ticks.len(), |next| next.0)).find(has_left);
        Ok(Self {
            record,
            candidacy: Candidacy {
                member: MemberIndex(member),
                term,
                is_pre_vote: pre,
            },
            is_transfer: transfer,
            start,
            end: left.or(next.map(|next| next.0)),
            is_won: left.is_none() && next.is_some_and(|next| next.1),
        })
    }

    /// Returns the rounds with which a member won a term. After a wiped disk, there can be several.
    pub(crate) fn won_by(
        record: &'a Record,
        member: usize,
        term: Term,
    ) -> impl Iterator<Item = Self> {
        let ids = record.facts().filter_map(move |(_, fact)| match fact {
            Fact::Decided {
                id,
                member: own,
                decision:
                    sim::Decision::Raft(Decision::Campaigns {
                        term: asked, pre, ..
                    }),
                ..
            } if (*own, *asked, *pre) == (member, term, false) => Some(*id),
            _ => None,
        });
        ids.filter_map(|id| Self::find(record, id).ok())
            .filter(|round| round.is_won)
    }

    const fn candidate(&self) -> usize {
        self.candidacy.member.0
    }

    fn last_tick(&self) -> usize {
        self.end.unwrap_or(self.record.ticks.len() - 1)
    }

    pub(crate) fn voters(&self) -> MemberSet {
        self.record.before(self.start).voters(self.candidate())
    }

    fn is_answer(&self, message: &Message) -> Option<bool> {
        let oldest = self.candidacy.term.0 - u64::from(self.candidacy.is_pre_vote);
        match message.body {
            Body::VoteAnswer { pre, reject }
                if pre == self.candidacy.is_pre_vote && message.term.0 >= oldest =>
            {
                Some(!reject)
            }
            _ => None,
        }
    }

    /// Returns the first answer of a voter that the candidate has read by a tick.
    fn answer_of(&self, voter: usize, until: usize) -> Option<bool> {
        let ticks =
            self.record.ticks[self.start + 1..=until.min(self.last_tick()).max(self.start)].iter();
        let mut answers = ticks
            .flat_map(|tick| tick.read_by(self.candidate()))
            .filter(|(from, _)| *from == voter);
        answers.find_map(|(_, message)| self.is_answer(message))
    }

    pub(crate) fn votes(&self, until: usize) -> MemberSet {
        self.voters()
            .iter()
            .filter(|voter| {
                *voter == self.candidate() || self.answer_of(*voter, until) == Some(true)
            })
            .collect()
    }

    /// Whether a voter's state justified this reason when it read a request, by the tick `until`.
    pub(crate) fn has_refused(&self, voter: usize, reason: VoteReason, until: usize) -> bool {
        let Candidacy {
            term, is_pre_vote, ..
        } = self.candidacy;
        let is_justified = |tick: usize| {
            let (before, after) = (self.record.before(tick), &self.record.ticks[tick]);
            let mut requests = after
                .read_by(voter)
                .filter(|(from, message)| *from == self.candidate() && message.term == term);
            requests.any(|(_, message)| {
                let (
                    Body::Vote {
                        pre,
                        last_index,
                        last_term,
                        ..
                    },
                    Some(own),
                ) = (&message.body, before.raft(voter))
                else {
                    return false;
                };
                let has_refused = after
                    .decisions(voter)
                    .any(|decision| matches!(decision, Decision::VoteRefused { .. }));
                let is_behind = Some((*last_term, *last_index))
                    < before.log_end(voter).max(after.log_end(voter));
                has_refused
                    && *pre == is_pre_vote
                    && match reason {
                        VoteReason::LogBehind => is_behind,
                        VoteReason::LogOlder(older) => {
                            is_behind && older == *last_term && older < own.log().last_term()
                        }
                        VoteReason::LeaderAlive(leader) => [before, after]
                            .iter()
                            .any(|state| state.leader_of(voter) == Some(leader.0)),
                        VoteReason::VotedFor(other) => {
                            own.term() == term && before.index_of(own.vote()) == Some(other.0)
                        }
                        VoteReason::HasLeader(leader) => [before, after]
                            .iter()
                            .any(|state| state.leader_of(voter) == Some(leader.0)),
                        VoteReason::TermTaken => own.term() >= term,
                        VoteReason::Unknown => true,
                    }
            })
        };
        (self.start..=until).any(is_justified)
            || reason == VoteReason::Unknown && self.answer_of(voter, until) == Some(false)
    }

    /// Returns the voters with a request or a yes that was neither read nor lost after a tick, and for which
    /// `is_wanted` holds.
    fn with_open_message(
        &self,
        tick: usize,
        is_wanted: &dyn Fn(&crate::record::PacketLife) -> bool,
    ) -> MemberSet {
        let is_open = |life: &&crate::record::PacketLife| {
            life.sent <= tick && life.delivered.or(life.lost).is_none_or(|end| end > tick)
        };
        let voters = self
            .record
            .packets
            .values()
            .filter(is_open)
            .filter(|life| is_wanted(life))
            .filter_map(|life| {
                let (packet, mut messages) = (&life.packet, life.packet.messages());
                match packet.from == self.candidate() {
                    true => messages
                        .any(|message| matches!(message.body, Body::Vote { .. }))
                        .then_some(packet.to),
                    false => (packet.to == self.candidate()
                        && messages.any(|message| self.is_answer(message) == Some(true)))
                    .then_some(packet.from),
                }
            });
        voters.collect()
    }

    /// Checks the console's count of votes in a tick.
    pub(crate) fn check_shortfall(
        &self,
        tick: usize,
        count: VoteCount,
        silent: MemberSet,
        shortfall: Shortfall,
    ) -> Check {
        require!(
            count.votes == self.votes(tick).len(),
            count.needed == self.voters().len() / 2 + 1,
            count.votes < count.needed,
            shortfall == Shortfall::Waiting
                || silent
                    .iter()
                    .all(|voter| self.answer_of(voter, tick).is_none()),
        );
        let is_frozen = |voter: usize| self.record.ticks[tick].power(voter) == Power::Frozen;
        match shortfall {
            Shortfall::Lost => require!(!self.is_won),
            Shortfall::TooSlow => require!(!self.is_won, self.end == Some(tick)),
            Shortfall::Waiting => require!(
                self.end.is_none_or(|end| end >= tick),
                count.votes + silent.len() >= count.needed,
                (silent - self.with_open_message(tick, &|_| true))
                    .iter()
                    .all(is_frozen),
            ),
        }
        Ok(())
    }

    pub(crate) fn check_win(&self, win: Win) -> Check {
        require!(
            self.is_won,
            (win.member, win.term) == (self.candidacy.member, self.candidacy.term),
            win.votes == self.votes(self.last_tick())
                || win.votes.len() == win.voters / 2 + 1
                    && (win.votes - self.votes(self.last_tick())).is_empty(),
            win.voters == self.voters().len(),
            2 * win.votes.len() > win.voters,
        );
        Ok(())
    }

    /// Returns the last tick before this round in which the candidate heard from a leader, led or started.
    pub(crate) fn last_contact(&self) -> usize {
        let is_contact = |tick: &usize| {
            let state = &self.record.ticks[*tick];
            let term = state.raft(self.candidate()).map(raft::Raft::term);
            term.is_none()
                || state.led_term(self.candidate()).is_some()
                || self.record.stops(*tick, self.candidate())
                || state
                    .read_by(self.candidate())
                    .any(|(_, message)| message.is_from_leader() && Some(message.term) == term)
        };
        (0..self.start).rfind(is_contact).unwrap_or(0)
    }
}

pub(crate) fn check_loss(record: &Record, loss: &Loss) -> Check {
    let round = Round::find(record, loss.round)?;
    let (end, candidate) = (round.last_tick(), loss.candidacy.member.0);
    require!(
        round.candidacy == loss.candidacy,
        !round.is_won,
        !loss.reasons.is_empty()
    );
    let (needed, votes) = (round.voters().len() / 2 + 1, round.votes(end));
    // The reasons must leave no majority, or else name what ended the round.
    let mut possible = round.voters();
    for reason in &loss.reasons {
        match *reason {
            LossReason::Refused(voters, why) => {
                require!(
                    voters
                        .iter()
                        .all(|voter| round.has_refused(voter, why, end))
                );
                possible = possible - voters;
            }
            LossReason::Silent(voters) => {
                let is_prompt_yes = |life: &crate::record::PacketLife| {
                    life.packet.to == candidate
                        && life.stalled.is_none()
                        && life.delivered.is_some()
                        && life.packet.leg.0 == life.packet.sent
                };
                let late = round.with_open_message(end, &is_prompt_yes) & voters;
                // A yes can get through after a repair, when the round has long been lost.
                let was_out_of_reach = |voter: usize| {
                    record.ticks[round.start..=end]
                        .iter()
                        .any(|tick| !tick.can_talk(candidate, voter))
                };
                require!(
                    (voters & votes).iter().all(was_out_of_reach),
                    votes.len() + late.len() < needed
                );
                possible = possible - voters;
            }
            LossReason::Beaten(winner) => {
                require!(
                    !loss.candidacy.is_pre_vote,
                    Round::won_by(record, winner.0, loss.candidacy.term)
                        .next()
                        .is_some()
                );
                possible = MemberSet::EMPTY;
            }
            LossReason::AskedAgain(late) => {
                require!(
                    record.ticks[end]
                        .decisions(candidate)
                        .any(|decision| matches!(decision, Decision::Campaigns { .. })),
                    (late & votes).is_empty()
                );
                possible = MemberSet::EMPTY;
            }
            LossReason::Followed(silent) => {
                require!(
                    record.ticks[end]
                        .raft(candidate)
                        .is_some_and(|raft| raft.role() == Role::Follower),
                    !record.stops(end, candidate),
                    (silent & votes).is_empty()
                );
                possible = MemberSet::EMPTY;
            }
            LossReason::Stopped(silent) => {
                require!(record.stops(end, candidate), (silent & votes).is_empty());
                possible = MemberSet::EMPTY;
            }
        }
    }
    require!(possible.len() < needed);
    Ok(())
}
