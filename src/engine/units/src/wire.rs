//! A minimal reader and writer for the protobuf wire format. It supports only varint and
//! length-delimited fields, which is enough for the messages of etcd and Kubernetes. It must not
//! depend on any message schema.

/// The value of a protobuf field: a varint or length-delimited bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FieldValue<'a> {
    Number(u64),
    Bytes(&'a [u8]),
}

/// Returns a message's fields as `(tag, value)` pairs in wire order, or `None` if the message is
/// malformed.
pub fn decode_fields(mut wire: &[u8]) -> Option<Vec<(u32, FieldValue<'_>)>> {
    let mut found = Vec::new();
    while !wire.is_empty() {
        found.push(take_field(&mut wire)?);
    }
    Some(found)
}

/// Returns the length-delimited field `tag`, which is empty if absent. Returns `None` if the
/// message is malformed or the field is a varint.
pub fn bytes(wire: &[u8], tag: u32) -> Option<&[u8]> {
    match last_field_value(wire, tag)? {
        None => Some(&[]),
        Some(FieldValue::Bytes(bytes)) => Some(bytes),
        Some(FieldValue::Number(_)) => None,
    }
}

/// Returns the varint field `tag`, which is 0 if absent. Returns `None` if the message is malformed
/// or the field is length-delimited.
pub fn varint_field(wire: &[u8], tag: u32) -> Option<u64> {
    match last_field_value(wire, tag)? {
        None => Some(0),
        Some(FieldValue::Number(number)) => Some(number),
        Some(FieldValue::Bytes(_)) => None,
    }
}

/// Returns the last value of field `tag`. The result is `Some(None)` if the field is absent, and
/// `None` if the message is malformed.
fn last_field_value(mut wire: &[u8], tag: u32) -> Option<Option<FieldValue<'_>>> {
    let mut found = None;
    while !wire.is_empty() {
        let (field_tag, value) = take_field(&mut wire)?;
        if field_tag == tag {
            found = Some(value);
        }
    }
    Some(found)
}

fn take_field<'a>(wire: &mut &'a [u8]) -> Option<(u32, FieldValue<'a>)> {
    let key = take_varint(wire)?;
    let number = take_varint(wire)?;
    let value = match key & 7 {
        0 => FieldValue::Number(number),
        2 => {
            let (bytes, rest) = wire.split_at_checked(usize::try_from(number).ok()?)?;
            *wire = rest;
            FieldValue::Bytes(bytes)
        }
        _ => return None,
    };
    Some((u32::try_from(key >> 3).ok()?, value))
}

/// Decodes the varint at the start of `wire` and advances past it. Returns `None` if the varint is
/// truncated or longer than 10 bytes.
pub fn take_varint(wire: &mut &[u8]) -> Option<u64> {
    let mut number = 0;
    for (index, byte) in wire.iter().take(10).enumerate() {
        number |= u64::from(byte & 0x7f) << (7 * index);
        if byte & 0x80 == 0 {
            *wire = &wire[index + 1..];
            return Some(number);
        }
    }
    None
}

/// Appends `number` to `out` as a varint.
pub fn put_varint(out: &mut Vec<u8>, mut number: u64) {
    while number >= 0x80 {
        out.push(number as u8 | 0x80);
        number >>= 7;
    }
    out.push(number as u8);
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A test message in which fields 1 and 3 are varints and field 2 is bytes. Field 1 occurs
    /// twice.
    const MESSAGE: &[u8] = b"\x08\x01\x12\x02ab\x18\xac\x02\x08\x05";

    #[test]
    fn fields_are_read_by_tag_and_default_when_absent() {
        assert_eq!(varint_field(MESSAGE, 1), Some(5));
        assert_eq!(varint_field(MESSAGE, 3), Some(300));
        assert_eq!(varint_field(MESSAGE, 4), Some(0));
        assert_eq!(bytes(MESSAGE, 2), Some(&b"ab"[..]));
        assert_eq!(bytes(MESSAGE, 4), Some(&b""[..]));
        let tags = decode_fields(MESSAGE)
            .expect("the message is well formed")
            .into_iter();
        assert_eq!(tags.map(|(tag, _)| tag).collect::<Vec<_>>(), [1, 2, 3, 1]);
    }

    #[test]
    fn malformed_message_or_wrong_field_type_returns_none() {
        assert_eq!(varint_field(MESSAGE, 2), None);
        assert_eq!(bytes(MESSAGE, 1), None);
        for end in [1, 3, 4, 5, 7, 8, 10] {
            assert_eq!(decode_fields(&MESSAGE[..end]), None, "{end}");
        }
        // Groups and unterminated varints are rejected.
        assert_eq!(decode_fields(b"\x0b\x01"), None);
        assert_eq!(decode_fields(&[0xff; 20]), None);
    }

    #[test]
    fn varint_round_trips() {
        for number in [0, 0x7f, 0x80, 300, u64::MAX] {
            let mut out = Vec::new();
            put_varint(&mut out, number);
            assert_eq!(take_varint(&mut &out[..]), Some(number));
        }
    }
}
