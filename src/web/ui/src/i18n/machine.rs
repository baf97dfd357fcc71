//! The words of a member's machine: its clocks, its disk, and why its process ended.

use session::{commands::longer, view::DiskState};
use sim::{Delay, Exit};

texts! {
    /// Texts of machines.
    pub struct Machine;

    /// Opens a member's machine, in its menu.
    open: &'static str = "Clock and disk…", "时钟和磁盘…";

    /// The menu of a member's machine.
    of: fn(&str) -> String =
        |name| format!("{name}: clock and disk"),
        |name| format!("{name}：时钟和磁盘");

    /// Nothing is wrong with it.
    healthy: &'static str = "Clock and disk are all right.", "时钟和磁盘正常。";

    /// Row: how far the wall clock is off.
    skew: &'static str = "Wall clock", "系统时钟";

    /// Not at all.
    right: &'static str = "right", "准确";

    /// Row: how much faster the clocks run.
    drift: &'static str = "Clock rate", "时钟漂移";

    /// What depends on which clock.
    clocks: &'static str =
        "Ticks and leases follow the rate; the wall clock only gets into ids, at a start.",
        "tick 和租约随时钟漂移而快慢；系统时钟只在启动时用来生成 ID。";

    /// Row: what the disk takes longer.
    slow: &'static str = "Slower sync", "刷盘变慢";

    /// Row: whether the disk has room.
    room: &'static str = "Disk space", "磁盘空间";

    has_room: &'static str = "free", "有";

    /// It hasn't.
    full: &'static str = "full", "已满";

    tear: &'static str = "Tear the last record", "损坏最后一条记录";

    damage: &'static str = "Damage a record within the log", "损坏日志中间的一条记录";

    /// Wipes the disk.
    wipe: &'static str = "Wipe the disk", "清空磁盘";

    /// Sets clocks right and disks free and fast.
    heal: &'static str = "Heal clock and disk", "恢复时钟和磁盘";

    /// Back to the member's menu.
    back: fn(&str) -> String = |name| format!("Back to {name}"), |name| format!("回到 {name}");

    /// Menu: lets the election timer run out.
    time_out: &'static str = "Let its timer run out", "让选举超时";

    /// Menu: power failure.
    power: &'static str = "Cut its power", "断电";

    /// Why not: it leads.
    leads: &'static str = "leads", "是 Leader";

    /// Why not: its log is damaged.
    is_damaged: &'static str = "damaged", "已损坏";

    /// Why not: its record is torn.
    is_torn: &'static str = "torn", "已残缺";

    /// Why not: there is no data.
    is_wiped: &'static str = "no data", "没有数据";

    /// Said of a wall clock.
    clock: fn(&str) -> String = |by| format!("clock {by}"), |by| format!("时钟 {by}");

    /// Said of clocks that drift.
    drifts: fn(&str) -> String = |rate| format!("drift {rate}"), |rate| format!("漂移 {rate}");

    /// Said of a disk that takes longer.
    takes: fn(&str) -> String =
        |longer| format!("disk +{longer}"),
        |longer| format!("磁盘 +{longer}");

    /// Said of a damaged log.
    damaged: &'static str = "log damaged", "日志已损坏";

    /// Said of a torn record.
    torn: &'static str = "last record torn", "最后一条记录残缺";

    /// Said of a disk without data.
    wiped: &'static str = "disk wiped", "磁盘已清空";

    /// Said of a full disk.
    is_full: &'static str = "disk full", "磁盘已满";

    /// Fact: why it is down, in short.
    exit: fn(Exit) -> &'static str =
        |exit| match exit {
            Exit::Killed => "killed; disks kept",
            Exit::Stopped => "stopped in order",
            Exit::PowerLost => "power lost; disks kept",
            Exit::WalFull | Exit::BackendFull => "exited: disk full",
            Exit::LogDamaged => "exited: log damaged",
            Exit::LogShort { .. } => "exited: log too short",
            Exit::Bootstrapped(_) => "exited: is known already",
            Exit::LogLost { .. } => "panicked: lost entries",
            Exit::Removed => "exited: removed",
        },
        |exit| match exit {
            Exit::Killed => "进程已被 kill，磁盘还在",
            Exit::Stopped => "已正常停止",
            Exit::PowerLost => "断电，磁盘还在",
            Exit::WalFull | Exit::BackendFull => "退出：磁盘没有空间",
            Exit::LogDamaged => "退出：日志已损坏",
            Exit::LogShort { .. } => "退出：日志不完整",
            Exit::Bootstrapped(_) => "退出：曾经加入过集群",
            Exit::LogLost { .. } => "崩溃：日志丢失了条目",
            Exit::Removed => "退出：已被永久移除",
        };

    /// Menu: what helps a process that ended by itself.
    remedy: fn(Exit) -> &'static str =
        |exit| match exit {
            Exit::Killed | Exit::Stopped | Exit::PowerLost => "Restart it.",
            Exit::WalFull | Exit::BackendFull => "Make room on its disk, then restart it.",
            Exit::LogShort { .. } => {
                "Its log lost entries that its database has. Let another member go on alone."
            }
            Exit::LogDamaged => {
                "Its data is damaged. Wipe its disk, remove it and add it anew: the others send it \
                 everything."
            }
            Exit::Bootstrapped(_) => {
                "Its peers know it, but it lost all it promised. Remove it and add it anew, with a \
                 new id."
            }
            Exit::Removed => "To have it back, wipe its disk and add it again. It gets a new ID.",
            Exit::LogLost { .. } => {
                "It had acknowledged entries that it lost. Remove it and add it anew, or restart \
                 it under another leader."
            }
        },
        |exit| match exit {
            Exit::Killed | Exit::Stopped | Exit::PowerLost => "重新启动它。",
            Exit::WalFull | Exit::BackendFull => "先腾出磁盘空间，再重新启动。",
            Exit::LogShort { .. } => "它的日志缺少数据库里已有的条目。请让别的成员单独继续。",
            Exit::LogDamaged => {
                "它的数据已损坏。清空磁盘，移除后重新加入：其他成员会把数据全部发给它。"
            }
            Exit::Bootstrapped(_) => {
                "其他成员认识它，但它的投票和日志都已丢失。移除它，再用新的 ID 加入。"
            }
            Exit::Removed => "要让它回来，请重新加入；它会得到新的 ID。",
            Exit::LogLost { .. } => {
                "它丢失了确认过的条目。移除后重新加入，或在别的 Leader 之下重新启动。"
            }
        };

    /// Facts of the menu, with asynchronous storage: writes under way, entries to apply.
    queues: [&'static str; 2] = ["append queue", "apply queue"], ["待写", "待应用"];

    /// The same in one line below the member.
    queued: fn(usize, usize) -> String =
        |append, apply| format!("to append {append}, apply {apply}"),
        |append, apply| format!("待写 {append}，待应用 {apply}");

    /// Legend: a clock that is off.
    legend_clock: &'static str = "wrong clock", "时钟不准";

    /// Legend: a disk with a fault.
    legend_disk: &'static str = "slow, full or damaged disk", "磁盘变慢、已满或受损";
}

impl Machine {
    /// What is wrong with a disk, in words.
    pub fn disk(&self, disk: DiskState) -> Vec<String> {
        let slow = disk.slow != Delay::default();
        [
            slow.then(|| (self.takes)(&longer(disk.slow))),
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
