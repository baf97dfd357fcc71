//! Finds a lease in the view, and abbreviates its ID.

use session::view::{Lease, Leases};
use units::LeaseId;

/// A lease of the view, whose list is sorted by id.
pub fn find(view: &Leases, id: LeaseId) -> Option<&Lease> {
    let at = view
        .leases
        .binary_search_by_key(&id, |lease| lease.id)
        .ok()?;
    view.leases.get(at)
}

/// The telling end of an id.
pub fn tail(id: LeaseId, digits: usize) -> String {
    let id = id.to_string();
    let at = id.len().saturating_sub(digits);
    format!("…{}", &id[at..])
}
