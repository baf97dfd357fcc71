//! `etcdscope hash`: replays a script and prints the state hash, for comparison with the browser.

use std::process::ExitCode;

use anyhow::Result;

use super::{failure, output::outln, text};
use proof::harness::timed::{advance_in_one_step, parse, run_script};
use session::Session;

/// Each line of a timed script starts with this. So does a session script's playhead, but never first.
const TIMED_LINE: &str = "at ";

/// Replay a script and print the hash of the final state
///
/// The same script gives the same hash on every platform and in the browser.
#[derive(clap::Args)]
#[command(after_help = "\
Examples:
  # Print the hash of a timed script
  etcdscope hash tests/scripts/hash.txt")]
pub(super) struct Args {
    /// A session script saved from the app, or a file of `at MILLISECONDS COMMAND` lines
    script: String,
}

pub(super) fn run(Args { script }: &Args) -> ExitCode {
    match text::read_script(script).and_then(|text| replay(script, &text)) {
        Ok(session) => {
            outln!("{:016x}", session.hash());
            ExitCode::SUCCESS
        }
        Err(error) => failure(format_args!("{script}: {error:#}")),
    }
}

fn replay(path: &str, text: &str) -> Result<Session> {
    let first = text
        .lines()
        .map(str::trim)
        .find(|line| !line.is_empty() && !line.starts_with('#'));
    if first.is_some_and(|line| !line.starts_with(TIMED_LINE)) {
        return text::replay_script(path, text);
    }
    let lines = parse(text).map_err(anyhow::Error::msg)?;
    run_script(&lines, advance_in_one_step).map_err(anyhow::Error::msg)
}
