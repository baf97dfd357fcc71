//! Tests for the history of a key, including a deleted one: search, generations, revisions, diffs,
//! and the command that restores an old value.

use super::*;
use session::{
    Seek,
    view::{DiffKind, RevisionsQuery, diff},
};

const NEWEST: Revision = Revision {
    main: u64::MAX,
    sub: 0,
};

fn keys_matching(session: &Session, filter: &str) -> Vec<String> {
    let options = RevisionsQuery {
        filter: filter.to_owned(),
        ..RevisionsQuery::default()
    };
    let lanes = session.revision_lanes(&options).lanes;
    let name = |key: &[u8]| String::from_utf8_lossy(key).into_owned();
    lanes.iter().map(|lane| name(&lane.key)).collect()
}

#[test]
fn a_deleted_key_is_found_with_all_its_generations() {
    let mut session = ready_session();
    for line in [
        "put /cfg/flag on",
        "put other x",
        "put /cfg/flag off",
        "del /cfg/flag",
        "put /cfg/flag on",
        "del /cfg/ --prefix",
    ] {
        stdout_of(&mut session, line);
    }
    assert_eq!(keys_matching(&session, "flag"), ["/cfg/flag"]);
    assert_eq!(keys_matching(&session, "--prefix /cfg"), ["/cfg/flag"]);
    assert_eq!(keys_matching(&session, "--prefix flag").len(), 0);
    let lane = &session.revisions(0).lanes[0];
    assert!(lane.gone && lane.newest.map(|newest| newest.main) == Some(7));
    assert_eq!(lane.generations, [(2, Some(5)), (6, Some(7))]);
    let detail = session.key_detail(0, b"/cfg/flag", NEWEST);
    let detail = detail.expect("a deleted key has details");
    assert!(detail.tombstone && detail.complete);
    let rows = detail.history.iter();
    let rows: Vec<_> = rows.map(|row| (row.revision.main, row.version)).collect();
    assert_eq!(rows, [(2, 1), (4, 2), (5, 0), (6, 1), (7, 0)]);
    assert!(detail.history.iter().all(|row| row.shell.is_some()));
    let old = session.key_detail(0, b"/cfg/flag", Revision { main: 3, sub: 0 });
    let old = old.expect("the key existed at revision 3");
    assert_eq!((old.value.as_ref(), old.version), (b"on".as_ref(), 1));
}

#[test]
fn key_details_show_the_lease_expiry_before_and_after_it_happens() {
    let mut session = ready_session();
    let granted = stdout_of(&mut session, "lease grant 5");
    let id = granted.split(' ').nth(1).expect("an id");
    stdout_of(&mut session, &format!("put --lease={id} job one"));
    let detail = session
        .key_detail(0, b"job", NEWEST)
        .expect("the key exists");
    let at = detail.runs_out.expect("the lease has an expiry time");
    assert_eq!(
        at,
        session.now() + detail.lease_left.expect("the lease has time left")
    );
    assert_eq!(detail.lessor, "infra1");
    advance(&mut session, Micros::from_secs(10));
    let detail = session
        .key_detail(0, b"job", NEWEST)
        .expect("the expired key has details");
    let last = detail.history.last().expect("a tombstone");
    assert!(last.ran_out && last.shell.is_none() && detail.runs_out.is_none());
}

#[test]
fn key_details_in_a_rewound_session_list_the_changes_that_come_later() {
    let mut session = ready_session();
    stdout_of(&mut session, "put k one");
    let then = session.now();
    advance(&mut session, Micros::from_secs(1));
    stdout_of(&mut session, "put k two");
    stdout_of(&mut session, "put later x");
    session
        .seek(Seek::To(then))
        .expect("the time is within the session's history");
    let lanes = session.revisions(0);
    assert_eq!((lanes.current, lanes.last), (2, 4));
    assert_eq!(lanes.lanes[0].dots.len(), 2, "the future is drawn as well");
    assert_eq!(lanes.lanes[1].newest, None, "later isn't there yet");
    let detail = session.key_detail(0, b"k", NEWEST).expect("the key exists");
    assert_eq!(detail.value.as_ref(), b"one");
    let later = detail.later.iter().map(|row| row.value.as_ref());
    assert_eq!(later.collect::<Vec<_>>(), [b"two"]);
    assert_eq!(session.key_detail(0, b"later", NEWEST), None);
}

#[test]
fn many_keys_are_grouped_by_prefix_with_revision_counts() {
    let mut session = ready_session();
    let lines: Vec<String> = (0..60)
        .map(|number| format!("put /registry/pods/p{number:02} v"))
        .collect();
    submit(&mut session, SHELL, &lines.join("\n"));
    advance(&mut session, Micros::from_secs(10));
    let grouped = session.revisions(0);
    assert!(grouped.tree);
    assert_eq!((grouped.lanes.len(), grouped.lanes[0].group), (1, 60));
    assert_eq!((grouped.lanes_hidden, grouped.found), (0, 60));
    assert_eq!(grouped.lanes[0].counts.iter().sum::<u32>(), 60);
    let options = RevisionsQuery {
        room: 20,
        tree: Some(false),
        ..RevisionsQuery::default()
    };
    let flat = session.revision_lanes(&options);
    assert_eq!(flat.marks, Some(20));
    assert!(flat.columns.is_empty() && flat.lanes.iter().all(|lane| lane.dots.is_empty()));
    let sums = flat
        .lanes
        .iter()
        .map(|lane| lane.counts.iter().sum::<u32>());
    assert!(flat.lanes.len() == 60 && sums.clone().all(|sum| sum == 1));
    let open = RevisionsQuery {
        room: 20,
        flipped: vec!["/registry/pods/".into()],
        ..RevisionsQuery::default()
    };
    let open = session.revision_lanes(&open);
    assert_eq!(open.lanes.len(), 61);
    assert_eq!(
        open.lanes[0].counts.iter().sum::<u32>(),
        60,
        "a group counts its keys"
    );
}

#[test]
fn value_diff_reconstructs_both_the_old_and_the_new_value() {
    let old = br#"{"host": "a", "port": 8080}"#;
    let new = br#"{"host": "b", "port": 9090}"#;
    let runs = diff(old, new);
    let join_without = |skip: DiffKind| -> Vec<u8> {
        let remaining = runs.iter().filter(|(change, _)| *change != skip);
        remaining
            .flat_map(|(_, bytes)| bytes.iter().copied())
            .collect()
    };
    assert_eq!(
        (join_without(DiffKind::New), join_without(DiffKind::Gone)),
        (old.to_vec(), new.to_vec())
    );
    let new: Vec<&[u8]> = runs
        .iter()
        .filter(|(change, _)| *change == DiffKind::New)
        .map(|(_, bytes)| *bytes)
        .collect();
    assert_eq!(new, [b"b".as_ref(), b"9090"]);
    let chinese = diff("版本一".as_bytes(), "版本二".as_bytes());
    assert!(
        chinese
            .iter()
            .all(|(_, bytes)| str::from_utf8(bytes).is_ok()),
        "no character is parted"
    );
    assert_eq!(diff(b"", b"x"), [(DiffKind::New, b"x".as_ref())]);
    assert_eq!(diff(b"aa", b"a").len(), 2);
}
