//! Derives the user's progress through a lesson from the session, and caches it until something may
//! have changed.

use std::rc::Rc;

use session::lesson::{Awaited, ExecutedCommand, Lesson, Target};
use ui_host::host::{Host, Session};
use units::{LeaseId, Micros};

/// A snapshot of the user's progress through the open lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct LessonProgress {
    /// Whether each step is done, by step index.
    pub steps_done: Vec<bool>,
    /// The index of the step being shown: the one the user selected, or else the first that was
    /// unfinished when the lesson was opened.
    pub current_step: usize,
    /// For each command of the current step, its run since the step was opened, or `None` if it
    /// hasn't been run.
    pub command_runs: Vec<Option<ExecutedCommand>>,
    /// The index of the correct answer to the step's question, as determined by what happened in
    /// the cluster. `None` until the step is done.
    pub correct_answer: Option<usize>,
    /// The lease that the current step's commands refer to.
    pub lease: Option<LeaseId>,
    /// The time at which a read revealed data loss. Set only in the last step of a lesson whose
    /// Raft rule is disabled.
    pub data_loss_at: Option<Micros>,
    /// The step most recently completed since this session became the current one.
    pub last_completed_step: Option<usize>,
    /// Whether a command is running.
    pub is_busy: bool,
    /// The event that the current step is waiting for, if any.
    pub awaited: Option<Awaited>,
    /// The shell name and line ID of the terminal output that the step highlights.
    pub highlighted_output: Option<(String, u64)>,
}

impl LessonProgress {
    /// Returns the index of the first command that has not been run.
    pub(super) fn next_command(&self) -> Option<usize> {
        self.command_runs.iter().position(Option::is_none)
    }

    pub(super) fn has_run_any_command(&self) -> bool {
        self.command_runs.iter().any(Option::is_some)
    }

    /// Whether the step's goal is reached and no more commands need to run. Once the user has run
    /// any of the step's commands, all of them must finish, even if the goal was reached earlier.
    pub(super) fn is_finished(&self) -> bool {
        let has_more =
            self.has_run_any_command() && (self.is_busy || self.next_command().is_some());
        self.steps_done.get(self.current_step) == Some(&true) && !has_more
    }

    /// Returns the value of a step's `data-state` attribute: `done`, `current` or `later`.
    pub(super) fn step_state_name(&self, step: usize) -> &'static str {
        match self.steps_done.get(step) {
            Some(true) => "done",
            _ if step == self.current_step => "current",
            _ => "later",
        }
    }
}

/// Caches the lesson progress, and tracks when each step was opened.
#[derive(Debug, Default)]
pub(super) struct ProgressTracker {
    /// The inputs that the cached progress was computed for: session ID, number of steps, selected
    /// step, the result of `Session::progress_digest`, and whether the clock is running. The clock
    /// is included because it can stop in the middle of a put without changing that digest.
    cache_key: Option<(u32, usize, Option<usize>, u64, bool)>,
    latest: Rc<LessonProgress>,
    /// For each step, whether its completion has already been reported to the user. Steps that were
    /// done before switching to this session count as reported.
    announced: Vec<bool>,
    /// For each step, when it was opened, or `None` if it has not been shown yet.
    openings: Vec<Option<StepOpening>>,
}

/// The time at which a step was opened, and how often each of its commands had already been typed
/// at that same instant.
#[derive(Clone, Debug)]
struct StepOpening {
    at: Micros,
    times_typed: Vec<usize>,
}

impl ProgressTracker {
    /// Returns the cached progress without reading the session.
    pub(super) fn latest(&self) -> Rc<LessonProgress> {
        self.latest.clone()
    }

    /// Forgets which commands were run in this step and all later ones, and invalidates the cache.
    pub(super) fn reopen_step(&mut self, step: usize) {
        self.openings
            .iter_mut()
            .skip(step)
            .for_each(|opening| *opening = None);
        if let Some((.., stamp, _)) = &mut self.cache_key {
            *stamp = !*stamp;
        }
    }

    /// Returns the current progress, recomputing it if the session may have changed.
    /// `selected_step` is the step that the user selected.
    pub(super) fn refresh(
        &mut self,
        host: &Host,
        lesson: Option<&Lesson>,
        selected_step: Option<usize>,
    ) -> Rc<LessonProgress> {
        let steps = lesson.map_or(0, |lesson| lesson.steps.len());
        let lesson_id = (host.session_id(), steps);
        let cache_key = Some((
            lesson_id.0,
            lesson_id.1,
            selected_step,
            host.read(Session::progress_digest),
            host.clock().is_running(),
        ));
        if self.cache_key != cache_key {
            let is_new_lesson = self
                .cache_key
                .is_none_or(|(visit, steps, ..)| (visit, steps) != lesson_id);
            // Stay on a step after it is done, so that the user can read its result.
            let selected_step =
                selected_step.or((!is_new_lesson).then_some(self.latest.current_step));
            if is_new_lesson {
                self.openings = vec![None; steps];
            }
            let openings = &mut self.openings;
            let mut progress = match lesson {
                Some(lesson) => {
                    host.read(|session| read_progress(session, lesson, selected_step, openings))
                }
                None => LessonProgress::default(),
            };
            progress.last_completed_step = if is_new_lesson {
                None
            } else {
                self.update_last_completed_step(&progress.steps_done)
            };
            if is_new_lesson {
                self.announced.clone_from(&progress.steps_done);
            }
            self.cache_key = cache_key;
            self.latest = Rc::new(progress);
        }
        self.latest()
    }

    /// Marks newly completed steps as reported to the user, and returns the last of them. If there
    /// are none, returns the step that was completed before.
    fn update_last_completed_step(&mut self, done: &[bool]) -> Option<usize> {
        let mut last_completed = self.latest.last_completed_step;
        for (step, is_announced) in self.announced.iter_mut().enumerate() {
            if done.get(step) == Some(&true) && !*is_announced {
                *is_announced = true;
                last_completed = Some(step);
            }
        }
        last_completed
    }
}

/// Returns the opening of a step whose first command has already been run, as after a reload or a rewind.
fn opening_from_history(session: &Session, lesson: &Lesson, index: usize) -> Option<StepOpening> {
    let (step, positions) = (
        &lesson.steps[index],
        session.step_command_positions(lesson, index),
    );
    let at = positions.first()?.stamp.time;
    let already_run = &step.lines[..positions.len()];
    let typed_earlier = |(line, times): (_, usize)| {
        times.saturating_sub(already_run.iter().filter(|ran| *ran == line).count())
    };
    let times_typed = step
        .lines
        .iter()
        .zip(session.times_typed(step, at))
        .map(typed_earlier)
        .collect();
    Some(StepOpening { at, times_typed })
}

/// Computes the progress from the session, except for the last completed step. Records in
/// `openings` when the current step was opened.
fn read_progress(
    session: &Session,
    lesson: &Lesson,
    at: Option<usize>,
    openings: &mut [Option<StepOpening>],
) -> LessonProgress {
    let done = session.progress(lesson);
    let last = lesson.steps.len().saturating_sub(1);
    // A step with `after` leaves the steps that it replaces undone while it is in progress.
    let has_begun_alternative = |index: &usize| {
        lesson.steps[*index].after.is_some()
            && !done[*index]
            && !session.step_command_positions(lesson, *index).is_empty()
    };
    let next = (0..done.len())
        .find(has_begun_alternative)
        .or_else(|| done.iter().position(|done| !done));
    let current_step = at.or(next).unwrap_or(last).min(last);
    let step = &lesson.steps[current_step];
    let now = session.now();
    // A step that is already done counts every command since the start.
    let opening = || match (
        opening_from_history(session, lesson, current_step),
        done[current_step],
    ) {
        (Some(opening), _) => opening,
        (None, true) => StepOpening {
            at: Micros::ZERO,
            times_typed: Vec::new(),
        },
        (None, false) => StepOpening {
            at: now,
            times_typed: session.times_typed(step, now),
        },
    };
    let previous = openings[current_step]
        .take()
        .filter(|opening| opening.at <= now);
    let StepOpening {
        at: since,
        times_typed: typed,
    } = openings[current_step]
        .insert(previous.unwrap_or_else(opening))
        .clone();
    let question = step.question.as_ref();
    let question = question.filter(|question| done[current_step] && !question.is_conceptual());
    let output = step
        .highlights
        .iter()
        .find_map(|highlight| match &highlight.target {
            Target::Output(text) => session.find_output(text),
            _ => None,
        });
    let command_runs = session.executed_commands_after(step, since, &typed);
    LessonProgress {
        current_step,
        highlighted_output: output,
        is_busy: session.has_work_in_progress(),
        awaited: session.awaited(step, &command_runs),
        command_runs,
        correct_answer: question.and_then(|question| session.correct_choice(question)),
        lease: session.lease_for_step(step, since),
        data_loss_at: session
            .violation_observed_at(lesson)
            .filter(|_| current_step == last),
        last_completed_step: None,
        steps_done: done,
    }
}
