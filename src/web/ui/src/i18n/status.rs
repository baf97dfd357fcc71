//! The words of the status: one plain sentence in three parts, and the figures beside it.

use session::view::{Ailment, Election, Health, Trouble};
use units::{Between, Say as _, Term, sentences};

/// How time is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Time {
    /// It flows.
    Live,
    /// It stands still, at so many seconds.
    Paused(String),
    /// The playhead stands so far before the end, unit included; and whether it moves.
    Past(String, bool),
}

/// Names a member by its place.
pub type Name<'a> = &'a dyn Fn(usize) -> String;

texts! {
    /// Texts of the status.
    pub struct Status;

    /// How time is, and since when or how far.
    time: fn(&Time) -> (&'static str, String) =
        |time| match time {
            Time::Live => ("LIVE", ", playing".to_owned()),
            Time::Paused(at) => ("NOW, PAUSED", format!(" at {at} s")),
            Time::Past(span, flows) => {
                let plays = if *flows { "playing" } else { "paused" };
                ("PAST", format!(" · {span} ago, {plays}"))
            }
        },
        |time| match time {
            Time::Live => ("运行中", String::new()),
            Time::Paused(at) => ("已暂停", format!("（{at} 秒）")),
            Time::Past(span, flows) => {
                let plays = if *flows { "播放中" } else { "已暂停" };
                ("过去", format!(" · 比现在早 {span}，{plays}"))
            }
        };

    /// How the cluster is.
    cluster: fn(&Health, Name<'_>) -> String =
        |health, name| Cluster(health, &groups(&health.troubles, name), name).to_string(),
        |health, name| Cluster(health, &groups(&health.troubles, name), name).chinese();

    /// The same for those who hear it: who leads from a term on, and who is in trouble.
    aloud: fn(&Health, Option<Term>, Name<'_>) -> String =
        |health, term, name| {
            let groups = groups(&health.troubles, name);
            Aloud(term, &Cluster(health, &groups, name)).to_string()
        },
        |health, term, name| {
            let groups = groups(&health.troubles, name);
            Aloud(term, &Cluster(health, &groups, name)).chinese()
        };

    /// So many requests wait.
    pending: fn(usize) -> String =
        |count| format!("{count} pending"),
        |count| format!("{count} 个请求等待中");

    /// None does.
    nothing: &'static str = "nothing pending", "没有等待的请求";

    /// How many voters are reached, and how many are needed.
    reached: fn(&Health) -> String =
        |health| {
            let (reached, all, needed) = (health.reached(), health.voters.len(), health.needed());
            format!("{reached} of {all} voting members reached; it takes {needed} to commit")
        },
        |health| {
            let (reached, all, needed) = (health.reached(), health.voters.len(), health.needed());
            format!("{all} 个投票成员中可达 {reached} 个；提交需要 {needed} 个")
        };

    /// The list of figures.
    health: &'static str = "Cluster health", "集群状态";

    /// The leader's label.
    leader: &'static str = "leader", "Leader";

    /// There is no leader.
    none: &'static str = "none", "无";

    /// The term's label.
    term: &'static str = "term", "任期";

    /// The revision's label.
    revision: &'static str = "revision", "revision";

    /// The label of the next lease to run out, and in how many seconds it does.
    lease: &'static str = "next lease ends in", "下个租约还剩";

    /// The quorum's label.
    quorum: &'static str = "quorum", "多数派";
}

/// Room for a second digit, so that what follows a growing figure stays where it is.
const fn room(figure: u64) -> &'static str {
    if figure < 10 { "\u{2007}" } else { "" }
}

/// Members with the same ailment: their names, it, and the most entries that one of them lacks.
struct Group(Vec<String>, Ailment, u64);

sentences! { Group:
    Self(names, what, 0) => [names, what] "{names} {what}";
    Self(names, what, lag) =>
        [names, what, ails = *what != Ailment::Behind, most = names.len() > 1, lag,
            room = room(*lag)]
        "{names}{ails|| {what},} log {most||up to }{lag} behind{room}",
        "{names}{ails| | {what}，}日志{most||最多}落后 {lag} 条{room}";
}

fn groups(troubles: &[Trouble], name: Name<'_>) -> Vec<Group> {
    let mut groups: Vec<Group> = Vec::new();
    for Trouble {
        member,
        what,
        behind,
    } in troubles
    {
        match groups.iter_mut().find(|group| group.1 == *what) {
            Some(Group(names, _, lag)) => {
                names.push(name(*member));
                *lag = (*lag).max(*behind);
            }
            None => groups.push(Group(vec![name(*member)], *what, *behind)),
        }
    }
    groups
}

/// How a cluster is, what is wrong with members, and their names.
struct Cluster<'a>(&'a Health, &'a [Group], Name<'a>);

const BETWEEN: [&str; 2] = ["; ", "；"];

sentences! { Cluster<'_>:
    Self(Health { quorum: true, leader: Some(_), alarm: Some(alarm), .. }, wrong, _) =>
        [alarm, some = !wrong.is_empty(), wrong = Between(BETWEEN, wrong)]
        "{alarm}{some||; {wrong}}",
        "{alarm}{some||；{wrong}}";
    Self(Health { quorum: true, leader: Some(leader), voters, .. }, _, name) if voters.len() == 1 =>
        [leader = name(*leader)]
        "{leader} leads alone",
        "{leader} 独自担任 Leader";
    Self(Health { quorum: true, leader: Some(leader), .. }, [], name) => [leader = name(*leader)]
        "{leader} leads, all connected",
        "{leader} 是 Leader，全部连通";
    Self(Health { quorum: true, leader: Some(_), .. }, wrong, _) =>
        [wrong = Between(BETWEEN, wrong)]
        "{wrong}";
    Self(Health { election: Election::None, .. }, wrong, _) =>
        [some = !wrong.is_empty(), wrong = Between(BETWEEN, wrong)]
        "no quorum{some||: {wrong}}",
        "没有多数派{some||：{wrong}}";
    Self(Health { election, leader, .. }, _, name) =>
        [led = leader.is_some(), leader = leader.map(name), next = Next(*election, *name)]
        "{led|no leader|{leader} has lost its quorum}, {next}",
        "{led|没有 Leader|{leader} 失去多数派}，{next}";
}

/// A new leader with its term, and how the cluster is.
struct Aloud<'a>(Option<Term>, &'a Cluster<'a>);

sentences! { Aloud<'_>:
    Self(Some(term), Cluster(Health { quorum: true, leader: Some(leader), .. }, wrong, name)) =>
        [leader = name(*leader), term = term.0, some = !wrong.is_empty(),
            wrong = Between(BETWEEN, wrong)]
        "{leader} leads, term {term}{some||; {wrong}}",
        "{leader} 是 Leader，任期 {term}{some||；{wrong}}";
    Self(_, cluster) => [cluster] "{cluster}";
}

/// Who may lead next.
struct Next<'a>(Election, Name<'a>);

sentences! { Next<'_>:
    Self(Election::Asks(place), name) => [candidate = name(*place)]
        "{candidate} asks for votes",
        "{candidate} 正在请求投票";
    Self(Election::Idle, _) => "nobody asks for votes", "没有人请求投票";
    Self(Election::None | Election::Coming, _) => "an election is coming", "即将选举";
}
