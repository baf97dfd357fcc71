//! Determines what a watcher is waiting for.

use crate::view::WatcherSyncState;
use etcd::watch::{Group, StreamId};
use sim::{ClientWatcher, Node};

/// Returns the first revision that a watcher should receive: its requested start revision, or else
/// the one after its creation.
pub(crate) fn first_revision(watching: &ClientWatcher<'_>) -> Option<u64> {
    let requested = Some(watching.asked.start_revision).filter(|number| *number > 0);
    let first = requested.or_else(|| Some(watching.began? + 1));
    first.map(i64::cast_unsigned)
}

/// Returns the watcher's sync status on its member, and the next revision that the member will
/// send.
pub(crate) fn sync_status(
    watching: &ClientWatcher<'_>,
    node: Option<&Node>,
) -> (WatcherSyncState, u64) {
    let server = node.and_then(Node::server);
    let name = watching.served.map(|id| (StreamId(watching.key.0), id));
    let known = server.zip(name);
    let known = known.and_then(|(server, name)| {
        let mut all = server.hub().iter();
        let found = all.find(|(id, _)| *id == name)?.1;
        Some((found.group, found.next, server.state().store.revision()))
    });
    let Some((group, next, member_at)) = known else {
        return (
            WatcherSyncState::Unserved,
            watching.next.max(1).cast_unsigned(),
        );
    };
    let pace = match group {
        Group::Synced => WatcherSyncState::Synced { member_at },
        Group::Unsynced(_) => WatcherSyncState::Unsynced,
        Group::Victim => WatcherSyncState::Victim,
    };
    // A synced watcher waits for the member's next revision.
    let next = match pace {
        WatcherSyncState::Synced { .. } => next.cast_unsigned().max(member_at + 1),
        WatcherSyncState::Unsynced | WatcherSyncState::Victim | WatcherSyncState::Unserved => {
            next.cast_unsigned()
        }
    };
    (pace, next)
}
