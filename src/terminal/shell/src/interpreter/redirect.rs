//! I/O redirections and process substitution.

use super::{
    builtins::to_string_lossy,
    output_file::format_file_error,
    process::{OutputSubstitution, Process, ProcessState},
    shared::{Descriptor, InputSource, OutputTarget, Pipe, SharedState, Streams},
};
use crate::grammar::{MAX_FILE_DESCRIPTORS, NAMED_DESCRIPTOR, Redirect};
use units::Files;

/// The number of bytes that a redirection from `/dev/urandom` or `/dev/zero` yields before end of file.
const DEVICE_BYTES: usize = 64 * 1024;

/// The prefix of the paths that bash passes to a command for process substitutions.
const DEV_FD_PREFIX: &str = "/dev/fd/";

/// Returns a pipe with the first bytes of an endless device. Reading past them reports the limit.
fn endless_pipe(bytes: Vec<u8>) -> Pipe {
    let mut pipe = Pipe::with_contents(bytes, None);
    pipe.limit = Some(programs::Limit::EndlessInput);
    pipe
}

/// The operand of a redirection to or from a process substitution. No file has this name.
const SUBSTITUTION_OPERAND: &[u8] = b"\0";

impl Process {
    /// Applies the pending redirections in order to a copy of the file descriptor table, and
    /// returns that copy or an error message. The message is empty if the process was ended.
    pub(super) fn apply_redirections(
        &mut self,
        shared: &mut SharedState,
        files: &mut Files,
    ) -> Result<Streams, String> {
        let mut streams = self.streams;
        let mut allocated_fd = None;
        let mut substitutions = std::mem::take(&mut self.substitution_descriptors).into_iter();
        for (redirect, text) in std::mem::take(&mut self.redirections) {
            let resolve_fd = |byte: u8| {
                allocated_fd
                    .filter(|_| byte == NAMED_DESCRIPTOR)
                    .unwrap_or(byte)
            };
            match redirect {
                Redirect::Read(_) | Redirect::Update(_) | Redirect::Write(..)
                    if text.starts_with(b"/dev/tcp/") || text.starts_with(b"/dev/udp/") =>
                {
                    self.stop_at_limit(programs::Limit::Socket, shared, files);
                    return Err(String::new());
                }
                Redirect::Read(fd) | Redirect::Update(fd) | Redirect::Write(fd, _)
                    if text == SUBSTITUTION_OPERAND =>
                {
                    let descriptor = substitutions.next().ok_or("ambiguous redirect")?;
                    streams.set_descriptor(resolve_fd(fd), descriptor);
                }
                // `{NAME}>`: allocate a file descriptor and store its number in `NAME`.
                Redirect::Named(NAMED_DESCRIPTOR) => {
                    let free = streams.first_free_fd().ok_or("too many open files")?;
                    allocated_fd = Some(free);
                    self.set_variable(&to_string_lossy(&text), free.to_string(), shared, files);
                }
                Redirect::Named(fd) => {
                    let text = to_string_lossy(&text);
                    if text == "-" {
                        streams.set_descriptor(resolve_fd(fd), Descriptor::Closed);
                        continue;
                    }
                    let from = text
                        .parse()
                        .ok()
                        .filter(|resolve_fd| *resolve_fd < MAX_FILE_DESCRIPTORS);
                    let descriptor =
                        from.map_or(Descriptor::Closed, |byte| streams.descriptor(byte));
                    if descriptor == Descriptor::Closed {
                        return Err(format!("{text}: Bad file descriptor"));
                    }
                    streams.set_descriptor(resolve_fd(fd), descriptor);
                }
                Redirect::Text(fd) => {
                    let pipe = shared.add_pipe(Pipe::with_contents(text, None));
                    streams
                        .set_descriptor(resolve_fd(fd), Descriptor::Read(InputSource::Pipe(pipe)));
                }
                Redirect::Read(fd) => {
                    let descriptor = self.open_for_reading(&text, shared, files)?;
                    streams.set_descriptor(resolve_fd(fd), descriptor);
                }
                Redirect::Update(fd) => {
                    if !files.exists(&text) {
                        shared
                            .open_for_writing(&text, false, files)
                            .map_err(|error| format_file_error(&text, error))?;
                    }
                    let descriptor = self.open_for_reading(&text, shared, files)?;
                    streams.set_descriptor(resolve_fd(fd), descriptor);
                }
                Redirect::Write(fd, append) => {
                    let opened = shared.open_for_writing(&text, append, files);
                    let descriptor =
                        Descriptor::Write(opened.map_err(|error| format_file_error(&text, error))?);
                    streams.set_descriptor(resolve_fd(fd), descriptor);
                }
                Redirect::Same(target_fd, source_fd) => {
                    let descriptor = streams.descriptor(source_fd);
                    if descriptor == Descriptor::Closed {
                        return Err(format!("{source_fd}: Bad file descriptor"));
                    }
                    streams.set_descriptor(resolve_fd(target_fd), descriptor);
                }
                Redirect::Close(fd) => streams.set_descriptor(resolve_fd(fd), Descriptor::Closed),
            }
        }
        Ok(streams)
    }

    /// Opens a file for a `<` redirection, and returns a descriptor that reads it from the start.
    fn open_for_reading(
        &self,
        path: &[u8],
        shared: &mut SharedState,
        files: &mut Files,
    ) -> Result<Descriptor, String> {
        let pipe = match path {
            b"/dev/null" => return Ok(Descriptor::Read(InputSource::Null)),
            b"/dev/stdin" | b"/dev/tty" => return Ok(Descriptor::Read(self.streams.input)),
            b"/dev/urandom" => {
                let random_words = (0..DEVICE_BYTES / 8).map(|_| shared.rng.next_u64());
                endless_pipe(random_words.flat_map(u64::to_le_bytes).collect())
            }
            b"/dev/zero" => endless_pipe(vec![0; DEVICE_BYTES]),
            _ => {
                shared.flush_files(files);
                let bytes = files
                    .read(path)
                    .map_err(|error| format_file_error(path, error))?;
                Pipe::with_contents(bytes.to_vec(), Some(bytes.len()))
            }
        };
        Ok(Descriptor::Read(InputSource::Pipe(shared.add_pipe(pipe))))
    }

    /// Starts a process substitution whose body runs from the current op up to `end`. The flags
    /// tell whether it is `<(…)` rather than `>(…)`, and whether it is an argument rather than a
    /// redirection target.
    pub(super) fn start_process_substitution(
        &mut self,
        end: usize,
        [is_input, as_path]: [bool; 2],
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        let start_pc = std::mem::replace(&mut self.pc, end);
        let path_of = |fd: usize| format!("{DEV_FD_PREFIX}{fd}");
        let highest = 63_usize.saturating_sub(self.substitution_files.len());
        // Another process may still be writing to its own `>(…)`.
        let is_free = |path: &String| !files.exists(path.as_bytes());
        let path = (0..=highest)
            .rev()
            .map(path_of)
            .find(is_free)
            .unwrap_or_else(|| path_of(highest));
        let pipe = shared.add_pipe(Pipe::default());
        let mut streams = self.streams;
        match (is_input, as_path) {
            (true, _) => streams.outputs[0] = OutputTarget::Pipe(pipe),
            (false, false) => {
                streams.input = InputSource::Pipe(pipe);
                // The command may write before the reader is first scheduled.
                shared.pipes_with_readers.insert(pipe);
                shared.substitution_pipes.insert(pipe);
            }
            (false, true) => {
                files.write(path.as_bytes(), Vec::new()).ok();
                self.output_substitutions.push(OutputSubstitution {
                    path: path.clone().into_bytes(),
                    start_pc,
                    reader: None,
                    forwarded: 0,
                });
            }
        }
        if as_path {
            self.substitution_files
                .push((path.clone().into_bytes(), false));
            if is_input {
                let child = self.fork(shared, start_pc, streams);
                self.memory
                    .state
                    .add_process_substitution(shared.pid_of(child));
                let quoting = None;
                self.state = ProcessState::CapturingOutput {
                    child,
                    pipe,
                    quoting,
                };
                return;
            }
        } else {
            let child = self.fork(shared, start_pc, streams);
            self.memory
                .state
                .add_process_substitution(shared.pid_of(child));
            self.substitution_descriptors.push(match is_input {
                true => Descriptor::Read(InputSource::Pipe(pipe)),
                false => Descriptor::Write(OutputTarget::Pipe(pipe)),
            });
            return self.current_words().push_text(SUBSTITUTION_OPERAND, true);
        }
        self.current_words().push_text(path.as_bytes(), true);
    }

    /// Stores the captured output of `<(…)` in its `/dev/fd/N` file, and appends that path to the
    /// current word.
    pub(super) fn write_substitution_file(&mut self, text: Vec<u8>, files: &mut Files) {
        if let Some((path, _)) = self.substitution_files.last().cloned() {
            files.write(&path, text).ok();
            self.current_words().push_text(&path, true);
        }
    }

    /// Passes what the running command has written to each `>(…)` on to that command, and starts it if
    /// necessary. Returns whether there was anything to pass on.
    pub(super) fn forward_output_substitutions(
        &mut self,
        shared: &mut SharedState,
        files: &mut Files,
    ) -> bool {
        let mut progressed = false;
        for index in 0..self.output_substitutions.len() {
            shared.flush_files(files);
            let OutputSubstitution {
                path, forwarded, ..
            } = &self.output_substitutions[index];
            let text = files.read(path).unwrap_or_default();
            // A command may open the file again, which empties it.
            let new = text.get(*forwarded..).unwrap_or(&text);
            if !new.is_empty() {
                let (_, pipe) = self.start_substitution_reader(index, shared);
                shared.write(OutputTarget::Pipe(pipe), new.to_vec(), files);
                progressed = true;
            }
            self.output_substitutions[index].forwarded = text.len();
        }
        progressed
    }

    /// Returns the process ID and input pipe of a `>(…)`, which is started if it is not running yet.
    fn start_substitution_reader(&mut self, index: usize, shared: &mut SharedState) -> (u32, u32) {
        let OutputSubstitution {
            start_pc, reader, ..
        } = self.output_substitutions[index];
        let reader = reader.unwrap_or_else(|| {
            let pipe = shared.add_pipe(Pipe::default());
            shared.pipes_with_readers.insert(pipe);
            shared.pipes_with_writers.insert(pipe);
            let streams = Streams {
                input: InputSource::Pipe(pipe),
                ..self.streams
            };
            let child = self.fork(shared, start_pc, streams);
            self.memory
                .state
                .add_process_substitution(shared.pid_of(child));
            (child, pipe)
        });
        self.output_substitutions[index].reader = Some(reader);
        reader
    }

    /// Ends the input of each `>(…)` of the command that has exited, and waits for them.
    pub(super) fn finish_output_substitutions(
        &mut self,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        let indexes = 0..self.output_substitutions.len();
        let children = indexes
            .map(|index| self.start_substitution_reader(index, shared).0)
            .collect();
        self.forward_output_substitutions(shared, files);
        self.output_substitutions.clear();
        self.state = ProcessState::WaitingForChildren(children);
    }

    /// Removes the process substitution files of the previous command, and marks the rest as in
    /// use. With `all`, removes every file.
    pub(super) fn remove_substitution_files(&mut self, all: bool, files: &mut Files) {
        self.substitution_files.retain_mut(|(path, used)| {
            let remove = all || std::mem::replace(used, true);
            if remove {
                files.remove(path).ok();
            }
            !remove
        });
    }
}
