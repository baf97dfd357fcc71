//! Fits keys, values and durations into the room that the store picture has for them.

use crate::{
    figures,
    geometry::text::{mono, shorten},
    i18n::store::Store as Words,
};
use session::view::{EntryAction, KeyVersion, StoreRow, WatchRow};
use units::Micros;

/// No lane is wide enough for more of a value.
const VALUE_BYTES_MAX: usize = 240;
/// A value that would get fewer characters is left out.
const CHARS_MIN: usize = 3;
const TINTS: [&str; 7] = [
    "tint-cyan",
    "tint-orange",
    "tint-pink",
    "tint-blue",
    "tint-sand",
    "tint-violet",
    "tint-green",
];
/// The hash multiplier, chosen so that the keys of the tour and common examples differ in tint.
const TINT_SEED: u32 = 87;

/// A row's key without the part that its prefix row shows.
pub fn row_name(row: &StoreRow) -> String {
    let own = row.key.get(row.shown_above..).filter(|own| !own.is_empty());
    figures::key(own.unwrap_or(&row.key))
}

/// A watch's key, with an ellipsis if it covers a range.
pub fn watched(watch: &WatchRow) -> String {
    let range = if watch.range_end.is_empty() {
        ""
    } else {
        "…"
    };
    format!("{}{range}", figures::key(&watch.key))
}

/// The space before a name: its depth, and a prefix's disclosure arrow.
pub fn indent(row: &StoreRow) -> f64 {
    row.depth as f64 * 14.0 + if row.prefix.is_some() { 14.0 } else { 0.0 }
}

/// The space after a prefix for its number of keys.
pub fn count_width(row: &StoreRow) -> f64 {
    let digits = row.prefix.as_ref().map(|prefix| prefix.keys.to_string());
    digits.map_or(0.0, |digits| mono(&digits, 12.0) + 8.0)
}

/// How many half-width characters fit into `width`.
pub fn columns(width: f64, font: f64) -> usize {
    (width / mono("0", font) + 0.01) as usize
}

/// Shortens a name by dropping its middle.
pub fn fit_name(name: &str, width: f64, font: f64) -> String {
    shorten(name, columns(width, font).max(CHARS_MIN))
}

/// Shortens a value by dropping first the beginning that all of the key's versions share, and then
/// its end. Returns `None` if too little would remain.
pub fn fit_value(value: &KeyVersion, all: &[KeyVersion], width: f64, font: f64) -> Option<String> {
    let fits = |text: &str| mono(text, font) <= width;
    let (whole, omitted) = figures::excerpt(&value.value, VALUE_BYTES_MAX);
    if omitted == 0 && fits(&whole) {
        return Some(whole);
    }
    if columns(width, font) <= CHARS_MIN {
        return None;
    }
    let shared = shared_start(&value.value, all);
    let (rest, omitted) = figures::excerpt(&value.value[shared..], VALUE_BYTES_MAX);
    let mut text = if shared > 0 {
        format!("…{rest}")
    } else {
        rest
    };
    if omitted > 0 || !fits(&text) {
        let mut used = mono("…", font);
        let fitting = text.chars().take_while(|letter| {
            used += mono(letter.encode_utf8(&mut [0; 4]), font);
            used <= width
        });
        text = fitting.chain(['…']).collect();
    }
    Some(text)
}

/// The length of the beginning that `value` shares with all different versions, cut back to the
/// start of a word. Short ones are not worth an ellipsis.
fn shared_start(value: &[u8], all: &[KeyVersion]) -> usize {
    let common = |other: &KeyVersion| {
        value
            .iter()
            .zip(&other.value)
            .take_while(|(a, b)| a == b)
            .count()
    };
    let others = all.iter().filter(|other| other.value != value);
    let shared = &value[..others.map(common).min().unwrap_or(0)];
    let word = shared
        .iter()
        .rposition(|byte| byte.is_ascii_punctuation() || *byte == b' ');
    word.map(|index| index + 1)
        .filter(|length| *length > CHARS_MIN)
        .unwrap_or(0)
}

/// The class that gives a key its tint. Keys with the same first path segment share one, and it
/// does not change when other keys come and go.
pub fn tint(key: &[u8]) -> &'static str {
    let mut segments = key.split(|byte| *byte == b'/');
    let first = segments
        .find(|segment| !segment.is_empty())
        .unwrap_or_default();
    let mix = |hash: u32, byte: &u8| hash.wrapping_mul(TINT_SEED).wrapping_add(u32::from(*byte));
    TINTS[first.iter().fold(0, mix) as usize % TINTS.len()]
}

/// Whole seconds, minutes or hours, with the unit's name from `units`. Seconds are rounded down, as
/// in `lease timetolive`.
pub fn duration(time: Micros, units: [&str; 3]) -> String {
    match time.as_secs() {
        seconds @ ..=120 => format!("{seconds} {}", units[0]),
        seconds @ ..7_200 => format!("{} {}", seconds / 60, units[1]),
        seconds => format!("{} {}", seconds / 3_600, units[2]),
    }
}

/// An entry's verb and object: `put` and `hello`.
pub(crate) fn describe(action: &EntryAction, words: &Words) -> (&'static str, String) {
    match action {
        EntryAction::Put { key, .. } => ("put", figures::key(key)),
        EntryAction::Delete { key } => ("del", figures::key(key)),
        EntryAction::Txn => ("txn", String::new()),
        EntryAction::Grant { letter, .. } => ("grant", (words.lease)(letter)),
        EntryAction::Revoke { letter } | EntryAction::Expire { letter } => {
            ("revoke", (words.lease)(letter))
        }
        EntryAction::Compact { revision } => ("compact", revision.to_string()),
        EntryAction::NewLeader => (words.new_leader, String::new()),
        EntryAction::Membership => (words.membership, String::new()),
        EntryAction::Other => (words.bookkeeping, String::new()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn fitted(values: &[&'static [u8]], columns: usize) -> Option<String> {
        let version = |value: &&'static [u8]| KeyVersion {
            value: (*value).into(),
            ..KeyVersion::default()
        };
        let all: Vec<KeyVersion> = values.iter().map(version).collect();
        fit_value(&all[0], &all, mono("0", 10.0) * columns as f64 + 0.1, 10.0)
    }

    #[test]
    fn a_long_value_loses_its_shared_beginning_and_then_its_end() {
        let versions: [&[u8]; 2] = [br#"{"phase":"Running"}"#, br#"{"phase":"Pending"}"#];
        assert_eq!(
            fitted(&versions, 19).as_deref(),
            Some(r#"{"phase":"Running"}"#)
        );
        assert_eq!(fitted(&versions, 12).as_deref(), Some(r#"…Running"}"#));
        assert_eq!(fitted(&versions, 6).as_deref(), Some("…Runn…"));
        assert_eq!(fitted(&versions[..1], 6).as_deref(), Some(r#"{"pha…"#));
        assert_eq!(fitted(&versions, 3), None);
    }

    #[test]
    fn keys_that_examples_show_together_have_different_tints() {
        assert_eq!(tint(b"hello"), "tint-blue");
        assert_eq!(tint(b"web/addr"), tint(b"/web/state"));
        for keys in [
            "hello color web/a",
            "hello config/a flag/a job/a user/a web/a",
            "a b c",
        ] {
            let mut tints: Vec<_> = keys.split(' ').map(|key| tint(key.as_bytes())).collect();
            tints.sort_unstable();
            assert!(tints.windows(2).all(|pair| pair[0] != pair[1]), "{keys}");
        }
    }

    #[test]
    fn binary_and_wide_values_are_measured_as_they_are_drawn() {
        assert_eq!(fitted(&[b"\xff\x00"], 8).as_deref(), Some(r"\xff\x00"));
        assert_eq!(
            fitted(&["你好世界你好".as_bytes()], 6).as_deref(),
            Some("你好世…")
        );
    }
}
