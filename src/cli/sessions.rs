//! `etcdscope sessions`: differential testing. It runs one random command sequence per seed
//! against both real etcd and the simulator, and compares the output.

use std::{
    fs, io,
    ops::Range,
    panic::{AssertUnwindSafe, catch_unwind},
    path::{Path, PathBuf},
    process::ExitCode,
};

use anyhow::{Context as _, Result, anyhow, bail};

use super::{
    exit_code, failure, invalid_input,
    output::{self, outln},
    record::{Jobs, Worker, WorkerPool, detect_release},
};
use proof::harness::{
    recorded::{self, CaseRun},
    sessions::session,
};
use units::Release;

/// Compare the simulator with real etcd on random command sequences
///
/// Running real etcd requires Linux and root privileges, and `--faults` also requires nftables.
#[derive(clap::Args)]
#[command(args_conflicts_with_subcommands = true, subcommand_negates_reqs = true)]
#[command(after_help = "\
Examples:
  # Compare 100 sequences, and cache real etcd's output for the next run
  etcdscope sessions --seeds 0..100 --bin etcd-v3.7.4 --cache-dir target/sessions
  # Save the sequences as test cases without running them
  etcdscope sessions write --seeds 0..10 cases")]
pub(super) struct Args {
    /// Generate one random command sequence per seed, from A to B (exclusive)
    #[arg(long, value_name = "A..B", value_parser = range, required = true)]
    seeds: Option<Range<u64>>,
    /// Also kill and freeze members, and cut the links between them
    #[arg(long)]
    faults: bool,
    /// The directory with real etcd's binaries. It is needed for sequences that are not cached
    #[arg(long, value_name = "DIR")]
    bin: Option<String>,
    /// Cache real etcd's output in this directory
    #[arg(long, value_name = "DIR")]
    cache_dir: Option<PathBuf>,
    #[command(flatten)]
    jobs: Jobs,
    #[command(subcommand)]
    command: Option<Command>,
}

#[derive(clap::Subcommand)]
enum Command {
    /// Write the sequences as conformance cases, without running them
    Write {
        /// Generate one random command sequence per seed, from A to B (exclusive)
        #[arg(long, value_name = "A..B", value_parser = range)]
        seeds: Range<u64>,
        /// Also kill and freeze members, and cut the links between them
        #[arg(long)]
        faults: bool,
        /// The directory to write the case files to
        dir: PathBuf,
    },
}

pub(super) fn run(args: Args) -> ExitCode {
    if let Some(Command::Write { seeds, faults, dir }) = args.command {
        return match write(&dir, seeds, faults) {
            Ok(()) => ExitCode::SUCCESS,
            Err(error) => failure(format_args!("{}: {error}", dir.display())),
        };
    }
    match args.bin.as_deref().map(detect_release).transpose() {
        Ok(release) => compare(&args, release.unwrap_or_default()),
        Err(error) => invalid_input(error),
    }
}

/// Parses `A..B`.
fn range(text: &str) -> Result<Range<u64>, &'static str> {
    let ends = text.split_once("..");
    let range = ends.and_then(|(first, end)| Some(first.parse().ok()?..end.parse().ok()?));
    let range = range.filter(|range: &Range<u64>| !range.is_empty());
    range.ok_or("expected a nonempty range such as 0..100")
}

fn write(directory: &Path, seeds: Range<u64>, faults: bool) -> io::Result<()> {
    fs::create_dir_all(directory)?;
    for seed in seeds {
        fs::write(case_path(directory, seed, faults), session(seed, faults))?;
    }
    Ok(())
}

fn compare(args: &Args, release: Release) -> ExitCode {
    let seeds: Vec<u64> = args.seeds.clone().unwrap_or_default().collect();
    let mut failed = 0;
    let work = |worker: &mut Worker<'_>, seed: &u64| compare_seed(worker, *seed, args, release);
    WorkerPool::new(args.bin.clone(), &args.jobs).each(&seeds, work, |seed, result| {
        if let Err(difference) = result {
            failed += 1;
            let difference = format!("{difference:#}");
            outln!(
                "{} seed {seed}\n{}\n",
                output::red("FAILED"),
                difference.trim_end()
            );
        }
    });
    outln!("{} passed, {failed} failed", seeds.len() - failed);
    exit_code(failed == 0)
}

/// After a mismatch, real etcd is recorded a second time, because its output can vary on a slow
/// machine. The seed fails only if the simulator differs from both recordings.
fn compare_seed(worker: &mut Worker<'_>, seed: u64, args: &Args, release: Release) -> Result<()> {
    let case = session(seed, args.faults);
    let cached_case = args.cache_dir.as_deref();
    let cached_case = cached_case
        .map(|cached_case| case_path(&cached_case.join(release.name()), seed, args.faults));
    let check = |golden: &str| check(&case, golden, release);
    let first = golden(worker, &case, cached_case.as_deref(), "golden")?;
    let Err(difference) = check(&first) else {
        return Ok(());
    };
    let again = golden(worker, &case, cached_case.as_deref(), "again")?;
    if first != again && check(&again).is_ok() {
        return Ok(());
    }
    let warning = if first == again {
        ""
    } else {
        "# the two recordings of real etcd also differ from each other\n"
    };
    bail!("{warning}{difference:#}")
}

/// Reports a panic as a difference, so that its seed is printed.
fn check(case: &str, golden: &str, release: Release) -> Result<()> {
    let check = AssertUnwindSafe(|| recorded::check(case, golden, release, CaseRun::new));
    let outcome = catch_unwind(check).map_err(|_| anyhow!("the simulator panicked"))?;
    outcome.map_err(anyhow::Error::msg)
}

/// Returns the path of a seed's case file. Its golden files are stored next to it.
fn case_path(directory: &Path, seed: u64, faults: bool) -> PathBuf {
    let kind = if faults { "faults" } else { "session" };
    directory.join(format!("{kind}-{seed}.case"))
}

/// Returns the cached recording if the seed still generates the same case. Otherwise, records the
/// case and caches the result.
fn golden(
    worker: &mut Worker<'_>,
    case: &str,
    cached_case: Option<&Path>,
    extension: &str,
) -> Result<String> {
    let Some(cached_case) = cached_case else {
        return worker.record(case);
    };
    let path = cached_case.with_extension(extension);
    if fs::read_to_string(cached_case).is_ok_and(|text| text == case)
        && let Ok(golden) = fs::read_to_string(&path)
    {
        return Ok(golden);
    }
    let golden = worker.record(case)?;
    cache(cached_case, case, &path, &golden).with_context(|| cached_case.display().to_string())?;
    Ok(golden)
}

/// Writes the case last, so that an interrupted run never leaves a case with a missing or outdated
/// golden file.
fn cache(cached_case: &Path, case: &str, path: &Path, golden: &str) -> io::Result<()> {
    if let Some(directory) = cached_case.parent() {
        fs::create_dir_all(directory)?;
    }
    if !fs::read_to_string(cached_case).is_ok_and(|text| text == case) {
        // The files may not exist yet.
        drop(fs::remove_file(cached_case));
        drop(fs::remove_file(cached_case.with_extension("again")));
    }
    fs::write(path, golden)?;
    fs::write(cached_case, case)
}

#[cfg(test)]
mod tests {
    use super::range;

    #[test]
    fn seeds_are_a_range_without_its_end() {
        assert_eq!(range("3..5"), Ok(3..5));
        for wrong in ["", "3", "..", "3..x", "3...5", "-1..2", "5..5"] {
            assert!(range(wrong).is_err(), "{wrong}");
        }
    }
}
