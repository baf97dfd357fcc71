//! Conformance tests: runs test cases on the simulated cluster and compares the output, line by
//! line, with recordings of real etcd.
//!
//! A [`Case`] is parsed from its file, and a [`Runner`] runs its steps on a [`Player`]. The
//! comparison [`Rules`] mask values that depend on randomness or time, and
//! [`check`] reports where the two transcripts differ. This module must do no
//! file I/O: it takes and returns strings.

mod case;
mod case_run;
mod compare;
mod cut_links;
mod directive;
mod flags;
mod http;
mod links;
mod one_of;
mod player;
mod rules;
mod run;
mod shell_script;
pub mod transcript;
mod variables;

pub use case::{Action, Case, CaseError, CaseSetup, CaseStep, Parser, Stdin};
pub use case_run::CaseRun;
pub use compare::diff_transcripts;
pub use cut_links::{CutLinks, STALLED_MESSAGE_WAIT, START_WAIT_DURING_CUT};
pub use directive::{Directive, GRACEFUL_STOP_TIMEOUT, Keep, NodeAction};
pub use links::Links;
pub use player::{
    BACKGROUND_OUTPUT_WAIT, Line, Outcome, Output, Player, ROOT_USER_FLAG, STEP_TIMEOUT,
};
pub use rules::Rules;
pub use run::{Runner, StepOutcome};

use session::Session;
use transcript::Block;
use units::Release;

/// Runs a whole test case and returns its transcript, in which values that depend on randomness or
/// time are masked.
///
/// # Errors
/// Fails if a step cannot be run, or a background command was never ended.
pub fn play<P: Player>(case: &Case, player: P) -> Result<Vec<Block>, String> {
    let mut runner = Runner::new(player, &case.setup());
    let mut blocks = Vec::new();
    for step in &case.steps {
        let outcome = runner.step(step).map_err(|error| error.to_string())?;
        blocks.extend(outcome.map(|outcome| outcome.block));
    }
    runner.finish()?;
    Ok(blocks)
}

/// Parses and runs a case, and returns the resulting session.
///
/// # Errors
/// Fails if the case cannot be parsed or set up, or a step cannot be run.
pub fn run_case_to_session(case: &str) -> Result<Session, String> {
    let case = Case::parse(case).map_err(|error| error.to_string())?;
    let mut runner = Runner::new(CaseRun::new(&case.setup())?, &case.setup());
    for step in &case.steps {
        runner.step(step).map_err(|error| error.to_string())?;
    }
    Ok(runner.player().session().clone())
}

/// Parses and runs a case, and compares its transcript with the golden transcript.
///
/// # Errors
/// Returns a readable diff, or a message if either text is invalid or the case cannot be run.
pub fn check<P: Player>(
    case: &str,
    golden: &str,
    release: Release,
    player: impl FnOnce(&CaseSetup) -> Result<P, String>,
) -> Result<(), String> {
    let case = Case::parse(case).map_err(|error| error.to_string())?;
    let expected = transcript::parse(golden)?;
    let setup = CaseSetup {
        release,
        ..case.setup()
    };
    let actual = play(&case, player(&setup)?)?;
    diff_transcripts(&expected, &actual).map_or(Ok(()), Err)
}
