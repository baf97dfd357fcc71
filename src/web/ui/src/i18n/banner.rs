//! The words of the banner over the past.

texts! {
    /// Texts of the banner.
    pub struct Banner;

    /// How long ago that is, and what acting does to the branch of that name.
    before_now: fn(&str, &str) -> String =
        |span, branch| {
            format!("{span} s before now. Whatever you do here starts a fork; {branch} stays.")
        },
        |span, branch| {
            format!("比现在早 {span} 秒。在这里做任何操作都会新建分支，{branch} 不受影响。")
        };

    /// Tells what is another now.
    what_changed: &'static str = "What changed since?", "之后有什么变化？";

    /// The title of the answer: since when.
    since: fn(&str) -> String =
        |at| format!("From {at} s until now:"),
        |at| format!("从 {at} 秒到现在：");

    nothing_changed: &'static str = "Nothing changed.", "没有变化。";

    /// Begins a branch.
    fork: &'static str = "Fork here", "从这里新建分支";

    /// Begins a branch and does what was asked for.
    fork_and_run: fn(&str) -> String =
        |line| format!("Fork here and run: {line}"),
        |line| format!("从这里新建分支并运行：{line}");

    /// Leaves the past.
    back: &'static str = "Return to now", "回到现在";
}
