//! `etcdscope record`: runs conformance cases against real etcd and saves the output.

mod bash_player;
mod firewall;
mod http;
mod members;
mod pool;
mod process;
mod real_cluster;
mod sandbox;

pub(super) use pool::{Jobs, Worker, WorkerPool};
pub(super) use sandbox::{SANDBOX_SUBCOMMAND, run_inside_sandbox};

use std::{
    fs,
    path::{Path, PathBuf},
    process::{Command, ExitCode},
};

use anyhow::{Context as _, Result, bail};

use super::{
    exit_code, goldens, invalid_input,
    output::{self, outln},
    replay::find_cases,
    text,
};
use proof::harness::recorded::{diff_transcripts, transcript};
use units::Release;

/// Record real etcd's output for conformance cases
///
/// Runs each case against real etcd and writes `NAME.golden`. This needs Linux and root, because
/// parallel cases run in separate network namespaces to avoid port conflicts. A case that cuts
/// links also needs nftables.
#[derive(clap::Args)]
#[command(after_help = "\
Examples:
  # Record one case
  etcdscope record --bin etcd-v3.7.4 tests/conformance/alarm-disarm.case")]
pub(super) struct Args {
    /// Case files, or directories to search for them
    #[arg(value_name = "PATH", required = true)]
    paths: Vec<PathBuf>,
    /// The directory with the etcd, etcdctl and etcdutl binaries (version 3.5.1 or 3.7.4)
    #[arg(long, value_name = "DIR")]
    bin: String,
    /// Write the golden files to this directory instead of next to their cases
    #[arg(long, value_name = "DIR", group = "destination")]
    out: Option<PathBuf>,
    /// Compare with the existing golden files instead of writing them
    #[arg(long, group = "destination")]
    check: bool,
    /// Print the recordings instead of writing them
    #[arg(long, group = "destination")]
    print: bool,
    #[command(flatten)]
    jobs: Jobs,
}

/// Fails if a case cannot be recorded or, with `--check`, differs from its golden file.
pub(super) fn run(args: &Args) -> ExitCode {
    let found = detect_release(&args.bin)
        .and_then(|release| Ok((release, find_cases(&args.paths, release)?)));
    let (release, cases) = match found {
        Ok((_, cases)) if cases.is_empty() => {
            return invalid_input("no cases for this release of etcd were found");
        }
        Ok(found) => found,
        Err(error) => return invalid_input(error),
    };
    let mut failed = 0;
    let work = |worker: &mut Worker<'_>, case: &PathBuf| record(worker, case, args, release);
    let pool = WorkerPool::new(Some(args.bin.clone()), &args.jobs);
    pool.each(&cases, work, |case, result| match result {
        Ok(text) => output::stdout(text),
        Err(error) => {
            failed += 1;
            let error = format!("{error:#}");
            outln!(
                "{} {}\n{}",
                output::red("FAILED"),
                case.display(),
                error.trim_end()
            );
        }
    });
    outln!("{} recorded, {failed} failed", cases.len() - failed);
    exit_code(failed == 0)
}

/// Runs `etcd --version` from the directory, and returns the release.
pub(super) fn detect_release(directory: &str) -> Result<Release> {
    let server = Path::new(directory).join("etcd");
    let output = Command::new(&server).arg("--version").output();
    let output = output.with_context(|| server.display().to_string())?;
    let output = String::from_utf8_lossy(&output.stdout).into_owned();
    let version = output
        .lines()
        .next()
        .and_then(|line| line.rsplit(' ').next());
    let version = version.unwrap_or_default();
    let known = Release::ALL
        .into_iter()
        .find(|release| release.version() == version);
    let all = Release::ALL.map(Release::version).join(" or ");
    known.with_context(|| {
        format!(
            "{} is version {version}, but {all} is required",
            server.display()
        )
    })
}

/// Records one case, and returns the text to print.
fn record(worker: &mut Worker<'_>, case: &Path, args: &Args, release: Release) -> Result<String> {
    let text = text::read_file(&case.to_string_lossy());
    let text = text.with_context(|| case.display().to_string())?;
    let recorded = worker.record(&text)?;
    if args.print {
        return Ok(recorded);
    }
    let differs = |golden: &Path| {
        let want = fs::read_to_string(golden).with_context(|| golden.display().to_string())?;
        let want = transcript::parse(&want).map_err(anyhow::Error::msg)?;
        let got = transcript::parse(&recorded).map_err(anyhow::Error::msg)?;
        anyhow::Ok(diff_transcripts(&want, &got))
    };
    if args.check {
        let golden = goldens::golden(case, release);
        if let Some(difference) = differs(&golden)? {
            bail!(difference);
        }
        return Ok(String::new());
    }
    let golden = match (&args.out, case.with_extension("golden").file_name()) {
        (Some(folder), Some(name)) => folder.join(name),
        _ => goldens::own(case, release),
    };
    let beside = case.with_extension("golden");
    if beside == case {
        bail!("a case must not be named *.golden, because its recording would overwrite it");
    }
    if golden != beside && args.out.is_none() && differs(&beside).is_ok_and(|text| text.is_none()) {
        // The output now matches 3.5's, so the release's own file is obsolete.
        drop(fs::remove_file(&golden));
        return Ok(String::new());
    }
    if let Some(folder) = golden.parent() {
        fs::create_dir_all(folder).with_context(|| folder.display().to_string())?;
    }
    fs::write(&golden, recorded).with_context(|| golden.display().to_string())?;
    Ok(String::new())
}
