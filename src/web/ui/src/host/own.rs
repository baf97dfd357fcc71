//! Lines of the page's own in a shell's transcript: they are no part of the visit.

use super::{Host, typed::OwnLine};
use session::{
    Refusal,
    view::{Line, LineKind, Objection},
};

/// The page's own lines kept per shell.
const OWN_MAX: usize = 500;

impl Host {
    /// A line that the page answers itself, at once.
    pub fn answer(&self, shell: &str, line: &str, text: &str) {
        self.say(shell, LineKind::Command, line);
        for line in text.lines() {
            self.say(shell, LineKind::Out, line);
        }
        self.changed();
    }

    /// The page's own lines in a shell's transcript.
    pub(crate) fn own_lines(&self, shell: &str) -> Vec<OwnLine> {
        let typed = self.inner.typed.borrow();
        typed
            .own
            .get(shell)
            .map_or_else(Vec::new, |deques| deques.iter().cloned().collect())
    }

    /// Removes the app's own lines from all transcripts.
    pub(crate) fn clear_own_lines(&self) {
        self.inner.typed.borrow_mut().own = crate::by_name::ByName::default();
    }

    /// Puts a line of the page's own at the end of a transcript.
    pub(crate) fn say(&self, shell: &str, kind: LineKind, text: &str) {
        self.put_line(shell, kind, text, None);
    }

    /// Says there what was refused.
    pub(super) fn say_refused(&self, shell: &str, refusal: Refusal) {
        let objection = Objection::Refused(None, refusal);
        let text = objection.to_string();
        self.put_line(shell, LineKind::Err, &text, Some((objection, 0)));
    }

    /// Notes that queued lines were dropped.
    pub(super) fn say_rest_skipped(&self, shell: &str) {
        let note = ctl::Note::RestSkipped;
        self.say(shell, LineKind::Note, &note.to_string());
        let mut typed = self.inner.typed.borrow_mut();
        if let Some((_, line)) = typed.own.entry(shell).back_mut() {
            line.note = Some(note);
        }
    }

    fn put_line(
        &self,
        shell: &str,
        kind: LineKind,
        text: &str,
        objection: Option<(Objection, usize)>,
    ) {
        let last = self
            .read(|session| session.lines(shell, 0))
            .last()
            .map_or(0, |line| line.id + 1);
        let mut typed = self.inner.typed.borrow_mut();
        let id = typed.own_count;
        typed.own_count += 1;
        let line = Line {
            id,
            time: self.now(),
            kind,
            text: text.to_owned(),
            did: None,
            happening: None,
            note: None,
            objection: objection.map(Box::new),
        };
        let own = typed.own.entry(shell);
        own.push_back((last, line));
        if own.len() > OWN_MAX {
            drop(own.pop_front());
        }
    }
}
