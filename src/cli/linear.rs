//! `etcdscope linearizability`: tests the linearizability checker, and measures its speed.

use std::{process::ExitCode, time::Instant};

use super::{
    exit_code,
    output::{self, outln},
};
use proof::linearizability::{self, History, LinearizabilityResult};

/// The step limit for a short history. It is far more than any of them needs.
const SHORT_BUDGET: u64 = 1_000_000;

/// The step limit for a long history.
const LONG_BUDGET: u64 = 1_000_000;

/// The number of operations in a long history.
const LONG: usize = 10_000;

/// Test the linearizability checker against a brute-force search
#[derive(clap::Args)]
#[command(args_conflicts_with_subcommands = true, subcommand_negates_reqs = true)]
#[command(after_help = "\
Examples:
  # Compare the checker with brute force on 1,000 random histories
  etcdscope linearizability --histories 1000")]
pub(super) struct Args {
    /// Generate N short random histories, and compare the checker with brute force on each
    #[arg(long, value_name = "N", required = true)]
    histories: Option<u64>,
    /// The first seed
    #[arg(long, value_name = "SEED", default_value_t = 0)]
    first_seed: u64,
    #[command(subcommand)]
    command: Option<Command>,
}

#[derive(clap::Subcommand)]
enum Command {
    /// Measure the checker's speed on long histories
    Bench,
}

pub(super) fn run(args: &Args) -> ExitCode {
    match args.command {
        Some(Command::Bench) => bench(),
        None => compare(args.histories.unwrap_or_default(), args.first_seed),
    }
}

fn compare(count: u64, from: u64) -> ExitCode {
    let bar = output::count_bar(count, "histories");
    let started = Instant::now();
    let (mut right, mut wrong, mut differ) = (0_u64, 0_u64, 0_u64);
    for seed in bar.wrap_iter(from..from.saturating_add(count)) {
        let checked = std::panic::catch_unwind(|| {
            let history = linearizability::random_short_history(seed);
            let truth = linearizability::is_linearizable(&history);
            let verdict = history.check(SHORT_BUDGET);
            (history, truth, verdict)
        });
        let Ok((history, truth, verdict)) = checked else {
            differ += 1;
            outln!("# seed {seed} panicked");
            continue;
        };
        if truth {
            right += 1;
        } else {
            wrong += 1;
        }
        if (verdict == LinearizabilityResult::Linearizable) != truth
            || verdict == LinearizabilityResult::Unknown
        {
            differ += 1;
            outln!("# seed {seed}: the checker returned {verdict:?}, brute force returned {truth}");
            outln!("{history}");
        }
    }
    outln!(
        "{count} histories checked in {} ms: {right} linearizable, {wrong} not linearizable, \
         {differ} mismatches with brute force",
        started.elapsed().as_millis()
    );
    exit_code(differ == 0)
}

fn bench() -> ExitCode {
    let mut all_passed = true;
    for (name, unknown_ppm, revisions) in [
        ("revisions known", 0, true),
        ("revisions known, 1 in 100 without a response", 10_000, true),
        ("revisions known, 1 in 20 without a response", 50_000, true),
        ("revisions known, 1 in 10 without a response", 100_000, true),
        ("revisions known, 1 in 4 without a response", 250_000, true),
        ("no revisions", 0, false),
        ("no revisions, 1 in 1000 without a response", 1_000, false),
        ("no revisions, 1 in 100 without a response", 10_000, false),
    ] {
        let history: History =
            linearizability::random_long_history(1, LONG, unknown_ppm, revisions);
        let started = Instant::now();
        let (verdict, steps) = history.check_with_step_count(LONG_BUDGET);
        let took = started.elapsed().as_millis();
        outln!("{LONG} operations, {name}: {verdict:?} in {took} ms, {steps} steps");
        all_passed &= !matches!(verdict, LinearizabilityResult::Violation(_));
    }
    exit_code(all_passed)
}
