//! Reads large ranges of a `Blob` through a stream, into one reused buffer.
//!
//! `FileReaderSync` returns a new `ArrayBuffer` for each read, and Chromium lets hundreds of
//! megabytes of those accumulate before it frees them.

use bytes::Bytes;
use js_sys::{Array, ArrayBuffer, Function, Object, Promise, Reflect, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::Blob;

const BUFFER_BYTES: u32 = 1 << 20;

thread_local! {
    /// The buffer of the last read. A read that fails doesn't return its buffer.
    static BUFFER: std::cell::Cell<Option<JsValue>> = const { std::cell::Cell::new(None) };
}

/// Reads a whole blob.
///
/// # Errors
/// Fails if the blob is unreadable, or if the browser has no BYOB readers for blobs.
pub(super) async fn read_to_end(blob: &Blob) -> Result<Bytes, JsValue> {
    let options = Object::new();
    Reflect::set(&options, &"mode".into(), &"byob".into())?;
    let stream = call(blob, "stream", &Array::new())?;
    let reader = call(&stream, "getReader", &Array::of1(&options))?;
    let new_buffer = || ArrayBuffer::new(BUFFER_BYTES).into();
    let mut buffer = BUFFER.take().unwrap_or_else(new_buffer);
    let mut bytes = Vec::with_capacity(blob.size() as usize);
    loop {
        let read = call(&reader, "read", &Array::of1(&Uint8Array::new(&buffer)))?;
        let result = JsFuture::from(read.dyn_into::<Promise>()?).await?;
        let chunk: Uint8Array = Reflect::get(&result, &"value".into())?.dyn_into()?;
        // Each read detaches the buffer and returns its memory in a new one.
        buffer = chunk.buffer().into();
        if Reflect::get(&result, &"done".into())?.is_truthy() {
            BUFFER.set(Some(buffer));
            return Ok(bytes.into());
        }
        let start = bytes.len();
        bytes.resize(start + chunk.length() as usize, 0);
        chunk.copy_to(&mut bytes[start..]);
    }
}

fn call(object: &JsValue, method: &str, args: &Array) -> Result<JsValue, JsValue> {
    let method: Function = Reflect::get(object, &method.into())?.dyn_into()?;
    method.apply(object, args)
}
