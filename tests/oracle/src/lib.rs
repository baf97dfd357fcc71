//! Two Raft cores behind one trait: ours, `src/engine/raft`, and the `raft` crate 0.7.
//!
//! A [`schedule`] is a list of choices from outside. [`cluster`] carries it out on either core;
//! [`compare`] says where they part at a quiet moment; [`allowed`] is the list of differences that
//! are known, each with its reason.

pub use ::{raft, units};

pub mod allowed;
pub mod cluster;
pub mod compare;
pub mod generate;
pub mod member;
pub mod needed;
pub mod ours;
pub mod schedule;
pub mod shrink;
pub mod theirs;
