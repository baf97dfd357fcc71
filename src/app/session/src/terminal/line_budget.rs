//! Decides when the CLI gives up on a command line, because nobody is there to press Ctrl-C.
//!
//! The budget only observes the session, so it does not affect how a script replays.

use std::fmt;

use crate::{
    Session, Ticket,
    commands::watch_loop_script,
    terminal::shell::{RunningCommand, Shell},
};
use units::Micros;

/// A day, and enough to finish a command after `sleep 1d`.
const MAX_DURATION: Micros = Micros::from_secs(24 * 60 * 60 + 60);

/// How long a line may wait for a command that never ends by itself.
const MAX_ENDLESS_WAIT: Micros = Micros::from_secs(90);

/// The number of interpreter steps, which is over a million commands.
const MAX_STEPS: u64 = 100_000_000;

/// The number of requests and timers of a line that takes longer than [`MAX_ENDLESS_WAIT`]. They cost
/// far more than steps. This is enough for a day of one command and one `sleep` per second.
const MAX_REQUESTS: u64 = 200_000;

/// The limit that a command line has reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LineLimit {
    /// The line waits for a watch, a keep-alive or another command that never ends by itself.
    EndlessWait,
    Duration,
    Steps,
}

/// Completes the sentence "The line …".
impl fmt::Display for LineLimit {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::EndlessWait => "did not finish within 90 simulated seconds",
            Self::Duration => "did not finish within a simulated day",
            Self::Steps => "used up its budget of shell steps",
        })
    }
}

/// What one command line has used of its time and steps.
#[derive(Clone, Debug)]
pub struct LineBudget {
    started_at: Micros,
    /// The steps and requests that were made before the line started.
    earlier: (u64, u64),
    /// Whether the line is `watch COMMAND`, which is an endless loop.
    repeats_forever: bool,
    /// The last time at which the line was not just waiting for something endless.
    active_at: Micros,
}

fn background_steps(shell: &Shell) -> u64 {
    let jobs = shell.background.iter();
    jobs.map(|job| job.program.step_count()).sum()
}

/// Whether only Ctrl-C or typed input can end the command.
fn waits_endlessly(shell: &Shell, running: &RunningCommand) -> bool {
    let is_in_wait = running.program.is_waiting_for_jobs();
    let background = shell.background.iter().filter(|_| is_in_wait);
    let commands = [running].into_iter().chain(background);
    let mut jobs = commands
        .flat_map(|command| command.program.endless_jobs(is_in_wait))
        .peekable();
    running.program.is_reading_terminal()
        || (jobs.peek().is_some() && jobs.all(|is_endless| is_endless))
}

impl LineBudget {
    /// Starts the budget of a command line that has just been submitted.
    pub fn new(session: &Session, ticket: &Ticket) -> Self {
        let (scene, now) = (&session.scene, session.now());
        let shell = scene.shell(&ticket.shell);
        Self {
            started_at: now,
            earlier: (shell.map_or(0, background_steps), scene.program_requests),
            repeats_forever: shell
                .is_some_and(|shell| watch_loop_script(&shell.last_command_text).is_some()),
            active_at: now,
        }
    }

    /// Returns the latest time to which the caller may advance before it calls [`Self::check`] again.
    pub fn next_check(&self, session: &Session) -> Micros {
        let deadlines = [
            self.active_at + MAX_ENDLESS_WAIT,
            self.started_at + MAX_DURATION,
        ];
        deadlines[0]
            .min(deadlines[1])
            .max(session.now() + Micros(1))
    }

    /// Returns whether the command is still running. Unlike [`Session::exec_poll`], this does not copy
    /// its output.
    ///
    /// # Errors
    /// Returns the limit that the command has reached.
    pub fn check(&mut self, session: &Session, ticket: &Ticket) -> Result<bool, LineLimit> {
        let (scene, now) = (&session.scene, session.now());
        let shell = scene.shell(&ticket.shell);
        let Some((shell, running)) = shell.and_then(|shell| Some((shell, shell.running.as_ref()?)))
        else {
            return Ok(false);
        };
        if let Some(started) = running.program.stream_command_start_time() {
            self.active_at = started.since(session.world().config().unix);
        } else if !self.repeats_forever && !waits_endlessly(shell, running) {
            self.active_at = now;
        }
        let steps = running.program.step_count() + background_steps(shell);
        let requests = scene.program_requests.saturating_sub(self.earlier.1);
        let elapsed = now.since(self.started_at);
        if now.since(self.active_at) >= MAX_ENDLESS_WAIT {
            Err(LineLimit::EndlessWait)
        } else if elapsed >= MAX_DURATION {
            Err(LineLimit::Duration)
        } else if steps.saturating_sub(self.earlier.0) > MAX_STEPS
            || (requests > MAX_REQUESTS && elapsed >= MAX_ENDLESS_WAIT)
        {
            Err(LineLimit::Steps)
        } else {
            Ok(true)
        }
    }
}

impl Session {
    /// Returns whether the running command of `shell` is waiting for typed input.
    pub fn is_reading_input(&self, shell: &str) -> bool {
        let running = self
            .scene
            .shell(shell)
            .and_then(|shell| shell.running.as_ref());
        running.is_some_and(|running| running.program.is_reading_terminal())
    }
}
