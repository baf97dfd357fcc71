//! `etcdscope fuzz`: random worlds, one per seed, until one breaks a property; `--mutants` does the
//! same to every rule that can be forgotten.

use std::{
    panic::{AssertUnwindSafe, catch_unwind},
    process::ExitCode,
    time::Instant,
};

use super::exit;
use crate::{
    proof::search::{self, Faults, Found, Mutant, Options, Progress, Search},
    sim::MEMBERS_MAX,
    units::Micros,
};

const USAGE: &str = "\
usage: etcdscope fuzz --seeds N [--first SEED] [--nodes 1|3|5|7] [--faults all|none|NAME,NAME…]
                      [--steps N] [--seconds S] [--forget RULE] [--keep FOLDER]
       etcdscope fuzz --mutants [--seeds N] [--first SEED] [--keep FOLDER]
";

/// Events between two looks at how far a search is.
const EVENTS: u64 = 100_000;

/// Seeds that a mutant is hunted with unless told otherwise.
const MUTANT_SEEDS: u64 = 3_000;

/// Counterexamples of a mutant of which the shortest is kept.
const MUTANT_FINDS: u32 = 5;

/// Runs what is asked for.
pub(super) fn main(words: &[&str]) -> ExitCode {
    match read(words) {
        Ok(asked) if asked.mutants => mutants(&asked),
        Ok(asked) => one(&asked),
        Err(mistake) => {
            eprintln!("etcdscope: {mistake}");
            eprint!("{USAGE}");
            ExitCode::from(2)
        }
    }
}

/// What was asked for.
struct FuzzOptions {
    options: Options,
    mutants: bool,
    /// Where the shortest counterexamples are put.
    keep: Option<String>,
}

fn read(words: &[&str]) -> Result<FuzzOptions, String> {
    let mut options = Options::default();
    let (mut seeds, mut mutants, mut keep) = (None, false, None);
    let mut words = words.iter();
    while let Some(word) = words.next() {
        if *word == "--mutants" {
            mutants = true;
            continue;
        }
        let value = *words.next().ok_or(format!("{word} needs a value"))?;
        let number = || {
            let number = value.parse::<u64>();
            number.map_err(|_| format!("{word} needs a number"))
        };
        match *word {
            "--seeds" => seeds = Some(number()?),
            "--first" | "--from" => options.first = number()?,
            "--nodes" => options.nodes = Some(nodes(value)?),
            "--faults" => options.faults = Faults::read(value)?,
            "--steps" => options.steps = usize::try_from(number()?).ok(),
            "--seconds" => options.chaos = Micros::from_secs(number()?.min(86_400)),
            "--forget" => options.mutant = Some(Mutant::named(value)?),
            "--keep" => keep = Some(value.to_owned()),
            _ => return Err(format!("{word} is not known")),
        }
    }
    options.favours = options.mutant.map_or(&[], |mutant| mutant.favours);
    let wanted = mutants.then_some(MUTANT_SEEDS);
    options.seeds = seeds.or(wanted).ok_or("--seeds is missing")?;
    Ok(FuzzOptions {
        options,
        mutants,
        keep,
    })
}

fn nodes(value: &str) -> Result<u32, String> {
    let count = value.parse().ok();
    let count = count.filter(|count| (1..=MEMBERS_MAX).contains(count));
    count.ok_or_else(|| format!("--nodes needs a number from 1 to {MEMBERS_MAX}"))
}

/// Runs one search to its end. Reports and skips each seed that panics, and returns their number.
fn run(options: Options) -> (Progress, u64) {
    let mut search = Search::new(options);
    let mut panics = 0;
    loop {
        // A failed assertion inside the cluster is a finding like any other. Catching it needs a
        // build that unwinds, such as `--profile fuzz`; the release profile aborts.
        match catch_unwind(AssertUnwindSafe(|| search.step(EVENTS))) {
            Ok(true) => return (search.progress().clone(), panics),
            Ok(false) => {}
            Err(_) => {
                println!("# seed {} panics", search.seed());
                panics += 1;
                search.skip();
            }
        }
    }
}

fn one(asked: &FuzzOptions) -> ExitCode {
    let started = Instant::now();
    let (progress, panics) = run(asked.options.clone());
    if let Some(Found {
        seed,
        events,
        script,
        ..
    }) = &progress.found
    {
        println!(
            "# seed {seed} breaks after {events} events; the shortest counterexample that does:"
        );
        print!("{script}");
        keep(asked, &format!("seed-{seed}"), script);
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
    println!(
        "{seeds} seeds kept all: {events} events in {} s simulated, {terms} terms, {writes} \
         writes, {operations} operations, {linearizable} histories linearizable, {unknown} \
         unknown; {} ms",
        simulated.as_secs(),
        started.elapsed().as_millis()
    );
    exit(progress.found.is_none() && panics == 0)
}

/// Judges the script in a file.
pub(super) fn play(path: &str) -> ExitCode {
    match super::text::file(path).and_then(|text| search::play(&text)) {
        Ok(Ok(summary)) => {
            println!(
                "keeps all: {} events, {} terms led",
                summary.events, summary.terms
            );
            ExitCode::SUCCESS
        }
        Ok(Err(violation)) => {
            println!("breaks {violation}");
            ExitCode::FAILURE
        }
        Err(error) => {
            eprintln!("etcdscope: {path}: {error}");
            ExitCode::from(2)
        }
    }
}

/// Hunts every mutant; one line each.
fn mutants(asked: &FuzzOptions) -> ExitCode {
    let mut caught = 0;
    for mutant in Mutant::ALL {
        let started = Instant::now();
        let name = mutant.name;
        let (first, events, shortest) = hunt(asked, mutant);
        match (first, shortest) {
            (Some(first), Some(shortest)) => {
                caught += 1;
                println!(
                    "{name}: caught by {} at seed {} after {events} events; shortest of \
                     {MUTANT_FINDS} counterexamples: {} lines ({} ms)",
                    first.violation.property,
                    first.seed,
                    shortest.lines,
                    started.elapsed().as_millis()
                );
                let text = format!("# without the rule {name}\n{}", shortest.script);
                keep(asked, name, &text);
            }
            _ => println!(
                "{name}: not caught in {} seeds, {events} events ({} ms)",
                asked.options.seeds,
                started.elapsed().as_millis()
            ),
        }
    }
    println!("{caught} of {} caught", Mutant::ALL.len());
    exit(caught == Mutant::ALL.len())
}

/// The first counterexample that shows that a rule is missing, the events until then, and the
/// shortest of several that break the same property.
fn hunt(asked: &FuzzOptions, mutant: &'static Mutant) -> (Option<Found>, u64, Option<Found>) {
    let mut options = Options {
        mutant: Some(mutant),
        favours: mutant.favours,
        ..asked.options.clone()
    };
    let mut events = 0;
    let (mut first, mut shortest): (Option<Found>, Option<Found>) = (None, None);
    for _ in 0..MUTANT_FINDS {
        let (progress, _) = run(options.clone());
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

fn keep(asked: &FuzzOptions, name: &str, text: &str) {
    let Some(folder) = &asked.keep else { return };
    let path = format!("{folder}/{name}.script");
    let written = std::fs::create_dir_all(folder).and_then(|()| std::fs::write(&path, text));
    if let Err(error) = written {
        eprintln!("etcdscope: {path}: {error}");
    }
}
