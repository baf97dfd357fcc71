//! What etcd's Go client does by itself, whoever calls it: the range of a prefix, a request that is
//! too large to send, the words of a cancellation.

use bytes::Bytes;
use prost::Message as _;

use etcd::api;

/// gRPC's limit on what a client sends.
const MOST_BYTES: usize = 2 << 20;

/// The end of the range of all keys that begin with `key`: etcd's prefix rule.
pub fn prefix_end(key: &[u8]) -> Bytes {
    let mut end = key.to_vec();
    while let Some(last) = end.pop() {
        if last < 0xff {
            end.push(last + 1);
            return end.into();
        }
    }
    // All keys from there on.
    Bytes::from_static(b"\0")
}

/// What the client says of a request that it does not send.
pub(crate) fn too_large(request: &api::Request) -> Option<api::Error> {
    let size = match request {
        api::Request::Put(put) => put.encoded_len(),
        api::Request::Range(range) => range.encoded_len(),
        api::Request::DeleteRange(range) => range.encoded_len(),
        api::Request::Txn(txn) => txn.encoded_len(),
        _ => 0,
    };
    (size > MOST_BYTES).then_some(api::Error::MessageTooLarge(size as u64))
}

/// The text of a cancellation, as the client words it.
pub(crate) fn cancel_reason(answer: &api::WatchResponse) -> String {
    let reason = &answer.cancel_reason;
    if answer.compact_revision != 0 {
        api::Error::Compacted.to_string()
    } else if reason.is_empty() {
        api::Error::FutureRevision.to_string()
    } else if answer.created || reason.starts_with("etcdserver: ") {
        reason.clone()
    } else {
        format!("rpc error: code = FailedPrecondition desc = {reason}")
    }
}
