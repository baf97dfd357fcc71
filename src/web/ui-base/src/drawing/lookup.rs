//! Finds a lease in the view, and abbreviates its ID.

use session::view::{Lease, Leases};
use units::LeaseId;

/// Finds a lease by binary search. The view's leases are sorted by ID.
pub fn find_lease(view: &Leases, id: LeaseId) -> Option<&Lease> {
    let at = view
        .leases
        .binary_search_by_key(&id, |lease| lease.id)
        .ok()?;
    view.leases.get(at)
}

/// Formats a lease ID as an ellipsis and its last `digits` hex digits, which are the ones that
/// differ between leases.
pub fn abbreviate_lease_id(id: LeaseId, digits: usize) -> String {
    let id = id.to_string();
    let at = id.len().saturating_sub(digits);
    format!("…{}", &id[at..])
}
