//! Strings for the key-value store diagram.

use ui_base::i18n::labels::{self, Labels, format_key_count};

/// Returns the start of an English sentence about a lease's keys: `Its key was` or
/// `Its 2 keys were`.
fn format_its_keys_were_phrase(count: usize) -> String {
    match count {
        1 => "Its key was".to_owned(),
        _ => format!("Its {count} keys were"),
    }
}

ui_base::texts! {
    pub struct Store;

    /// The labels that the store shares with other panels.
    labels: &'static Labels = &labels::EN, &labels::ZH;

    title: &'static str = "Store", "存储";
    revision: &'static str = "revision", "revision";
    now: &'static str = "now", "现在";
    /// Replaces `now` while the user has rewound.
    past: &'static str = "past", "过去";
    compacted: &'static str = "compacted", "已压缩";
    deleted: &'static str = "deleted", "已删除";
    expired: &'static str = "expired", "已到期";
    empty_value: &'static str = "(empty)", "（空）";
    /// Adds the revision in which the wait ended to a label from `lock_state`.
    lock_since: fn(&str, u64) -> String =
        |label, revision| format!("{label} from rev {revision}"),
        |label, revision| format!("从 rev {revision} 起{label}");
    /// The long and the short label of a lock's key. Takes whether it holds the lock, and whether it is gone.
    lock_state: fn(bool, bool) -> [&'static str; 2] =
        |holds, is_over| match (holds, is_over) {
            (true, false) => ["holds the lock", "holds"],
            (true, true) => ["held the lock", "held"],
            (false, false) => ["waits for the lock", "waits"],
            (false, true) => ["waited for the lock", "waited"],
        },
        |holds, is_over| match (holds, is_over) {
            (true, false) => ["持有锁", "持有"],
            (true, true) => ["曾持有锁", "曾持有"],
            (false, false) => ["等待锁", "等待"],
            (false, true) => ["曾等待锁", "曾等待"],
        };
    /// Takes the revision and the key.
    lock_requested: fn(u64, &str) -> String =
        |revision, key| format!("Revision {revision}: a client asked for the lock by creating {key}."),
        |revision, key| format!("revision {revision}：一个客户端创建了 {key} 来申请锁。");
    no_keys: &'static str = "Keys will appear here", "你的第一个 key 会出现在这里";
    no_match: &'static str = "No key matches", "没有匹配的 key";
    /// The accessible name of the rows that show each key's values over time.
    lanes: &'static str =
        "Keys and their values. Use the arrow keys to select one.",
        "各个 key 及其值。用方向键选择。";
    earlier: &'static str = "earlier revisions", "更早的 revision";
    newest: &'static str = "newest", "最新";

    /// A watch's status, in order: running, stalled, ended, canceled by etcd.
    watch_states: [&'static str; 4] =
        ["watching", "no answer", "stopped", "canceled"],
        ["监听中", "无响应", "已停止", "已取消"];
    /// The status of a watch that has events waiting. Takes the last revision that it received.
    still_at: fn(u64) -> String =
        |revision| format!("still at rev {revision}"),
        |revision| format!("仍在 rev {revision}");
    /// Takes the watched keys, the last revision that the watch received, and the store's.
    watch_stuck: fn(&str, u64, u64) -> String =
        |keys, received, newest| format!("The watch of {keys} is still at revision {received}. The store has moved on to {newest}."),
        |keys, received, newest| format!("{keys} 的监听还停在 revision {received}，存储已到 revision {newest}。");
    replayed: &'static str = "replayed", "补发";
    missed: &'static str = "missed", "错过";
    pending: &'static str = "waiting", "待送达";
    start_compacted: fn(u64) -> String =
        |revision| format!("revision {revision} was compacted"),
        |revision| format!("revision {revision} 已被压缩");
    /// Takes the revision that the watch needed, and the oldest one that was left.
    watch_canceled: fn(u64, u64) -> String =
        |wanted, oldest| format!("Watch canceled: it needs revision {wanted}, but history starts at {oldest}."),
        |wanted, oldest| format!("监听被取消：它需要 revision {wanted}，但 {oldest} 之前的历史已被压缩。");
    watch_missed: fn(u64) -> String =
        |revision| format!("A watcher missed revision {revision}."),
        |revision| format!("有监听者错过了 revision {revision}。");
    watch_resumed_at_start: fn(u64) -> String =
        |revision| format!("The watch reconnected before its first event. It resumed at revision {revision}, where it began, and got that write."),
        |revision| format!("监听在收到第一个事件之前重连了。它从开始时的 revision {revision} 继续，所以收到了那次写入。");
    watch_replayed: fn(u64) -> String =
        |revision| format!("etcd replayed the changes up to revision {revision} from its history."),
        |revision| format!("etcd 从历史中补发了截至 revision {revision} 的修改。");

    rejected: &'static str = "rejected", "被拒绝";

    keys_deleted: fn(usize) -> String = |count| format!("{count} deleted"), |count| format!("已删除 {count} 个");

    lease_count: fn(usize) -> String =
        |count| format!("{count} lease{}", if count == 1 { "" } else { "s" }),
        |count| format!("{count} 个租约");

    /// The title of the lease area if some leases have no bar. Takes the number of bars and of leases.
    some_leases: fn(usize, usize) -> String =
        |shown, all| format!("{shown} of {all} leases"),
        |shown, all| format!("租约：显示 {shown}/{all}");

    /// The tooltip of a gap in the axis. Takes the first and last revision without a column.
    skipped: fn(u64, u64) -> String =
        |first, last| format!("Revisions {first} to {last} are drawn together with the next one"),
        |first, last| format!("revision {first} 至 {last} 与下一个合并显示");

    rows_above: fn(usize) -> String = |count| format!("{count} above"), |count| format!("上方 {count} 行");
    rows_below: fn(usize) -> String = |count| format!("{count} below"), |count| format!("下方 {count} 行");

    /// Takes the last revision shown and the newest one.
    showing_past: fn(u64, u64) -> String =
        |last, newest| format!("This is the past, up to revision {last}. The store is at revision {newest}."),
        |last, newest| format!("这是截至 revision {last} 的历史，存储已到 revision {newest}。");

    back_to_now: &'static str = "Back to now", "回到现在";

    /// Takes the member whose database file is drawn.
    awaits_replay: fn(&str) -> String =
        |member| format!("No member is running. This is {member}’s database file. Later writes are in its log, and return after a restart."),
        |member| format!("没有成员在运行。这里是 {member} 的数据库文件。之后的写入在它的日志里，重启后就会恢复。");

    renewal_stalled: fn(&str) -> String =
        |letter| format!("Lease {letter} is no longer being renewed. Select it to see why."),
        |letter| format!("租约 {letter} 已无法续约。选中它查看原因。");

    leases_restarted: fn(&str) -> String =
        |leader| format!("{leader} is the new leader, so every lease's countdown started again."),
        |leader| format!("{leader} 成为新的 Leader，所有租约重新开始倒计时。");

    /// Takes how far the user looks ahead.
    simulating: fn(&str) -> String = |time| format!("Simulating the next {time}…"), |time| format!("正在模拟接下来的 {time}……");

    /// Takes how far the user looks ahead, the number of keys that will be gone, the number of leases that
    /// will have ended, and the label of the first.
    will_expire: fn(&str, usize, usize, &str) -> String =
        |time, keys, leases, letter| {
            let ended = if leases == 1 { format!("lease {letter}") } else { format!("{leases} leases") };
            match (keys, leases) {
                (0, 0) => format!("In {time}, nothing will have expired."),
                (_, 0) => format!("In {time}, {} will be gone.", format_key_count(keys)),
                (0, _) => format!("In {time}, {ended} will be gone."),
                _ => format!("In {time}, {ended} and {} will be gone.", format_key_count(keys)),
            }
        },
        |time, keys, leases, letter| {
            let ended = if leases == 1 { format!("租约 {letter}") } else { format!("{leases} 个租约") };
            match (keys, leases) {
                (0, 0) => format!("{time}内不会有租约到期。"),
                (_, 0) => format!("{time}后，{keys} 个 key 将消失。"),
                (0, _) => format!("{time}后将消失：{ended}。"),
                _ => format!("{time}后将消失：{ended}、{keys} 个 key。"),
            }
        };

    will_be_written: fn(usize) -> String =
        |count| format!(" Running commands will have written {}.", format_key_count(count)),
        |count| format!("正在运行的命令还会写入 {count} 个 key。");

    will_lack_quorum: &'static str = " Expiry needs a quorum too, so leased keys stay. When a quorum returns, their countdowns start again.", "到期删除也需要多数派，所以这些 key 会一直保留。多数派恢复后，倒计时会重新开始。";

    horizon: &'static str = " You can look at most one hour ahead.", "最多只能预览未来一小时。";

    skip: fn(&str) -> String = |time| format!("Skip {time}"), |time| format!("快进 {time}");

    /// Takes the summary of a write's outcome, and the error.
    with_error: fn(&str, &str) -> String =
        |summary, error| format!("{summary}: {error}."),
        |summary, error| format!("{summary}：{error}。");
    /// Takes the summary of a write's outcome, the store's revision and the number of changed keys.
    with_changes: fn(&str, u64, usize) -> String =
        |summary, revision, count| match count {
            0 => format!("{summary}. The revision is still {revision}."),
            _ => format!("{summary}. Revision {revision} changed {}.", format_key_count(count)),
        },
        |summary, revision, count| match count {
            0 => format!("{summary}。revision 仍是 {revision}。"),
            _ => format!("{summary}。revision {revision} 修改了 {count} 个 key。"),
        };

    read_returned: fn(usize) -> String =
        |count| format!("The read returned {}.", format_key_count(count)),
        |count| format!("这次读取返回了 {count} 个 key。");
    read_at: &'static str = "Read at revision", "在指定 revision 读取";
    reading: fn(u64) -> String =
        |revision| format!("Read at revision {revision}"),
        |revision| format!("在 revision {revision} 读取");
    /// The revision slider's value text at the newest revision.
    reading_now: fn(u64) -> String =
        |revision| format!("{revision}, now"),
        |revision| format!("{revision}，现在");
    /// Describes a read at a past revision. Takes the revision, the key and the value.
    read_value: fn(u64, &str, &str) -> String =
        |revision, key, value| format!("At revision {revision}, {key} was “{value}”."),
        |revision, key, value| format!("在 revision {revision}，{key} 的值是“{value}”。");
    read_not_yet: fn(u64, &str) -> String =
        |revision, key| format!("At revision {revision}, {key} did not exist yet."),
        |revision, key| format!("在 revision {revision}，{key} 还不存在。");
    read_absent: fn(u64, &str) -> String =
        |revision, key| format!("At revision {revision}, {key} did not exist."),
        |revision, key| format!("在 revision {revision}，{key} 不存在。");
    read_count: fn(u64, usize) -> String =
        |revision, count| match count {
            0 => format!("At revision {revision}, the store was empty."),
            _ => format!("At revision {revision}, the store had {}.", format_key_count(count)),
        },
        |revision, count| match count {
            0 => format!("在 revision {revision}，存储是空的。"),
            _ => format!("在 revision {revision}，存储里有 {count} 个 key。"),
        };
    /// The tooltip of the command that reads at the selected revision.
    insert_command: &'static str = "Insert into the command line", "把这条命令填到命令行";

    leases: &'static str = "Leases: time left", "租约：剩余时间";
    leases_short: &'static str = "Leases", "租约";
    /// The abbreviations for seconds, minutes and hours.
    units: [&'static str; 3] = ["s", "min", "h"], ["秒", "分钟", "小时"];
    /// The tooltip of a lease's bar. Takes the letter that identifies the lease in the UI, and its
    /// ID.
    lease_title: fn(&str, &str) -> String =
        |letter, id| format!("Lease {letter} has the ID {id}"),
        |letter, id| format!("租约 {letter} 的 ID 是 {id}");
    lease_expired: fn(&str) -> String =
        |letter| format!("Lease {letter} expired"),
        |letter| format!("租约 {letter} 已到期");
    /// Shown beside the bar of a lease that has no keys.
    no_attached_keys: &'static str = "no keys attached", "没有关联的 key";
    /// Replaces a lease's remaining time while there is no leader.
    no_leader: &'static str = "no leader", "无 Leader";

    /// Describes a put. Takes the revision, the key and the value.
    was_put: fn(u64, &str, &str) -> String =
        |revision, key, value| format!("Revision {revision}: {key} was set to “{value}”."),
        |revision, key, value| format!("revision {revision}：{key} 被设为“{value}”。");
    were_deleted: fn(u64, usize) -> String =
        |revision, count| format!("Revision {revision} deleted {}.", format_key_count(count)),
        |revision, count| format!("revision {revision} 删除了 {count} 个 key。");
    were_changed: fn(u64, usize) -> String =
        |revision, count| format!("A transaction changed {} in revision {revision}.", format_key_count(count)),
        |revision, count| format!("一个事务在 revision {revision} 中修改了 {count} 个 key。");
    /// Describes a lease grant. Takes the lease's letter label, its ID and its TTL in seconds.
    was_granted: fn(&str, &str, u64) -> String =
        |letter, id, ttl| format!("Lease {letter} ({id}) was granted for {ttl} s. No key changed."),
        |letter, id, ttl| format!("已创建租约 {letter}（{id}），有效期 {ttl} 秒。没有 key 发生变化。");
    /// Describes a lease expiry. Takes the lease's letter label, the revision and the number of
    /// deleted keys.
    has_expired: fn(&str, u64, usize) -> String =
        |letter, revision, count| match count {
            0 => format!("Lease {letter} expired. It had no keys."),
            _ => format!(
                "Lease {letter} expired. {} deleted in revision {revision}.",
                format_its_keys_were_phrase(count)
            ),
        },
        |letter, revision, count| match count {
            0 => format!("租约 {letter} 已到期。它没有关联的 key。"),
            _ => format!("租约 {letter} 已到期，它的 {count} 个 key 在 revision {revision} 中被删除。"),
        };
    was_revoked: fn(&str, u64, usize) -> String =
        |letter, revision, count| {
            let were = format_its_keys_were_phrase(count);
            format!("Lease {letter} was revoked. {were} deleted in revision {revision}.")
        },
        |letter, revision, count| {
            format!("租约 {letter} 已被吊销，它的 {count} 个 key 在 revision {revision} 中被删除。")
        };
    was_compacted: fn(i64) -> String =
        |revision| format!("Compacted: revisions before {revision} can no longer be read."),
        |revision| format!("已压缩：revision {revision} 之前的历史无法再读取。");

    /// Summarizes one version of a key. Takes the key, the value and the revision.
    value_summary: fn(&str, &str, u64) -> String =
        |key, value, revision| format!("{key}: {value}, written in revision {revision}"),
        |key, value, revision| format!("{key}：{value}，写入于 revision {revision}");
    deletion_summary: fn(&str, u64) -> String =
        |key, revision| format!("{key} was deleted in revision {revision}."),
        |key, revision| format!("{key} 在 revision {revision} 中被删除。");
    prefix_summary: fn(&str, usize) -> String =
        |prefix, count| format!("{prefix}, {}. Press Enter to expand or collapse.", format_key_count(count)),
        |prefix, count| format!("{prefix}，{count} 个 key。按 Enter 展开或收起。");
    table_caption: fn(u64) -> String =
        |revision| format!("The store at revision {revision}"),
        |revision| format!("revision {revision} 时的存储");
    columns: [&'static str; 4] =
        ["Key", "Value", "Written in revision", "Lease"],
        ["key", "值", "写入时的 revision", "租约"];

    filter: &'static str = "Filter keys", "筛选 key";
    filter_help: &'static str =
        "Type part of a key, or --prefix followed by a prefix. Write raw bytes in hex, such as \
         \\x00. Results include deleted keys. Press Enter to select the first match.",
        "输入 key 的一部分，或 --prefix 加前缀。原始字节用十六进制表示，如 \\x00。\
         已删除的 key 也能找到；按 Enter 选中第一个。";
    /// The key count label. Takes the number of matching keys and the number that are not shown.
    key_count: fn(usize, usize) -> String =
        |count, omitted| match omitted {
            0 => format_key_count(count),
            _ => format!("{}, {omitted} not shown", format_key_count(count)),
        },
        |count, omitted| match omitted {
            0 => format!("{count} 个 key"),
            _ => format!("{count} 个 key，{omitted} 个未显示"),
        };
    overview: &'static str = "Revisions shown", "显示的 revision 范围";
    /// Describes the visible revision range. Takes the first and last revision shown, and the
    /// newest revision.
    window: fn(u64, u64, u64) -> String =
        |first, last, newest| format!("{first}–{last} of {newest}"),
        |first, last, newest| format!("{first}–{last}，共 {newest}");

    uncommitted: &'static str = "uncommitted", "未提交";
    term: fn(u64) -> String = |term| format!("term {term}"), |term| format!("任期 {term}");
    no_revision: &'static str = "no revision", "无 revision";
    lease_heap: &'static str = "Lease heap", "租约堆";
    heap_owner: fn(&str) -> String = |leader| format!("kept by {leader}"), |leader| format!("由 {leader} 维护");
    earliest_deadline: &'static str = "earliest deadline", "截止时间最早";
    heap_rule: &'static str =
        "The leader only has to check the top lease. A renewal postpones a deadline.",
        "Leader 只需要检查堆顶的租约。续约会推迟截止时间。";
    heap_needs_leader: &'static str =
        "Only a leader keeps deadlines. The next leader starts every countdown again.",
        "只有 Leader 记录截止时间。新 Leader 会让所有租约重新倒计时。";
    /// Follows the name of a lease that has ended, and is still in the heap.
    ended_entry: &'static str = "ended", "已结束";
    ended_entry_help: &'static str =
        "etcd drops this entry once it reaches the top of the heap.",
        "这个条目到达堆顶后，etcd 才会移除它。";
    /// States how many lease heap entries lie below the levels that are drawn.
    deeper: fn(usize) -> String =
        |count| format!("+{count} below"),
        |count| format!("下面还有 {count} 个");
}
