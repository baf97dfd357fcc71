//! Lab sheets: a student predicts a number, an experiment measures it with several seeds, and the
//! teacher can repeat the measurement to verify the submission.
//!
//! An [`Experiment`] creates a cluster from a seed, runs commands against it, and reads integer
//! measurements from the outcome. The seeds are derived from the student's name and the lab sheet's
//! name, so each student gets different measurements, and a submission fails verification under
//! another name. A submission ([`Submission`]) is human-readable text. The instructions that the
//! student sees are stored with the web app's other UI strings.
//!
//! A lab sheet can also contain a challenge ([`Task`]). The student's [`Attempt`] is submitted
//! together with its result, and is replayed and evaluated again during verification.

mod attempt;
mod experiment;
mod scenarios;
mod submission;

pub use attempt::Attempt;
pub use experiment::{Experiment, Outcome, RUNS_PER_EXPERIMENT, median};
pub use submission::{Mistake, Submission, SubmissionErrorKind};

use crate::task::{Task, TaskKind};

/// The placeholder for the seed in a lab sheet name such as `replace-any`, where each student gets
/// a different seed.
const ANY_SEED: &str = "any";

/// A kind of lab sheet: one of the built-in experiments, or a challenge.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum Sheet {
    /// Measures how long the cluster has no leader after the leader is killed.
    Leader,
    /// Measures how many serializable reads from a member behind a slow link return stale data.
    Stale,
    /// Measures how many writes are lost on each side of a network partition.
    Partition,
    /// Measures how many acknowledged writes are lost when a member is restarted with
    /// `--force-new-cluster` after a permanent loss of quorum. It uses the same situation as the
    /// `TaskKind::Alone` challenge.
    Alone,
    /// A challenge to solve. If the seed is `None`, it is derived from the student's name.
    Task(TaskKind, Option<u64>),
}

/// A quantity that a lab sheet measures in each run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Measure {
    /// The name of the quantity in a submitted lab sheet.
    pub name: &'static str,
    /// The highest possible value, or `None` if the quantity is a duration in milliseconds.
    pub most: Option<u64>,
    /// Whether the student must predict this quantity. Otherwise it is only reported.
    pub asked: bool,
}

const fn new_count_measure(name: &'static str, max: u64, is_predicted: bool) -> Measure {
    Measure {
        name,
        most: Some(max),
        asked: is_predicted,
    }
}

const LEADER_MEASURES: &[Measure] = &[Measure {
    name: "leaderless-ms",
    most: None,
    asked: true,
}];

const STALE_MEASURES: &[Measure] = &[new_count_measure(
    "stale-reads",
    scenarios::READS_PER_RUN,
    true,
)];

const PARTITION_MEASURES: &[Measure] = &[
    new_count_measure("lost-alone", scenarios::WRITES_PER_SIDE, true),
    new_count_measure("lost-together", scenarios::WRITES_PER_SIDE, true),
    new_count_measure("lost-after-ok", 2 * scenarios::WRITES_PER_SIDE, false),
];

const ALONE_MEASURES: &[Measure] = &[new_count_measure(
    "lost-after-ok",
    scenarios::KEYS_PER_RUN,
    true,
)];

/// The quantities that summarize the result of a challenge.
const TASK_MEASURES: &[Measure] = &[
    new_count_measure("missing", attempt::COUNT_MAX, false),
    new_count_measure("seconds", attempt::SECONDS_MAX, false),
    new_count_measure("lost-keys", attempt::COUNT_MAX, false),
    new_count_measure("removed-members", attempt::COUNT_MAX, false),
    new_count_measure("silent-seconds", attempt::SECONDS_MAX, false),
];

impl Sheet {
    /// All lab sheets that have an experiment, in the order in which the course map lists them.
    pub const ALL: [Self; 4] = [Self::Leader, Self::Stale, Self::Partition, Self::Alone];

    /// Returns the lab sheet's name in URLs and files, such as `leader`, `replace-17` or
    /// `replace-any`.
    pub fn name(self) -> String {
        match self {
            Self::Leader => "leader".to_owned(),
            Self::Stale => "stale".to_owned(),
            Self::Partition => "partition".to_owned(),
            Self::Alone => "alone".to_owned(),
            Self::Task(kind, Some(seed)) => Task { kind, seed }.to_string(),
            Self::Task(kind, None) => format!("{}-{ANY_SEED}", kind.name()),
        }
    }

    /// Returns the lab sheet with this name, ignoring ASCII case, or `None` if there is none.
    pub fn from_name(name: &str) -> Option<Self> {
        let name = name.to_ascii_lowercase();
        let any = TaskKind::ALL.map(|kind| Self::Task(kind, None));
        let mut all = Self::ALL.into_iter().chain(any);
        all.find(|sheet| sheet.name() == name).or_else(|| {
            let Task { kind, seed } = Task::from_name(&name)?;
            Some(Self::Task(kind, Some(seed)))
        })
    }

    /// Returns how many times the lab sheet's measurement is run.
    pub const fn run_count(self) -> usize {
        match self {
            Self::Leader | Self::Stale | Self::Partition | Self::Alone => RUNS_PER_EXPERIMENT,
            Self::Task(..) => 1,
        }
    }

    /// Returns the quantities that the lab sheet measures. Those that the student must predict come
    /// first.
    pub const fn measures(self) -> &'static [Measure] {
        match self {
            Self::Leader => LEADER_MEASURES,
            Self::Stale => STALE_MEASURES,
            Self::Partition => PARTITION_MEASURES,
            Self::Alone => ALONE_MEASURES,
            Self::Task(..) => TASK_MEASURES,
        }
    }

    /// Returns the quantities that the student must predict.
    pub fn predicted_measures(self) -> impl Iterator<Item = &'static Measure> {
        self.measures().iter().filter(|measure| measure.asked)
    }
}
