//! Generates member, cluster, request and lease IDs with the same formulas as etcd.

use std::ops::RangeInclusive;

use sha1::{Digest, Sha1};

use units::{Arrange, LeaseId, Micros, NodeId};

/// Computes a member ID: the first 8 bytes of the SHA-1 of the sorted peer URLs and the cluster
/// token (`membership/member.go`, `computeMemberId`).
pub fn member_id(peer_urls: &[String], token: &str) -> NodeId {
    let mut urls: Vec<&str> = peer_urls.iter().map(String::as_str).collect();
    urls.arrange();
    let mut sha = Sha1::new();
    for url in urls {
        sha.update(url);
    }
    sha.update(token);
    NodeId(first_8_digest_bytes_as_u64(sha))
}

/// Computes the ID of a member that is added at Unix time `unix`. The formula is the same as for an
/// initial member, with the time in seconds instead of the cluster token (`v3rpc/member.go`,
/// `MemberAdd`).
pub fn added_member_id(peer_urls: &[String], unix: Micros) -> NodeId {
    member_id(peer_urls, &unix.as_secs().to_string())
}

/// Computes a cluster ID: the first 8 bytes of the SHA-1 of the member IDs in ascending order
/// (`membership/cluster.go`, `genID`).
pub fn cluster_id(members: &[NodeId]) -> u64 {
    let mut ids: Vec<u64> = members.iter().map(|id| id.0).collect();
    ids.arrange();
    let mut sha = Sha1::new();
    for id in ids {
        sha.update(id.to_be_bytes());
    }
    first_8_digest_bytes_as_u64(sha)
}

fn first_8_digest_bytes_as_u64(sha: Sha1) -> u64 {
    let digest = sha.finalize();
    digest
        .iter()
        .take(8)
        .fold(0, |id, byte| id << 8 | u64::from(*byte))
}

/// Generates a member's request and lease IDs (`pkg/idutil`). An ID consists of the low 16 bits of
/// the member ID, 40 bits of the start time in milliseconds, and an 8-bit counter that overflows
/// into the time bits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RequestIds {
    prefix: u64,
    suffix: u64,
}

impl RequestIds {
    /// Creates the generator for a member that started at Unix time `unix`.
    #[must_use]
    pub const fn new(member: NodeId, unix: Micros) -> Self {
        let low_40_bits = (1 << 40) - 1;
        Self {
            prefix: member.0 << 48,
            suffix: (unix.as_ms() & low_40_bits) << 8,
        }
    }

    /// Whether a process of `member` that started within `starts` could generate this lease ID.
    pub fn could_generate_lease_id(
        member: NodeId,
        starts: RangeInclusive<Micros>,
        id: u64,
    ) -> bool {
        // The counter adds a millisecond for every 256 requests.
        let latest = *starts.end() + Micros::from_secs(1);
        let [first, last] = [*starts.start(), latest]
            .map(|unix| Self::new(member, unix).next_lease_id().0.cast_unsigned());
        (first..=last).contains(&id)
    }

    /// Returns the next request ID.
    pub const fn next_request_id(&mut self) -> u64 {
        self.suffix += 1;
        self.prefix | (self.suffix & ((1 << 48) - 1))
    }

    /// Returns the next lease ID, which is a request ID with the sign bit cleared.
    pub const fn next_lease_id(&mut self) -> LeaseId {
        LeaseId((self.next_request_id() & i64::MAX.cast_unsigned()).cast_signed())
    }

    /// Returns a value that represents the generator in the state hash.
    pub const fn state(self) -> u64 {
        self.prefix ^ self.suffix
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn member_id_for_url(url: &str, token: &str) -> NodeId {
        member_id(&[url.to_owned()], token)
    }

    #[test]
    fn member_and_cluster_ids_match_etcd() {
        let tutorial = ["12380", "22380", "32380"]
            .map(|port| member_id_for_url(&format!("http://127.0.0.1:{port}"), "etcd-cluster-1"));
        assert_eq!(
            tutorial.map(|id| id.0),
            [
                0x8211_f1d0_f64f_3269,
                0x91bc_3c39_8fb3_c146,
                0xfd42_2379_fda5_0e48
            ]
        );
        assert_eq!(cluster_id(&tutorial), 0xef37_ad9d_c622_a7c4);
        let single = member_id_for_url("http://localhost:2380", "etcd-cluster");
        assert_eq!(single, NodeId(0x8e9e_05c5_2164_694d));
        assert_eq!(cluster_id(&[single]), 0xcdf8_1819_4e3a_8c32);
    }

    #[test]
    fn lease_ids_match_those_in_the_tutorial_article() {
        // infra1 started at 2021-04-10T07:54:16.037Z. The article shows its 10th and 30th IDs.
        let unix = Micros::from_ms(1_618_041_256_037);
        let mut ids = RequestIds::new(NodeId(0x8211_f1d0_f64f_3269), unix);
        let leases: Vec<String> = (0..30).map(|_| ids.next_lease_id().to_string()).collect();
        assert_eq!(leases[9], "326978bac638650a");
        assert_eq!(leases[29], "326978bac638651e");
    }
}
