//! A write-ahead log as a data directory holds it, of the records that a restored member begins
//! with (`server/wal`). It must not know what entries do.
//!
//! A record is its length in 8 bytes, the top byte telling how it is padded to a multiple of 8,
//! and protobuf: 1 type, 2 checksum over the data of all records so far, 3 data.

use super::records::{Record, Records};
use units::{
    Crc32c,
    wire::{Held, bytes, fields, number, put_varint},
};

/// Types of records.
const METADATA: u64 = 1;
pub(super) const ENTRY: u64 = 2;
pub(super) const HARD_STATE: u64 = 3;
pub(super) const CHECKSUM: u64 = 4;
const SNAPSHOT: u64 = 5;

/// Appends a number's field.
pub(super) fn field(out: &mut Vec<u8>, tag: u8, value: u64) {
    out.push(tag << 3);
    put_varint(out, value);
}

/// Appends the field of some bytes.
pub(super) fn bytes_field(out: &mut Vec<u8>, tag: u8, bytes: &[u8]) {
    out.push(tag << 3 | 2);
    put_varint(out, bytes.len() as u64);
    out.extend_from_slice(bytes);
}

/// A log under way.
#[derive(Default)]
pub(super) struct Log {
    pub(super) bytes: Vec<u8>,
    checksum: Crc32c,
}

impl Log {
    pub(super) fn record(&mut self, kind: u64, data: &[u8]) {
        self.checksum.add(data);
        let mut record = Vec::new();
        field(&mut record, 1, kind);
        field(&mut record, 2, u64::from(self.checksum.value()));
        if !data.is_empty() {
            bytes_field(&mut record, 3, data);
        }
        let padding = record.len().wrapping_neg() % 8;
        let mut length = record.len() as u64;
        if padding > 0 {
            length |= (0x80 | padding as u64) << 56;
        }
        self.bytes.extend_from_slice(&length.to_le_bytes());
        self.bytes.extend_from_slice(&record);
        self.bytes.resize(self.bytes.len() + padding, 0);
    }
}

/// The voters of a snapshot (`raftpb.ConfState`).
pub(super) fn conf_state(voters: &[u64]) -> Vec<u8> {
    let mut state = Vec::new();
    for id in voters {
        field(&mut state, 1, *id);
    }
    field(&mut state, 5, 0);
    state
}

/// Two fields with numbers.
fn pair(one: (u8, u64), two: (u8, u64)) -> Vec<u8> {
    let mut data = Vec::new();
    field(&mut data, one.0, one.1);
    field(&mut data, two.0, two.1);
    data
}

/// The log of a member of which all lies in its database: behind that it has no entry.
pub(super) fn resting(founded: &Founded) -> Vec<u8> {
    let mut log = Log::default();
    log.record(CHECKSUM, &[]);
    log.record(METADATA, &pair((1, founded.member), (2, founded.cluster)));
    log.record(SNAPSHOT, &pair((1, 0), (2, 0)));
    let mut hard_state = pair((1, founded.term), (2, founded.vote));
    field(&mut hard_state, 3, founded.index);
    log.record(HARD_STATE, &hard_state);
    let mut snapshot = pair((1, founded.index), (2, founded.snapshot_term));
    bytes_field(&mut snapshot, 3, &conf_state(&founded.voters));
    log.record(SNAPSHOT, &snapshot);
    log.bytes
}

/// The log of a member that begins with these members, each by id and JSON: an entry for each in
/// term 1, all of them committed, and the snapshot that stands behind them. Its first member has
/// all votes. Unlike etcd's it ends with its last record.
pub(super) fn founding(member: u64, cluster: u64, members: &[(u64, String)]) -> Vec<u8> {
    let mut log = Log::default();
    log.record(CHECKSUM, &[]);
    log.record(METADATA, &pair((1, member), (2, cluster)));
    log.record(SNAPSHOT, &pair((1, 0), (2, 0)));
    for (index, (id, json)) in (1..).zip(members) {
        let mut change = pair((1, 0), (2, 0));
        field(&mut change, 3, *id);
        bytes_field(&mut change, 4, json.as_bytes());
        let mut entry = pair((1, 1), (2, 1));
        field(&mut entry, 3, index);
        bytes_field(&mut entry, 4, &change);
        log.record(ENTRY, &entry);
    }
    let commit = members.len() as u64;
    let mut hard_state = pair((1, 1), (2, members.first().map_or(0, |(id, _)| *id)));
    field(&mut hard_state, 3, commit);
    log.record(HARD_STATE, &hard_state);
    let mut snapshot = pair((1, commit), (2, 1));
    let voters: Vec<u64> = members.iter().map(|(id, _)| *id).collect();
    bytes_field(&mut snapshot, 3, &conf_state(&voters));
    log.record(SNAPSHOT, &snapshot);
    log.bytes
}

/// What a log says of its beginning.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Founded {
    pub(super) member: u64,
    pub(super) cluster: u64,
    pub(super) vote: u64,
    pub(super) term: u64,
    /// The last snapshot's index, term and voters.
    pub(super) index: u64,
    pub(super) snapshot_term: u64,
    pub(super) voters: Vec<u64>,
    /// Whether there are entries behind the snapshot.
    pub(super) goes_on: bool,
}

/// Reads a log up to its end; `None` if anything in it is none of its records.
pub(super) fn read(log: &[u8]) -> Option<Founded> {
    let mut founded = Founded::default();
    let (mut records, mut last) = (Records::default(), 0);
    records.add(log);
    while let Some(Record { kind, data }) = records.next().ok()? {
        let field = |tag| number(&data, tag);
        match kind {
            METADATA => (founded.member, founded.cluster) = (field(1)?, field(2)?),
            ENTRY => last = field(3)?,
            HARD_STATE => (founded.term, founded.vote) = (field(1)?, field(2)?),
            SNAPSHOT if field(1)? >= founded.index => {
                (founded.index, founded.snapshot_term) = (field(1)?, field(2)?);
                let voter = |field| match field {
                    (1, Held::Number(id)) => Some(id),
                    _ => None,
                };
                let voters = fields(bytes(&data, 3)?)?.into_iter();
                founded.voters = voters.filter_map(voter).collect();
            }
            _ => {}
        }
    }
    founded.goes_on = last > founded.index;
    let is_whole = records.is_whole() && founded.member != 0 && !founded.voters.is_empty();
    Some(founded).filter(|_| is_whole)
}
