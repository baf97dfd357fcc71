//! Packing and unpacking by the browser's own deflate. It must not know what is packed.

use js_sys::{Array, Function, Promise, Reflect, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

use crate::browser::call;

/// Packs bytes as raw deflate; none where the browser cannot.
pub(super) async fn pack(bytes: &[u8]) -> Option<Vec<u8>> {
    through("CompressionStream", "deflate-raw", bytes).await
}

/// Unpacks raw deflate; none if it is damaged.
pub(super) async fn unpack(bytes: &[u8]) -> Option<Vec<u8>> {
    through("DecompressionStream", "deflate-raw", bytes).await
}

/// What a fetched file ending with `.gz` holds: some hosts let the browser unpack it on the way.
pub(crate) async fn unzipped(bytes: Vec<u8>) -> Option<Vec<u8>> {
    if !bytes.starts_with(b"\x1f\x8b") {
        return Some(bytes);
    }
    through("DecompressionStream", "gzip", &bytes).await
}

/// `new Response(new Blob([bytes]).stream().pipeThrough(new Way(form))).arrayBuffer()`.
async fn through(way: &str, form: &str, bytes: &[u8]) -> Option<Vec<u8>> {
    let parts = Array::of1(&Uint8Array::from(bytes));
    let stream = call(&new("Blob", &parts)?, "stream", &JsValue::UNDEFINED)?;
    let piped = call(&stream, "pipeThrough", &new(way, &form.into())?)?;
    let whole = call(
        &new("Response", &piped)?,
        "arrayBuffer",
        &JsValue::UNDEFINED,
    )?;
    let whole = JsFuture::from(whole.dyn_into::<Promise>().ok()?)
        .await
        .ok()?;
    Some(Uint8Array::new(&whole).to_vec())
}

/// An object of one of the window's classes.
fn new(class: &str, argument: &JsValue) -> Option<JsValue> {
    let class = Reflect::get(&js_sys::global(), &class.into()).ok()?;
    let class = class.dyn_into::<Function>().ok()?;
    Reflect::construct(&class, &Array::of1(argument)).ok()
}
