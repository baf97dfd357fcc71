//! How far the visitor has come in each lesson, as the browser keeps it and as a file.

use std::fmt;

use crate::{browser, by_name::ByName};

/// Where it is kept.
const KEY: &str = "etcdscope.lessons";

/// The first word of the file.
const HEAD: &str = "etcdscope-lessons";

/// Steps done, by the lesson's name.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct StepsDone(ByName<usize>);

impl StepsDone {
    /// What the browser keeps.
    pub(super) fn find() -> Self {
        let text = browser::stored(KEY);
        text.as_deref().and_then(Self::read).unwrap_or_default()
    }

    /// What a text tells; none if it is no such file.
    pub(super) fn read(text: &str) -> Option<Self> {
        let mut words = text.split_whitespace();
        if words.next() != Some(HEAD) {
            return None;
        }
        let mut done = ByName::default();
        for (name, steps) in words.filter_map(|word| word.split_once('=')) {
            *done.entry(name) = steps.parse().unwrap_or(0);
        }
        Some(Self(done))
    }

    /// Steps done of a lesson.
    pub(super) fn of(&self, name: &str) -> usize {
        self.0.get(name).copied().unwrap_or(0)
    }

    /// Keeps the most that was done of a lesson.
    pub(super) fn note(&mut self, name: &str, steps: usize) {
        if steps > self.of(name) {
            *self.0.entry(name) = steps;
            browser::store(KEY, &self.to_string());
        }
    }

    /// Adds what another browser knew.
    pub(super) fn add(&mut self, other: &Self) {
        for (name, steps) in other.0.iter() {
            self.note(name, *steps);
        }
    }
}

impl fmt::Display for StepsDone {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(HEAD)?;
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
    fn what_was_done_comes_back_and_only_grows() {
        let mut done = StepsDone::default();
        for (name, steps) in [("leases", 3), ("leases", 2), ("watch", 1)] {
            done.note(name, steps);
        }
        assert_eq!(done.of("leases"), 3, "less is nothing new");
        let other =
            StepsDone::read("etcdscope-lessons\r\nleases=5\r\nquorum=2\r\n").expect("it is one");
        done.add(&other);
        let read = StepsDone::read(&done.to_string()).expect("its own text");
        assert_eq!(read, done);
        assert_eq!(
            ["leases", "quorum", "watch", "reads"].map(|text| read.of(text)),
            [5, 2, 1, 0]
        );
        assert_eq!(StepsDone::read("title en A lesson"), None);
    }
}
