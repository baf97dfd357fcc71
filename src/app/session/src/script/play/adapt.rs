//! Fits a script from an earlier release to today's behavior. Its inputs keep their times and follow their
//! IDs, and one that no longer applies is skipped.

use super::Playback;
use crate::{
    Input, Navigation, Position, Refusal, Seek, SkipReason, SkippedInput, Stamp,
    script::{ScriptError, ScriptInput, ScriptTime, differences::describe, save::last_input_stamp},
    time::replace_ids_in_input,
};
use units::Micros;

impl Playback {
    /// Finds a position in the current branch, whose end the playhead is at. The input count decides
    /// first, then the time, and the event count only within that instant.
    pub(super) fn locate(
        &mut self,
        inputs: usize,
        place: ScriptTime,
    ) -> Result<Position, ScriptError> {
        let entries = &self.session.branches[self.session.current_branch].entries;
        let inputs = inputs.min(entries.len());
        let first = last_input_stamp(entries, inputs);
        let last = entries
            .get(inputs)
            .map_or(self.session.scene.stamp(), |next| next.stamp);
        let time = place.time.clamp(first.time, last.time);
        let events = place
            .events
            .map(|events| first.events.saturating_add(events));
        let events = events.unwrap_or(u64::MAX).min(last.events);
        if place.events.is_some() && !self.is_from_earlier_release() {
            return Ok(Position {
                stamp: Stamp { time, events },
                inputs,
            });
        }
        self.navigate(Navigation::Seek(match time > first.time {
            true => Seek::To(Micros(time.0 - 1)),
            false => Seek::At(Position {
                stamp: first,
                inputs,
            }),
        }))?;
        let mut scene = self.session.scene.clone();
        while scene.world.event_count() < events
            && scene.world.next_event_at().is_some_and(|due| due <= time)
        {
            scene.step();
        }
        let events = scene.world.event_count();
        Ok(Position {
            stamp: Stamp { time, events },
            inputs,
        })
    }

    /// Replaces the IDs that the user typed with those that the same commands return today.
    pub(super) fn follow_ids(&mut self, input: &mut Input) {
        let (session, recorded) = (&self.session, &self.script.branches[self.branch].typed_ids);
        // A skipped command changes the numbers of the later runs.
        let can_follow = self
            .differences
            .skipped
            .iter()
            .all(|skipped| matches!(skipped.input, Input::Fault(_)));
        replace_ids_in_input(input, &mut |id| match self.is_upgraded {
            true => self.lease_ids.follow(id, session),
            false => {
                let typed = recorded.iter().find(|typed| typed.id == id && can_follow)?;
                session.branches[session.current_branch].id_in_place_of(*typed)
            }
        });
    }

    /// Lists the latest input as skipped.
    pub(super) fn skip(&mut self, refusal: Refusal) {
        let branch = &self.script.branches[self.branch];
        let ScriptInput { place, input } = branch.inputs[self.next_input - 1].clone();
        let index = branch.fork.map_or(0, |fork| fork.at.inputs) + self.next_input - 1;
        self.skipped_indexes[self.branch].push(index);
        self.differences
            .skipped_texts
            .push(describe(&input, &self.session.scene.member_names()));
        self.differences.skipped.push(SkippedInput {
            index,
            time: place.time,
            input,
            reason: SkipReason::Rejected(refusal),
        });
    }
}
