//! The playground while a teacher presents: a prepared demonstration follows the clicker, and a fault
//! waits for the next click.

use super::{Host, PlaybackClock, Session};
use session::play::{Demonstration, DemonstrationStep};
use sim::{Fault, LinkFault, MachineFault, ProcessFault};
use ui_base::platform::browser;

/// The panel state with the number of inputs at which the demonstration left the class's commands.
const RETURNED_KEY: &str = "demonstration-returned";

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
    /// Plays the demonstration's next command or cluster event. Returns `false` at its end.
    pub fn continue_demonstration(&self, demonstration: &Demonstration) -> bool {
        self.begin_navigation();
        let step = demonstration.advance(&mut self.inner.session.borrow_mut());
        let step = match step {
            Ok(Some(step)) => step,
            Ok(None) => return false,
            Err(error) => {
                self.report_rejected_action(error);
                return true;
            }
        };
        self.discard_queued_commands();
        self.mark_as_scene("");
        self.set_panel_state(RETURNED_KEY, String::new());
        match step {
            DemonstrationStep::Command { shell, until } => {
                self.run_lesson_clock();
                if let Some(shell) = shell.filter(|shell| self.is_command_running(shell)) {
                    self.slow_down_for_command(&shell);
                }
                self.set_clock(|clock| {
                    if let (Some(run), Some(until)) = (&mut clock.lesson_run, until) {
                        run.deadline = run.deadline.min(until);
                    }
                });
            }
            DemonstrationStep::Returned => {
                self.set_panel_state(RETURNED_KEY, self.input_count().to_string());
            }
            _ => {}
        }
        self.notify_changed();
        true
    }

    /// Takes back the last command, whether it is the demonstration's or the class's. Returns whether there was one.
    pub fn step_back_in_demonstration(&self) -> bool {
        self.set_panel_state(RETURNED_KEY, String::new());
        // The class's own command can be redone, and the console says so.
        if self.input_count() > self.setup_input_count()
            && !self.is_last_command_of_scene()
            && self.undo()
        {
            return true;
        }
        let has_undone = self.change_history(&Demonstration::take_back);
        self.mark_as_scene("");
        has_undone
    }

    /// Whether the latest press of the clicker has moved the class's commands to another timeline.
    pub fn has_returned_to_demonstration(&self) -> bool {
        self.panel_state(RETURNED_KEY).parse() == Ok(self.input_count())
    }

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
