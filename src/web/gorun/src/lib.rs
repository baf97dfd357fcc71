//! What runs Go programs: a program of its own, fetched when somebody first opens the tab for them
//! or a Go shell, or runs one. It stands in the page's thread, for a visit that is played again
//! must not wait in the middle.

mod serve;
mod wire;
mod wish;

pub use serve::serve;
pub use wire::{Answer, Order, What};

/// What the page calls, on the global object.
pub const RUNS: &str = "etcdscopeGo";
