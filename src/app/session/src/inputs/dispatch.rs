//! Passes each kind of input to its handler, both when it is new and when it is replayed.

use crate::{ALL_MEMBERS, Input, Refusal, scene::Scene, view::ShellKind};

impl Scene {
    /// Applies one user input.
    pub(crate) fn dispatch_input(&mut self, input: &Input) -> Result<(), Refusal> {
        match input {
            Input::Submit { shell, line } => {
                self.submit_text(self.require_shell_index(shell)?, line);
            }
            Input::Run { shell, command } => {
                self.enqueue_command(self.require_shell_index(shell)?, command);
            }
            Input::Interrupt { shell } => self.interrupt_shell(self.require_shell_index(shell)?),
            Input::Signal { shell, signal } => {
                self.signal_running_command(self.require_shell_index(shell)?, *signal)?;
            }
            Input::Stdin { shell, text } => {
                self.send_input(self.require_shell_index(shell)?, text)?;
            }
            Input::EndOfInput { shell } => self.end_input(self.require_shell_index(shell)?)?,
            Input::OpenShell { name } => self.open_shell(name, ShellKind::Etcdctl)?,
            Input::CopyShell { name, original } => self.copy_shell(name, original)?,
            Input::OpenGoShell { name } => self.open_shell(name, ShellKind::Go)?,
            Input::CloseShell { name } => self.close_shell(self.require_shell_index(name)?),
            Input::Endpoint { shell, endpoint } => {
                let shell_index = self.require_shell_index(shell)?;
                if endpoint.trim().is_empty() {
                    return Err(Refusal::EmptyEndpoint);
                }
                let is_all = endpoint.trim() == ALL_MEMBERS;
                let shell = self.shell_mut(shell_index);
                endpoint.trim().clone_into(&mut shell.endpoint);
                shell.uses_all_members = is_all;
                self.refresh_endpoints(shell_index);
            }
            Input::File { path, bytes } => self.write_file(path, bytes)?,
            Input::Borrow(borrowed) => match &borrowed.content {
                Some(bytes) => self.write_file(&borrowed.path, bytes)?,
                None => return Err(Refusal::Absent(Box::new(borrowed.clone()))),
            },
            Input::External { call, action } => self.apply_external_action(*call, action)?,
            Input::Fault(fault) => {
                let faults = std::slice::from_ref(fault);
                self.attribute_faults(Some(self.inputs), |scene| scene.apply_faults(faults))?;
            }
            Input::CrashLeader {
                step,
                command,
                call,
            } => {
                let owner = sim::Owner(self.runs.saturating_add_signed(*command));
                self.world.plan_leader_crash((owner, *call), *step);
                self.crash_input = Some(self.inputs);
            }
            Input::Reseed(seed) => self.world.reseed(*seed),
        }
        self.crash_leader_if_due();
        self.inputs += 1;
        self.observe_outcome();
        Ok(())
    }
}
