//! `etcdscope time-travel`: checks on random sessions that rewinding, branching and replaying all
//! reach the same states.

use std::{panic::catch_unwind, process::ExitCode, time::Instant};

use super::{
    args::members_parser,
    exit_code,
    output::{self, errln, outln},
};
use proof::harness::visits::{CheckedSession, check};

/// Check that rewinding or replaying a random session reproduces its original state
#[derive(clap::Args)]
#[command(after_help = "\
Examples:
  # Check 20 sessions
  etcdscope time-travel --seeds 20")]
pub(super) struct Args {
    /// The number of sessions, one per seed
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..))]
    seeds: u64,
    /// The first seed
    #[arg(long, value_name = "SEED", default_value_t = 0)]
    first_seed: u64,
    /// The number of members, from 1 to 7. By default, it is chosen at random for each seed
    #[arg(long, value_name = "N", value_parser = members_parser())]
    members: Option<u32>,
    /// Print each session and its state hashes as a line of JSON, for the browser tests
    #[arg(long)]
    json: bool,
}

pub(super) fn run(args: &Args) -> ExitCode {
    let (from, seeds, members) = (args.first_seed, args.seeds, args.members);
    let bar = output::count_bar(seeds, "sessions");
    let started = Instant::now();
    let (mut moments, mut branches, mut failed) = (0, 0, 0_u64);
    for seed in bar.wrap_iter(from..from.saturating_add(seeds)) {
        let outcome = catch_unwind(|| check(seed, members));
        match outcome.unwrap_or_else(|_| Err("panicked".to_owned())) {
            Ok(session) => {
                moments += session.moments.len();
                branches += session.branches;
                if args.json {
                    outln!("{}", json_line(seed, &session));
                }
            }
            Err(error) => {
                failed += 1;
                errln!("seed {seed}: {error}");
            }
        }
    }
    errln!(
        "{seeds} sessions checked in {} ms, {failed} failed: {branches} branches, {moments} states \
         compared",
        started.elapsed().as_millis()
    );
    exit_code(failed == 0)
}

fn json_line(seed: u64, session: &CheckedSession) -> String {
    let moment = |moment: &proof::harness::visits::Moment| {
        serde_json::json!({
            "branch": moment.branch,
            "time": moment.at.stamp.time.0,
            "events": moment.at.stamp.events,
            "inputs": moment.at.inputs,
            "hash": format!("{:016x}", moment.hash),
        })
    };
    let line = serde_json::json!({
        "seed": seed,
        "script": session.text,
        "hash": format!("{:016x}", session.hash),
        "moments": session.moments.iter().map(moment).collect::<Vec<_>>(),
    });
    line.to_string()
}
