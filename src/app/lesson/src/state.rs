//! Conditions on the cluster's current state. Unlike events, they can stop being true.

use super::LessonErrorKind;

/// Each name of a member or a shell may be `*`, which stands for any.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StateCondition {
    /// The member is running, and has this role in its own view.
    Role(String, MemberRole),
    /// The member has applied fewer entries than another one.
    Behind(String),
    /// The member's log has entries beyond its commit index.
    Uncommitted(String),
    /// A command is running or waiting in the shell.
    Running(String),
    /// A lease has this many whole seconds left.
    LeaseLeft(u64),
    /// The member is in this term.
    Term(String, u64),
    /// A message from the first member is on its way to the second.
    Sending(String, String),
    /// The leader's heap still has a lease that has expired.
    Revoking,
    /// Redis on this member's machine considers itself the primary.
    Primary(String),
    /// The last write of the key that Redis acknowledged had this value.
    RedisAccepted(String, String),
    /// Every Redis server is running, and none has the last acknowledged write of the key.
    RedisLost(String),
    /// Several Redis servers have the last acknowledged write of the key.
    RedisReplicated(String),
    /// The key exists, and is attached to a lease.
    Leased(String),
    /// There is a leader, and it can reach a majority.
    Quorum,
    /// No member is down, frozen, disconnected or lagging.
    Healthy,
    /// The leader's configuration has at least this many voters.
    Voters(usize),
    /// An alarm blocks writes.
    Alarm,
    /// A member's database file is larger than this many bytes.
    DatabaseAbove(u64),
    /// The leader's disk has been slowed down.
    SlowLeader,
    /// Two running members consider themselves the leader. If set, they are also in the same term.
    TwoLeaders(bool),
    /// The member can exchange messages with a majority, counting itself.
    Connected(String),
    /// At least this many keys have the prefix.
    Keys(String, usize),
    /// A key with this prefix has been written more than once since it was created.
    Rewritten(String),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MemberRole {
    Follower,
    PreCandidate,
    Candidate,
    Leader,
}

impl StateCondition {
    /// Returns `None` if `keyword` does not start a state condition.
    pub(super) fn parse(
        keyword: &str,
        arguments: &[&str],
    ) -> Option<Result<Self, LessonErrorKind>> {
        let only = (arguments.len() == 1).then(|| arguments[0].to_owned());
        let pair = <[&str; 2]>::try_from(arguments).ok();
        let (condition, usage) = match keyword {
            "role" => (
                parse_role(arguments),
                "role infra1 leader (or follower, pre-candidate, candidate)",
            ),
            "term" => (
                pair.and_then(|[member, term]| {
                    Some(Self::Term(
                        member.to_owned(),
                        term.strip_prefix('t')?.parse().ok()?,
                    ))
                }),
                "term infra3 t8",
            ),
            "sending" => (
                pair.map(|[from, to]| Self::Sending(from.to_owned(), to.to_owned())),
                "sending infra1 infra3",
            ),
            "two-leaders" => (
                matches!(arguments, [] | ["same-term"]).then_some(Self::TwoLeaders(only.is_some())),
                "two-leaders, two-leaders same-term",
            ),
            "connected" => (only.map(Self::Connected), "connected infra3"),
            "keys" => (
                pair.and_then(|[prefix, count]| {
                    Some(Self::Keys(prefix.to_owned(), count.parse().ok()?))
                }),
                "keys PREFIX 2",
            ),
            "rewritten" => (only.map(Self::Rewritten), "rewritten PREFIX"),
            "revoking" => (arguments.is_empty().then_some(Self::Revoking), "revoking"),
            "primary" => (only.map(Self::Primary), "primary infra1"),
            "redis-accepted" => (
                match *arguments {
                    [key, "=", value] => {
                        Some(Self::RedisAccepted(key.to_owned(), value.to_owned()))
                    }
                    _ => None,
                },
                "redis-accepted KEY = VALUE",
            ),
            "redis-lost" => (only.map(Self::RedisLost), "redis-lost KEY"),
            "redis-replicated" => (only.map(Self::RedisReplicated), "redis-replicated KEY"),
            "leased" => (only.map(Self::Leased), "leased KEY"),
            "quorum" => (arguments.is_empty().then_some(Self::Quorum), "quorum"),
            "healthy" => (arguments.is_empty().then_some(Self::Healthy), "healthy"),
            "alarm" => (arguments.is_empty().then_some(Self::Alarm), "alarm"),
            "slow-leader" => (
                arguments.is_empty().then_some(Self::SlowLeader),
                "slow-leader",
            ),
            "voters" => (
                only.and_then(|count| count.parse().ok()).map(Self::Voters),
                "voters 3",
            ),
            "database-above" => (
                only.and_then(|bytes| bytes.parse().ok())
                    .map(Self::DatabaseAbove),
                "database-above 1000000",
            ),
            "behind" => (only.map(Self::Behind), "behind infra3"),
            "uncommitted" => (only.map(Self::Uncommitted), "uncommitted infra1"),
            "running" => (only.map(Self::Running), "running SHELL"),
            "lease-left" => (
                only.and_then(|seconds| seconds.parse().ok())
                    .map(Self::LeaseLeft),
                "lease-left 6",
            ),
            _ => return None,
        };
        Some(condition.ok_or(LessonErrorKind::Form(usage)))
    }
}

fn parse_role(arguments: &[&str]) -> Option<StateCondition> {
    let role = match arguments {
        [_, "follower"] => MemberRole::Follower,
        [_, "pre-candidate"] => MemberRole::PreCandidate,
        [_, "candidate"] => MemberRole::Candidate,
        [_, "leader"] => MemberRole::Leader,
        _ => return None,
    };
    Some(StateCondition::Role(arguments[0].to_owned(), role))
}
