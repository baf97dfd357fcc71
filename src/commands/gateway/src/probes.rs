//! `/livez` and `/readyz`: whether a member runs, and whether it can serve. It must not know HTTP.

use std::fmt::Write as _;

use etcd::api::{Error, StatusResponse};

use super::health::was_read;
use super::plain::values;
use super::reply::{Reply, description};

/// Something that is looked at.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Check {
    /// No member has the alarm of damaged data.
    Data,
    /// The member reads what it has itself.
    OwnRead,
    /// It reads what the cluster agrees on.
    Read,
    /// It votes.
    Votes,
}

/// The checks by name. Go tells them in any order; here it is the one of etcd's source.
const LIVE: &[(&str, Check)] = &[("serializable_read", Check::OwnRead)];
const READY: &[(&str, Check)] = &[
    ("data_corruption", Check::Data),
    ("serializable_read", Check::OwnRead),
    ("linearizable_read", Check::Read),
    ("non_learner", Check::Votes),
];

/// A question under way: what is looked at, and what was found wrong.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Probe {
    checks: Vec<(&'static str, Check, Option<String>)>,
    /// Whether also what is well is told.
    verbose: bool,
}

impl Probe {
    /// What a path asks, with what stands after its `?`.
    pub(super) fn find(path: &str, query: &str) -> Option<Self> {
        let (all, one) = match path.strip_prefix("/livez") {
            Some(one) => (LIVE, one),
            None => (READY, path.strip_prefix("/readyz")?),
        };
        let wanted = |name: &str| match one.strip_prefix('/') {
            Some(one) => one == name,
            None => !values(query, "exclude").any(|excluded| excluded == name),
        };
        let checks = all.iter().filter(|(name, _)| wanted(name));
        let checks: Vec<_> = checks.map(|(name, check)| (*name, *check, None)).collect();
        if !one.is_empty() && (!one.starts_with('/') || checks.is_empty()) {
            return None;
        }
        let verbose = values(query, "verbose").next().is_some();
        Some(Self { checks, verbose })
    }

    /// Takes what the member says of itself.
    pub(super) fn look(&mut self, status: &StatusResponse) {
        let damaged = status
            .errors
            .iter()
            .any(|error| error.contains("alarm:CORRUPT"));
        for (_, check, fault) in &mut self.checks {
            *fault = match check {
                Check::Data if damaged => Some("alarm activated: CORRUPT".to_owned()),
                Check::Votes if status.is_learner => Some("not supported for learner".to_owned()),
                _ => None,
            };
        }
    }

    /// Whether a read must tell the rest.
    pub(super) fn reads(&self) -> bool {
        self.checks
            .iter()
            .any(|(_, check, _)| *check == Check::Read)
    }

    /// Takes how the read ended. A learner does it too, though it does not for clients.
    pub(super) fn heard(&mut self, error: Option<&Error>) {
        let read = was_read(error) || error == Some(&Error::NotSupportedForLearner);
        for (_, check, fault) in &mut self.checks {
            if *check == Check::Read && !read {
                *fault = error.map(description);
            }
        }
    }

    pub(super) fn reply(&self) -> Reply {
        let mut told = String::new();
        for (name, _, fault) in &self.checks {
            let written = match fault {
                Some(why) => writeln!(told, "[-]{name} failed: {why}"),
                None => writeln!(told, "[+]{name} ok"),
            };
            written.expect("a String takes every write");
        }
        if self.checks.iter().any(|(_, _, fault)| fault.is_some()) {
            return Reply::text(503, &told);
        }
        let told = if self.verbose { told } else { String::new() };
        Reply::text(200, &format!("{told}ok"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_that_is_wrong_is_told() {
        let status = StatusResponse {
            errors: vec!["memberID:7 alarm:CORRUPT".to_owned()],
            is_learner: true,
            ..Default::default()
        };
        let mut probe = Probe::find("/readyz", "exclude=serializable_read").expect("it is there");
        probe.look(&status);
        assert!(probe.reads());
        probe.heard(Some(&Error::Timeout));
        let reply = probe.reply();
        let wanted = "[-]data_corruption failed: alarm activated: CORRUPT\n\
                      [-]linearizable_read failed: etcdserver: request timed out\n\
                      [-]non_learner failed: not supported for learner\n\n";
        assert_eq!(String::from_utf8_lossy(&reply.body), wanted);
        assert_eq!(reply.status, 503);
    }

    #[test]
    fn what_is_well_is_told_only_if_asked() {
        let told = |query| {
            let mut probe = Probe::find("/livez", query).expect("it is there");
            probe.look(&StatusResponse::default());
            assert!(!probe.reads());
            String::from_utf8_lossy(&probe.reply().body).into_owned()
        };
        assert_eq!(told(""), "ok\n");
        assert_eq!(told("verbose"), "[+]serializable_read ok\nok\n");
    }
}
