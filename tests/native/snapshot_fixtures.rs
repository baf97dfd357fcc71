//! Loads the real etcd databases in `tests/data/snapshots`, and the statistics that etcd's own tools
//! recorded for them.

use std::{fs, path::PathBuf};

use bytes::Bytes;
use serde_json::{Map, Value};

fn read_fixture(name: &str) -> Vec<u8> {
    let directory = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/data/snapshots");
    fs::read(directory.join(name)).expect("the fixture exists")
}

/// Reads and decompresses `tests/data/snapshots/NAME.gz`. The file must be compressed with `gzip -n`, so
/// that its header has a fixed size.
pub(crate) fn decompress_fixture(name: &str) -> Bytes {
    const GZIP_HEADER_LEN: usize = 10;
    let compressed = read_fixture(&format!("{name}.gz"));
    let bytes = miniz_oxide::inflate::decompress_to_vec(&compressed[GZIP_HEADER_LEN..]);
    bytes.expect("the gzip file is valid").into()
}

/// Returns the recorded statistics, by file name, of the standalone databases that etcd's Go
/// packages can read completely.
pub(crate) fn intact_databases() -> Map<String, Value> {
    let is_intact = |(name, stats): &(String, Value)| {
        name != KILLED_MEMBER_DB && stats["store"]["revision"].is_u64()
    };
    recorded_stats().into_iter().filter(is_intact).collect()
}

/// The database of a killed member. It is stored in an archive with its WAL, not as a `.gz` file of
/// its own.
const KILLED_MEMBER_DB: &str = "killed-member-3.6.db";

/// Returns the statistics that etcdutl, etcdctl and etcd's Go packages reported for each database,
/// by file name.
fn recorded_stats() -> Map<String, Value> {
    serde_json::from_slice(&read_fixture("numbers.json")).expect("numbers.json is valid JSON")
}

#[test]
fn fixture_sizes_match_the_recorded_stats() {
    let all_stats = recorded_stats();
    assert!(all_stats.len() > 12 && intact_databases().len() > 9);
    for (name, stats) in all_stats {
        if name != KILLED_MEMBER_DB {
            assert_eq!(
                decompress_fixture(&name).len() as u64,
                stats["bytes"],
                "{name}"
            );
        }
    }
}
