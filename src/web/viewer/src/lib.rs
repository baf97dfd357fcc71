//! The snapshot viewer, which shows the contents of a user's etcd database. It is a separate
//! WebAssembly bundle, fetched on demand.
//!
//! The bundle runs twice. In a web worker, [`reader`] reads the file in place and answers queries
//! with the `database` crate. On the main thread, [`panel`] shows the results in a dialog.
//! `view.js` fetches and starts both. File contents only ever pass between the two, and are never
//! uploaded.

mod panel;
mod reader;
pub mod strings;
mod wire;

/// Starts the dialog when running on the main thread, or the file reader when running in a web
/// worker.
pub fn start() {
    match ui_base::platform::browser::window() {
        Some(_) => panel::register_global_open_viewer_function(),
        None => reader::serve_requests(),
    }
}
