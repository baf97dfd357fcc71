//! Tests for sessions whose members start from a real etcd database ("Rehearse on a copy" in the
//! snapshot viewer). The session's script references the file instead of embedding it.

use super::*;
use crate::snapshot_fixtures::{decompress_fixture, intact_databases};
use bytes::Bytes;
use database::{DatabaseReader, PartialFile, Stage};
use etcd::backend::{Buckets, Image};
use session::{
    Borrowed, Seek,
    script::{Playback, Script, Style},
    view::RequestOutcome,
};

fn session_from_snapshot(name: &str) -> Session {
    let session = Session::from_snapshot(Config::tutorial(), name, decompress_fixture(name));
    session.unwrap_or_else(|error| panic!("{name}: {error}"))
}

fn read_buckets(file: Bytes) -> Buckets {
    let image = Image::open(file).expect("the file is a database");
    image.read().expect("the database is intact")
}

#[test]
fn members_start_with_the_contents_of_the_snapshot() {
    for (name, _) in intact_databases() {
        let (file, session) = (
            read_buckets(decompress_fixture(&name)),
            session_from_snapshot(&name),
        );
        for node in session.world().nodes() {
            let state = node.state();
            let member_buckets = Buckets::from_state(state);
            for bucket in ["key", "authUsers", "authRoles", "alarm"] {
                assert!(
                    member_buckets.pairs(bucket) == file.pairs(bucket),
                    "{name}: {bucket}"
                );
            }
            let ids = |buckets: &Buckets| {
                let pairs = buckets.pairs("lease").iter();
                pairs.map(|(id, _)| id.clone()).collect::<Vec<_>>()
            };
            assert_eq!(ids(&member_buckets), ids(&file), "{name}");
        }
    }
}

#[test]
fn sim_restore_matches_restoring_each_member_by_hand() {
    let file = decompress_fixture("kubernetes-before-3.5.db");
    let mut by_hand = Session::new(Config::tutorial());
    let (path, bytes) = ("b.db".to_owned(), file.clone());
    let written = by_hand.apply_input(Input::File { path, bytes });
    written.expect("the file fits");
    let mut via_sim_restore = by_hand.clone();
    let members: Vec<_> = by_hand.world().config().members.clone();
    let cluster = members
        .iter()
        .map(|member| format!("{}={}", member.name, member.peer_url));
    let cluster = cluster.collect::<Vec<_>>().join(",");
    for member in &members {
        let (name, url) = (&member.name, &member.peer_url);
        let line = format!(
            "etcdutl snapshot restore b.db --name {name} --data-dir {name} --initial-cluster \
             {cluster} --initial-advertise-peer-urls {url} --initial-cluster-token etcd-cluster-1"
        );
        submit(&mut by_hand, SHELL, &line);
    }
    submit(&mut by_hand, SHELL, "sim boot infra1 infra2 infra3");
    submit(&mut via_sim_restore, SHELL, "sim restore b.db");
    for session in [&mut by_hand, &mut via_sim_restore] {
        advance(session, Micros::from_secs(5));
    }
    let states = [&by_hand, &via_sim_restore].map(|session| {
        let nodes = session.world().nodes();
        let state = |node: &sim::Node| (node.identity().id, node.state().hash());
        nodes.map(state).collect::<Vec<_>>()
    });
    assert_eq!(states[0], states[1]);
}

/// The web app reads a large database incrementally. Exporting a key prefix that way must give the
/// same bytes as exporting it from the fully loaded file.
#[test]
fn incremental_prefix_export_matches_export_from_the_whole_file() {
    for name in ["kubernetes-full-3.7.db", "plain-3.7.db", "pages-16k.db"] {
        let bytes = decompress_fixture(name);
        let file = PartialFile::from_bytes(bytes.clone());
        let mut reading = DatabaseReader::default();
        while reading.step(&file).expect("it is there") != Stage::Complete {}
        let revision = reading.report().revision;
        for prefix in ["", "/registry/pods/", "/counters/", "none"] {
            let mut excerpt = reading.start_excerpt(prefix.as_bytes());
            while !excerpt.step(&reading, &file).expect("it is there") {}
            let incremental = excerpt.to_snapshot(&reading, &file).expect("it is there");
            let whole = read_buckets(bytes.clone()).excerpt(prefix.as_bytes(), Some(revision));
            assert!(incremental == whole, "{name} below {prefix:?}");
        }
    }
}

/// Returns `[dbSize, dbSizeInUse]` in bytes, as reported by the first member's `endpoint status`.
fn db_sizes(session: &mut Session) -> [u64; 2] {
    let output = stdout_of(session, "etcdctl endpoint status -w json");
    ["dbSize", "dbSizeInUse"].map(|name| {
        let (_, rest) = output.split_once(&format!("\"{name}\":")).expect(&output);
        let digits = rest
            .split(|character: char| !character.is_ascii_digit())
            .next();
        digits
            .and_then(|digits| digits.parse().ok())
            .expect(&output)
    })
}

#[test]
fn full_cluster_rejects_writes_until_compacted_defragmented_and_disarmed() {
    let mut session = session_from_snapshot("kubernetes-full-3.7.db");
    let alarm = stdout_of(&mut session, "etcdctl alarm list");
    assert_eq!(alarm, "memberID:15985099378392235387 alarm:NOSPACE\n");
    let put = |session: &mut Session| stderr_of(session, "etcdctl put a 1");
    assert!(put(&mut session).ends_with("etcdserver: mvcc: database space exceeded\n"));
    // The expected sizes were recorded from etcd 3.7.4 with this file after startup, compaction and
    // defragmentation. The tolerance is 2.5%.
    let assert_near = |got: [u64; 2], expected: [u64; 2]| {
        for (got, expected) in got.into_iter().zip(expected) {
            assert!(
                got.abs_diff(expected) * 40 <= expected,
                "{got} instead of {expected}"
            );
        }
    };
    assert_near(db_sizes(&mut session), [4_497_408, 4_378_624]);
    stdout_of(&mut session, "etcdctl alarm disarm");
    assert!(
        put(&mut session).ends_with("database space exceeded\n"),
        "disarming makes no room"
    );
    stdout_of(&mut session, "etcdctl compaction 1878 --physical");
    stdout_of(&mut session, "etcdctl alarm disarm");
    assert!(
        put(&mut session).ends_with("database space exceeded\n"),
        "nor does compacting"
    );
    assert_near(db_sizes(&mut session), [4_513_792, 573_440]);
    stdout_of(&mut session, "etcdctl defrag --cluster");
    assert_near(db_sizes(&mut session), [577_536, 569_344]);
    stdout_of(&mut session, "etcdctl alarm disarm");
    assert_eq!(stdout_of(&mut session, "etcdctl put a 1"), "OK\n");
}

#[test]
fn recommended_cleanup_succeeds_after_a_later_compaction_and_shows_no_rejected_write() {
    let mut session = session_from_snapshot("kubernetes-full-3.7.db");
    let report = crate::database::report_of(decompress_fixture("kubernetes-full-3.7.db"));
    stdout_of(&mut session, "etcdctl compaction 1878");
    stdout_of(&mut session, "etcdctl del /registry/pods/ --prefix");
    for advice in report.advice {
        if !advice.line.starts_with("export ") {
            stdout_of(&mut session, &advice.line);
            let outcome = session.latest_outcome();
            assert_eq!(outcome, Some(RequestOutcome::Applied), "{}", advice.line);
        }
    }
    assert_eq!(stdout_of(&mut session, "etcdctl put a 1"), "OK\n");
}

#[test]
fn prefix_export_is_a_valid_snapshot_of_only_those_keys() {
    const PREFIX: &str = "/registry/configmaps/";
    let whole = session_from_snapshot("kubernetes-full-3.7.db");
    let file = decompress_fixture("kubernetes-full-3.7.db");
    let state = whole
        .world()
        .nodes()
        .next()
        .expect("there are members")
        .state();
    let revision = state.store.revision();
    let [latest, all] = [Some(revision), None].map(|at| {
        let excerpt = read_buckets(file.clone()).excerpt(PREFIX.as_bytes(), at);
        let session = Session::from_snapshot(Config::tutorial(), "part.db", excerpt.clone());
        (
            excerpt.len(),
            session.expect("the export is a valid snapshot"),
        )
    });
    assert!(
        latest.0 < 50_000 && all.0 > 700_000,
        "{} {}",
        latest.0,
        all.0
    );
    let get_prefix = format!("etcdctl get --prefix {PREFIX} -w json");
    let pairs = |session: &Session, line: &str| {
        let output = stdout_of(&mut session.clone(), line);
        let (_, pairs) = output.split_once("\"kvs\"").expect("the response has keys");
        pairs.to_owned()
    };
    for (_, part) in [&latest, &all] {
        assert_eq!(pairs(part, &get_prefix), pairs(&whole, &get_prefix));
        let all_keys = stdout_of(&mut part.clone(), "etcdctl get --prefix '' --keys-only");
        assert!(
            all_keys
                .lines()
                .all(|key| key.is_empty() || key.starts_with(PREFIX))
        );
        assert_eq!(
            stdout_of(&mut part.clone(), "etcdctl put a 1"),
            "OK\n",
            "no alarm comes along"
        );
    }
    let past = format!("{get_prefix} --rev=1200");
    assert_eq!(pairs(&all.1, &past), pairs(&whole, &past));
    assert!(stderr_of(&mut latest.1.clone(), &past).contains("has been compacted"));
}

#[test]
fn script_references_its_snapshot_and_replays_once_the_file_is_supplied() {
    let (name, file) = ("plain-3.7.db", decompress_fixture("plain-3.7.db"));
    let mut session = session_from_snapshot(name);
    assert_eq!(
        stdout_of(&mut session, "etcdctl put /orders/1 changed"),
        "OK\n"
    );
    let script = session.script();
    let line = format!("0.000s borrow {name} {} ", file.len());
    assert!(script.contains(&line), "{script}");
    assert!(script.len() < 600, "nothing of the file is in it: {script}");

    let error = Session::from_script(&script).expect_err("the borrowed file is missing");
    assert!(
        error
            .to_string()
            .contains(&format!("this session uses {name}")),
        "{error}"
    );
    let mut playback = Playback::new(&script).expect("the script parses");
    assert!(
        !playback.supply_file(&decompress_fixture("plain-3.6.db")),
        "another file"
    );
    assert!(playback.supply_file(&file));
    while !playback
        .play_next_events(u64::MAX)
        .expect("the borrowed file was supplied")
    {}
    assert!(!playback.has_hash_mismatch());
    assert_eq!(playback.into_session().hash(), session.hash());

    // Rewinding to the start and back works because the journal holds the file.
    let end = session.now();
    let hash = session.hash();
    for to in [Micros::ZERO, end] {
        let sought = session.seek(Seek::To(to));
        sought.expect("it is there");
    }
    assert_eq!(session.hash(), hash);
}

#[test]
fn recording_can_embed_its_snapshot_file() {
    let session = session_from_snapshot("plain-3.7.db");
    let recording = session
        .to_script()
        .expect("the session has its full history")
        .with_files_inlined();
    let text = recording.to_text(Style::Short);
    assert!(!text.contains("borrow"));
    let played = Session::from_script(&text).expect("the script embeds the file");
    assert_eq!(played.hash(), session.hash());
}

#[test]
fn supplying_the_wrong_file_for_a_referenced_snapshot_reports_size_or_hash_mismatch() {
    let file = Bytes::from_static(b"some bytes");
    let mut borrowed = Borrowed::new("my backup (1).db", file.clone());
    assert_eq!(borrowed.path, "my-backup-1-.db");
    let error_for = |borrowed: &mut Borrowed, file: &'static [u8]| {
        let result = borrowed.attach_content(&Bytes::from_static(file));
        result.expect_err("the file differs").to_string()
    };
    assert!(
        error_for(&mut borrowed, b"some").starts_with("my-backup-1-.db is 10 bytes, but this file")
    );
    assert!(error_for(&mut borrowed, b"same bytes").contains("its SHA-256 differs"));
    assert_eq!(borrowed.attach_content(&file), Ok(()));
    let result = Session::from_snapshot(Config::tutorial(), "notes.txt", file);
    assert!(matches!(result, Err(Refusal::Snapshot(..))));
}

#[test]
fn script_with_a_malformed_file_reference_is_rejected() {
    for rest in ["", "a.db", "a.db 3", "a.db 3 0123", "a.db x 00"] {
        let read = Script::parse(&format!("etcdscope 3\nborrow {rest}\n"));
        assert_eq!(read.expect_err(rest).line, 2);
    }
}
