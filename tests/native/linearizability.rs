//! Tests for the linearizability checker: known good and bad histories, and agreement with a
//! brute-force search.

use bytes::Bytes;
use proof::linearizability::{
    History, LinearizabilityResult, Op, OpId, OpResponse, Outcome, Pair, is_linearizable,
    random_long_history, random_short_history,
};
use units::Micros;

const SEARCH_BUDGET: u64 = 1_000_000;

/// Builds a client history in which each invocation or response comes 1 ms after the previous one.
#[derive(Default)]
struct HistoryBuilder {
    history: History,
    now_micros: u64,
}

impl HistoryBuilder {
    fn invoke(&mut self, client: u64, op: Op) -> OpId {
        self.now_micros += 1_000;
        self.history
            .record_request(client, op, Micros(self.now_micros))
    }

    fn complete(&mut self, id: OpId, revision: i64, outcome: Outcome) {
        self.now_micros += 1_000;
        let answer = OpResponse { revision, outcome };
        self.history
            .record_response(id, answer, Micros(self.now_micros));
    }

    /// Adds an operation and its response, with no other event between them.
    fn invoke_and_complete(&mut self, op: Op, revision: i64, outcome: Outcome) {
        let id = self.invoke(1, op);
        self.complete(id, revision, outcome);
    }

    fn check_linearizable(&self) -> bool {
        let verdict = self.history.check(SEARCH_BUDGET);
        let linearizable = verdict == LinearizabilityResult::Linearizable;
        assert_ne!(verdict, LinearizabilityResult::Unknown, "{}", self.history);
        assert_eq!(
            linearizable,
            is_linearizable(&self.history),
            "{}",
            self.history
        );
        linearizable
    }
}

fn put_op(key: &'static str, value: &'static str) -> Op {
    Op::Put {
        key: key.into(),
        value: Some(value.into()),
        lease: Some(0),
    }
}

fn get_op(key: &'static str) -> Op {
    Op::Range {
        key: key.into(),
        end: Bytes::new(),
        serializable: false,
    }
}

fn serializable_get_op(key: &'static str) -> Op {
    Op::Range {
        key: key.into(),
        end: Bytes::new(),
        serializable: true,
    }
}

fn delete_op(key: &'static str) -> Op {
    Op::Delete {
        key: key.into(),
        end: Bytes::new(),
    }
}

fn outcome_with_one_pair(key: &'static str, value: &'static str) -> Outcome {
    Outcome::Pairs(vec![Pair {
        key: key.into(),
        value: value.into(),
        ..Pair::default()
    }])
}

const NOT_FOUND: Outcome = Outcome::Pairs(Vec::new());

/// Builds the history twice, first with revisions in the responses and then without. Returns
/// whether each version is linearizable.
fn check_with_and_without_revisions(
    build: impl Fn(&mut HistoryBuilder, &dyn Fn(i64) -> i64),
) -> [bool; 2] {
    let check = |with_revisions: bool| {
        let mut builder = HistoryBuilder::default();
        build(&mut builder, &|revision| {
            if with_revisions { revision } else { 0 }
        });
        builder.check_linearizable()
    };
    [check(true), check(false)]
}

#[test]
fn stale_read_is_a_violation_unless_it_is_serializable() {
    let builder = |read: fn(&'static str) -> Op| {
        check_with_and_without_revisions(move |builder, reported| {
            builder.invoke_and_complete(put_op("k", "1"), reported(2), Outcome::Done);
            builder.invoke_and_complete(put_op("k", "2"), reported(3), Outcome::Done);
            builder.invoke_and_complete(read("k"), reported(2), outcome_with_one_pair("k", "1"));
        })
    };
    assert_eq!(builder(get_op), [false, false]);
    assert_eq!(builder(serializable_get_op), [true, true]);
}

#[test]
fn serializable_read_may_see_past_writes_but_not_future_ones() {
    let check_read = |value: &'static str| {
        check_with_and_without_revisions(move |builder, reported| {
            builder.invoke_and_complete(put_op("k", "1"), reported(2), Outcome::Done);
            let read = builder.invoke(2, serializable_get_op("k"));
            let revision = if value == "3" { 4 } else { 2 };
            builder.complete(read, reported(revision), outcome_with_one_pair("k", value));
            builder.invoke_and_complete(put_op("k", "2"), reported(3), Outcome::Done);
            builder.invoke_and_complete(put_op("k", "3"), reported(4), Outcome::Done);
        })
    };
    assert_eq!(check_read("1"), [true, true]);
    assert_eq!(check_read("3"), [false, false]);
    assert_eq!(check_read("2"), [false, false]);
}

#[test]
fn lost_write_is_a_violation() {
    let linearizable = check_with_and_without_revisions(|builder, reported| {
        builder.invoke_and_complete(put_op("k", "1"), reported(2), Outcome::Done);
        builder.invoke_and_complete(get_op("k"), reported(1), NOT_FOUND);
    });
    assert_eq!(linearizable, [false, false]);
    let overwritten = check_with_and_without_revisions(|builder, reported| {
        builder.invoke_and_complete(put_op("k", "1"), reported(2), Outcome::Done);
        builder.invoke_and_complete(put_op("k", "2"), reported(2), Outcome::Done);
        builder.invoke_and_complete(get_op("k"), reported(2), outcome_with_one_pair("k", "2"));
    });
    assert_eq!(
        overwritten,
        [false, true],
        "only the revision gives it away"
    );
}

#[test]
fn read_that_goes_back_in_time_is_a_violation() {
    let linearizable = check_with_and_without_revisions(|builder, reported| {
        builder.invoke_and_complete(put_op("k", "1"), reported(2), Outcome::Done);
        let slow = builder.invoke(7, put_op("k", "2"));
        builder.invoke_and_complete(get_op("k"), reported(3), outcome_with_one_pair("k", "2"));
        builder.invoke_and_complete(get_op("k"), reported(2), outcome_with_one_pair("k", "1"));
        builder.complete(slow, reported(3), Outcome::Done);
    });
    assert_eq!(linearizable, [false, false]);
}

#[test]
fn write_without_a_response_takes_effect_at_most_once() {
    let check_read = |values: &'static [&'static str]| {
        check_with_and_without_revisions(move |builder, reported| {
            let _lost = builder.invoke(7, put_op("k", "lost"));
            builder.invoke_and_complete(put_op("k", "1"), reported(2), Outcome::Done);
            for value in values {
                let revision = if *value == "lost" { 3 } else { 2 };
                builder.invoke_and_complete(
                    get_op("k"),
                    reported(revision),
                    outcome_with_one_pair("k", value),
                );
            }
        })
    };
    assert_eq!(check_read(&["1"]), [true, true]);
    assert_eq!(check_read(&["1", "lost"]), [true, true]);
    assert_eq!(check_read(&["lost", "1"]), [false, false]);
    assert_eq!(check_read(&["1", "lost", "1"]), [false, false]);
}

#[test]
fn revision_without_a_matching_write_is_a_violation() {
    let mut builder = HistoryBuilder::default();
    builder.invoke_and_complete(put_op("k", "1"), 2, Outcome::Done);
    builder.invoke_and_complete(put_op("k", "2"), 4, Outcome::Done);
    assert!(!builder.check_linearizable());
    let LinearizabilityResult::Violation(explanation) = builder.history.check(SEARCH_BUDGET) else {
        panic!("revision 3 is nobody's")
    };
    assert_eq!(explanation.ops, [OpId(1)]);
    assert!(
        explanation.to_string().contains("revision 3"),
        "{explanation}"
    );
    builder
        .history
        .record_request(9, put_op("other", "late"), Micros(9_000));
    assert!(!builder.check_linearizable(), "asked too late");
}

/// A watch event shows which write created a revision, and must match a write in the history.
#[test]
fn watch_events_must_agree_with_the_history() {
    let check = |value: Option<&'static str>| {
        let mut builder = HistoryBuilder::default();
        builder.invoke_and_complete(put_op("k", "1"), 2, Outcome::Done);
        let _lost = builder.invoke(7, put_op("k", "lost"));
        let _lost = builder.invoke(8, delete_op("k"));
        builder.invoke_and_complete(put_op("j", "1"), 4, Outcome::Done);
        let pair = value.map(|value| Pair {
            key: "k".into(),
            value: value.into(),
            modified: 3,
            ..Pair::default()
        });
        builder.history.record_watch_event(3, "k".into(), pair);
        builder.history.check(SEARCH_BUDGET)
    };
    assert_eq!(check(Some("lost")), LinearizabilityResult::Linearizable);
    assert_eq!(check(None), LinearizabilityResult::Linearizable);
    assert!(matches!(
        check(Some("other")),
        LinearizabilityResult::Violation(_)
    ));
    let mut builder = HistoryBuilder::default();
    builder.invoke_and_complete(put_op("k", "1"), 2, Outcome::Done);
    builder.history.record_watch_event(2, "k".into(), None);
    let verdict = builder.history.check(SEARCH_BUDGET);
    assert!(
        matches!(verdict, LinearizabilityResult::Violation(_)),
        "it was put"
    );
}

#[test]
fn wrong_delete_count_is_a_violation() {
    let deleted = |count| {
        check_with_and_without_revisions(move |builder, reported| {
            builder.invoke_and_complete(put_op("k", "1"), reported(2), Outcome::Done);
            let revision = 2 + count;
            builder.invoke_and_complete(
                delete_op("k"),
                reported(revision),
                Outcome::Deleted(count),
            );
        })
    };
    assert_eq!(deleted(1), [true, true]);
    assert_eq!(deleted(0), [false, false]);
}

/// A granted lease may expire at any later time, which deletes all its keys in one revision.
#[test]
fn keys_may_disappear_only_when_attached_to_a_lease() {
    let check = |lease: i64| {
        let mut builder = HistoryBuilder::default();
        builder.invoke_and_complete(Op::Look, 1, Outcome::Granted(7));
        for key in ["a", "b"] {
            let leased = Op::Put {
                key: key.into(),
                value: Some("1".into()),
                lease: Some(lease),
            };
            let revision = if key == "a" { 2 } else { 3 };
            builder.invoke_and_complete(leased, revision, Outcome::Done);
        }
        builder.invoke_and_complete(get_op("a"), 4, NOT_FOUND);
        builder.invoke_and_complete(get_op("b"), 4, NOT_FOUND);
        builder.history.check(SEARCH_BUDGET) == LinearizabilityResult::Linearizable
    };
    assert!(check(7));
    assert!(!check(0));
}

#[test]
fn reading_a_rejected_write_is_a_violation() {
    let mut builder = HistoryBuilder::default();
    let id = builder.invoke(1, put_op("k", "1"));
    builder.history.record_rejection(id);
    builder.invoke_and_complete(get_op("k"), 2, outcome_with_one_pair("k", "1"));
    assert!(!builder.check_linearizable());
}

#[test]
fn verdict_is_unknown_when_the_search_budget_is_too_small() {
    let history = random_long_history(3, 500, 100_000, true);
    assert_eq!(history.check(100), LinearizabilityResult::Unknown);
    assert_eq!(
        history.check(SEARCH_BUDGET),
        LinearizabilityResult::Linearizable
    );
    let history = random_long_history(3, 500, 10_000, false);
    assert_eq!(history.check(100), LinearizabilityResult::Unknown);
    assert_eq!(
        history.check(SEARCH_BUDGET),
        LinearizabilityResult::Linearizable
    );
}

/// Compares the checker with trying every order, on short random histories that are both valid and
/// invalid. `etcdscope linearizability --histories N` does the same for any number of histories.
#[test]
fn checker_agrees_with_brute_force_search() {
    let (mut valid, mut invalid) = (0, 0);
    for seed in 0..5_000 {
        let history = random_short_history(seed);
        let verdict = history.check(SEARCH_BUDGET);
        let expected = is_linearizable(&history);
        assert_ne!(
            verdict,
            LinearizabilityResult::Unknown,
            "seed {seed}\n{history}"
        );
        let actual = verdict == LinearizabilityResult::Linearizable;
        assert_eq!(actual, expected, "seed {seed}: {verdict:?}\n{history}");
        if expected {
            valid += 1;
        } else {
            invalid += 1;
        }
    }
    assert!(
        valid > 1_000 && invalid > 1_000,
        "{valid} right, {invalid} wrong"
    );
}
