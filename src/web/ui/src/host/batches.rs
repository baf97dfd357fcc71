//! Pasted commands, shell by shell: what a command that never ends would hold up runs beside it.

use super::{Action, Host, Session, typed::Gate};
use session::view::{Shell, ShellKind, ShellState};

/// Lines for one shell.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Batch {
    pub lines: Vec<String>,
    /// Lines for the program that the last one starts, once it reads.
    pub typed: Vec<String>,
    /// Whether they go to another shell than those before, not behind them.
    pub beside: bool,
    /// What the lines before define, for another shell.
    pub defined: Vec<String>,
}

impl Host {
    /// Runs pasted lines, the first in this shell; where `waits`, once it is free.
    pub fn run_batches(&self, shell: &str, batches: Vec<Batch>, waits: bool) {
        let (mut shell, mut used) = (shell.to_owned(), vec![shell.to_owned()]);
        let mut canceled = false;
        for (at, batch) in batches.into_iter().enumerate() {
            if canceled {
                return self.say_rest_skipped(&shell);
            }
            let gate = if batch.beside {
                let before = std::mem::replace(&mut shell, self.free_beside(&used));
                used.push(shell.clone());
                // What holds stands before the others begin: a watch sees them.
                Some(Gate::Stands(
                    before,
                    paste::variables(&batch.lines.join("\n")),
                ))
            } else {
                (at > 0 || waits).then_some(Gate::Free)
            };
            let lines = batch.defined.into_iter().chain(batch.lines);
            let cancellations = || self.read(|session| session.cancellations(&shell));
            let before = cancellations();
            self.type_behind(&shell, gate, lines.collect());
            canceled = cancellations() > before;
            if !batch.typed.is_empty() && !canceled {
                self.type_behind(&shell, Some(Gate::Reads), batch.typed);
            }
        }
    }

    /// Lines go on in a shell: what they want to know from another one is set first.
    pub(super) fn pass(&self, shell: &str, gate: &Gate) {
        let Gate::Stands(other, names) = gate else {
            return;
        };
        let quoted = |name: &str, value: &str| format!("{name}='{}'", value.replace('\'', r"'\''"));
        let wanted = names.iter().filter_map(|name| {
            let value = self.read(|session| session.variable(other, name))?;
            let known = self.read(|session| session.variable(shell, name)) == Some(value.clone());
            (!known).then(|| quoted(name, &value))
        });
        let seen = self.read(|session| session.environment(shell));
        let exported = self.read(|session| session.environment(other)).into_iter();
        let exported =
            exported.filter(|pair| pair.0.starts_with("ETCDCTL_") && !seen.contains(pair));
        let exported =
            exported.map(|exported| format!("export {}", quoted(&exported.0, &exported.1)));
        let lines: Vec<String> = wanted.chain(exported).collect();
        if !lines.is_empty() {
            self.hand_to_session(shell, lines.join("\n"));
        }
    }

    /// The shell that [`Self::run_batches`] would go on in beside this one.
    pub fn next_beside(&self, shell: &str) -> String {
        let idle = self.idle_beside(&[shell.to_owned()]);
        idle.unwrap_or_else(|| self.read(Session::free_shell_name))
    }

    /// A shell at its prompt that none of these is; a new one where there is none.
    fn free_beside(&self, used: &[String]) -> String {
        self.idle_beside(used).unwrap_or_else(|| {
            let name = self.read(Session::free_shell_name);
            self.apply(Action::OpenShell { name: name.clone() });
            name
        })
    }

    fn idle_beside(&self, used: &[String]) -> Option<String> {
        let shells = self.read(Session::shells).into_iter();
        let free =
            |shell: &Shell| shell.kind == ShellKind::Etcdctl && shell.state == ShellState::Idle;
        let mut idle = shells.filter(|shell| free(shell) && !used.contains(&shell.name));
        idle.next().map(|shell| shell.name)
    }
}
