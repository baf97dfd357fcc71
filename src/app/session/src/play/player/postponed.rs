//! Keeps the reader's own writes when the lesson has to rewind past them.
//!
//! Some captions depend on a moment, such as a message that is still in flight, so any command at that
//! point breaks them. The player then rewinds, and repeats the reader's writes after the first playback
//! that allows it. Reads and waits leave nothing to keep.

use super::{Player, Standing};
use crate::{Input, Position, Session, analysis::newest_state, play, view::ShellState};

impl Player {
    /// Returns the reader's commands, each with the position just before it.
    pub(super) fn own_commands(&self, session: &Session) -> Vec<(Position, String)> {
        let inputs = self.detours(session).inputs.into_iter();
        inputs
            .filter_map(|(at, entry)| match &entry.input {
                Input::Submit { line, .. } => Some((at, line.clone())),
                _ => None,
            })
            .collect()
    }

    /// Repeats the postponed commands, if the caption and the rest of the lesson are true with them.
    pub(super) fn repeat_postponed(&mut self, session: &mut Session) {
        if self.postponed.is_empty()
            || !(self.lesson.has_stages() || self.progress_unreviewed(session).is_finished())
        {
            return;
        }
        // A write that fails now, as without a quorum, may succeed after a later step.
        let (mut with_writes, mut remaining) = (session.clone(), Vec::new());
        for line in &self.postponed {
            match after_write(&with_writes, line) {
                Some(after) => with_writes = after,
                None => remaining.push(line.clone()),
            }
        }
        if remaining.len() == self.postponed.len() {
            return;
        }
        let mut player = self.clone();
        player.review(&with_writes);
        let next = self.lesson.steps.get(self.step() + 1);
        let is_last_chance = self.is_at_end()
            || next.is_some_and(|step| step.task.is_some() || step.after.is_some());
        let is_harmless = match player.standing {
            Standing::MovedOn => is_last_chance,
            ref standing => !standing.needs_return(),
        };
        if is_harmless {
            player.postponed = remaining;
            (*self, *session) = (player, with_writes);
        }
    }
}

/// Returns the session after `line` has run, unless it changes no key and grants no lease.
fn after_write(session: &Session, line: &str) -> Option<Session> {
    let contents = |session: &Session| {
        let state = newest_state(&session.scene)?;
        let leases = session.branches[session.current_branch]
            .chronicle
            .leases
            .len();
        Some((state.store.revision(), leases))
    };
    let mut shells = session.shells().into_iter();
    let shell = shells
        .find(|shell| shell.state == ShellState::Idle && crate::is_numbered_shell(&shell.name))?;
    let mut after = session.clone();
    let (shell, line) = (shell.name, line.to_owned());
    after
        .apply_input(Input::Submit {
            shell: shell.clone(),
            line,
        })
        .ok()?;
    play::wait_until_met(&mut after, &[]);
    let has_ended = after.shell_state(&shell) == Some(ShellState::Idle);
    (has_ended && contents(&after) != contents(session)).then_some(after)
}
