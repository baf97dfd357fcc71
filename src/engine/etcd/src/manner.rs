//! Where the releases of etcd's server do otherwise, a named rule each.

use units::Release;

/// The rules of one release.
#[derive(Debug, PartialEq, Eq)]
pub struct Manner {
    /// The backend says which version's layout it has, and answers tell it.
    pub tells_storage: bool,
    /// `HashKV` tells up to which revision it hashed.
    pub tells_hash_revision: bool,
    /// A range without values has no leases either, unless it is sorted by value.
    pub keys_without_lease: bool,
    /// Ranges are sorted by Go's newer algorithm, which leaves equal pairs in another order.
    pub sorts_by_patterns: bool,
    /// While an alarm is raised, rights and quota are looked at as ever.
    pub alarms_keep_rights: bool,
    /// What writes nothing needs no room, and transactions within a transaction do.
    pub charges_writes_alone: bool,
    /// While rights are checked every call wants a login, and what is root's affair, root.
    pub guards_all_calls: bool,
    /// A maintenance call is refused in the words of any other.
    pub translates_refusals: bool,
    /// A permission can't be granted for a range that ends before it begins.
    pub checks_granted_ranges: bool,
    /// Role root is told as what it may do: everything.
    pub tells_root_rights: bool,
    /// Rights are looked at in transactions within a transaction, and for what a put in one
    /// asks for beside writing.
    pub checks_inner_txns: bool,
    /// Members at which nobody waits for a transaction check its ranges all the same.
    pub checks_all_ranges: bool,
    /// While rights aren't checked, nobody looks at a token.
    pub forgets_idle_tokens: bool,
    /// A refused watch is told why, and one without an end is looked at as a whole.
    pub explains_refused_watches: bool,
    /// Whoever begins or ends a downgrade hears of it.
    pub answers_downgrades: bool,
    /// A member is added while a quorum of the cluster with it has been connected for a while;
    /// 3.5.1 wants all voters to have been.
    pub adds_with_a_quorum: bool,
    /// The cluster's version, and the storage's, go down as soon as a downgrade begins, and up
    /// again when it is called off; 3.5.1 waits for members of the other version.
    pub follows_downgrades: bool,
    /// A downgrade's answer names the cluster's version without a patch level (`version.Cluster`).
    pub shortens_versions: bool,
    /// A learner that gets other addresses stays a learner.
    pub updated_learners_stay: bool,
    /// A member may ask the leader for a promotion while rights are checked.
    pub promotes_for_members: bool,
    /// The backend holds members as they are now; 3.5.1 writes each only once.
    pub stores_changed_members: bool,
    /// A message told as text has no blank at its end.
    pub trims_messages: bool,
    /// A member whose patience ends says so by the code of a deadline, which makes clientv3 ask
    /// again for as long as its caller waits.
    pub tells_deadlines: bool,
    /// Where members talk to each other no client is served.
    pub keeps_clients_from_peers: bool,
    /// What a transaction does is checked in its order, and a put's lease before its key.
    pub checks_txns_in_order: bool,
    /// An order or a field to sort by that doesn't exist is refused.
    pub checks_sorting: bool,
    /// A downgrade that isn't under way can be called off.
    pub forgives_idle_cancels: bool,
    /// Who asks how far a stream is hears of it once all its watchers are in step.
    pub waits_to_tell_progress: bool,
    /// A token may follow the word `Bearer`.
    pub knows_bearers: bool,
    /// A compaction leaves the tombstones of its own revision, which can still be hashed.
    pub keeps_last_tombstones: bool,
    /// A member remembers the hash of what each compaction found, and answers with it.
    pub remembers_hashes: bool,
    /// No watch begins before the first revision.
    pub refuses_negative_starts: bool,
    /// A watch that breaks after a progress notice goes on from the revision after it; 3.5's
    /// client from the notice's own.
    pub resumes_after_notices: bool,
    /// The log before a tail is forgotten every 100 entries, not with a snapshot alone.
    pub forgets_log_early: bool,
    /// A member that starts serves clients before it has told the cluster of itself, and one that
    /// was removed runs on when it is started again. No etcd does; old visits rest on it.
    pub serves_unpublished: bool,
    /// A lease that is still there after 3 s is revoked again. That is the lessor's own default,
    /// which no server uses; old visits rest on it.
    pub revokes_again_early: bool,
    /// Clients never leave a member that is stopped; old visits rest on it too.
    pub waits_for_frozen: bool,
    /// A member that is asked to end answers what is under way, and waits for open streams; 3.5
    /// cuts off all its clients at once.
    pub answers_before_it_ends: bool,
    /// A member that is asked to end is killed. No etcd is; old visits rest on it.
    pub dies_when_asked: bool,
    /// A member hears what was on its way to the process before it. No connection lasts so long;
    /// old visits rest on it.
    pub hears_the_dead: bool,
    /// A follower sends each of its answers to the leader's entries. etcd sends the last of those
    /// that are ready together; old visits rest on it.
    pub sends_every_answer: bool,
}

static V3_5: Manner = rules(false);
static V3_7: Manner = rules(true);
static UNNAMED: Manner = Manner {
    serves_unpublished: true,
    revokes_again_early: true,
    waits_for_frozen: true,
    dies_when_asked: true,
    hears_the_dead: true,
    sends_every_answer: true,
    ..rules(false)
};

const fn rules(newer: bool) -> Manner {
    Manner {
        tells_storage: newer,
        tells_hash_revision: newer,
        keys_without_lease: newer,
        sorts_by_patterns: newer,
        alarms_keep_rights: newer,
        charges_writes_alone: newer,
        guards_all_calls: newer,
        translates_refusals: newer,
        checks_granted_ranges: newer,
        tells_root_rights: newer,
        checks_inner_txns: newer,
        checks_all_ranges: newer,
        forgets_idle_tokens: newer,
        explains_refused_watches: newer,
        answers_downgrades: newer,
        adds_with_a_quorum: newer,
        follows_downgrades: newer,
        shortens_versions: newer,
        updated_learners_stay: newer,
        promotes_for_members: newer,
        stores_changed_members: newer,
        trims_messages: newer,
        tells_deadlines: newer,
        keeps_clients_from_peers: newer,
        checks_txns_in_order: newer,
        checks_sorting: newer,
        forgives_idle_cancels: newer,
        waits_to_tell_progress: newer,
        knows_bearers: newer,
        keeps_last_tombstones: newer,
        remembers_hashes: newer,
        refuses_negative_starts: newer,
        resumes_after_notices: newer,
        forgets_log_early: newer,
        serves_unpublished: false,
        revokes_again_early: false,
        waits_for_frozen: false,
        answers_before_it_ends: newer,
        dies_when_asked: false,
        hears_the_dead: false,
        sends_every_answer: false,
    }
}

impl Manner {
    pub const fn of(release: Release) -> &'static Self {
        match release {
            Release::V3_5 => &V3_5,
            Release::V3_7 => &V3_7,
            Release::Unnamed => &UNNAMED,
        }
    }

    /// How many of so many voters must have been connected for a while before another member is
    /// added, which counts as one that is down.
    pub const fn healthy_to_add(&self, voters: u32) -> u32 {
        match self.adds_with_a_quorum && voters > 1 {
            true => voters.div_ceil(2) + 1,
            false => voters,
        }
    }
}
