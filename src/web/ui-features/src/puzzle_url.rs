//! The URL of a puzzle. That of a teacher's own puzzle carries its text in the fragment.

use crate::share_url::public_url;
use ui_base::platform::route::Route;
use units::StateHash;

pub(crate) const CUSTOM_FRAGMENT: &str = "#puzzle=";

/// The name depends on the text, so that an edited puzzle does not inherit a board.
pub(crate) fn custom_name(text: &str) -> String {
    format!(
        "custom-{:08x}",
        StateHash::new().bytes(text.as_bytes()).finish() >> 32
    )
}

pub(crate) fn url_with_text(route: &Route, text: Option<&str>) -> String {
    let fragment =
        text.map(|text| format!("{CUSTOM_FRAGMENT}{}", js_sys::encode_uri_component(text)));
    public_url(route).unwrap_or_else(|| route.url()) + &fragment.unwrap_or_default()
}
