//! A program's HTTP requests at a member's port: `/metrics`, `/version`, the JSON gateway.

use std::{
    pin::Pin,
    task::{Context, Poll},
};

use bytes::Bytes;
use gateway::grpc::Down;
use http_body_util::{BodyExt, Limited};
use hyper::{
    Request, Response, StatusCode,
    body::{Body, Frame, Incoming},
    header::TRANSFER_ENCODING,
};
use tonic::Status;

use crate::call::{Asker, Told, Visit};

/// Bytes of a request's body: far above what a member takes.
const BODY_MAX: usize = 16 << 20;

/// Carries one request out at a member.
pub(crate) async fn serve(
    visit: Visit,
    at: Asker,
    request: Request<Incoming>,
) -> Response<tonic::body::Body> {
    let target = request.uri().path_and_query();
    let target = target.map_or("/", |target| target.as_str());
    let method = format!("{} {target}", request.method());
    let text = |name: &str| {
        let value = request.headers().get(name)?;
        value.to_str().ok().map(str::to_owned)
    };
    let token = text("authorization").unwrap_or_default();
    let program = at.program(text("user-agent"));
    let body = Limited::new(request.into_body(), BODY_MAX).collect().await;
    let Ok(body) = body else {
        return failed(StatusCode::PAYLOAD_TOO_LARGE);
    };
    let call = session::OutsideCall {
        endpoint: at.endpoint,
        method,
        program,
        token,
        wants_leader: false,
        message: Some(body.to_bytes()),
    };
    let Some(mut told) = visit.begin(call) else {
        return failed(StatusCode::SERVICE_UNAVAILABLE);
    };
    match told.next().await {
        Some(Down::Head(head)) => headed(&head, told),
        _ => failed(StatusCode::SERVICE_UNAVAILABLE),
    }
}

fn failed(status: StatusCode) -> Response<tonic::body::Body> {
    let mut response = Response::new(tonic::body::Body::empty());
    *response.status_mut() = status;
    response
}

/// An answer with the head that the member wrote, and its body as it comes.
fn headed(head: &str, told: Told) -> Response<tonic::body::Body> {
    let mut lines = head.lines();
    let status = lines.next().and_then(|line| line.split(' ').nth(1));
    let status = status.and_then(|code| code.parse().ok());
    let mut response = Response::builder().status(status.unwrap_or(StatusCode::OK));
    for (name, value) in lines.filter_map(|line| line.split_once(": ")) {
        // In which pieces it comes is the connection's own business.
        if !name.eq_ignore_ascii_case(TRANSFER_ENCODING.as_str()) {
            response = response.header(name, value);
        }
    }
    let body = tonic::body::Body::new(Rest { told });
    response
        .body(body)
        .unwrap_or_else(|_| failed(StatusCode::INTERNAL_SERVER_ERROR))
}

/// The body of an answer.
struct Rest {
    told: Told,
}

impl Body for Rest {
    type Data = Bytes;
    type Error = Status;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, Status>>> {
        self.told.poll(cx).map(|down| match down? {
            Down::Message(more) => Some(Ok(Frame::data(more.into()))),
            Down::Head(_) | Down::End(_) => None,
        })
    }
}
