//! Editing a file from a shell. Commands typed ahead wait until the editor closes. Only saving the
//! file is recorded as a session input.

use super::{Host, Input};
use session::{Refusal, view::LineKind};

/// A file that is open in a shell's editor.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EditedFile {
    pub path: String,
    /// The file's contents when it was opened.
    pub text: String,
    /// Whether the requested editor starts in command mode, as vi does.
    pub is_modal: bool,
}

impl Host {
    /// Returns the file that is being edited in `shell`, if any.
    pub fn edited_file(&self, shell: &str) -> Option<EditedFile> {
        self.inner.typed.borrow().edited_files.get(shell).cloned()
    }

    /// Opens `file` in the shell's editor, starting empty if the file doesn't exist. Prints an
    /// error if the file can't be read as text.
    pub(super) fn open_editor(&self, shell: &str, line: &str, (editor, file): (String, String)) {
        self.print_line(shell, LineKind::Command, line);
        let (path, contents) = self.read(|session| {
            let path = session.resolve_path(shell, &file);
            let contents = session.files().read(path.as_bytes());
            (path, contents)
        });
        let text = match contents {
            Ok(bytes) => {
                String::from_utf8(bytes.to_vec()).map_err(|_| "not a text file".to_owned())
            }
            Err(units::FileError::NotFound) => Ok(String::new()),
            Err(error) => Err(error.to_string()),
        };
        match text {
            Err(error) => {
                self.print_line(shell, LineKind::Err, &format!("{editor}: {path}: {error}"));
            }
            Ok(text) => {
                let modal = editor.starts_with('v') || editor == "nvim";
                let mut typed = self.inner.typed.borrow_mut();
                *typed.edited_files.entry(shell) = EditedFile {
                    path,
                    text,
                    is_modal: modal,
                };
            }
        }
        self.notify_changed();
    }

    /// Saves `text` to the file that is being edited in `shell`. Returns an error if the session
    /// rejects the write.
    pub fn save_edited_file(&self, shell: &str, text: String) -> Result<(), Refusal> {
        let Some(EditedFile { path, .. }) = self.edited_file(shell) else {
            return Ok(());
        };
        let lines = text.lines().count();
        let message = format!("\"{path}\" {lines}L, {}B written", text.len());
        let bytes = text.into_bytes().into();
        self.try_apply(Input::File { path, bytes })?;
        self.print_line(shell, LineKind::Out, &message);
        self.run_lesson_clock_for_command();
        Ok(())
    }

    /// Closes the shell's editor, discarding unsaved changes, and resumes the queued commands.
    pub fn close_editor(&self, shell: &str) {
        self.inner.typed.borrow_mut().edited_files.remove(shell);
        self.process_input_queues();
        self.notify_changed();
        self.request_frame();
    }
}
