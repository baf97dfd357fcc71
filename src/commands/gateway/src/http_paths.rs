//! Routes the HTTP endpoints that share a member's port with the JSON gateway, and handles URL
//! paths as Go's HTTP server does. This module must not depend on JSON.

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

use super::{RoutedRequest, health::Checkup, probes::Probe, quirks::Quirks, reply::Reply};

/// Routes a request whose path is outside `/v3/`, such as `/version` or `/health`.
pub(super) fn route_request(
    quirks: &Quirks,
    method: &str,
    path: &str,
    query: &str,
) -> RoutedRequest {
    let probe = || Probe::from_path(path, query).filter(|_| quirks.has_probes);
    let found = match path {
        "/version" => RoutedRequest::Version,
        "/health" => RoutedRequest::Health(Checkup::from_query(quirks, query)),
        "/metrics" => return RoutedRequest::Metrics,
        _ => match probe() {
            Some(probe) => RoutedRequest::Probe(probe),
            None => return RoutedRequest::Answer(Reply::plain_text(404, "404 page not found")),
        },
    };
    if method == "GET" {
        found
    } else {
        RoutedRequest::Answer(Reply::method_not_allowed("GET"))
    }
}

/// Returns the decoded values of the query parameter `name`.
pub(super) fn query_values<'a>(query: &'a str, name: &'a str) -> impl Iterator<Item = String> + 'a {
    let pairs = query.split('&').filter(|pair| !pair.is_empty());
    let pairs = pairs.map(|pair| pair.split_once('=').unwrap_or((pair, "")));
    let named = pairs.filter(move |(known, _)| *known == name);
    named.filter_map(|(_, value)| percent_decode(value))
}

/// Returns the percent-encoded path that Go's HTTP server uses for routing: `raw_path` if that is a
/// valid encoding of `path`, and otherwise `path` freshly encoded.
pub(super) fn escaped_path(raw_path: &str, path: &str) -> String {
    let allowed =
        |byte: u8| byte.is_ascii_alphanumeric() || b"-_.~!$&'()*+,;=:@[]%/".contains(&byte);
    if raw_path.bytes().all(allowed) && percent_decode(raw_path).as_deref() == Some(path) {
        raw_path.to_owned()
    } else {
        percent_encode(path)
    }
}

/// Decodes percent escapes. Returns `None` if a `%` is not followed by two hex digits.
pub(super) fn percent_decode(path: &str) -> Option<String> {
    let is_escape = |rest: &str| rest.bytes().take_while(u8::is_ascii_hexdigit).count() >= 2;
    let is_valid = path.split('%').skip(1).all(is_escape);
    is_valid.then(|| percent_decode_str(path).decode_utf8_lossy().into_owned())
}

/// Percent-encodes a path as Go does when it builds a URL.
pub(super) fn percent_encode(path: &str) -> String {
    const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC
        .remove(b'-')
        .remove(b'_')
        .remove(b'.')
        .remove(b'~')
        .remove(b'$')
        .remove(b'&')
        .remove(b'+')
        .remove(b',')
        .remove(b'/')
        .remove(b':')
        .remove(b';')
        .remove(b'=')
        .remove(b'@');
    utf8_percent_encode(path, ESCAPED).collect()
}

/// Removes empty segments from a path and resolves `.` and `..`. A trailing slash is kept.
pub(super) fn clean_path(path: &str) -> String {
    let mut parts: Vec<&str> = Vec::new();
    for part in path.split('/') {
        match part {
            "" | "." => {}
            ".." => {
                parts.pop();
            }
            _ => parts.push(part),
        }
    }
    let slash = if path.ends_with('/') && !parts.is_empty() {
        "/"
    } else {
        ""
    };
    format!("/{}{slash}", parts.join("/"))
}
