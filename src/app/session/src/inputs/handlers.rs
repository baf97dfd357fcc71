//! Applies user input to the session state: typed text, signals and injected faults.

use crate::terminal::shell::{KUBEADM_SETUP_SHELL, SETUP_SHELL};
use crate::{
    Input, Refusal, commands,
    event_log::FaultEffect,
    scene::{CLOSED_TRANSCRIPTS_MAX, Scene},
    terminal::{shell::QueuedCommand, transcript::Transcript},
    view::{FaultEvent, LineKind, ShellKind, ShellState},
};
use ctl::{
    Note,
    job::{Event, Signal},
};
use sim::{Fault, FaultError, Owner};

impl Scene {
    /// Returns the index of the shell called `name`, or an error if there is no such shell.
    pub(crate) fn require_shell_index(&self, name: &str) -> Result<usize, Refusal> {
        self.shell_index(name)
            .ok_or_else(|| Refusal::NoSuchShell(name.to_owned()))
    }

    /// Checks that `text` would be exactly one complete command if it were typed into this shell.
    pub(crate) fn check_single_command(&self, shell: &str, text: &str) -> Result<(), Refusal> {
        let shell = self.shell(shell);
        if shell.is_some_and(|shell| shell.kind == ShellKind::Go) {
            let is_single = commands::split_go_calls(text).len() == 1;
            return is_single.then_some(()).ok_or(Refusal::ManyCommands);
        }
        let has_partial_command = shell.is_some_and(|shell| shell.gathering.is_some());
        let (commands, partial) = commands::split_commands(None, text);
        if partial.is_some() || has_partial_command {
            return Err(Refusal::OpenHereDocument);
        }
        if commands.len() > 1 {
            return Err(Refusal::ManyCommands);
        }
        Ok(())
    }

    /// Returns the run number (the ID of one command execution) for the next line typed into a
    /// shell. This is the running command's number if that command is reading input, and otherwise
    /// the next unused number.
    pub(crate) fn run_for_next_input(&self, shell: &str) -> u64 {
        let shell = self.shell(shell);
        let reader = shell.filter(|shell| shell.state() == ShellState::Reading);
        let running = reader.and_then(|reader| reader.running.as_ref());
        running.map_or(self.runs + 1, |running| running.run)
    }

    pub(crate) fn interrupt_shell(&mut self, shell_index: usize) {
        let now = self.world.now();
        let shell = self.shell_mut(shell_index);
        shell.gathering = None;
        let echo =
            |transcript: &mut Transcript, now| _ = transcript.push(now, LineKind::Interrupt, "^C");
        // At an idle prompt, Ctrl-C belongs to no command.
        match shell.running {
            Some(_) => self.write_transcript(shell_index, echo),
            None => echo(&mut shell.transcript, now),
        }
        self.cancel_pending_runs(shell_index, Signal::Interrupt.exit_code());
        self.deliver_to_foreground(shell_index, Event::Signal(Signal::Interrupt));
    }

    /// Cancels the remaining lines of a paste after one of its lines was rejected or aborted,
    /// because that line may have been a safety check for the rest. Lines that were typed
    /// separately still run, unless `set -e` is on.
    pub(crate) fn cancel_queued_lines(&mut self, shell_index: usize, code: i32) {
        let shell = self.shell_mut(shell_index);
        shell.cancellations += 1;
        let canceled =
            |next: &&QueuedCommand| shell.memory.state.errexit || next.input == shell.input;
        let runs = shell.pending.iter().take_while(canceled);
        let runs: Vec<u64> = runs.map(|pending| pending.run).collect();
        if !runs.is_empty() {
            self.write_transcript(shell_index, |transcript, now| {
                transcript.push_note(now, Note::RestSkipped);
            });
        }
        for run in runs {
            self.shell_mut(shell_index).pending.pop_front();
            self.cancel_queued_run(run, code);
        }
    }

    /// Cancels all commands queued in a shell, reporting `code` as their exit code.
    pub(crate) fn cancel_pending_runs(&mut self, shell_index: usize, code: i32) {
        let shell = self.shell_mut(shell_index);
        for pending in &std::mem::take(&mut shell.pending) {
            self.cancel_queued_run(pending.run, code);
        }
    }

    pub(crate) fn signal_running_command(
        &mut self,
        shell_index: usize,
        signal: Signal,
    ) -> Result<(), Refusal> {
        let shell = &self.shells[shell_index];
        if shell.running.is_none() {
            return Err(Refusal::NothingRuns(shell.name.clone()));
        }
        match signal {
            Signal::Interrupt | Signal::Terminate => {
                self.deliver_to_foreground(shell_index, Event::Signal(signal));
            }
            Signal::Kill => {
                self.finish_command(shell_index, signal.exit_code());
                self.start_queued_commands(shell_index);
            }
        }
        Ok(())
    }

    pub(crate) fn send_input(&mut self, shell_index: usize, text: &str) -> Result<(), Refusal> {
        let shell = &self.shells[shell_index];
        if shell.running.is_none() {
            return Err(Refusal::NothingRuns(shell.name.clone()));
        }
        self.echo_and_feed_input(shell_index, text);
        Ok(())
    }

    /// Returns whether `input` is text that a command would read without showing it.
    pub(crate) fn hides_input(&self, input: &Input) -> bool {
        let (Input::Submit { shell: name, .. } | Input::Stdin { shell: name, .. }) = input else {
            return false;
        };
        self.shell(name).is_some_and(|shell| {
            let is_command =
                matches!(input, Input::Submit { .. }) && shell.state() != ShellState::Reading;
            !is_command && !shell.echoes_input()
        })
    }

    /// Sends `text` to the standard input of the running command, and echoes it as a terminal
    /// would.
    pub(crate) fn echo_and_feed_input(&mut self, shell_index: usize, text: &str) {
        if self.shells[shell_index].echoes_input() {
            self.write_transcript(shell_index, |transcript, now| {
                for line in text.lines() {
                    transcript.push(now, LineKind::Input, line);
                }
            });
        }
        self.feed_stdin(shell_index, Some(text.as_bytes()));
    }

    /// Signals the end of input (Ctrl-D) to the running command, or else completes the partly typed
    /// command or here-document.
    pub(crate) fn end_input(&mut self, shell_index: usize) -> Result<(), Refusal> {
        let shell = self.shell_mut(shell_index);
        if shell.running.is_some() {
            self.feed_stdin(shell_index, None);
            return Ok(());
        }
        let Some(partial) = shell.gathering.take() else {
            return Err(Refusal::NothingRuns(shell.name.clone()));
        };
        self.enqueue_gathered_command(shell_index, partial.finish());
        Ok(())
    }

    fn feed_stdin(&mut self, shell_index: usize, text: Option<&[u8]>) {
        let running = self.shell_mut(shell_index).running.take();
        if let Some(mut running) = running {
            let effects = running.program.feed_stdin(text, &mut self.files);
            self.shell_mut(shell_index).running = Some(running);
            self.drive_command(shell_index, effects);
        }
        self.start_queued_commands(shell_index);
    }

    pub(crate) fn close_shell(&mut self, shell_index: usize) {
        let code = Signal::Kill.exit_code();
        self.cancel_pending_runs(shell_index, code);
        self.finish_command(shell_index, code);
        let shell = self.shells.remove(shell_index);
        if [SETUP_SHELL, KUBEADM_SETUP_SHELL].contains(&shell.name.as_str()) {
            self.setup_end = Some(self.position());
        }
        for running in &shell.background {
            self.world.remove_job(Owner(running.run));
        }
        if self.closed_transcripts.len() == CLOSED_TRANSCRIPTS_MAX {
            self.closed_transcripts.remove(0);
        }
        let (name, transcript) = (shell.name.clone(), shell.transcript.clone());
        self.closed_transcripts.push((name, transcript));
        self.wake_go_fragments();
    }

    /// Applies `faults` to the simulation, and announces the result in every transcript.
    pub(crate) fn apply_faults(&mut self, faults: &[Fault]) -> Result<(), Refusal> {
        let had_machine_faults = self
            .world
            .nodes()
            .any(|node| node.has_machine_fault(self.world.now()));
        // A leader can commit and crash in one step.
        self.observe_commits();
        let before = self.world.clone();
        for fault in faults {
            self.world
                .fault(fault)
                .map_err(|error| self.fault_error(error))?;
        }
        let event = commands::fault_event(faults, &self.world, had_machine_faults);
        let exits = self.take_exit_events();
        self.announce_fault(event.clone(), FaultEffect::of(faults, &before, &self.world));
        for exit in exits.into_iter().filter(|exit| *exit != event) {
            self.announce_fault_event(exit);
        }
        Ok(())
    }

    /// Carries out an [`crate::Input::CrashLeader`] whose write has just reached its step.
    pub(crate) fn crash_leader_if_due(&mut self) {
        if let Some(leader) = self.world.take_due_crash() {
            let kill = [Fault::Process(leader, sim::ProcessFault::Kill)];
            let result = self.attribute_faults(self.crash_input, |scene| scene.apply_faults(&kill));
            debug_assert_eq!(result, Ok(()));
        }
    }

    /// Returns an event for each member process that has exited by itself since the last call.
    fn take_exit_events(&mut self) -> Vec<FaultEvent> {
        let exits = self.world.take_exits().into_iter();
        exits
            .map(|(member, exit)| commands::exit_event(&self.world, member, exit))
            .collect()
    }

    /// Adds a message to the shells and the timeline for each member process that has exited by
    /// itself since the last call.
    pub(crate) fn announce_exits(&mut self) {
        for event in self.take_exit_events() {
            self.announce_fault_event(event);
        }
    }

    /// Adds a fault event to every shell's transcript and to the timeline.
    pub(crate) fn announce_fault_event(&mut self, event: FaultEvent) {
        self.announce_fault(event, FaultEffect::default());
    }

    fn announce_fault(&mut self, event: FaultEvent, effect: FaultEffect) {
        let now = self.world.now();
        // The disk faults that set up a challenge are for the user to find.
        let is_setup = now < crate::task::START_TIME
            && crate::task::Task::from_config(self.world.config()).is_some();
        if is_setup && matches!(event, FaultEvent::Machine(..)) {
            return;
        }
        for shell_index in 0..self.shells.len() {
            self.shell_mut(shell_index)
                .transcript
                .push_fault_event(now, &event);
        }
        self.add_fault_to_timeline(event, effect);
    }

    fn fault_error(&self, reason: FaultError) -> Refusal {
        let name = |member: usize| {
            let name = self.member_names().into_iter().nth(member);
            name.unwrap_or_else(|| format!("member {}", member + 1))
        };
        let subject = match reason {
            FaultError::NoSuchMember(member)
            | FaultError::NeverStarted(member)
            | FaultError::NameTaken(member)
            | FaultError::Down(member)
            | FaultError::Stopping(member)
            | FaultError::Frozen(member)
            | FaultError::NotFrozen(member)
            | FaultError::Running(member)
            | FaultError::NoRecord(member)
            | FaultError::Torn(member)
            | FaultError::Wiped(member)
            | FaultError::Leads(member)
            | FaultError::NoVoter(member)
            | FaultError::Unchanged(member)
            | FaultError::SameMember(member) => name(member),
            FaultError::NoSuchMessage(id) | FaultError::Held(id) | FaultError::NotHeld(id) => {
                format!("m{id}")
            }
            FaultError::CutLink { from, to } => format!("{} > {}", name(from), name(to)),
            _ => String::new(),
        };
        Refusal::Fault(reason, subject)
    }

    pub(crate) fn member_names(&self) -> Vec<String> {
        commands::member_names(&self.world)
    }
}
