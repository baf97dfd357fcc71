//! Serves the JSON gateway over WebSocket, as etcd does with `grpc-websocket-proxy`. Each message
//! from the client is a JSON request, and each line of the response becomes one text message.

use std::sync::Arc;

use anyhow::Result;
use bytes::Bytes;
use etcd::api::Rpc;
use futures_util::{SinkExt as _, StreamExt as _};
use gateway::{grpc::ResponsePart, method_at_target};
use hyper::{
    Request, Response, StatusCode,
    body::Incoming,
    header::{
        CONNECTION, HeaderValue, SEC_WEBSOCKET_ACCEPT, SEC_WEBSOCKET_KEY, SEC_WEBSOCKET_PROTOCOL,
        UPGRADE,
    },
    upgrade::Upgraded,
};
use hyper_util::rt::TokioIo;
use session::ExternalAction;
use tokio_tungstenite::{
    WebSocketStream,
    tungstenite::{
        Message,
        handshake::derive_accept_key,
        protocol::{Role, WebSocketConfig},
    },
};
use tracing::debug;

use crate::{
    call::{Call, Metadata},
    member_connection::{Body, Connection},
};

pub(crate) type Socket = WebSocketStream<TokioIo<Upgraded>>;

/// Whether the request asks for a WebSocket to a method of the gateway.
pub(crate) fn is_gateway_upgrade(request: &Request<Incoming>) -> bool {
    request.headers().contains_key(SEC_WEBSOCKET_KEY) && request.uri().path().starts_with("/v3")
}

/// Returns the response that accepts a WebSocket handshake with this `Sec-WebSocket-Key`.
pub(crate) fn accept_response<B: Default>(key: &[u8]) -> Response<B> {
    let mut response = Response::<B>::default();
    *response.status_mut() = StatusCode::SWITCHING_PROTOCOLS;
    let headers = response.headers_mut();
    headers.insert(CONNECTION, HeaderValue::from_static("Upgrade"));
    headers.insert(UPGRADE, HeaderValue::from_static("websocket"));
    if let Ok(accept) = HeaderValue::try_from(derive_accept_key(key)) {
        headers.insert(SEC_WEBSOCKET_ACCEPT, accept);
    }
    response
}

pub(crate) fn upgrade(
    connection: Arc<Connection>,
    mut metadata: Metadata,
    request: Request<Incoming>,
) -> Response<Body> {
    let header = |name| {
        request
            .headers()
            .get(name)
            .and_then(|value| value.to_str().ok())
    };
    let mut response = accept_response(header(SEC_WEBSOCKET_KEY).unwrap_or_default().as_bytes());
    // Browsers cannot set headers on a WebSocket, so they pass their token as a subprotocol.
    let protocols = header(SEC_WEBSOCKET_PROTOCOL).and_then(|list| list.strip_prefix("Bearer,"));
    if let Some(token) = protocols {
        metadata.token = Some(format!("Bearer {}", token.trim()));
        let protocol = HeaderValue::from_static("Bearer");
        response
            .headers_mut()
            .insert(SEC_WEBSOCKET_PROTOCOL, protocol);
    }
    tokio::spawn(async move {
        let served = Box::pin(serve(&connection, metadata, request));
        if let Some(Err(error)) = connection.run_with_member(served, |_| {}).await {
            debug!("WebSocket closed: {error:#}");
        }
    });
    response
}

async fn serve(
    connection: &Arc<Connection>,
    metadata: Metadata,
    mut request: Request<Incoming>,
) -> Result<()> {
    let stream = TokioIo::new(hyper::upgrade::on(&mut request).await?);
    let max_bytes = Some(connection.member.limits.body_bytes());
    let config = WebSocketConfig::default()
        .max_message_size(max_bytes)
        .max_frame_size(max_bytes);
    let mut socket = Socket::from_raw_socket(stream, Role::Server, Some(config)).await;
    let path = request.uri().path();
    let rpc = method_at_target(path).map(|method| method.rpc);
    // A watch is one call for all messages. Each keep-alive is a call of its own.
    while let Some(body) = next_request(&mut socket).await? {
        let mut call = Call::start(connection, format!("POST {path}"), &metadata, Some(body));
        let mut has_failed = false;
        loop {
            tokio::select! {
                part = call.next() => match part {
                    Some(ResponsePart::Head(head)) => has_failed = !head.starts_with("HTTP/1.1 200"),
                    Some(ResponsePart::Message(chunk)) => {
                        for line in String::from_utf8_lossy(&chunk).lines() {
                            socket.send(Message::text(line)).await?;
                        }
                    }
                    Some(ResponsePart::End(status)) if status.code == 0 => break,
                    Some(ResponsePart::End(_)) | None => return Ok(()),
                },
                body = next_request(&mut socket), if rpc != Some(Rpc::LeaseKeepAlive) => {
                    let Some(body) = body? else { return Ok(()) };
                    call.send(ExternalAction::Message(body));
                }
            }
        }
        if has_failed || rpc != Some(Rpc::LeaseKeepAlive) {
            break;
        }
    }
    Ok(())
}

/// Returns the next data message, or `None` once the client has closed the socket.
async fn next_request(socket: &mut Socket) -> Result<Option<Bytes>> {
    while let Some(message) = socket.next().await.transpose()? {
        if message.is_text() || message.is_binary() {
            return Ok(Some(Bytes::copy_from_slice(&message.into_data())));
        }
    }
    Ok(None)
}
