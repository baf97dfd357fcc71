//! Forwards the gRPC calls of real etcd clients to the simulation session, message by message. This
//! module neither decodes the messages nor checks that a method exists.

use std::{
    pin::Pin,
    sync::{
        Arc,
        atomic::{AtomicU64, Ordering},
    },
    task::{Context, Poll},
};

use bytes::{Buf, BufMut, Bytes};
use etcd::api::METHODS;
use gateway::grpc::{self, ResponsePart};
use hyper::{Request, Response, body::Incoming};
use session::{ExternalAction, ExternalCall};
use tokio::sync::{
    mpsc::{UnboundedReceiver, WeakUnboundedSender, unbounded_channel},
    watch,
};
use tokio_stream::Stream;
use tonic::{
    Code, Status, Streaming,
    body::Body,
    codec::{Codec, DecodeBuf, Decoder, EncodeBuf, Encoder},
    server::{Grpc, StreamingService},
};

use crate::pending::SessionRequest;

/// A cloneable handle for sending requests to the session. It also allocates call IDs.
#[derive(Clone)]
pub(crate) struct SessionHandle {
    send_request: Arc<dyn Fn(SessionRequest) -> bool + Send + Sync>,
    last_call_id: Arc<AtomicU64>,
    /// The number of open client connections.
    connection_count: watch::Sender<usize>,
}

/// Counts as one open client connection until it is dropped.
pub(crate) struct ConnectionGuard(watch::Sender<usize>);

impl Drop for ConnectionGuard {
    fn drop(&mut self) {
        self.0.send_modify(|count| *count -= 1);
    }
}

impl SessionHandle {
    /// Creates a handle that delivers requests through `send_request`, which returns `false` if the
    /// session has ended.
    pub(crate) fn new(
        send_request: impl Fn(SessionRequest) -> bool + Send + Sync + 'static,
    ) -> Self {
        Self {
            send_request: Arc::new(send_request),
            last_call_id: Arc::default(),
            connection_count: watch::Sender::new(0),
        }
    }

    /// Sends a request to the session. Returns `false` if the session has ended.
    pub(crate) fn send(&self, request: SessionRequest) -> bool {
        (self.send_request)(request)
    }

    /// Counts a new client connection until the returned guard is dropped.
    pub(crate) fn track_connection(&self) -> ConnectionGuard {
        self.connection_count.send_modify(|count| *count += 1);
        ConnectionGuard(self.connection_count.clone())
    }

    /// Subscribes to the number of open client connections.
    pub(crate) fn connection_count(&self) -> watch::Receiver<usize> {
        self.connection_count.subscribe()
    }

    /// Starts a call and returns its response stream, or `None` if the session has ended.
    pub(crate) fn start_call(&self, call: ExternalCall) -> Option<ResponseStream> {
        let id = self.last_call_id.fetch_add(1, Ordering::Relaxed) + 1;
        let (sender, receiver) = unbounded_channel();
        let session = self.clone();
        let error_sender = sender.downgrade();
        self.send(SessionRequest::StartCall(id, call, sender))
            .then_some(ResponseStream {
                receiver,
                guard: CallGuard { session, id },
                error_sender,
            })
    }

    fn send_call_event(&self, call_id: u64, event: ExternalAction) {
        // If the session has ended, so has the call.
        let _session_alive = self.send(SessionRequest::CallEvent(call_id, event));
    }
}

/// Describes a client connection: the member endpoint it reached and the process that opened it.
#[derive(Clone, Debug)]
pub(crate) struct ConnectionInfo {
    pub(crate) endpoint: String,
    /// The name of the client's process, if the operating system reveals it.
    pub(crate) process: Option<String>,
}

impl ConnectionInfo {
    /// Returns the client's process name, falling back to the product name in its user agent.
    pub(crate) fn program_name(&self, agent: Option<String>) -> String {
        let agent = || agent?.split(['/', ' ']).next().map(str::to_owned);
        self.process.clone().or_else(agent).unwrap_or_default()
    }
}

/// A gRPC codec that passes messages through as raw bytes.
#[derive(Clone, Copy, Debug, Default)]
struct RawCodec;

impl Codec for RawCodec {
    type Encode = Vec<u8>;
    type Decode = Bytes;
    type Encoder = Self;
    type Decoder = Self;

    fn encoder(&mut self) -> Self {
        *self
    }

    fn decoder(&mut self) -> Self {
        *self
    }
}

impl Encoder for RawCodec {
    type Item = Vec<u8>;
    type Error = Status;

    fn encode(&mut self, message: Vec<u8>, buffer: &mut EncodeBuf<'_>) -> Result<(), Status> {
        buffer.put_slice(&message);
        Ok(())
    }
}

impl Decoder for RawCodec {
    type Item = Bytes;
    type Error = Status;

    fn decode(&mut self, buffer: &mut DecodeBuf<'_>) -> Result<Option<Bytes>, Status> {
        // The session's journal keeps every message. A slice of tonic's buffer would keep the whole
        // buffer alive, which is at least 8 KiB per call.
        let message = buffer.copy_to_bytes(buffer.remaining());
        Ok(Some(Bytes::copy_from_slice(&message)))
    }
}

/// The largest gRPC message that a member accepts: the default `--max-request-bytes` plus 512 KiB
/// of overhead.
const MAX_MESSAGE_BYTES: usize = 2 << 20;

/// Serves one gRPC call to a member.
pub(crate) async fn serve(
    session: SessionHandle,
    connection: ConnectionInfo,
    request: Request<Incoming>,
) -> Response<Body> {
    let method = request.uri().path().trim_start_matches('/').to_owned();
    let handler = CallHandler {
        session,
        connection,
        method,
    };
    // Lift tonic's limits, so that an oversized message gets etcd's error text instead.
    let mut grpc = Grpc::new(RawCodec)
        .max_decoding_message_size(usize::MAX)
        .max_encoding_message_size(usize::MAX);
    grpc.streaming(handler, request).await
}

#[derive(Clone)]
struct CallHandler {
    session: SessionHandle,
    connection: ConnectionInfo,
    method: String,
}

impl StreamingService<Bytes> for CallHandler {
    type Response = Vec<u8>;
    type ResponseStream = ResponseStream;
    type Future = Pin<
        Box<dyn Future<Output = Result<tonic::Response<ResponseStream>, Status>> + Send + 'static>,
    >;

    fn call(&mut self, request: tonic::Request<Streaming<Bytes>>) -> Self::Future {
        let handler = self.clone();
        Box::pin(async move { handler.start_call(request).await.map(tonic::Response::new) })
    }
}

impl CallHandler {
    /// Waits for the client's first message and starts the call. If the method is client-streaming,
    /// a task forwards the remaining messages.
    async fn start_call(
        self,
        request: tonic::Request<Streaming<Bytes>>,
    ) -> Result<ResponseStream, Status> {
        let metadata_value = |name: &str| {
            let value = request.metadata().get(name)?;
            value.to_str().ok().map(str::to_owned)
        };
        let token = metadata_value("token").or_else(|| metadata_value("authorization"));
        let requires_leader = metadata_value("hasleader").as_deref() == Some("true");
        let program = self.connection.program_name(metadata_value("user-agent"));
        let mut messages = request.into_inner();
        let message = messages.message().await?;
        // Reject an oversized message here, so that it never becomes an input of the session.
        if let Some(reason) = message.as_ref().and_then(oversize_error) {
            return Err(Status::resource_exhausted(reason));
        }
        let is_stream_empty = message.is_none();
        let is_client_streaming = METHODS
            .iter()
            .any(|method| method.name == self.method && method.streams[0]);
        let call = ExternalCall {
            program,
            endpoint: self.connection.endpoint,
            method: self.method,
            token: token.unwrap_or_default(),
            wants_leader: requires_leader,
            message,
        };
        let responses = self.session.start_call(call);
        let responses =
            responses.ok_or_else(|| Status::unavailable("etcdscope-serve is shutting down"))?;
        let id = responses.guard.id;
        if is_stream_empty {
            self.session.send_call_event(id, ExternalAction::End);
        } else if is_client_streaming {
            tokio::spawn(forward_client_stream(
                self.session,
                id,
                messages,
                responses.error_sender.clone(),
            ));
        }
        Ok(responses)
    }
}

/// Returns gRPC's error text if the message exceeds the size limit.
fn oversize_error(message: &Bytes) -> Option<String> {
    let size = Some(message.len()).filter(|size| *size > MAX_MESSAGE_BYTES)?;
    Some(format!(
        "grpc: received message larger than max ({size} vs. {MAX_MESSAGE_BYTES})"
    ))
}

/// Forwards the messages that a client streams after its first one to the session.
async fn forward_client_stream(
    session: SessionHandle,
    call_id: u64,
    mut messages: Streaming<Bytes>,
    error_sender: WeakUnboundedSender<ResponsePart>,
) {
    while let Ok(message) = messages.message().await {
        let Some(message) = message else {
            return session.send_call_event(call_id, ExternalAction::End);
        };
        if let Some(text) = oversize_error(&message) {
            let code = Code::ResourceExhausted as u32;
            if let Some(error_sender) = error_sender.upgrade() {
                // A client that has disconnected needs no response.
                let _sent = error_sender.send(ResponsePart::End(grpc::Status { code, text }));
            }
            return session.send_call_event(call_id, ExternalAction::Gone);
        }
        session.send_call_event(call_id, ExternalAction::Message(message));
    }
}

/// Notifies the session, when dropped, that the client has abandoned the call.
struct CallGuard {
    session: SessionHandle,
    id: u64,
}

impl Drop for CallGuard {
    fn drop(&mut self) {
        self.session.send_call_event(self.id, ExternalAction::Gone);
    }
}

/// The stream of responses from the session for one call.
pub(crate) struct ResponseStream {
    receiver: UnboundedReceiver<ResponsePart>,
    /// Lets this server end the stream with an error of its own.
    error_sender: WeakUnboundedSender<ResponsePart>,
    guard: CallGuard,
}

impl ResponseStream {
    pub(crate) async fn next(&mut self) -> Option<ResponsePart> {
        self.receiver.recv().await
    }

    pub(crate) fn poll(&mut self, cx: &mut Context<'_>) -> Poll<Option<ResponsePart>> {
        self.receiver.poll_recv(cx)
    }
}

impl Stream for ResponseStream {
    type Item = Result<Vec<u8>, Status>;

    fn poll_next(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        self.poll(cx).map(|item| match item? {
            ResponsePart::Message(message) => Some(Ok(message)),
            // Only HTTP responses have a head.
            ResponsePart::Head(_) => None,
            ResponsePart::End(status) if status.code == 0 => None,
            ResponsePart::End(status) => {
                let code = i32::try_from(status.code).map_or(Code::Unknown, Code::from_i32);
                Some(Err(Status::new(code, status.text)))
            }
        })
    }
}
