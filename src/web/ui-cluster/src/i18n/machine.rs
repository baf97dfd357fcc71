//! Strings for a member's clock and disk faults, and for the reason its process exited.

use session::{commands::format_delay, view::DiskState};
use sim::{Delay, Exit};

ui_base::texts! {
    /// Strings for clocks, disks and process exits.
    pub struct Machine;

    /// Item in a member's menu that opens the clock and disk menu.
    open: &'static str = "Clock and disk…", "时钟和磁盘…";

    /// Title of the clock and disk menu. The parameter is the member's name.
    title: fn(&str) -> String =
        |name| format!("{name}: clock and disk"),
        |name| format!("{name}：时钟和磁盘");

    /// Shown when the member has no clock or disk fault.
    healthy: &'static str = "Clock and disk are healthy.", "时钟和磁盘正常。";

    /// The label of the menu row that sets the wall clock offset.
    skew: &'static str = "Wall clock", "系统时钟";

    /// The option for no offset or no drift.
    accurate: &'static str = "accurate", "准确";

    /// The label of the menu row that sets how much faster or slower the clock runs.
    drift: &'static str = "Clock rate", "时钟漂移";

    /// Note that explains what each clock setting affects.
    clock_note: &'static str =
        "The clock rate affects Raft ticks and lease expiry. The wall clock only affects the \
         lease IDs and request IDs that the member generates after its next start.",
        "时钟漂移会影响 Raft tick 和租约到期时间。\
         系统时钟只影响成员下次启动后生成的租约 ID 和请求 ID。";

    /// The label of the menu row that adds latency to each disk sync.
    slow: &'static str = "fsync delay", "fsync 延迟";

    /// The label of the menu row that sets whether the disk has free space.
    disk_space: &'static str = "Disk space", "磁盘空间";

    has_space: &'static str = "free", "充足";

    /// The option for a full disk.
    full: &'static str = "full", "已满";

    tear: &'static str = "Truncate the last WAL record", "截断最后一条 WAL 记录";

    damage: &'static str = "Corrupt a record mid-WAL", "损坏 WAL 中间的一条记录";

    /// The menu item that wipes the member's disk.
    wipe: &'static str = "Wipe the disk", "清空磁盘";

    /// The menu item that clears the member's clock and disk faults.
    heal: &'static str = "Heal clock and disk", "恢复时钟和磁盘";

    /// The menu item that returns to the named member's main menu.
    back: fn(&str) -> String = |name| format!("Back to {name}"), |name| format!("回到 {name}");

    /// The menu item that makes the election timer expire immediately.
    time_out: &'static str = "Force election timeout", "触发选举超时";

    /// The menu item that simulates a power failure.
    power: &'static str = "Power off", "断电";

    /// Why a menu item is disabled: the member is the leader.
    already_leader: &'static str = "already leader", "已是 Leader";

    /// Why a menu item is disabled: the log is already corrupted.
    is_damaged: &'static str = "already corrupted", "已损坏";

    /// Why a menu item is disabled: the last record is already torn.
    is_torn: &'static str = "already truncated", "已截断";

    /// Why a menu item is disabled: the disk has no data.
    is_wiped: &'static str = "no data", "没有数据";

    /// Formats the status label that shows a member's wall clock offset.
    clock: fn(&str) -> String = |by| format!("clock {by}"), |by| format!("时钟 {by}");

    /// Formats the status label that shows a member's clock drift.
    drifts: fn(&str) -> String = |rate| format!("drift {rate}"), |rate| format!("漂移 {rate}");

    /// Formats the status label that shows a member's extra disk latency.
    disk_latency: fn(&str) -> String =
        |longer| format!("disk +{longer}"),
        |longer| format!("磁盘 +{longer}");

    /// Status: the log is corrupted.
    damaged: &'static str = "WAL corrupted", "WAL 已损坏";

    /// Status: the last WAL record is incomplete.
    torn: &'static str = "WAL record truncated", "WAL 末条记录已截断";

    /// Status: the disk has no data.
    wiped: &'static str = "disk wiped", "磁盘已清空";

    /// Status: the disk is full.
    is_full: &'static str = "disk full", "磁盘已满";

    /// Returns the status text that explains why a member is down.
    exit: fn(Exit) -> &'static str =
        |exit| match exit {
            Exit::Killed => "killed; disk kept",
            Exit::Stopped => "shut down gracefully",
            Exit::PowerLost => "power lost; disk kept",
            Exit::WalFull | Exit::BackendFull => "exited: disk full",
            Exit::LogDamaged => "exited: WAL corrupted",
            Exit::LogShort { .. } => "exited: WAL incomplete",
            Exit::Bootstrapped(_) => "exited: data is missing",
            Exit::LogLost { .. } => "panicked: entries lost",
            Exit::Removed => "exited: removed",
        },
        |exit| match exit {
            Exit::Killed => "已被杀掉，磁盘保留",
            Exit::Stopped => "已正常停止",
            Exit::PowerLost => "已断电，磁盘保留",
            Exit::WalFull | Exit::BackendFull => "退出：磁盘已满",
            Exit::LogDamaged => "退出：WAL 已损坏",
            Exit::LogShort { .. } => "退出：WAL 不完整",
            Exit::Bootstrapped(_) => "退出：数据已丢失",
            Exit::LogLost { .. } => "崩溃：日志条目丢失",
            Exit::Removed => "退出：已被永久移除",
        };

    /// Returns advice, shown in the member's menu, on how to bring it back after it exited.
    remedy: fn(Exit) -> &'static str =
        |exit| match exit {
            Exit::Killed | Exit::Stopped | Exit::PowerLost => "Restart the member.",
            Exit::WalFull | Exit::BackendFull => "Free up disk space, then restart the member.",
            Exit::LogShort { .. } => {
                "This member can't start with --force-new-cluster: its WAL is missing entries \
                 that its database has already applied. Try that flag on another member."
            }
            Exit::LogDamaged => {
                "This member's data is corrupted. Remove the member from the cluster, then wipe \
                 its disk and add it again. It will get a full copy of the data from the leader."
            }
            Exit::Bootstrapped(_) => {
                "This member has lost its data, so it must not rejoin with its old ID. Remove it \
                 from the cluster and add it again."
            }
            Exit::Removed => {
                "To bring this member back, wipe its disk and add it again. It will get a new ID."
            }
            Exit::LogLost { .. } => {
                "This member lost log entries that it had acknowledged. Remove the member and \
                 add it again, or restart it after a different leader is elected."
            }
        },
        |exit| match exit {
            Exit::Killed | Exit::Stopped | Exit::PowerLost => "请重新启动该成员。",
            Exit::WalFull | Exit::BackendFull => "先腾出磁盘空间，再重新启动。",
            Exit::LogShort { .. } => {
                "该成员无法用 --force-new-cluster 启动：WAL 缺少数据库已应用的条目。\
                 请改在其他成员上使用该参数。"
            }
            Exit::LogDamaged => {
                "该成员的数据已损坏。请将其移出集群，清空磁盘后重新添加，Leader 会同步全部数据。"
            }
            Exit::Bootstrapped(_) => {
                "该成员的数据已丢失，不该用原来的 ID 重新加入。请将其移出集群后重新添加。"
            }
            Exit::Removed => "要恢复该成员，请清空磁盘后重新添加。它会获得新的 ID。",
            Exit::LogLost { .. } => {
                "该成员丢失了已确认的日志条目。请移除后重新添加，或等 Leader 变更后再重启。"
            }
        };

    /// The labels of the append queue and the apply queue, shown in the menu of a member that uses
    /// asynchronous storage writes.
    queues: [&'static str; 2] = ["append queue", "apply queue"], ["待写", "待应用"];

    /// Legend: a clock with an offset or drift.
    legend_clock: &'static str = "clock skew or drift", "时钟偏移或漂移";

    /// Legend: a disk with a fault.
    legend_disk: &'static str = "slow, full or corrupted disk", "磁盘变慢、已满或受损";
}

impl Machine {
    /// Returns a description of each fault on the disk.
    pub fn describe_disk_faults(&self, disk: DiskState) -> Vec<String> {
        let slow = disk.slow != Delay::default();
        [
            slow.then(|| (self.disk_latency)(&format_delay(disk.slow))),
            disk.full.then(|| self.is_full.to_owned()),
            disk.damaged.then(|| self.damaged.to_owned()),
            disk.torn.then(|| self.torn.to_owned()),
            disk.wiped.then(|| self.wiped.to_owned()),
        ]
        .into_iter()
        .flatten()
        .collect()
    }
}
