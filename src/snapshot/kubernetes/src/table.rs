//! The fields of Kubernetes' stored kinds, as `fields.txt` lists them.
//! `scripts/kubernetes-fields` generates that file.
//!
//! Below each group and version stands a line for each message: its name, then its fields as
//! `NUMBERname:TYPE`. Without a type it is text. A field is left out of JSON when it is empty; `!`
//! says that it never is, `*` that it is when it wasn't stored, `+` that its own fields stand in
//! the object itself.

use std::{collections::BTreeMap, sync::LazyLock};

/// What a field holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    Text,
    Number,
    Truth,
    Bytes,
    Time,
    MicroTime,
    Quantity,
    /// A number or a text.
    Either,
    /// JSON as it stands.
    Raw,
    /// A message that is a list of texts.
    Items,
    List(Box<Self>),
    Map(Box<Self>),
    /// By its group and its name.
    Message(&'static str, &'static str),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Field {
    pub(crate) tag: u32,
    pub(crate) name: &'static str,
    pub(crate) kind: Kind,
    pub(crate) is_always_shown: bool,
    /// Go's type is a pointer, which tells what is empty from what is absent.
    pub(crate) is_pointer: bool,
    pub(crate) is_inline: bool,
}

type Table = BTreeMap<(&'static str, &'static str), Vec<Field>>;

/// Read once; it never changes.
static MESSAGES: LazyLock<Table> = LazyLock::new(|| {
    let (mut messages, mut group) = (Table::new(), "");
    for line in include_str!("fields.txt").lines() {
        let Some(message) = line.strip_prefix(' ') else {
            group = line;
            continue;
        };
        let mut words = message.split(' ');
        let name = words.next().unwrap_or_default();
        messages.insert(
            (group, name),
            words.map(|word| field(word, group)).collect(),
        );
    }
    messages
});

/// The fields of a message; a group is as in `apiVersion`.
pub(crate) fn message<'a>(group: &'a str, name: &'a str) -> Option<&'a [Field]> {
    let messages: &BTreeMap<(&'a str, &'a str), Vec<Field>> = &MESSAGES;
    messages.get(&(group, name)).map(Vec::as_slice)
}

/// Groups and names of what has metadata.
pub(crate) fn kinds() -> impl Iterator<Item = (&'static str, &'static str)> {
    let with_metadata =
        |fields: &Vec<Field>| fields.first().is_some_and(|field| field.name == "metadata");
    let found = MESSAGES
        .iter()
        .filter(move |(_, fields)| with_metadata(fields));
    found.map(|(place, _)| *place)
}

fn field(word: &'static str, group: &'static str) -> Field {
    let digits = word.bytes().take_while(u8::is_ascii_digit).count();
    let (name, rest) = word[digits..]
        .split_once(':')
        .unwrap_or((&word[digits..], ""));
    let of = rest.trim_end_matches(['*', '!', '+']);
    let marks = &rest[of.len()..];
    Field {
        tag: word[..digits].parse().unwrap_or_default(),
        name,
        kind: kind(of, group),
        is_always_shown: marks.contains('!'),
        is_pointer: marks.contains('*'),
        is_inline: marks.contains('+'),
    }
}

fn kind(of: &'static str, group: &'static str) -> Kind {
    if let Some(item) = of.strip_prefix("[]") {
        return Kind::List(Box::new(kind(item, group)));
    }
    if let Some(item) = of.strip_prefix("{}") {
        return Kind::Map(Box::new(kind(item, group)));
    }
    match of {
        "" => Kind::Text,
        "int" => Kind::Number,
        "bool" => Kind::Truth,
        "bytes" => Kind::Bytes,
        "Time" => Kind::Time,
        "MicroTime" => Kind::MicroTime,
        "Quantity" => Kind::Quantity,
        "IntOrString" => Kind::Either,
        "Raw" => Kind::Raw,
        "Items" => Kind::Items,
        message => {
            let (group, name) = message.rsplit_once('.').unwrap_or((group, message));
            Kind::Message(group, name)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_message_that_a_field_names_is_there() {
        fn named(kind: &Kind) -> Option<(&'static str, &'static str)> {
            match kind {
                Kind::List(item) | Kind::Map(item) => named(item),
                Kind::Message(group, name) => Some((group, name)),
                _ => None,
            }
        }
        for ((group, name), fields) in MESSAGES.iter() {
            for field in fields {
                assert_ne!(field.tag, 0, "{group} {name} {field:?}");
                if let Some((group, name)) = named(&field.kind) {
                    assert!(message(group, name).is_some(), "{group}.{name}");
                }
            }
        }
    }
}
