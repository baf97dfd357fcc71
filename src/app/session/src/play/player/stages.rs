//! Moves between stages. The player remembers where each began, because their commands contain
//! variables and cannot be found in the journal.

use std::sync::Arc;

use super::{Playback, Player, Standing};
use crate::{Position, Refusal, Seek, Session, Stamp, play::detour::Detours};
use lesson::{Lesson, StageAction};
use units::Micros;

/// Precedes each postponed command in the encoded progress. A command can contain line breaks.
const POSTPONED_SEPARATOR: char = '\u{1c}';

impl Player {
    /// Presses the current stage's button, which plays the stage or moves on to the next one.
    pub(super) fn press_stage(&mut self, session: &mut Session) -> Result<(), Refusal> {
        if self.is_playing() || self.is_at_end() {
            return Ok(());
        }
        if session.is_in_past() {
            session.seek(Seek::Now)?;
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
        let state = match self.playback.as_ref().map(Playback::pending_action_count) {
            Some(pending) if self.standing == Standing::OwnWay => format!("own-way:{pending}"),
            Some(pending) => format!("playing:{pending}"),
            None => "waiting".to_owned(),
        };
        let mut text = format!(
            "{state} {}",
            points.map(encode).collect::<Vec<_>>().join(" ")
        );
        for line in &self.postponed {
            text.push(POSTPONED_SEPARATOR);
            text.push_str(line);
        }
        text
    }

    /// Restores a player from the result of [`Self::encode`]. A stage that was playing starts over,
    /// unless the reader has entered commands. A rewind could undo those, so the stage then continues.
    pub(super) fn decode_stages(
        lesson: Arc<Lesson>,
        text: &str,
        session: &mut Session,
    ) -> Option<Self> {
        let mut parts = text.split(POSTPONED_SEPARATOR);
        let (state, points) = parts.next()?.split_once(' ')?;
        // Releases up to `c4f3c87b` did not save the number of pending actions.
        let (state, pending) = state.split_once(':').unwrap_or((state, ""));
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
        let has_own_inputs = || {
            let detours = Detours::find(session, &player.lesson, player.index + 1);
            !detours.inputs.is_empty()
        };
        if let Some(pending) = pending.parse().ok().filter(|_| has_own_inputs()) {
            player.resume_stage(session, pending, state == "own-way")?;
        } else {
            if state != "waiting" {
                player.rewind_session(session, arrival).ok()?;
            }
            player.variables.update(session);
        }
        player.postponed = parts.map(str::to_owned).collect();
        Some(player)
    }

    /// Recreates the playback that began at `stage_start`, with its last `pending` actions left to start.
    fn resume_stage(
        &mut self,
        session: &Session,
        pending: usize,
        skips_commands: bool,
    ) -> Option<()> {
        let mut at_press = session.clone();
        at_press.seek(Seek::At(self.stage_start)).ok()?;
        at_press.discard_future_and_other_branches();
        self.reference(&at_press);
        self.renumber(&at_press);
        self.variables.update(&at_press);
        self.standing = match skips_commands {
            true => Standing::OwnWay,
            false => Standing::Adapted,
        };
        let playback = self.stage_playback(&at_press, skips_commands)?;
        self.playback = Some(playback.resumed(pending));
        self.pressed_at.push(self.stage_start);
        Some(())
    }
}
