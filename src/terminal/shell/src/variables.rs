//! The variables of a shell: texts and arrays, set, exported to programs, forgotten.

use programs::HOST;
use units::{Map, StateHash, WORKING};

/// What a variable holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Value {
    Text(String),
    /// By number.
    Array(Map<u64, String>),
    /// By name: `declare -A`.
    Associative(Map<String, String>),
}

impl Default for Value {
    fn default() -> Self {
        Self::Text(String::new())
    }
}

/// A variable of a shell.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Variable {
    pub value: Value,
    /// Programs see it too.
    pub exported: bool,
    /// `readonly`
    pub readonly: bool,
    /// `declare -n`: it holds another one's name, which is meant by its own.
    pub is_reference: bool,
    /// `declare -i`: what is set is worked out.
    pub integer: bool,
    /// `declare -u` or `-l`: great letters or small ones.
    pub uppercase: Option<bool>,
}

/// The element of a list that its name alone means.
const FIRST: u64 = 0;

impl Variable {
    pub fn text(value: String, exported: bool) -> Self {
        Self {
            value: Value::Text(value),
            exported,
            ..Self::default()
        }
    }

    /// What its name alone means.
    pub fn plain(&self) -> Option<&str> {
        match &self.value {
            Value::Text(text) => Some(text),
            Value::Array(list) => list.get(&FIRST).map(String::as_str),
            Value::Associative(table) => table.get("0").map(String::as_str),
        }
    }

    pub(crate) const fn is_associative(&self) -> bool {
        matches!(self.value, Value::Associative(_))
    }

    /// One of its elements.
    pub(crate) fn element(&self, key: &str) -> Option<&str> {
        match &self.value {
            Value::Text(text) => (key == "0").then_some(text),
            Value::Array(list) => list.get(&key.parse().ok()?).map(String::as_str),
            Value::Associative(table) => table.get(key).map(String::as_str),
        }
    }

    /// Its elements with their keys, in bash's order.
    pub(crate) fn all(&self) -> Vec<(String, &str)> {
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
                all.sort_by_key(|(key, _)| bucket(key));
                all
            }
        }
    }

    /// What it holds, for whoever looks at all variables.
    pub fn shown(&self) -> String {
        let all = self.all().into_iter().map(|(_, value)| value.to_owned());
        all.collect::<Vec<_>>().join(" ")
    }

    /// Folds in what it holds; the keys of a list too.
    pub fn fold(&self, hash: &mut StateHash) {
        for (key, text) in self.all() {
            if !matches!(self.value, Value::Text(_)) {
                hash.bytes(key.as_bytes());
            }
            hash.bytes(text.as_bytes());
        }
    }

    /// Sets one of its elements; none means what its name alone does.
    pub(crate) fn put(&mut self, key: Option<&str>, text: String) {
        let text = match self.uppercase {
            Some(true) => text.to_uppercase(),
            Some(false) => text.to_lowercase(),
            None => text,
        };
        match (&mut self.value, key) {
            (Value::Text(old), None) => *old = text,
            (Value::Text(old), Some(key)) => {
                let mut list = Map::new();
                if !old.is_empty() {
                    list.insert(FIRST, std::mem::take(old));
                }
                list.insert(key.parse().unwrap_or(FIRST), text);
                self.value = Value::Array(list);
            }
            (Value::Array(list), key) => {
                let key = key.map_or(FIRST, |key| key.parse().unwrap_or(FIRST));
                list.insert(key, text);
            }
            (Value::Associative(table), key) => {
                drop(table.insert(key.unwrap_or("0").to_owned(), text));
            }
        }
    }

    /// Forgets one of its elements.
    pub(crate) fn drop_element(&mut self, key: &str) {
        match &mut self.value {
            Value::Text(text) => text.clear(),
            Value::Array(list) => drop(
                key.parse()
                    .ok()
                    .and_then(|number: u64| list.remove(&number)),
            ),
            Value::Associative(table) => drop(table.remove(key)),
        }
    }
}

/// Where bash keeps a name among others (`hashlib.c`): tables are told in this order.
fn bucket(key: &str) -> u32 {
    let hash = key.bytes().fold(2_166_136_261_u32, |hash, byte| {
        hash.wrapping_mul(16_777_619) ^ u32::from(byte)
    });
    hash & 1_023
}

/// What bash sets by itself, so many seconds after its world began.
pub(crate) fn always(name: &str, seconds: u64) -> Option<String> {
    let value = match name {
        "BASH" | "SHELL" => "/bin/bash",
        "BASH_VERSION" => "5.2.15(1)-release",
        "EUID" | "UID" => "1000",
        "HOME" | "PWD" => WORKING,
        "HOSTNAME" => HOST,
        "OPTIND" => "1",
        "OSTYPE" => "linux-gnu",
        "PATH" => "/usr/local/bin:/usr/bin:/bin",
        "PPID" => "999",
        "SECONDS" => return Some(seconds.to_string()),
        _ => return None,
    };
    Some(value.to_owned())
}

/// The name of a variable, and the key of its element behind it.
pub(crate) fn parted(name: &str) -> (&str, Option<&str>) {
    match name.split_once('[') {
        Some((name, key)) if !name.is_empty() => (name, key.strip_suffix(']')),
        _ => (name, None),
    }
}

/// Name and value of a `NAME=VALUE`.
pub(crate) fn assignment(word: &[u8]) -> Option<(String, String)> {
    let text = String::from_utf8_lossy(word);
    let (name, value) = text.split_once('=')?;
    Some((name.to_owned(), value.to_owned()))
}

/// A text in single quotes, as `alias` and `trap` show it.
pub(crate) fn enclosed(text: &str) -> String {
    format!("'{}'", text.replace('\'', "'\\''"))
}

/// A value as `declare -p` and `export` show it.
pub(crate) fn quoted(value: &str) -> String {
    let mut quoted = String::from('"');
    for letter in value.chars() {
        if "\"\\$`".contains(letter) {
            quoted.push('\\');
        }
        quoted.push(letter);
    }
    quoted.push('"');
    quoted
}
