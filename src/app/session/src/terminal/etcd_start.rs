//! Runs the `etcd` command: applies its flags, and starts a member from its own disk or from a
//! restored data directory.

use crate::{
    commands::{self, EnvironmentFlags, EtcdFlags, FORCE_NEW_CLUSTER, Notice},
    kubelet::is_known_etcd_flag,
    scene::Scene,
    view::{Diagnostic, FaultEvent, JoinError, LineKind},
};
use ::shell::SimCommandResult;
use etcd::{AutoCompaction, backend::Boot};
use sim::{Fault, MembershipState, Node, Power, ProcessFault, normalized_host_port};

/// Why a simulator command failed.
enum Failure {
    Diagnostic(Diagnostic),
    Notice(Notice),
}

impl From<Diagnostic> for Failure {
    fn from(diagnostic: Diagnostic) -> Self {
        Self::Diagnostic(diagnostic)
    }
}

/// Reports that etcd itself exits with `error`.
fn exited(flags: &EtcdFlags<'_>, error: String) -> Failure {
    Diagnostic::Join(JoinError::Rejected(flags.name().to_owned(), error)).into()
}

/// Fails if a member's first start has `--force-new-cluster`, which only a restart supports.
fn reject_forced_start(flags: &EtcdFlags<'_>) -> Result<(), Failure> {
    match flags.forces_new_cluster() {
        Ok(true) => Err(Failure::Notice(Notice::FlagsNotSimulated(format!(
            "--{FORCE_NEW_CLUSTER}"
        )))),
        _ => Ok(()),
    }
}

impl Scene {
    /// Runs `line`, an `etcd` command with these flags, for a shell's foreground command.
    pub(super) fn serve_etcd_command(
        &mut self,
        shell_index: usize,
        line: &str,
        flags: &EtcdFlags<'_>,
        errors_shown: bool,
    ) -> SimCommandResult {
        match self.run_etcd_with_environment(shell_index, line, flags) {
            Ok(()) => SimCommandResult::Said(String::new()),
            Err(Failure::Diagnostic(diagnostic)) => {
                self.refuse_sim_command(shell_index, &diagnostic, errors_shown)
            }
            Err(Failure::Notice(notice)) => {
                self.refuse_with_notice(shell_index, &notice, errors_shown)
            }
        }
    }

    fn run_etcd_with_environment(
        &mut self,
        shell_index: usize,
        line: &str,
        flags: &EtcdFlags<'_>,
    ) -> Result<(), Failure> {
        let running = self.shells[shell_index].running.as_ref();
        let variables = running.map_or(&[][..], |running| {
            running.program.pending_etcd_environment()
        });
        let environment = EnvironmentFlags::new(variables, flags, self.release())
            .map_err(|error| exited(flags, error))?;
        if !environment.unrecognized.is_empty() {
            let names = environment.unrecognized.join(", ");
            self.print_notice(shell_index, &Notice::UnrecognizedVariables(names));
        }
        let flags = flags.clone().with_environment(&environment.pairs);
        let line = match environment.pairs.is_empty() {
            true => line.to_owned(),
            false => flags.to_line(),
        };
        let used_data_dir = self.run_etcd(&line, &flags)?;
        self.report_ignored_etcd_flags(shell_index, &line, used_data_dir);
        Ok(())
    }

    pub(super) fn refuse_with_notice(
        &mut self,
        shell_index: usize,
        notice: &Notice,
        errors_shown: bool,
    ) -> SimCommandResult {
        if errors_shown {
            self.print_notice(shell_index, notice);
        }
        SimCommandResult::Refused((!errors_shown).then(|| format!("{notice}\n")))
    }

    pub(super) fn report_ignored_etcd_flags(
        &mut self,
        shell_index: usize,
        line: &str,
        used_data_dir: bool,
    ) {
        for notice in commands::ignored_flags_notices(line, &self.world, used_data_dir) {
            self.write_transcript(shell_index, |transcript, now| {
                transcript.push(now, LineKind::Note, &notice.to_string());
            });
        }
    }

    /// Returns whether the member was started from its data directory.
    fn run_etcd(&mut self, line: &str, flags: &EtcdFlags<'_>) -> Result<bool, Failure> {
        // The list of known flags omits this one, so that a manifest cannot set it without effect.
        let mut unsupported = flags.unsupported().filter(|name| *name != "config-file");
        if let Some(name) = unsupported.find(|name| !is_known_etcd_flag(self.release(), name)) {
            return Err(exited(
                flags,
                format!("flag provided but not defined: -{name}"),
            ));
        }
        let unsupported: Vec<_> = flags
            .unsupported()
            .filter(|name| *name != FORCE_NEW_CLUSTER)
            .map(|name| format!("--{name}"))
            .collect();
        if !unsupported.is_empty() {
            return Err(Failure::Notice(Notice::FlagsNotSimulated(
                unsupported.join(" "),
            )));
        }

        commands::validate_flags(flags).map_err(|error| exited(flags, error))?;
        let compaction =
            AutoCompaction::from_flags(AutoCompaction::FLAGS.map(|name| flags.value(name)));
        let compaction = compaction.map_err(|error| exited(flags, error))?;

        let directory = flags.data_dir();
        // The REPL creates empty directories for its members, whose data is in the simulation.
        let is_placeholder = directory.trim_start_matches("./") == format!("{}.etcd", flags.name())
            && self.member_names().iter().any(|name| name == flags.name())
            && self.read_data_dir(&directory).is_err();
        if self.kubelet.is_none()
            && !is_placeholder
            && self
                .files
                .exists(format!("{directory}/member/wal").as_bytes())
        {
            let boot = self.read_data_dir(&directory);
            let boot = boot.map_err(|error| exited(flags, format!("{directory}: {error}")))?;
            match self.member_started_from(&directory, &boot) {
                Some(member) => {
                    let restart = self.restart_fault(member, flags)?;
                    self.start_with_compaction(&[restart], compaction)?;
                }
                None => {
                    // The flag changes nothing for the only member of a restored cluster.
                    if boot.state.members.len() > 1 {
                        reject_forced_start(flags)?;
                    }
                    self.start_from_restored_dir(flags, boot, compaction)?;
                }
            }
            return Ok(true);
        }
        let is_waiting = |node: &Node| node.membership() == MembershipState::Waiting;
        let faults = match flags.start_faults(&self.member_names()) {
            Ok(faults) => faults,
            Err(_)
                if flags.value("initial-cluster-state") != Some("existing")
                    && self.world.nodes().any(is_waiting) =>
            {
                return Err(
                    Diagnostic::Join(JoinError::NewCluster(flags.name().to_owned())).into(),
                );
            }
            Err(error) => return Err(Diagnostic::from(error).into()),
        };
        let faults = match faults[..] {
            [Fault::Process(member, _)] => vec![self.restart_fault(member, flags)?],
            _ => reject_forced_start(flags).map(|()| faults)?,
        };
        let command = commands::SimCommand::Faults(faults.clone());
        commands::check_join_flags(line, &command, &self.world).map_err(Diagnostic::Join)?;
        self.start_with_compaction(&faults, compaction)?;
        Ok(false)
    }

    /// Returns the fault that starts a member again with these flags.
    fn restart_fault(&self, member: usize, flags: &EtcdFlags<'_>) -> Result<Fault, Failure> {
        let node = self.world.node(member);
        if let Some(node) = node.filter(|node| node.power() == Power::Down && node.is_member())
            && let Some(urls) = flags.value("advertise-client-urls")
        {
            let own = &node.member().client_url;
            let is_own = |url: &str| {
                url.replace("//localhost:", "//127.0.0.1:")
                    == own.replace("//localhost:", "//127.0.0.1:")
            };
            if !urls.split(',').all(is_own) {
                return Err(Failure::Notice(Notice::UrlChangeNotSimulated(own.clone())));
            }
        }
        let fault = match flags.forces_new_cluster() {
            Ok(true) => ProcessFault::ForceNewCluster,
            _ => ProcessFault::Restart,
        };
        Ok(Fault::Process(member, fault))
    }

    /// Injects `faults`, which start a member, and gives that member the setting.
    fn start_with_compaction(
        &mut self,
        faults: &[Fault],
        compaction: Option<AutoCompaction>,
    ) -> Result<(), Diagnostic> {
        let epochs: Vec<u32> = self.world.nodes().map(Node::epoch).collect();
        self.inject_and_check_faults("sim", faults)?;
        let started = self
            .world
            .nodes()
            .zip(epochs)
            .position(|(node, epoch)| node.epoch() != epoch);
        if let Some(member) = started {
            self.world.set_auto_compaction(member, compaction);
        }
        Ok(())
    }

    fn start_from_restored_dir(
        &mut self,
        flags: &EtcdFlags<'_>,
        mut boot: Boot,
        compaction: Option<AutoCompaction>,
    ) -> Result<(), Failure> {
        let running: Vec<_> = self
            .world
            .nodes()
            .filter(|node| node.power() != Power::Down)
            .map(Node::member)
            .collect();
        if !running.is_empty() && !self.world.awaits_restored_member(&boot) {
            let kill = |member: &&sim::MemberConfig| format!("sim kill {}", member.name);
            let kills: Vec<_> = running.iter().map(kill).collect();
            return Err(Failure::Notice(Notice::OtherClusterRuns(kills.join("; "))));
        }
        let client_url = flags
            .value("advertise-client-urls")
            .and_then(|urls| urls.split(',').next());
        if let Some(address) = client_url.map(normalized_host_port)
            && running
                .iter()
                .any(|member| normalized_host_port(&member.client_url) == address)
        {
            return Err(exited(
                flags,
                format!("listen tcp {address}: bind: address already in use"),
            ));
        }
        flags.name().clone_into(&mut boot.member.name);
        let is_first = !self.world.awaits_restored_member(&boot);
        let member = self
            .world
            .start_restored_member(boot, client_url)
            .map_err(Diagnostic::Boot)?;
        self.world.set_auto_compaction(member, compaction);
        self.mark_data_dir_as_started(&flags.data_dir());
        let name = flags.name().to_owned();
        self.announce_fault_event(match is_first {
            true => FaultEvent::Booted(vec![name]),
            false => FaultEvent::Started(name),
        });
        Ok(())
    }
}
