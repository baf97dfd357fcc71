//! A minimal gRPC client without retries or failover, so that scenarios see exactly what one member
//! sends. Errors are text, in the form in which they are recorded.

use std::sync::Arc;

use bytes::{Buf, Bytes, BytesMut};
use h2::{
    PingPong, RecvStream, SendStream,
    client::{ResponseFuture, SendRequest},
};
use hyper::{HeaderMap, Request};
use prost::Message;
use tokio::{net::TcpStream, sync::watch};
use tonic::{Code, Status};

pub(crate) mod method {
    pub(crate) const PUT: &str = "etcdserverpb.KV/Put";
    pub(crate) const RANGE: &str = "etcdserverpb.KV/Range";
    pub(crate) const RANGE_STREAM: &str = "etcdserverpb.KV/RangeStream";
    pub(crate) const DELETE: &str = "etcdserverpb.KV/DeleteRange";
    pub(crate) const TXN: &str = "etcdserverpb.KV/Txn";
    pub(crate) const COMPACT: &str = "etcdserverpb.KV/Compact";
    pub(crate) const WATCH: &str = "etcdserverpb.Watch/Watch";
    pub(crate) const GRANT: &str = "etcdserverpb.Lease/LeaseGrant";
    pub(crate) const KEEP_ALIVE: &str = "etcdserverpb.Lease/LeaseKeepAlive";
    pub(crate) const STATUS: &str = "etcdserverpb.Maintenance/Status";
    pub(crate) const SNAPSHOT: &str = "etcdserverpb.Maintenance/Snapshot";
    pub(crate) const LOCK: &str = "v3lockpb.Lock/Lock";
    pub(crate) const CAMPAIGN: &str = "v3electionpb.Election/Campaign";
    pub(crate) const OBSERVE: &str = "v3electionpb.Election/Observe";
    pub(crate) const HEALTH: &str = "grpc.health.v1.Health/Check";
}

pub(crate) const CONNECTION_LOST: &str = "connection lost";

/// One HTTP/2 connection, and the metadata that is sent with each of its calls.
#[derive(Clone)]
pub(crate) struct Connection {
    sender: SendRequest<Bytes>,
    metadata: Vec<(&'static str, String)>,
    pub(super) pings: Arc<tokio::sync::Mutex<PingPong>>,
    /// Why the connection closed, once it has.
    closed: watch::Receiver<Option<String>>,
}

impl Connection {
    pub(crate) async fn open(port: u16) -> Result<Self, String> {
        let stream = TcpStream::connect(("127.0.0.1", port)).await;
        let stream = stream.map_err(|_| "connection refused")?;
        stream.set_nodelay(true).expect("the socket is open");
        let handshake = h2::client::Builder::new()
            // One stream that is not read must not stall the others.
            .initial_connection_window_size(16 << 20)
            .max_concurrent_reset_streams(10_000)
            .handshake(stream);
        let (sender, mut connection) = handshake.await.map_err(|error| describe(&error))?;
        let pings = connection.ping_pong().expect("this is the first call");
        let (on_close, closed) = watch::channel(None);
        tokio::spawn(async move {
            let reason = connection.await.err().map(|error| describe(&error));
            on_close.send_replace(Some(reason.unwrap_or_else(|| "closed".to_owned())));
        });
        Ok(Self {
            sender,
            metadata: Vec::new(),
            pings: Arc::new(pings.into()),
            closed,
        })
    }

    /// Returns a handle to the same connection whose calls carry one more metadata entry.
    pub(super) fn with(&self, name: &'static str, value: &str) -> Self {
        let mut connection = self.clone();
        connection.metadata.push((name, value.to_owned()));
        connection
    }

    /// Waits until the connection closes, and returns the reason.
    pub(super) async fn closed(&self) -> String {
        let mut closed = self.closed.clone();
        let reason = closed.wait_for(Option::is_some).await;
        reason
            .ok()
            .and_then(|reason| reason.clone())
            .unwrap_or_default()
    }

    /// Starts a call without sending a message.
    pub(crate) async fn start(&self, method: &str) -> Result<Call, String> {
        let mut request = Request::post(format!("http://localhost/{method}"))
            .header("content-type", "application/grpc")
            .header("te", "trailers");
        for (name, value) in &self.metadata {
            request = request.header(*name, value);
        }
        let request = request.body(()).expect("the request is valid");
        let sender = self.sender.clone().ready().await;
        let started = sender.and_then(|mut sender| sender.send_request(request, false));
        let (response, requests) = started.map_err(|error| describe(&error))?;
        Ok(Call {
            requests,
            response,
            body: None,
            buffer: BytesMut::new(),
        })
    }

    /// Starts a call that has a single request.
    pub(crate) async fn call(&self, method: &str, request: &impl Message) -> Result<Call, String> {
        let mut call = self.start(method).await?;
        call.send_bytes(frame(0, &request.encode_to_vec()), true);
        Ok(call)
    }

    pub(crate) async fn unary<R: Message + Default>(
        &self,
        method: &str,
        request: &impl Message,
    ) -> Result<R, String> {
        self.call(method, request).await?.receive().await
    }
}

/// Prefixes a message with gRPC's compression flag and length.
pub(super) fn frame(compressed: u8, message: &[u8]) -> Vec<u8> {
    let length = u32::try_from(message.len()).expect("the message is below 4 GiB");
    [&[compressed], &length.to_be_bytes()[..], message].concat()
}

/// A call in progress. Dropping it cancels the call.
pub(crate) struct Call {
    requests: SendStream<Bytes>,
    response: ResponseFuture,
    body: Option<RecvStream>,
    buffer: BytesMut,
}

impl Call {
    pub(crate) fn send(&mut self, request: &impl Message) {
        self.send_bytes(frame(0, &request.encode_to_vec()), false);
    }

    pub(super) fn send_bytes(&mut self, bytes: Vec<u8>, is_last: bool) {
        // If the call has ended, `receive` reports why.
        let _sent = self.requests.send_data(bytes.into(), is_last);
    }

    /// Whether the server has sent response headers, after which gRPC clients never retry a call.
    pub(super) const fn has_headers(&self) -> bool {
        self.body.is_some()
    }

    /// Returns the next message, or the status with which the call ended.
    pub(crate) async fn receive<R: Message + Default>(&mut self) -> Result<R, String> {
        let body = if let Some(body) = &mut self.body {
            body
        } else {
            let response = (&mut self.response).await;
            let response = response.map_err(|error| describe(&error))?;
            if let Some(status) = status_in(response.headers()) {
                return Err(status);
            }
            self.body.insert(response.into_body())
        };
        loop {
            if let Some(mut prefix) = self.buffer.get(1..5) {
                let end = 5 + prefix.get_u32() as usize;
                if self.buffer.len() >= end {
                    let frame = self.buffer.split_to(end);
                    let message = match frame[0] {
                        0 => frame[5..].to_vec(),
                        _ => gunzip(&frame[5..]),
                    };
                    return Ok(R::decode(&message[..]).expect("the response has the right type"));
                }
            }
            let Some(data) = body.data().await else {
                let trailers = body.trailers().await.map_err(|error| describe(&error))?;
                let status = trailers.as_ref().and_then(status_in);
                return Err(status.unwrap_or_else(|| "no status".to_owned()));
            };
            let data = data.map_err(|error| describe(&error))?;
            // This fails only if the stream is gone, which the next read reports.
            let _released = body.flow_control().release_capacity(data.len());
            self.buffer.extend_from_slice(&data);
        }
    }
}

fn gunzip(bytes: &[u8]) -> Vec<u8> {
    let mut message = Vec::new();
    std::io::copy(&mut flate2::read::GzDecoder::new(bytes), &mut message).expect("it is gzip");
    message
}

fn status_in(headers: &HeaderMap) -> Option<String> {
    let status = Status::from_header_map(headers)?;
    Some(match (status.code(), status.message()) {
        (Code::Ok, _) => "end of stream".to_owned(),
        // grpc-go reports a lost connection as this status, so its users see no difference.
        (Code::Unavailable, "error reading from server: EOF") => CONNECTION_LOST.to_owned(),
        (code, message) => format!("{code:?}: {message}"),
    })
}

fn describe(error: &h2::Error) -> String {
    match error.reason() {
        Some(reason) if error.is_go_away() => format!("GOAWAY {reason:?}"),
        Some(reason) if error.is_reset() => format!("RST_STREAM {reason:?}"),
        _ => CONNECTION_LOST.to_owned(),
    }
}
