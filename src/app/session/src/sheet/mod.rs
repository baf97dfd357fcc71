//! Lab sheets: a student predicts a number, an experiment measures it under several seeds, and what
//! is handed in can be measured again by whoever reads it.
//!
//! An experiment ([`Experiment`]) is a world made from a seed, lines typed at it, and whole numbers
//! read from what happened there. The seeds come from the student's name and the sheet's, so each
//! student has measurements of their own, and a sheet with another name does not hold. What is
//! handed in ([`Handed`]) is a text that a person can read. What a sheet says to the student stands
//! with the page's other texts.
//!
//! A sheet can also hold a [`Task`]. What a student did there ([`Attempt`]) is handed in with its
//! verdict, and played and judged again by whoever reads it.

mod attempt;
mod experiment;
mod handed;
mod worlds;

pub use attempt::Attempt;
pub use experiment::{Experiment, Outcome, RUNS, middle};
pub use handed::{Handed, Mistake, Wrong};

use crate::task::{Kind, Task};

/// Stands in a sheet's name where others have a task's seed.
const ANY: &str = "any";

/// A sheet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sheet {
    /// How long there is no leader after one was killed.
    Leader,
    /// How many reads of a member behind a slow link are out of date.
    Stale,
    /// Which writes a partition costs, on each side.
    Partition,
    /// What it costs to let a member go on alone when a quorum is gone for good: the task
    /// [`Alone`](Kind::Alone) in numbers.
    Alone,
    /// A task to solve: that of a seed, or another one for each name.
    Task(Kind, Option<u64>),
}

/// What a sheet measures in each run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Measure {
    /// What a handed-in sheet calls it.
    pub name: &'static str,
    /// The highest value there can be; none for a time, which is in milliseconds.
    pub most: Option<u64>,
    /// Whether it is to be predicted; else it is only told.
    pub asked: bool,
}

const fn count(name: &'static str, most: u64, asked: bool) -> Measure {
    Measure {
        name,
        most: Some(most),
        asked,
    }
}

const LEADER: &[Measure] = &[Measure {
    name: "leaderless-ms",
    most: None,
    asked: true,
}];

const STALE: &[Measure] = &[count("stale-reads", worlds::READS, true)];

const PARTITION: &[Measure] = &[
    count("lost-alone", worlds::WRITES, true),
    count("lost-together", worlds::WRITES, true),
    count("lost-after-ok", 2 * worlds::WRITES, false),
];

const ALONE: &[Measure] = &[count("lost-after-ok", worlds::KEYS, true)];

/// The verdict in numbers.
const TASK: &[Measure] = &[
    count("missing", attempt::MISSING_MAX, false),
    count("seconds", attempt::SECONDS_MAX, false),
    count("lost-keys", attempt::MISSING_MAX, false),
    count("removed-members", attempt::MISSING_MAX, false),
    count("silent-seconds", attempt::SECONDS_MAX, false),
];

impl Sheet {
    /// All sheets with an experiment, in the map's order.
    pub const ALL: [Self; 4] = [Self::Leader, Self::Stale, Self::Partition, Self::Alone];

    /// The name in addresses and files, as in `leader`, `replace-17` or `replace-any`.
    pub fn name(self) -> String {
        match self {
            Self::Leader => "leader".to_owned(),
            Self::Stale => "stale".to_owned(),
            Self::Partition => "partition".to_owned(),
            Self::Alone => "alone".to_owned(),
            Self::Task(kind, Some(seed)) => Task { kind, seed }.to_string(),
            Self::Task(kind, None) => format!("{}-{ANY}", kind.name()),
        }
    }

    /// The sheet of a name.
    pub fn named(name: &str) -> Option<Self> {
        let name = name.to_ascii_lowercase();
        let any = Kind::ALL.map(|kind| Self::Task(kind, None));
        let mut all = Self::ALL.into_iter().chain(any);
        all.find(|sheet| sheet.name() == name).or_else(|| {
            let Task { kind, seed } = Task::named(&name)?;
            Some(Self::Task(kind, Some(seed)))
        })
    }

    /// So often it measures.
    pub const fn runs(self) -> usize {
        match self {
            Self::Leader | Self::Stale | Self::Partition | Self::Alone => RUNS,
            Self::Task(..) => 1,
        }
    }

    /// What it measures. Those that are asked come first.
    pub const fn measures(self) -> &'static [Measure] {
        match self {
            Self::Leader => LEADER,
            Self::Stale => STALE,
            Self::Partition => PARTITION,
            Self::Alone => ALONE,
            Self::Task(..) => TASK,
        }
    }

    /// What is to be predicted.
    pub fn asked(self) -> impl Iterator<Item = &'static Measure> {
        self.measures().iter().filter(|measure| measure.asked)
    }
}
