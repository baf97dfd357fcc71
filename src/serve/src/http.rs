//! Serves plain HTTP requests on a member's client port: `/metrics`, `/version` and the JSON
//! gateway.

use std::sync::Arc;

use anyhow::anyhow;
use bytes::Bytes;
use futures_util::{StreamExt as _, stream};
use gateway::grpc::ResponsePart;
use http_body_util::{BodyExt, Full, Limited, StreamBody};
use hyper::{
    Request, Response, StatusCode,
    body::{Body as _, Frame, Incoming},
    header::TRANSFER_ENCODING,
};
use session::ExternalAction;
use tokio::time::Instant;
use tracing::debug;

use crate::{
    call::{Call, Metadata, reach},
    member_connection::{Body, Connection},
    websocket,
};

/// The prefix of the headers that the gateway passes on as gRPC metadata.
const METADATA_PREFIX: &str = "grpc-metadata-";

/// Serves one HTTP request to a member. An error closes the connection.
pub(crate) async fn serve(
    connection: Arc<Connection>,
    request: Request<Incoming>,
) -> anyhow::Result<Response<Body>> {
    let metadata = match Metadata::parse(request.headers(), METADATA_PREFIX) {
        Ok(metadata) => metadata,
        Err(timeout) => {
            let text = format!("invalid grpc-timeout: {timeout}");
            return Ok(text_response(StatusCode::BAD_REQUEST, &text));
        }
    };
    if websocket::is_gateway_upgrade(&request) {
        return Ok(websocket::upgrade(connection, metadata, request));
    }
    let (head, body) = request.into_parts();
    let Some(body) = read_body(body, connection.member.limits.body_bytes()).await? else {
        let text = "the request body is too large";
        return Ok(text_response(StatusCode::PAYLOAD_TOO_LARGE, text));
    };
    let target = head
        .uri
        .path_and_query()
        .map_or("/", |target| target.as_str());
    let method = format!("{} {target}", head.method);
    let mut call = HttpCall {
        call: Call::start(&connection, method, &metadata, Some(body)),
        deadline: metadata.deadline,
    };
    let Some(ResponsePart::Head(response_head)) = call.next().await else {
        return Err(member_gone());
    };
    let is_metrics = head.uri.path() == "/metrics";
    let suffix = is_metrics.then(|| Ok(connection.member.call_counts.format().into()));
    let chunks = stream::unfold(call, async |mut call| match call.next().await {
        Some(ResponsePart::Message(chunk)) => Some((Ok(Bytes::from(chunk)), call)),
        Some(ResponsePart::End(status)) if status.code == 0 => None,
        _ => Some((Err(member_gone().into()), call)),
    });
    let frames = chunks
        .chain(stream::iter(suffix))
        .map(|chunk| chunk.map(Frame::data));
    Ok(parse_head(&response_head).body(StreamBody::new(frames).boxed_unsync())?)
}

fn member_gone() -> anyhow::Error {
    anyhow!(std::io::Error::from(std::io::ErrorKind::ConnectionAborted))
}

/// Returns the body, or `None` if it exceeds `max_bytes`. A body whose `Content-Length` is too large
/// is not read at all.
async fn read_body(body: Incoming, max_bytes: usize) -> anyhow::Result<Option<Bytes>> {
    if body.size_hint().lower() > max_bytes as u64 {
        return Ok(None);
    }
    match Limited::new(body, max_bytes).collect().await {
        // The journal keeps the body, and a slice of hyper's read buffer would keep the whole buffer.
        Ok(body) => Ok(Some(Bytes::copy_from_slice(&body.to_bytes()))),
        Err(error) if error.is::<http_body_util::LengthLimitError>() => Ok(None),
        Err(error) => {
            debug!(%error, "cannot read an HTTP request body");
            Err(member_gone())
        }
    }
}

struct HttpCall {
    call: Call,
    deadline: Option<Instant>,
}

impl HttpCall {
    /// Returns the next part of the response. At the deadline, the session produces the gateway's
    /// error, whose format depends on the etcd release.
    async fn next(&mut self) -> Option<ResponsePart> {
        tokio::select! {
            part = self.call.next() => return part,
            () = reach(self.deadline) => self.deadline = None,
        }
        self.call.send(ExternalAction::Timeout);
        self.call.next().await
    }
}

pub(crate) fn text_response(status: StatusCode, text: &str) -> Response<Body> {
    let body = Full::from(format!("{text}\n")).map_err(Into::into);
    let mut response = Response::new(body.boxed_unsync());
    *response.status_mut() = status;
    response
}

/// Parses the status line and headers that the member wrote.
fn parse_head(head: &str) -> hyper::http::response::Builder {
    let mut lines = head.lines();
    let status = lines.next().and_then(|line| line.split(' ').nth(1));
    let mut response = Response::builder().status(status.unwrap_or_default());
    for (name, value) in lines.filter_map(|line| line.split_once(": ")) {
        // hyper chooses the transfer encoding for the real connection.
        if !name.eq_ignore_ascii_case(TRANSFER_ENCODING.as_str()) {
            response = response.header(name, value);
        }
    }
    response
}
