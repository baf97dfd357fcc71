//! Collapses the usage text that a program prints after an error, so that the error and the hint
//! that fixes it stay close together.

use std::ops::RangeInclusive;

use yew::prelude::*;

use super::{lines::KeyedLine, rows::EntryRows};
use crate::i18n::TerminalStrings as _;
use session::view::LineKind;

/// Usage text of up to this many lines is not folded, because folding would save no space.
const MAX_UNFOLDED_LINES: usize = 3;

/// The lines that usage text starts with, in both etcd releases.
const USAGE_HEADINGS: [&str; 3] = ["Usage:", "NAME:", "USAGE:"];

/// Returns the row ranges of the usage texts that follow an error and are long enough to fold.
pub(super) fn find_usage_ranges(rows: &[KeyedLine]) -> Vec<RangeInclusive<usize>> {
    let mut ranges = Vec::new();
    let is_output = |index: usize| matches!(rows[index].1.kind, LineKind::Out | LineKind::Err);
    let is_error = |index: usize| {
        let text = &rows[index].1.text;
        is_output(index) && (text.starts_with("Error: ") || text.starts_with("flag provided but"))
    };
    let mut index = 0;
    while index < rows.len() {
        let begins = USAGE_HEADINGS.contains(&rows[index].1.text.trim_end()) && is_output(index);
        if !begins || index == 0 || !is_error(index - 1) {
            index += 1;
            continue;
        }
        let end = (index..rows.len()).take_while(|next| is_output(*next) && !is_error(*next));
        let end = end.last().unwrap_or(index);
        if end - index >= MAX_UNFOLDED_LINES {
            ranges.push(index..=end);
        }
        index = end + 1;
    }
    ranges
}

/// Lays out the rendered rows with their annotations, wrapping each usage text in a `<details>`
/// element. The element is open if it contains the current search match.
pub(super) fn fold_usage_rows(
    entry: &EntryRows<'_>,
    rendered: impl Iterator<Item = (Html, Vec<Html>)>,
) -> Vec<Html> {
    let rows = &entry.rows;
    let (ranges, mut shown, mut inside) = (find_usage_ranges(rows), Vec::new(), Vec::new());
    for (index, (row, annotations)) in rendered.enumerate() {
        match ranges.iter().find(|help| help.contains(&index)) {
            None => shown.push(row),
            Some(help) => {
                inside.push(row);
                if index < *help.end() {
                    continue;
                }
                let found = |row_index: usize| entry.find.1.as_ref() == Some(&rows[row_index].0);
                let open = help.clone().any(found);
                let text = (entry.strings.terminal().usage)(inside.len());
                let key = format!("help {}", rows[*help.start()].0);
                let lines = std::mem::take(&mut inside);
                shown.push(html! {
                    <details {key} class="usage" {open}>
                        <summary>{ text }</summary>
                        { for lines }
                    </details>
                });
            }
        }
        shown.extend(annotations);
    }
    shown
}

#[cfg(test)]
mod tests {
    use super::*;
    use session::view::Line;

    fn keyed_rows(lines: &[(LineKind, &str)]) -> Vec<KeyedLine> {
        let row = |(index, (kind, text)): (usize, &(LineKind, &str))| {
            let line = Line {
                id: index as u64,
                kind: *kind,
                text: (*text).to_owned(),
                ..Line::default()
            };
            (index.to_string(), line)
        };
        lines.iter().enumerate().map(row).collect()
    }

    #[test]
    fn only_usage_text_after_an_error_is_folded() {
        let help = [
            (LineKind::Err, "Usage:"),
            (LineKind::Err, "  etcdctl snapshot [command]"),
            (LineKind::Err, ""),
            (LineKind::Err, "Flags:"),
            (LineKind::Err, "  -h, --help"),
        ];
        let command = [(LineKind::Command, "etcdctl snapshot restore a.db")];
        let error = [(LineKind::Err, "Error: unknown flag: --data-dir")];
        let next = [(LineKind::Command, "etcdctl get a")];
        assert_eq!(
            find_usage_ranges(&keyed_rows(&[&command[..], &error, &help, &next].concat())),
            std::slice::from_ref(&(2..=6))
        );
        assert!(find_usage_ranges(&keyed_rows(&[&command[..], &help, &next].concat())).is_empty());
    }
}
