//! Where the gateways of the releases do otherwise, a named rule each: 3.7 has grpc-gateway 2 with
//! `protojson`, and a newer server of Go's, where 3.5 has grpc-gateway 1 with `jsonpb`.

use etcd::api::Rpc;
use units::Release;

/// The rules of one release.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Manner {
    /// `protojson` reads what is sent and writes what is answered.
    pub(super) protojson: bool,
    /// An error is gRPC's status, with nothing beside code and message; also the one of a path
    /// that leads nowhere, or takes another method.
    pub(super) tells_status: bool,
    /// A message of a stream that cannot be read ends them silently, even the first one.
    pub(super) passes_over_faults: bool,
    /// What follows the last colon of a path is a verb, and an empty one is none.
    pub(super) knows_verbs: bool,
    /// A member's own deadline has its code.
    pub(super) codes_deadlines: bool,
    /// Paths are tidied as they were sent, not as they are meant, and the tidy one is told as
    /// an address for now.
    pub(super) moves_for_now: bool,
    /// `maintenance/hashkv` is there.
    pub(super) hashes_keys: bool,
    /// `/version` tells the version of the storage.
    pub(super) tells_storage: bool,
    /// `/livez` and `/readyz` are there, and `/health` may be asked of a member alone.
    pub(super) probes: bool,
    /// `/metrics` tells how it writes names.
    pub(super) tells_escaping: bool,
    /// What the HTTP status of a call is that was called off.
    pub(super) canceled: u16,
}

static V3_5: Manner = rules(false);
static V3_7: Manner = rules(true);

const fn rules(newer: bool) -> Manner {
    Manner {
        protojson: newer,
        tells_status: newer,
        passes_over_faults: newer,
        knows_verbs: !newer,
        codes_deadlines: newer,
        moves_for_now: newer,
        hashes_keys: newer,
        tells_storage: newer,
        probes: newer,
        tells_escaping: newer,
        canceled: if newer { 499 } else { 408 },
    }
}

impl Manner {
    pub(super) const fn of(release: Release) -> &'static Self {
        match release {
            Release::V3_5 | Release::Unnamed => &V3_5,
            Release::V3_7 => &V3_7,
        }
    }

    /// Whether a call can be made through the gateway.
    pub(super) fn has(&self, rpc: Rpc) -> bool {
        self.hashes_keys || rpc != Rpc::HashKv
    }
}
