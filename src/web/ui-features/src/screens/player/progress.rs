//! Caches the player's progress, and notices the steps that the user completes.

use std::{rc::Rc, sync::Arc};

use lesson::Lesson;
use session::play::{Progress, Standing};
use ui_host::host::{Host, Session};

#[derive(Debug, Default)]
pub(super) struct ProgressTracker {
    /// The session's ID and the lesson's number of steps.
    lesson_id: (u32, usize),
    /// The player's version, `Session::progress_digest`, whether the clock is running, and the number of
    /// inputs. The clock
    /// can stop in the middle of a put without changing that digest.
    cache_key: (u32, u64, bool, usize),
    latest: Rc<Progress>,
    /// The player's lesson and a copy for the panel, once the reader has left the script.
    renumbered: Option<(Arc<Lesson>, Rc<Lesson>)>,
    pub(super) last_completed_step: Option<usize>,
    /// The same step, until the saved progress has taken it.
    pub(super) unsaved_step: Option<usize>,
}

/// Returns the shown step, and whether it is done. The rest of a command may still break one of a task's rules.
fn shown_step(progress: &Progress) -> (usize, bool) {
    let is_done = progress.steps_done.get(progress.current_step) == Some(&true);
    let is_undecided = progress.task.is_some() && progress.is_busy;
    (progress.current_step, is_done && !is_undecided)
}

impl ProgressTracker {
    /// Returns the cached progress without reading the session.
    pub(super) fn latest(&self) -> Rc<Progress> {
        self.latest.clone()
    }

    /// Returns the lesson with the session's numbers, if those may differ from the file's.
    pub(super) fn renumbered(&self) -> Option<Rc<Lesson>> {
        self.renumbered.as_ref().map(|(_, copy)| copy.clone())
    }

    /// Returns the progress in the open lesson, which has `steps` steps, or 0 if there is none.
    pub(super) fn refresh(&mut self, host: &Host, steps: usize) -> Rc<Progress> {
        let lesson_id = (host.session_id(), steps);
        let cache_key = (
            host.player_version(),
            host.read(Session::progress_digest),
            host.clock().is_running(),
            host.input_count(),
        );
        if (self.lesson_id, self.cache_key) == (lesson_id, cache_key) {
            return self.latest();
        }
        let (earlier_step, was_done) = shown_step(&self.latest);
        self.latest = Rc::new(
            (steps > 0)
                .then(|| host.lesson_progress())
                .flatten()
                .unwrap_or_default(),
        );
        let (earlier, lesson) = (self.renumbered.take(), host.player_lesson());
        if let Some(lesson) = lesson.filter(|_| self.latest.standing != Standing::Following) {
            let unchanged = earlier.filter(|(known, _)| Arc::ptr_eq(known, &lesson));
            self.renumbered =
                unchanged.or_else(|| Some((lesson.clone(), Rc::new(Lesson::clone(&lesson)))));
        }
        // Other steps can be done in the session because a jump has played them. The next step is done on
        // arrival if the user has typed its commands ahead, or if the sender of a link has run them.
        let (step, is_done) = shown_step(&self.latest);
        let is_own_work = match was_done {
            true => step == earlier_step + 1 && !host.is_foreign_session(),
            false => step == earlier_step,
        };
        if self.lesson_id != lesson_id {
            (self.last_completed_step, self.unsaved_step) = (None, None);
        } else if is_done && is_own_work {
            (self.last_completed_step, self.unsaved_step) = (Some(step), Some(step));
        }
        (self.lesson_id, self.cache_key) = (lesson_id, cache_key);
        self.latest()
    }
}
