//! Reads and writes the subset of the protobuf wire format that etcd's messages use. This module
//! must not depend on JSON.

use etcd::api::schema::{Field, FieldKind};
use units::wire::{FieldValue, put_varint, take_varint};

/// Builds an encoded protobuf message, one field at a time.
#[derive(Default)]
pub struct Writer(Vec<u8>);

impl Writer {
    /// Writes a varint field. Zero is omitted unless the field is repeated or part of a oneof.
    pub fn write_number(&mut self, field: &Field, number: u64) {
        if number != 0 || field.many || field.choice.is_some() {
            put_varint(&mut self.0, u64::from(field.tag) << 3);
            put_varint(&mut self.0, number);
        }
    }

    /// Writes a string or bytes field. An empty value is omitted unless the field is repeated or
    /// part of a oneof.
    pub fn write_bytes(&mut self, field: &Field, bytes: &[u8]) {
        if !bytes.is_empty() || field.many || field.choice.is_some() {
            self.write_message(field, bytes);
        }
    }

    /// Writes an already encoded message as a nested field.
    pub fn write_message(&mut self, field: &Field, message: &[u8]) {
        put_varint(&mut self.0, u64::from(field.tag) << 3 | 2);
        put_varint(&mut self.0, message.len() as u64);
        self.0.extend_from_slice(message);
    }

    /// Returns the encoded message.
    pub fn finish(self) -> Vec<u8> {
        self.0
    }
}

/// Returns the tags and values of an encoded message in wire order, or an empty list if the message
/// is malformed.
pub fn fields(wire: &[u8]) -> Vec<(u32, FieldValue<'_>)> {
    units::wire::decode_fields(wire).unwrap_or_default()
}

/// Returns the numbers in one wire value of a repeated field, whether or not it is packed.
pub fn unpack_numbers(field: &Field, value: FieldValue<'_>) -> Vec<u64> {
    let mut numbers = Vec::new();
    match value {
        FieldValue::Number(number) => numbers.push(number),
        FieldValue::Bytes(mut wire)
            if !matches!(field.kind, FieldKind::Text | FieldKind::Bytes) =>
        {
            while let Some(number) = take_varint(&mut wire) {
                numbers.push(number);
            }
        }
        FieldValue::Bytes(_) => {}
    }
    numbers
}
