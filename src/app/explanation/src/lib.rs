//! Explains why a console entry happened.
//!
//! [`explain`] replays the entry's stretch of the session on a copy, which records [facts](sim::facts).
//! One module for each kind of entry then picks the facts that belong to it. The invariants are:
//!
//! 1. Each arrow is a recorded message, with its recorded fate.
//! 2. A fact belongs to an entry through an ID, or because one simulation step contains both. Being close in
//!    time is not enough.
//! 3. Nothing after the playhead is used, and the session does not change.

mod builder;
mod call;
mod cluster;
mod election;
mod expiry;
mod lock;
mod model;
mod read;
mod recording;
mod result;
mod round;
mod sentences;
mod step_down;
mod subject;
mod watch;
mod write;

pub use lock::{joins_lock_queue, key_first_in_line};
pub use model::{Arrow, Explanation, Fate, Lane, MemberState, Row, WAIT_MIN};
pub use sentences::{Advice, Answer, Span, Step, quote};
pub use subject::{Subject, is_explainable, latest_outcome, main_subject, rpc_name, subjects};

use session::{Session, view::RequestKey};

pub fn explain(session: &Session, subject: &Subject) -> Explanation {
    match subject {
        Subject::Request { request, at } => match request.key {
            RequestKey::Call(run, number) => {
                call::explain(session, (sim::Owner(run), number), *request)
            }
            RequestKey::Event(run, number, revision) => watch::explain(
                session,
                (sim::Owner(run), number),
                revision,
                (request.since, *at),
            ),
            RequestKey::Entry(index) => expiry::explain(session, index, (request.since, *at)),
        },
        Subject::Election { candidate, at } => election::explain(session, candidate, *at),
        Subject::StepDown { leader, at } => step_down::explain(session, leader, *at),
        Subject::Quorum { at } => cluster::explain_quorum(session, *at),
        Subject::OldEntry { leader, at } => cluster::explain_old_entry(session, leader, *at),
    }
}
