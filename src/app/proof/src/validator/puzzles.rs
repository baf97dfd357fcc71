//! Validates a puzzle. Its solution must win with its last move, while waiting and every `wrong way` must
//! not. Each wrong patch must lose to its attack, and the right one must survive them all.

use std::{fmt::Write as _, sync::Arc};

use lesson::{
    Lesson, LessonError, LessonErrorKind, LessonLine, SourceLine,
    puzzle::{Code, Move},
};
use session::play::puzzle::{Game, Variant};
use units::Micros;

use super::{check_no_rejected_command, first_line_location, lesson_error, tasks::with_seed};

/// Checks a puzzle on its own seed, and on this many others.
///
/// # Errors
/// Returns the first error.
pub fn check_puzzle(lesson: &Lesson, other_seeds: u64) -> Result<(), LessonError> {
    check_on_one_seed(lesson.clone())?;
    (1..=other_seeds).try_for_each(|seed| {
        check_on_one_seed(with_seed(lesson, seed)).map_err(|LessonError { line, wrong }| {
            LessonError {
                line,
                wrong: LessonErrorKind::OnSeed(seed, Box::new(wrong)),
            }
        })
    })
}

fn check_on_one_seed(lesson: Lesson) -> Result<(), LessonError> {
    let start = Game::new(Arc::new(lesson), Variant::Original)?;
    let (step, puzzle) = (start.step(), start.puzzle());
    let waits = ["sleep 30", "wait", "wait"]
        .into_iter()
        .filter_map(|text| puzzle.parse_move(text));
    if start
        .clone()
        .with_moves(&waits.collect::<Vec<_>>())
        .is_won()
    {
        return Err(lesson_error(puzzle.at, LessonErrorKind::Idle));
    }
    let Some(task) = &step.task else {
        return Ok(());
    };
    check_no_rejected_command(start.session(), &task.setup, None, Micros::ZERO)?;
    if !wins(&start, &step.lines)? {
        let unmet = start
            .with_lines(&step.lines)?
            .status()
            .goals
            .iter()
            .position(|is_met| !is_met);
        return Err(unmet.map_or(
            lesson_error(puzzle.at, LessonErrorKind::RuleBroken),
            |goal| lesson_error(step.expects_at[goal], LessonErrorKind::Never),
        ));
    }
    for attempt in &task.attempts {
        let at = first_line_location(&attempt.lines);
        match (wins(&start, &attempt.lines)?, attempt.should_pass) {
            (true, false) => return Err(lesson_error(at, LessonErrorKind::WrongWay)),
            (false, true) => {
                return Err(lesson_error(
                    at,
                    LessonErrorKind::OpenStep(step.title.en.clone()),
                ));
            }
            (true, true) if attempt.lines.len() < start.par() => {
                return Err(unexpected_win(at, &puzzle.moves_of(&attempt.lines)));
            }
            _ => {}
        }
    }
    check_jobs(&start, &puzzle.code, false)?;
    for patch in &puzzle.patches {
        let patched = with_code(&start, &patch.code)?;
        check_jobs(&patched, &patch.code, patch.is_right())?;
        if !patch.is_right() && !wins(&patched, &patch.attack)? {
            return Err(lesson_error(
                first_line_location(&patch.attack),
                LessonErrorKind::AttackFails,
            ));
        }
    }
    if let Some((at, fixed)) = fixed_game(&start)?
        && let Some(attack) = start
            .stored_attacks()
            .iter()
            .find(|attack| fixed.run_attack(attack).game.is_won())
    {
        return Err(unexpected_win(at, attack));
    }
    Ok(())
}

/// Returns whether the last move wins. An impossible move and an earlier win are errors.
fn wins(start: &Game, lines: &[LessonLine]) -> Result<bool, LessonError> {
    let game = start.with_lines(lines)?;
    match (0..lines.len()).find(|turns| game.rewound(*turns).is_won()) {
        Some(turns) => Err(lesson_error(lines[turns].at, LessonErrorKind::WonEarlier)),
        None => Ok(game.is_won()),
    }
}

fn check_jobs(game: &Game, code: &Code, is_fix: bool) -> Result<(), LessonError> {
    let mut jobs = game
        .puzzle()
        .jobs
        .iter()
        .filter(|job| is_fix || job.despite.is_empty());
    jobs.find(|job| game.failed_run(job).is_some())
        .map_or(Ok(()), |job| {
            Err(lesson_error(
                code.at,
                LessonErrorKind::JobFails(job.check.at.0),
            ))
        })
}

fn with_code(game: &Game, code: &Code) -> Result<Game, LessonError> {
    Game::new(game.lesson().clone(), Variant::Code(code.text.clone()))
        .map_err(|error| lesson_error(code.at, error.wrong))
}

/// Returns the game with the right patch or the restored rule, and the line that defines it.
pub(super) fn fixed_game(game: &Game) -> Result<Option<(SourceLine, Game)>, LessonError> {
    Ok(
        match game.puzzle().patches.iter().find(|patch| patch.is_right()) {
            Some(patch) => Some((patch.code.at, with_code(game, &patch.code)?)),
            None if game.has_disabled_rule() => Some((
                game.lesson().world_at,
                Game::new(game.lesson().clone(), Variant::RuleRestored)?,
            )),
            None => None,
        },
    )
}

pub(super) fn unexpected_win(at: SourceLine, moves: &[Move]) -> LessonError {
    let moves: Vec<_> = moves.iter().map(Move::to_string).collect();
    lesson_error(at, LessonErrorKind::UnexpectedWin(moves.join(", ")))
}

/// Returns the moves of the solution, each with what it caused.
///
/// # Errors
/// Fails if the puzzle cannot be opened, or a move is impossible.
pub fn narrate_solution(lesson: &Lesson) -> Result<String, LessonError> {
    let game = Game::new(Arc::new(lesson.clone()), Variant::Original)?
        .with_lines(&lesson.steps[0].lines)?;
    let mut text = String::new();
    for (index, turn) in game.turns().iter().enumerate() {
        _ = writeln!(text, "$ {}", turn.played);
        for event in game.events(index) {
            _ = writeln!(text, "{event}");
        }
    }
    Ok(text)
}
