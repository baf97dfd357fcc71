//! Screen reader announcements.

use crate::platform::announce::Verbosity;

/// The playback state after returning to the present.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PresentPlayback {
    Running,
    Paused,
    Stepping,
}

texts! {
    pub struct Voice;

    /// The choices for which events are announced to screen readers.
    verbosity: fn(Verbosity) -> &'static str =
        |telling| match telling {
            Verbosity::All => "Screen reader: all events",
            Verbosity::ResponsesOnly => "Screen reader: my actions only",
            Verbosity::Nothing => "Screen reader: no announcements",
        },
        |telling| match telling {
            Verbosity::All => "读屏播报：全部",
            Verbosity::ResponsesOnly => "读屏播报：仅我的操作",
            Verbosity::Nothing => "读屏播报：关闭",
        };

    /// Separates two sentences.
    sentence_separator: &'static str = " ", "";

    /// The punctuation that ends a sentence fragment when another sentence follows.
    full_stop: &'static str = ". ", "。";

    running: &'static str = "Simulation running.", "模拟运行中。";

    paused: &'static str = "Simulation paused.", "模拟已暂停。";

    /// Announced after returning to the present.
    back_to_present: fn(PresentPlayback) -> &'static str =
        |now| match now {
            PresentPlayback::Running => "Back to the present. Simulation running.",
            PresentPlayback::Paused => "Back to the present. Simulation paused.",
            PresentPlayback::Stepping => "Back to the present. Stepping. Press Play to resume.",
        },
        |now| match now {
            PresentPlayback::Running => "已回到现在，模拟运行中。",
            PresentPlayback::Paused => "已回到现在，模拟已暂停。",
            PresentPlayback::Stepping => "已回到现在，单步中。按“播放”继续。",
        };

    /// Announced after switching branches. Takes the branch, and whether it is playing.
    on_branch: fn(&str, bool) -> String =
        |branch, runs| {
            let time = if runs { "running" } else { "paused. Press Play to resume" };
            format!("On branch {branch}. Simulation {time}.")
        },
        |branch, runs| {
            let time = if runs { "模拟运行中" } else { "模拟已暂停。按“播放”继续" };
            format!("已切换到分支 {branch}，{time}。")
        };

    /// Announces an event. Takes its description and its time.
    event: fn(&str, &str) -> String =
        |what, at| format!("{what}, {at} s"),
        |what, at| format!("{what}，{at} 秒");

    /// Formats the screen reader text for a position on the timeline that has no event. Takes the
    /// time in seconds.
    at: fn(&str) -> String = |at| format!("{at} s"), |at| format!("{at} 秒");

    /// Announced after rewinding.
    rewind_help: &'static str =
        "Press Escape to return to the present. To list later changes, use the “What changed \
         since?” button above the command line.",
        "按 Escape 回到现在。要查看变化，请使用命令行上方的“之后有什么变化？”按钮。";

    leaderless: &'static str = "there is no leader", "没有 Leader";

    expired: fn(&str) -> String =
        |lease| format!("lease {lease} expired"),
        |lease| format!("租约 {lease} 到期");

    /// Formats the screen reader text for a step that a member's Raft node took. Takes the member
    /// and a description of the step.
    decided: fn(&str, &str) -> String =
        |member, what| format!("{member} {what}"),
        |member, what| format!("{member} {what}");

    /// Announces a commit. Takes the entry's index and type.
    committed: fn(&str, &str) -> String =
        |index, kind| format!("entry {index} ({kind}) committed"),
        |index, kind| format!("条目 {index}（{kind}）已提交");

    /// Announces a sent message. Takes the message type, the sender and the receiver.
    sent: fn(&str, &str, &str) -> String =
        |message, from, to| format!("{from} sends {message} to {to}"),
        |message, from, to| format!("{from} 向 {to} 发送 {message}");

    /// Describes what Enter does at the prompt.
    enter: fn(&str) -> String =
        |what| format!("Enter: {what}."),
        |what| format!("Enter：{what}。");

    /// Announced when a long-running command starts.
    keeps_running: &'static str =
        "The command keeps running until you press Ctrl-C.",
        "该命令会持续运行，按 Ctrl-C 结束。";

    lease_expired_without_keys: &'static str =
        "A lease expired. No keys were attached to it.",
        "一个租约到期，没有关联的 key。";

    /// Announces that several leases expired together. Takes their number.
    several_leases: fn(usize) -> String =
        |count| format!("{count} leases expired."),
        |count| format!("{count} 个租约到期。");
}
