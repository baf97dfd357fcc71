//! Checks that a lesson step's diagrams have something to draw, and contain what the step
//! highlights.

use lesson::{Highlight, LessonError, LessonErrorKind, Picture, Step};
use session::{Session, play};

use super::lesson_error;

/// Runs the diagram checks that do not depend on what the step's commands do.
pub(super) fn check_diagram_prerequisites(
    session: &Session,
    step: &Step,
) -> Result<(), LessonError> {
    let at = step.expects_at.first().copied().unwrap_or_default();
    if step.pictures().contains(&Picture::Program) && step.program.is_none() {
        return Err(lesson_error(
            at,
            LessonErrorKind::PictureNeeds("program NAME.go"),
        ));
    }
    if step.pictures().contains(&Picture::Redis) && !session.has_redis() {
        return Err(lesson_error(
            at,
            LessonErrorKind::PictureNeeds("world redis=true"),
        ));
    }
    let with_terminal = [step.pictures(), &[Picture::Terminal]].concat();
    check_highlights_have_diagram(&step.highlights, &with_terminal)?;
    let mut stages = step.stages.iter();
    stages.try_for_each(|stage| {
        check_highlights_have_diagram(&stage.highlights, &[Picture::Store, Picture::Cluster])
    })
}

fn check_highlights_have_diagram(
    highlights: &[Highlight],
    diagrams: &[Picture],
) -> Result<(), LessonError> {
    for Highlight { target, at, .. } in highlights {
        if !diagrams.iter().any(|diagram| target.is_drawn_in(*diagram)) {
            return Err(lesson_error(
                *at,
                LessonErrorKind::NotPictured(target.picture().as_str()),
            ));
        }
    }
    Ok(())
}

/// Returns whether the step's diagrams currently contain the target of a highlight.
pub(super) fn is_highlight_visible(session: &Session, step: &Step, highlight: &Highlight) -> bool {
    let mut programs = goprogram::built_in_programs();
    let program = programs.find(|(name, _)| step.program.as_deref() == Some(name));
    let program = program.map_or("", |(_, text)| text);
    play::is_target_visible(session, step, &highlight.target, program)
}
