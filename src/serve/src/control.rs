//! The HTTP control API, which runs commands such as `sim kill infra1` and serves the session's
//! recording.
//!
//! Every path starts with the access key, so the URL that the server prints is all that a client
//! needs. Requests from web pages, which browsers mark with an `Origin` header, are rejected.

use std::{convert::Infallible, sync::Arc};

use bytes::Bytes;
use futures_util::{FutureExt as _, TryFutureExt as _};
use http_body_util::{BodyExt, Full, Limited};
use hyper::{
    Method, Request, Response, StatusCode, body::Incoming, header::ORIGIN, server::conn::http1,
    service::service_fn,
};
use hyper_util::rt::TokioIo;
use server_protocol::{MemberPortStatus, is_reset_command};
use tokio::{net::TcpListener, sync::oneshot};
use tracing::{debug, info, warn};

use crate::{
    access::has_foreign_host, connection, flags, member::Members, pending::SessionRequest,
};

/// The maximum size of a posted command.
const MAX_BODY_BYTES: usize = 1 << 20;

/// The response header that carries the exit code of the last command.
const EXIT_CODE_HEADER: &str = "x-exit-code";

pub(crate) async fn listen(listener: TcpListener, members: Members, key: Arc<str>) {
    loop {
        let (stream, peer) = connection::accept(&listener, "control").await;
        let (members, key) = (members.clone(), Arc::clone(&key));
        let service =
            service_fn(move |request| handle_request(members.clone(), Arc::clone(&key), request));
        let served = http1::Builder::new().serve_connection(TokioIo::new(stream), service);
        let served = served.map_err(anyhow::Error::new);
        tokio::spawn(served.map(move |result| connection::log_closed(peer, result)));
    }
}

async fn handle_request(
    members: Members,
    key: Arc<str>,
    request: Request<Incoming>,
) -> Result<Response<Full<Bytes>>, Infallible> {
    let (status, text, exit_code) = route_request(&members, &key, request).await;
    debug!(%status, exit_code, "finished a control request");
    let mut response = Response::new(Full::from(text));
    *response.status_mut() = status;
    if let Some(exit_code) = exit_code {
        response
            .headers_mut()
            .insert(EXIT_CODE_HEADER, exit_code.into());
    }
    Ok(response)
}

async fn route_request(
    members: &Members,
    key: &str,
    request: Request<Incoming>,
) -> (StatusCode, String, Option<i32>) {
    let reject = |status, reason: &str| (status, format!("{reason}\n"), None);
    if request.headers().contains_key(ORIGIN) || has_foreign_host(&request) {
        let reason = "the control API only accepts requests from localhost, and not from web pages";
        return reject(StatusCode::FORBIDDEN, reason);
    }
    let path = request.uri().path().strip_prefix('/');
    let Some(path) = path.and_then(|path| path.strip_prefix(key)) else {
        let reason = "access denied: use the control URL that etcdscope-serve printed at startup";
        return reject(StatusCode::FORBIDDEN, reason);
    };
    match (request.method(), path) {
        (&Method::GET, "/recording") => {
            let (sender, receiver) = oneshot::channel();
            members.session.send(SessionRequest::GetRecording(sender));
            let script = receiver.await;
            match script {
                Ok((script, 0)) => (StatusCode::OK, script, None),
                Ok((reason, _)) => (StatusCode::SERVICE_UNAVAILABLE, reason, None),
                Err(_) => shutting_down_response(),
            }
        }
        (&Method::POST, "" | "/") => {
            let body = Limited::new(request.into_body(), MAX_BODY_BYTES)
                .collect()
                .await;
            let body = body.inspect_err(|error| warn!(%error, "cannot read a control command"));
            let Ok(body) = body else {
                return reject(
                    StatusCode::PAYLOAD_TOO_LARGE,
                    "the request body exceeds 1 MiB",
                );
            };
            let command = String::from_utf8_lossy(&body.to_bytes()).trim().to_owned();
            info!(?command, "running a control command");
            match run_command(members, command).await {
                Ok((text, 0)) => (StatusCode::OK, text, Some(0)),
                // Use an error status, so that `curl --fail` reports the failure.
                Ok((text, exit_code)) => (StatusCode::UNPROCESSABLE_ENTITY, text, Some(exit_code)),
                Err(_) => shutting_down_response(),
            }
        }
        (&Method::GET, "" | "/") => (StatusCode::OK, flags::help(), None),
        _ => reject(
            StatusCode::NOT_FOUND,
            "not found. POST a command to the control URL, or add /recording to download the session.",
        ),
    }
}

/// The reply that a command's client waits for. Dropping it early cancels the command, and hyper
/// drops it when the client disconnects.
struct CommandReply<'a> {
    members: &'a Members,
    receiver: oneshot::Receiver<(String, i32)>,
}

impl Drop for CommandReply<'_> {
    fn drop(&mut self) {
        if !self.receiver.is_terminated() {
            self.receiver.close();
            self.members.session.send(SessionRequest::AbandonCommand);
        }
    }
}

/// Runs a command, and returns its output and exit code once clients can observe its whole effect.
async fn run_command(
    members: &Members,
    command: String,
) -> Result<(String, i32), oneshot::error::RecvError> {
    let mut statuses = members.statuses.clone();
    let was_stopping: Vec<bool> = statuses
        .borrow()
        .iter()
        .map(|status| status.is_stopping)
        .collect();
    let is_reset = is_reset_command(&command);
    let (sender, receiver) = oneshot::channel();
    members
        .session
        .send(SessionRequest::RunCommand(command, sender));
    let mut reply = CommandReply { members, receiver };
    let result = (&mut reply.receiver).await?;
    let stops_here = |(status, was): (&MemberPortStatus, &bool)| status.is_stopping && !was;
    let is_done = |statuses: &Vec<_>| !statuses.iter().zip(&was_stopping).any(stops_here);
    if !is_done(&statuses.borrow()) {
        // A background tab advances its clock only while it has clients.
        let _client = members.session.track_connection();
        // An error means that the session has ended, and the shutdown with it.
        let _has_stopped = statuses.wait_for(is_done).await.is_ok();
    }
    if is_reset {
        members.clear_call_counts();
    }
    members.wait_until_synced().await;
    Ok(result)
}

fn shutting_down_response() -> (StatusCode, String, Option<i32>) {
    let text = "etcdscope-serve is shutting down\n".to_owned();
    (StatusCode::SERVICE_UNAVAILABLE, text, None)
}
