//! Work beside the page: a program in a worker, which searches and judges there.
//!
//! `src/web/ui/src/worker.js` fetches and starts it. Page and worker speak in texts ([`Order`],
//! [`WorkerMessage`]); the page asks for each next piece, so nothing arrives after it lost
//! interest.

mod serve;
mod text;

pub use serve::{of_search, proven, serve};
pub use text::{Broken, Found, Order, Progress, WorkerMessage};
