//! The `etcdscope` command-line tool. It is a library so that the tests can parse command lines without
//! starting a process.
//!
//! `docs/architecture.md` describes the crates that it is built on.

#[cfg(not(target_arch = "wasm32"))]
pub mod cli;
