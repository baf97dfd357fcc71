//! The `/livez` and `/readyz` probes, which report whether a member is running and whether it can
//! serve requests. This module must not depend on the HTTP transport.

use std::fmt::Write as _;

use etcd::api::{Error, StatusResponse};

use super::health::health_check_read_succeeded;
use super::http_paths::query_values;
use super::reply::{Reply, error_description};

/// One of the named checks that a probe runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Check {
    /// Passes if no member has a `CORRUPT` alarm.
    DataCorruption,
    /// Passes if the member can read its local data.
    SerializableRead,
    /// Passes if the member can complete a linearizable read.
    LinearizableRead,
    /// Passes if the member is not a learner.
    NonLearner,
}

/// The checks that `/livez` runs, with their names. Real etcd reports checks in Go's random map
/// order; this list and `READYZ_CHECKS` use the order in etcd's source code.
const LIVEZ_CHECKS: &[(&str, Check)] = &[("serializable_read", Check::SerializableRead)];
const READYZ_CHECKS: &[(&str, Check)] = &[
    ("data_corruption", Check::DataCorruption),
    ("serializable_read", Check::SerializableRead),
    ("linearizable_read", Check::LinearizableRead),
    ("non_learner", Check::NonLearner),
];

/// A `/livez` or `/readyz` request in progress: the selected checks and the error of each one that
/// failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Probe {
    checks: Vec<(&'static str, Check, Option<String>)>,
    /// Whether to list the checks even if they all pass.
    verbose: bool,
}

impl Probe {
    /// Selects the checks for a path and its query string. Returns `None` if the path is not a
    /// probe.
    pub(super) fn from_path(path: &str, query: &str) -> Option<Self> {
        let (all, suffix) = match path.strip_prefix("/livez") {
            Some(suffix) => (LIVEZ_CHECKS, suffix),
            None => (READYZ_CHECKS, path.strip_prefix("/readyz")?),
        };
        let is_selected = |name: &str| match suffix.strip_prefix('/') {
            Some(suffix) => suffix == name,
            None => !query_values(query, "exclude").any(|excluded| excluded == name),
        };
        let checks = all.iter().filter(|(name, _)| is_selected(name));
        let checks: Vec<_> = checks.map(|(name, check)| (*name, *check, None)).collect();
        if !suffix.is_empty() && (!suffix.starts_with('/') || checks.is_empty()) {
            return None;
        }
        let verbose = query_values(query, "verbose").next().is_some();
        Some(Self { checks, verbose })
    }

    /// Evaluates the checks that depend only on the member's status.
    pub(super) fn evaluate_status_checks(&mut self, status: &StatusResponse) {
        let is_corrupt = status
            .errors
            .iter()
            .any(|error| error.contains("alarm:CORRUPT"));
        for (_, check, failure) in &mut self.checks {
            *failure = match check {
                Check::DataCorruption if is_corrupt => Some("alarm activated: CORRUPT".to_owned()),
                Check::NonLearner if status.is_learner => {
                    Some("not supported for learner".to_owned())
                }
                _ => None,
            };
        }
    }

    /// Whether the probe includes the `linearizable_read` check, which needs a read from the
    /// member.
    pub(super) fn needs_linearizable_read(&self) -> bool {
        self.checks
            .iter()
            .any(|(_, check, _)| *check == Check::LinearizableRead)
    }

    /// Records the result of the `linearizable_read` check. A learner passes: real learners reject
    /// linearizable reads from clients, but do perform the probe's own read.
    pub(super) fn record_read_result(&mut self, error: Option<&Error>) {
        let succeeded = health_check_read_succeeded(error)
            || matches!(error, Some(Error::NotSupportedForLearner(_)));
        for (_, check, failure) in &mut self.checks {
            if *check == Check::LinearizableRead && !succeeded {
                *failure = error.map(error_description);
            }
        }
    }

    pub(super) fn to_reply(&self) -> Reply {
        let mut report = String::new();
        for (name, _, failure) in &self.checks {
            let written = match failure {
                Some(why) => writeln!(report, "[-]{name} failed: {why}"),
                None => writeln!(report, "[+]{name} ok"),
            };
            written.expect("writing to a String cannot fail");
        }
        if self.checks.iter().any(|(_, _, failure)| failure.is_some()) {
            return Reply::plain_text(503, &report);
        }
        let report = if self.verbose { report } else { String::new() };
        Reply::plain_text(200, &format!("{report}ok"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn readyz_lists_every_failed_check() {
        let status = StatusResponse {
            errors: vec!["memberID:7 alarm:CORRUPT".to_owned()],
            is_learner: true,
            ..Default::default()
        };
        let mut probe =
            Probe::from_path("/readyz", "exclude=serializable_read").expect("the path is a probe");
        probe.evaluate_status_checks(&status);
        assert!(probe.needs_linearizable_read());
        probe.record_read_result(Some(&Error::Timeout));
        let reply = probe.to_reply();
        let expected = "[-]data_corruption failed: alarm activated: CORRUPT\n\
                      [-]linearizable_read failed: etcdserver: request timed out\n\
                      [-]non_learner failed: not supported for learner\n\n";
        assert_eq!(String::from_utf8_lossy(&reply.body), expected);
        assert_eq!(reply.status, 503);
    }

    #[test]
    fn successful_probe_lists_checks_only_if_verbose() {
        let body_for = |query| {
            let mut probe = Probe::from_path("/livez", query).expect("the path is a probe");
            probe.evaluate_status_checks(&StatusResponse::default());
            assert!(!probe.needs_linearizable_read());
            String::from_utf8_lossy(&probe.to_reply().body).into_owned()
        };
        assert_eq!(body_for(""), "ok\n");
        assert_eq!(body_for("verbose"), "[+]serializable_read ok\nok\n");
    }
}
