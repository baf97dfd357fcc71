//! The words of the storage: memory, log, database.

use etcd::PageKind;
use session::view::{DatabaseFile, Reach};

texts! {
    /// Texts of the storage.
    pub struct Storage;

    /// The tab.
    title: &'static str = "Storage", "存储";

    /// Where entries are: in the log, applied in memory, in the database's file.
    places: [&'static str; 3] =
        ["log on disk", "applied in memory", "database file"],
        ["磁盘上的日志", "内存中已应用", "数据库文件"];

    /// What the last entries in the log wait for.
    unsynced: &'static str = "not synced", "未 fsync";

    /// What a member finds when its process is killed now, or was.
    left: fn(&str, bool, &Reach) -> String = left_en, left_zh;

    /// The map of the file's pages.
    file: fn(&DatabaseFile) -> String =
        |file| match file.each {
            1 => format!("Database file: {} pages of 4 KiB", file.pages),
            each => format!("Database file: {} pages of 4 KiB, {each} in a square", file.pages),
        },
        |file| match file.each {
            1 => format!("数据库文件：{} 个 4 KiB 的页", file.pages),
            each => format!("数据库文件：{} 个 4 KiB 的页，每格 {each} 页", file.pages),
        };

    /// What a page is for.
    page: fn(PageKind) -> &'static str =
        |kind| match kind {
            PageKind::Key => "bucket key",
            PageKind::Other => "root and small buckets",
            PageKind::Left => "old, free after the next write",
            PageKind::Free => "free",
        },
        |kind| match kind {
            PageKind::Key => "bucket key",
            PageKind::Other => "根页和小 bucket",
            PageKind::Left => "旧页，下次写入后空闲",
            PageKind::Free => "空闲",
        };

    /// What compaction does to pages, and defrag.
    frees: [&'static str; 2] =
        [" frees pages; only ", " makes the file smaller"],
        [" 只会空出页；", " 才会缩小文件"];

    /// The choice of a bucket.
    buckets: &'static str = "Buckets", "Bucket";

    /// So many buckets have nothing in them.
    empty: fn(usize) -> String = |count| format!("{count} empty"), |count| format!("{count} 个为空");

    /// Columns of a bucket.
    columns: [&'static str; 2] = ["key, in bytes", "reads as"], ["key 的字节", "含义"];

    /// So many keys stand before those in sight.
    before: fn(usize) -> String =
        |count| format!("{count} earlier ones"),
        |count| format!("前面还有 {count} 个");

    /// A value: which, and how many bytes.
    value: fn(&str, usize) -> String =
        |name, bytes| format!("Value of {name}, {bytes} bytes"),
        |name, bytes| format!("{name} 的值，{bytes} 字节");

    /// What the index is, after its name.
    tree: &'static str =
        ", in memory: each key, its lives, their revisions",
        "，在内存中：每个 key、它的各个 generation 及其 revision";

    /// There is no memory without a process.
    no_memory: &'static str =
        "No process, no memory: when it starts, it reads this from the bucket key.",
        "没有进程，就没有内存：启动时会从 bucket key 重新读出这些。";

    /// So many keys are out of sight.
    more: fn(usize) -> String =
        |count| format!("and {count} more"),
        |count| format!("还有 {count} 个");
}

fn left_en(name: &str, runs: bool, reach: &Reach) -> String {
    let (file, log) = (reach.file, reach.written);
    let begins = if runs {
        format!("Killed now, {name} would begin again with its file")
    } else {
        format!("When it starts, {name} begins with its file")
    };
    let after = if log > file {
        format!(
            ", at {file}, and take {} to {log} from its log.",
            file.next()
        )
    } else {
        format!(", at {file}; its log has nothing newer.")
    };
    begins + &after
}

fn left_zh(name: &str, runs: bool, reach: &Reach) -> String {
    let (file, log) = (reach.file, reach.written);
    let begins = if runs {
        format!("现在 kill {name}，它重启时先读文件（到 {file}）")
    } else {
        format!("{name} 启动时先读文件（到 {file}）")
    };
    let after = if log > file {
        format!("，再从日志取 {} 到 {log}。", file.next())
    } else {
        "；日志中没有更新的条目。".to_owned()
    };
    begins + &after
}
