//! Delivers the signals of `kill`, `timeout` and the terminal to a script's processes.
//!
//! A [`Process`] stands for up to two real ones: a shell, and the command that the shell waits for. A
//! signal for a PID reaches the shell, unless bash would have replaced itself with the command. A
//! signal for a process group reaches both.

use std::sync::Arc;

use super::{
    Interpreter, MAIN_PROCESS_ID, SIM_EVENT_WEIGHT,
    process::{Process, ProcessState},
    shared::SharedState,
    special_variables::FIRST_SHELL_PID,
};
use crate::{
    ProgramState,
    grammar::{Code, Op},
};
use ctl::job::{Effect, Event, Signal};
use programs::Limit;
use units::Files;

/// The names of Linux's signals, starting with number 1.
const NAMES: &str = "HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT \
    CHLD CONT STOP TSTP TTIN TTOU URG XCPU XFSZ VTALRM PROF WINCH IO PWR SYS";

/// The exit status of a Go binary after a signal that makes it print its goroutines.
const GO_STACK_DUMP_STATUS: i32 = 2;

/// One of Linux's signals.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct SignalNumber(u8);

impl SignalNumber {
    pub(super) const KILL: Self = Self(9);
    pub(super) const TERM: Self = Self(15);

    /// Parses a number, or a name in any case and with or without `SIG`.
    pub(super) fn parse(word: &str) -> Option<Self> {
        let word = word.to_ascii_uppercase();
        let name = word.strip_prefix("SIG").unwrap_or(&word);
        Self::all().find(|signal| signal.name() == name || word.parse() == Ok(signal.0))
    }

    pub(super) fn all() -> impl Iterator<Item = Self> {
        (1..32).map(Self)
    }

    /// Returns the name without `SIG`.
    pub(super) fn name(self) -> &'static str {
        let mut names = NAMES.split(' ');
        names.nth(usize::from(self.0) - 1).unwrap_or_default()
    }

    /// Whether the signal pauses a process, which is not simulated.
    pub(super) fn pauses(self) -> bool {
        matches!(self.name(), "STOP" | "TSTP" | "TTIN" | "TTOU")
    }

    fn is_fatal(self) -> bool {
        !matches!(self.name(), "CHLD" | "CONT" | "URG" | "WINCH")
    }

    fn exit_status(self) -> i32 {
        128 + i32::from(self.0)
    }

    /// Returns the signal as an event for a job, if jobs can handle it themselves.
    fn for_job(self) -> Option<Signal> {
        let mut signals = [Signal::Interrupt, Signal::Terminate, Signal::Kill].into_iter();
        signals.find(|signal| Self::from(*signal) == self)
    }
}

impl From<Signal> for SignalNumber {
    fn from(signal: Signal) -> Self {
        match signal {
            Signal::Interrupt => Self(2),
            Signal::Terminate => Self::TERM,
            Signal::Kill => Self::KILL,
        }
    }
}

/// A signal that has been sent, and not yet delivered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PendingSignal {
    pub(super) pid: u64,
    pub(super) signal: SignalNumber,
    /// Whether the signal is for the process group that `pid` leads.
    pub(super) is_for_group: bool,
}

impl Interpreter {
    /// Delivers a terminal signal, such as Ctrl-C, to all foreground processes.
    pub(super) fn deliver_terminal_signal(&mut self, signal: Signal, files: &mut Files) {
        // Once the main process has exited, the signal goes to its remaining background processes.
        let include_background = self.final_memory.is_some();
        for process in &mut self.processes {
            if include_background || !process.background {
                process.signal_shell_and_job(signal.into(), &mut self.shared, files);
            }
        }
    }

    /// Kills the running Go program, if any. The script that started it continues with the next
    /// command.
    pub(super) fn kill_go_program(&mut self, files: &mut Files) {
        let runs_go_program = |process: &&mut Process| {
            process
                .running_job()
                .is_some_and(|job| job.go_program().is_some())
        };
        if let Some(process) = self.processes.iter_mut().find(runs_go_program) {
            process.apply_directory_and_user(files);
            process.send_to_job(Event::Signal(Signal::Kill), &mut self.shared, files);
        }
    }

    /// Whether a signal is addressed to a process of this script.
    pub fn is_target_of(&self, pending: &PendingSignal) -> bool {
        self.shared.process_id_of(pending.pid).is_some()
            || (pending.pid == FIRST_SHELL_PID && self.final_memory.is_none())
    }

    /// Delivers the signals queued for this script's processes, leaving those for other scripts in
    /// the queue. Returns `true` if any was delivered.
    pub(super) fn deliver_pending_signals(&mut self, files: &mut Files) -> bool {
        let mut delivered = false;
        while let Some(index) =
            (self.shared.pending_signals.iter()).position(|pending| self.is_target_of(pending))
        {
            let pending = self.shared.pending_signals.remove(index);
            self.deliver_signal(pending, files);
            self.processes.append(&mut self.shared.spawned);
            delivered = true;
        }
        delivered
    }

    fn deliver_signal(&mut self, pending: PendingSignal, files: &mut Files) {
        let shared = &mut self.shared;
        let is_member = |process: &Process| pending.is_for_group && process.group == pending.pid;
        let is_group = self.processes.iter().any(is_member);
        let id = shared.process_id_of(pending.pid).unwrap_or(MAIN_PROCESS_ID);
        for process in &mut self.processes {
            if is_member(process) {
                process.signal_timeout(pending.signal, shared);
                process.signal_shell_and_job(pending.signal, shared, files);
            } else if !is_group && process.id == id {
                process.signal_one_process(pending.signal, shared, files);
            }
        }
    }

    /// Removes and returns the signals that `kill` addressed to processes of other scripts.
    pub fn take_pending_signals(&mut self) -> Vec<PendingSignal> {
        std::mem::take(&mut self.shared.pending_signals)
    }

    /// Delivers a signal from another script, and resumes this one.
    pub fn receive_signal(&mut self, pending: PendingSignal, files: &mut Files) -> Vec<Effect> {
        // Two scripts whose traps signal each other must let time pass.
        self.sim_command_count += SIM_EVENT_WEIGHT;
        self.deliver_signal(pending, files);
        self.run_until_blocked(files)
    }

    /// Sets the PIDs of the processes that the shell's other command lines are running.
    pub fn set_other_pids(&mut self, pids: Arc<[u64]>) {
        self.shared.other_pids = pids;
    }
}

impl Process {
    /// Returns the process group of a new child. As in an interactive bash, each child of the main
    /// process starts its own.
    pub(super) const fn group_of_child(&self, child_pid: u64) -> u64 {
        if self.id == MAIN_PROCESS_ID {
            child_pid
        } else {
            self.group
        }
    }

    /// Whether bash would have replaced this shell with its current command. It does for a job's only
    /// command, and for the last command of `( … )` or `bash -c`, unless a trap is set.
    fn is_replaced_by_command(&self) -> bool {
        let state = &self.memory.state;
        let is_script = state.shell.script_file.is_some() && self.position.subshell_pid.is_none();
        let has_trap = |(name, text): (&String, &String)| name != "ERR" && !text.is_empty();
        let may_exec =
            !is_script && self.job_command_count <= Some(1) && !state.traps.iter().any(has_trap);
        // Only `exec` moves past the last op.
        let is_last = self.pc >= self.code.ops.len() || (may_exec && self.is_at_last_command());
        let has_command = matches!(
            self.state,
            ProcessState::RunningJob(_)
                | ProcessState::Timeout(_)
                | ProcessState::WaitingForChildren(_)
        );
        self.id != MAIN_PROCESS_ID && has_command && is_last
    }

    fn is_at_last_command(&self) -> bool {
        let ops = &self.code.ops;
        // The redirections of `( … ) > file` are compiled after its body, which jumps over them.
        let is_subshell = ops.get(self.pc.wrapping_sub(1)) == Some(&Op::Exit);
        let mut pc = self.pc;
        loop {
            pc = match ops.get(pc) {
                Some(Op::Marker(_) | Op::CheckErrexit) => pc + 1,
                Some(Op::RestoreStreams) if is_subshell => pc + 1,
                Some(Op::Jump(to)) if is_subshell && *to > pc => *to,
                op => return op == Some(&Op::Exit),
            };
        }
    }

    /// Handles a signal that was sent to this process's PID.
    fn signal_one_process(
        &mut self,
        signal: SignalNumber,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        self.apply_directory_and_user(files);
        if self.is_replaced_by_command() {
            if let ProcessState::WaitingForChildren(children) = &self.state {
                // `$!` of a pipeline is its last command.
                let last = children.last().map(|child| PendingSignal {
                    pid: shared.pid_of(*child),
                    signal,
                    is_for_group: false,
                });
                return shared.pending_signals.extend(last);
            }
            if signal != SignalNumber::KILL || self.running_job().is_some() {
                self.signal_timeout(signal, shared);
                return self.signal_job(signal, shared, files);
            }
        }
        if self.signal_shell(signal, shared) {
            self.orphan_command(shared);
            self.quit(signal.exit_status());
        }
    }

    /// Handles a signal that reaches the shell together with all of its children.
    fn signal_shell_and_job(
        &mut self,
        signal: SignalNumber,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        self.apply_directory_and_user(files);
        let is_killed = signal == SignalNumber::KILL && self.running_job().is_none();
        if (is_killed || !self.is_replaced_by_command()) && self.signal_shell(signal, shared) {
            self.signal_exit_code = Some(signal.exit_status());
        }
        self.signal_job(signal, shared, files);
    }

    /// Queues the shell's trap for a signal, if it has one. Returns whether the signal ends the shell.
    fn signal_shell(&mut self, signal: SignalNumber, shared: &SharedState) -> bool {
        if matches!(self.state, ProcessState::Exited(_)) {
            return false;
        }
        if signal == SignalNumber::KILL {
            self.memory.state.traps.remove("EXIT");
            return true;
        }
        let Some(text) = self.memory.state.traps.get(signal.name()) else {
            return signal.is_fatal();
        };
        if !text.is_empty() && !self.pending_traps.contains(text) {
            self.pending_traps.push(text.clone());
            match &self.state {
                ProcessState::WaitingForJobs(_) => {
                    (self.state, self.status) = (ProcessState::Runnable, signal.exit_status());
                }
                // The trap's commands would cancel the timer of `read -t`, so they wait for it.
                ProcessState::Reading(read) if !shared.has_routes(self.id) => {
                    let depth = self.frames.len();
                    self.interrupted_reads.push((depth, read.clone()));
                    self.state = ProcessState::Runnable;
                }
                _ => {}
            }
        }
        false
    }

    /// If the process runs `timeout`, passes a signal on to the command under it.
    fn signal_timeout(&self, signal: SignalNumber, shared: &mut SharedState) {
        if let ProcessState::Timeout(timed) = &self.state {
            timed.signal_command(signal, shared);
        }
    }

    /// Sends a signal to the running job, if there is one.
    fn signal_job(&mut self, signal: SignalNumber, shared: &mut SharedState, files: &mut Files) {
        let Some(job) = self.running_job().filter(|_| signal.is_fatal()) else {
            return;
        };
        let is_go = job.is_written_in_go();
        let trap = self.memory.state.traps.get(signal.name());
        let is_ignored = trap.is_some_and(String::is_empty)
            || (self.command.ignores_hangup && signal.name() == "HUP");
        // Go's runtime installs handlers even for signals that its parent ignored.
        if is_ignored && signal != SignalNumber::KILL && (!is_go || signal.name() == "HUP") {
            return;
        }
        if let Some(signal) = signal.for_job() {
            return self.send_to_job(Event::Signal(signal), shared, files);
        }
        if matches!(job.running, ProgramState::Program(_)) {
            self.abort_job(shared, files);
            return self.stop_at_limit(Limit::GoSignal, shared, files);
        }
        let status = match signal.name() {
            "QUIT" | "ABRT" if is_go => GO_STACK_DUMP_STATUS,
            "USR1" | "USR2" | "ALRM" | "PIPE" if is_go => return,
            _ => signal.exit_status(),
        };
        self.abort_job(shared, files);
        (self.status, self.state) = (status, ProcessState::Runnable);
    }

    /// Moves the running command to a process of its own, because it outlives its shell.
    fn orphan_command(&mut self, shared: &mut SharedState) {
        if !matches!(
            self.state,
            ProcessState::RunningJob(_) | ProcessState::Timeout(_)
        ) {
            return;
        }
        let (id, code) = (shared.allocate_id(), Arc::new(Code::default()));
        let mut orphan = Self::new(id, code, 0, self.memory.clone());
        orphan.memory.state.keep_only_ignored_signals();
        orphan.state = std::mem::replace(&mut self.state, ProcessState::Runnable);
        (orphan.background, orphan.group) = (self.background, self.group);
        orphan.command = self.command.clone();
        shared.move_routes(self.id, id);
        shared.spawned.push(orphan);
    }
}
