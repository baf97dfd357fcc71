//! Sharing: the visit as a link or a script, and a link's visit beside the visitor's own.
//!
//! The link is `#v1,…` as `session::link` describes it. What comes with one is only ever played in
//! the simulation and shown as text; it never takes the place of what the visitor did.

mod class;
mod files;
mod notice;
mod offline;
mod pack;
mod panel;
mod take;

pub use notice::{notice, other_visit};
pub(crate) use offline::{ID as OFFLINE, Offline};
pub(crate) use pack::unzipped;
pub use panel::Share;

/// From so many characters on a visit is nearly too long for a link.
pub(super) const NEARLY_FULL: usize = panel::MOST / 4 * 3;

use std::rc::Rc;

use wasm_bindgen::{JsCast, JsValue, closure::Closure};
use wasm_bindgen_futures::{JsFuture, spawn_local};

use super::{
    browser,
    host::{Arrival, Host, Return, SLICE_MS},
};
use crate::{address, fetched};
use session::{
    link::{LinkError, fragment, packed, script},
    script::{Playback, ScriptError},
};
use units::{plain_lines, uncoloured};

/// Events played before the wall's clock is looked at.
const PIECE: u64 = 500;

/// The address of the page with the visit in it; none where the browser cannot pack, or where the
/// visit's beginning is forgotten.
pub(super) async fn link(host: &Host) -> Option<String> {
    address_of(payload(host)).await
}

/// What a link to this moment packs.
pub(super) fn payload(host: &Host) -> Option<Vec<u8>> {
    let question = class::question(host);
    host.read(|session| session.payload(&question))
}

/// The address of the page with what a link packs.
pub(super) async fn address_of(payload: Option<Vec<u8>>) -> Option<String> {
    let fragment = fragment(&pack::pack(&payload?).await?);
    Some(format!("{}#{fragment}", address::shared()?))
}

/// Opens what an address carries, or a script, as a visit of its own; false if it carries none or
/// if another was opened meanwhile.
///
/// # Errors
/// What is wrong with it; nothing has changed then but the notice.
pub(super) async fn open(host: &Host, address: &str) -> Result<bool, LinkError> {
    open_as(host, address, Playback::new).await
}

/// Opens what stands before the line that is wrong.
async fn open_part(host: Host, address: Rc<str>) {
    // The notice says how far it came.
    drop(open_as(&host, &address, |text| Ok(Playback::up_to_error(text))).await);
}

/// How a script becomes a visit.
type Begin = fn(&str) -> Result<Playback, ScriptError>;

async fn open_as(host: &Host, address: &str, begin: Begin) -> Result<bool, LinkError> {
    let opening = host.begin_arrival();
    let done = play(host, opening, address, begin).await;
    let arrival = match &done {
        Ok(Some(playback)) => Arrival::Opened(Return::of(playback)),
        Ok(None) => Arrival::Nothing,
        Err(error) => Arrival::Failed(error.clone(), address.into()),
    };
    if !host.arrives(opening) {
        return Ok(false);
    }
    let playback = done.inspect_err(|_| host.arrive(arrival.clone()))?;
    let opened = playback.is_some();
    if let Some(playback) = playback {
        let question = playback.visit().selection.clone();
        host.show(playback.session());
        class::ask(host, &question);
    }
    host.arrive(arrival);
    Ok(opened)
}

async fn play(
    host: &Host,
    opening: u64,
    address: &str,
    begin: Begin,
) -> Result<Option<Playback>, LinkError> {
    let text = if address.contains(['\n', '\r']) {
        uncoloured(&plain_lines(address)).into_owned()
    } else {
        let Some(packed) = packed(address)? else {
            return Ok(None);
        };
        script(pack::unpack(&packed).await.ok_or(LinkError::Packing)?)?
    };
    fetched::for_visit(host, &text).await;
    let mut playback = begin(&text).map_err(LinkError::Script)?;
    host.lend_to(&mut playback);
    loop {
        let deadline = browser::wall_ms() + SLICE_MS;
        while browser::wall_ms() < deadline {
            if playback.go_on(PIECE).map_err(LinkError::Script)? {
                return Ok(Some(playback));
            }
        }
        if !host.arrives(opening) {
            return Ok(None);
        }
        let (done, all) = playback.progress();
        host.arrive(Arrival::Opening(done.0 * 100 / all.0.max(1)));
        browser::pause(0).await;
    }
}

/// The fragment that carries a text; none where the browser cannot pack, or if it would open
/// nowhere.
pub(super) async fn packed_text(text: &[u8]) -> Option<String> {
    Some(fragment(&pack::pack(text).await?)).filter(|text| packed(text).is_ok())
}

/// The text that such a fragment carries; none if it carries none that is whole.
pub(super) async fn unpacked_text(fragment: &str) -> Option<String> {
    let bytes = pack::unpack(&packed(fragment).ok()??).await?;
    String::from_utf8(bytes).ok()
}

/// Whether the page's address carries a visit, or one that was cut.
pub(super) fn is_carried() -> bool {
    browser::fragment().is_some_and(|text| !matches!(packed(&text), Ok(None)))
}

/// Opens what the page's address carries whenever it changes, and `now`.
pub(super) fn follow_address(host: &Host, now: bool) {
    let host = host.clone();
    let look = move || {
        let host = host.clone();
        let Some(address) = browser::fragment() else {
            return;
        };
        spawn_local(async move {
            // The notice says what is wrong.
            drop(open(&host, &address).await);
        });
    };
    if now {
        look();
    }
    let look: Closure<dyn Fn(JsValue, JsValue) -> JsValue> = Closure::new(move |_, _| {
        look();
        JsValue::UNDEFINED
    });
    if let Some(window) = browser::window() {
        let look = look.into_js_value();
        drop(window.add_event_listener_with_callback("hashchange", look.unchecked_ref()));
    }
}

/// Puts a text on the clipboard; false where the browser refuses.
pub(super) async fn copy(text: &str) -> bool {
    let navigator = browser::window().map(|window| JsValue::from(window.navigator()));
    let clipboard =
        navigator.and_then(|navigator| js_sys::Reflect::get(&navigator, &"clipboard".into()).ok());
    let written =
        clipboard.and_then(|clipboard| browser::call(&clipboard, "writeText", &text.into()));
    match written.and_then(|value| value.dyn_into::<js_sys::Promise>().ok()) {
        Some(promise) => JsFuture::from(promise).await.is_ok(),
        None => false,
    }
}
