//! The text of the Learn view.

ui_base::texts! {
    pub struct Learn;

    playground: &'static str = "Playground", "自由练习";

    tour: &'static str = "Tour", "导览";
    lessons: &'static str = "Lessons", "课程";
    puzzles: &'static str = "Puzzles", "闯关";
    narration: &'static str = "What happened", "发生了什么";
    /// The name of the other language, in that language.
    other_language: &'static str = "中文", "EN";

    duration: &'static str = "5-minute tour", "5 分钟导览";
    /// The tour's progress label. Takes the step's number and the number of steps.
    progress: fn(usize, usize) -> String =
        |step, all| format!("Step {step} of {all}"),
        |step, all| format!("第 {step} 步，共 {all} 步");
    coming_up: &'static str = "Coming up", "接下来";
    topics: [&'static str; 4] =
        ["History", "Expiring keys", "Live updates", "Crashes"],
        ["历史", "会过期的 key", "变化通知", "宕机"];
    back: &'static str = "Back", "上一步";
    replay: &'static str = "Replay", "重放";
    run: &'static str = "Run", "运行";
    next: &'static str = "Next", "下一步";
    skip: &'static str = "Skip", "跳过";
    /// Describes a client's connection. Takes the client and the member that it connects to.
    connects: fn(&str, &str) -> String =
        |client, member| format!("{client}, through {member}"),
        |client, member| format!("{client}（通过 {member}）");
    up_next: &'static str = "Up next", "接下来";
    to_playground: &'static str = "Keep playing", "自由练习";
    start_over: &'static str = "Start over", "重新开始";
    kept_in_playground: &'static str =
        "Your commands stay in the Playground. The tour will start on a new cluster.",
        "你的命令会保留在“自由练习”中，导览将使用新的集群。";

    run_go: &'static str = "Run Go code", "运行 Go 代码";
    go_editor: &'static str = "Go editor", "Go 编辑器";
    close_editor: &'static str = "Close the Go editor", "关闭 Go 编辑器";

    rewind: &'static str = "Rewind the cluster", "回退整个集群";
    endpoint_down: fn(&str) -> String =
        |member| format!("The cluster still works, but your shell talks to {member}, which is down."),
        |member| format!("集群仍能工作，但你的终端连接的 {member} 已经宕机。");
    use_member: fn(&str) -> String = |member| format!("Use {member}"), |member| format!("改连 {member}");
    /// Takes the watch's start revision and the store's revision.
    future_watch: fn(u64, u64) -> String =
        |start, head| format!("Your watch starts at revision {start}. The store is only at {head}, so it stays silent until then."),
        |start, head| format!("你的监听从 revision {start} 开始，而存储才到 {head}，在那之前它收不到任何事件。");
}
