//! Strings for the Watchers tab.

use session::view::{Watcher, WatcherSyncState};
use units::{Say as _, sentences};

ui_base::texts! {
    /// Strings for watchers.
    pub struct Watchers;

    /// The title of the Watchers tab.
    title: &'static str = "Watchers", "监听";

    /// The tab's header. Takes the number of watchers and the latest revision.
    count: fn(usize, u64) -> String =
        |count, head| {
            let s = if count == 1 { "" } else { "s" };
            format!("{count} watcher{s}. The latest revision is r{head}.")
        },
        |count, head| format!("{count} 个监听（watch）；最新的 revision 是 r{head}。");

    /// Empty state: describes what the tab will show.
    empty_state: &'static str =
        "There are no watchers. This tab shows the events that each watcher has received and the \
         revision that it expects next.",
        "当前没有监听。这里会显示每个监听收到的事件，以及它等待的下一个 revision。";

    /// Empty state: introduces a command that starts a watch.
    run_this: &'static str = "Run this command to start a watch:", "运行以下命令开始监听：";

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

    /// Formats a watcher's client and the member that serves it.
    route: fn(&str, &str) -> String =
        |client, member| format!("{client} → {member}"),
        |client, member| format!("{client} → {member}");

    /// Formats the label that shows the next revision that the watcher expects.
    next: fn(u64) -> String = |next| format!("next: r{next}"), |next| format!("下一个：r{next}");

    /// Formats the label that shows how many events the client received, and in how many batches.
    received: fn(usize, usize) -> String =
        |events, batches| match (events, batches) {
            (0, _) => "no events yet".to_owned(),
            (1, _) => "1 event".to_owned(),
            (events, 1) => format!("{events} events in 1 batch"),
            (events, batches) => format!("{events} events in {batches} batches"),
        },
        |events, batches| match events {
            0 => "还没有事件".to_owned(),
            events => format!("{batches} 批共 {events} 个事件"),
        };

    /// Accessible name of a watcher's revision axis.
    axis: fn(&Watcher) -> String =
        |Watcher { axis, wants, .. }| {
            format!("r{} to r{}. The client has all events before r{wants}.", axis.0, axis.1)
        },
        |Watcher { axis, wants, .. }| {
            format!("r{} 到 r{}；客户端已收到 r{wants} 之前的所有事件", axis.0, axis.1)
        };

    /// Caption of the event table.
    events: &'static str = "Events received by clients", "客户端收到的事件";

    /// The column headings of the event table.
    columns: [&'static str; 6] =
        ["received", "type", "key", "revision", "version", "value"],
        ["收到时间", "类型", "key", "revision", "version", "值"];
}

/// A watcher and the store's latest revision, formatted as a progress note.
struct Progress<'a>(&'a Watcher, u64);

sentences! { Progress<'_>:
    Self(Watcher { pace: WatcherSyncState::Synced { member_at }, .. }, head) if member_at < head =>
        [member_at, head]
        "member is behind: at r{member_at}, latest is r{head}",
        "所连成员落后：当前 r{member_at}，最新 r{head}";
    Self(Watcher { pace: WatcherSyncState::Synced { .. }, marks, .. }, _) =>
        [all = marks.iter().all(|mark| mark.got)]
        "{all|events in flight|up to date}",
        "{all|事件传输中|已收到全部事件}";
    Self(Watcher { pace: WatcherSyncState::Unsynced, next, compacted, .. }, _) if next < compacted => [next]
        "r{next} has been compacted, so the watch will be canceled",
        "r{next} 已被压缩：监听将被取消";
    Self(Watcher { pace: WatcherSyncState::Unsynced, next, .. }, head) =>
        [left = (head + 1).saturating_sub(*next)]
        "catching up in batches; revisions left: {left}",
        "正在读取历史，每批 1,000 个 revision：还剩 {left} 个";
    Self(Watcher { pace: WatcherSyncState::Victim, .. }, _) =>
        "blocked: the client is not reading events",
        "已阻塞：客户端没有读取事件";
    Self(Watcher { pace: WatcherSyncState::Unserved, wants, .. }, _) => [wants]
        "the client is connecting and will resume from r{wants}",
        "客户端正在连接，将从 r{wants} 继续";
}
