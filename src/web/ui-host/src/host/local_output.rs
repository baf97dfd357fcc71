//! Lines that the web app itself prints in a shell's transcript. They are not recorded in the
//! session.

use super::{Host, Session};
use session::{
    Refusal,
    view::{Diagnostic, Line, LineKind},
};

/// The maximum number of app-printed lines that are kept.
const MAX_LOCAL_LINES: usize = 500;

#[derive(Clone, Debug)]
pub struct LocalLine {
    pub shell: String,
    /// The ID of the console entry that the line precedes.
    pub next_entry: u64,
    pub line: Line,
}

impl Host {
    /// Prints a command that the app handles itself, followed by its output `text`.
    pub fn print_local_response(&self, shell: &str, line: &str, text: &str) {
        self.print_line(shell, LineKind::Command, line);
        for line in text.lines() {
            self.print_line(shell, LineKind::Out, line);
        }
        self.notify_changed();
    }

    /// Returns the app's own lines up to the playhead.
    pub fn local_lines(&self) -> Vec<LocalLine> {
        let (now, next_id) = (self.now(), self.read(Session::next_entry_id));
        // With named shells, the `sim seek` that led into the past stays in view.
        let is_shown = |local: &&LocalLine| {
            self.has_named_shells() || (local.line.time <= now && local.next_entry <= next_id)
        };
        let typed = self.inner.typed.borrow();
        typed.local_lines.iter().filter(is_shown).cloned().collect()
    }

    /// Removes the app's own lines from all transcripts.
    pub fn clear_local_lines(&self) {
        self.inner.typed.borrow_mut().local_lines.clear();
    }

    /// Appends a line to a shell's transcript without recording it in the session.
    pub fn print_line(&self, shell: &str, kind: LineKind, text: &str) {
        self.push_local_line(shell, kind, text, None);
    }

    /// Prints the error of a rejected action in a shell's transcript.
    pub(super) fn print_action_error(&self, shell: &str, error: Refusal) {
        let diagnostic = Diagnostic::Refused(None, error);
        let text = diagnostic.to_string();
        self.push_local_line(shell, LineKind::Err, &text, Some((diagnostic, 0)));
    }

    /// Prints a note that the remaining queued commands were dropped.
    pub(super) fn print_skipped_note(&self, shell: &str) {
        let note = ctl::Note::RestSkipped;
        self.print_line(shell, LineKind::Note, &note.to_string());
        let mut typed = self.inner.typed.borrow_mut();
        if let Some(local) = typed.local_lines.back_mut() {
            local.line.note = Some(note);
        }
    }

    fn push_local_line(
        &self,
        shell: &str,
        kind: LineKind,
        text: &str,
        diagnostic: Option<(Diagnostic, usize)>,
    ) {
        let mut typed = self.inner.typed.borrow_mut();
        let id = typed.next_local_line_id;
        typed.next_local_line_id += 1;
        let line = Line {
            id,
            time: self.now(),
            kind,
            text: text.to_owned(),
            objection: diagnostic.map(Box::new),
            ..Line::default()
        };
        let local_lines = &mut typed.local_lines;
        local_lines.push_back(LocalLine {
            shell: shell.to_owned(),
            next_entry: self.read(Session::next_entry_id),
            line,
        });
        if local_lines.len() > MAX_LOCAL_LINES {
            drop(local_lines.pop_front());
        }
    }
}
