//! Decides who may use the server's ports. They listen on 127.0.0.1, which the pages in the user's
//! browser and the other users of the machine can reach too.

use anyhow::Result;
use hyper::{
    Request, Uri,
    header::{HOST, HeaderValue, ORIGIN},
};

/// Generates the access key: 128 random bits, in hexadecimal.
pub(crate) fn generate_key() -> Result<String> {
    let mut bytes = [0; 16];
    getrandom::fill(&mut bytes).map_err(anyhow::Error::msg)?;
    Ok(bytes.iter().map(|byte| format!("{byte:02x}")).collect())
}

/// Whether the request names another host than this machine. That is how DNS rebinding looks, in
/// which a website points its own domain at the loopback address. Browsers always name a host.
pub(crate) fn has_foreign_host<B>(request: &Request<B>) -> bool {
    let mut headers = request.headers().get_all(HOST).iter();
    let in_target = request.uri().host();
    headers.any(|host| !names_loopback(host)) || in_target.is_some_and(|host| !is_loopback(host))
}

/// Whether the request comes from a web page that this machine does not serve. The origin `null`
/// is foreign, because any site can get it with a sandboxed iframe.
pub(crate) fn has_foreign_origin<B>(request: &Request<B>) -> bool {
    let mut origins = request.headers().get_all(ORIGIN).iter();
    origins.any(|origin| !names_loopback(origin))
}

fn names_loopback(header: &HeaderValue) -> bool {
    Uri::try_from(header.as_bytes()).is_ok_and(|uri| uri.host().is_some_and(is_loopback))
}

fn is_loopback(host: &str) -> bool {
    ["127.0.0.1", "localhost", "[::1]"].contains(&host.to_ascii_lowercase().as_str())
}
