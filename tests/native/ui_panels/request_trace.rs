//! Tests for the request trace bar: the labels and targets of its links.

use bytes::Bytes;
use session::view::{RecordKind, TypedCommand};
use ui_host::follow::{RequestTrace, Subject};
use ui_host::trace_bar::breadcrumbs;
use units::{Index, LeaseId, Revision, Term};

use super::{chinese_strings, english_strings};

const LEASE: LeaseId = LeaseId(0x3269_78ba_c638_650a);

fn sample_put_trace() -> RequestTrace {
    RequestTrace {
        command: Some(TypedCommand {
            shell: "shell 1".to_owned(),
            line: 7,
            text: "etcdctl put --lease=326978bac638650a /svc/web-1 10.0.0.11:9090".to_owned(),
        }),
        entry: Some((Index(28), Term(3))),
        kind: Some(RecordKind::Put),
        revision: Some(14),
        changes: vec![(Bytes::from("/svc/web-1"), Revision { main: 14, sub: 0 })],
        lease: Some(LEASE),
        sent: 2,
        events: vec![("a".to_owned(), 3), ("b".to_owned(), 5)],
        ..RequestTrace::default()
    }
}

fn terminal_line(shell: &str, line: u64) -> Subject {
    let shell = shell.to_owned();
    Subject::Line { shell, line }
}

#[test]
fn trace_of_a_put_lists_command_entry_revision_and_watch_events() {
    let names = |strings| -> Vec<String> {
        let links = breadcrumbs(
            &Subject::Entry(Index(28), Term(3)),
            &sample_put_trace(),
            strings,
        );
        links.into_iter().map(|link| link.0).collect()
    };
    let expected = ["put /svc/web-1", "entry 28", "rev 14", "2 watch events"];
    assert_eq!(names(english_strings()), expected);
    assert_eq!(names(chinese_strings())[3], "2 个监听事件");
}

#[test]
fn watch_events_link_cycles_through_all_events() {
    let next = |thing: &Subject| {
        breadcrumbs(thing, &sample_put_trace(), english_strings())
            .pop()
            .and_then(|link| link.1)
    };
    assert_eq!(
        next(&Subject::Entry(Index(28), Term(3))),
        Some(terminal_line("a", 3))
    );
    assert_eq!(next(&terminal_line("a", 3)), Some(terminal_line("b", 5)));
    assert_eq!(next(&terminal_line("b", 5)), Some(terminal_line("a", 3)));
}

#[test]
fn trace_of_an_expired_lease_has_no_command_link() {
    let trace = RequestTrace {
        command: None,
        kind: Some(RecordKind::LeaseRevoke),
        events: Vec::new(),
        sent: 0,
        ..sample_put_trace()
    };
    let links = breadcrumbs(&Subject::Lease(LEASE), &trace, english_strings());
    let names: Vec<&str> = links.iter().map(|link| link.0.as_str()).collect();
    assert_eq!(
        names,
        ["lease expired", "entry 28", "rev 14", "lease …c638650a"]
    );
    assert_eq!(links[0].1, None, "a sentence leads nowhere");
}
