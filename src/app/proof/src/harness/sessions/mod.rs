//! Generates random test cases for differential testing. A seed becomes a script that can run
//! against both real etcd and the simulator.
//!
//! A small model tracks which keys, leases and users exist, so most commands are meaningful. Some
//! are invalid on purpose. Output that etcd leaves unspecified, such as map order and random IDs,
//! is avoided or masked so that two recordings of one session are equal. This module must not
//! depend on what runs a session or on the results.

mod auth;
mod builder;
mod bulk;
mod cluster;
mod environment;
mod faults;
mod gateway;
mod invalid;
mod kv;
mod lease;
mod locks;
mod model;
mod partitions;
mod placeholders;
mod quoting;
mod rng;
mod stress;
mod topics;
mod txn;
mod watch;

use builder::SessionBuilder;
use topics::TopicWeights;

/// The approximate number of commands in a generated session.
const TARGET_COMMAND_COUNT: usize = 30;

/// Generates the session for `seed` in the format of recorded test cases. With `faults`, the
/// session uses three members that are killed, paused, restarted and cut off.
pub fn session(seed: u64, faults: bool) -> String {
    let mut builder = SessionBuilder::new(seed, faults);
    let topics = TopicWeights::new(&mut builder.rng);
    while builder.command_count() < TARGET_COMMAND_COUNT {
        if faults && builder.rng.chance_percent(25) {
            faults::add_scenario(&mut builder, &topics);
        } else {
            topics.add_step(&mut builder);
        }
    }
    add_final_commands(&mut builder);
    builder.finish()
}

/// Stops the remaining background jobs and reads all keys.
fn add_final_commands(builder: &mut SessionBuilder) {
    while let Some(job) = builder.model.jobs.pop() {
        watch::stop_watch(builder, &job);
    }
    builder.add_etcdctl_as_root("get --prefix '' -w json");
}

#[cfg(test)]
mod tests {
    use super::{TARGET_COMMAND_COUNT, session};
    use crate::harness::recorded::{Action, Case};

    /// A session can only be recorded and replayed if it parses as a test case.
    #[test]
    fn generated_sessions_are_deterministic_and_parse_as_test_cases() {
        for seed in 0..500 {
            for faults in [false, true] {
                let text = session(seed, faults);
                let case = Case::parse(&text).unwrap_or_else(|p| panic!("seed {seed}: {p}"));
                assert_eq!(case.setup().members, if faults { 3 } else { 1 });
                let runs = case.steps.iter();
                let runs = runs.filter(|s| matches!(s.action, Action::Run { .. }));
                assert!(
                    runs.count() >= TARGET_COMMAND_COUNT / 2,
                    "seed {seed}\n{text}"
                );
                assert_eq!(text, session(seed, faults), "seed {seed}");
            }
        }
    }

    /// Without `@one-of`, such a command's result would differ between two recordings.
    #[test]
    fn commands_with_all_endpoints_during_a_cut_may_have_several_results() {
        let mut checked = 0;
        for seed in 0..200 {
            let text = session(seed, true);
            let (mut is_cut, mut previous) = (false, "");
            for line in text.lines() {
                is_cut |= line.starts_with("@cut") || line.starts_with("@isolate");
                is_cut &= line != "@heal";
                if is_cut && line.contains("--endpoints=$EPS") {
                    assert_eq!(previous, "@one-of 3", "seed {seed}: {line}");
                    checked += 1;
                }
                previous = line;
            }
            assert!(!is_cut, "seed {seed} ends during a cut");
        }
        assert!(checked > 0);
    }
}
