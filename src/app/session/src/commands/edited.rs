//! `vi FILE`: an editor is whoever draws the shell, so the line is told to it.

use super::bare;
use ::shell::grammar;

/// Editors that people start by their names.
const EDITORS: [&str; 6] = ["vi", "vim", "nvim", "nano", "emacs", "view"];

/// The editor that a line starts, and the file that it opens; none for any other line.
pub fn edited(line: &str) -> Option<(String, String)> {
    let words = grammar::words(bare(line))?;
    let mut words = words.into_iter().skip_while(|word| *word == "sudo");
    let editor = words.next().filter(|word| EDITORS.contains(word))?;
    let mut files = words.filter(|word| !word.starts_with(['-', '+']));
    let file = files.next()?;
    let plain = !file.contains(['|', '>', '<', ';', '&', '*', '$', '`']);
    (plain && files.next().is_none()).then(|| (editor.to_owned(), file.to_owned()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_file_is_opened() {
        let opened = |line: &str| edited(line).map(|(_, file)| file);
        let manifest = "/etc/kubernetes/manifests/etcd.yaml";
        for line in ["vi", "sudo vim +30", "$ nano -w"] {
            let line = format!("{line} {manifest}");
            assert_eq!(opened(&line).as_deref(), Some(manifest), "{line}");
        }
        for line in ["vi", "vi a b", "vi a | cat", "etcdctl put vi a", "vi $FILE"] {
            assert_eq!(opened(line), None, "{line}");
        }
    }
}
