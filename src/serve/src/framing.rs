//! gRPC's length-prefixed messages. tonic's codec is not used, because clients must get grpc-go's
//! error codes and texts for messages that are too large or wrongly compressed.

use std::io::Read as _;

use bytes::{Buf, BufMut, Bytes, BytesMut};
use flate2::read::MultiGzDecoder;
use http_body_util::BodyExt as _;
use hyper::{HeaderMap, body::Incoming};
use tonic::Status;

/// The length of a message's prefix: a compression flag and a 32-bit length.
const PREFIX_BYTES: usize = 5;

/// Returns a message with its prefix. Responses are never compressed.
pub(crate) fn encode(message: &[u8]) -> Result<Bytes, Status> {
    let length = u32::try_from(message.len());
    let length = length.map_err(|_| Status::resource_exhausted("grpc: message too large"))?;
    let mut frame = BytesMut::with_capacity(PREFIX_BYTES + message.len());
    frame.put_u8(0);
    frame.put_u32(length);
    frame.put_slice(message);
    Ok(frame.freeze())
}

/// Splits a request body into messages.
pub(crate) struct MessageReader {
    body: Incoming,
    buffer: BytesMut,
    is_gzip: bool,
    max_bytes: usize,
}

impl MessageReader {
    /// Fails if the headers announce a compression other than gzip.
    pub(crate) fn new(
        headers: &HeaderMap,
        body: Incoming,
        max_bytes: usize,
    ) -> Result<Self, Status> {
        let encoding = headers.get("grpc-encoding");
        let is_gzip = match encoding.and_then(|encoding| encoding.to_str().ok()) {
            None | Some("" | "identity") => false,
            Some("gzip") => true,
            Some(other) => {
                return Err(Status::unimplemented(format!(
                    "grpc: Decompressor is not installed for grpc-encoding {other:?}"
                )));
            }
        };
        Ok(Self {
            body,
            buffer: BytesMut::new(),
            is_gzip,
            max_bytes,
        })
    }

    /// Returns the next message, or `None` once the client has finished sending. An oversized message
    /// is rejected as soon as its prefix has arrived. This function is cancel safe.
    pub(crate) async fn next(&mut self) -> Result<Option<Bytes>, Status> {
        loop {
            if let Some(message) = self.take_message()? {
                return Ok(Some(message));
            }
            match self.body.frame().await {
                Some(Ok(frame)) => self.buffer.put(frame.into_data().unwrap_or_default()),
                Some(Err(_)) => return Err(Status::cancelled("context canceled")),
                None if self.buffer.is_empty() => return Ok(None),
                None => return Err(Status::internal("unexpected EOF")),
            }
        }
    }

    fn take_message(&mut self) -> Result<Option<Bytes>, Status> {
        let Some(mut prefix) = self.buffer.get(..PREFIX_BYTES) else {
            return Ok(None);
        };
        let (flag, length, max) = (prefix.get_u8(), prefix.get_u32() as usize, self.max_bytes);
        if length > max {
            return Err(Status::resource_exhausted(format!(
                "grpc: received message larger than max ({length} vs. {max})"
            )));
        }
        let Some(payload) = self.buffer.get(PREFIX_BYTES..PREFIX_BYTES + length) else {
            return Ok(None);
        };
        // The session's journal keeps the message, so it must not share a larger buffer.
        let message = match flag {
            0 => Bytes::copy_from_slice(payload),
            1 => Bytes::copy_from_slice(&self.decompress(payload)?),
            _ => {
                let text = format!("grpc: received unexpected payload format {flag}");
                return Err(Status::internal(text));
            }
        };
        self.buffer.advance(PREFIX_BYTES + length);
        Ok(Some(message))
    }

    fn decompress(&self, payload: &[u8]) -> Result<Vec<u8>, Status> {
        if !self.is_gzip {
            let text = "grpc: compressed flag set with identity or empty encoding";
            return Err(Status::internal(text));
        }
        let (mut message, max) = (Vec::new(), self.max_bytes);
        let mut decoder = MultiGzDecoder::new(payload).take((max as u64).saturating_add(1));
        match decoder.read_to_end(&mut message) {
            Ok(length) if length <= max => Ok(message),
            Ok(_) => Err(Status::resource_exhausted(format!(
                "grpc: received message after decompression larger than max {max}"
            ))),
            Err(error) => Err(Status::internal(format!(
                "grpc: failed to decompress the message: {error}"
            ))),
        }
    }
}
