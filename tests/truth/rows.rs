//! Checks the rows of an explanation: their sentences, their arrows and their lanes.

use explanation::{Arrow, Explanation, Fate, Lane, LogEnd, Refusal, Row, Step, WAIT_MIN};
use raft::{Body, Decision, Message, Role};
use session::model::Candidacy;
use sim::{
    Payload, Power,
    facts::{ClientFact, Fact, Reply},
};
use units::{MemberIndex, MemberSet, Micros};

use crate::{
    Check,
    answers::deadline,
    elections::{Round, check_loss},
    events::{check_deposed, check_lost_quorum},
    record::{EntryId, Tick},
    story::{Story, has_failure},
};

/// Tests the step from one state to the next.
type StepTest<'a> = &'a dyn Fn(&Tick, &Tick) -> bool;

/// Tests a voter and its state against a request, with that request's sender and the end of its log.
type VoteTest<'a> = &'a dyn Fn(usize, &Tick, (usize, &Message), LogEnd) -> bool;

impl Story<'_> {
    pub(crate) fn check_rows(&self, explanation: &Explanation) -> Check {
        let mut saved = MemberSet::EMPTY;
        for row in &explanation.rows {
            let check = || {
                self.check_lanes(row)?;
                row.arrows
                    .iter()
                    .try_for_each(|arrow| self.check_arrow(row, arrow))?;
                self.check_step(row)
            };
            check().map_err(|error| format!("{error}: {:?} at {}", row.step, row.at.0))?;
            if let (Step::Confirmed(who, _), [_]) = (&row.step, &self.entries[..]) {
                require!((saved & *who).is_empty() && row.times == 1);
                saved = saved | *who;
            }
        }
        require!(explanation.rows.is_sorted_by_key(|row| row.at));
        Ok(())
    }

    fn any_step(&self, times: std::ops::RangeInclusive<Micros>, test: StepTest<'_>) -> bool {
        self.record
            .during(times)
            .any(|tick| test(self.record.before(tick), &self.record.ticks[tick]))
    }

    fn check_lanes(&self, row: &Row) -> Check {
        for (member, state) in row.members.iter().enumerate() {
            let is_so = |tick: &Tick| {
                (
                    tick.power(member),
                    tick.raft(member).map(|raft| (raft.role(), raft.term())),
                ) == (state.power, state.role.map(|role| (role, state.term)))
            };
            require!(
                self.any_step(row.at..=row.at, &|before, after| is_so(before)
                    || is_so(after))
            );
            require!(!row.actors.contains(&Lane::Member(member)) || state.power == Power::Up);
        }
        Ok(())
    }

    fn check_arrow(&self, row: &Row, arrow: &Arrow) -> Check {
        let Some(id) = arrow.packet else {
            let (run, member, is_request) = match (arrow.from, arrow.to) {
                (Lane::Client(run), Lane::Member(member)) => (run, member, true),
                (Lane::Member(member), Lane::Client(run)) => (run, member, false),
                _ => return Err("an arrow between members has no packet".to_owned()),
            };
            let is_own = |fact: &Fact| {
                matches!(fact, Fact::Client { owner, member: own, what, .. }
                if (owner.0, *own) == (run, Some(member)) && matches!((what, is_request), (ClientFact::Sent(_), true) | (ClientFact::Replied(_), false)))
            };
            require!(self.any_step(arrow.sent..=arrow.sent, &|_, after| {
                after.facts.iter().any(is_own)
            }));
            return Ok(());
        };
        let life = self
            .record
            .packets
            .get(&id)
            .ok_or("there was no such packet")?;
        let (packet, ticks) = (&life.packet, &self.record.ticks);
        require!(
            (arrow.from, arrow.to, arrow.sent)
                == (
                    Lane::Member(packet.from),
                    Lane::Member(packet.to),
                    packet.sent
                )
        );
        let carrier = life
            .delivered
            .into_iter()
            .flat_map(|tick| ticks[tick].read_by(packet.to).map(|read| read.1));
        require!(
            packet
                .messages()
                .chain(carrier)
                .any(|message| message.name() == arrow.name)
                || matches!(packet.payload, Payload::Lease(_))
        );
        let refuses = |tick: usize| {
            ticks[tick]
                .decisions(packet.to)
                .any(|decision| matches!(decision, Decision::VoteRefused { .. }))
        };
        let is_outdated = |tick: usize| {
            self.record
                .before(tick)
                .raft(packet.to)
                .is_some_and(|raft| packet.messages().any(|message| message.term < raft.term()))
        };
        match arrow.fate {
            Fate::Delivered => require!(
                life.delivered.is_some(),
                life.stalled.is_none() || packet.leg.0 == packet.sent
            ),
            Fate::Late => require!(life.delivered.is_some(), life.stalled.is_some()),
            Fate::Outdated => require!(life.delivered.is_some_and(is_outdated)),
            Fate::Refused | Fate::Ignored => require!(life.delivered.is_some_and(refuses)),
            Fate::Lost => require!(life.lost.is_some()),
            Fate::Stalled => require!(life.stalled.is_some()),
            Fate::Pending => require!(
                life.delivered
                    .or(life.lost)
                    .is_none_or(|tick| ticks[tick].time() > row.at)
            ),
        }
        Ok(())
    }

    fn check_step(&self, row: &Row) -> Check {
        let record = self.record;
        let now = |test: StepTest<'_>| self.any_step(row.at..=row.at, test);
        let in_some_tick = |check: &dyn Fn(usize) -> Check| {
            record
                .during(row.at..=row.at)
                .map(check)
                .reduce(Result::or)
                .unwrap_or(Err("nothing happened then".to_owned()))
        };
        // The members of a shared row have each taken the step shortly before its time.
        let each = |who: MemberSet, test: &dyn Fn(usize, &Tick, &Tick) -> bool| {
            let times = row.at.since(Micros(WAIT_MIN.0 * (who.len() as u64 - 1)))..=row.at;
            row.actors.len() == who.len()
                && who.iter().all(|member| {
                    row.actors.contains(&Lane::Member(member))
                        && self
                            .any_step(times.clone(), &|before, after| test(member, before, after))
                })
        };
        let decides = |who: MemberIndex, test: &dyn Fn(Decision) -> bool| {
            now(&|_, after| after.decisions(who.0).any(test))
        };
        let client = |member: Option<MemberIndex>, test: &dyn Fn(&ClientFact) -> bool| {
            self.client.iter().any(|fact| {
                record.ticks[fact.0].time() == row.at
                    && member.is_none_or(|member| fact.1 == Some(member.0))
                    && test(fact.2)
            })
        };
        let sends = |from: usize, to: Option<MemberIndex>, test: &dyn Fn(&Message) -> bool| {
            let mut packets = row
                .arrows
                .iter()
                .filter_map(|arrow| record.packets.get(&arrow.packet?))
                .map(|life| &life.packet);
            packets.any(|packet| {
                packet.from == from
                    && to.is_none_or(|to| to.0 == packet.to)
                    && packet.messages().any(test)
            })
        };
        let sends_http = |from: MemberIndex, to: MemberIndex| {
            row.arrows.iter().any(|arrow| {
                (arrow.from, arrow.to, arrow.name)
                    == (Lane::Member(from.0), Lane::Member(to.0), "HTTP")
            })
        };
        let own = |test: &dyn Fn(EntryId) -> bool| self.entries.iter().any(|entry| test(*entry));
        let copies = |message: &Message| matches!(&message.body, Body::Append { entries, .. } if entries.iter().any(|entry| self.entries.contains(&(entry.index, entry.term))));
        let confirms = |member: usize| {
            sends(
                member,
                None,
                &|message| matches!(message.body, Body::Appended { index } if own(&|entry| index >= entry.0)),
            )
        };
        let commits = |who: MemberIndex, index| {
            decides(
                who,
                &|decision| matches!(decision, Decision::Committed { from, to } if from < index && index <= to),
            )
        };
        let applies = |who: MemberIndex, made| {
            now(&|_, after| {
                after.facts.iter().any(|fact| matches!(fact, Fact::Applied { member, request, revision, .. } if (*member, *revision) == (who.0, made) && self.requests.contains(request)))
            })
        };
        // Tests a voter's state against the request that it has read, if it has agreed or has not.
        let votes = |who: MemberSet, has_agreed: bool, test: VoteTest<'_>| {
            each(who, &|voter, before, after| {
                let has_decided = after.decisions(voter).any(|decision| {
                    matches!(
                        (decision, has_agreed),
                        (Decision::VoteGranted { .. }, true)
                            | (Decision::VoteRefused { .. }, false)
                    )
                });
                has_decided
                    && after.read_by(voter).any(|request| match request.1.body {
                        Body::Vote {
                            last_index,
                            last_term,
                            ..
                        } => [before, after].into_iter().any(|state| {
                            test(voter, state, request, LogEnd(last_term, last_index))
                        }),
                        _ => false,
                    })
            })
        };
        let end_of = |state: &Tick, member| {
            state
                .log_end(member)
                .map(|(term, index)| LogEnd(term, index))
        };
        let campaigns = |who: MemberIndex,
                         has_timed_out: bool,
                         test: &dyn Fn(units::Term, bool, bool) -> bool| {
            decides(
                who,
                &|decision| matches!(decision, Decision::Campaigns { term, pre, transfer } if test(term, pre, transfer)),
            ) && (!has_timed_out
                || decides(who, &|decision| {
                    matches!(decision, Decision::ElectionTimeout { .. })
                }))
        };
        let lease = self.revoke().map(|revoke| revoke.2).unwrap_or_default();
        let sets_deadline = |who: MemberIndex, left: Micros| {
            now(&|before, after| {
                let new = deadline(after, who.0, lease)
                    .filter(|new| deadline(before, who.0, lease) != Some(*new));
                new == Some(after.nodes[who.0].clock().monotonic_reading(row.at) + left)
            })
        };
        let changes = |who: MemberSet, test: &dyn Fn(Power, Power, bool) -> bool| {
            now(&|before, after| {
                who.iter().all(|member| {
                    test(
                        before.power(member),
                        after.power(member),
                        before.nodes[member].epoch() != after.nodes[member].epoch(),
                    )
                })
            })
        };
        let is_true = match row.step {
            Step::Asked(member) => {
                client(Some(member), &|what| matches!(what, ClientFact::Sent(_)))
            }
            Step::Unreachable => client(None, &|what| *what == ClientFact::Unreachable),
            Step::ConnectionBroke(member) => {
                client(Some(member), &|what| *what == ClientFact::Broke)
            }
            Step::GaveUp(waited) => {
                self.has_failed()
                    && client(None, &|what| matches!(what, ClientFact::Returned(_)))
                    && record.ticks[self.client[0].0].time() + waited.0 == row.at
            }
            Step::Replied(who) => client(
                Some(who),
                &|what| matches!(what, ClientFact::Replied(reply) if !matches!(**reply, Reply::Error(_))),
            ),
            Step::RepliedWithError(who, ref failure) => client(
                Some(who),
                &|what| matches!(what, ClientFact::Replied(reply) if has_failure(reply, failure)),
            ),
            Step::Decided(who, claimed) => now(&|_, after| {
                after.facts.iter().any(|fact| matches!(fact, Fact::Decided { member, decision, .. } if (*member, *decision) == (who.0, sim::Decision::Server(claimed))))
            }),
            Step::WaitedForLeader(who) => now(&|before, _| before.leader_of(who.0).is_none()),
            Step::DroppedProposal(who) => decides(who, &|decision| {
                matches!(decision, Decision::ProposalDropped { .. })
            }),
            Step::Forwarded(who, leader) => {
                let proposes = |message: &Message| matches!(&message.body, Body::Propose(all) if all.iter().any(|one| self.requests.contains(&etcd::record::request_id_of(one.kind, &one.data))));
                sends_http(who, leader) || sends(who.0, Some(leader), &proposes)
            }
            Step::AnsweredMember(who, member) => sends_http(who, member),

            Step::Appended(who, index, term, has_copies) => {
                self.entries.contains(&(index, term))
                    && now(&|before, _| before.is(who.0, Role::Leader, term))
                    && has_copies == sends(who.0, None, &copies)
            }
            Step::SentCopy(who, member) => sends(who.0, Some(member), &copies),
            Step::Synced(who) => now(&|before, after| {
                own(&|entry| !before.has_on_disk(who.0, entry) && after.has_on_disk(who.0, entry))
            }),
            Step::Confirmed(who, is_synced) => each(who, &|member, _, after| {
                confirms(member) && own(&|entry| after.has_on_disk(member, entry)) == is_synced
            }),
            Step::ConfirmedAgain(who) => each(who, &|member, _, _| confirms(member)),
            Step::ConfirmedToNewLeader(who, leader) => each(who, &|member, _, after| {
                sends(member, Some(leader), &|message| {
                    own(&|entry| after.has_on_disk(member, entry) && message.term > entry.1)
                })
            }),
            Step::ConfirmedLate(who, member) => {
                confirms(member.0)
                    && self
                        .commit()
                        .is_some_and(|commit| record.ticks[commit.0].time() <= row.at)
                    && now(&|_, after| after.read_by(who.0).any(|read| read.0 == member.0))
            }
            Step::AppendedOwnEntry(who) => decides(who, &|decision| {
                matches!(decision, Decision::Elected { .. })
            }),
            Step::Committed(who, index, confirmed, voters) => {
                let entry = self
                    .entries
                    .iter()
                    .find(|entry| entry.0 == index && record.commits.contains_key(entry))
                    .ok_or("the request has no such entry")?;
                let covers = |decision| matches!(decision, Decision::Committed { from, to } if from < index && index <= to);
                let tick = record
                    .during(row.at..=row.at)
                    .find(|tick| record.ticks[*tick].decisions(who.0).any(covers));
                let commit = (tick.ok_or("it was not committed then")?, *entry);
                return self.check_commit(commit, who.0, confirmed, voters);
            }
            Step::CommittedOlder(who, index, term) | Step::CommittedWithOwn(who, index, term) => {
                let has_own_term = |before: &Tick, decision| matches!(decision, Decision::Committed { to, .. } if before.has_in_log(who.0, (to, term)));
                commits(who, index)
                    && now(&|before, after| {
                        before.led_term(who.0) == Some(term)
                            && before
                                .raft(who.0)
                                .is_some_and(|raft| raft.log().term(index) < Some(term))
                            && after.decisions(who.0).any(|decision| {
                                has_own_term(before, decision)
                                    || matches!(row.step, Step::CommittedOlder(..))
                            })
                    })
            }
            Step::CommittedAnother(who, index) => {
                commits(who, index)
                    && now(&|before, _| {
                        own(&|entry| entry.0 == index && !before.has_in_log(who.0, entry))
                    })
            }
            Step::DidNotCommit(who, index, term) => now(&|before, _| {
                before.has_in_log(who.0, (index, term)) && before.led_term(who.0) > Some(term)
            }),
            Step::AnnouncedCommit(who, member) => sends(
                who.0,
                Some(member),
                &|message| matches!(message.body, Body::Append { commit, .. } | Body::Heartbeat { commit, .. } if own(&|entry| commit >= entry.0)),
            ),
            Step::MadeRevision(who, revision) => applies(who, Some(revision)),
            Step::Applied(who) => applies(who, None),
            Step::ToldWatch(who, revision) => now(&|_, after| {
                after.nodes[who.0].state().store.revision() >= revision
                    || after.power(who.0) == Power::Down
            }),
            Step::Overwritten(who, leader, _, term) => each(who, &|member, before, after| {
                after
                    .read_by(member)
                    .any(|(from, message)| (from, message.term) == (leader.0, term))
                    && own(&|entry| {
                        before.has_in_log(member, entry) && !after.has_in_log(member, entry)
                    })
            }),
            Step::LostFromLog(member, index, is_crash) => now(&|before, after| {
                own(&|entry| {
                    entry.0 == index
                        && !after.has_in_log(member.0, entry)
                        && before.has_on_disk(member.0, entry) != is_crash
                })
            }),

            Step::AskedForReadIndex(who, leader) => sends(who.0, Some(leader), &|message| {
                matches!(message.body, Body::ReadIndex { .. })
            }),
            Step::CheckedLeadership(who) => sends(who.0, None, &|message| {
                matches!(
                    message.body,
                    Body::Heartbeat {
                        context: Some(_),
                        ..
                    }
                )
            }),
            Step::StillFollowed(who) => each(who, &|member, _, _| {
                sends(member, None, &|message| {
                    matches!(message.body, Body::HeartbeatAnswer { context: Some(_) })
                })
            }),
            Step::ConfirmedLeadership(who, acks, voters) => {
                2 * acks > voters
                    && decides(
                        who,
                        &|decision| matches!(decision, Decision::ReadConfirmed { acks: own, voters: all, .. } if (own, all) == (acks, voters)),
                    )
            }
            Step::SkippedCheck(who) => decides(who, &|decision| {
                matches!(decision, Decision::ReadUnconfirmed { .. })
            }),
            Step::ToldReadIndex(who, member, told) => sends(
                who.0,
                Some(member),
                &|message| matches!(message.body, Body::ReadIndexAnswer { index, .. } if index == told),
            ),
            Step::DroppedRead(who) => now(&|_, after| after.leader_of(who.0).is_none()),

            Step::LastContact(who, member) => {
                let read = row
                    .arrows
                    .iter()
                    .find_map(|arrow| record.packets.get(&arrow.packet?)?.delivered)
                    .ok_or("it was not read")?;
                let mut later = record.ticks[read..]
                    .iter()
                    .take_while(|tick| {
                        !tick
                            .decisions(member.0)
                            .any(|decision| matches!(decision, Decision::Campaigns { .. }))
                    })
                    .skip(1);
                let is_contact = |tick: &Tick| {
                    tick.read_by(member.0).any(|(_, message)| {
                        message.is_from_leader()
                            && tick
                                .raft(member.0)
                                .is_some_and(|raft| raft.term() == message.term)
                    })
                };
                sends(who.0, Some(member), &Message::is_from_leader) && !later.any(is_contact)
            }
            Step::DelayedContact(who, leader, _) => {
                row.arrows.iter().all(|arrow| arrow.fate == Fate::Late)
                    && now(&|_, after| {
                        after
                            .read_by(who.0)
                            .any(|(from, message)| from == leader.0 && message.is_from_leader())
                    })
            }
            Step::TimedOutAndPolled(who) => campaigns(who, true, &|_, pre, _| pre),
            Step::Polled(who) => campaigns(who, false, &|_, pre, _| pre),
            Step::TimedOutAndCampaigned(who, claimed) => {
                campaigns(who, true, &|term, pre, _| term == claimed && !pre)
            }
            Step::Campaigned(who, claimed, is_transfer) => {
                campaigns(who, false, &|term, pre, transfer| {
                    (term, pre, transfer) == (claimed, false, is_transfer)
                })
            }
            Step::Voted(
                who,
                Candidacy {
                    member: candidate,
                    term,
                    is_pre_vote,
                },
                log,
            ) => votes(who, true, &|voter, state, (from, message), end| {
                (from, end, message.term) == (candidate.0, log, term)
                    && Some(log) >= end_of(state, voter)
                    && matches!(message.body, Body::Vote { pre, .. } if pre == is_pre_vote)
            }),
            Step::CountedEarlierVote(who, voter) => {
                sends(voter.0, Some(who), &|message| {
                    matches!(message.body, Body::VoteAnswer { reject: false, .. })
                }) && decides(who, &|decision| {
                    matches!(decision, Decision::VoteCounted { granted: true, .. })
                })
            }
            Step::VotedUnchecked(who, candidate) => {
                record.is_damaged
                    && votes(who, true, &|voter, state, (from, _), end| {
                        from == candidate.0 && Some(end) < end_of(state, voter)
                    })
            }
            Step::Refused(who, candidacy, why) => {
                votes(who, false, &|voter, state, (from, message), end| {
                    let Some(raft) = state.raft(voter).filter(|_| from == candidacy.member.0 && matches!(message.body, Body::Vote { pre, .. } if pre == candidacy.is_pre_vote)) else {
                        return false;
                    };
                    match why {
                        Refusal::LogBehind(log, own) => {
                            log < own && (end, Some(own)) == (log, end_of(state, voter))
                        }
                        Refusal::LeaderAlive(leader) => {
                            voter != leader.0 && state.leader_of(voter) == Some(leader.0)
                        }
                        Refusal::IsLeader => raft.role() == Role::Leader,
                        Refusal::HasLeader(leader, term) => {
                            (state.leader_of(voter), raft.term()) == (Some(leader.0), term)
                        }
                        Refusal::Voted(other, term) => {
                            (state.index_of(raft.vote()), raft.term()) == (Some(other.0), term)
                        }
                        Refusal::TermTaken(term) => message.term <= term && raft.term() == term,
                        Refusal::Unknown => true,
                    }
                })
            }
            Step::Elected(win) => {
                let mut won = Round::won_by(record, win.member.0, win.term);
                let round = won
                    .find(|round| {
                        round
                            .end
                            .is_some_and(|end| record.ticks[end].time() == row.at)
                    })
                    .ok_or("the member did not win then")?;
                return round.check_win(win);
            }
            Step::RivalLost(ref loss) => return check_loss(record, loss),
            Step::HasEveryCommittedEntry(member) => now(&|_, after| {
                let mut committed = record
                    .commits
                    .iter()
                    .filter(|(_, tick)| record.ticks[**tick].time() <= row.at);
                committed.all(|(entry, _)| {
                    after.has_in_log(member.0, *entry)
                        || after
                            .raft(member.0)
                            .is_some_and(|raft| entry.0 < raft.log().first_index())
                })
            }),

            Step::SteppedDown(who) => now(&|before, after| {
                before.led_term(who.0).is_some() && after.led_term(who.0).is_none()
            }),
            Step::LastResponse(who) => each(who, &|member, _, _| {
                sends(member, None, &Message::is_response)
            }),
            Step::KeptSendingHeartbeats(who) => {
                let is_held_up = |before: &Tick, after: &Tick| {
                    before.nodes[who.0].syncs_until().since(before.time()) >= WAIT_MIN
                        && after.time() == before.nodes[who.0].syncs_until()
                };
                sends(who.0, None, &|message| {
                    matches!(message.body, Body::Heartbeat { .. })
                }) && !now(&is_held_up)
            }
            Step::LostQuorum(who, active, voters) => {
                return in_some_tick(&|tick| {
                    check_lost_quorum(record, tick, who.0, (active, voters))
                });
            }
            Step::SentNewerTerm(who, term) => sends(who.0, None, &|message| message.term == term),
            Step::FollowedNewerTerm(who, from, term) => {
                return in_some_tick(&|tick| check_deposed(record, tick, who.0, (from.0, term)));
            }
            Step::TwoLeaders(old, old_term, new, new_term, overlap) => {
                let both_lead = |tick: &Tick| {
                    tick.is(old.0, Role::Leader, old_term) && tick.is(new.0, Role::Leader, new_term)
                };
                let end = row.at + overlap.0;
                now(&|before, after| !both_lead(before) && both_lead(after))
                    && self.any_step(end..=end, &|before, after| {
                        both_lead(before) && !both_lead(after)
                    })
            }
            Step::OldLeaderWasHarmless(old, term) => {
                record.is_damaged
                    || now(&|_, after| {
                        let last = after
                            .raft(old.0)
                            .map(|raft| (raft.log().last_index(), raft.term()));
                        last.is_some_and(|(index, own)| {
                            own < term
                                && record
                                    .commits
                                    .keys()
                                    .all(|entry| entry.1 != own || entry.0 <= index)
                        })
                    })
            }

            Step::Granted(who, ttl) => {
                sets_deadline(who, ttl.0)
                    && now(&|before, _| before.nodes[who.0].state().lessor.get(lease).is_none())
            }
            Step::LastRenewal(who, ttl) => {
                sets_deadline(who, ttl.0)
                    && now(&|before, _| before.nodes[who.0].state().lessor.get(lease).is_some())
            }
            Step::RenewalUnanswered(_) => row.arrows.len() == 1,
            Step::RestartedCountdown(who, ttl, grace, left) => {
                ttl.0 + grace.0 == left.0 && sets_deadline(who, left.0)
            }
            Step::FoundExpired(who, overdue) => now(&|before, after| {
                deadline(before, who.0, lease).is_some_and(|deadline| {
                    deadline + overdue.0 == after.nodes[who.0].clock().monotonic_reading(row.at)
                })
            }),

            Step::WaitedForDisk(who, left) => {
                now(&|_, after| after.nodes[who.0].syncs_until() == row.at + left.0)
            }
            Step::Stopped(who) => {
                changes(who, &|old, new, _| old != Power::Down && new == Power::Down)
            }
            Step::Started(who) => changes(who, &|old, _, is_new| old == Power::Down && is_new),
            Step::Restarted(who) => changes(who, &|old, new, is_new| {
                old != Power::Down && new == Power::Up && is_new
            }),
            Step::Froze(who) => changes(who, &|old, new, _| {
                old != Power::Frozen && new == Power::Frozen
            }),
            Step::Thawed(who) => changes(who, &|old, new, is_new| {
                (old, new, is_new) == (Power::Frozen, Power::Up, false)
            }),
            Step::LinksCut(ref links) => now(&|_, after| {
                let mut claimed = links
                    .iter()
                    .flat_map(|link| {
                        [
                            Some((link.from.0, link.to.0)),
                            link.is_two_way.then_some((link.to.0, link.from.0)),
                        ]
                    })
                    .flatten();
                claimed.clone().count() == after.cuts.len()
                    && claimed.all(|link| after.cuts.contains(&link))
            }),
            Step::CutOff(member) => now(&|_, after| {
                after.members().all(|other| {
                    other == member.0
                        || after.cuts.contains(&(other, member.0))
                            && after.cuts.contains(&(member.0, other))
                })
            }),
            Step::Healed => now(&|before, after| !before.cuts.is_empty() && after.cuts.is_empty()),
        };
        require!(is_true);
        Ok(())
    }
}
