//! The selection, its history, and what the panels derive from it.

use playground_logic::Subject;
use session::Session;
use ui_base::command::{InspectorTab, LayoutCommand, UiCommand, UiState};
use ui_host::follow::SharedSelection;
use units::{Index, Revision, Term};

use super::host_after;

#[test]
fn back_and_forward_navigate_the_selection_history() {
    use UiCommand::{Select, SelectNext, SelectPrevious};
    let entry = |index| Some(Subject::Entry(Index(index), Term(1)));
    let member = Some(Subject::Member(0));
    let host = host_after(&[]);
    for (step, (command, expected)) in [
        (SelectPrevious, None),
        (Select(entry(1)), entry(1)),
        (Select(entry(2)), entry(2)),
        (Select(entry(3)), entry(3)),
        (SelectPrevious, entry(2)),
        (SelectPrevious, entry(1)),
        (SelectPrevious, entry(1)),
        (SelectNext, entry(2)),
        // Neither clearing the selection nor a subject without a trace changes the history.
        (Select(None), None),
        (Select(member.clone()), member),
        (Select(entry(2)), entry(2)),
        (SelectNext, entry(3)),
        (SelectPrevious, entry(2)),
        // A new selection drops what lay ahead.
        (Select(entry(9)), entry(9)),
        (SelectNext, entry(9)),
        (SelectPrevious, entry(2)),
    ]
    .into_iter()
    .enumerate()
    {
        host.dispatch(command);
        assert_eq!(
            host.ui().selection().current(),
            expected.as_ref(),
            "step {step}"
        );
    }
}

#[test]
fn key_and_its_log_entry_lead_to_each_other_only_in_the_details() {
    let host = host_after(&["put a 1", "put a 2"]);
    host.dispatch(LayoutCommand::SelectTab(InspectorTab::Revisions));
    let select = |subject: &Subject| {
        host.dispatch(UiCommand::Select(Some(subject.clone())));
        SharedSelection::default().updated(&host)
    };
    let key = Subject::Key {
        key: "a".into(),
        revision: Some(2),
    };
    let shared = select(&key);
    assert_eq!(shared.traced, Some(key.clone()));
    let (index, term) = shared.trace.entry.expect("the put has a log entry");
    let entry = Subject::Entry(index, term);
    assert_eq!(select(&entry).subject, Some(key.clone()));

    host.dispatch(LayoutCommand::CloseDetails);
    assert_eq!(select(&entry).subject, None);
    assert_eq!(select(&key).traced, None);
}

#[test]
fn change_is_that_of_the_selected_key_or_the_first_of_the_selected_request() {
    let host = host_after(&["put a 1", "put b 1", "del '' --prefix"]);
    host.dispatch(LayoutCommand::SelectTab(InspectorTab::Revisions));
    let select = |subject: Subject| {
        host.dispatch(UiCommand::Select(Some(subject)));
        SharedSelection::default().updated(&host)
    };
    let deletion = |key: &'static str, sub| (key.into(), Revision { main: 4, sub });
    let shared = select(Subject::latest("b".into()));
    assert_eq!(shared.change, Some(deletion("b", 1)));
    assert!(shared.is_traced(&Subject::of_change(deletion("b", 1))));
    let (index, term) = shared.trace.entry.expect("the deletion has a log entry");
    let shared = select(Subject::Entry(index, term));
    assert_eq!(shared.change, Some(deletion("a", 0)));
}

#[test]
fn another_session_starts_without_a_selection() {
    let host = host_after(&["put a 1"]);
    host.dispatch(UiCommand::Select(Some(Subject::latest("a".into()))));
    host.dispatch(UiCommand::SelectMember(Some(2)));
    host.replace_session(host_after(&[]).read(Session::clone));
    assert_eq!(host.ui().selection(), UiState::default().selection());
}
