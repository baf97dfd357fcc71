//! One client connection to a member. It makes progress only while the member's process runs, is
//! drained when the member shuts down gracefully, and is cut when the member crashes.

use std::{error::Error, net::SocketAddr, pin::Pin, sync::Arc, time::Duration};

use anyhow::anyhow;
use bytes::Bytes;
use http_body_util::combinators::UnsyncBoxBody;
use hyper::{
    Request, Response, StatusCode, body::Incoming, header::CONTENT_TYPE, service::service_fn,
};
use hyper_util::{
    rt::{TokioExecutor, TokioIo},
    server::conn::auto::Builder,
};
use server_protocol::{MemberPortStatus, PortState};
use session::ExternalAction;
use tokio::{
    net::TcpStream,
    sync::{OnceCell, OwnedSemaphorePermit},
};
use tracing::{debug, warn};

use crate::{
    access::{has_foreign_host, has_foreign_origin},
    connection::log_closed,
    grpc, http,
    member::{Member, is_same_process},
    pings::{OpenStreams, PingLimited},
    process,
    session_handle::ConnectionGuard,
};

type BoxError = Box<dyn Error + Send + Sync>;

/// The body of a member's response. An error in it resets the stream or closes the connection.
pub(crate) type Body = UnsyncBoxBody<Bytes, BoxError>;

/// The HTTP/2 flow-control window: the number of bytes that a client may send before they are read.
const HTTP2_WINDOW_BYTES: u32 = 4 << 20;

/// How long a connection may take to send its last responses after a graceful shutdown.
const FLUSH_TIMEOUT: Duration = Duration::from_secs(1);

/// What the calls on one connection share.
pub(crate) struct Connection {
    pub(crate) member: Member,
    pub(crate) endpoint: String,
    pub(crate) open_streams: OpenStreams,
    /// The member's status when it accepted the connection.
    accepted_by: MemberPortStatus,
    peer: SocketAddr,
    /// The name of the client's process, or `None` inside if the operating system hides it.
    process_name: OnceCell<Option<String>>,
    _permit: OwnedSemaphorePermit,
    _guard: ConnectionGuard,
}

/// Serves a connection until the client disconnects or the member's process ends.
pub(crate) async fn serve(
    member: Member,
    status: MemberPortStatus,
    (socket, peer): (TcpStream, SocketAddr),
    permit: OwnedSemaphorePermit,
) {
    // Responses are small and clients wait for them, so disable Nagle's algorithm.
    if let Err(error) = socket.set_nodelay(true) {
        warn!(%peer, %error, "cannot set TCP_NODELAY");
    }
    let connection = Arc::new(Connection {
        endpoint: status.address.clone(),
        open_streams: OpenStreams::default(),
        accepted_by: status,
        peer,
        // Only the web app shows process names.
        process_name: OnceCell::new_with((!member.has_web_app).then_some(None)),
        _permit: permit,
        _guard: member.session.track_connection(),
        member,
    });
    let min_ping_interval = connection.member.limits.min_ping_interval;
    let socket = PingLimited::new(socket, min_ping_interval, &connection.open_streams);
    let mut server = Builder::new(TokioExecutor::new());
    // grpc-go has no limit on streams, and none on how many of them a client cancels.
    server
        .http2()
        .max_concurrent_streams(None)
        .max_pending_accept_reset_streams(usize::MAX)
        .max_local_error_reset_streams(None)
        .initial_connection_window_size(HTTP2_WINDOW_BYTES)
        .initial_stream_window_size(HTTP2_WINDOW_BYTES);
    let service = service_fn(|request| handle_request(Arc::clone(&connection), request));
    let served = Box::pin(server.serve_connection_with_upgrades(TokioIo::new(socket), service));
    match connection
        .run_with_member(served, |served| served.graceful_shutdown())
        .await
    {
        Some(result) => log_closed(peer, result.map_err(keep_error_type)),
        None => debug!(%peer, "closing the connection because its member stopped"),
    }
}

/// Converts an error in such a way that `log_closed` can still recognize a disconnect.
fn keep_error_type(error: BoxError) -> anyhow::Error {
    let error = match error.downcast::<hyper::Error>() {
        Ok(error) => return anyhow!(*error),
        Err(error) => error.downcast::<std::io::Error>(),
    };
    error.map_or_else(anyhow::Error::from_boxed, |error| anyhow!(*error))
}

async fn handle_request(
    connection: Arc<Connection>,
    request: Request<Incoming>,
) -> Result<Response<Body>, BoxError> {
    let content_type = request.headers().get(CONTENT_TYPE);
    let is_grpc = content_type
        .is_some_and(|content_type| content_type.as_bytes().starts_with(b"application/grpc"));
    // gRPC clients put any name in `:authority`. A browser's POST always has an `Origin`.
    let is_grpc_call = is_grpc && request.method() == hyper::Method::POST;
    if has_foreign_origin(&request) || !is_grpc_call && has_foreign_host(&request) {
        let reason = "the Origin and Host headers must name localhost or 127.0.0.1";
        return Ok(http::text_response(StatusCode::FORBIDDEN, reason));
    }
    Ok(match is_grpc {
        true => grpc::serve(connection, request).await?,
        false => http::serve(connection, request).await?,
    })
}

impl Connection {
    /// Drives `work` while the member's process runs. Returns `None` if the process ends first. Calls
    /// `drain` when a graceful shutdown begins.
    pub(crate) async fn run_with_member<F: Future>(
        &self,
        mut work: Pin<Box<F>>,
        drain: impl FnOnce(Pin<&mut F>),
    ) -> Option<F::Output> {
        let (mut member, mut drain) = (self.member.clone(), Some(drain));
        loop {
            let status = member.status();
            let is_replaced = !is_same_process(&status, &self.accepted_by);
            if matches!(status.port, PortState::Draining | PortState::Stopped)
                && let Some(drain) = drain.take()
            {
                drain(work.as_mut());
            }
            if status.port == PortState::Closed || (is_replaced && drain.is_some()) {
                return None;
            }
            if status.port == PortState::Stopped || is_replaced {
                return tokio::time::timeout(FLUSH_TIMEOUT, work).await.ok();
            }
            tokio::select! {
                // A member that has crashed must not send what the session produced afterward.
                biased;
                () = member.wait_for_status_change(&status) => {}
                // A frozen member neither reads nor writes, so even pings go unanswered.
                output = &mut work, if status.port != PortState::Silent => return Some(output),
            }
        }
    }

    /// Returns the client's process name, falling back to `agent`. Returns `None` if the name has not
    /// been looked up yet.
    pub(crate) fn program_name(&self, agent: &str) -> Option<String> {
        Some(
            self.process_name
                .get()?
                .as_deref()
                .unwrap_or(agent)
                .to_owned(),
        )
    }

    /// Looks up the client's process name, and passes it on to a call that began without it.
    pub(crate) async fn identify(self: Arc<Self>, call_id: u64, agent: String) {
        let port = self
            .endpoint
            .rsplit(':')
            .next()
            .and_then(|port| port.parse().ok());
        let look_up = async || process::peer_process_name(port?, self.peer.port()).await;
        let name = self.process_name.get_or_init(look_up).await;
        let action = ExternalAction::Identify {
            endpoint: self.endpoint.clone(),
            program: name.clone().unwrap_or(agent),
        };
        self.member.session.send_call_event(call_id, action);
    }
}
