//! Finds the faults that `sim heal` removes.

use session::view::{Cluster, Link, Member};
use sim::Delay;

/// Returns whether a link is cut or degraded.
pub fn has_fault(link: &Link) -> bool {
    link.cut_since.is_some() || is_degraded(link)
}

/// Returns whether a link delays, drops, duplicates or reorders messages.
pub fn is_degraded(link: &Link) -> bool {
    let rates = [link.loss_ppm, link.duplicate_ppm, link.reorder_ppm];
    rates.iter().any(|ppm| *ppm > 0) || link.delay != Delay::default()
}

/// Returns whether the member has clock skew, clock drift, or a full or slow disk.
pub fn has_healable_fault(member: &Member) -> bool {
    let clock = member.clock_offset != 0 || member.drift_ppm != 0;
    clock || member.disk.full || member.disk.slow != Delay::default()
}

pub fn can_heal(view: &Cluster) -> bool {
    view.messages.iter().any(|message| message.held.is_some())
        || view.links.iter().any(has_fault)
        || view.members.iter().any(has_healable_fault)
}
