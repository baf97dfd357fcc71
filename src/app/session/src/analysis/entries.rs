//! Maps Raft log entries to the etcdctl commands that cause them and the revisions that they
//! create.

use etcd::{
    State,
    api::{LeaseGrantRequest, Request},
    record::{Act, InternalRequest},
};
use forms::ClientRequest;
use raft::Entry;
use units::{Index, Release};

/// The maximum number of characters shown of a command, because a value can be megabytes long.
const COMMAND_CHARS_MAX: usize = 200;

/// Returns the truncated first line of the etcdctl command for a request, or `None` if etcdctl has
/// no equivalent.
pub(crate) fn request_command_line(request: &ClientRequest, release: Release) -> Option<String> {
    let line = forms::etcdctl(request, release).ok()?;
    Some(
        line.lines()
            .next()?
            .chars()
            .take(COMMAND_CHARS_MAX)
            .collect(),
    )
}

/// Returns the truncated etcdctl command that would create `entry`, or `None` if there is none.
pub(crate) fn entry_command_line(entry: &Entry, release: Release) -> Option<String> {
    let request = match InternalRequest::from_bytes(&entry.data)?.act? {
        // Clients let the member choose the lease ID.
        Act::LeaseGrant(grant) => Request::LeaseGrant(LeaseGrantRequest { id: 0, ..grant }),
        act => to_request(act)?,
    };
    request_command_line(&ClientRequest::Call(request), release)
}

/// Converts a logged operation back into a client request. Returns `None` for auth and internal
/// operations.
pub(crate) fn to_request(act: Act) -> Option<Request> {
    Some(match act {
        Act::Put(put) => Request::Put(put),
        Act::DeleteRange(delete) => Request::DeleteRange(delete),
        Act::Txn(txn) => Request::Txn(txn),
        Act::Compaction(compact) => Request::Compact(compact),
        Act::LeaseGrant(grant) => Request::LeaseGrant(grant),
        Act::LeaseRevoke(revoke) => Request::LeaseRevoke(revoke),
        Act::Alarm(alarm) => Request::Alarm(alarm),
        _ => return None,
    })
}

/// Returns the first revision created by the log entry at `index` or a later entry. If there is
/// none, returns the store's next revision.
fn first_revision_at_or_after_entry(state: &State, index: Index) -> u64 {
    let (mut low, mut high) = (2, state.store.revision() + 1);
    while low < high {
        let middle = low + (high - low) / 2;
        match state.origin(middle) {
            Some(origin) if origin.index < index => low = middle + 1,
            Some(_) | None => high = middle,
        }
    }
    low
}

/// Returns the revision that the entry at `index` created, or `None` if it created none.
pub(crate) fn revision_created_by_entry(state: &State, index: Index) -> Option<u64> {
    last_revision_created_by_entries(state, (index, index))
}

/// Returns the last revision created by the entries from `first` to `last` inclusive, or `None` if
/// they created none.
pub(crate) fn last_revision_created_by_entries(
    state: &State,
    (first, last): (Index, Index),
) -> Option<u64> {
    let revision = first_revision_at_or_after_entry(state, last.next()) - 1;
    let origin_index = state.origin(revision)?.index;
    (first..=last).contains(&origin_index).then_some(revision)
}
