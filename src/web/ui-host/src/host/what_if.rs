//! When the past may be changed, where an edited command is stored, and how its branch is kept.

use super::{Host, PlaybackClock, Session};
use session::Refusal;
use ui_base::command::{ExplanationPath, WhatIf};

/// The panel state with the latest edit: the entry's ID, and the new command from the next line on.
const EDIT_KEY: &str = "what-if";

/// Starts each line of that state in a link's script. Older versions read it as a comment.
const SCRIPT_PREFIX: &str = "#what-if ";

impl Host {
    /// Whether the past may be changed. In a lesson, a task, a puzzle or homework, that could solve it.
    pub fn allows_what_if(&self) -> bool {
        self.allows_explanations() && !self.read(Session::is_guided) && !self.is_display_only()
    }

    /// Stores the text of an edit, or adds the stored one to a path that came from a URL.
    pub(super) fn complete_edit(&self, mut path: ExplanationPath) -> Option<ExplanationPath> {
        self.read(|session| session.editable_entry(path.entry))
            .filter(|_| self.allows_what_if())?;
        let header = format!("{}\n", path.entry);
        match &mut path.what_if {
            Some(WhatIf::Replaced(Some(text))) => self.set_panel_state(EDIT_KEY, header + text),
            Some(WhatIf::Replaced(text)) => {
                *text = Some(self.panel_state(EDIT_KEY).strip_prefix(&header)?.to_owned());
            }
            _ => {}
        }
        Some(path)
    }

    /// Returns the lines that a link's script needs in order to reopen the comparison.
    pub fn edit_for_script(&self) -> String {
        let is_open = self
            .ui()
            .explanation()
            .is_some_and(|path| matches!(path.what_if, Some(WhatIf::Replaced(_))));
        let edit = self.panel_state(EDIT_KEY);
        edit.split('\n')
            .filter(|_| is_open)
            .flat_map(|line| [SCRIPT_PREFIX, line, "\n"])
            .collect()
    }

    pub(super) fn restore_edit_from_script(&self, script: &str) {
        let lines: Vec<&str> = script
            .lines()
            .filter_map(|line| line.strip_prefix(SCRIPT_PREFIX))
            .collect();
        if !lines.is_empty() {
            self.set_panel_state(EDIT_KEY, lines.join("\n"));
        }
    }

    /// Continues from the end of a replay, on a new branch. `heading` says what the comparison has found.
    ///
    /// # Errors
    /// As [`Session::adopt_branch`].
    pub fn keep_replay(&self, replay: &Session, name: &str, heading: &str) -> Result<(), Refusal> {
        let was_past = self.read(Session::is_in_past);
        self.inner.session.borrow_mut().adopt_branch(replay, name)?;
        self.inner.session.borrow_mut().mark_as_comparison(heading);
        self.discard_queued_commands();
        self.begin_navigation();
        self.set_clock(PlaybackClock::forget_history);
        if was_past {
            self.set_clock(PlaybackClock::restore_after_rewind);
        }
        self.notify_changed();
        Ok(())
    }
}
