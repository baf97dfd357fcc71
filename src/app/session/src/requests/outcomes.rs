//! Records how recent writes ended and what the latest read returned, for the diagrams. The general
//! request history cannot be used for this, because the commands of one line overwrite each other
//! there. This data is not part of any state hash.

use std::sync::Arc;

use super::exchange::MAX_STORED_KEYS;
use crate::{
    analysis::{MemberLog, newest_state},
    model::StaleRead,
    scene::Scene,
    view::{ReadResult, RequestOutcome},
};
use etcd::api::{Error, KeyValue, RangeResponse, Request, Response};
use forms::ClientRequest;
use sim::{Owner, Trail};
use units::{Index, LeaseId, NodeId, Term};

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
    /// Set along with `read` if that result was stale.
    pub(crate) stale_read: Option<StaleRead>,
}

const fn is_write(request: &ClientRequest) -> bool {
    match request {
        // The cleanup procedure sends this only to wait for an earlier compaction, and expects an error.
        ClientRequest::Call(Request::Compact(compact)) => {
            compact.revision != 0 || !compact.physical
        }
        ClientRequest::Call(
            Request::Put(_)
            | Request::DeleteRange(_)
            | Request::Txn(_)
            | Request::LeaseGrant(_)
            | Request::LeaseRevoke(_),
        ) => true,
        _ => false,
    }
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
        Err(error) if has_changes => RequestOutcome::AppliedWithError(error.clone()),
        Err(error) => RequestOutcome::Rejected(Some(error.clone())),
    })
}

impl Scene {
    fn outcomes_mut(&mut self) -> &mut Outcomes {
        let outcomes = Arc::make_mut(&mut self.outcomes);
        outcomes.version += 1;
        outcomes
    }

    /// Lets the cluster diagram report on a new fault instead.
    pub(crate) fn forget_stale_read(&mut self) {
        if self.outcomes.stale_read.is_some() {
            self.outcomes_mut().stale_read = None;
        }
    }

    /// Forgets the results that a new request supersedes.
    pub(crate) fn supersede_outcomes(&mut self, request: &ClientRequest) {
        if self.outcomes.read.is_some() {
            let outcomes = self.outcomes_mut();
            (outcomes.read, outcomes.stale_read) = (None, None);
        }
        if is_write(request) && !self.is_cleanup_after_failed_comparison(request) {
            self.outcomes_mut().write = None;
        }
    }

    /// Returns whether the request revokes a lease that is gone, right after a transaction's comparison
    /// failed. A client that has lost its lock does this as it closes its session. Its error would hide why the
    /// write failed.
    fn is_cleanup_after_failed_comparison(&self, request: &ClientRequest) -> bool {
        let ClientRequest::Call(Request::LeaseRevoke(revoke)) = request else {
            return false;
        };
        matches!(
            self.outcomes.write,
            Some((
                _,
                RequestOutcome::Branch {
                    succeeded: false,
                    ..
                }
            ))
        ) && newest_state(self).is_some_and(|state| state.lessor.get(LeaseId(revoke.id)).is_none())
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
            let is_cleanup = self.is_cleanup_after_failed_comparison(&exchange.request)
                && result.is_err()
                && exchange.source_line > 0;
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
            if !is_cleanup {
                outcomes.write = Some((entry.map_or(applied, |(_, index)| index), outcome));
            }
        } else if let Ok(Response::Range(range)) = result
            // A lock or an election also reads, but the user did not ask for that.
            && exchange.sender.verb == "get"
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
            let stale_read = self.find_stale_value(range, exchange.revision_at_send);
            let outcomes = self.outcomes_mut();
            (outcomes.read, outcomes.stale_read) = (Some((applied, read)), stale_read);
        }
    }

    /// Returns a value in the response that the cluster had replaced or deleted by `revision`.
    fn find_stale_value(&self, range: &RangeResponse, revision: u64) -> Option<StaleRead> {
        let header = range
            .header
            .filter(|header| header.revision.cast_unsigned() < revision)?;
        let store = &newest_state(self)?.store;
        let is_stale = |kv: &&KeyValue| {
            let newest = store.changes_newest_first(&kv.key, revision).next();
            newest.is_some_and(|change| change.revision().main > header.revision.cast_unsigned())
        };
        Some(StaleRead {
            member: self.world.member_index(NodeId(header.member_id))?,
            value: range.kvs.iter().find(is_stale)?.value.clone(),
        })
    }
}
