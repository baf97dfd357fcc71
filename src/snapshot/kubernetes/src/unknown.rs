//! Finds the protobuf fields of a stored object that the field table lacks. The decoder has no
//! name or type for them, so they are missing from its output.

use units::wire::{Held, bytes, fields};

use crate::{
    object::{STORED, protobuf_type},
    table::{self, Kind},
};

/// Removed fields that older API servers wrote into every object, normally empty: the group, the
/// message and the field number.
const ALWAYS_WRITTEN: [(&str, &str, u32); 2] = [
    // `clusterName`
    ("meta", "ObjectMeta", 15),
    // `status`
    ("networking.k8s.io/v1", "NetworkPolicy", 3),
];

/// Returns the paths of a value's unknown fields, such as `spec.containers[0].#31` for field
/// number 31 of the first container. Only protobuf values of known kinds can have any.
pub fn unknown_fields(value: &[u8]) -> Vec<String> {
    let mut paths = Vec::new();
    let body = value.strip_prefix(STORED).and_then(|whole| bytes(whole, 2));
    if let Some(((group, kind), body)) = protobuf_type(value).zip(body) {
        search_message(&group, &kind, body, "", &mut paths);
    }
    paths
}

/// `prefix` is empty or ends with a dot.
fn search_message(group: &str, name: &str, wire: &[u8], prefix: &str, paths: &mut Vec<String>) {
    let Some((known, held)) = table::message(group, name).zip(fields(wire)) else {
        return;
    };
    let mut counts = vec![0; known.len()];
    for (tag, held) in held {
        let Some(index) = known.iter().position(|field| field.tag == tag) else {
            let is_leftover =
                held == Held::Bytes(&[]) && ALWAYS_WRITTEN.contains(&(group, name, tag));
            let path = format!("{prefix}#{tag}");
            if !is_leftover && paths.last() != Some(&path) {
                paths.push(path);
            }
            continue;
        };
        let (field, Held::Bytes(wire)) = (&known[index], held) else {
            continue;
        };
        let (kind, wire, subscript) = match &field.kind {
            Kind::List(item) => (&**item, wire, format!("[{}]", counts[index])),
            Kind::Map(item) => {
                let [key, value] = [1, 2].map(|tag| bytes(wire, tag).unwrap_or_default());
                (&**item, value, format!("[{}]", key.escape_ascii()))
            }
            kind => (kind, wire, String::new()),
        };
        counts[index] += 1;
        if let Kind::Message(group, name) = kind {
            let prefix = match field.is_inline {
                true => prefix.to_owned(),
                false => format!("{prefix}{}{subscript}.", field.name),
            };
            search_message(group, name, wire, &prefix, paths);
        }
    }
}
