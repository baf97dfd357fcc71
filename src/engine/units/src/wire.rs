//! Protobuf's wire format, as far as the messages of etcd and Kubernetes go: fields that hold a
//! number or bytes. It must not know what they mean.

/// What a field holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Held<'a> {
    Number(u64),
    Bytes(&'a [u8]),
}

/// The fields of a message by tag, in their order; nothing if it is damaged.
pub fn fields(mut wire: &[u8]) -> Option<Vec<(u32, Held<'_>)>> {
    let mut found = Vec::new();
    while !wire.is_empty() {
        found.push(take_field(&mut wire)?);
    }
    Some(found)
}

/// The bytes of one field; those of an absent one are empty.
pub fn bytes(wire: &[u8], tag: u32) -> Option<&[u8]> {
    match last(wire, tag)? {
        None => Some(&[]),
        Some(Held::Bytes(bytes)) => Some(bytes),
        Some(Held::Number(_)) => None,
    }
}

/// One field as a number; an absent one is 0.
pub fn number(wire: &[u8], tag: u32) -> Option<u64> {
    match last(wire, tag)? {
        None => Some(0),
        Some(Held::Number(number)) => Some(number),
        Some(Held::Bytes(_)) => None,
    }
}

/// What a field holds that may be absent; of several the last one counts.
fn last(mut wire: &[u8], tag: u32) -> Option<Option<Held<'_>>> {
    let mut found = None;
    while !wire.is_empty() {
        let (known, held) = take_field(&mut wire)?;
        if known == tag {
            found = Some(held);
        }
    }
    Some(found)
}

fn take_field<'a>(wire: &mut &'a [u8]) -> Option<(u32, Held<'a>)> {
    let key = take_varint(wire)?;
    let number = take_varint(wire)?;
    let held = match key & 7 {
        0 => Held::Number(number),
        2 => {
            let (bytes, rest) = wire.split_at_checked(usize::try_from(number).ok()?)?;
            *wire = rest;
            Held::Bytes(bytes)
        }
        _ => return None,
    };
    Some((u32::try_from(key >> 3).ok()?, held))
}

/// Takes the number that bytes begin with, seven bits in each.
pub fn take_varint(wire: &mut &[u8]) -> Option<u64> {
    let mut number = 0;
    for (place, byte) in wire.iter().take(10).enumerate() {
        number |= u64::from(byte & 0x7f) << (7 * place);
        if byte & 0x80 == 0 {
            *wire = &wire[place + 1..];
            return Some(number);
        }
    }
    None
}

/// Appends a number.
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

    /// Fields 1 and 3 are numbers, field 2 is bytes; the first one comes twice.
    const MESSAGE: &[u8] = b"\x08\x01\x12\x02ab\x18\xac\x02\x08\x05";

    #[test]
    fn a_message_is_its_fields() {
        assert_eq!(number(MESSAGE, 1), Some(5));
        assert_eq!(number(MESSAGE, 3), Some(300));
        assert_eq!(number(MESSAGE, 4), Some(0));
        assert_eq!(bytes(MESSAGE, 2), Some(&b"ab"[..]));
        assert_eq!(bytes(MESSAGE, 4), Some(&b""[..]));
        let tags = fields(MESSAGE).expect("it is sound").into_iter();
        assert_eq!(tags.map(|(tag, _)| tag).collect::<Vec<_>>(), [1, 2, 3, 1]);
    }

    #[test]
    fn nothing_is_read_of_a_damaged_one() {
        assert_eq!(number(MESSAGE, 2), None);
        assert_eq!(bytes(MESSAGE, 1), None);
        for end in [1, 3, 4, 5, 7, 8, 10] {
            assert_eq!(fields(&MESSAGE[..end]), None, "{end}");
        }
        // Neither a group nor a number without an end.
        assert_eq!(fields(b"\x0b\x01"), None);
        assert_eq!(fields(&[0xff; 20]), None);
    }

    #[test]
    fn a_number_comes_back() {
        for number in [0, 0x7f, 0x80, 300, u64::MAX] {
            let mut out = Vec::new();
            put_varint(&mut out, number);
            assert_eq!(take_varint(&mut &out[..]), Some(number));
        }
    }
}
