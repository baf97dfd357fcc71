//! Moves between stages. The player remembers where each began, because their commands contain
//! variables and cannot be found in the journal.

use std::sync::Arc;

use super::{Playback, Player, Standing};
use crate::{Action, Position, Refusal, Seek, Session, Stamp};
use lesson::{Lesson, StageAction};
use units::Micros;

impl Player {
    /// Presses the current stage's button, which plays the stage or moves on to the next one.
    pub(super) fn press_stage(&mut self, session: &mut Session) -> Result<(), Refusal> {
        if self.is_playing() || self.is_at_end() {
            return Ok(());
        }
        if session.is_in_past() {
            session.apply(Action::Seek(Seek::Now))?;
        }
        // Time may have passed since the last review.
        if self.stage().flows || session.has_work_in_progress() {
            self.review_now(session);
        }
        if !self.prepare_press(session)? {
            return Ok(());
        }
        self.pressed_at.push(session.position());
        self.playback = self.stage_playback(session, self.standing == Standing::OwnWay);
        if !self.is_playing() {
            self.enter_stage(session);
        }
        Ok(())
    }

    /// Returns the current stage's playback, or `None` if the stage is only a caption.
    pub(super) fn stage_playback(
        &self,
        session: &Session,
        skips_commands: bool,
    ) -> Option<Playback> {
        let mut stage = self.stage().clone();
        stage
            .actions
            .retain(|action| !(skips_commands && matches!(action, StageAction::Run(_))));
        stage.has_playback().then(|| Playback::new(&stage, session))
    }

    /// Goes back to the previous stage, or to the start of the one that is playing.
    pub(super) fn back_one_stage(&mut self, session: &mut Session) -> Result<(), Refusal> {
        self.returned_at = None;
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

    /// Abandons the playback. A stage then starts over.
    pub(super) fn abort_playback(&mut self) {
        if self.playback.take().is_some() && self.lesson.has_stages() {
            self.stage_start = self.pressed_at.pop().unwrap_or_default();
        }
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
            ..Self::new(lesson, session)
        };
        if state == "playing" {
            player.rewind_session(session, arrival).ok()?;
        }
        player.variables.update(session);
        Some(player)
    }
}
