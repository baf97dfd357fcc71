//! `etcdscope fuzz`: runs one random simulation per seed until an invariant is violated. With
//! `--mutants`, it does so once for each safety rule, with that rule disabled.

use std::{
    fs,
    panic::{AssertUnwindSafe, catch_unwind},
    path::PathBuf,
    process::ExitCode,
    time::Instant,
};

use anyhow::{Context as _, Result};
use clap::builder::{PossibleValuesParser, TypedValueParser};
use indicatif::ProgressBar;

use super::{
    args::members_parser,
    exit_code, failure,
    output::{self, outln},
};
use proof::search::{ActKind, Counterexample, Faults, Mutant, Options, Progress, Search};
use units::Micros;

/// Events between two updates of the progress bar.
const EVENTS: u64 = 100_000;

/// The default number of seeds for each disabled rule.
const MUTANT_SEEDS: u64 = 3_000;

/// Counterexamples to find for each disabled rule. The shortest one is kept.
const MUTANT_FINDS: u32 = 5;

const SECONDS_MAX: u64 = 86_400;

/// Search for invariant violations in simulations with random faults
///
/// Checks the invariants throughout a run. At the first violation, prints a minimized script
/// that reproduces it. To see which seed caused a panic, build with `--profile fuzz`.
#[derive(clap::Args)]
#[command(after_help = "\
Examples:
  # Run 100 simulations of five members with crashes and partitions
  etcdscope fuzz --seeds 100 --members 5 --faults kill,partition
  # Test the fuzzer: disable each safety rule in turn and expect a violation
  etcdscope fuzz --mutants")]
pub(super) struct Args {
    /// The number of simulations, one per seed. Required, except with `--mutants`, where the
    /// default is 3000 per rule
    #[arg(long, value_name = "N", required_unless_present = "mutants")]
    seeds: Option<u64>,
    /// The first seed
    #[arg(long, value_name = "SEED", default_value_t = 0)]
    first_seed: u64,
    /// The number of members, from 1 to 7. By default, it is chosen at random for each seed
    #[arg(long, value_name = "N", value_parser = members_parser())]
    members: Option<u32>,
    #[arg(long, value_name = "LIST", default_value = "all", value_parser = Faults::parse)]
    #[arg(help = faults_help())]
    faults: Faults,
    /// The maximum number of random actions in each simulation
    #[arg(long, value_name = "N")]
    steps: Option<usize>,
    /// How long to inject faults and send requests, in simulated seconds (at most 86400)
    #[arg(long, value_parser = clap::value_parser!(u64).range(..=SECONDS_MAX), value_name = "N", default_value_t = Options::default().chaos.as_secs())]
    seconds: u64,
    /// Disable one safety rule in the simulated etcd, to see which invariant is violated
    #[arg(long, value_name = "RULE", value_parser = rule_parser())]
    disable_rule: Option<&'static Mutant>,
    /// Disable each safety rule in turn, and check that the fuzzer finds a violation each time
    #[arg(long)]
    mutants: bool,
    /// Also save the minimized scripts in this directory
    #[arg(long, value_name = "DIR")]
    save_dir: Option<PathBuf>,
}

fn faults_help() -> String {
    let names: Vec<&str> = ActKind::FAULTS.iter().map(|kind| kind.name()).collect();
    format!(
        "The faults to inject: `all` (except `tear` and `wipe`, which destroy synced data), \
         `none`, or a comma-separated list from: {}",
        names.join(", ")
    )
}

fn rule_parser() -> impl TypedValueParser<Value = &'static Mutant> {
    PossibleValuesParser::new(Mutant::ALL.iter().map(|mutant| mutant.name))
        .try_map(|name| Mutant::find_by_name(&name))
}

impl Args {
    fn options(&self, mutant: Option<&'static Mutant>) -> Options {
        Options {
            first: self.first_seed,
            seeds: self.seeds.unwrap_or(MUTANT_SEEDS),
            nodes: self.members,
            faults: self.faults,
            chaos: Micros::from_secs(self.seconds),
            steps: self.steps,
            mutant,
            favours: mutant.map_or(&[], |mutant| mutant.favours),
        }
    }

    /// Saves a script if `--save-dir` was given.
    fn save(&self, name: &str, script: &str) -> Result<()> {
        let Some(directory) = &self.save_dir else {
            return Ok(());
        };
        let path = directory.join(format!("{name}.script"));
        let written = fs::create_dir_all(directory).and_then(|()| fs::write(&path, script));
        written.with_context(|| path.display().to_string())
    }
}

pub(super) fn run(args: &Args) -> ExitCode {
    let result = match args.mutants {
        true => fuzz_mutants(args),
        false => fuzz(args),
    };
    result.unwrap_or_else(failure)
}

/// Runs one search to its end. Reports and skips each seed that panics, and returns their number.
fn search(options: Options, bar: &ProgressBar) -> (Progress, u64) {
    let mut search = Search::new(options);
    let mut panics = 0;
    loop {
        // A failed assertion inside the cluster is a finding like any other. Catching it needs a
        // build that unwinds, such as `--profile fuzz`; the release profile aborts.
        match catch_unwind(AssertUnwindSafe(|| search.step(EVENTS))) {
            Ok(true) => return (search.progress().clone(), panics),
            Ok(false) => bar.set_position(search.progress().seeds),
            Err(_) => {
                outln!("# seed {} panicked", search.seed());
                panics += 1;
                search.skip_current_seed();
            }
        }
    }
}

fn fuzz(args: &Args) -> Result<ExitCode> {
    let started = Instant::now();
    let options = args.options(args.disable_rule);
    let bar = output::count_bar(options.seeds, "seeds");
    let (progress, panics) = search(options, &bar);
    drop(bar);
    if let Some(found) = &progress.found {
        let (seed, events) = (found.seed, found.events);
        outln!("# seed {seed} violated an invariant after {events} events. Minimized script:");
        output::stdout(&found.script);
        args.save(&format!("seed-{seed}"), &found.script)?;
    }
    let Progress {
        seeds,
        events,
        terms,
        writes,
        operations,
        linearizable,
        unknown,
        simulated,
        ..
    } = progress;
    outln!(
        "{seeds} seeds passed in {} ms: {events} events in {} simulated seconds, {terms} terms, \
         {writes} writes, {operations} operations, {linearizable} linearizable histories, \
         {unknown} undecided",
        started.elapsed().as_millis(),
        simulated.as_secs(),
    );
    Ok(exit_code(progress.found.is_none() && panics == 0))
}

/// Disables each rule in turn, and prints one line for each.
fn fuzz_mutants(args: &Args) -> Result<ExitCode> {
    let bar = output::count_bar(Mutant::ALL.len() as u64, "rules");
    let mut caught = 0;
    for mutant in bar.wrap_iter(Mutant::ALL.iter()) {
        let started = Instant::now();
        let name = mutant.name;
        let options = args.options(Some(mutant));
        let seeds = options.seeds;
        let (first, events, shortest) = find_counterexamples(options);
        let millis = started.elapsed().as_millis();
        let (Some(first), Some(shortest)) = (first, shortest) else {
            outln!("{name}: not caught in {seeds} seeds, {events} events ({millis} ms)");
            continue;
        };
        caught += 1;
        outln!(
            "{name}: caught by {} at seed {} after {events} events; the shortest of \
             {MUTANT_FINDS} counterexamples has {} lines ({millis} ms)",
            first.violation.property,
            first.seed,
            shortest.lines,
        );
        args.save(
            name,
            &format!("# without the rule {name}\n{}", shortest.script),
        )?;
    }
    outln!(
        "{caught} of {} disabled rules were caught",
        Mutant::ALL.len()
    );
    Ok(exit_code(caught == Mutant::ALL.len()))
}

/// Returns the first counterexample, the number of events that it took to find, and the shortest of
/// several counterexamples for the same invariant.
fn find_counterexamples(
    mut options: Options,
) -> (Option<Counterexample>, u64, Option<Counterexample>) {
    let mut events = 0;
    let (mut first, mut shortest): (Option<Counterexample>, Option<Counterexample>) = (None, None);
    for _ in 0..MUTANT_FINDS {
        let (progress, _) = search(options.clone(), &ProgressBar::hidden());
        if first.is_none() {
            events = progress.events + progress.found.as_ref().map_or(0, |found| found.events);
        }
        let Some(found) = progress.found else { break };
        let next = found.seed + 1;
        options.seeds = (options.first + options.seeds).saturating_sub(next);
        options.first = next;
        let property = first
            .get_or_insert_with(|| found.clone())
            .violation
            .property;
        let shorter = shortest
            .as_ref()
            .is_none_or(|shortest| found.lines < shortest.lines);
        if shorter && property == found.violation.property {
            shortest = Some(found);
        }
    }
    (first, events, shortest)
}
