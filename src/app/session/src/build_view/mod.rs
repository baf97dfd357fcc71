//! Builds the view models in [`crate::view`] from the session state. Nothing in this module
//! modifies the session.

mod activity;
mod changed;
mod cluster;
mod console;
mod console_rows;
mod decisions;
mod ended_jobs;
mod export_steps;
mod faults;
mod go_run;
mod health;
mod jobs;
mod keys;
mod leases;
mod log;
mod log_tail;
mod marks;
mod moment;
mod operations;
mod request_trace;
mod requests;
mod revisions;
mod shells;
mod storage;
mod store;
mod store_columns;
mod store_locks;
mod store_rows;
mod systems;
mod timeline;
mod traffic;
mod tree;
mod watchers;
mod whole_store;
