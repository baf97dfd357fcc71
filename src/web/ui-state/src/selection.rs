//! The selection that all panels share, and its history.

use playground_logic::Subject;

/// The maximum number of subjects in the history.
const MAX_HISTORY_LEN: usize = 100;

/// The selected subject. The history works like a browser's, and holds only subjects that have a
/// request trace, because its buttons are in the trace's bar.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Selection {
    current: Option<Subject>,
    history: Vec<Subject>,
    /// The index in `history` of the subject that was selected last.
    cursor: usize,
    /// The member whose store is shown, if the user has chosen one.
    pub member: Option<usize>,
}

impl Selection {
    pub fn current(&self) -> Option<&Subject> {
        self.current.as_ref()
    }

    pub fn previous(&self) -> Option<&Subject> {
        self.history.get(self.cursor.checked_sub(1)?)
    }

    pub fn next(&self) -> Option<&Subject> {
        self.history.get(self.cursor + 1)
    }

    pub(crate) fn select(&mut self, subject: Option<Subject>) {
        if let Some(subject) = &subject
            && subject.is_traceable()
            && self.history.get(self.cursor) != Some(subject)
        {
            self.history.truncate(self.cursor + 1);
            self.history.push(subject.clone());
            let excess = self.history.len().saturating_sub(MAX_HISTORY_LEN);
            self.history.drain(..excess);
            self.cursor = self.history.len() - 1;
        }
        self.current = subject;
    }

    /// Moves through the history, and stops at its ends.
    pub(crate) fn go(&mut self, steps: isize) {
        let last = self.history.len().saturating_sub(1);
        self.cursor = self.cursor.saturating_add_signed(steps).min(last);
        self.current = self.history.get(self.cursor).cloned();
    }
}
