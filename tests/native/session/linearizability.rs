//! Tests that a session's client history is linearizable as long as all Raft safety rules are
//! enabled.

use proof::{
    clients::{ClientLinearizability, check_linearizability},
    linearizability::Inconsistency,
};
use session::script::Playback;

use super::*;

const COMMANDS: [&str; 14] = [
    "put a 1",
    "put a 2",
    "put b 3",
    "get a",
    "get a --consistency=s",
    "get '' --prefix",
    "get a --rev=2",
    "del a",
    "del '' --prefix",
    "lease grant 2 --id 7b | tail -n 1",
    "put a leased --lease=7b",
    "lease revoke 7b",
    "txn <<EOF\nvalue(\"a\") = \"1\"\n\nput a 2\nget b\n\nget a\nEOF",
    "sim rule confirm-reads on",
];

const FAULTS: [&str; 8] = [
    "sim kill infra1",
    "sim restart infra1",
    "sim freeze infra2",
    "sim thaw infra2",
    "sim partition infra1 / infra2 infra3",
    "sim heal",
    "sim loss 1 2 10%",
    "sim loss 1 2 0%",
];

/// The checker must never report a violation for a correct cluster. Three shells send concurrent
/// requests to random members under random faults, and the history is checked after each step.
#[test]
fn client_history_is_linearizable_under_random_faults() {
    let mut explained = 0;
    for seed in 0..40 {
        let (mut session, mut rng) = (ready_session(), Rng::new(seed));
        for _ in 0..40 {
            let port = ["2379", "22379", "32379"][rng.below(3) as usize];
            let line = if rng.below(6) == 0 {
                FAULTS[rng.below(FAULTS.len() as u64) as usize].to_owned()
            } else {
                let line = COMMANDS[rng.below(COMMANDS.len() as u64) as usize];
                line.replacen(' ', &format!(" --endpoints=127.0.0.1:{port} "), 1)
            };
            let shell = format!("c{}", rng.below(3));
            // A command that is rejected, for example by a busy shell, is simply not part of the
            // history.
            let _started = session.exec(&shell, &line, None);
            advance(&mut session, Micros::from_ms(rng.below(900)));
            let found = check_linearizability(&session.operations());
            assert!(
                !matches!(found, ClientLinearizability::Never(..)),
                "{seed}: {line}: {found:?}\n{:#?}",
                session.operations()
            );
            explained +=
                usize::from(matches!(found, ClientLinearizability::By(order) if order.len() > 3));
        }
    }
    assert!(explained > 1_000, "{explained} of 1,600");
}

/// With the `confirm-reads` rule disabled, a deposed leader returns a stale value.
#[test]
fn stale_read_from_a_deposed_leader_is_not_linearizable() {
    const COUNTEREXAMPLE: &str = include_str!("../../scripts/mutants/confirm-reads.script");
    let explained = |counterexample: &str| {
        let mut playback = Playback::new(counterexample).expect("the counterexample parses");
        while !playback
            .play_next_events(1_000)
            .expect("the counterexample replays")
        {}
        check_linearizability(&playback.current_session().operations())
    };
    // The two operations are the put, and a read that started after the put completed but did not
    // see it.
    assert_eq!(
        explained(COUNTEREXAMPLE),
        ClientLinearizability::Never(vec![1, 0], Inconsistency::OutOfTime)
    );
    let with_rule_enabled = COUNTEREXAMPLE.replace("confirm-reads=false", "confirm-reads=true");
    assert_eq!(
        explained(&with_rule_enabled),
        ClientLinearizability::By(vec![0]),
        "the read waits for ever"
    );
}
