//! Recognizes text that has the form of an etcdctl command's output, even if its content is wrong.

use crate::access::{Keys, find_calls};

/// Whether a row is one of etcdctl's messages about a lease.
pub(crate) fn is_lease_message(row: &str) -> bool {
    let words: Vec<&str> = row.split_whitespace().collect();
    let is_id = |word: &str| word.len() >= 8 && word.chars().all(|ch| ch.is_ascii_hexdigit());
    matches!(
        words[..],
        ["lease", id, "revoked"] | ["lease", id, "already", "expired"] | ["lease", id, "granted" | "keepalived", "with", _, ..]
            if is_id(id)
    )
}

pub(crate) fn is_number(row: &str) -> bool {
    row.parse::<u64>().is_ok()
}

pub(crate) fn is_txn_result(row: &str) -> bool {
    ["SUCCESS", "FAILURE"].contains(&row.trim())
}

/// Whether two rows are the same message, apart from its numbers and one name or participle.
fn is_same_message(shown: &str, actual: &str) -> bool {
    let (shown, actual): (Vec<&str>, Vec<&str>) = (
        shown.split_whitespace().collect(),
        actual.split_whitespace().collect(),
    );
    let both = |at: usize, test: fn(&str) -> bool| test(shown[at]) && test(actual[at]);
    let has_digit = |word: &str| word.contains(|ch: char| ch.is_ascii_digit());
    if shown.len() != actual.len() || shown.len() < 2 {
        return false;
    }
    let changed = (0..shown.len()).filter(|at| shown[*at] != actual[*at] && !both(*at, has_digit));
    match changed.collect::<Vec<_>>()[..] {
        [] => true,
        [0] => false,
        [at] => at + 1 < shown.len() || shown.len() > 4 || both(at, |word| word.ends_with("ed")),
        _ => false,
    }
}

/// Whether `shown` has the form of what `line` prints. `actual` is what it printed in the simulation.
pub(crate) fn has_form_of_output(line: &str, shown: &[&str], actual: &[&str]) -> bool {
    let (Some(first), Some(call)) = (shown.first().copied(), find_calls(line).pop()) else {
        return false;
    };
    let actual_first = actual.first().copied().unwrap_or_default();
    let has = |flag: &str| call.flags.contains(&flag);
    let is_key = |row: &str| {
        let keys = Keys::of(&call);
        let is_printed = || actual.iter().any(|other| shown.contains(other));
        !row.contains(' ')
            && row.starts_with(&keys.start)
            && (!keys.start.is_empty() || is_printed())
    };
    let is_command_specific = match call.path {
        "del" => is_number(first) || first == "OK",
        "txn" => is_txn_result(first),
        "watch" => ["PUT", "DELETE"].contains(&first) && shown.len() > 1,
        "get" if has("keys-only") => shown.iter().all(|row| is_key(row)),
        "get" if has("print-value-only") => false,
        "get" => shown.len().is_multiple_of(2) && shown.iter().step_by(2).all(|row| is_key(row)),
        "put" => first == "OK" && has("prev-kv") && shown.len() == 3,
        path => path.starts_with("lease") && is_lease_message(first),
    };
    let starts_both = |start: &str| first.starts_with(start) && actual_first.starts_with(start);
    let mut pairs = shown.iter().zip(actual);
    is_command_specific
        || starts_both("{\"")
        || starts_both("Error: ")
        || (shown.len() == actual.len()
            && pairs.all(|(shown, actual)| {
                shown == actual
                    || (is_number(shown) && is_number(actual))
                    || is_same_message(shown, actual)
            }))
}
