//! Conditions on how something came about. In a task, the changes of the setup do not count.

use super::LessonErrorKind;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HistoryCondition {
    /// A key that matches this pattern was written or deleted.
    Changed(String),
    /// A client deleted the key, or revoked its lease. An expiry does not count.
    Erased(String),
    /// The key's first change was made by a client, and not by the expiry of its lease.
    Preempted(String),
    /// After some revision, one of these keys existed and another did not.
    Split(Vec<String>),
    /// Some revision changed the sum of these keys' values, or left one without a number.
    Unbalanced(Vec<String>),
    /// The key has, or was deleted with, a lease whose TTL is above this many seconds.
    LongLease(String, i64),
    /// Just before the first key's latest change, the second key had a lease of at most this many seconds.
    UnderLease(String, String, i64),
    /// A put gave the key another value, or created it.
    Altered(String),
    /// The latest changes of these keys are in one revision.
    Together(Vec<String>),
    /// Some revision changed one of these keys, but not all of them.
    Apart(Vec<String>),
    /// The key's latest change was guarded.
    Guarded(Guard),
    /// A client made a change of the key that was not guarded.
    Unguarded(Guard),
    /// A client changed the first key while the second key, a lock, was missing or as the setup left it.
    Unlocked(String, String),
    /// The second key's latest change is no earlier than the first key's.
    Ordered(String, String),
    /// A client changed the key in a way that could have overwritten another client's put.
    Blind(String),
    /// The client of the key's latest change knew at least this many members.
    Endpoints(String, usize),
    /// A Go program made the key's latest change.
    FromGo(String),
    /// The Go program that wrote the key has kept it alive, without a gap, for longer than its lease's TTL.
    KeptAlive(String),
    /// The key's latest change took effect, although its client got an error or gave up.
    Unacknowledged(String),
    /// The member won the latest election, and every other member that could have won had an older log.
    Unrivaled(String),
    /// A put of a key that matches this pattern was committed.
    Committed(String),
    /// The client of such a put, with this value if there is one, was told OK.
    Acknowledged(String, Option<String>),
    /// Such a put was committed, but the newest leader was elected without it.
    Forgotten(String),
    /// The first key was given a value while the second key, a lock, had another one.
    Trespassed(String, String),
    /// There has been no command, fault or repair for this many seconds.
    Calm(u64),
}

/// A change of `key` is guarded if its transaction would not have made it had one of the `fields` of the key
/// `by` changed first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Guard {
    pub key: String,
    pub by: String,
    pub fields: Vec<Field>,
}

/// What a transaction can compare, named as in `etcdctl txn`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Field {
    Value,
    Version,
    Create,
    Mod,
    Lease,
}

impl HistoryCondition {
    /// Returns `None` if `keyword` does not start a history condition.
    pub(super) fn parse(
        keyword: &str,
        arguments: &[&str],
    ) -> Option<Result<Self, LessonErrorKind>> {
        let only = (arguments.len() == 1).then(|| arguments[0].to_owned());
        let several =
            (arguments.len() > 1).then(|| arguments.iter().map(|key| (*key).to_owned()).collect());
        let pair = <[&str; 2]>::try_from(arguments).ok();
        let (condition, usage) = match keyword {
            "changed" => (only.map(Self::Changed), "changed KEY"),
            "together" => (several.map(Self::Together), "together KEY KEY"),
            "apart" => (several.map(Self::Apart), "apart KEY KEY"),
            "guarded" => (
                parse_guard(arguments).map(Self::Guarded),
                "guarded KEY by KEY mod (one or more of: value, version, create, mod, lease)",
            ),
            "unguarded" => (
                parse_guard(arguments).map(Self::Unguarded),
                "unguarded KEY by KEY mod (one or more of: value, version, create, mod, lease)",
            ),
            "unlocked" => (
                pair.map(|[key, lock]| Self::Unlocked(key.to_owned(), lock.to_owned())),
                "unlocked KEY LOCK",
            ),
            "erased" => (only.map(Self::Erased), "erased KEY"),
            "preempted" => (only.map(Self::Preempted), "preempted KEY"),
            "split" => (several.map(Self::Split), "split KEY KEY"),
            "unbalanced" => (several.map(Self::Unbalanced), "unbalanced KEY KEY"),
            "long-lease" => (
                pair.and_then(|[key, seconds]| {
                    Some(Self::LongLease(key.to_owned(), seconds.parse().ok()?))
                }),
                "long-lease KEY 30",
            ),
            "under-lease" => (
                <[&str; 3]>::try_from(arguments)
                    .ok()
                    .and_then(|[key, lock, seconds]| {
                        Some(Self::UnderLease(
                            key.to_owned(),
                            lock.to_owned(),
                            seconds.parse().ok()?,
                        ))
                    }),
                "under-lease KEY LOCK 60",
            ),
            "altered" => (only.map(Self::Altered), "altered KEY"),
            "ordered" => (
                pair.map(|[first, second]| Self::Ordered(first.to_owned(), second.to_owned())),
                "ordered KEY KEY",
            ),
            "blind" => (only.map(Self::Blind), "blind KEY"),
            "endpoints" => (
                pair.and_then(|[key, count]| {
                    Some(Self::Endpoints(key.to_owned(), count.parse().ok()?))
                }),
                "endpoints KEY 3",
            ),
            "committed" => (only.map(Self::Committed), "committed KEY"),
            "acknowledged" => (
                match *arguments {
                    [key, "=", value] => {
                        Some(Self::Acknowledged(key.to_owned(), Some(value.to_owned())))
                    }
                    _ => only.map(|key| Self::Acknowledged(key, None)),
                },
                "acknowledged KEY = VALUE",
            ),
            "forgotten" => (only.map(Self::Forgotten), "forgotten KEY"),
            "trespassed" => (
                pair.map(|[key, lock]| Self::Trespassed(key.to_owned(), lock.to_owned())),
                "trespassed KEY LOCK",
            ),
            "calm" => (
                only.and_then(|seconds| seconds.parse::<u32>().ok())
                    .map(|seconds| Self::Calm(seconds.into())),
                "calm 10",
            ),
            "from-go" => (only.map(Self::FromGo), "from-go KEY"),
            "kept-alive" => (only.map(Self::KeptAlive), "kept-alive KEY"),
            "unacknowledged" => (only.map(Self::Unacknowledged), "unacknowledged KEY"),
            "unrivaled" => (only.map(Self::Unrivaled), "unrivaled infra3"),
            _ => return None,
        };
        Some(condition.ok_or(LessonErrorKind::Form(usage)))
    }
}

fn parse_guard(arguments: &[&str]) -> Option<Guard> {
    let [key, "by", by, names @ ..] = arguments else {
        return None;
    };
    let mut fields = Vec::new();
    for name in names {
        fields.push(match *name {
            "value" => Field::Value,
            "version" => Field::Version,
            "create" => Field::Create,
            "mod" => Field::Mod,
            "lease" => Field::Lease,
            _ => return None,
        });
    }
    (!fields.is_empty()).then(|| Guard {
        key: (*key).to_owned(),
        by: (*by).to_owned(),
        fields,
    })
}
