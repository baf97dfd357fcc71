//! The labels around an explanation. Its sentences are in the `explanation` crate.

use explanation::{Arrow, Fate, Step};
use ui_base::drawing::glossary::FieldTerm;
use units::sentences;

ui_base::texts! {
    pub struct Explanations;

    why: &'static str = "Why?", "为什么？";
    see_election: &'static str = "See the election", "查看选举";
    region: &'static str = "Explanation", "解释";
    back: &'static str = "Back", "返回";
    request: &'static str = "The request to explain", "要解释的请求";
    protocol: &'static str = "Protocol details", "协议细节";
    protocol_help: &'static str = "Show etcd’s message names, disk syncs and times", "显示 etcd 的消息名、落盘和时间";
    next: &'static str = "Next step", "下一步";
    show_answer: &'static str = "Show the answer", "显示答案";
    what_to_do: &'static str = "What to do:", "该怎么办：";
    later: fn(&str) -> String = |span| format!("{span} later"), |span| format!("{span}之后");
    skipped: fn(usize) -> String = |rows| format!("{rows} steps are left out"), |rows| format!("省略了 {rows} 步");
    took: fn(&str) -> String = |span| format!("The client waited {span} in all."), |span| format!("客户端一共等了 {span}。");
    cut_short: &'static str = "What happened much later is not shown.", "很久之后发生的事没有显示。";

    client: &'static str = "client", "客户端";
    watch: &'static str = "watch", "监听";
    non_voter: &'static str = "no vote", "无投票权";
    term: fn(u64) -> String = |term| format!("term {term}"), |term| format!("任期 {term}");
    cut_off: &'static str = "cut off", "被隔离";
    cut_one_way: &'static str = "one-way cut", "单向断开";
    cut_from: fn(&str) -> String = |members| format!("cut from {members}"), |members| format!("与 {members} 断开");
    one_way_note: &'static str = "A connection needs both directions, so a one-way cut stalls both.", "连接需要两个方向都通，所以单向切断也会让两个方向都滞留。";
    reconnected: &'static str = "connected", "已连通";
    /// Takes an arrow's name and its fate.
    with_fate: fn(&str, &str) -> String = |name, fate| format!("{name} ({fate})"), |name, fate| format!("{name}（{fate}）");
    /// Separates the names in a sentence.
    list_separator: &'static str = ", ", "、";
    /// For screen readers. Takes the receiver and the fate.
    fate_of: fn(&str, &str) -> String = |to, fate| format!("Message to {to}: {fate}."), |to, fate| format!("发给 {to} 的消息：{fate}。");

    /// The words that open a definition. Of two that start at the same place, the first one wins.
    terms: &'static [(&'static str, FieldTerm)] =
        &[
            ("pre-vote", FieldTerm::MsgPreVote),
            ("election timer", FieldTerm::ElectionTimer),
            ("election timeout", FieldTerm::ElectionTimer),
            ("timer", FieldTerm::ElectionTimer),
            ("log", FieldTerm::Log),
            ("term", FieldTerm::Term),
            ("revision", FieldTerm::Revision),
            ("majority", FieldTerm::Quorum),
            ("heartbeat", FieldTerm::Heartbeat),
            ("committed", FieldTerm::Committed),
            ("applied", FieldTerm::Applied),
            ("TTL", FieldTerm::Ttl),
        ],
        &[
            ("预投票", FieldTerm::MsgPreVote),
            ("选举超时", FieldTerm::ElectionTimer),
            ("计时器", FieldTerm::ElectionTimer),
            ("日志", FieldTerm::Log),
            ("任期", FieldTerm::Term),
            ("revision", FieldTerm::Revision),
            ("多数派", FieldTerm::Quorum),
            ("心跳", FieldTerm::Heartbeat),
            ("提交", FieldTerm::Committed),
            ("应用", FieldTerm::Applied),
            ("TTL", FieldTerm::Ttl),
        ];
}

/// The word above an arrow of a step.
pub struct ArrowLabel<'a>(pub &'a Step, pub &'a Arrow);

sentences! { ArrowLabel<'_>:
    Self(Step::Asked(_), _) => "request", "请求";
    Self(Step::RenewalUnanswered(_), _) => "renew", "续约";
    Self(Step::Replied(_) | Step::AnsweredMember(..), _) => "reply", "回复";
    Self(Step::RepliedWithError(..), _) => "error", "错误";
    Self(Step::ToldWatch(..), _) => "event", "事件";
    Self(Step::Forwarded(..), _) => "forward", "转发";
    Self(Step::Appended(..) | Step::SentCopy(..), _) => "copy", "复制";
    Self(Step::Overwritten(..), _) => "overwrite", "覆盖";
    Self(Step::Confirmed(..) | Step::ConfirmedAgain(_) | Step::ConfirmedLate(..) | Step::ConfirmedToNewLeader(..) | Step::StillFollowed(_), _) => "confirm", "确认";
    Self(Step::AnnouncedCommit(..), _) => "committed", "已提交";
    Self(Step::AskedForReadIndex(..), _) => "how far?", "到哪了？";
    Self(Step::ToldReadIndex(_, _, index), _) => [index] "entry {index}", "条目 {index}";
    Self(Step::SentNewerTerm(_, term), _) => [term] "term {term}", "任期 {term}";
    Self(Step::Voted(..) | Step::VotedUnchecked(..) | Step::CountedEarlierVote(..), _) => "yes", "同意";
    Self(_, Arrow { name: "MsgVoteResp" | "MsgPreVoteResp", .. }) => "no", "拒绝";
    Self(_, Arrow { name: "MsgPreVote", .. }) => "pre-vote", "预投票";
    Self(_, Arrow { name: "MsgVote", .. }) => "vote", "拉票";
    Self(_, Arrow { name: "MsgHeartbeat", .. }) => "heartbeat", "心跳";
    Self(_, Arrow { name: "MsgApp", .. }) => "append", "复制日志";
    Self(Step::LastResponse(_), _) => "response", "回应";
    Self(..) => "message", "消息";
}

/// Says what became of a message. It is empty if the message was delivered in the ordinary way.
pub struct FateLabel(pub Fate);

sentences! { FateLabel:
    Self(Fate::Delivered | Fate::Refused) => "";
    Self(Fate::Late) => "delayed", "延迟";
    Self(Fate::Outdated) => "too late", "太晚";
    Self(Fate::Ignored) => "ignored", "被忽略";
    Self(Fate::Lost) => "lost", "丢失";
    Self(Fate::Stalled) => "stalled", "滞留";
    Self(Fate::Pending) => "not read", "未读到";
}

/// The word on the lane of whoever takes a step, if any. The flag asks for the protocol's names.
pub struct StepMark<'a>(pub &'a Step, pub bool);

sentences! { StepMark<'_>:
    Self(Step::Synced(_) | Step::Confirmed(_, true), true) => "fsync", "fsync";
    Self(Step::Synced(_), _) => "on disk", "已落盘";
    Self(Step::Committed(..) | Step::CommittedOlder(..) | Step::CommittedWithOwn(..) | Step::CommittedAnother(..), _) => "commit", "提交";
    Self(Step::MadeRevision(_, revision), _) => [revision] "rev {revision}", "rev {revision}";
    Self(Step::Applied(_), _) => "apply", "应用";
    Self(Step::ConfirmedLeadership(_, acks, voters) | Step::LostQuorum(_, acks, voters), _) => [acks, voters] "{acks} of {voters}", "{acks}/{voters}";
    Self(Step::WaitedForLeader(_) | Step::DroppedRead(_), _) => "no leader", "无 Leader";
    Self(Step::DroppedProposal(_), _) => "dropped", "丢弃";
    Self(Step::AppendedOwnEntry(_), _) => "empty entry", "空条目";
    Self(Step::GaveUp(_), _) => "timeout", "超时";
    Self(Step::Granted(_, left) | Step::LastRenewal(_, left) | Step::RestartedCountdown(.., left), _) => [left] "{left}";
    Self(Step::FoundExpired(..), _) => "expired", "到期";
    Self(..) => "";
}

/// Defines a fate's label. It is empty if the label needs no definition.
pub struct FateNote(pub Fate);

sentences! { FateNote:
    Self(Fate::Stalled) => "Stalled: the message waits on a cut or lossy link, and can still arrive.", "滞留：链路断开或丢包，消息还在排队，之后仍可能到达。";
    Self(Fate::Late) => "Delayed: the message waited on a cut or lossy link, and then arrived.", "延迟：链路断开或丢包期间消息在排队，之后才到达。";
    Self(Fate::Outdated) => "Too late: when the message arrived, its receiver was already in a newer term.", "太晚：消息到达时，接收方已经进入了更新的任期。";
    Self(Fate::Pending) => "Not read: the message was still on its way, or its receiver was frozen.", "未读到：消息还在路上，或者接收方被冻结了。";
    Self(_) => "";
}
