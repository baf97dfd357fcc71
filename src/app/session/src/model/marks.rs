//! The moments of a branch that the time bar marks, and the news for screen readers.

use std::sync::Arc;

use crate::view::FaultEvent;
use units::{Micros, Term};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mark {
    pub time: Micros,
    pub kind: MarkKind,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MarkKind {
    /// The first and the last revision of a series of writes.
    Writes(u64, u64),
    /// The revision that deleted a lease's keys.
    LeaseEnd(u64),
    Fault(Arc<FaultEvent>),
    /// The name of the new leader.
    Election(Arc<str>),
}

/// What has happened to the cluster between two positions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ClusterNews {
    /// Whether there was a fault, or a change of the leader, the members or the alarms.
    pub has_changed: bool,
    /// The term of the leader, if it was elected meanwhile.
    pub elected: Option<Term>,
}
