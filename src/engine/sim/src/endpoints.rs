//! Resolves a client's endpoints to the member process that it connects to. This module must not
//! depend on the contents of requests.

use super::{
    Caller, Owner, World,
    client_conn::ClientKey,
    config::normalized_host_port,
    event_queue::Process,
    node::{MembershipState, Power},
};
use etcd::tls::{self, HandshakeError, NODE};

/// The address at which a kubeadm control plane member serves metrics and health checks without
/// TLS.
const KUBEADM_METRICS_ADDRESS: &str = "127.0.0.1:2381";

/// The hosts by which programs on a control plane node address that node.
const CONTROL_PLANE_HOSTS: [&str; 2] = ["127.0.0.1", NODE];

impl World {
    /// Returns the process that a plain HTTP client reaches at its first endpoint, or `None` if the
    /// connection fails. A frozen process counts as reachable, because its host still accepts
    /// connections.
    pub(super) fn connect_plain_http(
        &self,
        owner: Owner,
        caller: &Caller,
        endpoints: &[String],
    ) -> Option<Process> {
        let endpoint = endpoints.first()?;
        let member = self.member_at(endpoint)?;
        if !self.handshake_succeeds(member, caller, endpoint) {
            return None;
        }
        let node = &self.nodes[member];
        let is_closed = match self.external_calls.contains(owner) {
            true => self.has_disconnected_clients(node.process(member)),
            false => self.rejects_new_clients(member),
        };
        (node.power != Power::Down && !is_closed).then(|| node.process(member))
    }

    /// Returns the process at the first endpoint that is ready, trying endpoints round-robin from
    /// index `from`. A member that is not ready accepts connections but does not respond, so it is
    /// chosen only if no member is ready.
    pub(super) fn pick_reachable_process(
        &self,
        client: Option<ClientKey>,
        caller: &Caller,
        endpoints: &[String],
        from: u32,
    ) -> Option<Process> {
        let first = from as usize % endpoints.len().max(1);
        let rotated = endpoints.iter().skip(first).chain(&endpoints[..first]);
        let members = rotated.filter_map(|endpoint| {
            let member = self.member_at(endpoint)?;
            let accepts = self.serves_clients_at(member, endpoint)
                && !self.is_backing_off(client, endpoint)
                && self.handshake_succeeds(member, caller, endpoint);
            accepts.then_some(member)
        });
        let is_stuck = |member: &usize| self.is_connected_to_frozen(client, *member);
        let serves = |member: &usize| {
            self.nodes[*member].accepts_clients() && !self.rejects_new_clients(*member)
        };
        let mut reachable = members.filter(|member| serves(member) || is_stuck(member));
        let is_ready = |member: &usize| {
            let server = self.nodes[*member].server();
            is_stuck(member) || server.is_some_and(etcd::Server::is_serving)
        };
        let first = reachable.next()?;
        let ready = Some(first)
            .filter(is_ready)
            .or_else(|| reachable.find(is_ready));
        let member = ready.unwrap_or(first);
        Some(self.nodes[member].process(member))
    }

    /// Whether the endpoint's scheme matches the member's listener and the TLS handshake, if any,
    /// succeeds. Schemes other than `http` and `https` always fail.
    fn handshake_succeeds(&self, member: usize, caller: &Caller, endpoint: &str) -> bool {
        let (scheme, _) = endpoint.split_once("://").unwrap_or(("http", endpoint));
        match self.tls_handshake(member, caller.tls.as_deref(), endpoint) {
            None => scheme.eq_ignore_ascii_case("http"),
            Some(result) => scheme.eq_ignore_ascii_case("https") && result.is_ok(),
        }
    }

    /// Returns how a Go client's TLS handshake with the member at `endpoint` would end, whatever the endpoint's
    /// scheme. Returns `None` if the member serves plain HTTP there.
    pub fn tls_handshake(
        &self,
        member: usize,
        client: Option<&tls::Client>,
        endpoint: &str,
    ) -> Option<Result<(), HandshakeError>> {
        if self.config.kubeadm && normalized_host_port(endpoint) == KUBEADM_METRICS_ADDRESS {
            return None;
        }
        let listener = self.nodes.get(member)?.tls.as_ref()?;
        let (_, host_port) = endpoint.split_once("://").unwrap_or(("", endpoint));
        let host = host_port
            .rsplit_once(':')
            .map_or(host_port, |(host, _)| host);
        let result = listener.handshake(client.unwrap_or(&tls::Client::default()), host);
        // Unlike OpenSSL, Go checks the host name before the issuer.
        let trusting = || tls::Client {
            trusts: vec![listener.shows.clone()],
            ..tls::Client::default()
        };
        Some(result.map_err(|error| match error {
            HandshakeError::Unknown
                if listener.handshake(&trusting(), host) == Err(HandshakeError::Host) =>
            {
                HandshakeError::Host
            }
            _ => error,
        }))
    }

    /// Whether the member serves client requests at `endpoint`, which is one of its own addresses.
    /// Newer releases do not serve clients at the peer address.
    fn serves_clients_at(&self, member: usize, endpoint: &str) -> bool {
        let quirks = self.config.flags.quirks();
        let [_, peer] = &self.addresses[member];
        !quirks.keeps_clients_from_peers
            || ![endpoint, &normalized_host_port(endpoint)].contains(&peer.as_str())
    }

    /// Returns the index of the member that listens at `endpoint`, for either clients or peers.
    pub fn member_at(&self, endpoint: &str) -> Option<usize> {
        let listener_at = |target: &str| {
            let at = |[client, peer]: &[String; 2]| client == target || peer == target;
            let mut indexes = (0..self.addresses.len()).filter(|index| at(&self.addresses[*index]));
            let first = indexes.clone().next();
            // Prefer a current member, because it may have taken over the address of a removed one.
            let is_current =
                |index: &usize| self.nodes[*index].membership != MembershipState::Removed;
            indexes.find(is_current).or(first)
        };
        let found = |target: &str| listener_at(target).filter(|_| !target.is_empty());
        let normalized = normalized_host_port(endpoint);
        // Programs on a kubeadm control plane node also reach its member through local addresses.
        let on_control_plane = || {
            let [client, _] = self.config.kubeadm.then(|| self.addresses.first())??;
            if normalized == KUBEADM_METRICS_ADDRESS {
                return Some(0);
            }
            let (host, port) = normalized.split_once(':')?;
            let fits = CONTROL_PLANE_HOSTS.contains(&host) && client.ends_with(&format!(":{port}"));
            fits.then_some(0)
        };
        found(endpoint)
            .or_else(|| found(&normalized))
            .or_else(on_control_plane)
    }
}
