//! The sentences of explanations. Text in backticks is code.
//!
//! Steps are in the past tense, so that `who` can name one member or several.

use units::{Micros, sentences};

const QUOTED_CHARS_MAX: usize = 120;

/// A duration, in milliseconds below one second, and otherwise in tenths of a second.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span(pub Micros);

/// Returns text from a user or from etcd in a form that fits between backticks, on one line.
pub fn quote(bytes: &[u8]) -> String {
    let text = String::from_utf8_lossy(bytes);
    let mut quoted = String::new();
    for character in text.chars().take(QUOTED_CHARS_MAX) {
        match character {
            '`' => quoted.push_str("\\x60"),
            _ if character.is_control() => quoted.extend(character.escape_default()),
            _ => quoted.push(character),
        }
    }
    quoted.extend(text.chars().nth(QUOTED_CHARS_MAX).map(|_| '…'));
    quoted
}

impl Span {
    fn seconds(self) -> String {
        match (self.0.0 + 50_000) / 100_000 {
            tenths if tenths.is_multiple_of(10) => (tenths / 10).to_string(),
            tenths => format!("{}.{}", tenths / 10, tenths % 10),
        }
    }
}

sentences! { Span:
    Self(span @ Micros(..1_000_000)) => [count = span.as_ms()] "{count} ms", "{count} 毫秒";
    span => [count = span.seconds()] "{count} s", "{count} 秒";
}

sentences! {
    /// The heading of an explanation.
    #[derive(Clone, Debug, PartialEq)]
    pub enum Answer;

    Unknown "The replay did not find the cause.", "重放没有找到原因。";

    Committed(leader: String, confirmed: usize, voters: usize)
        "The request succeeded, because the leader {leader} committed it once {confirmed} of {voters} voting members had it.",
        "请求成功：{voters} 个投票成员中已有 {confirmed} 个存下这个请求，达到多数派，Leader {leader} 随即提交。";
    FailedWhenApplied(error: String)
        "The request was committed, but failed when it was applied: `{error}`.",
        "请求已经提交，但在应用时失败：`{error}`。";
    CommittedUnheard(has_failed: bool)
        "The request was committed {has_failed|without a reply to its client so far|although its client got an error}, because it still reached a majority.",
        "{has_failed|客户端还没有收到回复|客户端收到的是错误}，但请求最终复制到了多数派，已经提交。";
    Undecided(holders: String)
        "The request is undecided: it is in the log of {holders}, but no leader has committed it.",
        "请求结果待定：它在 {holders} 的日志里，但还没有 Leader 提交它。";
    UndecidedWithoutMajority(holders: String, member: String, others: String)
        "The request is undecided: it is in the log of {holders}, but {member} has no majority without {others}.",
        "请求结果待定：它在 {holders} 的日志里，但缺了 {others}，{member} 凑不齐多数派。";
    LeaseGranted(leader: String, ttl: i64)
        "A majority stored the new lease, and only the leader {leader} counts down its TTL of {ttl} s.",
        "多数派存下了这个新租约；它 {ttl} 秒的 TTL 只由 Leader {leader} 倒计时。";
    OnItsWay "The request is undecided: it is in no log yet, but can still reach one.", "请求结果待定：它还没有进入任何日志，但仍有可能。";
    WaitsForLeader(member: String) "The request is waiting, because {member} knows no leader.", "请求在等待，因为 {member} 不知道谁是 Leader。";
    NeverProposed(member: String)
        "The request had no effect, because {member} had no leader for as long as the client waited.",
        "请求没有生效，因为客户端等待期间，{member} 一直联系不到 Leader。";
    InNoLog "The request had no effect, because it reached no member’s log.", "请求没有生效，因为它没有进入任何成员的日志。";
    Replaced(index: u64, term: u64)
        "The request had no effect: it was never committed, and the leader of term {term} has another entry {index}.",
        "请求没有生效：它从未被提交，任期 {term} 的 Leader 在它的位置 {index} 上放了别的条目。";
    LostWithMembers
        "The request had no effect: it was never committed, and the members that had it lost it.",
        "请求没有生效：它从未被提交，持有它的成员也把它丢了。";

    Compared(has_succeeded: bool)
        "{has_succeeded|A comparison was false|Every comparison was true}, so the transaction took its {has_succeeded|failure|success} branch.",
        "{has_succeeded|有比较不成立|所有比较都成立}，所以事务执行了{has_succeeded|失败|成功}分支。";
    ComparisonHeld(condition: String)
        "The transaction took its success branch, because `{condition}` was true.",
        "事务执行了成功分支，因为 `{condition}` 成立。";
    WasFirstInLine(key: String)
        "The client did not have to wait, because its key `{key}` was the oldest under its prefix.",
        "客户端不用等待，因为它的 key `{key}` 是该前缀下最早创建的。";
    ComparisonFailed(condition: String, found: String)
        "The transaction took its failure branch, because `{condition}` was false: etcd found `{found}`.",
        "事务执行了失败分支，因为 `{condition}` 不成立：实际值是 `{found}`。";
    ComparedMissingKey(condition: String)
        "The transaction took its failure branch, because `{condition}` was false: the key did not exist.",
        "事务执行了失败分支，因为 `{condition}` 不成立：这个 key 不存在。";
    WaitsBehind(key: String)
        "The client has to wait for `{key}` to be deleted, because that key is before its own in the lock’s queue.",
        "客户端要等 `{key}` 被删除，因为在锁队列里那个 key 排在它前面。";

    WaitEnded(key: String, revision: u64)
        "The client waited until revision {revision} deleted `{key}`, the key before its own in the lock’s queue.",
        "客户端一直等到 revision {revision} 删除了 `{key}`，也就是锁队列里排在它前面的 key。";

    ReadConfirmed(leader: String, acks: u32, voters: u32)
        "The read was linearizable, so the member had every earlier write before it answered: {acks} of {voters} voting members first confirmed that {leader} still led.",
        "这是线性一致读，成员在响应前已经拥有此前的所有写入：{voters} 个投票成员中有 {acks} 个先确认了 {leader} 仍是 Leader。";
    ReadUnconfirmed(leader: String)
        "The leader {leader} allowed the read without asking another member.",
        "Leader {leader} 没有询问其他成员就允许了这次读。";
    ReadOwnCopy(member: String, revision: u64)
        "The read was serializable: {member} answered from its own copy without a check, and its revision {revision} happened to be the newest on any member.",
        "这是串行化读：{member} 不做确认，直接用自己的副本作答；它的 revision {revision} 恰好是所有成员中最新的。";
    ReadStale(member: String, revision: u64, newest: u64)
        "This serializable read was stale: {member} answered from its own copy at revision {revision}, while another member was at revision {newest}.",
        "这次串行化读是过时的：{member} 不做确认，直接用自己的副本作答；它只到 revision {revision}，另一个成员已到 revision {newest}。";
    AskedLeader(member: String, leader: String) "{member} passed the request to the leader {leader}, and relayed its answer.", "{member} 把请求交给 Leader {leader}，再转达它的回答。";
    AnsweredAlone(member: String) "{member} handled the request itself, without a log entry.", "{member} 自己处理了这个请求，没有写日志。";
    Answered(member: String) "{member} answered the request.", "{member} 回答了这个请求。";

    Watching(member: String, key: String)
        "{member} accepted the watch on `{key}`, and serves it from its own copy.",
        "{member} 接受了对 `{key}` 的监听，并用自己的副本提供服务。";
    WatchEvent(member: String, revision: u64, is_live: bool)
        "{member} served the watch, and sent the event {is_live|from its history of|as it applied} revision {revision}.",
        "{member} 负责这个监听，{is_live|从它的历史中取出|在应用时发出了} revision {revision} 的事件。";
    Renewed(leader: String, ttl: i64)
        "The leader {leader} restarted the lease’s countdown at {ttl} s, without a log entry.",
        "Leader {leader} 把租约的倒计时重置为 {ttl} 秒，没有写日志。";
    RenewedByOldLeader(old: String, new: String)
        "{old} confirmed the renewal, but it had no effect on the countdown of the newer leader {new}.",
        "{old} 确认了续约，但这对新 Leader {new} 的倒计时没有影响。";
    TimeLeft(leader: String, ttl: i64)
        "The {ttl} s came from the countdown on the leader {leader}, which starts again after each renewal and each change of leader.",
        "剩余的 {ttl} 秒来自 Leader {leader} 上的倒计时；每次续约或更换 Leader，它都会从头开始。";
    NoSuchLease "The leader had no such lease: it had expired, was revoked or was never granted.", "Leader 上没有这个租约：它已到期、已被撤销，或从未创建。";
    LeaseWasGone "The renewal failed, because the lease no longer existed.", "续约失败，因为租约已经不存在。";

    Rejected(member: String, error: String) "{member} rejected the request: `{error}`.", "{member} 拒绝了请求：`{error}`。";
    Failed(member: String, error: String) "The request to {member} failed: `{error}`.", "发给 {member} 的请求失败：`{error}`。";
    NoReplyYet(member: String) "The client has had no reply from {member}.", "客户端还没有收到 {member} 的回复。";
    NoEndpoint "The client could connect to none of its endpoints.", "客户端连不上它的任何一个 endpoint。";
    MemberStopped(member: String, is_frozen: bool) "The client got no result, because {member} was {is_frozen|down|frozen}.", "客户端没有得到结果，因为 {member} {is_frozen|没有运行|被冻结了}。";
    NoMajority(member: String, others: String)
        "{member} could not serve the request, because it had no majority without {others}.",
        "{member} 无法处理请求，因为缺了 {others}，它凑不齐多数派。";

    Won(member: String, term: u64, votes: u32, voters: u32)
        "{member} won term {term}, because it was the first to reach a majority, {votes} of {voters} votes.",
        "{member} 在任期 {term} 当选，因为它最先拿到多数派的票：{voters} 票中的 {votes} 票。";
    WonFirst(member: String, term: u64, votes: u32, voters: u32)
        "{member} won term {term}, because its random timer ran out first, and it reached a majority, {votes} of {voters} votes.",
        "{member} 在任期 {term} 当选，因为它的随机计时器最先到期，并拿到了多数派的票：{voters} 票中的 {votes} 票。";
    WonOverStaleLog(member: String, term: u64, rival: String)
        "{member} won term {term}: {rival} asked before it, but was refused, because its log was behind.",
        "{member} 在任期 {term} 当选：{rival} 在它之前拉过票，但因日志落后而被拒绝。";
    LogWasBehind(member: String, voters: String) "{member} did not win: its log was behind, so {voters} refused.", "{member} 没有当选：它的日志落后，所以 {voters} 拒绝了它。";
    LeaderWasHeard(member: String, voters: String)
        "{member} did not win: {voters} ignored it, believing that there still was a leader.",
        "{member} 没有当选：{voters} 认为 Leader 还在，没有理会它。";
    TermWasTaken(member: String, voters: String, term: u64)
        "{member} did not win: {voters} had no vote left to give in term {term}.",
        "{member} 没有当选：{voters} 在任期 {term} 已经无票可投。";
    CandidateStopped(member: String, is_frozen: bool)
        "{member} did not win, because it {is_frozen|went down|froze} after it had asked.",
        "{member} 没有当选，因为它发起之后就{is_frozen|宕机|被冻结}了。";
    Withdrew(member: String)
        "{member} did not win, because it heard of a leader or a newer term first, and became a follower.",
        "{member} 没有当选，因为它先得知了 Leader 或更新的任期，变回了 Follower。";
    NoResponses(member: String, silent: String) "{member} did not win, because no response came from {silent}.", "{member} 没有当选，因为没有收到 {silent} 的回应。";
    LostQuorum(member: String, silent: String)
        "{member} stepped down, because it had no response from {silent} for an election timeout.",
        "{member} 退位，因为整整一个选举超时都没有收到 {silent} 的回应。";
    Deposed(member: String, from: String, term: u64)
        "{member} stepped down, because a message from {from} had the newer term {term}.",
        "{member} 退位，因为 {from} 的消息带着更新的任期 {term}。";
    Reach(group: usize, voters: usize, needed: usize)
        "A majority is {needed} of the {voters} voting members, and the best connected one reached {group}, counting itself.",
        "多数派是 {voters} 个投票成员中的 {needed} 个，而连通最好的成员算上自己能联系到 {group} 个。";
    MembershipDisputed
        "The running members had different lists of voting members, so each counted its own majority.",
        "正在运行的成员各自的投票成员名单不同，所以各算各的多数派。";
    OldEntryWaits(leader: String, term: u64)
        "{leader} did not commit the entry of term {term} yet, because another leader could overwrite it until one of {leader}’s own is committed.",
        "{leader} 暂不提交任期 {term} 的条目，因为在它自己任期的条目提交之前，别的 Leader 仍可能覆盖它。";
    Expired(ttl: Span)
        "The lease expired, because the leader got no renewal within its TTL of {ttl}.",
        "租约到期，因为 Leader 在 {ttl}的 TTL 内没有收到续约。";
    ExpiredLate(ttl: Span, lived: Option<Span>, was_renewed: bool)
        [ttl, is_known = lived.is_some(), lived, was_renewed]
        "The lease outlived its TTL of {ttl}{is_known||, lasting {lived} from its {was_renewed|grant|last renewal}}, because a new leader restarted the countdown.",
        "租约的 TTL 是 {ttl}，却{is_known|活得更久|在{was_renewed|创建|最后一次续约}后存活了 {lived}}，因为新 Leader 重置了倒计时。";
}

sentences! {
    /// What a real client or operator should do after a failure.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Advice;

    CheckBeforeRetrying
        "Unlike the simulator, a real client cannot tell whether such a write took effect. Repeat it only if that is harmless, or inside a transaction that compares the key’s revision.",
        "模拟器知道结果，真实的客户端却无法知道这样的写入是否生效。仅在操作幂等时直接重试；否则用事务比较 revision（CAS）后再写。";
    RestoreMajorityAndCheck
        "Use a member that reaches a majority, or restore one. A real client cannot tell whether the write took effect, so repeat it only if that is harmless.",
        "改用能联系到多数派的成员，或先恢复多数派。真实的客户端无法知道写入是否生效，所以仅在操作幂等时直接重试。";
    UseAllEndpoints
        "Connect to a member that is running, and retry there. A client can do that only if it has that member’s endpoint.",
        "连接到正在运行的成员再重试。客户端要有那个成员的 endpoint 才能做到。";
    StartMajority "Start or resume members until a majority is running, and then retry.", "先启动或恢复成员，直到多数派在运行，再重试。";
    RestoreMajority
        "Use a member that reaches a majority. If there is none, restart or reconnect members first.",
        "改用能联系到多数派的成员。如果没有，先重启成员或恢复网络。";
}

sentences! {
    /// One row of an explanation.
    #[derive(Clone, Debug, PartialEq)]
    pub enum Step;

    Asked(member: String) "The client sent its request to {member}.", "客户端把请求发给 {member}。";
    Unreachable "The client could connect to none of its endpoints.", "客户端连不上它的任何一个 endpoint。";
    ConnectionBroke(member: String) "The client’s connection to {member} broke.", "客户端与 {member} 的连接断开。";
    GaveUp(waited: Span) "The client gave up after {waited}.", "客户端等了 {waited}后放弃。";
    Replied(who: String) "{who} replied to the client.", "{who} 回复客户端。";
    RepliedWithError(who: String, error: String) "{who} replied `{error}`.", "{who} 回复 `{error}`。";
    Decided(who: String, decision: etcd::Decision) "{who}: {decision}", "{who}：{decision}";
    WaitedForLeader(who: String) "{who} knew no leader, and held the request back.", "{who} 不知道谁是 Leader，请求被挂起。";
    DroppedProposal(who: String) "{who} dropped the request instead of adding it to a log.", "{who} 丢弃了请求，没有把它写入日志。";
    Forwarded(who: String, leader: String) "{who} forwarded the request to {leader}, which it regarded as the leader.", "{who} 把请求转发给它认定的 Leader {leader}。";
    AnsweredMember(who: String, member: String) "{who} answered {member}.", "{who} 回答了 {member}。";

    Appended(who: String, index: u64, term: u64, has_copies: bool)
        "{who} appended the request to its log, as entry {index} of term {term}{has_copies||, and sent copies}.",
        "{who} 把请求追加到日志，成为任期 {term} 的条目 {index}{has_copies||，并复制给 Follower}。";
    SentCopy(who: String, member: String) "{who} sent the entry to {member}.", "{who} 把条目发给 {member}。";
    Synced(who: String) "{who} saved the entry on its own disk.", "{who} 把条目写入自己的磁盘。";
    Confirmed(who: String, is_synced: bool)
        "{who} {is_synced|confirmed the entry before it was on disk|saved the entry on disk, and confirmed it}.",
        "{who} {is_synced|在条目落盘之前就发出了确认|把条目落盘，然后发出确认}。";
    ConfirmedToNewLeader(who: String, leader: String)
        "{who} confirmed to the new leader {leader} that it had the entry on disk.",
        "{who} 向新 Leader {leader} 确认：这个条目已经落盘。";
    ConfirmedLate(who: String, member: String) "{who} got the confirmation of {member} only after the commit.", "{who} 在提交之后才收到 {member} 的确认。";
    AppendedOwnEntry(who: String) "Like every new leader, {who} appended an empty entry of its own term.", "和每个新 Leader 一样，{who} 追加了一个自己任期的空条目。";
    Committed(who: String, index: u64, confirmed: usize, voters: usize)
        "{who} committed entry {index}: it knew that {confirmed} of {voters} voting members had it, a majority.",
        "{who} 提交了条目 {index}：它已得知 {voters} 个投票成员中有 {confirmed} 个存下，达到多数派。";
    CommittedOlder(who: String, index: u64, term: u64)
        "{who}, now the leader of term {term}, committed the older entry {index} that it had in its log.",
        "{who} 作为任期 {term} 的 Leader，提交了它日志里的旧条目 {index}。";
    CommittedWithOwn(who: String, index: u64, term: u64)
        "{who}, now the leader of term {term}, committed an entry of its own term, and with it the older entry {index}.",
        "{who} 作为任期 {term} 的 Leader 提交了自己任期的条目，旧条目 {index} 随之提交。";
    CommittedAnother(who: String, index: u64)
        "{who} did not have the request, and committed another entry as number {index}.",
        "{who} 没有这个请求，它把另一个条目提交为第 {index} 条。";
    DidNotCommit(who: String, index: u64, term: u64)
        "A majority had confirmed entry {index}, but {who} did not commit it, because it was of the older term {term}.",
        "多数派已确认条目 {index}，但它属于旧任期 {term}，所以 {who} 没有提交它。";
    CommittedUpTo(who: String, index: u64) "{who} committed its log up to entry {index}.", "{who} 把日志提交到条目 {index}。";
    AnnouncedCommit(who: String, member: String) "{who} told {member} that the entry was committed.", "{who} 通知 {member}：条目已提交。";
    MadeRevision(who: String, revision: u64) "{who} applied the entry, which made revision {revision}.", "{who} 应用了条目，产生 revision {revision}。";
    Applied(who: String) "{who} applied the entry, which changed no key.", "{who} 应用了条目，没有 key 被修改。";
    ToldWatch(who: String, revision: u64) "{who} had applied the write as revision {revision}, and told a watch.", "{who} 已把写入应用为 revision {revision}，并通知了监听方。";
    Overwritten(who: String, leader: String, index: u64, term: u64)
        "{who} discarded the entry: from entry {index} on, the log of {leader}, the leader of term {term}, was different.",
        "{who} 丢弃了这个条目：从条目 {index} 起，任期 {term} 的 Leader {leader} 的日志与它不同。";
    LostFromLog(member: String) "{member} lost the entry, because its disk did not have it.", "{member} 丢了这个条目，因为它的磁盘上没有。";

    AskedForReadIndex(who: String, leader: String) "{who} asked {leader} how far the log was committed.", "{who} 问 {leader}：日志提交到了哪里。";
    CheckedLeadership(who: String) "{who} sent heartbeats, to check that it was still the leader.", "{who} 发出心跳，确认自己仍是 Leader。";
    StillFollowed(who: String) "{who} responded as a follower of the same term.", "{who} 以同一任期的 Follower 身份回应。";
    ConfirmedLeadership(who: String, acks: u32, voters: u32)
        "{who} counted {acks} of {voters} voting members, itself included, and allowed the read.",
        "算上自己，{who} 得到了 {voters} 个投票成员中 {acks} 个的确认，于是允许这次读。";
    SkippedCheck(who: String) "{who} allowed the read without asking another member.", "{who} 没有询问其他成员就允许了这次读。";
    ToldReadIndex(who: String, member: String, index: u64) "{who} told {member} to answer once it had applied entry {index}.", "{who} 告诉 {member}：应用到条目 {index} 之后就可以回答。";
    DroppedRead(who: String) "{who} knew no leader, so it could not check that its data was up to date.", "{who} 不知道谁是 Leader，无法确认自己的数据是最新的。";

    LastContact(who: String, member: String)
        "This message from {who} was the last that {member} got from a leader.",
        "{member} 最后一次收到 Leader {who} 的消息。";
    DelayedContact(who: String, leader: String, has_entries: bool)
        "An old message from {leader}, which had been stalled on its link, reached {who} only now, and restarted its election timer.{has_entries|| The stalled messages also carried log entries.}",
        "{leader} 的一条旧消息滞留在链路上，这时才到达 {who}，重置了它的选举计时器。{has_entries||滞留的消息还带来了日志条目。}";
    TimedOutAndPolled(who: String)
        "The random election timer of {who} ran out, so it asked for pre-votes.",
        "{who} 的随机选举计时器到期，于是发起预投票。";
    TimedOutAndCampaigned(who: String, term: u64)
        "The random election timer of {who} ran out, so it started term {term} and asked for votes.",
        "{who} 的随机选举计时器到期，于是进入任期 {term} 并发起投票。";
    Polled(who: String) "{who} asked for pre-votes.", "{who} 发起预投票。";
    Campaigned(who: String, term: u64, is_transfer: bool)
        "{who} {is_transfer||was told to take over, }started term {term}, and asked for votes.",
        "{who} {is_transfer||被要求接任，}进入任期 {term} 并发起投票。";
    Voted(who: String, is_pre_vote: bool, candidate: String, index: u64, term: u64)
        "{who} gave {candidate} a {is_pre_vote|vote|pre-vote}: {candidate}’s log, ending at entry {index} of term {term}, was not behind.",
        "{who} {is_pre_vote|投票给 {candidate}|在预投票中同意了 {candidate}}：{candidate} 的日志止于任期 {term} 的条目 {index}，并不落后。";
    VotedUnchecked(who: String, candidate: String)
        "{who} said yes although {candidate}’s log was behind, because that rule was disabled.",
        "虽然 {candidate} 的日志落后，{who} 还是同意了，因为这条规则被禁用。";
    RefusedLog(who: String, candidate: String, index: u64, term: u64, own_index: u64, own_term: u64)
        "{who} refused: {candidate}’s log ended at entry {index} of term {term}, which is behind entry {own_index} of term {own_term}.",
        "{who} 拒绝：{candidate} 的日志止于任期 {term} 的条目 {index}，落后于任期 {own_term} 的条目 {own_index}。";
    IgnoredRequest(who: String, leader: String) "{who} ignored the request: by its own clock, less than an election timeout had passed since it heard from {leader}.", "{who} 没有理会请求：按它自己的时钟，距上次收到 {leader} 的消息还不到一个选举超时。";
    IgnoredAsLeader(who: String) "{who} ignored the request, being a leader itself.", "{who} 自己就是 Leader，没有理会请求。";
    RefusedHasLeader(who: String, leader: String, term: u64) "{who} refused, having heard that {leader} led term {term}.", "{who} 拒绝：已经知道任期 {term} 的 Leader 是 {leader}。";
    RefusedVoted(who: String, other: String, term: u64) "{who} refused, having voted for {other} in term {term}.", "{who} 拒绝：任期 {term} 的票已经投给了 {other}。";
    RefusedOldTerm(who: String, term: u64) "{who} gave no vote, being past term {term} already.", "{who} 没有投票：它的任期已经超过 {term}。";
    Elected(who: String, term: u64, votes: u32, voters: u32) "{who} became the leader of term {term} as soon as it had {votes} of {voters} votes.", "{who} 一拿到 {voters} 票中的 {votes} 票，就成为任期 {term} 的 Leader。";
    RivalLost(reason: Answer) "{reason}";
    HasEveryCommittedEntry(member: String)
        "{member} has every committed write: each is on a majority, any two majorities share a member, and no member votes for a log that is behind its own.",
        "{member} 拥有所有已提交的写入：每个写入都在多数派上，任意两个多数派必有共同成员，而成员不会投票给日志比自己落后的候选人。";

    SteppedDown(who: String) "{who} stepped down.", "{who} 退位。";
    LastResponse(who: String) "{who} sent the last response that reached the leader.", "{who} 发出了 Leader 收到的最后一次回应。";
    KeptSendingHeartbeats(who: String) "{who} kept sending heartbeats.", "{who} 继续发送心跳。";
    LostQuorum(who: String, active: u32, voters: u32)
        "{who} had heard from only {active} of {voters} voting members, counting itself, and became a follower.",
        "算上自己，{who} 只联系到 {voters} 个投票成员中的 {active} 个，于是变为 Follower。";
    SentNewerTerm(who: String, term: u64) "{who} sent a message of term {term}.", "{who} 发出一条任期 {term} 的消息。";
    FollowedNewerTerm(who: String, from: String, term: u64) "{who} read a message of term {term} from {from}, and became a follower.", "{who} 读到 {from} 发来的任期 {term} 的消息，变为 Follower。";
    TwoLeaders(old: String, old_term: u64, new: String, new_term: u64, overlap: Option<Span>)
        [old, old_term, new, new_term, is_timed = overlap.is_some(), overlap]
        "Two members believed that they led{is_timed||, for {overlap}}: {old} in term {old_term}, and {new} in term {new_term}.",
        "两个成员都以 Leader 自居{is_timed||，持续了 {overlap}}：任期 {old_term} 的 {old}，和任期 {new_term} 的 {new}。";

    OldLeaderWasHarmless(old: String, term: u64)
        "That was safe: a majority had moved on to term {term}, so {old} could commit no new write.",
        "这是安全的：多数派已经进入任期 {term}，{old} 无法再提交新的写入。";

    Granted(who: String, ttl: Span) "{who} created the lease, and started a countdown of {ttl}.", "{who} 创建了租约，开始 {ttl}的倒计时。";
    LastRenewal(who: String, ttl: Span) "{who} got the last renewal, and restarted the countdown at {ttl}. Any earlier renewals are not shown.", "{who} 收到最后一次续约，把倒计时重置为 {ttl}。更早的续约（如有）没有列出。";
    RenewalUnanswered(member: String) "The client sent its last renewal to {member}, and got no reply.", "客户端把最后一次续约发给 {member}，没有得到回复。";
    RestartedCountdown(who: String, ttl: Span, grace: Span, left: Span)
        "Only a leader counts down, so the new leader {who} started again: the full {ttl} plus a grace period of {grace}. That left {left}.",
        "倒计时只在 Leader 上进行，所以新 Leader {who} 从头计时：完整的 {ttl}加 {grace}宽限期，共 {left}。";
    FoundExpired(who: String, overdue: Span)
        "{who} checks leases twice a second. It found this one {overdue} overdue, and proposed to revoke it.",
        "{who} 每秒检查两次租约，发现这个租约已过期 {overdue}，于是提议撤销它。";

    Stopped(members: String) "{members} went down.", "{members} 停止运行。";
    Started(members: String) "{members} started.", "{members} 启动。";
    Restarted(members: String) "{members} restarted.", "{members} 重启。";
    Froze(members: String) "{members} froze.", "{members} 被冻结。";
    Thawed(members: String) "{members} resumed.", "{members} 恢复运行。";
    LinksCut(links: String) "From here on, these links were cut: {links}.", "从这时起，这些链路是断的：{links}。";
    CutOff(member: String) "{member} was cut off from the other members.", "{member} 与其他成员的网络被切断。";
    Healed "Every link was healed.", "所有链路都已恢复。";
}
