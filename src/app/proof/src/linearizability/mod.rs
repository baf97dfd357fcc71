//! The linearizability checker. It decides whether all responses are consistent with a single order
//! in which each operation takes effect at one instant between its request and its response.
//!
//! The caller records requests and responses in a [`History`] and asks for its
//! [`LinearizabilityResult`]. etcd's responses carry the store's revision, which orders all writes,
//! so a search is needed only for operations with an unknown outcome. This module must not depend
//! on the members, the network or the store's implementation.

mod brute_force;
mod history;
mod model;
mod observed;
mod op;
mod order;
mod random;
mod replay;
mod search;

pub use brute_force::is_linearizable;
pub use history::{Explanation, History, Inconsistency, LinearizabilityResult, OpId, Record};
pub use op::{Compare, CompareTarget, Op, OpResponse, Outcome, Pair, Txn};
pub use random::{random_long_history, random_short_history};
