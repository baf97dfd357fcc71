//! Restates the differences in a command's output in terms of keys, so that [`crate::uncertain_keys`] can
//! tell whether an earlier command explains them.

use std::collections::{BTreeMap, BTreeSet};

use crate::{
    ArticleChecker, Difference, OutputPlacement, Verdict,
    access::{Access, Keys},
    compare::is_elision_marker,
    text::nonblank_rows,
};
use paste::EtcdctlCall;

/// How a key in the article's output differs from the simulation's.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum KeyChange {
    /// Only one of the outputs has the key.
    Presence,
    Value,
}

/// What differs in the output of a command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Mismatch {
    /// The list is empty if only the order of the keys differs.
    Keys(Vec<(String, KeyChange)>),
    /// The number of deleted keys.
    Count {
        shown: usize,
        actual: usize,
    },
    /// Only revisions and versions.
    History,
    Unknown,
}

/// The rows that an output has for each key.
type Listing<'a> = BTreeMap<&'a str, Vec<&'a str>>;

/// Groups the plain output of `get` or `watch` by key. Returns `None` if it has another form.
fn parse_listing<'a>(call: &EtcdctlCall, rows: &[&'a str]) -> Option<Listing<'a>> {
    let is_event = |row: &str| ["PUT", "DELETE"].contains(&row);
    let mut entries: Vec<(&str, &[&str])> = Vec::new();
    if call.path == "watch" {
        for event in rows.chunk_by(|_, next| !is_event(next)) {
            entries.push((event.get(1).filter(|_| is_event(event[0]))?, event));
        }
    } else if call.flags.contains(&"keys-only") {
        entries.extend(rows.iter().map(|key| (*key, &[][..])));
    } else if rows.len().is_multiple_of(2) {
        entries.extend(rows.chunks(2).map(|pair| (pair[0], &pair[1..])));
    } else {
        return None;
    }
    let (range, mut listing) = (Keys::of(call), Listing::new());
    for (key, rows) in entries {
        if key.contains(' ') || !range.overlaps(&Keys::one(key)) {
            return None;
        }
        listing.entry(key).or_default().extend(rows);
    }
    Some(listing)
}

fn compare_listings(shown: &Listing<'_>, actual: &Listing<'_>, texts: &BTreeSet<&str>) -> Mismatch {
    if shown == actual {
        return Mismatch::Keys(Vec::new());
    }
    let keys: BTreeSet<&str> = shown.keys().chain(actual.keys()).copied().collect();
    let changes = keys.into_iter().filter_map(|key| {
        let (shown, actual) = (shown.get(key), actual.get(key));
        // Rows may differ in an ID or an address and still match.
        let mut rows = shown.into_iter().chain(actual).flatten().chain([&key]);
        let differs = shown != actual && (texts.is_empty() || rows.any(|row| texts.contains(row)));
        let change = match (shown, actual) {
            (Some(shown), Some(actual)) if shown.len() == actual.len() => KeyChange::Value,
            _ => KeyChange::Presence,
        };
        differs.then(|| (key.to_owned(), change))
    });
    let changes: Vec<_> = changes.collect();
    if changes.is_empty() {
        Mismatch::Unknown
    } else {
        Mismatch::Keys(changes)
    }
}

/// Describes differences in JSON or `-w fields` output by the names of the fields.
fn compare_fields(range: Keys, differences: &[&Difference]) -> Mismatch {
    let name = |text: &str| {
        let name = text
            .trim_start()
            .trim_start_matches('"')
            .split(['"', ' '])
            .next();
        name.unwrap_or_default().to_lowercase()
    };
    let names = differences.iter().map(|difference| match difference {
        Difference::Other(_, shown, actual) if name(shown) == name(actual) => name(shown),
        _ => String::new(),
    });
    let names: Vec<String> = names.collect();
    let is_history = |name: &String| name.ends_with("revision") || name == "version";
    if !range.is_prefix && names.iter().any(|name| name == "value") {
        Mismatch::Keys(vec![(range.start, KeyChange::Value)])
    } else if !names.is_empty() && names.iter().all(is_history) {
        Mismatch::History
    } else {
        Mismatch::Unknown
    }
}

impl ArticleChecker {
    pub(super) fn describe_mismatch(
        &self,
        index: usize,
        access: &Access,
        verdict: &Verdict,
    ) -> Mismatch {
        let (step, run) = (&self.article.steps[index], &self.runs[index]);
        let shown = nonblank_rows(step.printed.iter().map(|(_, row)| row));
        let actual = nonblank_rows(run.output.iter());
        let shares_output = step.shown == OutputPlacement::Apart
            && shown.len() > actual.len()
            && self.article.steps[..index]
                .last()
                .is_some_and(|previous| previous.block == step.block);
        let [call] = &access.calls[..] else {
            return Mismatch::Unknown;
        };
        if shares_output
            || run.has_failed()
            || step.command.line.contains('|')
            || shown.iter().any(|row| is_elision_marker(row))
        {
            return Mismatch::Unknown;
        }
        let differences: Vec<&Difference> = match verdict {
            Verdict::Different(parts) => parts.iter().map(|(_, part)| part).collect(),
            _ => Vec::new(),
        };
        let texts = differences.iter().flat_map(|difference| match difference {
            Difference::Other(_, shown, actual) => [shown.trim(), actual.trim()],
            Difference::Extra(_, text) | Difference::Missing(_, text) => [text.trim(); 2],
        });
        let has = |flag: &str| call.flags.contains(&flag);
        let count = |rows: &[&str]| rows.first()?.parse::<usize>().ok();
        let mismatch = match call.path {
            "get" if has("write-out") => Some(compare_fields(Keys::of(call), &differences)),
            _ if ["write-out", "hex", "print-value-only"]
                .into_iter()
                .any(has) =>
            {
                None
            }
            // One more key at the start would push another one out.
            "get" if has("limit") => None,
            "get" | "watch" => parse_listing(call, &shown)
                .zip(parse_listing(call, &actual))
                .map(|(shown, actual)| compare_listings(&shown, &actual, &texts.collect())),
            "del" => count(&shown)
                .zip(count(&actual))
                .filter(|(shown, actual)| shown != actual)
                .map(|(shown, actual)| Mismatch::Count { shown, actual }),
            _ => None,
        };
        mismatch.unwrap_or(Mismatch::Unknown)
    }
}
