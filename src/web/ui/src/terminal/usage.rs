//! The help that a program prints behind an error is folded: the error says enough, and what mends
//! it stands right below.

use std::ops::RangeInclusive;

use yew::prelude::*;

use super::{lines::Keyed, transcript::Transcript};
use session::view::LineKind;

/// Lines of help that take no more room than their fold.
const SHORT: usize = 3;

/// What help begins with, in both releases.
const HEADS: [&str; 3] = ["Usage:", "NAME:", "USAGE:"];

/// The places of the help texts among the rows of a transcript.
pub(super) fn helps(rows: &[Keyed]) -> Vec<RangeInclusive<usize>> {
    let mut helps = Vec::new();
    let printed = |at: usize| matches!(rows[at].1.kind, LineKind::Out | LineKind::Err);
    let is_error = |at: usize| {
        let text = &rows[at].1.text;
        printed(at) && (text.starts_with("Error: ") || text.starts_with("flag provided but"))
    };
    let mut at = 0;
    while at < rows.len() {
        let begins = HEADS.contains(&rows[at].1.text.trim_end()) && printed(at);
        if !begins || at == 0 || !is_error(at - 1) {
            at += 1;
            continue;
        }
        let end = (at..rows.len()).take_while(|next| printed(*next) && !is_error(*next));
        let end = end.last().unwrap_or(at);
        if end - at >= SHORT {
            helps.push(at..=end);
        }
        at = end + 1;
    }
    helps
}

/// The rows as they are shown: each with what stands under it, help in folds of its own. Where the
/// search stands in one, it is open.
pub(super) fn folded(
    transcript: &Transcript<'_>,
    drawn: impl Iterator<Item = (Html, Vec<Html>)>,
) -> Vec<Html> {
    let rows = &transcript.lines.rows;
    let (helps, mut shown, mut inside) = (helps(rows), Vec::new(), Vec::new());
    for (place, (row, under)) in drawn.enumerate() {
        match helps.iter().find(|help| help.contains(&place)) {
            None => shown.push(row),
            Some(help) => {
                inside.push(row);
                if place < *help.end() {
                    continue;
                }
                let found = |at: usize| transcript.find.1.as_ref() == Some(&rows[at].0);
                let open = help.clone().any(found);
                let text = (transcript.words.terminal.usage)(inside.len());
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
        shown.extend(under);
    }
    shown
}

#[cfg(test)]
mod tests {
    use super::*;
    use session::view::Line;

    fn rows(lines: &[(LineKind, &str)]) -> Vec<Keyed> {
        let row = |(place, (kind, text)): (usize, &(LineKind, &str))| {
            let line = Line {
                id: place as u64,
                kind: *kind,
                text: (*text).to_owned(),
                ..Line::default()
            };
            (place.to_string(), line)
        };
        lines.iter().enumerate().map(row).collect()
    }

    #[test]
    fn only_help_behind_an_error_is_folded() {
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
            helps(&rows(&[&command[..], &error, &help, &next].concat())),
            [2..=6]
        );
        assert!(helps(&rows(&[&command[..], &help, &next].concat())).is_empty());
    }
}
