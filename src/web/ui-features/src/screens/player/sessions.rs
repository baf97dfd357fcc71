//! The sessions of one pass through a lesson. The guided steps have one, and each task has its own, so moving
//! between them loses nothing. The reader's answers go along.

use crate::homework::{Answers, part_of};
use lesson::Lesson;
use session::{
    Session,
    play::{self, LessonSource},
};
use ui_host::host::Host;

/// The panel state that holds a pass's ID and the session's part.
const PART: &str = "lesson-part";

/// The panel state that holds a `STEP:CHOICE` word for each answer outside homework, latest last.
const GUESSES: &str = "lesson-guesses";

pub(super) fn guess(host: &Host, step: usize) -> Option<usize> {
    let (guesses, prefix) = (host.panel_state(GUESSES), format!("{step}:"));
    let choice = guesses
        .rsplit(' ')
        .find_map(|word| word.strip_prefix(&prefix));
    choice?.parse().ok()
}

pub(super) fn set_guess(host: &Host, step: usize, choice: usize) {
    host.set_panel_state(
        GUESSES,
        format!("{} {step}:{choice}", host.panel_state(GUESSES)),
    );
    host.notify_changed();
}

/// Whether the active session is known to belong to a pass.
pub(super) fn is_in_a_pass(host: &Host) -> bool {
    !host.panel_state(PART).is_empty()
}

/// Returns a new session of a lesson, at the start of `step`.
pub(super) fn new_session(lesson: &Lesson, source: &LessonSource, step: usize) -> Option<Session> {
    match source {
        LessonSource::Own(text) => play::open_custom_at_step(lesson, text, step).ok(),
        LessonSource::Course(_) => play::open_at_step(lesson, step).ok(),
    }
}

/// One pass through a lesson: an attempt at homework, or practice since the lesson was last started over.
pub(super) struct Pass {
    id: String,
    guesses: String,
    pub(super) homework: Option<Answers>,
}

impl Pass {
    pub(super) fn of_homework(answers: Answers) -> Self {
        Self {
            id: answers.attempt_id().to_string(),
            guesses: String::new(),
            homework: Some(answers),
        }
    }

    /// Returns the active session's pass, and labels the session so that it can be found again.
    pub(super) fn current(host: &Host, lesson: &Lesson) -> Self {
        let pass = Answers::of_session(host).map_or_else(
            || Self {
                id: match host.panel_state(PART).split_once(' ') {
                    Some((id, _)) => id.to_owned(),
                    None => host.session_key(),
                },
                guesses: host.panel_state(GUESSES),
                homework: None,
            },
            Self::of_homework,
        );
        pass.adopt_active_session(host, lesson);
        pass
    }

    pub(super) fn adopt_active_session(&self, host: &Host, lesson: &Lesson) {
        host.set_panel_state(PART, self.label(active_part(host, lesson)));
        host.set_panel_state(GUESSES, self.guesses.clone());
        if let Some(answers) = &self.homework {
            answers.bind_session(host);
        }
    }

    fn label(&self, part: usize) -> String {
        format!("{} {part}", self.id)
    }

    /// Returns to the open session of the part that has `step`. Returns `false` if there is none.
    pub(super) fn resume(&self, host: &Host, lesson: &Lesson, step: usize) -> bool {
        let is_open = host.resume_session_with_state(PART, &self.label(part_of(lesson, step)));
        if is_open {
            host.set_panel_state(GUESSES, self.guesses.clone());
        }
        is_open
    }

    /// Continues in a new session. The active one is set aside.
    pub(super) fn continue_in(&self, host: &Host, lesson: &Lesson, session: Option<Session>) {
        if host.switch_session(|_| false, || session) {
            self.adopt_active_session(host, lesson);
        }
    }
}

/// Returns the part that the active session is in.
pub(super) fn active_part(host: &Host, lesson: &Lesson) -> usize {
    let is_in = |step| host.read(|session| play::task_status(session, step).is_some());
    lesson.steps.iter().position(is_in).unwrap_or(0)
}
