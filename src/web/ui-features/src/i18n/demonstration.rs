//! Strings for the player of a demonstration.

ui_base::texts! {
    pub struct Demonstration;

    region: &'static str = "Demonstration", "演示";
    back: &'static str = "Back", "上一步";
    next: &'static str = "Next", "下一步";
    start: &'static str = "Start", "开始";
    /// The button at a question.
    find_out: &'static str = "Find out", "揭晓";
    again: &'static str = "Start again", "从头再看";
    resume: &'static str = "Back to the demo", "回到演示";
    leave: &'static str = "Leave the demonstration", "关闭播放器";
    /// Takes the step, and the number of steps.
    position: fn(usize, usize) -> String = |step, steps| format!("{step} of {steps}"), |step, steps| format!("{step} / {steps}");
    /// Shown at the start, if there is no caption.
    invitation: &'static str =
        "A demonstration, step by step. You can try your own commands at any step.",
        "这是一段分步演示。每一步都可以试试自己的命令。";
    loading: &'static str = "Loading the demonstration…", "正在加载演示…";
    /// Shown at a step that stops a client, if there is no caption.
    stop: &'static str = "A client is stopped.", "一个客户端被停止。";
    detour_kept: &'static str = "What you tried is kept as another timeline.", "你试过的命令保留在另一条时间线里。";
    show_detour: &'static str = "Show it", "查看";
    watch_scene: &'static str = "Watch the setup", "看看是怎么搭建的";
}
