//! Objects as Kubernetes' own code prints them: those of a real cluster, and drawn ones of every
//! kind (`tests/snapshots/drawn`).

use std::fs;

use base64::{Engine, engine::general_purpose::STANDARD};
use etcdscope::{
    etcd::{api::KeyValue, backend::Image},
    kubernetes::{Stored, named, renewed_at, stored, unknown_fields, yaml},
};
use prost::Message;
use serde_json::Value;

use crate::snapshots::unpacked;

/// The changes that a database keeps, without deletions.
fn changes(name: &str) -> Vec<KeyValue> {
    let image = Image::open(unpacked(name)).expect("it is a database");
    let buckets = image.read().expect("it is whole");
    let pairs = buckets.pairs("key").iter();
    let changes = pairs.map(|(_, pair)| KeyValue::decode(pair.clone()).expect("it is a pair"));
    changes.filter(|change| change.version > 0).collect()
}

fn object(change: &KeyValue) -> Option<Value> {
    let revision = u64::try_from(change.mod_revision).expect("it is one");
    match stored(&change.value, revision) {
        Stored::Object(object) => Some(object),
        _ => None,
    }
}

/// The first place where two values differ.
fn differs(one: &Value, other: &Value, place: &str) -> Option<String> {
    match (one, other) {
        (Value::Object(ones), Value::Object(others)) => {
            let mut names = ones.keys().chain(others.keys());
            let none = &Value::from("(nothing)");
            names.find_map(|name| {
                let (one, other) = (ones.get(name), others.get(name));
                differs(
                    one.unwrap_or(none),
                    other.unwrap_or(none),
                    &format!("{place}.{name}"),
                )
            })
        }
        (Value::Array(ones), Value::Array(others)) if ones.len() == others.len() => {
            let mut pairs = ones.iter().zip(others).enumerate();
            pairs.find_map(|(at, (one, other))| differs(one, other, &format!("{place}[{at}]")))
        }
        _ => (one != other).then(|| format!("{place}: {one} is not {other}")),
    }
}

/// Compares an object with what was said of it.
fn compare(object: &Value, mut said: Value) -> Option<String> {
    // The API server writes into them what they are.
    if let Some(Value::Array(claims)) = said.pointer_mut("/spec/volumeClaimTemplates") {
        for claim in claims.iter_mut().filter_map(Value::as_object_mut) {
            claim.retain(|name, _| name != "apiVersion" && name != "kind");
        }
    }
    let kind = said["kind"].as_str().unwrap_or_default();
    differs(object, &said, kind)
}

#[test]
fn objects_come_out_as_the_api_server_prints_them() {
    let said: Value = serde_json::from_slice(&unpacked("objects-before.json")).expect("it is JSON");
    let changes = changes("kubernetes-before-3.5.db");
    for (key, said) in said.as_object().expect("objects by key") {
        let last = changes.iter().rfind(|change| change.key == key.as_bytes());
        let object = object(last.expect("it is there")).expect("it is an object");
        assert_eq!(compare(&object, said.clone()), None);
    }
}

#[test]
fn every_value_of_a_cluster_is_understood() {
    for name in ["kubernetes-after-3.6.db", "kubernetes-full-3.7.db"] {
        for change in changes(name) {
            let key = String::from_utf8_lossy(&change.key);
            let is_renewed = key.starts_with("/registry/leases/");
            assert_eq!(renewed_at(&change.value).is_some(), is_renewed, "{key}");
            let Some(named) = named(&key) else {
                continue;
            };
            assert_eq!(unknown_fields(&change.value), [""; 0], "{key}");
            let object = object(&change).unwrap_or_default();
            let encrypted = named.resource == "secrets" && object.is_null();
            assert!(
                encrypted || object["metadata"]["name"] == *named.name,
                "{key}"
            );
        }
    }
}

/// Takes off what the API server fills in.
fn without_filled(object: &mut Value) {
    let (place, field) = match object["kind"].as_str() {
        Some("Job" | "ReplicationController") => ("metadata", "labels"),
        Some("PersistentVolume" | "PersistentVolumeClaim") => ("status", "phase"),
        _ => return,
    };
    object[place]
        .as_object_mut()
        .map(|fields| fields.remove(field));
}

/// What is wrong in a recording of values and their objects.
fn wrong(name: &str) -> Vec<String> {
    let text = String::from_utf8(unpacked(name).to_vec()).expect("it is text");
    let mut wrong = Vec::new();
    for line in text.lines() {
        let (value, json) = line.split_once(' ').expect("a value and its JSON");
        let value = STANDARD.decode(value).expect("it is base64");
        let mut said: Value = serde_json::from_str(json).expect("it is JSON");
        let version = &mut said["metadata"]["resourceVersion"];
        let revision = version.as_str().and_then(|version| version.parse().ok());
        let revision = revision.unwrap_or(7);
        *version = Value::from(revision.to_string());
        let mut object = match stored(&value, revision) {
            Stored::Object(object) => object,
            other => Value::from(format!("{other:?}")),
        };
        if name.starts_with("drawn") {
            // Go's JSON knows nothing of what the API server fills in.
            for value in [&mut object, &mut said] {
                without_filled(value);
            }
        }
        wrong.extend(compare(&object, said));
        wrong.extend(unknown_fields(&value));
        // A cut value is another one or none, and never a panic.
        for part in 1..9 {
            stored(&value[..value.len() * part / 9], 7);
        }
    }
    wrong
}

#[test]
fn objects_of_all_kinds_come_out_as_they_are_served() {
    assert_eq!(wrong("served/objects.txt"), [""; 0]);
}

#[test]
fn drawn_objects_come_out_as_gos_json() {
    assert_eq!(wrong("drawn/objects.txt"), [""; 0]);
}

#[test]
fn drawn_values_come_out_as_gos_yaml() {
    let text = String::from_utf8(unpacked("drawn/yaml.txt").to_vec()).expect("it is text");
    let mut wrong = Vec::new();
    for line in text.lines() {
        let (json, expected) = line.split_once('\t').expect("JSON and its YAML");
        let value = serde_json::from_str(json).expect("it is JSON");
        let expected: String = serde_json::from_str(expected).expect("it is a text");
        let printed = yaml(&value);
        if printed != expected {
            wrong.push(format!("{json}\n{printed:?}\n{expected:?}"));
        }
    }
    assert!(
        wrong.is_empty(),
        "{} wrong:\n{}",
        wrong.len(),
        wrong[..wrong.len().min(20)].join("\n")
    );
}

#[test]
fn a_real_cluster_is_read_as_kubectl_printed_it() {
    // `kubectl` leaves them out unless it is asked for them.
    let printed = |change| {
        let mut object: Value = object(change)?;
        let metadata = object["metadata"].as_object_mut()?;
        metadata.remove("managedFields");
        Some(yaml(&object))
    };
    let printed: Vec<String> = changes("../../src/app/session/src/lesson/course/shop.db")
        .iter()
        .filter_map(printed)
        .collect();
    for name in ["web-1", "web-2", "settings"] {
        let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/snapshots/shop/said");
        let said = fs::read_to_string(format!("{folder}/{name}.yaml")).expect("it was recorded");
        let version = said.lines().find(|line| line.contains("resourceVersion: "));
        let version = version.expect("it has one");
        let same = printed.iter().find(|text| text.contains(version));
        assert_eq!(same, Some(&said), "{name}");
    }
}
