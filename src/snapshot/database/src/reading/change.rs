//! Parses the entries of the `key` bucket. Each entry maps a revision to an etcd `KeyValue`, whose
//! metadata can be parsed without loading the value itself.

use std::ops::Range;

use bytes::Bytes;
use units::Revision;

/// One put or deletion of a key, as stored in the `key` bucket.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Change {
    pub(super) mod_revision: Revision,
    pub(super) is_deletion: bool,
    /// The stored size of the entry: the revision key plus the encoded `KeyValue`.
    pub(super) bytes: u64,
    pub(super) key: Bytes,
    /// The revision that created the key.
    pub(super) create_revision: u64,
    /// etcd's `version`: the number of puts since the key was created, including this one. It is 0
    /// for a deletion.
    pub(super) version: u64,
    pub(super) lease: u64,
    /// The byte range of the value within its page.
    pub(super) value: Range<usize>,
}

impl Change {
    /// Returns whether this is the empty entry that `etcdutl snapshot restore --bump-revision`
    /// writes. It raises the revision, but belongs to no key.
    pub(super) fn is_revision_marker(&self) -> bool {
        self.key.is_empty()
    }
}

/// A key in etcd's `key` bucket, stored compactly as (main revision, sub revision, is deletion). It
/// sorts in the same order as the key's bytes.
pub(super) type SortKey = (u64, u32, bool);

/// Converts a revision and its deletion flag to a `SortKey`.
pub(super) const fn sort_key((revision, is_deletion): (Revision, bool)) -> SortKey {
    (revision.main, revision.sub, is_deletion)
}

/// The parsed fields of an encoded `KeyValue`. Ranges are relative to the start of the message.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct KeyValueFields {
    pub(super) key: Range<usize>,
    pub(super) create_revision: u64,
    pub(super) version: u64,
    pub(super) value: Range<usize>,
    pub(super) lease: u64,
    /// If the value was not fully loaded, the range of the unparsed bytes that follow it. Those
    /// bytes hold the lease ID.
    pub(super) tail: Range<usize>,
}

/// The reason why a `KeyValue` could not be parsed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum KeyValueError {
    /// Parsing needs a longer prefix of the message, of this many bytes.
    NeedBytes(usize),
    Damaged,
}

/// Parses a key of the `key` bucket into its revision and whether it marks a deletion. Returns
/// `None` if it is malformed.
pub(super) fn parse_revision_key(name: &[u8]) -> Option<(Revision, bool)> {
    let (main, rest) = name.split_first_chunk()?;
    let (sub, marker) = rest.strip_prefix(b"_")?.split_first_chunk()?;
    let is_deletion = match marker {
        [] => false,
        [b't'] => true,
        _ => return None,
    };
    let revision = Revision {
        // etcd reads the revision as a signed number, and rejects a negative one.
        main: u64::try_from(i64::from_be_bytes(*main)).ok()?,
        sub: u32::try_from(u64::from_be_bytes(*sub)).ok()?,
    };
    Some((revision, is_deletion))
}

/// Decodes the varint at offset `at`, and advances `at` past it.
///
/// This runs ten times per change. The decoders in other crates are too slow for that in the web
/// app, where those crates are optimized for size.
#[inline]
fn read_varint(wire: &[u8], at: &mut usize) -> Option<u64> {
    let (mut number, mut end) = (0, *at);
    for shift in (0..u64::BITS).step_by(7) {
        let byte = *wire.get(end)?;
        end += 1;
        number |= u64::from(byte & 0x7f) << shift;
        // The tenth byte has room for only one bit.
        if byte < 0x80 && (shift < 63 || byte <= 1) {
            *at = end;
            return Some(number);
        }
    }
    None
}

/// Parses the lease ID from the bytes that follow the value in an encoded `KeyValue` (see
/// `KeyValueFields::tail`). Returns `None` if those bytes hold anything else.
pub(super) fn parse_lease_id_after_value(tail: &[u8]) -> Option<u64> {
    let mut at = 0;
    let (tag, lease) = (read_varint(tail, &mut at)?, read_varint(tail, &mut at)?);
    (tag == 0x30 && at == tail.len()).then_some(lease)
}

/// Parses a `KeyValue` of `total_len` bytes, of which `wire` may be only a prefix.
pub(super) fn parse_key_value(
    wire: &[u8],
    total_len: usize,
) -> Result<KeyValueFields, KeyValueError> {
    const MAX_VARINT_BYTES: usize = 10;
    let (mut head, mut at) = (KeyValueFields::default(), 0);
    while at < total_len {
        if at > 0 && at >= wire.len() && head.value.end == at {
            head.tail = at..total_len;
            break;
        }
        let truncation_error = |at: usize| match wire.len() < total_len {
            true => KeyValueError::NeedBytes(at + 2 * MAX_VARINT_BYTES),
            false => KeyValueError::Damaged,
        };
        let tag = read_varint(wire, &mut at).ok_or_else(|| truncation_error(at))?;
        let varint = read_varint(wire, &mut at).ok_or_else(|| truncation_error(at))?;
        match tag {
            0x0a | 0x2a => {
                let end = usize::try_from(varint)
                    .ok()
                    .and_then(|varint| at.checked_add(varint));
                let end = end
                    .filter(|end| *end <= total_len)
                    .ok_or(KeyValueError::Damaged)?;
                let range = at..end;
                at = end;
                if tag == 0x2a {
                    head.value = range;
                } else if end > wire.len() {
                    return Err(KeyValueError::NeedBytes(end + 4 * MAX_VARINT_BYTES));
                } else {
                    head.key = range;
                }
            }
            0x10 => head.create_revision = varint,
            0x18 => {}
            0x20 => head.version = varint,
            0x30 => head.lease = varint,
            _ => return Err(KeyValueError::Damaged),
        }
    }
    // etcd doesn't allow empty keys. Only a revision marker, whose message is entirely empty, has
    // no key.
    if head.key.is_empty() && total_len > 0 {
        return Err(KeyValueError::Damaged);
    }
    Ok(head)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// An encoded `KeyValue` with key `ab`, create revision 300, mod revision 301, version 2, a
    /// four-byte value and lease 9.
    const ENCODED_KEY_VALUE: &[u8] =
        b"\x0a\x02ab\x10\xac\x02\x18\xad\x02\x20\x02\x2a\x04text\x30\x09";

    #[test]
    fn key_value_fields_are_parsed() {
        let head = parse_key_value(ENCODED_KEY_VALUE, ENCODED_KEY_VALUE.len())
            .expect("the message is complete");
        assert_eq!(&ENCODED_KEY_VALUE[head.key.clone()], b"ab");
        assert_eq!(&ENCODED_KEY_VALUE[head.value.clone()], b"text");
        assert_eq!(
            (head.create_revision, head.version, head.lease),
            (300, 2, 9)
        );
        assert!(head.tail.is_empty());
    }

    #[test]
    fn key_value_can_be_parsed_from_a_prefix() {
        let total_len = ENCODED_KEY_VALUE.len();
        for end in 0..total_len {
            match parse_key_value(&ENCODED_KEY_VALUE[..end], total_len) {
                Ok(head) if head.tail.is_empty() => panic!("{end}: a lease was missed"),
                Ok(head) => assert_eq!(
                    parse_lease_id_after_value(&ENCODED_KEY_VALUE[head.tail]),
                    Some(9),
                    "{end}"
                ),
                Err(KeyValueError::NeedBytes(needed)) => assert!(needed > end, "{end}"),
                Err(KeyValueError::Damaged) => panic!("{end}: it is sound"),
            }
        }
        assert_eq!(
            parse_key_value(&ENCODED_KEY_VALUE[..9], 9),
            Err(KeyValueError::Damaged)
        );
    }

    #[test]
    fn varints_are_decoded_like_prost_decodes_them() {
        for continuation_bytes in 0..12 {
            for last in [0x00, 0x01, 0x02, 0x7f, 0x80] {
                let wire = [vec![0xd5; continuation_bytes], vec![last]].concat();
                let expected = prost::encoding::decode_varint(&mut &wire[..]).ok();
                let mut at = 0;
                assert_eq!(read_varint(&wire, &mut at), expected, "{wire:?}");
                assert_eq!(at, expected.map_or(0, |_| wire.len()), "{wire:?}");
            }
        }
    }

    #[test]
    fn revision_keys_are_parsed_and_malformed_ones_rejected() {
        let put = b"\0\0\0\0\0\0\x01\x02_\0\0\0\0\0\0\0\x03";
        let expected = Revision { main: 258, sub: 3 };
        assert_eq!(parse_revision_key(put), Some((expected, false)));
        assert_eq!(
            parse_revision_key(&[&put[..], b"t"].concat()),
            Some((expected, true))
        );
        for bad in [&put[..16], b"", &[&put[..], b"x"].concat()] {
            assert_eq!(parse_revision_key(bad), None);
        }
    }
}
