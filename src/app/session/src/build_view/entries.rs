//! What an entry of the log was asked for, as a line, and the revision that it made.

use etcd::{
    State,
    api::{LeaseGrantRequest, Request},
    record::{Act, InternalRequest},
};
use forms::Asked;
use raft::Entry;
use units::{Index, Release};

/// Characters of a request in one picture: a value may have megabytes.
const ASKED_MAX: usize = 200;

/// The beginning of the line of etcdctl that asks for it; `None` if etcdctl cannot.
pub(crate) fn line_of(asked: &Asked, release: Release) -> Option<String> {
    let line = forms::etcdctl(asked, release).ok()?;
    Some(line.lines().next()?.chars().take(ASKED_MAX).collect())
}

/// The same for what an entry does.
pub(crate) fn asked(entry: &Entry, release: Release) -> Option<String> {
    let request = match InternalRequest::from_bytes(&entry.data)?.act? {
        // Clients leave the id to the member.
        Act::LeaseGrant(grant) => Request::LeaseGrant(LeaseGrantRequest { id: 0, ..grant }),
        act => request(act)?,
    };
    line_of(&Asked::Call(request), release)
}

/// The request that became an entry.
pub(crate) fn request(act: Act) -> Option<Request> {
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

/// The first revision that no entry before `index` made, as `state` remembers it.
fn revision_from(state: &State, index: Index) -> u64 {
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

/// The revision that the entry at `index` made.
pub(crate) fn revision_of(state: &State, index: Index) -> Option<u64> {
    last_revision(state, (index, index))
}

/// The last revision that one of these entries made.
pub(crate) fn last_revision(state: &State, (first, last): (Index, Index)) -> Option<u64> {
    let revision = revision_from(state, last.next()) - 1;
    let made = state.origin(revision)?.index;
    (first..=last).contains(&made).then_some(revision)
}
