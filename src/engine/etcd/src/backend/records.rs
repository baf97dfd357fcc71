//! The records of a write-ahead log, read as its files come. It must not know what they say.

use bytes::{Bytes, BytesMut};

use super::wal::CHECKSUM;
use bbolt::number;
use units::{Crc32c, wire};

/// The longest record that is waited for; etcd takes requests of 1.5 MiB.
const RECORD_MOST: usize = 256 << 20;

pub(super) struct Record {
    pub(super) kind: u64,
    pub(super) data: Bytes,
}

/// What stands in a log is none of its records.
#[derive(Debug)]
pub(super) struct Broken;

/// A file of a log that is being read.
#[derive(Default)]
pub(super) struct Records {
    bytes: BytesMut,
    checksum: Crc32c,
}

impl Records {
    /// Takes the file's next bytes.
    pub(super) fn add(&mut self, piece: &[u8]) {
        self.bytes.extend_from_slice(piece);
    }

    /// What comes now is the room that etcd keeps free behind its records.
    pub(super) fn is_over(&self) -> bool {
        number(&self.bytes, 0) == Some(0)
    }

    /// Nothing of a record is left.
    pub(super) fn is_whole(&self) -> bool {
        self.bytes.is_empty() || self.is_over()
    }

    /// The next record, if all of it came.
    pub(super) fn next(&mut self) -> Result<Option<Record>, Broken> {
        let Some(head) = number(&self.bytes, 0).filter(|head| *head > 0) else {
            return Ok(None);
        };
        let padding = if head >> 63 == 1 { head >> 56 & 7 } else { 0 };
        let length = usize::try_from(head & ((1 << 56) - 1)).map_err(|_| Broken)?;
        if length > RECORD_MOST {
            return Err(Broken);
        }
        let end = 8 + length + padding as usize;
        if self.bytes.len() < end {
            return Ok(None);
        }
        let record = self.bytes.split_to(end).freeze().slice(8..8 + length);
        let field = |tag| wire::number(&record, tag).ok_or(Broken);
        let (kind, sum) = (field(1)?, field(2)?);
        // Each file begins with the sum of those before it.
        if kind == CHECKSUM {
            self.checksum = Crc32c::from(sum as u32);
        }
        let data = record.slice_ref(wire::bytes(&record, 3).ok_or(Broken)?);
        self.checksum.add(&data);
        if sum != u64::from(self.checksum.value()) {
            return Err(Broken);
        }
        Ok(Some(Record { kind, data }))
    }
}
