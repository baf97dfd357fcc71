//! Draws a lesson: one step, with its pictures. It
//! renders only when its props change, not on every simulation event.

use std::{
    ops::{Deref, RangeInclusive},
    rc::Rc,
};

use yew::prelude::*;

use super::{actions::LessonAction, question::answer_feedback, step::render_step_player};
use crate::{
    guide,
    homework::{Answers, HomeworkBar},
    i18n::FeatureStrings as _,
    screens::{
        frame::{Context, PageTitle, render_announcement},
        library,
        pictures::LessonFrame,
    },
};
use lesson::{Lesson, LessonSummary, base_lesson_name};
use session::play::{self, LessonSource, Progress};
use ui_base::{
    command::frame::GuideKind,
    drawing::{memo::AlwaysEqual, prose::strip_markup},
    platform::route::{Param, Route},
};
use ui_host::host::TimeState;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub context: Context,
    /// Whether commands are shown as their Go equivalents.
    pub shows_go: bool,
    /// The summaries of the built-in lessons.
    pub heads: Rc<Vec<LessonSummary>>,
    pub is_course_complete: bool,
    pub lesson: Rc<Lesson>,
    /// The user's progress through the lesson.
    pub seen: Rc<Progress>,
    /// Whether the user has done each step. In homework, that includes the work in other sessions.
    pub steps_done: Vec<bool>,
    /// The step most recently completed since this session became the current one.
    pub last_completed_step: Option<usize>,
    /// The index of the answer that the user chose for the current step's question.
    pub guess: Option<usize>,
    /// The number of hints requested in the current step.
    pub hints: usize,
    /// Whether the current step's commands are being run automatically.
    pub shows: bool,
    /// Whether the open lesson is a custom one that the user may edit.
    pub is_editable: bool,
    /// The student's answers, if the open lesson is homework.
    pub homework: Option<Answers>,
    pub source: LessonSource,
    pub time: TimeState,
    /// Whether the task cannot go on until time has passed.
    pub needs_time: bool,
    /// How far a task's *Skip* goes if a lease is about to expire.
    pub seconds_past_expiry: Option<u64>,
    /// The callback that receives the user's actions.
    pub act: AlwaysEqual<LessonAction>,
}

impl Deref for Props {
    type Target = Context;

    fn deref(&self) -> &Context {
        &self.context
    }
}

impl Props {
    /// Returns a click handler that dispatches the given action.
    pub(super) fn on_click(&self, action: LessonAction) -> Callback<MouseEvent> {
        self.callback(action).reform(drop)
    }

    pub(super) fn callback(&self, action: LessonAction) -> Callback<()> {
        let AlwaysEqual(callback) = &self.act;
        callback.reform(move |()| action.clone())
    }

    /// Returns the lesson that follows the open one in the catalog, or `None` for the last lesson
    /// of the catalog or the core course, and for user-written ones.
    pub(super) fn next_lesson(&self) -> Option<&LessonSummary> {
        let name = base_lesson_name(&self.lesson.name);
        self.heads
            .iter()
            .skip_while(|head| head.name != name)
            .nth(1)
            .filter(|_| lesson::CORE.last() != Some(&name))
    }

    /// Whether the lesson is homework, and the student must answer before running the step.
    pub(super) fn needs_answer(&self) -> bool {
        let step = self.seen.current_step;
        let has_question = self
            .lesson
            .steps
            .get(step)
            .is_some_and(|step| step.question.is_some());
        has_question
            && self.guess.is_none()
            && self
                .homework
                .as_ref()
                .is_some_and(|answers| !answers.is_locked(step))
    }

    pub(super) fn hides_right_answers(&self) -> bool {
        self.lesson.hides_answers
            || self
                .homework
                .as_ref()
                .is_some_and(Answers::hides_right_answers)
    }

    /// Returns what a finished step explains. Only the simulation may give away an answer that is hidden.
    pub(super) fn explanation_of<'a>(&self, step: &'a lesson::Step) -> &'a [lesson::Text] {
        let is_conceptual = step
            .question
            .as_ref()
            .is_some_and(lesson::Question::is_conceptual);
        let is_unanswered = step.only_asks() && self.guess.is_none();
        if is_unanswered || (is_conceptual && self.hides_right_answers()) {
            &[]
        } else {
            &step.then
        }
    }

    /// Returns the steps to play: those of the lecture's part, or else all.
    pub(super) fn step_range(&self, lesson: &Lesson) -> RangeInclusive<usize> {
        let steps = self
            .place
            .as_ref()
            .and_then(|place| place.steps_of(&lesson.name));
        let last = lesson.steps.len().saturating_sub(1);
        steps
            .filter(|steps| steps.contains(&self.seen.current_step) && *steps.end() <= last)
            .unwrap_or(0..=last)
    }

    /// Whether the user may go to a step. Homework's guided steps are done in order, because a jump would play
    /// the earlier ones for the student. A task has its own cluster.
    pub(super) fn can_go_to_step(&self, step: usize) -> bool {
        self.homework.is_none()
            || step >= self.lesson.guided_steps().len()
            || self.steps_done.iter().take(step).all(|done| *done)
    }

    /// Returns the value of a step's `data-state` attribute: `done`, `current` or `later`.
    pub(super) fn step_state_name(&self, step: usize) -> &'static str {
        match self.steps_done.get(step) {
            Some(true) => "done",
            _ if step == self.seen.current_step => "current",
            _ => "later",
        }
    }

    /// Renders the student's bar if the open lesson is homework.
    pub(super) fn render_homework_bar(&self) -> Option<Html> {
        let (answers, lesson) = (self.homework.clone()?, library::cached(&self.source)?);
        let on_discard = self.on_click(LessonAction::RestartLesson);
        Some(
            html! { <HomeworkBar key="homework" next_student={crate::screens::NEXT_STUDENT} words={self.words} host={self.host.clone()} {lesson} {answers} {on_discard} /> },
        )
    }
}

#[component]
pub(super) fn LessonView(props: &Props) -> Html {
    let (lesson, step, words) = (&props.lesson, props.seen.current_step + 1, props.words);
    let title = &format!(
        "{} ({step}/{})",
        strip_markup((words.labels.text)(&lesson.title)),
        lesson.steps.len()
    );
    let announcement = progress_announcement(props);
    let is_task = lesson
        .steps
        .get(step - 1)
        .is_some_and(|step| step.task.is_some());
    let (kind, name) = match is_task && !props.is_presenting {
        true => (GuideKind::Task, "task"),
        false => (GuideKind::Step, "guided"),
    };
    let guide = html! {
        <section class="guide player" aria-label={words.catalog().lesson} data-testid="story" data-step={name}>
            <PageTitle text={words.page_title(title)} />
            { props.render_error() }{ render_step_player(props, lesson) }{ render_announcement(announcement) }
        </section>
    };
    html! {
        <LessonFrame pane={props.pane.clone()} visit={props.session_id} lesson={Some(lesson.clone())}
            seen={props.seen.clone()} is_presenting={props.is_presenting} {kind} {guide} />
    }
}

/// Says so if the URL asks for a number of members that the lesson does not have.
pub(super) fn render_members_notice(props: &Props) -> Option<Html> {
    let asked = Route::current().get(Param::Members)?.parse().ok()?;
    let own = play::config(&props.lesson).ok()?.members.len();
    (asked != own && !props.seen.has_run_any_command()).then(|| {
        let text = (props.words.lecture().own_members)(asked, own);
        guide::render_note("members", "members-notice", text.into())
    })
}

/// Returns the screen reader announcement for the step that was just completed: its title, the
/// answer to its question, and whether the whole lesson is done.
fn progress_announcement(props: &Props) -> String {
    let strings = props.words.lesson();
    // A user who has moved on to a later step doesn't need the announcement.
    let Some(step_index) = props
        .last_completed_step
        .filter(|step_index| *step_index >= props.seen.current_step)
    else {
        return String::new();
    };
    let Some(step) = props.lesson.steps.get(step_index) else {
        return String::new();
    };
    let mut parts = vec![(strings.step_done_announcement)(&strip_markup((strings
        .labels
        .text)(
        &step.title,
    )))];
    if step_index == props.seen.current_step
        && let Some(verdict) = answer_feedback(props)
    {
        let right = step.question.as_ref().zip(props.seen.correct_answer);
        let right = right.and_then(|(question, right)| question.choices.get(right));
        let right = right.map(|right| strip_markup((strings.labels.text)(&right.text)));
        parts.push(format!("{verdict}{}", right.unwrap_or_default()));
    }
    if props.steps_done.iter().all(|done| *done) {
        parts.push(strings.complete.to_owned());
    }
    let parts = parts.iter().map(|part| part.trim_end_matches(['.', '。']));
    parts.collect::<Vec<_>>().join(props.words.voice.full_stop)
}
