//! Renders an etcd request in several equivalent forms: an etcdctl command, a clientv3 call, a gRPC
//! message as JSON, and a curl command for the JSON gateway. It also renders a response field by
//! field.
//!
//! `ClientRequest` is the request, `RequestForms` holds its forms, and `FieldRow` is one field of a
//! response. All functions are pure. Each form parses back to the same request, through etcdctl's
//! parser, the Go shell or the gateway. If a form cannot express a request, the result is a
//! [`Unrepresentable`] that gives the reason.
//!
//! This crate must not depend on who sent a request, or on how its fields are explained to the
//! user.

mod clientv3;
mod etcdctl;
mod fields;
mod go;
mod methods;
mod print;
pub mod quoting;
mod response;

pub use clientv3::{describe_op_fields, go_help, method_declaration};
pub use fields::{
    Segment, SegmentedForms, canonical_field_name, field_set_by_option,
    split_rendered_request_by_field,
};
pub use go::call as go_call;
pub use response::{ClientResponse, FieldRow, format_as_go, key_value_rows, response_rows};

use prost::Message as _;

use etcd::api::schema::Method;
use etcd::api::{
    LeaseKeepAliveRequest, Request, Rpc, StreamRequest, WatchCreateRequest, WatchRequest,
    watch_request::RequestUnion,
};
use gateway::{message_json, rpc_path};
use units::Release;

/// A request from a client: a unary call, a watch or a lease keep-alive stream.
#[derive(Clone, Debug, PartialEq)]
pub enum ClientRequest {
    Call(Request),
    Watch(WatchCreateRequest),
    /// A keep-alive stream for the lease with this ID.
    KeepAlive(i64),
}

impl ClientRequest {
    /// Converts the first message of a stream to a request. Returns `None` for messages that don't
    /// start a stream.
    #[must_use]
    pub fn from_stream_request(request: &StreamRequest) -> Option<Self> {
        match request {
            StreamRequest::WatchCreate(create) => Some(Self::Watch(create.clone())),
            StreamRequest::LeaseKeepAlive(renewal) => Some(Self::KeepAlive(renewal.id)),
            StreamRequest::WatchCancel(_) | StreamRequest::WatchProgress => None,
        }
    }
}

/// The reason why a request cannot be written as an etcdctl command, a clientv3 call or a curl
/// command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unrepresentable {
    /// etcdctl before 3.7 has no flags for minimum and maximum revisions.
    Bounds,
    /// The client cannot request ascending key order explicitly, because it sends that as no sort
    /// order.
    Order,
    /// A command-line argument cannot contain a NUL byte.
    Nul,
    /// etcdctl can only compare single keys, not ranges.
    RangedCompare,
    /// etcdctl panics on a lease comparison.
    LeaseCompare,
    /// etcdctl doesn't support nested transactions.
    Nested,
    /// The client cannot choose a lease ID. It always lets the server assign one.
    ChosenId,
    /// `etcdctl watch` doesn't support filters, fragments or explicit watch IDs.
    Filters,
    /// The JSON gateway has no URL path for this RPC.
    NoPath,
    /// The client (etcdctl or clientv3) has no syntax for this request, for a reason that no other
    /// variant covers.
    Other,
}

/// A request written as an etcdctl command, a clientv3 call or a curl command, or the reason why
/// that syntax cannot express the request.
pub type FormResult = Result<String, Unrepresentable>;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestForms {
    /// The equivalent etcdctl command line.
    pub etcdctl: FormResult,
    /// The equivalent clientv3 call in Go.
    pub go: FormResult,
    /// The full name of the gRPC method.
    pub method: String,
    /// The gRPC request message as pretty-printed JSON.
    pub message: String,
    /// The equivalent curl command line.
    pub curl: FormResult,
}

/// Writes a request to `endpoint` in every supported syntax: as an etcdctl command, a clientv3
/// call, a gRPC message in JSON, and a curl command.
pub fn render_request_in_all_syntaxes(
    client_request: &ClientRequest,
    endpoint: &str,
    release: Release,
) -> RequestForms {
    let (method, wire) = encode_request(client_request);
    let json = message_json(method.request, &wire);
    let curl = match rpc_path(method.rpc, release) {
        None => Err(Unrepresentable::NoPath),
        Some(path) => {
            let body = quoting::shell_quote(json.as_bytes()).unwrap_or_default();
            Ok(format!(
                "curl -X POST http://{endpoint}/v3/{path} -d {body}"
            ))
        }
    };
    RequestForms {
        etcdctl: etcdctl::format_command(client_request, endpoint, release),
        go: go::call(client_request, endpoint),
        method: method.name.to_owned(),
        message: quoting::pretty_print_json(&json),
        curl,
    }
}

/// Returns the etcdctl command line that sends the request to the default endpoint.
///
/// # Errors
/// Returns the reason if etcdctl cannot express the request.
pub fn etcdctl(client_request: &ClientRequest, release: Release) -> FormResult {
    etcdctl::format_command(client_request, "", release)
}

/// Returns the name of the request's gRPC method, without the package name.
pub fn method_name(client_request: &ClientRequest) -> &'static str {
    let name = encode_request(client_request).0.name;
    name.split_once('.')
        .map_or(name, |(_, short_name)| short_name)
}

/// Returns the request message in protobuf text format, such as `key:"a" value:"1"`.
pub fn message_text(client_request: &ClientRequest) -> String {
    let (method, wire) = encode_request(client_request);
    print::format_proto_text(method.request, &wire)
}

/// Returns the request's gRPC method and its protobuf-encoded message.
fn encode_request(client_request: &ClientRequest) -> (&'static Method, Vec<u8>) {
    let (rpc, wire) = match client_request {
        ClientRequest::Call(request) => (request.rpc(), request.encode()),
        ClientRequest::Watch(create) => {
            let request_union = Some(RequestUnion::CreateRequest(create.clone()));
            (Rpc::Watch, WatchRequest { request_union }.encode_to_vec())
        }
        ClientRequest::KeepAlive(id) => {
            let renewal = LeaseKeepAliveRequest { id: *id };
            (Rpc::LeaseKeepAlive, renewal.encode_to_vec())
        }
    };
    (rpc.method(), wire)
}
