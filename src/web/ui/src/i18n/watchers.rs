//! The words of the watchers.

use session::view::{Pace, Watcher};
use units::{Say as _, sentences};

texts! {
    /// Texts of the watchers.
    pub struct Watchers;

    /// The tab.
    title: &'static str = "Watchers", "监听";

    /// How many there are, and the newest revision.
    count: fn(usize, u64) -> String =
        |count, head| {
            let s = if count == 1 { "" } else { "s" };
            format!("{count} watcher{s}; the newest revision is r{head}.")
        },
        |count, head| format!("{count} 个监听（watch）；最新的 revision 是 r{head}。");

    /// The empty state: what this will show.
    nothing: &'static str =
        "Each watcher on its axis of revisions: what it got, and where its member goes on.",
        "每个 watch 一条 revision 轴：已收到哪些事件，接下来从哪里推送。";

    run_this: &'static str = "Run this to see the first:", "运行这行命令，就会看到第一个：";

    /// etcd's word for how it is served.
    pace: fn(Pace) -> &'static str =
        |pace| match pace {
            Pace::Synced { .. } => "synced",
            Pace::Unsynced => "unsynced",
            Pace::Victim => "victim",
            Pace::Unserved => "no member",
        },
        |pace| match pace {
            Pace::Synced { .. } => "synced",
            Pace::Unsynced => "unsynced",
            Pace::Victim => "victim",
            Pace::Unserved => "没有成员",
        };

    /// How far it is: itself, and the store's newest revision.
    how: fn(&Watcher, u64) -> String =
        |watcher, newest| Progress(watcher, newest).to_string(),
        |watcher, newest| Progress(watcher, newest).chinese();

    /// Who serves whom: client and member.
    way: fn(&str, &str) -> String =
        |client, member| format!("{client} → {member}"),
        |client, member| format!("{client} → {member}");

    /// The revision that it waits for.
    next: fn(u64) -> String = |next| format!("next r{next}"), |next| format!("下一个 r{next}");

    /// What its client got: events and batches.
    got: fn(usize, usize) -> String =
        |events, batches| match (events, batches) {
            (0, _) => "no events yet".to_owned(),
            (1, _) => "1 event".to_owned(),
            (events, 1) => format!("{events} events at once"),
            (events, batches) => format!("{events} events in {batches} batches"),
        },
        |events, batches| match events {
            0 => "还没有事件".to_owned(),
            events => format!("{batches} 批共 {events} 个事件"),
        };

    /// The axis, for who doesn't see it.
    axis: fn(&Watcher) -> String =
        |Watcher { axis, wants, .. }| {
            format!("r{} to r{}; its client has all before r{wants}", axis.0, axis.1)
        },
        |Watcher { axis, wants, .. }| {
            format!("r{} 到 r{}；客户端已有 r{wants} 之前的全部", axis.0, axis.1)
        };

    /// The list of events.
    events: &'static str = "Events that clients got", "客户端收到的事件";

    /// Columns of the list.
    columns: [&'static str; 6] =
        ["received", "type", "key", "revision", "version", "value"],
        ["收到时间", "类型", "key", "revision", "version", "值"];
}

/// How far a watcher is, and the store's newest revision.
struct Progress<'a>(&'a Watcher, u64);

sentences! { Progress<'_>:
    Self(Watcher { pace: Pace::Synced { member_at }, .. }, head) if member_at < head =>
        [member_at, head]
        "its member is behind: r{member_at} of r{head}",
        "它的成员落后：r{member_at}，最新是 r{head}";
    Self(Watcher { pace: Pace::Synced { .. }, marks, .. }, _) =>
        [all = marks.iter().all(|mark| mark.got)]
        "{all|events on their way|has everything}",
        "{all|事件正在路上|全部收到}";
    Self(Watcher { pace: Pace::Unsynced, next, compacted, .. }, _) if next < compacted => [next]
        "r{next} is compacted: it will be cancelled",
        "r{next} 已被压缩：监听将被取消";
    Self(Watcher { pace: Pace::Unsynced, next, .. }, head) =>
        [left = (head + 1).saturating_sub(*next)]
        "reads history, 1,000 revisions at a time: {left} to go",
        "正在读取历史，每批 1,000 个 revision：还剩 {left} 个";
    Self(Watcher { pace: Pace::Victim, .. }, _) =>
        "its client takes nothing now",
        "它的客户端现在不接收";
    Self(Watcher { pace: Pace::Unserved, wants, .. }, _) => [wants]
        "its client looks for a member, and goes on from r{wants}",
        "它的客户端在找成员，将从 r{wants} 继续";
}
