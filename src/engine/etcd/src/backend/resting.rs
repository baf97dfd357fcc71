//! The files of a member that ran: what a stopped process leaves, and what a copy of a running
//! one's folder holds.

use super::{
    Buckets, DataDir, image_of, legacy,
    wal::{self, Founded},
};
use crate::{Identity, State, api::Member};
use raft::HardState;

/// Writes out a member's state as it stands. Its log has been cut behind all that the database
/// holds, as etcd cuts it now and then.
#[must_use]
pub fn resting(identity: &Identity, state: &State, hard_state: HardState) -> DataDir {
    let (index, term) = (state.consistent_index().0, state.term.0);
    let members: Vec<Member> = state.stored.values().cloned().collect();
    let voters = &state.configuration.voters.incoming;
    let pages = state.file_bytes() / crate::pages::PAGE;
    DataDir {
        database: image_of(&Buckets::of(state), index.saturating_mul(2), pages),
        log: wal::resting(&Founded {
            member: identity.id.0,
            cluster: identity.cluster,
            vote: hard_state.vote.0,
            term: hard_state.term.0.max(term),
            index,
            snapshot_term: term,
            voters: voters.iter().map(|id| id.0).collect(),
            goes_on: false,
        }),
        snapshot: (
            format!("{term:016x}-{index:016x}.snap"),
            legacy::snapshot(&members, (index, term)),
        ),
    }
}
