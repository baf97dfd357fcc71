//! What the user has chosen in the store picture, and how keys and clicks change it. None of this is
//! part of the session.

use bytes::Bytes;

use session::view::{StoreRow, StoreView};

/// A key with the `mod_revision` of one of its values, or a prefix with 0.
pub type Selection = (Bytes, u64);

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct State {
    /// The revision of the read line. `None` is now.
    pub read: Option<u64>,
    pub selected: Option<Selection>,
    pub filter: String,
    /// The last revision of the window. `None` follows the newest.
    pub until: Option<u64>,
    pub toggled: Vec<Bytes>,
}

impl State {
    /// Moves the read line, and the window with it. It stops at the compacted revision.
    pub fn read_at(&mut self, revision: u64, view: &StoreView) {
        let revision = revision.clamp(view.oldest, view.revision.max(view.oldest));
        let (first, last) = view.window;
        self.read = (revision < view.revision).then_some(revision);
        if revision < first {
            self.show_until(revision + (last - first), view);
        } else if revision > last {
            self.show_until(revision, view);
        }
    }

    pub fn show_until(&mut self, revision: u64, view: &StoreView) {
        self.until = (revision < view.revision).then_some(revision);
    }

    /// Handles a key on the read line's slider. Returns whether it was used.
    pub fn slider_key(&mut self, key: &str, view: &StoreView) -> bool {
        let current = self
            .read
            .unwrap_or(view.window.1)
            .clamp(view.window.0, view.window.1);
        let revision = match key {
            "ArrowLeft" | "ArrowDown" => current - 1,
            "ArrowRight" | "ArrowUp" => current + 1,
            "PageDown" => current.saturating_sub(10),
            "PageUp" => current + 10,
            "Home" => view.oldest,
            "End" | "Escape" => view.revision,
            _ => return false,
        };
        self.read_at(revision, view);
        true
    }

    /// Selects a value or clears that selection, or opens or closes a prefix.
    pub fn activate(&mut self, row: &StoreRow, revision: u64) {
        if row.prefix.is_none() {
            let selection = Some((row.key.clone(), revision));
            self.selected = selection.clone().filter(|_| self.selected != selection);
        } else if self.toggled.contains(&row.key) {
            self.toggled.retain(|key| *key != row.key);
        } else {
            self.toggled.push(row.key.clone());
        }
    }

    /// Handles a key on the lanes. Returns whether it was used.
    pub fn lanes_key(&mut self, key: &str, view: &StoreView) -> bool {
        let rows = &view.rows;
        let found = self.selected.as_ref().and_then(|(key, revision)| {
            let is_it = |row: &StoreRow| row.key == key && row.prefix.is_some() == (*revision == 0);
            Some((rows.iter().position(is_it)?, *revision))
        });
        let Some((index, revision)) = found else {
            let starts = key.starts_with("Arrow") || key == "Enter";
            self.selected = rows
                .first()
                .filter(|_| starts)
                .map(|row| nearest(row, u64::MAX));
            return starts;
        };
        let row = &rows[index];
        let near = if revision == 0 { u64::MAX } else { revision };
        let mut revisions = row.values.iter().map(|value| value.mod_revision);
        let along = |other: Option<u64>| (row.key.clone(), other.unwrap_or(revision));
        self.selected = match key {
            "ArrowUp" => Some(nearest(&rows[index.saturating_sub(1)], near)),
            "ArrowDown" => Some(nearest(rows.get(index + 1).unwrap_or(row), near)),
            "ArrowLeft" => Some(along(revisions.rfind(|other| *other < revision))),
            "ArrowRight" => Some(along(revisions.find(|other| *other > revision))),
            "Escape" => None,
            "Enter" | " " => {
                self.activate(row, revision);
                return true;
            }
            _ => return false,
        };
        true
    }
}

/// The row's last value that was written by `revision`, or else its first.
fn nearest(row: &StoreRow, revision: u64) -> Selection {
    let before = row
        .values
        .iter()
        .rfind(|value| value.mod_revision <= revision);
    let value = before.or(row.values.first());
    (row.key.clone(), value.map_or(0, |value| value.mod_revision))
}
