//! Answers *What if…* and *Would it always?*.
//!
//! Everything here is a [`session::Rebase`] on a copy, so the session never changes:
//!
//! - [`Replay`] replays one change to the end, and gives a [`Comparison`] with the original.
//! - [`Crashes`] kills the leader after each step of one write.
//! - [`Timings`] repeats an election or a write with other random timings.
//!
//! Each is a [`Task`], which its caller runs in slices. Their sentences are typed claims, which `tests/truth`
//! checks against the simulator's own record, together with those of the explanations and the console.

mod comparison;
mod crashes;
mod effects;
mod items;
mod keys;
mod probe;
mod replay;
mod sentences;
mod suggestions;
mod timings;
mod values;

pub use comparison::{Comparison, Difference, Row};
pub use crashes::{Crash, CrashResult, Crashes};
pub use items::{Item, Title};
pub use keys::KeyDifferences;
pub use replay::Replay;
pub use sentences::{Cause, Change, Effect, Finding, Heard, Note, Outcome, Survival, WriteFate};
pub use suggestions::{Suggestion, SuggestionLabel, suggestions};
pub use timings::{REPLAYS, Tally, Timings};
pub use values::{Command, Contrast};

/// Work that is done in small steps. Dropping it cancels it.
pub trait Task {
    /// Does a small part of the work, such as one simulation event. Returns `false` once all is done.
    fn advance(&mut self) -> bool;

    #[must_use]
    fn finish(mut self) -> Self
    where
        Self: Sized,
    {
        while self.advance() {}
        self
    }
}
