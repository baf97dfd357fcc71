//! Prints notices about a command that does not do what its author may expect.

use crate::{REPL_SHELL, SCRIPT_SHELL, commands::Notice, scene::Scene};
use ::shell::ShellNotice;
use ctl::{TLS_SCHEME, job::Effect};
use sim::normalized_host_port;

impl Scene {
    /// Prints the notices that the interpreter of the running command has queued.
    pub(crate) fn print_shell_notices(&mut self, shell_index: usize) {
        let running = self.shell_mut(shell_index).running.as_mut();
        for notice in running.map_or_else(Vec::new, |running| running.program.take_notices()) {
            let notice = match notice {
                ShellNotice::UnsupportedVariable(name) => Notice::VariableNotSimulated(name),
                ShellNotice::IgnoredSetting(name) => Notice::SettingIgnored(name),
                ShellNotice::IgnoredCertificate(path) => Notice::CertificateIgnored(path),
                ShellNotice::DroppedVariables { launcher, names } => {
                    Notice::VariablesDropped(launcher, names)
                }
                ShellNotice::UnknownUser(user) => Notice::UserNotSimulated(user),
                ShellNotice::UnknownHost { host, member } => Notice::HostIsNoMember(host, member),
            };
            self.print_notice(shell_index, &notice);
        }
    }

    /// Prints a notice for each endpoint of a request that cannot lead to a member. Only the CLI's
    /// shells need this, because the console shows a hint.
    pub(crate) fn report_unknown_endpoints(&mut self, shell_index: usize, effect: &Effect) {
        let (Effect::Call { endpoints, .. } | Effect::Open { endpoints, .. }) = effect else {
            return;
        };
        let is_cli = [SCRIPT_SHELL, REPL_SHELL].contains(&self.shells[shell_index].name.as_str());
        if !is_cli {
            return;
        }
        for endpoint in endpoints {
            let notice = if self.world.member_at(endpoint).is_none() {
                Notice::AddressUnknown(endpoint.clone(), self.voter_endpoints().replace(',', ", "))
            } else if endpoint.starts_with(TLS_SCHEME) && !self.world.config().kubeadm {
                Notice::NoTls(endpoint.clone())
            } else {
                continue;
            };
            let Some(running) = &mut self.shell_mut(shell_index).running else {
                return;
            };
            let address = normalized_host_port(endpoint);
            if !running.foreign_addresses.contains_key(&address) {
                running.foreign_addresses.insert(address, None);
                self.print_notice(shell_index, &notice);
            }
        }
    }
}
