//! The text of the notice about a session that is saved in the browser.

ui_base::texts! {
    pub struct SavedSessionStrings;

    /// Shown when a saved session can be restored.
    available: &'static str =
        "Your last session is saved in this browser.",
        "上次的会话已保存在此浏览器中。";

    storage_full: &'static str =
        "This browser's storage is full or blocked, so your latest work is not saved. Export it, or make room in My work.",
        "浏览器的存储空间已满或被禁用，最近的内容没有保存。请导出，或在“我的作品”里腾出空间。";

    /// The notice shown when a saved session can be restored, but the app crashed or hung during
    /// that session.
    crashed: &'static str =
        "The app stopped responding during your last session. That session is saved in this \
         browser.",
        "应用在上次会话中停止了响应。该会话已保存在此浏览器中。";

    /// The progress message during a restore. Takes the percentage.
    restoring: fn(u64) -> String =
        |percent| format!("Restoring your session… {percent}%"),
        |percent| format!("正在恢复会话… {percent}%");

    /// The screen reader announcement during a restore. Unlike `restoring`, it has no percentage,
    /// so it is read only once.
    restoring_announcement: &'static str = "Restoring your session.", "正在恢复会话。";

    /// Shown to a returning user. Takes the number of other sessions.
    others: fn(usize) -> String =
        |count| format!("This is your latest session. My work has {count} more."),
        |count| format!("这是你最近的会话。“我的作品”里还有 {count} 个。");

    /// Shown when replaying the session produced a different state.
    differs: &'static str =
        "This session was restored, but some results differ from the original.",
        "已恢复会话，但部分结果与原来不同。";

    /// Shown after a partial restore. Takes the number of the first invalid line.
    partly_restored: fn(usize) -> String =
        |line| {
            format!(
                "Your session was only partly restored: line {line} of its saved script is \
                 invalid. The full script is still saved."
            )
        },
        |line| format!("会话只恢复了一部分：脚本第 {line} 行无效。完整脚本仍保存在浏览器中。");

    damaged: &'static str =
        "Couldn't read all of this session. The saved data has not been deleted.",
        "无法完整读取这个会话，保存的数据仍留在浏览器中。";

    /// The button that replays the script up to its first invalid line.
    open_up_to: fn(usize) -> String =
        |line| format!("Restore up to line {line}"),
        |line| format!("恢复到第 {line} 行之前");

    /// The button that downloads the session's script.
    save: &'static str = "Save script", "保存脚本";

    restore: &'static str = "Restore session", "恢复会话";

    stop: &'static str = "Stop", "停止";

    /// The button that closes the notice.
    dismiss: &'static str = "Hide", "隐藏";
}
