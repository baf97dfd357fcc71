//! Persistent client connections. A program's client keeps one connection to each of its endpoints.
//! When a process is frozen, its host keeps the connection open, so the client still sends requests
//! there and waits. Only keepalive pings detect the problem (gRPC's `round_robin` and `keepalive`).

use std::sync::Arc;

use super::{
    Owner, World,
    backoff::RefusedEndpoint,
    event_queue::{Event, Process},
    keepalive::KeepaliveTarget,
    node::Power,
};
use etcd::{api::Error, tls};
use units::{ClientConn, Micros, Pings};

/// The credentials and connection settings of the client that makes a call or opens a stream.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Caller {
    /// The auth token, or empty if the client is not logged in.
    pub token: String,
    /// Whether this is a plain HTTP client, which makes a single attempt and fails if the
    /// connection is refused.
    pub plain: bool,
    /// Whether the client's streams stay open on a member that has no leader.
    pub lone: bool,
    /// The TLS configuration, or `None` if none was given.
    pub tls: Option<Arc<tls::Client>>,
    /// The ID and settings of a long-lived client in a simulated Go program, or `None` for a client
    /// that lasts only for one command.
    pub client: Option<ClientConn>,
    /// Whether the client's program has only just been started.
    pub is_starting: bool,
}

impl Caller {
    /// Returns the keepalive settings, which default to etcdctl's.
    pub(super) fn pings(&self) -> Pings {
        self.client.map(|client| client.pings).unwrap_or_default()
    }

    /// Returns the key of this client, or `None` if it does not keep its connections between calls.
    pub(super) fn persistent_client_key(&self, owner: Owner) -> Option<ClientKey> {
        let conn = self.client.filter(|conn| conn.number > 0)?;
        Some((owner, conn.number))
    }
}

/// Identifies a long-lived client in a simulated Go program: the job that runs the program, and the
/// client's number within that job.
pub(super) type ClientKey = (Owner, u32);

/// The state of a client that keeps its connections between calls.
#[derive(Clone, Debug)]
pub(super) struct PersistentClient {
    pub(super) endpoints: Vec<String>,
    conn: ClientConn,
    pub(super) refused: Vec<RefusedEndpoint>,
    /// The frozen processes that the client is still connected to.
    pub(super) frozen_connections: Vec<Process>,
}

impl World {
    /// Registers a persistent client when it makes a request, or updates its endpoints. Does
    /// nothing for other clients.
    pub(super) fn register_client(&mut self, owner: Owner, caller: &Caller, endpoints: &[String]) {
        let Some((key, conn)) = caller.persistent_client_key(owner).zip(caller.client) else {
            return;
        };
        match self.clients.get_mut(&key) {
            Some(client_state) if client_state.endpoints == endpoints => {}
            Some(client_state) => client_state.endpoints = endpoints.to_vec(),
            None => {
                let (endpoints, stuck) = (endpoints.to_vec(), Vec::new());
                let client_state = PersistentClient {
                    endpoints,
                    conn,
                    refused: Vec::new(),
                    frozen_connections: stuck,
                };
                self.clients.insert(key, client_state);
            }
        }
        self.start_backoff(key);
    }

    /// Whether `member` is frozen and the client still has a connection to it.
    pub(super) fn is_connected_to_frozen(&self, client: Option<ClientKey>, member: usize) -> bool {
        let node = &self.nodes[member];
        let client_state = client.and_then(|client| self.clients.get(&client));
        node.power == Power::Frozen
            && client_state.is_some_and(|client_state| {
                client_state
                    .frozen_connections
                    .contains(&node.process(member))
            })
    }

    /// Records that clients stay connected to a process that was just frozen, and schedules their
    /// keepalive timeouts.
    pub(super) fn mark_connections_frozen(&mut self, process: Process) {
        let clients = self.clients.iter();
        let is_this_member = |endpoint: &String| self.member_at(endpoint) == Some(process.member);
        let connected =
            clients.filter(|(_, client_state)| client_state.endpoints.iter().any(is_this_member));
        let connected: Vec<ClientKey> = connected.map(|(key, _)| *key).collect();
        for key in connected {
            if let Some(client_state) = self.clients.get_mut(&key) {
                client_state
                    .frozen_connections
                    .retain(|stuck| stuck.member != process.member);
                client_state.frozen_connections.push(process);
            }
            let streams = self.streams.values();
            let streams = streams.filter(|stream| stream.at == Some(process));
            let streams = streams
                .filter(|stream| stream.caller.persistent_client_key(stream.owner) == Some(key));
            let calls = self.calls.values().filter(|call| call.at == Some(process));
            let calls =
                calls.filter(|call| call.caller.persistent_client_key(call.owner) == Some(key));
            let last_received = streams.map(|stream| stream.last_response_arrival);
            let always = self
                .clients
                .get(&key)
                .filter(|client_state| client_state.conn.always);
            let always = always.map(|_| self.now);
            if let Some(last) = last_received
                .chain(calls.map(|call| call.started_at))
                .chain(always)
                .max()
            {
                self.schedule_keepalive_timeout(key, process, last);
            }
        }
    }

    /// Schedules a keepalive timeout if the client sends a request to a frozen process. A
    /// connection that has been idle long enough is pinged immediately.
    pub(super) fn start_keepalive_if_frozen(&mut self, client: Option<ClientKey>, to: Process) {
        let node = &self.nodes[to.member];
        if let Some(client) =
            client.filter(|client| self.is_connected_to_frozen(Some(*client), to.member))
        {
            self.schedule_keepalive_timeout(client, to, node.frozen_at);
        }
    }

    /// Schedules the time at which a client drops its connection to a frozen process, based on the
    /// last activity on that connection.
    fn schedule_keepalive_timeout(
        &mut self,
        client: ClientKey,
        process: Process,
        last_activity: Micros,
    ) {
        let Some(pings) = self
            .clients
            .get(&client)
            .map(|client_state| client_state.conn.pings)
        else {
            return;
        };
        if pings.after == Micros::MAX {
            return;
        }
        let ping_at = (last_activity + pings.after).max(self.now);
        let event = Event::Silence {
            process,
            frozen: self.nodes[process.member].frozen_at,
            waiting: KeepaliveTarget::Client(client),
        };
        self.event_queue.schedule(ping_at + pings.patience, event);
    }

    /// Drops a client's connection to a frozen process, and fails the calls and streams on it.
    pub(super) fn drop_frozen_connection(&mut self, client: ClientKey, process: Process) {
        let Some(client_state) = self.clients.get_mut(&client) else {
            return;
        };
        client_state
            .frozen_connections
            .retain(|stuck| *stuck != process);
        let calls = self.calls.iter();
        let calls = calls.filter(|(_, call)| call.at == Some(process));
        let calls =
            calls.filter(|(_, call)| call.caller.persistent_client_key(call.owner) == Some(client));
        for call in calls.map(|(key, _)| *key).collect::<Vec<_>>() {
            self.break_call(call, Error::CONNECTION_BROKEN);
        }
        let streams = self.streams.iter();
        let streams = streams.filter(|(_, stream)| stream.at == Some(process));
        let streams = streams.filter(|(_, stream)| {
            stream.caller.persistent_client_key(stream.owner) == Some(client)
        });
        for stream in streams.map(|(key, _)| *key).collect::<Vec<_>>() {
            self.disconnect_stream_from_frozen(stream, process);
        }
    }
}
