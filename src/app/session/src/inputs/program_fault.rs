//! Fault injection for Go programs that run in a shell. While the cluster keeps running, a program
//! can be frozen (as by a long garbage collection pause), killed, or disconnected from all members.

use crate::{
    Refusal,
    scene::Scene,
    view::{Diagnostic, FaultEvent},
};
use ctl::job::{Event, Signal};
use sim::{Notice, Owner};
use units::{Arrange, StateHash};

/// A fault that can be injected into a running Go program, or the repair of such a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProgramFault {
    /// SIGSTOP: the program's goroutines stop running. Timers that come due in the meantime fire
    /// when the program resumes.
    Freeze,
    /// SIGCONT: resumes a frozen program.
    Thaw,
    Kill,
    /// Blocks all traffic between the program and the members until the connection is healed.
    Cut,
    Heal,
}

impl ProgramFault {
    /// Parses a `sim` subcommand such as `freeze`. Returns `None` if the keyword is not a program
    /// fault.
    pub(crate) fn from_keyword(keyword: &str) -> Option<Self> {
        Some(match keyword {
            "freeze" => Self::Freeze,
            "thaw" => Self::Thaw,
            "kill" => Self::Kill,
            "cut" => Self::Cut,
            "heal" => Self::Heal,
            _ => return None,
        })
    }
}

/// Returns the last component of a path.
fn file_name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

impl Scene {
    /// Returns the run ID and the arguments of each running Go program. The first argument is the
    /// program's file.
    pub(crate) fn go_programs(&self) -> impl Iterator<Item = (u64, &[String])> {
        let lines = self
            .shells()
            .flat_map(|shell| shell.running.iter().chain(&shell.background));
        lines.filter_map(|running| {
            let start = running.program.go_program()?.spec();
            (!start.is_shell_line()).then_some((running.run, start.words.as_slice()))
        })
    }

    /// Returns the run ID of the Go program whose file is `args[0]` and whose command line contains
    /// all the remaining `args`. Fails if no program matches, or if programs with different command
    /// lines match.
    fn find_go_program(&self, args: &[String]) -> Result<u64, Refusal> {
        let name = args.first().map_or("", String::as_str);
        let is_match = |started: &[String]| {
            let own = started
                .first()
                .is_some_and(|own| file_name(own) == file_name(name));
            own && args.iter().skip(1).all(|arg| started.contains(arg))
        };
        let mut found: Vec<_> = self
            .go_programs()
            .filter(|(_, own)| is_match(own))
            .collect();
        found.arrange();
        match found.as_slice() {
            [] => Err(Refusal::NoProgram(args.join(" "))),
            [(run, first), others @ ..] if others.iter().all(|(_, own)| own == first) => Ok(*run),
            _ => Err(Refusal::SeveralPrograms(name.to_owned())),
        }
    }

    /// Injects or repairs a fault in the Go program that `args` identifies. Fails if the program is
    /// already in the requested state.
    pub(crate) fn apply_program_fault(
        &mut self,
        fault: ProgramFault,
        args: &[String],
    ) -> Result<String, Diagnostic> {
        let refused = |why| Diagnostic::Refused(Some("sim"), why);
        let run = self.find_go_program(args).map_err(refused)?;
        let changed = match fault {
            ProgramFault::Freeze if self.frozen.contains_key(&run) => false,
            ProgramFault::Freeze => self.frozen.insert(run, Vec::new()).is_none(),
            ProgramFault::Thaw => match self.frozen.remove(&run) {
                Some(mut buffered) => {
                    // The Go runtime checks its timers before it polls the network.
                    buffered.arrange_by_key(|notice| !matches!(notice, Notice::Timer { .. }));
                    let events = buffered.into_iter().map(crate::notice_to_event);
                    self.deferred_events
                        .extend(events.map(|event| (run, event)));
                    true
                }
                None => false,
            },
            ProgramFault::Kill => {
                self.frozen.remove(&run);
                self.deferred_events
                    .push((run, Event::Signal(Signal::Kill)));
                true
            }
            ProgramFault::Cut => self.world.cut_off(Owner(run)),
            ProgramFault::Heal => self.world.reconnect_client_job(Owner(run)),
        };
        if !changed {
            return Err(refused(Refusal::ProgramIsSo(args.join(" "))));
        }
        self.announce_fault_event(FaultEvent::Program(args.join(" "), fault));
        Ok(String::new())
    }

    /// Buffers the notice if it is addressed to a frozen program. Returns whether the notice was
    /// buffered.
    pub(crate) fn buffer_notice_if_frozen(&mut self, notice: &Notice) -> bool {
        let buffered = self.frozen.get_mut(&notice.owner().0);
        buffered
            .map(|buffered| buffered.push(notice.clone()))
            .is_some()
    }

    /// Delivers the queued events, such as kill signals and timers, for Go programs that were just
    /// killed or thawed. They are held back until the effects of the current command line have been
    /// applied.
    pub(crate) fn deliver_deferred_events(&mut self) {
        self.wake_go_fragments();
        for (run, event) in std::mem::take(&mut self.deferred_events) {
            self.record_response(run, &event);
            if let Some(shell_index) = self.shell_index_of_run(run) {
                self.deliver_to_foreground(shell_index, event);
            } else if let Some((shell_index, job_index)) = self.find_background_job(run) {
                self.notify_background_job(shell_index, job_index, event);
            }
        }
    }

    pub(crate) fn hash_frozen_programs_into(&self, hash: &mut StateHash) {
        for (run, buffered) in &self.frozen {
            hash.u64(*run).len(buffered.len());
        }
    }
}
