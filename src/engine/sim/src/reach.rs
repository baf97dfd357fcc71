//! Which process a client reaches at its endpoints. It must not know what is asked there.

use super::{
    Caller, World,
    agenda::Process,
    client_conn::ClientKey,
    config::address,
    node::{Power, Standing},
};
use etcd::tls::{self, NODE};

/// Where such a node's member tells of itself without TLS.
const METRICS: &str = "127.0.0.1:2381";

/// A control plane's node, as its own programs call it.
const HERE: [&str; 2] = ["127.0.0.1", NODE];

impl World {
    /// The process at the first endpoint, whether it answers now or is stopped: its host takes
    /// connections for it.
    pub(super) fn connect_plain(&self, caller: &Caller, endpoints: &[String]) -> Option<Process> {
        let endpoint = endpoints.first()?;
        let member = self.member_at(endpoint)?;
        if !self.greets(member, caller, endpoint) {
            return None;
        }
        let node = &self.nodes[member];
        let runs = node.power != Power::Down && !self.lets_nobody_in(member);
        runs.then(|| node.process(member))
    }

    /// The process behind the first endpoint that answers now, from the one at place `from` on, in
    /// a circle. One that isn't ready takes connections without a word, and is waited for if no
    /// other is there.
    pub(super) fn reach(
        &self,
        client: Option<ClientKey>,
        caller: &Caller,
        endpoints: &[String],
        from: u32,
    ) -> Option<Process> {
        let first = from as usize % endpoints.len().max(1);
        let circle = endpoints.iter().skip(first).chain(&endpoints[..first]);
        let members = circle.filter_map(|endpoint| {
            let member = self.member_at(endpoint)?;
            let lets = self.serves(member, endpoint) && self.greets(member, caller, endpoint);
            lets.then_some(member)
        });
        let is_stuck = |member: &usize| self.is_stuck(client, *member);
        let serves = |member: &usize| self.nodes[*member].serves() && !self.lets_nobody_in(*member);
        let mut up = members.filter(|member| serves(member) || is_stuck(member));
        let is_ready = |member: &usize| {
            let server = self.nodes[*member].server();
            is_stuck(member) || server.is_some_and(etcd::Server::serves)
        };
        let first = up.next()?;
        let ready = Some(first).filter(is_ready).or_else(|| up.find(is_ready));
        let member = ready.unwrap_or(first);
        Some(self.nodes[member].process(member))
    }

    /// Whether a client and a member speak alike: under a scheme that is no network's, nobody does.
    fn greets(&self, member: usize, caller: &Caller, endpoint: &str) -> bool {
        let (scheme, place) = endpoint.split_once("://").unwrap_or(("http", endpoint));
        if self.config.kubeadm && address(endpoint) == METRICS {
            return scheme.eq_ignore_ascii_case("http");
        }
        let Some(listener) = &self.nodes[member].tls else {
            return scheme.eq_ignore_ascii_case("http");
        };
        let host = place.rsplit_once(':').map_or(place, |(host, _)| host);
        let stranger = tls::Client::default();
        let client = caller.tls.as_deref().unwrap_or(&stranger);
        scheme.eq_ignore_ascii_case("https") && listener.greet(client, host).is_ok()
    }

    /// Whether a member serves clients at an endpoint of its own.
    fn serves(&self, member: usize, endpoint: &str) -> bool {
        let manner = self.config.flags.manner();
        let [_, peer] = &self.addresses[member];
        !manner.keeps_clients_from_peers || ![endpoint, &address(endpoint)].contains(&peer.as_str())
    }

    /// The place of the member that listens at this endpoint, for clients or peers.
    pub fn member_at(&self, endpoint: &str) -> Option<usize> {
        let listens = |wanted: &str| {
            let at = |[client, peer]: &[String; 2]| client == wanted || peer == wanted;
            let mut places = (0..self.addresses.len()).filter(|place| at(&self.addresses[*place]));
            let first = places.clone().next();
            // Where a removed member stood another may stand now.
            let stays = |place: &usize| self.nodes[*place].standing != Standing::Removed;
            places.find(stays).or(first)
        };
        let found = |wanted: &str| listens(wanted).filter(|_| !wanted.is_empty());
        let plain = address(endpoint);
        // Who is at the node itself finds its member there too.
        let here = || {
            let [client, _] = self.config.kubeadm.then(|| self.addresses.first())??;
            if plain == METRICS {
                return Some(0);
            }
            let (host, port) = plain.split_once(':')?;
            let fits = HERE.contains(&host) && client.ends_with(&format!(":{port}"));
            fits.then_some(0)
        };
        found(endpoint).or_else(|| found(&plain)).or_else(here)
    }
}
