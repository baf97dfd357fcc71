//! The sentences of comparisons, crash columns and tallies. Text in backticks is code.

use std::sync::Arc;

use explanation::{Answer, Failure, Quoted, Span};
use session::{SkipReason, view::FaultEvent};
use sim::CrashStep;
use units::{LeaseId, MemberIndex, MemberSet, sentences};

use crate::values::{Command, Contrast};

/// What a replay changes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    Replaced(Quoted),
    Removed(Quoted),
    /// A crash at a step of a write is removed.
    RemovedCrash,
    /// This leader crashes.
    Crash(MemberIndex, CrashStep),
    Timings(u64),
}

sentences! { Change:
    Self::Replaced(command) => [command] "with `{command}`", "改成 `{command}`";
    Self::Removed(command) => [command] "without `{command}`", "去掉 `{command}`";
    Self::RemovedCrash => "without the crash", "没有这次崩溃";
    Self::Timings(number) => [number] "with other timings (replay {number})", "换一组时序（第 {number} 次重放）";
    Self::Crash(leader, CrashStep::Sent) => [leader] "{leader} crashes before the write reaches it", "{leader} 在写入到达之前崩溃";
    Self::Crash(leader, CrashStep::Forwarded) => [leader] "{leader} crashes before the forwarded write reaches it", "{leader} 在转发的写入到达之前崩溃";
    Self::Crash(leader, CrashStep::Appended) => [leader] "{leader} crashes after appending, before sending copies", "{leader} 追加日志之后、发出副本之前崩溃";
    Self::Crash(leader, CrashStep::Copied) => [leader] "{leader} crashes after sending copies", "{leader} 发出副本之后崩溃";
    Self::Crash(leader, CrashStep::Synced) => [leader] "{leader} crashes after its disk sync", "{leader} 落盘之后崩溃";
    Self::Crash(leader, CrashStep::Confirmed(1)) => [leader] "{leader} crashes once a follower has the write on disk", "{leader} 在一个 Follower 落盘之后崩溃";
    Self::Crash(leader, CrashStep::Confirmed(count)) => [leader, count = u64::from(*count)] "{leader} crashes once {count} followers have the write on disk", "{leader} 在 {count} 个 Follower 落盘之后崩溃";
    Self::Crash(leader, CrashStep::Committed) => [leader] "{leader} crashes after committing, before telling anyone", "{leader} 提交之后、通知任何人之前崩溃";
    Self::Crash(leader, CrashStep::Announced) => [leader] "{leader} crashes after announcing the commit", "{leader} 通知已提交之后崩溃";
    Self::Crash(leader, CrashStep::Applied) => [leader] "{leader} crashes once the write is applied", "{leader} 在写入被应用之后崩溃";
    Self::Crash(leader, _) => [leader] "{leader} crashes once the reply is on its way", "{leader} 在回复发出之后崩溃";
}

sentences! {
    /// A main effect of a change.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Effect;

    /// The replay had these keys, and the original still has them.
    KeysAreLost(count: usize, first: Quoted) [count, first, are_many = *count > 1]
        "At this point, {are_many|`{first}` is gone|{count} keys are gone, such as `{first}`}.",
        "此刻{are_many| `{first}` 已经没有了|有 {count} 个 key 已经没有了，例如 `{first}`}。";
    /// `moved` says how much later, or earlier, the key is deleted.
    OtherLease(key: Quoted, lease: LeaseId, moved: Option<(Span, bool)>)
        [key, lease, has_moved = moved.is_some(), span = moved.map(|moved| moved.0), is_later = moved.is_some_and(|moved| moved.1)]
        "`{key}` is now attached to lease {lease}{has_moved||, and is deleted {span} {is_later|earlier|later}}.",
        "`{key}` 现在关联的是租约 {lease}{has_moved||，{is_later|提前|推迟} {span}被删除}。";

    Fails(command: Command) "`{command}` now returns an error.", "`{command}` 现在报错了。";
    Ends(command: Command, has_failed: bool)
        "`{command}` has now {has_failed|ended|ended with an error}, instead of running on.",
        "`{command}` 现在{has_failed|已经结束|报错退出了}，而不是继续运行。";
    CannotRun(command: Command) "`{command}` can no longer run.", "`{command}` 无法再运行。";
    KeepsRunning(command: Command, had_failed: bool)
        "`{command}` {had_failed|has not finished|is still running, instead of having ended with an error}.",
        "`{command}` {had_failed|还没有结束|仍在运行，而不是报错退出}。";
    StillWaits(command: Command) "`{command}` has not had its turn.", "还没有轮到 `{command}`。";

    Succeeds(command: Command) "`{command}` now succeeds.", "`{command}` 现在成功了。";
    OtherExit(command: Command, code: i32) "`{command}` now exits with status {code}.", "`{command}` 现在的退出码是 {code}。";
    GetsTurn(command: Command) "`{command}` now gets its turn.", "现在轮到了 `{command}`。";
    Prints(command: Command, lines: Contrast) [command, new = lines.new_part(), old = lines.old_part()]
        "`{command}` prints `{new}` instead of `{old}`.",
        "`{command}` 输出 `{new}`，而不是 `{old}`。";
    AlsoPrints(command: Command, new: Quoted) "`{command}` now prints `{new}`.", "`{command}` 现在输出了 `{new}`。";
    NoLongerPrints(command: Command, old: Quoted) "`{command}` no longer prints `{old}`.", "`{command}` 不再输出 `{old}`。";
    KeyExists(key: Quoted, value: Quoted) [key, value, is_empty = value.0.is_empty()]
        "At this point, `{key}` exists, with {is_empty|the value `{value}`|an empty value}.",
        "此刻 `{key}` 存在，值为{is_empty| `{value}`|空}。";
    LeasedKeyExists(key: Quoted) "At this point, `{key}` exists, and its lease is alive.", "此刻 `{key}` 存在，它的租约仍然有效。";
    KeysDiffer(count: usize, first: Quoted) "At this point, {count} keys differ, such as `{first}`.", "此刻有 {count} 个 key 不同，例如 `{first}`。";
    KeyIsMissing(key: Quoted) "At this point, `{key}` does not exist.", "此刻 `{key}` 不存在。";
    WriteIsPending(key: Quoted, write: Quoted, is_safe: bool)
        "`{key}` may yet change: `{write}` is {is_safe|still undecided|safe, but is not applied until a leader reaches a majority}.",
        "`{key}` 还可能变化：`{write}` {is_safe|仍然待定|不会丢失，但要等 Leader 联系上多数派才会应用}。";
    ValueDiffers(key: Quoted, values: Contrast) [key, new = values.new_part(), old = values.old_part()]
        "At this point, `{key}` is `{new}` instead of `{old}`.",
        "此刻 `{key}` 的值是 `{new}`，而不是 `{old}`。";
    LeaseDiffers(key: Quoted, has_lease: bool)
        "`{key}` is {has_lease|attached to no lease, so it will not expire|attached to a lease, so it lasts only as long as that}.",
        "`{key}` {has_lease|没有关联租约，所以不会到期|关联了租约，租约结束它就会被删除}。";
    Expires(lease: LeaseId) "Lease {lease} has now expired.", "租约 {lease} 现在已经到期。";
    DoesNotExpire(lease: LeaseId) "At this point, lease {lease} has not expired.", "此刻租约 {lease} 还没有到期。";
    LacksQuorum "At this point, no majority is running and connected.", "此刻正常运行且互相连通的成员没有过半。";
    OtherWinner(new: MemberIndex, old: MemberIndex, is_chance: bool)
        "{new} wins the election instead of {old}{is_chance||, by chance}.",
        "当选的是 {new}，而不是 {old}{is_chance||，这纯属偶然}。";
    Elected(member: MemberIndex, cause: Option<Arc<FaultEvent>>) [member, has_cause = cause.is_some(), cause = cause.as_deref()]
        "{has_cause|There is a new election|“{cause}” now leads to an election}, which {member} wins.",
        "{has_cause|多了一次选举|“{cause}”现在引发了一次选举}，{member} 当选。";
    NotElected(member: MemberIndex) "The election that {member} won does not happen.", "{member} 当选的那次选举没有发生。";
    NoLeader "At this point, the cluster has no leader.", "此刻集群没有 Leader。";

    TurnMoves(command: Command, span: Span, is_later: bool)
        "`{command}` gets its turn {span} {is_later|earlier|later}.",
        "`{command}` {is_later|提前|推迟} {span}轮到。";
    ExpiryMoves(lease: LeaseId, span: Span, is_later: bool)
        "Lease {lease} expires {span} {is_later|earlier|later}.",
        "租约 {lease} {is_later|提前|推迟} {span}到期。";
    ElectionMoves(member: MemberIndex, span: Span, is_later: bool)
        "{member} is elected {span} {is_later|earlier|later}.",
        "{member} {is_later|提前|推迟} {span}当选。";

    SameKeys "The stored keys and values are the same as in the original.", "存储中的 key 和值与原来相同。";
    OnlyHistoryDiffers "No other reply changes, but the keys below have another history.", "其他回复都没有变，但下面这些 key 的历史不同。";
    SameResults "No other reply changes, and at this point every key has the same value.", "其他回复都没有变，此刻每个 key 的值也都相同。";
}

/// Why a command of the heading now fails.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cause(pub Command, pub Answer);

sentences! { Cause:
    Self(command, answer) => [command, answer] "About `{command}`: {answer}", "关于 `{command}`：{answer}";
}

sentences! {
    /// What a comparison says beside one difference.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Note;

    Edited "your change", "你的改动";
    Skipped(reason: SkipReason) "skipped: {reason}", "已跳过：{reason}";
    Chance "by chance: either member can win", "纯属偶然：两个成员都可能当选";
    Moved(span: Span, is_later: bool) "{span} {is_later|earlier|later}", "{is_later|提前|推迟}了 {span}";
    OtherLetter(old: String, new: String, moved: Option<(Span, bool)>)
        [old, new, has_moved = moved.is_some(), span = moved.map(|moved| moved.0), is_later = moved.is_some_and(|moved| moved.1)]
        "the original’s lease {old} is called {new} here{has_moved||, and expires {span} {is_later|earlier|later}}",
        "原来的租约 {old} 在这里叫 {new}{has_moved||，{is_later|提前|推迟} {span}到期}";
    NeverGranted "this lease is never granted here", "这里根本没有创建这个租约";

    NowStops(members: MemberSet) "now hits {members} while running", "现在作用于正在运行的 {members}";
    NoLongerStops(members: MemberSet) "now finds {members} down", "现在 {members} 本来就没有运行";
    HitsLeader(does_now: bool) "{does_now|no longer|now} hits a working leader", "{does_now|不再|现在}作用于正常工作的 Leader";
    UnseatsLeader(does_now: bool)
        "{does_now|no longer|now} leaves the leader without a majority",
        "{does_now|不再|现在会}让 Leader 失去多数派";
    /// The event has no counterpart with this cause.
    CausedBy(fault: Arc<FaultEvent>) [fault = fault.as_ref()] "follows from “{fault}”", "起因是“{fault}”";
    Repairs(does_now: bool) "now has {does_now|nothing|something} to repair", "现在{does_now|没有|有}需要恢复的故障";
    OtherFaults "now injects other faults", "现在注入的故障不同";
}

sentences! {
    /// What a client gets for a write.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Heard;

    Ok "OK", "成功";
    Compared(succeeded: bool) "The comparison {succeeded|fails|succeeds}", "比较{succeeded|不成立|成立}";
    Queued(is_first: bool) "{is_first|Queued behind another client|First in the queue}", "{is_first|排在别的客户端后面|排在队首}";
    Error(text: Failure) "Error `{text}`", "错误 `{text}`";
    Nothing "No reply", "没有回复";
}

sentences! {
    /// What can become of a write after a crash.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Survival;

    Lost "lost", "写入丢失";
    Possible "may survive", "可能保留";
    Certain "certain to survive", "必定保留";
    /// It was not certain at the crash, but the client got its reply after a failover.
    CommittedLater "only after the next leader commits it", "等下一任 Leader 提交之后";
}

sentences! {
    /// What became of a write in one replay.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum WriteFate;

    Committed "committed", "已提交";
    Lost "lost", "丢失";
    Undecided "still undecided", "仍然待定";
}

/// The result of one replay with other timings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    Winner(MemberIndex),
    /// Nobody had won after this long.
    NoWinner(Span),
    /// For a put that races with other writes, the last field has its key and the value that remained.
    Write(Heard, WriteFate, Option<(Quoted, Quoted)>),
    /// The command did not send this request.
    NotSent,
}

sentences! { Outcome:
    Self::Winner(member) => [member] "{member} wins", "{member} 当选";
    Self::NoWinner(waited) => [waited] "No new leader within {waited}", "{waited}内没有选出新 Leader";
    Self::Write(heard, _, Some((key, value))) => [heard, key, value] "{heard}, and `{key}` ends as `{value}`", "{heard}，`{key}` 最终是 `{value}`";
    Self::Write(heard @ (Heard::Error(_) | Heard::Nothing), fate, None) => [heard, fate] "{heard}, and the write is {fate}", "{heard}，写入{fate}";
    Self::Write(heard, ..) => [heard] "{heard}";
    Self::NotSent => "The client sends another request", "客户端发出的是别的请求";
}

sentences! {
    /// Something that held in every replay, or that varied.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Finding;

    SameOutcome(outcome: Outcome) "{outcome}.", "{outcome}。";
    LeaderElected "A new leader was elected.", "选出了新 Leader。";
    KeptCommittedEntries "The winner had every committed entry.", "当选者拥有每一个已提交的条目。";
    LogBehind(member: MemberIndex)
        "{member} did not win. Its log was behind the winner’s.",
        "{member} 没有当选，它的日志落后于当选者。";
    SameReply(heard: Heard) "The client got the same result: {heard}.", "客户端得到相同的结果：{heard}。";
    SameFate(fate: WriteFate) "The write was {fate}.", "写入{fate}。";

    Winner "Who won.", "谁当选。";
    WhetherElected "Whether a leader was elected.", "能否选出 Leader。";
    WhetherEntriesKept "Whether the winner had every committed entry.", "当选者是否拥有每一个已提交的条目。";
    ElectionTime(least: Span, most: Span) "How long it took after the last fault: {least} to {most}.", "距最后一次故障的用时：{least}到 {most}。";
    Reply "What the client got.", "客户端得到的结果。";
    Fate "Whether the write was committed.", "写入是否提交。";
    Value "Which value remained.", "最终留下哪个值。";
}
