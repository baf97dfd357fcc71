//! Gives the user a free prompt when a command keeps running. The command stays in its shell, and the
//! user continues in a copy of that shell, with the same variables, functions, directory and `&` jobs.

use std::sync::Arc;

use super::shell::{CommandSource, FIRST_SHELL, Shell};
use crate::{
    Input, Refusal, Session,
    analysis::is_running_healthy_go_program,
    scene::Scene,
    view::{ShellKind, ShellState},
};
use units::Micros;

/// The time after which any command counts as one that keeps running.
const LONG_RUNNING_AFTER: Micros = Micros::from_secs(1);

fn is_endless(line: &str) -> bool {
    line.starts_with("go run") || paste::runs_until_interrupted(line.trim_start_matches("./"))
}

impl Shell {
    /// Whether nothing runs or waits here, so that a copy can replace the shell's state.
    pub(crate) fn is_vacant(&self) -> bool {
        self.kind == ShellKind::Etcdctl
            && self.state() == ShellState::Idle
            && self.background.is_empty()
    }
}

impl Scene {
    pub(crate) fn copy_shell(&mut self, name: &str, original: &str) -> Result<(), Refusal> {
        let from = self.require_shell_index(original)?;
        let to = match self.shell_index(name) {
            Some(to) if to != from && self.shells[to].is_vacant() => to,
            _ => {
                self.open_shell(name, ShellKind::Etcdctl)?;
                self.shells.len() - 1
            }
        };
        let original = self.shell_mut(from);
        original.was_left = true;
        // A command that waits for the `&` jobs or writes to them still needs them.
        let needs_jobs = original
            .running
            .as_ref()
            .is_some_and(|running| running.program.is_waiting_for_jobs())
            || original
                .background
                .iter()
                .any(|job| job.program.only_reads_shell_output());
        let background = match needs_jobs {
            true => Vec::new(),
            false => std::mem::take(&mut original.background),
        };
        let original = Arc::clone(&self.shells[from]);
        let running = original.running.as_ref();
        let memory = running.and_then(|running| running.program.current_memory(&original.memory));
        let shell = self.shell_mut(to);
        shell.memory = memory.unwrap_or_else(|| original.memory.clone());
        shell.endpoint.clone_from(&original.endpoint);
        (shell.uses_all_members, shell.background) = (original.uses_all_members, background);
        shell.was_left = false;
        self.prompt_shell = Some(name.into());
        Ok(())
    }

    /// Whether a command that may never end runs in the shell, or is the last one queued there.
    pub(crate) fn is_occupied(&self, shell: &Shell) -> bool {
        let last_line = match shell.pending.last().map(|queued| queued.work.as_ref()) {
            Some(CommandSource::Line(line)) => &line.text,
            Some(CommandSource::Command(command)) => &command.text,
            None => &*shell.last_command_text,
        };
        match shell.state() {
            ShellState::Holding => true,
            ShellState::Running => {
                is_running_healthy_go_program(self, shell) || is_endless(last_line)
            }
            ShellState::Idle | ShellState::Reading => false,
        }
    }

    /// Whether the shell is occupied, or its command is taking long and has no others queued behind it.
    pub(crate) fn keeps_running(&self, shell: &Shell) -> bool {
        let is_slow = shell.running.as_ref().is_some_and(|running| {
            self.world.now().since(running.started_at) >= LONG_RUNNING_AFTER
        });
        self.is_occupied(shell)
            || (is_slow && shell.state() == ShellState::Running && shell.pending.is_empty())
    }
}

impl Session {
    /// Returns the shell that has the user's state: the latest copy, or else the first shell.
    pub fn prompt_shell(&self) -> &str {
        let scene = &self.scene;
        let named = scene.shell(scene.prompt_shell.as_deref().unwrap_or(FIRST_SHELL));
        let takes_commands = || {
            scene
                .shells()
                .find(|shell| shell.kind == ShellKind::Etcdctl)
        };
        let shell = named
            .or_else(takes_commands)
            .or_else(|| scene.shells().next());
        shell.map_or(FIRST_SHELL, |shell| &shell.name)
    }

    /// Returns whether the user has moved on from `shell` to a copy of it.
    pub fn was_shell_left(&self, shell: &str) -> bool {
        self.scene.shell(shell).is_some_and(|shell| shell.was_left)
    }

    /// Returns whether a command that may never end, such as a watch, occupies `shell`.
    pub fn is_shell_occupied(&self, shell: &str) -> bool {
        self.scene
            .shell(shell)
            .is_some_and(|shell| self.scene.is_occupied(shell))
    }

    /// Returns whether the command in `shell` has become a [job](crate::model::Job).
    pub fn keeps_running(&self, shell: &str) -> bool {
        self.scene
            .shell(shell)
            .is_some_and(|shell| self.scene.keeps_running(shell))
    }

    /// Returns whether the command in `shell` may never end, as a watch or an endless loop does.
    pub fn is_occupied(&self, shell: &str) -> bool {
        self.scene
            .shell(shell)
            .is_some_and(|shell| self.scene.is_occupied(shell))
    }

    /// Returns the input that copies the shell `original`, and the name of the copy. It reuses a shell
    /// only if that holds nothing of the user's.
    pub fn shell_copy(&self, original: &str) -> (Input, String) {
        let is_spare = |shell: &&Shell| {
            shell.name != original
                && crate::is_numbered_shell(&shell.name)
                && shell.is_vacant()
                && (shell.was_left || shell.last.is_none())
        };
        let spare = self.scene.shells().find(is_spare);
        let name = spare.map_or_else(|| self.free_shell_name(), |shell| shell.name.clone());
        let copy = Input::CopyShell {
            name: name.clone(),
            original: original.to_owned(),
        };
        (copy, name)
    }
}
