//! The long-running clients of a session, such as watches and keep-alives.

use bytes::Bytes;

use crate::Input;
use units::LeaseId;

/// A command that keeps running, such as a watch, a loop or anything started with `&`.
#[derive(Clone, Debug, PartialEq)]
pub struct Job {
    /// The run ID of the job's command line.
    pub run: u64,
    pub shell: String,
    pub kind: JobKind,
    /// Counts the jobs of this kind from 1, oldest first, so that equal names can be told apart.
    pub number: usize,
    /// The leases that the job renews.
    pub leases: Vec<LeaseId>,
    /// The member that the job is connected to, or else the first one that it tries.
    pub member: Option<usize>,
    /// Whether the job's requests cannot be served, because of a fault in the job, its member or
    /// the cluster.
    pub is_stalled: bool,
    /// Whether the job has lost its connection, and is trying to open another.
    pub is_reconnecting: bool,
    /// Whether the job has no other member to turn to.
    pub has_one_endpoint: bool,
    /// Whether the job was started with `&`, so that Ctrl-C does not reach it.
    pub is_background: bool,
    /// Whether the job waits for the user to type its input.
    pub is_reading: bool,
    /// The input that stops the job. For a job that has ignored Ctrl-C, it is SIGKILL.
    pub stop: Input,
}

/// A job that has ended without being stopped.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EndedJob {
    pub run: u64,
    pub kind: JobKind,
    /// The command line that starts it again.
    pub line: String,
}

/// What a job does. `letter` is the label of its lease.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum JobKind {
    Renewing {
        letter: String,
    },
    Watching {
        key: Bytes,
    },
    Lock {
        letter: String,
        is_waiting: bool,
    },
    Election {
        letter: String,
        is_waiting: bool,
    },
    /// A Go program, with the arguments that distinguish it from other programs.
    Program(String),
    /// Any other command, with the start of its line.
    Command(String),
}

impl JobKind {
    /// Returns the same kind with the label of its lease, if it has one.
    pub(crate) fn with_letter(mut self, label: impl FnOnce() -> Option<String>) -> Self {
        if let Self::Renewing { letter }
        | Self::Lock { letter, .. }
        | Self::Election { letter, .. } = &mut self
        {
            *letter = label().unwrap_or_default();
        }
        self
    }
}

/// Whether a client keeps a lease alive.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Renewal {
    #[default]
    None,
    Active,
    /// Every job that renews the lease is stalled.
    Stalled,
}
