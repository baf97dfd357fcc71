//! The playground while a teacher presents: time stands still, and a fault waits for the next click.

use super::{Host, PlaybackClock, Session};
use sim::{Fault, LinkFault, MachineFault, ProcessFault};
use ui_base::platform::browser;

const fn is_repair(fault: &Fault) -> bool {
    matches!(
        fault,
        Fault::HealAll
            | Fault::Start { .. }
            | Fault::Link {
                what: LinkFault::Heal,
                ..
            }
            | Fault::Machine(_, MachineFault::Heal)
            | Fault::Process(
                _,
                ProcessFault::Restart | ProcessFault::Thaw | ProcessFault::ForceNewCluster
            )
    )
}

impl Host {
    /// Pauses a running playground, so that nothing happens while the teacher talks.
    pub fn pause_for_presentation(&self) {
        let clock = self.clock();
        if clock.playing && !clock.has_external_clients && !self.read(Session::is_guided) {
            self.set_clock(PlaybackClock::wait_for_reader);
        }
    }

    /// Pauses the clock after a presenter's fault, so that they can talk before the cluster reacts. Returns
    /// whether it did. A repair is not held, since it would show nothing.
    pub(super) fn hold_fault(&self, faults: &[Fault]) -> bool {
        let clock = self.clock();
        let holds = browser::is_presenting()
            && (clock.playing || clock.auto_pauses)
            && faults.last().is_some_and(|fault| !is_repair(fault));
        if holds {
            self.set_clock(|clock| {
                clock.wait_for_reader();
                clock.holds_fault = true;
            });
        }
        holds
    }

    /// Lets a held fault play out. Returns whether there was one.
    pub(super) fn release_fault(&self) -> bool {
        let was_held = self.clock().holds_fault;
        if was_held {
            self.play_out_fault();
        }
        was_held
    }
}
