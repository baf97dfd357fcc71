//! `etcdscope replay`: runs conformance cases in the simulator and prints the differences from the
//! recorded output of real etcd.

use std::{
    fs,
    path::{Path, PathBuf},
    process::ExitCode,
};

use anyhow::{Context as _, Result};

use super::{
    args::release_parser,
    exit_code, goldens, invalid_input,
    output::{self, outln},
    text,
};
use proof::harness::recorded::{self, CaseRun};
use units::Release;

/// Compare the simulator with recordings of real etcd
///
/// Runs each conformance case (`NAME.case`) and compares its output with `NAME.golden`. The last
/// line is `N passed, M failed`.
#[derive(clap::Args)]
#[command(after_help = "\
Examples:
  # Run all cases against the recordings of etcd 3.7
  etcdscope replay --release 3.7 tests/conformance")]
pub(super) struct Args {
    /// Case files, or directories to search for them
    #[arg(value_name = "PATH", required = true)]
    paths: Vec<PathBuf>,
    /// The etcd release to simulate
    #[arg(long, default_value = Release::V3_5.name(), value_parser = release_parser())]
    release: Release,
}

/// Fails if a case fails, or if there are no cases.
pub(super) fn run(args: &Args) -> ExitCode {
    let cases = match find_cases(&args.paths, args.release) {
        Ok(cases) => cases,
        Err(error) => return invalid_input(error),
    };
    let bar = output::count_bar(cases.len() as u64, "cases");
    let mut failed = 0;
    for case in bar.wrap_iter(cases.iter()) {
        if let Err(difference) = replay(case, args.release) {
            failed += 1;
            let difference = format!("{difference:#}");
            outln!(
                "{} {}\n{}",
                output::red("FAILED"),
                case.display(),
                difference.trim_end()
            );
        }
    }
    outln!("{} passed, {failed} failed", cases.len() - failed);
    exit_code(failed == 0 && !cases.is_empty())
}

/// Returns the cases under `paths` that apply to the release.
pub(super) fn find_cases(paths: &[PathBuf], release: Release) -> Result<Vec<PathBuf>> {
    let mut cases = Vec::new();
    for path in paths {
        find(path, &mut cases).with_context(|| path.display().to_string())?;
    }
    cases.retain(|case| goldens::applies_to(case, release));
    Ok(cases)
}

/// A file that is named directly is a case, whatever its extension. In a directory, only
/// `NAME.case` is.
fn find(path: &Path, cases: &mut Vec<PathBuf>) -> std::io::Result<()> {
    if !path.is_dir() {
        fs::metadata(path)?;
        cases.push(path.to_owned());
        return Ok(());
    }
    let entries: Result<Vec<_>, _> = fs::read_dir(path)?.map(|e| e.map(|e| e.path())).collect();
    let mut entries = entries?;
    entries.sort();
    for entry in entries {
        if entry.is_dir()
            || entry
                .extension()
                .is_some_and(|extension| extension == "case")
        {
            find(&entry, cases)?;
        }
    }
    Ok(())
}

fn replay(case: &Path, release: Release) -> Result<()> {
    let read = |path: &Path| {
        text::read_file(&path.to_string_lossy()).with_context(|| path.display().to_string())
    };
    let golden = read(&goldens::golden(case, release))?;
    recorded::check(&read(case)?, &golden, release, CaseRun::new).map_err(anyhow::Error::msg)
}
