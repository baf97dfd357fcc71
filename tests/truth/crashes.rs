//! Checks a row of a crash column, or an outcome of other timings, against the replay that plays it.

use etcd::api::Response;
use explanation::Subject;
use sim::{CrashStep, facts::Fact};
use what_if::{CrashResult, Heard, Outcome, Survival, WriteFate};

use crate::{
    Check,
    record::Record,
    story::{Story, has_failure},
};

/// A write that was undecided, or a client without a reply, may have had its outcome later in the replay.
fn check_write(story: &Story<'_>, heard: &Heard, fate: WriteFate) -> Check {
    match heard {
        Heard::Ok | Heard::Queued(_) => require!(story.response().is_some()),
        Heard::Compared(claimed) => require!(
            matches!(story.response(), Some(Response::Txn(txn)) if txn.succeeded == *claimed)
        ),
        Heard::Error(failure) => require!(
            story
                .result()
                .is_some_and(|(_, reply)| has_failure(&reply, failure))
        ),
        Heard::Nothing => {}
    }
    match fate {
        WriteFate::Committed => require!(story.commit().is_some()),
        WriteFate::Lost => require!(story.applied().is_none() || story.record.is_damaged),
        WriteFate::Undecided => require!(!story.requests.is_empty()),
    }
    Ok(())
}

pub(crate) fn check(
    story: &Story<'_>,
    (original, leader): (&Record, usize),
    (step, result): (CrashStep, &CrashResult),
) -> Check {
    let (record, end) = (story.record, story.record.ticks.len() - 1);
    let sent = story.client.first().ok_or("the write was not sent")?.0;
    let is_new = |tick: &usize| {
        let time = record.ticks[*tick].time();
        !original
            .during(time..=time)
            .any(|tick| original.stops(tick, leader))
    };
    let crash = (sent..=end)
        .filter(|tick| record.stops(*tick, leader))
        .min_by_key(|tick| !is_new(tick))
        .ok_or("the leader did not crash")?;
    let reached_others = |tick: &crate::record::Tick| {
        tick.members().any(|member| {
            member != leader
                && story
                    .entries
                    .iter()
                    .any(|entry| tick.has_in_log(member, *entry))
        })
    };
    let has_sent = |test: &dyn Fn(&raft::Body, crate::record::EntryId) -> bool| {
        let own = record
            .packets
            .values()
            .filter(|life| life.packet.from == leader && life.sent <= crash);
        own.flat_map(|life| life.packet.messages()).any(|message| {
            story
                .entries
                .iter()
                .any(|entry| message.term == entry.1 && test(&message.body, *entry))
        })
    };
    match step {
        CrashStep::Copied => require!(has_sent(
            &|body, own| matches!(body, raft::Body::Append { entries, .. } if entries.iter().any(|entry| (entry.index, entry.term) == own))
        )),
        CrashStep::Announced => require!(has_sent(
            &|body, own| matches!(body, raft::Body::Append { commit, .. } | raft::Body::Heartbeat { commit, .. } if *commit >= own.0)
        )),
        CrashStep::Committed => require!(story.commit().is_some_and(|commit| commit.0 <= crash)),
        _ => {}
    }
    check_write(story, &result.heard, result.fate)?;
    match result.survival {
        Survival::Certain => require!(
            story.is_safe_at(crash),
            record.is_damaged || story.is_safe_at(end)
        ),
        Survival::Possible => require!(record.is_damaged || !story.is_safe_at(crash)),
        Survival::Lost => require!(
            !record.ticks.iter().any(reached_others),
            story.applied().is_none()
        ),
        Survival::CommittedLater => require!(
            story.response().is_some(),
            record.is_damaged
                || story
                    .entries
                    .iter()
                    .any(|entry| record.commits.get(entry) > Some(&crash))
        ),
    }
    Ok(())
}

/// `played` is what the replay explains first.
pub(crate) fn check_outcome(
    (record, fork): (&Record, session::Position),
    played: Option<Subject>,
    outcome: &Outcome,
) -> Check {
    let first = &record.ticks[record.tick_at(fork)];
    let term = first
        .members()
        .filter_map(|member| first.led_term(member))
        .max();
    let election = record.facts().find_map(|(tick, fact)| match fact {
        Fact::Decided {
            member,
            decision: sim::Decision::Raft(raft::Decision::Elected { term: won, .. }),
            ..
        } if Some(*won) > term && record.ticks[tick].at >= fork => {
            Some((record.ticks[tick].time(), *member))
        }
        _ => None,
    });
    match outcome {
        Outcome::Winner(member) => {
            require!(election.is_some_and(|election| election.1 == member.0));
        }
        Outcome::NoWinner(waited) => {
            require!(election.is_none_or(|election| election.0 >= first.time() + waited.0));
        }
        Outcome::Write(heard, fate, _) => check_write(
            &Story::new(record, played.ok_or("the write has no entry")?),
            heard,
            *fate,
        )?,
        Outcome::NotSent => {}
    }
    Ok(())
}
