//! Tests that each entry records its input and its requests, and that nothing is guessed from a
//! command's text.

use session::{Seek, play::position_before_entry, view::RequestKey};

use super::*;

/// Returns the ID of the latest entry whose description contains `text`.
fn id_of(session: &Session, text: &str) -> u64 {
    let all = entries(session);
    let found = all.iter().rfind(|entry| describe(entry).contains(text));
    found
        .unwrap_or_else(|| panic!("no {text:?} in {:#?}", transcript(session)))
        .id
}

/// Returns the input that caused an entry, or the first of those that prepared its shell.
fn input_of(session: &Session, id: u64) -> Option<Input> {
    let at = position_before_entry(session, id)?;
    session.inputs().nth(at.inputs).cloned()
}

fn requests_of(session: &Session, id: u64) -> Vec<RequestKey> {
    let requests = session.requests_of_entry(id);
    requests.iter().map(|request| request.key).collect()
}

fn typed(line: &str) -> Option<Input> {
    let (shell, line) = (SHELL.to_owned(), line.to_owned());
    Some(Input::Submit { shell, line })
}

fn last_fault(session: &Session) -> u64 {
    let all = entries(session);
    let found = all
        .iter()
        .rfind(|entry| matches!(entry.content, EntryContent::Fault(_)));
    found.expect("there is a fault").id
}

#[test]
fn a_fault_belongs_to_the_input_that_injected_it() {
    let mut session = session_after(&["put a 1", "sleep 1; sim kill infra3"]);
    // This input is the latest one when the command's fault happens.
    let clicked = Input::Fault(Fault::Process(1, ProcessFault::Freeze));
    assert_eq!(session.apply_input(clicked.clone()), Ok(()));
    assert_eq!(input_of(&session, last_fault(&session)), Some(clicked));
    advance(&mut session, Micros::from_ms(500));
    assert_eq!(
        input_of(&session, last_fault(&session)),
        typed("sleep 1; sim kill infra3")
    );
}

#[test]
fn a_command_has_the_requests_that_it_has_sent_so_far() {
    let mut session = session_after(&["get x", "put a 1 >/dev/null; sleep 0.3; get a"]);
    let id = id_of(&session, "put a 1");
    let requests = requests_of(&session, id);
    assert_eq!(requests, session.latest_requests());
    assert_eq!(requests.len(), 2);

    let during_sleep = session.now().since(Micros::from_ms(400));
    assert_eq!(session.seek(Seek::To(during_sleep)), Ok(()));
    assert_eq!(requests_of(&session, id), requests[..1]);
    assert_eq!(session.navigate(Navigation::Fork { name: None }), Ok(()));
    assert_eq!(
        session.apply_input(Input::Interrupt {
            shell: SHELL.to_owned()
        }),
        Ok(())
    );
    advance(&mut session, Micros::from_secs(1));
    assert_eq!(requests_of(&session, id), requests[..1]);
}

#[test]
fn a_watch_event_has_the_revision_that_it_shows() {
    let session = session_after(&["put other 1", "watch a", "put a 1"]);
    let requests = requests_of(&session, id_of(&session, "PUT"));
    assert!(
        matches!(requests[..], [RequestKey::Event(_, _, 3)]),
        "{requests:?}"
    );
}

#[test]
fn an_expiry_has_its_log_entry_and_no_input() {
    let mut session = session_after(&["lease grant 2"]);
    advance(&mut session, Micros::from_secs(3));
    let id = id_of(&session, "expired");
    assert_eq!(input_of(&session, id), None);
    assert_eq!(
        requests_of(&session, id),
        [RequestKey::Entry(session.commit_index())]
    );
}

#[test]
fn a_discarded_write_belongs_to_its_command() {
    let put = "put a 1 --endpoints=127.0.0.1:2379 --command-timeout=100ms";
    let mut session = session_after(&["sim isolate infra1", put]);
    advance(&mut session, Micros::from_secs(5));
    enter(&mut session, "sim heal");
    advance(&mut session, Micros::from_secs(2));
    let id = id_of(&session, "discard");
    assert_eq!(input_of(&session, id), typed(put));
    assert_eq!(
        requests_of(&session, id),
        requests_of(&session, id_of(&session, put))
    );
}

#[test]
fn undo_and_an_entry_agree_on_where_a_command_starts() {
    let mut session = session_after(&["watch a"]);
    let shell = SHELL.to_owned();
    assert_eq!(session.apply_input(Input::Interrupt { shell }), Ok(()));
    let before = session.position();
    enter(&mut session, "put b 1");
    let mut undone = session.clone();
    assert!(session::play::undo(&mut undone));
    assert_eq!(undone.position(), before);
    assert_eq!(
        position_before_entry(&session, id_of(&session, "put b 1")),
        Some(before)
    );
}

fn failed_comparison_count(session: &Session) -> usize {
    let all = entries(session);
    all.iter()
        .filter_map(output_of)
        .map(|output| output.failed_comparisons.len())
        .sum()
}

#[test]
fn only_a_transaction_that_the_user_wrote_shows_its_comparisons() {
    let define = "swap() { printf 'value(\"a\") = \"2\"\\n\\n\\n\\n' | etcdctl txn; }";
    assert_eq!(
        failed_comparison_count(&session_after(&["put a 1", define, "swap"])),
        1
    );
}

#[test]
fn help_is_not_folded_but_a_key_named_help_is() {
    let is_folded =
        |session: &Session| last_rows(session).iter().any(|row| row.ends_with(" more)"));
    let fill = "for n in $(seq 20); do put help$n v; done";
    assert!(is_folded(&session_after(&[fill, "get help --prefix"])));
    for line in ["help", "sim", "etcdctl --help", "etcdctl help", "etcdctl"] {
        let session = session_after(&[line]);
        let rows = last_rows(&session);
        assert!(rows.len() > 24 && !is_folded(&session), "{rows:#?}");
    }
}

#[test]
fn a_client_is_drawn_at_the_endpoint_that_a_function_gave_it() {
    let define = "third() { etcdctl --endpoints=127.0.0.1:32379 \"$@\"; }";
    let member = |lines: &[&str]| session_after(lines).client_actors()[0].member;
    assert_eq!(member(&[define, "third get a"]), Some(2));
    assert_eq!(member(&[define, "third get a", "get a"]), Some(0));
}
