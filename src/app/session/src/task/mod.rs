//! Challenges: the user gets a broken cluster and a goal, and the outcome is evaluated
//! automatically.
//!
//! A seed determines which members are broken, how they are broken, and what else is wrong, so
//! challenges differ from each other. A challenge's name, such as `replace-17`, is used as the
//! cluster token, which later identifies the challenge that a session belongs to. The result is
//! computed from the cluster and its history at the playhead, never from the commands that were
//! typed. Any approach that reaches the goal counts, and rewinding shows the result as it was at
//! that time.

mod control_plane;
mod evaluation;
mod lost_keys;
mod messages;
mod plan;
mod setup;
mod solution;

pub use evaluation::TaskResult;
pub use messages::{Harm, UnmetGoal};

use std::fmt;

use crate::{Refusal, Session};
use bytes::Bytes;
use plan::Plan;
use sim::Config;
use units::{FileError, Micros, Say, sentences};

/// The virtual time at which every challenge starts. The time before it is used to set up the
/// broken cluster.
pub const START_TIME: Micros = Micros::from_secs(30);

/// The exclusive upper bound for generated challenge seeds. It keeps challenge names short.
pub const SEED_COUNT: u64 = 10_000;

/// The file name of a small Kubernetes cluster's etcd database, which is stored next to the
/// course's lessons.
const DATABASE_FILE: &str = "shop.db";

/// The failure scenario of a challenge.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum TaskKind {
    /// On a control plane node, the user must save a snapshot and then restore an earlier one.
    Backup,
    /// A member is permanently lost and must be replaced.
    Replace,
    /// The storage quota is exhausted.
    Full,
    /// The cluster has lost quorum.
    Alone,
    /// A member's data is corrupt.
    Damaged,
    /// The leader's disk is slow.
    Slow,
}

sentences! { TaskKind:
    Self::Backup => "Back up and restore", "备份与恢复";
    Self::Replace => "Replace a failed member", "替换故障成员";
    Self::Full => "No space left", "空间用完了";
    Self::Alone => "Quorum lost", "失去多数派";
    Self::Damaged => "After a power failure", "断电之后";
    Self::Slow => "Every write is slow", "每次写入都很慢";
}

impl TaskKind {
    /// All challenge kinds, in the order in which the course map lists them.
    pub const ALL: [Self; 6] = [
        Self::Backup,
        Self::Replace,
        Self::Full,
        Self::Alone,
        Self::Damaged,
        Self::Slow,
    ];

    /// Returns the part of a challenge's name before the seed, such as `replace`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Backup => "backup",
            Self::Replace => "replace",
            Self::Full => "full",
            Self::Alone => "alone",
            Self::Damaged => "damaged",
            Self::Slow => "slow",
        }
    }

    /// Returns the challenge's title on the course map.
    pub fn title(self) -> Text {
        to_bilingual_text(&self)
    }

    /// Returns the name of the lesson that teaches how to solve this kind of challenge.
    pub const fn lesson_name(self) -> &'static str {
        match self {
            Self::Backup => "backup",
            Self::Replace => "replace",
            Self::Full => "space",
            Self::Alone => "alone",
            Self::Damaged => "damaged",
            Self::Slow => "disk",
        }
    }

    /// Returns the number of minutes that an exam would allow for this kind of challenge.
    const fn time_limit_minutes(self) -> u64 {
        match self {
            Self::Slow => 4,
            Self::Full => 5,
            Self::Replace => 6,
            Self::Damaged => 7,
            Self::Backup => 8,
            Self::Alone => 10,
        }
    }
}

/// A text in English and Chinese.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Text {
    pub en: String,
    pub zh: String,
}

impl Text {
    /// Converts the text to the type that lessons use.
    pub fn to_model(&self) -> lesson::Text {
        let Self { en, zh } = self.clone();
        lesson::Text { en, zh }
    }
}

/// Formats a message in both English and Chinese.
fn to_bilingual_text(message: &(impl Say + fmt::Display)) -> Text {
    Text {
        en: message.to_string(),
        zh: message.chinese(),
    }
}

/// A challenge, identified by its kind and seed. `Display` writes its name, such as `replace-17`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Task {
    pub kind: TaskKind,
    pub seed: u64,
}

impl fmt::Display for Task {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}", self.kind.name(), self.seed)
    }
}

impl Task {
    /// Parses a challenge name such as `replace-17`. Returns `None` if the name is invalid.
    pub fn from_name(name: &str) -> Option<Self> {
        let (kind_name, number) = name.rsplit_once('-')?;
        let kind = TaskKind::ALL
            .into_iter()
            .find(|kind| kind.name() == kind_name)?;
        let seed = number.parse().ok()?;
        let task = Self { kind, seed };
        // Each challenge has exactly one name, so reject spellings such as `+17` and `017`.
        (task.to_string() == name).then_some(task)
    }

    /// Creates a session with the challenge's broken cluster. If [`Task::database_file_name`] names
    /// a file, `database` must hold its contents.
    ///
    /// # Errors
    /// Fails if the required database is missing or invalid.
    pub fn open(self, database: Option<Bytes>) -> Result<Session, Refusal> {
        let mut setup = Plan::generate(self).build_setup_lesson();
        if let Some(required) = &mut setup.database {
            let missing = || Refusal::File(required.file.clone(), FileError::NotFound);
            required.bytes = database.ok_or_else(missing)?.into();
        }
        let mut session = crate::play::open(&setup)?;
        session.advance(START_TIME.since(session.now()));
        Ok(session)
    }

    /// Returns the challenge's problem statement.
    pub fn statement(self) -> Text {
        to_bilingual_text(&Plan::generate(self).statement())
    }

    /// Returns the number of minutes that an exam would allow for this challenge.
    pub fn time_limit_minutes(self) -> u64 {
        self.kind.time_limit_minutes()
    }

    /// Returns the name of the database file that the cluster starts from, if the challenge needs
    /// one. The file is stored next to the course's lessons.
    pub fn database_file_name(self) -> Option<&'static str> {
        (self.kind == TaskKind::Backup).then_some(DATABASE_FILE)
    }

    /// Returns the command lines of a sample solution, to show after the user has seen their
    /// result.
    pub fn solution(self) -> Vec<String> {
        Plan::generate(self).solution()
    }
}

impl Task {
    /// Returns the challenge that a simulated cluster was created for, or `None` if its token is
    /// not a challenge name.
    pub(crate) fn from_config(config: &Config) -> Option<Self> {
        let token = &config.token;
        // Check the prefix first: the web app calls this at every startup, before the code that
        // parses challenge names has been loaded.
        let mut names = TaskKind::ALL.into_iter().map(TaskKind::name);
        let has_kind_prefix = names.any(|name| token.starts_with(name));
        has_kind_prefix.then(|| Self::from_name(token)).flatten()
    }
}

impl Session {
    /// Returns the challenge that this session belongs to, if any.
    pub fn task(&self) -> Option<Task> {
        Task::from_config(self.world().config())
    }

    /// Evaluates the session's challenge at the playhead. Returns `None` if the session is not a
    /// challenge.
    pub fn task_result(&self) -> Option<TaskResult> {
        self.task().map(|task| TaskResult::evaluate(self, task))
    }
}
