//! Programs outside the browser at this page's members: the socket to the program that listens for
//! them, and what the page says about it. `docs/outside.md` tells how it is used.
//!
//! A page that others serve has no such socket, and loads nothing for it.

mod notice;

pub(super) use notice::notice;

use js_sys::{Promise, Reflect, Uint8Array};
use ports::{Ask, Tell, read, written};
use wasm_bindgen::{JsCast, closure::Closure};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{BinaryType, MessageEvent, WebSocket};

use super::{
    browser,
    host::{Host, Listener},
};

/// Wall time until the program is looked for again.
const AGAIN_MS: i32 = 1_000;

/// How the program says that another page has the members.
const TAKEN: f64 = 4001.0;

/// Listens for as long as the page lives, at this path of its own address.
pub(super) fn begin(host: &Host, path: String) {
    let host = host.clone();
    spawn_local(async move {
        loop {
            let why = connect(&host, &path).await;
            host.listens(why);
            browser::pause(AGAIN_MS).await;
        }
    });
}

/// One connection, from its beginning to its end.
async fn connect(host: &Host, path: &str) -> Listener {
    let place = browser::window().and_then(|window| window.location().host().ok());
    let address = format!("ws://{}{path}", place.unwrap_or_default());
    let Ok(socket) = WebSocket::new(&address) else {
        return Listener::Gone;
    };
    socket.set_binary_type(BinaryType::Arraybuffer);
    let (own, way) = (host.clone(), socket.clone());
    let hears: Closure<dyn FnMut(MessageEvent)> = Closure::new(move |event: MessageEvent| {
        let bytes = Uint8Array::new(&event.data()).to_vec();
        own.listens(Listener::Here);
        let tells: Vec<Tell> = own.serve(read::<Vec<Ask>>(&bytes).unwrap_or_default());
        if !tells.is_empty() {
            // One that has closed meanwhile says so below.
            let _sent = way.send_with_u8_array(&written(&tells));
        }
    });
    socket.set_onmessage(Some(hears.as_ref().unchecked_ref()));
    let ended = Promise::new(&mut |done, _| socket.set_onclose(Some(&done)));
    let event = JsFuture::from(ended).await.unwrap_or_default();
    socket.set_onmessage(None);
    let code = Reflect::get(&event, &"code".into()).ok();
    match code.and_then(|code| code.as_f64()) {
        Some(TAKEN) => Listener::Elsewhere,
        _ => Listener::Gone,
    }
}
