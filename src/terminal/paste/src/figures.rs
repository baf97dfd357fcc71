//! What stands in a command for something of one world alone: the author's lease, member, revision
//! and addresses, and the gaps that a reader is meant to fill.

use std::ops::Range;

use super::calls::{Call, calls};
use ctl::{
    Live,
    flags::{Flag, FlagKind},
    table,
};
use shell::grammar::is_assignment;

/// A place of a command that names something of a world.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Figure {
    /// Where it stands in the command, in bytes.
    pub range: Range<usize>,
    /// As it stands there.
    pub text: String,
    pub of: Thing,
    /// Whether it is no more than a name for what belongs there: `<lease_id>`.
    pub gap: bool,
}

/// What a figure names.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Thing {
    Lease,
    Member,
    Revision,
    /// A client address, or several between commas.
    Address,
    Key,
}

/// The figures of a command, in its order.
pub fn figures(command: &str) -> Vec<Figure> {
    let mut found = Vec::new();
    let signs = [
        "<", "{", "=", ":", "rev", "comp", "lease", "member", "move", "YOUR", "your", "xx", "XX",
    ];
    if !signs.iter().any(|sign| command.contains(sign)) {
        return found;
    }
    for call in calls(command) {
        for word in &call.assigned {
            assigned(command, word, &mut found);
        }
        match call.program() {
            "curl" => {
                (call.words.iter()).for_each(|range| address(command, range.clone(), &mut found));
            }
            "export" => (call.words.iter()).for_each(|range| assigned(command, range, &mut found)),
            _ => of_call(command, &call, &mut found),
        }
    }
    found.sort_by_key(|figure| figure.range.start);
    found.dedup_by_key(|figure| figure.range.start);
    found
}

/// The command with other text in these places.
pub fn put(command: &str, texts: &[(Range<usize>, &str)]) -> String {
    let mut texts = texts.to_vec();
    texts.sort_by_key(|(range, ..)| range.start);
    let mut put = command.to_owned();
    for (range, text) in texts.into_iter().rev() {
        if put.is_char_boundary(range.start) && put.is_char_boundary(range.end) {
            put.replace_range(range, text);
        }
    }
    put
}

/// `LEASE=67b9…`, `ENDPOINTS=10.0.0.1:2379`
fn assigned(command: &str, word: &Range<usize>, found: &mut Vec<Figure>) {
    let text = &command[word.clone()];
    let Some((name, _)) = text
        .split_once('=')
        .filter(|_| is_assignment(text.as_bytes()))
    else {
        return;
    };
    let name = name.to_ascii_lowercase();
    let has = |words: &[&str]| words.iter().any(|word| name.contains(word));
    let of = match () {
        () if has(&["lease"]) => Thing::Lease,
        () if has(&["member"]) => Thing::Member,
        () if name.starts_with("rev") => Thing::Revision,
        () if has(&["endpoint", "host"]) || name == "h" => Thing::Address,
        () if has(&["key"]) => Thing::Key,
        () => return,
    };
    note(command, word.start + name.len() + 1..word.end, of, found);
}

/// The figures among the words of a call of etcdctl.
fn of_call(command: &str, call: &Call<'_>, found: &mut Vec<Figure>) {
    let Some((verb, _)) = &call.command else {
        return;
    };
    let flags = verb.all_flags();
    let mut verbs = verb.path.split(' ').count();
    let mut places = verb.takes();
    let mut words = call.words[call.named..].iter();
    while let Some(word) = words.next() {
        let text = &command[word.clone()];
        if text == "--" {
            return;
        }
        if text.starts_with('-') && text.len() > 1 {
            let (name, value) = text.split_once('=').unwrap_or((text, ""));
            let Some(flag) = flags.iter().find(|flag| is_named(flag, name)) else {
                continue;
            };
            let value = match () {
                () if text.contains('=') => Some(word.end - value.len()..word.end),
                () if flag.kind == FlagKind::Bool => None,
                () => words.next().cloned(),
            };
            let of = match flag.long {
                name if name == "rev" || name.ends_with("-rev") => Some(Thing::Revision),
                _ => thing(flag.takes),
            };
            if let (Some(value), Some(of)) = (value, of) {
                note(command, value, of, found);
            }
        } else if verbs > 0 {
            verbs -= 1;
        } else if let Some(of) = places.next().and_then(thing) {
            note(command, word.clone(), of, found);
        }
    }
}

fn is_named(flag: &Flag, name: &str) -> bool {
    let short = || flag.short.map(char::from);
    match name.strip_prefix("--") {
        Some(long) => flag.long == long,
        None => name[1..].chars().next() == short() && name.len() == 2,
    }
}

/// What a usage's place names.
fn thing(place: &str) -> Option<Thing> {
    if place.contains("revision") {
        return Some(Thing::Revision);
    }
    match table::live(place)? {
        Live::Lease => Some(Thing::Lease),
        Live::Member => Some(Thing::Member),
        Live::Endpoint => Some(Thing::Address),
        Live::Key => Some(Thing::Key),
        Live::User | Live::Role | Live::File => None,
    }
}

/// The host and port of a word of curl.
fn address(command: &str, word: Range<usize>, found: &mut Vec<Figure>) {
    let text = &command[word.clone()];
    let from = text.find("://").map_or(0, |at| at + 3);
    let from = from + usize::from(from == 0 && text.starts_with(['\'', '"']));
    let rest = &text[from..];
    let length = rest.find(['/', '\'', '"']).unwrap_or(rest.len());
    let port = rest[..length].rsplit_once(':').map_or("", |(_, port)| port);
    if port.ends_with("79") && port.bytes().all(|byte| byte.is_ascii_digit()) {
        let from = word.start + from;
        note(command, from..from + length, Thing::Address, found);
    }
}

/// Notes what stands there, if it is written out or a gap.
fn note(command: &str, range: Range<usize>, of: Thing, found: &mut Vec<Figure>) {
    let quotes: &[char] = &['\'', '"'];
    let text = &command[range.clone()];
    let start = range.start + text.len() - text.trim_start_matches(quotes).len();
    let text = text.trim_matches(quotes);
    let gap = is_gap(text);
    let digits = |radix| !text.is_empty() && text.chars().all(|letter| letter.is_digit(radix));
    let fits = match of {
        Thing::Lease | Thing::Member => digits(16) && text.len() > 5 && text.len() < 17,
        Thing::Revision => digits(10) && text != "0",
        Thing::Address => text.contains(['.', ':']) && !text.contains(['$', ' ']),
        Thing::Key => false,
    };
    if gap || fits {
        found.push(Figure {
            range: start..start + text.len(),
            text: text.to_owned(),
            of,
            gap,
        });
    }
}

/// Whether a word only names what belongs there: `<lease_id>`, `{MEMBER_ID}`, `YOUR_KEY`.
fn is_gap(text: &str) -> bool {
    let inside = |open: char, close: char| {
        let inner = text.strip_prefix(open)?.strip_suffix(close)?;
        Some(inner.chars().next()?.is_alphabetic() && !inner.contains([',', '"', '.', ':']))
    };
    let yours = ["YOUR_", "YOUR-", "your_", "your-"];
    let crosses = text.len() > 2 && text.bytes().all(|byte| byte == b'x' || byte == b'X');
    inside('<', '>')
        .or_else(|| inside('{', '}'))
        .unwrap_or(false)
        || yours.iter().any(|word| text.starts_with(word))
        || crosses
}

/// The text with letters for each `<gap>`, which a shell takes for a file: as long as before.
pub(super) fn masked(text: &str) -> String {
    let mut masked = text.to_owned();
    let mut from = 0;
    while let Some(start) = text[from..].find('<').map(|at| from + at) {
        from = start + 1;
        let Some(length) = text[from..].find(['<', '>', '\n']) else {
            break;
        };
        let name = &text[from..from + length];
        let plain = |letter: char| letter.is_alphanumeric() || "_- .:/'".contains(letter);
        let named = name.starts_with(char::is_alphabetic) && !name.ends_with([' ', '-']);
        if text[from + length..].starts_with('>') && named && name.chars().all(plain) {
            masked.replace_range(start..from + length + 1, &"_".repeat(length + 2));
        }
    }
    masked
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_belongs_to_one_world_is_found() {
        type Found = (&'static str, Thing, bool);
        let table: [(&str, &[Found]); 13] = [
            (
                "etcdctl put k v --lease=67b96bd7a874305b",
                &[("67b96bd7a874305b", Thing::Lease, false)],
            ),
            (
                "put --lease 694d5765fc71500b k v",
                &[("694d5765fc71500b", Thing::Lease, false)],
            ),
            (
                "etcdctl lease keep-alive 694d5765fc71500b",
                &[("694d5765fc71500b", Thing::Lease, false)],
            ),
            (
                "etcdctl member remove 8211f1d0f64f3269",
                &[("8211f1d0f64f3269", Thing::Member, false)],
            ),
            ("etcdctl get a --rev=41", &[("41", Thing::Revision, false)]),
            (
                "etcdctl compact 5 && etcdctl watch --rev 3 a",
                &[("5", Thing::Revision, false), ("3", Thing::Revision, false)],
            ),
            (
                "etcdctl --endpoints=10.240.0.17:2379,10.240.0.18:2379 get a",
                &[("10.240.0.17:2379,10.240.0.18:2379", Thing::Address, false)],
            ),
            (
                "curl -L http://10.0.0.1:2379/v3/kv/put -d '{}'",
                &[("10.0.0.1:2379", Thing::Address, false)],
            ),
            (
                "etcdctl lease timetolive <lease_id> --keys",
                &[("<lease_id>", Thing::Lease, true)],
            ),
            (
                "MEMBER_ID=<id of the dead member>",
                &[("<id of the dead member>", Thing::Member, true)],
            ),
            (
                "etcdctl get YOUR_KEY --rev=<create_revision>",
                &[
                    ("YOUR_KEY", Thing::Key, true),
                    ("<create_revision>", Thing::Revision, true),
                ],
            ),
            ("etcdctl --endpoints=$ENDPOINTS put 41 --lease=$LEASE", &[]),
            ("etcdctl put a 67b96bd7a874305b", &[]),
        ];
        for (command, wanted) in table {
            let found = figures(command);
            let shown: Vec<_> = found
                .iter()
                .map(|figure| (figure.text.as_str(), figure.of, figure.gap))
                .collect();
            assert_eq!(shown, wanted, "{command}");
            let texts: Vec<_> = found
                .iter()
                .map(|figure| (figure.range.clone(), "X"))
                .collect();
            let wanted = wanted.iter().fold(command.to_owned(), |text, pair| {
                text.replacen(pair.0, "X", 1)
            });
            assert_eq!(put(command, &texts), wanted);
        }
    }
}
