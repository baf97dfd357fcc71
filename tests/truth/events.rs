//! Checks the console's events.

use etcd::api::Request;
use explanation::{Subject, Win};
use raft::{Body, Role};
use session::model::{ConsoleEntry, Event, LoggedWrite, WriteKind};
use sim::facts::{ClientFact, ClientMessage, Fact};
use units::{MemberSet, Term};

use crate::{Check, elections::Round, record::Record, story::Story};

/// Returns the followers whose responses a leader read since it last checked its quorum, before `tick`.
pub(crate) fn heard_since_check(record: &Record, tick: usize, leader: usize) -> MemberSet {
    let is_check = |tick: &usize| {
        record.ticks[*tick].decisions(leader).any(|decision| {
            matches!(
                decision,
                raft::Decision::LeaseKept { .. } | raft::Decision::Elected { .. }
            )
        })
    };
    let (check, term) = (
        (0..tick).rfind(is_check).unwrap_or(0),
        record.before(tick).led_term(leader),
    );
    let read = record.ticks[check + 1..tick]
        .iter()
        .flat_map(|tick| tick.read_by(leader));
    let responses = read.filter(|(_, message)| {
        Some(message.term) == term
            && matches!(
                message.body,
                Body::Appended { .. } | Body::AppendRejected(_) | Body::HeartbeatAnswer { .. }
            )
    });
    responses.map(|(from, _)| from).collect::<MemberSet>() & record.before(tick).voters(leader)
}

pub(crate) fn check_lost_quorum(
    record: &Record,
    tick: usize,
    leader: usize,
    (active, voters): (u32, u32),
) -> Check {
    require!(
        record.before(tick).led_term(leader).is_some(),
        record.ticks[tick].led_term(leader).is_none(),
        active as usize == 1 + heard_since_check(record, tick, leader).len(),
        voters as usize == record.before(tick).voters(leader).len(),
        2 * active <= voters,
    );
    Ok(())
}

pub(crate) fn check_deposed(
    record: &Record,
    tick: usize,
    leader: usize,
    (from, term): (usize, Term),
) -> Check {
    require!(
        record
            .before(tick)
            .led_term(leader)
            .is_some_and(|own| own < term),
        record.ticks[tick]
            .read_by(leader)
            .any(|(sender, message)| (sender, message.term) == (from, term)),
        record.ticks[tick].led_term(leader).is_none(),
    );
    Ok(())
}

/// Whether a leader has an uncommitted entry of an older term.
pub(crate) fn has_old_entry(record: &Record, tick: usize, leader: usize, term: Term) -> bool {
    let raft = record
        .before(tick)
        .raft(leader)
        .filter(|raft| raft.role() == Role::Leader && raft.term() > term);
    raft.is_some_and(|raft| {
        (raft.log().committed().0 + 1..=raft.log().last_index().0)
            .any(|index| raft.log().term(units::Index(index)) == Some(term))
    })
}

fn check_write(story: &Story<'_>, write: &LoggedWrite) -> Check {
    let is_own = |fact: &(usize, Option<usize>, &ClientFact)| match (fact.2, &write.kind) {
        (ClientFact::Sent(message), kind)
            if let ClientMessage::Call(request) = message.as_ref() =>
        {
            match (request, kind) {
                (Request::Put(put), WriteKind::Put(key)) => put.key == key,
                (Request::DeleteRange(delete), WriteKind::Delete(key)) => delete.key == key,
                (Request::Txn(_), _) | (Request::LeaseRevoke(_), WriteKind::Delete(_)) => true,
                _ => false,
            }
        }
        _ => false,
    };
    require!(
        story.requests.contains(&write.request),
        story.client.iter().any(is_own)
    );
    Ok(())
}

pub(crate) fn check(record: &Record, entry: &ConsoleEntry, subject: Option<&Subject>) -> Check {
    let (Some(event), Some(subject)) = (entry.content.event(), subject) else {
        return Err("the event cannot be explained".to_owned());
    };
    let (tick, story) = (record.tick_at(entry.at), Story::new(record, *subject));
    let (before, after) = (record.before(tick), &record.ticks[tick]);
    let round = || match subject {
        Subject::Election { round, .. } => Round::find(record, *round),
        _ => Err("the event has no round".to_owned()),
    };
    let entries = || {
        event
            .write()
            .and_then(|write| record.entries.get(&write.request))
            .into_iter()
            .flatten()
            .copied()
    };
    let has_dropped = |member| {
        entries().any(|entry| before.has_in_log(member, entry) && !after.has_in_log(member, entry))
    };
    event
        .write()
        .map_or(Ok(()), |write| check_write(&story, write))?;
    match *event {
        Event::Elected(member, term, votes) => {
            let round = round()?;
            require!(round.end == Some(tick));
            round.check_win(Win {
                member,
                term,
                votes,
                voters: round.voters().len(),
            })?;
        }
        Event::Refused(voters, candidacy, reason) => {
            let round = round()?;
            require!(
                round.candidacy == candidacy,
                voters
                    .iter()
                    .all(|voter| round.has_refused(voter, reason, tick))
            );
        }
        Event::TooFewVotes(candidacy, count, silent, shortfall) => {
            require!(round()?.candidacy == candidacy);
            round()?.check_shortfall(tick, count, silent, shortfall)?;
        }
        Event::QuorumLost(member, active, voters) => {
            check_lost_quorum(record, tick, member.0, (active, voters))?;
        }
        Event::Deposed(member, from, term) => {
            check_deposed(record, tick, member.0, (from.0, term))?;
        }
        Event::OldEntryWaits(member, term) => require!(has_old_entry(record, tick, member.0, term)),
        Event::CommittedLate(ref write) => require!(
            record
                .applications(write.request)
                .next()
                .is_some_and(|first| first.0 <= tick),
            story.response().is_none() || story.requests.len() > 1
        ),
        Event::Discarded(member, _, leader) => require!(
            has_dropped(member.0),
            after
                .read_by(member.0)
                .any(|(from, message)| from == leader.0 && message.is_from_leader()),
            record.is_damaged
                || entries().any(|entry| record
                    .commits
                    .get(&entry)
                    .is_none_or(|committed| *committed > tick)),
        ),
        Event::LostInCrash(member, _) => require!(
            record.stops(tick, member.0),
            entries().all(|entry| !after.has_on_disk(member.0, entry))
        ),
        Event::Erased(member, _) => require!(
            record.is_damaged,
            entries().all(|entry| !after.has_in_log(member.0, entry))
        ),
        Event::LeaseExpired(lease, ref keys) => {
            let has_lease = |state: &crate::record::Tick, member: usize| {
                state.nodes[member].state().lessor.get(lease).is_some()
            };
            let applier = after.members().find(|member| {
                has_lease(before, *member)
                    && after.facts.iter().any(
                        |fact| matches!(fact, Fact::Applied { member: own, .. } if own == member),
                    )
            });
            let store = &before.nodes[applier.ok_or("no member had the lease")?]
                .state()
                .store;
            let attached = store
                .keys(b"")
                .filter(|key| store.get(key).is_some_and(|pair| pair.lease == lease.0));
            // The same step can apply an earlier write.
            let is_alone = after
                .facts
                .iter()
                .filter(|fact| matches!(fact, Fact::Applied { .. }))
                .count()
                == 1;
            require!(
                story.revoke().is_some_and(|revoke| revoke.2 == lease),
                !is_alone || attached.eq(keys.0.iter().map(|key| &key[..]))
            );
        }
        Event::AutoCompacted(revision) => require!(
            after
                .nodes
                .iter()
                .any(|node| node.state().store.compacted() == revision)
        ),
        Event::MajorityLost => require!(!after.members().any(|member| after.has_majority(member))),
        Event::MajorityRegained => {
            require!(after.members().any(|member| after.has_majority(member)));
        }
    }
    Ok(())
}
