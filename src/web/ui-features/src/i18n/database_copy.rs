//! The text for sessions that use a copy of a real etcd database.

ui_base::texts! {
    pub struct DatabaseCopyStrings;

    /// Shown while a copy of the user's database is open.
    copied: &'static str =
        "This is a copy of your database. Changes here do not affect the original cluster.",
        "这是数据库的副本：这里的操作不会影响原来的集群。";

    rehearsal: &'static str = "Cleanup rehearsal", "清理演练";
    size: fn(&str) -> String = |size| format!("Database: {size}"), |size| format!("数据库：{size}");
    history: fn(u64) -> String = |count| format!("Revisions of history: {count}"), |count| format!("历史 revision：{count} 个");
    alarm_states: [&'static str; 2] = ["no NOSPACE alarm", "NOSPACE: puts fail"], ["没有 NOSPACE 告警", "NOSPACE：无法写入"];
    size_before: fn(&str) -> String = |size| format!("(snapshot: {size})"), |size| format!("（快照：{size}）");
    cleanup_steps: [&'static str; 3] = ["Compact", "Defragment", "Disarm the alarm"], ["压缩", "整理碎片", "解除告警"];

    viewer_load_failed: &'static str =
        "Couldn't load the snapshot viewer. Check your connection and open the file again.",
        "无法加载快照查看器。请检查网络，然后重新打开文件。";

    /// Asks the user for a file that the session needs. Takes the file's name and size.
    needs_file: fn(&str, &str) -> String =
        |name, size| {
            format!(
                "This session needs the file {name} ({size}). To continue, choose the file or \
                 drop it on the button."
            )
        },
        |name, size| {
            format!("此会话需要文件 {name}（{size}）。请选择该文件，或把它拖到按钮上以继续。")
        };

    /// The checkbox that embeds the file in the link and the script.
    embed_file: fn(&str) -> String =
        |name| {
            format!(
                "Include the contents of {name} (this exposes any Kubernetes Secrets). Otherwise, \
                 recipients must provide the file themselves."
            )
        },
        |name| format!("包含 {name} 的内容（含 Kubernetes Secret）。否则接收者需自行提供该文件。");

    /// The button that opens the file picker.
    choose: &'static str = "Choose the file", "选择文件";
}
