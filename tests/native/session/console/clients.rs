//! The lines that say what happened to a client.

use super::*;

const KEEP_ALIVE: &str = "etcdctl lease keep-alive $LEASE";

/// Enters the lines, lets time pass, and returns the notes in English.
fn notes_after(lines: &[&str], seconds: u64) -> (Session, Vec<String>) {
    let mut session = session_after(lines);
    advance(&mut session, Micros::from_secs(seconds));
    let notes = notes(&session);
    (session, notes)
}

fn notes(session: &Session) -> Vec<String> {
    let notes = session
        .console(&ConsoleQuery::latest(usize::MAX))
        .client_notes;
    notes
        .iter()
        .map(|note| note.event.say(Speech::ENGLISH))
        .collect()
}

#[test]
fn watch_that_moves_misses_nothing() {
    let (mut session, notes) = notes_after(&["watch k", "sim kill infra1"], 5);
    assert_eq!(
        notes,
        ["The watch on `k` moved to infra2, and missed nothing."]
    );
    enter(&mut session, "put k later");
    assert!(session.console_text().contains("PUT\nk\nlater"));
}

#[test]
fn watch_with_one_endpoint_reconnects() {
    let lines = [
        "watch k --endpoints=127.0.0.1:22379",
        "sim kill infra2",
        "sim restart infra2",
    ];
    assert_eq!(
        notes_after(&lines, 10).1,
        ["The watch on `k` reconnected to infra2, and missed nothing."]
    );
}

#[test]
fn watch_that_ends_names_the_revision_to_resume_from() {
    let lines = ["watch k", "put k 1", "sim kill infra2", "sim kill infra3"];
    let (session, notes) = notes_after(&lines, 20);
    assert!(session.jobs().is_empty());
    assert!(
        matches!(&notes[..], [note] if note.ends_with("start it again with `--rev=3`.")),
        "{notes:?}"
    );
}

#[test]
fn renewal_moves_with_its_client() {
    let (_, notes) = notes_after(&["lease grant 10", KEEP_ALIVE, "sim kill infra1"], 10);
    assert_eq!(notes, ["The client that renews lease A moved to infra2."]);
}

#[test]
fn client_gives_up_on_a_lease_that_outlives_it() {
    let lines = [
        "lease grant 10",
        KEEP_ALIVE,
        "sim kill infra2",
        "sim kill infra3",
    ];
    let (mut session, said) = notes_after(&lines, 20);
    assert_eq!(
        said,
        ["The client gave up. Lease A still exists, but nobody renews it."]
    );
    assert_eq!(session.leases().leases.len(), 1);
    let replayed = Session::from_script(&session.script()).expect("the script replays");
    assert_eq!(notes(&replayed), said);
    session
        .seek(session::Seek::To(Micros::from_secs(8)))
        .expect("the time is in the past");
    assert_eq!(notes(&session), [""; 0]);
}

#[test]
fn stopped_client_and_revoked_lease_get_no_note() {
    let mut session = session_after(&[
        "lease grant 10",
        KEEP_ALIVE,
        "watch k",
        "lease revoke $LEASE",
    ]);
    advance(&mut session, Micros::from_secs(20));
    let stop = session.jobs().remove(0).stop;
    session.apply_input(stop).expect("the watch can be stopped");
    advance(&mut session, Micros::from_secs(20));
    assert_eq!(notes(&session), [""; 0]);
}

#[test]
fn question_at_the_prompt_gets_a_hint() {
    let session = session_after(&["why did my lease not expire?"]);
    let entries = entries(&session);
    let line = output_of(&entries[0])
        .expect("a command was typed")
        .command
        .id;
    let hint = session.hint(SHELL, line).expect("there is a hint");
    assert_eq!(hint.why, session::view::HintKind::Question);
}
