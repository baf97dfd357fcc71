//! The order of entries, their revisions, the events and the reasons.

use session::{Seek, play};

use super::*;

#[test]
fn an_expiry_comes_before_the_delete_that_a_watch_prints() {
    let mut session = session_after(&[
        "watch /svc --prefix",
        "lease grant 3",
        "put /svc/a 1 --lease=$LEASE",
    ]);
    advance(&mut session, Micros::from_secs(4));
    assert_eq!(
        transcript(&session)[2..],
        [
            "$ put /svc/a 1 --lease=$LEASE|OK [rev 2]",
            "> watch /svc --prefix|PUT|/svc/a|1",
            "Lease A expired, so etcd deleted `/svc/a`. [rev 3]",
            "> watch /svc --prefix|DELETE|/svc/a|",
        ]
    );
}

#[test]
fn an_ok_comes_after_the_election_that_made_it_possible() {
    let mut session = session_after(&["sim kill infra1", "sim kill infra3"]);
    advance(&mut session, Micros::from_secs(5));
    enter(&mut session, "put a 1 --command-timeout=30s");
    advance(&mut session, Micros::from_secs(1));
    enter(&mut session, "sim restart infra1");
    advance(&mut session, Micros::from_secs(10));
    assert_in_order(
        &session,
        &[
            "Quorum lost",
            "$ put a 1",
            "$ sim restart",
            "Quorum regained",
            "is the leader",
            "30s|OK [rev 2]",
        ],
    );
}

#[test]
fn failed_elections_are_counted_in_one_entry() {
    let mut session = session_after(&["sim kill infra1", "sim kill infra2"]);
    for _ in 0..3 {
        advance(&mut session, Micros::from_secs(5));
        enter(&mut session, "echo still there");
    }
    let all = transcript(&session);
    let failed: Vec<_> = all
        .iter()
        .filter(|entry| entry.contains("votes that it needs"))
        .collect();
    assert!(failed.len() == 1 && failed[0].contains('×'), "{all:#?}");
}

#[test]
fn a_write_that_commits_after_its_client_gave_up_is_an_event() {
    let mut session = session_after(&[
        "sim freeze infra2; sim freeze infra3; put a 1 --endpoints=127.0.0.1:2379 --command-timeout=200ms",
    ]);
    enter(&mut session, "sim thaw infra2");
    assert_in_order(
        &session,
        &[
            "deadline exceeded",
            "$ sim thaw",
            "its client was never told",
        ],
    );
}

#[test]
fn ordinary_commits_are_not_events() {
    let session = session_after(&["put a 1", "get a", "del a"]);
    assert_eq!(
        transcript(&session),
        ["$ put a 1|OK [rev 2]", "$ get a|a|1", "$ del a|1 [rev 3]"]
    );
}

#[test]
fn a_failed_comparison_keeps_the_value_that_it_found() {
    let session = session_after(&[
        "put a red",
        "txn <<EOF\nvalue(\"a\") = \"blue\"\n\nput a green\n\n\nEOF",
        "put a black",
    ]);
    let all = entries(&session);
    let failed = &output_of(&all[1])
        .expect("the transaction is output")
        .failed_comparisons;
    let operands: Vec<_> = failed
        .iter()
        .map(|comparison| (&comparison.expected[..], comparison.found.as_deref()))
        .collect();
    assert_eq!(operands, [(&b"blue"[..], Some(&b"red"[..]))]);
}

#[test]
fn a_lock_shows_no_revision_and_no_transaction() {
    let session = session_after(&["lock job", "lock job"]);
    for entry in entries(&session) {
        let output = output_of(&entry).expect("a lock makes no event");
        assert_eq!((entry.revision, output.failed_comparisons.len()), (None, 0));
    }
}

#[test]
fn entries_survive_their_shell() {
    let mut session = ready_session();
    let name = || "other".to_owned();
    session
        .apply_input(Input::OpenShell { name: name() })
        .expect("the name is free");
    submit(&mut session, "other", "put a 1");
    advance(&mut session, Micros::from_secs(1));
    session
        .apply_input(Input::CloseShell { name: name() })
        .expect("the shell exists");
    assert_eq!(transcript(&session), ["$ put a 1|OK [rev 2]"]);
}

#[test]
fn the_past_shows_later_entries_as_later() {
    let mut session = session_after(&["put a 1", "put a 2", "put a 3"]);
    let before =
        play::position_before_entry(&session, entries(&session)[1].id).expect("it is a command");
    let present = transcript(&session);
    session
        .seek(Seek::At(before))
        .expect("the history is whole");
    let later: Vec<_> = entries(&session)
        .iter()
        .map(|entry| entry.is_later)
        .collect();
    assert_eq!(
        (later, transcript(&session)),
        (vec![false, true, true], present)
    );
}

#[test]
fn only_the_later_commands_of_a_paste_say_that_all_of_it_is_undone() {
    let mut session = session_after(&["put a 1", "put b 1\nput c 1"]);
    let all = entries(&session);
    let is_pasted = |entry| output_of(entry).is_some_and(|output| output.is_pasted);
    assert!(!is_pasted(&all[0]) && is_pasted(&all[2]));
    assert!(play::undo_from_entry(&mut session, all[2].id));
    assert_eq!(transcript(&session), ["$ put a 1|OK [rev 2]"]);
}

#[test]
fn an_undo_knows_whether_it_removed_later_commands_too() {
    let mut session = session_after(&["put a 1", "put a 2", "put a 3"]);
    let all = entries(&session);
    assert!(play::undo_from_entry(&mut session, all[2].id));
    assert!(!play::undid_several_commands(&session));
    assert!(play::undo_from_entry(&mut session, all[0].id));
    assert!(play::undid_several_commands(&session));
}

#[test]
fn a_window_has_the_latest_entries() {
    let session = session_after(&["put a 1", "put a 2", "put a 3"]);
    let window = session.console(&ConsoleQuery::latest(2));
    assert_eq!(
        (&window.entries[..], window.has_earlier),
        (&entries(&session)[1..], true)
    );
}

#[test]
fn watch_event_names_its_revision() {
    let session = session_after(&["etcdctl watch a", "etcdctl put a 1", "etcdctl del a"]);
    let entries = entries(&session);
    let rows = entries
        .iter()
        .filter_map(output_of)
        .flat_map(|output| &output.rows);
    let tagged: Vec<_> = rows
        .filter_map(|row| match row {
            OutputRow::Line(line) => Some((line.text.as_str(), line.did.as_ref()?.revision?)),
            _ => None,
        })
        .collect();
    assert_eq!(tagged, [("PUT", 2), ("DELETE", 3)]);
}
