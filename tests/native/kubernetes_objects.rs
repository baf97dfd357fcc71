//! Tests that Kubernetes objects are decoded and printed as Kubernetes' own code does it. The
//! objects come from a real cluster, or are randomly generated for every kind
//! (`tests/data/snapshots/drawn`).

use std::fs;

use base64::{Engine, engine::general_purpose::STANDARD};
use etcd::{api::KeyValue, backend::Image};
use kubernetes::{
    Stored, decode_stored_value, parse_object_key, renewed_at, to_yaml, unknown_fields,
};
use prost::Message;
use serde_json::Value;

use crate::snapshot_fixtures::decompress_fixture;

/// Returns every key version that the named database stores, excluding tombstones.
fn stored_puts(name: &str) -> Vec<KeyValue> {
    let image = Image::open(decompress_fixture(name)).expect("the file is a database");
    let buckets = image.read().expect("the database is intact");
    let pairs = buckets.pairs("key").iter();
    let changes =
        pairs.map(|(_, pair)| KeyValue::decode(pair.clone()).expect("the value is a KeyValue"));
    changes.filter(|change| change.version > 0).collect()
}

fn decode_object(change: &KeyValue) -> Option<Value> {
    let revision = u64::try_from(change.mod_revision).expect("the revision is not negative");
    match decode_stored_value(&change.value, revision) {
        Stored::Object(object) => Some(object),
        _ => None,
    }
}

/// Describes the first difference between two JSON values, with its path. Returns `None` if they
/// are equal.
fn first_difference(left: &Value, right: &Value, path: &str) -> Option<String> {
    match (left, right) {
        (Value::Object(left_items), Value::Object(right_items)) => {
            let mut names = left_items.keys().chain(right_items.keys());
            let missing = &Value::from("(nothing)");
            names.find_map(|name| {
                let (left, right) = (left_items.get(name), right_items.get(name));
                first_difference(
                    left.unwrap_or(missing),
                    right.unwrap_or(missing),
                    &format!("{path}.{name}"),
                )
            })
        }
        (Value::Array(left_items), Value::Array(right_items))
            if left_items.len() == right_items.len() =>
        {
            let mut pairs = left_items.iter().zip(right_items).enumerate();
            pairs.find_map(|(index, (left, right))| {
                first_difference(left, right, &format!("{path}[{index}]"))
            })
        }
        _ => (left != right).then(|| format!("{path}: {left} is not {right}")),
    }
}

/// Describes the first difference between a decoded object and the recorded one. Returns `None` if
/// they match.
fn diff_against_recorded(object: &Value, mut recorded: Value) -> Option<String> {
    // The API server adds `apiVersion` and `kind` to these claims.
    if let Some(Value::Array(claims)) = recorded.pointer_mut("/spec/volumeClaimTemplates") {
        for claim in claims.iter_mut().filter_map(Value::as_object_mut) {
            claim.retain(|name, _| name != "apiVersion" && name != "kind");
        }
    }
    let kind = recorded["kind"].as_str().unwrap_or_default();
    first_difference(object, &recorded, kind)
}

#[test]
fn decoded_objects_match_the_api_server_output() {
    let recorded: Value = serde_json::from_slice(&decompress_fixture("objects-before.json"))
        .expect("the recording is valid JSON");
    let changes = stored_puts("kubernetes-before-3.5.db");
    for (key, recorded) in recorded.as_object().expect("objects by key") {
        let last = changes.iter().rfind(|change| change.key == key.as_bytes());
        let object = decode_object(last.expect("the key is in the database"))
            .expect("the value is a Kubernetes object");
        assert_eq!(diff_against_recorded(&object, recorded.clone()), None);
    }
}

#[test]
fn every_object_in_a_real_cluster_is_decoded() {
    for name in ["kubernetes-after-3.6.db", "kubernetes-full-3.7.db"] {
        for change in stored_puts(name) {
            let key = String::from_utf8_lossy(&change.key);
            let is_renewed = key.starts_with("/registry/leases/");
            assert_eq!(renewed_at(&change.value).is_some(), is_renewed, "{key}");
            let Some(named) = parse_object_key(&key) else {
                continue;
            };
            assert_eq!(unknown_fields(&change.value), [""; 0], "{key}");
            let object = decode_object(&change).unwrap_or_default();
            let encrypted = named.resource == "secrets" && object.is_null();
            assert!(
                encrypted || object["metadata"]["name"] == *named.name,
                "{key}"
            );
        }
    }
}

/// Removes the fields that the API server fills in by default.
fn remove_server_defaults(object: &mut Value) {
    let (section, field) = match object["kind"].as_str() {
        Some("Job" | "ReplicationController") => ("metadata", "labels"),
        Some("PersistentVolume" | "PersistentVolumeClaim") => ("status", "phase"),
        _ => return,
    };
    object[section]
        .as_object_mut()
        .map(|fields| fields.remove(field));
}

/// Decodes each stored value in the named recording, and returns every difference from its recorded
/// JSON and every unknown field.
fn mismatches_in_recording(name: &str) -> Vec<String> {
    let text =
        String::from_utf8(decompress_fixture(name).to_vec()).expect("the recording is UTF-8");
    let mut mismatches = Vec::new();
    for line in text.lines() {
        let (value, json) = line.split_once(' ').expect("a value and its JSON");
        let value = STANDARD.decode(value).expect("the value is valid base64");
        let mut recorded: Value = serde_json::from_str(json).expect("the recording is valid JSON");
        let version = &mut recorded["metadata"]["resourceVersion"];
        let revision = version.as_str().and_then(|version| version.parse().ok());
        let revision = revision.unwrap_or(7);
        *version = Value::from(revision.to_string());
        let mut object = match decode_stored_value(&value, revision) {
            Stored::Object(object) => object,
            other => Value::from(format!("{other:?}")),
        };
        if name.starts_with("drawn") {
            // The JSON from Go lacks the defaults that the API server fills in.
            for value in [&mut object, &mut recorded] {
                remove_server_defaults(value);
            }
        }
        mismatches.extend(diff_against_recorded(&object, recorded));
        mismatches.extend(unknown_fields(&value));
        // A truncated value may decode differently or not at all, but must never panic.
        for part in 1..9 {
            decode_stored_value(&value[..value.len() * part / 9], 7);
        }
    }
    mismatches
}

#[test]
fn objects_of_every_kind_match_the_api_server_output() {
    assert_eq!(mismatches_in_recording("served/objects.txt"), [""; 0]);
}

#[test]
fn random_kubernetes_objects_decode_to_the_json_recorded_from_go() {
    assert_eq!(mismatches_in_recording("drawn/objects.txt"), [""; 0]);
}

#[test]
fn yaml_of_random_values_matches_the_yaml_recorded_from_go() {
    let text = String::from_utf8(decompress_fixture("drawn/yaml.txt").to_vec())
        .expect("the recording is UTF-8");
    let mut mismatches = Vec::new();
    for line in text.lines() {
        let (json, expected) = line.split_once('\t').expect("JSON and its YAML");
        let value = serde_json::from_str(json).expect("the recording is valid JSON");
        let expected: String = serde_json::from_str(expected).expect("the YAML is a JSON string");
        let printed = to_yaml(&value);
        if printed != expected {
            mismatches.push(format!("{json}\n{printed:?}\n{expected:?}"));
        }
    }
    assert!(
        mismatches.is_empty(),
        "{} wrong:\n{}",
        mismatches.len(),
        mismatches[..mismatches.len().min(20)].join("\n")
    );
}

#[test]
fn yaml_of_real_objects_matches_kubectl_output() {
    // `kubectl` omits `managedFields` by default.
    let printed = |change| {
        let mut object: Value = decode_object(change)?;
        let metadata = object["metadata"].as_object_mut()?;
        metadata.remove("managedFields");
        Some(to_yaml(&object))
    };
    let printed: Vec<String> = stored_puts("../../../src/app/lesson/src/course/shop.db")
        .iter()
        .filter_map(printed)
        .collect();
    for name in ["web-1", "web-2", "settings"] {
        let dir = concat!(
            env!("CARGO_MANIFEST_DIR"),
            "/tests/data/snapshots/shop/said"
        );
        let recorded =
            fs::read_to_string(format!("{dir}/{name}.yaml")).expect("the recording exists");
        let version = recorded
            .lines()
            .find(|line| line.contains("resourceVersion: "));
        let version = version.expect("the object has a resourceVersion");
        let same = printed.iter().find(|text| text.contains(version));
        assert_eq!(same, Some(&recorded), "{name}");
    }
}
