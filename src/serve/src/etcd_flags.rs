//! Applies the flags that are named after etcd's, with etcd's rules for special and invalid values.

use std::time::Duration;

use anyhow::{Result, anyhow, ensure};
use etcd::AutoCompaction;
use sim::Config;
use units::{Micros, golang::Nanos};

use crate::args::EtcdFlags;

/// The shortest progress notification interval (`minWatchProgressInterval`).
const MIN_WATCH_PROGRESS: Micros = Micros::from_ms(100);

/// The longest election timeout (`maxElectionMs`).
const MAX_ELECTION_TIMEOUT: Micros = Micros::from_secs(50);

impl EtcdFlags {
    pub(crate) fn apply_to(&self, config: &mut Config) -> Result<()> {
        fn set<T>(setting: &mut T, value: Option<T>) {
            if let Some(value) = value {
                *setting = value;
            }
        }
        set(&mut config.token, self.initial_cluster_token.clone());
        let compaction = [&self.auto_compaction_mode, &self.auto_compaction_retention];
        let compaction = AutoCompaction::from_flags(compaction.map(Option::as_deref));
        set(
            &mut config.auto_compaction,
            compaction.map_err(|error| anyhow!(error))?,
        );
        let (flags, defaults) = (&mut config.flags, etcd::Flags::default());
        let milliseconds = |count: u32| Micros::from_ms(count.into());
        set(
            &mut flags.heartbeat,
            self.heartbeat_interval.map(milliseconds),
        );
        set(&mut flags.election, self.election_timeout.map(milliseconds));
        set(&mut flags.pre_vote, self.pre_vote);
        set(&mut flags.tick_advance, self.initial_election_tick_advance);
        set(&mut flags.snapshot_count, self.snapshot_count);
        set(&mut flags.catch_up_entries, self.snapshot_catchup_entries);
        set(
            &mut flags.max_txn_ops,
            self.max_txn_ops.map(|count| count as usize),
        );
        set(
            &mut flags.request_bytes_max,
            self.max_request_bytes.map(|bytes| bytes as usize),
        );
        let quota = self.quota_backend_bytes.map(u64::try_from);
        set(
            &mut flags.quota_bytes,
            quota.map(|bytes| bytes.unwrap_or(u64::MAX)),
        );
        let token_ttl = self.auth_token_ttl.map(|seconds| match seconds {
            0 => defaults.auth_token_ttl,
            _ => Micros::from_secs(seconds.into()),
        });
        set(&mut flags.auth_token_ttl, token_ttl);
        if let Some(text) = &self.watch_progress_notify_interval {
            let interval = parse_duration("--watch-progress-notify-interval", text)?;
            flags.watch_progress = match u64::try_from(interval.as_micros())? {
                _ if interval.is_zero() => defaults.watch_progress,
                micros => Micros(micros).max(MIN_WATCH_PROGRESS),
            };
        }
        if self.heartbeat_interval.or(self.election_timeout).is_some() {
            let (heartbeat, election) = (flags.heartbeat, flags.election);
            ensure!(
                heartbeat > Micros::ZERO,
                "--heartbeat-interval must be greater than 0"
            );
            ensure!(
                heartbeat.0.saturating_mul(5) <= election.0,
                "--election-timeout must be at least 5 times --heartbeat-interval"
            );
            ensure!(
                election <= MAX_ELECTION_TIMEOUT,
                "--election-timeout must be at most 50000"
            );
        }
        Ok(())
    }

    /// Returns the shortest time that a client may leave between its pings.
    pub(crate) fn min_ping_interval(&self) -> Result<Duration> {
        let text = self.grpc_keepalive_min_time.as_deref().unwrap_or("5s");
        // With 0, etcd sets no policy, and gRPC's stricter default applies.
        Ok(match parse_duration("--grpc-keepalive-min-time", text)? {
            Duration::ZERO => Duration::from_secs(300),
            interval => interval,
        })
    }
}

/// Parses a Go duration such as `1m30s`. Like etcd, it treats a negative one as 0.
fn parse_duration(flag: &str, text: &str) -> Result<Duration> {
    let Nanos(nanos) = Nanos::parse(text.as_bytes()).map_err(|error| anyhow!("{flag}: {error}"))?;
    Ok(Duration::from_nanos(nanos.try_into().unwrap_or(0)))
}
