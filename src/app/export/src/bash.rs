//! Typed lines as bash takes them: shells of the page know etcdctl's commands without its name,
//! and words that are known nowhere else.

use std::ops::Range;

use super::leases::Leases;
use shell::grammar::{Op, commands, is_assignment, is_open, read};
use units::Map;

/// Words of the page alone, and those that would end a script.
const OWN: [&str; 10] = [
    "sim",
    "goreman",
    "help",
    "?",
    "clear",
    "etcd",
    "redis-cli",
    "go",
    "exit",
    "logout",
];

/// Where the script's etcd is.
const ONE: &str = "127.0.0.1:2379";

/// Words behind which a command stands as it would without them.
const OPENERS: [&str; 2] = ["env", "sudo"];

/// A line with `etcdctl` before its commands; none if it has words that are known here alone, or
/// bash would refuse it.
pub(super) fn line(text: &str) -> Option<String> {
    let nul = |op: &Op| matches!(op, Op::Text(text, _) if text.contains(&0));
    let read = read(text, &Map::new()).ok()?;
    if is_open(text) || read.ops.iter().any(nul) {
        return None;
    }
    let mut places = Vec::new();
    for words in commands(text) {
        let before = |range: &&Range<usize>| {
            let word = &text[(*range).clone()];
            is_assignment(word.as_bytes()) || OPENERS.contains(&word)
        };
        let Some(place) = words.iter().find(|word| !before(word)) else {
            continue;
        };
        let word = &text[place.clone()];
        if OWN.contains(&word) {
            return None;
        }
        if ctl::commands().any(|command| command == word) {
            places.push(place.start);
        }
    }
    places.sort_unstable();
    let mut text = text.to_owned();
    for place in places.into_iter().rev() {
        text.insert_str(place, "etcdctl ");
    }
    Some(text)
}

/// A text that asks one member alone: the script's etcd is its own cluster.
pub(super) fn at_one(text: &str, others: &[String]) -> String {
    let mut text = text.to_owned();
    for other in others {
        text = text.replace(other, ONE);
    }
    for list in [format!("{ONE},{ONE}"), format!("{ONE},http://{ONE}")] {
        while text.contains(&list) {
            text = text.replace(&list, ONE);
        }
    }
    text
}

/// A text for a shell with variables in the place of leases' ids.
pub(super) fn with_variables(text: &str, leases: &Leases, known: impl Fn(usize) -> bool) -> String {
    let mut out = String::new();
    let mut from = 0;
    for (place, number) in leases.places(text) {
        if !known(number) {
            continue;
        }
        let before = &text[..place.start];
        out.push_str(&text[from..place.start]);
        let next = text[place.end..].chars().next();
        let goes_on = next.is_some_and(|letter| letter.is_ascii_alphanumeric() || letter == '_');
        let name = if goes_on {
            format!("${{lease_{number}}}")
        } else {
            format!("$lease_{number}")
        };
        out.push_str(&match quote(before) {
            Some("'") => format!("'\"{name}\"'"),
            Some("$'") => format!("'\"{name}\"$'"),
            _ => name,
        });
        from = place.end;
    }
    out + &text[from..]
}

/// The quote that is open at the end of a text.
fn quote(text: &str) -> Option<&'static str> {
    let mut open = None;
    let mut letters = text.char_indices();
    while let Some((at, letter)) = letters.next() {
        open = match (open, letter) {
            (None | Some("\"" | "$'"), '\\') => {
                letters.next();
                open
            }
            (None, '\'') if text[..at].ends_with('$') => Some("$'"),
            (None, '\'') => Some("'"),
            (None, '"') => Some("\""),
            (Some("'" | "$'"), '\'') | (Some("\""), '"') => None,
            _ => open,
        };
    }
    open
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn commands_get_their_name() {
        for (typed, wanted) in [
            ("put a 1", "etcdctl put a 1"),
            ("etcdctl put put get", "etcdctl put put get"),
            (
                "put a 'del b' && get a | grep get",
                "etcdctl put a 'del b' && etcdctl get a | grep get",
            ),
            (
                "X=1 put a \"$X\"; del a",
                "X=1 etcdctl put a \"$X\"; etcdctl del a",
            ),
            (
                "L=$(lease grant 9 | cut -d' ' -f2)",
                "L=$(etcdctl lease grant 9 | cut -d' ' -f2)",
            ),
            (
                "for i in 1 2; do put $i $i; done",
                "for i in 1 2; do etcdctl put $i $i; done",
            ),
            ("put a <<EOF\nget a\nEOF", "etcdctl put a <<EOF\nget a\nEOF"),
            ("# get a", "# get a"),
        ] {
            assert_eq!(line(typed).as_deref(), Some(wanted));
        }
        assert_eq!(line("put a 1; sim kill infra1"), None);
        for nul in ["\\x00", "\\x0", "\\0", "\\u0000"] {
            assert_eq!(line(&format!("put a $'b{nul}'")), None);
        }
        for other in ["\\033", "\\x01", "\\\\0"] {
            let typed = format!("put a $'b{other}'");
            assert_eq!(line(&typed), Some(format!("etcdctl {typed}")));
        }
    }

    #[test]
    fn one_member_is_asked() {
        let others = ["127.0.0.1:22379", "127.0.0.1:32379"].map(str::to_owned);
        for typed in [
            "--endpoints=127.0.0.1:2379,127.0.0.1:22379,127.0.0.1:32379 x",
            "--endpoints=127.0.0.1:32379 x",
        ] {
            assert_eq!(at_one(typed, &others), "--endpoints=127.0.0.1:2379 x");
        }
        let all = "http://127.0.0.1:2379,http://127.0.0.1:22379";
        assert_eq!(at_one(all, &others), "http://127.0.0.1:2379");
    }

    #[test]
    fn variables_stand_outside_plain_quotes() {
        assert_eq!(quote("a 'b"), Some("'"));
        assert_eq!(quote("a $'b\\'"), Some("$'"));
        assert_eq!(quote("a 'b' \"c'"), Some("\""));
        assert_eq!(quote("a 'b'"), None);
    }
}
