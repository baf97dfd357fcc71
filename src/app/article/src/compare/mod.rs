//! Compares the output that an article shows for a command (expected) with the output of the
//! simulated cluster (actual). This module works on lines of text only, and must not depend on how
//! either was produced.

mod align;
mod author;
mod cells;
mod json;
mod leaders;

pub(super) use align::is_elision_marker;
pub(super) use author::AuthorCluster;
pub use cells::ClusterValueKind;
pub(crate) use cells::parse_id;
pub(crate) use leaders::find_leader_claims;

use std::ops::Range;

use align::{Alignment, align_lines};
use cells::{ValuePair, split_around_date};

/// A difference between the output that an article shows and the output that etcd prints.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Difference {
    /// A line, or part of one, differs. Holds the row index, the article's text and etcd's text.
    Other(usize, String, String),
    /// The article shows a line that etcd doesn't print. Holds the row index and the line.
    Extra(usize, String),
    /// etcd prints a line that the article lacks. Holds the index of the row that it would precede,
    /// and the line.
    Missing(usize, String),
}

impl Difference {
    /// Returns the index of the affected row in the article's output.
    pub const fn row(&self) -> usize {
        match self {
            Self::Other(row, ..) | Self::Extra(row, _) | Self::Missing(row, _) => *row,
        }
    }
}

/// The result of comparing an article's output with etcd's. It holds the differences, and pairs of
/// corresponding cluster-specific values, such as lease IDs, with the row of each pair.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Comparison {
    differences: Vec<Difference>,
    value_pairs: Vec<(usize, ValuePair)>,
    /// The index of the revision era that this output belongs to. An era is a stretch of the
    /// article with continuous revision numbers, so a new one starts when the numbering restarts.
    era: usize,
    /// Whether the outputs have something in common: a line, the first word, or being JSON.
    pub(super) resembles: bool,
    /// The approximate number of the article's rows that match the actual output.
    pub(super) matching_rows: usize,
}

/// Options that relax the comparison of a command's output.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct CompareOptions {
    /// Whether a line with only a number may be a revision.
    pub bare_revisions: bool,
    /// Whether to ignore dates, because they depend on when the command ran.
    pub ignore_dates: bool,
    /// Whether to ignore actual output after the article's last line, because the command was still
    /// running.
    pub ignore_trailing_output: bool,
    pub ignore_blank_lines: bool,
}

/// Compares the output rows shown in an article with the lines that etcd printed.
pub(super) fn compare_output(
    expected: &[&str],
    actual: &[&str],
    options: CompareOptions,
) -> Comparison {
    // Ignore etcdctl's log lines, the `^C` that ended a command, and the prompts of an interactive
    // `txn`.
    let txn_prompts = [
        "compares:",
        "success requests (get, put, del):",
        "failure requests (get, put, del):",
    ];
    let is_noise = |row: &&str| {
        row.starts_with(r#"{"level":""#) || row.trim() == "^C" || txn_prompts.contains(&row.trim())
    };
    let is_ignored = |row: &&str| is_noise(row) || is_author_annotation(row, actual);
    let expected: Vec<&str> = expected
        .iter()
        .map(|row| without_chinese_comment(row, actual))
        .collect();
    let is_skipped = |row: &&str| options.ignore_blank_lines && row.trim().is_empty();
    let (mut expected, row_indexes) =
        significant_lines(&expected, |row| is_ignored(row) || is_skipped(row));
    let (actual, _) = significant_lines(actual, |row| is_noise(row) || is_skipped(row));
    if let (Some(expected), Some(actual)) = (expected.last_mut(), actual.last())
        && !actual.ends_with('%')
    {
        // zsh prints `%` after output that lacks a trailing newline.
        *expected = expected.strip_suffix('%').unwrap_or(expected);
    }
    for row in expected.iter_mut().filter(|_| options.ignore_dates) {
        let actual_line = actual.iter().find(|other| {
            split_around_date(other).is_some() && split_around_date(other) == split_around_date(row)
        });
        *row = actual_line.unwrap_or(row);
    }
    let starts_json = |row: &&str| row.trim_start().starts_with(['{', '[']);
    let mut comparison = if expected.first().is_some_and(starts_json) && is_json(&actual) {
        compare_json(&expected, &actual)
    } else {
        compare_lines(&expected, &actual, options)
    };
    let row = |row: usize| {
        row_indexes
            .get(row)
            .or(row_indexes.last())
            .copied()
            .unwrap_or_default()
    };
    for difference in &mut comparison.differences {
        let (Difference::Other(index, ..)
        | Difference::Extra(index, _)
        | Difference::Missing(index, _)) = difference;
        *index = row(*index);
    }
    for (index, _) in &mut comparison.value_pairs {
        *index = row(*index);
    }
    comparison
}

fn is_cjk(ch: char) -> bool {
    ('\u{2e80}'..'\u{e000}').contains(&ch)
}

/// Returns a row without a Chinese comment at its end. Text without a comment marker is removed only if etcd
/// printed the rest.
fn without_chinese_comment<'a>(row: &'a str, actual: &[&str]) -> &'a str {
    let Some(at) = row.find(is_cjk).filter(|_| !actual.contains(&row)) else {
        return row;
    };
    let markers = [" #", "\t#", " //", "\t//", "<-", "←"];
    let comment = markers
        .iter()
        .filter_map(|marker| row[..at].find(marker))
        .min();
    let unmarked = row[..at].trim_end_matches([' ', '\t', '#', '/', '(', '（', '-', '>']);
    let is_separate = unmarked.len() < at && actual.contains(&unmarked);
    let output = comment
        .map(|at| row[..at].trim_end())
        .or(is_separate.then_some(unmarked));
    output.filter(|output| !output.is_empty()).unwrap_or(row)
}

/// Whether an output row was added by the author or by `time`, rather than printed by etcd.
/// Parenthesized and CJK rows count only if the actual output has no such line.
fn is_author_annotation(row: &str, actual: &[&str]) -> bool {
    let is_parenthesized = |row: &str| {
        let row = row.trim();
        row.starts_with(['(', '（']) && row.ends_with([')', '）'])
    };
    let has_cjk = |row: &str| row.contains(is_cjk);
    // The report of bash's `time` keyword.
    let is_time_report = ["real\t", "user\t", "sys\t"]
        .iter()
        .any(|prefix| row.starts_with(prefix));
    is_time_report
        || (is_parenthesized(row) && !actual.iter().any(|other| is_parenthesized(other)))
        || (has_cjk(row) && !actual.iter().any(|other| has_cjk(other)))
}

/// Whether `lines` look like one or more JSON documents.
fn is_json(lines: &[&str]) -> bool {
    let first = lines
        .first()
        .is_some_and(|line| line.starts_with(['{', '[']));
    let opens = |row: &&str| row.trim_start().starts_with(['{', '[', '}', ']', '"']);
    first
        && lines
            .iter()
            .all(|line| opens(line) || line.starts_with([' ', '\t']))
}

/// Drops ignored lines, repeated keep-alive lines and trailing blank lines. Returns the remaining
/// lines and their original indexes.
fn significant_lines<'a>(
    lines: &[&'a str],
    is_ignored: impl Fn(&&str) -> bool,
) -> (Vec<&'a str>, Vec<usize>) {
    // The number of keep-alive responses depends on how long the command ran.
    let is_repeat =
        |at: usize| at > 0 && lines[at].contains("keepalived") && lines[at] == lines[at - 1];
    let kept = lines.iter().enumerate();
    let kept = kept.filter(|(at, line)| !is_ignored(line) && !is_repeat(*at));
    let (mut lines, mut indexes): (Vec<&str>, Vec<usize>) =
        kept.map(|(at, line)| (*line, at)).unzip();
    let end = lines.iter().rposition(|line| !line.trim().is_empty());
    lines.truncate(end.map_or(0, |end| end + 1));
    indexes.truncate(lines.len());
    (lines, indexes)
}

fn compare_json(expected: &[&str], actual: &[&str]) -> Comparison {
    let (expected_json, actual_json) = (expected.concat(), actual.concat());
    let row = |at: usize| {
        let mut ends = expected.iter().scan(0, |end, expected| {
            *end += expected.len();
            Some(*end)
        });
        ends.position(|end| at < end).unwrap_or(expected.len() - 1)
    };
    let (pairs, differences) = json::match_json(&expected_json, &actual_json);
    let same = expected.len().saturating_sub(differences.len());
    let part = |(at, actual_range): (Range<usize>, Range<usize>)| {
        Difference::Other(
            row(at.start),
            excerpt(&expected_json[at]),
            excerpt(&actual_json[actual_range]),
        )
    };
    Comparison {
        differences: differences.into_iter().map(part).collect(),
        value_pairs: pairs
            .into_iter()
            .map(|(at, pair)| (row(at), pair))
            .collect(),
        resembles: true,
        matching_rows: same,
        era: 0,
    }
}

/// Collapses whitespace in `text` and truncates it to 60 characters, for display in a difference.
fn excerpt(text: &str) -> String {
    const MAX_CHARS: usize = 60;
    let words: Vec<&str> = text.split_whitespace().collect();
    let words = words.join(" ");
    let text = words.trim_start_matches([',', ' ']);
    match text.char_indices().nth(MAX_CHARS) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

fn compare_lines(expected: &[&str], actual: &[&str], options: CompareOptions) -> Comparison {
    let first = |lines: &[&str]| {
        let word = lines
            .first()
            .and_then(|line| line.split_whitespace().next());
        word.map(str::to_owned)
    };
    let mut comparison = Comparison {
        resembles: first(expected) == first(actual),
        ..Comparison::default()
    };
    // The next row of the article, and the number of differences found before the last matching
    // line.
    let (mut next_row, mut first_mergeable) = (0, 0);
    let mut steps = align_lines(expected, actual, options.bare_revisions);
    // The author's cluster may have a different number of members, so unmatched member rows are
    // ignored.
    let rows = (
        align::find_member_rows(expected),
        align::find_member_rows(actual),
    );
    let common = |step: &Alignment| matches!(step, Alignment::Match(row, ..) if rows.0[*row]);
    let count = |rows: &[bool]| rows.iter().filter(|row| **row).count();
    if count(&rows.0) != count(&rows.1) && steps.iter().any(common) {
        steps.retain(|step| match step {
            Alignment::OnlyExpected(row) => !rows.0[*row],
            Alignment::OnlyActual(line) => !rows.1[*line],
            _ => true,
        });
    }
    while options.ignore_trailing_output && matches!(steps.last(), Some(Alignment::OnlyActual(_))) {
        steps.pop();
    }
    for step in steps {
        match step {
            Alignment::Match(row, rows, _, pairs) => {
                let is_nonblank = !expected[row].trim().is_empty();
                comparison.resembles |= is_nonblank;
                comparison.matching_rows += if is_nonblank { rows } else { 0 };
                comparison
                    .value_pairs
                    .extend(pairs.into_iter().map(|pair| (row, pair)));
                (next_row, first_mergeable) = (row + rows, comparison.differences.len());
            }
            Alignment::OnlyExpected(row) => {
                let line = expected[row].to_owned();
                comparison.add_difference(Difference::Extra(row, line), first_mergeable);
                next_row = row + 1;
            }
            Alignment::OnlyActual(line) => comparison.add_difference(
                Difference::Missing(next_row, actual[line].to_owned()),
                first_mergeable,
            ),
            Alignment::Elided => next_row += 1,
        }
    }
    comparison
}

impl Comparison {
    /// Whether the outputs match, apart from values that may be specific to the author's cluster.
    pub(super) const fn has_no_differences(&self) -> bool {
        self.differences.is_empty()
    }

    pub(super) const fn difference_count(&self) -> usize {
        self.differences.len()
    }

    /// Returns the revision number if the article's output consists of nothing else.
    pub(super) fn revision_if_sole_output(&self, expected: &[&str]) -> Option<&str> {
        let [(_, pair)] = self.value_pairs.as_slice() else {
            return None;
        };
        let mut rows = expected
            .iter()
            .map(|row| row.trim())
            .filter(|row| !row.is_empty());
        let alone = rows.next() == Some(&pair.expected) && rows.next().is_none();
        (pair.kind == ClusterValueKind::Revision && alone).then_some(&pair.expected)
    }

    /// Adds a difference, merging an extra line and an adjacent missing line into one changed line.
    /// Differences before index `from` precede a matching line and aren't merged.
    fn add_difference(&mut self, difference: Difference, from: usize) {
        let merge_row = |each: &Difference| match (each, &difference) {
            (Difference::Extra(row, _), Difference::Missing(..)) => Some(*row),
            (Difference::Missing(row, _), Difference::Extra(at, _)) if row == at => Some(*at),
            _ => None,
        };
        // Find the first trailing difference that the new one can be merged with.
        let mut after = self.differences[from..].iter();
        let after = after.rposition(|difference| merge_row(difference).is_none());
        let first = from + after.map_or(0, |last| last + 1);
        let Some(row) = self.differences.get(first).and_then(merge_row) else {
            self.differences.push(difference);
            return;
        };
        let other = match (self.differences.remove(first), difference) {
            (Difference::Extra(_, expected), Difference::Missing(_, actual))
            | (Difference::Missing(_, actual), Difference::Extra(_, expected)) => {
                Difference::Other(row, expected, actual)
            }
            (_, difference) => difference,
        };
        self.differences.insert(first, other);
    }
}

#[cfg(test)]
mod tests;
