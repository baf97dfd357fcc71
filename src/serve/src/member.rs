//! The members' client ports. Each port behaves like that of a real process: a running member
//! responds, a frozen member's port accepts connections but never responds, and the port of a member
//! that is down or shutting down refuses them.

use std::{
    io,
    net::{Ipv4Addr, TcpListener as Bound},
    sync::Arc,
    time::Duration,
};

use server_protocol::{MemberPortStatus, PortState};
use tokio::{
    net::TcpListener,
    sync::{Semaphore, watch},
};
use tracing::warn;

use crate::{
    connection::accept, flags::Limits, grpc_metrics::CallCounts, member_connection,
    session_handle::SessionHandle,
};

/// The delay before retrying to bind a port that another program has taken.
const BIND_RETRY_DELAY: Duration = Duration::from_millis(200);

/// The connection limit per member. It keeps the total for all members within the open-file limit
/// of most systems.
const MAX_CONNECTIONS_PER_MEMBER: usize = 300;

/// The longest wait for the real ports to match the members' status. A port may never open if
/// another program has taken it.
const PORT_SYNC_TIMEOUT: Duration = Duration::from_secs(1);

/// The listeners of all members.
#[derive(Clone)]
pub(crate) struct Members {
    pub(crate) session: SessionHandle,
    /// The members' status in the simulation. The list never gets shorter.
    pub(crate) statuses: watch::Receiver<Vec<MemberPortStatus>>,
    pub(crate) limits: Limits,
    pub(crate) has_web_app: bool,
    pub(crate) listeners: watch::Sender<Vec<ListenerState>>,
}

#[derive(Debug, Default)]
pub(crate) struct ListenerState {
    /// The status that the real port reflects. It lags slightly behind the simulation.
    status: Option<MemberPortStatus>,
    call_counts: CallCounts,
}

impl Members {
    /// Spawns a listener for each member, including members that join later. `bound` holds the
    /// already open ports of the initial members.
    pub(crate) async fn listen(mut self, bound: Vec<Bound>) {
        let mut bound = bound.into_iter();
        loop {
            let listener_count = self.listeners.borrow().len();
            let member_count = self.statuses.borrow_and_update().len();
            for index in listener_count..member_count {
                let state = ListenerState::default();
                let member = Member {
                    index,
                    statuses: self.statuses.clone(),
                    session: self.session.clone(),
                    limits: self.limits,
                    has_web_app: self.has_web_app,
                    call_counts: state.call_counts.clone(),
                };
                self.listeners
                    .send_modify(|listeners| listeners.push(state));
                tokio::spawn(member.listen(self.listeners.clone(), bound.next()));
            }
            if self.statuses.changed().await.is_err() {
                return;
            }
        }
    }

    /// Waits until the real ports match the members' current status, or until the wait times out.
    pub(crate) async fn wait_until_synced(&self) {
        let mut listeners = self.listeners.subscribe();
        let synced = listeners.wait_for(|listeners| {
            let actual = listeners.iter().map(|listener| listener.status.as_ref());
            actual.eq(self.statuses.borrow().iter().map(Some))
        });
        // The caller continues even after a timeout.
        if tokio::time::timeout(PORT_SYNC_TIMEOUT, synced)
            .await
            .is_err()
        {
            warn!("timed out waiting for the client ports to match the members' status");
        }
    }

    pub(crate) fn clear_call_counts(&self) {
        for listener in self.listeners.borrow().iter() {
            listener.call_counts.clear();
        }
    }
}

/// Whether two statuses of a member describe the same run of its process.
pub(crate) const fn is_same_process(one: &MemberPortStatus, other: &MemberPortStatus) -> bool {
    one.epoch == other.epoch && one.visit == other.visit
}

/// One member, as its listener and its connections see it.
#[derive(Clone)]
pub(crate) struct Member {
    index: usize,
    statuses: watch::Receiver<Vec<MemberPortStatus>>,
    pub(crate) session: SessionHandle,
    pub(crate) limits: Limits,
    pub(crate) has_web_app: bool,
    pub(crate) call_counts: CallCounts,
}

impl Member {
    pub(crate) fn status(&self) -> MemberPortStatus {
        self.statuses.borrow()[self.index].clone()
    }

    /// Waits until the member's status differs from `previous`. Never completes once the session has
    /// ended.
    pub(crate) async fn wait_for_status_change(&mut self, previous: &MemberPortStatus) {
        let changed = self
            .statuses
            .wait_for(|statuses| statuses[self.index] != *previous);
        if changed.await.is_err() {
            std::future::pending::<()>().await;
        }
    }

    /// Listens on the member's address whenever its port should be open, for as long as the session
    /// lasts. `prebound` is a socket that was bound at startup, if any.
    async fn listen(
        mut self,
        states: watch::Sender<Vec<ListenerState>>,
        mut prebound: Option<Bound>,
    ) {
        let permits = Arc::new(Semaphore::new(MAX_CONNECTIONS_PER_MEMBER));
        let (mut previous, mut listener) = (self.status(), None);
        // Binding is retried several times per second, so only the first failure is logged.
        let mut has_logged_bind_error = false;
        loop {
            let status = self.status();
            let address = &status.address;
            if !is_same_process(&status, &previous) {
                self.call_counts.clear();
                listener = None;
            }
            previous.clone_from(&status);
            if !matches!(status.port, PortState::Answers | PortState::Silent) {
                (listener, prebound) = (None, None);
            } else if listener.is_none() {
                match bind_port(address, prebound.take()).await {
                    Ok(bound) => listener = Some(bound),
                    Err(error) => {
                        if !std::mem::replace(&mut has_logged_bind_error, true) {
                            warn!(%address, %error, "cannot listen on a member's port, retrying");
                        }
                        tokio::time::sleep(BIND_RETRY_DELAY).await;
                        continue;
                    }
                }
                has_logged_bind_error = false;
            }
            states.send_modify(|states| states[self.index].status = Some(status.clone()));
            // While the member is frozen, the kernel queues connections without `accept`.
            let Some(listener) = listener
                .as_ref()
                .filter(|_| status.port == PortState::Answers)
            else {
                self.wait_for_status_change(&status).await;
                continue;
            };
            tokio::select! {
                () = self.wait_for_status_change(&status) => {}
                accepted = accept(listener, address) => match Arc::clone(&permits).try_acquire_owned() {
                    Ok(permit) => {
                        tokio::spawn(member_connection::serve(self.clone(), status.clone(), accepted, permit));
                    }
                    Err(_) => warn!(%address, "too many connections, closing the new one"),
                },
            }
        }
    }
}

/// Returns a listener for a member's port, reusing `prebound` if given. It always listens on
/// localhost, whatever host the session's address names.
async fn bind_port(address: &str, prebound: Option<Bound>) -> io::Result<TcpListener> {
    if let Some(bound) = prebound {
        return TcpListener::from_std(bound);
    }
    let port = address
        .rsplit(':')
        .next()
        .and_then(|port| port.parse().ok());
    let port: u16 = port.ok_or(io::ErrorKind::AddrNotAvailable)?;
    TcpListener::bind((Ipv4Addr::LOCALHOST, port)).await
}
