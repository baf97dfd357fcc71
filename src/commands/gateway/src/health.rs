//! `/version`, `/health` and `/metrics`, from what a member says of itself. It must not know HTTP.

use std::fmt::Write as _;

use etcd::api::{self, Durations, Error, Metrics, Request, StatusResponse};

use units::{Micros, Release};

use super::manner::Manner;
use super::plain::values;
use super::reply::{BodyKind, Reply, description};

/// What `/health` is asked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Checkup {
    /// Alarms that don't count.
    excluded: Vec<String>,
    /// Whether the member is asked about itself and not about its cluster.
    pub(super) alone: bool,
}

impl Checkup {
    /// Reads what stands after the `?`.
    pub(super) fn read(manner: &Manner, query: &str) -> Self {
        let excluded = values(query, "exclude").filter(|name| !name.is_empty());
        let alone = values(query, "serializable").next();
        Self {
            excluded: excluded.collect(),
            alone: manner.probes && alone.as_deref() == Some("true"),
        }
    }
}

/// `/version`.
pub(super) fn version(manner: &Manner, release: Release, status: &StatusResponse) -> Reply {
    let server = &status.version;
    // Members that tell their storage's version keep it at the cluster's.
    let cluster = match status.storage_version.as_str() {
        "" => release.cluster_version(),
        version => version,
    };
    let storage = match status.storage_version.as_str() {
        _ if !manner.tells_storage => String::new(),
        "" => ",\"storage\":\"unknown\"".to_owned(),
        version => format!(",\"storage\":\"{version}\""),
    };
    let json = format!("{{\"etcdserver\":\"{server}\",\"etcdcluster\":\"{cluster}\"{storage}}}");
    Reply::of(200, BodyKind::Json, json)
}

/// What is wrong with a member that needs no read to know it. Without probes an alarm's name is
/// passed over once: of two members with the same alarm the second one counts.
pub(super) fn of_status(
    manner: &Manner,
    status: &StatusResponse,
    checkup: Checkup,
) -> Option<Reply> {
    let mut excluded = checkup.excluded;
    for error in &status.errors {
        let Some((_, alarm)) = error.split_once("alarm:") else {
            continue;
        };
        let alarm = alarm.trim();
        match excluded.iter().position(|name| name == alarm) {
            Some(_) if manner.probes => {}
            Some(place) => {
                excluded.remove(place);
            }
            None => return Some(ill(&format!("ALARM {alarm}"))),
        }
    }
    (status.leader == 0 && !checkup.alone).then(|| ill("RAFT NO LEADER"))
}

/// The read that a healthy member answers.
pub(super) fn read(alone: bool) -> Request {
    Request::Health(api::RangeRequest {
        key: bytes::Bytes::from_static(b"\0"),
        limit: 1,
        keys_only: true,
        serializable: alone,
        ..Default::default()
    })
}

/// Whether it was answered: whoever asks, the member reads for itself.
pub(super) const fn was_read(error: Option<&Error>) -> bool {
    use Error::{InvalidAuthToken, PermissionDenied, UserEmpty};
    matches!(
        error,
        None | Some(UserEmpty | PermissionDenied | InvalidAuthToken)
    )
}

/// What its answer means.
pub(super) fn of_read(error: Option<&Error>) -> Reply {
    match error.filter(|error| !was_read(Some(error))) {
        None => {
            let json = "{\"health\":\"true\",\"reason\":\"\"}".to_owned();
            Reply::of(200, BodyKind::Guessed, json)
        }
        Some(error) => ill(&format!("RANGE ERROR:{}", description(error))),
    }
}

fn ill(reason: &str) -> Reply {
    Reply::text(
        503,
        &format!("{{\"health\":\"false\",\"reason\":\"{reason}\"}}"),
    )
}

/// A few of `/metrics`, in etcd's names and words.
pub(super) fn metrics(manner: &Manner, metrics: &Metrics) -> Reply {
    let Metrics { status, log_syncs } = metrics;
    let member = status.header.map_or(0, |header| header.member_id);
    let leads = status.leader == member && member != 0;
    let gauges: [(&str, &str, &str, u64); 7] = [
        (
            "etcd_mvcc_db_total_size_in_bytes",
            "gauge",
            "Total size of the underlying database physically allocated in bytes.",
            status.db_size.cast_unsigned(),
        ),
        (
            "etcd_mvcc_db_total_size_in_use_in_bytes",
            "gauge",
            "Total size of the underlying database logically in use in bytes.",
            status.db_size_in_use.cast_unsigned(),
        ),
        (
            "etcd_server_has_leader",
            "gauge",
            "Whether or not a leader exists. 1 is existence, 0 is not.",
            u64::from(status.leader != 0),
        ),
        (
            "etcd_server_is_leader",
            "gauge",
            "Whether or not this member is a leader. 1 if is, 0 otherwise.",
            u64::from(leads),
        ),
        (
            "etcd_server_is_learner",
            "gauge",
            "Whether or not this member is a learner. 1 if is, 0 otherwise.",
            u64::from(status.is_learner),
        ),
        (
            "etcd_server_proposals_applied_total",
            "gauge",
            "The total number of consensus proposals applied.",
            status.raft_applied_index,
        ),
        (
            "etcd_server_proposals_committed_total",
            "gauge",
            "The total number of consensus proposals committed.",
            status.raft_index,
        ),
    ];
    let mut out = histogram(
        "etcd_disk_wal_fsync_duration_seconds",
        "The latency distributions of fsync called by WAL.",
        log_syncs,
    );
    for (name, kind, help, value) in gauges {
        let value = scientific(value);
        let text = format_args!("# HELP {name} {help}\n# TYPE {name} {kind}\n{name} {value}\n");
        out.write_fmt(text).expect("a String takes every write");
    }
    let kind = if manner.tells_escaping {
        "text/plain; version=0.0.4; charset=utf-8; escaping=underscores"
    } else {
        "text/plain; version=0.0.4; charset=utf-8"
    };
    Reply::of(200, BodyKind::Chunked(kind), out)
}

/// A histogram as Prometheus writes it.
fn histogram(name: &str, help: &str, durations: &Durations) -> String {
    let mut out = format!("# HELP {name} {help}\n# TYPE {name} histogram\n");
    let bounds = durations.up_to();
    let bounds = bounds.map(|(bound, count)| (seconds(bound), count));
    let all = durations.count();
    for (bound, count) in bounds.chain(Some(("+Inf".to_owned(), all))) {
        out += &format!("{name}_bucket{{le=\"{bound}\"}} {}\n", scientific(count));
    }
    let sum = seconds(durations.sum());
    out + &format!("{name}_sum {sum}\n{name}_count {}\n", scientific(all))
}

/// Seconds as Go writes a float of some milliseconds or more.
pub(super) fn seconds(span: Micros) -> String {
    let (whole, rest) = (span.0 / 1_000_000, span.0 % 1_000_000);
    let text = format!("{whole}.{rest:06}");
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// A whole number as Go writes a float: from a million on in powers of ten.
pub(super) fn scientific(value: u64) -> String {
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
