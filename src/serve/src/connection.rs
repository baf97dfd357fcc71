//! Accepts TCP connections and logs their start and end, for all of the server's listeners.

use std::{
    io::{self, ErrorKind},
    net::SocketAddr,
    time::Duration,
};

use tokio::net::{TcpListener, TcpStream};
use tracing::{debug, warn};

/// The pause after `accept` fails. Errors such as "too many open files" last for a while, so
/// retrying immediately would be a busy loop.
const ACCEPT_RETRY_DELAY: Duration = Duration::from_millis(250);

/// Waits for the next connection, and retries after errors. `name` identifies the listener in the
/// log. This function is cancel safe.
pub(crate) async fn accept(listener: &TcpListener, name: &str) -> (TcpStream, SocketAddr) {
    loop {
        match listener.accept().await {
            Ok((stream, peer)) => {
                debug!(listener = name, %peer, "accepted a connection");
                return (stream, peer);
            }
            Err(error) => warn!(listener = name, %error, "cannot accept a connection, retrying"),
        }
        tokio::time::sleep(ACCEPT_RETRY_DELAY).await;
    }
}

/// Logs the end of a connection. An abrupt disconnect is not a warning, because clients often exit
/// without closing their connections gracefully.
pub(crate) fn log_closed(peer: SocketAddr, result: anyhow::Result<()>) {
    match result {
        Ok(()) => debug!(%peer, "connection closed"),
        Err(error) if is_disconnect(&error) => debug!(%peer, "client disconnected: {error:#}"),
        Err(error) => warn!(%peer, "connection failed: {error:#}"),
    }
}

fn is_disconnect(error: &anyhow::Error) -> bool {
    let cause = error
        .chain()
        .find_map(|cause| cause.downcast_ref::<io::Error>());
    let mut http_errors = error
        .chain()
        .filter_map(|cause| cause.downcast_ref::<hyper::Error>());
    http_errors.any(hyper::Error::is_incomplete_message)
        || matches!(
            cause.map(io::Error::kind),
            Some(
                ErrorKind::BrokenPipe
                    | ErrorKind::ConnectionAborted
                    | ErrorKind::ConnectionReset
                    | ErrorKind::Interrupted
                    | ErrorKind::NotConnected
                    | ErrorKind::UnexpectedEof
            )
        )
}
