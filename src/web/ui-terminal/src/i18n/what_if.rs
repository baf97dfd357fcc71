//! The labels around edits, comparisons, crash columns and other timings. Their sentences are in the
//! `what-if` crate.

ui_base::texts! {
    pub struct WhatIf;

    ask: &'static str = "What if…", "假如…";
    editor: &'static str = "The changed command", "改动后的命令";
    editor_help: &'static str = "Change it. Everything after it runs again.", "改一改，之后的一切会重新运行。";
    leave_out: &'static str = "Leave it out", "去掉这条";
    leader_crashes: &'static str = "The leader crashes", "Leader 崩溃";
    compare: &'static str = "Compare", "对比";
    cancel: &'static str = "Cancel", "取消";

    region: &'static str = "Comparison", "对比";
    title: fn(&str) -> String = |change| format!("What if: {change}"), |change| format!("假如：{change}");
    replaying: &'static str = "Replaying", "正在重放";
    keep: &'static str = "Keep as a timeline", "保留为时间线";
    keep_help: &'static str = "Continue from this replay. The original stays as another timeline.", "从这次重放继续。原来的那次仍是另一条时间线。";
    original: &'static str = "Original", "原来";
    replay: &'static str = "What if", "假如";
    differences: &'static str = "What changed", "有什么变化";
    unchanged: fn(usize) -> String = |count| format!("{count} unchanged"), |count| format!("{count} 条没有变化");
    more_rows: fn(usize) -> String = |count| format!("Show {count} more"), |count| format!("再显示 {count} 条");
    omitted_lines: fn(usize) -> String = |count| format!("… {count} more"), |count| format!("… 还有 {count} 行");
    no_output: &'static str = "no output", "没有输出";
    has_not_happened: &'static str = "has not happened so far", "到目前为止没有发生";
    not_for_this_reason: &'static str = "does not happen for this reason", "不再因此发生";
    not_run: &'static str = "not run", "没有运行";
    chance_note: &'static str =
        "Random delays differ after the change, so times and the member that answers can also differ by chance.",
        "改动之后的随机延迟不同，所以时间和应答的成员也可能偶然不同。";

    /// Takes the number of differing keys that are drawn, and of all that differ.
    shown_keys: fn(usize, usize) -> String =
        |shown, all| match shown < all {
            true => format!("Showing {shown} of the {all} keys that differ."),
            false => "Showing only the keys that differ.".to_owned(),
        },
        |shown, all| match shown < all {
            true => format!("有 {all} 个 key 存在差别，这里显示其中 {shown} 个。"),
            false => "只显示有差别的 key。".to_owned(),
        };

    crashes: &'static str = "What if the leader crashes?", "假如 Leader 崩溃？";
    crash_column: fn(&str) -> String = |leader| format!("If {leader} crashes here"), |leader| format!("如果 {leader} 此时崩溃");
    crash_summary: fn(&str) -> String =
        |leader| format!("If {leader} crashes, an error does not tell the client whether the write happened. Choose a step to play it."),
        |leader| format!("如果 {leader} 崩溃，客户端无法从错误中得知写入是否生效。选一步来演示。");
    before_sending: &'static str = "before sending", "发出之前";
    after_sending: &'static str = "after sending", "发出之后";
    ok: &'static str = "OK", "OK";
    error: &'static str = "Error", "报错";
    no_reply: &'static str = "No reply", "没有回复";
    /// What each `what_if::Survival` means.
    survival_notes: [&'static str; 4] =
        [
            "No other member got it. It is lost, unless the leader saved it, restarts and leads again before it is overwritten.",
            "A member without it could still be elected. It survives if a later leader that has it commits it. Otherwise it is overwritten.",
            "So many members have it on disk that no member without it can win an election. The client still waits for the commit, because the leader only knows this once the confirmations arrive. Applying it takes a running majority.",
            "The client’s member kept running, and replied once the write was committed. With other timings, the client could get an error instead. After an OK, the write is always certain.",
        ],
        [
            "其他成员都没有收到它。它会丢失，除非 Leader 已把它落盘，并且在它被覆盖之前重启、再次当选。",
            "没有它的成员仍有可能当选。如果之后某个拥有它的 Leader 提交了它，它就会保留，否则会被覆盖。",
            "把它落盘的成员已经足够多，没有它的成员无法当选。客户端仍要等到提交，因为 Leader 收到确认之后才知道这一点。要应用它，还需要多数派在运行。",
            "客户端连接的成员仍在运行，写入提交后它就回复了。换一组时序，客户端也可能收到错误。只要收到 OK，写入就必定保留。",
        ];

    timings: &'static str = "Would it always?", "每次都这样吗？";
    timings_title: fn(u64) -> String = |count| format!("{count} replays with other random timings"), |count| format!("换随机时序重放了 {count} 次");
    held: &'static str = "In every replay", "每次都成立";
    varied: &'static str = "What varied", "有变化的";
    nothing_varied: &'static str = "Nothing that is counted here.", "这里统计的结果都没有变化。";
    no_proof: &'static str = "Replays are a sample, not a proof. Choose an outcome to open one.", "重放只是抽样，不是证明。选一个结果，可以打开其中一次。";
}
