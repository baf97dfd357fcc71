//! The text of the Learn view.

ui_base::texts! {
    pub struct Learn;

    playground: &'static str = "Playground", "自由练习";
    introduction: &'static str =
        "Type a command to see what it will do. Select a key, a lease or a server to work on it.",
        "输入命令，运行前就能看到效果。选中 key、租约或服务器，就能直接操作它。";

    tour: &'static str = "Tour", "导览";
    lessons: &'static str = "Lessons", "课程";
    puzzles: &'static str = "Puzzles", "闯关";
    narration: &'static str = "What happened", "发生了什么";
    /// The button that switches from the Workbench to the Learn view.
    simple_view: &'static str = "Simple view", "简洁视图";
    workbench_help: &'static str =
        "Open this cluster in the full view, with all panels",
        "在包含全部面板的完整视图中打开此集群";
    workbench: &'static str = "Workbench", "工作台";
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

    /// The accessible name of the list of suggested actions.
    suggestions: &'static str = "Things to try", "可以试试";
    kill: &'static str = "Kill the leader", "杀掉 Leader";
    repair: &'static str = "Repair everything", "全部修复";
    run_go: &'static str = "Run Go code", "运行 Go 代码";
    go_editor: &'static str = "Go editor", "Go 编辑器";
    close_editor: &'static str = "Close the Go editor", "关闭 Go 编辑器";
    needs_leader: &'static str =
        "There is no leader right now. Electing one takes a majority of the servers.",
        "现在没有 Leader。多数服务器连通时，才能选出新的 Leader。";
    /// Takes the number of voters that can reach each other, and the total number of voters.
    no_quorum: fn(usize, usize) -> String =
        |count, all| format!("Writes fail: they need a majority, {} of {all} servers, but can reach {count}.", all / 2 + 1),
        |count, all| format!("无法写入：需要多数派（{all} 台中的 {} 台）确认，现在连通的只有 {count} 台。", all / 2 + 1);

    rewind: &'static str = "Rewind the cluster", "回退整个集群";
    play: &'static str = "Let time run", "让时间继续";
    pause: &'static str = "Pause time", "暂停时间";
    endpoint_down: fn(&str) -> String =
        |member| format!("The cluster still works, but your terminal talks to {member}, which is down."),
        |member| format!("集群仍能工作，但你的终端连接的 {member} 已经宕机。");
    stranded_job: fn(&str) -> String =
        |member| format!("A client still waits for {member}, its only endpoint. Select its watch or lease to start one with all endpoints."),
        |member| format!("有客户端只连了已宕机的 {member}。点它的监听或租约，可以改用全部 endpoint 重新运行。");
    use_member: fn(&str) -> String = |member| format!("Use {member}"), |member| format!("改连 {member}");
    /// Takes the watch's start revision and the store's revision.
    future_watch: fn(u64, u64) -> String =
        |start, head| format!("Your watch starts at revision {start}. The store is only at {head}, so it stays silent until then."),
        |start, head| format!("你的监听从 revision {start} 开始，而存储才到 {head}，在那之前它收不到任何事件。");
}
