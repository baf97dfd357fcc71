//! The behavior differences between etcd server releases, with one named flag for each.

use crate::api::Code;
use units::Release;

/// The version-specific behavior of one etcd release.
#[derive(Debug, PartialEq, Eq)]
pub struct Quirks {
    /// Whether the backend records its storage version and responses report it. The status response
    /// then also includes the quota and the downgrade state.
    pub tells_storage: bool,
    /// Whether the `HashKV` response includes the revision that was hashed.
    pub tells_hash_revision: bool,
    /// Whether a keys-only range also omits lease IDs, unless it is sorted by value.
    pub keys_without_lease: bool,
    /// Whether ranges are sorted with Go's pattern-defeating quicksort, which orders equal items
    /// differently from the older algorithm.
    pub sorts_by_patterns: bool,
    /// Whether permissions and the quota are still checked while an alarm is active.
    pub alarms_keep_rights: bool,
    /// Whether the quota check skips requests that write no data, and counts the puts in nested
    /// transactions.
    pub charges_writes_alone: bool,
    /// Whether lease, status, member list and administrative calls also require a login when auth
    /// is enabled. Administrative calls, such as compaction, require the root role.
    pub guards_all_calls: bool,
    /// Whether auth errors from maintenance calls are mapped to the usual gRPC errors, instead of
    /// being returned with their internal text.
    pub translates_refusals: bool,
    /// Whether granting a permission on an empty key range is rejected.
    pub checks_granted_ranges: bool,
    /// Whether `role get root` reports read and write permission on all keys.
    pub tells_root_rights: bool,
    /// Whether permission checks cover nested transactions, and the lease and `prev_kv` of a put in
    /// a transaction.
    pub checks_inner_txns: bool,
    /// Whether every member checks the ranges in a transaction, not only the member that the client
    /// is waiting on.
    pub checks_all_ranges: bool,
    /// Whether auth tokens are ignored while auth is disabled.
    pub forgets_idle_tokens: bool,
    /// Whether a rejected watch gets the specific auth error, and an open-ended watch needs
    /// permission for its whole range.
    pub explains_refused_watches: bool,
    /// Whether a request that enables or cancels a downgrade gets a response. In 3.5.1 it times
    /// out.
    pub answers_downgrades: bool,
    /// Whether adding a member needs only enough healthy voters for a quorum of the enlarged
    /// cluster. 3.5.1 needs all voters to be healthy.
    pub adds_with_a_quorum: bool,
    /// Whether the cluster and storage versions are lowered as soon as a downgrade is enabled, and
    /// raised again when it is canceled. 3.5.1 waits for members that run the older version.
    pub follows_downgrades: bool,
    /// Whether a downgrade response gives the cluster version without its patch level
    /// (`version.Cluster`).
    pub shortens_versions: bool,
    /// Whether a learner stays a learner when its peer URLs are updated.
    pub updated_learners_stay: bool,
    /// Whether the leader accepts a learner promotion forwarded by another member while auth is
    /// enabled.
    pub promotes_for_members: bool,
    /// Whether changes to a member are written to the backend. 3.5.1 writes each member only once.
    pub stores_changed_members: bool,
    /// Whether the text form of a protobuf message, such as an alarm, omits the trailing space.
    pub trims_messages: bool,
    /// Whether clientv3 retries a call that the server failed with `DeadlineExceeded`, as long as
    /// the caller's own deadline has not passed.
    pub tells_deadlines: bool,
    /// The status code with which a learner refuses a request. Clients retry reads after `Unavailable`.
    pub learner_refusal_code: Code,
    /// Whether client requests are refused on the peer port.
    pub keeps_clients_from_peers: bool,
    /// Whether the operations of a transaction are checked in order, and a put's lease before its
    /// key. 3.5.1 checks all puts before any range.
    pub checks_txns_in_order: bool,
    /// Whether a range with an invalid sort order or sort target is rejected.
    pub checks_sorting: bool,
    /// Whether canceling a downgrade succeeds when none is in progress.
    pub forgives_idle_cancels: bool,
    /// Whether a progress request is answered only if all watchers on the stream are synced.
    /// Watchers that start at a future revision also get no periodic progress notifications.
    pub waits_to_tell_progress: bool,
    /// Whether an auth token may have the prefix `Bearer`.
    pub knows_bearers: bool,
    /// Whether a compaction retains the tombstones at the compacted revision, and `HashKV` accepts
    /// that revision.
    pub keeps_last_tombstones: bool,
    /// Whether `HashKV` can respond with the hashes recorded during recent compactions.
    pub remembers_hashes: bool,
    /// Whether a watch with a negative start revision is rejected.
    pub refuses_negative_starts: bool,
    /// Whether a client resumes a broken watch at the revision after the last progress
    /// notification. The 3.5 client resumes at the notified revision itself.
    pub resumes_after_notices: bool,
    /// Whether the in-memory Raft log is compacted every 100 entries, not only when a snapshot is
    /// taken.
    pub forgets_log_early: bool,
    /// Whether a graceful shutdown finishes in-flight calls and waits for open streams. 3.5
    /// disconnects all clients immediately.
    pub answers_before_it_ends: bool,
}

static V3_5: Quirks = quirks_of_real_release(false);
static V3_7: Quirks = quirks_of_real_release(true);

const fn quirks_of_real_release(is_v3_7: bool) -> Quirks {
    Quirks {
        tells_storage: is_v3_7,
        tells_hash_revision: is_v3_7,
        keys_without_lease: is_v3_7,
        sorts_by_patterns: is_v3_7,
        alarms_keep_rights: is_v3_7,
        charges_writes_alone: is_v3_7,
        guards_all_calls: is_v3_7,
        translates_refusals: is_v3_7,
        checks_granted_ranges: is_v3_7,
        tells_root_rights: is_v3_7,
        checks_inner_txns: is_v3_7,
        checks_all_ranges: is_v3_7,
        forgets_idle_tokens: is_v3_7,
        explains_refused_watches: is_v3_7,
        answers_downgrades: is_v3_7,
        adds_with_a_quorum: is_v3_7,
        follows_downgrades: is_v3_7,
        shortens_versions: is_v3_7,
        updated_learners_stay: is_v3_7,
        promotes_for_members: is_v3_7,
        stores_changed_members: is_v3_7,
        trims_messages: is_v3_7,
        tells_deadlines: is_v3_7,
        learner_refusal_code: if is_v3_7 {
            Code::FailedPrecondition
        } else {
            Code::Unavailable
        },
        keeps_clients_from_peers: is_v3_7,
        checks_txns_in_order: is_v3_7,
        checks_sorting: is_v3_7,
        forgives_idle_cancels: is_v3_7,
        waits_to_tell_progress: is_v3_7,
        knows_bearers: is_v3_7,
        keeps_last_tombstones: is_v3_7,
        remembers_hashes: is_v3_7,
        refuses_negative_starts: is_v3_7,
        resumes_after_notices: is_v3_7,
        forgets_log_early: is_v3_7,
        answers_before_it_ends: is_v3_7,
    }
}

impl Quirks {
    pub const fn for_release(release: Release) -> &'static Self {
        match release {
            Release::V3_5 => &V3_5,
            Release::V3_7 => &V3_7,
        }
    }

    /// Returns how many of the current `voters` must be healthy before a member can be added. The
    /// new member is assumed to be down.
    pub const fn healthy_voters_needed_to_add(&self, voters: u32) -> u32 {
        match self.adds_with_a_quorum && voters > 1 {
            true => voters.div_ceil(2) + 1,
            false => voters,
        }
    }
}
