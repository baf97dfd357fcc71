//! The web app's interface to the `check-worker` crate, which runs checks and searches in a web worker.

mod worker;

pub use check_worker::{
    Counterexample, InvariantViolation, Progress, WorkerMessage, WorkerRequest,
};
pub use worker::Worker;
