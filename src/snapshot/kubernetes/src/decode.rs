//! A stored message as the JSON that Go's encoder makes of it.

use base64::{Engine, engine::general_purpose::STANDARD};
use programs::calendar::written;
use serde_json::{Map, Value};
use units::wire::{Held, bytes, fields, number};

use crate::table::{self, Field, Kind};

/// The fields of a message; nothing if it is damaged or unknown.
pub(crate) fn message(group: &str, name: &str, wire: &[u8]) -> Option<Map<String, Value>> {
    let held = fields(wire)?;
    let mut object = Map::new();
    for field in table::message(group, name)? {
        let mut own = held.iter().filter(|(tag, _)| *tag == field.tag);
        let value = match &field.kind {
            Kind::List(kind) => {
                let items = own.map(|(_, held)| item(kind, *held));
                Some(Value::Array(items.collect::<Option<_>>()?))
            }
            Kind::Map(kind) => {
                let pairs = own.map(|(_, held)| pair(kind, *held));
                Some(Value::Object(pairs.collect::<Option<_>>()?))
            }
            kind => match own.next_back() {
                Some((_, held)) => Some(item(kind, *held)?),
                None if field.is_pointer || *kind == Kind::Bytes => None,
                None => Some(item(kind, nothing(kind))?),
            },
        };
        show(field, value, &mut object);
    }
    Some(object)
}

/// Puts a field where JSON has it, if at all.
fn show(field: &Field, value: Option<Value>, object: &mut Map<String, Value>) {
    let value = match value {
        Some(Value::Object(inner)) if field.is_inline => return object.extend(inner),
        // Go can't tell an empty list that was stored from none.
        Some(Value::Array(items)) if items.is_empty() => None,
        Some(Value::Object(entries))
            if entries.is_empty() && matches!(field.kind, Kind::Map(_)) =>
        {
            None
        }
        value => value,
    };
    let is_empty = match &value {
        None => true,
        Some(_) if field.is_pointer => false,
        Some(value) => {
            let empty = [
                Value::Null,
                Value::from(""),
                Value::from(0),
                Value::from(false),
            ];
            empty.contains(value)
        }
    };
    if field.is_always_shown || !is_empty {
        object.insert(field.name.to_owned(), value.unwrap_or(Value::Null));
    }
}

/// What stands for a field that wasn't stored.
fn nothing(kind: &Kind) -> Held<'static> {
    match kind {
        Kind::Number | Kind::Truth => Held::Number(0),
        _ => Held::Bytes(&[]),
    }
}

fn pair(kind: &Kind, held: Held<'_>) -> Option<(String, Value)> {
    let Held::Bytes(entry) = held else {
        return None;
    };
    let value = fields(entry)?.into_iter().rev().find(|field| field.0 == 2);
    let value = value.map_or_else(|| nothing(kind), |(_, held)| held);
    Some((text(bytes(entry, 1)?), item(kind, value)?))
}

fn item(kind: &Kind, held: Held<'_>) -> Option<Value> {
    let wire = match (kind, held) {
        // 32 bits are stored as 64.
        (Kind::Number, Held::Number(number)) => return Some(Value::from(number.cast_signed())),
        (Kind::Truth, Held::Number(number)) => return Some(Value::from(number != 0)),
        (Kind::Number | Kind::Truth, _) | (_, Held::Number(_)) => return None,
        (_, Held::Bytes(wire)) => wire,
    };
    Some(match kind {
        Kind::Bytes => Value::from(STANDARD.encode(wire)),
        Kind::Time => time(wire, "%4Y-%m-%dT%H:%M:%SZ")?,
        Kind::MicroTime => time(wire, "%4Y-%m-%dT%H:%M:%S.%6NZ")?,
        Kind::Quantity => match bytes(wire, 1)? {
            [] => Value::from("0"),
            quantity => Value::from(text(quantity)),
        },
        Kind::Either => match number(wire, 1)? {
            0 => Value::from(number(wire, 2)?.cast_signed()),
            _ => Value::from(text(bytes(wire, 3)?)),
        },
        Kind::Raw => match bytes(wire, 1)? {
            [] => Value::Null,
            raw => serde_json::from_slice(raw).ok()?,
        },
        Kind::Items => {
            let items = fields(wire)?.into_iter();
            let texts = items.map(|(_, held)| item(&Kind::Text, held));
            Value::Array(texts.collect::<Option<_>>()?)
        }
        Kind::Message(group, name) => Value::Object(message(group, name, wire)?),
        Kind::Text | Kind::Number | Kind::Truth | Kind::List(_) | Kind::Map(_) => {
            Value::from(text(wire))
        }
    })
}

/// A moment; the one before all is none.
fn time(wire: &[u8], form: &str) -> Option<Value> {
    const YEAR_ONE: i64 = -62_135_596_800;
    let seconds = number(wire, 1)?.cast_signed();
    let nanos = u32::try_from(number(wire, 2)?).ok()?;
    Some(match seconds {
        0 if nanos == 0 => Value::Null,
        YEAR_ONE => Value::Null,
        _ => Value::from(written(form, seconds, nanos)),
    })
}

/// Text as Go's JSON has it: each byte that belongs to no letter becomes U+FFFD.
fn text(bytes: &[u8]) -> String {
    let mut text = String::new();
    for chunk in bytes.utf8_chunks() {
        text.push_str(chunk.valid());
        text.extend(chunk.invalid().iter().map(|_| char::REPLACEMENT_CHARACTER));
    }
    text
}
