//! Server settings, named after etcd's flags and with etcd 3.5's defaults.

use super::Quirks;
use units::{Micros, Release};

/// The server flags that affect the simulation (`server/embed/config.go`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Flags {
    /// The etcd release that the members run.
    pub release: Release,
    /// The duration of one Raft tick (`--heartbeat-interval`).
    pub heartbeat: Micros,
    /// The election timeout (`--election-timeout`).
    pub election: Micros,
    /// Whether the pre-vote phase is enabled (`--pre-vote`).
    pub pre_vote: bool,
    /// Whether to follow the Raft paper where etcd differs from it: no pre-vote, no quorum check by
    /// the leader, and a log that starts empty. Real etcd has no such mode.
    pub paper: bool,
    /// Whether members start an election when their election timer expires. Always true in real
    /// etcd.
    pub campaigns: bool,
    /// Whether a starting member fast-forwards its election timer
    /// (`--initial-election-tick-advance`).
    pub tick_advance: bool,
    /// The number of applied entries between snapshots (`--snapshot-count`). 0 selects the
    /// release's default.
    pub snapshot_count: u64,
    /// The number of entries retained before a snapshot so that slow followers can catch up.
    pub catch_up_entries: u64,
    /// The maximum size of a request in bytes (`--max-request-bytes`).
    pub request_bytes_max: usize,
    /// The maximum number of comparisons, or of operations in one branch of a transaction
    /// (`--max-txn-ops`). A nested transaction gets only what its parents leave unused.
    pub max_txn_ops: usize,
    /// The time after which an unused auth token expires (`--auth-token-ttl`).
    pub auth_token_ttl: Micros,
    /// The backend quota (`--quota-backend-bytes`). 0 selects the default, and `u64::MAX` disables
    /// the quota.
    pub quota_bytes: u64,
    /// The interval between progress notifications to idle watchers that requested them
    /// (`--watch-progress-notify-interval`).
    pub watch_progress: Micros,
    /// The method used to confirm linearizable reads (Raft's `ReadOnlyOption`, which etcd never
    /// sets).
    pub read_only: raft::ReadOnly,
    /// The maximum bytes of in-flight appends per peer, or 0 for no limit (`MaxInflightBytes`).
    pub inflight_bytes_max: usize,
    /// The maximum bytes of uncommitted proposals, or 0 for no limit (`MaxUncommittedEntriesSize`).
    pub uncommitted_bytes_max: usize,
    /// Whether log writes and applies run asynchronously in two queues (`AsyncStorageWrites`, which
    /// etcd never sets).
    pub async_storage: bool,
    /// Whether followers forward proposals to the leader (the inverse of
    /// `DisableProposalForwarding`).
    pub forward_proposals: bool,
    /// Whether a leader steps down when it is removed (`StepDownOnRemoval`, which etcd never sets).
    pub step_down_on_removal: bool,
    /// Whether the leader validates proposed configuration changes (the inverse of
    /// `DisableConfChangeValidation`).
    pub validate_changes: bool,
    /// The Raft safety rules that are enabled. A rule can be switched off to show what goes wrong
    /// without it.
    pub rules: raft::Rules,
}

/// The default backend quota, 2 GiB (`DefaultQuotaBytes`).
const DEFAULT_QUOTA_BYTES: u64 = 2 << 30;

/// The bytes by which a gRPC message may exceed `--max-request-bytes` (`grpcOverheadBytes`).
const GRPC_OVERHEAD_BYTES: usize = 512 * 1024;

impl Default for Flags {
    fn default() -> Self {
        Self {
            release: Release::default(),
            heartbeat: Micros::from_ms(100),
            election: Micros::from_ms(1_000),
            pre_vote: true,
            paper: false,
            campaigns: true,
            tick_advance: true,
            snapshot_count: 0,
            catch_up_entries: 5_000,
            request_bytes_max: 1_572_864,
            max_txn_ops: 128,
            auth_token_ttl: Micros::from_secs(300),
            quota_bytes: DEFAULT_QUOTA_BYTES,
            watch_progress: Micros::from_secs(600),
            read_only: raft::ReadOnly::Safe,
            inflight_bytes_max: 0,
            uncommitted_bytes_max: 0,
            async_storage: false,
            forward_proposals: true,
            step_down_on_removal: false,
            validate_changes: true,
            rules: raft::Rules::default(),
        }
    }
}

impl Flags {
    /// Returns the version-specific behavior of the configured release.
    pub const fn quirks(&self) -> &'static Quirks {
        Quirks::for_release(self.release)
    }

    /// Returns the number of applied entries between snapshots, using the release's default if none
    /// is set (`DefaultSnapshotCount`).
    pub const fn entries_between_snapshots(&self) -> u64 {
        match self.snapshot_count {
            0 if self.quirks().forgets_log_early => 10_000,
            0 => 100_000,
            count => count,
        }
    }

    /// Returns the election timeout in ticks.
    pub fn election_ticks(&self) -> u32 {
        u32::try_from(self.election.0 / self.heartbeat.0.max(1))
            .unwrap_or(u32::MAX)
            .max(1)
    }

    /// Returns the server-side request timeout: 5 s plus two election timeouts (`ReqTimeout`).
    pub const fn request_timeout(&self) -> Micros {
        Micros(5_000_000 + 2 * self.election.0)
    }

    /// Returns the time after which a member gives up connecting to a peer (`PeerDialTimeout`).
    pub const fn peer_dial_timeout(&self) -> Micros {
        Micros(1_000_000 + self.election.0)
    }

    /// Returns the size of the largest gRPC message that a member reads. Watch responses are split
    /// into fragments at the same size (`MaxRequestBytesWithOverhead`).
    pub const fn max_message_bytes(&self) -> usize {
        self.request_bytes_max.saturating_add(GRPC_OVERHEAD_BYTES)
    }

    /// Returns the effective backend quota in bytes.
    pub const fn quota(&self) -> u64 {
        match self.quota_bytes {
            0 => DEFAULT_QUOTA_BYTES,
            bytes => bytes,
        }
    }

    /// Returns the minimum lease TTL in seconds: 1.5 election timeouts, rounded up (`server.go`).
    pub fn minimum_ttl(&self) -> i64 {
        let ticks = u64::from(self.election_ticks()) * 3 / 2;
        (ticks * self.heartbeat.0).div_ceil(1_000_000).cast_signed()
    }

    /// Whether members run a pre-vote before they increase their term.
    pub const fn uses_pre_vote(&self) -> bool {
        self.pre_vote && !self.paper
    }

    /// Builds the Raft configuration for these flags.
    pub fn raft(&self) -> raft::Config {
        raft::Config {
            election_ticks: self.election_ticks(),
            pre_vote: self.uses_pre_vote(),
            check_quorum: !self.paper,
            campaigns: self.campaigns,
            paper: self.paper,
            inflight_bytes_max: self.inflight_bytes_max,
            uncommitted_bytes_max: self.uncommitted_bytes_max,
            read_only: self.read_only,
            async_storage: self.async_storage,
            forward_proposals: self.forward_proposals,
            step_down_on_removal: self.step_down_on_removal,
            validate_changes: self.validate_changes,
            rules: self.rules,
            ..raft::Config::default()
        }
    }
}
