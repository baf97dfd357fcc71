//! etcd's JSON gateway, which converts HTTP requests to etcd requests, and responses to JSON.
//!
//! The crate imitates grpc-gateway and the other handlers on the client port (`/version`,
//! `/health`, `/metrics`). `Quirks` lists the differences between releases. [`route_request`]
//! parses and routes a request. `Exchange` then makes the necessary calls and produces the response
//! in chunks. [`message_json`] formats any etcd message as JSON.
//!
//! The gateway must not depend on its `curl` client or on the web app.

mod base64;
mod chunks;
pub mod curl;
mod date;
mod exchange;
mod external_call;
pub mod grpc;
mod grpc_health;
mod health;
mod http_paths;
mod integer;
mod json;
mod jsonpb;
mod messages;
mod metrics;
mod probes;
mod protojson;
mod quirks;
mod recipe;
mod reply;
#[cfg(test)]
mod tests;
pub mod wire;
mod write;

pub(crate) use date::format_http_date;
pub(crate) use exchange::{Exchange, ExchangeOutput};
pub use external_call::{Carried, HttpCall};
pub use health::Checkup;
pub use probes::Probe;
pub use recipe::Recipe;
pub use reply::Reply;
pub use write::message as message_json;

use etcd::api::schema::{Message, Method};
use etcd::api::{METHODS, Request, Rpc, StreamRequest};
use units::Release;

use json::ScanError;
use quirks::Quirks;

/// What the gateway must do to answer an HTTP request, as decided from the request's method, path
/// and body.
pub enum RoutedRequest {
    /// A reply that is already known, such as an error or a redirect.
    Answer(Reply),
    Call(Request, &'static Message),
    /// A watch stream, with the request messages to send on it in order.
    Watch(Vec<StreamRequest>),
    /// Lease keep-alive requests, to be sent one after another.
    KeepAlive(Vec<Request>),
    /// A snapshot request, whose response streams the database file in chunks.
    Snapshot(Request),
    /// A request to the lock or election service, with the schema of its response.
    Recipe(Recipe, &'static Message),
    /// A request for `/version`.
    Version,
    /// A request for `/health`.
    Health(Checkup),
    /// A request for `/livez` or `/readyz`.
    Probe(Probe),
    /// A request for `/metrics`.
    Metrics,
}

/// Parses and routes an HTTP request as a member of the given release would. `target` is the path
/// with an optional query string.
pub fn route_request(release: Release, method: &str, target: &str, body: &[u8]) -> RoutedRequest {
    let quirks = Quirks::for_release(release);
    let (raw_path, query) = match target.split_once('?') {
        Some((path, query)) => (path, Some(query)),
        None => (target, None),
    };
    let Some(path) = http_paths::percent_decode(raw_path) else {
        return RoutedRequest::Answer(Reply::bad_request());
    };
    if method == "OPTIONS" {
        return RoutedRequest::Answer(Reply::empty_ok());
    }
    let path = match path.strip_prefix("/v3beta/") {
        Some(rest) => format!("/v3/{rest}"),
        None => path,
    };
    let raw_path = if quirks.redirects_temporarily {
        http_paths::escaped_path(raw_path, &path)
    } else {
        path.clone()
    };
    let clean = http_paths::clean_path(&raw_path);
    if clean == "/v3" || clean != raw_path {
        let slash = if clean == "/v3" { "/" } else { "" };
        let query = query.map_or_else(String::new, |query| format!("?{query}"));
        let location = format!("{}{slash}{query}", http_paths::percent_encode(&clean));
        return RoutedRequest::Answer(Reply::redirect(quirks, method, &location));
    }
    match path.strip_prefix("/v3/") {
        Some(path) => route_v3_request(quirks, method, path, body),
        None => http_paths::route_request(quirks, method, &path, query.unwrap_or_default()),
    }
}

/// Routes a request whose path is under `/v3/` to its RPC.
fn route_v3_request(quirks: &Quirks, verb: &str, path: &str, body: &[u8]) -> RoutedRequest {
    let Some(method) = find_method(quirks, path) else {
        return RoutedRequest::Answer(Reply::gateway_not_found(quirks));
    };
    if verb != "POST" {
        return RoutedRequest::Answer(Reply::gateway_wrong_method(quirks));
    }
    let routed = match method.rpc {
        Rpc::Watch => messages::parse_watch_requests(quirks, body).map(RoutedRequest::Watch),
        Rpc::LeaseKeepAlive => {
            messages::parse_keep_alives(quirks, body).map(RoutedRequest::KeepAlive)
        }
        _ => parse_unary_request(quirks, method, body),
    };
    routed.unwrap_or_else(RoutedRequest::Answer)
}

/// Returns the RPC method served at `path`, which is relative to `/v3/`.
pub fn method_at_path(path: &str) -> Option<&'static Method> {
    METHODS.iter().find(|method| method.paths.contains(&path))
}

/// Returns the RPC method served at a request target such as `/v3/kv/put?pretty`.
pub fn method_at_target(target: &str) -> Option<&'static Method> {
    let path = target.split_once('?').map_or(target, |(path, _)| path);
    let mut prefixes = ["/v3/", "/v3beta/"].into_iter();
    method_at_path(prefixes.find_map(|prefix| path.strip_prefix(prefix))?)
}

/// Returns the gateway path of an RPC, relative to `/v3/`, or `None` if the release doesn't serve
/// it.
pub fn rpc_path(rpc: Rpc, release: Release) -> Option<&'static str> {
    let path = rpc.method().paths.first()?;
    Quirks::for_release(release).supports(rpc).then_some(path)
}

fn find_method(quirks: &Quirks, path: &str) -> Option<&'static Method> {
    if !quirks.parses_path_verbs {
        return method_at_path(path).filter(|method| quirks.supports(method.rpc));
    }
    // grpc-gateway treats text after the last colon of the last segment as a custom verb, and etcd
    // defines none.
    let (before, last) = path.rsplit_once('/').unwrap_or(("", path));
    let (last, verb) = last.rsplit_once(':').unwrap_or((last, ""));
    let name = match before {
        "" => last.to_owned(),
        _ => format!("{before}/{last}"),
    };
    method_at_path(&name).filter(|method| verb.is_empty() && quirks.supports(method.rpc))
}

/// Converts a JSON value to the protobuf encoding of the given message type.
fn json_to_protobuf(quirks: &Quirks, descriptor: &Message, json: &[u8]) -> Result<Vec<u8>, String> {
    if quirks.uses_protojson {
        protojson::parse_message(descriptor, json)
    } else {
        jsonpb::parse_message(descriptor, json)
    }
}

fn parse_unary_request(
    quirks: &Quirks,
    method: &'static Method,
    body: &[u8],
) -> Result<RoutedRequest, Reply> {
    let bad_request = |reason: &str| Reply::grpc_error(quirks, 3, reason);
    let wire = match json::scan_value(body, 0) {
        Ok(range) => json_to_protobuf(quirks, method.request, &body[range])
            .map_err(|reason| bad_request(&reason))?,
        Err(ScanError::Empty) => Vec::new(),
        Err(ScanError::Truncated) => return Err(bad_request("unexpected EOF")),
        Err(ScanError::Invalid(reason)) => return Err(bad_request(&reason)),
    };
    let routed = match Request::decode(method.rpc, &wire) {
        Some(request @ Request::Snapshot(_)) => Some(RoutedRequest::Snapshot(request)),
        Some(request) => Some(RoutedRequest::Call(request, method.response)),
        None => Recipe::decode(method.rpc, &wire)
            .map(|recipe| RoutedRequest::Recipe(recipe, method.response)),
    };
    let unmarshal_error = "grpc: failed to unmarshal the received message";
    routed.ok_or_else(|| Reply::grpc_error(quirks, 13, unmarshal_error))
}
