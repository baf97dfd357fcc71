//! The selection as the panels see it. One subject is selected at a time, and every panel highlights
//! what relates to it in the same yellow.
//!
//! The selection itself is in [`ui_base::command::UiState`]. Everything here is derived from it.

use std::rc::Rc;

use yew::prelude::*;

use crate::host::{Host, use_host_value};
pub use playground_logic::Subject;
pub use session::view::RequestTrace;
use ui_base::{
    command::{LayoutCommand, PictureTab, UiCommand},
    platform::browser,
};

/// The selected subject that all panels share, with the callback that changes it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SharedSelection {
    /// What the inspector shows. A command or a log entry stands for the first key that it changed.
    pub subject: Option<Subject>,
    /// The step of `trace` that is selected. A key names the revision of its selected change.
    pub traced: Option<Subject>,
    /// The request trace of the selection. Each panel highlights its own part of it.
    pub trace: Rc<RequestTrace>,
    /// The selected change of a key, or else the first change that the traced request made.
    pub change: Option<KeyRevision>,
    /// A callback that selects a subject, or clears the selection.
    pub select: Callback<Option<Subject>>,
}

impl SharedSelection {
    /// Returns the host's selection, with the callback of `self`.
    #[must_use]
    pub fn updated(&self, host: &Host) -> Self {
        let Some(selected) = host.ui().selection().cloned() else {
            return Self {
                select: self.select.clone(),
                ..Self::default()
            };
        };
        let change_of = |subject: &Subject| {
            host.read(|session| subject.change(session, session.best_informed_member()))
        };
        let traced = match selected.is_request() || matches!(selected, Subject::Lease(_)) {
            true => Some(selected.clone()),
            false => change_of(&selected).map(Subject::of_change),
        };
        let target = Subject::trace_target(traced.as_ref());
        let trace = host.read(|session| session.request_trace(&target));
        let first_change = trace.changes.first().cloned();
        Self {
            subject: match selected.is_request() {
                true => first_change.clone().map(Subject::of_change),
                false => Some(selected),
            },
            change: traced.as_ref().and_then(change_of).or(first_change),
            traced,
            trace: Rc::new(trace),
            select: self.select.clone(),
        }
    }

    pub fn is_traced(&self, subject: &Subject) -> bool {
        self.traced.as_ref() == Some(subject)
    }

    /// Returns a callback that selects a step of a request trace, or clears the selection if that step
    /// is already selected.
    pub fn toggle_callback(&self) -> Callback<Subject> {
        let current = self.traced.clone();
        self.select
            .reform(move |next| Some(next).filter(|next| current.as_ref() != Some(next)))
    }
}

/// Returns the host's selection, and rerenders the component when it or its trace changes.
#[hook]
pub fn use_shared_selection(host: &Host) -> SharedSelection {
    let callbacks = use_memo((), |()| {
        let host = host.clone();
        SharedSelection {
            select: Callback::from(move |subject| host.dispatch(UiCommand::Select(subject))),
            ..SharedSelection::default()
        }
    });
    use_host_value(host, move |host| callbacks.updated(host))
}

/// Selects the tab that shows a log entry or a key, and scrolls an entry into view.
pub fn reveal_in_panel(host: &Host, target: &Subject) {
    if let Subject::Entry(index, term) = target {
        let (index, term) = (index.0, term.0);
        host.dispatch(LayoutCommand::SelectTab(PictureTab::Logs));
        browser::reveal_when_rendered(format!(".log [data-index=\"{index}\"][data-of=\"{term}\"]"));
    } else {
        host.dispatch(LayoutCommand::SelectTab(PictureTab::Store));
    }
}

/// A key and one of its revisions.
pub type KeyRevision = (bytes::Bytes, units::Revision);
