//! The playground's clock while it is *Paused*: whatever the user does plays out until the cluster has
//! settled, and only idle time stands still. While it is *Stepping*, nothing here applies.

use super::{Host, Input, LessonRun, PlaybackClock, Session, clock::Settling};
use session::view::{Shell, ShellState};
use sim::Fault;
use ui_base::platform::route::{Param, Route};
use units::Micros;

/// The virtual time after which the clock stops waiting for the cluster, and for a command that may never end.
const MAX_SETTLING_TIME: Micros = Micros::from_secs(10);
/// A fault shows its effects only with the next heartbeat or reconnection attempt, so the clock runs at least this long.
const FAULT_REACTION_TIME: Micros = Micros::from_secs(1);

impl Host {
    /// Whether the URL asks for a clock that runs only while a command does.
    pub fn has_manual_clock(&self) -> bool {
        Route::current().get(Param::Clock).as_deref() == Some("manual")
    }

    /// Whether the session is on the playground's clock, rather than on that of a lesson or of external clients.
    pub fn has_playground_clock(&self) -> bool {
        self.is_playground_shown()
            && !self.read(Session::is_guided)
            && !self.inner.clock.borrow().has_external_clients
    }

    /// Whether the play button offers *Pause*. A paused playground stays paused while an action plays out.
    pub fn can_pause(&self) -> bool {
        let clock = self.clock();
        match clock.settling() {
            Some(_) => clock.goal_run.is_some(),
            None => clock.is_running(),
        }
    }

    pub fn play_or_pause(&self) {
        match self.can_pause() {
            true => self.pause(),
            false => self.set_clock(PlaybackClock::play),
        }
    }

    /// Does what *Pause* does. In the playground, a request or an election that is under way still finishes.
    pub fn pause(&self) {
        if self.has_playground_clock() && !self.read(Session::is_in_past) {
            let slowed_for = self.clock().slowed_for;
            self.set_clock(PlaybackClock::wait_for_reader);
            self.settle(Micros::ZERO);
            self.inner.clock.borrow_mut().slowed_for = slowed_for;
        } else {
            self.set_clock(PlaybackClock::pause);
        }
    }

    /// Lets the effects of the user's input play out, if the clock is paused.
    pub(super) fn play_out(&self, input: &Input) {
        if !self.has_playground_clock() || self.has_manual_clock() {
            return;
        }
        let faults = self.faults_of(input);
        if !faults.is_empty() || matches!(input, Input::Signal { .. }) {
            if !self.hold_fault(&faults) {
                self.play_out_fault();
            }
        } else if let Input::Submit { .. } | Input::Interrupt { .. } | Input::Stdin { .. } = input {
            self.settle(Micros::ZERO);
        }
    }

    pub(super) fn play_out_fault(&self) {
        self.settle(FAULT_REACTION_TIME);
    }

    fn faults_of(&self, input: &Input) -> Vec<Fault> {
        match input {
            Input::Fault(fault) => vec![fault.clone()],
            Input::Submit { line, .. } => line
                .split([';', '\n'])
                .filter_map(|command| self.read(|session| session.parse_faults(command.trim())))
                .flatten()
                .collect(),
            _ => Vec::new(),
        }
    }

    /// Runs a paused clock for at least `minimum`, and until the cluster has settled.
    pub(super) fn settle(&self, minimum: Micros) {
        let (now, clock) = (self.now(), self.clock());
        if !clock.auto_pauses || clock.playing {
            return;
        }
        let earlier = clock.settling().map_or(now, |earlier| earlier.not_before);
        let started_at = clock.lesson_run.as_ref().map_or(now, |run| run.started_at);
        let run = LessonRun {
            settling: Some(Settling {
                not_before: earlier.max(now + minimum),
                deadline: now + MAX_SETTLING_TIME,
            }),
            ..LessonRun::new(started_at, now, clock.lesson_pace())
        };
        if !self.is_lesson_run_complete(&run) {
            self.set_clock(|clock| (clock.lesson_run, clock.holds_fault) = (Some(run), false));
        }
    }

    /// Whether commands have answered or are holding, and a leader exists or none can be elected.
    /// Only commands since `started_at` are waited for until they end, because an earlier one may be a `sleep`.
    pub(super) fn is_settled(&self, settling: Settling, started_at: Micros) -> bool {
        let (now, session) = (self.now(), self.inner.session.borrow());
        let is_overdue = now >= settling.deadline;
        let is_awaited = |shell: &Shell| {
            let is_new = shell.since.is_none_or(|since| since >= started_at);
            let may_never_end = shell.serves || session.is_occupied(&shell.name);
            shell.state == ShellState::Running
                && match may_never_end {
                    true => is_new && !is_overdue,
                    false => is_new || (shell.waiting.is_some() && !is_overdue),
                }
        };
        let is_node_converging = session.has_work_in_progress() && !session.is_any_shell_busy();
        now >= settling.not_before
            && !is_node_converging
            && !session.shells().iter().any(is_awaited)
            && (is_overdue || session.is_cluster_at_rest())
    }
}
