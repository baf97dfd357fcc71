//! A Go program and its calls. Plain values; see [`super`].

pub use goprogram::{Shown, Stand};
use units::{Index, Micros, Term};

/// A Go program that runs, or the one that was started last.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GoRun {
    /// The number of its run.
    pub run: u64,
    pub shell: String,
    /// The line that started it.
    pub line: String,
    /// What tells it from others that run.
    pub title: String,
    /// Its file's name and text.
    pub file: (String, String),
    /// The words that it was started with, its name first.
    pub words: Vec<String>,
    /// Whether it has not ended.
    pub runs: bool,
    /// Whether it runs beside the prompt, begun with `&`.
    pub beside: bool,
    /// Whether it was stopped, as by a long pause.
    pub frozen: bool,
    /// Whether it was cut off from all members.
    pub cut: bool,
    /// Its goroutines, where they stand.
    pub routines: Vec<Stand>,
    /// Its calls, the last ones.
    pub calls: Vec<GoCall>,
}

/// A call to the cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GoCall {
    /// The program's own number of it.
    pub number: u32,
    /// The line that made it.
    pub line: u32,
    /// As Go has it.
    pub text: String,
    pub entry: Option<(Index, Term)>,
    pub revision: Option<u64>,
    pub end: CallEnd,
    /// Of a read that was old: the revision that it was answered from, and the one that the cluster
    /// had reached before it was asked.
    pub stale: Option<(u64, u64)>,
}

/// How a call ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CallEnd {
    Waits,
    Answered,
    /// In etcd's words.
    Refused(String),
}

/// What lies beneath a call of clientv3, from the interface to the answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Beneath {
    /// The interface, and how it declares the method.
    pub interface: (&'static str, String),
    /// The `Op` before its options, then each option with the field that it sets.
    pub op: Vec<(String, String)>,
    pub endpoints: Vec<String>,
    /// The member that has it, or answered.
    pub member: Option<String>,
    /// How often the client asked; 0 while it is not over.
    pub tries: u32,
    /// gRPC's method and its message.
    pub message: (String, String),
    /// As `%+v` prints it.
    pub answer: Option<Result<String, String>>,
}

/// When a program comes to a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NextLine {
    At(Micros),
    /// Not before this moment.
    After(Micros),
    /// Once it has heard of the world.
    Waits,
    /// No program runs.
    Over,
}
