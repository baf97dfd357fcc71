//! Leases and their heap. Plain values; see [`super`].

use bytes::Bytes;

use sim::Power;
use units::{LeaseId, Micros};

/// The lease heap.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Leases {
    /// The member whose heap this is: the leader, else the member looked at.
    pub member: usize,
    /// Whether that member is the primary lessor: only there leases expire.
    pub primary: bool,
    /// The heap's array, in its order: `[0]` is the earliest entry, children of i are 2i+1, 2i+2.
    pub heap: Vec<HeapNode>,
    /// All leases of that member, by id.
    pub leases: Vec<Lease>,
    /// How many leases there are: `heap` and `leases` hold 1,023 at most.
    pub count: usize,
    /// When the leader next looks at the heap's root.
    pub next_check: Option<Micros>,
    /// When the present primary took over, extending every lease, if it did so after boot.
    pub promoted_at: Option<Micros>,
    /// What the last lease that ran out took with it; none if it had no keys.
    pub ended: Option<Ended>,
}

/// Keys that went with a lease.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ended {
    /// When they were deleted.
    pub at: Micros,
    pub revision: u64,
    pub keys: Vec<Bytes>,
    pub renewals: Renewals,
}

/// What programs said to keep a lease.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Renewals {
    /// Its keys are compacted, and with them which lease it was.
    #[default]
    Unknown,
    Never,
    Last(Renewed),
}

/// The last that a program said for a lease.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Renewed {
    /// The program, or its command.
    pub by: String,
    /// The member that it asked, where it asks but one, and how that is now.
    pub member: Option<(String, Power)>,
    pub at: Micros,
    /// Whether it was answered.
    pub answered: bool,
}

/// One place of the heap.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct HeapNode {
    pub lease: LeaseId,
    /// When the leader next looks at this entry. For a living lease, that is its expiry.
    pub expires: Micros,
}

impl Leases {
    /// Whether a heap entry outlived its lease. etcd moves an expired lease's entry 7 s ahead, to
    /// retry if the revocation is lost, and drops the entry only once it is the root again.
    pub fn is_retry(&self, node: &HeapNode) -> bool {
        match self
            .leases
            .binary_search_by_key(&node.lease, |lease| lease.id)
        {
            Ok(index) => self.leases[index]
                .expires
                .is_some_and(|at| at < node.expires),
            // Beyond the limit of this view, a missing lease may still be alive.
            Err(_) => self.count == self.leases.len(),
        }
    }

    /// The heap entry of the living lease that expires next.
    pub fn next_expiry(&self) -> Option<HeapNode> {
        let living = self.heap.iter().filter(|node| !self.is_retry(node));
        living.min_by_key(|node| node.expires).copied()
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Lease {
    pub id: LeaseId,
    /// Granted time to live in seconds.
    pub ttl_seconds: u64,
    /// When it runs out; none on a member that isn't primary.
    pub expires: Option<Micros>,
    /// Attached keys, sorted; at most 100.
    pub keys: Vec<Bytes>,
    /// Attached keys in all.
    pub keys_count: usize,
    /// Whether a keep-alive stream renewed it within its last TTL.
    pub kept_alive: bool,
    /// Whether the leader has proposed its LeaseRevoke.
    pub revoking: bool,
}
