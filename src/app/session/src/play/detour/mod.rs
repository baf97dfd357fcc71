//! What the reader does besides a lesson's script, and its effect on the rest of the lesson.
//!
//! `inputs` finds the reader's own inputs in the journal. `reference` plays the script alone, which
//! gives the states that the texts describe. `numbering` and `facts` compare a session with those
//! states. The player combines them in `player::review`.

mod facts;
mod inputs;
mod numbering;
mod reference;

pub(super) use facts::Caption;
pub use facts::Difference;
pub(super) use inputs::{Detours, script_lease};
pub(super) use numbering::Numbering;
pub use reference::progress_with_own_numbers;
pub(super) use reference::{Reference, reopen};
