//! Leads a reader through a lesson whose steps have stages, such as the tour.
//!
//! The reader may type anything in between. Before a stage plays in a session that the reader has
//! changed, the rest of the lesson is tried on a copy. If it fails there, the session goes back to the
//! latest point from which it works, and the reader's commands remain on a branch.

mod playback;
mod variables;

use std::sync::Arc;

use super::{Lesson, Stage, Step};
use crate::{Action, Position, Refusal, Seek, Session, Stamp};
pub use playback::Outcome;
use playback::Playback;
use units::Micros;
pub use variables::Variables;

/// The text of the tour.
pub const TOUR: &str = include_str!("../tour.story");

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Guide {
    lesson: Arc<Lesson>,
    /// Where the button of each earlier stage was pressed, and of the current one while it plays.
    departures: Vec<Position>,
    /// Where the current stage began.
    arrival: Position,
    playback: Option<Playback>,
    variables: Variables,
    /// The number of inputs after the guide's last one. `None` once the reader has added any.
    inputs: Option<usize>,
    /// Whether the last press had to set the reader's commands aside.
    has_rewound: bool,
}

impl Guide {
    /// Starts at the first stage. The lesson must have stages.
    pub fn new(lesson: Arc<Lesson>, session: &Session) -> Self {
        Self {
            lesson,
            departures: Vec::new(),
            arrival: session.position(),
            playback: None,
            variables: Variables::default(),
            inputs: Some(session.position().inputs),
            has_rewound: false,
        }
    }

    pub fn lesson(&self) -> &Lesson {
        &self.lesson
    }

    /// The index of the current stage among those of all steps.
    pub fn index(&self) -> usize {
        self.departures.len() - usize::from(self.is_playing())
    }

    pub fn stage(&self) -> &Stage {
        let stages = self.lesson.stages().take(self.index() + 1);
        stages.last().expect("a guide's lesson has stages").1
    }

    /// The index of the current step.
    pub fn step(&self) -> usize {
        self.lesson
            .stages()
            .nth(self.index())
            .map_or(0, |(step, _)| step)
    }

    pub fn is_playing(&self) -> bool {
        self.playback.is_some()
    }

    pub fn is_at_end(&self) -> bool {
        self.index() + 1 >= self.lesson.stages().count()
    }

    pub fn has_rewound(&self) -> bool {
        self.has_rewound
    }

    /// The variables as they were when the stage began.
    pub fn variables(&self) -> &Variables {
        &self.variables
    }

    /// Presses the stage's button.
    ///
    /// # Errors
    /// The session cannot take another branch.
    pub fn press(&mut self, session: &mut Session) -> Result<(), Refusal> {
        if self.is_playing() || self.is_at_end() {
            return Ok(());
        }
        self.note_inputs(session);
        self.has_rewound = false;
        if session.past() {
            session.apply(Action::Seek(Seek::Now))?;
        }
        if self.inputs.is_none() && !self.can_finish(self.index(), session.clone()) {
            return self.recover(session);
        }
        self.departures.push(session.position());
        let stage = self.lesson.stages().nth(self.departures.len() - 1);
        match stage.filter(|(_, stage)| stage.plays()) {
            Some((_, stage)) => self.playback = Some(Playback::new(stage, session)),
            None => self.arrive(session),
        }
        Ok(())
    }

    /// Lets a stage play until the next event, but for `limit` at most.
    ///
    /// # Errors
    /// As for [`Self::press`].
    pub fn advance(&mut self, session: &mut Session, limit: Micros) -> Result<(), Refusal> {
        self.note_inputs(session);
        let outcome = self
            .playback
            .as_mut()
            .and_then(|playback| playback.advance(session, limit));
        self.inputs = self.inputs.map(|_| session.position().inputs);
        match outcome {
            Some(Outcome::Finished) => self.arrive(session),
            Some(Outcome::Failed) => {
                self.stop();
                self.recover(session)?;
            }
            None => {}
        }
        Ok(())
    }

    /// Plays the rest of a stage at once.
    ///
    /// # Errors
    /// As for [`Self::press`].
    pub fn skip(&mut self, session: &mut Session) -> Result<(), Refusal> {
        while self.is_playing() {
            self.advance(session, Micros::from_secs(1))?;
        }
        Ok(())
    }

    /// Goes back to the previous stage, or to the start of the one that is playing.
    ///
    /// # Errors
    /// As for [`Self::press`].
    pub fn back(&mut self, session: &mut Session) -> Result<(), Refusal> {
        self.note_inputs(session);
        self.has_rewound = false;
        let Some(&departure) = self.departures.last() else {
            return Ok(());
        };
        self.rewind(session, departure)?;
        self.departures.pop();
        self.arrive(session);
        Ok(())
    }

    /// Plays the latest event again.
    ///
    /// # Errors
    /// As for [`Self::press`].
    pub fn replay(&mut self, session: &mut Session) -> Result<(), Refusal> {
        self.back(session)?;
        while !self.stage().plays() && self.index() > 0 {
            self.back(session)?;
        }
        self.press(session)
    }

    /// Goes back to the first stage.
    ///
    /// # Errors
    /// As for [`Self::press`].
    pub fn restart(&mut self, session: &mut Session) -> Result<(), Refusal> {
        self.departures.truncate(1);
        self.back(session)
    }

    fn note_inputs(&mut self, session: &Session) {
        self.inputs = self
            .inputs
            .filter(|inputs| *inputs == session.position().inputs);
    }

    fn arrive(&mut self, session: &Session) {
        self.playback = None;
        self.arrival = session.position();
        self.variables.update(session);
    }

    /// Abandons the stage that is playing.
    fn stop(&mut self) {
        if self.playback.take().is_some() {
            self.arrival = self.departures.pop().unwrap_or_default();
        }
    }

    /// Continues from an earlier position. What is undone is kept if the reader had a part in it.
    fn rewind(&mut self, session: &mut Session, to: Position) -> Result<(), Refusal> {
        let mut rewound = session.clone();
        rewound.apply(Action::Seek(Seek::At(to)))?;
        if rewound.past() && !(self.inputs.is_some() && rewound.discard_future()) {
            rewound.apply(Action::Fork { name: None })?;
        }
        *session = rewound;
        self.inputs = self.inputs.map(|_| session.position().inputs);
        Ok(())
    }

    /// Goes back to the latest point from which the lesson can be finished.
    fn recover(&mut self, session: &mut Session) -> Result<(), Refusal> {
        let points = [&self.departures[..], &[self.arrival]].concat();
        let works = |index: &usize| {
            let mut copy = session.clone();
            copy.apply(Action::Seek(Seek::At(points[*index]))).is_ok()
                && self.can_finish(*index, copy)
        };
        let index = (1..points.len()).rfind(works).unwrap_or(0);
        self.rewind(session, points[index])?;
        self.departures.truncate(index);
        self.arrive(session);
        self.has_rewound = true;
        Ok(())
    }

    /// Whether the stages from `first` on finish in this session, with each step's expectations met.
    fn can_finish(&self, first: usize, mut session: Session) -> bool {
        session.keep_only_past();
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
                    .all(|stage| session.play_stage(stage) == Outcome::Finished)
                    && is_done(step, &session)
            })
        })
    }

    /// The guide's place as text, to be stored with the session.
    pub fn encode(&self) -> String {
        let mut stopped = self.clone();
        stopped.stop();
        let points = stopped.departures.iter().chain([&stopped.arrival]);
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

    /// Reads the result of [`Self::encode`]. A stage that was playing starts over.
    pub fn decode(lesson: Arc<Lesson>, text: &str, session: &mut Session) -> Option<Self> {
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
        let mut guide = Self {
            departures,
            arrival,
            inputs: None,
            ..Self::new(lesson, session)
        };
        if state == "playing" {
            guide.rewind(session, arrival).ok()?;
        }
        guide.variables.update(session);
        Some(guide)
    }
}

fn is_done(step: &Step, session: &Session) -> bool {
    step.expects
        .iter()
        .all(|expect| session.has_happened(expect))
}

impl Session {
    /// Plays a stage at once.
    pub fn play_stage(&mut self, stage: &Stage) -> Outcome {
        match stage.plays() {
            true => Playback::new(stage, self).finish(self),
            false => Outcome::Finished,
        }
    }
}
