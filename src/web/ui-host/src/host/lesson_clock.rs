//! The clock during a lesson: it runs while commands execute, and pauses while the user reads.

use super::{Host, LessonRun, Session};
use session::lesson::{Expect, POLL_INTERVAL};
use units::Micros;

/// The virtual time after which a lesson's clock pauses even if its expectations are unmet.
const LESSON_RUN_TIMEOUT: Micros = Micros::from_secs(120);

impl Host {
    /// Runs a lesson's clock until all commands have finished and `expectations` are met. Has no
    /// effect while the clock is playing.
    pub fn run_lesson_clock_until(&self, expectations: Vec<Expect>) {
        let now = self.now();
        // Keep the check schedule, so that a user who runs the next command early ends at the same
        // virtual time as one who waits.
        let started_at = self
            .clock()
            .lesson_run
            .map_or(now, |lesson_run| lesson_run.started_at);
        let deadline = now + LESSON_RUN_TIMEOUT;
        let lesson_run = Some(LessonRun {
            expectations,
            started_at,
            deadline,
            pace: self.clock().lesson_pace(),
        });
        let lesson_run = lesson_run.filter(|lesson_run| !self.is_lesson_run_complete(lesson_run));
        self.set_clock(|clock| {
            if !clock.playing {
                (clock.auto_pauses, clock.lesson_run) = (true, lesson_run);
            }
        });
    }

    /// Returns whether all commands have finished and all expectations are met. This is only
    /// checked once per `POLL_INTERVAL` and is `false` in between.
    pub(super) fn is_lesson_run_complete(&self, lesson_run: &LessonRun) -> bool {
        self.are_input_queues_empty()
            && lesson_run.time_to_next_check(self.now()) == POLL_INTERVAL
            && !self.read(Session::has_work_in_progress)
            && self.read(|session| {
                lesson_run
                    .expectations
                    .iter()
                    .all(|expect| session.has_happened(expect))
            })
    }

    /// Runs an auto-paused lesson clock for a command that the user entered, keeping any pending
    /// expectations.
    pub(super) fn run_lesson_clock_for_command(&self) {
        let clock = self.clock();
        if clock.auto_pauses {
            self.run_lesson_clock_until(
                clock
                    .lesson_run
                    .map_or_else(Vec::new, |lesson_run| lesson_run.expectations),
            );
        }
    }
}
