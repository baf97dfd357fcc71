//! Programs that are written in the page's editor: a line that names one finds what that shows.

use super::{Action, Host};
use crate::go;

/// Among half-written lines, before the names of edited programs; alone, the one that shows.
pub(crate) const PROGRAM: &str = "go/";

impl Host {
    /// Programs that were edited and are in no file yet, by their names.
    pub(crate) fn edited_programs(&self) -> Vec<(String, String)> {
        let drafts = self.drafts();
        let drafts = drafts.borrow();
        let edited = drafts.iter().filter_map(|(name, text)| {
            let name = name.strip_prefix(PROGRAM)?;
            (!name.is_empty() && !text.is_empty()).then(|| (name.to_owned(), text.clone()))
        });
        edited.collect()
    }

    /// A file of the visit, as text.
    pub(crate) fn file(&self, name: &str) -> Option<String> {
        let bytes = self.read(|session| session.files().read(name.as_bytes()));
        Some(String::from_utf8_lossy(&bytes.ok()?).into_owned())
    }

    /// Writes the programs that lines name into the visit's files, as the editor has them by now.
    pub(super) fn save_programs(&self, lines: &str) {
        let edited = self.edited_programs();
        let is_edited = |name: &str| edited.iter().any(|(other, _)| other == name);
        let mut samples = go::samples();
        samples.retain(|(name, _)| !is_edited(name) && self.file(name).is_none());
        let all = edited.iter().chain(&samples);
        for (name, text) in all.filter(|(name, _)| names(lines, name)) {
            if self.file(name).as_ref() != Some(text) {
                let (path, bytes) = (name.clone(), text.clone().into_bytes().into());
                self.apply(Action::File { path, bytes });
            }
            self.drafts()
                .borrow_mut()
                .remove(&format!("{PROGRAM}{name}"));
        }
    }
}

/// Whether a file's name is a word of these lines.
fn names(lines: &str, name: &str) -> bool {
    let mut words =
        lines.split(|letter: char| letter.is_whitespace() || "<>|;&()'\"".contains(letter));
    words.any(|word| word.strip_prefix("./").unwrap_or(word) == name)
}

#[cfg(test)]
mod tests {
    use super::names;

    #[test]
    fn a_name_is_a_whole_word_of_a_line() {
        for line in ["go run main.go -id=a", "cat ./main.go", "wc <main.go; ls"] {
            assert!(names(line, "main.go"), "{line}");
        }
        assert!(!names("go run domain.go", "main.go"));
    }
}
