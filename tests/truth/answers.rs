//! Checks the heading of an explanation.

use etcd::api::{Request, Response, StreamRequest, StreamResponse};
use explanation::{Answer, Condition, Subject};
use raft::{Body, Decision};
use session::{model::VoteReason, view::RequestKey};
use sim::{
    Payload, Power,
    facts::{ClientFact, ClientMessage, Fact, Reply},
};
use units::{LeaseId, MemberSet, Micros};

use crate::{
    Check,
    elections::{Round, check_loss},
    events::{check_deposed, has_old_entry, heard_since_check},
    record::Tick,
    story::{Story, has_failure},
};

/// Returns a lease's deadline on a member's clock, if that member counts it down.
pub(crate) fn deadline(tick: &Tick, member: usize, lease: LeaseId) -> Option<Micros> {
    tick.nodes
        .get(member)?
        .server()?
        .state()
        .lessor
        .expiry(lease)
}

impl Story<'_> {
    fn round(&self) -> Result<Round<'_>, String> {
        match self.subject {
            Subject::Election { round, .. } => Round::find(self.record, round),
            _ => Err("the subject is no election".to_owned()),
        }
    }

    /// Returns the tick of a subject that is a decision or a change of the quorum.
    fn own_tick(&self) -> Result<usize, String> {
        let tick = match self.subject {
            Subject::StepDown(wanted) | Subject::OldEntry(wanted) => self
                .record
                .facts()
                .find(|(_, fact)| matches!(fact, Fact::Decided { id, .. } if *id == wanted))
                .map(|found| found.0),
            Subject::Quorum(at) => Some(self.record.tick_at(at)),
            _ => None,
        };
        tick.ok_or_else(|| "the subject has no moment".to_owned())
    }

    fn holders(&self, has: fn(&Tick, usize, crate::record::EntryId) -> bool) -> MemberSet {
        let last = self.record.last();
        last.members()
            .filter(|member| self.entries.iter().any(|entry| has(last, *member, *entry)))
            .collect()
    }

    pub(crate) fn is_safe_at(&self, tick: usize) -> bool {
        self.entries
            .iter()
            .any(|entry| self.record.is_safe(tick, *entry))
    }

    /// Whether the client has repeated its call, and no entry of an earlier attempt can still be committed.
    fn are_earlier_attempts_replaced(&self) -> bool {
        let last = self.record.last();
        let is_replaced = |entry: &crate::record::EntryId| {
            self.record.commits.keys().any(|other| other.1 > entry.1)
                || last
                    .members()
                    .all(|member| !last.has_in_log(member, *entry))
        };
        self.requests.len() > 1 && self.entries.iter().all(is_replaced)
    }

    /// Whether a packet with one of the requests was neither read nor lost.
    fn is_in_transit(&self) -> bool {
        let mut open = self
            .record
            .packets
            .values()
            .filter(|life| life.delivered.or(life.lost).is_none());
        let carries = |message: &raft::Message| match &message.body {
            Body::Propose(all) => all.iter().any(|one| {
                self.requests
                    .contains(&etcd::record::request_id_of(one.kind, &one.data))
            }),
            Body::Append { entries, .. } => entries
                .iter()
                .any(|entry| self.entries.contains(&(entry.index, entry.term))),
            _ => false,
        };
        open.any(|life| life.packet.messages().any(carries))
    }

    /// Returns the ticks from the client's last attempt to its result, or to the end.
    fn wait(&self) -> std::ops::RangeInclusive<usize> {
        let end = self
            .result()
            .map_or(self.record.ticks.len() - 1, |result| result.0);
        let attempts = self
            .client
            .iter()
            .filter(|fact| fact.0 <= end && matches!(fact.2, ClientFact::Sent(_)));
        attempts.map(|fact| fact.0).next_back().unwrap_or(0)..=end
    }

    fn was_sent_to(&self, member: usize) -> bool {
        self.client.iter().any(|fact| fact.1 == Some(member))
    }

    /// Returns the member whose answer the replying member gave or relayed, and the tick in which it was made.
    fn origin_of_reply(&self) -> Option<(usize, usize)> {
        let (tick, member) = self.reply()?;
        let relayed = self.record.ticks[tick]
            .facts
            .iter()
            .find_map(|fact| match fact {
                Fact::Delivered(packet) if matches!(packet.payload, Payload::Lease(_)) => {
                    Some((self.record.packets[&packet.id].sent, packet.from))
                }
                _ => None,
            });
        Some(relayed.unwrap_or((tick, member)))
    }

    /// Checks a comparison against the store as it was before the transaction.
    fn check_condition(&self, Condition(claimed): &Condition) -> Check {
        let (Some(Request::Txn(request)), Some(Response::Txn(response)), Some((tick, member))) =
            (self.request(), self.response(), self.reply())
        else {
            return Err("no transaction was answered".to_owned());
        };
        let has_written = self.requests.iter().any(|request| {
            self.record
                .applications(*request)
                .any(|found| found.2.is_some())
        });
        let revision = response.header.map_or(0, |header| header.revision) - i64::from(has_written);
        require!(
            response.succeeded == claimed.holds,
            request
                .compare
                .iter()
                .any(|compare| compare.key == claimed.key)
        );
        if let ("value", Ok(pair)) = (
            claimed.target,
            self.record.ticks[tick].nodes[member]
                .state()
                .store
                .get_at(&claimed.key, revision),
        ) {
            require!(claimed.found == pair.map(|pair| pair.value));
        }
        Ok(())
    }

    /// Returns the revision of a serializable read, the newest one, and whether that has another result.
    fn freshness(&self, member: usize) -> Option<(u64, u64, bool)> {
        let (Some(Request::Range(request)), Some(Response::Range(response)), Some((tick, _))) = (
            self.request(),
            self.response(),
            self.reply().filter(|reply| reply.1 == member),
        ) else {
            return None;
        };
        let members = self.record.ticks[tick]
            .nodes
            .iter()
            .filter(|node| node.is_member());
        let newest = members
            .map(|node| &node.state().store)
            .max_by_key(|store| store.revision())?;
        let revision = if request.revision > 0 {
            request.revision
        } else {
            newest.revision().cast_signed()
        };
        let fresh = newest
            .get_at(&request.key, revision)
            .ok()
            .flatten()
            .map(|pair| pair.value);
        let is_different = fresh != response.kvs.first().map(|pair| pair.value.clone());
        request.serializable.then_some((
            response.header?.revision.unsigned_abs(),
            newest.revision(),
            is_different,
        ))
    }

    /// Returns each tick in which the cluster's leader started the countdown of the subject's lease, from the grant
    /// or the last renewal on, and whether a change of leader caused that.
    fn countdown_starts(&self) -> Vec<(usize, bool)> {
        let (Some((proposed, _, lease)), mut starts) = (self.revoke(), Vec::new()) else {
            return Vec::new();
        };
        for tick in 1..proposed {
            let (before, after) = (self.record.before(tick), &self.record.ticks[tick]);
            let running = after.members().filter(|member| {
                after.power(*member) == Power::Up && after.led_term(*member).is_some()
            });
            let leader = running.max_by_key(|member| after.led_term(*member));
            if leader.is_some_and(|leader| {
                deadline(after, leader, lease)
                    .is_some_and(|new| deadline(before, leader, lease) != Some(new))
            }) {
                let is_takeover = after.facts.iter().any(|fact| {
                    matches!(
                        fact,
                        Fact::Decided {
                            decision: sim::Decision::Server(etcd::Decision::LeasesExtended { .. }),
                            ..
                        }
                    )
                });
                // The same step can grant or renew the lease, which leaves no grace period.
                let is_extended = |leader: usize| {
                    let (node, ttl) = (
                        &after.nodes[leader],
                        after.nodes[leader]
                            .state()
                            .lessor
                            .get(lease)
                            .map_or(0, |lease| lease.ttl),
                    );
                    deadline(after, leader, lease)
                        > Some(
                            node.clock().monotonic_reading(after.time())
                                + Micros::from_secs(ttl.unsigned_abs()),
                        )
                };
                let is_takeover = is_takeover && leader.is_some_and(is_extended);
                starts.retain(|_| is_takeover);
                starts.push((tick, is_takeover));
            }
        }
        starts
    }

    fn check_expiry(&self, answer: &Answer) -> Check {
        let (Some((proposed, proposer, lease)), Some(applied), Some((committed, entry))) =
            (self.revoke(), self.applied(), self.commit())
        else {
            return Err("no lease expired".to_owned());
        };
        let (ticks, starts) = (&self.record.ticks, self.countdown_starts());
        let granted = ticks[proposed].nodes[proposer]
            .state()
            .lessor
            .get(lease)
            .map(|lease| Micros::from_secs(lease.ttl.unsigned_abs()));
        let has_committed = ticks[committed]
            .decisions(proposer)
            .any(|decision| matches!(decision, Decision::Committed { .. }));
        let needed_election = !has_committed
            || !self
                .record
                .before(committed)
                .is(proposer, raft::Role::Leader, entry.1);
        let was_restarted = starts.last().is_some_and(|start| start.1);
        match *answer {
            Answer::Expired(ttl) => {
                require!(granted == Some(ttl.0), !was_restarted, !needed_election);
            }
            Answer::ExpiredLate(ttl, lived, _) => require!(
                granted == Some(ttl.0),
                was_restarted,
                lived.is_none_or(|lived| !starts[0].1
                    && ticks[starts[0].0].time() + lived.0 == ticks[applied].time()),
            ),
            Answer::RevokeWaited(waited, leader, others) => require!(
                leader.0 == proposer,
                ticks[proposed].time() + waited.0 == ticks[applied].time(),
                if others.is_empty() {
                    needed_election
                } else {
                    ticks[proposed..committed]
                        .iter()
                        .any(|tick| tick.misses(proposer, others))
                },
            ),
            _ => return Err("this is no expiry".to_owned()),
        }
        Ok(())
    }

    pub(crate) fn check_answer(&self, answer: &Answer) -> Check {
        let (record, last, end) = (self.record, self.record.last(), self.record.ticks.len() - 1);
        let (response, result, commit) = (self.response(), self.result(), self.commit());
        let has_failure = |failure| {
            result
                .as_ref()
                .is_some_and(|(_, reply)| has_failure(reply, failure))
        };
        let has_no_effect = self.applied().is_none()
            && (record.is_damaged || commit.is_none())
            && response.is_none();
        let lacks_majority = !last.members().any(|member| last.has_majority(member));
        let replier = self.reply().map(|reply| reply.1);
        let watched_key = || {
            self.client.iter().find_map(|fact| match fact.2 {
                ClientFact::Sent(message)
                    if let ClientMessage::Stream(StreamRequest::WatchCreate(watch)) =
                        message.as_ref() =>
                {
                    Some(&watch.key)
                }
                _ => None,
            })
        };
        let event_of = |revision: u64| {
            self.client
                .iter()
                .find_map(|(tick, member, what)| match what {
                    ClientFact::Replied(reply)
                        if let Reply::Stream(StreamResponse::Watch(watch)) = reply.as_ref() =>
                    {
                        let event = watch.events.iter().find(|event| {
                            event
                                .kv
                                .as_ref()
                                .is_some_and(|pair| pair.mod_revision.unsigned_abs() == revision)
                        })?;
                        Some((*tick, (*member)?, event))
                    }
                    _ => None,
                })
        };
        match answer {
            // Other data starts the revisions and the indexes again.
            Answer::Unknown => require!(record.is_damaged),
            Answer::Committed(leader, confirmed, voters) => {
                require!(response.is_some());
                self.check_commit(
                    commit.ok_or("it was not committed")?,
                    leader.0,
                    *confirmed,
                    *voters,
                )?;
            }
            Answer::CommittedInLaterTerm(leader, term) => {
                require!(
                    response.is_some(),
                    commit.is_some_and(|(tick, entry)| entry.1 < *term
                        && record.before(tick).led_term(leader.0) == Some(*term))
                );
            }
            Answer::CommittedAgain(old, member, leader, term) => {
                let (tick, entry) = commit.ok_or("it was not committed")?;
                let commits = |tick: usize, who: usize| {
                    record.ticks[tick].decisions(who).any(|decision| matches!(decision, Decision::Committed { from, to } if from < entry.0 && entry.0 <= to))
                };
                let again = (tick + 1..=end).find(|later| {
                    commits(*later, leader.0)
                        && record.before(*later).led_term(leader.0) == Some(*term)
                });
                require!(
                    replier == Some(member.0),
                    old != member,
                    commits(tick, old.0),
                    again.is_some_and(|again| self
                        .requests
                        .iter()
                        .flat_map(|request| record.applications(*request))
                        .all(|applied| applied.1 != member.0 || applied.0 >= again)),
                );
            }
            Answer::TimedOutOverElection(member, leader, waited) => {
                let time = record.ticks[self.client[0].0].time() + waited.0;
                let is_elected = |tick: usize| {
                    record.before(tick).led_term(leader.0).is_none()
                        && record.ticks[tick]
                            .decisions(leader.0)
                            .any(|decision| matches!(decision, Decision::Elected { .. }))
                };
                require!(
                    self.was_sent_to(member.0),
                    self.has_failed(),
                    record.during(time..=time).any(is_elected),
                    result.is_some_and(|(tick, _)| record.ticks[tick].time() >= time)
                );
            }
            Answer::FailedWhenApplied(failure) => {
                require!(self.applied().is_some(), has_failure(failure));
            }
            Answer::CommittedUnheard(has_failed) => require!(
                commit.is_some(),
                response.is_none(),
                *has_failed == self.has_failed()
            ),
            Answer::CommittedUnapplied(claimed) => {
                let knows = |member: usize| {
                    last.power(member) == Power::Up
                        && last
                            .raft(member)
                            .zip(commit)
                            .is_some_and(|(raft, commit)| raft.log().committed() >= commit.1.0)
                };
                require!(
                    commit.is_some(),
                    self.applied().is_none(),
                    !last.members().any(knows),
                    *claimed == lacks_majority
                );
            }
            Answer::Safe(holders, claimed) => require!(
                commit.is_none(),
                self.is_safe_at(end),
                *holders == self.holders(Tick::has_on_disk),
                *claimed == lacks_majority
            ),
            Answer::Undecided(holders) => require!(
                has_no_effect,
                record.is_damaged || !self.is_safe_at(end),
                *holders == self.holders(Tick::has_in_log)
                    || self.entries.is_empty()
                    || record.is_damaged && (*holders - self.holders(Tick::has_in_log)).is_empty()
            ),
            Answer::UndecidedWithoutMajority(holders, member, others) => require!(
                has_no_effect,
                record.is_damaged || !self.is_safe_at(end),
                *holders == self.holders(Tick::has_in_log)
                    || self.entries.is_empty()
                    || record.is_damaged && (*holders - self.holders(Tick::has_in_log)).is_empty(),
                last.misses(member.0, *others),
            ),
            Answer::LeaseGranted(leader, ttl) => require!(
                matches!(response, Some(Response::LeaseGrant(lease)) if lease.ttl == *ttl),
                self.entries
                    .iter()
                    .filter_map(|entry| record.commits.get(entry))
                    .any(|tick| record.before(*tick).led_term(leader.0).is_some()),
            ),
            Answer::OnItsWay => require!(
                has_no_effect,
                self.holders(Tick::has_in_log).is_empty() || self.are_earlier_attempts_replaced()
            ),
            Answer::WaitsForLeader(member) => require!(
                has_no_effect,
                self.entries.is_empty() || self.are_earlier_attempts_replaced(),
                last.leader_of(member.0).is_none()
            ),
            Answer::NeverProposed(member) => {
                let received = self
                    .client
                    .iter()
                    .rfind(|fact| *fact.2 == ClientFact::Received)
                    .map_or(0, |fact| fact.0);
                require!(
                    has_no_effect,
                    self.entries.is_empty(),
                    !self.is_in_transit(),
                    record.ticks[received].leader_of(member.0).is_none()
                );
            }
            Answer::InNoLog => require!(
                has_no_effect,
                self.entries.is_empty(),
                !self.is_in_transit()
            ),
            Answer::Replaced(term) => {
                let was_elected_without = |tick: &Tick| {
                    tick.members().any(|member| {
                        tick.led_term(member) == Some(*term)
                            && self
                                .entries
                                .iter()
                                .all(|entry| !tick.has_in_log(member, *entry))
                    })
                };
                require!(
                    has_no_effect,
                    record.is_damaged || record.ticks.iter().any(was_elected_without)
                );
            }
            Answer::LostWithMembers => require!(
                has_no_effect,
                self.holders(Tick::has_in_log).is_empty(),
                !self.is_in_transit()
            ),
            Answer::EntryApplied(index) => require!(
                matches!(self.subject, Subject::Request(request) if request.key == RequestKey::Entry(*index)),
                self.revoke().is_none()
            ),

            Answer::Compared(claimed) => {
                require!(matches!(response, Some(Response::Txn(txn)) if txn.succeeded == *claimed));
            }
            Answer::ComparisonHeld(condition) | Answer::ComparisonFailed(condition) => {
                require!(condition.0.holds == matches!(answer, Answer::ComparisonHeld(_)));
                self.check_condition(condition)?;
            }
            Answer::WasFirstInLine(key) => {
                let (Some(Response::Txn(txn)), Some((tick, member))) = (response, self.reply())
                else {
                    return Err("no transaction was answered".to_owned());
                };
                let (store, revision) = (
                    &record.ticks[tick].nodes[member].state().store,
                    txn.header.map_or(0, |header| header.revision),
                );
                let queue = store
                    .keys(b"m/")
                    .filter(|other| other.starts_with(b"m/"))
                    .filter_map(|other| store.get_at(other, revision).ok().flatten());
                require!(
                    queue
                        .min_by_key(|pair| pair.create_revision)
                        .is_none_or(|first| first.key == key.0)
                );
            }
            Answer::WaitsBehind(key) => {
                require!(watched_key() == Some(&key.0), key.0.starts_with(b"m/"));
            }
            Answer::WaitEnded(key, revision) => {
                require!(
                    event_of(*revision)
                        .is_some_and(|(.., event)| event.r#type() == etcd::api::EventType::Delete
                            && event.kv.as_ref().is_some_and(|pair| pair.key == key.0))
                );
            }

            Answer::ReadConfirmed(leader, acks, voters) => {
                let is_confirmed = |tick: &Tick| {
                    tick.decisions(leader.0).any(|decision| matches!(decision, Decision::ReadConfirmed { acks: own, voters: all, .. } if (own, all) == (*acks, *voters)))
                };
                require!(
                    response.is_some(),
                    2 * acks > *voters,
                    record.ticks[self.wait()].iter().any(is_confirmed)
                );
            }
            Answer::ReadUnconfirmed(leader) => {
                let is_allowed = |tick: &Tick| {
                    tick.decisions(leader.0)
                        .any(|decision| matches!(decision, Decision::ReadUnconfirmed { .. }))
                };
                require!(
                    response.is_some(),
                    record.ticks[self.wait()].iter().any(is_allowed)
                );
            }
            Answer::ReadOwnCopy(member, revision) => require!(
                self.freshness(member.0)
                    .is_some_and(|(own, newest, _)| own == *revision && own >= newest)
            ),
            Answer::ReadBehind(member, revision, newest) => require!(
                revision < newest,
                self.freshness(member.0) == Some((*revision, *newest, false))
            ),
            Answer::ReadStale(member, revision, newest) => require!(
                revision < newest,
                self.freshness(member.0) == Some((*revision, *newest, true))
            ),
            Answer::AskedLeader(member, leader) => require!(
                replier == Some(member.0),
                self.origin_of_reply()
                    .is_some_and(|origin| origin.1 == leader.0)
            ),
            Answer::AnsweredAlone(member) => require!(
                replier == Some(member.0),
                self.entries.is_empty(),
                self.origin_of_reply() == self.reply()
            ),
            Answer::Answered(member) => require!(replier == Some(member.0)),

            Answer::Watching(member, key) => {
                require!(replier == Some(member.0), watched_key() == Some(&key.0));
            }
            Answer::WatchEvent(member, revision, is_live) => {
                let (tick, sender, _) = event_of(*revision).ok_or("no such event was sent")?;
                let applies = |fact: &Fact| matches!(fact, Fact::Applied { revision: made, .. } if *made == Some(*revision));
                let senders = self
                    .client
                    .iter()
                    .filter(|fact| matches!(fact.2, ClientFact::Replied(_)))
                    .filter_map(|fact| fact.1);
                // An event that a broken connection has lost is sent again.
                let was_repeated = senders.collect::<MemberSet>().len() > 1
                    || self.client.iter().any(|fact| *fact.2 == ClientFact::Broke);
                require!(
                    was_repeated
                        || (sender, record.ticks[tick].facts.iter().any(applies))
                            == (member.0, *is_live)
                );
            }
            Answer::Renewed(leader, _) | Answer::RenewedByOldLeader(leader, _) => {
                let (Some(Response::LeaseKeepAlive(renewal)), Some((tick, origin))) =
                    (response, self.origin_of_reply())
                else {
                    return Err("no renewal was confirmed".to_owned());
                };
                let (before, after, lease) = (
                    record.before(tick),
                    &record.ticks[tick],
                    LeaseId(renewal.id),
                );
                require!(
                    origin == leader.0,
                    deadline(after, origin, lease) != deadline(before, origin, lease)
                );
                match answer {
                    Answer::RenewedByOldLeader(_, new) => {
                        require!(before.led_term(new.0) > before.led_term(origin));
                    }
                    _ => require!(*answer == Answer::Renewed(*leader, renewal.ttl)),
                }
            }
            Answer::TimeLeft(leader, ttl) => require!(
                matches!(response, Some(Response::LeaseTimeToLive(lease)) if lease.ttl == *ttl),
                self.origin_of_reply()
                    .is_some_and(|(tick, origin)| origin == leader.0
                        && record.before(tick).led_term(origin).is_some()),
            ),
            Answer::NoSuchLease => require!(
                matches!(response, Some(Response::LeaseTimeToLive(lease)) if lease.ttl == -1)
            ),
            Answer::LeaseWasGone => require!(
                matches!(response, Some(Response::LeaseKeepAlive(renewal)) if renewal.ttl <= 0)
            ),

            Answer::Rejected(member, failure) => require!(
                replier == Some(member.0),
                has_failure(failure),
                self.applied().is_none()
            ),
            Answer::Failed(member, failure) => {
                require!(self.was_sent_to(member.0), has_failure(failure));
            }
            Answer::NoReplyYet(member) | Answer::Abandoned(member) => {
                require!(self.was_sent_to(member.0), result.is_none());
            }
            Answer::NoEndpoint => require!(
                self.client
                    .iter()
                    .any(|fact| *fact.2 == ClientFact::Unreachable),
                response.is_none()
            ),
            Answer::MemberStopped(member, is_frozen) => {
                let power = if *is_frozen {
                    Power::Frozen
                } else {
                    Power::Down
                };
                require!(
                    self.was_sent_to(member.0),
                    response.is_none(),
                    record.ticks[self.wait()]
                        .iter()
                        .any(|tick| tick.power(member.0) == power)
                );
            }
            Answer::NoMajority(member, others) => {
                let is_served = |tick: &Tick| {
                    tick.members().any(|leader| {
                        tick.led_term(leader).is_some()
                            && tick.has_majority(leader)
                            && tick.can_talk(member.0, leader)
                    })
                };
                require!(
                    self.was_sent_to(member.0),
                    response.is_none(),
                    record.ticks[self.wait()]
                        .iter()
                        .any(|tick| tick.misses(member.0, *others) && !is_served(tick))
                );
            }

            Answer::Won(win) | Answer::WonPreVote(win) => {
                require!(
                    self.round()?.candidacy.is_pre_vote == matches!(answer, Answer::WonPreVote(_))
                );
                self.round()?.check_win(*win)?;
            }
            Answer::WonAlone(win) => {
                require!(win.voters == 1);
                self.round()?.check_win(*win)?;
            }
            Answer::WonByTransfer(win) => {
                let round = self.round()?;
                require!(
                    round.is_transfer,
                    record.ticks[round.start]
                        .read_by(win.member.0)
                        .any(|(_, message)| message.body == Body::TimeoutNow)
                );
                round.check_win(*win)?;
            }
            Answer::WonFirst(win) => {
                let round = self.round()?;
                let mut since_contact = record.ticks[round.last_contact() + 1..].iter();
                let starts = |tick: &Tick, member: usize| {
                    tick.decisions(member)
                        .any(|decision| matches!(decision, Decision::Campaigns { .. }))
                };
                let first =
                    since_contact.find(|tick| tick.members().any(|member| starts(tick, member)));
                require!(first.is_some_and(|tick| {
                    tick.decisions(win.member.0)
                        .any(|decision| matches!(decision, Decision::ElectionTimeout { .. }))
                }));
                round.check_win(*win)?;
            }
            Answer::WonOverStaleLog(win, rival) => {
                let round = self.round()?;
                let since_contact = round.last_contact()..round.start;
                let mut starts = record
                    .facts()
                    .filter(|(tick, _)| since_contact.contains(tick))
                    .filter_map(|(_, fact)| match fact {
                        Fact::Decided {
                            id,
                            member,
                            decision: sim::Decision::Raft(Decision::Campaigns { .. }),
                            ..
                        } if *member == rival.0 => Round::find(record, *id).ok(),
                        _ => None,
                    });
                let was_refused = |lost: Round<'_>| {
                    !lost.is_won
                        && lost.voters().iter().any(|voter| {
                            lost.has_refused(voter, VoteReason::LogBehind, lost.end.unwrap_or(end))
                        })
                };
                require!(starts.any(was_refused));
                round.check_win(*win)?;
            }
            Answer::StillOpen(candidacy, count, silent) => {
                let round = self.round()?;
                require!(
                    round.candidacy == *candidacy,
                    round.end.is_none(),
                    count.votes == round.votes(end).len(),
                    (*silent & round.votes(end)).is_empty()
                );
            }
            Answer::Lost(loss) => {
                require!(
                    matches!(self.subject, Subject::Election { round, .. } if round == loss.round)
                );
                check_loss(record, loss)?;
            }
            Answer::LostQuorum(leader, silent, waited_for_disk) => {
                let tick = self.own_tick()?;
                let term = record.before(tick).led_term(leader.0);
                let led = record.ticks[..tick]
                    .iter()
                    .filter(|state| state.led_term(leader.0) == term);
                let wait = led
                    .map(|state| state.nodes[leader.0].syncs_until().since(state.time()))
                    .max();
                require!(!waited_for_disk || wait >= Some(explanation::WAIT_MIN));
                require!(
                    *silent
                        == record.before(tick).voters(leader.0)
                            - heard_since_check(record, tick, leader.0)
                            - MemberSet::of(leader.0),
                    record.ticks[tick].led_term(leader.0).is_none()
                );
            }
            Answer::Deposed(leader, from, term) => {
                check_deposed(record, self.own_tick()?, leader.0, (from.0, *term))?;
            }
            Answer::Reach(..) | Answer::NobodyRuns | Answer::MembershipDisputed => {
                let tick = &record.ticks[self.own_tick()?];
                let running = tick.members().filter(|member| {
                    tick.power(*member) == Power::Up
                        && tick.nodes[*member].is_member()
                        && tick.reach(*member).0.contains(*member)
                });
                let reaches: Vec<_> = running.map(|member| tick.reach(member)).collect();
                let best = reaches
                    .iter()
                    .map(|(voters, reached)| (reached.len(), voters.len()))
                    .max();
                match answer {
                    Answer::Reach(group, voters) => require!(best == Some((*group, *voters))),
                    Answer::NobodyRuns => require!(best.is_none()),
                    _ => {
                        let is_disputed = |later: &Tick| {
                            tick.members()
                                .any(|member| later.reach(member).0 != later.reach(0).0)
                        };
                        require!(record.ticks[self.own_tick()?..].iter().any(is_disputed));
                    }
                }
            }
            Answer::OldEntryWaits(leader, term) => {
                require!(has_old_entry(record, self.own_tick()?, leader.0, *term));
            }
            Answer::Expired(_) | Answer::ExpiredLate(..) | Answer::RevokeWaited(..) => {
                self.check_expiry(answer)?;
            }
        }
        Ok(())
    }
}
