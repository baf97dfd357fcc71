//! Go programs in the app's editor. A command that names a program sees the editor's current text.

use super::{Drafts, Host, Input, saved};
use ui_base::{
    go,
    platform::{browser, storage::saved_work::WorkKind},
};

/// The key prefix under which edited Go programs are stored among the drafts. The prefix alone is
/// the key for the program that is open in the editor.
pub const PROGRAM_DRAFT_PREFIX: &str = "go/";

/// The key prefix under which a program's command-line arguments are stored among the drafts.
pub const ARGUMENTS_DRAFT_PREFIX: &str = "arguments/";

/// The panel state that marks a session whose edited programs are in *My work*.
const LISTED_KEY: &str = "programs-listed";

fn edited_programs(drafts: &Drafts) -> Vec<(String, String)> {
    let drafts = drafts.borrow();
    let edited = drafts.iter().filter_map(|(name, text)| {
        let name = name.strip_prefix(PROGRAM_DRAFT_PREFIX)?;
        (!name.is_empty() && !text.is_empty()).then(|| (name.to_owned(), text.clone()))
    });
    edited.collect()
}

/// Adds the edited programs to *My work* that releases up to `206b9e22` stored only with a session.
pub fn list_unlisted_programs(drafts: &Drafts) {
    if saved::read_state(drafts, LISTED_KEY).is_empty() && !browser::is_in_iframe() {
        for (name, text) in edited_programs(drafts) {
            WorkKind::Program.add(&name, &text);
        }
    }
    mark_programs_as_listed(drafts);
}

fn mark_programs_as_listed(drafts: &Drafts) {
    saved::write_state(drafts, LISTED_KEY, "1".to_owned());
}

impl Host {
    /// Saves an edit of a program in *My work*, unless this is an embed. `new` is `None` for a text that
    /// the user did not write, such as a sample.
    pub fn list_program(&self, name: &str, old: &str, new: Option<&str>) {
        if let Some(new) = new.filter(|_| !browser::is_in_iframe()) {
            WorkKind::Program.edit(name, old, new);
        }
        mark_programs_as_listed(&self.drafts());
    }

    /// Returns the drafts that give another session the same Go programs and arguments.
    pub(super) fn program_drafts(&self) -> Vec<(String, String)> {
        let names = self
            .read(|session| session.files().list(b"."))
            .unwrap_or_default();
        let names = names
            .iter()
            .map(|name| String::from_utf8_lossy(name).into_owned());
        let files = names.filter(|name| name.ends_with(".go"));
        let mut all: Vec<_> = files
            .filter_map(|name| {
                Some((
                    format!("{PROGRAM_DRAFT_PREFIX}{name}"),
                    self.read_text_file(&name)?,
                ))
            })
            .collect();
        // Unsaved edits come last, so that they win.
        let is_program = |(key, text): &&(String, String)| {
            !text.is_empty()
                && (key.starts_with(PROGRAM_DRAFT_PREFIX)
                    || key.starts_with(ARGUMENTS_DRAFT_PREFIX))
        };
        all.extend(self.drafts().borrow().iter().filter(is_program).cloned());
        all
    }

    pub(super) fn add_drafts(&self, drafts: Vec<(String, String)>) {
        for (key, text) in drafts {
            *self.drafts().borrow_mut().entry(&key) = text;
        }
        mark_programs_as_listed(&self.drafts());
    }

    /// Returns the file name and source of each program with edits that are not yet saved to a
    /// file.
    pub fn edited_programs(&self) -> Vec<(String, String)> {
        edited_programs(&self.drafts())
    }

    /// Reads a file from the session's filesystem as lossy UTF-8. Returns `None` if it can't be
    /// read.
    pub fn read_text_file(&self, name: &str) -> Option<String> {
        let bytes = self.read(|session| session.files().read(name.as_bytes()));
        Some(String::from_utf8_lossy(&bytes.ok()?).into_owned())
    }

    /// Saves the edited programs and unsaved examples that `lines` mention to the session's
    /// filesystem.
    pub(super) fn save_mentioned_programs(&self, lines: &str) {
        let edited = self.edited_programs();
        let is_edited = |name: &str| edited.iter().any(|(other, _)| other == name);
        let mut samples = go::sample_programs();
        samples.retain(|(name, _)| !is_edited(name) && self.read_text_file(name).is_none());
        let all = edited.iter().chain(&samples);
        for (name, text) in all.filter(|(name, _)| mentions_file(lines, name)) {
            if self.read_text_file(name).as_ref() != Some(text) {
                let (path, bytes) = (name.clone(), text.clone().into_bytes().into());
                self.apply(Input::File { path, bytes });
            }
            self.drafts()
                .borrow_mut()
                .remove(&format!("{PROGRAM_DRAFT_PREFIX}{name}"));
        }
    }
}

/// Returns whether the file `name` appears as a whole argument in the command lines, with or
/// without `./`.
fn mentions_file(lines: &str, name: &str) -> bool {
    let mut tokens = lines.split(|ch: char| ch.is_whitespace() || "<>|;&()'\"".contains(ch));
    tokens.any(|token| token.strip_prefix("./").unwrap_or(token) == name)
}

#[cfg(test)]
mod tests {
    use super::mentions_file;

    #[test]
    fn file_name_must_match_a_whole_argument() {
        for line in ["go run main.go -id=a", "cat ./main.go", "wc <main.go; ls"] {
            assert!(mentions_file(line, "main.go"), "{line}");
        }
        assert!(!mentions_file("go run domain.go", "main.go"));
    }
}
