//! The command history that ↑ and Ctrl-R browse, including commands from earlier sessions.
//!
//! All shells share one history. If browser storage is unavailable, it lasts only for the current
//! session.

use ui_base::platform::storage::Key;

/// The maximum number of commands in the history.
const MAX_ENTRIES: usize = 500;
/// The size of the longest command that is saved for later sessions, in bytes.
const MAX_STORED_ENTRY_BYTES: usize = 1_000;
/// Stands for a line break inside a stored entry, because a line feed separates the entries.
const STORED_LINE_BREAK: &str = "\r";

/// The command history. Each entry keeps its number when older entries are dropped.
#[derive(Debug)]
pub(super) struct History {
    lines: Vec<String>,
    first_number: usize,
}

impl History {
    /// Loads the history that earlier sessions saved.
    pub(super) fn load() -> Self {
        Self {
            lines: load_stored_entries(),
            first_number: 0,
        }
    }

    /// Appends commands to the history and saves them in browser storage.
    pub(super) fn push(&mut self, lines: &[String]) {
        let lines = &lines[lines.len().saturating_sub(MAX_ENTRIES)..];
        append_entries(&mut self.lines, lines);
        self.first_number += drop_oldest_entries(&mut self.lines);
        // Reload first, because another browser tab may have saved commands in the meantime.
        let mut saved = load_stored_entries();
        append_entries(&mut saved, lines);
        saved.retain(|text| text.len() <= MAX_STORED_ENTRY_BYTES);
        drop_oldest_entries(&mut saved);
        for entry in &mut saved {
            *entry = entry.replace('\n', STORED_LINE_BREAK);
        }
        Key::CommandHistory.set(&saved.join("\n"));
    }

    /// Returns the number that the next entry will get.
    pub(super) fn end_number(&self) -> usize {
        self.first_number + self.lines.len()
    }

    /// Returns the entry with the given number, if it is still in the history.
    pub(super) fn get(&self, number: usize) -> Option<&str> {
        let at = number.checked_sub(self.first_number)?;
        self.lines.get(at).map(String::as_str)
    }

    /// Returns the number of the newest entry that contains `text` and is older than entry
    /// `before`.
    pub(super) fn search(&self, text: &str, before: usize) -> Option<usize> {
        (self.first_number..before.min(self.end_number()))
            .rev()
            .find(|number| self.get(*number).is_some_and(|entry| entry.contains(text)))
    }
}

fn load_stored_entries() -> Vec<String> {
    let text = Key::CommandHistory.text();
    let mut lines = Vec::new();
    let entries = text
        .lines()
        .map(|line| line.replace(STORED_LINE_BREAK, "\n"));
    append_entries(&mut lines, entries);
    drop_oldest_entries(&mut lines);
    lines
}

/// Appends entries, skipping blank ones and consecutive duplicates.
fn append_entries(lines: &mut Vec<String>, more: impl IntoIterator<Item = impl AsRef<str>>) {
    for line in more {
        let line = line.as_ref();
        let is_repeat = lines.last().is_some_and(|text| text == line);
        if !is_repeat && !line.trim().is_empty() {
            lines.push(line.to_owned());
        }
    }
}

/// Drops the oldest entries beyond `MAX_ENTRIES` and returns how many were dropped.
fn drop_oldest_entries(lines: &mut Vec<String>) -> usize {
    let surplus = lines.len().saturating_sub(MAX_ENTRIES);
    drop(lines.drain(..surplus));
    surplus
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn large_paste_keeps_history_bounded_and_numbers_stable() {
        let mut history = History::load();
        history.push(&["put a 1".to_owned()]);
        let lines: Vec<String> = (0..10_000)
            .map(|number| format!("put k{number} v"))
            .collect();
        history.push(&lines);
        assert_eq!(history.lines.len(), MAX_ENTRIES);
        assert_eq!(history.get(history.end_number() - 1), Some("put k9999 v"));
        assert_eq!(history.get(0), None);
    }

    #[test]
    fn search_finds_matches_from_newest_to_oldest() {
        let mut history = History::load();
        let lines = ["put a 1", "get a", "put b 2", "put b 2", " "];
        history.push(&lines.map(str::to_owned));
        let newest = history
            .search("put", history.end_number())
            .expect("two entries match");
        assert_eq!(history.get(newest), Some("put b 2"));
        let older = history
            .search("put", newest)
            .expect("an older entry matches");
        assert_eq!(history.get(older), Some("put a 1"));
        assert_eq!(history.search("put", older), None);
    }
}
