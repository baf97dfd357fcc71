//! Compresses and decompresses bytes with the browser's Compression Streams API. This module must
//! not depend on what the bytes mean.

use js_sys::{Array, Promise, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

use crate::platform::browser::{call_method, construct};

/// Compresses bytes as raw DEFLATE. Returns `None` if the stream fails.
pub async fn deflate(bytes: &[u8]) -> Option<Vec<u8>> {
    pipe_through_stream("CompressionStream", "deflate-raw", bytes).await
}

/// Decompresses raw DEFLATE data. Returns `None` if the data is corrupt.
pub async fn inflate(bytes: &[u8]) -> Option<Vec<u8>> {
    pipe_through_stream("DecompressionStream", "deflate-raw", bytes).await
}

/// Returns the content of a fetched `.gz` file, or `None` if decompression fails. Bytes without a
/// gzip header are returned unchanged, because some servers make the browser decompress the file in
/// transit.
pub(crate) async fn gunzip_if_needed(bytes: Vec<u8>) -> Option<Vec<u8>> {
    if !bytes.starts_with(b"\x1f\x8b") {
        return Some(bytes);
    }
    pipe_through_stream("DecompressionStream", "gzip", &bytes).await
}

/// Pipes bytes through a `CompressionStream` or a `DecompressionStream`. Equivalent to this
/// JavaScript:
///
/// ```js
/// new Response(new Blob([bytes]).stream().pipeThrough(new StreamClass(algorithm))).arrayBuffer()
/// ```
async fn pipe_through_stream(stream_class: &str, algorithm: &str, bytes: &[u8]) -> Option<Vec<u8>> {
    let parts = Array::of1(&Uint8Array::from(bytes));
    let stream = call_method(
        &construct("Blob", &Array::of1(&parts))?,
        "stream",
        &JsValue::UNDEFINED,
    )?;
    let piped = call_method(
        &stream,
        "pipeThrough",
        &construct(stream_class, &Array::of1(&algorithm.into()))?,
    )?;
    let buffer = call_method(
        &construct("Response", &Array::of1(&piped))?,
        "arrayBuffer",
        &JsValue::UNDEFINED,
    )?;
    let buffer = JsFuture::from(buffer.dyn_into::<Promise>().ok()?)
        .await
        .ok()?;
    Some(Uint8Array::new(&buffer).to_vec())
}
