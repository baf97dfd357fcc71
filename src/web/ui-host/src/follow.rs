//! The selection that all panels share. One item is selected at a time, and every panel highlights
//! what relates to it in the same yellow.
//!
//! This is UI state, not session state, so it must never be written to the journal.

use std::rc::Rc;

use yew::prelude::*;

pub use inspect::Subject;
pub use session::view::{RequestTrace, TraceTarget};

/// The selected item and member that all panels share, with the callbacks that change them.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SharedSelection {
    pub selected: TraceTarget,
    /// The request trace of the selected item. Each panel highlights its own part of it.
    pub trace: Rc<RequestTrace>,
    /// The index of the member whose store is shown. Unless the user chose one, it is the session's
    /// default.
    pub member: usize,
    /// A callback that changes the selected item.
    pub select: Callback<TraceTarget>,
    /// The item that going back in the selection history would select, or `TraceTarget::Nothing` if
    /// there is none.
    pub back: TraceTarget,
    pub forward: TraceTarget,
    /// A callback that moves back or forward in the selection history.
    pub navigate: Callback<SelectionAction>,
    /// A callback that selects the member whose store is shown. Passing `None` restores the
    /// default.
    pub select_member: Callback<Option<usize>>,
    /// What the inspector shows. Selecting an item in another panel of the Workbench changes it too.
    pub subject: Option<Subject>,
    /// A callback that opens the inspector on a subject, or closes it.
    pub inspect: Callback<Option<Subject>>,
}

/// The maximum number of items in the selection history.
const MAX_HISTORY_LEN: usize = 100;

/// The history of selected items and the current position in it, like a browser's history.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SelectionHistory {
    items: Vec<TraceTarget>,
    /// The number of items up to and including the current one.
    cursor: usize,
    /// Whether the selection has been cleared. The history is kept.
    is_cleared: bool,
}

/// A change to the selection: selecting an item, or moving through the history.
#[derive(Clone, Debug, PartialEq)]
pub enum SelectionAction {
    Select(TraceTarget),
    Back,
    Forward,
}

impl SelectionHistory {
    /// Returns the selected item, or `TraceTarget::Nothing`.
    #[must_use]
    pub fn current(&self) -> TraceTarget {
        if self.is_cleared {
            return TraceTarget::Nothing;
        }
        self.item_at_cursor(self.cursor)
    }

    /// Returns the item at this 1-based position, or `TraceTarget::Nothing` if there is none.
    fn item_at_cursor(&self, cursor: usize) -> TraceTarget {
        let index = cursor.checked_sub(1);
        index
            .and_then(|index| self.items.get(index))
            .cloned()
            .unwrap_or_default()
    }

    /// Returns the item that an action would select, or `TraceTarget::Nothing` at either end of the
    /// history.
    #[must_use]
    pub fn peek(&self, action: &SelectionAction) -> TraceTarget {
        match action {
            SelectionAction::Select(item) => item.clone(),
            SelectionAction::Back => self.item_at_cursor(self.cursor.saturating_sub(1)),
            SelectionAction::Forward => self.item_at_cursor(self.cursor + 1),
        }
    }
}

impl Reducible for SelectionHistory {
    type Action = SelectionAction;

    fn reduce(self: Rc<Self>, action: SelectionAction) -> Rc<Self> {
        let mut next = (*self).clone();
        next.is_cleared = false;
        match action {
            SelectionAction::Select(TraceTarget::Nothing) => next.is_cleared = true,
            SelectionAction::Select(item) if self.item_at_cursor(self.cursor) == item => {}
            SelectionAction::Select(item) => {
                next.items.truncate(self.cursor);
                next.items.push(item);
                let excess = next.items.len().saturating_sub(MAX_HISTORY_LEN);
                next.items.drain(..excess);
                next.cursor = next.items.len();
            }
            SelectionAction::Back if self.cursor > 1 => next.cursor -= 1,
            SelectionAction::Forward if self.cursor < self.items.len() => next.cursor += 1,
            SelectionAction::Back | SelectionAction::Forward => {}
        }
        Rc::new(next)
    }
}

impl SharedSelection {
    /// Returns a callback that selects an item, or clears the selection if that item is already
    /// selected.
    pub fn toggle_callback(&self) -> Callback<TraceTarget> {
        let current = self.selected.clone();
        self.select.reform(move |next: TraceTarget| {
            if next == current {
                TraceTarget::Nothing
            } else {
                next
            }
        })
    }
}

/// A key and one of its revisions.
pub type KeyRevision = (bytes::Bytes, units::Revision);

/// Returns the selected key revision, or else the first change made by the selected command, entry
/// or lease.
pub fn selected_revision(follow: &SharedSelection) -> Option<KeyRevision> {
    match &follow.selected {
        TraceTarget::Revision(key, revision) => Some((key.clone(), *revision)),
        TraceTarget::Nothing
        | TraceTarget::Line { .. }
        | TraceTarget::Entry(..)
        | TraceTarget::Lease(_) => follow.trace.changes.first().cloned(),
    }
}

/// Returns the subject that stands for the selected item, if any.
pub fn subject_of_item(follow: &SharedSelection) -> Option<Subject> {
    match follow.selected {
        TraceTarget::Lease(lease) => Some(Subject::Lease(lease)),
        _ => selected_revision(follow).map(|(key, at)| Subject::Key {
            key,
            revision: Some(at.main),
        }),
    }
}

/// Returns the item that the other panels highlight for a subject in the store of `member`.
pub fn item_of_subject(
    session: &session::Session,
    member: usize,
    subject: Option<&Subject>,
) -> TraceTarget {
    match subject {
        Some(Subject::Lease(lease)) => TraceTarget::Lease(*lease),
        Some(Subject::Key { key, revision }) => {
            inspect::facts::key_at(session, member, key, *revision)
                .map_or(TraceTarget::Nothing, |detail| {
                    TraceTarget::Revision(detail.key, detail.at)
                })
        }
        _ => TraceTarget::Nothing,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use units::{Index, Term};

    #[test]
    fn back_and_forward_navigate_the_selection_history() {
        let entry = |index| TraceTarget::Entry(Index(index), Term(1));
        let mut history = Rc::new(SelectionHistory::default());
        let mut apply = |action| {
            history = history.clone().reduce(action);
            history.current()
        };
        assert_eq!(apply(SelectionAction::Back), TraceTarget::Nothing);
        for index in 1..=3 {
            assert_eq!(apply(SelectionAction::Select(entry(index))), entry(index));
        }
        assert_eq!(
            [
                apply(SelectionAction::Back),
                apply(SelectionAction::Back),
                apply(SelectionAction::Back)
            ],
            [2, 1, 1].map(entry)
        );
        assert_eq!(apply(SelectionAction::Forward), entry(2));
        assert_eq!(
            apply(SelectionAction::Select(TraceTarget::Nothing)),
            TraceTarget::Nothing
        );
        assert_eq!(
            apply(SelectionAction::Select(entry(2))),
            entry(2),
            "the way stays"
        );
        assert_eq!(apply(SelectionAction::Select(entry(9))), entry(9));
        assert_eq!(
            apply(SelectionAction::Forward),
            entry(9),
            "what was left is forgotten"
        );
        assert_eq!(apply(SelectionAction::Back), entry(2));
    }
}
