//! Everything that changes a session from outside, and the journal that records it.

pub(crate) mod activity;
mod dispatch;
pub(crate) mod external;
pub(crate) mod handlers;
pub(crate) mod input;
pub(crate) mod journal;
pub(crate) mod program_fault;
pub(crate) mod refusal;
