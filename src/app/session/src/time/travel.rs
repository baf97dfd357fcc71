//! Moves the playhead by restoring the nearest earlier keyframe and replaying the inputs that
//! follow it.

use super::{Branch, BranchReplay, Position, Replay, ReplayTarget, Seek, keyframes::Keyframe};
use crate::{Refusal, Session};
use sim::Happened;

impl Session {
    /// Moves the playhead.
    ///
    /// # Errors
    /// Fails if there is no such moment.
    pub fn seek(&mut self, seek: Seek) -> Result<(), Refusal> {
        match seek {
            Seek::To(time) => self.seek_to_target(ReplayTarget::Time(time)),
            Seek::At(position) => self.seek_to_target(ReplayTarget::At(position)),
            Seek::Now => self.seek_to_end(),
            Seek::Back => self.step_back(),
            Seek::Forward => self.step()?,
            Seek::Landmark { which, forward } => {
                let chronicle = &self.branches[self.current_branch].chronicle;
                let found = chronicle.find_landmark(which, self.position(), forward);
                let found = found.ok_or(Refusal::NoSuchMoment(which, forward))?;
                self.seek_to_target(found);
            }
            Seek::Change { forward } => {
                let chronicle = &self.branches[self.current_branch].chronicle;
                match chronicle.time_of_adjacent_change(self.now(), forward) {
                    Some(time) => self.seek_to_target(ReplayTarget::Time(time)),
                    None if forward => self.seek_to_end(),
                    None => {}
                }
            }
        }
        self.finish_navigation();
        Ok(())
    }

    /// Moves the playhead to the end of the current branch.
    pub(crate) fn seek_to_end(&mut self) {
        if let Some(tip) = self.branches[self.current_branch].tip.take() {
            self.scene = tip;
        }
    }

    /// Moves the playhead to a target in the current branch.
    pub(crate) fn seek_to_target(&mut self, target: ReplayTarget) {
        let end = self.scene_at_branch_end().position();
        if target.is_at_or_after(end) {
            return self.seek_to_end();
        }
        let here = self.position();
        let branch = &mut self.branches[self.current_branch];
        let keyframe = match target {
            ReplayTarget::Time(time) => branch.keyframes.at_or_before_time(time),
            ReplayTarget::At(position) => branch.keyframes.at_or_before(position),
        };
        let reachable = match target {
            ReplayTarget::Time(time) => here.stamp.time <= time,
            ReplayTarget::At(position) => here <= position,
        };
        if !(reachable && branch.tip.is_some() && keyframe.at <= here) {
            let start = keyframe.scene.as_ref().clone();
            let shown = std::mem::replace(&mut self.scene, start);
            branch.tip.get_or_insert(shown);
        }
        BranchReplay::new(&mut self.scene, branch, target).finish();
    }

    /// Moves the playhead back to the previous input or visible event.
    fn step_back(&mut self) {
        let here = self.position();
        let branch = &self.branches[self.current_branch];
        let mut before = here;
        while let Some(keyframe) = branch.keyframes.last_before(before) {
            if let Some(found) = position_of_last_visible_event(keyframe, branch, before, here) {
                return self.seek_to_target(ReplayTarget::At(found));
            }
            before = keyframe.at;
        }
        let first = branch.keyframes.first().at;
        self.seek_to_target(ReplayTarget::At(first));
    }

    /// Moves the playhead from the past to the next input or visible event, or to the end of the
    /// branch if there is none.
    pub(crate) fn step_forward(&mut self) {
        let end = self.scene_at_branch_end().position();
        let branch = &self.branches[self.current_branch];
        let mut replay = BranchReplay::new(&mut self.scene, branch, ReplayTarget::At(end));
        while replay.step() == Some(Happened::Nothing) {}
        replay.discard_output();
        if self.scene.position() >= end {
            self.seek_to_end();
        }
    }
}

/// Replays from a keyframe up to `end`, and returns the position of the last input or visible event
/// that precedes `here`.
fn position_of_last_visible_event(
    keyframe: &Keyframe,
    branch: &Branch,
    end: Position,
    here: Position,
) -> Option<Position> {
    let mut scene = keyframe.scene.as_ref().clone();
    let mut replay = BranchReplay::new(&mut scene, branch, ReplayTarget::At(end));
    let mut found = None;
    while let Some(happened) = replay.step() {
        if happened == Happened::Something && replay.scene.position() < here {
            found = Some(replay.scene.position());
        }
    }
    found
}
