//! What happened at the moment looked at. Plain values; see [`super`].

use std::sync::Arc;

use super::{Ended, Happening, RecordKind};
use sim::DecisionRecord;
use units::{Index, LeaseId, Term};

/// What happened at one moment; of several things the one that tells most.
#[derive(Clone, Debug, PartialEq)]
pub enum Event {
    /// Somebody broke or repaired something.
    Fault(Arc<Happening>),
    /// A member (place) began to lead.
    Elected(Term, usize),
    /// From then on nobody led.
    Leaderless,
    /// A lease ran out.
    Expired(LeaseId),
    /// A command started.
    Command(String),
    Decided(DecisionRecord),
    Committed(Index, RecordKind),
    /// A message of this name left its sender (place) for its receiver.
    Sent(&'static str, [usize; 2]),
}

/// Leases that ran out within a span.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Expired {
    /// How many.
    pub count: usize,
    /// What went with the last of them, if it had keys.
    pub last: Option<Ended>,
}
