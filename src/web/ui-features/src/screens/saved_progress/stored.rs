//! Finds a lesson's completed steps among the entries that any release has stored. The entries themselves are
//! never rewritten.

use lesson::{LessonSummary, stored::RETIRED_LESSONS};

/// Returns the name under which a lesson's completed steps are stored. A lesson whose steps were reordered
/// gets the suffix `@2`, because counts under its plain name refer to the order in which it was first released.
pub(super) fn entry_name(summary: &LessonSummary) -> String {
    let suffix = if summary.moved.is_empty() { "" } else { "@2" };
    format!("{}{suffix}", summary.name)
}

/// Returns how many of a lesson's first steps are complete. `stored` returns the count under a name. The steps of
/// a retired lesson count for its successor.
pub(super) fn leading_steps(summary: &LessonSummary, stored: impl Fn(&str) -> usize) -> usize {
    let retired = RETIRED_LESSONS
        .iter()
        .filter(|(_, successor)| *successor == summary.name);
    let inherited = retired.map(|(name, _)| stored(name).max(stored(&format!("{name}@2"))));
    let own = summary
        .current_index(stored(&summary.name))
        .max(stored(&entry_name(summary)));
    inherited.fold(own, usize::max).min(summary.steps)
}
