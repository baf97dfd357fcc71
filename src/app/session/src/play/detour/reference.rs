//! The reference run of a lesson: the states that its script leads to when the reader adds nothing.

use super::{Detours, Numbering};
use crate::{
    Refusal, Session,
    analysis::newest_state,
    play::{self, LessonSource, Outcome},
};
use lesson::Lesson;

#[derive(Debug)]
pub(crate) struct Reference {
    /// The states before and after each stage or, in a lesson without stages, each step. The list
    /// ends early if the script itself fails, as a draft can.
    pub(crate) captions: Vec<[Session; 2]>,
    /// The correct choice for each step's question.
    pub(crate) answers: Vec<Option<usize>>,
}

/// A reference is a cache, and follows from its lesson.
impl PartialEq for Reference {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for Reference {}

/// Opens `lesson` on a new cluster like that of `session`.
pub(crate) fn reopen(lesson: &Lesson, session: &Session) -> Result<Session, Refusal> {
    match session.lesson() {
        Some(LessonSource::Own(text)) => play::open_custom(lesson, &text),
        None if lesson.has_stages() && lesson.prelude.is_empty() => Ok(
            Session::with_ready_cluster(session.world().config().clone()),
        ),
        _ => play::open(lesson),
    }
}

impl Reference {
    /// Plays `lesson` on a new cluster like that of `session`.
    pub(crate) fn play(lesson: &Lesson, session: &Session) -> Self {
        let mut captions: Vec<[Session; 2]> = Vec::new();
        let mut answers = Vec::new();
        let Ok(mut current) = reopen(lesson, session) else {
            return Self { captions, answers };
        };
        for (_, stage) in lesson.stages() {
            let before = current.clone();
            if play::play_stage(&mut current, stage) == Outcome::Failed {
                break;
            }
            captions.push([before, current.clone()]);
        }
        for step in lesson
            .guided_steps()
            .iter()
            .filter(|step| step.stages.is_empty())
        {
            if let Some(after) = step.after {
                current = captions[after - 1][1].clone();
            }
            let before = current.clone();
            if play::play_step_with_programs(lesson, step, &mut current).is_err()
                || !play::are_met(&current, &step.expects)
            {
                break;
            }
            captions.push([before, current.clone()]);
            answers.push(
                step.question
                    .as_ref()
                    .and_then(|question| play::correct_choice(&current, question)),
            );
        }
        Self { captions, answers }
    }

    /// Returns the numbers for the caption at `index`.
    pub(crate) fn numbering(&self, index: usize, session: &Session) -> Numbering {
        let Some([_, after]) = self.captions.get(index) else {
            return Numbering::default();
        };
        let first =
            newest_state(&self.captions[0][0].scene).map_or(1, |state| state.store.revision());
        Numbering::new(after, session, first)
    }

    /// Returns whether the script or its setup writes `key`.
    pub(crate) fn writes(&self, key: &[u8]) -> bool {
        let mut states = self
            .captions
            .iter()
            .filter_map(|[_, after]| newest_state(&after.scene));
        states.any(|state| {
            state
                .store
                .changes_newest_first(key, u64::MAX)
                .next()
                .is_some()
        })
    }
}

/// Like `play::progress`, but a step is also complete if its conditions are met with the numbers
/// that the reader's own writes led to.
pub fn progress_with_own_numbers(session: &Session, lesson: &Lesson) -> Vec<bool> {
    let mut done = play::progress(session, lesson);
    let captions = lesson.stages().count().max(lesson.guided_steps().len());
    if lesson.source.is_some()
        && done[..lesson.guided_steps().len()].contains(&false)
        && !Detours::find(session, lesson, captions).inputs.is_empty()
    {
        let reference = Reference::play(lesson, session);
        let numbering = reference.numbering(reference.captions.len().saturating_sub(1), session);
        let renumbered = lesson.renumbered(&|counter, number| numbering.convert(counter, number));
        for (done, also) in done.iter_mut().zip(play::progress(session, &renumbered)) {
            *done |= also;
        }
    }
    done
}
