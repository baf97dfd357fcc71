//! Correctness checks that observe the simulated cluster from the outside.
//!
//! * `checkers` checks invariants after every event, and `linearizability` checks client histories.
//! * `search` is the fuzzer: it runs random simulations under those checks and shrinks failures.
//! * `harness` compares the simulator with recordings of real etcd, and runs Raft test scenarios.
//! * `lessons` validates lessons.
//!
//! This crate must do no I/O. Files, printing and clocks belong to the CLI and the web app.

pub mod bench;
pub mod checkers;
pub mod clients;
#[cfg(test)]
mod figures;
pub mod harness;
pub mod linearizability;
pub mod script;
pub mod search;
pub mod trial;
pub mod validator;

use units::Release;

/// Returns the etcd release for a random simulation. Consecutive seeds alternate between the
/// releases.
fn release_for_seed(seed: u64) -> Release {
    Release::ALL[usize::from(seed.is_multiple_of(2))]
}

/// Varies the settings of a randomized run. One seed in five has automatic compaction, with a period
/// that fits into the run many times. Cuts stall for half of each release's seeds.
fn config_for_seed(config: sim::Config, seed: u64) -> sim::Config {
    let auto_compaction = match seed % 5 {
        4 => etcd::AutoCompaction::Periodic(units::Micros::from_secs(1 + seed % 3)),
        _ => etcd::AutoCompaction::Off,
    };
    sim::Config {
        auto_compaction,
        cuts_stall: seed % 4 >= 2,
        ..config
    }
}
