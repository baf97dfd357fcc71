//! Collapses the usage text that a program prints after an error, so that the error and the hint
//! that fixes it stay close together.

use std::ops::RangeInclusive;

use yew::prelude::*;

use super::{lines::KeyedLine, rows::EntryRows};
use crate::i18n::TerminalStrings as _;
use session::view::OutputRole;

/// Usage text of up to this many lines is not folded, because folding would save no space.
const MAX_UNFOLDED_LINES: usize = 3;

/// Returns the row ranges of the usage texts that follow an error and are long enough to fold.
pub(super) fn find_usage_ranges(rows: &[KeyedLine]) -> Vec<RangeInclusive<usize>> {
    let role = |index: usize| rows[index].1.role;
    let follows_error = |index: &usize| {
        (role(index - 1), role(*index)) == (OutputRole::UsageError, OutputRole::Help)
    };
    let help_from = |start: usize| {
        let help = (start..rows.len()).take_while(|index| role(*index) == OutputRole::Help);
        help.last()
            .filter(|end| end - start >= MAX_UNFOLDED_LINES)
            .map(|end| start..=end)
    };
    (1..rows.len())
        .filter(follows_error)
        .filter_map(help_from)
        .collect()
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

    fn keyed_rows(lines: &[(OutputRole, &str)]) -> Vec<KeyedLine> {
        let row = |(index, (role, text)): (usize, &(OutputRole, &str))| {
            let line = Line {
                id: index as u64,
                role: *role,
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
            (OutputRole::Help, "Usage:"),
            (OutputRole::Help, "  etcdctl snapshot [command]"),
            (OutputRole::Help, ""),
            (OutputRole::Help, "Flags:"),
            (OutputRole::Help, "  -h, --help"),
        ];
        let command = [(OutputRole::Plain, "etcdctl snapshot restore a.db")];
        let error = [(OutputRole::UsageError, "Error: unknown flag: --data-dir")];
        let next = [(OutputRole::Plain, "etcdctl get a")];
        assert_eq!(
            find_usage_ranges(&keyed_rows(&[&command[..], &error, &help, &next].concat())),
            std::slice::from_ref(&(2..=6))
        );
        assert!(find_usage_ranges(&keyed_rows(&[&command[..], &help, &next].concat())).is_empty());
    }
}
