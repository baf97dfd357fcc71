//! `etcdscope bench`: measures the simulator's speed in wall-clock time.

use std::{process::ExitCode, time::Instant};

use clap::value_parser;

use super::{exit_code, output::outln};
use proof::bench::{Bench, IdleBench, RangeBench};
use sim::{Config, MEMBERS_MAX};
use units::Micros;

/// Events to run before checking again whether all puts are complete.
const EVENTS: u32 = 10_000;

/// Measure the simulator's speed
///
/// Without a subcommand, this measures puts per second on a three-member cluster. Use a release
/// build.
#[derive(clap::Args)]
#[command(
    args_conflicts_with_subcommands = true,
    after_help = "\
Examples:
  # Send 1,000 puts, 10 at a time
  etcdscope bench 1000 --in-flight 10
  # Simulate an idle five-member cluster for one hour
  etcdscope bench idle 3600 5"
)]
pub(super) struct Args {
    /// The number of puts
    #[arg(default_value_t = 100_000, value_parser = value_parser!(u64).range(1..))]
    puts: u64,
    /// The number of concurrent puts
    #[arg(long, value_name = "N", default_value_t = 100)]
    #[arg(value_parser = value_parser!(u64).range(1..))]
    in_flight: u64,
    #[command(subcommand)]
    benchmark: Option<Benchmark>,
}

#[derive(clap::Subcommand)]
enum Benchmark {
    /// Measure how fast an idle cluster runs, with invariant checks after every event
    Idle {
        /// The number of seconds to simulate
        #[arg(default_value_t = 100_000)]
        seconds: u64,
        /// The number of members, at most 7
        #[arg(default_value_t = 3)]
        members: u32,
    },
    /// Measure the speed of 100-key range reads in a store with 100,000 keys
    Range,
}

pub(super) fn run(args: &Args) -> ExitCode {
    match args.benchmark {
        None => puts(args.puts, args.in_flight),
        Some(Benchmark::Idle { seconds, members }) => idle(seconds, members),
        Some(Benchmark::Range) => range(),
    }
}

fn puts(puts: u64, in_flight: u64) -> ExitCode {
    let mut bench = Bench::new(Config::tutorial(), puts, in_flight);
    let started = Instant::now();
    while !bench.run(EVENTS) {}
    let micros = started.elapsed().as_micros().max(1);
    outln!(
        "{} puts through 3 members, {in_flight} in flight: {} puts/s ({} ms of real time for {} \
         simulated ms), {} rejected",
        bench.answered_put_count(),
        u128::from(bench.answered_put_count()) * 1_000_000 / micros,
        micros / 1_000,
        bench.simulated_time().as_ms(),
        bench.failed_put_count(),
    );
    exit_code(bench.failed_put_count() == 0)
}

fn idle(seconds: u64, members: u32) -> ExitCode {
    let mut config = Config::tutorial();
    if !(1..=MEMBERS_MAX).contains(&members) {
        return super::invalid_input(format_args!("a cluster has 1 to {MEMBERS_MAX} members"));
    }
    config.members = (1..=members).map(Config::tutorial_member).collect();
    let mut idle = IdleBench::new(config);
    let started = Instant::now();
    let verdict = idle.run(Micros::from_secs(seconds));
    let micros = started.elapsed().as_micros().max(1);
    outln!(
        "{members} idle members with invariant checks: {} simulated seconds per second ({} s in \
         {} ms, {} events)",
        u128::from(idle.simulated_time().0) / micros,
        idle.simulated_time().as_secs(),
        micros / 1_000,
        idle.event_count(),
    );
    match verdict {
        Ok(()) => ExitCode::SUCCESS,
        Err(violation) => {
            outln!("{violation}");
            ExitCode::FAILURE
        }
    }
}

fn range() -> ExitCode {
    const TIMES: u64 = 20_000;
    let ranges = RangeBench::new(100_000);
    let started = Instant::now();
    let pairs = ranges.run_ranges(TIMES, 100);
    let micros = started.elapsed().as_micros().max(1);
    outln!(
        "{TIMES} range reads from a store of 100000 keys returned {pairs} keys: {} ranges/s",
        u128::from(TIMES) * 1_000_000 / micros
    );
    ExitCode::SUCCESS
}
