//! A structure for each message, as `prost` wants it.

use std::collections::BTreeMap;

use super::read::{Enum, Field, Interface, Message};

/// All enumerations and structures.
pub(crate) fn write(interface: &Interface) -> String {
    let mut out: String = interface.enums.iter().map(enumeration).collect();
    let mut shapes = BTreeMap::new();
    for message in &interface.messages {
        let (name, shape) = (of_message(message), shape(message));
        match shapes.get(&name) {
            None => out.push_str(&structure(interface, message)),
            Some(known) => assert_eq!(*known, shape, "{} is no {name}", message.name),
        }
        shapes.entry(name).or_insert(shape);
    }
    out
}

/// What must be the same in messages that share a structure.
fn shape(message: &Message) -> Vec<(u32, String, &str, bool)> {
    let fields = message.fields.iter();
    fields
        .map(|field| (field.tag, of_field(field), &*field.kind, field.many))
        .collect()
}

fn enumeration(names: &Enum) -> String {
    let values = names.values.iter().enumerate();
    let values = values.map(|(number, (name, doc))| format!("{doc}{} = {number},\n", camel(name)));
    format!(
        "{}#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]\n\
         #[derive(prost::Enumeration)]\n#[repr(i32)]\npub enum {} {{\n{}}}\n",
        names.doc,
        of_enum(&names.name),
        values.collect::<String>()
    )
}

fn structure(interface: &Interface, message: &Message) -> String {
    let mut fields = String::new();
    let mut choices = message.choices.iter();
    let mut last = None;
    for field in &message.fields {
        if field.choice.is_none() {
            fields.push_str(&own_field(interface, field));
        } else if field.choice != last
            && let Some((choice, _)) = choices.next()
        {
            fields.push_str(&choice_field(message, choice));
        }
        last.clone_from(&field.choice);
    }
    let choices = message.choices.iter();
    let choices = choices.map(|choice| alternatives(interface, message, choice));
    // What holds only numbers is copied rather than shared.
    let is_small = |field: &Field| {
        let small = !matches!(&*field.kind, "string" | "bytes");
        small && !field.many && interface.message(&field.kind).is_none()
    };
    let copy = if message.fields.iter().all(is_small) {
        "Copy, "
    } else {
        ""
    };
    format!(
        "{}#[derive(Clone, {copy}PartialEq, Eq, prost::Message)]\npub struct {} {{\n{fields}}}\n{}",
        message.doc,
        of_message(message),
        choices.collect::<String>()
    )
}

fn own_field(interface: &Interface, field: &Field) -> String {
    let (attribute, kind) = kind(interface, &field.kind);
    let (label, kind) = match &*attribute {
        _ if field.many => (", repeated", format!("Vec<{kind}>")),
        "message" => (", optional", format!("Option<{kind}>")),
        _ => ("", kind),
    };
    let (doc, tag, name) = (&field.doc, field.tag, of_field(field));
    format!("{doc}#[prost({attribute}{label}, tag = \"{tag}\")]\npub {name}: {kind},\n")
}

fn of_choice<'a>(message: &'a Message, choice: &'a str) -> impl Iterator<Item = &'a Field> {
    let own = move |field: &&Field| field.choice.as_deref() == Some(choice);
    message.fields.iter().filter(own)
}

/// The fields of a choice as one.
fn choice_field(message: &Message, choice: &str) -> String {
    let tags: Vec<String> = of_choice(message, choice)
        .map(|field| field.tag.to_string())
        .collect();
    let place = format!("{}::{}", snake(&of_message(message)), camel(choice));
    let tags = tags.join(", ");
    format!("#[prost(oneof = \"{place}\", tags = \"{tags}\")]\npub {choice}: Option<{place}>,\n")
}

/// What a choice is between.
fn alternatives(
    interface: &Interface,
    message: &Message,
    (choice, doc): &(String, String),
) -> String {
    let variants = of_choice(message, choice).map(|field| {
        let (attribute, kind) = kind(interface, &field.kind);
        let short = field.name.strip_prefix(&format!("{choice}_"));
        let (doc, tag, name) = (&field.doc, field.tag, camel(short.unwrap_or(&field.name)));
        format!("{doc}#[prost({attribute}, tag = \"{tag}\")]\n{name}({kind}),\n")
    });
    let (name, variants) = (of_message(message), variants.collect::<String>());
    format!(
        "/// The choice within [`{name}`].\npub mod {} {{\nuse super::*;\n\
         {doc}#[derive(Clone, PartialEq, Eq, prost::Oneof)]\npub enum {} {{\n{variants}}}\n}}\n",
        snake(&name),
        camel(choice)
    )
}

/// What `prost` calls a field's kind, and its type.
fn kind(interface: &Interface, name: &str) -> (String, String) {
    let (attribute, kind) = match name {
        "int64" => (name, "i64"),
        "uint64" => (name, "u64"),
        "uint32" => (name, "u32"),
        "string" => (name, "String"),
        "bytes" => ("bytes = \"bytes\"", "Bytes"),
        "bool" => (name, name),
        _ => match interface.message(name) {
            Some(message) => return ("message".to_owned(), of_message(message)),
            None => {
                return (
                    format!("enumeration = \"{}\"", of_enum(name)),
                    "i32".to_owned(),
                );
            }
        },
    };
    (attribute.to_owned(), kind.to_owned())
}

fn last(name: &str) -> &str {
    name.rsplit('.').next().unwrap_or(name)
}

/// The structure of a message.
pub(crate) fn of_message(message: &Message) -> String {
    let own = || last(&message.name).replace("KV", "Kv");
    message.rust.clone().unwrap_or_else(own)
}

/// Its own name; what is only called a type has that of the message around it before it.
fn of_enum(name: &str) -> String {
    match last(name) {
        "Type" => last(name.trim_end_matches(".Type")).to_owned() + "Type",
        name => name.to_owned(),
    }
}

fn of_field(field: &Field) -> String {
    let name = field.rust.as_ref().unwrap_or(&field.name);
    match &*snake(name) {
        "type" => "r#type".to_owned(),
        name => name.to_owned(),
    }
}

/// `peerURLs` is `peer_urls`.
pub(crate) fn snake(name: &str) -> String {
    let mut out = String::new();
    let mut was_small = false;
    for letter in name.chars() {
        if was_small && letter.is_ascii_uppercase() {
            out.push('_');
        }
        was_small = letter.is_ascii_lowercase();
        out.push(letter.to_ascii_lowercase());
    }
    out
}

/// `not_equal` is `NotEqual`.
pub(crate) fn camel(name: &str) -> String {
    let mut out = String::new();
    for part in name.split('_') {
        out.push_str(&part[..1].to_ascii_uppercase());
        out.push_str(&part[1..].to_ascii_lowercase());
    }
    out
}
