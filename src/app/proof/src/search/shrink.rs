//! Shrinks a counterexample to a shorter one that violates the same invariant.
//!
//! Actions (faults and requests) are removed in smaller and smaller chunks, down to single actions.
//! Then the configuration, the actions and their times are simplified. In the result, no single
//! action can be removed (delta debugging; Zeller and Hildebrandt, 2002).

use super::{
    plan::Plan,
    run::Run,
    simplify::{self, CONFIG_SIMPLIFICATIONS},
};
use crate::checkers::Violation;
use units::Micros;

/// The shrinking passes, in the order in which they first run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Pass {
    /// Removes chunks of consecutive actions. The value is the chunk size.
    RemoveChunks(usize),
    /// Simplifies the cluster configuration.
    SimplifyConfig,
    /// Replaces individual actions with simpler ones.
    SimplifyActs,
    /// Shortens or rounds the intervals between actions.
    SimplifyTimes,
    /// Converts the actions to concrete faults and command lines. Later removal passes drop only
    /// one action at a time.
    ConvertToLines,
    /// Moves the commands into fewer shells.
    MergeShells,
    /// Shrinking has finished.
    Done,
}

/// The simulated time that a trial may run beyond the end of the best counterexample.
const EXTRA_TRIAL_TIME: Micros = Micros::from_secs(4);

/// The number of trial runs after which the shrinker stops simplifying actions and times, and stops
/// trying extra seeds.
const TRIALS_MAX: u64 = 2_000;

/// The number of seeds to try when testing whether a chunk of actions can be removed.
const SEEDS_PER_REMOVAL: usize = 12;

/// An incremental search for a shorter version of a counterexample.
#[derive(Debug)]
pub struct Shrink {
    best: Plan,
    violation: Violation,
    events: u64,
    /// The end time of the original plan. A violation that only the final checks detect needs all
    /// of that time.
    end_max: Micros,
    pass: Pass,
    act_index: usize,
    variant: usize,
    /// Whether a trial run has changed the best plan. After the actions are converted to command
    /// lines, the removal pass repeats until it changes nothing.
    changed: bool,
    /// Whether the configuration, actions and times have already been simplified.
    simplified: bool,
    /// Whether the actions have been converted to concrete faults and command lines.
    converted_to_lines: bool,
    /// Whether the commands have already been moved into as few shells as possible.
    shells_merged: bool,
    trial: Option<(Plan, Run)>,
    trials: u64,
}

impl Shrink {
    /// Starts shrinking `plan`, given the `run` of it that ended in `violation`.
    #[must_use]
    pub fn new(plan: Plan, run: &Run, violation: Violation) -> Self {
        let end_max = plan.end;
        let best = truncate_at_violation(plan, run);
        let half = best.acts.len().div_ceil(2).max(1);
        Self {
            best,
            violation,
            events: run.world().event_count(),
            end_max,
            pass: Pass::RemoveChunks(half),
            act_index: 0,
            variant: 0,
            changed: false,
            simplified: false,
            converted_to_lines: false,
            shells_merged: false,
            trial: None,
            trials: 0,
        }
    }

    /// Runs trials for at most `events` simulation events and subtracts the number processed.
    /// Returns `true` once shrinking has finished.
    pub fn advance(&mut self, events: &mut u64) -> bool {
        while self.pass != Pass::Done {
            let (plan, mut run) = match self.trial.take() {
                Some(trial) => trial,
                None => match self.next_candidate() {
                    Some(plan) => (plan.clone(), Run::new(plan)),
                    None => {
                        self.start_next_pass();
                        continue;
                    }
                },
            };
            match run.advance(events) {
                None => {
                    self.trial = Some((plan, run));
                    return false;
                }
                Some(ending) => {
                    self.trials += 1;
                    let same =
                        |violation: &Violation| violation.property == self.violation.property;
                    match ending.err().filter(same) {
                        Some(violation) => self.accept_trial(plan, &run, violation),
                        None => self.reject_trial(),
                    }
                }
            }
        }
        true
    }

    fn accept_trial(&mut self, plan: Plan, run: &Run, violation: Violation) {
        let before = self.best.clone();
        self.best = truncate_at_violation(plan, run);
        self.violation = violation;
        self.events = run.world().event_count();
        self.changed |= before != self.best;
        match self.pass {
            Pass::RemoveChunks(_) => self.variant = 0,
            Pass::ConvertToLines => {
                self.converted_to_lines = true;
                self.changed = false;
                self.pass = Pass::RemoveChunks(1);
                self.act_index = 0;
            }
            Pass::MergeShells => {
                self.shells_merged = true;
                self.pass = Pass::RemoveChunks(1);
                self.act_index = 0;
            }
            Pass::SimplifyConfig | Pass::SimplifyActs | Pass::SimplifyTimes => self.variant += 1,
            Pass::Done => {}
        }
    }

    fn reject_trial(&mut self) {
        match self.pass {
            Pass::RemoveChunks(size) => {
                self.variant += 1;
                if self.variant >= self.seeds_per_removal() {
                    self.variant = 0;
                    self.act_index += size;
                }
            }
            Pass::ConvertToLines => self.pass = Pass::Done,
            Pass::SimplifyConfig | Pass::SimplifyActs | Pass::SimplifyTimes | Pass::MergeShells => {
                self.variant += 1;
            }
            Pass::Done => {}
        }
    }

    /// Returns the next plan to try in the current pass, or `None` if the pass is exhausted.
    fn next_candidate(&mut self) -> Option<Plan> {
        let count = self.best.acts.len();
        let mut plan = self.best.clone();
        plan.end = (plan.end + EXTRA_TRIAL_TIME).min(self.end_max.max(plan.end));
        match self.pass {
            Pass::RemoveChunks(size) => {
                if self.act_index >= count {
                    return None;
                }
                plan.acts
                    .drain(self.act_index..(self.act_index + size).min(count));
                // Often an act matters only because it shifts the random delays, which another seed
                // can do too.
                plan.config.seed = plan.config.seed.wrapping_add(self.variant as u64);
                Some(plan)
            }
            Pass::SimplifyConfig => loop {
                let change = CONFIG_SIMPLIFICATIONS.get(self.variant)?;
                if change(&mut plan) {
                    return Some(plan);
                }
                self.variant += 1;
            },
            Pass::SimplifyActs => {
                self.next_plan_with_simplified_action(count, plan, simplify::simplify_action)
            }
            Pass::SimplifyTimes => {
                self.next_plan_with_simplified_action(count, plan, simplify::simplify_time)
            }
            Pass::ConvertToLines => Some(self.to_command_lines()),
            Pass::MergeShells => {
                let change = simplify::SHELL_SIMPLIFICATIONS.get(self.variant)?;
                change(&mut plan);
                Some(plan)
            }
            Pass::Done => None,
        }
    }

    /// Returns the number of seeds to try before giving up on removing a chunk.
    const fn seeds_per_removal(&self) -> usize {
        if self.converted_to_lines || self.trials >= TRIALS_MAX {
            1
        } else {
            SEEDS_PER_REMOVAL
        }
    }

    /// Returns the next plan to try, in which `change` has simplified one action. Tries each
    /// variant of `change` on each action in turn. Returns `None` when no actions are left or the
    /// trial limit is reached.
    fn next_plan_with_simplified_action(
        &mut self,
        count: usize,
        plan: Plan,
        change: fn(&mut Plan, usize, usize) -> Option<bool>,
    ) -> Option<Plan> {
        while self.act_index < count && self.trials < TRIALS_MAX {
            let mut other = plan.clone();
            match change(&mut other, self.act_index, self.variant) {
                Some(true) => return Some(other),
                Some(false) => self.variant += 1,
                None => {
                    self.act_index += 1;
                    self.variant = 0;
                }
            }
        }
        None
    }

    /// Replays the best plan and returns a copy whose actions are the concrete faults and command
    /// lines that were performed.
    fn to_command_lines(&self) -> Plan {
        let mut run = Run::new(self.best.clone());
        // The result of this plan is already known.
        let _ending = run.run_to_end();
        let acts = run
            .performed_actions()
            .iter()
            .map(|done| (done.at, done.act.clone()));
        Plan {
            acts: acts.collect(),
            ..self.best.clone()
        }
    }

    fn start_next_pass(&mut self) {
        self.act_index = 0;
        self.variant = 0;
        self.pass = match self.pass {
            Pass::RemoveChunks(1) if self.converted_to_lines => {
                if std::mem::take(&mut self.changed) {
                    Pass::RemoveChunks(1)
                } else if self.shells_merged {
                    Pass::Done
                } else {
                    Pass::MergeShells
                }
            }
            Pass::RemoveChunks(1) if self.simplified => Pass::ConvertToLines,
            Pass::RemoveChunks(1) => Pass::SimplifyConfig,
            Pass::RemoveChunks(size) => Pass::RemoveChunks(size.div_ceil(2)),
            Pass::SimplifyConfig => Pass::SimplifyActs,
            Pass::SimplifyActs => Pass::SimplifyTimes,
            Pass::SimplifyTimes => {
                self.simplified = true;
                Pass::RemoveChunks(self.best.acts.len().clamp(1, 4))
            }
            Pass::ConvertToLines | Pass::MergeShells | Pass::Done => Pass::Done,
        };
    }

    /// Returns the shortest counterexample so far, its violation, and the number of simulation
    /// events it takes.
    pub fn best(&self) -> (&Plan, &Violation, u64) {
        (&self.best, &self.violation, self.events)
    }

    /// Returns the number of trials run so far and the number of actions in the best plan.
    pub fn progress(&self) -> (u64, usize) {
        (self.trials, self.best.acts.len())
    }
}

/// Ends `plan` at the time when `run` stopped, dropping the actions that were never performed.
fn truncate_at_violation(mut plan: Plan, run: &Run) -> Plan {
    let done = plan.acts.len() - run.remaining_action_count();
    plan.acts.truncate(done);
    plan.end = run.world().now();
    plan
}
