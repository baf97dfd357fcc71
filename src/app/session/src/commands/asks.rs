//! What a line asks of etcdctl, as far as its words alone tell.

use super::bare;
use ::shell::grammar;

/// The command of etcdctl among a line's words.
fn command<'a>(words: &[&'a str]) -> Option<&'a str> {
    let is_command = |word: &&str| ctl::commands().any(|command| command == *word);
    words.iter().copied().find(is_command)
}

/// Whether a line is `etcdctl get` alone: then it prints the keys it finds.
pub fn reads_keys(line: &str) -> bool {
    grammar::words(bare(line)).is_some_and(|texts| command(&texts) == Some("get"))
}

/// A line that watches, from a revision on; none for any other line, and for one that says itself
/// from where.
pub(crate) fn watch_from(line: &str, revision: u64) -> Option<String> {
    let line = bare(line);
    let words = grammar::words(line)?;
    let own =
        |text: &&str| text.starts_with("--rev") || ["-i", "--interactive", "--"].contains(text);
    let begins = command(&words) == Some("watch") && !words.iter().any(own);
    begins.then(|| format!("{line} --rev={revision}"))
}
