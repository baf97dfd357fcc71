//! Puzzles: tasks that are played in moves, and scored against the length of their solution.
//!
//! A puzzle file has one step, which is a task. Its goals, hints and attempts are those of any task,
//! but its `$` lines outside the setup are [`Move`]s.

mod levels;
mod moves;
mod target;

pub use levels::{Chapter, LEVELS, Level, level_text};
pub use moves::{Move, MoveKind, client_name};
pub use target::{KeyChange, TargetEvent};

use crate::{Check, Lesson, LessonLine, SourceLine, Text};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Puzzle {
    pub moves: Vec<MoveKind>,
    /// The members whose election timers fire first during a wait. The others follow in order.
    pub timers: Vec<usize>,
    /// Whether each typed write is sent twice, as by a client that retries.
    pub repeats_writes: bool,
    /// The moves that have been made when the learner takes over.
    pub opening: Vec<LessonLine>,
    /// The history to reproduce, if the file does not have the solution that creates it.
    pub target: Vec<TargetEvent>,
    pub clients: Vec<Client>,
    /// The Go code with the bug. A patch replaces it.
    pub code: Code,
    /// Go code that is shown, but never patched.
    pub other_code: Code,
    pub hidden_code: Code,
    pub patches: Vec<Patch>,
    /// The hint for choosing a patch. May be empty.
    pub patch_hint: Text,
    pub jobs: Vec<Job>,
    pub at: SourceLine,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Code {
    pub text: String,
    pub at: SourceLine,
}

/// A process that calls one Go function, and knows only one member.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Client {
    pub function: String,
    pub member: usize,
    pub at: SourceLine,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Patch {
    pub title: Text,
    pub code: Code,
    /// The moves that break the patch. Empty for the right one.
    pub attack: Vec<LessonLine>,
    /// Why the patch holds or fails.
    pub feedback: Text,
}

/// A run without an attack, and what every version of the program must achieve in it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Job {
    pub check: Check,
    /// Commands that change the data first, so that a hard-coded answer fails.
    pub given: Vec<String>,
    pub lines: Vec<LessonLine>,
    /// If there are any, the job is only for fixes, which must achieve it despite each of them.
    pub despite: Vec<Disturbance>,
}

/// A word on a job's `despite` line. All but `Rerun` are tried at each request of the job in turn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Disturbance {
    /// The request times out, and may still be committed.
    Timeout,
    /// The other processes run first.
    Race,
    /// The other processes run first, and then all history is compacted.
    Compaction,
    /// The processes are started again after the job, and repeat it.
    Rerun,
}

impl Disturbance {
    pub(crate) fn from_name(name: &str) -> Option<Self> {
        Some(match name {
            "timeout" => Self::Timeout,
            "race" => Self::Race,
            "compaction" => Self::Compaction,
            "rerun" => Self::Rerun,
            _ => return None,
        })
    }
}

impl Patch {
    pub const fn is_right(&self) -> bool {
        self.attack.is_empty()
    }
}

impl Puzzle {
    pub fn chapter(&self) -> Chapter {
        match self.clients.is_empty() {
            _ if self.moves.contains(&MoveKind::Commands) => Chapter::History,
            true => Chapter::Cluster,
            false => Chapter::Client,
        }
    }

    /// Parses a move. Returns `None` unless it is of a kind that the puzzle allows.
    pub fn parse_move(&self, text: &str) -> Option<Move> {
        match self.chapter() {
            Chapter::History => Some(Move::Command(text.trim().replace('\t', " "))),
            _ => Move::parse(text).filter(|parsed| self.moves.contains(&parsed.kind())),
        }
    }

    /// Returns the moves of a section of the file, which the parser has checked.
    pub fn moves_of(&self, lines: &[LessonLine]) -> Vec<Move> {
        lines
            .iter()
            .filter_map(|line| self.parse_move(&line.text))
            .collect()
    }
}

impl Lesson {
    pub fn puzzle(&self) -> Option<&Puzzle> {
        self.steps.first()?.task.as_ref()?.puzzle.as_deref()
    }
}
