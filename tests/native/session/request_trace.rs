//! Tests for request traces: selecting any part of a request (its command, log entry, revision or
//! watch event) finds the whole trace.

use super::*;
use session::view::{RecordKind, RequestTrace, TraceTarget};
use units::{LeaseId, Term};

/// Returns the last transcript line in `shell` that equals `text`, as a trace target.
fn find_transcript_line(session: &Session, shell: &str, text: &str) -> TraceTarget {
    let lines = session.shell_lines_from(shell, 0);
    let line = lines.iter().rfind(|line| line.text == text);
    let line = line.unwrap_or_else(|| panic!("{shell} says {text}")).id;
    TraceTarget::Line {
        shell: shell.to_owned(),
        line,
    }
}

fn open_shell(session: &mut Session, name: &str) {
    let name = name.to_owned();
    session
        .apply_input(Input::OpenShell { name })
        .expect("the shell limit is not reached");
}

fn advance_half_a_second(session: &mut Session) {
    advance(session, Micros::from_ms(500));
}

#[test]
fn selecting_a_put_by_command_log_entry_revision_or_watch_event_gives_the_same_trace() {
    let mut session = ready_session();
    open_shell(&mut session, "watcher");
    submit(&mut session, "watcher", "etcdctl watch hello");
    advance_half_a_second(&mut session);
    submit(&mut session, SHELL, "etcdctl put hello world");
    advance_half_a_second(&mut session);
    let command = find_transcript_line(&session, SHELL, "etcdctl put hello world");
    let event = find_transcript_line(&session, "watcher", "PUT");
    let trace = session.request_trace(&command);
    assert_eq!(
        trace.entry.map(|entry| (entry.0.0, entry.1.0)),
        Some((9, 2))
    );
    assert_eq!((trace.revision, trace.sent), (Some(2), 1));
    assert_eq!(trace.kind, Some(RecordKind::Put));
    let at = Revision { main: 2, sub: 0 };
    assert_eq!(trace.changes, [("hello".into(), at)]);
    assert_eq!(trace.events.len(), 1);
    assert_eq!(trace.lease, None);
    let traced_command = trace.command.as_ref().expect("the trace has a command");
    assert_eq!(traced_command.text, "etcdctl put hello world");
    let TraceTarget::Line { shell, line } = &event else {
        panic!("an event is a line")
    };
    assert!(trace.has_line(shell, *line) && trace.has_entry(Index(9), Term(2)));
    for target in [
        event.clone(),
        TraceTarget::Entry(Index(9), Term(2)),
        TraceTarget::Revision("hello".into(), at),
    ] {
        assert_eq!(session.request_trace(&target), trace, "{target:?}");
    }
}

#[test]
fn selecting_a_lease_shows_the_trace_of_its_grant_and_not_of_its_expiry() {
    let mut session = ready_session();
    let granted = stdout_of(&mut session, "lease grant 5");
    let id = granted
        .split(' ')
        .nth(1)
        .expect("the output has a lease ID")
        .to_owned();
    stdout_of(&mut session, &format!("put --lease={id} job one"));
    let lease = LeaseId(i64::from_str_radix(&id, 16).expect("the lease ID is hexadecimal"));
    let trace = session.request_trace(&TraceTarget::Lease(lease));
    assert_eq!(trace.kind, Some(RecordKind::LeaseGrant));
    assert_eq!(trace.revision, None, "a grant makes no revision");
    assert_eq!(
        trace.command.map(|command| command.text).as_deref(),
        Some("lease grant 5")
    );
    let put = TraceTarget::Revision("job".into(), Revision { main: 2, sub: 0 });
    assert_eq!(session.request_trace(&put).lease, Some(lease));
    advance(&mut session, Micros::from_secs(10));
    let deletion = TraceTarget::Revision("job".into(), Revision { main: 3, sub: 0 });
    let end = session.request_trace(&deletion);
    assert_eq!((end.command, end.lease), (None, Some(lease)));
    assert_eq!(end.kind, Some(RecordKind::LeaseRevoke));
}

#[test]
fn each_event_in_a_watch_response_links_to_its_own_revision() {
    let mut session = ready_session();
    for text in ["put a 'one\ntwo'", "put b x", "del a"] {
        stdout_of(&mut session, text);
    }
    open_shell(&mut session, "watcher");
    submit(
        &mut session,
        "watcher",
        "etcdctl watch \"\" --prefix --rev=2",
    );
    advance_half_a_second(&mut session);
    let revisions: Vec<u64> = session
        .shell_lines_from("watcher", 0)
        .iter()
        .filter(|line| line.kind == LineKind::Out)
        .filter_map(|line| line.did.as_ref()?.revision)
        .collect();
    assert_eq!(revisions, [2, 3, 4]);
    let second = session.request_trace(&TraceTarget::Entry(Index(10), Term(2)));
    assert_eq!((second.revision, second.events.len()), (Some(3), 1));
}

#[test]
fn nonexistent_target_has_an_empty_trace() {
    let session = ready_session();
    let missing_line = TraceTarget::Line {
        shell: "nobody".to_owned(),
        line: 7,
    };
    for target in [
        TraceTarget::Nothing,
        missing_line,
        TraceTarget::Entry(Index(999), Term(2)),
        TraceTarget::Revision("k".into(), Revision { main: 99, sub: 0 }),
    ] {
        assert_eq!(
            session.request_trace(&target),
            RequestTrace::default(),
            "{target:?}"
        );
    }
}

#[test]
fn proposal_has_a_trace_before_it_is_applied() {
    let mut session = ready_session();
    for member in ["infra2", "infra3"] {
        submit(&mut session, SHELL, &format!("sim kill {member}"));
    }
    submit(&mut session, SHELL, "etcdctl put k v");
    advance(&mut session, Micros::from_ms(100));
    let trace = session.request_trace(&find_transcript_line(&session, SHELL, "etcdctl put k v"));
    assert_eq!(trace.entry.map(|entry| entry.0.0), Some(9));
    assert_eq!((trace.revision, trace.applied), (None, None));
}
