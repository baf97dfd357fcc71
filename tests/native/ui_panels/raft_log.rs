//! The Raft log's descriptions of entries, and its keyboard control.

use raft::ProgressState;
use session::view::{self, EntryState, RecordKind};
use ui_cluster::log::{detail, labels, protocol};
use units::{Index, Micros, Term};

use super::{chinese_strings, english_strings};

fn log_entry(index: u64, term: u64, kind: RecordKind, state: EntryState) -> view::Entry {
    view::Entry {
        index: Index(index),
        term: Term(term),
        kind,
        state,
        // In a three-member cluster, the first put is entry 9 and creates revision 2.
        revision: if kind == RecordKind::Put && state == EntryState::Committed {
            Some(index - 7)
        } else {
            None
        },
    }
}

/// Returns the committed entries 1 to `last`: eight startup entries, followed by puts.
fn committed_entries(last: u64) -> Vec<view::Entry> {
    let kind = |index| match index {
        1..=3 => RecordKind::ConfChange,
        4 => RecordKind::Empty,
        5..=7 => RecordKind::Publish,
        8 => RecordKind::ClusterVersion,
        _ => RecordKind::Put,
    };
    let term = |index| if index < 4 { 1 } else { 2 };
    let committed_entry = |index| log_entry(index, term(index), kind(index), EntryState::Committed);
    (1..=last).map(committed_entry).collect()
}

/// Returns the logs of three members. The leader has one uncommitted entry, and the third member
/// also lacks the last committed one.
fn sample_log_view() -> view::Log {
    let row = |member: usize, entries: Vec<view::Entry>, commit: u64| view::LogRow {
        member,
        first: Index(1),
        entries,
        commit: Index(commit),
        applied: Index(commit),
        progress: (member != 0).then_some(view::Progress {
            matched: Index(commit),
            next: Index(commit + 1),
            state: ProgressState::Replicate,
        }),
        dropped: Vec::new(),
    };
    let mut leader_log = committed_entries(10);
    leader_log.push(log_entry(11, 2, RecordKind::Put, EntryState::Appended));
    let mut lagging_log = committed_entries(9);
    lagging_log.push(log_entry(10, 2, RecordKind::Put, EntryState::Missing));
    lagging_log.push(log_entry(11, 2, RecordKind::Put, EntryState::Missing));
    view::Log {
        first: Index(1),
        last: Index(11),
        start: Index(8),
        terms: vec![
            view::TermBand {
                term: Term(1),
                first: Index(1),
                last: Index(3),
                leader: None,
            },
            view::TermBand {
                term: Term(2),
                first: Index(4),
                last: Index(11),
                leader: Some("infra1".to_owned()),
            },
        ],
        rows: vec![
            row(0, leader_log, 10),
            row(1, committed_entries(10), 10),
            row(2, lagging_log, 9),
        ],
        seen_by: Some(0),
        waits: Vec::new(),
    }
}

#[test]
fn entry_aria_label_names_the_kind() {
    let view = sample_log_view();
    let label = |index: usize, strings| {
        let row = &view.rows[0];
        labels::entry_aria_label(
            &view,
            (row, "infra1"),
            (row.entries[index - 1], ""),
            strings,
        )
    };
    assert_eq!(
        [1, 4, 5, 8, 9].map(|index| label(index, english_strings())),
        [
            "entry 1, term 1, conf change",
            "entry 4, term 2, empty",
            "entry 5, term 2, publish",
            "entry 8, term 2, cluster version",
            "entry 9, term 2, put",
        ]
    );
    assert_eq!(label(9, chinese_strings()), "条目 9，任期 2，put");
    let row = &view.rows[0];
    let showing = |index: usize, text| {
        labels::entry_aria_label(
            &view,
            (row, "infra1"),
            (row.entries[index - 1], text),
            english_strings(),
        )
    };
    assert_eq!(showing(9, "put a 1"), "entry 9, term 2, put a 1");
    assert_eq!(
        showing(5, "internal"),
        "entry 5, term 2, internal (publish)"
    );
}

#[test]
fn followed_entry_is_found_by_both_index_and_term() {
    let mut view = sample_log_view();
    view.rows[0].entries[9].term = Term(3);
    let row = |term| detail::locate_entry(&view, (Index(10), Term(term))).map(|(row, _)| row);
    assert_eq!([2, 3, 4].map(row), [Some(1), Some(0), None]);
}

#[test]
fn dropped_entry_is_described_with_its_command_and_time() {
    let entry = view::DroppedEntry {
        index: Index(10),
        term: Term(2),
        asked: "etcdctl put size big".to_owned(),
        at: Micros::from_ms(19_702),
        by: None,
    };
    assert_eq!(
        labels::describe_dropped_entry(&entry, english_strings()),
        "dropped: put size big (entry 10, term 2), 19.702 s"
    );
}

#[test]
fn entry_aria_label_describes_its_state_on_that_member() {
    let mut view = sample_log_view();
    view.rows[1].commit = Index(9);
    view.rows[1].entries[9].state = EntryState::Appended;
    view.rows[1]
        .entries
        .push(log_entry(11, 1, RecordKind::Put, EntryState::Conflict));
    view.rows[2].dropped = vec![view::DroppedEntry {
        index: Index(9),
        term: Term(1),
        asked: "etcdctl put ghost boo".to_owned(),
        at: Micros::from_ms(19_702),
        by: None,
    }];
    for (row, index, name) in [
        (0, 10, "entry 10, term 2, put"),
        (0, 11, "entry 11, term 2, put, not committed"),
        (
            1,
            10,
            "entry 10, term 2, put, committed, but infra2 doesn't know yet",
        ),
        (
            1,
            11,
            "entry 11, term 1, put, about to be overwritten on infra2",
        ),
        (
            2,
            9,
            "entry 9, term 2, put, overwrote put ghost boo from term 1",
        ),
        (2, 10, "entry 10, term 2, put, missing on infra3"),
    ] {
        let (log, member) = (&view.rows[row], format!("infra{}", row + 1));
        let entry = log.entries[index - 1];
        assert_eq!(
            labels::entry_aria_label(&view, (log, &member), (entry, ""), english_strings()),
            name
        );
    }
}

#[test]
fn tab_key_focuses_a_visible_entry() {
    let view = sample_log_view();
    let selected = |index| {
        Some((
            1,
            log_entry(index, 2, RecordKind::Txn, EntryState::Committed),
        ))
    };
    let stop = |selected| protocol::tab_stop_cell(&view, selected, &(5..=10));
    assert_eq!(stop(None), Some((0, Index(10))));
    assert_eq!(stop(selected(7)), Some((1, Index(7))));
    assert_eq!(
        stop(selected(2)),
        Some((0, Index(10))),
        "entry 2 is on another page"
    );
}

#[test]
fn arrow_keys_move_between_entries_and_the_detail_line_describes_them() {
    let view = sample_log_view();
    assert_eq!(
        protocol::target_cell_for_navigation_key("ArrowLeft", (0, Index(1)), &view),
        None
    );
    assert_eq!(
        protocol::target_cell_for_navigation_key("ArrowDown", (1, Index(11)), &view),
        Some((2, Index(11)))
    );
    assert_eq!(
        protocol::target_cell_for_navigation_key("ArrowDown", (0, Index(11)), &view),
        Some((1, Index(10))),
        "infra2 has no #11"
    );
    let missing = log_entry(10, 2, RecordKind::Put, EntryState::Missing);
    let member = |name: &str| view::Member {
        name: name.to_owned(),
        ..view::Member::default()
    };
    let cluster = view::Cluster {
        members: ["infra1", "infra2", "infra3"].map(member).into(),
        ..view::Cluster::default()
    };
    let facts = detail::describe_entry(&view, &cluster, (2, missing), english_strings())
        .expect("the entry is in the view")
        .join(" · ");
    assert_eq!(
        facts,
        "entry 10 · term 2 · put · missing on infra3 · committed on 2 of 3 members, applied on 2"
    );
}
