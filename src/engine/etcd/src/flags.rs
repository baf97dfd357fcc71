//! A server's settings, by etcd's names, with etcd 3.5's defaults.

use super::Manner;
use units::{Micros, Release};

/// The flags that matter here (`server/embed/config.go`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Flags {
    /// Which etcd the members run.
    pub release: Release,
    /// `--heartbeat-interval`: one tick.
    pub heartbeat: Micros,
    /// `--election-timeout`.
    pub election: Micros,
    /// `--pre-vote`.
    pub pre_vote: bool,
    /// Raft as its paper has it, where etcd does otherwise: no pre-vote, leaders that never doubt
    /// themselves, and a log that begins empty. No etcd does.
    pub paper: bool,
    /// Members ask for votes when their election timers run out. Every etcd does.
    pub campaigns: bool,
    /// `--initial-election-tick-advance`.
    pub tick_advance: bool,
    /// `--snapshot-count`: applied entries between snapshots; 0 is the release's own number.
    pub snapshot_count: u64,
    /// Entries kept behind a snapshot for slow followers.
    pub catch_up_entries: u64,
    /// `--max-request-bytes`.
    pub request_bytes_max: usize,
    /// `--quota-backend-bytes`; 0 is the default, and the largest number is none.
    pub quota_bytes: u64,
    /// `--watch-progress-notify-interval`: how often a stream's idle watchers that asked for it are
    /// told of progress.
    pub watch_progress: Micros,
    /// How linearizable reads are confirmed (`ReadOnlyOption`, which no etcd sets).
    pub read_only: raft::ReadOnly,
    /// Bytes of appends under way to one peer; 0 is no limit (`MaxInflightBytes`).
    pub inflight_bytes_max: usize,
    /// Bytes of uncommitted proposals; 0 is no limit (`MaxUncommittedEntriesSize`).
    pub uncommitted_bytes_max: usize,
    /// Writes and applies as two queues (`AsyncStorageWrites`, which no etcd sets).
    pub async_storage: bool,
    /// A follower forwards proposals (`DisableProposalForwarding`).
    pub forward_proposals: bool,
    /// A removed leader steps down (`StepDownOnRemoval`, which no etcd sets).
    pub step_down_on_removal: bool,
    /// A leader checks changes of configuration (`DisableConfChangeValidation`).
    pub validate_changes: bool,
    /// Rules of Raft in force.
    pub rules: raft::Rules,
}

/// 2 GiB (`DefaultQuotaBytes`).
const QUOTA: u64 = 2 << 30;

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
            quota_bytes: QUOTA,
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
    /// How its release does things.
    pub const fn manner(&self) -> &'static Manner {
        Manner::of(self.release)
    }

    /// Applied entries between snapshots (`DefaultSnapshotCount`).
    pub const fn snapshot_every(&self) -> u64 {
        match self.snapshot_count {
            0 if self.manner().forgets_log_early => 10_000,
            0 => 100_000,
            count => count,
        }
    }

    /// Election timeout in ticks.
    pub fn election_ticks(&self) -> u32 {
        u32::try_from(self.election.0 / self.heartbeat.0.max(1))
            .unwrap_or(u32::MAX)
            .max(1)
    }

    /// How long a member tries to answer a request: 5 s and two election timeouts (`ReqTimeout`).
    pub const fn request_timeout(&self) -> Micros {
        Micros(5_000_000 + 2 * self.election.0)
    }

    /// Bytes that the backend may have.
    pub const fn quota(&self) -> u64 {
        match self.quota_bytes {
            0 => QUOTA,
            bytes => bytes,
        }
    }

    /// The shortest lease in seconds: 1.5 election timeouts, rounded up (`server.go`).
    pub fn minimum_ttl(&self) -> i64 {
        let ticks = u64::from(self.election_ticks()) * 3 / 2;
        (ticks * self.heartbeat.0).div_ceil(1_000_000).cast_signed()
    }

    /// Whether members ask for votes before they raise the term.
    pub const fn asks_first(&self) -> bool {
        self.pre_vote && !self.paper
    }

    /// What Raft is told.
    pub fn raft(&self) -> raft::Config {
        raft::Config {
            election_ticks: self.election_ticks(),
            pre_vote: self.asks_first(),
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
