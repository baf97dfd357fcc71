//! Runs a lab sheet's experiment: the same scenario several times, each time with a different seed.

use super::{Attempt, Sheet, scenarios};
use crate::task::{SEED_COUNT, Task};
use units::{Arrange, Rng, StateHash};

/// The number of times that each experiment is run.
pub const RUNS_PER_EXPERIMENT: usize = 12;

/// The results of all runs of an experiment.
#[derive(Clone, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Outcome {
    /// The measured values, indexed by quantity and then by run.
    pub measured: Vec<Vec<u64>>,
    /// A hash of the measured values and of each run's final session state. For a challenge, the
    /// attempt's script is hashed instead of the state.
    pub hash: u64,
}

/// An experiment in progress, with the measurements of the runs completed so far.
#[derive(Clone, Debug)]
pub struct Experiment {
    sheet: Sheet,
    /// The student's attempt, if the lab sheet contains a challenge.
    attempt: Attempt,
    seeds: Rng,
    hash: StateHash,
    measured: Vec<Vec<u64>>,
}

impl Experiment {
    /// Creates an experiment whose seeds are derived from the student's name. Letter case and extra
    /// whitespace in the name are ignored.
    #[must_use]
    pub fn new(sheet: Sheet, student: &str) -> Self {
        let words: Vec<String> = student.split_whitespace().map(str::to_lowercase).collect();
        let mut hash = StateHash::new();
        hash.bytes(sheet.name().as_bytes())
            .bytes(words.join(" ").as_bytes());
        Self {
            sheet,
            attempt: Attempt::default(),
            seeds: Rng::new(hash.finish()),
            hash,
            measured: vec![Vec::new(); sheet.measures().len()],
        }
    }

    /// Attaches the student's attempt at the lab sheet's challenge.
    #[must_use]
    pub fn with_attempt(self, attempt: Attempt) -> Self {
        Self { attempt, ..self }
    }

    /// Returns this student's challenge, or `None` if the lab sheet is not a challenge.
    pub fn task(&self) -> Option<Task> {
        let Sheet::Task(kind, seed) = self.sheet else {
            return None;
        };
        let own = || self.seeds.clone().below(SEED_COUNT);
        let seed = seed.unwrap_or_else(own);
        Some(Task { kind, seed })
    }

    /// Returns the number of completed runs.
    pub fn completed_runs(&self) -> usize {
        self.measured.first().map_or(0, Vec::len)
    }

    /// Performs the next run, if any remain. Returns the outcome once all runs are complete.
    pub fn run_next(&mut self) -> Option<Outcome> {
        let runs = self.sheet.run_count();
        if self.completed_runs() < runs {
            let (values, state) = match self.task() {
                Some(task) => (self.attempt.measure(task), self.attempt.script_hash()),
                None => scenarios::run_scenario(self.sheet, self.seeds.next_u64()),
            };
            for (all, value) in self.measured.iter_mut().zip(values) {
                self.hash.u64(value);
                all.push(value);
            }
            self.hash.u64(state);
        }
        (self.completed_runs() == runs).then(|| Outcome {
            measured: self.measured.clone(),
            hash: self.hash.finish(),
        })
    }

    /// Performs all remaining runs and returns the outcome.
    #[must_use]
    pub fn run_all(mut self) -> Outcome {
        loop {
            if let Some(outcome) = self.run_next() {
                return outcome;
            }
        }
    }
}

/// Returns the median, or 0 for an empty slice. For an even number of values, this is the mean of
/// the middle two, rounded down.
pub fn median(values: &[u64]) -> u64 {
    let mut sorted = values.to_vec();
    sorted.arrange();
    let half = sorted.len() / 2;
    match sorted.get(half) {
        None => 0,
        Some(upper) if sorted.len() % 2 == 1 => *upper,
        Some(upper) => u64::midpoint(sorted[half - 1], *upper),
    }
}
