//! The frame loop: each animation frame advances virtual time, then redraws the animated elements.
//!
//! A frame never computes for longer than its time budget. Work that doesn't fit is dropped, so
//! virtual time runs slower than requested and the app stays responsive. A hidden browser tab gets
//! no frames, so time stops there, and a long gap counts as one short frame.

use std::cell::{Cell, RefCell};

use gloo::render::{AnimationFrame, request_animation_frame};

use super::{
    Goal, GoalRun, Host, STARTUP_PROGRESS_PER_BUSY_FRAME, STARTUP_PROGRESS_PER_FRAME, Session,
    clock, resting::REST_INTERVAL_MS,
};
use raft::Role;
use session::{
    Refusal,
    view::{Diagnostic, ElectionOutlook, Member, NextLine, ShellState, Traffic},
};
use ui_base::platform::browser;
use units::Micros;

/// The wall-clock time that one frame may spend on the simulation.
pub const FRAME_BUDGET_MS: f64 = 8.0;
/// The budget while a batch loop runs. Its result matters more than smooth drawing.
const LOOP_FRAME_BUDGET_MS: f64 = 32.0;
/// The most wall-clock time that one frame accounts for. A longer gap means that the tab was hidden
/// or the machine was asleep.
const MAX_FRAME_GAP: Micros = Micros::from_ms(100);
/// The most virtual time that is advanced between two checks of the wall clock.
const MAX_CHUNK: Micros = Micros::from_ms(250);
/// The smallest adaptive chunk of virtual time. Used while waiting for a response or another goal.
const FINE_CHUNK: Micros = Micros::from_ms(1);
/// The virtual time in which the effects of an event reach the followers and the clients.
const SETTLING_TIME: Micros = Micros::from_ms(50);

/// The state that the frame loop keeps between frames.
#[derive(Default)]
pub(super) struct FrameLoop {
    pending_frame: RefCell<Option<AnimationFrame>>,
    last_wall_ms: Cell<Option<f64>>,
    chunk_size: Cell<Micros>,
    /// Whether the pending frame was delayed on purpose.
    has_rested: Cell<bool>,
    /// The virtual time at which a slowed command last had something to show.
    last_activity: Cell<Micros>,
}

impl Host {
    /// Requests an animation frame, unless one is already pending.
    pub fn request_frame(&self) {
        if browser::window().is_none() || self.inner.driver.pending_frame.borrow().is_some() {
            return;
        }
        let host = self.clone();
        let request = request_animation_frame(move |wall_ms| {
            drop(host.inner.driver.pending_frame.take());
            host.on_frame(wall_ms);
        });
        self.inner.driver.pending_frame.replace(Some(request));
    }

    /// Advances virtual time by the elapsed wall-clock time outside an animation frame, because a
    /// background tab gets no frames.
    pub(super) fn advance_without_frame(&self) {
        let wall_ms = browser::wall_ms();
        self.advance_for_elapsed_wall_time(
            self.take_elapsed_wall_time(wall_ms),
            wall_ms + FRAME_BUDGET_MS,
        );
        self.request_frame();
    }

    /// Returns the wall-clock time since the previous call, capped at `MAX_FRAME_GAP` plus any rest. A
    /// frame's timestamp may precede the last `advance_without_frame`, so the stored time never moves back
    /// and no interval is counted twice.
    fn take_elapsed_wall_time(&self, wall_ms: f64) -> Micros {
        let last = &self.inner.driver.last_wall_ms;
        let before = last.get().unwrap_or(wall_ms);
        last.set(Some(wall_ms.max(before)));
        let rest_ms = u64::from(self.inner.driver.has_rested.take()) * u64::from(REST_INTERVAL_MS);
        Micros(ms_to_micros((wall_ms - before).max(0.0)))
            .min(MAX_FRAME_GAP + Micros::from_ms(rest_ms))
    }

    /// Runs one frame: advances virtual time, notifies listeners and updates animations.
    fn on_frame(&self, wall_ms: f64) {
        // During startup only, a running command's response takes priority over drawing.
        let defer_drawing = !self.is_startup_complete() && self.read(Session::is_any_shell_busy);
        if !self.is_startup_complete() {
            let weight = if defer_drawing {
                STARTUP_PROGRESS_PER_BUSY_FRAME
            } else {
                STARTUP_PROGRESS_PER_FRAME
            };
            self.inner
                .startup_progress
                .set(self.inner.startup_progress.get() + weight);
            if self.is_startup_complete() {
                self.notify_changed();
            }
            self.request_frame();
        }
        self.check_for_dialog();
        let is_unseen = self.inner.driver.has_rested.get() && browser::is_off_screen();
        let wall = self.take_elapsed_wall_time(wall_ms);
        let budget_ms = match self.should_fast_forward_loop() {
            true => LOOP_FRAME_BUDGET_MS,
            false => FRAME_BUDGET_MS,
        };
        self.advance_for_elapsed_wall_time(wall, browser::wall_ms() + budget_ms);
        if !defer_drawing && !is_unseen {
            self.show_frame(self.needs_another_frame());
        }
        if self.needs_another_frame() {
            self.inner.driver.has_rested.set(self.schedule_next_frame());
        } else {
            self.forget_last_frame();
            if self.is_waiting_for_dialog() {
                self.request_frame_after_rest();
            }
        }
    }

    /// Makes the next frame advance no time.
    pub(super) fn forget_last_frame(&self) {
        self.inner.driver.last_wall_ms.set(None);
        self.inner.driver.has_rested.set(false);
    }

    /// Advances virtual time in chunks by the equivalent of `wall` at the current speed. Stops
    /// early when the wall clock reaches `deadline`, in milliseconds.
    pub fn advance_for_elapsed_wall_time(&self, wall: Micros, deadline: f64) {
        if self.is_waiting_for_dialog() {
            return self.process_input_queues();
        }
        if self.clock().stage_speed.is_some() && self.advance_demonstration(wall, deadline) {
            return;
        }
        let clock = self.clock();
        if clock.stage_speed.is_some() && !self.stop_clock_if_at_limit() {
            if self.is_display_only() {
                return self.advance_display(wall, deadline);
            }
            return self.advance_stage(wall, deadline);
        }
        let awaits_votes = !self.has_steady_clock()
            && !clock.is_fast_forwarding()
            && (clock.is_voting || self.read(Session::health).election != ElectionOutlook::None);
        let mut remaining = clock
            .effective_speed(self.has_steady_clock())
            .to_virtual_time(wall);
        loop {
            self.process_input_queues();
            let is_unthrottled = self.clock().is_fast_forwarding()
                || self.should_fast_forward_queue()
                || self.should_fast_forward_loop();
            let is_paused = !self.clock().is_advancing() || self.reason_to_wait().is_some();
            if (is_paused || remaining == Micros::ZERO) && !is_unthrottled {
                return;
            }
            let chunk = if is_unthrottled {
                self.next_time_step()
            } else if awaits_votes {
                self.next_time_step().min(FINE_CHUNK).min(remaining)
            } else {
                self.next_time_step().min(remaining)
            };
            let chunk = self.clamp_chunk_to_breakpoint(chunk);
            self.advance(self.clamp_chunk_to_goal(chunk));
            if self.stop_clock_if_at_limit() || self.pause_if_at_breakpoint() {
                return;
            }
            // The shell is not done while a paste has further commands.
            if self.has_runner(|_| true) {
                self.process_input_queues();
            }
            remaining = remaining.since(chunk);
            if (awaits_votes && self.update_election_slowdown())
                || self.end_finished_runs()
                || browser::wall_ms() >= deadline
            {
                return;
            }
        }
    }

    /// Slows the clock down while a candidate's messages are in flight. Returns whether the
    /// slowdown started or ended.
    fn update_election_slowdown(&self) -> bool {
        let is_candidate = |member: &Member| member.role == Role::Candidate;
        let is_voting = self.read(Session::traffic) != Traffic::Quiet
            && self.cluster().members.iter().any(is_candidate);
        std::mem::replace(&mut self.inner.clock.borrow_mut().is_voting, is_voting) != is_voting
    }

    /// Returns the next chunk of virtual time to advance, without passing `to`.
    fn next_time_step_toward(&self, to: Micros) -> Micros {
        self.inner
            .driver
            .chunk_size
            .get()
            .max(FINE_CHUNK)
            .min(to.since(self.now()))
    }

    /// Shortens the time step `chunk` so that it does not pass the deadline of the current
    /// `GoalRun`, or the moment at which a stepped Go program reaches its next source line.
    fn clamp_chunk_to_goal(&self, chunk: Micros) -> Micros {
        let mut clock = self.inner.clock.borrow_mut();
        let Some(goal_run) = &mut clock.goal_run else {
            return chunk;
        };
        let mut chunk = chunk;
        if let Goal::NextGoLine(run, at, since) = goal_run.goal {
            match self.read(|session| session.predict_next_line(run, at, since)) {
                // A source line is reached between events, so only a time can identify it.
                NextLine::At(moment) => (goal_run.goal, goal_run.deadline) = (Goal::Time, moment),
                NextLine::After(moment) => chunk = chunk.min(moment.since(self.now())),
                NextLine::Waits => {
                    let next = self.read(Session::next_event_time);
                    chunk = next.map_or(chunk, |time| chunk.min(time.since(self.now())));
                }
                NextLine::Over => goal_run.deadline = self.now(),
            }
        }
        chunk.min(goal_run.deadline.since(self.now()))
    }

    /// Advances virtual time by `duration`, even if the clock is paused. Yields to the browser
    /// after every two frame budgets of work, so that the app stays responsive.
    ///
    /// # Errors
    /// Fails if the session reaches a limit first.
    pub async fn advance_async(&self, duration: Micros) -> Result<(), Refusal> {
        let to = self.now() + duration;
        let guard = self.mark_time_as_advancing();
        loop {
            let deadline = browser::wall_ms() + 2.0 * FRAME_BUDGET_MS;
            while self.now() < to && browser::wall_ms() < deadline {
                let room = self.read(Session::check_clock);
                self.advance(self.next_time_step_toward(to));
                room?;
            }
            if self.now() >= to {
                drop(guard);
                self.show_frame(false);
                return Ok(());
            }
            self.request_frame();
            browser::sleep_ms(0).await;
        }
    }

    /// Advances virtual time by one chunk, and adapts the chunk size to how long that took.
    pub fn advance(&self, chunk: Micros) {
        if self.stop_clock_if_at_limit() {
            return;
        }
        let start_ms = browser::wall_ms();
        self.inner.session.borrow_mut().advance(chunk);
        self.adapt_chunk_size(browser::wall_ms() - start_ms);
    }

    pub fn is_clock_at_limit(&self) -> bool {
        self.read(Session::check_clock).is_err()
    }

    /// Pauses the clock and says why, if the session has no room for more time. Returns whether it does.
    fn stop_clock_if_at_limit(&self) -> bool {
        let Err(refusal) = self.read(Session::check_clock) else {
            return false;
        };
        self.inner.clock.borrow_mut().pause();
        let text = Diagnostic::Refused(None, refusal.clone()).to_string();
        let is_said = self
            .local_lines()
            .last()
            .is_some_and(|last| last.line.text == text);
        if !is_said {
            self.report_rejected_action(refusal);
        }
        self.notify_clock_changed();
        true
    }

    /// Advances to the next whole millisecond if the clock is playing or pausing between lesson
    /// commands. Inputs at whole milliseconds make shared links shorter.
    pub(super) fn round_up_to_millisecond(&self) {
        let excess_micros = self.now().0 % 1_000;
        let clock = self.clock();
        if excess_micros > 0
            && (clock.playing || clock.auto_pauses)
            && !self.read(Session::is_in_past)
        {
            self.advance(Micros(1_000 - excess_micros));
        }
    }

    /// Returns the next chunk of virtual time to advance. It is small while waiting for a response
    /// or another goal, so that the clock stops promptly.
    fn next_time_step(&self) -> Micros {
        let clock = self.inner.clock.borrow();
        let goal = clock.goal_run.as_ref().map(|goal_run| &goal_run.goal);
        if let Some(lesson_run) = &clock.lesson_run {
            FINE_CHUNK.min(lesson_run.time_to_next_check(self.now()))
        } else if let Some(run) = clock
            .goal_run
            .as_ref()
            .filter(|run| self.now() < run.not_before)
        {
            self.next_time_step_toward(run.not_before)
        } else if matches!(goal, Some(Goal::RevisionAfter(_) | Goal::LeaseGone(_))) {
            // Only an event can reach these goals, so the whole milliseconds before the next one are idle.
            let next = self.read(Session::next_event_time);
            let idle = next.map_or(0, |time| time.since(self.now()).0 / 1_000);
            Micros::from_ms(idle).clamp(FINE_CHUNK, MAX_CHUNK)
        } else if clock.slowed_for.is_some() || goal.is_some_and(|goal| *goal != Goal::Time) {
            FINE_CHUNK
        } else {
            let chunk = self.inner.driver.chunk_size.get().max(FINE_CHUNK);
            chunk.min(self.runner_poll_interval().unwrap_or(chunk))
        }
    }

    /// Doubles the chunk size if the last chunk took less than 1 ms, and halves it if it took more
    /// than 3 ms.
    fn adapt_chunk_size(&self, took_ms: f64) {
        let chunk = self.inner.driver.chunk_size.get().max(FINE_CHUNK);
        let next = if took_ms < 1.0 {
            Micros(chunk.0 * 2).min(MAX_CHUNK)
        } else if took_ms > 3.0 {
            Micros(chunk.0 / 2).max(FINE_CHUNK)
        } else {
            chunk
        };
        self.inner.driver.chunk_size.set(next);
    }

    /// Ends the slowdown, the batch loop, the `GoalRun` and the `LessonRun` if they are complete or have timed out.
    /// Returns whether the `GoalRun` ended.
    fn end_finished_runs(&self) -> bool {
        let clock = self.clock();
        let now = self.now();
        let mut goal_run_ended = false;
        if let Some((shell, since)) = &clock.slowed_for
            && (now.since(*since) >= clock::MAX_SLOWDOWN_DURATION
                || !self.is_command_running(shell)
                || self.is_only_waiting(*since))
        {
            self.inner.clock.borrow_mut().slowed_for = None;
            self.notify_changed();
        }
        if let Some((shell, _)) = &clock.batch_loop
            && !self.is_command_running(shell)
        {
            self.inner.clock.borrow_mut().batch_loop = None;
        }
        if let Some(goal_run) = &clock.goal_run
            && goal_run.overrun > Micros::ZERO
            && self.is_goal_reached(&goal_run.goal)
        {
            let rest = GoalRun::new(Goal::Time, now, goal_run.overrun).fast();
            self.inner.clock.borrow_mut().goal_run = Some(rest);
        } else if let Some(goal_run) = &clock.goal_run
            && (now >= goal_run.deadline || self.is_goal_reached(&goal_run.goal))
        {
            let timed_out = !matches!(goal_run.goal, Goal::Time | Goal::NextGoLine(..))
                && !self.is_goal_reached(&goal_run.goal);
            let mut clock = self.inner.clock.borrow_mut();
            clock.gave_up_after = timed_out.then(|| now.since(goal_run.started_at));
            clock.goal_run = None;
            drop(clock);
            self.notify_changed();
            goal_run_ended = true;
        }
        if let Some(lesson_run) = &clock.lesson_run
            && (now >= lesson_run.deadline || self.is_lesson_run_complete(lesson_run))
        {
            self.inner.clock.borrow_mut().lesson_run = None;
            self.notify_changed();
        }
        goal_run_ended
    }

    /// Returns whether the command that was slowed down at `since` waits while no message moves.
    fn is_only_waiting(&self, since: Micros) -> bool {
        let (last, now) = (&self.inner.driver.last_activity, self.now());
        if self.read(|session| session.traffic() != Traffic::Quiet || session.health().pending == 0)
        {
            last.set(now);
        } else if !(since..=now).contains(&last.get()) {
            last.set(since);
        }
        now.since(last.get()) >= clock::MAX_SLOWED_SILENCE
    }

    pub(super) fn is_command_running(&self, shell: &str) -> bool {
        self.read(|session| session.shell_state(shell)) == Some(ShellState::Running)
    }

    /// Returns whether the simulation has reached `goal`. Always `false` for goals that end at the
    /// run's deadline.
    fn is_goal_reached(&self, goal: &Goal) -> bool {
        match goal {
            Goal::Time | Goal::NextGoLine(..) => false,
            Goal::Response(shell) => !self.is_command_running(shell),
            Goal::Vote => matches!(
                self.read(Session::health).election,
                ElectionOutlook::Asks(_)
            ),
            Goal::Leader => {
                let health = self.read(Session::health);
                health.leader.is_some() && health.quorum
            }
            Goal::RevisionAfter(revision) => self.read(Session::cluster).revision > *revision,
            Goal::Commit(index) => {
                let members = self.read(Session::cluster).members;
                members.iter().any(|member| member.commit > *index)
            }
            Goal::LeaseGone(lease) => self.read(|session| {
                let node = session.world().node(session.best_informed_member());
                node.is_none_or(|node| node.state().lessor.get(*lease).is_none())
            }),
        }
    }

    /// Returns the goal for jumping to the next stage of an election: the vote requests, then the
    /// new leader. Returns `None` if no election is coming.
    pub fn next_election_goal(&self) -> Option<Goal> {
        match self.read(Session::health).election {
            ElectionOutlook::None | ElectionOutlook::Idle => None,
            ElectionOutlook::Coming => Some(Goal::Vote),
            ElectionOutlook::Asks(_) => Some(Goal::Leader),
        }
    }

    /// Advances as fast as possible until `goal` is reached or `timeout` of virtual time has
    /// passed.
    pub fn fast_forward_to(&self, goal: Goal, timeout: Micros) {
        self.start_fast_run(GoalRun::new(goal, self.now(), timeout));
    }

    /// Like [`Self::fast_forward_to`], but stops only once the clients have seen the result. The goal cannot be
    /// reached until `not_before`, from which the timeout counts.
    pub fn fast_forward_past(&self, goal: Goal, not_before: Micros, timeout: Micros) {
        let now = self.now();
        self.start_fast_run(GoalRun {
            not_before,
            overrun: SETTLING_TIME,
            ..GoalRun::new(goal, now, not_before.since(now) + timeout)
        });
    }

    fn start_fast_run(&self, goal_run: GoalRun) {
        self.set_clock(|clock| {
            clock.slowed_for = None;
            clock.start_goal_run(goal_run.fast());
        });
    }
}

/// Converts milliseconds to whole microseconds, clamped to between 0 and 60 seconds.
#[allow(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "the value is clamped to a small non-negative range"
)]
pub(super) fn ms_to_micros(ms: f64) -> u64 {
    (ms.clamp(0.0, 60_000.0) * 1_000.0) as u64
}
