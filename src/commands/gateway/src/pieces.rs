//! Large answers in pieces, each a message of its own as protobuf. It must not know who asked.

use prost::Message as _;

use etcd::api::{RangeResponse, RangeStreamResponse, SnapshotResponse};

/// Bytes of a snapshot in one piece (`snapshotSendBufferSize`).
const SNAPSHOT_BYTES: usize = 32 * 1024;

/// The hash at a snapshot's end, which comes as a piece of its own.
const HASH_BYTES: usize = 32;

/// Keys in the first piece of a range (`initialStreamChunkLimit`).
const FIRST_KEYS: usize = 10;

/// Bytes that a piece of a range comes near to (`--max-request-bytes`).
const RANGE_BYTES: usize = 1_536 * 1_024;

/// The backend's file, then its hash.
pub(super) fn of_snapshot(file: &SnapshotResponse) -> impl Iterator<Item = Vec<u8>> + '_ {
    let length = file.blob.len();
    let (image, hash) = file.blob.split_at(length.saturating_sub(HASH_BYTES));
    let mut left = image.len();
    image.chunks(SNAPSHOT_BYTES).chain([hash]).map(move |blob| {
        left = left.saturating_sub(blob.len());
        let piece = SnapshotResponse {
            remaining_bytes: left as u64,
            blob: blob.to_vec().into(),
            ..Default::default()
        };
        piece.encode_to_vec()
    })
}

/// The keys of a range; what is said of all of them comes with the last ones. Pieces grow while
/// they are small, and shrink where they are large (`adjustChunkLimit`).
pub(super) fn of_range(range: RangeResponse) -> Vec<Vec<u8>> {
    let mut keys = range.kvs.clone().into_iter().peekable();
    let (mut pieces, mut most) = (Vec::new(), FIRST_KEYS);
    loop {
        let mut piece = RangeResponse {
            kvs: keys.by_ref().take(most).collect(),
            ..Default::default()
        };
        let bytes = piece.encoded_len();
        let is_last = keys.peek().is_none();
        if is_last {
            let kvs = std::mem::take(&mut piece.kvs);
            piece = RangeResponse { kvs, ..range };
        }
        let range_response = Some(piece);
        pieces.push(RangeStreamResponse { range_response }.encode_to_vec());
        if is_last {
            return pieces;
        }
        if bytes < RANGE_BYTES / 2 {
            most *= 2;
        } else if bytes > RANGE_BYTES * 2 {
            most = (most / 2).max(1);
        }
    }
}
