//! Splits JSON, YAML or `name=value` pairs into fields without parsing them, and finds those that differ.

use super::{common_prefix_len, escape};

/// The number of bytes before and after the first difference in which changed fields are looked for.
const COMPARED_BYTES_MAX: usize = 2_000;

struct Field<'a> {
    /// The names of the objects and arrays around the field, joined by dots.
    parents: String,
    text: &'a [u8],
}

fn unquote(text: &str) -> &str {
    let inner = text
        .strip_prefix('"')
        .and_then(|rest| rest.strip_suffix('"'));
    inner.filter(|inner| !inner.is_empty()).unwrap_or(text)
}

impl Field<'_> {
    /// Returns the field's path and its value as written. An array's element has the path of its array.
    fn path_and_value(&self) -> (String, String) {
        let text = escape(self.text);
        let name_end = match text.strip_prefix('"') {
            Some(rest) => rest.find('"').map_or(text.len(), |at| at + 2),
            None => 0,
        };
        let Some(at) = text[name_end..].find([':', '=']).map(|at| at + name_end) else {
            return (self.parents.clone(), text);
        };
        let dot = if self.parents.is_empty() { "" } else { "." };
        let path = format!("{}{dot}{}", self.parents, unquote(text[..at].trim()));
        (path, text[at + 1..].trim().to_owned())
    }
}

fn split_fields(value: &[u8]) -> Vec<Field<'_>> {
    let (mut is_quoted, mut is_escaped, mut start) = (false, false, 0);
    let (mut fields, mut open) = (Vec::new(), Vec::<String>::new());
    for (index, &byte) in value.iter().chain(b"\n").enumerate() {
        is_quoted = (is_quoted != (byte == b'"' && !is_escaped)) && byte != b'\n';
        is_escaped = byte == b'\\' && !is_escaped;
        if is_quoted || !b",;&{}[]\n".contains(&byte) {
            continue;
        }
        let field = Field {
            parents: open.last().cloned().unwrap_or_default(),
            text: value[start..index].trim_ascii(),
        };
        match byte {
            b'{' | b'[' => open.push(field.path_and_value().0),
            b'}' | b']' => drop(open.pop()),
            _ => {}
        }
        fields.extend((!field.text.is_empty()).then_some(field));
        start = index + 1;
    }
    fields
}

/// Ignores the spaces after a JSON name.
fn is_same_field(one: &[u8], other: &[u8]) -> bool {
    let shared = common_prefix_len(one, other);
    one == other
        || (one[..shared].trim_ascii_end().ends_with(b"\":")
            && one[shared..].trim_ascii_start() == other[shared..].trim_ascii_start())
}

fn own_fields<'a>(value: &'a [u8], other: &'a [u8]) -> Vec<Field<'a>> {
    let shared = common_prefix_len(value, other);
    let near = shared.saturating_sub(COMPARED_BYTES_MAX)..shared + COMPARED_BYTES_MAX;
    let [own, others] = [value, other].map(|bytes| {
        let mut fields = split_fields(&bytes[near.start..near.end.min(bytes.len())]);
        // The last field is incomplete.
        fields.pop_if(|_| near.end < bytes.len());
        fields
    });
    let count = own.len();
    let is_changed = |(index, field): &(usize, Field<'_>)| match count == others.len() {
        true => !is_same_field(others[*index].text, field.text),
        false => !others
            .iter()
            .any(|other| is_same_field(other.text, field.text)),
    };
    let changed = own.into_iter().enumerate().filter(is_changed);
    changed
        .filter(|_| count > 1)
        .map(|(_, field)| field)
        .collect()
}

/// Returns the fields of `value` that `other` does not have, or none if it has only one field.
pub fn changed_fields(value: &[u8], other: &[u8]) -> Vec<String> {
    let fields = own_fields(value, other);
    fields.iter().map(|field| escape(field.text)).collect()
}

/// A field that was added, removed or given another value.
pub(super) struct Change {
    path: String,
    old: Option<String>,
    new: Option<String>,
}

impl Change {
    /// Returns the changes from `previous` to `value`. Removals come last.
    pub(super) fn between(previous: &[u8], value: &[u8]) -> Vec<Self> {
        let [mut old, new] = [(previous, value), (value, previous)].map(|(one, other)| {
            let fields = own_fields(one, other);
            // An object or array has no value of its own, and its fields follow.
            let pairs = fields.iter().map(Field::path_and_value);
            Vec::from_iter(pairs.filter(|(_, value)| !value.is_empty()))
        });
        let mut changes = Vec::new();
        for (path, value) in new {
            let index = old.iter().position(|(other, _)| *other == path);
            let (old, new) = (index.map(|index| old.remove(index).1), Some(value));
            // A field that has only moved is no change.
            changes.extend((old != new).then_some(Self { path, old, new }));
        }
        changes.extend(old.into_iter().map(|(path, old)| Self {
            path,
            old: Some(old),
            new: None,
        }));
        changes
    }

    /// Returns a long and a short label, such as `pool: 10 → 20` and `pool → 20`.
    pub(super) fn labels(&self) -> [String; 2] {
        let (path, colon) = (&self.path, if self.path.is_empty() { "" } else { ": " });
        let one_sided = |sign: char, value: &str| {
            let long = format!("{sign} {path}{colon}{}", unquote(value));
            let short = if path.is_empty() {
                long.clone()
            } else {
                format!("{sign} {path}")
            };
            [long, short]
        };
        match (self.old.as_deref(), self.new.as_deref()) {
            (Some(old), Some(new)) => {
                // The quotes stay if they are all that changed.
                let is_retyped = unquote(old) == unquote(new);
                let [old, new] =
                    [old, new].map(|value| if is_retyped { value } else { unquote(value) });
                [
                    format!("{path}{colon}{old} → {new}"),
                    format!("{path} → {new}").trim_start().to_owned(),
                ]
            }
            (None, new) => one_sided('+', new.unwrap_or_default()),
            (Some(old), None) => one_sided('−', old),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reformatted_json_field_is_not_a_change() {
        assert_eq!(
            changed_fields(br#"{"a": 1, "b": 2}"#, br#"{"a":1,"b":3}"#),
            [r#""b": 2"#]
        );
    }

    #[test]
    fn change_names_its_path_and_both_values() {
        for (old, new, label) in [
            (
                r#"{"a":1,"b":{"c":1}}"#,
                r#"{"a":1,"b":{"c":2}}"#,
                "b.c: 1 → 2",
            ),
            (
                r#"{"b":{"c":1},"a":1}"#,
                r#"{"b":{"c":1},"a":"1"}"#,
                r#"a: 1 → "1""#,
            ),
            (
                r#"{"to":["h:1","h:2"]}"#,
                r#"{"to":["h:1","h:3"]}"#,
                "to: h:2 → h:3",
            ),
            ("a=1;b=2", "a=1;b=3", "b: 2 → 3"),
            ("a: 1\nb: 2", "a: 1\nb: 2\nc: 3", "+ c: 3"),
            ("x,y", "x,z", "y → z"),
        ] {
            let changes = Change::between(old.as_bytes(), new.as_bytes());
            let labels = Vec::from_iter(changes.iter().map(|change| change.labels()[0].clone()));
            assert_eq!(labels, [label]);
        }
    }
}
