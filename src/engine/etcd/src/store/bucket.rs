//! The store as etcd's `key` bucket holds it: revisions as keys, pairs as values, and the hash
//! over them (`kvstore.go`, `revision.go`).

use prost::Message as _;

use super::{Position, Store, record::Record};
use crate::{
    api::{Error, KeyValue},
    manner::Manner,
};
use units::Crc32c;

impl Store {
    /// The hash over all that can be read at `revision` (0: now) and the changes since the last
    /// compaction up to it: CRC-32C over the bucket's name, then each revision and pair.
    ///
    /// # Errors
    /// [`Error::Compacted`] below the compacted revision, in 3.5.1 at the revision itself too;
    /// [`Error::FutureRevision`].
    pub fn hash_kv(&self, revision: i64) -> Result<u32, Error> {
        let keeps = Manner::of(self.release).keeps_last_tombstones;
        if revision > 0 && revision < self.compacted + i64::from(!keeps) {
            return Err(Error::Compacted);
        }
        if revision > self.revision.cast_signed() {
            return Err(Error::FutureRevision);
        }
        Ok(match revision {
            0 => self.hash_through(self.history.last()),
            _ => self.hash_at(revision),
        })
    }

    /// The same, where 0 is a revision too: the one before the first.
    pub fn hash_at(&self, revision: i64) -> u32 {
        self.hash_through(self.history.through(u64::try_from(revision).unwrap_or(0)))
    }

    fn hash_through(&self, through: Position) -> u32 {
        // Of what a compaction left, only what is still there at the revision counts, unless
        // nothing is (`HashByRev`, `keep`).
        let any = (0..self.heads.len()).any(|key| {
            let key = u32::try_from(key).unwrap_or(u32::MAX);
            self.living(key, through).is_some()
        });
        let mut hash = Crc32c::default();
        hash.add(b"key");
        for position in 1..=through {
            let Some(record) = self.history.get(position) else {
                continue;
            };
            let old = position <= self.compacted_through;
            let newest = || self.history.seek(self.head(record.key), through) == position;
            let gone = self.is_compacted(position, record) || self.keeps_tombstone(record);
            if old && (gone || any && !newest()) {
                continue;
            }
            self.add_item(record, &mut hash);
        }
        hash.value()
    }

    fn add_item(&self, record: &Record, hash: &mut Crc32c) {
        let key = self.name(record.key).clone();
        hash.add(&record.revision.main.to_be_bytes())
            .add(b"_")
            .add(&u64::from(record.revision.sub).to_be_bytes());
        let pair = if record.tombstone() {
            hash.add(b"t");
            KeyValue {
                key,
                ..KeyValue::default()
            }
        } else {
            record.pair(key)
        };
        // Only what a restore left to count on from has no key, and nothing else either.
        if !pair.key.is_empty() {
            hash.add(&pair.encode_to_vec());
        }
    }
}
