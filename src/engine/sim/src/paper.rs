//! Sets up clusters as the Raft paper describes them: members know each other from the start, and
//! their logs are either empty or taken from one of the paper's figures.

use super::{Config, MemberConfig};
use etcd::{
    State, api,
    record::{Act, InternalRequest},
};
use raft::{Entries, Entry, EntryKind};
use units::{Index, NodeId, Term};

/// The maximum number of entries in a member's initial log.
pub const LOG_MAX: usize = 30;

/// The key that every entry of an initial log writes.
const INITIAL_ENTRY_KEY: &[u8] = b"x";

/// Returns `state` with all members and the cluster version already set, so that no bootstrap
/// entries are needed.
pub(super) fn initial_state(config: &Config, ids: &[NodeId], state: State) -> State {
    let member = |(id, member): (&NodeId, &MemberConfig)| api::Member {
        id: id.0,
        name: member.name.clone(),
        peer_urls: vec![member.peer_url.clone()],
        client_urls: vec![member.client_url.clone()],
        is_learner: false,
    };
    let members = ids.iter().zip(&config.members).map(member);
    state.with_initial_members(members, config.flags.release.cluster_version())
}

/// Builds a log with one entry per element of `terms`. Each entry puts its own term under the key
/// `x`.
pub(super) fn log_from_terms(terms: &[Term]) -> Entries {
    let mut entries = Entries::starting_after(Index(0));
    for (index, term) in (1..).zip(terms) {
        let put = api::PutRequest {
            key: INITIAL_ENTRY_KEY.into(),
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

/// Whether Raft could produce these logs, each given as the terms of its entries. Terms must be
/// positive and never decrease. If two logs have the same term at some index, they must be
/// identical up to that index. No log may exceed `LOG_MAX` entries.
pub fn are_valid_logs(logs: &[Vec<Term>]) -> bool {
    let is_well_formed = |log: &Vec<Term>| {
        let has_no_term_zero = log.first().is_none_or(|term| term.0 > 0);
        has_no_term_zero && log.len() <= LOG_MAX && log.is_sorted()
    };
    let logs_match = |one: &[Term], other: &[Term]| {
        let shared = one.iter().zip(other).rposition(|(one, other)| one == other);
        shared.is_none_or(|last| one[..=last] == other[..=last])
    };
    logs.iter().all(is_well_formed)
        && logs
            .iter()
            .all(|one| logs.iter().all(|other| logs_match(one, other)))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn logs(rows: &[&[u64]]) -> Vec<Vec<Term>> {
        let log = |row: &&[u64]| row.iter().copied().map(Term).collect();
        rows.iter().map(log).collect()
    }

    #[test]
    fn initial_logs_are_rejected_if_raft_could_not_produce_them() {
        assert!(are_valid_logs(&logs(&[&[1, 1, 4], &[1, 2, 2, 3], &[]])));
        assert!(!are_valid_logs(&logs(&[&[2, 1]])), "terms decrease");
        assert!(!are_valid_logs(&logs(&[&[0, 1]])), "no entry is of term 0");
        assert!(
            !are_valid_logs(&logs(&[&[1, 4], &[2, 4]])),
            "same entry, another one before it"
        );
    }
}
