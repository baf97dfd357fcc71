//! The clock during a lesson: it runs while the player or a command needs it, and stops while the
//! user reads. Messages take milliseconds and leases seconds, so a stage adapts its speed to what is
//! in flight. A step can run thousands of requests, so it uses the ordinary clock's slowdowns.

use super::{Host, LessonRun, Session, Speed};
use lesson::Pace;
use session::{
    play::POLL_INTERVAL,
    view::{ShellState, Traffic},
};
use ui_base::platform::browser;
use units::Micros;

/// Returns the playback speed for the traffic in flight, and how long the animation pauses when a
/// write is committed.
fn speed_and_commit_pause(traffic: Traffic, pace: Pace) -> (Speed, Micros) {
    let ([clients, members, quiet], pause_ms) = match pace {
        Pace::Slow => ([2, 5, 500], 900),
        Pace::Normal => ([3, 9, 1_500], 500),
        Pace::Fast => ([4, 20, 1_500], 0),
    };
    let speed = match traffic {
        Traffic::Clients => clients,
        Traffic::Members => members,
        Traffic::Quiet => quiet,
    };
    (Speed(speed), Micros::from_ms(pause_ms))
}

impl Host {
    /// Runs the clock until all commands and the step's playback have ended. Has no effect while the
    /// clock is playing.
    pub(super) fn run_lesson_clock(&self) {
        let (now, clock) = (self.now(), self.clock());
        let playing_since = self
            .with_step_player(|player, _| player.playing_since())
            .flatten();
        let running_since = clock.lesson_run.as_ref().map(|run| run.started_at);
        let started_at = playing_since.or(running_since).unwrap_or(now);
        let run = LessonRun::new(started_at, now, clock.lesson_pace());
        let run = Some(run).filter(|run| !self.is_lesson_run_complete(run));
        if !clock.playing {
            self.set_clock(|clock| (clock.auto_pauses, clock.lesson_run) = (true, run));
        }
    }

    /// This is only checked once per `POLL_INTERVAL`, and is `false` in between.
    pub(super) fn is_lesson_run_complete(&self, run: &LessonRun) -> bool {
        let is_playing = || {
            self.with_step_player(|player, session| {
                player.poll(session);
                player.is_playing()
            })
        };
        if !self.are_input_queues_empty() || run.time_to_next_check(self.now()) != POLL_INTERVAL {
            return false;
        }
        if let Some(settling) = run.settling {
            return self.is_settled(settling, run.started_at);
        }
        !self.read(Session::has_work_in_progress)
            && !self.has_interactive_request()
            && !self.has_playground_traffic()
            && is_playing() != Some(true)
            && !self.read(session::play::is_delivering_events)
    }

    /// In the playground, a command has effects after its response: the followers learn of the commit, and the next
    /// waiter takes a lock.
    fn has_playground_traffic(&self) -> bool {
        (self.scene().is_some() || self.waits_for_typing())
            && self.read(Session::traffic) != Traffic::Quiet
    }

    /// A command such as `txn -i` still counts as reading while its request is under way.
    pub(super) fn has_interactive_request(&self) -> bool {
        self.read(|session| {
            session
                .shells()
                .iter()
                .any(|shell| shell.state == ShellState::Reading)
                && session.traffic() != Traffic::Quiet
        })
    }

    /// Ends a step's playback if the user has taken over the clock since it began.
    pub(super) fn drop_interrupted_playback(&self) {
        if self.clock().lesson_run.is_none() {
            self.with_step_player(|player, _| player.stop());
        }
    }

    /// Runs a clock that is waiting for the reader, for a command that they entered.
    pub(super) fn run_lesson_clock_for_command(&self) {
        if self.has_playground_clock() && !self.has_manual_clock() {
            self.settle(Micros::ZERO);
        } else if self.clock().auto_pauses {
            self.drop_interrupted_playback();
            self.run_lesson_clock();
        }
    }

    /// Plays the current stage, event by event, for the wall-clock duration `wall`.
    /// Stops early at the frame's `deadline`.
    pub(super) fn advance_stage(&self, mut wall: Micros, deadline: f64) {
        let Some(mut player) = self.staged_player() else {
            return;
        };
        let (was_playing, pace) = (player.is_playing(), player.stage().pace);
        let mut result = Ok(());
        while result.is_ok() && player.is_playing() == was_playing && browser::wall_ms() < deadline
        {
            self.process_input_queues();
            let pause = self
                .inner
                .player
                .commit_pause
                .replace_with(|pause| pause.since(wall));
            wall = wall.since(pause);
            let mut session = self.inner.session.borrow_mut();
            let (speed, pause) = match session.traffic() {
                Traffic::Quiet if !was_playing => (Speed::REAL_TIME, Micros::ZERO),
                traffic => speed_and_commit_pause(traffic, pace),
            };
            let (limit, before, commit) = (
                speed.to_virtual_time(wall),
                session.now(),
                session.commit_index(),
            );
            if limit == Micros::ZERO {
                break;
            }
            if let Some(guided) = &mut self.inner.clock.borrow_mut().stage_speed {
                *guided = speed;
            }
            result = if was_playing {
                player.advance(&mut session, limit)
            } else {
                let to_event = session
                    .next_event_time()
                    .map_or(limit, |at| at.since(before));
                session.advance(limit.min(to_event));
                Ok(())
            };
            // Rounding down would leave a microsecond that is never used up.
            let spent = (session.now().since(before).0 * 1_000).div_ceil(speed.0);
            wall = wall.since(Micros(spent));
            if session.commit_index() > commit {
                self.inner.player.commit_pause.replace(pause);
            }
        }
        let has_ended = player.is_playing() != was_playing;
        self.store_player(player);
        if has_ended || result.is_err() {
            self.with_player(|_, _| result);
        }
    }
}
