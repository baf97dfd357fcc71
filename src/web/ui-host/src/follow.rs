//! The selection as the panels see it. One subject is selected at a time, and every panel highlights
//! what relates to it in the same yellow.
//!
//! The selection itself is in [`ui_base::command::UiState`]. Everything here is derived from it.

use std::rc::Rc;

use yew::prelude::*;

use crate::host::{Host, Session, use_host_value};
pub use playground_logic::Subject;
pub use session::view::{RequestTrace, TraceTarget};
use ui_base::{command::UiCommand, platform::route::Mode};

/// The selected subject and member that all panels share, with the callbacks that change them.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SharedSelection {
    /// What the inspector shows. In the Workbench, a command or a log entry stands for the first key
    /// that it changed.
    pub subject: Option<Subject>,
    /// A callback that selects a subject, or clears the selection.
    pub inspect: Callback<Option<Subject>>,
    /// The step of `trace` that is selected.
    pub selected: TraceTarget,
    /// The request trace of the selection. Each panel highlights its own part of it.
    pub trace: Rc<RequestTrace>,
    /// A callback that selects a step of a request trace.
    pub select: Callback<TraceTarget>,
    /// The step that going back in the history would select, or `TraceTarget::Nothing` if there is
    /// none.
    pub back: TraceTarget,
    pub forward: TraceTarget,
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
        let (ui, is_workbench) = (host.ui(), host.mode() == Mode::Workbench);
        let selection = ui.selection();
        let default_member = || host.read(Session::best_informed_member);
        let member = selection.member.unwrap_or_else(default_member);
        let target = |subject: Option<&Subject>| {
            // Only the Workbench has panels that trace a key or a lease.
            let traced = subject.filter(|subject| is_workbench || subject.is_request());
            traced.map_or(TraceTarget::Nothing, |subject| {
                host.read(|session| subject.trace_target(session, member))
            })
        };
        let selected = target(selection.current());
        let trace = host.read(|session| session.request_trace(&selected));
        let first_change = trace.changes.first().filter(|_| is_workbench);
        let changed_key = first_change.map(|(key, at)| Subject::Key {
            key: key.clone(),
            revision: Some(at.main),
        });
        Self {
            subject: ui.details().cloned().or(changed_key),
            selected,
            trace: Rc::new(trace),
            back: target(selection.previous()),
            forward: target(selection.next()),
            member,
            ..self.clone()
        }
    }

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

/// Returns the host's selection, and rerenders the component when it or its trace changes.
#[hook]
pub fn use_shared_selection(host: &Host) -> SharedSelection {
    let callbacks = use_memo((), |()| {
        let host = host.clone();
        let dispatch = Callback::from(move |command| _ = host.dispatch(&command));
        let inspect = dispatch.reform(UiCommand::Select);
        SharedSelection {
            select: inspect.reform(Subject::of_trace_target),
            inspect,
            select_member: dispatch.reform(UiCommand::SelectMember),
            ..SharedSelection::default()
        }
    });
    use_host_value(host, move |host| callbacks.updated(host))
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
