//! `etcdscope play`: replays a script with the invariant checkers enabled.

use std::process::ExitCode;

use super::{invalid_input, output::outln, text};
use proof::search;
use session::script::Playback;

/// Replay a script and check the invariants after every event
///
/// The exit code is 1 if an invariant is violated. Scripts saved from the web app are not supported
/// if their timeline has branches, or if a timestamp includes an event count (the `/3` in `+10/3`).
#[derive(clap::Args)]
#[command(after_help = "\
Examples:
  # Reproduce a violation that the fuzzer found
  etcdscope play tests/scripts/mutants/vote-is-durable.script")]
pub(super) struct Args {
    /// A script written by `fuzz` or saved from the app
    script: String,
}

pub(super) fn run(Args { script }: &Args) -> ExitCode {
    let play = |text: String| {
        if let Ok(playback) = Playback::new(&text) {
            text::warn_about_script(script, &playback);
        }
        search::play(&text).map_err(anyhow::Error::msg)
    };
    match text::read_script(script).and_then(play) {
        Ok(Ok(summary)) => {
            let (events, terms) = (summary.events, summary.terms);
            outln!("no violations: {events} events, {terms} terms with a leader");
            ExitCode::SUCCESS
        }
        Ok(Err(violation)) => {
            outln!("violation: {violation}");
            ExitCode::FAILURE
        }
        Err(error) => invalid_input(format_args!("{script}: {error:#}")),
    }
}
