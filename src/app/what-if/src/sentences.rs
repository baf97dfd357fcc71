//! The sentences of comparisons, crash columns and tallies. Text in backticks is code.

use explanation::Span;
use session::SkipReason;
use sim::CrashStep;
use units::sentences;

/// What a replay changes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    Replaced(String),
    Removed(String),
    /// A crash at a step of a write is removed.
    RemovedCrash,
    /// The leader with this name crashes.
    Crash(String, CrashStep),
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

    Fails(command: String) "`{command}` now returns an error.", "`{command}` 现在报错了。";
    Succeeds(command: String) "`{command}` now succeeds.", "`{command}` 现在成功了。";
    CannotRun(command: String) "`{command}` can no longer run.", "`{command}` 无法再运行。";
    KeepsRunning(command: String) "`{command}` has not finished.", "`{command}` 还没有结束。";
    TurnMoves(command: String, span: Span, is_later: bool)
        "`{command}` gets its turn {span} {is_later|earlier|later}.",
        "`{command}` {is_later|提前|推迟} {span}轮到。";
    GetsTurn(command: String) "`{command}` now gets its turn.", "现在轮到了 `{command}`。";
    StillWaits(command: String) "`{command}` has not had its turn.", "还没有轮到 `{command}`。";
    Prints(command: String, new: String, old: String)
        "`{command}` prints `{new}` instead of `{old}`.",
        "`{command}` 输出 `{new}`，而不是 `{old}`。";
    AlsoPrints(command: String, new: String) "`{command}` now prints `{new}`.", "`{command}` 现在输出了 `{new}`。";
    NoLongerPrints(command: String, old: String) "`{command}` no longer prints `{old}`.", "`{command}` 不再输出 `{old}`。";
    KeyExists(key: String, value: String) "At this point, `{key}` exists, with the value `{value}`.", "此刻 `{key}` 存在，值为 `{value}`。";
    LeasedKeyExists(key: String) "At this point, `{key}` exists. It will expire with its lease.", "此刻 `{key}` 存在，它会随租约到期。";
    KeysDiffer(count: u64, first: String) "At this point, {count} keys differ, such as `{first}`.", "此刻有 {count} 个 key 不同，例如 `{first}`。";
    KeyIsMissing(key: String) "At this point, `{key}` does not exist.", "此刻 `{key}` 不存在。";
    ValueDiffers(key: String, new: String, old: String)
        "At this point, `{key}` is `{new}` instead of `{old}`.",
        "此刻 `{key}` 的值是 `{new}`，而不是 `{old}`。";
    LeaseDiffers(key: String, has_lease: bool)
        "`{key}` is {has_lease|attached to no lease, so it will not expire|attached to a lease, and expires with it}.",
        "`{key}` {has_lease|没有关联租约，所以不会到期|关联了租约，会随租约到期}。";
    ExpiryMoves(lease: String, span: Span, is_later: bool)
        "Lease {lease} expires {span} {is_later|earlier|later}.",
        "租约 {lease} {is_later|提前|推迟} {span}到期。";
    Expires(lease: String) "Lease {lease} has now expired.", "租约 {lease} 现在已经到期。";
    DoesNotExpire(lease: String) "The original’s lease {lease} does not expire here.", "原来的租约 {lease} 这次没有到期。";
    OtherWinner(new: String, old: String, is_chance: bool)
        "{new} wins the election instead of {old}{is_chance||, by chance}.",
        "当选的是 {new}，而不是 {old}{is_chance||，这纯属偶然}。";
    ElectionMoves(member: String, span: Span, is_later: bool)
        "{member} is elected {span} {is_later|earlier|later}.",
        "{member} {is_later|提前|推迟} {span}当选。";
    Elected(member: String) "There is a new election, which {member} wins.", "多了一次选举，{member} 当选。";
    NotElected(member: String) "The election that {member} won does not happen.", "{member} 当选的那次选举没有发生。";
    SameKeys "The stored keys and values are the same as in the original.", "存储中的 key 和值与原来相同。";
    OnlyHistoryDiffers "No other reply changes, but the keys below have another history.", "其他回复都没有变，但下面这些 key 的历史不同。";
    SameResults "No other reply changes, and at this point every key has the same value.", "其他回复都没有变，此刻每个 key 的值也都相同。";
}

sentences! {
    /// What a comparison says beside one difference.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Note;

    Edited "your change", "你的改动";
    Skipped(reason: SkipReason) "skipped: {reason}", "已跳过：{reason}";
    Chance "by chance: either member can win", "纯属偶然：两个成员都可能当选";
    Moved(span: Span, is_later: bool) "{span} {is_later|earlier|later}", "{is_later|提前|推迟}了 {span}";
}

sentences! {
    /// What a client gets for a write.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Heard;

    Ok "OK", "成功";
    Compared(succeeded: bool) "The comparison {succeeded|fails|succeeds}", "比较{succeeded|不成立|成立}";
    Queued(is_first: bool) "{is_first|Queued behind another client|First in the queue}", "{is_first|排在别的客户端后面|排在队首}";
    Error(text: String) "Error `{text}`", "错误 `{text}`";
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
    Winner(String),
    NoWinner,
    /// For a put that races with other writes, the last field has its key and the value that remained.
    Write(Heard, WriteFate, Option<(String, String)>),
    /// The command did not send this request.
    NotSent,
}

sentences! { Outcome:
    Self::Winner(member) => [member] "{member} wins", "{member} 当选";
    Self::NoWinner => "No new leader", "没有选出新 Leader";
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
    LogBehind(member: String)
        "{member} did not win. Its log was behind the winner’s.",
        "{member} 没有当选，它的日志落后于当选者。";
    SameReply(heard: Heard) "The client got the same result: {heard}.", "客户端得到相同的结果：{heard}。";
    SameFate(fate: WriteFate) "The write was {fate}.", "写入{fate}。";

    Winner "Who won.", "谁当选。";
    WhetherElected "Whether a leader was elected.", "能否选出 Leader。";
    WhetherEntriesKept "Whether the winner had every committed entry.", "当选者是否拥有每一个已提交的条目。";
    ElectionTime(least: Span, most: Span) "How long it took: {least} to {most}.", "用时：{least}到 {most}。";
    Reply "What the client got.", "客户端得到的结果。";
    Fate "Whether the write was committed.", "写入是否提交。";
    Value "Which value remained.", "最终留下哪个值。";
}
