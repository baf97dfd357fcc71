//! The words that are only said, for those who can't see the page.

use super::super::voice::Telling;

/// How time is, back at the end of a branch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Now {
    Runs,
    /// It waits for the next line of a lesson.
    Rests,
    Stands,
}

texts! {
    /// Texts of the voice.
    pub struct Voice;

    /// How much is said: the item of the menu.
    telling: fn(Telling) -> &'static str =
        |telling| match telling {
            Telling::All => "Said aloud: all",
            Telling::Own => "Said aloud: what I caused",
            Telling::Nothing => "Said aloud: nothing",
        },
        |telling| match telling {
            Telling::All => "播报：全部",
            Telling::Own => "播报：仅我引起的",
            Telling::Nothing => "播报：关闭",
        };

    /// Between two sentences.
    gap: &'static str = " ", "";

    /// Ends what isn't a sentence, before one.
    stop: &'static str = ". ", "。";

    runs: &'static str = "Time runs.", "时间在走。";

    stands: &'static str = "Time stands still.", "时间已暂停。";

    /// Back from the past.
    now: fn(Now) -> &'static str =
        |now| match now {
            Now::Runs => "Now. Time runs.",
            Now::Rests => "Now. Time waits while you read.",
            Now::Stands => "Now. Time stands still: Play lets it run.",
        },
        |now| match now {
            Now::Runs => "回到现在，时间在走。",
            Now::Rests => "回到现在，你阅读时，时间会等着。",
            Now::Stands => "回到现在，时间已暂停：按“播放”继续。",
        };

    /// Another branch shows.
    on_branch: fn(&str, bool) -> String =
        |branch, runs| {
            let time = if runs { "runs" } else { "stands still: Play lets it run" };
            format!("On branch {branch}. Time {time}.")
        },
        |branch, runs| {
            let time = if runs { "时间在走" } else { "时间已暂停：按“播放”继续" };
            format!("现在是分支 {branch}，{time}。")
        };

    /// An event and its moment.
    event: fn(&str, &str) -> String =
        |what, at| format!("{what}, {at} s"),
        |what, at| format!("{what}，{at} 秒");

    /// A moment without an event.
    at: fn(&str) -> String = |at| format!("{at} s"), |at| format!("{at} 秒");

    /// What one can do in the past.
    ways: &'static str =
        "Escape returns. Above the command line: What changed since?",
        "按 Escape 返回。命令行上方有“之后有什么变化？”。";

    leaderless: &'static str = "nobody leads", "没有 Leader";

    /// A lease ran out.
    expired: fn(&str) -> String =
        |lease| format!("lease {lease} ran out"),
        |lease| format!("租约 {lease} 到期");

    /// A member decided something.
    decided: fn(&str, &str) -> String =
        |member, what| format!("{member} {what}"),
        |member, what| format!("{member} {what}");

    /// An entry was committed.
    committed: fn(&str, &str) -> String =
        |index, kind| format!("entry {index}, {kind}, committed"),
        |index, kind| format!("条目 {index}（{kind}）已提交");

    /// A message left.
    sent: fn(&str, &str, &str) -> String =
        |message, from, to| format!("{from} sends {message} to {to}"),
        |message, from, to| format!("{from} 向 {to} 发送 {message}");

    /// What Enter does at the prompt.
    enter: fn(&str) -> String =
        |what| format!("Enter: {what}."),
        |what| format!("Enter：{what}。");

    /// A command that holds its terminal.
    holds: &'static str = "It goes on until Ctrl-C.", "它会一直运行，按 Ctrl-C 结束。";

    /// An event in a terminal that doesn't show.
    in_tab: fn(&str, &str) -> String =
        |title, event| format!("{title}: {event}"),
        |title, event| format!("{title}：{event}");

    /// More events there than are said.
    more_events: fn(&str) -> String =
        |title| format!("{title}: more events"),
        |title| format!("{title}：还有更多事件");

    /// One lease ran out, and had no keys.
    lease: &'static str = "A lease ran out. It had no keys.", "一个租约到期，没有关联的 key。";

    /// Leases that ran out at once.
    several_leases: fn(usize) -> String =
        |count| format!("{count} leases ran out."),
        |count| format!("{count} 个租约到期。");
}
