//! Decides which shell the prompt types into, and how the prompt presents it.

use super::scope::Scope;
use session::view::{Shell, ShellState};

pub(super) struct PromptTarget {
    pub shell: Shell,
    /// The state that the prompt shows.
    pub state: ShellState,
    /// Whether the job in the shell's foreground has a chip.
    pub has_chip: bool,
    /// The shell that Ctrl-C goes to.
    pub interrupted_shell: String,
    /// Whether the transcript stays filtered after Enter.
    pub keeps_filter: bool,
}

impl PromptTarget {
    pub(super) fn new(scope: &Scope<'_>) -> Self {
        let (host, own_shell) = (scope.host, &scope.own_shell);
        let selected = scope.job().map(|(job, _)| job);
        // A job that reads input gets the prompt while it is selected.
        let name = selected
            .filter(|job| job.is_reading)
            .map_or(own_shell, |job| &job.shell);
        let shell = scope.shells.iter().find(|shell| shell.name == *name);
        let shell = shell.cloned().unwrap_or_default();
        let has_chip = scope
            .jobs
            .iter()
            .any(|(job, _)| job.shell == shell.name && !job.is_background);
        // A job leaves the prompt free, although it stays in this shell until the next command.
        let state = match has_chip && shell.state != ShellState::Reading {
            true => ShellState::Idle,
            false => shell.state,
        };
        let foreground = selected.filter(|job| !job.is_background);
        // A command typed into an occupied shell runs in a copy, which the filter would hide.
        let stays_in_shell = scope.alone == Some(own_shell)
            && !host.read(|session| session.is_shell_occupied(own_shell));
        Self {
            state,
            has_chip,
            interrupted_shell: foreground.map_or(&shell.name, |job| &job.shell).clone(),
            keeps_filter: name != own_shell || stays_in_shell,
            shell,
        }
    }
}
