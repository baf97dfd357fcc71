//! Strings for the Storage tab: a member's WAL, memory and database file.

use etcd::PageKind;
use session::view::{DatabaseFile, StorageProgress};

ui_base::texts! {
    /// Strings for storage.
    pub struct Storage;

    /// The title of the Storage tab.
    title: &'static str = "Storage", "磁盘";

    /// Labels of the three bars: the log on disk, the applied state in memory, the database file.
    bar_labels: [&'static str; 3] =
        ["log on disk", "applied in memory", "database file"],
        ["磁盘上的日志", "内存中已应用", "数据库文件"];

    /// Marks the last log entries while they are waiting for fsync.
    unsynced: &'static str = "not synced", "未 fsync";

    /// Describes how a member would recover. Takes its name, whether it is running, and its log
    /// positions.
    recovery: fn(&str, bool, &StorageProgress) -> String = describe_recovery_en, describe_recovery_zh;

    /// Heading of the page map.
    file: fn(&DatabaseFile) -> String =
        |file| match file.each {
            1 => format!("Database file: {} pages of 4 KiB", file.pages),
            each => format!("Database file: {} × 4 KiB, {each} pages per square", file.pages),
        },
        |file| match file.each {
            1 => format!("数据库文件：{} 个 4 KiB 的页", file.pages),
            each => format!("数据库文件：{} 个 4 KiB 的页，每格 {each} 页", file.pages),
        };

    /// Legend of the page map. Each label follows a page count.
    page: fn(PageKind) -> &'static str =
        |kind| match kind {
            PageKind::Key => "key bucket",
            PageKind::Other => "root and other buckets",
            PageKind::Left => "pending (free after the next write)",
            PageKind::Free => "free",
        },
        |kind| match kind {
            PageKind::Key => "key bucket",
            PageKind::Other => "根页和其他 bucket",
            PageKind::Left => "待释放（下次写入后空闲）",
            PageKind::Free => "空闲",
        };

    /// The two text fragments of the note "compaction frees pages; only defrag makes the file
    /// smaller". The first follows the word "compaction", and the second follows "defrag".
    compaction_note: [&'static str; 2] =
        [" frees pages; only ", " makes the file smaller"],
        [" 只释放页；", " 才会缩小文件"];

    /// Accessible name of the bucket selector.
    buckets: &'static str = "Buckets", "Bucket";

    /// Formats the "N empty" label for the number of empty buckets.
    empty: fn(usize) -> String = |count| format!("{count} empty"), |count| format!("{count} 个为空");

    /// The column headings of the table of a bucket's keys.
    columns: [&'static str; 2] = ["raw key (hex)", "decoded"], ["原始 key（十六进制）", "解码后"];

    /// Formats the "N more above" label for the keys before the visible rows.
    more_above: fn(usize) -> String =
        |count| format!("{count} more above"),
        |count| format!("前面还有 {count} 个");

    /// The caption of a stored value. Takes its key and its size in bytes.
    value: fn(&str, usize) -> String =
        |name, bytes| format!("Value of {name}, {bytes} bytes"),
        |name, bytes| format!("{name} 的值，{bytes} 字节");

    /// The note after the `treeIndex` heading, which says what that in-memory index holds.
    tree_index_note: &'static str =
        " (in memory): the generations and revisions of each key",
        "（内存中）：每个 key 的各代及其 revision";

    /// Replaces the tree index while the member is down.
    no_memory: &'static str =
        "This member is down. It rebuilds the in-memory index from the key bucket at startup.",
        "该成员已宕机。启动时会根据 key bucket 重建内存索引。";

    /// Formats the "and N more" label for keys that are not shown.
    more: fn(usize) -> String =
        |count| format!("and {count} more"),
        |count| format!("还有 {count} 个");
}

fn describe_recovery_en(name: &str, is_running: bool, positions: &StorageProgress) -> String {
    let (file, log) = (positions.file, positions.written);
    let opening = if is_running {
        format!("If killed now, {name} would restart from its database file")
    } else {
        format!("{name} will restart from its database file")
    };
    let ending = if log == file.next() {
        format!(" (current as of entry {file}) and replay entry {log} from its WAL.")
    } else if log > file {
        format!(
            " (current as of entry {file}) and replay entries {} to {log} from its WAL.",
            file.next()
        )
    } else {
        format!(" (current as of entry {file}). Its WAL has no newer entries.")
    };
    opening + &ending
}

fn describe_recovery_zh(name: &str, is_running: bool, positions: &StorageProgress) -> String {
    let (file, log) = (positions.file, positions.written);
    let opening = if is_running {
        format!("如果现在杀掉 {name}，它重启时会先加载数据库文件（截至条目 {file}）")
    } else {
        format!("{name} 启动时会先加载数据库文件（截至条目 {file}）")
    };
    let ending = if log == file.next() {
        format!("，再从 WAL 重放条目 {log}。")
    } else if log > file {
        format!("，再从 WAL 重放条目 {} 到 {log}。", file.next())
    } else {
        "。WAL 中没有更新的条目。".to_owned()
    };
    opening + &ending
}
