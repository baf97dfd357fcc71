//! Forwards plain HTTP requests on a member's client port to the session: `/metrics`, `/version`
//! and the JSON gateway.

use std::{
    pin::Pin,
    task::{Context, Poll},
};

use bytes::Bytes;
use gateway::grpc::ResponsePart;
use http_body_util::{BodyExt, Limited};
use hyper::{
    Request, Response, StatusCode,
    body::{Body, Frame, Incoming},
    header::TRANSFER_ENCODING,
};
use tonic::Status;
use tracing::warn;

use crate::call::{ConnectionInfo, ResponseStream, SessionHandle};

/// The maximum size of a request body. It is far above what a member accepts.
const MAX_BODY_BYTES: usize = 16 << 20;

/// Serves one HTTP request to a member.
pub(crate) async fn serve(
    session: SessionHandle,
    connection: ConnectionInfo,
    request: Request<Incoming>,
) -> Response<tonic::body::Body> {
    let target = request.uri().path_and_query();
    let target = target.map_or("/", |target| target.as_str());
    let method = format!("{} {target}", request.method());
    let header_value = |name: &str| {
        let value = request.headers().get(name)?;
        value.to_str().ok().map(str::to_owned)
    };
    let token = header_value("authorization").unwrap_or_default();
    let program = connection.program_name(header_value("user-agent"));
    let body = Limited::new(request.into_body(), MAX_BODY_BYTES)
        .collect()
        .await;
    let body = body.inspect_err(|error| warn!(%error, "cannot read an HTTP request body"));
    let Ok(body) = body else {
        return error_response(StatusCode::PAYLOAD_TOO_LARGE);
    };
    let call = session::ExternalCall {
        endpoint: connection.endpoint,
        method,
        program,
        token,
        wants_leader: false,
        // The journal keeps the body, and a slice of hyper's read buffer would keep the whole buffer.
        message: Some(Bytes::copy_from_slice(&body.to_bytes())),
    };
    let Some(mut responses) = session.start_call(call) else {
        return error_response(StatusCode::SERVICE_UNAVAILABLE);
    };
    match responses.next().await {
        Some(ResponsePart::Head(head)) => response_from_head(&head, responses),
        _ => error_response(StatusCode::SERVICE_UNAVAILABLE),
    }
}

fn error_response(status: StatusCode) -> Response<tonic::body::Body> {
    let mut response = Response::new(tonic::body::Body::empty());
    *response.status_mut() = status;
    response
}

/// Builds a response from the status line and headers that the member wrote, with a streaming body.
fn response_from_head(head: &str, responses: ResponseStream) -> Response<tonic::body::Body> {
    let mut lines = head.lines();
    let status = lines.next().and_then(|line| line.split(' ').nth(1));
    let status = status.and_then(|code| code.parse().ok());
    let mut response = Response::builder().status(status.unwrap_or(StatusCode::OK));
    for (name, value) in lines.filter_map(|line| line.split_once(": ")) {
        // hyper chooses the transfer encoding for the real connection.
        if !name.eq_ignore_ascii_case(TRANSFER_ENCODING.as_str()) {
            response = response.header(name, value);
        }
    }
    let body = tonic::body::Body::new(ResponseBody { responses });
    response
        .body(body)
        .inspect_err(|error| warn!(%error, "a member sent invalid HTTP response headers"))
        .unwrap_or_else(|_| error_response(StatusCode::INTERNAL_SERVER_ERROR))
}

/// An HTTP response body that streams chunks from the session.
struct ResponseBody {
    responses: ResponseStream,
}

impl Body for ResponseBody {
    type Data = Bytes;
    type Error = Status;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, Status>>> {
        self.responses.poll(cx).map(|item| match item? {
            ResponsePart::Message(chunk) => Some(Ok(Frame::data(chunk.into()))),
            ResponsePart::Head(_) | ResponsePart::End(_) => None,
        })
    }
}
