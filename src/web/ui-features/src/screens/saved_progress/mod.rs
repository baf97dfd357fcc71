//! The user's progress through each lesson, saved in browser storage and exportable as a file.

mod stored;

use std::{cell::Cell, fmt};

use lesson::{LessonSummary, Track, stored::current_name};
use ui_base::{name_map::NameMap, platform::storage::Key};

/// The first token of a progress file, which identifies the format.
const FILE_HEADER: &str = "etcdscope-lessons";

thread_local! {
    static WRITE_COUNT: Cell<u32> = const { Cell::new(0) };
}

/// The counts by entry name, and the name of the lesson that was opened last. A lesson's entry counts the
/// completed steps from its first on. Each completed step after a gap has an entry of its own.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct SavedProgress(NameMap<usize>, Option<String>);

impl SavedProgress {
    /// Loads the progress from browser storage.
    pub(super) fn load() -> Self {
        let text = Key::LessonProgress.get();
        let Self(done, _) = text.as_deref().and_then(Self::parse).unwrap_or_default();
        Self(
            done,
            Key::LastLesson
                .get()
                .map(|name| current_name(&name).to_owned()),
        )
    }

    pub(super) fn reset() {
        Key::LessonProgress.remove();
        Key::LastLesson.remove();
        WRITE_COUNT.set(WRITE_COUNT.get() + 1);
    }

    /// Returns a number that changes whenever this tab saves progress.
    pub(super) fn version() -> u32 {
        WRITE_COUNT.get()
    }

    /// Parses exported progress. Returns `None` if the text doesn't start with the file header.
    pub(super) fn parse(text: &str) -> Option<Self> {
        let mut tokens = text.split_whitespace();
        if tokens.next() != Some(FILE_HEADER) {
            return None;
        }
        let mut done = NameMap::default();
        for (name, steps) in tokens.filter_map(|token| token.split_once('=')) {
            *done.entry(name) = steps.parse().unwrap_or(0);
        }
        Some(Self(done, None))
    }

    /// Returns the number of completed steps stored under `name`, or 0 if there is no record.
    pub(super) fn stored_step_count(&self, name: &str) -> usize {
        self.0.get(name).copied().unwrap_or(0)
    }

    /// Returns whether each step of a lesson is complete, in its current step order.
    pub(super) fn steps_done(&self, summary: &LessonSummary) -> Vec<bool> {
        let leading = stored::leading_steps(summary, |name| self.stored_step_count(name));
        let is_done =
            |step| step < leading || self.stored_step_count(&step_entry_name(summary, step)) > 0;
        (0..summary.steps).map(is_done).collect()
    }

    pub(super) fn completed_steps(&self, summary: &LessonSummary) -> usize {
        let steps = self.steps_done(summary).into_iter();
        steps.filter(|is_done| *is_done).count()
    }

    pub(super) fn first_unfinished_step(&self, summary: &LessonSummary) -> Option<usize> {
        self.steps_done(summary).iter().position(|is_done| !is_done)
    }

    pub(super) fn is_course_complete(&self) -> bool {
        let is_done = |summary: &LessonSummary| self.completed_steps(summary) == summary.steps;
        super::library::summaries()
            .iter()
            .filter(|summary| summary.track == Track::Core)
            .all(is_done)
    }

    pub(super) fn last_opened(&self) -> Option<&String> {
        self.1.as_ref()
    }

    /// Whether a lesson has completed steps, or was opened last.
    pub(super) fn has_opened(&self, name: &str) -> bool {
        let is_begun = |summary| self.completed_steps(&summary) > 0;
        self.1.as_deref() == Some(name) || super::library::summary(name).is_some_and(is_begun)
    }

    pub(super) fn record_opening(&mut self, summary: &LessonSummary) {
        self.1 = Some(summary.name.clone());
        Key::LastLesson.set(&summary.name);
    }

    /// Records that the user has completed one step of a lesson.
    pub(super) fn record_step(&mut self, summary: &LessonSummary, step: usize) {
        let Some(first) = self
            .first_unfinished_step(summary)
            .filter(|first| *first <= step)
        else {
            return;
        };
        if step > first {
            return self.record_step_count(&step_entry_name(summary, step), 1);
        }
        let done = self.steps_done(summary);
        let next = (step + 1..done.len()).find(|later| !done[*later]);
        let leading = next.unwrap_or(done.len());
        for joined in step..leading {
            self.0.remove(&step_entry_name(summary, joined));
        }
        self.record_step_count(&stored::entry_name(summary), leading);
    }

    /// Saves `steps` as the count for `name`, unless the stored count is already as high.
    pub(super) fn record_step_count(&mut self, name: &str, steps: usize) {
        if steps > self.stored_step_count(name) {
            *self.0.entry(name) = steps;
            WRITE_COUNT.set(WRITE_COUNT.get() + 1);
            Key::LessonProgress.set(&self.to_string());
        }
    }

    /// Merges in progress imported from another browser, keeping the higher count for each lesson.
    pub(super) fn merge(&mut self, other: &Self) {
        for (name, steps) in other.0.iter() {
            self.record_step_count(name, *steps);
        }
    }
}

fn step_entry_name(summary: &LessonSummary, step: usize) -> String {
    format!("{}.{}", stored::entry_name(summary), step + 1)
}

impl fmt::Display for SavedProgress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(FILE_HEADER)?;
        for (name, steps) in self.0.iter() {
            write!(f, "\n{name}={steps}")?;
        }
        f.write_str("\n")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn saved_progress_resumes_at_the_same_step_after_steps_are_reordered() {
        let mut head = lesson::lesson_summaries().remove(0);
        (head.name, head.steps, head.moved) = ("a".to_owned(), 5, vec![1, 3, 4, 5]);
        let saved = |steps| {
            SavedProgress::parse(&format!("{FILE_HEADER} a={steps}"))
                .expect("the progress text is valid")
        };
        assert_eq!(
            [0, 1, 3, 4].map(|steps| saved(steps).completed_steps(&head)),
            [0, 2, 4, 5]
        );
        let mut done = saved(1);
        done.record_step(&head, 2);
        assert_eq!(done.completed_steps(&head), 3);
    }

    #[test]
    fn a_later_step_completes_no_earlier_one() {
        let lesson = super::super::library::summary("core-keys").expect("a lesson");
        let mut saved = SavedProgress::default();
        for step in [3, 0, 2, 0] {
            saved.record_step(&lesson, step);
        }
        let mut saved = SavedProgress::parse(&saved.to_string()).expect("progress");
        assert_eq!(saved.steps_done(&lesson), [true, false, true, true]);
        assert_eq!(saved.first_unfinished_step(&lesson), Some(1));
        saved.record_step(&lesson, 1);
        assert_eq!(saved.to_string(), format!("{FILE_HEADER}\ncore-keys=4\n"));
    }

    #[test]
    fn steps_of_a_retired_lesson_count_for_its_successor() {
        let saved = SavedProgress::parse(&format!("{FILE_HEADER} quorum=2 core-elections=1"))
            .expect("progress");
        let successor = super::super::library::summary("core-elections").expect("a lesson");
        assert_eq!(saved.completed_steps(&successor), 2);
    }

    #[test]
    fn saved_progress_round_trips_and_never_decreases() {
        let mut done = SavedProgress::default();
        for (name, steps) in [("leases", 3), ("leases", 2), ("watch", 1)] {
            done.record_step_count(name, steps);
        }
        assert_eq!(done.stored_step_count("leases"), 3, "less is nothing new");
        let other = SavedProgress::parse("etcdscope-lessons\r\nleases=5\r\nquorum=2\r\n")
            .expect("the text is a progress file");
        done.merge(&other);
        let read =
            SavedProgress::parse(&done.to_string()).expect("formatted progress can be parsed");
        assert_eq!(read, done);
        assert_eq!(
            ["leases", "quorum", "watch", "reads"].map(|text| read.stored_step_count(text)),
            [5, 2, 1, 0]
        );
        assert_eq!(SavedProgress::parse("title en A lesson"), None);
    }
}
