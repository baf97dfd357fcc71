//! The text of the banner that appears when you rewind to an earlier time.

texts! {
    pub struct Banner;

    /// The banner's message. Takes the seconds before the present, and the current branch's name.
    before_now: fn(&str, &str) -> String =
        |span, branch| {
            format!(
                "You are {span} s in the past. Any action here creates a new branch and leaves \
                 {branch} unchanged."
            )
        },
        |span, branch| {
            format!("当前位于 {span} 秒之前。在这里做任何操作都会新建分支，{branch} 不受影响。")
        };

    /// The button that lists the changes between the playhead and the present.
    what_changed: &'static str = "What changed since?", "之后有什么变化？";

    /// The heading of the list of changes since the playhead. Takes the playhead's time.
    since: fn(&str) -> String =
        |at| format!("Changes from {at} s to now:"),
        |at| format!("从 {at} 秒到现在的变化：");

    nothing_changed: &'static str = "Nothing changed.", "没有变化。";
}
