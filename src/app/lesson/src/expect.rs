//! The syntax of expectations: the conditions that complete a lesson step.

use super::{ClientCondition, HistoryCondition, LessonErrorKind, StateCondition};

/// A condition on a session's history or current state. The first word selects the kind:
///
/// ```text
/// put KEY [= VALUE] [after rN] [leased] [watched]   the key was written after revision N
/// there KEY [= VALUE]                               the key exists now
/// deleted KEY [after rN] [watched]                  the key was deleted after revision N
/// expired KEY… [watched]                            one lease expiry deleted all these keys
/// compacted rN                                      the store was compacted at N or later
/// stopped MEMBER, started MEMBER                    the member went down; it came back up
/// led MEMBER [after tN]                             it was leader after term N; * is any member
/// removed MEMBER                                    the initial member of this name was removed
/// joined MEMBER                                     an added member has started; * is any
/// members N                                         the cluster has at least N members
/// happened "FAULT"                                  the timeline has this fault or repair
/// logged "REQUEST"                                  a member appended the request to its log
/// lost "REQUEST"                                    a member discarded the uncommitted entry
/// unmet KEY                                         a transaction that compared the key failed
/// printed "LINE" …                                  a shell printed these consecutive lines
/// reached HOP KEY = VALUE                           the latest such put has reached this `Hop`
/// role, term, behind and others                     see `StateCondition`
/// together, guarded and others                      see `HistoryCondition`
/// reported, finished, listening                     see `ClientCondition`
/// not A                                             the expectation does not hold
/// A and B                                           both hold; binds more tightly than `or`
/// A or B                                            either expectation holds
/// ```
///
/// `watched` requires that a watcher was sent the events when they happened. In quoted text, a
/// leading or trailing `*` matches anything. Use `"…"`, or `'…'` if the text contains double
/// quotes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Expect {
    Put {
        key: String,
        value: Option<String>,
        /// The put must have a revision greater than this.
        after: u64,
        /// Whether the put must attach the key to a lease.
        leased: bool,
        /// Whether a watcher must have been sent the put event.
        watched: bool,
    },
    /// The key currently exists, with the given value if there is one.
    There {
        key: String,
        value: Option<String>,
    },
    /// The key was deleted.
    Deleted {
        key: String,
        /// The deletion must have a revision greater than this.
        after: u64,
        /// Whether a watcher must have been sent the delete event.
        watched: bool,
    },
    /// One lease expiry deleted all of the given keys.
    Expired {
        /// The keys that must have been deleted together.
        keys: Vec<String>,
        /// Whether a watcher must have been sent the delete events.
        watched: bool,
    },
    /// The named member is down or has been down.
    Stopped(String),
    /// The named member has been restarted.
    Started(String),
    /// A member became the leader.
    Led {
        /// The member's name, or `None` for any member.
        member: Option<String>,
        /// The member must have been the leader in a term greater than this.
        after: u64,
    },
    /// The initial member with this name was removed from the cluster.
    Removed(String),
    /// A member with this name was added to the cluster and has started. `None` matches any added
    /// member.
    Joined(Option<String>),
    /// The cluster has at least this many members.
    Members(u64),
    /// A fault or repair occurred whose description matches this pattern.
    Happened(String),
    /// A member appended a request that matches this pattern to its log, whether or not it was
    /// committed.
    Logged(String),
    /// A member discarded the uncommitted log entry of a request that matches this pattern.
    Lost(String),
    /// The store was compacted at this revision or a later one.
    Compacted(u64),
    /// A transaction compared a key that matches this pattern, and its comparisons failed.
    Unmet(String),
    /// A shell printed consecutive lines that match these patterns.
    Printed(Vec<String>),
    /// At least one of these expectations is met.
    Any(Vec<Self>),
    /// The latest put of this key and value has reached the given point on its way through the
    /// cluster.
    Reached(Hop, String, String),
    State(StateCondition),
    History(HistoryCondition),
    Client(ClientCondition),
    Not(Box<Self>),
    All(Vec<Self>),
}

/// A milestone on a put's path through the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hop {
    /// A member has received the gRPC call.
    Call,
    /// The leader has received the proposal from the member that took the call.
    Forward,
    /// The first member has synced the put's entry to its WAL.
    Sync,
    Commit,
    /// The client has the response.
    Answer,
    /// The leader has written the put to its database file.
    File,
}

impl Hop {
    fn from_name(token: &str) -> Option<Self> {
        Some(match token {
            "call" => Self::Call,
            "forward" => Self::Forward,
            "sync" => Self::Sync,
            "commit" => Self::Commit,
            "answer" => Self::Answer,
            "file" => Self::File,
            _ => return None,
        })
    }
}

/// The keywords that an expectation may start with.
const EXPECTATION_KEYWORDS: [&str; 17] = [
    "put",
    "there",
    "deleted",
    "expired",
    "compacted",
    "stopped",
    "started",
    "led",
    "removed",
    "joined",
    "members",
    "happened",
    "logged",
    "lost",
    "unmet",
    "printed",
    "reached",
];

impl Expect {
    /// Parses the text after `expect` or `holds`.
    pub fn parse(text: &str) -> Result<Self, LessonErrorKind> {
        // `or` may also be a key, or part of a quoted text. Then one of the parts does not parse.
        let alternatives: Result<Vec<Self>, _> =
            text.split(" or ").map(Self::parse_conjunction).collect();
        match alternatives {
            Ok(alternatives) if alternatives.len() > 1 => Ok(Self::Any(alternatives)),
            _ => Self::parse_conjunction(text),
        }
    }

    fn parse_conjunction(text: &str) -> Result<Self, LessonErrorKind> {
        let parts: Result<Vec<Self>, _> = text.split(" and ").map(Self::parse_negatable).collect();
        match parts {
            Ok(parts) if parts.len() > 1 => Ok(Self::All(parts)),
            _ => Self::parse_negatable(text),
        }
    }

    fn parse_negatable(text: &str) -> Result<Self, LessonErrorKind> {
        match text.strip_prefix("not ") {
            Some(negated) => Ok(Self::Not(Box::new(Self::parse_single_expectation(
                negated,
            )?))),
            None => Self::parse_single_expectation(text),
        }
    }

    fn parse_single_expectation(text: &str) -> Result<Self, LessonErrorKind> {
        let tokens = split_tokens(text)?;
        let (first, rest) = tokens
            .split_first()
            .ok_or(LessonErrorKind::Form("expect put KEY"))?;
        let single_arg = |usage: &'static str| match rest {
            [token] => Ok((*token).to_owned()),
            _ => Err(LessonErrorKind::Form(usage)),
        };
        if let Some(condition) = StateCondition::parse(first, rest) {
            return condition.map(Self::State);
        }
        if let Some(condition) = HistoryCondition::parse(first, rest) {
            return condition.map(Self::History);
        }
        if let Some(condition) = ClientCondition::parse(first, rest) {
            return condition.map(Self::Client);
        }
        if !EXPECTATION_KEYWORDS.contains(first) {
            return Err(LessonErrorKind::Expectation(units::excerpt(first)));
        }
        match *first {
            "put" | "deleted" | "expired" => Self::parse_key_change(first, rest),
            "there" => match rest {
                [key] => Ok(Self::key_exists(key, None)),
                [key, "=", value] => Ok(Self::key_exists(key, Some(value))),
                _ => Err(LessonErrorKind::Form("there KEY, there KEY = VALUE")),
            },
            "stopped" => single_arg("stopped infra1").map(Self::Stopped),
            "started" => single_arg("started infra1").map(Self::Started),
            "led" => Self::parse_leader_expectation(rest),
            "removed" => single_arg("removed infra2").map(Self::Removed),
            "joined" => single_arg("joined infra4, joined *")
                .map(|member| Self::Joined((member != "*").then_some(member))),
            "members" => {
                let usage = "members 4";
                let count = single_arg(usage)?.parse();
                count
                    .map(Self::Members)
                    .map_err(|_| LessonErrorKind::Form(usage))
            }
            "happened" => single_arg("happened \"infra1 isolated\"").map(Self::Happened),
            "logged" => single_arg("logged \"*put a*\"").map(Self::Logged),
            "lost" => single_arg("lost \"*put a*\"").map(Self::Lost),
            "unmet" => single_arg("unmet KEY").map(Self::Unmet),
            "reached" => match (rest, rest.first().and_then(|hop| Hop::from_name(hop))) {
                ([_, key, "=", value], Some(hop)) => {
                    Ok(Self::Reached(hop, (*key).to_owned(), (*value).to_owned()))
                }
                _ => Err(LessonErrorKind::Form(
                    "reached HOP KEY = VALUE (HOP: call, forward, sync, commit, answer or file)",
                )),
            },
            "compacted" => Ok(Self::Compacted(parse_revision(&single_arg(
                "compacted r5",
            )?)?)),
            _ if rest.is_empty() => Err(LessonErrorKind::Form("printed \"OK\"")),
            _ => Ok(Self::Printed(
                rest.iter().map(|text| (*text).to_owned()).collect(),
            )),
        }
    }

    fn key_exists(key: &str, value: Option<&str>) -> Self {
        Self::There {
            key: key.to_owned(),
            value: value.map(str::to_owned),
        }
    }

    /// Parses the arguments of `led`: a member name or `*`, optionally followed by `after tN`.
    fn parse_leader_expectation(rest: &[&str]) -> Result<Self, LessonErrorKind> {
        let usage = LessonErrorKind::Form("led infra2, led * after t2");
        let (member, after) = match rest {
            [member] => (*member, 0),
            [member, "after", term] => {
                let term = term.strip_prefix('t').and_then(|rest| rest.parse().ok());
                (*member, term.ok_or(usage)?)
            }
            _ => return Err(usage),
        };
        Ok(Self::Led {
            member: (member != "*").then(|| member.to_owned()),
            after,
        })
    }

    /// Parses the arguments of a `put`, `deleted` or `expired` expectation.
    fn parse_key_change(kind: &str, rest: &[&str]) -> Result<Self, LessonErrorKind> {
        let (mut keys, mut value, mut after) = (Vec::new(), None, 0);
        let (mut leased, mut watched) = (false, false);
        let usage = || {
            LessonErrorKind::Form(match kind {
                "put" => "put KEY = VALUE after r5 leased watched",
                "deleted" => "deleted KEY after r5 watched",
                _ => "expired KEY KEY watched",
            })
        };
        let mut rest = rest.iter();
        while let Some(token) = rest.next() {
            match *token {
                "=" => value = Some((*rest.next().ok_or_else(usage)?).to_owned()),
                "after" => after = parse_revision(rest.next().ok_or_else(usage)?)?,
                "leased" => leased = true,
                "watched" => watched = true,
                key => keys.push(key.to_owned()),
            }
        }
        if kind == "expired" && !keys.is_empty() && value.is_none() && after == 0 && !leased {
            return Ok(Self::Expired { keys, watched });
        }
        let single_key = <[String; 1]>::try_from(keys);
        match (kind, single_key) {
            ("put", Ok([key])) => Ok(Self::Put {
                key,
                value,
                after,
                leased,
                watched,
            }),
            ("deleted", Ok([key])) if value.is_none() && !leased => Ok(Self::Deleted {
                key,
                after,
                watched,
            }),
            _ => Err(usage()),
        }
    }
}

/// Splits `text` at spaces. A quoted token may contain spaces.
pub(super) fn split_tokens(text: &str) -> Result<Vec<&str>, LessonErrorKind> {
    let mut tokens = Vec::new();
    let mut rest = text.trim_start();
    while let Some(first) = rest.chars().next() {
        let (token, after) = match first {
            '"' | '\'' => rest[1..].split_once(first).ok_or(LessonErrorKind::Quote)?,
            _ => rest.split_once(' ').unwrap_or((rest, "")),
        };
        tokens.push(token);
        rest = after.trim_start();
    }
    Ok(tokens)
}

/// Parses a revision written as `r21`.
fn parse_revision(token: &str) -> Result<u64, LessonErrorKind> {
    let number = token.strip_prefix('r').map(str::parse);
    match number {
        Some(Ok(number)) => Ok(number),
        _ => Err(LessonErrorKind::Form("r21")),
    }
}
