//! One request in five forms: the etcdctl line, the clientv3 call, gRPC's message as JSON, the
//! curl line for the gateway, and the answer as its structure.
//!
//! Pure functions of a request: what one of them says can be read back to the same request, by
//! etcdctl's reader, by the Go shell, by the gateway. What a form has no words for it says
//! plainly ([`NoForm`]). It must not know who asked, nor what a field means to a reader.

mod answer;
mod beneath;
mod etcdctl;
mod fields;
mod go;
mod methods;
mod print;
pub mod words;

pub use answer::{Answer, Row, pair_rows, printed, rows};
pub use beneath::{go_help, interface, op};
pub use fields::{Piece, Pieces, named, pieces, set_by};
pub use go::call as go_call;

use prost::Message as _;

use etcd::api::schema::Method;
use etcd::api::{
    LeaseKeepAliveRequest, Request, Rpc, StreamRequest, WatchCreateRequest, WatchRequest,
    watch_request::RequestUnion,
};
use gateway::{message_json, path_of};
use units::Release;

/// What a client asks.
#[derive(Clone, Debug, PartialEq)]
pub enum Asked {
    Call(Request),
    Watch(WatchCreateRequest),
    /// Renewals of a lease.
    KeepAlive(i64),
}

impl Asked {
    /// What the first message of a stream asks.
    #[must_use]
    pub fn of_stream(request: &StreamRequest) -> Option<Self> {
        match request {
            StreamRequest::WatchCreate(create) => Some(Self::Watch(create.clone())),
            StreamRequest::LeaseKeepAlive(renewal) => Some(Self::KeepAlive(renewal.id)),
            StreamRequest::WatchCancel(_) | StreamRequest::WatchProgress => None,
        }
    }
}

/// Why a request cannot be written in a form.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoForm {
    /// Before 3.7 it has no flag for bounds of revisions.
    Bounds,
    /// It sends ascending keys as no order at all.
    Order,
    /// An argument of a program cannot hold a NUL byte.
    Nul,
    /// It compares single keys only.
    RangedCompare,
    /// etcdctl breaks at a comparison of a lease.
    LeaseCompare,
    /// It has no transactions within transactions.
    Nested,
    /// It leaves the id to the server.
    ChosenId,
    /// Its watch has no filters and no fragments.
    Filters,
    /// The gateway has no path to it.
    NoPath,
    /// It has no words for such a request.
    Other,
}

/// The text, or why there is none.
pub type Said = Result<String, NoForm>;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestForms {
    /// The line of etcdctl.
    pub etcdctl: Said,
    /// The call of clientv3.
    pub go: Said,
    /// gRPC's name of the method.
    pub method: String,
    /// Its message as JSON, with line breaks.
    pub message: String,
    /// The line of curl.
    pub curl: Said,
}

/// A request in all forms, to this endpoint.
pub fn forms(asked: &Asked, endpoint: &str, release: Release) -> RequestForms {
    let (method, wire) = message(asked);
    let json = message_json(method.request, &wire);
    let curl = match path_of(method.rpc, release) {
        None => Err(NoForm::NoPath),
        Some(path) => {
            let body = words::shell(json.as_bytes()).unwrap_or_default();
            Ok(format!(
                "curl -X POST http://{endpoint}/v3/{path} -d {body}"
            ))
        }
    };
    RequestForms {
        etcdctl: etcdctl::line(asked, endpoint, release),
        go: go::call(asked, endpoint),
        method: method.name.to_owned(),
        message: words::laid_out(&json),
        curl,
    }
}

/// The line of etcdctl that asks the same of its default endpoint.
///
/// # Errors
/// Says why etcdctl cannot ask for it.
pub fn etcdctl(asked: &Asked, release: Release) -> Said {
    etcdctl::line(asked, "", release)
}

/// gRPC's name of a request's method, without its package.
pub fn method(asked: &Asked) -> &'static str {
    let name = message(asked).0.name;
    name.split_once('.').map_or(name, |(_, own)| own)
}

/// A request's message as protobuf writes it for people: `key:"a" value:"1"`.
pub fn message_text(asked: &Asked) -> String {
    let (method, wire) = message(asked);
    print::text(method.request, &wire)
}

/// A request's method and its message.
fn message(asked: &Asked) -> (&'static Method, Vec<u8>) {
    let (rpc, wire) = match asked {
        Asked::Call(request) => (request.rpc(), request.encode()),
        Asked::Watch(create) => {
            let request_union = Some(RequestUnion::CreateRequest(create.clone()));
            (Rpc::Watch, WatchRequest { request_union }.encode_to_vec())
        }
        Asked::KeepAlive(id) => {
            let renewal = LeaseKeepAliveRequest { id: *id };
            (Rpc::LeaseKeepAlive, renewal.encode_to_vec())
        }
    };
    (rpc.method(), wire)
}
