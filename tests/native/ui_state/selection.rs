//! The selection, and what the panels derive from it.

use playground_logic::Subject;
use session::Session;
use ui_base::command::UiCommand;
use ui_host::follow::SharedSelection;
use units::Revision;

use super::host_after;

#[test]
fn key_and_its_log_entry_lead_to_each_other() {
    let host = host_after(&["put a 1", "put a 2"]);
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
    assert_eq!(select(&entry).subject, Some(key));
}

#[test]
fn change_is_that_of_the_selected_key_or_the_first_of_the_selected_request() {
    let host = host_after(&["put a 1", "put b 1", "del '' --prefix"]);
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
    host.replace_session(host_after(&[]).read(Session::clone));
    assert_eq!(host.ui().selection(), None);
}
