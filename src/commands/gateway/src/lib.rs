//! etcd's JSON gateway: HTTP requests to etcd's requests, answers to JSON.
//!
//! What grpc-gateway does, and what stands beside it on the same port (`/version`, `/health`,
//! `/metrics`); `manner` has what the releases do otherwise. [`ask`] reads a request; `Exchange`
//! carries it out over a client's calls and says what comes back, piece by piece. [`message_json`]
//! writes any of etcd's messages. It must not know curl, nor a page.

mod base64;
mod carried;
pub mod curl;
mod date;
mod exchange;
pub mod grpc;
mod health;
mod json;
mod manner;
mod messages;
mod pieces;
mod plain;
mod probes;
mod protojson;
mod read;
mod recipe;
mod reply;
#[cfg(test)]
mod tests;
mod whole;
pub mod wire;
mod write;

pub use carried::{Carried, HttpCall};
pub(crate) use date::date;
pub(crate) use exchange::{Exchange, Said};
pub use health::Checkup;
pub use probes::Probe;
pub use recipe::Recipe;
pub use reply::Reply;
pub use write::message as message_json;

use etcd::api::schema::{Message, Method};
use etcd::api::{METHODS, Request, Rpc, StreamRequest};
use units::Release;

use json::Fault;
use manner::Manner;

/// What a request comes to.
pub enum Ask {
    /// An answer that needs nobody else.
    Answer(Reply),
    Call(Request, &'static Message),
    /// A stream of watchers: its messages, in their order.
    Watch(Vec<StreamRequest>),
    /// Renewals, one after the other.
    KeepAlive(Vec<Request>),
    /// The backend's file in pieces.
    Snapshot(Request),
    /// A lock or an election.
    Recipe(Recipe, &'static Message),
    /// `/version`.
    Version,
    /// `/health`.
    Health(Checkup),
    /// `/livez` and `/readyz`.
    Probe(Probe),
    /// `/metrics`.
    Metrics,
}

/// Reads a request to a member of that release: its method, its path with what may follow `?`, and
/// its body.
pub fn ask(release: Release, method: &str, target: &str, body: &[u8]) -> Ask {
    let manner = Manner::of(release);
    let (sent, query) = match target.split_once('?') {
        Some((path, query)) => (path, Some(query)),
        None => (target, None),
    };
    let Some(path) = plain::unescape(sent) else {
        return Ask::Answer(Reply::malformed());
    };
    if method == "OPTIONS" {
        return Ask::Answer(Reply::nothing());
    }
    let path = match path.strip_prefix("/v3beta/") {
        Some(rest) => format!("/v3/{rest}"),
        None => path,
    };
    let sent = if manner.moves_for_now {
        plain::as_sent(sent, &path)
    } else {
        path.clone()
    };
    let clean = plain::clean(&sent);
    if clean == "/v3" || clean != sent {
        let slash = if clean == "/v3" { "/" } else { "" };
        let query = query.map_or_else(String::new, |query| format!("?{query}"));
        let to = format!("{}{slash}{query}", plain::escape(&clean));
        return Ask::Answer(Reply::moved(manner, method, &to));
    }
    match path.strip_prefix("/v3/") {
        Some(path) => gateway(manner, method, path, body),
        None => plain::ask(manner, method, &path, query.unwrap_or_default()),
    }
}

/// What stands below `/v3/`.
fn gateway(manner: &Manner, verb: &str, path: &str, body: &[u8]) -> Ask {
    let Some(method) = find_method(manner, path) else {
        return Ask::Answer(Reply::nowhere(manner));
    };
    if verb != "POST" {
        return Ask::Answer(Reply::other_method(manner));
    }
    let asked = match method.rpc {
        Rpc::Watch => messages::watch_requests(manner, body).map(Ask::Watch),
        Rpc::LeaseKeepAlive => messages::keep_alives(manner, body).map(Ask::KeepAlive),
        _ => unary(manner, method, body),
    };
    asked.unwrap_or_else(Ask::Answer)
}

/// The call that stands at a path below `/v3/`.
pub fn find(path: &str) -> Option<&'static Method> {
    METHODS.iter().find(|method| method.paths.contains(&path))
}

/// Where members of that release have a call, below `/v3/`.
pub fn path_of(rpc: Rpc, release: Release) -> Option<&'static str> {
    let path = rpc.method().paths.first()?;
    Manner::of(release).has(rpc).then_some(path)
}

fn find_method(manner: &Manner, path: &str) -> Option<&'static Method> {
    if !manner.knows_verbs {
        return find(path).filter(|method| manner.has(method.rpc));
    }
    // What follows the last colon of the last part would be a verb; etcd has none.
    let (before, last) = path.rsplit_once('/').unwrap_or(("", path));
    let (last, verb) = last.rsplit_once(':').unwrap_or((last, ""));
    let name = match before {
        "" => last.to_owned(),
        _ => format!("{before}/{last}"),
    };
    find(&name).filter(|method| verb.is_empty() && manner.has(method.rpc))
}

/// A JSON value as the protobuf of a message.
fn to_wire(manner: &Manner, table: &Message, json: &[u8]) -> Result<Vec<u8>, String> {
    if manner.protojson {
        protojson::message(table, json)
    } else {
        read::message(table, json)
    }
}

fn unary(manner: &Manner, method: &'static Method, body: &[u8]) -> Result<Ask, Reply> {
    let refuse = |why: &str| Reply::refused(manner, 3, why);
    let wire = match json::value(body, 0) {
        Ok(range) => to_wire(manner, method.request, &body[range]).map_err(|why| refuse(&why))?,
        Err(Fault::Empty) => Vec::new(),
        Err(Fault::Short) => return Err(refuse("unexpected EOF")),
        Err(Fault::Bad(why)) => return Err(refuse(&why)),
    };
    let made = match Request::decode(method.rpc, &wire) {
        Some(request @ Request::Snapshot(_)) => Some(Ask::Snapshot(request)),
        Some(request) => Some(Ask::Call(request, method.response)),
        None => {
            Recipe::decode(method.rpc, &wire).map(|recipe| Ask::Recipe(recipe, method.response))
        }
    };
    let unmade = "grpc: failed to unmarshal the received message";
    made.ok_or_else(|| Reply::refused(manner, 13, unmade))
}
