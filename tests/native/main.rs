//! The integration tests that need no browser, in one binary so that they link only once.

mod article_conventions;
mod articles;
mod cli;
#[path = "../common/mod.rs"]
mod common;
mod console;
mod database;
mod db_command;
mod determinism;
mod docs;
mod editions;
mod export;
mod file_encodings;
mod go_compile_errors;
mod go_programs;
mod gofmt;
mod invariants;
mod kubernetes_objects;
mod linearizability;
mod malformed_input;
mod mutants;
mod raft;
mod raft_rejection_causes;
mod raft_scenarios;
mod random_sessions;
mod redis;
mod released_api;
mod session;
mod shell;
mod snapshot_fixtures;
mod tidy;
mod tier;
mod tutorials;
mod ui_panels;
mod web_app;
mod world;
