//! From a stored value to the object that the API server prints.

use serde_json::{Map, Value};
use units::wire::bytes;

use crate::{decode::message, definition::serve};

/// What an object that is not JSON begins with.
pub(crate) const STORED: &[u8] = b"k8s\0";

/// What a value of the API server's is.
#[derive(Clone, Debug, PartialEq)]
pub enum Stored {
    /// An object, as the API server prints it.
    Object(Value),
    /// Encrypted at rest: by which provider, under which key's name.
    Encrypted { provider: String, key: String },
    /// Something else.
    Unknown,
}

/// Reads a stored value; `revision` is that of its last change, the object's `resourceVersion`.
pub fn stored(value: &[u8], revision: u64) -> Stored {
    if let Some(encrypted) = encrypted(value) {
        return encrypted;
    }
    let object = match value.strip_prefix(STORED) {
        Some(whole) => built_in(whole),
        None => serde_json::from_slice(value).ok(),
    };
    let with_version = |mut object: Map<String, Value>| {
        let is_object =
            ["apiVersion", "kind"].map(|name| object.get(name).is_some_and(Value::is_string));
        serve(&mut object);
        let metadata = object.get_mut("metadata")?.as_object_mut()?;
        metadata.insert(
            "resourceVersion".to_owned(),
            Value::from(revision.to_string()),
        );
        (is_object == [true, true]).then_some(Value::Object(object))
    };
    let object = object.and_then(with_version);
    object.map_or(Stored::Unknown, |mut object| {
        fill(&mut object);
        Stored::Object(object)
    })
}

/// Fills in what the API server does whenever it reads an object: a Job is labelled as its Pods
/// are, and a volume or a claim that nobody has looked at is pending.
fn fill(object: &mut Value) {
    let kind = object["kind"].as_str().unwrap_or_default();
    let (place, field, value) = match kind {
        "Job" | "ReplicationController" => {
            let labels = object.pointer("/spec/template/metadata/labels");
            ("metadata", "labels", labels.cloned())
        }
        "PersistentVolume" | "PersistentVolumeClaim" => {
            ("status", "phase", Some(Value::from("Pending")))
        }
        _ => return,
    };
    if let (Some(fields), Some(value)) = (object[place].as_object_mut(), value) {
        fields.entry(field).or_insert(value);
    }
}

/// `k8s:enc:secretbox:v1:key1:`, and then what nobody reads without the key.
fn encrypted(value: &[u8]) -> Option<Stored> {
    let mut words = value
        .strip_prefix(b"k8s:enc:")?
        .splitn(4, |byte| *byte == b':');
    let mut word = || String::from_utf8(words.next()?.to_vec()).ok();
    let (provider, _version, key) = (word()?, word()?, word()?);
    words.next().map(|_| Stored::Encrypted { provider, key })
}

/// Returns the `apiVersion` and `kind` in the envelope of a protobuf value.
pub fn protobuf_type(value: &[u8]) -> Option<(String, String)> {
    type_meta(value.strip_prefix(STORED)?).filter(|(_, kind)| !kind.is_empty())
}

fn type_meta(envelope: &[u8]) -> Option<(String, String)> {
    let about = bytes(envelope, 1)?;
    let text = |tag: u32| String::from_utf8(bytes(about, tag)?.to_vec()).ok();
    Some((text(1)?, text(2)?))
}

fn built_in(whole: &[u8]) -> Option<Map<String, Value>> {
    let (group, kind) = type_meta(whole)?;
    let mut object = message(&group, &kind, bytes(whole, 2)?)?;
    object.insert("apiVersion".to_owned(), Value::from(group));
    object.insert("kind".to_owned(), Value::from(kind));
    Some(object)
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn an_object_in_json_gets_its_version() {
        let order = br#"{"apiVersion":"shop.example/v1","kind":"Order","metadata":{"name":"a"}}"#;
        let expected = json!({
            "apiVersion": "shop.example/v1", "kind": "Order",
            "metadata": {"name": "a", "resourceVersion": "7"},
        });
        assert_eq!(stored(order, 7), Stored::Object(expected));
    }

    #[test]
    fn what_is_encrypted_names_its_key() {
        let encrypted = |provider: &str, key: &str| Stored::Encrypted {
            provider: provider.to_owned(),
            key: key.to_owned(),
        };
        let secretbox = b"k8s:enc:secretbox:v1:key1:\xff:\x00";
        assert_eq!(stored(secretbox, 1), encrypted("secretbox", "key1"));
        assert_eq!(
            stored(b"k8s:enc:kms:v2:vault:a", 1),
            encrypted("kms", "vault")
        );
    }

    #[test]
    fn what_is_no_object_is_unknown() {
        for value in [
            &b""[..],
            b"k8s\0",
            b"k8s:enc:secretbox",
            b"hello",
            b"{}",
            b"[1]",
            br#"{"apiVersion":"v1","kind":"Pod","metadata":7}"#,
            b"k8s\0\x0a\x0b\x0a\x02v1\x12\x05Nobody",
            b"k8s\0\x0a\x09\x0a\x02v1\x12\x03Pod\x12\x7f",
        ] {
            assert_eq!(stored(value, 1), Stored::Unknown, "{value:?}");
        }
    }
}
