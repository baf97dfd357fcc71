//! State shared by the processes of a script: pipes, open files, pending effects, and the table
//! that routes responses back to the process that made the request.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use super::delete_guard::DeleteGuard;
use super::lasting_pipes::{PipeAddress, PipeWrite};
use super::members::Member;
use super::notices::Notices;
use super::output_file::{NO_SPACE, OutputFile, format_file_error};
use super::process::{Process, ProcessState};
use super::signals::PendingSignal;
use crate::grammar::MAX_FILE_DESCRIPTORS;
use ctl::job::{Effect, Event, Launch, Output, OutputRole, OutputRoles};
use units::{FileError, Files, Rng, StateHash};

/// The number of unread bytes in a pipe above which its writer blocks.
const PIPE_BUFFER_BYTES: usize = 1 << 20;

/// The maximum total number of bytes written to one pipe. Without a limit, a reader that buffers
/// all its input could exhaust memory.
const MAX_PIPE_TOTAL_BYTES: usize = 64 << 20;

/// The source that an input file descriptor reads from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum InputSource {
    Terminal,
    Pipe(u32),
    Null,
}

/// The destination that an output file descriptor writes to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum OutputTarget {
    Terminal(Output),
    Pipe(u32),
    /// A pipe that an earlier command line reads.
    EarlierPipe(PipeAddress),
    File(u32),
    Null,
    /// stdout or stderr after `>&-`.
    Closed,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum WriteOutcome {
    Written,
    /// The target is a pipe that has no reader or has exceeded its total size limit.
    BrokenPipe,
    /// Holds the system's error message.
    Failed(&'static str),
}

/// The state of a file descriptor: closed, open for reading or open for writing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Descriptor {
    Closed,
    Read(InputSource),
    Write(OutputTarget),
}

/// The file descriptor table of a process: stdin, stdout, stderr and the descriptors from 3 up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Streams {
    pub(super) input: InputSource,
    pub(super) outputs: [OutputTarget; 2],
    pub(super) extra: [Descriptor; MAX_FILE_DESCRIPTORS as usize - 3],
}

impl Streams {
    pub(super) const TERMINAL: Self = Self {
        input: InputSource::Terminal,
        outputs: [
            OutputTarget::Terminal(Output::Out),
            OutputTarget::Terminal(Output::Err),
        ],
        extra: [Descriptor::Closed; MAX_FILE_DESCRIPTORS as usize - 3],
    };

    pub(super) fn descriptor(&self, fd: u8) -> Descriptor {
        match fd {
            0 => Descriptor::Read(self.input),
            1 | 2 => Descriptor::Write(self.outputs[usize::from(fd) - 1]),
            _ => {
                let more = self.extra.get(usize::from(fd) - 3);
                more.copied().unwrap_or(Descriptor::Closed)
            }
        }
    }

    pub(super) fn set_descriptor(&mut self, fd: u8, descriptor: Descriptor) {
        match (fd, descriptor) {
            (0, Descriptor::Read(source)) => self.input = source,
            (0, _) => self.input = InputSource::Null,
            (1 | 2, Descriptor::Write(target)) => self.outputs[usize::from(fd) - 1] = target,
            (1 | 2, _) => self.outputs[usize::from(fd) - 1] = OutputTarget::Closed,
            _ => {
                if let Some(slot) = self.extra.get_mut(usize::from(fd) - 3) {
                    *slot = descriptor;
                }
            }
        }
    }

    /// Returns the lowest closed file descriptor from 10 up, the range in which bash allocates
    /// them.
    pub(super) fn first_free_fd(&self) -> Option<u8> {
        (10..MAX_FILE_DESCRIPTORS).find(|fd| self.descriptor(*fd) == Descriptor::Closed)
    }

    pub(super) fn descriptors(&self) -> impl Iterator<Item = Descriptor> {
        (0..MAX_FILE_DESCRIPTORS).map(|fd| self.descriptor(fd))
    }
}

/// The point at which a read stops: at a delimiter byte or after a number of characters, whichever
/// comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct ReadLimit {
    pub(super) delimiter: Option<u8>,
    pub(super) max_chars: usize,
}

impl ReadLimit {
    pub(super) const LINE: Self = Self {
        delimiter: Some(b'\n'),
        max_chars: usize::MAX,
    };

    /// Returns the byte length of the data that a read of `text` yields, and the number of bytes it
    /// consumes, including any delimiter. Returns `None` if more input is needed.
    fn data_and_consumed_lengths(self, text: &[u8]) -> Option<(usize, usize)> {
        let end = self
            .delimiter
            .and_then(|end| text.iter().position(|byte| *byte == end));
        let mut length = 0;
        for _ in 0..self.max_chars.min(text.len() + 1) {
            if end.is_some_and(|end| length >= end) {
                return end.map(|end| (end, end + 1));
            }
            length += match text.get(length)? {
                0xc0..0xe0 => 2,
                0xe0..0xf0 => 3,
                0xf0.. => 4,
                _ => 1,
            };
        }
        (length <= text.len()).then_some((length, length))
    }
}

/// An in-memory byte buffer that processes read from: a pipe, or the contents of redirected input.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Pipe {
    bytes: Vec<u8>,
    /// The offset in `bytes` of the first unread byte.
    read_offset: usize,
    /// The offset up to which the unread bytes are known to contain no newline.
    scanned_offset: usize,
    total_written: usize,
    /// Whether the reader has seen all unread bytes, and needs more before it can take any.
    is_reader_starved: bool,
    /// The size of the file, if this buffer holds the contents of a file redirected with `<`.
    pub(super) file_size: Option<usize>,
    /// The limit at which the contents were cut off, if any.
    pub(super) limit: Option<programs::Limit>,
    /// The role of the latest write.
    role: OutputRole,
}

impl Pipe {
    pub(super) fn with_contents(bytes: Vec<u8>, size: Option<usize>) -> Self {
        Self {
            bytes,
            file_size: size,
            ..Self::default()
        }
    }

    pub(super) fn write(&mut self, bytes: &[u8]) {
        self.bytes.extend_from_slice(bytes);
        self.total_written += bytes.len();
        self.is_reader_starved = false;
    }

    const fn is_full(&self) -> bool {
        self.bytes.len() - self.read_offset > PIPE_BUFFER_BYTES && !self.is_reader_starved
    }

    /// Reads up to `limit`. If there is not enough data, returns `EndOfInput` with the remainder
    /// when `at_eof` is set, and `None` otherwise.
    fn read_until(&mut self, limit: ReadLimit, at_eof: bool) -> Option<Event> {
        if limit != ReadLimit::LINE {
            let Some((length, consumed)) =
                limit.data_and_consumed_lengths(&self.bytes[self.read_offset..])
            else {
                return at_eof.then(|| Event::EndOfInput {
                    rest: self.take_unread(),
                });
            };
            let text = self.bytes[self.read_offset..self.read_offset + length].to_vec();
            self.read_offset += consumed;
            return Some(Event::Line(text));
        }
        let from = self.scanned_offset.max(self.read_offset);
        let newline = self.bytes[from..].iter().position(|byte| *byte == b'\n');
        let Some(length) = newline else {
            self.scanned_offset = self.bytes.len();
            return at_eof.then(|| Event::EndOfInput {
                rest: self.take_unread(),
            });
        };
        let line = self.bytes[self.read_offset..from + length].to_vec();
        self.read_offset = from + length + 1;
        if self.read_offset > PIPE_BUFFER_BYTES {
            self.bytes.drain(..self.read_offset);
            (self.read_offset, self.scanned_offset) = (0, 0);
        }
        Some(Event::Line(line))
    }

    /// Removes and returns all unread bytes.
    pub(super) fn take_unread(&mut self) -> Vec<u8> {
        let rest = self.bytes.split_off(self.read_offset);
        self.bytes.clear();
        (self.read_offset, self.scanned_offset) = (0, 0);
        rest
    }
}

/// A two-way map between the script-wide IDs of calls, streams and timers and the per-process IDs
/// that jobs use for them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Routes {
    last_id: u32,
    /// Maps a script-wide ID to the owning process and the ID that its job uses.
    owners: BTreeMap<u32, (u32, u32)>,
    ids: BTreeMap<(u32, u32), u32>,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct SharedState {
    pub(super) pipes: BTreeMap<u32, Pipe>,
    files: BTreeMap<u32, OutputFile>,
    routes: Routes,
    last_id: u32,
    /// Terminal input that no process has read yet.
    pub(super) terminal_input: Pipe,
    pub(super) terminal_eof: bool,
    /// The IDs of the pipes that at least one process has open for reading.
    pub(super) pipes_with_readers: BTreeSet<u32>,
    pub(super) pipes_with_writers: BTreeSet<u32>,
    /// The pipes that lead to a `>(…)`.
    pub(super) substitution_pipes: BTreeSet<u32>,
    /// The pipes that later command lines can still write to.
    pub(super) held_pipes: BTreeSet<u32>,
    pub(super) pipe_writes: Vec<PipeWrite>,
    /// The effects to return to the caller at the end of the current step.
    pub(super) effects: Vec<Effect>,
    pub(super) spawned: Vec<Process>,
    /// The exit statuses of finished child processes, by process ID.
    pub(super) exit_statuses: BTreeMap<u32, i32>,
    /// The template from which each program's `Launch` is built.
    pub(super) launch: Launch,
    /// `None` if deletions run as in bash.
    pub(super) delete_guard: Option<DeleteGuard>,
    pub(super) notices: Notices,
    /// Whether a foreground process was stopped, so that the others must end too.
    pub(super) must_end_line: bool,
    pub(super) rng: Rng,
    /// Whether the next program gets the command line's RNG seed instead of a fresh one. Set for the first
    /// program of a single command or a plain pipeline.
    pub(super) share_seed: bool,
    /// The IDs of the live processes at the start of the current scheduling round.
    pub(super) running_ids: Vec<u32>,
    /// The PIDs of the processes of the shell's other command lines.
    pub(super) other_pids: Arc<[u64]>,
    /// The signals that `kill` and `timeout` have queued for delivery.
    pub(super) pending_signals: Vec<PendingSignal>,
    /// Whether a reader has made room in a full pipe without making progress itself.
    pub(super) has_unblocked_writer: bool,
    pub(super) members: Vec<Member>,
    /// The ID of this execution of a command line. It keeps the PIDs distinct from those of other
    /// command lines.
    pub(super) run_id: u64,
}

/// The target of a file descriptor that `exec` redirected, saved so that it outlives the command
/// line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum SavedDescriptor {
    Closed,
    Terminal(Output),
    /// An input descriptor, with the bytes that are still unread.
    UnreadInput(Vec<u8>),
    /// A file or a device, by its absolute path.
    File(Vec<u8>),
    Pipe(PipeAddress),
}

impl SharedState {
    /// Returns the file descriptors that differ from a new shell's, in a form that the next command
    /// line can restore.
    pub(super) fn save_streams(&self, streams: &Streams) -> Vec<(u8, SavedDescriptor)> {
        let redirected = (0..MAX_FILE_DESCRIPTORS)
            .filter(|fd| streams.descriptor(*fd) != Streams::TERMINAL.descriptor(*fd));
        let saved = redirected.map(|fd| {
            let descriptor = match streams.descriptor(fd) {
                Descriptor::Write(OutputTarget::Terminal(output)) => {
                    SavedDescriptor::Terminal(output)
                }
                Descriptor::Write(OutputTarget::Null) => {
                    SavedDescriptor::File(b"/dev/null".to_vec())
                }
                Descriptor::Write(OutputTarget::File(file)) => match self.files.get(&file) {
                    Some(open) => SavedDescriptor::File(open.path.clone()),
                    None => SavedDescriptor::Closed,
                },
                Descriptor::Read(InputSource::Pipe(pipe)) => match self.pipes.get(&pipe) {
                    Some(pipe) => {
                        SavedDescriptor::UnreadInput(pipe.bytes[pipe.read_offset..].to_vec())
                    }
                    None => SavedDescriptor::Closed,
                },
                Descriptor::Write(OutputTarget::Pipe(pipe))
                    if self.substitution_pipes.contains(&pipe) =>
                {
                    SavedDescriptor::Pipe(PipeAddress {
                        run: self.run_id,
                        pipe,
                    })
                }
                Descriptor::Write(OutputTarget::EarlierPipe(address)) => {
                    SavedDescriptor::Pipe(address)
                }
                _ => SavedDescriptor::Closed,
            };
            (fd, descriptor)
        });
        saved.collect()
    }

    /// Rebuilds the file descriptor table from the redirections that earlier command lines saved.
    pub(super) fn restore_streams(
        &mut self,
        saved: &[(u8, SavedDescriptor)],
        files: &mut Files,
    ) -> Streams {
        let mut streams = Streams::TERMINAL;
        for (fd, saved) in saved {
            let descriptor = match saved {
                SavedDescriptor::Closed => Descriptor::Closed,
                SavedDescriptor::Terminal(output) => {
                    Descriptor::Write(OutputTarget::Terminal(*output))
                }
                SavedDescriptor::UnreadInput(text) => {
                    let pipe = self.add_pipe(Pipe::with_contents(text.clone(), None));
                    Descriptor::Read(InputSource::Pipe(pipe))
                }
                SavedDescriptor::Pipe(address) => {
                    Descriptor::Write(OutputTarget::EarlierPipe(*address))
                }
                SavedDescriptor::File(path) => match self.open_for_writing(path, true, files) {
                    Ok(target) => Descriptor::Write(target),
                    Err(_) => Descriptor::Closed,
                },
            };
            streams.set_descriptor(*fd, descriptor);
        }
        streams
    }

    pub(super) fn new(launch: Launch, run_id: u64) -> Self {
        Self {
            pipes: BTreeMap::new(),
            files: BTreeMap::new(),
            routes: Routes::default(),
            last_id: 0,
            terminal_input: Pipe::default(),
            terminal_eof: false,
            pipes_with_readers: BTreeSet::new(),
            pipes_with_writers: BTreeSet::new(),
            substitution_pipes: BTreeSet::new(),
            held_pipes: BTreeSet::new(),
            pipe_writes: Vec::new(),
            effects: Vec::new(),
            spawned: Vec::new(),
            exit_statuses: BTreeMap::new(),
            rng: Rng::new(launch.chance),
            delete_guard: None,
            notices: Notices::default(),
            must_end_line: false,
            share_seed: false,
            launch,
            running_ids: Vec::new(),
            other_pids: Arc::default(),
            has_unblocked_writer: false,
            members: Vec::new(),
            pending_signals: Vec::new(),
            run_id,
        }
    }

    /// Returns a new ID for a process, pipe or open file, unique within this script.
    pub(super) const fn allocate_id(&mut self) -> u32 {
        self.last_id += 1;
        self.last_id
    }

    /// Converts a script-local process ID to the PID that `$!` shows. The PID encodes `run_id`, so
    /// it is unique across scripts.
    pub(super) fn pid_of(&self, process: u32) -> u64 {
        (self.run_id + 1) * 100_000 + u64::from(process % 100_000)
    }

    /// Converts a PID, as shown by `$!`, to a script-local process ID. Returns `None` if the PID
    /// belongs to another script.
    pub(super) fn process_id_of(&self, pid: u64) -> Option<u32> {
        (pid / 100_000 == self.run_id + 1).then_some((pid % 100_000) as u32)
    }

    pub(super) fn add_pipe(&mut self, pipe: Pipe) -> u32 {
        let id = self.allocate_id();
        self.pipes.insert(id, pipe);
        id
    }

    /// Recomputes which pipes have readers and writers, and closes the pipes and files that no
    /// process has open.
    pub(super) fn close_unused_pipes_and_files(
        &mut self,
        processes: &[Process],
        files: &mut Files,
    ) {
        (self.pipes_with_readers, self.pipes_with_writers) =
            (BTreeSet::new(), self.held_pipes.clone());
        let mut open_files = BTreeSet::new();
        for process in processes.iter().chain(&self.spawned) {
            self.pipes_with_readers.extend(process.captured_pipe());
            // `$(…)` takes its output only at the end.
            if let Some(pipe) = process
                .captured_pipe()
                .and_then(|id| self.pipes.get_mut(&id))
            {
                pipe.is_reader_starved = true;
            }
            let substitutions = process.output_substitutions.iter();
            self.pipes_with_writers
                .extend(substitutions.filter_map(|substitution| Some(substitution.reader?.1)));
            for descriptor in process
                .streams()
                .flat_map(|stream| stream.descriptors().collect::<Vec<_>>())
                .chain(process.substitution_descriptors.iter().copied())
            {
                match descriptor {
                    Descriptor::Read(InputSource::Pipe(pipe)) => {
                        self.pipes_with_readers.insert(pipe);
                    }
                    Descriptor::Write(OutputTarget::Pipe(pipe)) => {
                        self.pipes_with_writers.insert(pipe);
                    }
                    Descriptor::Write(OutputTarget::File(file)) => drop(open_files.insert(file)),
                    Descriptor::Read(_) | Descriptor::Write(_) | Descriptor::Closed => {}
                }
            }
        }
        let (readers, writers) = (&self.pipes_with_readers, &self.pipes_with_writers);
        self.pipes
            .retain(|pipe, _| readers.contains(pipe) || writers.contains(pipe));
        self.substitution_pipes
            .retain(|pipe| writers.contains(pipe));
        if self.files.len() > open_files.len() {
            self.flush_files(files);
            self.files.retain(|file, _| open_files.contains(file));
        }
        let is_running = |process: &&Process| !matches!(process.state, ProcessState::Exited(_));
        let running = processes.iter().filter(is_running);
        self.running_ids = running.map(|process| process.id).collect();
    }

    /// Writes the buffered output of all open files to the file system.
    pub(super) fn flush_files(&mut self, files: &mut Files) {
        for file in self.files.values_mut() {
            if !file.flush(files) {
                let text = format_file_error(&file.path, FileError::NoSpace).into_bytes();
                self.effects
                    .push(Effect::print(Output::Err, OutputRole::Plain, text));
            }
        }
    }

    /// Opens a file for writing, truncating it unless `append` is set. Also handles `/dev/null` and
    /// `/dev/tty`.
    pub(super) fn open_for_writing(
        &mut self,
        path: &[u8],
        append: bool,
        files: &mut Files,
    ) -> Result<OutputTarget, FileError> {
        match path {
            b"/dev/null" => return Ok(OutputTarget::Null),
            b"/dev/tty" => return Ok(OutputTarget::Terminal(Output::Out)),
            _ => {}
        }
        self.flush_files(files);
        let open = OutputFile::new(path, append, files)?;
        let id = self.allocate_id();
        self.files.insert(id, open);
        Ok(OutputTarget::File(id))
    }

    /// Returns the role of what was last written to the pipe that `input` reads.
    pub(super) fn role_of_input(&self, input: InputSource) -> OutputRole {
        match input {
            InputSource::Pipe(number) if let Some(pipe) = self.pipes.get(&number) => pipe.role,
            _ => OutputRole::Plain,
        }
    }

    pub(super) fn write(
        &mut self,
        to: OutputTarget,
        text: Vec<u8>,
        files: &mut Files,
    ) -> WriteOutcome {
        self.write_with_roles(to, text, OutputRoles::new(), files)
    }

    pub(super) fn write_with_roles(
        &mut self,
        to: OutputTarget,
        text: Vec<u8>,
        roles: OutputRoles,
        files: &mut Files,
    ) -> WriteOutcome {
        match to {
            _ if text.is_empty() => {}
            OutputTarget::Null => {}
            OutputTarget::Closed => return WriteOutcome::Failed("Bad file descriptor"),
            OutputTarget::Terminal(to) => match self.effects.last_mut() {
                Some(Effect::Print {
                    to: last,
                    text: all,
                    roles: all_roles,
                }) if *last == to => {
                    let offset = all.len();
                    let shifted = roles
                        .into_iter()
                        .map(|(range, role)| (offset + range.start..offset + range.end, role));
                    all_roles.extend(shifted);
                    all.extend(text);
                }
                _ => self.effects.push(Effect::Print { to, text, roles }),
            },
            OutputTarget::EarlierPipe(to) => match self.pipe_writes.last_mut() {
                Some(last) if last.to == to => last.bytes.extend(text),
                _ => self.pipe_writes.push(PipeWrite { to, bytes: text }),
            },
            OutputTarget::File(file) => {
                let buffered = self.files.values().map(OutputFile::buffered_len).sum();
                let file = self.files.get_mut(&file);
                if file.is_some_and(|file| !file.write(&text, buffered, files)) {
                    return WriteOutcome::Failed(NO_SPACE);
                }
            }
            OutputTarget::Pipe(number) => {
                let has_reader = self.pipes_with_readers.contains(&number);
                let Some(pipe) = self.pipes.get_mut(&number).filter(|_| has_reader) else {
                    return WriteOutcome::BrokenPipe;
                };
                pipe.write(&text);
                pipe.role = roles.last().map_or(OutputRole::Plain, |(_, role)| *role);
                if pipe.total_written > MAX_PIPE_TOTAL_BYTES {
                    pipe.limit = Some(programs::Limit::PipeBytes);
                    return WriteOutcome::BrokenPipe;
                }
            }
        }
        WriteOutcome::Written
    }

    /// Whether stdout or stderr is a full pipe, so that the writer must wait for the reader.
    pub(super) fn is_output_blocked(&self, streams: &Streams) -> bool {
        let full = |to: &OutputTarget| match to {
            OutputTarget::Pipe(pipe) => {
                self.pipes.get(pipe).is_some_and(Pipe::is_full)
                    && self.pipes_with_readers.contains(pipe)
            }
            _ => false,
        };
        streams.outputs.iter().any(full)
    }

    /// Reads the next line, or end of input, from `source`. Returns `None` if the read would block.
    pub(super) fn read_line(&mut self, source: InputSource) -> Option<Event> {
        self.read_until(source, ReadLimit::LINE)
    }

    /// Reads from `source` up to `limit` or end of input. Returns `None` if the read would block.
    pub(super) fn read_until(&mut self, source: InputSource, limit: ReadLimit) -> Option<Event> {
        match source {
            InputSource::Terminal => self.terminal_input.read_until(limit, self.terminal_eof),
            InputSource::Pipe(number) => {
                let at_eof = !self.pipes_with_writers.contains(&number);
                let Some(pipe) = self.pipes.get_mut(&number) else {
                    return Some(Event::EndOfInput { rest: Vec::new() });
                };
                let event = pipe.read_until(limit, at_eof);
                self.has_unblocked_writer |= pipe.is_full();
                pipe.is_reader_starved = event.is_none();
                event
            }
            InputSource::Null => Some(Event::EndOfInput { rest: Vec::new() }),
        }
    }

    /// Returns the script-wide ID for one of a process's calls, streams or timers, allocating it on
    /// first use.
    pub(super) fn register_route(&mut self, process: u32, local_id: u32) -> u32 {
        let routes = &mut self.routes;
        if let Some(route_id) = routes.ids.get(&(process, local_id)) {
            return *route_id;
        }
        routes.last_id = routes.last_id.wrapping_add(1);
        routes.owners.insert(routes.last_id, (process, local_id));
        routes.ids.insert((process, local_id), routes.last_id);
        routes.last_id
    }

    /// Returns the process that owns the call, stream or timer with this script-wide ID.
    pub(super) fn route_owner(&self, route_id: u32) -> Option<u32> {
        self.routes
            .owners
            .get(&route_id)
            .map(|(process, _)| *process)
    }

    /// Given the script-wide ID of a call, stream or timer, returns the process that owns it and
    /// the ID that the process uses for it. If `is_final` is set, also removes that mapping.
    pub(super) fn resolve_route(&mut self, route_id: u32, is_final: bool) -> Option<(u32, u32)> {
        let found = *self.routes.owners.get(&route_id)?;
        if is_final {
            self.routes.owners.remove(&route_id);
            self.routes.ids.remove(&found);
        }
        Some(found)
    }

    /// Forgets the IDs of all calls, streams and timers of a process, so that late responses and
    /// timer events are ignored.
    pub(super) fn remove_routes(&mut self, process: u32) {
        self.routes.owners.retain(|_, pair| pair.0 != process);
        self.routes.ids.retain(|number, _| number.0 != process);
    }

    /// Whether a process has a call, stream or timer that has not ended.
    pub(super) fn has_routes(&self, process: u32) -> bool {
        self.routes.owners.values().any(|owner| owner.0 == process)
    }

    /// Hands all calls, streams and timers of one process to another.
    pub(super) fn move_routes(&mut self, from: u32, to: u32) {
        let Routes { owners, ids, .. } = &mut self.routes;
        for (route_id, owner) in owners.iter_mut().filter(|(_, owner)| owner.0 == from) {
            ids.remove(owner);
            owner.0 = to;
            ids.insert(*owner, *route_id);
        }
    }

    /// Cancels the unanswered calls of a process whose program has ended, and forgets its IDs.
    pub(super) fn disconnect(&mut self, process: u32) {
        let routes = self.routes.ids.range((process, 0)..=(process, u32::MAX));
        self.effects
            .extend(routes.map(|(_, id)| Effect::Close { stream: *id }));
        self.remove_routes(process);
    }

    pub(super) fn hash_into(&self, hash: &mut StateHash) {
        for (number, pipe) in &self.pipes {
            hash.u64(u64::from(*number))
                .bytes(&pipe.bytes[pipe.read_offset..]);
        }
        hash.bytes(&self.terminal_input.bytes[self.terminal_input.read_offset..]);
        hash.u64(self.rng.state()).u64(u64::from(self.last_id));
        hash.u64(u64::from(self.routes.last_id));
    }
}
