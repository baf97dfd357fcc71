//! The lesson player, which every view uses for the tour and for lessons.
//!
//! The player shows one caption at a time: a stage or, in a lesson without stages, a step. Its
//! button starts a `Playback`, which stops the simulation at the moment that the next text describes.
//! The player has no clock. Its owner lets time pass while [`Player::is_playing`].

mod improvisation;
mod playback;
mod postponed;
mod progress;
mod review;
mod stages;
mod steps;
mod task;
mod trial;
mod variables;

use std::sync::Arc;

use crate::{Position, Refusal, Seek, Session, play::detour::Reference};
pub use improvisation::Improvisation;
use lesson::{Lesson, Stage};
use playback::Playback;
pub use playback::{Outcome, is_delivering_events, play_stage, time_to_next_poll, wait_until_met};
pub use progress::Progress;
use progress::StepOpening;
use review::ReviewKey;
pub use review::Standing;
use units::Micros;
pub use variables::Variables;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Player {
    lesson: Arc<Lesson>,
    /// The index of the caption that is shown.
    index: usize,
    /// For each step without stages, when it was opened. `None` if it has not been.
    openings: Vec<Option<StepOpening>>,
    /// The session position at which the reader pressed the button of each earlier stage (captioned
    /// part of the lesson). While the current stage is playing, its position is included too.
    pressed_at: Vec<Position>,
    /// The session position at which the current stage began.
    stage_start: Position,
    playback: Option<Playback>,
    variables: Variables,
    /// The script's own run. It is played when the reader first adds something.
    reference: Option<Arc<Reference>>,
    /// The current values of the lesson's number placeholders.
    numbers: Vec<u64>,
    standing: Standing,
    has_reached_goal_early: bool,
    reviewed: Option<ReviewKey>,
    /// The reader's harmless commands that a return to the script has undone.
    postponed: Vec<String>,
    /// The caption and the session's input count just after the last return to the script.
    returned_at: Option<(usize, usize)>,
    /// The branch with the improvisation that was ended last, and the caption and position after that.
    ended_improvisation: Option<(String, usize, Position)>,
}

impl Player {
    /// Creates a player at the first stage, or at the first step that `session` has not completed.
    pub fn new(lesson: Arc<Lesson>, session: &Session) -> Self {
        Self {
            index: if lesson.has_stages() {
                0
            } else {
                progress::first_unfinished_step(session, &lesson)
            },
            openings: vec![None; lesson.steps.len()],
            pressed_at: Vec::new(),
            stage_start: session.position(),
            playback: None,
            variables: Variables::default(),
            reference: None,
            numbers: Vec::new(),
            standing: Standing::Following,
            has_reached_goal_early: false,
            reviewed: None,
            postponed: Vec::new(),
            returned_at: None,
            ended_improvisation: None,
            lesson,
        }
    }

    /// Returns the lesson, with the numbers that it has in the session.
    pub fn lesson(&self) -> &Arc<Lesson> {
        &self.lesson
    }

    /// Returns the index of the current caption. Stages are counted across all steps.
    pub fn index(&self) -> usize {
        self.index
    }

    /// Returns the current stage of a lesson that has stages.
    pub fn stage(&self) -> &Stage {
        let stages = self.lesson.stages().take(self.index() + 1);
        stages.last().expect("a player's lesson has stages").1
    }

    /// Returns the index of the current step.
    pub fn step(&self) -> usize {
        self.lesson
            .stages()
            .nth(self.index())
            .map_or(self.index, |(step, _)| step)
    }

    pub fn is_playing(&self) -> bool {
        self.playback.is_some()
    }

    pub fn is_at_end(&self) -> bool {
        self.index() + 1 >= self.lesson.stages().count().max(self.lesson.steps.len())
    }

    /// Returns whether the player has just returned to the script.
    pub fn has_rewound(&self) -> bool {
        self.returned_at.is_some()
    }

    /// Returns the values of variables such as `$LEADER` for use in captions, as they were when the
    /// current stage began.
    pub fn variables(&self) -> &Variables {
        &self.variables
    }

    /// Returns the time at which the current playback began.
    pub fn playing_since(&self) -> Option<Micros> {
        self.playback.as_ref().map(|playback| playback.started_at)
    }

    /// Presses the main button, which plays what the caption announces or shows the next stage.
    ///
    /// # Errors
    /// Fails if a command is rejected, or a rewind needs a branch that the session cannot create.
    pub fn press(&mut self, session: &mut Session) -> Result<(), Refusal> {
        if self.lesson.has_stages() {
            return self.press_stage(session);
        }
        if self.prepare_press(session)? {
            self.press_step(session)?;
        }
        Ok(())
    }

    /// Undoes the last press of the main button or, in a step, the last command or fault of any origin.
    ///
    /// # Errors
    /// As for [`Self::press`].
    pub fn back(&mut self, session: &mut Session) -> Result<(), Refusal> {
        match self.lesson.has_stages() {
            true => self.back_one_stage(session),
            false => self.back_one_command(session),
        }
    }

    /// Encodes the player's place as text, to be stored with the session.
    pub fn encode(&self) -> String {
        match self.lesson.has_stages() {
            true => self.encode_stages(),
            false => self.index.to_string(),
        }
    }

    /// Restores a player from the result of [`Self::encode`].
    pub fn decode(lesson: Arc<Lesson>, text: &str, session: &mut Session) -> Option<Self> {
        if lesson.has_stages() {
            return Self::decode_stages(lesson, text, session);
        }
        let (step, mut player) = (text.parse().ok()?, Self::new(lesson, session));
        player.show_step(step);
        Some(player)
    }

    /// While playing, advances the simulation to the next check, but by no more than `limit`.
    ///
    /// # Errors
    /// As for [`Self::press`].
    pub fn advance(&mut self, session: &mut Session, limit: Micros) -> Result<(), Refusal> {
        let outcome = self
            .playback
            .as_mut()
            .and_then(|playback| playback.advance(session, limit));
        match outcome {
            // A step keeps its caption, and adds the result to it.
            Some(_) if !self.lesson.has_stages() => self.playback = None,
            Some(Outcome::Finished) => self.enter_stage(session),
            Some(Outcome::Failed) => return self.return_to_script(session),
            None => return Ok(()),
        }
        self.repeat_postponed(session);
        Ok(())
    }

    /// Plays the rest of the current playback immediately.
    ///
    /// # Errors
    /// As for [`Self::press`].
    pub fn skip(&mut self, session: &mut Session) -> Result<(), Refusal> {
        while self.is_playing() {
            self.advance(session, Micros::from_secs(1))?;
        }
        Ok(())
    }

    /// Rewinds to the most recent stage that runs the simulation, skipping caption-only stages, and
    /// plays that stage again.
    ///
    /// # Errors
    /// As for [`Self::press`].
    pub fn replay(&mut self, session: &mut Session) -> Result<(), Refusal> {
        self.back(session)?;
        while !self.stage().has_playback() && self.index() > 0 {
            self.back(session)?;
        }
        self.press(session)
    }

    /// Goes back to the first stage.
    ///
    /// # Errors
    /// As for [`Self::press`].
    pub fn restart(&mut self, session: &mut Session) -> Result<(), Refusal> {
        self.pressed_at.truncate(1);
        self.back(session)
    }

    /// Rewinds the session to `to` and continues from there. The undone part is kept as a branch if
    /// it includes the reader's own inputs.
    fn rewind_session(&mut self, session: &mut Session, to: Position) -> Result<(), Refusal> {
        let mut rewound = session.clone();
        rewound.seek(Seek::At(to))?;
        let is_only_script = self.lesson.has_stages() && self.detours(session).inputs.is_empty();
        if rewound.is_in_past() && !(is_only_script && rewound.discard_future_if_single_branch()) {
            rewound.navigate(crate::Navigation::Fork { name: None })?;
        }
        *session = rewound;
        self.postponed.clear();
        Ok(())
    }
}
