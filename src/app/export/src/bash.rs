//! Converts typed commands to real bash. The simulated shell accepts etcdctl's subcommands without
//! the `etcdctl` prefix, and its cluster has several endpoints.

use std::ops::Range;

use super::leases::LeaseNumbers;
use shell::grammar::{is_assignment, is_incomplete_script, simple_command_ranges};
use units::Arrange;

/// The address of the etcd that the exported script connects to.
pub(super) const TARGET_ENDPOINT: &str = "127.0.0.1:2379";

/// Returns `text` with `etcdctl` inserted before each bare subcommand, and without etcdctl's
/// `--endpoints`, which the script sets once. Returns `None` if `text` is not complete bash.
pub(super) fn to_bash_command(text: &str) -> Option<String> {
    if is_incomplete_script(text) {
        return None;
    }
    let mut edits: Vec<(Range<usize>, &str)> = Vec::new();
    let word = |range: &Range<usize>| text.get(range.clone()).unwrap_or_default();
    for words in simple_command_ranges(text) {
        let is_program = |range| !is_assignment(word(range).as_bytes());
        let Some(program) = words.iter().find(|range| is_program(range)) else {
            continue;
        };
        if ctl::is_bare_command(word(program)) {
            edits.push((program.start..program.start, "etcdctl "));
        } else if word(program) != "etcdctl" {
            continue;
        }
        for (index, flag) in words.iter().enumerate().skip(1) {
            let last = match word(flag) {
                "--endpoints" => words.get(index + 1),
                text => text.starts_with("--endpoints=").then_some(flag),
            };
            let start = text.get(..flag.start)?.trim_end_matches(' ').len();
            edits.extend(last.map(|last| (start..last.end, "")));
        }
    }
    edits.arrange_by_key(|(range, _)| range.start);
    let (mut out, mut from) = (String::new(), 0);
    for (range, replacement) in edits {
        // An edit inside a removed flag has nothing left to change.
        if let Some(before) = text.get(from..range.start) {
            out.extend([before, replacement]);
            from = range.end;
        }
    }
    Some(out + text.get(from..)?)
}

/// Replaces the other members' endpoints in `text`, such as those of curl, with the script's.
pub(super) fn use_single_endpoint(text: &str, other_endpoints: &[String]) -> String {
    let replace = |text: String, endpoint: &String| text.replace(endpoint, TARGET_ENDPOINT);
    other_endpoints.iter().fold(text.to_owned(), replace)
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
    }

    #[test]
    fn endpoints_flag_is_removed() {
        for typed in [
            "etcdctl --endpoints=127.0.0.1:2379,127.0.0.1:22379 get a",
            "get --endpoints $ENDPOINTS a",
            "get a --endpoints=$(get b --endpoints=c)",
        ] {
            assert_eq!(to_bash_command(typed).as_deref(), Some("etcdctl get a"));
        }
    }

    #[test]
    fn unclosed_quote_is_detected() {
        assert_eq!(unclosed_quote("a 'b"), Some("'"));
        assert_eq!(unclosed_quote("a $'b\\'"), Some("$'"));
        assert_eq!(unclosed_quote("a 'b' \"c'"), Some("\""));
        assert_eq!(unclosed_quote("a 'b'"), None);
    }
}
