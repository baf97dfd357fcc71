//! The words of what became of a write, and of who answers instead of a member that doesn't.

use crate::{figures::moment, thread::command};
use session::view::{Fate as Write, Outcome, RecordKind, Successor, Waiting};
use units::{Index, Say as _, Term, sentences};

texts! {
    /// Texts of fates. Code stands between backticks.
    pub struct Fate;

    /// The verdict, in a word or two.
    verdict: fn(&Outcome) -> String =
        |outcome| Verdict(outcome).to_string(),
        |outcome| Verdict(outcome).chinese();

    /// All that became of a write.
    told: fn(&Write) -> String = |write| Told(write).to_string(), |write| Told(write).chinese();

    /// Before what becomes of it after the moment looked at.
    later: &'static str = "Later:", "之后：";

    /// Goes to the moment before an entry was dropped.
    look: fn(&str) -> String = |at| format!("See {at}"), |at| format!("查看 {at}");

    /// Shows the entry in the log.
    show: &'static str = "Show the entry", "显示该条目";

    /// The verdict on a command that got no answer and wrote nothing.
    no_answer: &'static str = "No answer.", "没有响应。";

    /// What it waited for when its time ran out.
    gave_up: fn(&Waiting) -> Option<String> =
        |waiting| Some(GaveUp(waiting).to_string()).filter(|said| !said.is_empty()),
        |waiting| Some(GaveUp(waiting).chinese()).filter(|said| !said.is_empty());

    /// Another member answers: the data is there.
    answers: fn(&str) -> String =
        |member| format!("Your data is not gone: {member} answers."),
        |member| format!("数据没有丢：{member} 可以响应。");

    /// Asks another member the same.
    ask: fn(&str) -> String = |member| format!("Ask {member}"), |member| format!("改问 {member}");

    /// A mark where a member dropped an entry: what was asked, index, term.
    dropped: fn(&str, u64, u64) -> String =
        |asked, index, term| format!("lost: {}, #{index} of term {term}", command(asked)),
        |asked, index, term| format!("已丢失：{}，任期 {term} 的 #{index}", command(asked));

    /// A member whose data ends, large: its name, its last revision, the cluster's.
    down: fn(&str, u64, u64) -> String =
        |member, own, newest| {
            if own < newest {
                format!("{member} is down. Its data ends at r{own}; the cluster is at r{newest}.")
            } else {
                format!("{member} is down. This is its data on disk, up to r{own}.")
            }
        },
        |member, own, newest| {
            if own < newest {
                format!("{member} 已停止，数据停在 r{own}；集群已到 r{newest}。")
            } else {
                format!("{member} 已停止。这是它磁盘上的数据，到 r{own} 为止。")
            }
        };

    /// The same for one that runs but lags behind.
    behind: fn(&str, u64, u64) -> String =
        |member, own, newest| {
            format!("{member} is behind: it has r{own}, the cluster is at r{newest}.")
        },
        |member, own, newest| format!("{member} 落后：它在 r{own}，集群已到 r{newest}。");

    /// Looks at the data of another member.
    look_at: fn(&str) -> String =
        |member| format!("Show {member}"),
        |member| format!("改看 {member}");
}

struct Verdict<'a>(&'a Outcome);

sentences! { Verdict<'_>:
    Self(Outcome::Open) => "Still open.", "尚无定论。";
    Self(Outcome::Waits { .. }) => "Not proposed yet.", "还未提议。";
    Self(Outcome::NeverProposed { .. } | Outcome::InNoLog) => "Nothing was written.", "什么都没有写入。";
    Self(Outcome::Committed { .. }) => "Committed all the same.", "其实已提交。";
    Self(Outcome::Replaced { .. }) => "Dropped.", "已丢弃。";
    Self(Outcome::Lost { .. }) => "Lost.", "已丢失。";
}

/// What a command waited for when its time ran out; nothing where that says nothing.
struct GaveUp<'a>(&'a Waiting);

sentences! { GaveUp<'_>:
    Self(Waiting::Connection { endpoints, down }) if down.is_empty() => [endpoints]
        "The command reached nobody at {endpoints}.",
        "命令没有送达 {endpoints}。";
    Self(Waiting::Connection { endpoints, down }) =>
        [endpoints, down, all = and(down), one = down.len() == 1]
        "{all} {one|were|was} down: the command reached nobody at {endpoints}.",
        "{down} 当时已停止：命令没有送达 {endpoints}。";
    Self(Waiting::Tls { endpoints, asks: true, .. }) => [endpoints]
        "The member at {endpoints} lets in who shows a certificate that it knows.",
        "{endpoints} 的成员只接受持有有效证书的客户端。";
    Self(Waiting::Tls { endpoints, .. }) => [endpoints]
        "The members speak http, and the command asked {endpoints}.",
        "成员使用 http，而命令访问的是 {endpoints}。";
    Self(Waiting::Leader { member }) => [member]
        "{member} knew no leader.",
        "{member} 当时不知道谁是 Leader。";
    Self(Waiting::Forwarded { member, leader }) => [member, leader]
        "{member} passed it on to {leader}, which did not answer.",
        "{member} 把它转给了 {leader}，但没有收到响应。";
    Self(Waiting::NextRound { member }) => [member]
        "{member} was still asking for an earlier read.",
        "{member} 还在处理更早的读取。";
    Self(Waiting::ReadIndex { leader }) => [leader]
        "The read had to ask {leader}, the leader, and got no answer.",
        "读取要先问 Leader {leader}，但没有收到响应。";
    Self(Waiting::OwnTerm { leader, term }) => [leader, term]
        "{leader} had committed nothing of its own term {term} yet.",
        "{leader} 在自己的任期 {term} 里还没有提交任何条目。";
    Self(Waiting::Leadership { leader, acks, needed }) => [leader, acks, needed]
        "{leader} could not make sure that it still leads: {acks} of {needed} acks.",
        "{leader} 无法确认自己仍是 Leader：需要 {needed} 个确认，只有 {acks} 个。";
    Self(Waiting::Apply { member, index, .. }) => [member, index]
        "{member} had not applied {index} yet.",
        "{member} 还没有应用 {index}。";
    Self(Waiting::Commit(_) | Waiting::Arrival { .. } | Waiting::Lost | Waiting::Answer) => "";
}

/// `infra1`, `infra1 and infra2`, `infra1, infra2 and infra3`.
fn and(names: &[String]) -> String {
    match names {
        [] => String::new(),
        [one] => one.clone(),
        [most @ .., last] => format!("{} and {last}", most.join(", ")),
    }
}

struct Told<'a>(&'a Write);

sentences! { Told<'_>:
    Self(Write { outcome: Outcome::Open, entry: None, asked, .. }) => [asked = command(asked)]
        "`{asked}` is on its way to the leader.",
        "`{asked}` 正在发往 Leader。";
    Self(Write { outcome: Outcome::Open, entry, asked, held_by }) =>
        [asked = command(asked), place = Place(*entry), held = Held(held_by)]
        "`{asked}` is {place}, in the log of {held}. It may yet be committed, or replaced.",
        "`{asked}` 是{place}，{held}。之后可能提交，也可能被取代。";
    Self(Write { outcome: Outcome::Waits { member }, asked, .. }) =>
        [member, asked = command(asked)]
        "{member} knows no leader to propose `{asked}` to.",
        "{member} 还不知道谁是 Leader，无法提议 `{asked}`。";
    Self(Write { outcome: Outcome::NeverProposed { member }, asked, .. }) =>
        [member, asked = command(asked)]
        "{member} knew no leader while the command waited, so it never proposed `{asked}`.",
        "命令等待期间 {member} 一直不知道谁是 Leader，从未提议 `{asked}`。";
    Self(Write { outcome: Outcome::InNoLog, asked, .. }) => [asked = command(asked)]
        "`{asked}` never got into a log.",
        "`{asked}` 没有进入任何日志。";
    Self(Write { outcome: Outcome::Committed { revision }, entry, asked, .. }) => [
        asked = command(asked), place = Place(*entry), made = revision.is_some(), revision,
    ]
        "`{asked}` is {place}{made||, revision r{revision}}.",
        "`{asked}` 是{place}{made||，revision r{revision}}。";
    Self(Write { outcome: Outcome::Lost { .. }, entry, asked, held_by }) =>
        [asked = command(asked), place = Place(*entry), held = Held(held_by)]
        "`{asked}` was {place}. Only {held} had it, and lost it with the process or disk.",
        "`{asked}` 是{place}，{held}，已随进程或磁盘丢失。";
    Self(Write { outcome: Outcome::Replaced { at, by }, entry, asked, held_by }) => [
        asked = command(asked), place = Place(*entry), held = Held(held_by), term = by.term,
        known = by.leader.is_some(), leader = by.leader, new = New(by), index = by.index,
        gone = at.is_some(), at = at.map(moment),
        same = entry.is_some_and(|(index, _)| index == by.index),
    ]
        "`{asked}` was {place}, held by {held}, not committed. {known|A later leader|{leader}} led \
         term {term} without it. {gone|{new} has its place; {held} drops the old one on hearing of \
         it|{same|At {at} it had to go: {known|A later leader|{leader}}'s log differs from {index} \
         on|{new} replaced it at {at}}}.",
        "`{asked}` 是{place}，{held}，未提交。{known|后来的 Leader|{leader}} 在任期 {term} 成为 Leader，\
         日志里没有它。{gone|它的位置已属于{new}；旧条目在收到新日志后会被丢弃|\
         {same|{known|后来的 Leader|{leader}} 的日志从 {index} 起不同，它于 {at} 被丢弃|{at} 被{new}取代}}。";
}

/// Where an entry stands in the log.
struct Place(Option<(Index, Term)>);

sentences! { Place:
    Self(Some((index, term))) => [index, term] "{index} of term {term}", "任期 {term} 的 {index}";
    Self(None) => "";
}

/// Who has an entry.
struct Held<'a>(&'a [String]);

sentences! { Held<'_>:
    Self([one]) => [one] "{one} alone", "只有 {one} 持有";
    Self(names) => [names, all = and(names)] "{all}", "{names} 持有";
}

/// The entry that took a place.
struct New<'a>(&'a Successor);

sentences! { New<'_>:
    Self(Successor { index, asked: Some(asked), .. }) => [index, asked = command(asked)]
        "The new {index}, `{asked}`,",
        "新的 {index}（`{asked}`）";
    Self(Successor { index, kind: Some(RecordKind::Empty), .. }) => [index]
        "The new {index}, the leader's first entry,",
        "新的 {index}（Leader 的第一个条目）";
    Self(Successor { index, .. }) => [index] "The new {index}", "新的 {index}";
}
