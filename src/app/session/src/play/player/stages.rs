//! Moves between stages. The player remembers where each began, because their commands contain
//! variables and cannot be found in the journal.
//!
//! The reader may type commands between stages. If they did, the rest of the lesson is first tried
//! on a copy of the session. If that trial fails, the session is rewound to the latest point from
//! which the lesson still works, and the reader's commands are kept on a branch.

use std::sync::Arc;

use super::{Outcome, Playback, Player, play_stage};
use crate::{Action, Position, Refusal, Seek, Session, Stamp, play};
use lesson::{Lesson, Step};
use units::Micros;

impl Player {
    /// Presses the current stage's button, which plays the stage or moves on to the next one.
    pub(super) fn press_stage(&mut self, session: &mut Session) -> Result<(), Refusal> {
        if self.is_playing() || self.is_at_end() {
            return Ok(());
        }
        self.detect_user_inputs(session);
        self.has_rewound = false;
        if session.is_in_past() {
            session.apply(Action::Seek(Seek::Now))?;
        }
        if self.expected_inputs.is_none()
            && !self.can_finish_lesson_from(self.index(), session.clone())
        {
            return self.rewind_to_finishable_point(session);
        }
        self.pressed_at.push(session.position());
        let stage = self.lesson.stages().nth(self.pressed_at.len() - 1);
        match stage.filter(|(_, stage)| stage.has_playback()) {
            Some((_, stage)) => self.playback = Some(Playback::new(stage, session)),
            None => self.enter_stage(session),
        }
        Ok(())
    }

    /// Goes back to the previous stage, or to the start of the one that is playing.
    pub(super) fn back_one_stage(&mut self, session: &mut Session) -> Result<(), Refusal> {
        self.detect_user_inputs(session);
        self.has_rewound = false;
        let Some(&pressed_at) = self.pressed_at.last() else {
            return Ok(());
        };
        self.rewind_session(session, pressed_at)?;
        self.pressed_at.pop();
        self.enter_stage(session);
        Ok(())
    }

    pub(super) fn enter_stage(&mut self, session: &Session) {
        self.playback = None;
        self.index = self.pressed_at.len();
        self.stage_start = session.position();
        self.variables.update(session);
    }

    /// Abandons the stage that is playing.
    pub(super) fn abort_playback(&mut self) {
        if self.playback.take().is_some() {
            self.stage_start = self.pressed_at.pop().unwrap_or_default();
        }
    }

    /// Goes back to the latest point from which the lesson can be finished.
    pub(super) fn rewind_to_finishable_point(
        &mut self,
        session: &mut Session,
    ) -> Result<(), Refusal> {
        let points = [&self.pressed_at[..], &[self.stage_start]].concat();
        let can_finish_from = |index: &usize| {
            let mut copy = session.clone();
            copy.apply(Action::Seek(Seek::At(points[*index]))).is_ok()
                && self.can_finish_lesson_from(*index, copy)
        };
        let index = (1..points.len()).rfind(can_finish_from).unwrap_or(0);
        self.rewind_session(session, points[index])?;
        self.pressed_at.truncate(index);
        self.enter_stage(session);
        self.has_rewound = true;
        Ok(())
    }

    /// Returns whether the lesson can be completed in `session`, by playing every stage from index
    /// `first` on and checking each step's expectations.
    fn can_finish_lesson_from(&self, first: usize, mut session: Session) -> bool {
        session.discard_future_and_other_branches();
        let mut skipped = first;
        self.lesson.steps.iter().all(|step| {
            let stages = step
                .stages
                .get(skipped..)
                .filter(|stages| !stages.is_empty());
            skipped = skipped.saturating_sub(step.stages.len());
            stages.is_none_or(|stages| {
                stages
                    .iter()
                    .all(|stage| play_stage(&mut session, stage) == Outcome::Finished)
                    && is_step_done(step, &session)
            })
        })
    }

    /// Encodes the player's progress as text, to be stored with the session.
    pub(super) fn encode_stages(&self) -> String {
        let mut stopped = self.clone();
        stopped.abort_playback();
        let points = stopped.pressed_at.iter().chain([&stopped.stage_start]);
        let encode =
            |at: &Position| format!("{}.{}.{}", at.stamp.time.0, at.stamp.events, at.inputs);
        let state = if self.is_playing() {
            "playing"
        } else {
            "waiting"
        };
        format!(
            "{state} {}",
            points.map(encode).collect::<Vec<_>>().join(" ")
        )
    }

    /// Restores a player from the result of [`Self::encode`]. A stage that was playing starts over.
    pub(super) fn decode_stages(
        lesson: Arc<Lesson>,
        text: &str,
        session: &mut Session,
    ) -> Option<Self> {
        let (state, points) = text.split_once(' ')?;
        let decode = |text: &str| {
            let mut numbers = text.split('.').map(|number| number.parse::<u64>().ok());
            let stamp = Stamp {
                time: Micros(numbers.next()??),
                events: numbers.next()??,
            };
            Some(Position {
                stamp,
                inputs: usize::try_from(numbers.next()??).ok()?,
            })
        };
        let mut departures = points.split(' ').map(decode).collect::<Option<Vec<_>>>()?;
        departures.truncate(lesson.stages().count());
        let arrival = departures.pop()?;
        let mut player = Self {
            index: departures.len(),
            pressed_at: departures,
            stage_start: arrival,
            expected_inputs: None,
            ..Self::new(lesson, session)
        };
        if state == "playing" {
            player.rewind_session(session, arrival).ok()?;
        }
        player.variables.update(session);
        Some(player)
    }
}

fn is_step_done(step: &Step, session: &Session) -> bool {
    step.expects
        .iter()
        .all(|expect| play::has_happened(session, expect))
}
