//! Strings for a watch's progress on its member.

use session::view::{Watcher, WatcherSyncState};
use units::{Say as _, sentences};

ui_base::texts! {
    /// Strings for watchers.
    pub struct Watchers;

    /// Badge: etcd's name for the watcher's state.
    state: fn(WatcherSyncState) -> &'static str =
        |pace| match pace {
            WatcherSyncState::Synced { .. } => "synced",
            WatcherSyncState::Unsynced => "unsynced",
            WatcherSyncState::Victim => "victim",
            WatcherSyncState::Unserved => "not connected",
        },
        |pace| match pace {
            WatcherSyncState::Synced { .. } => "synced",
            WatcherSyncState::Unsynced => "unsynced",
            WatcherSyncState::Victim => "victim",
            WatcherSyncState::Unserved => "未连接",
        };

    /// Describes a watcher's progress, given the store's latest revision.
    progress: fn(&Watcher, u64) -> String =
        |watcher, newest| Progress(watcher, newest).to_string(),
        |watcher, newest| Progress(watcher, newest).chinese();

}

/// A watcher and the store's latest revision, formatted as a progress note.
struct Progress<'a>(&'a Watcher, u64);

sentences! { Progress<'_>:
    Self(Watcher { pace: WatcherSyncState::Synced { member_at }, .. }, head) if member_at < head =>
        [member_at, head]
        "member is behind: at rev {member_at}, latest is rev {head}",
        "所连成员落后：当前 rev {member_at}，最新 rev {head}";
    Self(Watcher { pace: WatcherSyncState::Synced { .. }, marks, .. }, _) =>
        [all = marks.iter().all(|mark| mark.got)]
        "{all|events in flight|up to date}",
        "{all|事件传输中|已收到全部事件}";
    Self(Watcher { pace: WatcherSyncState::Unsynced, next, compacted, .. }, _) if next < compacted => [next]
        "rev {next} has been compacted, so the watch will be canceled",
        "rev {next} 已被压缩：监听将被取消";
    Self(Watcher { pace: WatcherSyncState::Unsynced, next, .. }, head) =>
        [left = (head + 1).saturating_sub(*next)]
        "catching up in batches; revisions left: {left}",
        "正在读取历史，每批 1,000 个 revision：还剩 {left} 个";
    Self(Watcher { pace: WatcherSyncState::Victim, .. }, _) =>
        "blocked: the client is not reading events",
        "已阻塞：客户端没有读取事件";
    Self(Watcher { pace: WatcherSyncState::Unserved, wants, .. }, _) => [wants]
        "the client is connecting and will resume from rev {wants}",
        "客户端正在连接，将从 rev {wants} 继续";
}
