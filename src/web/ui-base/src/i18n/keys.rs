//! Strings for a key's history and for the explanations of its metadata fields.

texts! {
    /// Strings for key details.
    pub struct Keys;

    /// Formats the heading of one generation of a key (its life from creation to deletion). Takes
    /// the generation's number, if known, and its create revision.
    generation: fn(Option<usize>, &str) -> String =
        |nth, create| match nth {
            Some(nth) => format!("generation {nth} · created at {create}"),
            None => format!("created at {create}"),
        },
        |nth, create| match nth {
            Some(nth) => format!("第 {nth} 代 · 创建于 {create}"),
            None => format!("创建于 {create}"),
        };

    /// Formats the label that says how many versions a key had in one generation, such as "3
    /// versions".
    versions: fn(usize) -> String =
        |count| {
            if count == 1 {
                "1 version".to_owned()
            } else {
                format!("{count} versions")
            }
        },
        |count| format!("{count} 次写入");

    /// Formats the "deleted at" label of a key's generation. Takes the revision of the delete.
    ended: fn(&str) -> String = |at| format!("deleted at {at}"), |at| format!("删除于 {at}");

    /// Shown in the source column for a delete caused by lease expiry.
    lease_expired: &'static str = "lease expired", "租约到期";

    /// The heading of the column that names the shell or event that made a change.
    source: &'static str = "source", "来源";

    /// Heading of the diff between two versions.
    changes: &'static str = "What changed", "变更内容";

    /// Label of the dropdown that selects the version to compare with.
    compared: &'static str = "compared with", "对比";

    /// Shown instead of the diff if both values are equal.
    same: &'static str = "The values are identical.", "两个值完全相同。";

    /// Button that inserts a `put` with an old value at the prompt.
    restore: &'static str = "Insert restore command", "填入恢复命令";

    /// Help text for the button that inserts a restore command.
    restore_help: &'static str =
        "Inserts a put command with this value into the terminal. Press Enter to run it. If other \
         clients also write this key, a txn that compares mod_revision is safer.",
        "在终端中填入写回该值的 put 命令，按 Enter 后才会执行。\
         如果其他客户端也在写这个 key，用 txn 先比较 mod_revision 更安全。";

    /// Shown instead of the restore button for the key's current value.
    current_value: &'static str = "current value", "当前值";

    /// Formats the label shown instead of `current_value` when the member's data may be stale.
    /// Takes the member's name.
    latest_on_member: fn(&str) -> String =
        |member| format!("latest value on {member}; other members may have a newer one"),
        |member| format!("{member} 上的最新值；其他成员可能有更新的值");

    /// Shown if the value is too long for a command. The parameter is a command that reads it.
    too_long: fn(&str) -> String =
        |command| format!("Value too long to restore from the terminal. To read it: {command}"),
        |command| format!("值太长，无法在终端中恢复。可用 {command} 读取");

    /// The label of the button that copies the given command.
    copy: fn(&str) -> String =
        |command| format!("Copy {command}"),
        |command| format!("复制 {command}");

    /// Confirms that the command was copied.
    copied: &'static str = "copied", "已复制";

    /// Heading of the changes that come later on a timeline branch.
    later_changes: fn(&str) -> String =
        |branch| format!("Later changes on {branch}"),
        |branch| format!("{branch} 上的后续变更");

    /// Formats the label that says how many seconds after the viewed moment a later change happens.
    after: fn(&str) -> String =
        |seconds| format!("{seconds} s later"),
        |seconds| format!("{seconds} 秒后");

    /// Note on the future delete of a key that is attached to a lease.
    on_lease_expiry: &'static str = "when the lease expires", "租约到期时";

    /// Button that explains a field's value. The parameter is the field's name.
    explain: fn(&str) -> String =
        |field| format!("Explain {field}"),
        |field| format!("解释 {field}");

    /// Explains `create_revision`. Takes its value, the preceding tombstone's revision and the
    /// generation number.
    explain_create_revision: fn(&str, Option<String>, Option<usize>) -> String =
        |create, tombstone, nth| {
            let nth = nth.map_or(String::new(), |nth| format!(" (generation {nth})"));
            match tombstone {
                Some(end) => format!(
                    "{create}: the revision at which this key was re-created{nth} after being \
                     deleted at {end}. Later puts don't change create_revision."
                ),
                None => format!(
                    "{create}: the revision at which this key was created{nth}. \
                     Later puts don't change create_revision."
                ),
            }
        },
        |create, tombstone, nth| {
            let nth = nth.map_or(String::new(), |nth| format!("（第 {nth} 代）"));
            match tombstone {
                Some(end) => format!(
                    "{create}：此 key 在 {end} 被删除后，于该 revision 重新创建{nth}。后续 put 不会改变它。"
                ),
                None => {
                    format!("{create}：创建此 key 的 revision{nth}。后续 put 不会改变它。")
                }
            }
        };

    /// Explains `mod_revision`. Takes its value, its log entry and its sub-revision.
    explain_mod_revision: fn(&str, Option<String>, u32) -> String =
        |at, entry, sub| {
            let entry = entry.map_or(String::new(), |entry| format!(" Log entry: {entry}."));
            let sub = if sub == 0 {
                String::new()
            } else {
                format!(" This was change number {} within that revision.", sub + 1)
            };
            format!("{at}: the revision at which this key was last modified.{entry}{sub}")
        },
        |at, entry, sub| {
            let entry = entry.map_or(String::new(), |entry| format!("对应的日志条目：{entry}。"));
            let sub = if sub == 0 {
                String::new()
            } else {
                format!("这是该 revision 中的第 {} 个修改。", sub + 1)
            };
            format!("{at}：最后一次修改此 key 时的 revision。{entry}{sub}")
        };

    /// Explains `version`. Takes its value and the generation's create revision.
    explain_version: fn(u64, &str) -> String =
        |version, create| {
            format!(
                "v{version}: the number of writes to this key since it was created at {create}. \
                 Deleting the key resets the count."
            )
        },
        |version, create| {
            format!("v{version}：此 key 自 {create} 创建以来的第 {version} 次写入。删除后重新计数。")
        };

    /// Explains the `lease` field. Takes the revision of the put that attached the lease and, if a
    /// leader is tracking it, the seconds left and that leader.
    explain_lease: fn(&str, Option<(String, &str)>) -> String =
        |at, left| match left {
            Some((seconds, member)) => {
                format!(
                    "The put at {at} attached the key to this lease. {member} reports {seconds} s \
                     left on the lease."
                )
            }
            None => {
                format!(
                    "The put at {at} attached the key to this lease. No leader is currently \
                     counting down the TTL."
                )
            }
        },
        |at, left| match left {
            Some((seconds, member)) => {
                format!("{at} 的 put 将 key 关联到该租约。{member} 上显示还剩 {seconds} 秒。")
            }
            None => format!("{at} 的 put 将 key 关联到该租约。当前没有 Leader 为其计时。"),
        };

    /// Explains an empty `lease` field. Takes the revision of the put, and the previous version's
    /// lease.
    explain_no_lease: fn(&str, Option<String>) -> String =
        |at, before| match before {
            Some(lease) => format!(
                "The put at {at} didn't specify a lease, so the key was detached from lease \
                 {lease}."
            ),
            None => format!("The put at {at} didn't specify a lease, so the key never expires."),
        },
        |at, before| match before {
            Some(lease) => format!("{at} 的 put 没有指定租约，因此 key 已与租约 {lease} 解除关联。"),
            None => format!("{at} 的 put 没有指定租约，因此 key 不会到期。"),
        };
}
