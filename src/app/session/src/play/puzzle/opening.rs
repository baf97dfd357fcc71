//! Creates a game: boots the cluster, runs the setup, starts the clients and makes the opening moves.

use std::sync::Arc;

use super::{Game, clients, target};
use crate::{Refusal, Session, play};
use lesson::{
    Lesson, LessonError, LessonErrorKind, LessonLine, SourceLine,
    puzzle::{Chapter, Puzzle},
};
use units::Micros;

/// Far longer than a move, so that a leader does not step down between two waits.
pub(super) const ELECTION_TIMEOUT: Micros = Micros::from_secs(5);

/// What the moves are played against.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Variant {
    Original,
    /// This Go code replaces the code with the bug.
    Code(String),
    /// The Raft rule that the puzzle disables is enabled.
    RuleRestored,
}

const fn error_at(SourceLine(line): SourceLine, wrong: LessonErrorKind) -> LessonError {
    LessonError { line, wrong }
}

impl Game {
    /// Opens a puzzle.
    ///
    /// # Errors
    /// Fails if the lesson is not a puzzle, its setup fails, or the Go code does not compile.
    pub fn new(lesson: Arc<Lesson>, variant: Variant) -> Result<Self, LessonError> {
        let puzzle = lesson.puzzle().ok_or(error_at(
            SourceLine(1),
            LessonErrorKind::PuzzleNeeds("puzzle"),
        ))?;
        let mut game = Self {
            start: Arc::new(set_up(&lesson, puzzle, &variant)?),
            lesson: lesson.clone(),
            variant: Arc::new(variant),
            goal: None,
            turns: Vec::new(),
            can_be_won: true,
        };
        if puzzle.chapter() == Chapter::Client {
            let source = clients::program_source(puzzle, game.code());
            clients::start(Arc::make_mut(&mut game.start), puzzle, source)
                .map_err(|why| error_at(puzzle.code.at, LessonErrorKind::Refused(why)))?;
        }
        game.start = Arc::new(game.with_lines(&puzzle.opening)?.session().clone());
        if !puzzle.target.is_empty() {
            let goal = target::create(&game.start, &puzzle.target);
            game.goal = Some(Arc::new(goal.map_err(|why| {
                error_at(puzzle.at, LessonErrorKind::Refused(why.to_string()))
            })?));
        } else if puzzle.chapter() == Chapter::History {
            game.goal = Some(Arc::new(
                game.with_lines(&game.step().lines)?.session().clone(),
            ));
        }
        Ok(game)
    }

    /// Makes all the moves of a section of the file.
    ///
    /// # Errors
    /// Reports the first impossible move.
    pub fn with_lines(&self, lines: &[LessonLine]) -> Result<Self, LessonError> {
        let mut game = self.clone();
        for (line, played) in lines.iter().zip(self.puzzle().moves_of(lines)) {
            game.play(&played)
                .map_err(|why| error_at(line.at, LessonErrorKind::Refused(why.to_string())))?;
        }
        Ok(game)
    }

    /// Returns the Go code that is under attack.
    pub fn code(&self) -> &str {
        match &*self.variant {
            Variant::Code(code) => code,
            _ => &self.puzzle().code.text,
        }
    }

    /// Returns whether the file disables a Raft rule.
    pub fn has_disabled_rule(&self) -> bool {
        play::config(&self.lesson).is_ok_and(|config| config.flags.rules != raft::Rules::default())
    }
}

fn set_up(lesson: &Lesson, puzzle: &Puzzle, variant: &Variant) -> Result<Session, LessonError> {
    let mut config = play::config(lesson)
        .map_err(|setting| error_at(lesson.world_at, LessonErrorKind::World(setting)))?;
    let names: Vec<_> = config
        .members
        .iter()
        .map(|member| member.name.clone())
        .collect();
    let mut members = puzzle
        .clients
        .iter()
        .map(|client| (client.member, client.at))
        .chain(puzzle.timers.iter().map(|member| (*member, puzzle.at)));
    if let Some((member, at)) = members.find(|(member, _)| *member >= names.len()) {
        return Err(error_at(
            at,
            LessonErrorKind::Member(format!("infra{}", member + 1), names),
        ));
    }
    if *variant == Variant::RuleRestored {
        config.flags.rules = raft::Rules::default();
    }
    let mut prelude = lesson.prelude.clone();
    if puzzle.chapter() != Chapter::History {
        (config.flags.campaigns, config.flags.election) = (false, ELECTION_TIMEOUT);
        // The members need the time to publish their URLs and to agree on a version.
        prelude.insert(
            0,
            LessonLine {
                text: "sim elect 1; sleep 5".to_owned(),
                at: puzzle.at,
                ..LessonLine::default()
            },
        );
    }
    let mut session = Session::with_ready_cluster(config);
    let rejected = |why: Refusal| error_at(puzzle.at, LessonErrorKind::Refused(why.to_string()));
    play::progress::run_setup(&mut session, &prelude).map_err(rejected)?;
    if let Some(task) = &lesson.steps[0].task {
        play::set_up_task(&mut session, task).map_err(rejected)?;
    }
    Ok(session)
}
