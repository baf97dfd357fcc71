//! Tests that the database report identifies what uses the space, how often keys were written, and
//! by which clients.

use database::select_files;
use serde_json::{Value, json};

use super::helpers::{
    DatabaseBuilder, bytes_field, kubernetes_envelope, run_db, run_db_json, varint_field,
};
use crate::snapshot_fixtures::decompress_fixture;

fn report_headline(file: &[u8]) -> String {
    let report = run_db(file, "").out;
    report.lines().next().unwrap_or_default().to_owned()
}

/// Returns the cells of the table row that starts with `name`.
fn table_row<'a>(text: &'a str, name: &str) -> Vec<&'a str> {
    let line = text.lines().find_map(|line| line.strip_prefix(name));
    let line = line.unwrap_or_else(|| panic!("no row {name} in:\n{text}"));
    line.split_whitespace().collect()
}

#[test]
fn report_headline_mentions_leases_when_they_fill_the_file() {
    let file = decompress_fixture("leases-3.7.db");
    let headline = report_headline(&file);
    assert!(headline.contains(" leases use "), "{headline}");
    assert!(headline.contains("have no keys"), "{headline}");
    assert!(!headline.contains("/svc/"), "{headline}");
    let report = run_db(&file, "").out;
    let bytes = |part| -> u64 {
        let digits = table_row(&report, part)[0].replace(',', "");
        digits.parse().expect("a byte count")
    };
    assert!(bytes("leases") * 2 > bytes("total"), "{report}");
    let parts = ["live values", "history", "page waste", "free pages"];
    let sum = parts.map(bytes).iter().sum::<u64>() + bytes("leases") + bytes("other");
    assert_eq!(sum, file.len() as u64);
}

#[test]
fn report_headline_mentions_roles_and_users_in_order_of_size() {
    let file = decompress_fixture("roles-3.7.db");
    let headline = report_headline(&file);
    let [roles, users] = ["60 roles take", "20 users take"].map(|text| headline.find(text));
    assert!(roles.is_some() && roles < users, "{headline}");
}

#[test]
fn revision_bump_marker_is_not_counted_as_a_key() {
    let file = decompress_fixture("bumped-3.7.db");
    let report = run_db_json(&file, "");
    assert_eq!(report["keys"], 1);
    assert_eq!(report["revision"], 1_000_000_002);
    assert_eq!(report["damage"], json!([]));
    for list in ["--keys", "--latest", "--tree"] {
        let rows = &run_db_json(&file, list)["rows"];
        assert_eq!(rows.as_array().map(Vec::len), Some(1), "{list}: {rows}");
    }
}

#[test]
fn write_count_in_report_headline_includes_compacted_writes() {
    let mut history = DatabaseBuilder::default();
    history
        .put_repeatedly("/a", 400)
        .compact()
        .put_repeatedly("/a", 150);
    let headline = report_headline(&history.build());
    assert!(headline.contains("written 550 times"), "{headline}");
    assert!(headline.contains("151 revisions"), "{headline}");
}

#[test]
fn total_writes_include_those_before_a_deletion() {
    let mut history = DatabaseBuilder::default();
    history
        .put_repeatedly("/deleted", 7)
        .put_repeatedly("/again", 4);
    history.put_repeatedly("/gone", 3).delete("/gone").compact();
    history.put_repeatedly("/deleted", 2).delete("/deleted");
    history.delete("/again").put_repeatedly("/again", 2);
    let keys = run_db(&history.build(), "--keys").out;
    let total = |key| table_row(&keys, key)[3];
    assert_eq!(total("/deleted"), "9");
    assert_eq!(total("/again"), "6");
    assert_eq!(total("/gone"), "unknown");
}

/// Returns an encoded ConfigMap whose creation time is `seconds` (Unix time). The report uses this
/// timestamp to date the revision that stores the ConfigMap.
fn config_map_created_at(seconds: u64) -> Vec<u8> {
    let metadata = bytes_field(8, varint_field(1, seconds));
    kubernetes_envelope("v1", "ConfigMap", &bytes_field(1, metadata))
}

#[test]
fn writes_per_hour_use_the_same_period_for_every_key() {
    let mut history = DatabaseBuilder::default();
    history.put_repeatedly("/stopped", 500);
    history
        .put("/start", config_map_created_at(1_000_000))
        .compact();
    history
        .put_repeatedly("/often", 100)
        .put_repeatedly("/seldom", 10);
    history.put("/end", config_map_created_at(1_000_600));
    let rows = run_db_json(&history.build(), "--keys --sort rate")["rows"].take();
    let rate = |key: &str| {
        let mut rows = rows.as_array().into_iter().flatten();
        rows.find(|row| row["key"] == key)?["writesAnHour"].as_u64()
    };
    let rates = ["/often", "/seldom", "/stopped"].map(rate);
    assert_eq!(rates, [600, 60, 0].map(Some));
}

#[test]
fn the_newest_k3s_snapshot_in_a_directory_is_opened() {
    let opened = |paths: &[&str]| {
        let paths: Vec<String> = paths.iter().map(|path| (*path).to_owned()).collect();
        select_files(&paths).ok().map(|folder| folder.database)
    };
    for (newest, other) in [
        ("on-demand-a-1760000000", "README"),
        ("on-demand-a-1760000009", "etcd-snapshot-a-1760000000"),
        ("etcd-snapshot-a-1760000009", "on-demand-a-1760000000"),
        ("on-demand-a-1760000009.zip", "on-demand-b-1760000000"),
        ("before-upgrade-a-1760000009", "on-demand-a-1760000000"),
        ("on-demand-a-1760000000", "on-demand-a-1760000009.part"),
        ("snapshots/a-1760000000", "z/.metadata/a-1760000000"),
    ] {
        assert_eq!(opened(&[newest, other]).as_deref(), Some(newest));
    }
}

#[test]
fn big_endian_database_is_identified_in_the_error() {
    let mut file = decompress_fixture("plain-3.7.db").to_vec();
    for meta in [16, 4096 + 16] {
        file[meta..meta + 4].reverse();
    }
    let output = run_db(&file, "");
    assert!(output.error.contains("big-endian"), "{output:?}");
}

/// Encodes a `managedFields` entry of `ObjectMeta`.
fn managed_fields_entry(manager: &str, seconds: u64) -> Vec<u8> {
    let entry = [
        bytes_field(1, manager),
        bytes_field(4, varint_field(1, seconds)),
    ];
    bytes_field(17, entry.concat())
}

#[test]
fn writes_are_listed_by_their_latest_manager() {
    let pod =
        |managers: &[Vec<u8>]| kubernetes_envelope("v1", "Pod", &bytes_field(1, managers.concat()));
    let order = json!({"metadata": {"managedFields": [
        {"manager": "operator", "time": "2026-01-01T00:00:09Z"},
        {"manager": "kubectl", "time": "2026-01-01T00:00:01Z"},
    ]}, "padding": "x".repeat(100_000)});
    let mut history = DatabaseBuilder::default();
    history.put(
        "/registry/pods/a/web",
        pod(&[managed_fields_entry("kubectl", 1)]),
    );
    for (name, time) in [("web", 2), ("db", 3), ("db", 4)] {
        let managers = [
            managed_fields_entry("kubelet", time),
            managed_fields_entry("kubectl", 1),
        ];
        history.put(&format!("/registry/pods/a/{name}"), pod(&managers));
    }
    history.put("/order", order.to_string()).delete("/order");
    history.put("/order", order.to_string()).put("/plain", "1");
    let answer = run_db_json(&history.build(), "--writers");
    let rows = answer["rows"].as_array().into_iter().flatten();
    let cells = ["manager", "writes", "objects", "topKey"];
    let rows = rows.map(|row| json!(cells.map(|cell| &row[cell])));
    let expected = json!([
        ["kubelet", 3, 2, "/registry/pods/a/db"],
        ["operator", 2, 1, "/order"],
        ["kubectl", 1, 1, "/registry/pods/a/web"],
    ]);
    assert_eq!(rows.collect::<Value>(), expected);
    assert_eq!(answer["unattributed"], 1);
}

#[test]
fn every_write_of_a_real_cluster_is_counted_once_by_the_writers_list() {
    let file = decompress_fixture("kubernetes-full-3.7.db");
    let (report, answer) = (run_db_json(&file, ""), run_db_json(&file, "--writers"));
    let number = |value: &Value| value.as_u64().expect("a number");
    let rows = answer["rows"].as_array().into_iter().flatten();
    let attributed: u64 = rows.map(|row| number(&row["writes"])).sum();
    assert_eq!(
        attributed + number(&answer["unattributed"]),
        number(&report["revisions"]) - number(&report["tombstones"])
    );
}
