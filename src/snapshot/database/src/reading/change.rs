//! A change as the bucket `key` holds it: its revision, and what etcd's KeyValue tells of itself
//! before and behind the value, which need not be read for that.

use std::ops::Range;

use bytes::Bytes;
use prost::encoding::decode_varint;
use units::Revision;

/// One change of a key.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Change {
    pub(super) revision: Revision,
    pub(super) is_deletion: bool,
    /// Those of the pair in the database.
    pub(super) bytes: u64,
    pub(super) key: Bytes,
    /// The revision that created the key.
    pub(super) created: u64,
    /// Writes since then, this one included; 0 for a deletion.
    pub(super) version: u64,
    pub(super) lease: u64,
    /// Where in its page the value is.
    pub(super) value: Range<usize>,
}

impl Change {
    /// Returns whether this is the empty entry that `etcdutl snapshot restore --bump-revision`
    /// writes. It raises the revision, but belongs to no key.
    pub(super) fn is_revision_marker(&self) -> bool {
        self.key.is_empty()
    }
}

/// A key of the bucket `key` in a compact form that sorts like its bytes.
pub(super) type SortKey = (u64, u32, bool);

/// Converts the result of [`revision`].
pub(super) const fn sort_key((revision, is_deletion): (Revision, bool)) -> SortKey {
    (revision.main, revision.sub, is_deletion)
}

/// What a KeyValue says of itself; places count from its beginning.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Head {
    pub(super) key: Range<usize>,
    pub(super) created: u64,
    pub(super) version: u64,
    pub(super) value: Range<usize>,
    pub(super) lease: u64,
    /// What stands behind a value that was not read whole: the lease.
    pub(super) tail: Range<usize>,
}

/// Why there is no head.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Headless {
    /// So many bytes are needed.
    Short(usize),
    Damaged,
}

/// Reads the revision that a change has for a name, and whether it is a deletion.
pub(super) fn revision(name: &[u8]) -> Option<(Revision, bool)> {
    let revision = etcd::backend::revision(name)?;
    let is_deletion = match &name[17..] {
        b"" => false,
        b"t" => true,
        _ => return None,
    };
    // etcd reads the revision as a signed number, and rejects a negative one.
    let is_negative = name[0] >= 0x80;
    (name[8] == b'_' && !is_negative).then_some((revision, is_deletion))
}

/// The next number behind `at`.
fn number(wire: &[u8], at: &mut usize) -> Option<u64> {
    let mut rest = wire.get(*at..)?;
    let number = decode_varint(&mut rest).ok()?;
    *at = wire.len() - rest.len();
    Some(number)
}

/// Reads the lease ID from [`Head::tail`]. Returns `None` if the tail holds anything else.
pub(super) fn lease_in_tail(tail: &[u8]) -> Option<u64> {
    let mut at = 0;
    let (tag, lease) = (number(tail, &mut at)?, number(tail, &mut at)?);
    (tag == 0x30 && at == tail.len()).then_some(lease)
}

/// Reads a KeyValue of `whole` bytes that begins with `wire`.
pub(super) fn head(wire: &[u8], whole: usize) -> Result<Head, Headless> {
    const LONGEST_NUMBER: usize = 10;
    let (mut head, mut at) = (Head::default(), 0);
    while at < whole {
        if at > 0 && at >= wire.len() && head.value.end == at {
            head.tail = at..whole;
            break;
        }
        let lacks = |at: usize| match wire.len() < whole {
            true => Headless::Short(at + 2 * LONGEST_NUMBER),
            false => Headless::Damaged,
        };
        let tag = number(wire, &mut at).ok_or_else(|| lacks(at))?;
        let said = number(wire, &mut at).ok_or_else(|| lacks(at))?;
        match tag {
            0x0a | 0x2a => {
                let end = usize::try_from(said)
                    .ok()
                    .and_then(|said| at.checked_add(said));
                let end = end.filter(|end| *end <= whole).ok_or(Headless::Damaged)?;
                let part = at..end;
                at = end;
                if tag == 0x2a {
                    head.value = part;
                } else if end > wire.len() {
                    return Err(Headless::Short(end + 4 * LONGEST_NUMBER));
                } else {
                    head.key = part;
                }
            }
            0x10 => head.created = said,
            0x18 => {}
            0x20 => head.version = said,
            0x30 => head.lease = said,
            _ => return Err(Headless::Damaged),
        }
    }
    // etcd allows no empty key. Only a revision marker, which is empty as a whole, lacks one.
    if head.key.is_empty() && whole > 0 {
        return Err(Headless::Damaged);
    }
    Ok(head)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Key `ab`, created at 300, changed at 301, version 2, four bytes, lease 9.
    const PAIR: &[u8] = b"\x0a\x02ab\x10\xac\x02\x18\xad\x02\x20\x02\x2a\x04text\x30\x09";

    #[test]
    fn a_pair_tells_of_itself() {
        let head = head(PAIR, PAIR.len()).expect("it is whole");
        assert_eq!(&PAIR[head.key.clone()], b"ab");
        assert_eq!(&PAIR[head.value.clone()], b"text");
        assert_eq!((head.created, head.version, head.lease), (300, 2, 9));
        assert!(head.tail.is_empty());
    }

    #[test]
    fn its_value_need_not_be_there() {
        let whole = PAIR.len();
        for end in 0..whole {
            match head(&PAIR[..end], whole) {
                Ok(head) if head.tail.is_empty() => panic!("{end}: a lease was missed"),
                Ok(head) => assert_eq!(lease_in_tail(&PAIR[head.tail]), Some(9), "{end}"),
                Err(Headless::Short(more)) => assert!(more > end, "{end}"),
                Err(Headless::Damaged) => panic!("{end}: it is sound"),
            }
        }
        assert_eq!(head(&PAIR[..9], 9), Err(Headless::Damaged));
    }

    #[test]
    fn revisions_have_names() {
        let put = b"\0\0\0\0\0\0\x01\x02_\0\0\0\0\0\0\0\x03";
        let place = Revision { main: 258, sub: 3 };
        assert_eq!(revision(put), Some((place, false)));
        assert_eq!(revision(&[&put[..], b"t"].concat()), Some((place, true)));
        for bad in [&put[..16], b"", &[&put[..], b"x"].concat()] {
            assert_eq!(revision(bad), None);
        }
    }
}
