//! One value as it is shown: an object of Kubernetes' as YAML with its secrets covered, else text.

use kubernetes::{Cover, Stored, applicable, diff, named, stored, yaml};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use units::sentences;

use crate::{Answer, to_text};

sentences! {
    /// Why a value shows as it does.
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    #[serde(rename_all = "camelCase")]
    pub enum Note;

    /// The API server did so, by its `EncryptionConfiguration`.
    Encrypted(provider: String, key: String)
        "It is encrypted at rest by `{provider}`, with the key named `{key}`: nobody reads it \
         without that key.",
        "静态加密：由 `{provider}` 加密，密钥名为 `{key}`；没有该密钥就无法读取。";
    Bytes(count: u64)
        "{count} bytes that are no text: what is none of it stands as `\\x00`.",
        "{count} 字节，不是文本：非文本字节写作 `\\x00`。";
    Empty "The value is empty.", "值为空。";
    /// Dots stand where base64 belongs.
    Covered
        "This can't be applied as it is: its secret values are covered. Show them first.",
        "不能直接 apply：机密内容已遮住，请先显示。";
}

/// A value that was read.
struct Shown {
    text: String,
    object: Option<Value>,
    covered: bool,
    note: Option<Note>,
}

/// Whether a text can stand as it is.
fn is_plain(text: &str) -> bool {
    !text.contains(|letter: char| letter.is_control() && !matches!(letter, '\n' | '\t' | '\r'))
}

/// Reads values of one key, the oldest first: what changed looks changed, covered or not.
fn shown(key: &str, revision: u64, value: &[u8], cover: Option<&mut Cover>) -> Shown {
    let is_secret = named(key).is_some_and(|named| named.resource == "secrets");
    let plain = |text: String, note| Shown {
        text,
        object: None,
        covered: false,
        note,
    };
    match stored(value, revision) {
        Stored::Object(object) => {
            let (object, covered) = match cover {
                Some(cover) => {
                    let less = cover.cover(&object);
                    let covered = less != object;
                    (less, covered)
                }
                None => (object, false),
            };
            Shown {
                text: yaml(&object),
                object: Some(object),
                covered,
                note: None,
            }
        }
        Stored::Encrypted { provider, key } => {
            plain(String::new(), Some(Note::Encrypted(provider, key)))
        }
        // What can't be read may still be one.
        Stored::Unknown if is_secret && cover.is_some() => Shown {
            covered: true,
            ..plain(String::new(), None)
        },
        Stored::Unknown => match str::from_utf8(value) {
            Ok("") => plain(String::new(), Some(Note::Empty)),
            Ok(text) if is_plain(text) => plain(text.to_owned(), None),
            _ => plain(to_text(value), Some(Note::Bytes(value.len() as u64))),
        },
    }
}

/// What is told of a value.
fn told(shown: Shown) -> Answer {
    Answer::Value {
        text: shown.text,
        is_object: shown.object.is_some(),
        covered: shown.covered,
        note: shown.note,
    }
}

/// A value of a key at a revision.
pub(crate) fn show(key: &str, revision: u64, value: &[u8], open: bool) -> Answer {
    let mut cover = (!open).then(Cover::default);
    told(shown(key, revision, value, cover.as_mut()))
}

/// The same, ready for `kubectl apply`.
pub(crate) fn apply(key: &str, revision: u64, value: &[u8], open: bool) -> Answer {
    let mut cover = (!open).then(Cover::default);
    let mut shown = shown(key, revision, value, cover.as_mut());
    if let Some(object) = &shown.object {
        shown.text = yaml(&applicable(object));
    }
    if shown.covered {
        // Whoever gets the text alone must see it too.
        shown.text = format!("# {}\n{}", Note::Covered, shown.text);
        shown.note = Some(Note::Covered);
    }
    told(shown)
}

/// What differs between two revisions of a key, each with its value.
pub(crate) fn changes(key: &str, old: (u64, &[u8]), new: (u64, &[u8]), open: bool) -> Answer {
    let mut cover = (!open).then(Cover::default);
    let [old, new] = [old, new].map(|(at, value)| shown(key, at, value, cover.as_mut()).text);
    Answer::Changes {
        hunks: diff(&old, &new),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SECRET: &str = "/registry/secrets/shop/login";

    fn secret(password: &str) -> Vec<u8> {
        let object = serde_json::json!({
            "apiVersion": "v1", "kind": "Secret", "metadata": {"name": "login"},
            "stringData": {"password": password},
        });
        object.to_string().into_bytes()
    }

    #[test]
    fn a_secret_is_covered_wherever_it_is_told() {
        let (old, new) = (secret("open sesame"), secret("abracadabra"));
        for told in [
            show(SECRET, 2, &new, false),
            apply(SECRET, 2, &new, false),
            changes(SECRET, (1, &old), (2, &new), false),
            show(SECRET, 2, b"k8s\0 damaged abracadabra", false),
        ] {
            let text = format!("{told:?}");
            assert!(
                !text.contains("sesame") && !text.contains("abracadabra"),
                "{text}"
            );
        }
        let Answer::Changes { hunks } = changes(SECRET, (1, &old), (2, &new), false) else {
            panic!("no changes");
        };
        assert_eq!(hunks.len(), 1, "a changed secret looks changed");
        let text = format!("{:?}", show(SECRET, 2, &new, true));
        assert!(text.contains("abracadabra"), "{text}");
    }

    #[test]
    fn what_is_covered_says_that_it_cannot_be_applied() {
        let said = |open| match apply(SECRET, 2, &secret("open sesame"), open) {
            Answer::Value { text, note, .. } => (text.starts_with("# This can't be applied"), note),
            _ => Default::default(),
        };
        assert_eq!(said(false), (true, Some(Note::Covered)));
        assert_eq!(said(true), (false, None));
    }

    #[test]
    fn what_is_no_object_is_text_or_bytes() {
        let told = |value: &[u8]| match show("/a", 1, value, false) {
            Answer::Value { text, note, .. } => (text, note),
            _ => Default::default(),
        };
        assert_eq!(told(b"one\ntwo"), ("one\ntwo".to_owned(), None));
        assert_eq!(told(b""), (String::new(), Some(Note::Empty)));
        assert_eq!(told(b"a\xff"), ("a\\xff".to_owned(), Some(Note::Bytes(2))));
        let encrypted = Note::Encrypted("secretbox".to_owned(), "key1".to_owned());
        assert_eq!(told(b"k8s:enc:secretbox:v1:key1:xyz").1, Some(encrypted));
    }
}
