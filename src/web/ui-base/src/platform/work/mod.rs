//! The web app's interface to the `judge` crate, which runs checks and searches in a web worker.

mod worker;

pub use judge::{Counterexample, InvariantViolation, Progress, WorkerMessage, WorkerRequest};
pub use worker::Worker;
