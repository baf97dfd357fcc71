//! The selection as the panels see it. One subject is selected at a time, and every panel highlights
//! what relates to it in the same yellow.
//!
//! The selection itself is in [`ui_base::command::UiState`]. Everything here is derived from it.

use std::rc::Rc;

use yew::prelude::*;

use crate::host::{Host, Session, use_host_value};
pub use playground_logic::Subject;
pub use session::view::RequestTrace;
use ui_base::command::UiCommand;

/// The selected subject and member that all panels share, with the callbacks that change them.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SharedSelection {
    /// What the inspector shows. In the details, a command or a log entry stands for the first key
    /// that it changed.
    pub subject: Option<Subject>,
    /// The step of `trace` that is selected. A key names the revision of its selected change.
    pub traced: Option<Subject>,
    /// The request trace of the selection. Each panel highlights its own part of it.
    pub trace: Rc<RequestTrace>,
    /// The selected change of a key, or else the first change that the traced request made.
    pub change: Option<KeyRevision>,
    /// A callback that selects a subject, or clears the selection.
    pub select: Callback<Option<Subject>>,
    /// The step that going back in the history would select.
    pub back: Option<Subject>,
    pub forward: Option<Subject>,
    /// The index of the member whose store is shown. Unless the user chose one, it is the session's
    /// default.
    pub member: usize,
    /// A callback that selects the member whose store is shown. Passing `None` restores the
    /// default.
    pub select_member: Callback<Option<usize>>,
}

impl SharedSelection {
    /// Returns the host's selection, with the callbacks of `self`.
    #[must_use]
    pub fn updated(&self, host: &Host) -> Self {
        let ui = host.ui();
        let has_details = ui.layout().tab.is_some();
        let selection = ui.selection();
        let default_member = || host.read(Session::best_informed_member);
        let member = selection.member.unwrap_or_else(default_member);
        let change_of = |subject: &Subject| host.read(|session| subject.change(session, member));
        let step_of = |subject: &Subject| match subject {
            _ if subject.is_request() => Some(subject.clone()),
            // Only the details trace a key or a lease.
            _ if !has_details => None,
            Subject::Lease(_) => Some(subject.clone()),
            _ => change_of(subject).map(Subject::of_change),
        };
        let traced = selection.current().and_then(step_of);
        let target = Subject::trace_target(traced.as_ref());
        let trace = host.read(|session| session.request_trace(&target));
        let first_change = trace.changes.first().cloned();
        let changed_key = first_change.clone().filter(|_| has_details);
        Self {
            subject: ui
                .details()
                .cloned()
                .or(changed_key.map(Subject::of_change)),
            change: traced.as_ref().and_then(change_of).or(first_change),
            traced,
            trace: Rc::new(trace),
            back: selection.previous().and_then(step_of),
            forward: selection.next().and_then(step_of),
            member,
            ..self.clone()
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
        let dispatch = Callback::from(move |command: UiCommand| host.dispatch(command));
        SharedSelection {
            select: dispatch.reform(UiCommand::Select),
            select_member: dispatch.reform(UiCommand::SelectMember),
            ..SharedSelection::default()
        }
    });
    use_host_value(host, move |host| callbacks.updated(host))
}

/// A key and one of its revisions.
pub type KeyRevision = (bytes::Bytes, units::Revision);
