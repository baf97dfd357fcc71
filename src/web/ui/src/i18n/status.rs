//! The text of the cluster's health: a summary, and four figures.

use session::view::{ElectionOutlook, Health, MemberCondition, MemberProblem};
use units::{Between, Say as _, Term, sentences};

/// A function that returns a member's name, given its index.
pub type NameLookup<'a> = &'a dyn Fn(usize) -> String;

ui_base::texts! {
    pub struct Status;

    /// Formats a one-line summary of the cluster's health.
    cluster: fn(&Health, NameLookup<'_>) -> String =
        |health, name| HealthSummary(health, &group_by_problem(&health.troubles, name), name).to_string(),
        |health, name| HealthSummary(health, &group_by_problem(&health.troubles, name), name).chinese();

    /// The cluster health summary for screen readers. Takes the term if a leader was just elected.
    cluster_announcement: fn(&Health, Option<Term>, NameLookup<'_>) -> String =
        |health, term, name| {
            let groups = group_by_problem(&health.troubles, name);
            HealthAnnouncement(term, &HealthSummary(health, &groups, name)).to_string()
        },
        |health, term, name| {
            let groups = group_by_problem(&health.troubles, name);
            HealthAnnouncement(term, &HealthSummary(health, &groups, name)).chinese()
        };

    /// The accessible name of the list of metrics.
    health: &'static str = "Cluster health", "集群状态";

    leader: &'static str = "leader", "Leader";

    /// Replaces the leader's name when there is no leader.
    no_leader: &'static str = "none", "无";

    term: &'static str = "term", "任期";

    revision: &'static str = "revision", "revision";

    quorum: &'static str = "quorum", "quorum";
}

/// Returns a digit-wide space (U+2007) for a one-digit number, and an empty string otherwise. The
/// padding keeps later text from shifting when the number reaches 10.
const fn digit_padding(number: u64) -> &'static str {
    if number < 10 { "\u{2007}" } else { "" }
}

/// Members with the same problem: their names, the problem, and their largest lag in entries.
struct ProblemGroup(Vec<String>, MemberCondition, u64);

sentences! { ProblemGroup:
    Self(names, what, 0) => [names, what] "{names} {what}";
    Self(names, what, lag) =>
        [names, what, ails = *what != MemberCondition::Behind, most = names.len() > 1, lag,
            room = digit_padding(*lag)]
        "{names}{ails|| {what},} log behind by {most||up to }{lag}{room}",
        "{names}{ails| | {what}，}日志{most||最多}落后 {lag} 条{room}";
}

fn group_by_problem(problems: &[MemberProblem], name: NameLookup<'_>) -> Vec<ProblemGroup> {
    let mut groups: Vec<ProblemGroup> = Vec::new();
    for MemberProblem {
        member,
        what,
        behind,
    } in problems
    {
        match groups.iter_mut().find(|group| group.1 == *what) {
            Some(ProblemGroup(names, _, lag)) => {
                names.push(name(*member));
                *lag = (*lag).max(*behind);
            }
            None => groups.push(ProblemGroup(vec![name(*member)], *what, *behind)),
        }
    }
    groups
}

/// The health summary: the cluster's health, its unhealthy members, and the name lookup.
struct HealthSummary<'a>(&'a Health, &'a [ProblemGroup], NameLookup<'a>);

const SEPARATORS: [&str; 2] = ["; ", "；"];

sentences! { HealthSummary<'_>:
    Self(Health { quorum: true, leader: Some(_), alarm: Some(alarm), .. }, wrong, _) =>
        [alarm, some = !wrong.is_empty(), wrong = Between(SEPARATORS, wrong)]
        "{alarm}{some||; {wrong}}",
        "{alarm}{some||；{wrong}}";
    Self(Health { quorum: true, leader: Some(leader), voters, .. }, _, name) if voters.len() == 1 =>
        [leader = name(*leader)]
        "{leader} is leader (only voter)",
        "{leader} 是 Leader（唯一投票成员）";
    Self(Health { quorum: true, leader: Some(leader), .. }, [], name) => [leader = name(*leader)]
        "{leader} is leader, all connected",
        "{leader} 是 Leader，全部连通";
    Self(Health { quorum: true, leader: Some(_), .. }, wrong, _) =>
        [wrong = Between(SEPARATORS, wrong)]
        "{wrong}";
    Self(Health { election: ElectionOutlook::None, .. }, wrong, _) =>
        [some = !wrong.is_empty(), wrong = Between(SEPARATORS, wrong)]
        "no quorum{some||: {wrong}}",
        "没有多数派{some||：{wrong}}";
    Self(Health { election, leader, .. }, _, name) =>
        [led = leader.is_some(), leader = leader.map(name), next = ElectionStatus(*election, *name)]
        "{led|no leader|{leader} has lost quorum}, {next}",
        "{led|没有 Leader|{leader} 已失去多数派}，{next}";
}

/// The health summary for screen readers, with the term of a newly elected leader.
struct HealthAnnouncement<'a>(Option<Term>, &'a HealthSummary<'a>);

sentences! { HealthAnnouncement<'_>:
    Self(Some(term), HealthSummary(Health { quorum: true, leader: Some(leader), .. }, wrong, name)) =>
        [leader = name(*leader), term = term.0, some = !wrong.is_empty(),
            wrong = Between(SEPARATORS, wrong)]
        "{leader} is leader, term {term}{some||; {wrong}}",
        "{leader} 是 Leader，任期 {term}{some||；{wrong}}";
    Self(_, cluster) => [cluster] "{cluster}";
}

/// Formats the state of the next election.
struct ElectionStatus<'a>(ElectionOutlook, NameLookup<'a>);

sentences! { ElectionStatus<'_>:
    Self(ElectionOutlook::Asks(place), name) => [candidate = name(*place)]
        "{candidate} is requesting votes",
        "{candidate} 正在请求投票";
    Self(ElectionOutlook::Idle, _) => "no member is campaigning", "没有成员发起选举";
    Self(ElectionOutlook::None | ElectionOutlook::Coming, _) => "waiting for an election", "即将选举";
}
