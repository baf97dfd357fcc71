//! The URL at which other people can open this web app.

use super::{class, lesson::EDITOR_PARAMETER, presentation};
use crate::platform::browser;

/// Returns the base URL for share links, without a fragment. Under `etcdscope-serve`, which only
/// this machine can reach, it is the configured public URL, or `None` if there is none.
pub(crate) fn public_base_url() -> Option<String> {
    match browser::root_attribute("data-published") {
        Some(published) => Some(published).filter(|published| !published.is_empty()),
        None => browser::url_without_fragment().map(|url| without_personal_parameters(&url)),
    }
}

/// Like [`public_base_url`], but without any query parameters.
pub(crate) fn public_app_url() -> Option<String> {
    Some(public_base_url()?.split('?').next()?.to_owned())
}

/// Removes the parameters that only record what this tab shows, which a link's recipient should not get.
fn without_personal_parameters(url: &str) -> String {
    let (base, query) = url.split_once('?').unwrap_or((url, ""));
    let personal = [presentation::PARAMETER, class::PARAMETER, EDITOR_PARAMETER];
    let is_kept = |pair: &&str| {
        !pair.is_empty() && !personal.contains(&pair.split('=').next().unwrap_or_default())
    };
    match query
        .split('&')
        .filter(is_kept)
        .collect::<Vec<_>>()
        .join("&")
        .as_str()
    {
        "" => base.to_owned(),
        query => format!("{base}?{query}"),
    }
}
