//! Decides in which order etcdctl tries its endpoints. Real etcdctl uses gRPC's `round_robin`, which
//! starts at a random endpoint and moves on with each new stream.

use units::Rng;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Balancer {
    /// The order of the list. Go programs rotate their lists themselves, and etcdctl used this order
    /// before script version 9.
    #[default]
    InOrder,
    /// The list is the playground's *all members*, so the session chooses the member.
    AllMembers,
    /// A shuffled order, so that the members that are up get equal shares.
    Shuffled { rng: Rng, failures: usize },
}

impl Balancer {
    /// Returns the endpoints in the order in which the next request tries them.
    pub(crate) fn order(self, mut endpoints: Vec<String>) -> Vec<String> {
        if let Self::Shuffled { mut rng, failures } = self {
            for index in 1..endpoints.len() {
                endpoints.swap(index, rng.below(index as u64 + 1) as usize);
            }
            let first = failures % endpoints.len().max(1);
            endpoints.rotate_left(first);
        }
        endpoints
    }

    /// Makes later requests start at the next endpoint.
    pub(crate) const fn move_on(&mut self) {
        if let Self::Shuffled { failures, .. } = self {
            *failures += 1;
        }
    }
}
