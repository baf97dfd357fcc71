//! The text of the notice about a session that is saved in the browser.

ui_base::texts! {
    pub struct SavedSessionStrings;

    /// Shown when a saved session can be restored.
    available: &'static str =
        "Your last session is saved in this browser.",
        "上次的会话已保存在此浏览器中。";

    storage_full: &'static str =
        "This browser's storage is full or blocked, so your latest work will be lost when you close the tab.",
        "浏览器的存储空间已满或被禁用，关闭标签页后，最近的内容会丢失。";

    /// The notice shown when a saved session can be restored, but the app crashed or hung during
    /// that session.
    crashed: &'static str =
        "The app stopped responding during your last session. That session is saved in this \
         browser.",
        "应用在上次会话中停止了响应。该会话已保存在此浏览器中。";

    /// The progress message during a restore. Takes the percentage.
    restoring: fn(u64) -> String =
        |percent| format!("Restoring your last session… {percent}%"),
        |percent| format!("正在恢复上次的会话… {percent}%");

    /// The screen reader announcement during a restore. Unlike `restoring`, it has no percentage,
    /// so it is read only once.
    restoring_announcement: &'static str = "Restoring your last session.", "正在恢复上次的会话。";

    /// Shown while the user views the saved session, after they had started a new one.
    earlier_shown: &'static str = "This is your earlier session.", "这是你之前的会话。";

    /// Shown after a reload if another session can be restored.
    earlier_saved: &'static str =
        "An earlier session is saved in this browser.",
        "此浏览器中还保存着一个更早的会话。";

    /// Shown when replaying the session produced a different state.
    differs: &'static str =
        "Your last session was restored, but some results differ from the original.",
        "已恢复上次的会话，但部分结果与原来不同。";

    /// Shown after a partial restore. Takes the number of the first invalid line.
    partly_restored: fn(usize) -> String =
        |line| {
            format!(
                "Your session was only partly restored: line {line} of its saved script is \
                 invalid. The full script is still saved."
            )
        },
        |line| format!("会话只恢复了一部分：脚本第 {line} 行无效。完整脚本仍保存在浏览器中。");

    /// Appended to the notice if an earlier session can also be restored.
    earlier_available: &'static str = " An earlier session is also saved.", "另有一个更早的会话可以恢复。";

    /// Shown when the saved session was restored without replacing the current one.
    restored_in_background: &'static str =
        "Your last session is saved, but was not opened because you started a new one.",
        "你已开始新的会话，因此没有打开上次的会话，它仍保存在浏览器中。";

    damaged: &'static str =
        "Couldn't read all of your last session. The saved data has not been deleted.",
        "无法完整读取上次的会话，保存的数据仍留在浏览器中。";

    /// The button that replays the script up to its first invalid line.
    open_up_to: fn(usize) -> String =
        |line| format!("Restore up to line {line}"),
        |line| format!("恢复到第 {line} 行之前");

    /// The button that downloads the session's script.
    save: &'static str = "Save script", "保存脚本";

    restore: &'static str = "Restore session", "恢复会话";

    stop: &'static str = "Stop", "停止";

    new_session: &'static str = "New session", "新建会话";

    /// The button that closes the notice.
    dismiss: &'static str = "Hide", "隐藏";
}
