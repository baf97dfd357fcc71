//! Builds the response to `/metrics`: the subset of etcd's metrics that the simulator measures, with
//! their real names and help texts.

use ctl::context::JobContext;
use etcd::api::{Durations, Metrics};
use units::{Arrange, Micros};

use super::{
    quirks::Quirks,
    reply::{BodyKind, Reply},
};

pub(super) fn metrics_reply(context: &JobContext, metrics: &Metrics) -> Reply {
    let mut families = basic_families(metrics);
    families.extend(further_families(context, metrics));
    // Prometheus sorts by name, which follows the same prefix in every family.
    families.arrange();
    let kind = if Quirks::for_release(context.release).reports_metric_escaping {
        "text/plain; version=0.0.4; charset=utf-8; escaping=underscores"
    } else {
        "text/plain; version=0.0.4; charset=utf-8"
    };
    Reply::new(200, BodyKind::Chunked(kind), families.concat())
}

#[rustfmt::skip]
fn basic_families(metrics: &Metrics) -> Vec<String> {
    let status = &metrics.status;
    let member = status.header.map_or(0, |header| header.member_id);
    let is_leader = status.leader == member && member != 0;
    vec![
        format_histogram("etcd_disk_wal_fsync_duration_seconds", "The latency distributions of fsync called by WAL.", &metrics.log_syncs),
        gauge("etcd_mvcc_db_total_size_in_bytes", "Total size of the underlying database physically allocated in bytes.", status.db_size.cast_unsigned()),
        gauge("etcd_mvcc_db_total_size_in_use_in_bytes", "Total size of the underlying database logically in use in bytes.", status.db_size_in_use.cast_unsigned()),
        gauge("etcd_server_has_leader", "Whether or not a leader exists. 1 is existence, 0 is not.", u64::from(status.leader != 0)),
        gauge("etcd_server_is_leader", "Whether or not this member is a leader. 1 if is, 0 otherwise.", u64::from(is_leader)),
        gauge("etcd_server_is_learner", "Whether or not this member is a learner. 1 if is, 0 otherwise.", u64::from(status.is_learner)),
        gauge("etcd_server_proposals_applied_total", "The total number of consensus proposals applied.", status.raft_applied_index),
        gauge("etcd_server_proposals_committed_total", "The total number of consensus proposals committed.", status.raft_index),
    ]
}

#[rustfmt::skip]
fn further_families(context: &JobContext, metrics: &Metrics) -> Vec<String> {
    let header = metrics.status.header.unwrap_or_default();
    let compact_revision = u64::try_from(metrics.compact_revision);
    let compact_revision = compact_revision.map_or_else(|_| "-1".to_owned(), format_go_float);
    let cluster_version = context.release.cluster_version().trim_end_matches(".0");
    vec![
        labeled("etcd_cluster_version", "Which version is running. 1 for 'cluster_version' label with current cluster version", "cluster_version", cluster_version),
        format_family("etcd_debugging_mvcc_compact_revision", "The revision of the last compaction in store.", "gauge", "", &compact_revision),
        gauge("etcd_debugging_mvcc_current_revision", "The current revision of store.", header.revision.cast_unsigned()),
        gauge("etcd_debugging_mvcc_keys_total", "Total number of keys.", metrics.keys),
        gauge("etcd_debugging_mvcc_slow_watcher_total", "Total number of unsynced slow watchers.", metrics.slow_watchers),
        gauge("etcd_debugging_mvcc_watch_stream_total", "Total number of watch streams.", metrics.watch_streams),
        gauge("etcd_debugging_mvcc_watcher_total", "Total number of watchers.", metrics.watchers),
        labeled("etcd_server_id", "Server or member ID in hexadecimal format. 1 for 'server_id' label with current ID.", "server_id", &format!("{:x}", header.member_id)),
        counter("etcd_server_leader_changes_seen_total", "The number of leader changes seen.", metrics.counters.leader_changes),
        counter("etcd_server_proposals_failed_total", "The total number of failed proposals seen.", metrics.counters.failed_proposals),
        gauge("etcd_server_proposals_pending", "The current number of pending proposals to commit.", metrics.pending_proposals),
        gauge("etcd_server_quota_backend_bytes", "Current backend storage quota size in bytes.", metrics.quota_bytes),
        labeled("etcd_server_version", "Which version is running. 1 for 'server_version' label with current version.", "server_version", &metrics.status.version),
    ]
}

fn gauge(name: &str, help: &str, value: u64) -> String {
    format_family(name, help, "gauge", "", &format_go_float(value))
}

fn counter(name: &str, help: &str, value: u64) -> String {
    format_family(name, help, "counter", "", &format_go_float(value))
}

/// Formats a gauge that is always 1, and carries its information in a label.
fn labeled(name: &str, help: &str, label: &str, value: &str) -> String {
    format_family(
        name,
        help,
        "gauge",
        &format!("{{{label}=\"{value}\"}}"),
        "1",
    )
}

fn format_family(name: &str, help: &str, kind: &str, labels: &str, value: &str) -> String {
    format!("# HELP {name} {help}\n# TYPE {name} {kind}\n{name}{labels} {value}\n")
}

/// Formats a histogram in the Prometheus text format.
fn format_histogram(name: &str, help: &str, durations: &Durations) -> String {
    let mut out = format!("# HELP {name} {help}\n# TYPE {name} histogram\n");
    let bounds = durations.cumulative_buckets();
    let bounds = bounds.map(|(bound, count)| (format_seconds(bound), count));
    let total = durations.count();
    for (bound, count) in bounds.chain(Some(("+Inf".to_owned(), total))) {
        out += &format!(
            "{name}_bucket{{le=\"{bound}\"}} {}\n",
            format_go_float(count)
        );
    }
    let sum = format_seconds(durations.sum());
    out + &format!(
        "{name}_sum {sum}\n{name}_count {}\n",
        format_go_float(total)
    )
}

/// Formats a duration in seconds without trailing zeros. For a few milliseconds or more, this
/// matches how Go formats a float.
fn format_seconds(duration: Micros) -> String {
    let (whole, micros) = (duration.0 / 1_000_000, duration.0 % 1_000_000);
    let text = format!("{whole}.{micros:06}");
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// Formats an integer as Go formats a float, in scientific notation from one million up.
pub(super) fn format_go_float(value: u64) -> String {
    let digits = value.to_string();
    let power = digits.len() - 1;
    if value < 1_000_000 {
        return digits;
    }
    let (first, rest) = digits.split_at(1);
    let rest = rest.trim_end_matches('0');
    let point = if rest.is_empty() { "" } else { "." };
    format!("{first}{point}{rest}e+{power:02}")
}
