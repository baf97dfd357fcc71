//! The words of keys: their history and their numbers.

texts! {
    /// Texts of keys.
    pub struct Keys;

    /// A generation: its number, and when it began.
    generation: fn(Option<usize>, &str) -> String =
        |nth, create| match nth {
            Some(nth) => format!("generation {nth} · created at {create}"),
            None => format!("created at {create}"),
        },
        |nth, create| match nth {
            Some(nth) => format!("第 {nth} 代 · 创建于 {create}"),
            None => format!("创建于 {create}"),
        };

    /// So many versions.
    versions: fn(usize) -> String =
        |count| {
            if count == 1 {
                "1 version".to_owned()
            } else {
                format!("{count} versions")
            }
        },
        |count| format!("{count} 次写入");

    /// Ended by a delete.
    ended: fn(&str) -> String = |at| format!("deleted at {at}"), |at| format!("删除于 {at}");

    ran_out: &'static str = "lease ran out", "租约到期";

    /// Column: who.
    who: &'static str = "who", "来自";

    /// The changes between two versions.
    changes: &'static str = "What changed", "改变了什么";

    /// The choice of the other version.
    compared: &'static str = "compared with", "对比";

    /// Not a byte differs.
    same: &'static str = "not a byte", "一个字节也没变";

    /// Puts an old value at the prompt.
    restore: &'static str = "Prepare restore", "填入恢复命令";

    /// What that does and doesn't do.
    restore_help: &'static str =
        "Writes a put with this value at the prompt; nothing runs until you press \
                       Enter. Where others write too, a txn that compares mod_revision first is \
                       safer.",
        "把写回这个值的 put 填到命令行，按 Enter 才会运行。\
                       若还有别人在写，先用 txn 比较 mod_revision 更安全。";

    /// Nothing to restore.
    is_now: &'static str = "the value now", "当前值";

    /// The same at a member whose data is not the newest.
    is_last: fn(&str) -> String =
        |member| format!("the last value that {member} has; others may have a newer one"),
        |member| format!("{member} 的最后一个值；其他成员可能有更新的");

    /// The value is too long for a line; what to run instead.
    too_long: fn(&str) -> String =
        |command| format!("Too long for a line. Read it with {command}"),
        |command| format!("太长，放不进一行。可用 {command} 读取");

    /// Copies a command.
    copy: fn(&str) -> String =
        |command| format!("Copy {command}"),
        |command| format!("复制 {command}");

    /// It was copied.
    copied: &'static str = "copied", "已复制";

    /// What happens next on a branch.
    then_on: fn(&str) -> String =
        |branch| format!("Then, on {branch}"),
        |branch| format!("之后，在 {branch} 上");

    /// So many seconds after this moment.
    after: fn(&str) -> String =
        |seconds| format!("{seconds} s after this moment"),
        |seconds| format!("此刻之后 {seconds} 秒");

    /// The lease will take it.
    will_go: &'static str = "once the lease runs out", "租约到期时";

    /// Asks why a number is what it is: field.
    why: fn(&str) -> String =
        |field| format!("Why this {field}?"),
        |field| format!("{field} 为什么是这个数？");

    /// create_revision: itself, the tombstone before it, the generation.
    why_create: fn(&str, Option<String>, Option<usize>) -> String =
        |create, tombstone, nth| {
            let nth = nth.map_or("this".to_owned(), |nth| nth.to_string());
            match tombstone {
                Some(end) => format!(
                    "{create}: the first put after the tombstone at {end} began generation {nth}. \
                     Later puts keep it."
                ),
                None => format!(
                    "{create}: the first put of this key began generation {nth}. \
                     Later puts keep it."
                ),
            }
        },
        |create, tombstone, nth| {
            let nth = nth.map_or("这一".to_owned(), |nth| format!("第 {nth} "));
            match tombstone {
                Some(end) => format!(
                    "{create}：在 {end} 的删除标记之后的第一次 put，开始了{nth}代。之后的 put 不改变它。"
                ),
                None => {
                    format!("{create}：此 key 的第一次 put，开始了{nth}代。之后的 put 不改变它。")
                }
            }
        };

    /// mod_revision: itself, its entry, its place among several changes.
    why_mod: fn(&str, Option<String>, u32) -> String =
        |at, entry, sub| {
            let entry = entry.map_or(String::new(), |entry| format!(" Entry {entry} made it."));
            let sub = if sub == 0 {
                String::new()
            } else {
                format!(" It is change {} of that one request.", sub + 1)
            };
            format!("{at}: the store's revision after the last write of this key.{entry}{sub}")
        },
        |at, entry, sub| {
            let entry = entry.map_or(String::new(), |entry| format!("由条目 {entry} 产生。"));
            let sub = if sub == 0 {
                String::new()
            } else {
                format!("它是同一请求的第 {} 个修改。", sub + 1)
            };
            format!("{at}：最后一次写这个 key 时，整个存储的 revision。{entry}{sub}")
        };

    /// version: itself and the first write of its generation.
    why_version: fn(u64, &str) -> String =
        |version, create| {
            format!(
                "v{version}: write {version} of the generation that began at {create}. A delete \
                 starts over."
            )
        },
        |version, create| {
            format!("v{version}：始于 {create} 的这一代的第 {version} 次写入。删除后重新计数。")
        };

    /// lease: the put that attached it, seconds left and where; none left where it is gone.
    why_lease: fn(&str, Option<(String, &str)>) -> String =
        |at, left| match left {
            Some((seconds, member)) => {
                format!("Attached by the put at {at}; {seconds} s left on {member}.")
            }
            None => format!("Attached by the put at {at}; no leader counts its time now."),
        },
        |at, left| match left {
            Some((seconds, member)) => {
                format!("由 {at} 的 put 关联；{member} 上还剩 {seconds} 秒。")
            }
            None => format!("由 {at} 的 put 关联；现在没有 Leader 为它计时。"),
        };

    /// No lease: the put, and the lease that the version before had.
    why_none: fn(&str, Option<String>) -> String =
        |at, before| match before {
            Some(lease) => {
                format!("The put at {at} named no lease, which detached the key from {lease}.")
            }
            None => format!("The put at {at} named no lease: the key stays until it is deleted."),
        },
        |at, before| match before {
            Some(lease) => format!("{at} 的 put 没有指定租约，因此解除了与 {lease} 的关联。"),
            None => format!("{at} 的 put 没有指定租约：key 会一直保留到被删除。"),
        };
}
