//! Serves gRPC calls on a member's client port. This module neither decodes the messages nor checks
//! that a method exists.

use std::sync::Arc;

use bytes::Bytes;
use etcd::api::METHODS;
use futures_util::stream;
use gateway::grpc::ResponsePart;
use http_body_util::{BodyExt as _, StreamBody};
use hyper::{
    HeaderMap, Request, Response,
    body::{Frame, Incoming},
    header::{CONTENT_TYPE, HeaderValue},
};
use session::ExternalAction;
use tokio::time::Instant;
use tonic::{Code, Status};

use crate::{
    call::{Call, Metadata, reach},
    framing::{self, MessageReader},
    member_connection::{Body, Connection},
    pings::OpenStream,
};

/// Why a call has no further message.
enum End {
    Status(Status),
    /// The call's `grpc-timeout` has passed. grpc-go then resets the stream without a status.
    Timeout,
}

impl From<Status> for End {
    fn from(status: Status) -> Self {
        Self::Status(status)
    }
}

/// Serves one gRPC call. An error resets its stream.
pub(crate) async fn serve(
    connection: Arc<Connection>,
    request: Request<Incoming>,
) -> Result<Response<Body>, h2::Error> {
    // Headers are sent with the first message. A call that fails before then gets a trailers-only
    // response, which is the only kind that a client's retry policy applies to.
    let first = async {
        let mut call = GrpcCall::start(&connection, request).await?;
        Ok((call.next_frame().await?, call))
    };
    let mut response = Response::<Body>::default();
    match first.await {
        Ok((first, call)) => *response.body_mut() = body(first, call),
        Err(end) => *response.headers_mut() = trailers(end)?,
    }
    let content_type = HeaderValue::from_static("application/grpc");
    response.headers_mut().insert(CONTENT_TYPE, content_type);
    Ok(response)
}

fn body(first: Bytes, call: GrpcCall) -> Body {
    let frames = stream::unfold(Some((Some(first), call)), async |state| {
        let (first, mut call) = state?;
        let next = match first {
            Some(first) => Ok(first),
            None => call.next_frame().await,
        };
        Some(match next {
            Ok(data) => (Ok(Frame::data(data)), Some((None, call))),
            Err(end) => (trailers(end).map(Frame::trailers).map_err(Into::into), None),
        })
    });
    StreamBody::new(frames).boxed_unsync()
}

fn trailers(end: End) -> Result<HeaderMap, h2::Error> {
    let End::Status(status) = end else {
        return Err(h2::Reason::CANCEL.into());
    };
    let mut headers = HeaderMap::new();
    let added = status.add_header(&mut headers);
    added.map_err(|_| h2::Reason::INTERNAL_ERROR)?;
    Ok(headers)
}

struct GrpcCall {
    call: Call,
    requests: MessageReader,
    /// Whether the client may send further messages.
    expects_requests: bool,
    deadline: Option<Instant>,
    _stream: OpenStream,
}

impl GrpcCall {
    async fn start(connection: &Arc<Connection>, request: Request<Incoming>) -> Result<Self, End> {
        let stream = connection.open_streams.open();
        let (head, body) = request.into_parts();
        let metadata = Metadata::parse(&head.headers, "")
            .map_err(|timeout| Status::internal(format!("malformed grpc-timeout: {timeout:?}")))?;
        let max_bytes = connection.member.limits.message_bytes;
        let mut requests = MessageReader::new(&head.headers, body, max_bytes)?;
        let name = head.uri.path().trim_start_matches('/');
        let mut methods = METHODS.iter();
        let streams_requests = methods.any(|method| method.streams[0] && method.name == name);
        // A stream is open, and can be rejected, before its first message.
        let message = match streams_requests {
            true => None,
            false => tokio::select! {
                biased;
                message = requests.next() => message?,
                () = reach(metadata.deadline) => return Err(End::Timeout),
            },
        };
        Ok(Self {
            expects_requests: message.is_none(),
            call: Call::start(connection, name.to_owned(), &metadata, message),
            requests,
            deadline: metadata.deadline,
            _stream: stream,
        })
    }

    /// Returns the next response message with its prefix, and forwards the client's messages in the
    /// meantime. So, as in etcd, a client that stops reading responses is no longer read either.
    async fn next_frame(&mut self) -> Result<Bytes, End> {
        loop {
            tokio::select! {
                part = self.call.next() => return Ok(frame_or_status(part)?),
                request = self.requests.next(), if self.expects_requests => {
                    let request = request?;
                    self.expects_requests = request.is_some();
                    self.call.send(request.map_or(ExternalAction::End, ExternalAction::Message));
                }
                () = reach(self.deadline) => return Err(End::Timeout),
            }
        }
    }
}

fn frame_or_status(part: Option<ResponsePart>) -> Result<Bytes, Status> {
    match part {
        Some(ResponsePart::Message(message)) => framing::encode(&message),
        Some(ResponsePart::End(status)) => {
            let code = i32::try_from(status.code).map_or(Code::Unknown, Code::from_i32);
            Err(Status::new(code, status.text))
        }
        Some(ResponsePart::Head(_)) | None => {
            Err(Status::unavailable("etcdscope-serve: the cluster is gone"))
        }
    }
}
