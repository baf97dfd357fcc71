//! Records how recent writes ended and what the latest read returned, for the diagrams. The general
//! request history cannot be used for this, because the commands of one line overwrite each other
//! there. This data is not part of any state hash.

use std::sync::Arc;

use super::exchange::MAX_STORED_KEYS;
use crate::{
    analysis::MemberLog,
    scene::Scene,
    view::{ReadResult, RequestOutcome},
};
use etcd::api::{Error, KeyValue, Request, Response};
use forms::ClientRequest;
use sim::{Owner, Trail};
use units::{Index, Term};

/// More log entries than any diagram shows.
pub(crate) const ENTRIES_MAX: usize = 64;

#[derive(Clone, Debug, Default)]
pub(crate) struct Outcomes {
    /// Increases with every change to the other fields.
    pub(crate) version: u64,
    /// The outcomes of recent log entries, except for those that were simply applied.
    pub(crate) by_entry: Vec<((Term, Index), RequestOutcome)>,
    /// The latest write's outcome, and its log index or else the applied index at that time.
    pub(crate) write: Option<(Index, RequestOutcome)>,
    /// The latest read's result, and the applied index at that time.
    pub(crate) read: Option<(Index, ReadResult)>,
}

const fn is_write(request: &ClientRequest) -> bool {
    matches!(
        request,
        ClientRequest::Call(
            Request::Put(_)
                | Request::DeleteRange(_)
                | Request::Txn(_)
                | Request::Compact(_)
                | Request::LeaseGrant(_)
                | Request::LeaseRevoke(_)
        )
    )
}

/// Returns the outcome of a write, or `None` if it was applied but its response was lost.
fn classify(result: &Result<Response, Error>, trail: Option<&Trail>) -> Option<RequestOutcome> {
    let has_changes = trail.is_some_and(|trail| trail.revision.is_some());
    Some(match result {
        Ok(Response::Txn(txn)) => RequestOutcome::Branch {
            succeeded: txn.succeeded,
            has_changes,
        },
        Ok(Response::DeleteRange(delete)) if delete.deleted == 0 => RequestOutcome::DeletedNothing,
        Ok(_) => RequestOutcome::Applied,
        Err(error) if error.code().is_outcome_unknown() => {
            return trail
                .is_none_or(|trail| trail.entry.is_none())
                .then_some(RequestOutcome::Unknown);
        }
        Err(error) if has_changes => RequestOutcome::AppliedWithError(error.to_string()),
        Err(error) => RequestOutcome::Rejected(error.to_string()),
    })
}

impl Scene {
    fn outcomes_mut(&mut self) -> &mut Outcomes {
        let outcomes = Arc::make_mut(&mut self.outcomes);
        outcomes.version += 1;
        outcomes
    }

    /// Forgets the results that a new request supersedes.
    pub(crate) fn supersede_outcomes(&mut self, request: &ClientRequest) {
        if self.outcomes.read.is_some() {
            self.outcomes_mut().read = None;
        }
        if is_write(request) {
            self.outcomes_mut().write = None;
        }
    }

    pub(crate) fn record_outcome(&mut self, run: u64, call: u32, result: &Result<Response, Error>) {
        let Some(exchange) = self.exchanges.get(&(run, call)) else {
            return;
        };
        let applied = self
            .world
            .nodes()
            .map(|node| MemberLog::new(node).applied_index());
        let applied = applied.max().unwrap_or_default();
        if is_write(&exchange.request) {
            // An older trail belongs to an earlier command of the same line.
            let trail = self.world.request_trail_of_call(Owner(run), call);
            let trail = trail.filter(|trail| trail.named >= exchange.sent_at);
            let entry = trail.and_then(|trail| trail.entry);
            let Some(outcome) = classify(result, trail) else {
                return;
            };
            let outcomes = self.outcomes_mut();
            if let Some(entry) = entry.filter(|_| outcome != RequestOutcome::Applied) {
                outcomes.by_entry.truncate(ENTRIES_MAX);
                outcomes.by_entry.insert(0, (entry, outcome.clone()));
            }
            outcomes.write = Some((entry.map_or(applied, |(_, index)| index), outcome));
        } else if let Ok(Response::Range(range)) = result
            && self.has_command_argument(run, "get")
        {
            let version = |kv: &KeyValue| (kv.key.clone(), kv.mod_revision.cast_unsigned());
            let read = ReadResult {
                count: range.kvs.len(),
                versions: range
                    .kvs
                    .iter()
                    .take(MAX_STORED_KEYS)
                    .map(version)
                    .collect(),
            };
            self.outcomes_mut().read = Some((applied, read));
        }
    }

    /// Returns whether the command line of `run` has this argument. It tells a request that the user
    /// asked for from one that a lock or an election makes internally.
    pub(super) fn has_command_argument(&self, run: u64, argument: &str) -> bool {
        self.command_of_run(run)
            .is_some_and(|command| command.text.split(' ').any(|word| word == argument))
    }
}
