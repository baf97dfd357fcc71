//! Looks into the future by running a copy of the session without further input. The copy keeps its
//! keep-alives, elections and faults, so the result is what skipping ahead would do.

use bytes::Bytes;

use crate::facts::store_of;
use session::Session;
use units::{LeaseId, Map, Micros};

/// The farthest that a forecast looks, in seconds.
pub const HORIZON_SECS: u64 = 3_600;

/// The changes of one simulated second.
#[derive(Clone, Debug)]
struct Second {
    /// The number of seconds from the start to the end of this one.
    offset: u64,
    /// Each key that changed, and whether it was deleted.
    changes: Vec<(Bytes, bool)>,
    ended_leases: Vec<LeaseId>,
    has_quorum: bool,
}

/// How the store will differ from the present.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outlook {
    /// The keys that exist now and will not, in key order.
    pub gone_keys: Vec<Bytes>,
    /// The number of keys that running commands will have written, and that will exist.
    pub written_keys: usize,
    /// The leases that exist now and will not, in the order in which they end.
    pub ended_leases: Vec<LeaseId>,
    pub has_quorum: bool,
}

/// A copy of a session that is run ahead on demand.
#[derive(Debug)]
pub struct Forecast {
    present: Session,
    copy: Session,
    /// The leases of the present that the copy still has.
    leases: Vec<LeaseId>,
    revision: u64,
    reached: u64,
    /// The first second, and the later ones in which something changed.
    seconds: Vec<Second>,
}

fn has_lease(session: &Session, lease: LeaseId) -> bool {
    let node = session.world().node(session.best_informed_member());
    node.is_some_and(|node| node.state().lessor.get(lease).is_some())
}

impl Forecast {
    pub fn new(session: &Session) -> Self {
        let node = session.world().node(session.best_informed_member());
        Self {
            present: session.without_other_branches(),
            copy: session.without_other_branches(),
            leases: node
                .into_iter()
                .flat_map(|node| node.state().lessor.iter())
                .map(|(id, _)| id)
                .collect(),
            revision: node.map_or(0, |node| node.state().store.revision()),
            reached: 0,
            seconds: Vec::new(),
        }
    }

    /// Returns the number of seconds that have been simulated.
    pub const fn reached(&self) -> u64 {
        self.reached
    }

    /// Simulates one more second. Returns `false` at the horizon.
    pub fn advance(&mut self) -> bool {
        if self.reached == HORIZON_SECS {
            return false;
        }
        self.copy.advance(Micros::from_secs(1));
        self.reached += 1;
        let (copy, mut changes, mut ended_leases) = (&self.copy, Vec::new(), Vec::new());
        if let Some(store) = store_of(copy, copy.best_informed_member())
            .filter(|store| store.revision() > self.revision)
        {
            let new = store.changes_in_revision_range(self.revision + 1..=store.revision());
            changes.extend(new.map(|change| (change.key().clone(), change.is_tombstone())));
            self.revision = store.revision();
        }
        ended_leases.extend(self.leases.extract_if(.., |lease| !has_lease(copy, *lease)));
        let has_quorum = copy.health().quorum;
        let is_same = self
            .seconds
            .last()
            .is_some_and(|last| last.has_quorum == has_quorum);
        if !is_same || !changes.is_empty() || !ended_leases.is_empty() {
            self.seconds.push(Second {
                offset: self.reached,
                changes,
                ended_leases,
                has_quorum,
            });
        }
        true
    }

    /// Returns a number that is the same for two offsets only if their outlooks are, or `None` if
    /// the offset has not been reached.
    pub fn outlook_id(&self, offset: u64) -> Option<usize> {
        (offset <= self.reached).then(|| {
            self.seconds
                .partition_point(|second| second.offset <= offset)
        })
    }

    /// Returns the outlook for `offset` seconds from the present, if it has been reached.
    pub fn outlook(&self, offset: u64) -> Option<Outlook> {
        let (mut outlook, mut changed) = (Outlook::default(), Map::new());
        for second in &self.seconds[..self.outlook_id(offset)?] {
            for (key, is_deleted) in &second.changes {
                changed.insert(key.clone(), *is_deleted);
            }
            outlook.ended_leases.extend(&second.ended_leases);
            outlook.has_quorum = second.has_quorum;
        }
        let store = store_of(&self.present, self.present.best_informed_member())?;
        for (key, is_deleted) in &changed {
            let exists_now = || {
                store
                    .changes_newest_first(key, u64::MAX)
                    .next()
                    .is_some_and(|change| !change.is_tombstone())
            };
            if !is_deleted {
                outlook.written_keys += 1;
            } else if exists_now() {
                outlook.gone_keys.push(key.clone());
            }
        }
        Some(outlook)
    }
}
