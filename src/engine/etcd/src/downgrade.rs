//! The version that a cluster agrees on, and its downgrade: whether it is possible, its beginning
//! and its end (`v3_server.go`, `Downgrade`; `version/monitor.go`). It must not know members of
//! another version: there are none here, and so a downgrade that has begun stays under way until
//! it is called off.

use super::{
    Output, Server,
    api::{DowngradeRequest, Error, Response},
    record::{Act, ClusterVersionSet, DowngradeSet},
    waiter::{Asker, Caller, ReadWaiter},
};
use raft::Role;
use units::{Micros, NodeId};

/// How often a leader looks whether the cluster's version has to change (`monitorVersionInterval`).
const VERSION_INTERVAL: Micros = Micros::from_secs(4);

/// What a request wants.
const VALIDATE: i32 = 0;
const CANCEL: i32 = 2;

impl Server {
    pub(super) fn downgrade(
        &mut self,
        caller: Caller,
        ask: DowngradeRequest,
        out: &mut Vec<Output>,
    ) {
        let error = match ask.action {
            CANCEL => None,
            VALIDATE..CANCEL if version(&ask.version).is_some() => None,
            VALIDATE..CANCEL => Some(Error::BadDowngradeVersion),
            _ => Some(Error::Unmapped("etcdserver: unknown method")),
        };
        if let Some(error) = error {
            return out.push(Output::Answer(caller.call, Err(error)));
        }
        self.read(ReadWaiter::Downgrade(caller, ask), out);
    }

    /// Goes on once this member knows all that is committed.
    pub(super) fn downgrade_now(
        &mut self,
        caller: &Caller,
        ask: &DowngradeRequest,
        out: &mut Vec<Output>,
    ) {
        let is_under_way = self.state.is_downgrading();
        let checked = match ask.action {
            CANCEL if is_under_way => Ok(()),
            CANCEL if self.manner().forgives_idle_cancels => {
                let answer = Ok(self.downgrade_answer());
                return out.push(Output::Answer(caller.call, answer));
            }
            CANCEL => Err(Error::NotDowngrading),
            _ if version(&ask.version) != below(self.cluster_version()) => {
                Err(Error::BadDowngradeTarget)
            }
            _ if is_under_way => Err(Error::Downgrading),
            _ => Ok(()),
        };
        if ask.action != VALIDATE {
            let target = version(&ask.version).filter(|_| ask.action != CANCEL);
            let target = target.map(|(major, minor)| format!("{major}.{minor}.0"));
            let set = DowngradeSet {
                enabled: target.is_some(),
                version: target.unwrap_or_default(),
            };
            return self.admit(caller, checked, Act::Downgrade(set), out);
        }
        let answer = checked.map(|()| self.downgrade_answer());
        out.push(Output::Answer(caller.call, answer));
    }

    /// What is told when all went well, with the cluster's version.
    pub(super) fn downgrade_answer(&self) -> Response {
        let full = self.cluster_version();
        let short = full.rsplit_once('.').map_or(full, |(short, _)| short);
        let version = match self.manner().shortens_versions {
            true => short,
            false => full,
        };
        Response::Downgrade(api::DowngradeResponse {
            header: Some(self.header_now()),
            version: version.to_owned(),
        })
    }

    /// The version that the cluster agreed on; that of its members until it has.
    pub(super) fn cluster_version(&self) -> &str {
        let agreed = self.state.cluster_version.as_deref();
        agreed.unwrap_or_else(|| self.flags.release.cluster_version())
    }

    /// The cluster agreed on a version. If it goes down, a snapshot leaves no entries in the log
    /// that the older release might not know (`ClusterVersionSet`).
    pub(super) fn agree_on(&mut self, agreed: String) {
        let before = self.state.cluster_version.as_deref();
        self.snapshot_forced |= before.is_some_and(|text| version(&agreed) == below(text));
        self.state.cluster_version = Some(agreed);
    }

    /// The version that the cluster should have: that of its members, or the one it goes down to.
    fn version_due(&self) -> &str {
        let target = self
            .state
            .downgrade
            .as_deref()
            .filter(|text| !text.is_empty());
        let target = target.filter(|_| self.manner().follows_downgrades);
        target.unwrap_or_else(|| self.flags.release.cluster_version())
    }

    /// Whether the cluster agreed on another version than it should have.
    pub fn version_differs(&self) -> bool {
        let agreed = self.state.cluster_version.as_deref();
        self.manner().follows_downgrades
            && agreed.is_some_and(|agreed| agreed != self.version_due())
    }

    /// A leader that finds the cluster at another version than it should have asks all members for
    /// theirs.
    pub(super) fn follow_version(&self, out: &mut Vec<Output>) {
        if self.raft.role() == Role::Leader && self.version_differs() {
            out.push(Output::AskVersions(Micros(0)));
        }
    }

    /// The leader sets the cluster version once every member has told its own. As long as one does
    /// not, a version that there is stays.
    pub(super) fn decide_version(&mut self, out: &mut Vec<Output>) {
        let is_set = self.state.cluster_version.is_some();
        if self.raft.role() != Role::Leader || is_set && !self.version_differs() {
            return;
        }
        let connected = |id: &NodeId| self.connections.iter().any(|(peer, _)| peer == id);
        let tells = |id: &NodeId| *id == self.identity.id || connected(id);
        if is_set && !self.state.members.keys().all(tells) {
            return out.push(Output::AskVersions(VERSION_INTERVAL));
        }
        let version = ClusterVersionSet {
            version: self.version_due().to_owned(),
        };
        let submitted = self.propose(Asker::Version, "", Act::ClusterVersion(version));
        debug_assert!(submitted.is_ok(), "a version is small");
    }
}

/// The only version that a cluster can go down to.
fn below(agreed: &str) -> Option<(u64, u64)> {
    let (major, minor) = version(agreed)?;
    Some((major, minor.checked_sub(1)?))
}

/// Major and minor of `3.4`, `3.4.1` or `3.4.1-rc.1+x`.
fn version(text: &str) -> Option<(u64, u64)> {
    let core = text.split(['-', '+']).next().unwrap_or_default();
    let numbers: Option<Vec<u64>> = core.split('.').map(|part| part.parse().ok()).collect();
    match numbers?.as_slice() {
        [major, minor, _] => Some((*major, *minor)),
        [major, minor] if core == text => Some((*major, *minor)),
        _ => None,
    }
}
