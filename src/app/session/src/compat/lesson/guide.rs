//! The released interface to the lesson player.

use std::sync::Arc;

use super::{Lesson, Released, Stage, Variables};
use crate::{Refusal, Session, play::Player};
use units::Micros;

/// Leads a reader through a lesson whose steps are divided into stages, such as the tour.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Guide {
    lesson: Arc<Lesson>,
    player: Player,
}

impl Guide {
    pub fn new(lesson: Arc<Lesson>, session: &Session) -> Self {
        let player = Player::new(Arc::new(lesson.to_model()), session);
        Self { lesson, player }
    }

    pub fn decode(lesson: Arc<Lesson>, text: &str, session: &mut Session) -> Option<Self> {
        let player = Player::decode(Arc::new(lesson.to_model()), text, session)?;
        Some(Self { lesson, player })
    }

    pub fn lesson(&self) -> &Lesson {
        &self.lesson
    }

    pub fn stage(&self) -> &Stage {
        let stages = self.lesson.stages().take(self.index() + 1);
        stages.last().expect("a guide's lesson has stages").1
    }

    pub fn index(&self) -> usize {
        self.player.index()
    }

    pub fn step(&self) -> usize {
        self.player.step()
    }

    pub fn is_playing(&self) -> bool {
        self.player.is_playing()
    }

    pub fn is_at_end(&self) -> bool {
        self.player.is_at_end()
    }

    pub fn has_rewound(&self) -> bool {
        self.player.has_rewound()
    }

    pub fn variables(&self) -> &Variables {
        self.player.variables()
    }

    pub fn press(&mut self, session: &mut Session) -> Result<(), Refusal> {
        self.player.press(session)
    }

    pub fn advance(&mut self, session: &mut Session, limit: Micros) -> Result<(), Refusal> {
        self.player.advance(session, limit)
    }

    pub fn skip(&mut self, session: &mut Session) -> Result<(), Refusal> {
        self.player.skip(session)
    }

    pub fn back(&mut self, session: &mut Session) -> Result<(), Refusal> {
        self.player.back(session)
    }

    pub fn replay(&mut self, session: &mut Session) -> Result<(), Refusal> {
        self.player.replay(session)
    }

    pub fn restart(&mut self, session: &mut Session) -> Result<(), Refusal> {
        self.player.restart(session)
    }

    pub fn encode(&self) -> String {
        self.player.encode()
    }
}
