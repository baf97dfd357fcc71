//! Strings that explain the outcome of a write or a timeout, and suggest another member to try.

use crate::drawing::formatting::short_command_label;
use session::view::{Waiting, WriteOutcome as Write, WriteStatus};
use units::{Index, Say as _, Term, sentences};

texts! {
    /// Strings for write outcomes. Backticks mark code.
    pub struct WriteOutcomeStrings;

    /// Short summary of a write's outcome.
    summary: fn(&WriteStatus) -> String =
        |outcome| OutcomeSummary(outcome).to_string(),
        |outcome| OutcomeSummary(outcome).chinese();

    /// Says in one sentence what became of a write.
    explanation: fn(&Write) -> String = |write| OutcomeExplanation(write).to_string(), |write| OutcomeExplanation(write).chinese();

    /// Explains an uncommitted write that no future leader can overwrite.
    awaits_commit: fn(&Write) -> String = |write| AwaitsCommit(write).to_string(), |write| AwaitsCommit(write).chinese();

    /// Explains a write that waits on a cut link. Takes the command.
    stalled: fn(&str) -> String =
        |asked| format!("`{}` is stalled on a faulty link, and can still be committed if that recovers in time.", short_command_label(asked)),
        |asked| format!("`{}` 滞留在有故障的链路上，如果链路及时恢复，仍可能被提交。", short_command_label(asked));

    /// Names the member at which a command with several endpoints failed.
    sent_to: fn(&str) -> String =
        |member| format!("The request went to {member}."),
        |member| format!("请求发给了 {member}。");

    /// Button that jumps to the time just before an entry was dropped.
    go_to_time: fn(&str) -> String = |at| format!("Go to {at}"), |at| format!("跳到 {at}");

    /// Button that shows the entry in the log.
    show: &'static str = "Show the entry", "显示该条目";

    /// Summary for a command that got no response and wrote nothing.
    no_response: &'static str = "No response.", "没有响应。";

    /// Explains what a command was waiting for when it timed out. Returns `None` if there is
    /// nothing useful to report.
    timeout_reason: fn(&Waiting) -> Option<String> =
        |waiting| Some(TimeoutReason(waiting).to_string()).filter(|said| !said.is_empty()),
        |waiting| Some(TimeoutReason(waiting).chinese()).filter(|said| !said.is_empty());

    /// Tells the user that another member can still serve the data.
    still_available: fn(&str) -> String =
        |member| format!("Your data is not lost: {member} is still responding."),
        |member| format!("数据没有丢失：{member} 仍可响应。");

    /// Button that sends the same command to another member.
    retry_on: fn(&str) -> String =
        |member| format!("Retry on {member}"),
        |member| format!("改用 {member} 重试");

    /// The accessible name of a dropped entry's marker. Takes the command, the index and the term.
    dropped: fn(&str, u64, u64) -> String =
        |asked, index, term| format!("dropped: {} (entry {index}, term {term})", short_command_label(asked)),
        |asked, index, term| format!("已丢弃：{}，任期 {term} 的条目 {index}", short_command_label(asked));

}

struct OutcomeSummary<'a>(&'a WriteStatus);

sentences! { OutcomeSummary<'_>:
    Self(WriteStatus::Open) => "Outcome pending.", "结果待定。";
    Self(WriteStatus::Waits { .. }) => "Not proposed yet.", "还未提议。";
    Self(WriteStatus::NeverProposed { .. } | WriteStatus::InNoLog) => "Nothing was written.", "未写入任何数据。";
    Self(WriteStatus::Committed { .. }) => "Committed anyway.", "实际已提交。";
    Self(WriteStatus::Replaced { .. }) => "Dropped.", "已丢弃。";
    Self(WriteStatus::Lost { .. }) => "Lost.", "已丢失。";
}

/// Formats the reason that a command timed out. The text is empty if there is nothing useful to
/// report.
struct TimeoutReason<'a>(&'a Waiting);

sentences! { TimeoutReason<'_>:
    Self(Waiting::Connection { endpoints, down }) if down.is_empty() => [endpoints]
        "The command couldn't connect to {endpoints}.",
        "命令无法连接到 {endpoints}。";
    Self(Waiting::Connection { endpoints, down }) =>
        [endpoints, down, all = join_with_and(down), one = down.len() == 1]
        "{all} {one|were|was} down, so the command couldn't connect to {endpoints}.",
        "{down} 当时已停止：命令无法连接到 {endpoints}。";
    Self(Waiting::Tls { endpoints, asks: true, .. }) => [endpoints]
        "The command couldn't connect to {endpoints} with these TLS settings.",
        "使用这些 TLS 设置无法连接 {endpoints}。";
    Self(Waiting::Tls { endpoints, .. }) => [endpoints]
        "The members use plain HTTP, but the command tried to connect to {endpoints} with TLS.",
        "成员使用明文 HTTP，但命令尝试用 TLS 连接 {endpoints}。";
    Self(Waiting::Leader { member }) => [member]
        "{member} had no leader.",
        "{member} 当时没有 Leader。";
    Self(Waiting::Forwarded { member, leader }) => [member, leader]
        "{member} had forwarded the request to {leader}, and had no result in time.",
        "{member} 已将请求转发给 {leader}，但没有及时得到结果。";
    Self(Waiting::NextRound { member }) => [member]
        "This read was queued on {member} behind an earlier read that was still waiting for its \
         read index.",
        "该读请求在 {member} 上排队：前一个读请求仍在等待 ReadIndex 响应。";
    Self(Waiting::ReadIndex { leader }) => [leader]
        "When its time ran out, the read was waiting for a read index from {leader}.",
        "超时的那一刻，读请求正在等 {leader} 的读索引。";
    Self(Waiting::OwnTerm { leader, term }) => [leader, term]
        "{leader} couldn't serve the read because it had not yet committed an entry in its current \
         term ({term}).",
        "{leader} 在自己的任期 {term} 里还没有提交任何条目，因此无法处理读请求。";
    Self(Waiting::Leadership { leader, acks, needed }) => [leader, acks, needed]
        "{leader} couldn't confirm that it was still the leader: it had {acks} of {needed} acks.",
        "{leader} 无法确认自己仍是 Leader：需要 {needed} 个确认，只有 {acks} 个。";
    Self(Waiting::Apply { member, index, .. }) => [member, index]
        "{member} couldn't serve the read because it had not applied entry {index} yet.",
        "{member} 还没有应用条目 {index}，因此无法处理读请求。";
    Self(Waiting::Commit(_) | Waiting::Arrival { .. } | Waiting::Lost | Waiting::Answer) => "";
}

/// Joins names into an English list, such as `infra1, infra2 and infra3`.
fn join_with_and(names: &[String]) -> String {
    match names {
        [] => String::new(),
        [only] => only.clone(),
        [leading @ .., last] => format!("{} and {last}", leading.join(", ")),
    }
}

struct OutcomeExplanation<'a>(&'a Write);

sentences! { OutcomeExplanation<'_>:
    Self(Write { outcome: WriteStatus::Open, entry: None, asked, .. }) => [asked = short_command_label(asked)]
        "`{asked}` is on its way to the leader.",
        "`{asked}` 正在发往 Leader。";
    Self(Write { outcome: WriteStatus::Open, entry, asked, held_by, .. }) =>
        [asked = short_command_label(asked), place = EntryPosition(*entry), held = StoredOn(held_by)]
        "`{asked}` is {place}, stored on {held}, and may still be committed or overwritten.",
        "`{asked}` 是{place}，{held}，之后可能被提交，也可能被覆盖。";
    Self(Write { outcome: WriteStatus::Waits { member }, asked, .. }) =>
        [member, asked = short_command_label(asked)]
        "{member} has no leader, so it can't propose `{asked}` yet.",
        "{member} 当前没有 Leader，暂时无法提议 `{asked}`。";
    Self(Write { outcome: WriteStatus::NeverProposed { member }, asked, .. }) =>
        [member, asked = short_command_label(asked)]
        "{member} had no leader while the command was waiting, so it never proposed `{asked}`.",
        "命令等待期间 {member} 一直没有 Leader，因此从未提议 `{asked}`。";
    Self(Write { outcome: WriteStatus::InNoLog, asked, .. }) => [asked = short_command_label(asked)]
        "`{asked}` was never appended to any member's log.",
        "`{asked}` 没有写入任何成员的日志。";
    Self(Write { outcome: WriteStatus::Committed { revision }, entry, asked, .. }) => [
        asked = short_command_label(asked), place = EntryPosition(*entry), made = revision.is_some(), revision,
    ]
        "`{asked}` is {place}{made||, revision {revision}}.",
        "`{asked}` 是{place}{made||，revision {revision}}。";
    Self(Write { outcome: WriteStatus::Lost { .. }, entry, asked, held_by, .. }) =>
        [asked = short_command_label(asked), place = EntryPosition(*entry), held = StoredOn(held_by)]
        "`{asked}` was {place}, stored on {held}, until a crash or disk failure erased it.",
        "`{asked}` 是{place}，{held}，已因进程崩溃或磁盘故障丢失。";
    Self(Write { outcome: WriteStatus::Replaced { by, .. }, asked, .. }) =>
        [asked = short_command_label(asked), term = by.term, known = by.leader.is_some(), leader = by.leader]
        "`{asked}` was never committed, and {known|a new leader|{leader}} was elected without it in term {term}.",
        "`{asked}` 从未提交，{known|新的 Leader|{leader}} 在任期 {term} 当选时没有这个条目。";
}

struct AwaitsCommit<'a>(&'a Write);

sentences! { AwaitsCommit<'_>:
    Self(Write { entry, asked, .. }) =>
        [asked = short_command_label(asked), place = EntryPosition(*entry)]
        "`{asked}` is {place}, and is committed once a leader reaches a quorum, because only a member that has it can be elected.",
        "`{asked}` 是{place}，没有这个条目的成员无法当选，所以只要 Leader 联系得上多数派，它就会被提交。";
}

/// Formats a log entry's index and term, or nothing if there is no entry.
struct EntryPosition(Option<(Index, Term)>);

sentences! { EntryPosition:
    Self(Some((index, term))) => [index, term]
        "entry {index} of term {term}",
        "任期 {term} 的条目 {index}";
    Self(None) => "";
}

/// Formats the list of members that store an entry.
struct StoredOn<'a>(&'a [String]);

sentences! { StoredOn<'_>:
    Self([one]) => [one] "{one} only", "仅保存在 {one} 上";
    Self(names) => [names, all = join_with_and(names)] "{all}", "保存在 {names} 上";
}
