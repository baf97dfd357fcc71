//! Tests that a timed script always ends in the same state, regardless of the steps in which time
//! advances.

use proof::harness::timed::{Line, advance_in_one_step, parse, run_script};
use session::Session;
use units::{Micros, Rng};

const SCRIPT: &str = include_str!("../scripts/hash.txt");

fn parse_timed_script() -> Vec<Line> {
    parse(SCRIPT).expect("the timed script is well formed")
}

#[test]
fn timed_script_exercises_writes_leases_and_a_leader_change() {
    let session =
        run_script(&parse_timed_script(), advance_in_one_step).expect("the timed script runs");
    let cluster = session.cluster();
    assert!(cluster.revision >= 7, "revision {}", cluster.revision);
    assert!(cluster.term.0 > 2, "the leader was killed");
    let api = session
        .shell("api")
        .expect("the timed script opens this shell");
    let text: Vec<&str> = api.lines.iter().map(|line| line.text.as_str()).collect();
    for expected in ["OK", "world wide", "granted with TTL(5s)", "found 0 leases"] {
        assert!(
            text.iter().any(|line| line.contains(expected)),
            "{expected} is not in {text:#?}"
        );
    }
}

#[test]
fn same_script_ends_with_the_same_hash() {
    let hash = || {
        run_script(&parse_timed_script(), advance_in_one_step)
            .expect("the timed script runs")
            .hash()
    };
    assert_eq!(hash(), hash());
}

/// Advances time in random steps, from microseconds to seconds, for ten seeds. The final hash and
/// events must match those of a run without slicing.
#[test]
fn time_step_size_does_not_affect_the_final_state() {
    let unsliced =
        run_script(&parse_timed_script(), advance_in_one_step).expect("the timed script runs");
    for seed in 0..10 {
        let rng = std::cell::RefCell::new(Rng::new(seed));
        let advance_in_slices = |session: &mut Session, to: Micros| {
            while session.now() < to {
                let scale = [1, 30, 1_000, 50_000, 2_000_000][rng.borrow_mut().below(5) as usize];
                let span = Micros(1 + rng.borrow_mut().below(scale)).min(to.since(session.now()));
                session.advance(span);
            }
        };
        let sliced =
            run_script(&parse_timed_script(), advance_in_slices).expect("the timed script runs");
        assert_eq!(sliced.hash(), unsliced.hash(), "seed {seed}");
        assert_eq!(
            sliced.world().event_count(),
            unsliced.world().event_count(),
            "seed {seed}"
        );
    }
}

#[test]
fn replayed_journal_gives_the_same_state() {
    let session =
        run_script(&parse_timed_script(), advance_in_one_step).expect("the timed script runs");
    assert!(session.inputs().len() > 15);
    let replayed = Session::from_script(&session.script()).expect("the script replays");
    assert_eq!(replayed.hash(), session.hash());
    assert_eq!(replayed.branch_script(), session.branch_script());
}
