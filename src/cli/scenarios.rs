//! `etcdscope raft-scenarios`: runs etcd-io/raft's test data against our Raft implementation.

use std::{
    fs,
    path::{Path, PathBuf},
    process::ExitCode,
};

use super::{
    exit_code, invalid_input,
    output::{self, outln},
    text,
};
use proof::harness::scenarios;

/// Run etcd-io/raft's test data against the simulator's Raft implementation
#[derive(clap::Args)]
#[command(after_help = "\
Examples:
  # Run the test data in a checkout of etcd-io/raft
  etcdscope raft-scenarios ../raft")]
pub(super) struct Args {
    /// Scenario files (`.txt`), or directories to search for them
    #[arg(value_name = "PATH", required = true)]
    paths: Vec<PathBuf>,
}

pub(super) fn run(args: &Args) -> ExitCode {
    let mut files = Vec::new();
    for path in &args.paths {
        collect(path, &mut files);
    }
    if files.is_empty() {
        return invalid_input("no scenario files (.txt) were found");
    }
    files.sort();
    let (mut passed, mut failed, mut facts) = (0, 0, 0);
    for file in &files {
        let text = match text::read_file(&file.to_string_lossy()) {
            Ok(text) => text,
            Err(error) => {
                output::error(format_args!("{}: {error:#}", file.display()));
                failed += 1;
                continue;
            }
        };
        let outcome = scenarios::play(&text);
        let (agreed, checked) = (outcome.agreed, outcome.checked);
        outln!("{agreed}/{checked} {}", file.display());
        for difference in &outcome.differences {
            outln!("  {difference}");
        }
        facts += agreed;
        if outcome.passed() {
            passed += 1;
        } else {
            failed += 1;
        }
    }
    outln!("{facts} assertions passed");
    outln!("{passed} passed, {failed} failed");
    exit_code(failed == 0)
}

fn collect(path: &Path, files: &mut Vec<PathBuf>) {
    if let Ok(entries) = fs::read_dir(path) {
        for entry in entries.flatten() {
            collect(&entry.path(), files);
        }
    } else if path.extension().is_some_and(|extension| extension == "txt") {
        files.push(path.to_owned());
    }
}
