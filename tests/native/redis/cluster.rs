//! Helpers that start a Redis primary, two replicas and some sentinels in the test network, and
//! send commands to them.

use bytes::Bytes;
use redis::{Address, ClientKey, Reply, SentinelConfig, cli};
use units::Micros;

use super::network::{ClientEvent, Network};

/// The ports of the primary and its replicas.
pub(super) const SERVER_PORTS: [u16; 3] = [6379, 6380, 6381];

pub(super) fn address_of(port: u16) -> Address {
    Address::new("10.0.0.1", port)
}

/// Returns the port of the sentinel with this zero-based number.
pub(super) const fn sentinel_port(number: u16) -> u16 {
    26379 + number
}

/// Starts the three servers and the sentinels, and runs until they have all discovered each other.
pub(super) fn start_cluster(seed: u64, sentinels: u16) -> Network {
    let mut network = Network::new(seed, 1 + seed % 40 * 1_000);
    for port in SERVER_PORTS {
        let disk = network.disks.entry(address_of(port)).or_default();
        disk.settings.replica_of = (port != SERVER_PORTS[0]).then(|| address_of(SERVER_PORTS[0]));
        network.start(&address_of(port));
    }
    for port in (0..sentinels).map(sentinel_port) {
        let mut watch = SentinelConfig::new(
            "mymaster",
            address_of(SERVER_PORTS[0]),
            u32::from(sentinels).min(2),
        );
        watch.down_after = Micros::from_secs(2);
        network.disks.entry(address_of(port)).or_default().watch = Some(watch);
        network.start(&address_of(port));
    }
    // Vary the duration by seed, so that a later partition can hit any phase of the periodic tasks.
    network.run_until(Micros::from_ms(15_000 + seed * 97), |_| false);
    network
}

/// Sends a `redis-cli` command line to the process on `port`, and returns its reply.
pub(super) fn run_command(network: &mut Network, port: u16, line: &str) -> Reply {
    let client = ClientKey(port.into());
    let cli::ParsedLine::Command { words: args, .. } = cli::parse_line(line) else {
        panic!("{line} is no command");
    };
    network.client_events.retain(|(to, _)| *to != client);
    network.send_client_request(client, &address_of(port), args);
    let has_response =
        |network: &Network| network.client_events.iter().any(|(to, _)| *to == client);
    assert!(
        network.run_until(Micros::from_secs(30), has_response),
        "{line}"
    );
    let output = network.client_events.iter().find(|(to, _)| *to == client);
    match output.map(|(_, output)| output.clone()) {
        Some(ClientEvent::Reply(reply)) => reply,
        output => panic!("{line}: {output:?}"),
    }
}

pub(super) fn bulk_reply(text: &'static str) -> Reply {
    Reply::Bulk(Bytes::from_static(text.as_bytes()))
}

/// Asks the sentinel with this zero-based number which server is the primary. Returns the primary's
/// port, or `None` if the reply contains no port.
pub(super) fn primary_port_according_to(network: &mut Network, number: u16) -> Option<u16> {
    let line = "SENTINEL get-master-addr-by-name mymaster";
    let Reply::Array(address) = run_command(network, sentinel_port(number), line) else {
        return None;
    };
    let Some(Reply::Bulk(port)) = address.get(1) else {
        return None;
    };
    std::str::from_utf8(port).ok()?.parse().ok()
}

/// Advances time in half-second steps until `done` returns `true`. Returns `false` if that takes
/// `seconds` or longer.
pub(super) fn wait_until(
    network: &mut Network,
    seconds: u64,
    mut done: impl FnMut(&mut Network) -> bool,
) -> bool {
    for _ in 0..seconds * 2 {
        if done(network) {
            return true;
        }
        network.run_until(Micros::from_ms(500), |_| false);
    }
    false
}

/// Waits until all sentinels agree on a new primary, and returns its port.
pub(super) fn wait_for_failover(network: &mut Network, sentinels: u16, seconds: u64) -> u16 {
    let has_failed_over = |network: &mut Network| {
        let first = primary_port_according_to(network, 0);
        first != Some(SERVER_PORTS[0])
            && (1..sentinels).all(|sentinel| primary_port_according_to(network, sentinel) == first)
    };
    let found = wait_until(network, seconds, has_failed_over);
    assert!(found, "nobody was promoted: {:#?}", network.events);
    primary_port_according_to(network, 0).expect("the sentinel knows the primary's address")
}
