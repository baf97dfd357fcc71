//! Read-only queries about the state of a running script.

use super::{
    Interpreter, MAIN_PROCESS_ID, Memory,
    process::{Process, ProcessState},
    shared::{InputSource, OutputTarget},
};
use crate::Job;
use ctl::job::Output;
use goprogram::GoProgram;
use units::Micros;

impl Interpreter {
    /// Returns the jobs that are running in foreground processes.
    fn foreground_jobs(&self) -> impl Iterator<Item = &Job> {
        let processes = self.processes.iter().filter(|process| !process.background);
        processes.filter_map(Process::running_job)
    }

    /// Whether any process is waiting for terminal input.
    pub fn is_reading_terminal(&self) -> bool {
        self.processes.iter().any(|process| match &process.state {
            ProcessState::RunningJob(work) => {
                work.wants_input && work.streams.input == InputSource::Terminal
            }
            ProcessState::Reading(reading) => reading.source == InputSource::Terminal,
            ProcessState::BufferingStdin(gathering) => {
                gathering.streams.input == InputSource::Terminal
            }
            _ => false,
        })
    }

    /// Returns the shell state for later command lines to inherit, or `None` while the main process
    /// is still running.
    pub const fn final_memory(&self) -> Option<&Memory> {
        self.final_memory.as_ref()
    }

    /// Returns the main process's variables, functions and directory so far, or `None` once it has
    /// exited.
    pub fn current_memory(&self, before: &Memory) -> Option<Memory> {
        let is_main = |process: &&Process| process.id == MAIN_PROCESS_ID;
        let mut memory = self.processes.iter().find(is_main)?.memory.clone();
        // The running script holds the streams that `exec` had redirected `before` it started.
        memory
            .state
            .saved_streams
            .clone_from(&before.state.saved_streams);
        Some(memory)
    }

    /// Returns the PID (as in `$!`) of each process that is still running.
    pub fn pids(&self) -> impl Iterator<Item = u64> {
        self.processes
            .iter()
            .map(|process| self.shared.pid_of(process.id))
    }

    /// Whether the main process quit, as with `exit` or a fatal error, instead of reaching the end
    /// of its code.
    pub const fn terminated_early(&self) -> bool {
        self.terminated_early
    }

    /// Whether the script ended in a way that would close an interactive bash, such as `exit`.
    pub const fn exits_shell(&self) -> bool {
        self.terminated_early && !self.ended_by_error
    }

    /// Whether all processes of the script, including background ones, have exited.
    pub const fn have_all_processes_exited(&self) -> bool {
        self.processes.is_empty()
    }

    /// Returns the simulator command that a process is waiting on, and whether that command's
    /// stderr is the terminal.
    pub fn pending_sim_command(&self) -> Option<(String, bool)> {
        self.processes
            .iter()
            .find_map(|process| match &process.state {
                ProcessState::SimCommand(command, streams, _) => {
                    let stderr_is_terminal =
                        streams.outputs[1] == OutputTarget::Terminal(Output::Err);
                    Some((command.join(" "), stderr_is_terminal))
                }
                _ => None,
            })
    }

    /// Returns the name and arguments of [`Self::pending_sim_command`]. An argument may be empty or
    /// contain spaces.
    pub fn pending_sim_words(&self) -> Option<&[String]> {
        self.processes
            .iter()
            .find_map(|process| match &process.state {
                ProcessState::SimCommand(words, ..) => Some(words.as_slice()),
                _ => None,
            })
    }

    /// Returns the `ETCD_*` variables of [`Self::pending_sim_command`], if it is `etcd`.
    pub fn pending_etcd_environment(&self) -> &[(String, String)] {
        let mut processes = self.processes.iter();
        let pending =
            processes.find(|process| matches!(process.state, ProcessState::SimCommand(..)));
        pending.map_or(&[], |process| &process.etcd_environment)
    }

    /// Returns the number of steps that the script has executed. A command takes about 60.
    pub const fn step_count(&self) -> u64 {
        self.step_count
    }

    /// Returns, for each job that is not just reading its input, whether it runs until it is
    /// interrupted.
    pub fn endless_jobs(&self, includes_background: bool) -> impl Iterator<Item = bool> {
        let processes = self.processes.iter();
        let processes = processes.filter(move |process| includes_background || !process.background);
        processes.filter_map(|process| match &process.state {
            ProcessState::RunningJob(work) => {
                let is_endless = work.job.runs_until_interrupted();
                (is_endless || !work.wants_input).then_some(is_endless)
            }
            _ => None,
        })
    }

    /// Returns whether [`Self::pending_sim_command`] is back from [`Self::suspend_sim_command`].
    pub fn has_sim_command_waited(&self) -> bool {
        self.processes
            .iter()
            .find_map(|process| match process.state {
                ProcessState::SimCommand(_, _, has_waited) => Some(has_waited),
                _ => None,
            })
            .unwrap_or(false)
    }

    /// Returns the running Go program, if any. A foreground program takes precedence over a
    /// background one.
    pub fn go_program(&self) -> Option<&GoProgram> {
        let all = self.processes.iter().filter_map(Process::running_job);
        self.foreground_jobs().chain(all).find_map(Job::go_program)
    }

    /// Returns the numbers of the running Go fragments.
    pub fn go_fragments(&self) -> impl Iterator<Item = u32> {
        let jobs = self.processes.iter().filter_map(Process::running_job);
        jobs.filter_map(|job| job.go_fragment()?.spec().fragment_number())
    }

    /// Whether the command line is a typed Go fragment that keeps running in the background.
    pub fn is_detached(&self) -> bool {
        self.foreground_jobs()
            .filter_map(Job::go_fragment)
            .any(GoProgram::is_detached)
    }

    /// Whether the call or stream with this ID belongs to an etcdctl that uses the playground's *all
    /// members*.
    pub fn uses_all_members(&self, request: u32) -> bool {
        self.job_of_request(request)
            .is_some_and(|job| job.context.uses_all_members())
    }

    /// Describes the job that owns the call or stream with this ID.
    pub fn sender_of(&self, request: u32) -> Option<crate::Sender> {
        let process = self.shared.route_owner(request)?;
        Some(self.job_of_request(request)?.sender(process))
    }

    /// Whether the program that made this request was started within the last millisecond.
    pub fn is_sender_starting(&self, request: u32) -> bool {
        self.job_of_request(request).is_some_and(Job::is_starting)
    }

    fn job_of_request(&self, request: u32) -> Option<&Job> {
        let owner = self.shared.route_owner(request);
        let process = self.processes.iter().find(|each| Some(each.id) == owner);
        process.and_then(Process::running_job)
    }

    /// Whether a foreground job is waiting for a password, which the terminal must not echo.
    pub fn is_reading_password(&self) -> bool {
        self.foreground_jobs().any(Job::is_reading_password)
    }

    /// Whether a foreground job, such as a watch, blocks the shell until it is interrupted.
    pub fn blocks_until_interrupted(&self) -> bool {
        self.foreground_jobs().any(Job::runs_until_interrupted)
    }

    /// Returns the Unix time at which a foreground `etcdctl watch` or `lease keep-alive` started,
    /// whether or not its stream is established.
    pub fn stream_command_start_time(&self) -> Option<Micros> {
        self.foreground_jobs()
            .find_map(Job::stream_command_start_time)
    }

    /// Returns the PID (as in `$!`) and exit status of each finished child process whose status is
    /// still stored.
    pub fn exit_statuses(&self) -> impl Iterator<Item = (u64, i32)> {
        let ended = self.shared.exit_statuses.iter();
        ended.map(|(process, status)| (self.shared.pid_of(*process), *status))
    }

    /// Whether any process is blocked in the `wait` builtin.
    pub fn is_waiting_for_jobs(&self) -> bool {
        let is_waiting =
            |process: &Process| matches!(process.state, ProcessState::WaitingForJobs(_));
        self.processes.iter().any(is_waiting)
    }
}
