//! Strings for the Lease heap tab.

ui_base::texts! {
    /// Strings for leases.
    pub struct Leases;

    /// The last note below the heap.
    followers: &'static str =
        "Followers store the same leases but don't track when they expire.",
        "Follower 保存同样的租约，但不跟踪到期时间。";

    /// Empty state: explains what a lease is.
    empty_state: &'static str =
        "There are no leases. A lease is a timer: when it expires, its keys are deleted.",
        "现在没有租约。租约是一个倒计时：到期时，它的 key 会被删除。";

    /// Empty state: introduces a command that grants a lease.
    run_this: &'static str = "Run this command to grant a lease:", "运行以下命令创建租约：";

    /// Describes the lease that expired last. Takes the time, the deleted keys and the revision.
    last_expired: fn(&str, &str, u64) -> String =
        |time, keys, revision| {
            format!("A lease expired at {time}. Keys deleted in revision {revision}: {keys}.")
        },
        |time, keys, revision| {
            format!("一个租约于 {time} 到期。在 revision {revision} 中删除的 key：{keys}。")
        };

    /// The sentence added to the description of an expired lease if that lease was never renewed.
    never_renewed: &'static str =
        "The lease was never renewed.", "该租约从未续约。";

    /// Stands in for the client's name in `renewed` and `renewal_unanswered` if it is unknown.
    unknown_client: &'static str = "The client", "客户端";

    /// Stands in for the member's name if it is unknown.
    unknown_member: &'static str = "a member", "所连的成员";

    /// Describes a successful last renewal. Takes the client, the member and the time.
    renewed: fn(&str, &str, &str) -> String =
        |who, whom, at| format!("{who} last renewed the lease at {at} through {whom}."),
        |who, whom, at| format!("{who} 最后一次续约是在 {at}，请求发往 {whom}。");

    /// Describes a last renewal that got no response. Takes the client, the member and the time.
    renewal_unanswered: fn(&str, &str, &str) -> String =
        |who, whom, at| format!("{who} sent a keep-alive to {whom} at {at} but got no response."),
        |who, whom, at| format!("{who} 在 {at} 向 {whom} 发送了续约请求，但没有收到响应。");

    /// Shown if the member that received the last renewal is frozen. Takes its name.
    frozen: fn(&str) -> String =
        |name| format!("{name} is frozen."),
        |name| format!("{name} 已被冻结。");

    down: fn(&str) -> String =
        |name| format!("{name} is down."),
        |name| format!("{name} 已宕机。");

    /// Formats the "+N" label for a lease's keys that are not listed.
    more_keys: fn(usize) -> String = |count| format!("+{count}"), |count| format!("+{count}");

    /// Describes the next expiry. Takes the time, the lease and the leader.
    next_expiry: fn(&str, &str, &str) -> String =
        |time, lease, member| {
            format!(
                "Lease {lease} expires at {time}. {member} checks for expired leases every 500 ms \
                 and proposes a LeaseRevoke for each."
            )
        },
        |time, lease, member| {
            format!(
                "租约 {lease} 将在 {time} 到期；{member} 每 500 ms 检查一次，发现到期就提议 LeaseRevoke。"
            )
        };

    /// Follows `next_expiry` and lists the keys that will be deleted.
    revoke_deletes_keys: fn(&str) -> String =
        |keys| format!("Revoking the lease deletes {keys} in a single revision."),
        |keys| format!("吊销租约时，{keys} 会在同一个 revision 中被删除。");

    /// Follows `next_expiry` if the lease has no keys.
    revoke_without_keys: &'static str =
        "No keys are attached to the lease, so revoking it doesn't create a revision.",
        "该租约没有关联的 key，吊销时不会产生新的 revision。";

    /// Explains that a new leader extended every lease. Takes the leader and the time.
    promoted: fn(&str, &str) -> String =
        |member, time| {
            format!(
                "When {member} became leader at {time}, it reset every lease to its full TTL."
            )
        },
        |member, time| format!("{member} 在 {time} 成为 Leader，所有租约的 TTL 已重新计时。");

    /// Separator between keys.
    comma: &'static str = ", ", "、";
}
