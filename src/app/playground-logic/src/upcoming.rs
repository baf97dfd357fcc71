//! Predicts the next thing that will happen without further input, for the time bar's *Skip* button. It reads
//! only the present, because the bar asks after every change.

use crate::forecast::HORIZON_SECS;
use session::{
    Session,
    model::Job,
    view::{ElectionOutlook, Power, ShellState, Waiting},
};
use units::{LeaseId, Micros};

/// The default of etcdctl's `--command-timeout`.
const COMMAND_TIMEOUT: Micros = Micros::from_secs(5);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Upcoming {
    /// An election ends.
    Leader,
    /// The user's command gets its response.
    Response,
    /// The user's command gives up.
    Timeout,
    /// A lease that nobody renews expires at this time.
    Expiry(LeaseId, Micros),
}

/// Returns the next event, if one is expected. `shell` is the one whose command counts, if any.
pub fn upcoming(session: &Session, shell: Option<&str>) -> Option<Upcoming> {
    let health = session.health();
    if let ElectionOutlook::Coming | ElectionOutlook::Asks(_) = health.election {
        return Some(Upcoming::Leader);
    }
    let command = shell.and_then(|shell| end_of_command(session, shell, health.quorum));
    // Without a quorum, the leader cannot revoke a lease.
    let expiry = health
        .expires
        .filter(|_| health.quorum)
        .and_then(|_| next_expiry(session));
    match (command, expiry) {
        (Some((Upcoming::Timeout, ends)), Some((lease, at))) if at < ends => {
            Some(Upcoming::Expiry(lease, at))
        }
        (Some((end, _)), _) => Some(end),
        (None, expiry) => expiry.map(|(lease, at)| Upcoming::Expiry(lease, at)),
    }
}

/// Returns how a command that waits for the cluster will end, and the latest time at which it normally does.
fn end_of_command(session: &Session, name: &str, has_quorum: bool) -> Option<(Upcoming, Micros)> {
    if session.shell_state(name)? != ShellState::Running {
        return None;
    }
    let is_job = |job: &Job| job.shell == name && !job.is_background;
    let shell = session
        .shells()
        .into_iter()
        .find(|shell| shell.name == name)?;
    let world = session.world();
    let is_up = |endpoint: &str| {
        let node = world
            .member_at(endpoint.trim())
            .and_then(|member| world.node(member));
        node.is_some_and(|node| node.power() == Power::Up)
    };
    let end = match shell.waiting? {
        _ if session.jobs().iter().any(is_job) => return None,
        Waiting::Tls { ends: false, .. } => return None,
        // The client connects at its next attempt.
        Waiting::Connection { endpoints, .. } if has_quorum && endpoints.split(',').any(is_up) => {
            Upcoming::Response
        }
        Waiting::Connection { .. }
        | Waiting::Tls { .. }
        | Waiting::Leader { .. }
        | Waiting::Lost => Upcoming::Timeout,
        _ if has_quorum => Upcoming::Response,
        _ => Upcoming::Timeout,
    };
    Some((end, shell.since? + COMMAND_TIMEOUT))
}

/// Returns the first lease to expire within the horizon, among those that no working client renews.
fn next_expiry(session: &Session) -> Option<(LeaseId, Micros)> {
    let (jobs, horizon) = (session.jobs(), Micros::from_secs(HORIZON_SECS));
    let is_stalled = |lease: LeaseId| {
        let mut renewing = jobs
            .iter()
            .filter(|job| job.leases.contains(&lease))
            .peekable();
        renewing.peek().is_some() && renewing.all(|job| job.is_stalled)
    };
    let leases = session.leases().leases.into_iter();
    leases
        .filter(|lease| !lease.kept_alive || is_stalled(lease.id))
        .filter_map(|lease| Some((lease.id, lease.expires?)))
        .filter(|(_, at)| at.since(session.now()) <= horizon)
        .min_by_key(|(_, at)| *at)
}
