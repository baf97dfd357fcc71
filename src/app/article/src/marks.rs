//! Signs that a text puts before what commands print, such as `> OK`: they are its own.

use super::plan::{PlannedCommand, Shown};

const MARKS: [&str; 9] = [">>", "=>", "->", "-->", "==>", ">", "→", "⇒", "<-"];

/// What a line has behind a mark.
fn behind<'a>(row: &'a str, mark: &str) -> Option<&'a str> {
    let rest = row.trim_start().strip_prefix(mark)?;
    rest.is_empty()
        .then_some(rest)
        .or_else(|| rest.strip_prefix(' '))
}

/// Takes a mark off, if more outputs have it than lack it: etcd prints none.
pub(super) fn unmark(steps: &mut [PlannedCommand]) {
    // What a transaction prints stands beneath lines that are typed, mostly without a mark.
    let shows = |step: &&PlannedCommand| {
        step.shown == Shown::Beneath
            && !step.printed.is_empty()
            && !step.command.line.contains("txn")
    };
    let shown = steps.iter().filter(shows).count();
    let has = |step: &PlannedCommand, mark: &str| {
        step.printed
            .first()
            .is_some_and(|(_, row)| behind(row, mark).is_some())
    };
    let common = |mark: &&str| {
        steps
            .iter()
            .filter(shows)
            .filter(|step| has(step, mark))
            .count()
            * 2
            > shown
    };
    let Some(mark) = MARKS.into_iter().find(|mark| common(mark)) else {
        return;
    };
    for (_, row) in steps.iter_mut().flat_map(|step| &mut step.printed) {
        if let Some(rest) = behind(row, mark) {
            *row = rest.to_owned();
        }
    }
}
