//! Strings for a key's history and for the explanations of its metadata fields.

ui_base::texts! {
    /// Strings for key details.
    pub struct Keys;

    /// Shown in the source column for a delete caused by lease expiry.
    lease_expired: &'static str = "lease expired", "租约到期";

    /// Heading of the changes that come later on a timeline branch.
    later_changes: fn(&str) -> String =
        |branch| format!("Later changes on {branch}"),
        |branch| format!("{branch} 上的后续变更");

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
