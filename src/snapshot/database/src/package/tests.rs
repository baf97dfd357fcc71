//! Files as people have them, told for what they are.

use bytes::Bytes;

use super::*;
use crate::{Answer, Ask, File, Reading, Report, Sort, Source, Span, Stage, Tail};
use serde_json::{Value, json};

/// What a file is, when its pieces are read as they are asked for; and how many bytes that took.
fn kind_of(bytes: &[u8]) -> (Kind, u64) {
    let bytes = Bytes::copy_from_slice(bytes);
    let (mut file, mut read) = (File::new(bytes.len() as u64), 0);
    let piece = |span: Span| {
        read += span.bytes;
        Ok::<_, ()>(bytes.slice(span.from as usize..(span.from + span.bytes) as usize))
    };
    let told = file.ask(piece, kind).expect("it can be read");
    (told.expect("it doesn't ask for more than there is"), read)
}

#[test]
fn files_without_a_database_are_told_for_what_they_are() {
    let tar = {
        let mut header = vec![0; 512];
        header[..2].copy_from_slice(b"db");
        let sum = 8 * 32 + u32::from(b'd') + u32::from(b'b');
        header[148..155].copy_from_slice(format!("{sum:06o}\0").as_bytes());
        header
    };
    for (bytes, kind) in [
        (&b""[..], Kind::No(NoDatabase::Empty)),
        (&[0; 5000], Kind::No(NoDatabase::Zeros)),
        (b"SQLite format 3\0\x10\0", Kind::No(NoDatabase::Sqlite)),
        (b"\x08\x05\x12\x03abc", Kind::No(NoDatabase::RaftSnapshot)),
        (b"\x08\x05\x12\x03abcd", Kind::Other),
        (
            b"\x04\0\0\0\0\0\0\x84\x08\x04\x10\0\0\0\0\0",
            Kind::No(NoDatabase::Log),
        ),
        (&tar, Kind::Archive(Archive::Tar)),
        (b"\x1f\x8b\x08\0", Kind::Archive(Archive::Gzip)),
        (b"PK\x03\x04", Kind::Archive(Archive::Zip)),
        (b"# put a 1\n", Kind::Other),
        ("文本".as_bytes(), Kind::Other),
        (b"\x89PNG\r\n\x1a\n", Kind::Other),
    ] {
        assert_eq!(kind_of(bytes).0, kind, "{bytes:?}");
    }
    for armoured in [
        &b"-----BEGIN PGP MESSAGE-----\n\njA0E"[..],
        b"\xef\xbb\xbf\r\n-----BEGIN AGE ENCRYPTED FILE-----\r\nYWdl",
        b"\n$ANSIBLE_VAULT;1.1;AES256\n3133",
    ] {
        let (kind, _) = kind_of(armoured);
        let is_named = matches!(kind, Kind::No(NoDatabase::Encrypted(_)));
        assert!(is_named, "{kind:?}");
    }
    let (kind, _) = kind_of(b"Salted__12345678");
    let Kind::No(refusal @ NoDatabase::Encrypted(_)) = kind else {
        panic!("{kind:?}");
    };
    assert!(refusal.to_string().contains("`openssl enc -d"));
}

/// What came out of an archive: files by path.
type Files = Vec<(String, Vec<u8>)>;

/// Unpacks an archive that comes in pieces of this size, as a page or a command line would.
fn unpack(bytes: &[u8], piece: usize) -> Result<(Files, Folder, Option<NoDatabase>), NoDatabase> {
    let (Kind::Archive(archive), _) = kind_of(bytes) else {
        panic!("no archive");
    };
    let mut unpack = Unpack::new(archive, "dropped", 160 << 20);
    let (mut pieces, mut files) = (bytes.chunks(piece), Files::new());
    loop {
        match unpack.next()? {
            Part::More => match pieces.next() {
                Some(piece) => unpack.add(piece),
                None => unpack.end(),
            },
            Part::Begins { path, .. } => files.push((path, Vec::new())),
            Part::Bytes(bytes) => {
                let (_, file) = files.last_mut().expect("a file has begun");
                file.extend_from_slice(&bytes);
            }
            Part::Ends => {}
            Part::Done => {
                let (folder, damage) = unpack.found();
                return Ok((files, folder.expect("a database came"), damage));
            }
        }
    }
}

macro_rules! recorded {
    ($name:literal) => {
        include_bytes!(concat!("../../../../../tests/snapshots/", $name))
    };
}

/// One snapshot as real programs pack it.
const ARCHIVES: [(&[u8], &str); 8] = [
    (recorded!("plain-3.7.db.gz"), "dropped"),
    (
        recorded!("archives/k3s.zip"),
        "etcd-snapshot-server-1-1766433600",
    ),
    (recorded!("archives/folder.zip"), "backup/weekly"),
    (recorded!("archives/nested.zip"), "backup/weekly.gz"),
    (recorded!("archives/long.zip.gz"), "weekly.db"),
    (recorded!("archives/streamed.zip.gz"), "weekly.db"),
    (recorded!("archives/gnu.tar.gz"), "member/snap/db"),
    (recorded!("archives/posix.tar.gz"), "member/snap/db"),
];

#[test]
fn a_snapshot_comes_out_of_every_archive_as_it_went_in() {
    let mut all = Vec::new();
    for (archive, path) in ARCHIVES {
        for piece in [1, 7, 1 << 20] {
            let (mut files, folder, damage) = unpack(archive, piece).expect(path);
            assert_eq!(damage, None);
            assert!(folder.database.ends_with(path), "{folder:?}");
            let (path, bytes) = files.pop().expect("a file came");
            assert_eq!((path, files.len()), (folder.database, 0));
            assert_eq!(kind_of(&bytes).0, Kind::Database { missing: 0 });
            all.push(bytes);
        }
    }
    assert_eq!(all[0].len(), 36_896);
    assert!(all.iter().all(|bytes| *bytes == all[0]));
}

#[test]
fn a_member_comes_out_of_its_archive_with_its_log() {
    let archive = recorded!("killed-member-3.6.tar.gz");
    let (_, folder, damage) = unpack(archive, 1 << 16).expect("a member");
    assert_eq!(damage, None);
    let log = "member/wal/0000000000000000-0000000000000000.wal";
    assert_eq!(folder.database, "member/snap/db");
    assert_eq!(
        (folder.logs, folder.lacks_log),
        (vec![log.to_owned()], false)
    );
}

#[test]
fn an_archive_that_gives_no_database_says_why() {
    let refused = |bytes: &[u8]| {
        unpack(bytes, 1000)
            .map(|_| ())
            .expect_err("it has no database")
    };
    let encrypted = refused(recorded!("archives/encrypted.zip"));
    assert!(matches!(encrypted, NoDatabase::Encrypted(_)));
    let openshift = refused(recorded!("archives/static_kuberesources.tar.gz"));
    assert_eq!(openshift, NoDatabase::Kuberesources);
    assert_eq!(
        refused(recorded!("foreign-sqlite.db.gz")),
        NoDatabase::Sqlite
    );
    assert_eq!(
        refused(recorded!("foreign-bbolt.db.gz")),
        NoDatabase::Foreign
    );
    assert_eq!(refused(recorded!("raft.snap.gz")), NoDatabase::RaftSnapshot);
    assert_eq!(
        refused(&recorded!("plain-3.7.db.gz")[..30]),
        NoDatabase::EndsEarly
    );
}

/// A gzip of something with 200 MiB of zeros behind it, which takes 200 kB.
fn bomb(beginning: &[u8]) -> Vec<u8> {
    let mut bomb = flate2::Compress::new(flate2::Compression::best(), false);
    let mut packed = b"\x1f\x8b\x08\0\0\0\0\0\0\x03".to_vec();
    packed.reserve(1 << 20);
    let mut bytes = beginning.to_vec();
    bytes.resize(beginning.len() + (200 << 20), 0);
    let done = bomb.compress_vec(&bytes, &mut packed, flate2::FlushCompress::Finish);
    assert_eq!(done.ok(), Some(flate2::Status::StreamEnd));
    packed
}

#[test]
fn what_swells_is_refused_as_soon_as_that_is_clear() {
    let most = 160 << 20;
    let refused = |packed: &[u8]| {
        let (mut unpack, mut came) = (Unpack::new(Archive::Gzip, "dropped", most), 0);
        unpack.add(packed);
        unpack.end();
        loop {
            match unpack.next() {
                Ok(Part::Bytes(bytes)) => came += bytes.len() as u64,
                Ok(Part::Done) => panic!("it isn't refused"),
                Ok(_) => {}
                Err(why) => return (why, came),
            }
        }
    };
    assert_eq!(refused(&bomb(b"")), (NoDatabase::Zeros, 0));
    let (files, ..) = unpack(recorded!("plain-3.7.db.gz"), 1 << 20).expect("it is whole");
    let (why, came) = refused(&bomb(&files[0].1));
    assert_eq!(why, NoDatabase::TooMuch(160));
    assert!(came <= most, "{came}");
}

#[test]
fn of_a_torn_archive_stays_what_came() {
    let archive = recorded!("kubernetes-new-3.5.db.gz");
    let (files, folder, damage) = unpack(&archive[..20_000], 4096).expect("a part of it");
    assert_eq!(damage, Some(NoDatabase::EndsEarly));
    assert_eq!(folder.database, "dropped");
    let (kind, _) = kind_of(&files[0].1);
    assert!(matches!(kind, Kind::Database { missing: 1.. }), "{kind:?}");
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
        if matches!(kind_of(&bytes).0, Kind::Archive(_)) {
            match unpack(&bytes, 1 + rng.below(5_000) as usize) {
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
fn of_a_folder_the_database_and_its_log_are_opened() {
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
    let found = folder(&member).expect("a database");
    assert_eq!(found.database, member[1]);
    assert_eq!(found.logs, [member[3].clone(), member[2].clone()]);
    assert!(!found.lacks_log);
    let found = folder(&member[..2]).expect("a database");
    assert!(found.lacks_log);
    let backups = paths(&[
        "snapshot_2026-12-21.db",
        "snapshot_2026-12-22.db",
        "static_kuberesources_2026-12-22.tar.gz",
        "state.db",
    ]);
    let found = folder(&backups).expect("a database");
    assert_eq!(
        (found.database.as_str(), found.others),
        ("snapshot_2026-12-22.db", 2)
    );
    assert!(!found.lacks_log);
    assert_eq!(folder(&member[2..]), Err(NoDatabase::Log));
    assert_eq!(folder(&member[..1]), Err(NoDatabase::RaftSnapshot));
    assert_eq!(folder(&[]), Err(NoDatabase::Without));
}

/// A member out of its archive: its database alone, and then with what its log adds.
fn member(archive: &[u8]) -> (File, Report, Reading) {
    let (files, folder, _) = unpack(archive, 1 << 16).expect("a member");
    let bytes = |path: &str| {
        let file = files.iter().find(|(known, _)| known == path);
        Bytes::copy_from_slice(&file.expect("it came").1)
    };
    let file = File::whole(bytes(&folder.database));
    let mut reading = Reading::default();
    while reading.step(&file) != Ok(Stage::Complete) {}
    let before = reading.report();
    let index = reading.consistent_index();
    let mut log = Tail::after(index);
    for path in folder.logs_behind(index) {
        log.begin_file();
        bytes(path).chunks(1 << 16).all(|piece| log.add(piece));
    }
    assert_eq!(reading.add_log(&file, &log), Ok(()));
    let after = reading.report();
    assert_eq!((after.space, after.damage), (before.space, Vec::new()));
    (file, before, reading)
}

#[test]
fn a_killed_members_last_writes_come_from_its_log() {
    let (file, before, reading) = member(recorded!("killed-member-3.6.tar.gz"));
    let after = reading.report();
    // What etcd says once it is started again.
    assert_eq!((before.revision, before.keys, before.in_log), (121, 20, 0));
    assert_eq!((after.revision, after.keys, after.in_log), (128, 27, 7));
    let Ok(Answer::Latest { rows }) = reading.answer(&file, &Ask::Latest { most: 8 }) else {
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
fn a_log_does_what_the_member_does_when_it_starts_again() {
    for (archive, said) in [
        (
            &recorded!("killed-3.5.tar.gz.gz")[..],
            &recorded!("killed-3.5.json")[..],
        ),
        (
            recorded!("killed-3.7.tar.gz.gz"),
            recorded!("killed-3.7.json"),
        ),
    ] {
        let said: Value = serde_json::from_slice(said).expect("it is JSON");
        let (file, before, reading) = member(archive);
        let after = reading.report();
        assert_eq!(said["revision"], after.revision);
        // Most of it is in the log alone.
        assert!(before.revision < after.revision - 8, "{}", before.revision);
        let keys = Ask::Keys {
            filter: String::new(),
            sort: Sort::Name,
            skip: 0,
            most: 100,
        };
        let Ok(Answer::Keys { rows, .. }) = reading.answer(&file, &keys) else {
            panic!("no answer");
        };
        let rows = rows.iter().filter(|row| row.keys > 0).map(|row| {
            let key = row.key.clone();
            let Ok(Answer::History { rows }) = reading.answer(&file, &Ask::History { key }) else {
                panic!("no answer");
            };
            let at = rows[0].revision;
            let value = reading
                .value(&file, row.key.as_bytes(), at)
                .expect("it is read");
            let value = String::from_utf8(value.expect("it is there").to_vec());
            json!([row.key, value.expect("text"), at, row.writes])
        });
        let keys = said["keys"].as_array().into_iter().flatten();
        let keys = keys.map(|key| json!([key[0], key[1], key[3], key[4]]));
        assert_eq!(rows.collect::<Vec<_>>(), keys.clone().collect::<Vec<_>>());
        let leases = after.leases.iter().map(|lease| {
            let hangs = |key: &&Value| key[5] == lease.id;
            let keys = said["keys"].as_array().into_iter().flatten().filter(hangs);
            assert_eq!(lease.keys, keys.count() as u64, "{}", lease.id);
            json!(lease.id)
        });
        assert_eq!(said["leases"], Value::Array(leases.collect()));
    }
}
