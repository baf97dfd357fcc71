//! Recognizes the keys of locks and elections, and finds out whose turn it is.
//!
//! A client of clientv3's `concurrency` package creates the key `<name>/<lease ID in hex>` with that
//! lease. It holds the lock once every key with that prefix that was created earlier is deleted.

use crate::{Session, analysis::best_informed_member, scene::Scene};
use etcd::store::Store;
use sim::Node;
use units::LeaseId;

/// Returns the prefix that a key competes for, if it is the key of a lock or an election.
pub(super) fn contested_prefix(key: &[u8], lease: LeaseId) -> Option<&[u8]> {
    let id = (lease != LeaseId::NONE).then(|| format!("{:x}", lease.0))?;
    key.strip_suffix(id.as_bytes())
        .filter(|prefix| prefix.ends_with(b"/"))
}

/// Returns the revision from which no key with `prefix` is older than one created in revision
/// `created`. Returns `None` if such a key still exists.
pub(super) fn turn_revision(store: &Store, prefix: &[u8], created: u64) -> Option<u64> {
    let mut turn = created;
    for key in store.keys(prefix).take_while(|key| key.starts_with(prefix)) {
        let before = store.changes_newest_first(key, created - 1).next();
        if before.is_some_and(|change| !change.is_tombstone()) {
            let later = store
                .changes_newest_first(key, u64::MAX)
                .take_while(|change| change.revision().main >= created);
            let deletion = later.filter(|change| change.is_tombstone()).last()?;
            turn = turn.max(deletion.revision().main);
        }
    }
    Some(turn)
}

impl Scene {
    /// Whether the key that `lease` has in a lock or an election is the oldest one there.
    pub(super) fn has_turn(&self, lease: LeaseId) -> bool {
        let Some(state) = self.world.node(best_informed_member(self)).map(Node::state) else {
            return false;
        };
        let mut keys = state
            .lessor
            .get(lease)
            .into_iter()
            .flat_map(|lease| lease.keys.iter());
        keys.any(|key| {
            let newest = state.store.changes_newest_first(key, u64::MAX).next();
            let claim = contested_prefix(key, lease).zip(newest);
            claim.is_some_and(|(prefix, change)| {
                turn_revision(&state.store, prefix, change.to_key_version().create).is_some()
            })
        })
    }
}

impl Session {
    /// Returns whether a lock's key held the lock at `revision`, or `None` for any other key.
    pub fn holds_lock(&self, member: usize, key: &[u8], revision: u64) -> Option<bool> {
        let store = &self.scene.world().node(member)?.state().store;
        let version = store
            .changes_newest_first(key, revision)
            .next()?
            .to_key_version();
        let prefix = contested_prefix(key, version.lease).filter(|_| version.value.is_empty())?;
        Some(turn_revision(store, prefix, version.create).is_some_and(|turn| turn <= revision))
    }
}

/// Whether a revision only put the key of a lock or an election. Its client sends a transaction for
/// that, which the user never typed.
pub(super) fn is_claim(store: &Store, revision: u64) -> bool {
    let mut changes = store.changes_in_revision_range(revision..=revision);
    let is_first_a_claim = changes.next().is_some_and(|change| {
        contested_prefix(change.key(), change.to_key_version().lease).is_some()
    });
    is_first_a_claim && changes.next().is_none()
}
