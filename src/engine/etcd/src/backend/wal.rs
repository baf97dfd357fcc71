//! Encodes and decodes the write-ahead log of a data directory, limited to the records that a
//! restored member starts with (`server/wal`). This module does not interpret entries.
//!
//! Each record starts with an 8-byte length, whose top byte gives the padding to a multiple of 8. A
//! protobuf message follows, with the fields type (1), running checksum of all record data (2) and
//! data (3).

use super::wal_reader::{Record, RecordReader};
use units::{
    Crc32c,
    wire::{FieldValue, bytes, decode_fields, put_varint, varint_field},
};

/// The type of the WAL record that holds the member and cluster IDs.
const METADATA: u64 = 1;
pub(super) const ENTRY: u64 = 2;
pub(super) const HARD_STATE: u64 = 3;
pub(super) const CHECKSUM: u64 = 4;
const SNAPSHOT: u64 = 5;

/// Appends a protobuf varint field.
pub(super) fn put_varint_field(out: &mut Vec<u8>, tag: u8, value: u64) {
    out.push(tag << 3);
    put_varint(out, value);
}

/// Appends a length-delimited protobuf field.
pub(super) fn put_bytes_field(out: &mut Vec<u8>, tag: u8, bytes: &[u8]) {
    out.push(tag << 3 | 2);
    put_varint(out, bytes.len() as u64);
    out.extend_from_slice(bytes);
}

/// Builds a WAL file in memory, keeping the running checksum.
#[derive(Default)]
pub(super) struct WalWriter {
    pub(super) bytes: Vec<u8>,
    checksum: Crc32c,
}

impl WalWriter {
    pub(super) fn append_record(&mut self, kind: u64, data: &[u8]) {
        self.checksum.add(data);
        let mut record = Vec::new();
        put_varint_field(&mut record, 1, kind);
        put_varint_field(&mut record, 2, u64::from(self.checksum.value()));
        if !data.is_empty() {
            put_bytes_field(&mut record, 3, data);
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

/// Encodes a `raftpb.ConfState` with these voters.
pub(super) fn encode_conf_state(voters: &[u64]) -> Vec<u8> {
    let mut state = Vec::new();
    for id in voters {
        put_varint_field(&mut state, 1, *id);
    }
    put_varint_field(&mut state, 5, 0);
    state
}

/// Encodes a protobuf message with two varint fields, each given as a tag and a value.
fn encode_two_varints(first: (u8, u64), second: (u8, u64)) -> Vec<u8> {
    let mut data = Vec::new();
    put_varint_field(&mut data, first.0, first.1);
    put_varint_field(&mut data, second.0, second.1);
    data
}

/// Encodes a WAL that has a hard state and a snapshot but no entries, for a member whose database
/// already contains everything.
pub(super) fn encode_wal_without_entries(summary: &WalSummary) -> Vec<u8> {
    let mut log = WalWriter::default();
    log.append_record(CHECKSUM, &[]);
    log.append_record(
        METADATA,
        &encode_two_varints((1, summary.member), (2, summary.cluster)),
    );
    log.append_record(SNAPSHOT, &encode_two_varints((1, 0), (2, 0)));
    let mut hard_state = encode_two_varints((1, summary.term), (2, summary.vote));
    put_varint_field(&mut hard_state, 3, summary.index);
    log.append_record(HARD_STATE, &hard_state);
    let mut snapshot = encode_two_varints((1, summary.index), (2, summary.snapshot_term));
    put_bytes_field(&mut snapshot, 3, &encode_conf_state(&summary.voters));
    log.append_record(SNAPSHOT, &snapshot);
    log.bytes
}

/// Encodes the WAL of a newly restored member. Each of `members` is an ID and the member's JSON.
///
/// The log has one committed configuration change per member in term 1, followed by a snapshot. The
/// recorded vote goes to the first member. Unlike etcd's WAL, the file has no preallocated space
/// after the last record.
pub(super) fn encode_wal_of_restored_member(
    member: u64,
    cluster: u64,
    members: &[(u64, String)],
) -> Vec<u8> {
    let mut log = WalWriter::default();
    log.append_record(CHECKSUM, &[]);
    log.append_record(METADATA, &encode_two_varints((1, member), (2, cluster)));
    log.append_record(SNAPSHOT, &encode_two_varints((1, 0), (2, 0)));
    for (index, (id, json)) in (1..).zip(members) {
        let mut change = encode_two_varints((1, 0), (2, 0));
        put_varint_field(&mut change, 3, *id);
        put_bytes_field(&mut change, 4, json.as_bytes());
        let mut entry = encode_two_varints((1, 1), (2, 1));
        put_varint_field(&mut entry, 3, index);
        put_bytes_field(&mut entry, 4, &change);
        log.append_record(ENTRY, &entry);
    }
    let commit = members.len() as u64;
    let mut hard_state = encode_two_varints((1, 1), (2, members.first().map_or(0, |(id, _)| *id)));
    put_varint_field(&mut hard_state, 3, commit);
    log.append_record(HARD_STATE, &hard_state);
    let mut snapshot = encode_two_varints((1, commit), (2, 1));
    let voters: Vec<u64> = members.iter().map(|(id, _)| *id).collect();
    put_bytes_field(&mut snapshot, 3, &encode_conf_state(&voters));
    log.append_record(SNAPSHOT, &snapshot);
    log.bytes
}

/// The IDs, hard state and latest snapshot recorded in a WAL.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct WalSummary {
    pub(super) member: u64,
    pub(super) cluster: u64,
    pub(super) vote: u64,
    pub(super) term: u64,
    /// The index of the latest snapshot. `snapshot_term` and `voters` describe the same snapshot.
    pub(super) index: u64,
    pub(super) snapshot_term: u64,
    pub(super) voters: Vec<u64>,
    /// Whether the log has entries after the latest snapshot.
    pub(super) has_entries_after_snapshot: bool,
}

/// Reads a whole WAL and summarizes it. Returns `None` if a record is corrupt or incomplete, or if
/// the member ID or the voters are missing.
pub(super) fn read_summary(log: &[u8]) -> Option<WalSummary> {
    let mut summary = WalSummary::default();
    let (mut records, mut last_index) = (RecordReader::default(), 0);
    records.feed(log);
    while let Some(Record { kind, data }) = records.next_record().ok()? {
        let field = |tag| varint_field(&data, tag);
        match kind {
            METADATA => (summary.member, summary.cluster) = (field(1)?, field(2)?),
            ENTRY => last_index = field(3)?,
            HARD_STATE => (summary.term, summary.vote) = (field(1)?, field(2)?),
            SNAPSHOT if field(1)? >= summary.index => {
                (summary.index, summary.snapshot_term) = (field(1)?, field(2)?);
                let voter = |field| match field {
                    (1, FieldValue::Number(id)) => Some(id),
                    _ => None,
                };
                let voters = decode_fields(bytes(&data, 3)?)?.into_iter();
                summary.voters = voters.filter_map(voter).collect();
            }
            _ => {}
        }
    }
    summary.has_entries_after_snapshot = last_index > summary.index;
    let is_valid = records.is_fully_read() && summary.member != 0 && !summary.voters.is_empty();
    is_valid.then_some(summary)
}
