//! Notes when the countdown of each lease was started, so that the explanation of an expiry replays exactly those
//! moments. A lease can live for hours.

use sim::{DecisionRecord, ProtocolEventKind, World};
use units::{LeaseId, Map, Micros};

/// The number of new leaders whose restart of all countdowns is kept.
const TAKEOVERS_MAX: usize = 12;

/// The times at which a lease's countdown was started.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CountdownStarts {
    /// When a member first applied the grant. `None` for a lease from a snapshot.
    pub granted: Option<Micros>,
    /// The latest renewal that reached the cluster's leader.
    pub renewed: Option<Micros>,
    /// The latest times at which a new leader restarted every countdown.
    pub takeovers: Vec<Micros>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Countdowns {
    /// The grant and the latest renewal of each lease that exists.
    leases: Map<LeaseId, (Option<Micros>, Option<Micros>)>,
    takeovers: Vec<Micros>,
}

impl Countdowns {
    pub(super) fn starts_of(&self, lease: LeaseId) -> CountdownStarts {
        let (granted, renewed) = self.leases.get(&lease).copied().unwrap_or_default();
        CountdownStarts {
            granted,
            renewed,
            takeovers: self.takeovers.clone(),
        }
    }

    pub(super) fn contains(&self, lease: LeaseId) -> bool {
        self.leases.contains_key(&lease)
    }

    /// A second grant of the same ID fails, and changes nothing.
    pub(super) fn add_grant(&mut self, lease: LeaseId, at: Micros) {
        self.leases.get_or_insert_default(lease).0.get_or_insert(at);
    }

    pub(super) fn remove(&mut self, lease: LeaseId) {
        self.leases.remove(&lease);
    }

    /// Replaces all leases with those of other data.
    pub(super) fn reset(&mut self, leases: impl Iterator<Item = LeaseId>) {
        self.leases = leases.map(|lease| (lease, (None, None))).collect();
    }

    /// Reads the renewals of the latest step.
    pub(super) fn read_renewals(&mut self, world: &World) {
        for event in world.protocol_events() {
            if let ProtocolEventKind::Renewed { lease, .. } = event.what
                && world.leader() == Some(event.from)
                && let Some((_, renewed)) = self.leases.get_mut(&lease)
            {
                *renewed = Some(world.now());
            }
        }
    }

    pub(super) fn read_takeovers(&mut self, decisions: &[&DecisionRecord]) {
        let takeovers = decisions.iter().filter(|record| {
            matches!(
                record.decision,
                sim::Decision::Server(etcd::Decision::LeasesExtended { .. })
            )
        });
        self.takeovers.extend(takeovers.map(|record| record.at));
        self.takeovers
            .drain(..self.takeovers.len().saturating_sub(TAKEOVERS_MAX));
    }
}
