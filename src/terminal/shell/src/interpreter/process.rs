//! A shell process: its position in the compiled script, its stacks, and the operation that it is
//! blocked on.

use std::sync::Arc;

use super::{
    delete_guard::UnsetUses,
    memory::{InterpreterState, Memory},
    position::Position,
    shared::{Descriptor, InputSource, ReadLimit, SharedState, Streams},
    timeout::TimeoutState,
};
use crate::variables::Variable;
use crate::{
    Job,
    grammar::{Code, Field, FieldBuilder, Quoting, Redirect},
};
use units::{DEFAULT_WORKING_DIR, Files, Micros, StateHash};

/// The maximum nesting depth of function calls, loops and redirected blocks.
const MAX_FRAME_DEPTH: usize = 2_000;

/// The maximum total size, in bytes, of the words in one expansion.
pub(super) const MAX_EXPANSION_BYTES: usize = 16 << 20;

/// The maximum number of words in one expansion. Empty words have no bytes to count.
pub(super) const MAX_EXPANSION_WORDS: usize = 3_000_000;

/// The exit status of a process that writes to a pipe with no reader: 128 + `SIGPIPE`.
pub(super) const BROKEN_PIPE_STATUS: i32 = 141;

/// The elements of an array literal as `(key, value)` pairs. The key is `None` unless given as
/// `[key]=value`.
pub(super) type ArrayElements = Vec<(Option<String>, String)>;

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Process {
    pub(super) id: u32,
    pub(super) code: Arc<Code>,
    /// The index of the next op to execute.
    pub(super) pc: usize,
    pub(super) frames: Vec<Frame>,
    /// The stack of word lists that are being expanded, innermost last.
    pub(super) word_stack: Vec<FieldBuilder>,
    pub(super) case_subjects: Vec<Vec<u8>>,
    /// The `NAME=VALUE` assignments that precede the next command.
    pub(super) assignments: Vec<(String, String)>,
    /// The variables that `env -u` or `env -i` hides from the current command.
    pub(super) hidden_variables: Vec<String>,
    pub(super) command: CommandSettings,
    pub(super) redirections: Vec<(Redirect, Vec<u8>)>,
    /// The stack of parameter names that `x[i]` and `${!x}` have resolved to, innermost last.
    pub(super) resolved_names: Vec<String>,
    /// The stack of array literals that are being built, innermost last.
    pub(super) array_stack: Vec<ArrayElements>,
    pub(super) deferred_arrays: Vec<(String, bool, ArrayElements)>,
    /// The pipe ends of the process substitutions that the pending redirections use, in order, as
    /// in `< <(…)` or `> >(…)`.
    pub(super) substitution_descriptors: Vec<Descriptor>,
    /// The `/dev/fd/N` files created for process substitutions, each with whether its command has
    /// started.
    pub(super) substitution_files: Vec<(Vec<u8>, bool)>,
    /// The `>(…)` arguments of the current command.
    pub(super) output_substitutions: Vec<OutputSubstitution>,
    /// The trap commands that are queued to run once the current command has ended.
    pub(super) pending_traps: Vec<String>,
    /// The `read` commands that continue after a trap, each with its number of frames.
    pub(super) interrupted_reads: Vec<(usize, PendingRead)>,
    /// If `&` started this process, the number of commands that it has started.
    pub(super) job_command_count: Option<u8>,
    /// The PID of the leader of the process group.
    pub(super) group: u64,
    /// The start times of the active `time` commands, innermost last.
    pub(super) time_starts: Vec<Micros>,
    pub(super) memory: Memory,
    pub(super) position: Position,
    /// The `ETCD_*` variables of the latest `etcd` command.
    pub(super) etcd_environment: Vec<(String, String)>,
    pub(super) unset_uses: UnsetUses,
    /// The nesting depth of `$(…)` and `eval` inherited from the parent process, used for the
    /// `set -x` prefix.
    pub(super) depth: usize,
    /// The exit status of the last command, `$?`.
    pub(super) status: i32,
    /// The exit status of the last `$(…)` in the current command, if there was one.
    pub(super) substitution_status: Option<i32>,
    /// The number of enclosing conditions, such as `if` tests. While nonzero, `set -e` and the
    /// `ERR` trap are suppressed.
    pub(super) condition_depth: usize,
    pub(super) streams: Streams,
    pub(super) state: ProcessState,
    /// Whether this process or one of its ancestors was started with `&`.
    pub(super) background: bool,
    /// The IDs of the child processes started with `&` or `coproc`.
    pub(super) children: Vec<u32>,
    /// The exit code to use after a signal that has no trap. The process exits with this code once
    /// its running job or children finish.
    pub(super) signal_exit_code: Option<i32>,
    /// Whether the process quit before the end of its script, as with `exit`, `exec` or a fatal
    /// error.
    pub(super) terminated_early: bool,
    /// Whether the process quit because of a shell error, which in an interactive shell aborts only
    /// the command line.
    pub(super) ended_by_error: bool,
}

/// What launchers such as `sudo` and `nohup` have changed for the current command.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct CommandSettings {
    pub(super) is_root: bool,
    pub(super) ignores_hangup: bool,
    /// The container, pod or host in which the command runs.
    pub(super) host: Option<Arc<str>>,
}

/// A `>(…)` argument. Programs can open only files, so the command writes a file, whose contents are
/// forwarded to the substituted command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct OutputSubstitution {
    pub(super) path: Vec<u8>,
    /// The index of the first op of the substituted command.
    pub(super) start_pc: usize,
    /// The process ID and input pipe of the substituted command, once it has started.
    pub(super) reader: Option<(u32, u32)>,
    /// The number of the file's bytes that were forwarded.
    pub(super) forwarded: usize,
}

/// The scheduling state of a process: runnable, blocked on some operation, or exited.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum ProcessState {
    Runnable,
    RunningJob(Box<ActiveJob>),
    /// Waiting for the child processes with these IDs. The last one's exit status becomes `$?`,
    /// unless `pipefail` is set.
    WaitingForChildren(Vec<u32>),
    /// Collecting a child's stdout, either into a word for `$(…)` or, if `quoting` is `None`, into
    /// a file for `<(…)`.
    CapturingOutput {
        child: u32,
        pipe: u32,
        quoting: Option<Quoting>,
    },
    /// Waiting for input for the `read` builtin or a `select` loop.
    Reading(PendingRead),
    /// Reading stdin to the end before running a command such as `xargs` or `sh`.
    BufferingStdin(BufferedCommand),
    WaitingForJobs(WaitTarget),
    /// Waiting for the session to run this simulator command, such as `sim` or `goreman`. The flag is
    /// set if the command has run and waited, and needs only its result.
    SimCommand(Vec<String>, Streams, bool),
    /// Waiting for the timer that signals that a slow simulator command has completed. Holds the
    /// command if the session decides its result then. Otherwise it succeeds.
    AwaitingSimCommand(Option<(Vec<String>, Streams)>),
    /// Waiting for a child that runs under `timeout`.
    Timeout(TimeoutState),
    Exited(i32),
}

/// The background jobs that the `wait` builtin waits for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum WaitTarget {
    All,
    /// The jobs with these PIDs.
    Pids(Vec<u64>),
    /// `wait -n`: whichever job finishes first.
    Any,
}

/// A command that runs only after all of its stdin has been read, with the input received so far.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct BufferedCommand {
    pub(super) words: Vec<Vec<u8>>,
    /// The `NAME=VALUE` assignments that apply only to this command.
    pub(super) assignments: Vec<(String, String)>,
    pub(super) input: Vec<u8>,
    pub(super) streams: Streams,
}

/// The options and progress of a `read` that is waiting for input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct PendingRead {
    pub(super) names: Vec<String>,
    /// `read -r`: whether backslashes are literal characters rather than escapes.
    pub(super) raw: bool,
    /// The field separator characters, from `IFS`.
    pub(super) ifs: Vec<u8>,
    pub(super) source: InputSource,
    pub(super) limit: ReadLimit,
    /// The text of earlier lines that ended in a backslash and continue on the next line.
    pub(super) partial_line: Vec<u8>,
    /// `read -a`: whether the fields are stored in an array.
    pub(super) into_array: bool,
}

/// A job that a process is running, with its I/O state.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct ActiveJob {
    pub(super) job: Job,
    pub(super) streams: Streams,
    pub(super) wants_input: bool,
    /// The program's name, for error messages.
    pub(super) name: String,
    /// Whether some of the job's stdout could not be written.
    pub(super) has_lost_output: bool,
    /// The ID of the child process for a command that the job started, as `etcdctl lock` and
    /// `find -exec` do.
    pub(super) child: Option<u32>,
}

/// The stack depths of a process on entering a loop or call, restored by `break`, `continue` and
/// `return`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct StackDepths {
    word_stack: usize,
    case_subjects: usize,
    condition_depth: usize,
}

/// An entry on the control stack of a process: an active loop, redirected block or call.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Frame {
    Loop {
        /// The words that the loop iterates over. They are behind an `Arc` because there may be
        /// many, and every saved copy of the simulation state holds them too.
        items: Arc<Vec<Vec<u8>>>,
        /// The index in `items` of the word for the next iteration.
        next_item: usize,
        continue_pc: usize,
        break_pc: usize,
        /// The exit status of the last completed iteration.
        last_status: i32,
        saved_depths: StackDepths,
    },
    /// A redirected block, with the file descriptors to restore when it ends.
    Streams(Streams),
    /// A call of a function, `eval`, `source` or trap, with the caller's state to restore on
    /// return.
    Call {
        code: Arc<Code>,
        return_pc: usize,
        arguments: Option<Arc<Vec<Vec<u8>>>>,
        /// The local variables of the call, each with the outer variable that it shadows, if any.
        locals: Vec<(String, Option<Variable>)>,
        saved_depths: StackDepths,
        streams: Streams,
    },
}

impl Process {
    /// Returns the job that the process is currently running, if any.
    pub(super) fn running_job(&self) -> Option<&Job> {
        match &self.state {
            ProcessState::RunningJob(work) => Some(&work.job),
            _ => None,
        }
    }

    pub(super) fn new(id: u32, code: Arc<Code>, pc: usize, memory: Memory) -> Self {
        Self {
            id,
            code,
            pc,
            frames: Vec::new(),
            word_stack: Vec::new(),
            case_subjects: Vec::new(),
            assignments: Vec::new(),
            hidden_variables: Vec::new(),
            command: CommandSettings::default(),
            redirections: Vec::new(),
            resolved_names: Vec::new(),
            array_stack: Vec::new(),
            deferred_arrays: Vec::new(),
            substitution_descriptors: Vec::new(),
            substitution_files: Vec::new(),
            output_substitutions: Vec::new(),
            pending_traps: Vec::new(),
            interrupted_reads: Vec::new(),
            job_command_count: None,
            group: 0,
            time_starts: Vec::new(),
            position: Position::default(),
            etcd_environment: Vec::new(),
            unset_uses: UnsetUses::default(),
            depth: 0,
            memory,
            status: 0,
            substitution_status: None,
            condition_depth: 0,
            streams: Streams::TERMINAL,
            state: ProcessState::Runnable,
            background: false,
            children: Vec::new(),
            signal_exit_code: None,
            terminated_early: false,
            ended_by_error: false,
        }
    }

    /// Spawns a subshell that starts at op index `pc`, and returns its process ID.
    pub(super) fn fork(&self, shared: &mut SharedState, pc: usize, streams: Streams) -> u32 {
        let id = shared.allocate_id();
        let mut child = Self::new(id, Arc::clone(&self.code), pc, self.memory.clone());
        child.case_subjects.clone_from(&self.case_subjects);
        child.position = Position {
            subshell_depth: self.position.subshell_depth + 1,
            subshell_pid: Some(shared.pid_of(id)),
            ..self.position.clone()
        };
        child
            .unset_uses
            .inherited
            .clone_from(&self.unset_uses.inherited);
        let state = &mut child.memory.state;
        let trap = state.traps.remove("ERR").filter(|_| state.errtrace);
        state.keep_only_ignored_signals();
        state
            .traps
            .extend(trap.map(|trap| ("ERR".to_owned(), trap)));
        child.group = self.group_of_child(shared.pid_of(id));
        (child.status, child.condition_depth) = (self.status, self.condition_depth);
        child.depth = self.xtrace_depth() - 1;
        (child.streams, child.background) = (streams, self.background);
        shared.spawned.push(child);
        id
    }

    /// Returns the state that a process starts with, if the current command starts it.
    pub(super) fn state_for_new_process(&self, files: &Files) -> InterpreterState {
        let mut state = self.memory.state.for_new_process(files.is_root());
        if self.command.ignores_hangup {
            state.traps.insert("HUP".to_owned(), String::new());
        }
        state.host = self.host().cloned();
        state
    }

    /// Sets the working directory and the user of `files` to those of this process.
    pub(super) fn apply_directory_and_user(&self, files: &mut Files) {
        let is_in_command = !matches!(self.state, ProcessState::Runnable);
        files.set_root(self.memory.state.is_root || (self.command.is_root && is_in_command));
        let directory = &*self.memory.state.working_directory;
        let directory = if directory.is_empty() {
            DEFAULT_WORKING_DIR.as_bytes()
        } else {
            directory
        };
        // Fall back to the root if the directory has been removed.
        if files.working_dir() != directory && files.set_working_dir(directory).is_err() {
            files.set_working_dir(b"/").ok();
        }
    }

    /// Returns every file descriptor table that the process holds, including those saved in its
    /// frames.
    pub(super) fn streams(&self) -> impl Iterator<Item = Streams> {
        let command_streams = match &self.state {
            ProcessState::RunningJob(work) => Some(work.streams),
            ProcessState::BufferingStdin(gathering) => Some(gathering.streams),
            ProcessState::SimCommand(_, streams, _)
            | ProcessState::AwaitingSimCommand(Some((_, streams))) => Some(*streams),
            ProcessState::Reading(reading) => Some(Streams {
                input: reading.source,
                ..self.streams
            }),
            _ => None,
        };
        let saved = self.frames.iter().filter_map(|frame| match frame {
            Frame::Streams(streams) | Frame::Call { streams, .. } => Some(*streams),
            Frame::Loop { .. } => None,
        });
        let current = (!matches!(self.state, ProcessState::Exited(_))).then_some(self.streams);
        let reads = self.interrupted_reads.iter().map(|(_, read)| Streams {
            input: read.source,
            ..self.streams
        });
        let others = current.into_iter().chain(saved).chain(reads);
        command_streams.into_iter().chain(others)
    }

    /// Returns the ID of the pipe from which the process is collecting a child's output, if any.
    pub(super) const fn captured_pipe(&self) -> Option<u32> {
        match &self.state {
            ProcessState::CapturingOutput { pipe, .. } => Some(*pipe),
            _ => None,
        }
    }

    pub(super) fn stack_depths(&self) -> StackDepths {
        StackDepths {
            word_stack: self.word_stack.len(),
            case_subjects: self.case_subjects.len(),
            condition_depth: self.condition_depth,
        }
    }

    fn restore_depths(&mut self, depths: StackDepths) {
        self.word_stack.truncate(depths.word_stack);
        self.case_subjects.truncate(depths.case_subjects);
        self.condition_depth = depths.condition_depth;
    }

    /// Pushes a frame on the control stack, or exits with an error if the nesting limit is reached.
    pub(super) fn push_frame(&mut self, frame: Frame, shared: &mut SharedState, files: &mut Files) {
        if self.frames.len() < MAX_FRAME_DEPTH {
            return self.frames.push(frame);
        }
        self.exit_with_error("maximum nesting level exceeded (2000)", 1, shared, files);
    }

    /// Prints an error message and exits the process with `status`.
    pub(super) fn exit_with_error(
        &mut self,
        message: &str,
        status: i32,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        self.print_error(message, shared, files);
        self.quit(status);
        self.ended_by_error = true;
    }

    /// Prints an error message, unwinds all loops and calls, and continues with the next top-level
    /// line. Under `set -e` the process exits instead, except in sessions saved in an old file
    /// format.
    pub(super) fn abort_line(
        &mut self,
        message: &str,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        if self.memory.state.errexit {
            return self.exit_with_error(message, 1, shared, files);
        }
        self.print_error(message, shared, files);
        while self.return_from_call() {}
        if let Some(Frame::Streams(streams)) = self.frames.first() {
            self.streams = *streams;
        }
        self.frames.clear();
        let depths = StackDepths {
            word_stack: 0,
            case_subjects: 0,
            condition_depth: 0,
        };
        self.restore_depths(depths);
        self.assignments.clear();
        self.redirections.clear();
        self.substitution_descriptors.clear();
        self.status = 1;
        let next = self.code.lines.iter().find(|line| **line >= self.pc);
        self.pc = next.copied().unwrap_or(self.code.ops.len());
    }

    /// Exits the process with `status` before the end of its script.
    pub(super) fn quit(&mut self, status: i32) {
        (self.terminated_early, self.state) = (true, ProcessState::Exited(status));
    }

    /// Writes an error message to stderr, prefixed with `bash: `.
    pub(super) fn print_error(
        &mut self,
        message: &str,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        let line = format!("bash: {message}\n").into_bytes();
        shared.write(self.streams.outputs[1], line, files);
    }

    /// Implements `break count`, or `continue count` if `is_continue` is set. Loops outside the
    /// current call are not affected.
    pub(super) fn leave_loops(&mut self, mut count: usize, is_continue: bool) {
        let is_loop = |frame: &Frame| matches!(frame, Frame::Loop { .. });
        let is_call = |frame: &Frame| matches!(frame, Frame::Call { .. });
        let inner = self.frames.iter().rev().take_while(|frame| !is_call(frame));
        count = count.min(inner.filter(|frame| is_loop(frame)).count());
        while count > 0 {
            match self.frames.last_mut() {
                Some(Frame::Loop {
                    continue_pc: next,
                    break_pc: end,
                    last_status: last,
                    saved_depths: depths,
                    ..
                }) => {
                    count -= 1;
                    if count == 0 {
                        *last = 0;
                        let (to, depths) = (if is_continue { *next } else { *end }, *depths);
                        self.pc = to;
                        self.restore_depths(depths);
                        return;
                    }
                    self.frames.pop();
                }
                Some(Frame::Streams(streams)) => {
                    self.streams = *streams;
                    self.frames.pop();
                }
                Some(Frame::Call { .. }) | None => return,
            }
        }
    }

    /// Returns from the innermost call and restores the caller's state. Returns `false` if there is
    /// no active call.
    pub(super) fn return_from_call(&mut self) -> bool {
        let is_call = |frame: &Frame| matches!(frame, Frame::Call { .. });
        let Some(index) = self.frames.iter().rposition(is_call) else {
            return false;
        };
        self.frames.truncate(index + 1);
        self.pop_call();
        if let Some(Frame::Call {
            code,
            return_pc: at,
            arguments,
            locals,
            saved_depths: depths,
            streams,
        }) = self.frames.pop()
        {
            (self.code, self.pc, self.streams) = (code, at, streams);
            if let Some(arguments) = arguments {
                self.memory.state.arguments = arguments;
            }
            for (name, value) in locals.into_iter().rev() {
                match value {
                    Some(value) => drop(self.memory.variables.insert(name, value)),
                    None => drop(self.memory.variables.remove(&name)),
                }
            }
            self.restore_depths(depths);
        }
        true
    }

    /// Pops the top word list from the word stack and joins it into a single field.
    pub(super) fn pop_field(&mut self) -> Field {
        self.word_stack
            .pop()
            .unwrap_or_default()
            .into_joined_field()
    }

    pub(super) fn pop_text(&mut self) -> String {
        String::from_utf8_lossy(&self.pop_field().text).into_owned()
    }

    pub(super) fn hash_into(&self, hash: &mut StateHash) {
        hash.u64(u64::from(self.id)).len(self.pc);
        hash.i64(i64::from(self.status)).len(self.frames.len());
        for (name, variable) in &self.memory.variables {
            variable.hash_into(hash.bytes(name.as_bytes()));
        }
        for frame in &self.frames {
            if let Frame::Loop {
                items,
                next_item: taken,
                ..
            } = frame
            {
                hash.len(items.len() - taken);
            }
        }
        hash.flag(matches!(self.state, ProcessState::RunningJob(_)));
        self.memory.state.hash_into(hash);
    }
}
