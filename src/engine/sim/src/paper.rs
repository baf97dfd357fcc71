//! Clusters as the Raft paper has them: members know each other from the start, and their logs are
//! empty, or as a figure shows them.

use super::{Config, MemberConfig};
use etcd::{
    State, api,
    record::{Act, InternalRequest},
};
use raft::{Entries, Entry, EntryKind};
use units::{Index, NodeId, Term};

/// Entries that a log can begin with.
pub const LOG_MAX: usize = 30;

/// The key that every such entry writes.
const KEY: &[u8] = b"x";

/// What such members know before anything happens.
pub(super) fn founded(config: &Config, ids: &[NodeId], state: State) -> State {
    let member = |(id, member): (&NodeId, &MemberConfig)| api::Member {
        id: id.0,
        name: member.name.clone(),
        peer_urls: vec![member.peer_url.clone()],
        client_urls: vec![member.client_url.clone()],
        is_learner: false,
    };
    let members = ids.iter().zip(&config.members).map(member);
    state.founded(members, config.flags.release.cluster_version())
}

/// A log whose entries have these terms: each writes its term.
pub(super) fn log(terms: &[Term]) -> Entries {
    let mut entries = Entries::after(Index(0));
    for (index, term) in (1..).zip(terms) {
        let put = api::PutRequest {
            key: KEY.into(),
            value: term.0.to_string().into(),
            ..api::PutRequest::default()
        };
        let request = InternalRequest {
            header: None,
            act: Some(Act::Put(put)),
        };
        entries.push(Entry {
            term: *term,
            index: Index(index),
            kind: EntryKind::Normal,
            data: request.to_bytes(),
        });
    }
    entries
}

/// Whether Raft can come to such logs: terms never decrease, and two logs with the same entry are
/// equal up to it.
pub fn can_be(logs: &[Vec<Term>]) -> bool {
    let fits = |log: &Vec<Term>| {
        let begins = log.first().is_none_or(|term| term.0 > 0);
        begins && log.len() <= LOG_MAX && log.is_sorted()
    };
    let agree = |one: &[Term], other: &[Term]| {
        let shared = one.iter().zip(other).rposition(|(one, other)| one == other);
        shared.is_none_or(|last| one[..=last] == other[..=last])
    };
    logs.iter().all(fits)
        && logs
            .iter()
            .all(|one| logs.iter().all(|other| agree(one, other)))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn logs(rows: &[&[u64]]) -> Vec<Vec<Term>> {
        let log = |row: &&[u64]| row.iter().copied().map(Term).collect();
        rows.iter().map(log).collect()
    }

    #[test]
    fn logs_that_raft_cannot_come_to_are_none() {
        assert!(can_be(&logs(&[&[1, 1, 4], &[1, 2, 2, 3], &[]])));
        assert!(!can_be(&logs(&[&[2, 1]])), "terms decrease");
        assert!(!can_be(&logs(&[&[0, 1]])), "no entry is of term 0");
        assert!(
            !can_be(&logs(&[&[1, 4], &[2, 4]])),
            "same entry, another one before it"
        );
    }
}
