//! Runs the `etcd` command: applies its flags, and starts a member from its own disk or from a
//! restored data directory. Inputs before script version 8 can only start a member from its disk.

use crate::{
    commands::{self, EtcdFlags, Notice},
    kubelet::is_known_etcd_flag,
    scene::Scene,
    view::{Diagnostic, FaultEvent, JoinError, LineKind},
};
use ::shell::SimCommandResult;
use etcd::{AutoCompaction, backend::Boot};
use sim::{Fault, Node, Power, ProcessFault, normalized_host_port};

/// Why a simulator command failed. The released [`Diagnostic`] has no room for notices.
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

impl Scene {
    /// Runs `line`, an `etcd` command with these flags, for a shell's foreground command.
    pub(super) fn serve_etcd_command(
        &mut self,
        shell_index: usize,
        line: &str,
        flags: &EtcdFlags<'_>,
        errors_shown: bool,
    ) -> SimCommandResult {
        match self.run_etcd(line, flags) {
            Ok(used_data_dir) => {
                self.report_ignored_etcd_flags(shell_index, line, used_data_dir);
                SimCommandResult::Said(String::new())
            }
            Err(Failure::Diagnostic(diagnostic)) => {
                self.refuse_sim_command(shell_index, &diagnostic, errors_shown)
            }
            Err(Failure::Notice(notice)) => {
                self.refuse_with_notice(shell_index, &notice, errors_shown)
            }
        }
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
            .map(|name| format!("--{name}"))
            .collect();
        if !unsupported.is_empty() {
            return Err(Failure::Notice(Notice::FlagsNotSimulated(
                unsupported.join(" "),
            )));
        }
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
                    let restart = Fault::Process(member, ProcessFault::Restart);
                    self.start_with_compaction(&[restart], compaction)?;
                }
                None => self.start_from_restored_dir(flags, boot, compaction)?,
            }
            return Ok(true);
        }
        let faults = flags
            .start_faults(&self.member_names())
            .map_err(Diagnostic::from)?;
        let command = commands::SimCommand::Faults(faults.clone());
        commands::check_join_flags(line, &command, &self.world).map_err(Diagnostic::Join)?;
        self.start_with_compaction(&faults, compaction)?;
        Ok(false)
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
