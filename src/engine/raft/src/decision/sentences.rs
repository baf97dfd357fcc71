//! What a member decides, in sentences.

use super::{
    CampaignRefusal, ChangeError, ChangeRefusal, Decision, Ignored, ProposalRefusal, ReadWait,
    SnapshotRefusal, TransferAbort, TransferRefusal, VoteRefusal,
};
use units::{NodeId, sentences};

sentences! { Decision:
    Self::ElectionTimeout { elapsed, timeout } => [elapsed, timeout]
        "No leader was heard for {elapsed} ticks; the timeout drawn is {timeout}.",
        "已有 {elapsed} 个 tick 没收到 Leader 的消息，本次随机超时为 {timeout}。";
    Self::Campaigns { term, pre, transfer } => [term, pre, transfer]
        "Asks for {pre|votes|pre-votes} for term {term}{transfer||: leadership was handed to it}.",
        "请求任期 {term} 的{pre|投票|预投票}{transfer||：领导权被移交给它}。";
    Self::CampaignRefused { why: CampaignRefusal::Leads { term } } => [term]
        "Does not campaign: it leads already, in term {term}.",
        "不发起选举：它已是任期 {term} 的 Leader。";
    Self::CampaignRefused { why: CampaignRefusal::NotAVoter { learner } } => [learner]
        "Does not campaign: it {learner|is no member|is a learner} and has no vote.",
        "不发起选举：它{learner|不是成员|是 Learner}，没有投票权。";
    Self::CampaignRefused { why: CampaignRefusal::SnapshotPending { index } } => [index]
        "Does not campaign: a snapshot up to {index} is on its way to the disk.",
        "不发起选举：截至 {index} 的快照正在落盘。";
    Self::CampaignRefused { why: CampaignRefusal::ChangeUnapplied { index, applied, committed } } =>
        [index, applied, committed]
        "Does not campaign: the member change {index} is committed (up to {committed}) but only \
         {applied} is applied, so it might count the wrong voters.",
        "不发起选举：成员变更 {index} 已提交（到 {committed}），但只应用到 {applied}，可能数错投票成员。";
    Self::VoteGranted { to, term, pre, again, candidate, own } =>
        [to, term, pre, basis = if *again { 2 } else { u32::from(*pre) }, newer = candidate > own,
            their_term = candidate.0, their_last = candidate.1, own_term = own.0, own_last = own.1]
        "Gives {to} its {pre|vote|pre-vote} for term {term}: {basis|it has not voted in that \
         term|a pre-vote binds nobody|it voted for it before}, and {to}'s log (t{their_term}, \
         {their_last}) is {newer|as new as|newer than} its own (t{own_term}, {own_last}).",
        "把任期 {term} 的{pre|票|预投票}投给 {to}：{basis|它在该任期还没有投过票|预投票不构成承诺|它之前已投给对方}，\
         而且 {to} 的日志（t{their_term}, {their_last}）{newer|和自己的一样新|比自己的新}（t{own_term}, {own_last}）。";
    Self::VoteRefused {
        to, term, pre, why: VoteRefusal::LeaderAlive { leader, elapsed, timeout },
    } => [to, term, pre, leader, elapsed, timeout]
        "Refuses {to} its {pre|vote|pre-vote} for term {term}: it heard the leader {leader} \
         {elapsed} ticks ago, less than {timeout}.",
        "拒绝把任期 {term} 的{pre|票|预投票}投给 {to}：{elapsed} 个 tick 前还收到过 Leader {leader} 的消息，\
         不到 {timeout} 个。";
    Self::VoteRefused { to, term, pre, why: VoteRefusal::AlreadyVoted { vote, leader } } =>
        [to, term, pre, follows = *vote == NodeId::NONE,
            other = if *vote == NodeId::NONE { leader } else { vote }]
        "Refuses {to} its {pre|vote|pre-vote} for term {term}: it {follows|voted for|follows} \
         {other} in its term.",
        "拒绝把任期 {term} 的{pre|票|预投票}投给 {to}：本任期它已{follows|投票给|认定 Leader 为} {other}。";
    Self::VoteRefused { to, term, pre, why: VoteRefusal::StaleLog { candidate, own } } =>
        [to, term, pre, their_term = candidate.0, their_last = candidate.1, own_term = own.0,
            own_last = own.1]
        "Refuses {to} its {pre|vote|pre-vote} for term {term}: the candidate's log ends with \
         {their_last} of term {their_term}, its own with {own_last} of term {own_term}, which is \
         newer.",
        "拒绝把任期 {term} 的{pre|票|预投票}投给 {to}：对方日志止于任期 {their_term} 的 {their_last}，\
         不如自己的新（任期 {own_term} 的 {own_last}）。";
    Self::VoteRefused { to, term, pre, why: VoteRefusal::OldTerm { term: old, own } } =>
        [to, term, pre, old, own]
        "Refuses {to} its {pre|vote|pre-vote} for term {term}: the request is of term {old}, it is \
         in term {own}.",
        "拒绝把任期 {term} 的{pre|票|预投票}投给 {to}：请求属于任期 {old}，它已在任期 {own}。";
    Self::VoteCounted { from, granted, yes, no, voters } => [from, granted, yes, no, voters]
        "{from} says {granted|no|yes}: {yes} for, {no} against, {voters} voters.",
        "{from} {granted|反对|同意}：{yes} 票同意，{no} 票反对，共 {voters} 个投票成员。";
    Self::Elected { term, votes, voters } => [term, votes, voters]
        "Leads in term {term}: {votes} of {voters} voters are for it.",
        "成为任期 {term} 的 Leader：{voters} 个投票成员中 {votes} 个同意。";
    Self::CampaignLost { term, refusals, voters } => [term, refusals, voters]
        "Cannot win term {term} any more: {refusals} of {voters} voters are against it.",
        "已不可能赢得任期 {term}：{voters} 个投票成员中 {refusals} 个反对。";
    Self::HigherTerm { from, old, new } => [from, old, new]
        "{from} is in term {new}, above {old}: follows in that term.",
        "{from} 在任期 {new}，高于 {old}：转为该任期的 Follower。";
    Self::AppendAccepted { from, prev_index, entries } => [from, prev_index, entries]
        "Entries from {from} fit after {prev_index}: {entries} taken.",
        "来自 {from} 的条目接在 {prev_index} 之后：收下 {entries} 条。";
    Self::AppendRejected { prev_index, prev_term, own_term } => [prev_index, prev_term, own_term]
        "Entries after {prev_index} do not fit: the leader has term {prev_term} there, this member \
         term {own_term}{own_term|, which is none|}.",
        "{prev_index} 之后的条目接不上：该处 Leader 是任期 {prev_term}，自己是任期 {own_term}{own_term|，即没有|}。";
    Self::AppendIsOld { prev_index, committed } => [prev_index, committed]
        "Entries after {prev_index} are old: it has committed up to {committed}, and says so.",
        "{prev_index} 之后的条目已过时：它已提交到 {committed}，并如实响应。";
    Self::LogTruncated { index, own_term, new_term } => [index, own_term, new_term]
        "Drops its entries from {index} on: it has term {own_term} there, the leader has term \
         {new_term}.",
        "丢弃从 {index} 起的条目：该处自己是任期 {own_term}，Leader 是任期 {new_term}。";
    Self::Committed { from, to } => [from, to]
        "The commit index moves from {from} to {to}.",
        "提交索引从 {from} 移到 {to}。";
    Self::CommitWaitsForQuorum { held, committed } => [held, committed]
        "The commit index stays at {committed}: a quorum is only known to hold {held}.",
        "提交索引停在 {committed}：目前只确知多数派持有到 {held}。";
    Self::CommitWaitsForOwnTerm { index, term, own } => [index, term, own]
        "A quorum holds {index}, but it is of term {term}: only entries of the own term {own} \
         count.",
        "多数派已持有 {index}，但它属于任期 {term}：只有自己任期 {own} 的条目才算数。";
    Self::SnapshotTaken { index, term } => [index, term]
        "Takes the snapshot up to {index} of term {term} in place of its log.",
        "用截至 {index}（任期 {term}）的快照取代日志。";
    Self::SnapshotRefused { index, why: SnapshotRefusal::Old { committed } } => [index, committed]
        "Ignores the snapshot up to {index}: it has committed up to {committed}.",
        "忽略截至 {index} 的快照：它已提交到 {committed}。";
    Self::SnapshotRefused { index, why: SnapshotRefusal::InLog { term } } => [index, term]
        "Needs no snapshot up to {index}: its log has that entry of term {term}, so only the \
         commit index moves.",
        "不需要截至 {index} 的快照：日志里已有任期 {term} 的这一条，只移动提交索引。";
    Self::SnapshotRefused { index, why: SnapshotRefusal::NotAMember { members } } =>
        [index, members]
        "Ignores the snapshot up to {index}: it is not among its {members} members.",
        "忽略截至 {index} 的快照：它不在其中的 {members} 个成员里。";
    Self::LeaseKept { active, voters } => [active, voters]
        "Stays leader: it heard {active} of {voters} voters within an election timeout.",
        "继续担任 Leader：一个选举超时内收到过 {voters} 个投票成员中 {active} 个的消息。";
    Self::QuorumLost { active, voters } => [active, voters]
        "Steps down: it heard {active} of {voters} voters within an election timeout, which is no \
         quorum.",
        "退位：一个选举超时内只收到 {voters} 个投票成员中 {active} 个的消息，不足多数派。";
    Self::SteppedDown { term, learner } => [term, learner]
        "Steps down in term {term}: a change {learner|removed it|made it a learner}.",
        "在任期 {term} 退位：变更{learner|移除了它|使它成为 Learner}。";
    Self::ProposalForwarded { to, entries } => [to, entries]
        "Sends proposals on to the leader {to}: {entries}.",
        "把提案转给 Leader {to}：{entries} 个。";
    Self::ProposalDropped { term, why: ProposalRefusal::NoLeader } => [term]
        "Drops a proposal: it knows no leader in term {term}.",
        "丢弃提案：任期 {term} 里不知道谁是 Leader。";
    Self::ProposalDropped { term, why: ProposalRefusal::ForwardingOff { leader } } => [term, leader]
        "Drops a proposal in term {term}: sending it on to the leader {leader} is switched off.",
        "在任期 {term} 丢弃提案：转发给 Leader {leader} 已关闭。";
    Self::ProposalDropped { term, why: ProposalRefusal::NotAMember } => [term]
        "Drops a proposal in term {term}: it was removed from the cluster.",
        "在任期 {term} 丢弃提案：它已被移出集群。";
    Self::ProposalDropped { term, why: ProposalRefusal::TransferRuns { to } } => [term, to]
        "Drops a proposal in term {term}: it is handing leadership to {to}.",
        "在任期 {term} 丢弃提案：正在把领导权移交给 {to}。";
    Self::ProposalDropped {
        term, why: ProposalRefusal::TooMuchUncommitted { uncommitted, proposed, max },
    } => [term, uncommitted, proposed, max]
        "Drops a proposal of {proposed} bytes in term {term}: {uncommitted} bytes are uncommitted, \
         {max} may be.",
        "在任期 {term} 丢弃 {proposed} 字节的提案：未提交的已有 {uncommitted} 字节，上限 {max}。";
    Self::ChangeProposed { index, leaves } => [index, leaves]
        "Proposes a member change as {index}{leaves||, to leave the joint configuration}.",
        "把成员变更提议为 {index}{leaves||，以离开联合配置}。";
    Self::ChangeRefused { index, why: ChangeRefusal::Unapplied { pending, applied } } =>
        [index, pending, applied]
        "Makes the change in {index} an empty entry: an earlier one up to {pending} may be \
         unapplied, {applied} is applied.",
        "把 {index} 的变更换成空条目：到 {pending} 为止可能有未应用的变更，已应用到 {applied}。";
    Self::ChangeRefused { index, why: ChangeRefusal::Joint { outgoing } } => [index, outgoing]
        "Makes the change in {index} an empty entry: the configuration is joint, {outgoing} voters \
         are being left.",
        "把 {index} 的变更换成空条目：处于联合配置，有 {outgoing} 个投票成员正在离开。";
    Self::ChangeRefused { index, why: ChangeRefusal::NotJoint { changes } } => [index, changes]
        "Makes the change in {index} an empty entry: it has {changes} changes, and no joint \
         configuration is there to leave.",
        "把 {index} 的变更换成空条目：它含 {changes} 项变更，而现在没有联合配置可离开。";
    Self::ChangeApplied { voters, outgoing, learners } => [voters, outgoing, learners]
        "A member change takes effect: {voters} voters, {outgoing} being left, {learners} \
         learners.",
        "成员变更生效：{voters} 个投票成员，{outgoing} 个正在离开，{learners} 个 Learner。";
    Self::ChangeInvalid { why: ChangeError::AlreadyJoint } =>
        "Skips a member change: it enters a joint configuration from one.",
        "跳过成员变更：已在联合配置中又要进入。";
    Self::ChangeInvalid { why: ChangeError::NotJoint } =>
        "Skips a member change: it leaves a joint configuration but is in none.",
        "跳过成员变更：不在联合配置中却要离开。";
    Self::ChangeInvalid { why: ChangeError::SimpleInJoint } =>
        "Skips a member change: it is simple but the configuration is joint.",
        "跳过成员变更：处于联合配置时的简单变更。";
    Self::ChangeInvalid { why: ChangeError::NoVoters } =>
        "Skips a member change: there is no voter to leave behind.",
        "跳过成员变更：没有投票成员可以离开。";
    Self::ChangeInvalid { why: ChangeError::RemovedAllVoters } =>
        "Skips a member change: no voter would stay.",
        "跳过成员变更：不会剩下投票成员。";
    Self::ChangeInvalid { why: ChangeError::ManyVoters } =>
        "Skips a member change: more than one voter changes at once.",
        "跳过成员变更：一次改变了多个投票成员。";
    Self::AutoLeave { applied, pending } => [applied, pending]
        "Leaves the joint configuration: {applied} is applied, and {pending} made it joint.",
        "离开联合配置：已应用到 {applied}，{pending} 使其联合。";
    Self::ReadWaits { why: ReadWait::OwnTermCommit { committed, term, own } } =>
        [committed, term, own]
        "A read waits: the last committed entry {committed} is of term {term}, none of its own \
         term {own} is.",
        "读取等待：最后提交的 {committed} 属于任期 {term}，自己任期 {own} 还没有提交过条目。";
    Self::ReadWaits { why: ReadWait::Quorum { index, acks, voters } } => [index, acks, voters]
        "A read at {index} waits: {acks} of {voters} voters confirm so far that it leads.",
        "{index} 处的读取等待：{voters} 个投票成员中已有 {acks} 个确认它仍是 Leader。";
    Self::ReadWaits { why: ReadWait::Apply { index, applied } } => [index, applied]
        "A read waits: it needs {index} applied, {applied} is.",
        "读取等待：需要应用到 {index}，现在是 {applied}。";
    Self::ReadConfirmed { index, acks, voters } => [index, acks, voters]
        "A read may have {index}: {acks} of {voters} voters confirm that it leads.",
        "读取可以用 {index}：{voters} 个投票成员中 {acks} 个确认它仍是 Leader。";
    Self::ReadUnconfirmed { index, elapsed, timeout } => [index, elapsed, timeout]
        "A read may have {index} and nobody is asked: a quorum was heard {elapsed} ticks ago, \
         which counts for {timeout}.",
        "读取可以用 {index}，不询问任何成员：{elapsed} 个 tick 前收到过多数派的消息，{timeout} 个 tick \
         内都有效。";
    Self::ReadForwarded { to } => [to]
        "Asks the leader {to} for a read index.",
        "向 Leader {to} 询问 ReadIndex。";
    Self::ReadDropped { term } => [term]
        "Drops a read: it knows no leader in term {term}.",
        "丢弃读取：任期 {term} 里不知道谁是 Leader。";
    Self::TransferStarted { to, matched, last } => [to, matched, last]
        "Hands leadership to {to}: it holds {matched} and needs {last}; no proposals meanwhile.",
        "把领导权移交给 {to}：它持有到 {matched}，需要到 {last}；其间不接受提案。";
    Self::TransferReady { to, matched } => [to, matched]
        "{to} holds all up to {matched}: tells it to campaign now.",
        "{to} 已持有到 {matched}：通知它立即发起选举。";
    Self::TransferRefused { to, why: TransferRefusal::Learner } => [to]
        "Does not hand leadership to {to}: it is a learner.",
        "不把领导权移交给 {to}：它是 Learner。";
    Self::TransferRefused { to, why: TransferRefusal::Running { elapsed } } => [to, elapsed]
        "Hands leadership to {to} already, since {elapsed} ticks.",
        "已在把领导权移交给 {to}，{elapsed} 个 tick 了。";
    Self::TransferRefused { to, why: TransferRefusal::Leads { term } } => [to, term]
        "Does not hand leadership to {to}: it leads in term {term} already.",
        "不把领导权移交给 {to}：它已是任期 {term} 的 Leader。";
    Self::TransferRefused { to, why: TransferRefusal::NotAMember } => [to]
        "Does not hand leadership to {to}: it is no member.",
        "不把领导权移交给 {to}：它不是成员。";
    Self::TransferRefused { to, why: TransferRefusal::NoLeader } => [to]
        "Cannot ask for leadership to go to {to}: it knows no leader.",
        "无法请求把领导权移交给 {to}：不知道谁是 Leader。";
    Self::TransferAborted { to, why: TransferAbort::TimedOut { elapsed, timeout } } =>
        [to, elapsed, timeout]
        "Gives up handing leadership to {to}: {elapsed} ticks, the timeout is {timeout}.",
        "放弃把领导权移交给 {to}：已 {elapsed} 个 tick，超时是 {timeout}。";
    Self::TransferAborted { to, why: TransferAbort::Replaced { by } } => [to, by]
        "Gives up handing leadership to {to}: {by} was named instead.",
        "放弃把领导权移交给 {to}：改为 {by}。";
    Self::TransferAborted { to, why: TransferAbort::NotAVoter } => [to]
        "Gives up handing leadership to {to}: it is no voter any more.",
        "放弃把领导权移交给 {to}：它不再是投票成员。";
    Self::TransferAborted { to, why: TransferAbort::NotLeader { term } } => [to, term]
        "Gives up handing leadership to {to}: it does not lead in term {term}.",
        "放弃把领导权移交给 {to}：任期 {term} 里它不再是 Leader。";
    Self::LeaderForgotten { leader } => [leader]
        "Forgets its leader {leader}, so it may grant a pre-vote.",
        "不再认 Leader {leader}，以便投出预投票。";
    Self::PeerProbed { peer, matched, next } => [peer, matched, next]
        "Sends {peer} one append at a time: it surely holds {matched}, next is {next}.",
        "对 {peer} 改为逐条试探：它确定持有到 {matched}，下一条是 {next}。";
    Self::PeerReplicates { peer, matched } => [peer, matched]
        "{peer} holds {matched}: sends it entries as they come.",
        "{peer} 持有到 {matched}：有新条目就发给它。";
    Self::PeerNeedsSnapshot { peer, next, first, snapshot } => [peer, next, first, snapshot]
        "Sends {peer} a snapshot up to {snapshot}: it needs {next}, the log begins at {first}.",
        "给 {peer} 发送截至 {snapshot} 的快照：它需要 {next}，日志从 {first} 开始。";
    Self::SnapshotHeldBack { peer, next, first } => [peer, next, first]
        "{peer} needs a snapshot, since {next} is gone and the log begins at {first}; but it was \
         not heard lately.",
        "{peer} 需要快照，因为 {next} 已不在，日志从 {first} 开始；但最近没收到它的消息。";
    Self::SnapshotReported { peer, snapshot, arrived } => [peer, snapshot, arrived]
        "The snapshot up to {snapshot} for {peer} {arrived|got lost|arrived}.",
        "发给 {peer} 的快照（截至 {snapshot}）{arrived|已丢失|已送达}。";
    Self::WindowFull { peer, appends, bytes, appends_max, bytes_max } =>
        [peer, appends, bytes, appends_max, bytes_max]
        "Sends {peer} nothing more for now: {appends} appends ({bytes} bytes) are under way, at \
         most {appends_max} ({bytes_max} bytes; 0 is no limit).",
        "暂不再发给 {peer}：已有 {appends} 个追加（{bytes} 字节）在路上，最多 {appends_max} 个（{bytes_max} 字节，0 为不限）。";
    Self::MessageIgnored { from, why: Ignored::OldTerm { term, own } } => [from, term, own]
        "Ignores a message from {from}: it is of term {term}, this is term {own}.",
        "忽略 {from} 的消息：它属于任期 {term}，现在是任期 {own}。";
    Self::MessageIgnored { from, why: Ignored::NotAMember } => [from]
        "Ignores a message from {from}: it is no member.",
        "忽略 {from} 的消息：它不是成员。";
    Self::MessageIgnored { from, why: Ignored::OldAcknowledgement { index, matched } } =>
        [from, index, matched]
        "{from} acknowledges {index}, but {matched} was known.",
        "{from} 确认 {index}，但早已知道 {matched}。";
    Self::MessageIgnored { from, why: Ignored::OldRejection { index, matched, next } } =>
        [from, index, matched, next]
        "Ignores that {from} rejects {index}: it is known to hold {matched}, and next is {next}.",
        "忽略 {from} 对 {index} 的拒绝：已知它持有到 {matched}，下一条是 {next}。";
    Self::MessageIgnored { from, why: Ignored::NoCampaign { pre } } => [from, pre]
        "Ignores a {pre|vote|pre-vote} of {from}: that campaign is over.",
        "忽略 {from} 的{pre|投票|预投票}：那次竞选已结束。";
    Self::MessageIgnored { from, why: Ignored::NotAFollower } => [from]
        "Does not campaign at {from}'s word: it campaigns or leads.",
        "不因 {from} 的通知发起选举：它已在竞选，或已是 Leader。";
    Self::MessageIgnored { from, why: Ignored::LeasesServeReads } => [from]
        "Does not forget its leader at {from}'s word: reads rely on that leader.",
        "不因 {from} 的通知放弃 Leader：读取要靠这个 Leader。";
    Self::MessageIgnored { from, why: Ignored::NothingToForget } => [from]
        "Has no leader to forget at {from}'s word.",
        "收到 {from} 的通知，但它本来就不知道 Leader。";
    Self::MessageIgnored { from, why: Ignored::WrittenInOldTerm { term, own, index } } =>
        [from, term, own, index]
        "Ignores that {from}'s disk has {index}: it was written in term {term}, this is term \
         {own}.",
        "忽略 {from} 的磁盘已写到 {index}：写于任期 {term}，现在是任期 {own}。";
    Self::MessageIgnored { from, why: Ignored::WrittenButReplaced { index, term, own_term } } =>
        [from, index, term, own_term]
        "Ignores that {from}'s disk has {index} of term {term}: the log has term \
         {own_term}{own_term|, which is none|} there.",
        "忽略 {from} 的磁盘已有任期 {term} 的 {index}：日志该处是任期 {own_term}{own_term|，即没有|}。";
}
