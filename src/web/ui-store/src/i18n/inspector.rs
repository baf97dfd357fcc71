//! Strings for the inspector, its actions and the names of jobs.

use playground_logic::{ActionKind, Unavailable};
use session::model::JobKind;

fn english_action(kind: &ActionKind) -> String {
    match kind {
        ActionKind::Change => "Change",
        ActionKind::Restore { loses_lease: false } => "Restore",
        ActionKind::Restore { loses_lease: true } => "Restore without its lease",
        ActionKind::Delete => "Delete",
        ActionKind::Read => "Read",
        ActionKind::ReadAt(revision) => return format!("Read at revision {revision}"),
        ActionKind::Watch => "Watch",
        ActionKind::WatchFrom(revision) => return format!("Watch from revision {revision}"),
        ActionKind::Compact(revision) => return format!("Compact history before {revision}"),
        ActionKind::Renew => "Renew once",
        ActionKind::KeepRenewing => "Keep renewing",
        ActionKind::RenewOnAllEndpoints => "Renew with all endpoints",
        ActionKind::WatchOnAllEndpoints => "Watch with all endpoints",
        ActionKind::Revoke => "Revoke",
        ActionKind::Stop(JobKind::Renewing { .. }) => "Stop renewing (Ctrl-C)",
        ActionKind::Stop(JobKind::Watching { .. }) => "Stop watching (Ctrl-C)",
        ActionKind::Stop(_) => "Stop its client (Ctrl-C)",
        ActionKind::Kill => "Kill",
        ActionKind::Restart => "Restart",
        ActionKind::CutOff => "Isolate",
        ActionKind::Reconnect => "Heal its links",
        ActionKind::Freeze => "Freeze",
        ActionKind::Thaw => "Thaw",
        ActionKind::MakeLeader => "Make leader",
    }
    .to_owned()
}

fn chinese_action(kind: &ActionKind) -> String {
    match kind {
        ActionKind::Change => "修改",
        ActionKind::Restore { loses_lease: false } => "恢复",
        ActionKind::Restore { loses_lease: true } => "恢复（不带租约）",
        ActionKind::Delete => "删除",
        ActionKind::Read => "读取",
        ActionKind::ReadAt(revision) => return format!("在 revision {revision} 读取"),
        ActionKind::Watch => "监听",
        ActionKind::WatchFrom(revision) => return format!("从 revision {revision} 开始监听"),
        ActionKind::Compact(revision) => return format!("压缩 revision {revision} 之前的历史"),
        ActionKind::Renew => "续约一次",
        ActionKind::KeepRenewing => "持续续约",
        ActionKind::RenewOnAllEndpoints => "用全部 endpoint 续约",
        ActionKind::WatchOnAllEndpoints => "用全部 endpoint 监听",
        ActionKind::Revoke => "吊销租约",
        ActionKind::Stop(JobKind::Renewing { .. }) => "停止续约（Ctrl-C）",
        ActionKind::Stop(JobKind::Watching { .. }) => "停止监听（Ctrl-C）",
        ActionKind::Stop(_) => "停止它的客户端（Ctrl-C）",
        ActionKind::Kill => "杀掉进程",
        ActionKind::Restart => "重启",
        ActionKind::CutOff => "隔离",
        ActionKind::Reconnect => "恢复它的链路",
        ActionKind::Freeze => "冻结",
        ActionKind::Thaw => "解冻",
        ActionKind::MakeLeader => "设为 Leader",
    }
    .to_owned()
}

ui_base::texts! {
    pub struct Inspector;

    /// The kinds of subjects, in order: key, revision, prefix, lease, watch, member.
    kinds: [&'static str; 6] =
        ["Key", "Revision", "Prefix", "Lease", "Watch", "Member"],
        ["key", "revision", "前缀", "租约", "监听", "成员"];

    close: &'static str = "Close the inspector", "关闭详情";

    actions: &'static str = "Actions", "操作";

    /// The accessible name of the switch between etcdctl and Go.
    notation: &'static str = "Show actions as", "操作的写法";

    action: fn(&ActionKind) -> String = english_action, chinese_action;

    unavailable: fn(Unavailable) -> &'static str =
        |reason| match reason {
            Unavailable::NulInKey => "A command-line argument cannot contain a NUL byte. Switch to Go.",
            Unavailable::DashInWatchedKey => "etcdctl watch would read this key as a flag. Switch to Go.",
            Unavailable::TooLong => "The command would be too long to review. Switch to Go.",
        },
        |reason| match reason {
            Unavailable::NulInKey => "命令行参数不能包含 NUL 字节。请切换到 Go。",
            Unavailable::DashInWatchedKey => "etcdctl watch 会把这个 key 当成选项。请切换到 Go。",
            Unavailable::TooLong => "这条命令太长，不便检查。请切换到 Go。",
        };

    press_again: &'static str =
        "Press Enter, or the button again, to run the command.",
        "命令已填入控制台。按 Enter 或再点一次即可运行。";

    edit_and_run: &'static str = "Edit the value at the prompt, then run the command.", "请在控制台里改好值，再运行命令。";

    choose_for_go: &'static str = "Press an action to see its Go code.", "点一个操作，查看它的 Go 代码。";

    open_in_editor: &'static str = "Open in the Go editor", "在 Go 编辑器中打开";

    /// The plain names of `create_revision`, `mod_revision` and `version`.
    fields: [&'static str; 3] = ["Created in", "Written in", "Times written"], ["创建于", "写入于", "写入次数"];

    explain_fields: &'static str = "What these fields mean", "这些字段的含义";

    /// Takes the revision of the value that is shown.
    old_value: fn(u64) -> String =
        |revision| format!("An old value, from revision {revision}."),
        |revision| format!("这是 revision {revision} 写入的旧值。");

    /// Takes the revision, and whether a lease expired.
    deleted_in: fn(u64, bool) -> String =
        |revision, expired| format!("Deleted in revision {revision}{}.", if expired { ", when its lease expired" } else { "" }),
        |revision, expired| format!("在 revision {revision} 中被删除{}。", if expired { "，因为租约到期" } else { "" });

    /// Precedes the fields of the previous value that changed. Takes that value's revision.
    had: fn(u64) -> String = |revision| format!("Revision {revision} had"), |revision| format!("revision {revision} 时为");

    unknown_key: &'static str = "This key has no history here.", "这里没有这个 key 的历史。";

    history: &'static str = "History", "历史";

    now: &'static str = "now", "当前";

    not_listed: fn(usize) -> String = |count| format!("and {count} more"), |count| format!("还有 {count} 个");

    older_changes: &'static str = "Older changes are not listed.", "更早的修改未列出。";

    changed_keys: fn(usize) -> String =
        |count| format!("Changed {}", ui_base::i18n::labels::format_key_count(count)),
        |count| format!("修改了 {count} 个 key");

    first_revision: &'static str = "Every store starts empty, at revision 1.", "存储一开始是空的，revision 为 1。";

    future_revision: &'static str = "The store has not reached this revision.", "存储还没有到这个 revision。";

    lease_gone: &'static str = "This lease no longer exists.", "这个租约已不存在。";

    /// Takes the time left and the TTL.
    time_left: fn(&str, &str) -> String =
        |left, ttl| format!("{left} left of {ttl}."),
        |left, ttl| format!("剩余 {left}，共 {ttl}。");

    no_countdown: &'static str = "There is no leader, so nothing counts it down.", "现在没有 Leader，没有成员为它倒计时。";

    not_renewed: &'static str = "No client keeps it alive.", "没有客户端在为它持续续约。";

    renewed_externally: &'static str = "An external client keeps it alive.", "有外部客户端在为它续约。";

    /// Takes a job's name and its member.
    job_connected: fn(&str, &str) -> String =
        |job, member| format!("“{job}” is connected to {member}."),
        |job, member| format!("“{job}”连接的是 {member}。");

    /// Takes a job's name and its only member.
    job_lost_member: fn(&str, &str) -> String =
        |job, member| format!("“{job}” gets no answers from {member}, its only endpoint."),
        |job, member| format!("“{job}”只连接 {member}，而它已没有响应。");

    job_stalled: fn(&str) -> String = |job| format!("“{job}” gets no answers."), |job| format!("“{job}”收不到响应。");

    /// Explains a lock's key. Takes whether it holds the lock, and whether it is gone.
    lock_key: fn(bool, bool) -> &'static str =
        |holds, is_over| match (holds, is_over) {
            (true, false) => "It holds the lock, because no key of this lock is older.",
            (true, true) => "It held the lock.",
            (false, false) => "It is in line until the older keys of this lock are deleted.",
            (false, true) => "It was in line, and never got the lock.",
        },
        |holds, is_over| match (holds, is_over) {
            (true, false) => "它是这把锁最早创建的 key，所以持有锁。",
            (true, true) => "它曾持有锁。",
            (false, false) => "它在排队：更早创建的 key 都删除后才轮到它。",
            (false, true) => "它排过队，但没有拿到锁。",
        };

    /// Takes the number of members that have a log entry, and the number of all members.
    in_logs: fn(usize, usize) -> String =
        |count, all| format!("on {count} of {all}"),
        |count, all| format!("{all} 台中 {count} 台有");
    raft_log: &'static str = "Raft log, newest first", "Raft 日志（最新的在前）";

    /// Takes the revision of a member's store.
    keys_at: fn(u64) -> String =
        |revision| format!("Its keys, at revision {revision}"),
        |revision| format!("它保存的 key（revision {revision}）");

    recent_events: &'static str = "Recent events", "最近的事件";

    watch_gone: &'static str = "This watch has ended.", "这个监听已结束。";

    /// The labels of a member's facts, in order: role, endpoint, term, revision, last log index.
    member_facts: [&'static str; 5] =
        ["Role", "Endpoint", "Term", "Revision", "Last entry"],
        ["角色", "endpoint", "任期", "revision", "最后条目"];
}
