//! `etcdscope db` reports damage whenever `etcdutl snapshot status` rejects a file.
//!
//! etcdutl's verdicts are recorded in `tests/data/snapshots/corruptions.txt`.

use std::{
    collections::BTreeMap,
    env, fs,
    process::{Command, Stdio},
};

use sha2::{Digest as _, Sha256};

use super::{
    corruption::{corrupt_with_seed, fnv1a, intact_databases_to_corrupt},
    helpers::{DatabaseBuilder, TempFile, run_db},
};
use crate::snapshot_fixtures::{decompress_fixture, intact_databases};

const RECORDING: &str = "tests/data/snapshots/corruptions.txt";
const RECORDED_SEEDS: u64 = 1000;

/// Returns whether real etcdutl accepts a file. A crash counts as a rejection.
fn etcdutl_accepts(directory: &str, bytes: &[u8]) -> bool {
    // A cycle in the page tree makes bbolt recurse without end, so limit its CPU time and memory.
    const SCRIPT: &str =
        r#"ulimit -t 2; ulimit -d 1000000; exec "$0/etcdutl" snapshot status "$1""#;
    let file = TempFile::new(bytes);
    let status = Command::new("sh")
        .args(["-c", SCRIPT, directory])
        .arg(&file.0)
        .stdout(Stdio::null())
        .stderr(Stdio::null())
        .status();
    status.expect("sh starts").success()
}

/// Checks against etcdutl's recorded verdicts by default. With `ETCD_BIN=DIR`, the test runs the
/// real etcdutl and rewrites the recording. If `CORRUPTION_SEEDS=A..B` is also set, it checks those
/// seeds and leaves the recording unchanged.
#[test]
fn no_file_that_etcdutl_rejects_is_reported_as_healthy() {
    let (etcd, range) = (env::var("ETCD_BIN").ok(), env::var("CORRUPTION_SEEDS").ok());
    let seeds = range.as_deref().map_or(0..RECORDED_SEEDS, |range| {
        let (from, to) = range.split_once("..").expect("a range such as 1000..2000");
        from.parse().expect("a seed")..to.parse().expect("a seed")
    });
    let databases = intact_databases_to_corrupt();
    let recorded = fs::read_to_string(RECORDING).unwrap_or_default();
    let recorded = recorded.lines().filter_map(|line| line.rsplit_once(' '));
    let recorded: BTreeMap<&str, &str> = recorded.collect();
    let mut recording =
        "# seed, database, corruption, FNV-1a of the file, etcdutl's verdict\n".to_owned();
    let mut is_accepted = |name: String, bytes: &[u8]| {
        let name = format!("{name} {:016x}", fnv1a(bytes));
        let verdict = match &etcd {
            Some(etcd) if etcdutl_accepts(etcd, bytes) => "accepted",
            Some(_) => "rejected",
            None => recorded
                .get(&*name)
                .expect("the file has a recorded verdict"),
        };
        recording += &format!("{name} {verdict}\n");
        verdict == "accepted"
    };
    for database in &databases {
        let name = format!("- {} intact", database.name);
        assert!(is_accepted(name, &database.bytes), "{}", database.name);
    }
    let (mut missed, mut counts) = (Vec::new(), BTreeMap::<_, u64>::new());
    for seed in seeds {
        let (kind, database) = corrupt_with_seed(&databases, seed);
        let name = format!("{seed} {} {kind}", database.name);
        let accepted = is_accepted(name.clone(), &database.bytes);
        let output = run_db(&database.bytes, "");
        let is_healthy = output.exit_code != 1 || output.out.contains("No action is needed");
        *counts.entry((accepted, is_healthy)).or_default() += 1;
        if is_healthy && !accepted {
            missed.push(name);
        }
    }
    if etcd.is_some() && range.is_none() {
        fs::write(RECORDING, recording).expect("the recording is writable");
    }
    println!("files by (etcdutl accepts, reported as healthy): {counts:?}");
    assert!(missed.is_empty(), "{} missed: {missed:#?}", missed.len());
}

#[test]
fn no_intact_file_is_reported_as_damaged() {
    let variants = intact_databases_to_corrupt().into_iter();
    let variants = variants.map(|database| (database.name, database.bytes));
    let originals = intact_databases().into_iter();
    let originals = originals.map(|(name, _)| (name.clone(), decompress_fixture(&name).to_vec()));
    for (name, bytes) in variants.chain(originals) {
        let output = run_db(&bytes, "");
        assert_eq!(output.exit_code, 0, "{name}: {output:?}");
    }
}

/// Returns the offset of the first occurrence of `part`.
fn offset_of(file: &[u8], part: &[u8]) -> usize {
    let offset = file.windows(part.len()).position(|bytes| bytes == part);
    offset.expect("the file contains the pattern")
}

#[test]
fn every_view_of_a_damaged_file_reports_damage_and_exits_with_1() {
    let mut file = DatabaseBuilder::default().put_repeatedly("/a", 5).build();
    let third = offset_of(&file, b"\0\0\0\x03_");
    file[third + 3] = 9;
    for arguments in ["", "--keys", "--latest", "--leases", "/a"] {
        let output = run_db(&file, arguments);
        assert_eq!(output.exit_code, 1, "{arguments}");
        let printed = output.error + &output.out;
        assert!(printed.contains("damaged"), "{arguments}: {printed}");
    }
}

#[test]
fn file_with_a_wrong_checksum_is_not_reported_as_healthy() {
    let mut file = decompress_fixture("plain-3.7.db").to_vec();
    *file.last_mut().expect("the file has a checksum trailer") ^= 1;
    let report = run_db(&file, "").out;
    assert!(!report.contains("No action is needed"), "{report}");
}

#[test]
fn garbage_after_a_multi_page_value_is_reported_as_damage() {
    let value = [vec![b'v'; 20_000], b"END!!".to_vec()].concat();
    let mut file = DatabaseBuilder::default().put("/a", &value).build();
    // Shorten the value by two bytes, so that those bytes are parsed where the lease ID belongs.
    let length = offset_of(&file, b"vvvv") - 3;
    file[length] -= 2;
    assert_eq!(run_db(&file, "").exit_code, 1);
}

#[test]
fn snapshot_with_a_bad_trailer_is_damaged_and_gets_no_cleanup_advice() {
    let mut intact = DatabaseBuilder::default()
        .put_repeatedly("counter", 3_000)
        .build();
    intact.truncate(intact.len() / 512 * 512);
    intact.extend(Sha256::digest(&intact));
    let output = run_db(&intact, "");
    assert!(
        output.exit_code == 0 && output.out.contains("etcdctl compaction"),
        "{output:?}"
    );

    let mut flipped = intact.clone();
    flipped[intact.len() - 9] ^= 1;
    let cut = [1, 31, 33].map(|bytes| intact[..intact.len() - bytes].to_vec());
    for bytes in cut
        .into_iter()
        .chain([flipped, [&intact[..], b"\n"].concat()])
    {
        for arguments in ["", "--json"] {
            let output = run_db(&bytes, arguments);
            assert!(
                output.exit_code == 1 && !output.out.contains("etcdctl "),
                "{output:?}"
            );
        }
    }
}
