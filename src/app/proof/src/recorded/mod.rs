//! Recorded cases: what real etcd printed, replayed on our cluster and compared line by line.
//!
//! A [`Case`] is read from its file, a [`Runner`] runs its steps on a [`Player`], the comparison
//! [`Rules`] replace what chance and clock decide, and [`check`] says where the two transcripts
//! differ. It must not know files: texts come in, texts go out.

mod case;
mod compare;
mod directive;
mod flags;
mod http;
mod player;
mod rules;
mod run;
mod stage;
pub mod transcript;
mod typed;
mod words;

pub use case::{Action, Case, CaseStep, Parser, Problem, Shape, Stdin};
pub use compare::difference;
pub use directive::{Directive, Keep, NodeAction, STOPPING};
pub use player::{Line, Outcome, Output, PATIENCE, Player, ROOT, SETTLING};
pub use rules::Rules;
pub use run::{Runner, StepOutcome};
pub use stage::CaseRun;

use session::Session;
use transcript::Block;
use units::Release;

/// Runs a whole case; gives its blocks after the comparison rules.
///
/// # Errors
/// The case cannot be run as it is written.
pub fn play<P: Player>(case: &Case, player: P) -> Result<Vec<Block>, String> {
    let mut runner = Runner::new(player, &case.shape());
    let mut blocks = Vec::new();
    for step in &case.steps {
        let done = runner.step(step).map_err(|problem| problem.to_string())?;
        blocks.extend(done.map(|done| done.block));
    }
    runner.finish()?;
    Ok(blocks)
}

/// Plays the text of a case; gives the visit that it was here.
///
/// # Errors
/// What is wrong with the text, or the step that cannot be done.
pub fn visit(case: &str) -> Result<Session, String> {
    let case = Case::parse(case).map_err(|problem| problem.to_string())?;
    let mut runner = Runner::new(CaseRun::new(&case.shape())?, &case.shape());
    for step in &case.steps {
        runner.step(step).map_err(|problem| problem.to_string())?;
    }
    Ok(runner.player().session().clone())
}

/// Plays the text of a case and compares with the text of its golden.
///
/// # Errors
/// The difference, readably, or what is wrong with either text.
pub fn check<P: Player>(
    case: &str,
    golden: &str,
    release: Release,
    player: impl FnOnce(&Shape) -> Result<P, String>,
) -> Result<(), String> {
    let case = Case::parse(case).map_err(|problem| problem.to_string())?;
    let want = transcript::parse(golden)?;
    let shape = Shape {
        release,
        ..case.shape()
    };
    let got = play(&case, player(&shape)?)?;
    difference(&want, &got).map_or(Ok(()), Err)
}
