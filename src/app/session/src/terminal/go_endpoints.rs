//! Maps the addresses of an author's cluster to the simulated members, so that a Go program runs unmodified.
//!
//! This happens for each request, because an address can also come from a flag, a file or the environment.

use ctl::{TLS_SCHEME, job::Effect};
use sim::normalized_host_port;
use units::ClientConn;

use crate::{commands::Notice, scene::Scene};

const REDIS_PORT: &str = "6379";

/// Whether a local port may have been published for a container. Docker chooses ports from 32768 up,
/// Kubernetes from 30000 up, and authors avoid conflicts with numbers such as 20002.
fn may_be_published(port: &str) -> bool {
    /// Programs use these to demonstrate a failed connection.
    const MADE_UP_PORTS: [&str; 4] = ["11111", "12345", "54321", "65535"];
    let is_other_service = port.ends_with("2380") || port.ends_with(REDIS_PORT);
    port.len() == 5 && !is_other_service && !MADE_UP_PORTS.contains(&port)
}

/// Whether `HOST:PORT` can be a member's address on someone else's cluster.
fn may_be_member(host: &str, port: &str) -> bool {
    const ETCD_V2_PORT: &str = "4001";
    let is_local = host.starts_with("127.") || ["localhost", "[::1]"].contains(&host);
    // Members that share a machine get ports such as 12379, 23791, 2479 or 2381.
    let is_etcd_port = port.contains("2379")
        || (port.ends_with("79") && !port.ends_with(REDIS_PORT))
        || (port.len() == 4 && port.starts_with("23"))
        || port == ETCD_V2_PORT
        || may_be_published(port);
    let is_ipv6 = host.starts_with('[') && host.matches(']').count() == 1;
    let is_name = host
        .chars()
        .all(|ch| ch.is_alphanumeric() || "._-<>*".contains(ch));
    (is_name || is_ipv6) && port.parse::<u16>().is_ok() && (is_etcd_port || !is_local)
}

impl Scene {
    /// Rewrites the endpoints of a Go program's request, and prints a notice for each new address.
    pub(crate) fn map_go_endpoints(&mut self, shell_index: usize, effect: &mut Effect) {
        if let Effect::Call {
            endpoints,
            client: Some(_),
            ..
        }
        | Effect::Open {
            endpoints,
            // etcdctl's keep-alive stream has the number 0.
            client: Some(ClientConn { number: 1.., .. }),
            ..
        } = effect
        {
            for endpoint in endpoints {
                let wants_absent_tls =
                    endpoint.starts_with(TLS_SCHEME) && !self.world.config().kubeadm;
                if (wants_absent_tls || self.world.member_at(endpoint).is_none())
                    && let Some(member) = self.map_go_endpoint(shell_index, endpoint)
                {
                    *endpoint = member;
                }
            }
        }
    }

    fn map_go_endpoint(&mut self, shell_index: usize, endpoint: &str) -> Option<String> {
        let address = normalized_host_port(endpoint);
        let known = &self.shells[shell_index].running.as_ref()?.foreign_addresses;
        if let Some(member) = known.get(&address) {
            return member.clone();
        }
        let members = self.world.nodes().filter(|node| node.is_member());
        let members: Vec<_> = members
            .map(|node| normalized_host_port(&node.member().client_url))
            .collect();
        let member = match address.rsplit_once(':') {
            _ if self.world.member_at(&address).is_some() => Some(address.clone()),
            Some((host, port)) if may_be_member(host, port) => {
                paste::member_for_address(&members, port, known.len()).cloned()
            }
            _ => None,
        };
        let endpoint = endpoint.to_owned();
        let notice = match member.clone() {
            Some(member) => Notice::AddressMapped(endpoint, member),
            None => Notice::AddressUnknown(endpoint, members.join(", ")),
        };
        self.print_notice(shell_index, &notice);
        let running = self.shell_mut(shell_index).running.as_mut()?;
        running.foreign_addresses.insert(address, member.clone());
        member
    }
}
