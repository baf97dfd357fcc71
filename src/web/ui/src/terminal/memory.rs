//! What the page remembers of each prompt: the draft, a paste to look at, what Ctrl-L put aside;
//! and the history that all shells share.
//!
//! It is the page's own: it doesn't rewind with virtual time and the session never sees it.

use std::collections::VecDeque;

use super::{hint::Hints, history::History, next::dismissed, otherwise::Other, paste::Pasted};
use crate::{by_name::ByName, host::Drafts};

/// One shell's.
#[derive(Debug, Default)]
struct ShellMemory {
    /// Which line of the history shows, and the draft it covers.
    recalled: Option<(usize, String)>,
    /// Pasted lines that wait for a yes.
    paste: Option<Pasted>,
    /// Lines of the transcript with smaller ids are put aside.
    cleared: u64,
    /// Something was entered, which may come back.
    awaits: bool,
}

/// What is remembered of all shells.
#[derive(Debug)]
pub(super) struct PromptMemory {
    drafts: Drafts,
    places: ByName<ShellMemory>,
    pub(super) history: History,
    /// Whether the next line to try was sent away.
    pub(super) next_off: bool,
    /// What another release of etcd answers otherwise.
    pub(super) others: VecDeque<Other>,
    /// What is known to be wrong with commands, by shell.
    pub(super) hints: ByName<Hints>,
}

impl PromptMemory {
    /// With these lines half written.
    pub(super) fn new(drafts: Drafts) -> Self {
        Self {
            drafts,
            places: ByName::default(),
            history: History::find(),
            next_off: dismissed(),
            others: VecDeque::new(),
            hints: ByName::default(),
        }
    }

    pub(super) fn draft(&self, shell: &str) -> String {
        self.drafts.borrow().get(shell).cloned().unwrap_or_default()
    }

    /// The visitor typed.
    pub(super) fn set_draft(&mut self, shell: &str, draft: String) {
        self.write(shell, draft);
        self.place(shell).recalled = None;
    }

    fn write(&self, shell: &str, draft: String) {
        *self.drafts.borrow_mut().entry(shell) = draft;
    }

    /// Lines were entered: they become history and the prompt is empty.
    pub(super) fn entered(&mut self, shell: &str, lines: &[String]) {
        self.set_draft(shell, String::new());
        self.history.push(lines);
        self.place(shell).awaits = true;
    }

    /// Whether a text that comes back is one that was entered here; only one does.
    pub(super) fn takes_back(&mut self, shell: &str) -> bool {
        std::mem::take(&mut self.place(shell).awaits)
    }

    /// ↑: the line before; none where there is none.
    pub(super) fn older(&mut self, shell: &str) -> Option<String> {
        let place = self.places.entry(shell);
        let at = place
            .recalled
            .as_ref()
            .map_or(self.history.end(), |recalled| recalled.0);
        let at = at.checked_sub(1)?;
        let line = self.history.get(at)?.to_owned();
        let covered = place.recalled.take().map(|recalled| recalled.1);
        let covered = covered.unwrap_or_else(|| self.draft(shell));
        self.place(shell).recalled = Some((at, covered));
        self.write(shell, line.clone());
        Some(line)
    }

    /// ↓: the line after, and after the last the draft that was covered.
    pub(super) fn newer(&mut self, shell: &str) -> Option<String> {
        let place = self.places.entry(shell);
        let (at, covered) = place.recalled.take()?;
        let line = match self.history.get(at + 1) {
            Some(line) => {
                place.recalled = Some((at + 1, covered));
                line.to_owned()
            }
            None => covered,
        };
        self.write(shell, line.clone());
        Some(line)
    }

    /// Pasted lines that wait for a yes.
    pub(super) fn paste(&self, shell: &str) -> Option<&Pasted> {
        self.places.get(shell)?.paste.as_ref()
    }

    /// Lines were pasted.
    pub(super) fn set_paste(&mut self, shell: &str, pasted: Pasted) {
        self.place(shell).paste = Some(pasted);
    }

    /// The pasted lines that wait, to change something.
    pub(super) fn paste_mut(&mut self, shell: &str) -> Option<&mut Pasted> {
        self.place(shell).paste.as_mut()
    }

    /// The pasted lines, no longer waiting.
    pub(super) fn take_paste(&mut self, shell: &str) -> Option<Pasted> {
        self.place(shell).paste.take()
    }

    /// Ctrl-L: everything before this line is put aside.
    pub(super) fn clear(&mut self, shell: &str, next_line: u64) {
        self.place(shell).cleared = next_line;
    }

    /// The first line that isn't put aside.
    pub(super) fn cleared(&self, shell: &str) -> u64 {
        self.places.get(shell).map_or(0, |place| place.cleared)
    }

    fn place(&mut self, shell: &str) -> &mut ShellMemory {
        self.places.entry(shell)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn up_and_down_walk_the_history_and_bring_the_draft_back() {
        let mut memory = PromptMemory::new(Drafts::default());
        memory.entered("a", &["one".to_owned(), "two".to_owned(), "two".to_owned()]);
        memory.set_draft("a", "half".to_owned());
        assert_eq!(memory.older("a").as_deref(), Some("two"));
        assert_eq!(memory.older("a").as_deref(), Some("one"));
        assert_eq!(memory.older("a"), None);
        assert_eq!(memory.newer("a").as_deref(), Some("two"));
        assert_eq!(memory.newer("a").as_deref(), Some("half"));
        assert_eq!(memory.newer("a"), None);
        // Another shell walks the same lines from their end.
        assert_eq!(memory.older("b").as_deref(), Some("two"));
    }
}
