//! The worker's jobs for teachers: validating and previewing a lesson, and grading homework.

use super::WorkerMessage;
use lesson::{Lesson, LessonError};
use proof::validator;
use session::homework::Homework;
use units::{Say, Speech};

fn in_both_languages(message: &dyn Say) -> [String; 2] {
    [false, true].map(|chinese| {
        let speech = Speech {
            chinese,
            ..Speech::ENGLISH
        };
        message.say(speech).replace('\n', " ")
    })
}

fn load_lesson(text: &str, database: Vec<u8>) -> Result<Lesson, LessonError> {
    let mut lesson = lesson::parse("lesson", text)?;
    if let Some(named) = &mut lesson.database {
        named.bytes = database;
    }
    let programs = goprogram::built_in_programs();
    lesson.supply_programs(programs.map(|(name, text)| ((*name).to_owned(), (*text).to_owned())));
    Ok(lesson)
}

/// Returns the line of the first error and its message, or 0 and a summary.
fn validation_report(lesson: Result<Lesson, LessonError>) -> (u64, [String; 2]) {
    match lesson.and_then(|lesson| validator::validate(&lesson)) {
        Ok(summary) => (0, in_both_languages(&summary)),
        Err(error) => (error.line as u64, in_both_languages(&error.wrong)),
    }
}

/// Validates a lesson file with the same checks as `etcdscope lesson`.
pub fn validate_lesson(text: &str, database: Vec<u8>) -> WorkerMessage {
    let (line, messages) = validation_report(load_lesson(text, database));
    WorkerMessage::LessonValidated(line, messages)
}

pub(super) fn preview_lesson(text: &str, database: Vec<u8>) -> WorkerMessage {
    let lesson = load_lesson(text, database);
    let transcripts = lesson
        .as_ref()
        .map(|lesson| match lesson.puzzle() {
            Some(_) => Vec::from_iter(validator::narrate_solution(lesson)),
            None => session::play::step_transcripts(lesson),
        })
        .unwrap_or_default();
    let (line, mut messages) = validation_report(lesson.clone());
    if let (0, Ok(lesson)) = (line, &lesson) {
        let warnings = validator::find_weak_checks(lesson);
        messages = [0, 1].map(|language| {
            warnings
                .iter()
                .map(|warning| in_both_languages(warning)[language].clone() + "\n")
                .collect()
        });
    }
    WorkerMessage::LessonPreview(line, messages, transcripts)
}

pub(super) fn grade_homework(submission: &str, lesson: &str, database: Vec<u8>) -> WorkerMessage {
    let database = (!database.is_empty()).then(|| database.into());
    let homework = Homework::parse(submission).map_err(|error| in_both_languages(&error));
    WorkerMessage::Graded(homework.and_then(|homework| {
        let grade = homework.grade(lesson, database.as_ref());
        grade
            .map(Box::new)
            .map_err(|error| in_both_languages(&error))
    }))
}
