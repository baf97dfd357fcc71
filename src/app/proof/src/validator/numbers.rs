//! Rejects the numbers that a student's own write would shift.

use lesson::{Lesson, LessonError, LessonErrorKind, literal_numbers, placeholder};

/// Fails at the first revision or log index that a guided step mentions without a placeholder.
pub(super) fn check_numbers(lesson: &Lesson) -> Result<(), LessonError> {
    let lines = (1..).zip(
        lesson
            .source
            .iter()
            .flat_map(|text| text.lines().map(str::trim)),
    );
    let guided = lines
        .skip_while(|(_, text)| *text != "step")
        .take_while(|(_, text)| !["task", "puzzle", "another way", "wrong way"].contains(text));
    for (line, text) in guided.filter(|(_, text)| !text.starts_with('#')) {
        if let Some((counter, number)) = literal_numbers(text).first() {
            let wrong = LessonErrorKind::LiteralNumber(placeholder(*counter, number));
            return Err(LessonError { line, wrong });
        }
    }
    Ok(())
}
