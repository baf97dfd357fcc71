//! Relays client requests over a WebSocket to a session that runs in a browser tab. It also sends
//! clock ticks, because browsers throttle the timers of background tabs.

use std::time::Duration;

use futures_util::{SinkExt, StreamExt};
use server_protocol::{PortEvent, PortRequest, decode, encode};
use tokio::{
    sync::{
        mpsc::{Receiver, UnboundedReceiver},
        watch,
    },
    time::{MissedTickBehavior, interval},
};
use tokio_tungstenite::tungstenite::{
    Message,
    protocol::{CloseFrame, frame::coding::CloseCode},
};
use tracing::{info, warn};

use crate::{
    pending::{PendingRequests, SessionRequest},
    websocket::Socket,
};

/// The interval between clock ticks sent to the tab while clients are connected or waiting. It
/// bounds the delay of a response.
const TICK_INTERVAL: Duration = Duration::from_millis(5);

/// The interval at which the tab is polled for member status, even if no client is connected.
const STATUS_POLL_INTERVAL: Duration = Duration::from_millis(200);

/// The WebSocket close code that tells a tab that another tab is already running the cluster.
const CLOSE_CODE_ALREADY_RUNNING: u16 = 4001;

/// Relays requests and responses between real etcd clients and the browser tab that runs the
/// session.
pub(crate) struct TabBridge {
    /// The WebSockets of newly opened tabs.
    pub(crate) sockets: Receiver<Socket>,
    pub(crate) requests: UnboundedReceiver<SessionRequest>,
    pub(crate) pending: PendingRequests,
    /// The number of open client connections.
    pub(crate) connection_count: watch::Receiver<usize>,
}

impl TabBridge {
    /// Serves browser tabs, one at a time.
    pub(crate) async fn run(mut self) {
        loop {
            tokio::select! {
                socket = self.sockets.recv() => match socket {
                    Some(socket) => self.relay_messages(socket).await,
                    None => return,
                },
                Some(request) = self.requests.recv() => self.reject_request(request),
            }
        }
    }

    /// Fails a request that arrives while no tab is open, and therefore no cluster is running.
    fn reject_request(&mut self, request: SessionRequest) {
        let Some(PortRequest::Line(id, _) | PortRequest::Visit(id)) =
            self.pending.register(request)
        else {
            return self.pending.close_all();
        };
        // The URL contains the key, so it stays out of output that tests may log.
        let message = "no page is open: to start the cluster, open the URL that etcdscope-serve \
                       printed at startup\n";
        self.pending
            .dispatch(PortEvent::Answer(id, message.to_owned(), 1));
    }

    /// Relays requests to the tab and responses from it, until the tab disconnects.
    async fn relay_messages(&mut self, socket: Socket) {
        info!("browser tab connected");
        let (mut sink, mut stream) = socket.split();
        let mut tick_timer = interval(TICK_INTERVAL);
        tick_timer.set_missed_tick_behavior(MissedTickBehavior::Skip);
        let mut poll_timer = interval(STATUS_POLL_INTERVAL);
        self.connection_count.mark_changed();
        loop {
            let has_waiting_clients =
                *self.connection_count.borrow() > 0 || self.pending.has_pending_replies();
            let batch = tokio::select! {
                Some(request) = self.requests.recv() => {
                    let mut batch: Vec<PortRequest> = self.pending.register(request).into_iter().collect();
                    while let Ok(queued) = self.requests.try_recv() {
                        batch.extend(self.pending.register(queued));
                    }
                    batch
                }
                told = stream.next() => match told {
                    Some(Ok(Message::Binary(bytes))) => {
                        if let Some(events) = decode::<Vec<PortEvent>>(&bytes) {
                            self.pending.dispatch_batch(events);
                        } else {
                            warn!("ignoring an invalid message from the browser tab");
                        }
                        continue;
                    }
                    Some(Err(error)) => {
                        warn!(%error, "cannot read from the browser tab");
                        break;
                    }
                    Some(Ok(Message::Close(_))) | None => break,
                    Some(Ok(_)) => continue,
                },
                _ = self.connection_count.changed() => {
                    vec![PortRequest::Connected(*self.connection_count.borrow_and_update())]
                }
                _ = tick_timer.tick(), if has_waiting_clients => vec![PortRequest::Beat],
                _ = poll_timer.tick() => Vec::new(),
                Some(second) = self.sockets.recv() => {
                    tokio::spawn(reject_second_tab(second));
                    continue;
                }
            };
            let bytes = match encode(&batch) {
                Ok(bytes) => bytes,
                Err(error) => {
                    // Disconnecting fails the pending requests, which would otherwise wait forever.
                    warn!(
                        "disconnecting the browser tab: {:#}",
                        anyhow::Error::new(error)
                    );
                    break;
                }
            };
            if let Err(error) = sink.send(Message::binary(bytes)).await {
                warn!(%error, "cannot write to the browser tab");
                break;
            }
        }
        info!("browser tab disconnected");
        self.pending.close_all();
    }
}

/// Closes the WebSocket of an additional tab, because only one tab can run the cluster at a time.
async fn reject_second_tab(mut socket: Socket) {
    info!("rejecting a second browser tab");
    let frame = CloseFrame {
        code: CloseCode::from(CLOSE_CODE_ALREADY_RUNNING),
        reason: "the cluster is already running in another tab".into(),
    };
    // Closing fails if the tab is already gone, which is fine.
    let _closed = socket.close(Some(frame)).await;
}
