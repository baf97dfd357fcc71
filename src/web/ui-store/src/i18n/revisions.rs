//! Strings for a key's revisions in the inspector.

ui_base::texts! {
    /// Strings for revisions.
    pub struct Revisions;

    /// Label of the dropdown that selects the member whose data is shown.
    data_from: &'static str = "data from", "数据来自";

    /// Appended to the accessible name of a compacted revision.
    compacted: &'static str = "compacted", "已压缩";

    /// The accessible name of the revision details card. Takes the key and the revision.
    card: fn(&str, &str) -> String =
        |key, revision| format!("{key} at {revision}"),
        |key, revision| format!("{key}，revision {revision}");

    /// Shown for a revision that deleted the key.
    deleted: &'static str = "deleted", "已删除";

    /// Shown on the card of a compacted revision.
    is_compacted: &'static str = "compacted: no longer readable", "已压缩，不能再读取";

    /// Names the log entry that produced the revision. Takes its index and term.
    entry: fn(&str, &str) -> String =
        |index, term| format!("log entry {index}, term {term}"),
        |index, term| format!("日志条目 {index}，任期 {term}");

    /// Names the source of a write. Takes the shell that sent it and the time.
    by_name: fn(&str, &str) -> String =
        |shell, time| format!("{shell} at {time}"),
        |shell, time| format!("{shell}，{time}");

    /// Formats the label that gives a lease expiry as the source of a revision. Takes the time of
    /// the expiry.
    by_expiry: fn(&str) -> String =
        |time| format!("lease expired at {time}"),
        |time| format!("租约于 {time} 到期");

    /// Shown if the value equals the previous one. The parameter is the previous revision.
    same_value: fn(&str) -> String =
        |revision| format!("unchanged since {revision}"),
        |revision| format!("与 {revision} 时相同");

    /// Formats the "and N more bytes" note after a truncated value.
    more_bytes: fn(usize) -> String =
        |bytes| format!("and {bytes} more bytes"),
        |bytes| format!("另有 {bytes} 字节");
}
