//! Each message as a table of its fields: what reads and writes JSON, text and Go.

use super::read::{Enum, Field, Interface, Message};
use super::structures::snake;

/// The tables, named after their messages.
pub(crate) fn write(interface: &Interface) -> String {
    let messages = interface.messages.iter();
    let all = messages
        .clone()
        .map(|message| format!("&{},", of_message(&message.name)));
    let all: String = all.collect();
    let tables = messages.map(|message| table(interface, message));
    let tables = tables.chain(interface.enums.iter().map(values));
    tables.collect::<String>()
        + &format!("/// All of them.\npub static MESSAGES: &[&Message] = &[{all}];")
}

/// What the table of a message or of an enumeration is called.
pub(crate) fn of_message(name: &str) -> String {
    let own = name.split_once('.').map_or(name, |(_, own)| own);
    let own = own.replace('.', "_").replace("KV", "Kv");
    snake(&own).to_ascii_uppercase()
}

fn table(interface: &Interface, message: &Message) -> String {
    let fields = message.fields.iter();
    let fields = fields.map(|own| field(interface, message, own));
    let (name, since) = (&message.name, &message.since);
    format!(
        "/// `{name}`.\npub static {}: Message = \
         Message {{ name: {name:?}, since: {since:?}, fields: &[{}] }};\n",
        of_message(name),
        fields.collect::<String>()
    )
}

fn values(names: &Enum) -> String {
    let values: Vec<&String> = names.values.iter().map(|(value, _)| value).collect();
    let (name, table) = (&names.name, of_message(&names.name));
    format!(
        "/// `{name}`.\npub static {table}: Names = \
         Names {{ name: {name:?}, values: &{values:?} }};\n"
    )
}

fn field(interface: &Interface, message: &Message, field: &Field) -> String {
    let kind = match &*field.kind {
        "bool" => "Bool",
        "int64" => "Int",
        "uint64" => "Uint",
        "uint32" => "Small",
        "string" => "Text",
        "bytes" => "Bytes",
        name if interface.message(name).is_some() => &format!("Message(&{})", of_message(name)),
        name => &format!("Names(&{})", of_message(name)),
    };
    let choice = field.choice.as_ref();
    let choice = choice.map(|choice| format!("{}.{choice}", message.name));
    let (name, tag, many, since) = (&field.name, field.tag, field.many, &field.since);
    format!(
        "Field {{ name: {name:?}, tag: {tag}, kind: FieldKind::{kind}, many: {many}, \
         choice: {choice:?}, since: {since:?} }},"
    )
}
