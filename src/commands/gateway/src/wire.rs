//! Protobuf's wire format, as far as etcd's messages go. It must not know JSON.

use etcd::api::schema::{Field, FieldKind};
use units::wire::{Held, put_varint, take_varint};

/// A message that is being written.
#[derive(Default)]
pub struct Writer(Vec<u8>);

impl Writer {
    /// A number; zero is left out where that is the same.
    pub fn number(&mut self, field: &Field, number: u64) {
        if number != 0 || field.many || field.choice.is_some() {
            put_varint(&mut self.0, u64::from(field.tag) << 3);
            put_varint(&mut self.0, number);
        }
    }

    /// Bytes; none are left out where that is the same.
    pub fn bytes(&mut self, field: &Field, bytes: &[u8]) {
        if !bytes.is_empty() || field.many || field.choice.is_some() {
            self.message(field, bytes);
        }
    }

    /// A message within.
    pub fn message(&mut self, field: &Field, message: &[u8]) {
        put_varint(&mut self.0, u64::from(field.tag) << 3 | 2);
        put_varint(&mut self.0, message.len() as u64);
        self.0.extend_from_slice(message);
    }

    /// The finished message.
    pub fn end(self) -> Vec<u8> {
        self.0
    }
}

/// The fields of a message that was written by etcd's own messages, by tag, in their order.
pub fn fields(wire: &[u8]) -> Vec<(u32, Held<'_>)> {
    units::wire::fields(wire).unwrap_or_default()
}

/// The numbers of a field that may be packed.
pub fn unpacked(field: &Field, value: Held<'_>) -> Vec<u64> {
    let mut numbers = Vec::new();
    match value {
        Held::Number(number) => numbers.push(number),
        Held::Bytes(mut wire) if !matches!(field.kind, FieldKind::Text | FieldKind::Bytes) => {
            while let Some(number) = take_varint(&mut wire) {
                numbers.push(number);
            }
        }
        Held::Bytes(_) => {}
    }
    numbers
}
