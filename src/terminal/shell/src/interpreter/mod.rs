//! The bash interpreter: runs compiled scripts, including loops, pipelines and substitutions.
//!
//! A running script is a set of processes, each with its own position in the code, plus the state
//! that they share. Like a single program, it takes events and returns effects. After a bounded
//! number of steps it yields and resumes on a timer, so an infinite loop can't freeze the web app
//! or exhaust its memory, and Ctrl-C still reaches it.

mod assign;
mod builtins;
mod declare;
mod delete_guard;
mod directory;
mod environment;
mod execute;
mod expansion;
mod jobs;
mod lasting_pipes;
mod launcher_environment;
mod limits;
mod lookup;
mod members;
mod memory;
mod menu;
mod notices;
mod options;
mod output_file;
mod position;
mod process;
mod read_builtin;
mod redirect;
mod resolve;
mod run;
mod settings;
mod shared;
mod signals;
mod special_variables;
mod status;
mod subprocess;
mod system_tools;
mod timeout;
mod transform;
mod traps;

pub use lasting_pipes::PipeWrite;
pub use members::{Member, MemberPower};
pub use memory::{InterpreterState, Memory};
pub use notices::ShellNotice;
pub(crate) use options::is_builtin;
pub use signals::PendingSignal;

use std::sync::Arc;

use crate::grammar::{Code, Op};
use ctl::job::{Effect, Event, Launch, OutputRole, Signal, YIELD_INTERVAL};
use delete_guard::DeleteGuard;
use etcd::api::Response;
use process::{MAX_EXPANSION_BYTES, MAX_EXPANSION_WORDS, Process, ProcessState};
use shared::{OutputTarget, SavedDescriptor, SharedState};
use units::{DEFAULT_WORKING_DIR, Files, Micros, StateHash};

/// The maximum number of steps that a script executes in response to one event before it yields.
const MAX_STEPS_PER_EVENT: u32 = 20_000;

/// The number of simulator commands, such as `sim kill`, that a script may run in a row before it
/// must let simulated time pass.
const MAX_SIM_COMMANDS_PER_EVENT: u32 = 500;

/// The number of commands that a simulator command counts as if an event follows it at the same
/// instant, as after `sim kill`. Such a command is far more work.
const SIM_EVENT_WEIGHT: u32 = 100;

/// The extra cost of running a command, in interpreter steps. It counts toward
/// `MAX_STEPS_PER_EVENT`.
const STEPS_PER_COMMAND: u32 = 50;

/// The number of steps that one process may execute before the other processes get to run.
const STEPS_PER_SLICE: u32 = 2_000;

/// The maximum number of child exit statuses retained for `wait`.
const MAX_EXIT_STATUSES: usize = 1_000;

/// The ID of the process that runs the top level of the command line.
const MAIN_PROCESS_ID: u32 = 0;

/// A pseudo process ID used as the owner of the resume timer, which restarts a script after the
/// script has yielded.
const RESUME_TIMER_OWNER: u32 = u32::MAX;

/// A running shell script or command line, with all of its processes.
#[derive(Clone, Debug, PartialEq)]
pub struct Interpreter {
    processes: Vec<Process>,
    shared: SharedState,
    /// Whether the script has used up its step budget and set a timer to resume.
    resume_timer_set: bool,
    /// The shell state for later command lines to inherit. `None` until the main process exits.
    final_memory: Option<Memory>,
    /// The exit code of the main process, until it is reported as `Effect::Exit`.
    pending_exit_code: Option<i32>,
    /// Whether the main process quit, as with `exit` or a fatal error, instead of
    /// reaching the end of its code.
    terminated_early: bool,
    /// Whether the main process quit because of an error that an interactive shell survives.
    ended_by_error: bool,
    /// Whether other command lines of the same shell are running in the background.
    has_other_scripts: bool,
    /// The number of simulator commands that have completed at this instant.
    sim_command_count: u32,
    /// The number of steps that the script has executed.
    step_count: u64,
}

/// The code and initial state that an `Interpreter` is started with.
#[derive(Clone, Debug, Default)]
pub struct StartOptions {
    pub code: Code,
    pub memory: Memory,
    /// The initial value of `$?`.
    pub status: i32,
    /// The template for launching each program. Arguments, environment and I/O settings are filled
    /// in per program.
    pub launch: Launch,
    /// The ID of this execution of a command line. It keeps the PIDs distinct from those of other
    /// command lines.
    pub run: u64,
    /// Whether other command lines of the same shell are running in the background.
    pub others: bool,
    /// The PIDs of the processes of those command lines.
    pub other_pids: Arc<[u64]>,
    pub members: Vec<Member>,
}

/// The result of a simulator command (such as `sim` or `goreman`) that the session ran for a
/// script.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SimCommandResult {
    Said(String),
    /// The command succeeded, and prints this help text.
    Help(String),
    /// The command was rejected. Holds the error message, or `None` if the session has already
    /// shown it.
    Refused(Option<String>),
}

impl Interpreter {
    /// Starts a script and runs it until it blocks or yields. Returns the interpreter and its first
    /// effects.
    pub fn start(options: StartOptions, files: &mut Files) -> (Self, Vec<Effect>) {
        Self::start_with_guard(options, None, files)
    }

    /// Like [`Self::start`], but ends the script instead of deleting a range of keys whose bounds
    /// came from an unset variable. [`Self::take_warning`] then returns the reason.
    pub fn start_guarded(options: StartOptions, files: &mut Files) -> (Self, Vec<Effect>) {
        Self::start_with_guard(options, Some(DeleteGuard::default()), files)
    }

    fn start_with_guard(
        options: StartOptions,
        guard: Option<DeleteGuard>,
        files: &mut Files,
    ) -> (Self, Vec<Effect>) {
        let StartOptions {
            code,
            memory,
            status,
            launch,
            run,
            others,
            other_pids,
            members,
        } = options;
        let mut shared = SharedState::new(launch, run);
        (shared.other_pids, shared.members) = (other_pids, members);
        shared.delete_guard = guard;
        shared.share_seed = code.is_pipeline();
        let mut main_process = Process::new(MAIN_PROCESS_ID, Arc::new(code), 0, memory);
        main_process.status = status;
        let started_at = &mut main_process.memory.state.shell.started_at;
        started_at.get_or_insert(shared.launch.unix);
        let saved_streams = std::mem::take(&mut main_process.memory.state.saved_streams);
        main_process.streams = shared.restore_streams(&saved_streams, files);
        let mut script = Self {
            processes: vec![main_process],
            shared,
            resume_timer_set: false,
            final_memory: None,
            pending_exit_code: None,
            terminated_early: false,
            ended_by_error: false,
            has_other_scripts: others,
            sim_command_count: 0,
            step_count: 0,
        };
        let effects = script.run_until_blocked(files);
        (script, effects)
    }

    /// Sets the current wall-clock time, in microseconds since the Unix epoch.
    pub const fn set_clock(&mut self, unix: Micros) {
        if unix.0 != self.shared.launch.unix.0 {
            self.sim_command_count = 0;
        }
        self.shared.launch.unix = unix;
    }

    /// Handles one event, runs the script until it blocks or yields, and returns the resulting
    /// effects.
    pub fn step(&mut self, event: Event, files: &mut Files) -> Vec<Effect> {
        self.sim_command_count = self.sim_command_count.next_multiple_of(SIM_EVENT_WEIGHT);
        match event {
            Event::Signal(Signal::Kill) => self.kill_go_program(files),
            Event::Timer {
                timer: goprogram::WAKE_FRAGMENTS,
            } => self.wake_go_fragments(&event, files),
            Event::Signal(signal) => self.deliver_terminal_signal(signal, files),
            event => self.dispatch_event(event, files),
        }
        self.run_until_blocked(files)
    }

    /// Passes terminal input to the script and resumes it. `None` signals end of input.
    pub fn feed_stdin(&mut self, text: Option<&[u8]>, files: &mut Files) -> Vec<Effect> {
        match text {
            Some(text) => self.shared.terminal_input.write(text),
            None => self.shared.terminal_eof = true,
        }
        self.run_until_blocked(files)
    }

    /// Routes a response, stream or timer event to the process that requested it, translating the
    /// event's ID back to the one that the process used.
    fn dispatch_event(&mut self, mut event: Event, files: &mut Files) {
        if let Event::Response {
            result: Ok(Response::LeaseGrant(granted)),
            ..
        } = &event
        {
            let id = units::LeaseId(granted.id).to_string();
            for process in &mut self.processes {
                process.memory.set(crate::LEASE, id.clone());
            }
        }
        let (route_id, is_final) = match &mut event {
            Event::Response { call, .. } => (call, true),
            Event::Timer { timer } => (timer, true),
            Event::Closed { stream, .. } => (stream, true),
            Event::Message { stream, .. } => (stream, false),
            Event::Redis {
                number: route_id, ..
            } => (route_id, false),
            Event::Ended { .. } | Event::Line(_) | Event::EndOfInput { .. } | Event::Signal(_) => {
                return;
            }
        };
        let Some((process, local_id)) = self.shared.resolve_route(*route_id, is_final) else {
            return;
        };
        files.set_clock(self.shared.launch.unix);
        *route_id = local_id;
        if process == RESUME_TIMER_OWNER {
            self.resume_timer_set = false;
        } else if let Some(process) = self.processes.iter_mut().find(|known| known.id == process) {
            match &mut process.state {
                ProcessState::AwaitingSimCommand(None) => {
                    (process.status, process.state) = (0, ProcessState::Runnable);
                }
                ProcessState::AwaitingSimCommand(Some((words, streams))) => {
                    process.state = ProcessState::SimCommand(std::mem::take(words), *streams, true);
                }
                ProcessState::Timeout(timed) => timed.on_timer(process.id, &mut self.shared),
                ProcessState::Reading(_) => process.finish_timed_out_read(&mut self.shared, files),
                _ => {}
            }
            process.apply_directory_and_user(files);
            process.send_to_job(event, &mut self.shared, files);
        }
    }

    fn wake_go_fragments(&mut self, event: &Event, files: &mut Files) {
        for process in &mut self.processes {
            if process
                .running_job()
                .is_some_and(|job| job.go_fragment().is_some())
            {
                process.send_to_job(event.clone(), &mut self.shared, files);
            }
        }
    }

    /// Runs the processes until all are blocked or the step budget is used up, and returns their
    /// effects.
    fn run_until_blocked(&mut self, files: &mut Files) -> Vec<Effect> {
        // Simulator commands take no simulated time, so a loop of them must be forced to yield.
        let mut steps_left = if self.sim_command_count > MAX_SIM_COMMANDS_PER_EVENT {
            0
        } else {
            MAX_STEPS_PER_EVENT
        };
        files.set_clock(self.shared.launch.unix);
        loop {
            self.shared
                .close_unused_pipes_and_files(&self.processes, files);
            let mut progressed = false;
            for index in 0..self.processes.len() {
                self.end_line_if_stopped();
                progressed |= self.poll_process(index, files, &mut steps_left);
            }
            // Real programs write in large blocks, so a `>(…)` runs only when its writer waits.
            if !progressed {
                for process in &mut self.processes {
                    progressed |= process.forward_output_substitutions(&mut self.shared, files);
                }
            }
            progressed |= std::mem::take(&mut self.shared.has_unblocked_writer);
            progressed |= !self.shared.spawned.is_empty();
            self.processes.append(&mut self.shared.spawned);
            progressed |= self.deliver_pending_signals(files);
            progressed |= self.start_exit_traps(files);
            progressed |= self.reap_exited_processes();
            if steps_left == 0 && !self.resume_timer_set && !self.processes.is_empty() {
                self.resume_timer_set = true;
                let timer = self.shared.register_route(RESUME_TIMER_OWNER, 0);
                let after = YIELD_INTERVAL;
                self.shared.effects.push(Effect::Timer { timer, after });
            }
            if !progressed || steps_left == 0 {
                break;
            }
        }
        self.shared.flush_files(files);
        files.set_working_dir(DEFAULT_WORKING_DIR.as_bytes()).ok();
        files.set_root(false);
        // `Exit` must be the last effect.
        let exit = self
            .pending_exit_code
            .take()
            .map(|code| Effect::Exit { code });
        let mut effects = std::mem::take(&mut self.shared.effects);
        effects.extend(exit);
        effects
    }

    /// Starts the `EXIT` traps of finished processes, and returns `true` if any trap started. The
    /// main process stands for the interactive shell, so its trap runs only after `exit` or a fatal
    /// error, not at the end of a command line.
    fn start_exit_traps(&mut self, files: &mut Files) -> bool {
        let mut started = false;
        for process in &mut self.processes {
            if process.id != MAIN_PROCESS_ID || process.terminated_early {
                process.apply_directory_and_user(files);
                started |= process.start_exit_trap(&mut self.shared, files);
            }
        }
        started
    }

    /// Removes exited processes and records their statuses. Returns `true` if any was removed.
    fn reap_exited_processes(&mut self) -> bool {
        // A parent must get the chance to see a new status before it is forgotten.
        jobs::forget_old_jobs(&mut self.processes, &mut self.shared);
        let processes = std::mem::take(&mut self.processes);
        let count = processes.len();
        for process in processes {
            let ProcessState::Exited(status) = process.state else {
                self.processes.push(process);
                continue;
            };
            if process.id == MAIN_PROCESS_ID {
                // Under `set -e`, an expansion error ends even an interactive bash.
                let errexit = process.memory.state.errexit;
                let mut memory = process.memory;
                memory.state.saved_streams = self.shared.save_streams(&process.streams);
                (self.pending_exit_code, self.terminated_early) =
                    (Some(status), process.terminated_early);
                self.ended_by_error = process.ended_by_error && !errexit;
                if self.exits_shell() {
                    let saved = &mut memory.state.saved_streams;
                    saved.retain(|(_, saved)| !matches!(saved, SavedDescriptor::Pipe(_)));
                }
                self.shared.held_pipes = memory.open_pipes_of(self.shared.run_id);
                self.final_memory = Some(memory);
            } else {
                self.shared.exit_statuses.insert(process.id, status);
            }
        }
        self.processes.len() < count
    }

    /// Whether a process, such as a `>(…)`, can still add to the output that `reader` is capturing.
    fn has_capture_writer(&self, reader: &Process) -> bool {
        reader.captured_pipe().is_some_and(|pipe| {
            self.processes.iter().any(|writer| {
                writer.background == reader.background
                    && writer.streams.outputs[0] == OutputTarget::Pipe(pipe)
            })
        })
    }

    /// Advances the process at index `index` if it is not blocked. Returns `true` if it made
    /// progress.
    fn poll_process(&mut self, index: usize, files: &mut Files, steps_left: &mut u32) -> bool {
        if *steps_left == 0 {
            return false;
        }
        let is_capture_open = self.has_capture_writer(&self.processes[index]);
        let (process, shared) = (&mut self.processes[index], &mut self.shared);
        process.apply_directory_and_user(files);
        let busy = matches!(
            process.state,
            ProcessState::RunningJob(_)
                | ProcessState::WaitingForChildren(_)
                | ProcessState::Exited(_)
        );
        if let Some(code) = process.signal_exit_code.filter(|_| !busy) {
            process.state = ProcessState::Exited(code);
            return true;
        }
        if let ProcessState::RunningJob(work) = &mut process.state
            && let Some(status) = work
                .child
                .and_then(|child| shared.exit_statuses.remove(&child))
        {
            work.child = None;
            process.send_to_job(run::child_exit_event(status), shared, files);
            return true;
        }
        let output_blocked = match &process.state {
            ProcessState::RunningJob(work) => shared.is_output_blocked(&work.streams),
            _ => shared.is_output_blocked(&process.streams),
        };
        if let ProcessState::CapturingOutput { pipe, .. } = process.state
            && let Some(limit) = shared.limit_of_pipe(pipe)
        {
            process.stop_at_limit(limit, shared, files);
            return true;
        }
        match &mut process.state {
            ProcessState::Runnable if output_blocked => false,
            ProcessState::CapturingOutput { .. } if is_capture_open => false,
            ProcessState::Runnable => {
                // Limit the slice so that a process reading this one's output also gets to run.
                let budget = (*steps_left).min(STEPS_PER_SLICE);
                let mut slice = budget;
                process.execute_ops(shared, files, &mut slice);
                *steps_left -= budget - slice;
                self.step_count += u64::from(budget - slice);
                true
            }
            ProcessState::RunningJob(work) if work.wants_input && !output_blocked => {
                let Some(event) = shared.read_line(work.streams.input) else {
                    return false;
                };
                *steps_left = steps_left.saturating_sub(5);
                work.wants_input = !matches!(event, Event::EndOfInput { .. });
                work.job.context.input_limit = shared.limit_at_end_of(work.streams.input, &event);
                // A Unix tool knows whether it has had enough input.
                let is_tool = matches!(work.job.running, crate::ProgramState::Reader(_));
                match work.job.context.input_limit.filter(|_| !is_tool) {
                    Some(limit) => process.stop_at_limit(limit, shared, files),
                    None => process.send_to_job(event, shared, files),
                }
                true
            }
            ProcessState::Reading(reading) => {
                let Some(event) = shared.read_until(reading.source, reading.limit) else {
                    return false;
                };
                let reading = reading.clone();
                match shared.limit_at_end_of(reading.source, &event) {
                    Some(limit) => process.stop_at_limit(limit, shared, files),
                    None => process.handle_read_input(reading, event, shared, files),
                }
                true
            }
            ProcessState::BufferingStdin(gathering) => {
                let Some(event) = shared.read_line(gathering.streams.input) else {
                    return false;
                };
                match shared.limit_at_end_of(gathering.streams.input, &event) {
                    Some(limit) => process.stop_at_limit(limit, shared, files),
                    None => process.buffer_stdin(event, shared, files),
                }
                true
            }
            ProcessState::WaitingForChildren(_)
            | ProcessState::CapturingOutput { .. }
            | ProcessState::Timeout(_)
            | ProcessState::WaitingForJobs(_) => {
                process.poll_children(shared, self.has_other_scripts, files)
            }
            ProcessState::Exited(_)
            | ProcessState::SimCommand(..)
            | ProcessState::AwaitingSimCommand(_)
            | ProcessState::RunningJob(_) => false,
        }
    }

    /// Completes the pending simulator command with its result, and resumes the script.
    pub fn finish_sim_command(
        &mut self,
        result: SimCommandResult,
        files: &mut Files,
    ) -> Vec<Effect> {
        self.sim_command_count += 1;
        let has_sim_command =
            |process: &&mut Process| matches!(process.state, ProcessState::SimCommand(..));
        if let Some(process) = self.processes.iter_mut().find(has_sim_command)
            && let ProcessState::SimCommand(_, streams, _) = process.state
        {
            process.state = ProcessState::Runnable;
            let (status, output) = match result {
                SimCommandResult::Said(text) => (0, (OutputRole::Plain, text)),
                SimCommandResult::Help(text) => (0, (OutputRole::Help, text)),
                SimCommandResult::Refused(text) => {
                    (1, (OutputRole::Plain, text.unwrap_or_default()))
                }
            };
            process.status = status;
            let to = streams.outputs[status as usize];
            process.print_result("sim", (to, streams), output, &mut self.shared, files);
        }
        self.run_until_blocked(files)
    }

    /// Makes the pending simulator command, such as `sim`, wait for a timer before it completes.
    /// Returns the timer's ID, or `None` if no command is pending.
    pub fn defer_sim_command(&mut self) -> Option<u32> {
        self.wait_in_sim_command(false)
    }

    /// Like [`Self::defer_sim_command`], but the timer makes the command pending again, so that the
    /// caller can decide its result then.
    pub fn suspend_sim_command(&mut self) -> Option<u32> {
        self.wait_in_sim_command(true)
    }

    fn wait_in_sim_command(&mut self, needs_result: bool) -> Option<u32> {
        self.processes.iter_mut().find_map(|process| {
            let ProcessState::SimCommand(words, streams, _) = &mut process.state else {
                return None;
            };
            let command = needs_result.then(|| (std::mem::take(words), *streams));
            process.state = ProcessState::AwaitingSimCommand(command);
            Some(self.shared.register_route(process.id, 0))
        })
    }

    /// Records whether other scripts of this shell are still running and the `(PID, exit status)`
    /// of their finished jobs, then resumes this script.
    pub fn sync_with_other_scripts(
        &mut self,
        has_other_scripts: bool,
        exit_statuses: &[(u64, i32)],
        files: &mut Files,
    ) -> Vec<Effect> {
        self.has_other_scripts = has_other_scripts;
        for process in &mut self.processes {
            for (pid, status) in exit_statuses {
                process.memory.state.record_job_exit(*pid, *status);
            }
        }
        self.run_until_blocked(files)
    }

    pub fn hash_into(&self, hash: &mut StateHash) {
        for process in &self.processes {
            process.hash_into(hash);
        }
        self.shared.hash_into(hash);
        hash.flag(self.resume_timer_set)
            .flag(self.has_other_scripts);
    }
}

impl Process {
    /// Executes ops until the process blocks, exits or uses up its step budget.
    fn execute_ops(&mut self, shared: &mut SharedState, files: &mut Files, steps_left: &mut u32) {
        while *steps_left > 0 && self.state == ProcessState::Runnable {
            if std::mem::take(&mut self.memory.state.has_oversized_array) {
                return self.stop_at_limit(programs::Limit::Array, shared, files);
            }
            if self.start_pending_trap(shared, files) {
                *steps_left -= 1;
                continue;
            }
            let code = Arc::clone(&self.code);
            let Some(op) = code.ops.get(self.pc) else {
                *steps_left -= 1;
                self.state = ProcessState::Exited(self.status);
                return;
            };
            self.pc += 1;
            if let Op::Marker(marker) = op {
                self.pass_marker(marker);
                continue;
            }
            *steps_left -= 1;
            if self.stop_at_unsupported_expansion(op, shared) {
                return;
            }
            self.track_unset_variables(op, shared);
            if matches!(op, Op::Run | Op::Subshell(_) | Op::Pipeline(_)) {
                self.job_command_count =
                    self.job_command_count.map(|count| count.saturating_add(1));
            }
            if *op == Op::Run {
                let signal_count = shared.pending_signals.len();
                self.run_simple_command(shared, files);
                *steps_left = steps_left.saturating_sub(STEPS_PER_COMMAND);
                // A signal arrives before its sender's next command.
                if shared.pending_signals.len() > signal_count {
                    return;
                }
            } else {
                self.execute_op(op, shared, files);
            }
            if self.word_stack.last().is_some_and(|words| {
                words.byte_len() > MAX_EXPANSION_BYTES
                    || words.finished_count() > MAX_EXPANSION_WORDS
            }) {
                self.exit_with_error(
                    "expansion result is too long (the limit is 16 MiB or 3,000,000 words)",
                    1,
                    shared,
                    files,
                );
            }
        }
    }
}
