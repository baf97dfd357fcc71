//! Plays puzzles. A [`Game`] is a list of moves, with the session after each of them.
//!
//! Time passes only inside a move, and no election timer fires by itself, so the seed decides nothing.
//! Goals are evaluated after each move, as those of any task.

mod attacks;
mod clients;
mod commands;
mod difference;
mod error;
mod jobs;
mod moves;
mod opening;
mod remarks;
mod target;

use std::sync::Arc;

pub use attacks::AttackRun;
pub(super) use clients::client_condition_holds;
pub use clients::{ClientState, ClientView, client_output, program_source};
pub use difference::{Comparison, Difference};
pub use error::MoveError;
pub use opening::Variant;
pub use target::puzzle_without_solution;

use super::{TaskStatus, task_status};
use crate::Session;
use lesson::{
    Lesson, Step,
    puzzle::{Move, Puzzle},
};

/// The longest game. The longest solutions have about ten moves.
pub const MAX_MOVES: usize = 200;

#[derive(Clone, Debug)]
pub struct Game {
    lesson: Arc<Lesson>,
    variant: Arc<Variant>,
    /// The session whose history is to be matched, if the moves are commands.
    goal: Option<Arc<Session>>,
    start: Arc<Session>,
    turns: Vec<Arc<Turn>>,
    can_be_won: bool,
}

#[derive(Debug)]
pub struct Turn {
    pub played: Move,
    /// The session after each of the move's inputs, and at its end. Only time passes from one to the
    /// next. Empty if the move was skipped, because an earlier change made it impossible.
    pub frames: Vec<Session>,
}

impl Turn {
    pub const fn is_skipped(&self) -> bool {
        self.frames.is_empty()
    }
}

impl Game {
    pub const fn lesson(&self) -> &Arc<Lesson> {
        &self.lesson
    }

    pub fn step(&self) -> &Step {
        &self.lesson.steps[0]
    }

    pub fn puzzle(&self) -> &Puzzle {
        self.lesson
            .puzzle()
            .expect("`Game::new` accepts only puzzles")
    }

    pub fn goal(&self) -> Option<&Session> {
        self.goal.as_deref()
    }

    pub fn turns(&self) -> &[Arc<Turn>] {
        &self.turns
    }

    pub fn session(&self) -> &Session {
        self.session_after(self.turns.len())
    }

    fn session_after(&self, turns: usize) -> &Session {
        self.turns[..turns]
            .iter()
            .rev()
            .find_map(|turn| turn.frames.last())
            .unwrap_or(&self.start)
    }

    /// Returns all moves, including skipped ones.
    pub fn moves(&self) -> Vec<Move> {
        self.turns.iter().map(|turn| turn.played.clone()).collect()
    }

    /// Returns the number of moves that count toward par.
    pub fn move_count(&self) -> usize {
        self.turns.iter().filter(|turn| !turn.is_skipped()).count()
    }

    pub fn solution(&self) -> Vec<Move> {
        self.puzzle().moves_of(&self.step().lines)
    }

    pub fn par(&self) -> usize {
        self.step().lines.len()
    }

    pub fn status(&self) -> TaskStatus {
        task_status(self.session(), self.step()).unwrap_or_default()
    }

    pub fn comparison(&self) -> Option<Comparison> {
        Some(difference::compare(self.session(), self.goal()?))
    }

    pub fn is_won(&self) -> bool {
        self.can_be_won
            && self.status().is_solved()
            && self
                .comparison()
                .is_none_or(|comparison| comparison.first.is_none())
    }

    /// Returns a copy that is never won, so that it can be played on.
    #[must_use]
    pub fn without_end(self) -> Self {
        Self {
            can_be_won: false,
            ..self
        }
    }

    /// Makes a move.
    ///
    /// # Errors
    /// Fails if the move is impossible or changes nothing. The game is then unchanged.
    pub fn play(&mut self, played: &Move) -> Result<(), MoveError> {
        let turn = match played {
            _ if self.turns.len() >= MAX_MOVES => return Err(MoveError::TooMany(MAX_MOVES)),
            Move::Command(text) => self.run_command(text)?,
            _ if !self.is_possible(played) => return Err(MoveError::Impossible),
            _ => Turn {
                played: played.clone(),
                frames: self.run_move(played)?,
            },
        };
        self.turns.push(Arc::new(turn));
        Ok(())
    }

    /// Makes the moves until the game is won. Impossible ones stay in the list as skipped.
    #[must_use]
    pub fn with_moves(mut self, moves: &[Move]) -> Self {
        for played in moves.iter().take(MAX_MOVES - self.turns.len()) {
            if self.is_won() {
                break;
            }
            if self.play(played).is_err() {
                self.turns.push(Arc::new(Turn {
                    played: played.clone(),
                    frames: Vec::new(),
                }));
            }
        }
        self
    }

    /// Returns the game as it was after this many turns.
    #[must_use]
    pub fn rewound(&self, turns: usize) -> Self {
        let mut game = self.clone();
        game.turns.truncate(turns);
        game
    }
}
