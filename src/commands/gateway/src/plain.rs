//! What stands on a member's port beside the gateway, and how Go's server reads a path. It must
//! not know JSON.

use super::{Ask, health::Checkup, manner::Manner, probes::Probe, reply::Reply};

/// What a path outside of `/v3/` leads to.
pub(super) fn ask(manner: &Manner, method: &str, path: &str, query: &str) -> Ask {
    let probe = || Probe::find(path, query).filter(|_| manner.probes);
    let found = match path {
        "/version" => Ask::Version,
        "/health" => Ask::Health(Checkup::read(manner, query)),
        "/metrics" => return Ask::Metrics,
        _ => match probe() {
            Some(probe) => Ask::Probe(probe),
            None => return Ask::Answer(Reply::text(404, "404 page not found")),
        },
    };
    if method == "GET" {
        found
    } else {
        Ask::Answer(Reply::not_allowed("GET"))
    }
}

/// The values that a query gives a name.
pub(super) fn values<'a>(query: &'a str, name: &'a str) -> impl Iterator<Item = String> + 'a {
    let pairs = query.split('&').filter(|pair| !pair.is_empty());
    let pairs = pairs.map(|pair| pair.split_once('=').unwrap_or((pair, "")));
    let named = pairs.filter(move |(known, _)| *known == name);
    named.filter_map(|(_, value)| unescape(value))
}

/// A path as Go's server compares it: as it was sent, if nothing in it had to be escaped.
pub(super) fn as_sent(sent: &str, path: &str) -> String {
    let allowed =
        |byte: u8| byte.is_ascii_alphanumeric() || b"-_.~!$&'()*+,;=:@[]%/".contains(&byte);
    if sent.bytes().all(allowed) && unescape(sent).as_deref() == Some(path) {
        sent.to_owned()
    } else {
        escape(path)
    }
}

/// A path without `%`; `None` where one is not followed by two digits.
pub(super) fn unescape(path: &str) -> Option<String> {
    let mut bytes = Vec::with_capacity(path.len());
    let mut rest = path.as_bytes();
    while let Some((&byte, after)) = rest.split_first() {
        rest = after;
        if byte == b'%' {
            let digits = std::str::from_utf8(after.get(..2)?).ok()?;
            let digits = Some(digits)
                .filter(|digits| digits.bytes().all(|byte| byte.is_ascii_hexdigit()))?;
            bytes.push(u8::from_str_radix(digits, 16).ok()?);
            rest = &after[2..];
        } else {
            bytes.push(byte);
        }
    }
    Some(String::from_utf8_lossy(&bytes).into_owned())
}

/// A path as Go writes it into an address.
pub(super) fn escape(path: &str) -> String {
    let mut out = String::new();
    for byte in path.bytes() {
        if byte.is_ascii_alphanumeric() || b"-_.~$&+,/:;=@".contains(&byte) {
            out.push(char::from(byte));
        } else {
            out.push_str(&format!("%{byte:02X}"));
        }
    }
    out
}

/// A path without empty parts, `.` and `..`; a slash at its end stays.
pub(super) fn clean(path: &str) -> String {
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
