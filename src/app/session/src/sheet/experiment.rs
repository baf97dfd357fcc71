//! An experiment: the same world several times, each with another seed.

use super::{Attempt, Sheet, worlds};
use crate::task::{SEEDS, Task};
use units::{Arrange, Rng, StateHash};

/// So often each experiment runs.
pub const RUNS: usize = 12;

/// What came out of all runs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outcome {
    /// For each measure its value in each run.
    pub measured: Vec<Vec<u64>>,
    /// Over these values and over the world and the shells at the end of each run, or the attempt.
    pub hash: u64,
}

/// An experiment under way.
#[derive(Clone, Debug)]
pub struct Experiment {
    sheet: Sheet,
    /// What the student did, where it holds a task.
    attempt: Attempt,
    seeds: Rng,
    hash: StateHash,
    measured: Vec<Vec<u64>>,
}

impl Experiment {
    /// That of a student. Blanks and the case of letters make no other name.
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

    /// The same with what the student did in the sheet's task.
    #[must_use]
    pub fn of(self, attempt: Attempt) -> Self {
        Self { attempt, ..self }
    }

    /// The task that the sheet holds for this student.
    pub fn task(&self) -> Option<Task> {
        let Sheet::Task(kind, seed) = self.sheet else {
            return None;
        };
        let own = || self.seeds.clone().below(SEEDS);
        let seed = seed.unwrap_or_else(own);
        Some(Task { kind, seed })
    }

    /// Runs that are over.
    pub fn runs(&self) -> usize {
        self.measured.first().map_or(0, Vec::len)
    }

    /// Runs it once more; what came out, once that was the last time.
    pub fn run(&mut self) -> Option<Outcome> {
        let runs = self.sheet.runs();
        if self.runs() < runs {
            let (values, state) = match self.task() {
                Some(task) => (self.attempt.measure(task), self.attempt.digest()),
                None => worlds::run(self.sheet, self.seeds.next_u64()),
            };
            for (all, value) in self.measured.iter_mut().zip(values) {
                self.hash.u64(value);
                all.push(value);
            }
            self.hash.u64(state);
        }
        (self.runs() == runs).then(|| Outcome {
            measured: self.measured.clone(),
            hash: self.hash.finish(),
        })
    }

    /// All runs at once.
    #[must_use]
    pub fn outcome(mut self) -> Outcome {
        loop {
            if let Some(outcome) = self.run() {
                return outcome;
            }
        }
    }
}

/// The value in the middle; of two in the middle what lies halfway, rounded down.
pub fn middle(values: &[u64]) -> u64 {
    let mut sorted = values.to_vec();
    sorted.arrange();
    let half = sorted.len() / 2;
    match sorted.get(half) {
        None => 0,
        Some(upper) if sorted.len() % 2 == 1 => *upper,
        Some(upper) => u64::midpoint(sorted[half - 1], *upper),
    }
}
