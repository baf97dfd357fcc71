//! Plants false claims, each of which the app once made, and expects the checker to find them.

use explanation::{
    Answer, Arrow, Explanation, Fate, Loss, LossReason, Step, Subject, explain, subjects,
};
use session::{Session, model::Candidacy};
use units::{MemberIndex, MemberSet};
use what_if::{Crashes, Effect, Replay, Row, Task as _};

use crate::{
    Check, comparisons,
    record::Record,
    sessions::{cluster, enter, entries},
    story::Story,
};

const TO_INFRA2: &str = "--endpoints=127.0.0.1:22379";

fn played(lines: &[(&str, u64)]) -> Session {
    let mut session = cluster("");
    lines
        .iter()
        .for_each(|(line, ms)| enter(&mut session, line, *ms));
    session
}

fn all_subjects(session: &Session) -> Vec<Subject> {
    entries(session)
        .iter()
        .flat_map(|entry| subjects(session, entry.id))
        .collect()
}

/// Checks that a subject's explanation is true, and that it is false after `plant`.
#[track_caller]
fn assert_found(session: &Session, subject: Subject, plant: impl FnOnce(&mut Explanation)) {
    let (record, mut explanation) = (Record::of(session), explain(session, &subject));
    assert_eq!(Story::new(&record, subject).check(&explanation), Ok(()));
    plant(&mut explanation);
    assert_ne!(Story::new(&record, subject).check(&explanation), Ok(()));
}

fn check_comparison(
    session: &Session,
    replay: &Replay,
    plant: impl FnOnce(&mut what_if::Comparison),
) -> Check {
    let mut comparison = replay
        .comparison()
        .expect("the replay has finished")
        .clone();
    plant(&mut comparison);
    let [record, replayed] = [session, replay.session()].map(Record::of);
    comparisons::check((session, &record), (replay, &replayed), &comparison)
}

/// Plays the crash of the leader just after it has committed the session's first write.
fn crash_after_commit(session: &Session) -> (Replay, Subject) {
    let write = all_subjects(session)[0];
    let crashes = Crashes::new(session, &write, &explain(session, &write))
        .expect("it is a write")
        .finish();
    let index = crashes
        .crashes()
        .iter()
        .position(|crash| crash.step == sim::CrashStep::Committed);
    let replay = index
        .and_then(|index| crashes.replay(session, index))
        .expect("it was committed")
        .finish();
    let (entry, request) = replay.focus().expect("the write has an entry");
    let subject = subjects(replay.session(), entry)[request];
    (replay, subject)
}

#[test]
fn commit_without_confirmations_is_found() {
    let (replay, write) = crash_after_commit(&played(&[(&format!("put b 1 {TO_INFRA2}"), 100)]));
    assert_found(replay.session(), write, |explanation| {
        explanation.answer = Answer::Committed(MemberIndex(0), MemberSet::EMPTY, 0);
    });
    assert_found(replay.session(), write, |explanation| {
        for row in &mut explanation.rows {
            if let Step::Committed(_, _, confirmed, voters) = &mut row.step {
                (*confirmed, *voters) = (MemberSet::EMPTY, 0);
            }
        }
    });
}

#[test]
fn slow_round_that_is_called_lost_is_found() {
    let session = played(&[
        ("sim delay infra2 > infra3 250ms", 0),
        ("sim kill infra1", 5_000),
    ]);
    let record = Record::of(&session);
    let pre_vote = record
        .facts()
        .filter(|(tick, _)| record.ticks[*tick].at.inputs > 0)
        .find_map(|(_, fact)| match *fact {
            sim::facts::Fact::Decided {
                id,
                member,
                decision:
                    sim::Decision::Raft(raft::Decision::Campaigns {
                        term, pre: true, ..
                    }),
                ..
            } => Some((
                id,
                Candidacy {
                    member: MemberIndex(member),
                    term,
                    is_pre_vote: true,
                },
            )),
            _ => None,
        });
    let (round, candidacy) = pre_vote.expect("a follower has asked");
    let reasons = vec![LossReason::Silent(
        MemberSet::from_iter(0..3) - MemberSet::of(candidacy.member.0),
    )];
    assert_found(
        &session,
        Subject::Election {
            candidate: candidacy.member,
            round,
        },
        |explanation| {
            assert!(matches!(explanation.answer, Answer::WonPreVote(_)));
            explanation.answer = Answer::Lost(Loss {
                candidacy,
                round,
                reasons,
            });
        },
    );
}

#[test]
fn safe_write_that_is_called_undecided_or_missing_is_found() {
    let session = played(&[
        ("sim kill infra3", 100),
        (&format!("put d 1 {TO_INFRA2}"), 100),
    ]);
    let (replay, write) = crash_after_commit(&session);
    assert_found(replay.session(), write, |explanation| {
        explanation.answer = Answer::Undecided(MemberSet::from_iter(0..2));
    });
    assert_eq!(check_comparison(&session, &replay, |_| {}), Ok(()));
    assert_ne!(
        check_comparison(&session, &replay, |found| found
            .effects
            .push(Effect::KeyIsMissing(explanation::Quoted::new(b"d")))),
        Ok(())
    );
}

#[test]
fn right_value_that_is_called_stale_is_found() {
    let session = played(&[
        ("put a 1", 100),
        ("sim isolate infra2", 0),
        ("put b 1", 100),
        (&format!("get a --consistency=s {TO_INFRA2}"), 100),
    ]);
    let read = *all_subjects(&session)
        .last()
        .expect("the read has an entry");
    assert_found(&session, read, |explanation| {
        explanation.answer = Answer::ReadStale(MemberIndex(1), 2, 3);
    });
}

#[test]
fn restart_that_kills_the_leader_and_is_called_unchanged_is_found() {
    let session = played(&[
        ("sim kill infra1", 3_000),
        ("sim restart infra1; true", 3_000),
    ]);
    let replay = Replay::of_edit(&session, entries(&session)[0].id, "")
        .expect("it is a command")
        .finish();
    assert_eq!(check_comparison(&session, &replay, |_| {}), Ok(()));
    let fold = |found: &mut what_if::Comparison| {
        let items = found
            .differences()
            .filter_map(|difference| difference.new.clone())
            .collect();
        found.rows.push(Row::Unchanged(items));
    };
    assert_ne!(check_comparison(&session, &replay, fold), Ok(()));
}

#[test]
fn wrong_arrow_is_found() {
    let session = played(&[("put a 1", 100), ("put b 2", 100)]);
    let [first, second] = all_subjects(&session)[..] else {
        panic!("there are two writes");
    };
    let other = explain(&session, &second);
    let row = other
        .rows
        .iter()
        .position(|row| matches!(row.step, Step::Appended(..)))
        .expect("the put is appended");
    assert_found(&session, first, |explanation| {
        explanation.rows[row]
            .arrows
            .clone_from(&other.rows[row].arrows);
    });
    for plant in [
        |arrow| Arrow {
            fate: Fate::Lost,
            ..arrow
        },
        |arrow: Arrow| Arrow {
            to: arrow.from,
            ..arrow
        },
    ] {
        assert_found(&session, first, |explanation| {
            explanation.rows[row].arrows[0] = plant(explanation.rows[row].arrows[0]);
        });
    }
}
