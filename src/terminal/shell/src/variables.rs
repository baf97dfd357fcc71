//! Shell variables: scalar and array values, their attributes, and quoting helpers.

use programs::HOST;
use units::{Arrange, DEFAULT_WORKING_DIR, Map, StateHash};

/// The value of a shell variable: a string, an indexed array or an associative array.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Value {
    Text(String),
    /// An indexed array, which may be sparse.
    Array(Map<u64, String>),
    /// An associative array, created with `declare -A`.
    Associative(Map<String, String>),
}

impl Default for Value {
    fn default() -> Self {
        Self::Text(String::new())
    }
}

/// A shell variable: its value and attributes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Variable {
    pub value: Value,
    /// Whether the variable is passed to programs in their environment.
    pub exported: bool,
    /// Whether assigning or unsetting the variable is an error (`readonly`).
    pub readonly: bool,
    /// Whether the value is the name of another variable that this one refers to (`declare -n`).
    pub is_reference: bool,
    /// Whether assigned values are evaluated as arithmetic expressions (`declare -i`).
    pub integer: bool,
    /// The case conversion applied on assignment: `Some(true)` for upper case (`declare -u`),
    /// `Some(false)` for lower case (`declare -l`).
    pub uppercase: Option<bool>,
    /// The total length of an array's values.
    pub(crate) element_bytes: usize,
}

/// The limits of one array, as [`programs::Limit::Array`] states them.
const MAX_ARRAY_ELEMENTS: usize = 1_000_000;
const MAX_ARRAY_BYTES: usize = 64 << 20;

/// The value of `$PATH` until it is assigned.
pub(crate) const DEFAULT_PATH: &str = "/usr/local/bin:/usr/bin:/bin";

/// The array index that a variable name without a subscript refers to.
const DEFAULT_INDEX: u64 = 0;

impl Variable {
    pub fn text(value: String, exported: bool) -> Self {
        Self {
            value: Value::Text(value),
            exported,
            ..Self::default()
        }
    }

    /// Returns the value of `$name` without a subscript: the string, or element 0 of an array.
    pub fn scalar_value(&self) -> Option<&str> {
        match &self.value {
            Value::Text(text) => Some(text),
            Value::Array(list) => list.get(&DEFAULT_INDEX).map(String::as_str),
            Value::Associative(table) => table.get("0").map(String::as_str),
        }
    }

    pub(crate) const fn is_associative(&self) -> bool {
        matches!(self.value, Value::Associative(_))
    }

    /// Returns the element at `key`, if it is set. A string variable has the single key `0`.
    pub(crate) fn element(&self, key: &str) -> Option<&str> {
        match &self.value {
            Value::Text(text) => (key == "0").then_some(text),
            Value::Array(list) => list.get(&key.parse().ok()?).map(String::as_str),
            Value::Associative(table) => table.get(key).map(String::as_str),
        }
    }

    pub(crate) const fn element_count(&self) -> usize {
        match &self.value {
            Value::Text(_) => 1,
            Value::Array(list) => list.len(),
            Value::Associative(table) => table.len(),
        }
    }

    /// Returns the index after the last element.
    pub(crate) fn next_index(&self) -> u64 {
        match &self.value {
            Value::Text(_) => 1,
            Value::Array(list) => list
                .last_at_or_before(&u64::MAX)
                .map_or(0, |(index, _)| index.saturating_add(1)),
            Value::Associative(_) => 0,
        }
    }

    /// Whether the array stays within its limits if `text` is added.
    pub(crate) const fn has_room_for(&self, text: &str) -> bool {
        self.element_count() < MAX_ARRAY_ELEMENTS
            && self.element_bytes + text.len() <= MAX_ARRAY_BYTES
    }

    /// Turns the variable into an empty array.
    pub(crate) fn clear_elements(&mut self, is_associative: bool) {
        self.element_bytes = 0;
        self.value = if is_associative {
            Value::Associative(Map::new())
        } else {
            Value::Array(Map::new())
        };
    }

    /// Returns all values, in the order in which bash lists them.
    pub(crate) fn values(&self) -> Vec<&str> {
        match &self.value {
            Value::Array(list) => list.values().map(String::as_str).collect(),
            _ => self.entries().into_iter().map(|(_, text)| text).collect(),
        }
    }

    /// Returns all `(key, value)` pairs, in the order in which bash lists them.
    pub(crate) fn entries(&self) -> Vec<(String, &str)> {
        match &self.value {
            Value::Text(text) => vec![("0".to_owned(), text)],
            Value::Array(list) => {
                let all = list.iter();
                all.map(|(key, text)| (key.to_string(), text.as_str()))
                    .collect()
            }
            Value::Associative(table) => {
                let mut all: Vec<_> = table
                    .iter()
                    .map(|(key, text)| (key.clone(), text.as_str()))
                    .collect();
                all.arrange_by_key(|(key, _)| bash_hash_bucket(key));
                all
            }
        }
    }

    /// Returns all element values joined with spaces, for display.
    pub fn joined_values(&self) -> String {
        self.values().join(" ")
    }

    /// Adds the value to `hash`, including the keys of an array.
    pub fn hash_into(&self, hash: &mut StateHash) {
        for (key, text) in self.entries() {
            if !matches!(self.value, Value::Text(_)) {
                hash.bytes(key.as_bytes());
            }
            hash.bytes(text.as_bytes());
        }
    }

    /// Sets the element at `key`, or the unsubscripted value if `key` is `None`. Giving a key turns
    /// a string variable into an array.
    pub(crate) fn set_element(&mut self, key: Option<&str>, text: String) {
        let text = match self.uppercase {
            Some(true) => text.to_uppercase(),
            Some(false) => text.to_lowercase(),
            None => text,
        };
        let length = text.len();
        let index = || {
            key.and_then(|key| key.parse().ok())
                .unwrap_or(DEFAULT_INDEX)
        };
        let replaced = match &mut self.value {
            Value::Text(old) if key.is_none() => return *old = text,
            Value::Text(old) => {
                let mut list = Map::new();
                self.element_bytes = old.len();
                if !old.is_empty() {
                    list.insert(DEFAULT_INDEX, std::mem::take(old));
                }
                let replaced = list.insert(index(), text);
                self.value = Value::Array(list);
                replaced
            }
            Value::Array(list) => list.insert(index(), text),
            Value::Associative(table) => table.insert(key.unwrap_or("0").to_owned(), text),
        };
        self.element_bytes += length;
        self.forget_element(replaced);
    }

    /// Removes the element at `key`. A string variable is emptied instead.
    pub(crate) fn remove_element(&mut self, key: &str) {
        let removed = match &mut self.value {
            Value::Text(text) => return text.clear(),
            Value::Array(list) => key.parse().ok().and_then(|index: u64| list.remove(&index)),
            Value::Associative(table) => table.remove(key),
        };
        self.forget_element(removed);
    }

    fn forget_element(&mut self, removed: Option<String>) {
        let length = removed.map_or(0, |text| text.len());
        self.element_bytes = self.element_bytes.saturating_sub(length);
    }
}

/// Returns the hash table bucket that bash uses for `key` (`hashlib.c`). Associative arrays are
/// listed in bucket order.
fn bash_hash_bucket(key: &str) -> u32 {
    let hash = key.bytes().fold(2_166_136_261_u32, |hash, byte| {
        hash.wrapping_mul(16_777_619) ^ u32::from(byte)
    });
    hash & 1_023
}

/// Returns the value of a variable that bash sets itself, such as `HOME`. `seconds` is the time
/// since the simulation started, for `SECONDS`.
pub(crate) fn predefined_value(name: &str, seconds: u64) -> Option<String> {
    let value = match name {
        "BASH" | "SHELL" => "/bin/bash",
        "BASH_VERSION" => "5.2.15(1)-release",
        "EUID" | "UID" => "1000",
        "HOME" | "PWD" => DEFAULT_WORKING_DIR,
        "HOSTNAME" => HOST,
        "OPTIND" => "1",
        "OSTYPE" => "linux-gnu",
        "PATH" => DEFAULT_PATH,
        "PPID" => "999",
        "SECONDS" => return Some(seconds.to_string()),
        _ => return None,
    };
    Some(value.to_owned())
}

/// Splits `name[key]` into the variable name and the subscript, if there is one.
pub(crate) fn split_subscript(name: &str) -> (&str, Option<&str>) {
    match name.split_once('[') {
        Some((name, key)) if !name.is_empty() => (name, key.strip_suffix(']')),
        _ => (name, None),
    }
}

/// Splits a `NAME=VALUE` word at its first `=`. Returns `None` if there is none.
pub(crate) fn parse_assignment(word: &[u8]) -> Option<(String, String)> {
    let text = String::from_utf8_lossy(word);
    let (name, value) = text.split_once('=')?;
    Some((name.to_owned(), value.to_owned()))
}

/// Wraps `text` in single quotes, as in the output of `alias` and `trap`.
pub(crate) fn single_quote(text: &str) -> String {
    format!("'{}'", text.replace('\'', "'\\''"))
}

/// Wraps `value` in double quotes with escapes, as in the output of `declare -p` and `export`.
pub(crate) fn double_quote(value: &str) -> String {
    let mut quoted = String::from('"');
    for ch in value.chars() {
        if "\"\\$`".contains(ch) {
            quoted.push('\\');
        }
        quoted.push(ch);
    }
    quoted.push('"');
    quoted
}
