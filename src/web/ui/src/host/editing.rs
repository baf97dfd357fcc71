//! A file that is edited in a shell: what is typed behind it waits until it is closed. Only what is
//! saved is an input of the visit.

use super::{Action, Host};
use session::{Refusal, view::LineKind};

/// A file under way.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Editing {
    pub(crate) path: String,
    /// As it was opened.
    pub(crate) text: String,
    /// Whether the editor that was asked for begins with commands, as vi does.
    pub(crate) modal: bool,
}

impl Host {
    /// What is edited in a shell.
    pub(crate) fn editing(&self, shell: &str) -> Option<Editing> {
        self.inner.typed.borrow().editing.get(shell).cloned()
    }

    /// Opens a file, or a new one.
    pub(super) fn edit(&self, shell: &str, line: &str, (editor, file): (String, String)) {
        self.say(shell, LineKind::Command, line);
        let (path, found) = self.read(|session| {
            let path = session.path_in(shell, &file);
            let found = session.files().read(path.as_bytes());
            (path, found)
        });
        let text = match found {
            Ok(bytes) => {
                String::from_utf8(bytes.to_vec()).map_err(|_| "not a text file".to_owned())
            }
            Err(units::FileError::NotFound) => Ok(String::new()),
            Err(why) => Err(why.to_string()),
        };
        match text {
            Err(why) => self.say(shell, LineKind::Err, &format!("{editor}: {path}: {why}")),
            Ok(text) => {
                let modal = editor.starts_with('v') || editor == "nvim";
                let mut typed = self.inner.typed.borrow_mut();
                *typed.editing.entry(shell) = Editing { path, text, modal };
            }
        }
        self.changed();
    }

    /// Writes the file; says why if it can't be written.
    pub(crate) fn write_edited(&self, shell: &str, text: String) -> Result<(), Refusal> {
        let Some(Editing { path, .. }) = self.editing(shell) else {
            return Ok(());
        };
        let lines = text.lines().count();
        let told = format!("\"{path}\" {lines}L, {}B written", text.len());
        let bytes = text.into_bytes().into();
        self.try_apply(Action::File { path, bytes })?;
        self.say(shell, LineKind::Out, &told);
        self.flow_for_more();
        Ok(())
    }

    /// Closes it as it was saved last.
    pub(crate) fn close_edited(&self, shell: &str) {
        self.inner.typed.borrow_mut().editing.remove(shell);
        self.hand_in_typed();
        self.changed();
        self.wake();
    }
}
