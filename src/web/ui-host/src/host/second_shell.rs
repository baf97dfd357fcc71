//! Moves input to a second shell when it would otherwise wait behind a command that never ends.

use super::{
    Action, Host, Session,
    visible_shells::{activate_shell, open_shell},
};
use session::view::{Shell, ShellKind, ShellState};

impl Host {
    /// Whether a command that may never end runs in the shell, is starting, or is queued there.
    fn is_occupied(&self, shell: &Shell) -> bool {
        let was_given_endless_command = |session: &Session| {
            let journal = session.journal();
            let last = journal
                .entries
                .iter()
                .rev()
                .find_map(|entry| match &entry.action {
                    Action::Submit { shell: name, line } if *name == shell.name => Some(line),
                    _ => None,
                });
            last.is_some_and(|line| {
                line.starts_with("go run")
                    || paste::runs_until_interrupted(line.trim_start_matches("./"))
            })
        };
        match shell.state {
            ShellState::Holding => true,
            ShellState::Running => shell.serves || self.read(was_given_endless_command),
            ShellState::Idle | ShellState::Reading => false,
        }
    }

    /// Returns the shell for commands that the user entered in the shell `name`. In the Learn view,
    /// this is another shell if a watch, lock or long-running program occupies that one.
    pub fn shell_for_typed_input(&self, name: &str, text: &str) -> String {
        let mut shells = self.read(Session::shells).into_iter();
        let occupied = shells.find(|shell| {
            shell.name == name && shell.kind == ShellKind::Etcdctl && self.is_occupied(shell)
        });
        let Some(occupied) =
            occupied.filter(|_| self.clock().is_learn_view && !self.is_display_only())
        else {
            return name.to_owned();
        };
        if self.read(Session::is_in_past) {
            self.fork();
        }
        let shell = self.show_available_shell();
        // Each shell has its own variables, but the user means the lease that they granted.
        if let Some(lease) = occupied.lease.filter(|_| text.contains("$LEASE")) {
            self.apply(Action::Submit {
                shell: shell.clone(),
                line: format!("LEASE={lease}"),
            });
        }
        shell
    }

    /// Returns what [`Self::shell_for_typed_input`] would, without opening a shell. Returns `None` if
    /// that shell would first get another endpoint or `$LEASE`.
    pub fn shell_for_preview(&self, name: &str, text: &str) -> Option<String> {
        let shells = self.read(Session::shells);
        if !self.clock().is_learn_view
            || !shells
                .iter()
                .any(|shell| shell.name == name && self.is_occupied(shell))
        {
            return Some(name.to_owned());
        }
        let idle = shells
            .into_iter()
            .find(|shell| shell.state == ShellState::Idle && shell.name.starts_with("shell "));
        let new = || {
            self.read(|session| {
                session
                    .fallback_for_new_shell()
                    .is_none()
                    .then(|| session.free_shell_name())
            })
        };
        idle.map(|shell| shell.name)
            .or_else(new)
            .filter(|_| !text.contains("$LEASE"))
    }

    /// Returns the shell at whose prompt to put a command, which is `active` if that can run it. In
    /// the Learn view, a shell that is occupied passes the command on when it is entered.
    pub fn shell_for_proposal(&self, active: &str) -> String {
        let mut shells = self.read(Session::shells).into_iter();
        let can_run = |shell: &Shell| {
            shell.kind == ShellKind::Etcdctl
                && shell.state != ShellState::Reading
                && (self.clock().is_learn_view || !self.is_occupied(shell))
        };
        match shells.any(|shell| shell.name == active && can_run(&shell)) {
            true => active.to_owned(),
            false => self.show_available_shell(),
        }
    }

    /// Shows a shell that is idle or soon will be, opening one if needed, and returns its name.
    /// Shells with a custom name are left to the lesson or script that opened them.
    pub(super) fn show_available_shell(&self) -> String {
        let shells = self.read(Session::shells);
        let in_state = |state| {
            shells.iter().find(|shell| {
                shell.state == state && shell.name.starts_with("shell ") && !self.is_occupied(shell)
            })
        };
        let found = in_state(ShellState::Idle).or_else(|| in_state(ShellState::Running));
        let name = found.map_or_else(|| open_shell(self, false), |shell| shell.name.clone());
        activate_shell(self, &name);
        name
    }
}
