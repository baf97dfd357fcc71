//! Validates a lesson by playing it. The main and alternative solutions must complete it, while
//! doing nothing and following the wrong solution must not. This module must not depend on how the
//! web app displays lessons.
//!
//! Errors carry the line number in the lesson file, as parse errors do.

mod diagrams;
mod numbers;
mod puzzle_search;
mod puzzles;
mod tasks;
mod weak_checks;

pub use puzzle_search::{SearchDepths, search_puzzle};
pub use puzzles::{check_puzzle, narrate_solution};
pub use tasks::check_tasks;
pub use weak_checks::{WeakCheck, find_ineffective_settings, find_weak_checks};

use lesson::{
    CaptionCondition, Expect, Lesson, LessonError, LessonErrorKind, LessonLine, Question,
    SourceLine, Step,
};
use session::{
    Input, Navigation, Position, Seek, Session,
    play::{self, Outcome, POLL_INTERVAL},
};
use units::{Micros, sentences};

/// The time that a step may take to complete after its last command. It allows leases to expire.
const STEP_COMPLETION_TIMEOUT: Micros = Micros::from_secs(60);

/// The simulated delay inserted before each part of a lesson whose clock keeps running. It imitates
/// a presenter who talks for a long time.
const LONG_PAUSE: Micros = Micros::from_secs(600);

/// A summary of the checks that a lesson passed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ValidationSummary {
    pub steps: usize,
    /// Whether the lesson has an alternative solution, which completed it.
    pub by_others: bool,
    /// Whether the lesson has a wrong solution, which failed as expected.
    pub not_wrongly: bool,
}

sentences! { ValidationSummary:
    Self { steps, by_others, not_wrongly } => [steps, by_others, not_wrongly, one = *steps == 1]
        "{steps} {one|steps|step}: the main solution passes{by_others|, no alternative solution is \
         defined|, the alternative solution passes}{not_wrongly||, the wrong solution fails as \
         expected}",
        "共 {steps} 步：参考解法通过{by_others|，未提供其他解法|，其他解法通过}{not_wrongly||，\
         错误解法按预期未通过}";
}

/// Runs every check on a lesson and returns a summary.
///
/// # Errors
/// Returns the first error, with its line in the lesson file.
pub fn validate(lesson: &Lesson) -> Result<ValidationSummary, LessonError> {
    if lesson.puzzle().is_some() {
        check_puzzle(lesson, tasks::OTHER_SEEDS as u64)?;
    } else {
        check_main_solution(lesson)?;
        if lesson.flows || lesson.stages().any(|(_, stage)| stage.flows) {
            // A long pause between steps must not change the outcome.
            play_steps(lesson, LONG_PAUSE, |_, _, _| {})?;
        }
        check_idling_completes_nothing(lesson)?;
        check_tasks(lesson)?;
        numbers::check_numbers(lesson)?;
    }
    let has_attempt = |should_pass| {
        let mut attempts = lesson
            .steps
            .iter()
            .flat_map(|step| &step.task)
            .flat_map(|task| &task.attempts);
        attempts.any(|attempt| attempt.should_pass == should_pass)
    };
    let summary = ValidationSummary {
        steps: lesson.steps.len(),
        by_others: !lesson.another_way.is_empty() || has_attempt(true),
        not_wrongly: !lesson.wrong_way.is_empty() || has_attempt(false),
    };
    if !lesson.another_way.is_empty() {
        check_alternative_solution(lesson)?;
    }
    if !lesson.wrong_way.is_empty() {
        check_wrong_solution(lesson)?;
    }
    Ok(summary)
}

/// Plays a lesson with its own commands and returns the final session. Checks that each step's
/// expectations are all unmet before the step's commands and all met afterward, that earlier steps
/// stay complete, and that the answers to questions don't change.
pub fn check_main_solution(lesson: &Lesson) -> Result<Session, LessonError> {
    play_steps(lesson, Micros::ZERO, |_, _, _| {})
}

/// Like [`check_main_solution`], but calls `observe` with each step's index and the sessions before
/// and after the step, even if the step fails.
///
/// # Errors
/// Returns the first error.
pub fn observe_main_solution(
    lesson: &Lesson,
    observe: impl FnMut(usize, &Session, &Session),
) -> Result<(), LessonError> {
    play_steps(lesson, Micros::ZERO, observe).map(drop)
}

const fn lesson_error(SourceLine(line): SourceLine, wrong: LessonErrorKind) -> LessonError {
    LessonError { line, wrong }
}

/// Plays and checks every step of the lesson. Advances the simulation by `pause` before each part
/// of the lesson whose clock keeps running.
fn play_steps(
    lesson: &Lesson,
    pause: Micros,
    mut observe: impl FnMut(usize, &Session, &Session),
) -> Result<Session, LessonError> {
    let mut session = open_and_check_setup(lesson)?;
    let (mut answers, mut end_positions) = (Vec::new(), vec![session.position()]);
    for (number, step) in lesson.steps.iter().enumerate() {
        if let Some(after) = step.after {
            check_answers_unchanged(&session, &answers)?;
            answers.retain(|(step_index, ..)| *step_index < after);
            fork_at(&mut session, end_positions[after]);
        }
        let before = session.clone();
        let result = play_step(&mut session, lesson, number, pause);
        observe(number, &before, &session);
        result?;
        end_positions.push(session.position());
        if let Some(question) = step
            .question
            .as_ref()
            .filter(|asked| !asked.is_conceptual())
        {
            answers.push((
                number,
                question,
                check_first_choice_is_correct(&session, question)?,
            ));
        }
    }
    check_answers_unchanged(&session, &answers)?;
    Ok(session)
}

/// Plays the step with this index, and checks its conditions, captions and highlights.
fn play_step(
    session: &mut Session,
    lesson: &Lesson,
    number: usize,
    pause: Micros,
) -> Result<(), LessonError> {
    let step = &lesson.steps[number];
    if let Some(task) = &step.task {
        tasks::set_up(session, step, task)?;
    }
    advance_by(session, if lesson.flows { pause } else { Micros::ZERO });
    let since = session.now();
    check_captions(session, &step.conditions, false)?;
    let mut expects = step.expects.iter().zip(&step.expects_at);
    // A task may ask for something to be true again at its end.
    if step.task.is_none()
        && let Some((_, at)) = expects.find(|(expect, _)| play::has_happened(session, expect))
    {
        return Err(lesson_error(*at, LessonErrorKind::Early));
    }
    let mut unseen: Vec<_> = step.highlights.iter().collect();
    unseen.retain(|highlight| {
        highlight.is_result || !diagrams::is_highlight_visible(session, step, highlight)
    });
    for line in &step.lines {
        run_command(session, line)?;
        check_no_rejected_command(session, &step.lines, Some(step), since)?;
    }
    for stage in &step.stages {
        advance_by(session, if stage.flows { pause } else { Micros::ZERO });
        check_captions(session, &stage.conditions, false)?;
        if play::play_stage(session, stage) == Outcome::Failed {
            return Err(lesson_error(stage.at, LessonErrorKind::StageFails));
        }
    }
    play::wait_until_met(session, &step.expects);
    check_member_names(session, step)?;
    for step_index in lesson
        .prerequisite_steps(number)
        .into_iter()
        .chain([number])
    {
        check_expectations(
            session,
            &lesson.steps[step_index],
            step_index == number,
            since,
        )?;
    }
    check_captions(session, &step.conditions, true)?;
    if let Some(highlight) = unseen
        .iter()
        .find(|highlight| !diagrams::is_highlight_visible(session, step, highlight))
    {
        return Err(lesson_error(
            highlight.at,
            LessonErrorKind::NothingToHighlight,
        ));
    }
    Ok(())
}

/// Checks the `while` lines of the text that is shown before the commands, or of the result's text.
fn check_captions(
    session: &Session,
    conditions: &[CaptionCondition],
    is_result: bool,
) -> Result<(), LessonError> {
    let mut shown = conditions
        .iter()
        .filter(|condition| condition.is_result == is_result);
    let unmet = shown.find(|condition| !play::has_happened(session, &condition.expect));
    unmet.map_or(Ok(()), |condition| {
        Err(lesson_error(condition.at, LessonErrorKind::CaptionIsFalse))
    })
}

/// Checks that each question still has the answer that it had when its step was completed.
fn check_answers_unchanged(
    session: &Session,
    answers: &[(usize, &Question, Option<usize>)],
) -> Result<(), LessonError> {
    for (_, question, answer) in answers {
        if play::correct_choice(session, question) != *answer {
            return Err(lesson_error(question.at, LessonErrorKind::AnswerChanges));
        }
    }
    Ok(())
}

/// Rewinds the session to `to` and starts a new branch there.
fn fork_at(session: &mut Session, to: Position) {
    for navigation in [
        Navigation::Seek(Seek::At(to)),
        Navigation::Fork { name: None },
    ] {
        session
            .navigate(navigation)
            .expect("the position was reached before, and few steps fork");
    }
}

/// Checks that all of a step's expectations are met. `is_current_step` is true for the step that
/// just ran, and false for an earlier step that must still be complete.
fn check_expectations(
    session: &Session,
    step: &Step,
    is_current_step: bool,
    since: Micros,
) -> Result<(), LessonError> {
    let mut expects = step.expects.iter().zip(&step.expects_at);
    let Some((missing, at)) = expects.find(|(expect, _)| !play::has_happened(session, expect))
    else {
        return Ok(());
    };
    Err(lesson_error(
        *at,
        match missing {
            _ if !is_current_step => LessonErrorKind::Undone,
            Expect::Happened(_) => LessonErrorKind::NoEvent(session.fault_names_since(since)),
            _ => LessonErrorKind::Never,
        },
    ))
}

/// Checks that the simulation's answer to a question is the first choice in the lesson file, and
/// returns that choice's index.
fn check_first_choice_is_correct(
    session: &Session,
    question: &Question,
) -> Result<Option<usize>, LessonError> {
    let answer = play::correct_choice(session, question);
    if answer == Some(0) {
        return Ok(answer);
    }
    let right = answer.map(|answer| question.choices[answer].text.en.clone());
    let first = question.choices.first();
    Err(lesson_error(
        first.map_or(question.at, |choice| choice.at),
        LessonErrorKind::Answer(right),
    ))
}

/// Checks that every member named in a step's expectations exists or once existed. An unknown name
/// would otherwise just never match.
fn check_member_names(session: &Session, step: &Step) -> Result<(), LessonError> {
    let cluster = session.cluster();
    let first = session.world().config().members.iter();
    let mut names: Vec<String> = first.map(|member| member.name.clone()).collect();
    for member in cluster.members {
        if !member.name.is_empty() && !names.contains(&member.name) {
            names.push(member.name);
        }
    }
    for (expect, at) in step.graded_conditions() {
        let name = match expect {
            Expect::Stopped(name) | Expect::Started(name) | Expect::Removed(name) => Some(name),
            Expect::Led { member, .. } => member.as_ref(),
            _ => None,
        };
        if let Some(name) = name.filter(|name| !names.contains(name)) {
            return Err(lesson_error(
                *at,
                LessonErrorKind::Member(name.clone(), names),
            ));
        }
    }
    Ok(())
}

/// Checks that an hour without any user input completes no step.
///
/// # Errors
/// Returns an error for the step that completed anyway.
pub fn check_idling_completes_nothing(lesson: &Lesson) -> Result<(), LessonError> {
    let mut session = open_and_check_setup(lesson)?;
    for _ in 0..60 {
        advance_by(&mut session, Micros::from_secs(60));
        if let Some(done) = play::progress(&session, lesson)
            .iter()
            .zip(&lesson.steps)
            .position(|(done, step)| *done && !step.only_asks())
        {
            let at = lesson.steps[done].expects_at.first();
            return Err(lesson_error(
                at.copied().unwrap_or_default(),
                LessonErrorKind::Idle,
            ));
        }
    }
    Ok(())
}

/// Plays a lesson's alternative solution and returns the final session.
///
/// # Errors
/// Fails if a command cannot run or a step remains incomplete.
pub fn check_alternative_solution(lesson: &Lesson) -> Result<Session, LessonError> {
    let mut session = open_and_check_setup(lesson)?;
    for line in &lesson.another_way {
        run_command(&mut session, line)?;
    }
    advance_until(&mut session, |session| {
        first_incomplete_step(session, lesson).is_none()
    });
    match first_incomplete_step(&session, lesson) {
        Some(incomplete) => {
            let title = lesson.steps[incomplete].title.en.clone();
            Err(lesson_error(
                first_line_location(&lesson.another_way),
                LessonErrorKind::OpenStep(title),
            ))
        }
        None => Ok(session),
    }
}

/// Checks that a lesson's wrong solution does not complete the lesson.
///
/// # Errors
/// Fails if a command cannot run, or if every step is completed anyway.
pub fn check_wrong_solution(lesson: &Lesson) -> Result<(), LessonError> {
    let mut session = open_and_check_setup(lesson)?;
    for line in &lesson.wrong_way {
        run_command(&mut session, line)?;
    }
    let done = |session: &Session| first_incomplete_step(session, lesson).is_none();
    advance_until(&mut session, done);
    if done(&session) {
        return Err(lesson_error(
            first_line_location(&lesson.wrong_way),
            LessonErrorKind::WrongWay,
        ));
    }
    Ok(())
}

/// Returns the location of the first line in the lesson file, or the default if `lines` is empty.
fn first_line_location(lines: &[LessonLine]) -> SourceLine {
    lines.first().map_or(SourceLine::default(), |line| line.at)
}

/// Opens a lesson and checks its setup: the cluster settings, database, programs, diagrams, and the
/// commands that run before the first step.
fn open_and_check_setup(lesson: &Lesson) -> Result<Session, LessonError> {
    if play::config(lesson).is_err() {
        let mut settings = lesson.world.split_whitespace();
        let setting = settings.find(|setting| session::script::parse_config(setting).is_err());
        let setting = units::excerpt(setting.unwrap_or(&lesson.world));
        return Err(lesson_error(
            lesson.world_at,
            LessonErrorKind::World(setting),
        ));
    }
    if let Some(database) = lesson
        .database
        .as_ref()
        .filter(|file| file.bytes.is_empty())
    {
        let file = database.file.clone();
        return Err(lesson_error(
            lesson.database_at,
            LessonErrorKind::Database(file),
        ));
    }
    for step in &lesson.steps {
        let exists = |name: &str| {
            goprogram::built_in_programs().any(|sample| sample.0 == name)
                || lesson.own_programs.iter().any(|(own, _)| own == name)
        };
        if let Some(name) = step.program.as_ref().filter(|name| !exists(name)) {
            return Err(lesson_error(
                step.program_at,
                LessonErrorKind::Program(name.clone()),
            ));
        }
    }
    let at = match first_line_location(&lesson.prelude) {
        SourceLine(0) => lesson.database_at,
        at => at,
    };
    let opened = play::open(lesson);
    let session =
        opened.map_err(|error| lesson_error(at, LessonErrorKind::Refused(error.to_string())))?;
    check_no_rejected_command(&session, &lesson.prelude, None, Micros::ZERO)?;
    for step in &lesson.steps {
        diagrams::check_diagram_prerequisites(&session, step)?;
    }
    Ok(session)
}

/// Checks that no command since time `since` was rejected as invalid. A valid command that fails is
/// allowed.
fn check_no_rejected_command(
    session: &Session,
    lines: &[LessonLine],
    step: Option<&Step>,
    since: Micros,
) -> Result<(), LessonError> {
    let Some((typed, why)) = play::find_rejected_command(session, step, since) else {
        return Ok(());
    };
    let first = |line: &&LessonLine| line.text.lines().next() == Some(&*typed);
    let at = lines
        .iter()
        .find(first)
        .map_or(first_line_location(lines), |line| line.at);
    Err(lesson_error(at, LessonErrorKind::Refused(why)))
}

/// Runs a lesson command in the same way as clicking its button in the web app, and waits for the
/// command to finish.
fn run_command(session: &mut Session, line: &LessonLine) -> Result<(), LessonError> {
    let actions = play::inputs_for_command(line, session);
    if actions.is_empty() {
        return Err(lesson_error(line.at, LessonErrorKind::Lease));
    }
    create_programs(session, line)?;
    for action in actions {
        let done = session.apply_input(action);
        done.map_err(|error| lesson_error(line.at, LessonErrorKind::Refused(error.to_string())))?;
    }
    play::wait_until_met(session, &[]);
    if session.is_any_shell_busy() {
        return Err(lesson_error(line.at, LessonErrorKind::Endless));
    }
    Ok(())
}

/// As in the web app, a built-in program's file is created when a command first runs it.
fn create_programs(session: &mut Session, line: &LessonLine) -> Result<(), LessonError> {
    for (name, text) in goprogram::built_in_programs() {
        if line.runs_program(name) && session.files().read(name.as_bytes()).is_err() {
            let created = session.apply_input(Input::File {
                path: (*name).to_owned(),
                bytes: text.as_bytes().into(),
            });
            created.map_err(|error| {
                lesson_error(line.at, LessonErrorKind::Refused(error.to_string()))
            })?;
        }
    }
    Ok(())
}

/// Returns the first step that is not complete. Tasks have their own solutions, and are left out.
fn first_incomplete_step(session: &Session, lesson: &Lesson) -> Option<usize> {
    play::progress(session, lesson)[..lesson.guided_steps().len()]
        .iter()
        .position(|done| !done)
}

fn advance_until(session: &mut Session, done: impl Fn(&Session) -> bool) {
    let until = session.now() + STEP_COMPLETION_TIMEOUT;
    while !done(session) && session.now() < until {
        advance_by(session, POLL_INTERVAL);
    }
}

fn advance_by(session: &mut Session, span: Micros) {
    if span > Micros::ZERO {
        session.advance(span);
    }
}
