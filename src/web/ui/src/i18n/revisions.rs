//! The words of the revisions.

texts! {
    /// Texts of the revisions.
    pub struct Revisions;

    store_of: &'static str = "store of", "数据来自";

    /// The empty state: what this will show.
    nothing: &'static str =
        "Each key gets a lane that shows its values over time.",
        "每个 key 都有一条泳道，显示它先后的值。";

    /// The empty state: what to run.
    run_this: &'static str = "Run this to see the first:", "运行这行命令，就会看到第一个值：";

    /// Added to the name of a compacted dot.
    compacted: &'static str = "compacted", "已压缩";

    /// The card's accessible name: key and revision.
    card: fn(&str, &str) -> String =
        |key, revision| format!("{key} at {revision}"),
        |key, revision| format!("{key}，revision {revision}");

    /// The key was deleted by this revision.
    deleted: &'static str = "deleted", "已删除";

    /// Not readable any more.
    is_compacted: &'static str = "compacted: no longer readable", "已压缩，不能再读取";

    /// First written by this revision.
    created_here: &'static str = "created by this write", "由这次写入创建";

    /// Created by an earlier one.
    created_at: fn(&str) -> String =
        |revision| format!("this generation began at {revision}"),
        |revision| format!("这一代始于 {revision}");

    /// Where an entry stands: index, term.
    entry: fn(&str, &str) -> String =
        |index, term| format!("entry {index} of {term}"),
        |index, term| format!("条目 {index}，{term}");

    /// Asked for by a shell at a time.
    by_name: fn(&str, &str) -> String =
        |shell, time| format!("{shell} at {time}"),
        |shell, time| format!("{shell}，{time}");

    /// Made when a lease ran out.
    by_expiry: fn(&str) -> String =
        |time| format!("a lease ran out, {time}"),
        |time| format!("租约到期，{time}");

    /// The nth write of its generation.
    nth_write: fn(u64) -> String =
        |version| format!("write {version} of this generation"),
        |version| format!("这一代的第 {version} 次写入");

    /// The value before.
    was: fn(&str, &str) -> String =
        |value, revision| format!("was \"{value}\" at {revision}"),
        |value, revision| format!("{revision} 时为 \"{value}\"");

    /// The value is the same as before.
    same_value: fn(&str) -> String =
        |revision| format!("as at {revision}"),
        |revision| format!("与 {revision} 时相同");

    /// Time left of its lease.
    left: fn(&str) -> String =
        |seconds| format!("{seconds} s left"),
        |seconds| format!("剩余 {seconds} 秒");

    /// It has no lease.
    no_lease: &'static str = "none", "无";

    /// More bytes than shown.
    more_bytes: fn(usize) -> String =
        |bytes| format!("and {bytes} more bytes"),
        |bytes| format!("另有 {bytes} 字节");

    history: &'static str = "History of this key", "此 key 的历史";

    /// History: created.
    created: &'static str = "created", "创建";

    /// History: put again.
    changed: &'static str = "changed", "修改";

    /// Columns of the history, for screen readers.
    columns: [&'static str; 4] =
        ["revision", "version", "value", "what happened"],
        ["revision", "version", "值", "发生了什么"];

    /// Time, for screen readers.
    time: &'static str = "time", "时间";

    legend: &'static str = "Revisions", "revision";

    is_current: &'static str = "current value", "当前值";

    is_earlier: &'static str = "earlier value", "较早的值";

    /// Legend: a tombstone.
    is_tombstone: &'static str = "tombstone", "删除标记";
}
