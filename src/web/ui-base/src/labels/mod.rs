//! Shortens keys, values and durations to fit the space that the store diagram has for them.

mod fields;
mod json;
mod names;
mod values;

pub use fields::changed_fields;
pub use json::indent_json;
pub use names::shorten_names;
pub use values::{ValueLabel, fit_value_labels};

use crate::{
    drawing::{
        formatting,
        geometry::text::{elide_middle, mono_width},
    },
    i18n::{Strings, labels::Labels as Words},
};
use session::{
    model::{Job, JobKind, Row},
    view::{EntryAction, RequestOutcome, WatchRow},
};
use units::Micros;

/// The minimum useful length of a shortened label, in characters. A value that would have to be
/// shortened to this length or less is omitted.
const MIN_CHARS: usize = 3;
/// The maximum number of bytes of a value to format. No row is wide enough for more.
const LABEL_BYTES_MAX: usize = 240;
const TINTS: [&str; 7] = [
    "tint-cyan",
    "tint-plum",
    "tint-teal",
    "tint-blue",
    "tint-slate",
    "tint-violet",
    "tint-green",
];
/// The multiplier of the hash that picks a key's color. It is chosen so that the keys in the
/// introductory tour and in common examples get different colors.
const TINT_SEED: u32 = 87;
/// The CSS classes of a log entry that failed when it was applied.
pub const REJECTED_TINT: &str = "tint-rejected no-effect";

/// Returns a row's key without the prefix that its parent row already shows.
pub fn row_name(row: &Row) -> String {
    let own = row.key.get(row.shown_above..).filter(|own| !own.is_empty());
    formatting::escape_key(own.unwrap_or(&row.key))
}

/// Returns the keys that a watch covers: `key`, `prefix*` or `from..to`.
pub fn watch_key_label(watch: &WatchRow) -> String {
    let key = formatting::escape_key(&watch.key);
    let is_next = |(last, start): (&u8, &[u8])| {
        watch.range_end.split_last() == Some((&last.wrapping_add(1), start))
    };
    match &watch.range_end[..] {
        [] => key,
        [0] if matches!(watch.key[..], [] | [0]) => "*".to_owned(),
        [0] => format!("{key}.."),
        _ if watch.key.split_last().is_some_and(is_next) => format!("{key}*"),
        end => format!("{key}..{}", formatting::escape_key(end)),
    }
}

/// Returns the indentation of a row's name in pixels, based on its depth and on whether it has a
/// disclosure arrow.
pub fn name_indent(row: &Row) -> f64 {
    row.depth as f64 * 14.0 + if row.group.is_some() { 14.0 } else { 0.0 }
}

/// Returns the width of the key count after an expanded group's name, or 0 for any other row.
pub fn key_count_width(row: &Row) -> f64 {
    let digits = row
        .group
        .as_ref()
        .filter(|group| group.is_open)
        .map(|group| group.keys.to_string());
    digits.map_or(0.0, |digits| mono_width(&digits, 12.0) + 8.0)
}

/// Returns the number of half-width monospace characters that fit into `width` at font size `font`.
pub fn columns_in_width(width: f64, font: f64) -> usize {
    (width / mono_width("0", font) + 0.01) as usize
}

/// Shortens a name to fit `width` by replacing its middle with an ellipsis.
pub fn shorten_name_to_fit(name: &str, width: f64, font: f64) -> String {
    elide_middle(name, columns_in_width(width, font).max(MIN_CHARS))
}

/// Returns as much of the start of `text` as fits, with an ellipsis if some is missing.
fn truncate_to_fit(text: &str, width: f64, font: f64) -> String {
    if mono_width(text, font) <= width {
        return text.to_owned();
    }
    let mut used = mono_width("…", font);
    let fitting = text.chars().take_while(|ch| {
        used += mono_width(ch.encode_utf8(&mut [0; 4]), font);
        used <= width
    });
    fitting.chain(['…']).collect()
}

fn escape(bytes: &[u8]) -> String {
    let (text, omitted) = formatting::truncate_and_escape_bytes(bytes, LABEL_BYTES_MAX);
    if omitted > 0 { text + "…" } else { text }
}

fn common_prefix_len(one: &[u8], other: &[u8]) -> usize {
    one.iter().zip(other).take_while(|(a, b)| a == b).count()
}

/// Returns the start of the word that contains offset `at`, but at most `reach` bytes before it.
/// The offset is never inside a UTF-8 character.
fn word_start(text: &[u8], at: usize, reach: usize) -> usize {
    let is_separator = |byte: &u8| byte.is_ascii_punctuation() || byte.is_ascii_whitespace();
    let start = text[..at]
        .iter()
        .rposition(is_separator)
        .map_or(0, |index| index + 1);
    (0..=start.max(at.saturating_sub(reach)))
        .rfind(|index| text.get(*index).is_none_or(|byte| byte & 0xc0 != 0x80))
        .unwrap_or(0)
}

/// Returns the CSS class for a key's color. It depends only on the key's first path segment, so it
/// stays the same when other keys are added or deleted.
pub fn tint_class(key: &[u8]) -> &'static str {
    let mut segments = key.split(|byte| *byte == b'/');
    let first = segments
        .find(|segment| !segment.is_empty())
        .unwrap_or_default();
    let mix = |hash: u32, byte: &u8| hash.wrapping_mul(TINT_SEED).wrapping_add(u32::from(*byte));
    TINTS[first.iter().fold(0, mix) as usize % TINTS.len()]
}

/// Formats a duration as whole seconds (up to 600), minutes (below 120) or hours, using the unit
/// names in `units`. It rounds down, as `etcdctl lease timetolive` does.
pub fn format_duration(time: Micros, units: [&str; 3]) -> String {
    match time.as_secs() {
        seconds @ ..=600 => format!("{seconds} {}", units[0]),
        seconds @ ..7_200 => format!("{} {}", seconds / 60, units[1]),
        seconds => format!("{} {}", seconds / 3_600, units[2]),
    }
}

/// Returns the verb and the object that label a Raft log entry, such as `put` and `hello`. The
/// object may be empty.
pub fn describe_entry(action: &EntryAction, strings: &Words) -> (&'static str, String) {
    match action {
        EntryAction::Put { key, .. } => ("put", formatting::escape_key(key)),
        EntryAction::Delete { key } => ("del", formatting::escape_key(key)),
        EntryAction::Txn => ("txn", String::new()),
        EntryAction::Grant { letter, .. } => ("grant", (strings.lease)(letter)),
        EntryAction::Revoke { letter } | EntryAction::Expire { letter } => {
            ("revoke", (strings.lease)(letter))
        }
        EntryAction::Compact { revision } => ("compact", revision.to_string()),
        EntryAction::NewLeader => (strings.new_leader, String::new()),
        EntryAction::Membership => (strings.membership, String::new()),
        EntryAction::Other => (strings.bookkeeping, String::new()),
    }
}

/// Returns the `data-kind` and the summary of a write's outcome, or `None` if the outcome needs no
/// remark.
pub fn describe_outcome(
    outcome: &RequestOutcome,
    strings: &Words,
) -> Option<(&'static str, &'static str)> {
    Some(match outcome {
        RequestOutcome::Rejected(_) => ("rejected", strings.write_rejected),
        RequestOutcome::AppliedWithError(_) => ("warning", strings.saved_with_error),
        RequestOutcome::DeletedNothing => ("unchanged", strings.deleted_nothing),
        RequestOutcome::Branch {
            succeeded: true, ..
        } => ("then", strings.branches[1]),
        RequestOutcome::Branch { .. } => ("else", strings.branches[0]),
        _ => return None,
    })
}

/// The classes of a delete that found no key.
pub const UNCHANGED_TINT: &str = "tint-none no-effect";

/// Adapts a log entry's label and color class to its outcome. The style sheet strikes out an entry
/// that had no effect.
pub fn mark_outcome(
    (label, tint): (String, &'static str),
    outcome: Option<&RequestOutcome>,
) -> (String, &'static str) {
    match outcome {
        Some(RequestOutcome::Rejected(_)) => (label, REJECTED_TINT),
        Some(RequestOutcome::DeletedNothing) => (label, UNCHANGED_TINT),
        Some(RequestOutcome::Branch {
            succeeded: true, ..
        }) => ("txn: Then".to_owned(), tint),
        Some(RequestOutcome::Branch { .. }) => ("txn: Else".to_owned(), tint),
        _ => (label, tint),
    }
}

/// Says what a comparison expects, and what the store holds.
pub fn describe_comparison(comparison: &session::model::Comparison, words: &Strings) -> String {
    let operand = |bytes: &[u8]| match comparison.target {
        "value" => format!("“{}”", crate::drawing::formatting::elide_value(bytes, 24)),
        _ => crate::drawing::formatting::elide_value(bytes, 24),
    };
    let subject = format!(
        "{}({})",
        comparison.target,
        crate::drawing::geometry::text::elide_middle(
            &crate::drawing::formatting::escape_key(&comparison.key),
            40
        )
    );
    let expected = format!("{} {}", comparison.operator, operand(&comparison.expected));
    let found = comparison.found.as_deref().map(operand);
    (words.labels.compares)(
        &subject,
        expected.trim_start_matches("= "),
        found.as_deref(),
    )
}

/// Returns the label of a job's tab and client. A stalled job is neither watching nor renewing, so
/// the verb at the start of its `name` is replaced.
pub fn job_label(job: &Job, name: &str, words: &Strings) -> String {
    let has_verb = matches!(
        job.kind,
        JobKind::Watching { .. } | JobKind::Renewing { .. }
    );
    match name.split_once(' ') {
        Some((_, subject)) if has_verb && job.is_stalled => (words.labels.stalled_job)(subject),
        _ => name.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn example_keys_shown_together_get_different_tints() {
        assert_eq!(tint_class(b"hello"), "tint-blue");
        assert_eq!(tint_class(b"web/addr"), tint_class(b"/web/state"));
        for keys in [
            "hello color web/a",
            "hello config/a flag/a job/a user/a web/a",
            "a b c",
        ] {
            let mut tints: Vec<_> = keys
                .split(' ')
                .map(|key| tint_class(key.as_bytes()))
                .collect();
            tints.sort_unstable();
            assert!(tints.windows(2).all(|pair| pair[0] != pair[1]), "{keys}");
        }
    }
}
