//! Tests for identifying files and extracting archives, using files made by real tools.

use bytes::Bytes;

use super::*;
use crate::{
    ByteRange, DatabaseReader, PartialFile, Query, QueryResult, Report, Sort, Source, Stage, Tail,
};
use serde_json::{Value, json};

/// Identifies a file while loading only the requested ranges. Returns its kind and the number of
/// bytes read.
fn detect_kind(bytes: &[u8]) -> (FileKind, u64) {
    let bytes = Bytes::copy_from_slice(bytes);
    let (mut file, mut bytes_read) = (PartialFile::new(bytes.len() as u64), 0);
    let read_range = |span: ByteRange| {
        bytes_read += span.bytes;
        Ok::<_, ()>(bytes.slice(span.from as usize..(span.from + span.bytes) as usize))
    };
    let detected = file
        .run_with_reader(read_range, kind)
        .expect("reading from memory can't fail");
    (
        detected.expect("detection stays within the file"),
        bytes_read,
    )
}

#[test]
fn non_database_files_are_identified_by_their_contents() {
    let tar = {
        let mut header = vec![0; 512];
        header[..2].copy_from_slice(b"db");
        let sum = 8 * 32 + u32::from(b'd') + u32::from(b'b');
        header[148..155].copy_from_slice(format!("{sum:06o}\0").as_bytes());
        header
    };
    for (bytes, kind) in [
        (&b""[..], FileKind::No(NoDatabase::Empty)),
        (&[0; 5000], FileKind::No(NoDatabase::Zeros)),
        (b"SQLite format 3\0\x10\0", FileKind::No(NoDatabase::Sqlite)),
        (
            b"\x08\x05\x12\x03abc",
            FileKind::No(NoDatabase::RaftSnapshot),
        ),
        (b"\x08\x05\x12\x03abcd", FileKind::Other),
        (
            b"\x04\0\0\0\0\0\0\x84\x08\x04\x10\0\0\0\0\0",
            FileKind::No(NoDatabase::Log),
        ),
        (&tar, FileKind::Archive(Archive::Tar)),
        (b"\x1f\x8b\x08\0", FileKind::Archive(Archive::Gzip)),
        (b"PK\x03\x04", FileKind::Archive(Archive::Zip)),
        (b"# put a 1\n", FileKind::Other),
        ("文本".as_bytes(), FileKind::Other),
        (b"\x89PNG\r\n\x1a\n", FileKind::Other),
    ] {
        assert_eq!(detect_kind(bytes).0, kind, "{bytes:?}");
    }
    for armored in [
        &b"-----BEGIN PGP MESSAGE-----\n\njA0E"[..],
        b"\xef\xbb\xbf\r\n-----BEGIN AGE ENCRYPTED FILE-----\r\nYWdl",
        b"\n$ANSIBLE_VAULT;1.1;AES256\n3133",
    ] {
        let (kind, _) = detect_kind(armored);
        let is_named = matches!(kind, FileKind::No(NoDatabase::Encrypted(_)));
        assert!(is_named, "{kind:?}");
    }
    let (kind, _) = detect_kind(b"Salted__12345678");
    let FileKind::No(error @ NoDatabase::Encrypted(_)) = kind else {
        panic!("{kind:?}");
    };
    assert!(error.to_string().contains("`openssl enc -d"));
}

/// The path and contents of each file extracted from an archive.
type ExtractedFiles = Vec<(String, Vec<u8>)>;

/// Extracts an archive that is fed in chunks of the given size, as the web app and CLI do. Returns
/// the extracted files, the database and WAL files chosen from them, and any damage that stopped
/// the extraction.
fn unpack_in_chunks(
    bytes: &[u8],
    chunk: usize,
) -> Result<(ExtractedFiles, SelectedFiles, Option<NoDatabase>), NoDatabase> {
    let (FileKind::Archive(archive), _) = detect_kind(bytes) else {
        panic!("no archive");
    };
    let mut unpack = ArchiveUnpacker::new(archive, "dropped", 160 << 20);
    let (mut chunks, mut files) = (bytes.chunks(chunk), ExtractedFiles::new());
    loop {
        match unpack.next()? {
            UnpackEvent::More => match chunks.next() {
                Some(chunk) => unpack.push_input(chunk),
                None => unpack.end_input(),
            },
            UnpackEvent::Begins { path, .. } => files.push((path, Vec::new())),
            UnpackEvent::Bytes(bytes) => {
                let (_, file) = files.last_mut().expect("a file has begun");
                file.extend_from_slice(&bytes);
            }
            UnpackEvent::Ends => {}
            UnpackEvent::Done => {
                let (folder, damage) = unpack.finish();
                return Ok((
                    files,
                    folder.expect("the archive contains a database"),
                    damage,
                ));
            }
        }
    }
}

macro_rules! fixture {
    ($name:literal) => {
        include_bytes!(concat!("../../../../../tests/data/snapshots/", $name))
    };
}

/// The same snapshot as archived by various real tools, each with the expected end of the
/// database's path.
const ARCHIVES: [(&[u8], &str); 8] = [
    (fixture!("plain-3.7.db.gz"), "dropped"),
    (
        fixture!("archives/k3s.zip"),
        "etcd-snapshot-server-1-1766433600",
    ),
    (fixture!("archives/folder.zip"), "backup/weekly"),
    (fixture!("archives/nested.zip"), "backup/weekly.gz"),
    (fixture!("archives/long.zip.gz"), "weekly.db"),
    (fixture!("archives/streamed.zip.gz"), "weekly.db"),
    (fixture!("archives/gnu.tar.gz"), "member/snap/db"),
    (fixture!("archives/posix.tar.gz"), "member/snap/db"),
];

#[test]
fn every_archive_format_yields_the_same_snapshot() {
    let mut all = Vec::new();
    for (archive, path) in ARCHIVES {
        for piece in [1, 7, 1 << 20] {
            let (mut files, folder, damage) = unpack_in_chunks(archive, piece).expect(path);
            assert_eq!(damage, None);
            assert!(folder.database.ends_with(path), "{folder:?}");
            let (path, bytes) = files.pop().expect("a file was extracted");
            assert_eq!((path, files.len()), (folder.database, 0));
            assert_eq!(detect_kind(&bytes).0, FileKind::Database { missing: 0 });
            all.push(bytes);
        }
    }
    assert_eq!(all[0].len(), 36_896);
    assert!(all.iter().all(|bytes| *bytes == all[0]));
}

#[test]
fn member_archive_yields_its_database_and_wal() {
    let archive = fixture!("killed-member-3.6.tar.gz");
    let (_, folder, damage) =
        unpack_in_chunks(archive, 1 << 16).expect("the archive contains a member directory");
    assert_eq!(damage, None);
    let log = "member/wal/0000000000000000-0000000000000000.wal";
    assert_eq!(folder.database, "member/snap/db");
    assert_eq!(
        (folder.logs, folder.lacks_log),
        (vec![log.to_owned()], false)
    );
}

#[test]
fn archive_without_a_usable_database_reports_the_reason() {
    let error_for = |bytes: &[u8]| {
        unpack_in_chunks(bytes, 1000)
            .map(|_| ())
            .expect_err("the archive has no usable database")
    };
    let encrypted = error_for(fixture!("archives/encrypted.zip"));
    assert!(matches!(encrypted, NoDatabase::Encrypted(_)));
    let openshift = error_for(fixture!("archives/static_kuberesources.tar.gz"));
    assert_eq!(openshift, NoDatabase::Kuberesources);
    assert_eq!(
        error_for(fixture!("foreign-sqlite.db.gz")),
        NoDatabase::Sqlite
    );
    assert_eq!(
        error_for(fixture!("foreign-bbolt.db.gz")),
        NoDatabase::Foreign
    );
    assert_eq!(
        error_for(fixture!("raft.snap.gz")),
        NoDatabase::RaftSnapshot
    );
    assert_eq!(
        error_for(&fixture!("plain-3.7.db.gz")[..30]),
        NoDatabase::EndsEarly
    );
}

/// Returns gzip data for `prefix` followed by 200 MiB of zeros, which compresses to about 200 kB.
fn gzip_bomb(prefix: &[u8]) -> Vec<u8> {
    let mut bomb = flate2::Compress::new(flate2::Compression::best(), false);
    let mut packed = b"\x1f\x8b\x08\0\0\0\0\0\0\x03".to_vec();
    packed.reserve(1 << 20);
    let mut bytes = prefix.to_vec();
    bytes.resize(prefix.len() + (200 << 20), 0);
    let status = bomb.compress_vec(&bytes, &mut packed, flate2::FlushCompress::Finish);
    assert_eq!(status.ok(), Some(flate2::Status::StreamEnd));
    packed
}

#[test]
fn gzip_bomb_is_rejected_before_it_exceeds_the_size_limit() {
    let limit = 160 << 20;
    let unpack_until_error = |packed: &[u8]| {
        let (mut unpack, mut extracted) =
            (ArchiveUnpacker::new(Archive::Gzip, "dropped", limit), 0);
        unpack.push_input(packed);
        unpack.end_input();
        loop {
            match unpack.next() {
                Ok(UnpackEvent::Bytes(bytes)) => extracted += bytes.len() as u64,
                Ok(UnpackEvent::Done) => panic!("it isn't refused"),
                Ok(_) => {}
                Err(error) => return (error, extracted),
            }
        }
    };
    assert_eq!(unpack_until_error(&gzip_bomb(b"")), (NoDatabase::Zeros, 0));
    let (files, ..) =
        unpack_in_chunks(fixture!("plain-3.7.db.gz"), 1 << 20).expect("the archive is intact");
    let (error, extracted) = unpack_until_error(&gzip_bomb(&files[0].1));
    assert_eq!(error, NoDatabase::TooMuch(160));
    assert!(extracted <= limit, "{extracted}");
}

#[test]
fn truncated_archive_yields_a_partial_database() {
    let archive = fixture!("kubernetes-new-3.5.db.gz");
    let (files, folder, damage) =
        unpack_in_chunks(&archive[..20_000], 4096).expect("part of the database is extracted");
    assert_eq!(damage, Some(NoDatabase::EndsEarly));
    assert_eq!(folder.database, "dropped");
    let (kind, _) = detect_kind(&files[0].1);
    assert!(
        matches!(kind, FileKind::Database { missing: 1.. }),
        "{kind:?}"
    );
}

#[test]
fn damaged_archives_are_unpacked_or_rejected_without_a_panic() {
    let mut rng = units::Rng::new(1);
    let (mut unpacked, mut rejected) = (0, 0);
    for round in 0..500 {
        let mut bytes = ARCHIVES[round % ARCHIVES.len()].0.to_vec();
        for _ in 0..=rng.below(4) {
            let at = rng.below(bytes.len() as u64) as usize;
            match rng.below(3) {
                0 => bytes.truncate(at + 1),
                1 => bytes[at / 4 * 4..]
                    .iter_mut()
                    .take(4)
                    .for_each(|byte| *byte = 0xff),
                _ => bytes[at] ^= 1 << rng.below(8),
            }
        }
        if matches!(detect_kind(&bytes).0, FileKind::Archive(_)) {
            match unpack_in_chunks(&bytes, 1 + rng.below(5_000) as usize) {
                Ok(_) => unpacked += 1,
                Err(_) => rejected += 1,
            }
        }
    }
    // Both outcomes must be common, or the damaged inputs never reached the parser.
    assert!(
        unpacked >= 50 && rejected >= 50,
        "{unpacked} unpacked, {rejected} rejected"
    );
}

#[test]
fn opening_a_directory_selects_the_likeliest_database_and_its_wal() {
    let paths = |names: &[&str]| {
        names
            .iter()
            .map(|name| (*name).to_owned())
            .collect::<Vec<_>>()
    };
    let member = paths(&[
        "a.etcd/member/snap/0000000000000002-0000000000000033.snap",
        "a.etcd/member/snap/db",
        "a.etcd/member/wal/0000000000000001-0000000000002f1a.wal",
        "a.etcd/member/wal/0000000000000000-0000000000000000.wal",
        "a.etcd/member/wal/0.tmp",
        "b.etcd/member/wal/0000000000000000-0000000000000000.wal",
    ]);
    let found = select_files(&member).expect("a database is selected");
    assert_eq!(found.database, member[1]);
    assert_eq!(found.logs, [member[3].clone(), member[2].clone()]);
    assert!(!found.lacks_log);
    let found = select_files(&member[..2]).expect("a database is selected");
    assert!(found.lacks_log);
    let backups = paths(&[
        "snapshot_2026-12-21.db",
        "snapshot_2026-12-22.db",
        "static_kuberesources_2026-12-22.tar.gz",
        "state.db",
    ]);
    let found = select_files(&backups).expect("a database is selected");
    assert_eq!(
        (found.database.as_str(), found.others),
        ("snapshot_2026-12-22.db", 2)
    );
    assert!(!found.lacks_log);
    assert_eq!(select_files(&member[2..]), Err(NoDatabase::Log));
    assert_eq!(select_files(&member[..1]), Err(NoDatabase::RaftSnapshot));
    assert_eq!(select_files(&[]), Err(NoDatabase::Without));
}

/// Extracts and reads a member's archive. Returns the database file, the report before WAL replay,
/// and the reader after WAL replay.
fn open_member_archive(archive: &[u8]) -> (PartialFile, Report, DatabaseReader) {
    let (files, folder, _) =
        unpack_in_chunks(archive, 1 << 16).expect("the archive contains a member directory");
    let bytes = |path: &str| {
        let file = files.iter().find(|(known, _)| known == path);
        Bytes::copy_from_slice(&file.expect("the file was extracted").1)
    };
    let file = PartialFile::from_bytes(bytes(&folder.database));
    let mut reading = DatabaseReader::default();
    while reading.step(&file) != Ok(Stage::Complete) {}
    let before = reading.report();
    let index = reading.consistent_index();
    let mut log = Tail::after(index);
    for path in folder.wal_files_after(index) {
        log.begin_file();
        bytes(path).chunks(1 << 16).all(|piece| log.feed(piece));
    }
    assert_eq!(reading.apply_wal(&file, &log), Ok(()));
    let after = reading.report();
    assert_eq!((after.space, after.damage), (before.space, Vec::new()));
    (file, before, reading)
}

#[test]
fn last_writes_of_a_killed_member_are_recovered_from_its_wal() {
    let (file, before, reading) = open_member_archive(fixture!("killed-member-3.6.tar.gz"));
    let after = reading.report();
    // The values after replay are those that real etcd reports after a restart.
    assert_eq!((before.revision, before.keys, before.in_log), (121, 20, 0));
    assert_eq!((after.revision, after.keys, after.in_log), (128, 27, 7));
    let Ok(QueryResult::Latest { rows }) = reading.run_query(&file, &Query::Latest { most: 8 })
    else {
        panic!("no answer");
    };
    let rows = rows
        .iter()
        .map(|row| (row.revision, row.key.as_str(), row.source));
    let rows: Vec<_> = rows.collect();
    assert_eq!(rows[0], (128, "/late/7", Source::Log));
    assert_eq!(rows[6], (122, "/late/1", Source::Log));
    assert_eq!((rows[7].0, rows[7].2), (121, Source::Database));
}

#[test]
fn wal_replay_matches_the_state_of_a_restarted_etcd_member() {
    for (archive, expected) in [
        (
            &fixture!("killed-3.5.tar.gz.gz")[..],
            &fixture!("killed-3.5.json")[..],
        ),
        (
            fixture!("killed-3.7.tar.gz.gz"),
            fixture!("killed-3.7.json"),
        ),
    ] {
        let expected: Value = serde_json::from_slice(expected).expect("the fixture is valid JSON");
        let (file, before, reading) = open_member_archive(archive);
        let after = reading.report();
        assert_eq!(expected["revision"], after.revision);
        // Most of the writes are only in the WAL.
        assert!(before.revision < after.revision - 8, "{}", before.revision);
        let keys = Query::Keys {
            filter: String::new(),
            sort: Sort::Name,
            skip: 0,
            most: 100,
        };
        let Ok(QueryResult::Keys { rows, .. }) = reading.run_query(&file, &keys) else {
            panic!("no answer");
        };
        let rows = rows.iter().filter(|row| row.keys > 0).map(|row| {
            let key = row.key.clone();
            let Ok(QueryResult::History { rows }) =
                reading.run_query(&file, &Query::History { key })
            else {
                panic!("no answer");
            };
            let at = rows[0].revision;
            let value = reading
                .value_at(&file, row.key.as_bytes(), at)
                .expect("the file is fully loaded");
            let value = String::from_utf8(value.expect("the key has a value").to_vec());
            json!([row.key, value.expect("the value is UTF-8"), at, row.writes])
        });
        let keys = expected["keys"].as_array().into_iter().flatten();
        let keys = keys.map(|key| json!([key[0], key[1], key[3], key[4]]));
        assert_eq!(rows.collect::<Vec<_>>(), keys.clone().collect::<Vec<_>>());
        let leases = after.leases.iter().map(|lease| {
            let is_attached = |key: &&Value| key[5] == lease.id;
            let keys = expected["keys"]
                .as_array()
                .into_iter()
                .flatten()
                .filter(is_attached);
            assert_eq!(lease.keys, keys.count() as u64, "{}", lease.id);
            json!(lease.id)
        });
        assert_eq!(expected["leases"], Value::Array(leases.collect()));
    }
}
