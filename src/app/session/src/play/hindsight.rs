//! Returns to earlier moments of a session, on a copy. A restore replaces the store's history, so only such a
//! moment can show that a rule was broken before it.

use crate::{Position, Seek, Session, view::FaultEvent};
use sim::MachineFault;
use units::Micros;

impl Session {
    /// Returns a copy at the last moment before `time`, or `None` if that moment has been discarded.
    pub(crate) fn just_before(&self, time: Micros) -> Option<Self> {
        let time = Micros(time.0.checked_sub(1)?);
        let mut copy = self.clone();
        copy.seek(Seek::To(time)).ok()?;
        (copy.now() == time).then_some(copy)
    }

    /// Returns the faults and repairs from `since` up to the playhead.
    pub(crate) fn faults_since(
        &self,
        since: Micros,
    ) -> impl Iterator<Item = (Position, &FaultEvent)> {
        let now = self.position();
        let faults = self.branches[self.current_branch].chronicle.faults.iter();
        faults
            .filter(move |fault| fault.at.stamp.time >= since && fault.at <= now)
            .map(|fault| (fault.at, &*fault.what))
    }

    /// Returns the positions, from `since` on, at which a member's data was replaced or wiped.
    pub(crate) fn data_replacements(&self, since: Micros) -> impl Iterator<Item = Position> {
        self.faults_since(since).filter_map(|(at, fault)| {
            matches!(
                fault,
                FaultEvent::Booted(_)
                    | FaultEvent::Forced(_)
                    | FaultEvent::Machine(_, MachineFault::WipeDisk)
            )
            .then_some(at)
        })
    }
}
