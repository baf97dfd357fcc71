//! The generator's approximate model of the cluster state. An error in the model only makes a
//! command less meaningful.

use super::rng::SessionRng;

/// The pool from which each session picks its keys.
const KEYS: [&[u8]; 24] = [
    b"a",
    b"a",
    b"b",
    b"ab",
    b"abc",
    b"b1",
    b"c",
    b"foo",
    b"foo",
    b"foo1",
    b"foo2",
    b"fop",
    b"k",
    b"/",
    b"/app/a",
    b"/app/b",
    b"/app/b/c",
    b"a b",
    b"it's",
    b"say \"x\"",
    "schl\u{fc}ssel".as_bytes(),
    "\u{952e}".as_bytes(),
    b"\xff",
    b"line\nbreak",
];

/// Whether a member is running, killed, paused, or running but cut off from the leader.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum MemberState {
    Up,
    Killed,
    Paused,
    CutOff,
}

/// The generator's approximate model of the keys, leases, users, jobs and members in a session.
pub(super) struct SessionModel {
    /// The keys that this session uses.
    pub(super) keys: Vec<&'static [u8]>,
    /// The key most recently substituted into a command pattern.
    pub(super) last_key: &'static [u8],
    /// An estimate of the store's current revision.
    pub(super) revision: u64,
    /// An estimate of the last compacted revision.
    pub(super) compacted: u64,
    /// Whether the script variable `$R` holds a captured revision.
    pub(super) revision_captured: bool,
    /// The leases as commands refer to them: a variable such as `$L1`, or an explicit ID in hex.
    pub(super) leases: Vec<String>,
    /// The number of leases granted with a server-chosen ID and captured in a variable.
    pub(super) granted_count: usize,
    /// Whether stored data or responses may contain values that differ between runs, such as random
    /// IDs.
    pub(super) has_random_ids: bool,
    /// The number of commands started in the background so far.
    pub(super) jobs_started: usize,
    /// The names of the background watches that are still running.
    pub(super) jobs: Vec<String>,
    /// Whether a command added the `root` role. If the role exists, the root user must be granted
    /// it before `auth enable`.
    pub(super) has_root_role: bool,
    /// Whether the `root` user exists.
    pub(super) has_root_user: bool,
    /// Whether authentication is enabled.
    pub(super) auth_enabled: bool,
    /// Whether the script variable `$T` holds the root user's auth token.
    pub(super) has_token: bool,
    /// Whether the test users and roles have been created.
    pub(super) has_users: bool,
    /// Whether the session has already waited for a lease to expire. This takes real time, so it is
    /// done only once.
    pub(super) lease_expiry_tested: bool,
    /// Whether the session has already added a learner, which is done only once.
    pub(super) learner_tested: bool,
    /// Whether the members have a small backend quota that has not been exceeded yet.
    pub(super) has_small_quota: bool,
    /// Whether a member has failed since the session last waited for its watches to reconnect.
    pub(super) member_failed: bool,
    /// Whether a new leader may have reset the lease expiry times. Leases with equal TTLs are then
    /// listed in an unspecified order.
    pub(super) leader_changed: bool,
    /// The state of each member, starting with member 1.
    pub(super) members: [MemberState; 3],
}

impl SessionModel {
    /// Creates the model of an empty cluster and picks the session's keys.
    pub(super) fn new(rng: &mut SessionRng) -> Self {
        Self {
            keys: (0..7).map(|_| rng.choose(&KEYS)).collect(),
            last_key: b"a",
            revision: 1,
            compacted: 0,
            revision_captured: false,
            has_small_quota: false,
            leases: Vec::new(),
            granted_count: 0,
            has_random_ids: false,
            jobs_started: 0,
            jobs: Vec::new(),
            has_root_role: false,
            has_root_user: false,
            auth_enabled: false,
            has_token: false,
            has_users: false,
            lease_expiry_tested: false,
            learner_tested: false,
            member_failed: false,
            leader_changed: false,
            members: [MemberState::Up; 3],
        }
    }

    /// Returns the etcdctl flag that authenticates as root, or an empty string if auth is disabled.
    pub(super) const fn root_user_flag(&self) -> &'static str {
        if self.auth_enabled {
            " --user root:pw"
        } else {
            ""
        }
    }

    /// Returns whether member 1, the default endpoint, is running.
    pub(super) fn is_first_member_up(&self) -> bool {
        self.members[0] == MemberState::Up
    }

    /// Returns whether a member is cut off from the leader.
    pub(super) fn is_partitioned(&self) -> bool {
        self.members.contains(&MemberState::CutOff)
    }

    /// Returns the one-based numbers of the running members.
    pub(super) fn running_members(&self) -> Vec<usize> {
        (1..=3)
            .filter(|number| self.members[number - 1] == MemberState::Up)
            .collect()
    }
}
