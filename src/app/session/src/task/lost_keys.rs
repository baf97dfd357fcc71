//! Finds the keys that a challenge began with, and that the user has lost since.

use super::{START_TIME, TaskKind, plan::Plan};
use crate::Session;
use etcd::{State, api::KeyValue};

/// Returns the keys of `initial`, the state at the start of the challenge, that `current` has lost. Keys with
/// a lease are left out, since they expire by themselves.
pub(super) fn find_lost_keys(
    session: &Session,
    plan: &Plan,
    initial: &State,
    current: &State,
) -> Vec<String> {
    // The restore that the backup challenge asks for undoes whatever happened before it.
    let replacements = session.data_replacements(START_TIME);
    let earlier: Vec<Session> = replacements
        .filter(|_| plan.task.kind != TaskKind::Backup)
        .filter_map(|at| session.just_before(at.stamp.time))
        .collect();
    let states = || {
        let nodes = earlier.iter().flat_map(|moment| moment.world().nodes());
        nodes.map(sim::Node::state).chain([current])
    };
    // If one survivor missed the last write, copying that key from another is one way to recover it.
    let missed = plan.behind.and(plan.key_values.last());
    let is_lost = |pair: &KeyValue| {
        let may_recreate = missed.is_some_and(|(key, _)| pair.key == key.as_bytes());
        !has_value(current, pair)
            || states().any(|state| {
                was_destroyed(state, pair) || !may_recreate && was_recreated(state, initial, pair)
            })
    };
    permanent_pairs(initial)
        .filter(is_lost)
        .map(|pair| String::from_utf8_lossy(&pair.key).into_owned())
        .collect()
}

pub(super) fn permanent_pairs(state: &State) -> impl Iterator<Item = KeyValue> {
    state
        .store
        .pairs(b"\0", b"\0")
        .filter(|pair| pair.lease == 0)
}

/// Returns whether the key has this value, and is not going to expire.
pub(super) fn has_value(state: &State, pair: &KeyValue) -> bool {
    let found = state.store.get(&pair.key);
    found.is_some_and(|found| found.value == pair.value && found.lease == 0)
}

/// Returns whether the key was deleted or overwritten after it had this value.
fn was_destroyed(state: &State, pair: &KeyValue) -> bool {
    let later = pair.mod_revision.cast_unsigned() + 1..=u64::MAX;
    let versions = state.store.key_versions(&pair.key, later);
    versions
        .iter()
        .any(|version| version.is_tombstone() || version.value != pair.value)
}

/// Returns whether the key exists, but was created by another request than in `initial`. Its revision alone
/// would not show that in a new cluster.
fn was_recreated(state: &State, initial: &State, pair: &KeyValue) -> bool {
    let request = |state: &State| {
        let origin = state.origin(pair.create_revision.cast_unsigned());
        origin.map(|origin| origin.request)
    };
    state.store.get(&pair.key).is_some_and(|found| {
        found.create_revision != pair.create_revision
            || request(state).is_some() && request(state) != request(initial)
    })
}
