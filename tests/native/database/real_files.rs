//! Tests on real database files. Reports on intact files must match what etcd's own packages
//! report, and reports on damaged files must show what is still readable.

use database::{
    Damage, DatabaseReader, Digest, Group, KeyRow, LeaseRow, Query, QueryResult, Report, Sort,
    SpaceUsage, Write, figures::moment,
};
use serde_json::Value;
use units::Rng;

use super::{ChunkedFile, assert_space_sums_to_file_size};
use crate::snapshot_fixtures::{decompress_fixture, intact_databases};

/// Asserts that `report` matches the statistics that were recorded with etcd's own packages.
fn assert_report_matches_etcd(name: &str, report: &Report, recorded: &Value) {
    let store = &recorded["store"];
    assert_space_sums_to_file_size(report);
    assert_eq!(recorded["bytes"], report.file_bytes, "{name}");
    let page = store["pageSize"].as_u64().expect("a size");
    for (ours, theirs) in [
        (report.revision, "revision"),
        (report.revisions, "revisions"),
        (report.tombstones, "tombstones"),
        (report.keys, "keysLive"),
        (report.space.free / page, "freePages"),
        (report.alarms.len() as u64, "alarms"),
    ] {
        assert_eq!(store[theirs], ours, "{name}: {theirs}");
    }
    assert!(report.exact && report.damage.is_empty(), "{name}");
    let compacted = store["meta"]["finishedCompactRev"].as_u64();
    assert_eq!(report.compacted, compacted.unwrap_or(0), "{name}");
    let groups = report.groups.iter().map(|group| {
        let Group {
            prefix,
            bytes,
            revisions,
            keys,
            live_bytes,
            ..
        } = group;
        format!("{prefix} {bytes} {revisions} {keys} {live_bytes}")
    });
    let fields = ["name", "bytes", "revisions", "keys", "liveBytes"];
    let theirs = format_json_objects_as_rows(&store["prefixesByBytes"], &fields);
    assert_eq!(groups.take(10).collect::<Vec<_>>(), theirs, "{name}");
    let theirs = format_json_objects_as_rows(&store["keysByRevisions"], &KEY_ROW_FIELDS);
    let busiest = report.busiest.iter().take(10).map(format_key_row);
    assert_eq!(busiest.collect::<Vec<_>>(), theirs, "{name}");
    let leases = report.leases.iter();
    let leases = leases.map(|lease| {
        let LeaseRow {
            id,
            ttl_seconds,
            keys,
            ..
        } = lease;
        format!("{id} ttl={ttl_seconds} remaining=0 keys={keys}")
    });
    let leases: Vec<String> = leases.collect();
    assert_eq!(store["leases"], Value::from(leases), "{name}");
}

const KEY_ROW_FIELDS: [&str; 5] = ["name", "revisions", "version", "bytes", "keys"];

fn format_key_row(row: &KeyRow) -> String {
    let KeyRow {
        key,
        revisions,
        writes,
        bytes,
        keys,
        ..
    } = row;
    format!("{key} {revisions} {writes} {bytes} {keys}")
}

fn format_json_objects_as_rows(list: &Value, fields: &[&str]) -> Vec<String> {
    let row = |row: &Value| {
        let fields = fields.iter().map(|field| match &row[*field] {
            Value::String(text) => text.clone(),
            other => other.to_string(),
        });
        fields.collect::<Vec<_>>().join(" ")
    };
    list.as_array().into_iter().flatten().map(row).collect()
}

#[test]
fn reports_on_real_databases_match_etcds_own_packages() {
    for (name, recorded) in &intact_databases() {
        let mut disk = ChunkedFile::new(decompress_fixture(name));
        let mut reading = disk.read_completely();
        assert_report_matches_etcd(name, &reading.report(), recorded);
        let query = Query::Keys {
            filter: String::new(),
            sort: Sort::Bytes,
            skip: 0,
            most: 10,
        };
        let QueryResult::Keys { rows: keys, all } =
            disk.run_with_on_demand_reads(|file| reading.run_query(file, &query))
        else {
            panic!("another answer");
        };
        assert_eq!(recorded["store"]["keysEver"], all, "{name}");
        let theirs =
            format_json_objects_as_rows(&recorded["store"]["keysByBytes"], &KEY_ROW_FIELDS);
        assert_eq!(
            keys.iter().map(format_key_row).collect::<Vec<_>>(),
            theirs,
            "{name}"
        );
        let query = Query::Latest { most: 10 };
        let QueryResult::Latest { rows: writes } =
            disk.run_with_on_demand_reads(|file| reading.run_query(file, &query))
        else {
            panic!("another answer");
        };
        let write = |write: &Write| {
            let verb = if write.is_deletion { "DELETE" } else { "PUT" };
            format!("{} {verb} {}", write.revision, write.key)
        };
        let writes: Vec<String> = writes.iter().rev().map(write).collect();
        assert_eq!(
            recorded["store"]["lastWrites"],
            Value::from(writes),
            "{name}"
        );
        let digest = (0..10).find_map(|_| {
            let (digest, _) = disk.run_with_on_demand_reads(|file| reading.check_digest(file));
            Some(digest).filter(|digest| *digest != Digest::Unchecked)
        });
        let expected = match recorded["sha256Appended"] == true {
            true => Digest::Right,
            false => Digest::None,
        };
        assert_eq!(digest, Some(expected), "{name}");
    }
}

#[test]
fn full_kubernetes_database_has_the_expected_space_breakdown() {
    let report = ChunkedFile::new(decompress_fixture("kubernetes-full-3.7.db"))
        .read_completely()
        .report();
    let space = SpaceUsage {
        live: 406_909,
        history: 2_714_253,
        waste: 1_220_598,
        free: 122_880,
        rest: 20_480 + 12_288 + 32,
    };
    assert_eq!(report.space, space);
    assert_eq!(report.release, "3.7");
    assert_eq!(report.groups[0].resource, "orders.shop.example");
    // The newest timestamp in the data is 20:02:04, a few seconds before the file was saved.
    let saved = moment(report.saved_at.expect("the data contains a timestamp"));
    assert!(saved.starts_with("2026-12-22 20:02:0"), "{saved}");
}

#[test]
fn key_history_and_old_values_can_be_queried() {
    let mut disk = ChunkedFile::new(decompress_fixture("plain-3.7.db"));
    let reading = disk.read_completely();
    let key = "/counters/visits";
    let query = Query::History {
        key: key.to_owned(),
    };
    let QueryResult::History { rows } =
        disk.run_with_on_demand_reads(|file| reading.run_query(file, &query))
    else {
        panic!("another answer");
    };
    assert_eq!((rows.len(), rows[0].revision), (16, 87));
    let mut open = DatabaseReader::default();
    disk.run_with_on_demand_reads(|file| open.step(file));
    for reading in [&open, &reading] {
        let value =
            disk.run_with_on_demand_reads(|file| reading.value_at(file, key.as_bytes(), 87));
        assert_eq!(value.as_deref(), Some(&b"75"[..]));
        let value =
            disk.run_with_on_demand_reads(|file| reading.value_at(file, key.as_bytes(), 86));
        assert_eq!(value.as_deref(), Some(&b"74"[..]));
        assert_eq!(
            disk.run_with_on_demand_reads(|file| reading.value_at(file, b"/none", 87)),
            None
        );
    }
}

#[test]
fn keys_are_grouped_into_a_tree_by_prefix() {
    let mut disk = ChunkedFile::new(decompress_fixture("kubernetes-new-3.5.db"));
    let reading = disk.read_completely();
    let mut tree = |path: &str| {
        let query = Query::Tree {
            path: path.to_owned(),
            sort: Sort::Bytes,
        };
        match disk.run_with_on_demand_reads(|file| reading.run_query(file, &query)) {
            QueryResult::Tree { rows, .. } => rows,
            _ => panic!("another answer"),
        }
    };
    let top = tree("");
    assert!(top.iter().any(|row| row.key == "/registry/"));
    let below = tree("/registry/");
    assert_eq!(below[0].key, "/registry/clusterroles/");
    assert_eq!((below[0].bytes, below[0].keys), (56_747, 68));
    assert_eq!(below.iter().map(|row| row.keys).sum::<u64>(), 193);
}

#[test]
fn damaged_files_report_the_damage_and_any_readable_keys() {
    let report = |name| {
        ChunkedFile::new(decompress_fixture(name))
            .read_completely()
            .report()
    };
    let torn = report("torn.db");
    assert_eq!(torn.damage[0], Damage::Missing(303_104 - 151_568));
    assert!(
        torn.damage.contains(&Damage::Searched) && torn.keys > 50,
        "{torn:?}"
    );
    assert!(
        torn.saved_at.is_some() && torn.advice.is_empty(),
        "{torn:?}"
    );
    assert_eq!(report("foreign-bbolt.db").damage, [Damage::NoKeys]);
    for name in ["foreign-sqlite.db", "raft.snap"] {
        assert_eq!(report(name).damage, [Damage::NoDatabase], "{name}");
    }
}

/// Returns a copy of `bytes` with a few random corruptions, such as truncation, changed bytes or
/// wrong page IDs.
fn randomly_damaged(bytes: &[u8], rng: &mut Rng) -> Vec<u8> {
    let mut bytes = bytes.to_vec();
    let page = 4096;
    for _ in 0..=rng.below(5) {
        let offset = rng.below(bytes.len() as u64) as usize;
        // Aim at page headers, which are a small part of the file but affect parsing the most.
        let header_offset = offset / page * page + 8 * rng.below(20) as usize;
        let header_offset = header_offset.min(bytes.len() - 8);
        match rng.below(5) {
            0 => bytes[offset] ^= 1 << rng.below(8),
            1 => bytes[header_offset..header_offset + 8].fill(rng.below(256) as u8),
            2 => bytes[header_offset..header_offset + 8]
                .copy_from_slice(&(offset / page).to_le_bytes()),
            3 if offset > 3 * page => bytes.copy_within(offset - page..offset, 2 * page),
            _ if rng.below(4) == 0 => bytes.truncate(offset.max(2 * page)),
            _ => bytes[header_offset + rng.below(8) as usize] = rng.below(256) as u8,
        }
    }
    bytes
}

#[test]
fn damaged_copies_are_read_without_panicking_or_hanging() {
    let copies = std::env::var("DAMAGED_COPIES").ok();
    let copies = copies.map(|copies| copies.parse().expect("DAMAGED_COPIES is a number"));
    let names = [
        "kubernetes-full-3.7.db",
        "plain-3.7.db",
        "kubernetes-new-3.5.db",
        "kubernetes-before-3.5.db",
    ];
    let databases = names.map(decompress_fixture);
    let mut rng = Rng::new(39);
    for copy in 0..copies.unwrap_or(300) {
        let intact = &databases[copy % databases.len()];
        let mut disk = ChunkedFile::new(randomly_damaged(intact, &mut rng).into());
        let reading = disk.read_completely();
        let report = reading.report();
        assert_space_sums_to_file_size(&report);
        assert!(
            disk.bytes_read < 20 * intact.len() as u64,
            "{copy}: {}",
            disk.bytes_read
        );
        for row in report.busiest.iter().take(3) {
            let query = Query::Value {
                key: row.key.clone(),
                revision: report.revision,
                open: true,
            };
            disk.run_with_on_demand_reads(|file| reading.run_query(file, &query));
        }
        disk.run_with_on_demand_reads(|file| reading.run_query(file, &Query::Latest { most: 10 }));
    }
}

#[test]
fn subset_of_keys_is_selected_by_prefix_or_kubernetes_kind() {
    let mut disk = ChunkedFile::new(decompress_fixture("kubernetes-full-3.7.db"));
    let reading = disk.read_completely();
    for (selector, expected, keys, bytes) in [
        ("orders", "/registry/shop.example/orders/", 11, 17_083),
        ("deployments", "/registry/deployments/", 3, 9_059),
        ("deploy -n shop", "/registry/deployments/shop/", 2, 5_637),
        ("no/worker-1", "/registry/minions/worker-1", 1, 3_177),
        (" /registry/pods/ ", "/registry/pods/", 13, 40_927),
        ("", "", 359, 406_909),
        ("/nothing/", "/nothing/", 0, 0),
        ("tea", "tea", 0, 0),
    ] {
        let query = Query::Part {
            of: selector.to_owned(),
        };
        let prefix = expected.to_owned();
        let answer = QueryResult::Part {
            prefix,
            keys,
            bytes,
        };
        assert_eq!(
            disk.run_with_on_demand_reads(|file| reading.run_query(file, &query)),
            answer,
            "{selector}"
        );
    }
}
