//! Parses vi's normal-mode commands. The whole pending key sequence is parsed again after each key
//! press.

use super::Effect;

/// The result of parsing the keys typed so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum KeyParse {
    /// The command needs more keys.
    Incomplete,
    /// No command starts with these keys.
    Unknown,
    /// A complete command with its optional repeat count.
    Complete(Option<usize>, NormalCommand),
}

/// A normal-mode command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum NormalCommand {
    Move(char),
    /// An operator (`d`, `c` or `y`) and its motion.
    Change(char, char),
    /// Enters insert mode with one of the keys `iIaAoO`.
    Insert(char),
    /// Inserts the last deleted or yanked text: before the cursor if `true`, otherwise after it.
    Put(bool),
    Replace(char),
    Undo,
    Exit(Effect),
}

/// The upper limit for a repeat count, larger than any file's line count.
const MAX_COUNT: usize = 100_000_000;

/// Keys that are shorthand for an operator and a motion.
const KEY_ALIASES: [(char, &str); 7] = [
    ('x', "dl"),
    ('X', "dh"),
    ('D', "d$"),
    ('C', "c$"),
    ('s', "cl"),
    ('S', "cc"),
    ('Y', "yy"),
];

pub(super) fn parse_keys(keys: &str) -> KeyParse {
    let (count, keys) = split_count(keys);
    let mut rest = keys.chars();
    let Some(first) = rest.next() else {
        return KeyParse::Incomplete;
    };
    let alias = KEY_ALIASES.iter().find(|(key, _)| *key == first);
    let keys = alias.map_or(keys, |(_, keys)| keys);
    let mut rest = keys.chars();
    let first = rest.next().unwrap_or(first);
    let command = match (first, rest.clone().next()) {
        ('d' | 'c' | 'y', _) => {
            let (motion_count, rest) = split_count(rest.as_str());
            let both = count
                .zip(motion_count)
                .map(|(one, other)| one.saturating_mul(other));
            let count = both
                .or(count)
                .or(motion_count)
                .map(|total| total.min(MAX_COUNT));
            return match parse_motion(rest, Some(first)) {
                KeyParse::Complete(_, NormalCommand::Move(to)) => {
                    KeyParse::Complete(count, NormalCommand::Change(first, to))
                }
                other => other,
            };
        }
        ('r' | 'Z', None) => return KeyParse::Incomplete,
        ('r', Some(ch)) => NormalCommand::Replace(ch),
        ('Z', Some('Z')) => NormalCommand::Exit(Effect::WriteAndQuit),
        ('Z', Some('Q')) => NormalCommand::Exit(Effect::Quit),
        ('i' | 'I' | 'a' | 'A' | 'o' | 'O', _) => NormalCommand::Insert(first),
        ('p' | 'P', _) => NormalCommand::Put(first == 'P'),
        ('u', _) => NormalCommand::Undo,
        _ => match parse_motion(keys, None) {
            KeyParse::Complete(_, command) => command,
            other => return other,
        },
    };
    KeyParse::Complete(count, command)
}

/// Splits a leading repeat count from the keys. A leading `0` is a motion, not a count.
fn split_count(keys: &str) -> (Option<usize>, &str) {
    let digits = keys.find(|key: char| !key.is_ascii_digit());
    let (digits, rest) = keys.split_at(digits.unwrap_or(keys.len()));
    if digits.is_empty() || digits.starts_with('0') {
        return (None, keys);
    }
    let count = digits.parse().unwrap_or(MAX_COUNT).min(MAX_COUNT);
    (Some(count), rest)
}

/// Parses a motion. Repeating the operator, as in `dd`, selects whole lines, like `_`.
fn parse_motion(keys: &str, operator: Option<char>) -> KeyParse {
    let to = match keys {
        "" | "g" => return KeyParse::Incomplete,
        "gg" => 'g',
        _ => match keys.chars().next() {
            key if key == operator => '_',
            Some(key) if "hjkl 0^$wbeGnN_".contains(key) => key,
            _ => return KeyParse::Unknown,
        },
    };
    KeyParse::Complete(None, NormalCommand::Move(to))
}
