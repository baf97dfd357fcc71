//! Decides in which order etcdctl tries its endpoints. Real etcdctl uses gRPC's `round_robin`, which
//! starts at a random endpoint.

use super::TLS_SCHEME;
use units::Rng;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Balancer {
    /// The order of the list. Go programs rotate their lists themselves.
    #[default]
    InOrder,
    /// The list is the playground's *all members*, so the session chooses the member.
    AllMembers,
    /// The order of [`shuffle_endpoints`], with this seed.
    Shuffled(u64),
}

impl Balancer {
    /// Returns the endpoints in the order in which a request tries them.
    pub(crate) fn order(self, endpoints: Vec<String>) -> Vec<String> {
        match self {
            Self::InOrder | Self::AllMembers => endpoints,
            Self::Shuffled(seed) => shuffle_endpoints(endpoints, seed),
        }
    }
}

/// Returns the order in which a command with this [seed](crate::job::Launch::chance) tries its
/// endpoints. Unlike a rotation, a shuffle gives equal shares to the members that are up.
pub fn shuffle_endpoints(mut endpoints: Vec<String>, seed: u64) -> Vec<String> {
    let mut rng = Rng::new(seed);
    // The first endpoint's scheme applies to all of them.
    let is_plain = endpoints
        .first()
        .is_some_and(|first| !first.starts_with(TLS_SCHEME));
    for index in 1..endpoints.len() {
        if let Some(address) = endpoints[index]
            .strip_prefix(TLS_SCHEME)
            .filter(|_| is_plain)
        {
            endpoints[index] = address.to_owned();
        }
        endpoints.swap(index, rng.below(index as u64 + 1) as usize);
    }
    endpoints
}
