//! Playback settings for the simulation: speed, play and pause, and running ahead to a goal.
//!
//! This module holds plain values and must not depend on the browser. Virtual time is advanced
//! explicitly and is never read from the wall clock.

use lesson::Pace;
use units::{Index, LeaseId, Micros};

/// The ratio of virtual time to wall-clock time, in thousandths: 1,000 is real time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Speed(pub u64);

/// The speeds that the keyboard shortcuts step through: each power of ten, with two presets in between.
const PRESETS: [u64; 13] = [
    10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000,
];

impl Speed {
    /// Virtual time passes at the same rate as wall-clock time.
    pub const REAL_TIME: Self = Self(1_000);
    /// The reduced speed from the moment a command is submitted until its response arrives.
    pub const SLOW: Self = Self(50);
    /// The reduced speed while a command runs on a clock that is not steady, and during slow-paced lesson
    /// steps.
    const LEARN_COMMAND: Self = Self(20);
    /// The reduced speed while vote messages are in flight.
    const LEARN_ELECTION: Self = Self(8);
    /// The index of the fastest preset.
    const LAST_PRESET: usize = PRESETS.len() - 1;

    /// Returns the speed of a preset. An index past the end selects the last preset.
    #[must_use]
    pub fn from_preset(index: usize) -> Self {
        Self(PRESETS[index.min(Self::LAST_PRESET)])
    }

    /// Returns the index of the fastest preset that does not exceed this speed, or 0 if all
    /// do.
    pub fn preset_index(self) -> usize {
        PRESETS
            .iter()
            .rposition(|number| *number <= self.0)
            .unwrap_or(0)
    }

    /// Formats the speed for display, such as `1/20×`, `1×` or `2.5×`.
    #[must_use]
    pub fn label(self) -> String {
        if self.0 == 0 {
            return "0×".to_owned();
        }
        if self.0 < 1_000 && 1_000 % self.0 == 0 {
            return format!("1/{}×", 1_000 / self.0);
        }
        let (whole, rest) = (self.0 / 1_000, self.0 % 1_000);
        if rest == 0 {
            return format!("{whole}×");
        }
        format!("{whole}.{}×", format!("{rest:03}").trim_end_matches('0'))
    }

    /// Converts a wall-clock duration to the virtual time that passes during it at this speed.
    #[must_use]
    pub fn to_virtual_time(self, wall_time: Micros) -> Micros {
        Micros(wall_time.0.saturating_mul(self.0) / 1_000)
    }
}

/// The condition at which the clock stops running ahead during a `GoalRun`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Goal {
    /// The run's deadline is reached.
    Time,
    /// The command in the named shell has exited, is waiting for input, or is blocking as `watch`
    /// does.
    Response(String),
    /// A member is requesting votes and is able to win them.
    Vote,
    /// There is a leader, and it can reach a quorum.
    Leader,
    /// The store revision exceeds this value. Used to wait until an expired lease's keys are
    /// deleted.
    RevisionAfter(u64),
    /// An entry after this index is committed.
    Commit(Index),
    /// The lease with this ID has expired or been revoked.
    LeaseGone(LeaseId),
    /// A Go program reaches its next source line. Holds the program's run number, the goroutine
    /// with the maximum call depth to stop at, and the time after which to look for the line.
    NextGoLine(u64, (u32, u32), Micros),
}

/// A request to advance virtual time until a goal is reached. Afterward, the clock is playing or
/// paused as it was before.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GoalRun {
    pub goal: Goal,
    /// The virtual time at which the run started.
    pub started_at: Micros,
    /// The virtual time at which the run stops even if the goal has not been reached.
    pub deadline: Micros,
    /// Whether to advance as fast as possible, ignoring the speed setting.
    pub fast: bool,
    /// The virtual time before which the goal cannot be reached, so that the run takes large steps.
    pub(super) not_before: Micros,
    /// The virtual time for which the run continues after it has reached the goal.
    pub(super) overrun: Micros,
}

impl GoalRun {
    /// Creates a run at the clock's current speed that gives up after `timeout`.
    #[must_use]
    pub fn new(goal: Goal, now: Micros, timeout: Micros) -> Self {
        Self {
            goal,
            started_at: now,
            deadline: now + timeout,
            fast: false,
            not_before: now,
            overrun: Micros::ZERO,
        }
    }

    /// Makes the run advance as fast as possible.
    #[must_use]
    pub fn fast(self) -> Self {
        Self { fast: true, ..self }
    }
}

/// The virtual time after which a [`LessonRun`] ends even if a command is still running.
const LESSON_RUN_TIMEOUT: Micros = Micros::from_secs(120);

/// The times between which the playground waits for its cluster to settle after an action.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Settling {
    pub(super) not_before: Micros,
    pub(super) deadline: Micros,
}

/// A period during which a paused clock runs. In a lesson, it ends once no command is running and
/// the player has reached its goal. In the playground, it ends once the cluster has settled.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonRun {
    /// The virtual time at which the lesson's command was submitted.
    pub started_at: Micros,
    /// The virtual time at which the clock pauses even if expectations are still unmet.
    pub deadline: Micros,
    pub pace: Pace,
    pub(super) settling: Option<Settling>,
}

impl LessonRun {
    pub(super) fn new(started_at: Micros, now: Micros, pace: Pace) -> Self {
        Self {
            started_at,
            deadline: now + LESSON_RUN_TIMEOUT,
            pace,
            settling: None,
        }
    }

    /// Returns the virtual time left until the expectations are next checked.
    pub fn time_to_next_check(&self, now: Micros) -> Micros {
        session::play::time_to_next_poll(self.started_at, now)
    }
}

/// The playback state before a rewind, saved so that it can be restored on return to the present.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct StateBeforeRewind {
    playing: bool,
    auto_pauses: bool,
}

/// The playback state and speed settings that control how virtual time advances.
///
/// The time bar says *Running* if `playing` is set, *Paused* if `auto_pauses` is, and otherwise *Stepping*.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PlaybackClock {
    /// Whether virtual time advances continuously.
    pub playing: bool,
    /// Whether the clock is paused only until the user's next action.
    pub auto_pauses: bool,
    /// Whether a presenter's fault waits for the next click.
    pub(super) holds_fault: bool,
    /// The conditions for which a lesson's clock is temporarily running, if any.
    pub lesson_run: Option<LessonRun>,
    before_rewind: Option<StateBeforeRewind>,
    /// The duration of the last `GoalRun`, if it timed out without reaching its goal.
    pub gave_up_after: Option<Micros>,
    /// The speed that the user selected.
    pub speed: Speed,
    /// Whether to slow down automatically while a command waits for its response.
    pub auto_slow: bool,
    /// The shell whose command the clock is slowed down for, and the time at which the slowdown
    /// began.
    pub slowed_for: Option<(String, Micros)>,
    /// The shell that runs a batch loop, and the time at which the loop began.
    pub(super) batch_loop: Option<(String, Micros)>,
    /// The run toward a goal that is in progress, if any.
    pub goal_run: Option<GoalRun>,
    /// Whether time is suspended because the user has opened the menu of an in-flight message.
    pub is_suspended: bool,
    /// Whether real etcd clients are connected through `etcdscope-serve`. They run in real time, so
    /// the speed is fixed at 1×.
    pub has_external_clients: bool,
    /// The current speed while a stage of a lesson or a step of a demonstration drives the clock, or `None` otherwise.
    pub stage_speed: Option<Speed>,
    /// Whether the clock is slowed down for an election.
    pub is_voting: bool,
}

impl Default for PlaybackClock {
    fn default() -> Self {
        Self {
            playing: true,
            auto_pauses: false,
            holds_fault: false,
            lesson_run: None,
            before_rewind: None,
            gave_up_after: None,
            speed: Speed::REAL_TIME,
            auto_slow: true,
            slowed_for: None,
            batch_loop: None,
            goal_run: None,
            is_suspended: false,
            has_external_clients: false,
            stage_speed: None,
            is_voting: false,
        }
    }
}

/// The virtual time after which the automatic slowdown ends, even if messages are still in flight.
pub(super) const MAX_SLOWDOWN_DURATION: Micros = Micros::from_ms(150);
/// The virtual time without messages after which the automatic slowdown ends. The command is then waiting
/// for an election or a timeout, so there is nothing to watch.
pub(super) const MAX_SLOWED_SILENCE: Micros = Micros::from_ms(4);

impl PlaybackClock {
    /// Returns whether virtual time is advancing: the clock is running and not suspended.
    pub fn is_advancing(&self) -> bool {
        !self.is_suspended && self.is_running()
    }

    /// Returns whether the clock is set to run, even if it is temporarily suspended.
    pub fn is_running(&self) -> bool {
        self.playing
            || self.stage_speed.is_some()
            || self.goal_run.is_some()
            || self.lesson_run.is_some()
    }

    /// Creates the clock for a newly opened session. A lesson's clock starts paused and runs only
    /// for commands.
    #[must_use]
    pub fn for_session(playing: bool, is_lesson: bool) -> Self {
        Self {
            playing: playing && !is_lesson,
            auto_pauses: is_lesson || !playing,
            ..Self::default()
        }
    }

    /// Returns this clock with the speed settings of `other`. Those settings belong to the app, so
    /// they carry over when switching sessions.
    #[must_use]
    pub fn with_speed_settings_of(self, other: &Self) -> Self {
        Self {
            speed: other.speed,
            auto_slow: other.auto_slow,
            has_external_clients: other.has_external_clients,
            ..self
        }
    }

    /// Starts advancing toward a goal, replacing any run in progress.
    pub fn start_goal_run(&mut self, goal_run: GoalRun) {
        (self.gave_up_after, self.holds_fault) = (None, false);
        self.goal_run = Some(goal_run);
    }

    pub(super) fn settling(&self) -> Option<Settling> {
        self.lesson_run.as_ref()?.settling
    }

    /// Cancels the runs whose goals and deadlines belong to a history that was just replaced.
    pub(super) fn forget_history(&mut self) {
        (self.goal_run, self.slowed_for, self.holds_fault) = (None, None, false);
        self.lesson_run.take_if(|run| run.settling.is_some());
    }

    /// Stops the clock for commands too, as `sim pause` does. Cancels every run and slowdown in progress.
    pub fn pause(&mut self) {
        (self.playing, self.auto_pauses, self.holds_fault) = (false, false, false);
        (self.goal_run, self.lesson_run, self.slowed_for) = (None, None, None);
        (self.gave_up_after, self.stage_speed, self.is_voting) = (None, None, false);
    }

    /// Pauses the clock until the next command.
    pub fn wait_for_reader(&mut self) {
        self.pause();
        self.auto_pauses = true;
    }

    /// Starts continuous playback, canceling every run and slowdown in progress.
    pub fn play(&mut self) {
        self.pause();
        self.playing = true;
    }

    /// Pauses the clock for a rewind and saves the playback state.
    pub fn pause_for_rewind(&mut self) {
        let (playing, auto_pauses) = (self.playing, self.auto_pauses || self.lesson_run.is_some());
        self.pause();
        self.before_rewind = Some(StateBeforeRewind {
            playing,
            auto_pauses,
        });
    }

    /// Restores the playback state from before the rewind. Called after seeking back to the
    /// present.
    pub fn restore_after_rewind(&mut self) {
        if let Some(StateBeforeRewind {
            playing,
            auto_pauses,
        }) = self.before_rewind.take()
        {
            self.pause();
            (self.playing, self.auto_pauses) = (playing, auto_pauses);
        }
    }

    /// Handles stepping forward into the present, which does not resume playback. A lesson's clock
    /// goes back to pausing between commands.
    pub fn stay_paused_after_rewind(&mut self) {
        if let Some(StateBeforeRewind { auto_pauses, .. }) = self.before_rewind.take() {
            self.auto_pauses = auto_pauses;
        }
    }

    /// Returns whether virtual time should advance as fast as possible.
    pub fn is_fast_forwarding(&self) -> bool {
        let is_goal_run_fast = self.goal_run.as_ref().is_some_and(|goal_run| goal_run.fast);
        !self.is_suspended && (is_goal_run_fast || self.lesson_pace() == Pace::Fast)
    }

    pub fn lesson_pace(&self) -> Pace {
        self.lesson_run
            .as_ref()
            .map_or(Pace::Normal, |lesson_run| lesson_run.pace)
    }

    /// Sets the pace until the lesson's clock pauses again. Does nothing if it is not running for a
    /// lesson.
    pub fn set_lesson_pace(&mut self, pace: Pace) {
        if let Some(lesson_run) = &mut self.lesson_run {
            lesson_run.pace = pace;
        }
    }

    /// Returns the speed with all slowdowns and overrides applied. It is not used while
    /// fast-forwarding. Unless the clock is steady, it slows a command down enough to follow each message.
    pub fn effective_speed(&self, is_steady: bool) -> Speed {
        if self.has_external_clients {
            Speed::REAL_TIME
        } else if let Some(speed) = self.stage_speed {
            speed
        } else if self.is_voting {
            self.speed.min(Speed::LEARN_ELECTION)
        } else if self.lesson_pace() == Pace::Slow || (self.slowed_for.is_some() && !is_steady) {
            self.speed.min(Speed::LEARN_COMMAND)
        } else if self.slowed_for.is_some() {
            self.speed.min(Speed::SLOW)
        } else {
            self.speed
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn speed_labels_use_fractions_below_real_time() {
        for (thousandths, label) in [
            (10, "1/100×"),
            (50, "1/20×"),
            (1_000, "1×"),
            (2_500, "2.5×"),
            (100_000, "100×"),
        ] {
            assert_eq!(Speed(thousandths).label(), label);
        }
    }

    #[test]
    fn presets_round_trip_through_speed() {
        for stop in 0..=Speed::LAST_PRESET {
            assert_eq!(Speed::from_preset(stop).preset_index(), stop);
        }
        assert_eq!(Speed(1).preset_index(), 0);
    }

    #[test]
    fn auto_slowdown_never_increases_the_speed() {
        let slowed = Some(("shell 1".to_owned(), Micros::ZERO));
        let clock = PlaybackClock {
            speed: Speed(10),
            slowed_for: slowed,
            ..PlaybackClock::default()
        };
        assert_eq!(clock.effective_speed(true), Speed(10));
        assert_eq!(
            PlaybackClock {
                speed: Speed::REAL_TIME,
                ..clock
            }
            .effective_speed(true),
            Speed::SLOW
        );
    }
}
