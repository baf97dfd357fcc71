//! Shares a session as a link or a script, and opens shared sessions alongside the user's own.
//!
//! A link has the form `#v1,…`, as described in `session::link`. Its content is only ever replayed
//! in the simulation and displayed as text. It never replaces the user's own session.
//! Whatever goes to other people is made from `Session::without_passwords`.

mod contents;
mod export_menu;
mod files;
mod offline;
mod page;
mod panel;
mod qr_code;
mod report;
mod shared_session;
mod start;
mod view;

pub(crate) use contents::{describe_files, render_contents};
pub use offline::ID as OFFLINE;
pub(crate) use offline::OfflineDialog;
pub use panel::ShareButton;
pub(crate) use qr_code::QrCodeButton;
pub use report::{ID as REPORT, ReportDialog};
pub use view::{SharedLecture, SharedView};

/// The length, in characters, at which a session is close to being too long for a link.
pub(crate) const LINK_WARNING_LENGTH: usize = panel::MAX_LINK_LENGTH / 4 * 3;

use wasm_bindgen_futures::spawn_local;

use crate::share_url;
use session::link::{fragment, packed};
use ui_base::{
    command::UiCommand,
    platform::{compression, route::Route},
};
use ui_host::host::{Host, Session, links::open_link};

/// Returns a URL that contains the active session, and its other branches if `has_all_branches` is set.
/// Returns `None` if the app has no shareable URL.
pub async fn session_link(host: &Host, has_all_branches: bool) -> Option<String> {
    let session = host.read(match has_all_branches {
        true => Session::clone,
        false => Session::without_other_branches,
    });
    link_to(&session).await
}

/// Like [`session_link`], for all branches of any session.
pub(crate) async fn link_to(session: &Session) -> Option<String> {
    let payload = session.without_passwords().link_payload()?;
    let fragment = fragment(&compression::deflate(&payload).await?);
    Some(format!("{}#{fragment}", share_url::public_base_url()?))
}

/// Compresses text into a URL fragment. Returns `None` if the app would reject it as too long.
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
    let route = Route::current();
    if route.fragment().is_some() {
        let host = host.clone();
        spawn_local(async move {
            // The notice bar reports any error.
            if matches!(open_link(&host, &route.to_string()).await, Ok(true)) {
                host.dispatch(UiCommand::Explain(route.explanation()));
            }
        });
    }
}
