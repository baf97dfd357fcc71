//! The English and Chinese description of each Raft [`Decision`].
//!
//! The app shows each one after the name of the member that made the decision, so that member is
//! the implied subject. An index is printed as `#9` and a term as a plain number.

use super::{
    CampaignRefusal, ChangeError, ChangeRefusal, Decision, Ignored, ProposalRefusal, ReadWait,
    SnapshotRefusal, TransferAbort, TransferRefusal, VoteRefusal,
};
use units::{NodeId, sentences};

sentences! { Decision:
    Self::ElectionTimeout { elapsed, timeout } => [elapsed, timeout]
        "Times out after {elapsed} ticks without a message from a leader (its randomized election \
         timeout is {timeout} ticks).",
        "选举超时：已有 {elapsed} 个 tick 没收到 Leader 的消息（本次随机超时为 {timeout} 个 \
         tick）。";
    Self::Campaigns { term, pre, transfer } => [term, pre, transfer]
        "Requests {pre|votes|pre-votes} for term {term}{transfer|| as part of a leadership \
         transfer}.",
        "为任期 {term} 发起{pre|投票|预投票}{transfer||：Leader 正在把领导权移交给它}。";
    Self::CampaignRefused { why: CampaignRefusal::Leads { term } } => [term]
        "Does not start an election: it is already the leader in term {term}.",
        "不发起选举：它已是任期 {term} 的 Leader。";
    Self::CampaignRefused { why: CampaignRefusal::NotAVoter { learner } } => [learner]
        "Does not start an election: it {learner|is not a cluster member|is a learner} and cannot \
         vote.",
        "不发起选举：它{learner|不是成员|是 Learner}，没有投票权。";
    Self::CampaignRefused { why: CampaignRefusal::SnapshotPending { index } } => [index]
        "Does not start an election: it is still saving a snapshot (up to entry {index}) to disk.",
        "不发起选举：快照（截至条目 {index}）还在写入磁盘。";
    Self::CampaignRefused { why: CampaignRefusal::ChangeUnapplied { index, applied, committed } } =>
        [index, applied, committed]
        "Does not start an election: the membership change in entry {index} is committed but not \
         applied yet, so its list of voters may be out of date (commit index {committed}, applied \
         index {applied}).",
        "不发起选举：条目 {index} 的成员变更已提交但尚未应用，投票成员列表可能已过时（提交索引 \
         {committed}，应用索引 {applied}）。";
    Self::VoteGranted { to, term, pre, again, candidate, own } =>
        [to, term, pre, basis = if *again { 2 } else { u32::from(*pre) }, newer = candidate > own,
            their_term = candidate.0, their_last = candidate.1, own_term = own.0, own_last = own.1]
        "Grants {to} its {pre|vote|pre-vote} for term {term}{basis| (its first vote in that term)| \
         (pre-votes are not binding)| again}: {to}'s log (last entry {their_last}, term \
         {their_term}) is {newer|as up to date as|more up to date than} this member's (last entry \
         {own_last}, term {own_term}).",
        "同意 {to} 在任期 {term} 的{pre|投票|预投票}请求：\
         {basis|该任期还没有投过票|预投票没有约束力|之前已投给对方}，而且 {to} 的日志（最后条目 \
         {their_last}，任期 {their_term}）{newer|和自己的一样新|比自己的新}（最后条目 {own_last}，\
         任期 {own_term}）。";
    Self::VoteRefused {
        to, term, pre, why: VoteRefusal::LeaderAlive { leader, elapsed, timeout },
    } => [to, term, pre, leader, elapsed, timeout]
        "Rejects {to}'s {pre|vote|pre-vote} request for term {term}: this member heard from leader \
         {leader} {elapsed} {elapsed|ticks|tick|ticks} ago, within the election timeout of \
         {timeout} ticks.",
        "拒绝 {to} 在任期 {term} 的{pre|投票|预投票}请求：{elapsed} 个 tick 前还收到过 Leader \
         {leader} 的消息，未超过选举超时（{timeout} 个 tick）。";
    Self::VoteRefused { to, term, pre, why: VoteRefusal::AlreadyVoted { vote, leader } } =>
        [to, term, pre, follows = *vote == NodeId::NONE,
            other = if *vote == NodeId::NONE { leader } else { vote }]
        "Rejects {to}'s {pre|vote|pre-vote} request for term {term}: this member {follows|has \
         already voted for|is already following} {other} in the current term.",
        "拒绝 {to} 在任期 {term} 的{pre|投票|预投票}请求：当前任期{follows|已投票给|已有 Leader} \
         {other}。";
    Self::VoteRefused { to, term, pre, why: VoteRefusal::StaleLog { candidate, own } } =>
        [to, term, pre, their_term = candidate.0, their_last = candidate.1, own_term = own.0,
            own_last = own.1]
        "Rejects {to}'s {pre|vote|pre-vote} request for term {term}: the candidate's log (last \
         entry {their_last}, term {their_term}) is behind this member's (last entry {own_last}, \
         term {own_term}).",
        "拒绝 {to} 在任期 {term} 的{pre|投票|预投票}请求：Candidate 的日志（最后条目 {their_last}，\
         任期 {their_term}）落后于自己的（最后条目 {own_last}，任期 {own_term}）。";
    Self::VoteRefused { to, term, pre, why: VoteRefusal::OldTerm { term: old, own } } =>
        [to, term, pre, old, own]
        "Rejects {to}'s {pre|vote|pre-vote} request for term {term}: the request's term ({old}) is \
         older than the current term ({own}).",
        "拒绝 {to} 在任期 {term} 的{pre|投票|预投票}请求：请求的任期（{old}）\
         低于当前任期（{own}）。";
    Self::VoteCounted { from, granted, yes, no, voters } => [from, granted, yes, no, voters]
        "Counts a {granted|no|yes} vote from {from}: {yes} for and {no} against so far, out of \
         {voters} {voters|voters|voter|voters}.",
        "收到 {from} 的{granted|反对票|赞成票}：目前 {yes} 票赞成，{no} 票反对，共 {voters} \
         个投票成员。";
    Self::Elected { term, votes, voters } => [term, votes, voters]
        "Becomes the leader for term {term} with {votes} of {voters} votes.",
        "当选任期 {term} 的 Leader：{voters} 票中获得 {votes} 票。";
    Self::CampaignLost { term, refusals, voters } => [term, refusals, voters]
        "Loses the election for term {term}: {refusals} of {voters} voters voted no.",
        "任期 {term} 的选举失败：{voters} 个投票成员中有 {refusals} 个反对。";
    Self::HigherTerm { from, old, new } => [from, old, new]
        "Becomes a follower in term {new}: {from} has a higher term than this member's ({old}).",
        "转为任期 {new} 的 Follower：{from} 的任期高于自己的任期（{old}）。";
    Self::AppendAccepted { from, prev_index, entries } => [from, prev_index, entries]
        "Accepts {entries} {entries|entries|entry|entries} from {from}: the two logs match up to \
         entry {prev_index}.",
        "接受来自 {from} 的 {entries} 个条目：双方日志到条目 {prev_index} 为止一致。";
    Self::AppendRejected { prev_index, prev_term, own_term } => [prev_index, prev_term, own_term]
        "Rejects the entries after {prev_index}: entry {prev_index} is from term {prev_term} in \
         the leader's log, but {own_term|is missing from|from term {own_term} in} this member's \
         log.",
        "拒绝 {prev_index} 之后的条目：Leader 的日志在该索引处是任期 {prev_term}，\
         而自己的日志{own_term|在该处没有条目|是任期 {own_term}}。";
    Self::AppendIsOld { prev_index, committed } => [prev_index, committed]
        "Skips an outdated append (entries after {prev_index}) and replies that it has already \
         committed up to entry {committed}.",
        "跳过过时的追加请求（{prev_index} 之后的条目），并回复自己已提交到条目 {committed}。";
    Self::LogTruncated { index, own_term, new_term } => [index, own_term, new_term]
        "Truncates its log starting at entry {index}: that entry is from term {own_term}, but the \
         leader's is from term {new_term}.",
        "从条目 {index} 起截断日志：自己的该条目属于任期 {own_term}，而 Leader 的属于任期 \
         {new_term}。";
    Self::Committed { from, to } => [from, to]
        "Advances the commit index from {from} to {to}.",
        "把提交索引从 {from} 推进到 {to}。";
    Self::CommitWaitsForQuorum { held, committed } => [held, committed]
        "Keeps the commit index at {committed}: a quorum has acknowledged entries only up to \
         {held}.",
        "提交索引保持在 {committed}：多数成员目前只确认到条目 {held}。";
    Self::CommitWaitsForOwnTerm { index, term, own } => [index, term, own]
        "Cannot commit entry {index} yet: a quorum has it, but it is from term {term}. A leader \
         must first commit an entry from its current term ({own}).",
        "暂时不能提交条目 {index}：多数成员已有该条目，但它属于任期 {term}。Leader \
         必须先提交当前任期（{own}）的条目。";
    Self::SnapshotTaken { index, term } => [index, term]
        "Replaces its log with the leader's snapshot (up to entry {index}, term {term}).",
        "用 Leader 的快照（截至条目 {index}，任期 {term}）替换自己的日志。";
    Self::SnapshotRefused { index, why: SnapshotRefusal::Old { committed } } => [index, committed]
        "Ignores a snapshot up to entry {index}: this member has already committed up to entry \
         {committed}.",
        "忽略截至条目 {index} 的快照：自己已提交到条目 {committed}。";
    Self::SnapshotRefused { index, why: SnapshotRefusal::InLog { term } } => [index, term]
        "Skips a snapshot up to entry {index} and only advances the commit index: its log already \
         has that entry (term {term}).",
        "跳过截至条目 {index} 的快照，只推进提交索引：日志中已有该条目（任期 {term}）。";
    Self::SnapshotRefused { index, why: SnapshotRefusal::NotAMember { members } } =>
        [index, members]
        "Ignores a snapshot up to entry {index}: this member is not one of the {members} members \
         listed in the snapshot.",
        "忽略截至条目 {index} 的快照：快照中的 {members} 个成员不包括自己。";
    Self::LeaseKept { active, voters } => [active, voters]
        "Remains the leader: {active} of {voters} voters were active within the last election \
         timeout.",
        "继续担任 Leader：最近一个选举超时内，{voters} 个投票成员中有 {active} 个保持活跃。";
    Self::QuorumLost { active, voters } => [active, voters]
        "Steps down because it lost quorum: only {active} of {voters} voters \
         {active|were|was|were} active within the last election timeout.",
        "因失去多数派而退位：最近一个选举超时内，{voters} 个投票成员中只有 {active} 个保持活跃。";
    Self::SteppedDown { term, learner } => [term, learner]
        "Steps down in term {term}: a membership change {learner|removed it from the cluster|made \
         it a learner}.",
        "在任期 {term} 退位：成员变更{learner|把它移出了集群|把它降为 Learner}。";
    Self::ProposalForwarded { to, entries } => [to, entries]
        "Forwards {entries} {entries|proposals|proposal|proposals} to leader {to}.",
        "把 {entries} 个提案转发给 Leader {to}。";
    Self::ProposalDropped { term, why: ProposalRefusal::NoLeader } => [term]
        "Drops a proposal: there is no known leader in term {term}.",
        "丢弃提案：任期 {term} 还没有已知的 Leader。";
    Self::ProposalDropped { term, why: ProposalRefusal::ForwardingOff { leader } } => [term, leader]
        "Drops a proposal in term {term}: forwarding to leader {leader} is disabled.",
        "在任期 {term} 丢弃提案：已禁止向 Leader {leader} 转发提案。";
    Self::ProposalDropped { term, why: ProposalRefusal::NotAMember } => [term]
        "Drops a proposal in term {term}: this member was removed from the cluster.",
        "在任期 {term} 丢弃提案：该成员已被移出集群。";
    Self::ProposalDropped { term, why: ProposalRefusal::TransferRuns { to } } => [term, to]
        "Drops a proposal in term {term}: a leadership transfer to {to} is in progress.",
        "在任期 {term} 丢弃提案：正在把领导权移交给 {to}。";
    Self::ProposalDropped {
        term, why: ProposalRefusal::TooMuchUncommitted { uncommitted, proposed, max },
    } => [term, uncommitted, proposed, max]
        "Drops a {proposed}-byte proposal in term {term}: {uncommitted} bytes are already \
         uncommitted, and the limit is {max} bytes.",
        "在任期 {term} 丢弃 {proposed} 字节的提案：未提交的数据已有 {uncommitted} 字节，上限为 \
         {max} 字节。";
    Self::ChangeProposed { index, leaves } => [index, leaves]
        "Proposes a membership change in entry {index}{leaves|| to leave the joint configuration}.",
        "在条目 {index} 中提议成员变更{leaves||，以退出联合配置}。";
    Self::ChangeRefused { index, why: ChangeRefusal::Unapplied { pending, applied } } =>
        [index, pending, applied]
        "Replaces the membership change in entry {index} with an empty entry: an earlier change \
         may still be pending. Entries up to {pending} must be applied first, and the applied \
         index is {applied}.",
        "把条目 {index} 的成员变更替换为空条目：之前的变更可能尚未应用。需要先应用到条目 \
         {pending}，当前应用索引为 {applied}。";
    Self::ChangeRefused { index, why: ChangeRefusal::Joint { outgoing } } => [index, outgoing]
        "Replaces the membership change in entry {index} with an empty entry: the cluster must \
         first leave its joint configuration (the old configuration has {outgoing} \
         {outgoing|voters|voter|voters}).",
        "把条目 {index} 的成员变更替换为空条目：集群必须先退出联合配置（旧配置有 {outgoing} \
         个投票成员）。";
    Self::ChangeRefused { index, why: ChangeRefusal::NotJoint { changes } } => [index, changes]
        "Replaces the membership change in entry {index} with an empty entry: a request with \
         {changes} changes means “leave the joint configuration”, but the cluster is not in one.",
        "把条目 {index} 的成员变更替换为空条目：包含 {changes} 项变更的请求表示“退出联合配置”，\
         但集群并不处于联合配置。";
    Self::ChangeApplied { voters, outgoing, learners } => [voters, outgoing, learners]
        "Applies a membership change: the cluster now has {voters} {voters|voters|voter|voters} \
         and {learners} {learners|learners|learner|learners}{outgoing||, in a joint configuration \
         with the previous {outgoing|voters|voter|{outgoing} voters}}.",
        "应用成员变更：集群现有 {voters} 个投票成员、{learners} 个 Learner{outgoing||，与原来的 \
         {outgoing} 个投票成员组成联合配置}。";
    Self::ChangeInvalid { why: ChangeError::AlreadyJoint } =>
        "Skips a membership change: the cluster is already in a joint configuration and cannot \
         enter another.",
        "跳过成员变更：集群已处于联合配置，不能再次进入。";
    Self::ChangeInvalid { why: ChangeError::NotJoint } =>
        "Skips a membership change: there is no joint configuration to leave.",
        "跳过成员变更：当前没有可退出的联合配置。";
    Self::ChangeInvalid { why: ChangeError::SimpleInJoint } =>
        "Skips a membership change: a single-member change is not allowed during a joint \
         configuration.",
        "跳过成员变更：联合配置期间不允许单成员变更。";
    Self::ChangeInvalid { why: ChangeError::NoVoters } =>
        "Skips a membership change: a cluster with no voters cannot enter a joint configuration.",
        "跳过成员变更：没有投票成员的集群不能进入联合配置。";
    Self::ChangeInvalid { why: ChangeError::RemovedAllVoters } =>
        "Skips a membership change that would remove all voters.",
        "跳过成员变更：它会移除所有投票成员。";
    Self::ChangeInvalid { why: ChangeError::ManyVoters } =>
        "Skips a membership change: changing more than one voter at once requires a joint \
         configuration.",
        "跳过成员变更：一次变更多个投票成员必须使用联合配置。";
    Self::AutoLeave { applied, pending } => [applied, pending]
        "Proposes leaving the joint configuration: all membership changes up to entry {pending} \
         are applied (applied index {applied}).",
        "提议退出联合配置：截至条目 {pending} 的成员变更都已应用（应用索引 {applied}）。";
    Self::ReadWaits { why: ReadWait::OwnTermCommit { committed, term, own } } =>
        [committed, term, own]
        "Delays a read until an entry from the current term ({own}) is committed. The last \
         committed entry, {committed}, is from term {term}.",
        "推迟读取，直到提交了当前任期（{own}）的条目。最后提交的条目 {committed} 属于任期 {term}。";
    Self::ReadWaits { why: ReadWait::Quorum { index, acks, voters } } => [index, acks, voters]
        "Delays a read at index {index} until a quorum confirms that this member is still the \
         leader ({acks} of {voters} voters so far).",
        "推迟索引 {index} 处的读取，直到多数成员确认它仍是 Leader（{voters} 个投票成员中已有 \
         {acks} 个确认）。";
    Self::ReadWaits { why: ReadWait::Apply { index, applied } } => [index, applied]
        "Delays a read until entry {index} is applied (the applied index is {applied}).",
        "推迟读取，直到应用了条目 {index}（当前应用索引为 {applied}）。";
    Self::ReadConfirmed { index, acks, voters } => [index, acks, voters]
        "Allows a read at index {index}: {acks} of {voters} voters confirmed that this member is \
         still the leader.",
        "允许在索引 {index} 处读取：{voters} 个投票成员中有 {acks} 个确认它仍是 Leader。";
    Self::ReadUnconfirmed { index, elapsed, timeout } => [index, elapsed, timeout]
        "Allows a read at index {index} without asking other members to confirm its \
         leadership{elapsed||: its leader lease is still valid ({elapsed} of {timeout} ticks \
         elapsed)}.",
        "允许在索引 {index} 处读取，不向其他成员确认 Leader 身份{elapsed||：Leader \
         租约仍然有效（共 {timeout} 个 tick，已过 {elapsed} 个）}。";
    Self::ReadForwarded { to } => [to]
        "Requests a read index from leader {to}.",
        "向 Leader {to} 请求 ReadIndex。";
    Self::ReadDropped { term } => [term]
        "Drops a read request: there is no known leader in term {term}.",
        "丢弃读请求：任期 {term} 还没有已知的 Leader。";
    Self::TransferStarted { to, matched, last } => [to, matched, last]
        "Starts transferring leadership to {to}, whose log must reach entry {last} (now at \
         {matched}). New proposals are dropped during the transfer.",
        "开始把领导权移交给 {to}：对方已复制到条目 {matched}，需要复制到 {last}。\
         移交期间会丢弃新的提案。";
    Self::TransferReady { to, matched } => [to, matched]
        "Tells {to} to start an election immediately: {to} has caught up to entry {matched}.",
        "通知 {to} 立即发起选举：{to} 已追上日志（条目 {matched}）。";
    Self::TransferRefused { to, why: TransferRefusal::Learner } => [to]
        "Cannot transfer leadership to {to}, which is a learner.",
        "无法把领导权移交给 {to}：对方是 Learner。";
    Self::TransferRefused { to, why: TransferRefusal::Running { elapsed } } => [to, elapsed]
        "Ignores a repeated request to transfer leadership to {to}: the transfer started {elapsed} \
         {elapsed|ticks|tick|ticks} ago.",
        "忽略把领导权移交给 {to} 的重复请求：移交已在 {elapsed} 个 tick 前开始。";
    Self::TransferRefused { to, why: TransferRefusal::Leads { term } } => [to, term]
        "Ignores a request to transfer leadership to {to}, which is already the leader in term \
         {term}.",
        "忽略把领导权移交给 {to} 的请求：它已是任期 {term} 的 Leader。";
    Self::TransferRefused { to, why: TransferRefusal::NotAMember } => [to]
        "Cannot transfer leadership to {to}, which is not a cluster member.",
        "无法把领导权移交给 {to}：对方不是集群成员。";
    Self::TransferRefused { to, why: TransferRefusal::NoLeader } => [to]
        "Cannot request a leadership transfer to {to}: there is no known leader.",
        "无法请求把领导权移交给 {to}：当前没有已知的 Leader。";
    Self::TransferAborted { to, why: TransferAbort::TimedOut { elapsed, timeout } } =>
        [to, elapsed, timeout]
        "Aborts the leadership transfer to {to}: it timed out after {elapsed} ticks (the limit is \
         {timeout}).",
        "中止向 {to} 移交领导权：已过 {elapsed} 个 tick，移交超时（上限 {timeout} 个）。";
    Self::TransferAborted { to, why: TransferAbort::Replaced { by } } => [to, by]
        "Aborts the leadership transfer to {to}: a newer request transfers leadership to {by}.",
        "中止向 {to} 移交领导权：新的请求要求移交给 {by}。";
    Self::TransferAborted { to, why: TransferAbort::NotAVoter } => [to]
        "Aborts the leadership transfer to {to}, which is no longer a voter.",
        "中止向 {to} 移交领导权：对方已不是投票成员。";
    Self::TransferAborted { to, why: TransferAbort::NotLeader { term } } => [to, term]
        "Aborts the leadership transfer to {to}: this member is no longer the leader in term \
         {term}.",
        "中止向 {to} 移交领导权：自己在任期 {term} 已不是 Leader。";
    Self::LeaderForgotten { leader } => [leader]
        "Stops treating {leader} as the leader, so this member can now grant pre-votes.",
        "不再把 {leader} 视为 Leader，以便同意预投票请求。";
    Self::PeerProbed { peer, matched, next } => [peer, matched, next]
        "Starts probing {peer}'s log, one append message at a time (match index {matched}, next \
         index {next}).",
        "开始探测 {peer} 的日志，每次只发一条追加消息（匹配索引 {matched}，下一索引 {next}）。";
    Self::PeerReplicates { peer, matched } => [peer, matched]
        "Starts streaming new entries to {peer}: the two logs match up to entry {matched}.",
        "开始向 {peer} 连续复制新条目：双方日志到条目 {matched} 为止一致。";
    Self::PeerNeedsSnapshot { peer, next, first, snapshot } => [peer, next, first, snapshot]
        "Sends {peer} a snapshot up to entry {snapshot}: {peer} needs entry {next}, but the log \
         has been compacted and now starts at {first}.",
        "向 {peer} 发送截至条目 {snapshot} 的快照：对方需要条目 {next}，但日志已压缩，现在从 \
         {first} 开始。";
    Self::SnapshotHeldBack { peer, next, first } => [peer, next, first]
        "Does not send a snapshot yet, because {peer} has not responded recently. {peer} needs \
         entry {next}, but the compacted log starts at {first}.",
        "暂不发送快照，因为 {peer} 最近没有响应。对方需要条目 {next}，但压缩后的日志从 {first} \
         开始。";
    Self::SnapshotReported { peer, snapshot, arrived } => [peer, snapshot, arrived]
        "The snapshot sent to {peer} (up to entry {snapshot}) {arrived|was lost|was delivered}.",
        "发给 {peer} 的快照（截至条目 {snapshot}）{arrived|已丢失|已送达}。";
    Self::WindowFull { peer, appends, bytes, appends_max, bytes_max } =>
        [peer, appends, bytes, appends_max, bytes_max]
        "Pauses replication to {peer}: {appends} append {appends|messages|message|messages} \
         ({bytes} bytes) {appends|are|is|are} still in flight, and the limit is {appends_max} \
         {appends_max|messages|message|messages}{bytes_max|| or {bytes_max} bytes}.",
        "暂停向 {peer} 复制：还有 {appends} 条追加消息（{bytes} 字节）未确认，上限为 {appends_max} \
         条{bytes_max||或 {bytes_max} 字节}。";
    Self::MessageIgnored { from, why: Ignored::OldTerm { term, own } } => [from, term, own]
        "Ignores a stale message from {from}: it was sent in term {term}, and the current term is \
         {own}.",
        "忽略 {from} 的过时消息：它发自任期 {term}，当前任期是 {own}。";
    Self::MessageIgnored { from, why: Ignored::NotAMember } => [from]
        "Ignores a message from {from}, which is not a cluster member.",
        "忽略 {from} 的消息：对方不是集群成员。";
    Self::MessageIgnored { from, why: Ignored::OldAcknowledgement { index, matched } } =>
        [from, index, matched]
        "Ignores {from}'s acknowledgment of entry {index}: {from} has already acknowledged up to \
         entry {matched}.",
        "忽略 {from} 对条目 {index} 的确认：对方之前已确认到条目 {matched}。";
    Self::MessageIgnored { from, why: Ignored::OldRejection { index, matched, next } } =>
        [from, index, matched, next]
        "Ignores an outdated response in which {from} rejected the entries after {index} (match \
         index {matched}, next index {next}).",
        "忽略 {from} 的过时响应，该响应拒绝了 {index} 之后的条目（匹配索引 {matched}，下一索引 \
         {next}）。";
    Self::MessageIgnored { from, why: Ignored::NoCampaign { pre } } => [from, pre]
        "Ignores a late {pre|vote|pre-vote} response from {from}: that round of voting is over.",
        "忽略 {from} 迟到的{pre|投票|预投票}响应：那一轮投票已结束。";
    Self::MessageIgnored { from, why: Ignored::NotAFollower } => [from]
        "Ignores {from}'s request to start an election: this member is already a candidate or the \
         leader.",
        "忽略 {from} 要求发起选举的消息：自己已是 Candidate 或 Leader。";
    Self::MessageIgnored { from, why: Ignored::LeasesServeReads } => [from]
        "Ignores a ForgetLeader request: {from} uses lease-based reads, which depend on the \
         current leader.",
        "忽略 ForgetLeader 请求：{from} 使用基于租约的读取，这种读取依赖当前的 Leader。";
    Self::MessageIgnored { from, why: Ignored::NothingToForget } => [from]
        "Ignores a ForgetLeader request: {from} is not following a leader.",
        "忽略 ForgetLeader 请求：{from} 当前没有跟随任何 Leader。";
    Self::MessageIgnored { from, why: Ignored::WrittenInOldTerm { term, own, index } } =>
        [from, term, own, index]
        "Ignores the confirmation that entry {index} reached {from}'s disk: the write started in \
         term {term}, and the current term is {own}.",
        "忽略条目 {index} 已写入 {from} 磁盘的确认：这次写入始于任期 {term}，当前任期是 {own}。";
    Self::MessageIgnored { from, why: Ignored::WrittenButReplaced { index, term, own_term } } =>
        [from, index, term, own_term]
        "Ignores the confirmation that entry {index} (term {term}) reached {from}'s disk: the \
         entry has since been {own_term|removed from the log|replaced by one from term \
         {own_term}}.",
        "忽略条目 {index}（任期 {term}）已写入 {from} 磁盘的确认：\
         该条目{own_term|已不在日志中|已被任期 {own_term} 的条目覆盖}。";
}
