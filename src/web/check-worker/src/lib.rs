//! A web worker for the web app's long computations: checking invariants, searching for
//! counterexamples, validating lessons, grading homework, running lab experiments and drawing QR codes.
//!
//! `src/web/ui/src/worker.js` fetches and starts it. The app and the worker exchange binary messages
//! ([`WorkerRequest`], [`WorkerMessage`]). The app requests each further slice of work, so the
//! worker stops as soon as the app stops asking.

mod lessons;
mod protocol;
mod serve;

pub use lessons::validate_lesson;
pub use protocol::{Counterexample, InvariantViolation, Progress, WorkerMessage, WorkerRequest};
pub use serve::{search_progress_message, serve};
