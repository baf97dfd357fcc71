//! Secrets, covered: neither content nor length shows, but whether a value changed.

use std::collections::BTreeMap;

use base64::{Engine, engine::general_purpose::STANDARD};
use serde_json::Value;

use crate::secrets::secret_fields;

/// What stands for a value.
const COVER: &str = "••••••";

/// What `kubectl apply` was given last stands in this annotation once more, unencoded.
const APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";

/// Shorter values stand in other texts by chance.
const TELLING_BYTES: usize = 4;

/// Covers the revisions of one object, the oldest first: a value that was seen before looks as it
/// did then, a new one gets a number.
#[derive(Clone, Debug, Default)]
pub struct Cover {
    /// By the name of the value.
    seen: BTreeMap<String, Vec<Vec<u8>>>,
}

impl Cover {
    pub fn cover(&mut self, object: &Value) -> Value {
        let mut object = object.clone();
        let mut values = Vec::new();
        if object["kind"] != "Secret" {
            let pointers = secret_fields(&object);
            for pointer in pointers {
                let Some(value) = object.pointer_mut(pointer) else {
                    continue;
                };
                let text = value
                    .as_str()
                    .map_or_else(|| value.to_string(), str::to_owned);
                *value = Value::from(self.instead_of(pointer, text.as_bytes()));
                values.push(text.into_bytes());
            }
            // The last applied configuration may hold a secret that the object no longer has.
            if !pointers.is_empty() {
                self.cover_annotations(&mut object, &values);
            }
            return object;
        }
        for place in ["data", "stringData"] {
            let Some(entries) = object.get_mut(place) else {
                continue;
            };
            let Some(entries) = entries.as_object_mut() else {
                *entries = Value::from(COVER);
                continue;
            };
            for (name, value) in entries {
                let text = value
                    .as_str()
                    .map_or_else(|| value.to_string(), str::to_owned);
                let decoded = STANDARD.decode(&text).ok().filter(|_| place == "data");
                let plain = decoded.unwrap_or_else(|| text.clone().into_bytes());
                *value = Value::from(self.instead_of(name, &plain));
                values.extend([text.into_bytes(), plain]);
            }
        }
        self.cover_annotations(&mut object, &values);
        object
    }

    /// Other places that hold the same values.
    fn cover_annotations(&mut self, object: &mut Value, values: &[Vec<u8>]) {
        let annotations = object.pointer_mut("/metadata/annotations");
        let Some(annotations) = annotations.and_then(Value::as_object_mut) else {
            return;
        };
        for (name, value) in annotations {
            let text = value.as_str().unwrap_or_default();
            let inner = serde_json::from_str::<Value>(text).ok();
            let is_sensitive =
                |inner: &Value| inner["kind"] == "Secret" || !secret_fields(inner).is_empty();
            if let Some(inner) = inner.filter(is_sensitive) {
                let end = if text.ends_with('\n') { "\n" } else { "" };
                let covered = self.cover(&inner);
                if covered != inner {
                    *value = Value::from(format!("{covered}{end}"));
                }
                continue;
            }
            let holds = |secret: &Vec<u8>| {
                secret.len() >= TELLING_BYTES
                    && text
                        .as_bytes()
                        .windows(secret.len())
                        .any(|part| part == secret)
            };
            if name == APPLIED || values.iter().any(holds) {
                *value = Value::from(self.instead_of(name, text.as_bytes()));
            }
        }
    }

    fn instead_of(&mut self, name: &str, value: &[u8]) -> String {
        let seen = self.seen.entry(name.to_owned()).or_default();
        let known = seen.iter().position(|other| other == value);
        let place = known.unwrap_or_else(|| {
            seen.push(value.to_vec());
            seen.len() - 1
        });
        match place {
            0 => COVER.to_owned(),
            place => format!("{COVER} ({})", place + 1),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    /// An object by itself.
    fn covered(object: &Value) -> Value {
        Cover::default().cover(object)
    }

    fn login(password: &str) -> Value {
        let applied =
            json!({"kind": "Secret", "stringData": {"password": password, "user": "shop"}});
        let note = format!("it is {password}!");
        json!({
            "kind": "Secret",
            "metadata": {
                "name": "login",
                "annotations": {APPLIED: format!("{applied}\n"), "note": note, "by": "ops"},
            },
            "data": {"password": STANDARD.encode(password), "user": STANDARD.encode("shop")},
        })
    }

    #[test]
    fn a_secret_shows_nothing_of_its_values() {
        let shown = covered(&login("open sesame"));
        let text = shown.to_string();
        for secret in [
            "open sesame",
            "shop",
            &STANDARD.encode("open sesame"),
            &STANDARD.encode("shop"),
        ] {
            assert!(!text.contains(secret), "{text}");
        }
        assert_eq!(shown["metadata"]["annotations"]["by"], "ops");
        assert_eq!(shown["metadata"]["name"], "login");
        assert_eq!(
            covered(&login("tiny")).to_string().len(),
            text.len(),
            "its length shows"
        );
    }

    #[test]
    fn only_a_changed_value_looks_changed() {
        let mut cover = Cover::default();
        let [first, second, third] =
            ["one pass", "another", "one pass"].map(|password| cover.cover(&login(password)));
        assert_eq!(first, third);
        assert_eq!(first["data"]["user"], second["data"]["user"]);
        assert_ne!(first["data"]["password"], second["data"]["password"]);
        let applied = |object: &Value| object["metadata"]["annotations"][APPLIED].clone();
        assert_ne!(applied(&first), applied(&second));
    }

    #[test]
    fn what_is_no_secret_stays_open() {
        let settings = json!({"kind": "ConfigMap", "data": {"greeting": "hello"}});
        assert_eq!(covered(&settings), settings);
    }
}
