//! Shares a session as a link or a script, and opens shared sessions alongside the user's own.
//!
//! A link has the form `#v1,…`, as described in `session::link`. Its content is only ever replayed
//! in the simulation and displayed as text. It never replaces the user's own session.

mod class;
mod downloads;
mod files;
mod lesson_links;
mod offline;
mod panel;
mod report;
mod view;

pub(crate) use class::QrCodeButton;
pub use offline::ID as OFFLINE;
pub(crate) use offline::OfflineDialog;
pub use panel::ShareButton;
pub use report::{ID as REPORT, ReportDialog};
pub use view::SharedView;

/// The length, in characters, at which a session is close to being too long for a link.
pub(crate) const LINK_WARNING_LENGTH: usize = panel::MAX_LINK_LENGTH / 4 * 3;

use wasm_bindgen_futures::spawn_local;

use crate::share_url;
use session::link::{fragment, packed};
use ui_base::{
    command::UiCommand,
    platform::{compression, route::Route},
};
use ui_host::host::{
    Host,
    links::{self, open_link},
};

/// Returns a URL that contains the current session. Returns `None` if the browser cannot compress
/// data, the start of the session has been discarded, or the app has no shareable URL.
pub async fn session_link(host: &Host) -> Option<String> {
    url_for_payload(link_payload(host)).await
}

/// Returns the uncompressed content of a link to the current moment, or `None` if the start of the
/// session has been discarded.
pub(crate) fn link_payload(host: &Host) -> Option<Vec<u8>> {
    let question = links::link_question(host);
    host.read(|session| session.link_payload(&question))
}

/// Returns the app's URL with the compressed `payload` in its fragment. Returns `None` if there is
/// no payload, compression fails, or the app has no shareable URL.
pub(crate) async fn url_for_payload(payload: Option<Vec<u8>>) -> Option<String> {
    let fragment = fragment(&compression::deflate(&payload?).await?);
    Some(format!("{}#{fragment}", share_url::public_base_url()?))
}

/// Compresses text into a URL fragment. Returns `None` if the browser cannot compress data or if
/// the app would reject the resulting fragment.
pub(crate) async fn encode_fragment(text: &[u8]) -> Option<String> {
    Some(fragment(&compression::deflate(text).await?)).filter(|text| packed(text).is_ok())
}

/// Returns the text in a fragment made by `encode_fragment`, or `None` if the fragment is invalid
/// or truncated.
pub(crate) async fn decode_fragment(fragment: &str) -> Option<String> {
    let bytes = compression::inflate(&packed(fragment).ok()??).await?;
    String::from_utf8(bytes).ok()
}

/// Opens the session in the URL's fragment, if there is one.
pub fn open_link_in_url(host: &Host) {
    if let Some(fragment) = Route::current().fragment() {
        let (host, explanation) = (host.clone(), Route::current().explanation());
        spawn_local(async move {
            // The notice bar reports any error.
            if matches!(open_link(&host, &fragment).await, Ok(true)) {
                host.dispatch(UiCommand::Explain(explanation));
            }
        });
    }
}
