//! The replay loop: process the events that precede the next input, apply that input, and repeat.
//!
//! [`Replay::step`] is the only place that orders recorded inputs among events. [`BranchReplay`] uses it
//! to reconstruct a past state, and [`crate::script::Playback`] to build a session from a script.

use super::{Branch, Position};
use crate::{JournalEntry, Stamp, scene::Scene};
use sim::Happened;
use units::Micros;

/// The moment at which a replay applies its next input, or ends.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Stop {
    /// After exactly this many events.
    At(Stamp),
    /// After all events that are due by this time.
    Time(Micros),
}

pub(crate) trait Replay {
    fn scene(&mut self) -> &mut Scene;

    fn next_stop(&self) -> Stop;

    fn process_event(&mut self) -> Happened {
        self.scene().step()
    }

    /// Applies the input at the stop that has been reached. Returns `false` if the replay ends there.
    fn apply_next_input(&mut self) -> bool;

    /// Returns whether an event precedes the next stop.
    fn is_event_next(&mut self) -> bool {
        let (stop, world) = (self.next_stop(), &self.scene().world);
        world.next_event_at().is_some_and(|due| match stop {
            Stop::At(stamp) => world.event_count() < stamp.events,
            Stop::Time(time) => due <= time,
        })
    }

    /// Replays one event or input. An input counts as [`Happened::Something`]. At the end, this moves
    /// the clock to the end time and returns `None`.
    fn step(&mut self) -> Option<Happened> {
        if self.is_event_next() {
            return Some(self.process_event());
        }
        let (Stop::At(Stamp { time, .. }) | Stop::Time(time)) = self.next_stop();
        self.scene().world.advance_clock_to(time);
        self.apply_next_input().then_some(Happened::Something)
    }
}

/// The point at which a replay of a branch ends.
#[derive(Clone, Copy, Debug)]
pub(crate) enum ReplayTarget {
    /// This time, after all events and inputs due by then.
    Time(Micros),
    At(Position),
}

impl ReplayTarget {
    pub(super) fn is_at_or_after(self, other: Position) -> bool {
        match self {
            Self::Time(time) => time >= other.stamp.time,
            Self::At(position) => position >= other,
        }
    }

    /// Returns a branch's input with this index, unless the target precedes it.
    pub(super) fn next_entry(self, branch: &Branch, index: usize) -> Option<&JournalEntry> {
        branch.input_at(index).filter(|entry| match self {
            Self::Time(time) => entry.stamp.time <= time,
            Self::At(position) => index < position.inputs,
        })
    }

    /// Returns where a replay that has applied `inputs` of a branch's inputs stops next.
    pub(super) fn next_stop(self, branch: &Branch, inputs: usize) -> Stop {
        match (self.next_entry(branch, inputs), self) {
            (Some(entry), _) => Stop::At(entry.stamp),
            (None, Self::At(position)) => Stop::At(position.stamp),
            (None, Self::Time(time)) => Stop::Time(time),
        }
    }
}

/// Replays a branch's history on one of its earlier states. The branch records nothing.
pub(crate) struct BranchReplay<'a> {
    pub(crate) scene: &'a mut Scene,
    branch: &'a Branch,
    target: ReplayTarget,
}

impl<'a> BranchReplay<'a> {
    pub(crate) const fn new(
        scene: &'a mut Scene,
        branch: &'a Branch,
        target: ReplayTarget,
    ) -> Self {
        Self {
            scene,
            branch,
            target,
        }
    }

    /// Returns the next input, unless the target precedes it.
    pub(crate) fn next_entry(&self) -> Option<&'a JournalEntry> {
        self.target.next_entry(self.branch, self.scene.inputs)
    }

    /// Replays up to the target.
    pub(crate) fn finish(mut self) {
        while self.step().is_some() {}
        self.discard_output();
    }

    /// Discards the command reports, timeline events and responses to external clients that the replay
    /// has produced. They were handled when the events first happened.
    pub(crate) fn discard_output(self) {
        drop(self.scene.take_ended_reports());
        drop(self.scene.take_timeline_events());
        self.scene.external_responses.clear();
    }
}

impl Replay for BranchReplay<'_> {
    fn scene(&mut self) -> &mut Scene {
        self.scene
    }

    fn next_stop(&self) -> Stop {
        self.target.next_stop(self.branch, self.scene.inputs)
    }

    fn apply_next_input(&mut self) -> bool {
        let Some(entry) = self.next_entry() else {
            return false;
        };
        let result = self.scene.dispatch_input(&entry.input);
        debug_assert!(result.is_ok(), "a rejected input is never recorded");
        // Count the input even if it failed, so that it is never replayed twice.
        self.scene.inputs += usize::from(result.is_err());
        true
    }
}
