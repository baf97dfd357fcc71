//! The URL at which other people can open this web app.

use std::net::Ipv4Addr;

use ui_base::platform::{
    browser,
    route::{Route, Screen},
};

/// Returns the base URL for share links, without a fragment. Under `etcdscope-serve`, which only
/// this machine can reach, it is the configured public URL, or `None` if there is none.
pub(crate) fn public_base_url() -> Option<String> {
    match browser::root_attribute("data-published") {
        Some(published) => Some(published).filter(|published| !published.is_empty()),
        None => Some(Route::current().settings().without_presentation().url()),
    }
}

/// Returns the public URL of a route.
pub(crate) fn public_url(route: &Route) -> Option<String> {
    Some(format!("{}{route}", public_base_url()?.split('?').next()?))
}

/// Returns the public URL of a screen in the Learn view.
pub(crate) fn screen_url(screen: &Screen) -> Option<String> {
    public_url(&Route::default().with_screen(screen))
}

/// Whether a URL works only on this machine, because it names a file or a loopback address.
pub(crate) fn is_local(url: &str) -> bool {
    let Some((scheme, rest)) = url.split_once("://") else {
        return false;
    };
    let host = rest.split(['/', ':', '?', '#']).next().unwrap_or_default();
    let address = host.parse::<Ipv4Addr>();
    scheme == "file"
        || rest.starts_with("[::1]")
        || host.rsplit('.').next() == Some("localhost")
        || address.is_ok_and(|address| address.is_loopback() || address.is_unspecified())
}

#[cfg(test)]
mod tests {
    use super::is_local;

    #[test]
    fn files_and_loopback_addresses_are_local() {
        for (url, expected) in [
            ("file:///home/a/etcdscope.html#v1,abc", true),
            ("http://127.0.0.1:8080/?lang=en", true),
            ("http://127.1.2.3/", true),
            ("http://0.0.0.0:8000/", true),
            ("http://[::1]:8080/", true),
            ("http://localhost/", true),
            ("https://app.localhost:8443/", true),
            ("http://192.168.1.20:8080/", false),
            ("http://[2001:db8::1]/", false),
            ("https://localhost.example.com/", false),
            ("https://127.example.com/", false),
            ("https://example.com/localhost?a=file://b", false),
            ("", false),
        ] {
            assert_eq!(is_local(url), expected, "{url}");
        }
    }
}
