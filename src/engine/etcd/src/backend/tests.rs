//! Tests that real snapshots are read as etcd reads them, that written databases can be read back,
//! and that corrupt files cause no panic.

use super::*;
use crate::{
    State,
    api::{Member, RangeRequest},
};
use raft::Configuration;
use units::{Index, NodeId, Rng, Term};

/// Two snapshots saved by real etcd servers, covering all kinds of data. Each tuple holds the file,
/// and the hash and total key count that the real etcdutl reported for it.
const REAL_SNAPSHOTS: [(&[u8], u32, u64); 2] = [
    (
        include_bytes!("../../../../../tests/data/snapshots/etcd-3.4.23.db"),
        2_934_698_329,
        69,
    ),
    (
        include_bytes!("../../../../../tests/data/snapshots/etcd-3.5.1.db"),
        3_968_146_258,
        71,
    ),
];

fn open_snapshot(file: &'static [u8]) -> (Image, Buckets) {
    let (database, tail) = file.split_at(file.len() - SHA256_BYTES);
    assert_eq!(sha256(database), tail, "the digest at the end");
    let image = Image::open(Bytes::from_static(database)).expect("the file is a bbolt database");
    let buckets = image.read().expect("the database is not corrupt");
    (image, buckets)
}

fn three_member_restore_options() -> Restore {
    let urls = |port: u32| vec![format!("http://127.0.0.1:{port}")];
    Restore {
        name: "m1".to_owned(),
        members: vec![
            ("m1".to_owned(), urls(12_380)),
            ("m2".to_owned(), urls(22_380)),
            ("m3".to_owned(), urls(8)),
        ],
        token: "etcd-cluster".to_owned(),
        bump: 0,
    }
}

fn restore_and_boot(file: &'static [u8]) -> Boot {
    let database = Bytes::from_static(file).slice(..file.len() - SHA256_BYTES);
    let files =
        restore(database, &three_member_restore_options()).expect("the snapshot can be restored");
    Boot::read(files.database.into(), &files.log, 2).expect("the restored member can start")
}

#[test]
fn status_of_real_snapshots_matches_etcdutl() {
    for (file, hash, total_key) in REAL_SNAPSHOTS {
        let (image, buckets) = open_snapshot(file);
        let status = Status {
            total_size: image.size(),
            ..buckets.status(Release::V3_5)
        };
        let expected = Status {
            hash,
            revision: 60,
            total_key,
            total_size: 49_152,
            version: String::new(),
        };
        assert_eq!(status, expected);
    }
}

#[test]
fn restored_member_and_cluster_ids_match_etcd() {
    for (file, ..) in REAL_SNAPSHOTS {
        let boot = restore_and_boot(file);
        assert_eq!(boot.id, NodeId(0xddd6_7b31_2462_fd7b));
        assert_eq!(boot.cluster, 0x15ad_c3f3_af89_66b9, "as the real log says");
        assert_eq!(boot.start, (Index(3), Term(1)));
        assert_eq!(boot.hard_state.vote, NodeId(0x1cdf_af9d_ee25_ada9));
        assert_eq!(boot.state.members.len(), 3);
        assert_eq!(boot.member.name, "m1");
    }
}

#[test]
fn restore_preserves_keys_leases_and_auth() {
    for (file, ..) in REAL_SNAPSHOTS {
        let (_, buckets) = open_snapshot(file);
        let state = restore_and_boot(file).state;
        let reencoded = Buckets::from_state(&state);
        for name in ["key", "lease", "cluster", "auth", "authUsers", "authRoles"] {
            let (reencoded, before) = (reencoded.pairs(name), buckets.pairs(name));
            assert_eq!(reencoded, before, "{name}");
        }
        assert_eq!((state.store.revision(), state.store.compacted()), (60, 6));
        let get = |key: &'static [u8], revision| {
            let request = RangeRequest {
                key: Bytes::from_static(key),
                revision,
                ..RangeRequest::default()
            };
            let pair = state
                .store
                .range(&request)
                .map(|store| store.kvs.into_iter().next());
            pair.map(|pair| pair.map(|pair| (pair.value, pair.version, pair.create_revision)))
        };
        let pair = |value: &'static str, version, create| {
            Ok(Some((
                Bytes::from_static(value.as_bytes()),
                version,
                create,
            )))
        };
        assert_eq!(get(b"a", 0), pair("again2", 2, 8));
        assert_eq!(get(b"a", 6), pair("3", 2, 2));
        assert_eq!(get(b"a", 7), Ok(None));
        assert_eq!(get(b"a", 5), Err(crate::api::Error::Compacted));
        let (id, lease) = state
            .lessor
            .iter()
            .next()
            .expect("the snapshot has a lease");
        assert_eq!(lease.ttl, 100_000);
        assert_eq!(state.lessor.lease_of(b"c"), id);
        assert_eq!((state.origin(60), state.origin(61)), (None, None));
    }
}

/// Generates buckets with random numbers and sizes of keys and values.
fn random_buckets(rng: &mut Rng) -> Buckets {
    let mut buckets = Buckets::default();
    for name in ["alarm", "key", "meta"] {
        let max_pairs = [3, 40, 3_000][rng.below(3) as usize];
        let pairs = (0..rng.below(max_pairs)).map(|at| {
            let size = if rng.below(50) == 0 {
                9_000
            } else {
                rng.below(90)
            };
            let key = format!("{at:08}{}", "k".repeat(rng.below(9) as usize));
            (Bytes::from(key), Bytes::from(vec![b'v'; size as usize]))
        });
        let pairs = pairs.collect();
        buckets.set_bucket(name, pairs);
    }
    buckets
}

#[test]
fn buckets_round_trip_through_a_database_file() {
    let mut rng = Rng::new(7);
    for transaction in 1..40 {
        let buckets = random_buckets(&mut rng);
        let bytes = encode_database(&buckets, transaction * 2, 7);
        assert!(bytes.len() >= 7 * 4096 && bytes.len().is_multiple_of(4096));
        let image = Image::open(bytes.into()).expect("the file is a bbolt database");
        assert_eq!(image.read(), Ok(buckets));
    }
}

#[test]
fn keys_longer_than_a_page_round_trip() {
    let mut buckets = Buckets::default();
    let pair = |at| (Bytes::from(format!("{at:05000}")), Bytes::new());
    buckets.set_bucket("auth", (0..50).map(pair).collect());
    let image =
        Image::open(encode_database(&buckets, 2, 0).into()).expect("the file is a bbolt database");
    assert_eq!(image.read(), Ok(buckets));
}

#[test]
fn corrupt_databases_produce_bbolt_error_messages() {
    let (database, _) = REAL_SNAPSHOTS[1]
        .0
        .split_at(REAL_SNAPSHOTS[1].0.len() - SHA256_BYTES);
    let read = |change: &dyn Fn(&mut Vec<u8>)| {
        let mut bytes = database.to_vec();
        change(&mut bytes);
        match Image::open(bytes.into()) {
            Ok(image) => image
                .read()
                .map(|_| ())
                .map_err(|damage| damage.to_string()),
            Err(error) => Err(error.to_string()),
        }
    };
    let error = |text: &str| Err(text.to_owned());
    assert_eq!(read(&|_| {}), Ok(()));
    assert_eq!(read(&|bytes| bytes.clear()), error("bad file descriptor"));
    assert_eq!(
        read(&|bytes| bytes.truncate(100)),
        error("invalid database")
    );
    assert_eq!(
        read(&|bytes| bytes.truncate(4096)),
        error("file size too small")
    );
    assert_eq!(
        read(&|bytes| bytes[..8192].fill(b'x')),
        error("invalid database")
    );
    assert_eq!(
        read(&|bytes| bytes[..4096].fill(0)),
        Ok(()),
        "the other meta page is whole"
    );
    let both = |bytes: &mut Vec<u8>| (bytes[20], bytes[4116]) = (3, 3);
    assert_eq!(read(&both), error("version mismatch"));
    let both = |bytes: &mut Vec<u8>| (bytes[64], bytes[4160]) = (99, 99);
    assert_eq!(read(&both), error("checksum error"));
    let zero = |bytes: &mut Vec<u8>| bytes[8 * 4096..9 * 4096].fill(0);
    let text = "panic: freepages: failed to get all reachable pages \
                (page 0: invalid type: unknown<00>)";
    assert_eq!(read(&zero), error(text));
    let cut = read(&|bytes| bytes.truncate(3 * 4096)).expect_err("pages are missing");
    assert!(cut.starts_with("unexpected fault address"), "{cut}");
}

#[test]
fn damaged_files_are_restored_or_rejected_without_a_panic() {
    let mut rng = Rng::new(1);
    let small = encode_database(&random_buckets(&mut Rng::new(3)), 2, 0);
    let plan = three_member_restore_options();
    let (mut rejected, mut booted, mut bad_logs) = (0, 0, 0);
    for round in 0..1_500 {
        let real = REAL_SNAPSHOTS[round % 2].0;
        let mut bytes = if round % 3 == 0 {
            small.clone()
        } else {
            real.to_vec()
        };
        for _ in 0..=rng.below(6) {
            let at = rng.below(bytes.len() as u64) as usize;
            match rng.below(4) {
                0 => bytes[at] = rng.below(256) as u8,
                1 => bytes[at / 16 * 16..][..16].fill(0xff),
                2 => bytes.copy_within(at.min(4000)..at.min(4000) + 64, at / 4096 * 4096),
                _ => bytes.truncate(at / 4096 * 4096 + 4096),
            }
        }
        let Ok(files) = restore(bytes.into(), &plan) else {
            rejected += 1;
            continue;
        };
        let mut log = files.log;
        let at = rng.below(log.len() as u64) as usize;
        log[at] ^= rng.below(256) as u8;
        match Boot::read(files.database.into(), &log, 2) {
            Ok(_) => booted += 1,
            Err(_) => bad_logs += 1,
        }
    }
    // Each stage must see many inputs, or the damage never reached its parser.
    assert!(
        rejected >= 100 && bad_logs >= 100 && booted > 0,
        "{rejected} rejected, {bad_logs} with a bad log, {booted} booted"
    );
}

#[test]
fn empty_state_encodes_to_ten_sorted_buckets_and_records_its_voters() {
    let state = State::new(Configuration::from_voters([NodeId(7)]), 2);
    let buckets = Buckets::from_state(&state);
    let names: Vec<_> = buckets.0.iter().map(|bucket| bucket.name.clone()).collect();
    assert_eq!(names.len(), 10);
    assert!(names.is_sorted());
    let conf_state = buckets
        .value("meta", "confState")
        .expect("the meta bucket has confState");
    assert_eq!(conf_state, &br#"{"voters":[7],"auto_leave":false}"#[..]);
}

/// Builds a WAL with an entry at each of these indexes. Each entry puts the key `/INDEX`.
fn wal_with_puts(indexes: &[u64], commit: u64) -> Vec<u8> {
    let mut log = wal::WalWriter::default();
    log.append_record(wal::CHECKSUM, &[]);
    for index in indexes {
        let put = crate::api::PutRequest {
            key: format!("/{index}").into(),
            ..Default::default()
        };
        let request = crate::record::InternalRequest {
            header: None,
            act: Some(crate::record::Act::Put(put)),
        };
        let mut entry = Vec::new();
        wal::put_varint_field(&mut entry, 3, *index);
        wal::put_bytes_field(&mut entry, 4, &request.to_bytes());
        log.append_record(wal::ENTRY, &entry);
    }
    let mut state = Vec::new();
    wal::put_varint_field(&mut state, 3, commit);
    log.append_record(wal::HARD_STATE, &state);
    log.bytes
}

/// Replays a WAL onto an empty two-member database at index 10 and revision 40. Returns the keys
/// written, the highest committed revision and whether the log has a gap.
fn replay_wal(log: &[u8], chunk: usize) -> (Vec<String>, u64, bool) {
    let mut tail = Tail::after(10);
    tail.begin_file();
    log.chunks(chunk).all(|chunk| tail.feed(chunk));
    let mut buckets = Buckets::from_state(&State::new(Configuration::default(), 2));
    buckets.set_members(&[
        Member {
            id: 1,
            ..Member::default()
        },
        Member {
            id: 2,
            ..Member::default()
        },
    ]);
    let late = tail.replay(&buckets, 40).expect("the buckets are valid");
    let key = |(_, pair): &(Bytes, Bytes)| {
        let pair = KeyValue::decode(pair.clone()).expect("the value is a KeyValue");
        String::from_utf8(pair.key.to_vec()).expect("text")
    };
    (
        late.pairs.iter().map(key).collect(),
        late.agreed,
        tail.has_gap(),
    )
}

#[test]
fn wal_replay_recovers_entries_missing_from_the_database() {
    let log = wal_with_puts(&[9, 10, 11, 12, 13], 12);
    for chunk in [1, 100, 10_000] {
        let keys = ["/11", "/12", "/13"].map(str::to_owned).to_vec();
        assert_eq!(replay_wal(&log, chunk), (keys, 42, false));
    }
    // A new leader's entries overwrite uncommitted ones.
    let rewritten = replay_wal(&wal_with_puts(&[11, 12, 13, 12], 11), 64).0;
    assert_eq!(rewritten, ["/11", "/12"]);
    assert_eq!(
        replay_wal(&wal_with_puts(&[11, 13], 11), 64),
        (vec!["/11".to_owned()], 41, true)
    );
    assert_eq!(
        replay_wal(&wal_with_puts(&[12], 12), 64),
        (Vec::new(), 40, true)
    );
    // A crash tore the end of the log.
    let torn = &log[..log.len() - 50];
    assert_eq!(replay_wal(torn, 64).0, ["/11", "/12"]);
}

#[test]
fn corrupt_wal_never_panics_or_invents_entries() {
    let mut last = Tail::after(u64::MAX);
    last.feed(&wal_with_puts(&[11], 11));
    assert!(last.is_empty() && !last.has_gap());
    assert_eq!(last.replay(&Buckets::default(), u64::MAX), None);
    let mut rng = Rng::new(1);
    let log = wal_with_puts(&[9, 10, 11, 12, 13], 12);
    for _ in 0..3_000 {
        let mut log = log.clone();
        for _ in 0..=rng.below(3) {
            let at = rng.below(log.len() as u64) as usize;
            match rng.below(3) {
                0 => log[at] ^= 1 << rng.below(8),
                1 => log[at / 8 * 8..]
                    .iter_mut()
                    .take(8)
                    .for_each(|byte| *byte = 0xff),
                _ => log.truncate(at + 1),
            }
        }
        // Corruption may lose entries, but must never produce one that wasn't written.
        let (keys, ..) = replay_wal(&log, 1 + rng.below(200) as usize);
        assert!(
            ["/11", "/12", "/13"]
                .iter()
                .zip(&keys)
                .all(|(one, other)| one == other)
        );
    }
}
