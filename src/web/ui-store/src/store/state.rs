//! The UI state of the store diagram, and how key presses and clicks change it. This state is not
//! part of the session.

use bytes::Bytes;

use playground_logic::{Subject, forecast::HORIZON_SECS};
use session::model::{Row, StoreModel};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DiagramState {
    /// The past revision that the user is reading at. `None` means the current revision.
    pub read: Option<u64>,
    /// How many seconds the user looks ahead. It is never set together with `read`.
    pub ahead: Option<u64>,
    /// Whether the user is dragging the handle that sets those two.
    pub is_dragging: bool,
    /// A key that was selected elsewhere, and would have had no row.
    pub pinned: Option<Bytes>,
    pub filter: String,
    /// The last visible revision, or `None` to keep showing the newest one.
    pub until: Option<u64>,
    pub toggled_prefixes: Vec<Bytes>,
}

/// Returns the number of revisions by which a window that has no gaps can end after its start.
const fn window_width(view: &StoreModel) -> u64 {
    (view.columns.len() as u64).saturating_sub(1)
}

impl DiagramState {
    /// Makes the diagram read at `revision`, clamped to the readable revisions, and scrolls the
    /// visible range to include that revision.
    pub fn set_read_revision(&mut self, revision: u64, view: &StoreModel) {
        let revision = revision.clamp(view.oldest, view.revision.max(view.oldest));
        let (first, last) = view.window;
        (self.read, self.ahead) = ((revision < view.revision).then_some(revision), None);
        let until = if revision < first {
            revision + window_width(view)
        } else {
            last.max(revision)
        };
        self.until = (until < view.revision).then_some(until);
    }

    /// Looks this many seconds ahead, up to the horizon. Zero is the present.
    pub fn look_ahead(&mut self, seconds: u64) {
        (self.read, self.until) = (None, None);
        self.ahead = (seconds > 0).then_some(seconds.min(HORIZON_SECS));
    }

    /// Scrolls the visible range so that it ends at `revision`, and clamps the revision being read
    /// to that range.
    pub fn set_window_end(&mut self, revision: u64, view: &StoreModel) {
        let width = window_width(view);
        let last = revision.max(view.oldest + width).min(view.revision);
        (self.until, self.ahead) = ((last < view.revision).then_some(last), None);
        self.read = self
            .read
            .map(|read| read.clamp(last.saturating_sub(width), last));
    }

    /// Gives the selected subject a row, and scrolls it into the visible range.
    pub fn reveal(&mut self, subject: Option<&Subject>, view: &StoreModel) {
        match subject {
            Some(Subject::Key { key, revision }) => {
                let row = view
                    .rows
                    .iter()
                    .find(|row| row.key == key && row.group.is_none());
                if row.is_none_or(|row| row.is_in_collapsed_group) {
                    self.pinned = Some(key.clone());
                }
                let (first, last) = view.window;
                if let Some(at) = revision.or_else(|| Some(row?.newest?.main)) {
                    let is_drawn = row.is_some_and(|row| row.is_changed_in(at));
                    if at > last || (at < first && !is_drawn) {
                        self.set_window_end(at + window_width(view) / 2, view);
                    }
                }
                // The handle moves to the selected change, unless that is already the one that it reads.
                let newest = row.and_then(|row| row.newest).map(|newest| newest.main);
                if let Some(revision) = self
                    .read
                    .and_then(|read| revision.or(newest.filter(|newest| *newest > read)))
                {
                    self.set_read_revision(revision, view);
                }
            }
            Some(Subject::Revision(revision)) => self.set_read_revision(*revision, view),
            None => self.pinned = None,
            Some(_) => {}
        }
    }

    /// Handles a key press on the handle. `future_step` is the number of seconds that an arrow key
    /// moves it to the right of the present, if it can go there. Returns whether the key was handled.
    /// The up and down arrows are not, because they move the focus between a panel's controls.
    pub fn handle_slider_key(
        &mut self,
        key: &str,
        view: &StoreModel,
        future_step: Option<u64>,
    ) -> bool {
        let current = self
            .read
            .unwrap_or(view.window.1)
            .clamp(view.window.0, view.window.1);
        let columns: i64 = match key {
            "ArrowLeft" => -1,
            "ArrowRight" => 1,
            // These keys belong to the clicker.
            "PageDown" | "PageUp" if ui_base::platform::browser::is_presenting() => return false,
            "PageDown" => -10,
            "PageUp" => 10,
            "Home" | "End" => {
                self.set_read_revision(
                    if key == "Home" {
                        view.oldest
                    } else {
                        view.revision
                    },
                    view,
                );
                return true;
            }
            "Escape" if self.read.or(self.ahead).is_some() => {
                self.look_ahead(0);
                return true;
            }
            _ => return false,
        };
        if let Some(step) = future_step
            .filter(|_| self.ahead.is_some() || (columns > 0 && current == view.revision))
        {
            self.look_ahead(
                self.ahead
                    .unwrap_or(0)
                    .saturating_add_signed(columns * step.cast_signed()),
            );
            return true;
        }
        // Beyond the window, the handle moves by one revision per column.
        let target = view.column_of(current) as i64 + columns;
        let nearest = target.clamp(0, window_width(view).cast_signed());
        self.set_read_revision(
            view.columns[nearest as usize].saturating_add_signed(target - nearest),
            view,
        );
        true
    }

    /// Expands or collapses a group.
    pub fn toggle_group(&mut self, prefix: &Bytes) {
        if self.toggled_prefixes.contains(prefix) {
            self.toggled_prefixes.retain(|other| other != prefix);
        } else {
            self.toggled_prefixes.push(prefix.clone());
        }
    }

    /// Handles a key press while the diagram's rows have the focus. Returns whether the key was
    /// handled. An arrow key at the edge is not handled, so that it can move the focus to the next
    /// control. The watches and the leases follow the last row.
    pub fn handle_key_press_on_rows(
        &mut self,
        key: &str,
        selected: &mut Option<Subject>,
        view: &StoreModel,
    ) -> bool {
        let found = selected
            .as_ref()
            .and_then(|subject| find_row(view, subject));
        let near = found
            .and_then(|(_, revision)| revision)
            .unwrap_or(view.window.1);
        let rows = view.rows.iter().map(|row| nearest_change(row, near));
        let watches = view.activity.watches.iter().map(Subject::of_watch);
        let stops: Vec<Subject> = rows
            .chain(watches)
            .chain(view.leases.iter().map(|lease| Subject::Lease(lease.id)))
            .collect();
        let index = found.map(|(index, _)| index).or_else(|| {
            stops
                .iter()
                .position(|stop| Some(stop) == selected.as_ref())
        });
        let row = found.map(|(index, _)| &view.rows[index]);
        let changes = || {
            row.into_iter()
                .flat_map(Row::changes)
                .map(|change| change.main)
        };
        let next = match (key, index) {
            ("Escape", _) => return selected.take().is_some(),
            ("ArrowDown" | "ArrowRight" | "Enter" | " ", None) => stops.first().cloned(),
            ("ArrowUp", Some(index)) => index.checked_sub(1).map(|index| stops[index].clone()),
            ("ArrowDown", Some(index)) => stops.get(index + 1).cloned(),
            ("ArrowLeft", Some(_)) => match &*selected {
                Some(Subject::Lease(lease)) => view
                    .rows
                    .iter()
                    .find(|row| row.lease == Some(*lease))
                    .map(|row| nearest_change(row, near)),
                _ => row
                    .zip(changes().rfind(|other| *other < near))
                    .map(|(row, revision)| change_of(row, revision)),
            },
            ("ArrowRight", Some(_)) => row.and_then(|row| {
                let later = changes().find(|other| *other > near);
                later
                    .map(|revision| change_of(row, revision))
                    .or(row.lease.map(Subject::Lease))
            }),
            ("Enter" | " ", Some(_)) => {
                let group = row.filter(|row| row.group.is_some());
                return group.map(|row| self.toggle_group(&row.key)).is_some();
            }
            _ => None,
        };
        next.map(|subject| *selected = Some(subject)).is_some()
    }
}

/// Returns the index of a subject's row and, for a key, the revision of the selected change.
pub(super) fn find_row(view: &StoreModel, subject: &Subject) -> Option<(usize, Option<u64>)> {
    let (key, revision, is_group) = match subject {
        Subject::Key { key, revision } => (key, *revision, false),
        Subject::Prefix(prefix) => (prefix, None, true),
        _ => return None,
    };
    let index = view
        .rows
        .iter()
        .position(|row| row.key == key && row.group.is_some() == is_group)?;
    Some((
        index,
        revision.or(view.rows[index].newest.map(|change| change.main)),
    ))
}

/// Returns the subject for a row's change. The selection of the latest change follows later ones.
pub(super) fn change_of(row: &Row, revision: u64) -> Subject {
    let is_latest = row.newest.is_some_and(|newest| newest.main == revision);
    Subject::Key {
        key: row.key.clone(),
        revision: (!is_latest).then_some(revision),
    }
}

/// Returns the row's last change at or before `revision`, falling back to its newest change.
pub(super) fn nearest_change(row: &Row, revision: u64) -> Subject {
    match row.changes().rfind(|change| change.main <= revision) {
        _ if row.group.is_some() => Subject::Prefix(row.key.clone()),
        Some(change) => change_of(row, change.main),
        None => Subject::latest(row.key.clone()),
    }
}
