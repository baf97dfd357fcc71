//! The report must not reassure or advise beyond what the file shows.

use bytes::Bytes;
use database::{Advice, Report, text};
use etcd::backend::Bucket;
use sha2::{Digest as _, Sha256};
use units::Speech;

use super::helpers::{DatabaseBuilder, TempFile, run_db, varint_field};
use crate::tier::by_tier;

const NOSPACE: u64 = 1;
const CORRUPT: u64 = 2;

fn alarms(kinds: &[u64]) -> Vec<Bucket> {
    let pair = |kind: &u64| {
        (
            [varint_field(1, 7), varint_field(2, *kind)].concat().into(),
            Bytes::new(),
        )
    };
    vec![Bucket {
        name: "alarm".into(),
        pairs: kinds.iter().map(pair).collect(),
    }]
}

fn with_checksum(database: &[u8]) -> Vec<u8> {
    [database, &Sha256::digest(database)].concat()
}

#[test]
fn no_cleanup_is_offered_under_the_corrupt_alarm() {
    let mut builder = DatabaseBuilder::default();
    builder.put_repeatedly("a", 5_000);
    let report = |kinds| run_db(&builder.build_with(alarms(kinds)), "").out;
    assert!(report(&[NOSPACE]).contains(" etcdctl alarm disarm;;"));
    let corrupt = report(&[NOSPACE, CORRUPT]);
    assert!(
        !corrupt.contains("etcdctl compaction") && corrupt.contains("before any cleanup"),
        "{corrupt}"
    );
}

#[test]
fn alarm_on_a_small_file_points_to_the_quota_before_any_deletion() {
    let mut builder = DatabaseBuilder::default();
    for key in 0..2_000 {
        builder.put(&format!("key/{key}"), [b'v'; 200]);
    }
    let report = run_db(&builder.build_with(alarms(&[NOSPACE])), "").out;
    assert!(
        report.contains("If every member has room, run `etcdctl alarm disarm`"),
        "{report}"
    );
    assert!(!report.contains("is full"), "{report}");
}

#[test]
fn file_near_the_default_quota_gets_a_warning() {
    for advice in [Vec::new(), vec![Advice::default()]] {
        let headline = |file_bytes| {
            let report = Report {
                file_bytes,
                exact: true,
                advice: advice.clone(),
                ..Report::default()
            };
            text::headline(&report, Speech::ENGLISH)
        };
        let near = headline(2_136_000_000);
        assert!(
            near.contains("The default is 2 GiB") && !near.contains("No action"),
            "{near}"
        );
        assert!(headline(1_000_000_000).contains("No action is needed"));
    }
}

#[test]
fn defragmenting_etcd_3_5_comes_with_a_warning() {
    let warns = |release: &str| {
        let report = Report {
            release: release.to_owned(),
            advice: vec![Advice::default()],
            ..Report::default()
        };
        text::format_report("a.db", &report, Speech::ENGLISH).contains("3.5.0 to 3.5.5")
    };
    assert_eq!(["3.5", "3.6"].map(warns), [true, false]);
}

#[test]
fn missing_checksum_is_named_and_a_wrong_one_fails_every_view() {
    let database = DatabaseBuilder::default().put("a", "first").build();
    assert!(run_db(&database, "").out.contains("no checksum"));
    let mut snapshot = with_checksum(&database);
    let exit_codes =
        |snapshot: &[u8]| ["--keys", "--deleted", "a"].map(|view| run_db(snapshot, view).exit_code);
    assert_eq!(exit_codes(&snapshot), [0; 3]);
    *snapshot.last_mut().expect("it is not empty") ^= 1;
    assert_eq!(exit_codes(&snapshot), [1; 3]);
}

#[test]
fn comparison_finds_a_value_that_differs_at_the_same_revision() {
    // The sizes give an inline bucket, a leaf, and overflow pages.
    for (keys, bytes) in [(1, 5), (300, 100), (3, 20_000)] {
        let build = |last: u8| {
            let mut builder = DatabaseBuilder::default();
            for key in 0..keys {
                builder.put(
                    &format!("key/{key}"),
                    [vec![b'v'; bytes], vec![if key == 0 { last } else { 0 }]].concat(),
                );
            }
            builder.build()
        };
        let compare =
            |last| run_db(&build(0), &TempFile::new(&build(last)).0.to_string_lossy()).out;
        assert!(compare(0).starts_with("No differences"));
        assert!(
            compare(1).starts_with("Keys: 0 added, 0 removed, 1 modified."),
            "{}",
            compare(1)
        );
    }
}

#[test]
fn file_with_more_pages_of_roles_than_are_read_is_not_called_damaged() {
    // The full tier goes beyond the limit of 131,072 pages, with two roles on each.
    let (count, is_beyond_limit) = by_tier((1_000_u32, false), (270_000, true));
    let role = Bytes::from(vec![b'r'; 1_900]);
    let pairs = (0..count).map(|number| (number.to_be_bytes().to_vec().into(), role.clone()));
    let roles = Bucket {
        name: "authRoles".into(),
        pairs: pairs.collect(),
    };
    let output = run_db(
        &DatabaseBuilder::default()
            .put("a", "1")
            .build_with(vec![roles]),
        "",
    );
    assert_eq!(
        (
            output.exit_code,
            output.out.contains("At most 131,072 pages")
        ),
        (0, is_beyond_limit),
        "{output:?}"
    );
}
