//! Builds the responses of `/version` and `/health` from a member's status. This module must not
//! depend on the HTTP transport.

use etcd::api::{self, Error, Request, StatusResponse};

use units::Release;

use super::http_paths::query_values;
use super::quirks::Quirks;
use super::reply::{BodyKind, Reply, error_description};

/// The query parameters of a `/health` request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Checkup {
    /// The names of the alarms to ignore, from the `exclude` parameter.
    excluded_alarms: Vec<String>,
    /// Whether to check only this member, without requiring a leader or a quorum.
    pub(super) serializable: bool,
}

impl Checkup {
    /// Parses the query string of a `/health` request.
    pub(super) fn from_query(quirks: &Quirks, query: &str) -> Self {
        let excluded = query_values(query, "exclude").filter(|name| !name.is_empty());
        let serializable = query_values(query, "serializable").next();
        Self {
            excluded_alarms: excluded.collect(),
            serializable: quirks.has_probes && serializable.as_deref() == Some("true"),
        }
    }
}

/// Builds the response to `/version`.
pub(super) fn version_reply(quirks: &Quirks, release: Release, status: &StatusResponse) -> Reply {
    let server = &status.version;
    // Members that report a storage version keep it equal to the cluster version.
    let cluster = match status.storage_version.as_str() {
        "" => release.cluster_version(),
        version => version,
    };
    let storage = match status.storage_version.as_str() {
        _ if !quirks.reports_storage_version => String::new(),
        "" => ",\"storage\":\"unknown\"".to_owned(),
        version => format!(",\"storage\":\"{version}\""),
    };
    let json = format!("{{\"etcdserver\":\"{server}\",\"etcdcluster\":\"{cluster}\"{storage}}}");
    Reply::new(200, BodyKind::Json, json)
}

/// Returns an unhealthy `/health` response if the member's status shows an alarm or no leader.
/// Otherwise returns `None`, and the caller must go on to test the member with a range request.
///
/// In releases without `/livez` and `/readyz`, each excluded alarm name is skipped only once. If
/// two members have the same alarm, the second one still fails the check.
pub(super) fn reply_if_status_is_unhealthy(
    quirks: &Quirks,
    status: &StatusResponse,
    checkup: Checkup,
) -> Option<Reply> {
    let mut excluded = checkup.excluded_alarms;
    for error in &status.errors {
        let Some((_, alarm)) = error.split_once("alarm:") else {
            continue;
        };
        let alarm = alarm.trim();
        match excluded.iter().position(|name| name == alarm) {
            Some(_) if quirks.has_probes => {}
            Some(index) => {
                excluded.remove(index);
            }
            None => return Some(unhealthy_reply(&format!("ALARM {alarm}"))),
        }
    }
    (status.leader == 0 && !checkup.serializable).then(|| unhealthy_reply("RAFT NO LEADER"))
}

/// Returns the range request that a health check uses to test the member.
pub(super) fn health_check_read_request(serializable: bool) -> Request {
    Request::Health(api::RangeRequest {
        key: bytes::Bytes::from_static(b"\0"),
        limit: 1,
        keys_only: true,
        serializable,
        ..Default::default()
    })
}

/// Whether a health check's read succeeded. Auth errors count as success, because the member reads
/// on its own behalf, whoever the caller is.
pub(super) const fn health_check_read_succeeded(error: Option<&Error>) -> bool {
    use Error::{InvalidAuthToken, PermissionDenied, UserEmpty};
    matches!(
        error,
        None | Some(UserEmpty | PermissionDenied | InvalidAuthToken)
    )
}

/// Builds the `/health` response from the result of the health check's read.
pub(super) fn health_reply_from_read_result(error: Option<&Error>) -> Reply {
    match error.filter(|error| !health_check_read_succeeded(Some(error))) {
        None => {
            let json = "{\"health\":\"true\",\"reason\":\"\"}".to_owned();
            Reply::new(200, BodyKind::Guessed, json)
        }
        Some(error) => unhealthy_reply(&format!("RANGE ERROR:{}", error_description(error))),
    }
}

fn unhealthy_reply(reason: &str) -> Reply {
    Reply::plain_text(
        503,
        &format!("{{\"health\":\"false\",\"reason\":\"{reason}\"}}"),
    )
}
