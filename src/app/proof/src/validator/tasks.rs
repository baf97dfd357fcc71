//! Validates a lesson's tasks. On each seed, the solution and every `another way` must pass, while
//! doing nothing and every `wrong way` must not.

use lesson::{Lesson, LessonError, LessonErrorKind, LessonLine, Step, Task};
use session::{Session, play};
use units::Micros;

use super::{
    STEP_COMPLETION_TIMEOUT, advance_by, check_no_rejected_command, create_programs,
    first_line_location, lesson_error, open_and_check_setup, run_command,
};

/// The number of seeds to try besides the lesson's own. A reader's extra commands change the timing in the
/// same way.
pub(super) const OTHER_SEEDS: usize = 3;

/// Checks every task of the lesson.
///
/// # Errors
/// Returns the first error.
pub fn check_tasks(lesson: &Lesson) -> Result<(), LessonError> {
    for (step, task) in lesson
        .steps
        .iter()
        .filter_map(|step| Some((step, step.task.as_ref()?)))
    {
        check_task(lesson, step, task)?;
        for (seed, reseeded) in with_other_seeds(lesson).take(OTHER_SEEDS) {
            check_task(&reseeded, step, task).map_err(|LessonError { line, wrong }| {
                LessonError {
                    line,
                    wrong: LessonErrorKind::OnSeed(seed, Box::new(wrong)),
                }
            })?;
        }
    }
    Ok(())
}

/// Returns copies of the lesson with other seeds but the same first leader, which a task may name.
fn with_other_seeds(lesson: &Lesson) -> impl Iterator<Item = (u64, Lesson)> {
    let first_leader = |lesson: &Lesson| {
        Session::with_ready_cluster(play::config(lesson).ok()?)
            .cluster()
            .leader
    };
    let leader = first_leader(lesson);
    (1..100)
        .map(|seed| (seed, with_seed(lesson, seed)))
        .filter(move |(_, copy)| first_leader(copy) == leader)
}

pub(super) fn with_seed(lesson: &Lesson, seed: u64) -> Lesson {
    let settings = lesson
        .world
        .split_whitespace()
        .filter(|setting| !setting.starts_with("seed=") && *setting != "article");
    Lesson {
        world: format!("seed={seed} {}", settings.collect::<Vec<_>>().join(" ")),
        ..lesson.clone()
    }
}

fn check_task(lesson: &Lesson, step: &Step, task: &Task) -> Result<(), LessonError> {
    let mut start = open_and_check_setup(lesson)?;
    set_up(&mut start, step, task)?;
    if try_attempt(&mut start.clone(), step, &[])? {
        return Err(lesson_error(step.expects_at[0], LessonErrorKind::Idle));
    }
    let mut solved = start.clone();
    if !try_attempt(&mut solved, step, &step.lines)? {
        check_rules(&solved, task)?;
        super::check_expectations(&solved, step, true, start.now())?;
    }
    for attempt in &task.attempts {
        if try_attempt(&mut start.clone(), step, &attempt.lines)? != attempt.should_pass {
            let error = match attempt.should_pass {
                true => LessonErrorKind::OpenStep(step.title.en.clone()),
                false => LessonErrorKind::WrongWay,
            };
            return Err(lesson_error(first_line_location(&attempt.lines), error));
        }
    }
    Ok(())
}

pub(super) fn set_up(session: &mut Session, step: &Step, task: &Task) -> Result<(), LessonError> {
    let since = session.now();
    step.lines
        .iter()
        .try_for_each(|line| create_programs(session, line))?;
    play::set_up_task(session, task).map_err(|error| {
        lesson_error(
            first_line_location(&task.setup),
            LessonErrorKind::Refused(error.to_string()),
        )
    })?;
    check_no_rejected_command(session, &task.setup, None, since)?;
    check_rules(session, task)
}

fn check_rules(session: &Session, task: &Task) -> Result<(), LessonError> {
    let broken = task
        .rules
        .iter()
        .find(|rule| !play::has_been_kept(session, &rule.condition));
    broken.map_or(Ok(()), |rule| {
        Err(lesson_error(rule.at, LessonErrorKind::RuleBroken))
    })
}

/// Runs the commands and waits. Returns whether the task was solved at any point, since that is when
/// the app reports success.
fn try_attempt(
    session: &mut Session,
    step: &Step,
    lines: &[LessonLine],
) -> Result<bool, LessonError> {
    let is_solved = |session: &Session| {
        play::task_status(session, step).is_some_and(|status| status.is_solved())
    };
    let since = session.now();
    for line in lines {
        if is_solved(session) {
            return Ok(true);
        }
        run_command(session, line)?;
        // A wrong way that fails because of a typo would prove nothing.
        check_no_rejected_command(session, lines, None, since)?;
    }
    let deadline = session.now() + STEP_COMPLETION_TIMEOUT;
    while !is_solved(session) && session.now() < deadline {
        advance_by(session, Micros::from_ms(500));
    }
    Ok(is_solved(session))
}
