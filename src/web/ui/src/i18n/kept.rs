//! The words about a visit that is kept in the browser.

texts! {
    /// Texts about a kept visit.
    pub struct Kept;

    /// It could be brought back.
    waits: &'static str = "Your last visit is kept in this browser.", "上次的实验还保存在这个浏览器里。";

    /// The same, but its page stopped.
    trouble: &'static str =
        "Your last visit stopped the page. It is kept in this browser.",
        "上次的实验让页面停止了运行，它还保存在这个浏览器里。";

    /// So many percent are played.
    returning: fn(u64) -> String =
        |percent| format!("Bringing your last visit back: {percent} %"),
        |percent| format!("正在恢复上次的实验：{percent} %");

    /// The same, said once.
    returns: &'static str = "Bringing your last visit back.", "正在恢复上次的实验。";

    returned: &'static str = "Your last visit is back as you left it.", "已恢复上次的实验，和离开时一样。";

    /// It is back, but came out otherwise.
    differs: &'static str =
        "Your last visit is back, but not all came out as it was.",
        "已恢复上次的实验，但结果与离开时不完全相同。";

    /// It is back up to this line of its script.
    in_part: fn(usize) -> String =
        |line| format!("Your visit is back up to line {line} of its script, which is still kept."),
        |line| format!("实验已恢复到脚本第 {line} 行之前。完整的脚本仍然保存着。");

    /// Another one could be brought back; it follows the sentence before.
    another: &'static str = " An earlier one is kept, too.", "更早的一次也还保存着。";

    /// It waits beside a newer one.
    beside: &'static str = "Your last visit is back too, beside this one.", "上次的实验也已恢复，与当前实验并存。";

    damaged: &'static str =
        "Your last visit cannot be read whole. It is still kept.",
        "上次的实验无法完整读取，但仍然保存着。";

    /// Plays it up to the line of its script that is wrong.
    open_up_to: fn(usize) -> String =
        |line| format!("Open it up to line {line}"),
        |line| format!("恢复到第 {line} 行之前");

    /// Saves its script as a file.
    save: &'static str = "Save its script", "保存脚本";

    bring: &'static str = "Bring it back", "恢复";

    stop: &'static str = "Stop", "停止";

    /// Leaves it for a new one.
    anew: &'static str = "Start afresh", "重新开始";

    /// No more of this.
    dismiss: &'static str = "Hide", "隐藏";
}
