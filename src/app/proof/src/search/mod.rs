//! The fuzzer. It runs one random simulation per seed and checks the invariants after every event.
//! When one is violated, it shrinks the run to a minimal counterexample, written as commands that a
//! user can type.
//!
//! A [`Search`] runs incrementally, so the web app can interleave it with rendering while the CLI
//! runs it to completion. It must not depend on the wall clock or on how results are displayed.
//!
//! ```
//! use proof::search::{Options, Search};
//!
//! let mut search = Search::new(Options { seeds: 2, ..Options::default() });
//! while !search.step(10_000) {}
//! assert!(search.progress().found.is_none());
//! ```

mod action;
mod clients;
mod faults;
mod history;
mod kind;
mod message_faults;
mod mutants;
mod plan;
mod recovery;
mod requests;
mod run;
pub mod script;
mod shrink;
mod simplify;

pub use action::{ClientRequest, FuzzAction, PerformedAction, TxnCondition};
pub use kind::{ActKind, Faults, Favour};
pub use mutants::Mutant;
pub use plan::{Plan, plan};
pub use run::{Ending, Run, WorldSummary};
pub use shrink::Shrink;

use crate::checkers::Violation;
use units::Micros;

/// The options for a fuzzing run.
#[derive(Clone, Debug)]
pub struct Options {
    /// The first seed to try.
    pub first: u64,
    /// The number of consecutive seeds to try.
    pub seeds: u64,
    /// The number of members, from 1 to 7. With `None`, the seed decides, and usually picks three.
    pub nodes: Option<u32>,
    /// The kinds of faults that may be injected.
    pub faults: Faults,
    /// The virtual time for which faults and client requests are generated in each simulation.
    pub chaos: Micros,
    /// The maximum number of random actions in each simulation, or `None` for no limit.
    pub steps: Option<usize>,
    /// The deliberate bug to enable, if any. It disables one correctness rule.
    pub mutant: Option<&'static Mutant>,
    /// The kinds of actions to generate more often than usual.
    pub favours: &'static [Favour],
}

impl Default for Options {
    fn default() -> Self {
        Self {
            first: 0,
            seeds: 1,
            nodes: None,
            faults: Faults::ALL,
            chaos: Micros::from_secs(30),
            steps: None,
            mutant: None,
            favours: &[],
        }
    }
}

/// A simulation that violated an invariant, shrunk to a minimal script.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Counterexample {
    /// The seed of the failing simulation.
    pub seed: u64,
    /// The invariant violation.
    pub violation: Violation,
    /// The number of events until the violation in the original run, before shrinking.
    pub events: u64,
    /// The counterexample as a script that the web app can open. None of its actions can be
    /// removed.
    pub script: String,
    /// The number of actions in the script.
    pub lines: usize,
}

/// The statistics and result of a fuzzing run so far.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// The number of simulations that finished without a violation.
    pub seeds: u64,
    /// The number of events processed in the finished simulations.
    pub events: u64,
    /// The number of terms that had a leader.
    pub terms: u64,
    /// The number of acknowledged writes.
    pub writes: u64,
    /// The number of operations in client histories.
    pub operations: u64,
    /// The number of histories shown to be linearizable.
    pub linearizable: u64,
    /// The number of histories for which the linearizability check ran out of steps.
    pub unknown: u64,
    /// The total virtual time of the finished simulations.
    pub simulated: Micros,
    /// Once shrinking has started, the number of trials so far and the number of actions that
    /// remain.
    pub shrinking: Option<(u64, usize)>,
    /// The counterexample, if one was found. The search is then over.
    pub found: Option<Counterexample>,
}

/// The current phase of a fuzzing run.
#[derive(Debug)]
enum SearchStage {
    Running(Box<Run>),
    Shrinking(Box<Shrink>, u64),
    Finished,
}

/// A fuzzing run in progress.
#[derive(Debug)]
pub struct Search {
    options: Options,
    seed: u64,
    stage: SearchStage,
    progress: Progress,
}

impl Search {
    /// Creates a search that starts at the first seed. No event is processed yet.
    #[must_use]
    pub fn new(options: Options) -> Self {
        let mut search = Self {
            seed: options.first,
            options,
            stage: SearchStage::Finished,
            progress: Progress::default(),
        };
        search.start_current_seed();
        search
    }

    /// Starts the simulation for the current seed, or ends the search if no seeds are left.
    fn start_current_seed(&mut self) {
        let has_seeds_left = self.seed.wrapping_sub(self.options.first) < self.options.seeds;
        self.stage = if has_seeds_left {
            // The counterexample of a deliberate bug is for teaching, so it leaves out other features.
            let mut plan = plan(self.seed, &self.options);
            match self.options.mutant {
                None => plan.config = crate::config_for_seed(plan.config, self.seed),
                Some(_) => plan.config.cuts_stall = false,
            }
            SearchStage::Running(Box::new(Run::new(plan)))
        } else {
            SearchStage::Finished
        };
    }

    /// Runs the search for about `events` events. Returns whether the search is over.
    pub fn step(&mut self, mut events: u64) -> bool {
        while events > 0 {
            match &mut self.stage {
                SearchStage::Finished => return true,
                SearchStage::Running(run) => match run.advance(&mut events) {
                    None => return false,
                    Some(Ok(summary)) => {
                        let simulated = run.world().now();
                        self.progress.add_finished_run(&summary, simulated);
                        self.seed = self.seed.wrapping_add(1);
                        self.start_current_seed();
                    }
                    Some(Err(violation)) => {
                        let plan = plan(self.seed, &self.options);
                        let events_to_violation = run.world().event_count();
                        let shrink = Shrink::new(plan, run, violation);
                        self.stage = SearchStage::Shrinking(Box::new(shrink), events_to_violation);
                    }
                },
                SearchStage::Shrinking(shrink, events_to_violation) => {
                    let finished = shrink.advance(&mut events);
                    self.progress.shrinking = Some(shrink.progress());
                    if finished {
                        self.progress.found = Some(build_counterexample(
                            self.seed,
                            shrink,
                            *events_to_violation,
                        ));
                        self.stage = SearchStage::Finished;
                    }
                }
            }
        }
        matches!(self.stage, SearchStage::Finished)
    }

    /// Abandons the current simulation and continues with the next seed.
    pub fn skip_current_seed(&mut self) {
        self.seed = self.seed.wrapping_add(1);
        self.start_current_seed();
    }

    pub const fn seed(&self) -> u64 {
        self.seed
    }

    /// Returns the statistics and result so far.
    pub const fn progress(&self) -> &Progress {
        &self.progress
    }
}

impl Progress {
    fn add_finished_run(&mut self, summary: &WorldSummary, simulated: Micros) {
        self.seeds += 1;
        self.events += summary.events;
        self.terms += summary.terms as u64;
        self.writes += summary.writes as u64;
        self.operations += summary.operations as u64;
        self.linearizable += u64::from(summary.linearizable);
        self.unknown += u64::from(!summary.linearizable);
        self.simulated = self.simulated + simulated;
    }
}

fn build_counterexample(seed: u64, shrink: &Shrink, events: u64) -> Counterexample {
    let (plan, violation, _) = shrink.best();
    let mut run = Run::new(plan.clone());
    // The result is already known. This run only collects the actions performed.
    let _ending = run.run_to_end();
    let invariant = violation.property;
    let notes = [
        format!("breaks {invariant}: {}", invariant.statement()),
        violation.says.to_string(),
    ];
    Counterexample {
        seed,
        violation: violation.clone(),
        events,
        script: script::write(
            run.world().config(),
            run.performed_actions(),
            plan.end,
            &notes,
        ),
        lines: run.performed_actions().len(),
    }
}

/// Runs a script under the invariant checker. Returns the violation, or a summary of the run if
/// there is none.
///
/// # Errors
/// Fails if the script cannot be parsed or uses something that the checker does not support.
pub fn play(text: &str) -> Result<Ending, String> {
    Ok(Run::new(script::parse(text)?).run_to_end())
}
