//! The settings of a simulation: members, server flags, delays, seed and start time.

use etcd::{
    AutoCompaction,
    tls::{NODE, NODE_ADDRESS},
};
use units::{Micros, NodeId, Term};

/// The maximum number of initial members, limited by what the diagrams can show.
pub const MEMBERS_MAX: u32 = 7;

/// A delay with a fixed part and a random part that is uniform in `0..=spread`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Delay {
    /// The minimum delay.
    pub base: Micros,
    /// The maximum random delay that is added to `base`.
    pub spread: Micros,
}

/// The network, disk and apply latencies. They are simulated values, and are labeled as such
/// wherever they are shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Delays {
    /// The one-way latency between two members.
    pub peer_link: Delay,
    /// The one-way latency between a client and a member.
    pub client_link: Delay,
    /// The duration of one sync of the write-ahead log.
    pub wal_sync: Delay,
    pub apply_entry: Micros,
}

impl Default for Delays {
    fn default() -> Self {
        let ms = |base, spread| Delay {
            base: Micros::from_ms(base),
            spread: Micros::from_ms(spread),
        };
        Self {
            peer_link: ms(4, 2),
            client_link: ms(1, 1),
            wal_sync: ms(2, 1),
            apply_entry: Micros(20),
        }
    }
}

/// The name and URLs that a member is started with.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MemberConfig {
    /// The member's name (`--name`).
    pub name: String,
    /// The URL for clients (`--advertise-client-urls`).
    pub client_url: String,
    /// The URL for other members (`--initial-advertise-peer-urls`).
    pub peer_url: String,
}

/// The initial settings of a simulated cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Config {
    /// The members, in display order.
    pub members: Vec<MemberConfig>,
    /// The cluster token (`--initial-cluster-token`).
    pub token: String,
    /// The server flags, which are the same on all members.
    pub flags: etcd::Flags,
    /// The initial log of each member, given as the terms of its entries. Only the [scenarios that
    /// reproduce figures from the Raft paper](super::paper) set this.
    pub logs: Vec<Vec<Term>>,
    /// The seed of the simulation's random number generator.
    pub seed: u64,
    pub delays: Delays,
    /// The wall clock at simulated time 0, as time since the Unix epoch.
    pub unix: Micros,
    /// Whether Redis runs alongside the etcd members.
    pub redis: bool,
    /// Whether the single member is the static Pod of a kubeadm control plane, which uses TLS and
    /// requires client certificates.
    pub kubeadm: bool,
    /// Applies to the members that are not started with flags of their own.
    pub auto_compaction: AutoCompaction,
    /// Whether a cut link stalls its messages until it is healed, as TCP does. Otherwise it loses
    /// them, as in the Raft paper's model.
    pub cuts_stall: bool,
}

/// The default wall clock at the start of a simulation: 2026-01-01T00:00:00Z.
const DEFAULT_START_TIME: Micros = Micros::from_secs(1_767_225_600);

/// The time at which member `infra1` started in the etcd tutorial article that this simulator
/// reproduces: 2021-04-10T07:54:16.037Z. It is derived from the lease IDs shown in the article.
const ARTICLE_START_TIME: Micros = Micros::from_ms(1_618_041_256_037);

/// The default seed. With it, the first of three members quickly becomes the leader.
const DEFAULT_SEED: u64 = 10;

impl Config {
    /// Returns the tutorial's three-member cluster. It uses the same ports and token, so the member
    /// IDs match too.
    #[must_use]
    pub fn tutorial() -> Self {
        let members = (1..=3).map(Self::tutorial_member).collect();
        Self::from_members(members, "etcd-cluster-1")
    }

    /// Returns the IDs of the initial members.
    pub fn member_ids(&self) -> Vec<NodeId> {
        let id = |member: &MemberConfig| {
            etcd::member_id(std::slice::from_ref(&member.peer_url), &self.token)
        };
        self.members.iter().map(id).collect()
    }

    /// Returns the tutorial cluster with the start time of the tutorial article, so that lease IDs
    /// match the article's.
    #[must_use]
    pub fn tutorial_with_article_start_time() -> Self {
        Self {
            unix: ARTICLE_START_TIME,
            ..Self::tutorial()
        }
    }

    /// Returns a cluster with the single member `infra1`.
    #[must_use]
    pub fn single() -> Self {
        Self::from_members(vec![Self::tutorial_member(1)], "etcd-cluster-1")
    }

    /// Returns a cluster of `count` members named `infra1`, `infra2` and so on. The count is
    /// clamped between 1 and [`MEMBERS_MAX`].
    #[must_use]
    pub fn with_member_count(count: usize) -> Self {
        let count = u32::try_from(count.clamp(1, MEMBERS_MAX as usize)).unwrap_or(1);
        Self::from_members(
            (1..=count).map(Self::tutorial_member).collect(),
            "etcd-cluster-1",
        )
    }

    /// Returns the settings for a member named `infra1` to `infra99`, or `None` for any other name.
    pub fn tutorial_member_named(name: &str) -> Option<MemberConfig> {
        let number: u32 = name.strip_prefix("infra")?.parse().ok()?;
        let member = (1..=99)
            .contains(&number)
            .then(|| Self::tutorial_member(number));
        member.filter(|member| member.name == name)
    }

    /// Returns the name and URLs of a numbered tutorial member: `infra1`, `infra2` and so on.
    pub fn tutorial_member(number: u32) -> MemberConfig {
        // Members 1 to 6 use ports 10,000 apart. A seventh would exceed 65535, so later members
        // start at 2479.
        let (client, peer) = if number <= 6 {
            let client = if number == 1 {
                2379
            } else {
                (number * 10_000) + 2379
            };
            (client, number * 10_000 + 2380)
        } else {
            (2479 + (number - 7) * 100, 2480 + (number - 7) * 100)
        };
        MemberConfig {
            name: format!("infra{number}"),
            client_url: format!("http://127.0.0.1:{client}"),
            peer_url: format!("http://127.0.0.1:{peer}"),
        }
    }

    /// Returns a single member with etcd's default flags, as used in the recordings of real etcd.
    #[must_use]
    pub fn default_node() -> Self {
        let member = MemberConfig {
            name: "default".to_owned(),
            client_url: "http://localhost:2379".to_owned(),
            peer_url: "http://localhost:2380".to_owned(),
        };
        Self::from_members(vec![member], "etcd-cluster")
    }

    /// Returns a cluster of up to six members named `node1`, `node2` and so on, as used in the
    /// recordings of real etcd.
    #[must_use]
    pub fn with_numbered_nodes(count: usize) -> Self {
        let member = |(number, prefix)| MemberConfig {
            name: format!("node{number}"),
            client_url: format!("http://127.0.0.1:{prefix}2379"),
            peer_url: format!("http://127.0.0.1:{prefix}2380"),
        };
        let prefixes = ["", "2", "3", "4", "5", "6"];
        let members = (1..).zip(prefixes).take(count).map(member).collect();
        Self::from_members(members, "etcd-cluster")
    }

    /// Returns the name and URLs of the member on a kubeadm control plane, as in its static Pod
    /// manifest.
    pub fn control_plane_member() -> MemberConfig {
        let url = |port: u32| format!("https://{NODE_ADDRESS}:{port}");
        MemberConfig {
            name: NODE.to_owned(),
            client_url: url(2379),
            peer_url: url(2380),
        }
    }

    fn from_members(members: Vec<MemberConfig>, token: &str) -> Self {
        Self {
            members,
            token: token.to_owned(),
            flags: etcd::Flags::default(),
            logs: Vec::new(),
            seed: DEFAULT_SEED,
            delays: Delays::default(),
            unix: DEFAULT_START_TIME,
            redis: false,
            kubeadm: false,
            auto_compaction: AutoCompaction::Off,
            cuts_stall: true,
        }
    }
}

/// Returns the `host:port` part of a URL or address. `localhost`, `0.0.0.0` and an empty host
/// become `127.0.0.1`.
pub fn normalized_host_port(url: &str) -> String {
    let rest = url.split_once("://").map_or(url, |(_, rest)| rest);
    let host_port = rest.split('/').next().unwrap_or(rest);
    match host_port.split_once(':') {
        Some(("" | "0.0.0.0" | "localhost", port)) => format!("127.0.0.1:{port}"),
        _ => host_port.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tutorial_members_use_the_tutorial_ports() {
        for (number, client, peer) in [
            (1, "2379", "12380"),
            (2, "22379", "22380"),
            (3, "32379", "32380"),
            (4, "42379", "42380"),
            (6, "62379", "62380"),
            (7, "2479", "2480"),
        ] {
            let member = Config::tutorial_member(number);
            assert_eq!(member.client_url, format!("http://127.0.0.1:{client}"));
            assert_eq!(member.peer_url, format!("http://127.0.0.1:{peer}"));
        }
    }

    #[test]
    fn address_strips_the_scheme_and_normalizes_localhost() {
        for (url, expected) in [
            ("http://localhost:2379", "127.0.0.1:2379"),
            ("127.0.0.1:2379", "127.0.0.1:2379"),
            ("https://10.0.0.1:1/x", "10.0.0.1:1"),
            (":2379", "127.0.0.1:2379"),
            ("0.0.0.0:1", "127.0.0.1:1"),
            ("", ""),
        ] {
            assert_eq!(normalized_host_port(url), expected);
        }
    }
}
