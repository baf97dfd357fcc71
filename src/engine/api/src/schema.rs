//! etcd's messages as tables: names, kinds and protobuf tags, field by field.
//!
//! One table reads JSON into protobuf and writes protobuf as JSON, text or a structure of Go, so no
//! message needs code of its own. It must not know what a message is for.

use super::Rpc;

/// One message.
#[derive(Debug)]
pub struct Message {
    /// Its full name, as in `etcdserverpb.PutRequest`.
    pub name: &'static str,
    /// The release that brought it, if 3.5 was without it.
    pub since: Option<&'static str>,
    /// In the order in which they are declared, read and written.
    pub fields: &'static [Field],
}

impl PartialEq for Message {
    fn eq(&self, other: &Self) -> bool {
        self.name == other.name
    }
}

#[derive(Debug)]
pub struct Field {
    /// Its name in the `.proto` file, which is also the one that answers carry.
    pub name: &'static str,
    /// Its number on the wire.
    pub tag: u32,
    pub kind: FieldKind,
    /// Whether it holds a list of that.
    pub many: bool,
    /// Whether it is one of several of which one is there: then zero is told from absence.
    /// This is the full name of that choice.
    pub choice: Option<&'static str>,
    /// The release that brought it, if 3.5 was without it.
    pub since: Option<&'static str>,
}

/// What a field holds.
#[derive(Clone, Copy, Debug)]
pub enum FieldKind {
    /// `bool`.
    Bool,
    /// `int64`; JSON has it as a string.
    Int,
    /// `uint64`; JSON has it as a string.
    Uint,
    /// `uint32`; JSON has it as a number.
    Small,
    /// `string`.
    Text,
    /// `bytes`; JSON has them as base64.
    Bytes,
    /// One of some names.
    Names(&'static Names),
    Message(&'static Message),
}

/// The values of an enumeration.
#[derive(Debug)]
pub struct Names {
    /// Its full name.
    pub name: &'static str,
    /// Its values, from 0 on.
    pub values: &'static [&'static str],
}

impl Names {
    /// The name of a number, if it has one.
    pub fn of(&self, number: u64) -> Option<&'static str> {
        let place = usize::try_from(number).ok()?;
        self.values.get(place).copied()
    }
}

/// What Go calls a field or a choice: `prev_kv` is `PrevKv`, `raftTerm` is `RaftTerm`.
pub fn go_name(name: &str) -> String {
    let mut out = String::new();
    let mut begins = true;
    let mut letters = name.chars().peekable();
    while let Some(letter) = letters.next() {
        if letter == '_' && letters.peek().is_some_and(char::is_ascii_lowercase) {
            begins = true;
        } else if std::mem::take(&mut begins) {
            out.push(letter.to_ascii_uppercase());
        } else {
            out.push(letter);
        }
    }
    out
}

/// One call of etcd's services.
#[derive(Debug)]
pub struct Method {
    pub rpc: Rpc,
    /// gRPC's name of it, as in `etcdserverpb.KV/Put`.
    pub name: &'static str,
    pub request: &'static Message,
    pub response: &'static Message,
    /// Whether many messages may go up, and down.
    pub streams: [bool; 2],
    /// Where it stands behind the JSON gateway, after `/v3/`; the first is its own.
    pub paths: &'static [&'static str],
}

impl Rpc {
    /// What is known of it.
    pub fn method(self) -> &'static Method {
        &super::METHODS[self as usize]
    }
}

include!(concat!(env!("OUT_DIR"), "/tables.rs"));
