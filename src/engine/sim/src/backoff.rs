//! gRPC's connection backoff. The delay belongs to a client's connection to one endpoint, so a new
//! call does not shorten it, and a restarted member is used only after the next attempt to dial it.

use super::{Power, World, client_conn::ClientKey, event_queue::Event};
use units::Micros;

/// An endpoint that has refused a persistent client's latest attempts to connect.
#[derive(Clone, Debug)]
pub(super) struct RefusedEndpoint {
    endpoint: String,
    refusals: u32,
    next_attempt: Micros,
}

/// Returns the delay before the next connection attempt, given the number of earlier consecutive
/// refusals. It starts at 1 s and grows by a factor of 1.6, up to two minutes (`backoff.DefaultConfig`,
/// without jitter).
fn backoff(refusals: u32) -> Micros {
    let grown = (0..refusals.min(12)).fold(1_000_000_u64, |pause, _| pause * 8 / 5);
    Micros(grown.min(120_000_000))
}

impl World {
    fn refused_endpoints(&self, client: Option<ClientKey>) -> &[RefusedEndpoint] {
        let client = client.and_then(|client| self.clients.get(&client));
        client.map_or(&[], |client| &client.refused)
    }

    /// Whether the client has to wait for its next attempt before it can use this endpoint.
    pub(super) fn is_backing_off(&self, client: Option<ClientKey>, endpoint: &str) -> bool {
        let mut refused = self.refused_endpoints(client).iter();
        refused.any(|refused| refused.endpoint == endpoint)
    }

    /// Returns the time at which a call or stream that has found no member `refusals + 1` times in a row
    /// looks for one again.
    pub(super) fn next_connection_attempt(
        &self,
        client: Option<ClientKey>,
        refusals: u32,
    ) -> Micros {
        let refused = self.refused_endpoints(client).iter();
        let attempts = refused.map(|refused| refused.next_attempt);
        attempts.fold(self.now + backoff(refusals), Micros::min)
    }

    /// Whether nothing listens at the endpoint. The host of a frozen member still accepts connections.
    fn refuses_connections(&self, endpoint: &str) -> bool {
        self.member_at(endpoint).is_none_or(|member| {
            self.nodes[member].power == Power::Down || self.rejects_new_clients(member)
        })
    }

    /// Starts the backoff for each of a client's endpoints that refuses connections and has none yet.
    pub(super) fn start_backoff(&mut self, key: ClientKey) {
        let endpoints = self.clients.get(&key).into_iter();
        let refused: Vec<RefusedEndpoint> = endpoints
            .flat_map(|client| &client.endpoints)
            .filter(|endpoint| self.refuses_connections(endpoint))
            .filter(|endpoint| !self.is_backing_off(Some(key), endpoint))
            .map(|endpoint| RefusedEndpoint {
                endpoint: endpoint.clone(),
                refusals: 0,
                next_attempt: self.now + backoff(0),
            })
            .collect();
        if let Some(first) = refused.first()
            && let Some(client) = self.clients.get_mut(&key)
        {
            self.event_queue
                .schedule(first.next_attempt, Event::Redial(key));
            client.refused.extend(refused);
        }
    }

    /// Starts the backoff of all clients after a process has closed its connections. Each of them dials
    /// again at once, and is refused.
    pub(super) fn start_backoff_of_all_clients(&mut self) {
        for key in self.clients.keys().copied().collect::<Vec<_>>() {
            self.start_backoff(key);
        }
    }

    /// Dials the client's endpoints whose backoff has ended.
    pub(super) fn redial(&mut self, key: ClientKey) {
        let mut waiting = Vec::new();
        for mut refused in self.refused_endpoints(Some(key)).to_vec() {
            if refused.next_attempt <= self.now {
                if !self.refuses_connections(&refused.endpoint) {
                    continue;
                }
                refused.refusals += 1;
                refused.next_attempt = self.now + backoff(refused.refusals);
                self.event_queue
                    .schedule(refused.next_attempt, Event::Redial(key));
            }
            waiting.push(refused);
        }
        if let Some(client) = self.clients.get_mut(&key) {
            client.refused = waiting;
        }
    }
}
