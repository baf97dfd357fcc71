//! What a member's log has behind its database: a member writes that in batches, and one that was
//! killed lags behind. Its last entries are applied as a member applies them when it starts.

use std::sync::Arc;

use bytes::Bytes;

use super::{
    Buckets, change,
    records::{Record, Records},
    wal::{ENTRY, HARD_STATE},
};
use crate::{
    Flags, Identity, Server, Start,
    api::{TxnRequest, request_op::Request},
    record::{Act, InternalRequest},
    store::in_range,
};
use raft::{Configuration, Entry, EntryKind, Recovered};
use units::{
    Index, Micros, NodeId, Set, Term,
    wire::{bytes, number},
};

/// The last entries of a log, read as its files come.
#[derive(Default)]
pub struct Tail {
    records: Records,
    entries: Vec<Entry>,
    /// What the database has.
    after: Index,
    commit: Index,
    lacks: bool,
}

/// The keys on which depends what some entries do.
#[derive(Default)]
pub struct Needs {
    keys: Set<Bytes>,
    ranges: Vec<(Bytes, Bytes)>,
    leases: Set<i64>,
}

/// What a log adds to a database.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Late {
    /// As the bucket `key` would have them.
    pub pairs: Vec<(Bytes, Bytes)>,
    /// The revision behind all of them.
    pub revision: u64,
    /// Up to this one it is certain that the cluster agreed.
    pub agreed: u64,
    /// The revision of the last compaction, 0 before the first.
    pub compacted: u64,
    /// Ids and seconds of all leases that are left.
    pub leases: Vec<(i64, i64)>,
}

impl Tail {
    /// The entries behind the one up to which a database is consistent.
    #[must_use]
    pub fn after(consistent_index: u64) -> Self {
        Self {
            after: Index(consistent_index),
            ..Self::default()
        }
    }

    /// The log's next file begins.
    pub fn begin_file(&mut self) {
        self.records = Records::default();
    }

    /// Takes the next bytes of a file, and tells whether more of it may have entries. What was
    /// being written when the member died is no record, and ends its log.
    pub fn add(&mut self, piece: &[u8]) -> bool {
        self.records.add(piece);
        loop {
            match self.records.next() {
                Ok(Some(record)) => self.take(&record),
                Ok(None) => return !self.records.is_over(),
                Err(_) => return false,
            }
        }
    }

    /// Whether there is nothing that the database hasn't.
    pub const fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// Whether a part of the log is missing; nothing behind it counts.
    pub const fn lacks(&self) -> bool {
        self.lacks
    }

    fn take(&mut self, record: &Record) {
        match record.kind {
            HARD_STATE => self.commit = number(&record.data, 3).map_or(self.commit, Index),
            ENTRY if !self.lacks => {
                let Some(entry) = entry(&record.data) else {
                    return;
                };
                // What a new leader wrote takes the place of what nobody agreed on.
                let is_replaced = |known: &mut Entry| known.index >= entry.index;
                while self.entries.pop_if(is_replaced).is_some() {}
                let last = self.entries.last().map_or(self.after, |entry| entry.index);
                self.lacks = entry.index.0.saturating_sub(1) > last.0;
                if entry.index > self.after && !self.lacks {
                    self.entries.push(entry);
                }
            }
            _ => {}
        }
    }

    fn acts(&self) -> impl Iterator<Item = Act> {
        let entries = self.entries.iter();
        let normal = entries.filter(|entry| entry.kind == EntryKind::Normal);
        normal.filter_map(|entry| InternalRequest::from_bytes(&entry.data)?.act)
    }

    /// The keys that a database must tell of, so that [`Tail::replay`] does what a member would.
    pub fn needs(&self) -> Needs {
        let mut needs = Needs::default();
        for act in self.acts() {
            match act {
                Act::Put(put) => needs.add(put.key, Bytes::new()),
                Act::DeleteRange(delete) => needs.add(delete.key, delete.range_end),
                Act::Txn(txn) => needs.add_txn(txn),
                Act::LeaseRevoke(revoke) => {
                    needs.leases.insert(revoke.id);
                }
                _ => {}
            }
        }
        needs
    }

    /// Applies the entries to a database at this revision, of whose bucket `key` there need be only
    /// the last pairs of the keys that [`Needs`] names.
    ///
    /// `None` if the buckets can't be read.
    pub fn replay(&self, buckets: &Buckets, revision: u64) -> Option<Late> {
        // No damaged number may count beyond all others.
        i64::try_from(revision).ok()?;
        let release = buckets.release();
        let start = (self.after, Term(0));
        let mut state = buckets.state(Configuration::default(), start, 1)?;
        state.store.advance(revision);
        // A lone member agrees with itself.
        let is_alone = buckets.pairs("members").len() == 1;
        let mut server = Server::start(Start {
            identity: Arc::new(Identity {
                id: NodeId(0),
                cluster: 0,
                name: String::new(),
                client_urls: Vec::new(),
            }),
            flags: Flags {
                release,
                quota_bytes: u64::MAX,
                ..Flags::default()
            },
            now: Micros::ZERO,
            unix: Micros::ZERO,
            seed: 0,
            recovered: Recovered::default(),
            state,
        });
        let mut agreed = revision;
        for entry in &self.entries {
            if entry.kind == EntryKind::Normal {
                server.apply_entry(entry, &mut Vec::new());
            }
            if is_alone || entry.index <= self.commit {
                agreed = server.state.store.revision();
            }
        }
        let leases = server.state.lessor.iter();
        let store = &server.state.store;
        let changes = store.revisions(revision + 1..=u64::MAX);
        Some(Late {
            pairs: changes.map(|late| change(&late)).collect(),
            revision: store.revision(),
            agreed,
            compacted: u64::try_from(store.compacted()).unwrap_or(0),
            leases: leases.map(|(id, lease)| (id.0, lease.ttl)).collect(),
        })
    }
}

fn entry(data: &Bytes) -> Option<Entry> {
    Some(Entry {
        term: Term(number(data, 2)?),
        index: Index(number(data, 3)?),
        kind: match number(data, 1)? {
            0 => EntryKind::Normal,
            1 => EntryKind::ConfChange,
            _ => EntryKind::ConfChangeV2,
        },
        data: data.slice_ref(bytes(data, 4)?),
    })
}

impl Needs {
    /// Whether this key, on this lease or on none, is one of them.
    pub fn holds(&self, key: &[u8], lease: i64) -> bool {
        let mut ranges = self.ranges.iter();
        self.keys.contains(key)
            || self.leases.contains(&lease)
            || ranges.any(|(from, end)| in_range(from, end, key))
    }

    fn add(&mut self, key: Bytes, end: Bytes) {
        if end.is_empty() {
            self.keys.insert(key);
        } else {
            self.ranges.push((key, end));
        }
    }

    fn add_txn(&mut self, txn: TxnRequest) {
        for compare in txn.compare {
            self.add(compare.key, compare.range_end);
        }
        for op in txn.success.into_iter().chain(txn.failure) {
            match op.request {
                Some(Request::Put(put)) => self.add(put.key, Bytes::new()),
                Some(Request::DeleteRange(delete)) => self.add(delete.key, delete.range_end),
                Some(Request::Txn(txn)) => self.add_txn(txn),
                Some(Request::Range(_)) | None => {}
            }
        }
    }
}
