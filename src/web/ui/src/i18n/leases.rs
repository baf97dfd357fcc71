//! The words of the leases.

texts! {
    /// Texts of the leases.
    pub struct Leases;

    /// How many leases are on whose heap.
    on_heap: fn(usize, &str) -> String =
        |count, member| {
            let s = if count == 1 { "" } else { "s" };
            format!("{count} lease{s} on {member}'s min-heap.")
        },
        |count, member| format!("{member} 的最小堆里有 {count} 个租约。");

    /// Heap entries whose leases have ended.
    gone_on_heap: fn(usize) -> String =
        |count| match count {
            1 => "One more entry belongs to a lease that has ended. etcd keeps it to retry the \
                  revocation, and drops it once it is the root."
                .to_owned(),
            _ => format!(
                "{count} more entries belong to leases that have ended. etcd keeps them to retry \
                 the revocation, and drops each once it is the root."
            ),
        },
        |count| format!("另有 {count} 个条目属于已结束的租约。etcd 保留它们以便重试撤销，到达堆顶时才移除。");

    /// What the other members hold.
    followers: &'static str =
        "Followers hold the same leases without an expiry.",
        "Follower 持有同样的租约，但没有到期时间。";

    /// No member is primary: the heap of one that waits.
    no_primary: fn(&str) -> String =
        |member| {
            format!("There is no leader: the leases of {member} have no expiry, nothing runs out.")
        },
        |member| format!("现在没有 Leader：{member} 上的租约没有到期时间，都不会到期。");

    /// The empty state: what this will show.
    nothing: &'static str =
        "There are no leases. A lease is a timer: when it expires, its keys are deleted.",
        "现在没有租约。租约是一个倒计时：到期时，它的 key 会被删除。";

    /// The empty state: what to run.
    run_this: &'static str = "Run this to see the first:", "运行这行命令，就会看到第一个租约：";

    /// The same, once a lease has ended.
    run_again: &'static str = "Run this for another one:", "运行这行命令，再申请一个：";

    /// What went with the last lease: time, keys, revision.
    ended: fn(&str, &str, u64) -> String =
        |time, keys, revision| {
            format!("At {time} a lease ran out. Deleted with it, in revision r{revision}: {keys}.")
        },
        |time, keys, revision| {
            format!("{time} 时有一个租约到期。随之在 revision r{revision} 中删除：{keys}。")
        };

    never_renewed: &'static str =
        "No renewal ever came for it.", "从来没有收到过它的续租请求。";

    /// Who renews a lease, and whom they ask, where nobody knows.
    its_program: &'static str = "Its program", "它的程序";

    its_member: &'static str = "its member", "所连的成员";

    /// Who, whom, when: it was answered.
    renewed: fn(&str, &str, &str) -> String =
        |who, whom, at| format!("{who} renewed it last at {at}, through {whom}; then no more."),
        |who, whom, at| format!("{who} 最后一次续租是在 {at}，经由 {whom}，之后再没有消息。");

    /// The same, but it was not.
    asked_in_vain: fn(&str, &str, &str) -> String =
        |who, whom, at| format!("{who} asked {whom} at {at} to renew it, and got no answer."),
        |who, whom, at| format!("{who} 在 {at} 请求 {whom} 续租，但没有得到回答。");

    /// A member's process, as it is now.
    frozen: fn(&str) -> String =
        |name| format!("{name} is frozen."),
        |name| format!("{name} 已被冻结。");

    down: fn(&str) -> String =
        |name| format!("{name} is down."),
        |name| format!("{name} 已停机。");

    no_keys: &'static str = "no keys", "没有 key";

    /// Column: place in the array.
    place: &'static str = "place", "位置";

    /// Column: id.
    lease: &'static str = "lease", "租约";

    /// Column: granted TTL.
    ttl: &'static str = "TTL", "TTL";

    /// Column: time left.
    left: &'static str = "left", "剩余";

    /// Column: keys.
    keys: &'static str = "keys", "key";

    /// Keys beyond those listed.
    more_keys: fn(usize) -> String = |count| format!("+{count}"), |count| format!("+{count}");

    /// A keep-alive renewed it.
    kept_alive: &'static str = "kept alive", "续租中";

    revoking: &'static str = "LeaseRevoke proposed", "已提议 LeaseRevoke";

    /// It ran out and waits for the next look.
    ran_out: &'static str = "ran out", "已到期";

    /// Time left is not known here.
    unknown: &'static str = "–", "–";

    more_rows: fn(usize) -> String =
        |count| format!("Show {count} more"),
        |count| format!("再显示 {count} 个");

    /// Why only the root is checked.
    heap_rule: &'static str =
        "Every parent runs out before its children, \
                    so the leader only ever checks the root.",
        "父节点总比子节点先到期，所以 Leader 只需检查堆顶。";

    /// What happens next: time, lease, member.
    next: fn(&str, &str, &str) -> String =
        |time, lease, member| {
            format!(
                "At {time} the lease {lease} runs out; {member} looks every 500 ms and proposes \
                 LeaseRevoke."
            )
        },
        |time, lease, member| {
            format!(
                "租约 {lease} 将在 {time} 到期；{member} 每 500 ms 检查一次，发现到期就提议 LeaseRevoke。"
            )
        };

    /// And then: its keys.
    then: fn(&str) -> String =
        |keys| format!("Applying that entry deletes {keys} in one new revision."),
        |keys| format!("应用该条目时，{keys} 在同一个新 revision 中删除。");

    /// And then, without keys.
    then_nothing: &'static str =
        "No key hangs on it: applying that entry makes no revision.",
        "没有关联的 key，所以撤销它不会产生新的 revision。";

    /// The primary extended every lease: member, time.
    promoted: fn(&str, &str) -> String =
        |member, time| {
            format!(
                "When {member} became leader at {time} it restarted every lease it held: \
                 each has its full TTL again."
            )
        },
        |member, time| format!("{member} 在 {time} 成为 Leader，所有租约的 TTL 从头计时。");

    /// A list's comma.
    comma: &'static str = ", ", "、";
}
