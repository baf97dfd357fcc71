//! The words of the revisions.

texts! {
    /// Texts of the revisions.
    pub struct Revisions;

    /// The lanes' group.
    title: &'static str = "Revisions by key", "各 key 的 revision";

    /// The axis of revisions.
    revision: &'static str = "revision", "revision";

    /// The axis of Raft indexes.
    raft_index: &'static str = "Raft index", "Raft 索引";

    store_of: &'static str = "store of", "数据来自";

    /// Keys alive.
    alive: fn(usize) -> String =
        |keys| {
            if keys == 1 {
                "1 key live".to_owned()
            } else {
                format!("{keys} keys live")
            }
        },
        |keys| format!("{keys} 个 key");

    /// Keys that are not shown.
    hidden: fn(usize) -> String =
        |keys| {
            if keys == 1 {
                "1 more key".to_owned()
            } else {
                format!("{keys} more keys")
            }
        },
        |keys| format!("还有 {keys} 个 key");

    /// The empty state: what this will show.
    nothing: &'static str =
        "Every write becomes a dot in the lane of its key.",
        "每次写入都会成为所属 key 泳道上的一个点。";

    /// The empty state: what to run.
    run_this: &'static str = "Run this to see the first:", "运行这行命令，就会看到第一个点：";

    /// A put's accessible name: key, revision, version.
    put: fn(&str, &str, u64) -> String =
        |key, revision, version| format!("{key} revision {revision} version {version}"),
        |key, revision, version| format!("{key} revision {revision} version {version}");

    /// A tombstone's accessible name: key, revision.
    tombstone: fn(&str, &str) -> String =
        |key, revision| format!("{key} revision {revision} tombstone"),
        |key, revision| format!("{key} revision {revision} 删除标记");

    /// A proposed change's accessible name: key, index.
    proposed: fn(&str, u64) -> String =
        |key, index| format!("{key} proposed as entry {index}"),
        |key, index| format!("{key} 已提议为条目 {index}");

    /// Added to the name of a compacted dot.
    compacted: &'static str = "compacted", "已压缩";

    /// Added to the name of a dot with a lease.
    leased: &'static str = "with a lease", "关联了租约";

    horizon: fn(u64) -> String =
        |revision| format!("compacted below r{revision}"),
        |revision| format!("早于 r{revision} 的已压缩");

    earlier: &'static str = "Show earlier revisions", "显示更早的 revision";

    /// Goes back to the newest revision.
    newest: &'static str = "Newest", "回到最新";

    /// The card, before anything is chosen.
    choose: &'static str =
        "Choose a dot to see its KeyValue: every field, and where it came from.",
        "选择一个点，查看它的 KeyValue：每个字段以及来历。";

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

    /// Legend: a put.
    is_put: &'static str = "put, with its version", "put 及其 version";

    /// Legend: a tombstone.
    is_tombstone: &'static str = "tombstone", "删除标记";

    /// Legend: proposed.
    is_proposed: &'static str = "proposed", "已提议";

    /// Legend: a generation.
    generation: &'static str = "generation", "一代（generation）";

    /// Legend: a lease hangs on it.
    lease_attached: &'static str = "lease attached", "关联了租约";
}
