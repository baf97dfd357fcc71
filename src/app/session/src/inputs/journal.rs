//! The journal of a session: its inputs, each with its position in virtual time.

use super::activity::Activity;
use crate::{Input, Refusal, Session, script::max_written_len};
use units::Micros;

/// A point in the simulation, given by virtual time and event count. The time distinguishes two
/// inputs that arrive between the same two events.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Stamp {
    /// Virtual time.
    pub time: Micros,
    /// The number of events handled before this point.
    pub events: u64,
}

/// One recorded input.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct JournalEntry {
    /// The point in the simulation at which the input arrived.
    pub(crate) stamp: Stamp,
    /// Whether all events due by then had been handled, so that the time alone determines when the
    /// input arrived.
    pub(crate) settled: bool,
    /// The number of command runs started before this input.
    pub(crate) runs: u64,
    pub(crate) activity: Activity,
    pub(crate) input: Input,
    /// Whether the input is text that a command read without showing it.
    pub(crate) is_hidden: bool,
    /// The most bytes that the branch's inputs up to and including this one take in a script.
    pub(crate) script_bytes: usize,
}

impl Session {
    /// Applies an input and records it.
    ///
    /// # Errors
    /// Returns an error that explains why the input was rejected. The session is then unchanged.
    pub fn apply_input(&mut self, input: Input) -> Result<(), Refusal> {
        self.make_room_for(&input)?;
        self.apply_recorded_input(input)
    }

    /// Like [`Self::apply_input`], but the session's limits do not apply, because a replay must be complete.
    pub(crate) fn apply_recorded_input(&mut self, input: Input) -> Result<(), Refusal> {
        self.reject_if_in_past()?;
        let earlier = self.branches[self.current_branch].script_bytes_before(self.scene.inputs);
        let entry = JournalEntry {
            is_hidden: self.scene.hides_input(&input),
            script_bytes: earlier.saturating_add(max_written_len(&input)),
            stamp: self.scene.stamp(),
            settled: self.scene.has_no_due_events(),
            runs: self.scene.runs,
            activity: self.scene.activity(Some(&input)),
            input,
        };
        self.scene.dispatch_input(&entry.input)?;
        let branch = &mut self.branches[self.current_branch];
        branch.entries.push_back(entry);
        branch.record_events_and_keyframe(&mut self.scene);
        self.undone.clear();
        self.store_finished_reports();
        self.discard_history_past_limits();
        Ok(())
    }

    /// Returns the inputs that the current branch retains, oldest first. Those after the playhead are
    /// included.
    pub fn inputs(&self) -> impl DoubleEndedIterator<Item = &Input> + ExactSizeIterator {
        let entries = &self.branches[self.current_branch].entries;
        (0..entries.len()).map(|index| &entries[index].input)
    }

    /// Returns the time of each of [`Self::inputs`].
    pub fn input_times(&self) -> impl DoubleEndedIterator<Item = Micros> {
        let entries = self.branches[self.current_branch].entries.iter();
        entries.map(|entry| entry.stamp.time)
    }
}
