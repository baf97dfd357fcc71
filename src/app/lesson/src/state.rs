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
        let (condition, usage) = match keyword {
            "role" => (
                parse_role(arguments),
                "role infra1 leader (or follower, pre-candidate, candidate)",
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
