//! Caches the player's progress, and notices newly completed steps for screen readers.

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
    /// For each step, whether its completion was announced, or preceded the switch to this session.
    announced: Vec<bool>,
    pub(super) last_completed_step: Option<usize>,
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
        if self.lesson_id != lesson_id {
            (self.announced, self.last_completed_step) = (self.latest.steps_done.clone(), None);
        }
        for (step, (announced, done)) in self
            .announced
            .iter_mut()
            .zip(&self.latest.steps_done)
            .enumerate()
        {
            if *done && !std::mem::replace(announced, true) {
                self.last_completed_step = Some(step);
            }
        }
        (self.lesson_id, self.cache_key) = (lesson_id, cache_key);
        self.latest()
    }
}
