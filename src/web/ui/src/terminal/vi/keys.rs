//! The keys of a command, read as a whole with each one that comes.

use super::Then;

/// What keys mean so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Read {
    /// Others are to follow.
    More,
    /// No command begins so.
    Unknown,
    /// A command, and how often.
    Whole(Option<usize>, Act),
}

/// A command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Act {
    Move(char),
    /// `d`, `c` or `y`, and up to where.
    Change(char, char),
    /// What one of `iIaAoO` does before text is typed.
    Insert(char),
    /// Puts what was copied, before the cursor or behind it.
    Put(bool),
    Replace(char),
    Undo,
    Leave(Then),
}

/// No text has more lines.
const COUNT_MAX: usize = 100_000_000;

/// Keys that stand for others.
const SHORT: [(char, &str); 7] = [
    ('x', "dl"),
    ('X', "dh"),
    ('D', "d$"),
    ('C', "c$"),
    ('s', "cl"),
    ('S', "cc"),
    ('Y', "yy"),
];

pub(super) fn read(keys: &str) -> Read {
    let (count, keys) = counted(keys);
    let mut rest = keys.chars();
    let Some(first) = rest.next() else {
        return Read::More;
    };
    let short = SHORT.iter().find(|(key, _)| *key == first);
    let keys = short.map_or(keys, |(_, keys)| keys);
    let mut rest = keys.chars();
    let first = rest.next().unwrap_or(first);
    let act = match (first, rest.clone().next()) {
        ('d' | 'c' | 'y', _) => {
            let (again, rest) = counted(rest.as_str());
            let both = count
                .zip(again)
                .map(|(one, other)| one.saturating_mul(other));
            let count = both.or(count).or(again).map(|many| many.min(COUNT_MAX));
            return match motion(rest, Some(first)) {
                Read::Whole(_, Act::Move(to)) => Read::Whole(count, Act::Change(first, to)),
                other => other,
            };
        }
        ('r' | 'Z', None) => return Read::More,
        ('r', Some(letter)) => Act::Replace(letter),
        ('Z', Some('Z')) => Act::Leave(Then::WritesAndLeaves),
        ('Z', Some('Q')) => Act::Leave(Then::Leaves),
        ('i' | 'I' | 'a' | 'A' | 'o' | 'O', _) => Act::Insert(first),
        ('p' | 'P', _) => Act::Put(first == 'P'),
        ('u', _) => Act::Undo,
        _ => match motion(keys, None) {
            Read::Whole(_, act) => act,
            other => return other,
        },
    };
    Read::Whole(count, act)
}

/// How often, and the keys behind it: `0` alone is a place.
fn counted(keys: &str) -> (Option<usize>, &str) {
    let digits = keys.find(|key: char| !key.is_ascii_digit());
    let (digits, rest) = keys.split_at(digits.unwrap_or(keys.len()));
    if digits.is_empty() || digits.starts_with('0') {
        return (None, keys);
    }
    let count = digits.parse().unwrap_or(COUNT_MAX).min(COUNT_MAX);
    (Some(count), rest)
}

/// Where a move goes; the verb's own key stands for whole lines, as `_` does.
fn motion(keys: &str, verb: Option<char>) -> Read {
    let to = match keys {
        "" | "g" => return Read::More,
        "gg" => 'g',
        _ => match keys.chars().next() {
            key if key == verb => '_',
            Some(key) if "hjkl 0^$wbeGnN_".contains(key) => key,
            _ => return Read::Unknown,
        },
    };
    Read::Whole(None, Act::Move(to))
}
