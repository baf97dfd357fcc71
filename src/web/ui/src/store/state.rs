//! What the user has chosen in the store picture, and how keys and clicks change it. None of this is
//! part of the session.

use bytes::Bytes;

use session::view::{StoreRow, StoreView};

/// A key with the revision of one of its puts or deletions, or a prefix with 0.
pub type Selection = (Bytes, u64);

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct State {
    /// The revision of the read line. `None` is now.
    pub read: Option<u64>,
    /// Whether the pointer holds the read line.
    pub is_dragging: bool,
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
        let until = last.clamp(revision, revision + (last - first));
        self.until = (until < view.revision).then_some(until);
    }

    /// Moves the window, and the read line as far as it must to stay inside.
    pub fn show_until(&mut self, revision: u64, view: &StoreView) {
        let width = view.window.1 - view.window.0;
        let last = revision.max(view.oldest + width).min(view.revision);
        self.until = (last < view.revision).then_some(last);
        self.read = self.read.map(|read| read.clamp(last - width, last));
    }

    /// The last revision of a window of `span` revisions that contains the read line.
    pub fn window_end(&self, span: u64, newest: u64) -> Option<u64> {
        let reach = self.read.map(|read| read + span - 1);
        let end = reach.into_iter().chain(self.until).min();
        end.filter(|end| *end < newest)
    }

    /// Selects a change that was chosen elsewhere, and brings it into the window.
    pub fn reveal(&mut self, (key, revision): Selection, view: &StoreView) {
        let (first, last) = view.window;
        let is_drawn = |row: &StoreRow| row.key == key && row.is_changed_in(revision);
        if revision > last || (revision < first && !view.rows.iter().any(is_drawn)) {
            self.show_until(revision + (last - first) / 2, view);
        }
        if self.read.is_some() {
            self.read_at(revision, view);
        }
        self.selected = Some((key, revision));
    }

    /// Handles a key on the read line's slider. Returns whether it was used. Up and down are not: they
    /// move the focus between the controls of a panel.
    pub fn slider_key(&mut self, key: &str, view: &StoreView) -> bool {
        let current = self
            .read
            .unwrap_or(view.window.1)
            .clamp(view.window.0, view.window.1);
        let revision = match key {
            "ArrowLeft" => current - 1,
            "ArrowRight" => current + 1,
            "PageDown" => current.saturating_sub(10),
            "PageUp" => current + 10,
            "Home" => view.oldest,
            "End" => view.revision,
            "Escape" if self.read.is_some() => view.revision,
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

    /// Handles a key on the lanes. Returns whether it was used. An arrow at the edge is not, so that
    /// it can move the focus to the next control.
    pub fn lanes_key(&mut self, key: &str, view: &StoreView) -> bool {
        let rows = &view.rows;
        let found = self.selected.as_ref().and_then(|(key, revision)| {
            let is_it = |row: &StoreRow| row.key == key && row.prefix.is_some() == (*revision == 0);
            Some((rows.iter().position(is_it)?, *revision))
        });
        let Some((index, revision)) = found else {
            let starts = matches!(key, "ArrowDown" | "ArrowRight" | "Enter" | " ");
            let Some(row) = rows.first().filter(|_| starts) else {
                return false;
            };
            self.selected = Some(nearest(row, view.window.1));
            return true;
        };
        let row = &rows[index];
        let near = if revision == 0 {
            view.window.1
        } else {
            revision
        };
        let mut revisions = row.changes().map(|change| change.main);
        let before = self.selected.clone();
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
        self.selected != before
    }
}

/// The row's last change up to `revision`, or else its newest.
pub fn nearest(row: &StoreRow, revision: u64) -> Selection {
    let before = row.changes().rfind(|change| change.main <= revision);
    let change = before.or(row.newest);
    (row.key.clone(), change.map_or(0, |change| change.main))
}
