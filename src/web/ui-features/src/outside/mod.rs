//! Connects real etcd clients to the cluster simulated in this page. The local `etcdscope-serve`
//! process listens for the clients and relays their requests over a WebSocket. See
//! `docs/testing-clients.md` for usage.
//!
//! When any other server hosts the app, there is no such socket and none of this code is needed.

mod notice;

pub use notice::render_external_clients_notice;

use js_sys::{Promise, Reflect, Uint8Array};
use server_protocol::{PortEvent, PortRequest, decode, encode};
use wasm_bindgen::{JsCast, closure::Closure};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{BinaryType, MessageEvent, WebSocket};

use ui_base::platform::{browser, route::history};
use ui_host::host::{Host, ServerStatus};

/// The real time to wait before reconnecting to the local server.
const RECONNECT_DELAY_MS: i32 = 1_000;

/// The WebSocket close code with which `etcdscope-serve` reports that another browser tab is
/// already running the cluster.
const CLOSE_CODE_OTHER_TAB: f64 = 4001.0;

/// Connects to the local server's WebSocket at `path` on the page's own host, and keeps
/// reconnecting for the life of the page.
pub fn spawn_connection_loop(host: &Host, path: String) {
    let host = host.clone();
    spawn_local(async move {
        loop {
            let status = serve_connection(&host, &path).await;
            host.set_server_status(status);
            browser::sleep_ms(RECONNECT_DELAY_MS).await;
        }
    });
}

/// Opens the WebSocket and answers requests until the socket closes. Returns why it closed: the
/// server has stopped, or is connected to another tab.
async fn serve_connection(host: &Host, path: &str) -> ServerStatus {
    let authority = history::authority();
    let url = format!("ws://{}{path}", authority.unwrap_or_default());
    let Ok(socket) = WebSocket::new(&url) else {
        return ServerStatus::Stopped;
    };
    socket.set_binary_type(BinaryType::Arraybuffer);
    let (handler_host, sender) = (host.clone(), socket.clone());
    let on_message: Closure<dyn FnMut(MessageEvent)> = Closure::new(move |event: MessageEvent| {
        let bytes = Uint8Array::new(&event.data()).to_vec();
        handler_host.set_server_status(ServerStatus::ConnectedHere);
        let responses: Vec<PortEvent> = handler_host
            .handle_external_requests(decode::<Vec<PortRequest>>(&bytes).unwrap_or_default());
        if !responses.is_empty() {
            // If the socket has closed, the close handler below reports it.
            let _result = match encode(&responses) {
                Ok(bytes) => sender.send_with_u8_array(&bytes),
                // Closing makes the server fail the pending requests, which would otherwise wait
                // forever. The connection loop then reconnects.
                Err(_) => sender.close(),
            };
        }
    });
    socket.set_onmessage(Some(on_message.as_ref().unchecked_ref()));
    let closed = Promise::new(&mut |done, _| socket.set_onclose(Some(&done)));
    let event = JsFuture::from(closed).await.unwrap_or_default();
    socket.set_onmessage(None);
    let code = Reflect::get(&event, &"code".into()).ok();
    match code.and_then(|code| code.as_f64()) {
        Some(CLOSE_CODE_OTHER_TAB) => ServerStatus::ConnectedElsewhere,
        _ => ServerStatus::Stopped,
    }
}
