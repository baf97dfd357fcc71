//! Builds the detail view of one key at one revision: its fields, its history and the command that
//! wrote it.

use bytes::Bytes;

use crate::{
    Session,
    analysis::{MemberLog, best_informed_member, leader_index},
    scene::Scene,
    view::{HistoryRow, KeyDetail, RevisionOrigin},
};
use etcd::{
    auth::Auth,
    record::{Act, InternalRequest},
    store::KeyVersion,
};
use sim::{Node, Owner};
use units::{LeaseId, Micros, Revision};

/// The maximum number of revisions shown in a key's history. The newest are kept.
const HISTORY_MAX: usize = 200;

impl Session {
    /// Returns up to `limit` keys that start with `prefix`, each with its modification revision.
    /// They come from the leader or, without a leader, from the most up-to-date available member.
    pub fn keys(&self, prefix: &[u8], limit: usize) -> Vec<(Bytes, u64)> {
        let Some(node) = self.scene.world().node(best_informed_member(&self.scene)) else {
            return Vec::new();
        };
        let from: &[u8] = if prefix.is_empty() { b"\0" } else { prefix };
        let pairs = node.state().store.pairs(from, b"\0");
        pairs
            .take_while(|pair| pair.key.starts_with(prefix))
            .take(limit)
            .map(|pair| (pair.key, u64::try_from(pair.mod_revision).unwrap_or(0)))
            .collect()
    }

    /// Returns the names of all etcd users.
    pub fn users(&self) -> Vec<String> {
        let auth = auth_state(&self.scene);
        auth.map_or_else(Vec::new, |auth| auth.users.keys().cloned().collect())
    }

    /// Returns the names of all etcd roles.
    pub fn roles(&self) -> Vec<String> {
        let auth = auth_state(&self.scene);
        auth.map_or_else(Vec::new, |auth| auth.roles.keys().cloned().collect())
    }
}

/// Returns the users and roles of the member that the panels show by default.
fn auth_state(scene: &Scene) -> Option<&Auth> {
    let node = scene.world().node(best_informed_member(scene))?;
    Some(&node.state().auth)
}

/// The maximum number of future changes to show in a key's history when the user has rewound the
/// session.
const FUTURE_ROWS_MAX: usize = 20;
const FUTURE_SCAN_MAX: usize = 10_000;

impl Session {
    /// Returns the details of the last change to `key` at or before revision `at` in a member's
    /// store, or `None` if there is none.
    pub fn key_detail(&self, member: usize, key: &[u8], at: Revision) -> Option<KeyDetail> {
        let (scene, tip) = (&self.scene, self.scene_at_branch_end());
        let node = scene.world().node(member)?;
        let store = &node.state().store;
        let dot = store
            .changes_newest_first(key, at.main)
            .find(|change| change.revision() <= at)?
            .to_key_version();
        let origin = node.state().origin(dot.revision.main);
        let mut changes = store.changes_newest_first(key, u64::MAX);
        let newest = changes.by_ref().take(HISTORY_MAX);
        let mut history: Vec<HistoryRow> = newest
            .map(|change| history_row(scene, node, change.to_key_version()))
            .collect();
        history.reverse();
        let newest = history.last().map(|row| (row.revision, row.lease));
        let remaining = remaining_ttl(scene, dot.lease);
        let is_still_attached = newest.is_some_and(|newest| newest.1 == dot.lease);
        let expires_at = remaining
            .filter(|_| is_still_attached)
            .map(|time| scene.world().now() + time);
        Some(KeyDetail {
            key: Bytes::copy_from_slice(key),
            at: dot.revision,
            tombstone: dot.is_tombstone(),
            create: dot.create,
            modified: dot.revision.main,
            version: dot.version,
            lease: dot.lease,
            lease_left: remaining,
            lessor: leader_name(scene),
            runs_out: expires_at,
            index: origin.map(|origin| origin.index),
            term: origin.map(|origin| origin.term),
            by: origin.and_then(|origin| change_origin(scene, node, origin)),
            complete: changes.next().is_none(),
            history,
            later: key_changes_after_playhead(scene, tip, member, key),
            value: dot.value,
        })
    }
}

/// Returns the changes to a key after the playhead on the current branch, oldest first.
fn key_changes_after_playhead(
    scene: &Scene,
    tip: &Scene,
    member: usize,
    key: &[u8],
) -> Vec<HistoryRow> {
    let nodes = scene.world().node(member).zip(tip.world().node(member));
    let Some((now, end)) = nodes.filter(|_| tip.stamp() != scene.stamp()) else {
        return Vec::new();
    };
    let head = now.state().store.revision();
    let store = &end.state().store;
    let after = store
        .changes_newest_first(key, u64::MAX)
        .take(FUTURE_SCAN_MAX);
    let mut later: Vec<_> = after
        .take_while(|change| change.revision().main > head)
        .collect();
    later.reverse();
    later.truncate(FUTURE_ROWS_MAX);
    let rows = later.into_iter();
    rows.map(|change| history_row(tip, end, change.to_key_version()))
        .collect()
}

fn leader_name(scene: &Scene) -> String {
    let leader_node = leader_index(scene).and_then(|leader_node| scene.world().node(leader_node));
    leader_node.map_or_else(String::new, |node| node.identity().name.clone())
}

fn history_row(scene: &Scene, node: &Node, dot: KeyVersion) -> HistoryRow {
    let origin = node.state().origin(dot.revision.main);
    let trail = origin.and_then(|origin| scene.world().trail(origin.request));
    let typed = trail.and_then(|trail| scene.command_of_run(trail.owner.0));
    HistoryRow {
        create: dot.create,
        lease: dot.lease,
        shell: typed.map(|typed| typed.shell.clone()),
        ran_out: dot.is_tombstone() && trail.is_some_and(|trail| trail.owner == Owner::UNTRACED),
        revision: dot.revision,
        version: dot.version,
        tombstone: dot.is_tombstone(),
        time: trail.and_then(|trail| trail.applied),
        compacted: dot.compacted,
        value: dot.value,
    }
}

fn remaining_ttl(scene: &Scene, lease: LeaseId) -> Option<Micros> {
    let world = scene.world();
    let node = world.node(leader_index(scene)?)?;
    let expires = node.state().lessor.expiry(lease)?;
    Some(node.clock().true_time_of(expires).since(world.now()))
}

/// Returns what caused a change to a key: a shell command or a lease revocation. Returns `None` if
/// the cause is no longer known.
fn change_origin(scene: &Scene, node: &Node, origin: etcd::Origin) -> Option<RevisionOrigin> {
    let trail = scene.world().trail(origin.request)?;
    let time = trail.applied.unwrap_or_default();
    if let Some(typed) = scene.command_of_run(trail.owner.0) {
        return Some(RevisionOrigin {
            shell: Some(typed.shell.clone()),
            line: typed.text.clone(),
            time,
        });
    }
    let entry = MemberLog::new(node).get(origin.index)?;
    let Act::LeaseRevoke(revoke) = InternalRequest::from_bytes(&entry.data)?.act? else {
        return None;
    };
    let line = format!("LeaseRevoke {}", LeaseId(revoke.id));
    Some(RevisionOrigin {
        shell: None,
        line,
        time,
    })
}
