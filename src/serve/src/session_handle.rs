//! The handle through which the network code reaches the session, wherever that runs.

use std::sync::{
    Arc,
    atomic::{AtomicU64, Ordering},
};

use session::ExternalAction;
use tokio::sync::watch;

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

    pub(crate) fn next_call_id(&self) -> u64 {
        self.last_call_id.fetch_add(1, Ordering::Relaxed) + 1
    }

    pub(crate) fn send_call_event(&self, call_id: u64, event: ExternalAction) {
        // If the session has ended, so has the call.
        let _session_alive = self.send(SessionRequest::CallEvent(call_id, event));
    }
}
