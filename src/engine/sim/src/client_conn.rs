//! Connections that outlast a call: a program's client has one to each of its endpoints. Where a
//! process is stopped, its host still answers for it, so the client goes on asking there in turn,
//! and waits; only pings tell it better (gRPC's `round_robin` and `keepalive`).

use std::sync::Arc;

use super::{
    Owner, World,
    agenda::{Event, Process},
    node::Power,
    silence::Waiting,
};
use etcd::{api::Error, tls};
use units::{ClientConn, Micros, Pings};

/// Who asks.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Caller {
    /// The login's token; empty for none.
    pub token: String,
    /// A plain HTTP client: it asks once, and does not wait for a member that refuses.
    pub plain: bool,
    /// Its streams go on at a member that knows no leader.
    pub lone: bool,
    /// How it speaks TLS; none where it was told nothing about that.
    pub tls: Option<Arc<tls::Client>>,
    /// Which client of a program it is; none for one that goes with its command.
    pub client: Option<ClientConn>,
}

impl Caller {
    /// How it pings; as etcdctl if nothing is said.
    pub(super) fn pings(&self) -> Pings {
        self.client.map(|client| client.pings).unwrap_or_default()
    }

    /// The client that asks, if it keeps its connections.
    pub(super) fn keeps(&self, owner: Owner) -> Option<ClientKey> {
        let conn = self.client.filter(|conn| conn.number > 0)?;
        Some((owner, conn.number))
    }
}

/// A client of a program, by its owner and its own number.
pub(super) type ClientKey = (Owner, u32);

/// What the world knows of one.
#[derive(Clone, Debug)]
pub(super) struct Known {
    endpoints: Vec<String>,
    conn: ClientConn,
    /// The stopped processes that it is connected to.
    pub(super) stuck: Vec<Process>,
}

impl World {
    /// A client asks: it has connections from now on.
    pub(super) fn note_client(&mut self, owner: Owner, caller: &Caller, endpoints: &[String]) {
        let Some((key, conn)) = caller.keeps(owner).zip(caller.client) else {
            return;
        };
        match self.clients.get_mut(&key) {
            Some(known) if known.endpoints == endpoints => {}
            Some(known) => known.endpoints = endpoints.to_vec(),
            None => {
                let (endpoints, stuck) = (endpoints.to_vec(), Vec::new());
                let known = Known {
                    endpoints,
                    conn,
                    stuck,
                };
                self.clients.insert(key, known);
            }
        }
    }

    /// Whether a client is connected to a member that is stopped.
    pub(super) fn is_stuck(&self, client: Option<ClientKey>, member: usize) -> bool {
        let node = &self.nodes[member];
        let known = client.and_then(|client| self.clients.get(&client));
        node.power == Power::Frozen
            && known.is_some_and(|known| known.stuck.contains(&node.process(member)))
    }

    /// A process was stopped: the clients that are connected to it stay so.
    pub(super) fn stick(&mut self, process: Process) {
        let clients = self.clients.iter();
        let here = |endpoint: &String| self.member_at(endpoint) == Some(process.member);
        let connected = clients.filter(|(_, known)| known.endpoints.iter().any(here));
        let connected: Vec<ClientKey> = connected.map(|(key, _)| *key).collect();
        for key in connected {
            if let Some(known) = self.clients.get_mut(&key) {
                known.stuck.retain(|stuck| stuck.member != process.member);
                known.stuck.push(process);
            }
            let streams = self.streams.values();
            let streams = streams.filter(|stream| stream.at == Some(process));
            let streams = streams.filter(|stream| stream.caller.keeps(stream.owner) == Some(key));
            let calls = self.calls.values().filter(|call| call.at == Some(process));
            let calls = calls.filter(|call| call.caller.keeps(call.owner) == Some(key));
            let heard = streams.map(|stream| stream.last_down);
            let always = self.clients.get(&key).filter(|known| known.conn.always);
            let always = always.map(|_| self.now);
            if let Some(last) = heard
                .chain(calls.map(|call| call.since))
                .chain(always)
                .max()
            {
                self.plan_pings(key, process, last);
            }
        }
    }

    /// A client asks a stopped process. One that was silent for long is asked for a sign of life at
    /// once.
    pub(super) fn wakes_pings(&mut self, client: Option<ClientKey>, to: Process) {
        let node = &self.nodes[to.member];
        if let Some(client) = client.filter(|client| self.is_stuck(Some(*client), to.member)) {
            self.plan_pings(client, to, node.frozen);
        }
    }

    /// Plans when a client gives up a connection on which it heard something last.
    fn plan_pings(&mut self, client: ClientKey, process: Process, last: Micros) {
        let Some(pings) = self.clients.get(&client).map(|known| known.conn.pings) else {
            return;
        };
        if pings.after == Micros::MAX {
            return;
        }
        let asked = (last + pings.after).max(self.now);
        let event = Event::Silence {
            process,
            frozen: self.nodes[process.member].frozen,
            waiting: Waiting::Client(client),
        };
        self.agenda.plan(asked + pings.patience, event);
    }

    /// A client gives up its connection to a process, and all that was on it.
    pub(super) fn leave_stuck(&mut self, client: ClientKey, process: Process) {
        let Some(known) = self.clients.get_mut(&client) else {
            return;
        };
        known.stuck.retain(|stuck| *stuck != process);
        let calls = self.calls.iter();
        let calls = calls.filter(|(_, call)| call.at == Some(process));
        let calls = calls.filter(|(_, call)| call.caller.keeps(call.owner) == Some(client));
        for call in calls.map(|(key, _)| *key).collect::<Vec<_>>() {
            self.answer_leaves(call, Err(Error::BROKEN));
        }
        let streams = self.streams.iter();
        let streams = streams.filter(|(_, stream)| stream.at == Some(process));
        let streams =
            streams.filter(|(_, stream)| stream.caller.keeps(stream.owner) == Some(client));
        for stream in streams.map(|(key, _)| *key).collect::<Vec<_>>() {
            self.leave_silent(stream, process);
        }
    }
}
