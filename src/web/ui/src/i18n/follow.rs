//! The words of what is followed.

texts! {
    /// Texts of the thread.
    pub struct Follow;

    /// The thread's landmark, and what stands before it.
    following: &'static str = "Following", "追踪";

    /// What was followed before.
    back: &'static str = "Back to what you followed before", "回到上一个追踪对象";

    /// What was left by going back.
    forward: &'static str = "Forward again", "前进到下一个追踪对象";

    /// Follows nothing more.
    stop: &'static str = "Stop following", "停止追踪";

    /// Nobody asked: a lease ran out.
    ran_out: &'static str = "a lease ran out", "租约到期";

    /// Watch events.
    events: fn(usize) -> String =
        |count| {
            if count == 1 {
                "1 watch event".to_owned()
            } else {
                format!("{count} watch events")
            }
        },
        |count| format!("{count} 个监听事件");

    /// A lease, by the end of its id.
    lease: fn(&str) -> String = |id| format!("lease {id}"), |id| format!("租约 {id}");

    /// What is followed isn't there at the moment looked at.
    not_here: &'static str = "not there at this moment", "此刻还不存在";

    /// Said when something is followed: what, its entry and its revision.
    status: fn(&str, Option<u64>, Option<u64>) -> String =
        |what, entry, revision| {
            let mut text = format!("Following {what}");
            if let Some(entry) = entry {
                text.push_str(&format!(": entry {entry}"));
            }
            if let Some(revision) = revision {
                text.push_str(&format!(", revision {revision}"));
            }
            text
        },
        |what, entry, revision| {
            let mut text = format!("正在追踪 {what}");
            if let Some(entry) = entry {
                text.push_str(&format!("：条目 {entry}"));
            }
            if let Some(revision) = revision {
                text.push_str(&format!("，revision {revision}"));
            }
            text
        };
}
