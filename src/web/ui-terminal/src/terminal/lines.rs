//! The lines of one console entry, and how many of them a screen reader announces.

use session::view::{Line, LineKind};

/// The number of lines of one output that a screen reader announces. The user can still navigate to
/// the rest.
const MAX_ANNOUNCED_LINES: usize = 12;

/// A line and its Yew list key.
pub(super) type KeyedLine = (String, Line);

/// Returns, for each row, how far it is beyond the lines that are announced of the output that was
/// printed at the same time. It is 0 for a row that is announced.
pub(super) fn unannounced_counts(rows: &[KeyedLine]) -> impl Iterator<Item = usize> {
    let is_output = |line: &Line| matches!(line.kind, LineKind::Out | LineKind::Err);
    let (mut burst_time, mut count) = (None, 0_usize);
    rows.iter().map(move |(_, line)| {
        let time = is_output(line).then_some(line.time);
        count = if time.is_some() && time == burst_time {
            count + 1
        } else {
            1
        };
        burst_time = time;
        count.saturating_sub(MAX_ANNOUNCED_LINES)
    })
}
