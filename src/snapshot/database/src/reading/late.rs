//! The writes that a member's log has behind its database. They come last, as the member itself has
//! them once it is started again.

use bytes::Bytes;
use etcd::{
    api::KeyValue,
    backend::{Bucket, Buckets, Late as Added, Tail},
};
use prost::Message as _;

use super::{
    Damage, Reading, Stage,
    change::{Change, head, revision},
    index::Key,
    pages::Found,
};
use crate::{Absent, File, Source, Space, file::all};

/// What a log added to a database.
pub(super) struct Late {
    changes: Vec<(Found, Change)>,
    /// The last revision that the database has.
    stored: u64,
    /// Up to this one the cluster surely agreed.
    agreed: u64,
    /// Where the bytes of the file are, which has none of this.
    pub(super) space: Space,
}

impl Late {
    /// Where a revision was found.
    pub(super) const fn source(&self, revision: u64) -> Source {
        match revision {
            revision if revision <= self.stored => Source::Database,
            revision if revision <= self.agreed => Source::Log,
            _ => Source::Unconfirmed,
        }
    }

    /// The last changes, the newest first.
    pub(super) fn latest(&self, most: usize) -> impl Iterator<Item = (Found, Change)> {
        self.changes.iter().rev().take(most).cloned()
    }

    /// What a key got at a revision.
    pub(super) fn value(&self, key: &[u8], revision: u64) -> Option<Bytes> {
        let is_it = |(_, change): &&(Found, Change)| {
            change.revision.main == revision && change.key == key && !change.is_deletion
        };
        let (found, change) = self.changes.iter().find(is_it)?;
        Some(found.bytes.slice(change.value.clone()))
    }

    pub(super) const fn len(&self) -> usize {
        self.changes.len()
    }
}

impl Reading {
    /// The last entry of the log that is in the database: [`Tail::after`] takes it.
    pub fn consistent_index(&self) -> u64 {
        self.store
            .as_ref()
            .map_or(0, |store| store.consistent_index)
    }

    /// Adds what a log has behind the database, once that was read whole.
    ///
    /// # Errors
    /// [`Absent::Wanted`].
    pub fn add_log(&mut self, file: &File, log: &Tail) -> Result<(), Absent> {
        if self.stage != Stage::Complete || self.store.is_none() {
            return Ok(());
        }
        if self.late.is_none() {
            let added = match log.is_empty() {
                true => None,
                false => Some(self.replay(file, log)?),
            };
            if log.lacks() || matches!(added, Some(None)) {
                self.damage.push(Damage::Log);
            }
            let Some(added) = added.flatten() else {
                return Ok(());
            };
            self.take_late(&added);
        }
        // Another key may be the busiest now. Its value may be wanted first.
        self.writer = self.busiest_writer(file)?;
        Ok(())
    }

    /// Does what the log's entries do with those keys that they are about.
    fn replay(&self, file: &File, log: &Tail) -> Result<Option<Added>, Absent> {
        let Some(store) = &self.store else {
            return Ok(None);
        };
        let needs = log.needs();
        let is_needed = |key: &&Key| {
            let name = self.index.name(key);
            self.index.lives(key) && needs.holds(name, self.index.lease_of(key))
        };
        let needed = self.index.keys.iter().filter(is_needed);
        let mut pairs = all(needed, |key| self.pair(file, key))?;
        pairs.sort_unstable();
        let mut buckets = store.small_buckets(file)?;
        buckets.push(Bucket {
            name: Bytes::from_static(b"key"),
            pairs,
        });
        Ok(log.replay(&Buckets(buckets), self.revision))
    }

    /// What a key holds, as the bucket `key` has it.
    fn pair(&self, file: &File, key: &Key) -> Result<(Bytes, Bytes), Absent> {
        let name = self.index.name(key);
        let last = self.index.changes.get(key.last);
        let at = last.map(|last| last.revision).unwrap_or_default();
        let pair = KeyValue {
            key: Bytes::copy_from_slice(name),
            create_revision: key.created.cast_signed(),
            mod_revision: at.main.cast_signed(),
            version: key.writes.cast_signed(),
            value: self.value(file, name, at.main)?.unwrap_or_default(),
            lease: self.index.lease_of(key),
        };
        let name = etcd::backend::revision_key(at);
        Ok((Bytes::copy_from_slice(&name), pair.encode_to_vec().into()))
    }

    fn take_late(&mut self, added: &Added) {
        let space = self.report().space;
        let changes = added.pairs.iter().filter_map(change);
        let changes: Vec<(Found, Change)> = changes.collect();
        self.index.set_leases(&added.leases);
        for (_, change) in &changes {
            self.index.add(change, added.compacted);
        }
        self.late = Some(Late {
            changes,
            stored: self.revision,
            agreed: added.agreed,
            space,
        });
        self.revision = added.revision;
        self.writer_scan = None;
        if let Some(store) = &mut self.store {
            store.compacted = store.compacted.max(added.compacted);
        }
        self.advice = self.advise();
    }
}

/// A change that stands in no file.
fn change((name, pair): &(Bytes, Bytes)) -> Option<(Found, Change)> {
    let (revision, is_deletion) = revision(name)?;
    let head = head(pair, pair.len()).ok()?;
    let found = Found {
        bytes: pair.clone(),
        at: 0,
        page_size: pair.len(),
    };
    let change = Change {
        revision,
        is_deletion,
        bytes: (name.len() + pair.len()) as u64,
        key: pair.slice(head.key),
        created: head.created,
        version: head.version,
        lease: head.lease,
        value: head.value,
    };
    Some((found, change))
}

#[cfg(test)]
mod tests {
    use std::io::Read as _;

    use units::Revision;

    use super::*;
    use crate::Span;

    /// Asks a file that lies in memory.
    fn ask<T>(bytes: &Bytes, question: impl FnMut(&File) -> Result<T, Absent>) -> T {
        let place = |at: u64| usize::try_from(at).expect("it is in memory");
        let piece =
            |span: Span| Ok::<_, ()>(bytes.slice(place(span.from)..place(span.from + span.bytes)));
        let answer = File::new(bytes.len() as u64).ask(piece, question);
        answer.expect("it can be read").expect("it is whole")
    }

    #[test]
    fn the_busiest_writer_may_be_in_the_log() {
        let packed = include_bytes!("../../../../../tests/snapshots/kubernetes-full-3.7.db.gz");
        let mut bytes = Vec::new();
        let mut unpacking = flate2::read::GzDecoder::new(&packed[..]);
        unpacking.read_to_end(&mut bytes).expect("it is whole");
        let (bytes, mut reading) = (bytes.into(), Reading::default());
        while ask(&bytes, |file| reading.step(file)) != Stage::Complete {}
        assert_eq!(
            reading.report().busiest_writer.as_deref(),
            Some("order-operator")
        );
        let value = br#"{"apiVersion": "v1", "kind": "Report",
            "metadata": {"managedFields": [{"manager": "cron"}]}}"#;
        let stored = reading.revision;
        let revisions = stored + 1..stored + 1000;
        let pair = |main: u64| {
            let pair = KeyValue {
                key: "/registry/shop.example/reports/shop/nightly".into(),
                create_revision: stored.cast_signed() + 1,
                mod_revision: main.cast_signed(),
                version: (main - stored).cast_signed(),
                value: Bytes::from_static(value),
                lease: 0,
            };
            let name = etcd::backend::revision_key(Revision { main, sub: 0 });
            (Bytes::copy_from_slice(&name), pair.encode_to_vec().into())
        };
        reading.take_late(&Added {
            pairs: revisions.clone().map(pair).collect(),
            revision: revisions.end,
            agreed: revisions.end,
            ..Added::default()
        });
        ask(&bytes, |file| reading.add_log(file, &Tail::default()));
        assert_eq!(reading.report().busiest_writer.as_deref(), Some("cron"));
    }
}
