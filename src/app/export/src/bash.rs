//! Converts typed commands to real bash. The simulated shell accepts etcdctl's subcommands without
//! the `etcdctl` prefix, and has commands that exist nowhere else.

use std::ops::Range;

use super::leases::LeaseNumbers;
use shell::grammar::{
    Op, is_assignment, is_incomplete_script, parse_script, simple_command_ranges,
};
use units::{Arrange, Map};

/// The commands that only work in the simulator, or that would end the exported script.
const UNEXPORTABLE_COMMANDS: [&str; 10] = [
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

/// The address of the etcd that the exported script connects to.
const TARGET_ENDPOINT: &str = "127.0.0.1:2379";

/// The launchers to skip when looking for the command name.
const LAUNCHERS: [&str; 2] = ["env", "sudo"];

/// Returns `text` with `etcdctl` inserted before each bare subcommand. Returns `None` if it uses an
/// unexportable command, contains a NUL byte, or is not valid and complete bash.
pub(super) fn to_bash_command(text: &str) -> Option<String> {
    let has_nul = |op: &Op| matches!(op, Op::Text(text, _) if text.contains(&0));
    let code = parse_script(text, &Map::new()).ok()?;
    if is_incomplete_script(text) || code.ops.iter().any(has_nul) {
        return None;
    }
    let mut offsets = Vec::new();
    for words in simple_command_ranges(text) {
        let is_prefix = |range: &&Range<usize>| {
            let word = &text[(*range).clone()];
            is_assignment(word.as_bytes()) || LAUNCHERS.contains(&word)
        };
        let Some(position) = words.iter().find(|word| !is_prefix(word)) else {
            continue;
        };
        let word = &text[position.clone()];
        if UNEXPORTABLE_COMMANDS.contains(&word) {
            return None;
        }
        if ctl::is_bare_command(word) {
            offsets.push(position.start);
        }
    }
    offsets.arrange();
    let mut text = text.to_owned();
    for position in offsets.into_iter().rev() {
        text.insert_str(position, "etcdctl ");
    }
    Some(text)
}

/// Replaces the other members' endpoints in `text` with the single one that the script uses, and
/// collapses the resulting duplicates.
pub(super) fn use_single_endpoint(text: &str, other_endpoints: &[String]) -> String {
    let mut text = text.to_owned();
    for endpoint in other_endpoints {
        text = text.replace(endpoint, TARGET_ENDPOINT);
    }
    for list in [
        format!("{TARGET_ENDPOINT},{TARGET_ENDPOINT}"),
        format!("{TARGET_ENDPOINT},http://{TARGET_ENDPOINT}"),
    ] {
        while text.contains(&list) {
            text = text.replace(&list, TARGET_ENDPOINT);
        }
    }
    text
}

/// Replaces lease IDs in shell text with `$lease_N` variables, stepping out of single quotes where
/// needed. Only leases for which `has_variable` returns `true` are replaced.
pub(super) fn replace_lease_ids(
    text: &str,
    leases: &LeaseNumbers,
    has_variable: impl Fn(usize) -> bool,
) -> String {
    let mut out = String::new();
    let mut from = 0;
    for (range, number) in leases.find_ids(text) {
        if !has_variable(number) {
            continue;
        }
        let before = &text[..range.start];
        out.push_str(&text[from..range.start]);
        let next = text[range.end..].chars().next();
        let needs_braces = next.is_some_and(|ch| ch.is_ascii_alphanumeric() || ch == '_');
        let name = if needs_braces {
            format!("${{lease_{number}}}")
        } else {
            format!("$lease_{number}")
        };
        out.push_str(&match unclosed_quote(before) {
            Some("'") => format!("'\"{name}\"'"),
            Some("$'") => format!("'\"{name}\"$'"),
            _ => name,
        });
        from = range.end;
    }
    out + &text[from..]
}

/// Returns the kind of shell quote that is still open at the end of `text`, if any.
fn unclosed_quote(text: &str) -> Option<&'static str> {
    let mut open = None;
    let mut chars = text.char_indices();
    while let Some((at, ch)) = chars.next() {
        open = match (open, ch) {
            (None | Some("\"" | "$'"), '\\') => {
                chars.next();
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
    fn bare_subcommands_get_an_etcdctl_prefix() {
        for (typed, expected) in [
            ("put a 1", "etcdctl put a 1"),
            ("compact 1", "etcdctl compact 1"),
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
            assert_eq!(to_bash_command(typed).as_deref(), Some(expected));
        }
        assert_eq!(to_bash_command("put a 1; sim kill infra1"), None);
        for nul in ["\\x00", "\\x0", "\\0", "\\u0000"] {
            assert_eq!(to_bash_command(&format!("put a $'b{nul}'")), None);
        }
        for other in ["\\033", "\\x01", "\\\\0"] {
            let typed = format!("put a $'b{other}'");
            assert_eq!(to_bash_command(&typed), Some(format!("etcdctl {typed}")));
        }
    }

    #[test]
    fn endpoint_lists_collapse_to_one_endpoint() {
        let others = ["127.0.0.1:22379", "127.0.0.1:32379"].map(str::to_owned);
        for typed in [
            "--endpoints=127.0.0.1:2379,127.0.0.1:22379,127.0.0.1:32379 x",
            "--endpoints=127.0.0.1:32379 x",
        ] {
            assert_eq!(
                use_single_endpoint(typed, &others),
                "--endpoints=127.0.0.1:2379 x"
            );
        }
        let all = "http://127.0.0.1:2379,http://127.0.0.1:22379";
        assert_eq!(use_single_endpoint(all, &others), "http://127.0.0.1:2379");
    }

    #[test]
    fn unclosed_quote_is_detected() {
        assert_eq!(unclosed_quote("a 'b"), Some("'"));
        assert_eq!(unclosed_quote("a $'b\\'"), Some("$'"));
        assert_eq!(unclosed_quote("a 'b' \"c'"), Some("\""));
        assert_eq!(unclosed_quote("a 'b'"), None);
    }
}
