//! Explains why a console entry happened.
//!
//! [`explain`] replays the entry's part of the session on a copy, which records [facts](sim::facts).
//! One module for each kind of entry then picks the facts that belong to it. The invariants are:
//!
//! 1. Each sentence is a typed claim. Its members get their names only when it is drawn.
//! 2. Each arrow is a recorded message, with its recorded fate.
//! 3. A fact belongs to an entry through an ID, or because one simulation step contains both. Being close in
//!    time is not enough.
//! 4. A replay starts at a recorded cause, and ends when the outcome's messages have their fates.
//! 5. Nothing after the playhead is used, and the session does not change.
//!
//! `tests/truth` checks each claim against the simulator's own record.

mod answer;
mod builder;
mod call;
mod cluster;
mod election;
mod entry;
mod expiry;
mod faults;
mod lock;
mod model;
mod progress;
mod read;
mod recorder;
mod recording;
mod result;
mod round;
mod step;
mod step_down;
mod subject;
mod values;
mod watch;
mod write;

pub use answer::{Advice, Answer, Loss, LossReason, Win};
pub use election::start_of_election;
pub use lock::{joins_lock_queue, key_first_in_line};
pub use model::{Arrow, Explanation, Fate, Lane, MemberState, Row, WAIT_MIN};
pub use step::{CutLink, LogEnd, Refusal, Step};
pub use subject::{Subject, is_explainable, latest_outcome, main_subject, rpc_name, subjects};
pub use values::{Condition, Failure, Quoted, Span, quote};

use session::{Session, model::EntryRequest, view::RequestKey};
use sim::Owner;

/// Explains the last request of a console entry that failed, if there is one. A command can also fail for a reason
/// of its own.
pub fn explain_failure(session: &Session, entry: u64) -> Option<Explanation> {
    let has_failed = |subject: &&Subject| match subject {
        Subject::Request(EntryRequest {
            key: RequestKey::Call(run, number),
            ends_stream,
            ..
        }) => {
            *ends_stream
                || matches!(
                    session.recent_call((*run, *number)),
                    Some((_, Some(Err(_))))
                )
        }
        _ => false,
    };
    Some(explain(
        session,
        subjects(session, entry).iter().rfind(has_failed)?,
    ))
}

pub fn explain(session: &Session, subject: &Subject) -> Explanation {
    match *subject {
        Subject::Request(request) => match request.key {
            RequestKey::Call(run, number) => call::explain(session, (Owner(run), number), request),
            RequestKey::Event(run, number, revision) => {
                watch::explain(session, (Owner(run), number), revision, request)
            }
            RequestKey::Entry(index) => entry::explain(session, index, request),
        },
        Subject::Election { candidate, round } => election::explain(session, candidate, round),
        Subject::StepDown(decision) => step_down::explain(session, decision),
        Subject::OldEntry(decision) => cluster::explain_old_entry(session, decision),
        Subject::Quorum(at) => cluster::explain_quorum(session, at),
    }
}
