//! Splits large responses into chunks, each encoded as its own protobuf message. This module must
//! not depend on the client.

use prost::Message as _;

use etcd::api::{RangeResponse, RangeStreamResponse, SnapshotResponse};

/// The maximum number of snapshot bytes in one chunk (etcd's `snapshotSendBufferSize`).
const SNAPSHOT_CHUNK_BYTES: usize = 32 * 1024;

/// The length of the hash at the end of a snapshot, which is sent as a separate chunk.
const HASH_BYTES: usize = 32;

/// The maximum number of keys in the first chunk of a range (etcd's `initialStreamChunkLimit`).
const FIRST_CHUNK_KEYS: usize = 10;

/// Splits a snapshot into encoded messages: chunks of the database file, followed by its hash.
pub(super) fn split_snapshot(snapshot: &SnapshotResponse) -> impl Iterator<Item = Vec<u8>> + '_ {
    let length = snapshot.blob.len();
    let (image, hash) = snapshot.blob.split_at(length.saturating_sub(HASH_BYTES));
    let mut remaining = image.len();
    image
        .chunks(SNAPSHOT_CHUNK_BYTES)
        .chain([hash])
        .map(move |blob| {
            remaining = remaining.saturating_sub(blob.len());
            let chunk = SnapshotResponse {
                remaining_bytes: remaining as u64,
                blob: blob.to_vec().into(),
                version: snapshot.version.clone(),
                header: None,
            };
            chunk.encode_to_vec()
        })
}

/// Splits a range response into encoded `RangeStream` messages. The last one also carries the
/// fields that describe the whole range.
///
/// The number of keys per chunk doubles while chunks are small and halves when they are large
/// (etcd's `adjustChunkLimit`). `target_bytes` is the member's `--max-request-bytes`.
pub(super) fn split_range(range: RangeResponse, target_bytes: usize) -> Vec<Vec<u8>> {
    let mut keys = range.kvs.clone().into_iter().peekable();
    let (mut chunks, mut limit) = (Vec::new(), FIRST_CHUNK_KEYS);
    loop {
        let mut chunk = RangeResponse {
            kvs: keys.by_ref().take(limit).collect(),
            ..Default::default()
        };
        let bytes = chunk.encoded_len();
        let is_last = keys.peek().is_none();
        if is_last {
            let kvs = std::mem::take(&mut chunk.kvs);
            chunk = RangeResponse { kvs, ..range };
        }
        let range_response = Some(chunk);
        chunks.push(RangeStreamResponse { range_response }.encode_to_vec());
        if is_last {
            return chunks;
        }
        if bytes < target_bytes / 2 {
            limit *= 2;
        } else if bytes > target_bytes.saturating_mul(2) {
            limit = (limit / 2).max(1);
        }
    }
}
