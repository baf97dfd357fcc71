//! Waiting for child processes (pipelines, `$(…)`, `wait`), and the commands that read all of stdin
//! before they run, such as `xargs` and `sh` with a piped script.

use std::sync::Arc;

use super::{
    InterpreterState, MAIN_PROCESS_ID,
    builtins::to_string_lossy,
    process::{BufferedCommand, Process, ProcessState, WaitTarget},
    resolve::check_command_can_start,
    shared::{InputSource, Pipe, SharedState, Streams},
};
use crate::grammar::{Code, Op, Quoting, parse_for_running};
use ctl::job::Event;
use units::{Files, Map};

impl Process {
    /// Checks whether the child processes that this process waits for have exited. If so, sets
    /// `$?`, resumes the process and returns `true`.
    pub(super) fn poll_children(
        &mut self,
        shared: &mut SharedState,
        has_other_scripts: bool,
        files: &mut Files,
    ) -> bool {
        match &mut self.state {
            ProcessState::WaitingForChildren(children) => {
                if !children
                    .iter()
                    .all(|child| shared.exit_statuses.contains_key(child))
                {
                    return false;
                }
                let last_op = self.code.ops.get(self.pc.wrapping_sub(1));
                // `wait $!` may still ask for the status of a process substitution.
                let is_kept = last_op == Some(&Op::Drain);
                let ended = children
                    .iter()
                    .filter(|_| !is_kept)
                    .filter_map(|child| shared.exit_statuses.remove(child));
                let statuses: Vec<i32> = ended.collect();
                let failed = statuses.iter().rev().find(|status| **status != 0).copied();
                self.status = if last_op == Some(&Op::Drain) {
                    // A `>(…)` does not change the status of its command.
                    self.status
                } else if self.memory.state.pipefail {
                    failed.unwrap_or_default()
                } else {
                    statuses.last().copied().unwrap_or_default()
                };
                if matches!(last_op, Some(Op::Pipeline(_))) {
                    self.memory.state.shell.pipe_statuses = statuses;
                }
            }
            ProcessState::CapturingOutput {
                child,
                pipe,
                quoting,
            } => {
                let Some(status) = shared.exit_statuses.remove(child) else {
                    return false;
                };
                if quoting.is_none() {
                    shared.exit_statuses.insert(*child, status);
                }
                let text = shared.pipes.get_mut(pipe).map(Pipe::take_unread);
                let (text, quoting) = (text.unwrap_or_default(), *quoting);
                (self.status, self.substitution_status) = (status, Some(status));
                match quoting {
                    Some(quoting) => self.append_captured_output(text, quoting),
                    None => self.write_substitution_file(text, files),
                }
            }
            ProcessState::Timeout(timed) => {
                let Some(status) = shared.exit_statuses.remove(&timed.child) else {
                    return false;
                };
                self.status = timed.exit_status(status);
                shared.remove_routes(self.id);
            }
            ProcessState::WaitingForJobs(target) => {
                let target = target.clone();
                let Some(status) = self.poll_wait_builtin(&target, shared, has_other_scripts)
                else {
                    return false;
                };
                self.status = status;
            }
            _ => return false,
        }
        self.state = ProcessState::Runnable;
        true
    }

    /// Appends the output of a command substitution, `$(…)`, to the current word, without trailing
    /// newlines.
    fn append_captured_output(&mut self, mut text: Vec<u8>, quoting: Quoting) {
        // Shell values can't contain NUL bytes.
        text.retain(|byte| *byte != 0);
        while text.last() == Some(&b'\n') {
            text.pop();
        }
        let ifs = self.field_separators();
        self.current_words().push_value(&text, quoting, &ifs);
    }

    /// Returns the exit status of the `wait` builtin, or `None` while it must keep waiting. Jobs
    /// that have been waited for are removed from the job list.
    fn poll_wait_builtin(
        &mut self,
        target: &WaitTarget,
        shared: &SharedState,
        has_other_scripts: bool,
    ) -> Option<i32> {
        let state = &mut self.memory.state;
        let status = |job: &u64| match shared.process_id_of(*job) {
            Some(local_id) => shared.exit_statuses.get(&local_id).copied(),
            None => state.exit_statuses.get(job).copied(),
        };
        let is_running = |job: &u64| state.jobs.contains(job) && status(job).is_none();
        let (over, reported) = match target {
            WaitTarget::All => {
                let over = self
                    .children
                    .iter()
                    .all(|child| shared.exit_statuses.contains_key(child));
                // bash also waits for a process substitution, but only if it is `$!`.
                let is_local = |pid: &u64| shared.process_id_of(*pid).is_some();
                let last = state.last_background_pid.filter(is_local);
                let is_substitution = |pid: &u64| !state.listed_jobs().contains(pid);
                let over =
                    over && !last.is_some_and(|pid| is_running(&pid) && is_substitution(&pid));
                // What remains of another command line may be an orphan, which is not a job.
                let has_jobs = self.id == MAIN_PROCESS_ID
                    && has_other_scripts
                    && state.listed_jobs().iter().any(is_running);
                ((over && !has_jobs).then_some(0), state.jobs.clone())
            }
            WaitTarget::Pids(pids) => {
                let last = pids.last().and_then(status).unwrap_or(127);
                ((!pids.iter().any(is_running)).then_some(last), pids.clone())
            }
            WaitTarget::Any => match state
                .listed_jobs()
                .into_iter()
                .find(|job| status(job).is_some())
            {
                Some(job) => (status(&job), vec![job]),
                None => (state.listed_jobs().is_empty().then_some(127), Vec::new()),
            },
        };
        let over = over?;
        state.jobs.retain(|job| !reported.contains(job));
        Some(over)
    }

    /// Adds an input event to the buffered stdin, and runs the waiting command at end of input.
    pub(super) fn buffer_stdin(
        &mut self,
        event: Event,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        let ProcessState::BufferingStdin(gathering) = &mut self.state else {
            return;
        };
        match event {
            Event::Line(line) => {
                gathering.input.extend_from_slice(&line);
                gathering.input.push(b'\n');
            }
            Event::EndOfInput { rest } => {
                gathering.input.extend_from_slice(&rest);
                self.run_with_buffered_stdin(shared, files);
            }
            _ => {}
        }
    }

    /// Runs `xargs`, `sh`, `bash`, `mapfile` or `logger` once any stdin that the command needs has
    /// been buffered.
    pub(super) fn run_with_buffered_stdin(&mut self, shared: &mut SharedState, files: &mut Files) {
        let doing = std::mem::replace(&mut self.state, ProcessState::Runnable);
        let ProcessState::BufferingStdin(BufferedCommand {
            words,
            assignments,
            input: text,
            streams,
        }) = doing
        else {
            return;
        };
        let (name, words) = match words.split_first() {
            Some((name, words)) => (&name[..], words),
            None => (&b""[..], &[][..]),
        };
        let mut child_streams = Streams {
            input: InputSource::Null,
            ..streams
        };
        let mut memory = self.memory_for_command();
        for (name, value) in assignments {
            memory.export(&name, value);
        }
        if matches!(name, b"mapfile" | b"readarray") {
            return self.mapfile_builtin(words, &text, shared, files);
        }
        if name == b"logger" {
            return self.run_logger(words, &text, streams, shared, files);
        }
        // A script in `$PATH` that wraps the program of the same name may call itself.
        if self.exit_if_too_many_processes(shared, files) {
            return;
        }
        shared.flush_files(files);
        memory.state = self.state_for_new_process(files);
        let mut unset_use = self.unset_uses.running.clone();
        let read = if name == b"xargs" {
            let commands = xargs_commands(words, &text);
            if let Ok([first, ..]) = commands.as_deref()
                && memory
                    .find_in_path(&to_string_lossy(&first[0]), &[], files)
                    .is_none()
                && let Err(failure) = check_command_can_start("xargs", first, files)
            {
                return self.report_start_failure(failure, streams, shared, files);
            }
            commands.map(compile_xargs_script)
        } else {
            memory.line = 0;
            memory.variables.retain(|_, variable| variable.exported);
            ShellArgs::parse(words).and_then(|shell_args| {
                if !shell_args.needs_stdin() {
                    child_streams.input = streams.input;
                }
                // A script file may not use its arguments as keys.
                unset_use.take_if(|_| shell_args.file.is_some());
                let text = shell_args.script(&text, files)?;
                memory.set("0", to_string_lossy(&shell_args.name));
                let shell = &mut memory.state.shell;
                shell.script_file = shell_args.file.map(|file| to_string_lossy(&file).into());
                shell.inline_script = shell_args.script.map(|_| text.as_str().into());
                memory.state.arguments = Arc::new(shell_args.arguments);
                for (name, on) in shell_args.settings {
                    memory.state.set_option(&name, on);
                }
                let code = parse_for_running(&text, &Map::new(), false, 0);
                code.map_err(|error| (format!("{error}"), 2))
            })
        };
        match read {
            Ok(code) => {
                let id = shared.allocate_id();
                let mut child = Self::new(id, Arc::new(code), 0, memory);
                (child.streams, child.background) = (child_streams, self.background);
                child.group = self.group_of_child(shared.pid_of(id));
                child.unset_uses.inherited = unset_use;
                if name != b"xargs" {
                    self.introduce_child_shell(&mut child, shared);
                }
                shared.spawned.push(child);
                self.state = ProcessState::WaitingForChildren(vec![id]);
            }
            Err((text, status)) => {
                let name = to_string_lossy(name);
                let explained = programs::explain_missing_option(&name, &text);
                let line = format!("{name}: {}\n", explained.unwrap_or(text));
                self.status = status;
                self.print(streams.outputs[1], line, shared, files);
            }
        }
    }
}

type MessageAndStatus = (String, i32);

/// The parsed command-line arguments of `sh` or `bash`.
#[derive(Default)]
pub(super) struct ShellArgs {
    /// Shell options such as `e` and `pipefail`, each with whether it is turned on.
    settings: Vec<(String, bool)>,
    /// The script given with `-c`.
    script: Option<Vec<u8>>,
    file: Option<Vec<u8>>,
    /// The value of `$0`.
    name: Vec<u8>,
    arguments: Vec<Vec<u8>>,
}

impl ShellArgs {
    fn parse(words: &[Vec<u8>]) -> Result<Self, MessageAndStatus> {
        let (mut parsed, mut words) = (Self::default(), words.iter());
        let (mut has_inline_script, mut from_stdin) = (false, false);
        while let Some(letters) = words.as_slice().first().filter(|word| word.len() > 1) {
            let on = letters[0] == b'-';
            if !on && letters[0] != b'+' {
                break;
            }
            words.next();
            match letters.as_slice() {
                b"--" => break,
                // These options only control startup files, which don't exist here.
                b"--login" | b"--norc" | b"--noprofile" => continue,
                _ => {}
            }
            for letter in &letters[1..] {
                match letter {
                    b'c' => has_inline_script = true,
                    b's' => from_stdin = true,
                    b'i' | b'l' => {}
                    b'o' => {
                        let name = words.next().map(|word| to_string_lossy(word));
                        parsed.settings.push((name.unwrap_or_default(), on));
                    }
                    letter => parsed.settings.push((char::from(*letter).to_string(), on)),
                }
            }
        }
        let mut probe_state = InterpreterState::default();
        if let Some((name, _)) = parsed
            .settings
            .iter()
            .find(|setting| !probe_state.set_option(&setting.0, setting.1))
        {
            return Err((format!("{name}: invalid option"), 2));
        }
        parsed.name = b"bash".to_vec();
        if has_inline_script {
            let text = words.next().cloned();
            parsed.script = Some(text.ok_or(("-c: option requires an argument".to_owned(), 2))?);
            parsed.name = words.next().cloned().unwrap_or(parsed.name);
        } else if !from_stdin && let Some(file) = words.next() {
            (parsed.file, parsed.name) = (Some(file.clone()), file.clone());
        }
        parsed.arguments = words.cloned().collect();
        Ok(parsed)
    }

    /// Whether `sh` with these arguments reads its script from stdin. With `-c` or a script file,
    /// stdin is left for the script to read.
    pub(super) fn script_comes_from_stdin(words: &[Vec<u8>]) -> bool {
        Self::parse(words).is_ok_and(|args| args.needs_stdin())
    }

    const fn needs_stdin(&self) -> bool {
        self.script.is_none() && self.file.is_none()
    }

    fn script(&self, input: &[u8], files: &Files) -> Result<String, MessageAndStatus> {
        match (&self.script, &self.file) {
            (Some(text), _) => Ok(to_string_lossy(text)),
            (_, Some(path)) => {
                let bytes = files.read(path);
                let bytes =
                    bytes.map_err(|error| (format!("{}: {error}", to_string_lossy(path)), 127))?;
                Ok(to_string_lossy(&bytes))
            }
            _ => Ok(to_string_lossy(input)),
        }
    }
}

/// Parses the arguments of `xargs` and its input, and returns the commands to run, each as a list
/// of arguments.
fn xargs_commands(words: &[Vec<u8>], input: &[u8]) -> Result<Vec<Vec<Vec<u8>>>, MessageAndStatus> {
    let (mut placeholder, mut max_args, mut null, mut lines) = (None, usize::MAX, false, false);
    let (mut index, mut skip_if_empty, mut separator) = (0, false, None);
    while let Some(option) = words.get(index).filter(|word| word.starts_with(b"-")) {
        let letter = option.get(1).copied().unwrap_or_default();
        let takes_value = b"InLPd".contains(&letter);
        let value = if takes_value && option.len() == 2 {
            index += 1;
            words.get(index).cloned().unwrap_or_default()
        } else {
            option[2.min(option.len())..].to_vec()
        };
        index += 1;
        match letter {
            b'I' => placeholder = Some(value),
            b'n' | b'L' => {
                lines |= letter == b'L';
                let count = to_string_lossy(&value)
                    .parse()
                    .ok()
                    .filter(|number| *number > 0);
                max_args = count.ok_or_else(|| {
                    (format!("invalid number \"{}\"", to_string_lossy(&value)), 1)
                })?;
            }
            b'0' => null = true,
            b'd' => separator = Some(parse_delimiter(&value)?),
            b'r' => skip_if_empty = true,
            // `-P` is ignored: running the commands sequentially is a valid schedule.
            b'P' => {}
            _ => return Err((format!("invalid option -- '{}'", char::from(letter)), 1)),
        }
    }
    let echo = [b"echo".to_vec()];
    let command = if index < words.len() {
        &words[index..]
    } else {
        &echo
    };
    let items: Vec<Vec<u8>> = if let Some(separator) = separator.or(null.then_some(0)) {
        let input = input.strip_suffix(&[separator]).unwrap_or(input);
        input
            .split(|byte| *byte == separator)
            .map(<[u8]>::to_vec)
            .collect()
    } else if placeholder.is_some() || lines {
        let lines = input.split(|byte| *byte == b'\n');
        lines.map(|line| line.trim_ascii_start().to_vec()).collect()
    } else {
        split_xargs_input(input)?
    };
    let items: Vec<Vec<u8>> = items
        .into_iter()
        .filter(|bytes| !bytes.is_empty())
        .collect();
    Ok(if let Some(placeholder) = placeholder {
        let fill = |item: &Vec<u8>| {
            command
                .iter()
                .map(|word| replace_placeholder(word, &placeholder, item))
                .collect()
        };
        items.iter().map(fill).collect()
    } else if items.is_empty() && !skip_if_empty {
        vec![command.to_vec()]
    } else {
        // Without `-n`, the real xargs also starts a new command when the arguments get too long.
        let is_exact = max_args < usize::MAX;
        let batches = items.chunks(if is_exact {
            max_args
        } else {
            max_args.min(5_000)
        });
        batches.map(|batch| [command, batch].concat()).collect()
    })
}

/// Builds a script that runs `commands` in order and exits with the status of `xargs`.
fn compile_xargs_script(commands: Vec<Vec<Vec<u8>>>) -> Code {
    let mut code = Code::default();
    for words in commands {
        code.ops.push(Op::BeginWords);
        for word in words {
            code.ops.extend([Op::Text(word, true), Op::NextWord]);
        }
        code.ops.push(Op::Run);
        emit_xargs_stop_on_status_255(&mut code.ops);
        emit_xargs_failure_tracking(&mut code.ops);
    }
    let exit = Op::Text(b"exit".to_vec(), true);
    let status = Op::Value(XARGS_STATUS_VARIABLE.to_owned(), Quoting::Split);
    code.ops
        .extend([Op::BeginWords, exit, Op::NextWord, status, Op::NextWord]);
    code.ops.push(Op::Run);
    code
}

/// Parses the argument of `xargs -d` into the byte that separates input items.
fn parse_delimiter(value: &[u8]) -> Result<u8, MessageAndStatus> {
    Ok(match value {
        b"\\n" => b'\n',
        b"\\t" => b'\t',
        b"\\0" => 0,
        [byte] => *byte,
        _ => return Err(("Invalid input delimiter specification".to_owned(), 1)),
    })
}

/// The name of the hidden variable that holds the exit status of `xargs` once a command has failed.
const XARGS_STATUS_VARIABLE: &str = "?xargs";

/// Appends `case $? in 255) exit 124; esac`: a command stops `xargs` by exiting with 255.
fn emit_xargs_stop_on_status_255(ops: &mut Vec<Op>) {
    let status = Op::Value("?".to_owned(), Quoting::Quoted);
    ops.extend([Op::BeginWords, status, Op::CaseSubject]);
    ops.extend([Op::BeginWords, Op::Text(b"255".to_vec(), true)]);
    let at = ops.len();
    ops.extend([Op::JumpIfMatches(at + 2), Op::Jump(at + 4)]);
    ops.extend([Op::Status(124), Op::Exit, Op::EndCase]);
}

/// Appends ops that set [`XARGS_STATUS_VARIABLE`] to 123 if the last command failed.
fn emit_xargs_failure_tracking(ops: &mut Vec<Op>) {
    ops.push(Op::JumpIfOk(ops.len() + 7));
    let failed = Op::Text(b"123".to_vec(), true);
    ops.extend([
        Op::BeginWords,
        failed,
        Op::Assign(XARGS_STATUS_VARIABLE.to_owned(), false),
        Op::BeginWords,
    ]);
    ops.push(Op::Run);
    // Reset `$?`, because `exit` without an argument exits with the last status.
    ops.push(Op::Status(0));
}

/// Replaces every occurrence of the `xargs -I` placeholder in `word` with `item`.
fn replace_placeholder(word: &[u8], placeholder: &[u8], item: &[u8]) -> Vec<u8> {
    let (mut text, mut rest) = (Vec::new(), word);
    while let Some((first, after)) = rest.split_first() {
        if !placeholder.is_empty() && rest.starts_with(placeholder) {
            text.extend_from_slice(item);
            rest = &rest[placeholder.len()..];
        } else {
            text.push(*first);
            rest = after;
        }
    }
    text
}

/// Splits `xargs` input into items at whitespace, honoring quotes and backslashes. Fails on an
/// unmatched quote.
fn split_xargs_input(input: &[u8]) -> Result<Vec<Vec<u8>>, MessageAndStatus> {
    let (mut words, mut word, mut quote) = (Vec::new(), None::<Vec<u8>>, None);
    let mut bytes = input.iter().copied();
    while let Some(byte) = bytes.next() {
        match (quote, byte) {
            (Some(quote_char), byte) if quote_char == byte => quote = None,
            (None, b'\'' | b'"') => {
                quote = Some(byte);
                word.get_or_insert_default();
            }
            (None, b'\\') => word.get_or_insert_default().extend(bytes.next()),
            (None, byte) if byte.is_ascii_whitespace() => words.extend(word.take()),
            (_, byte) => word.get_or_insert_default().push(byte),
        }
    }
    if let Some(quote_char) = quote {
        let kind = if quote_char == b'"' {
            "double"
        } else {
            "single"
        };
        let text = format!(
            "unmatched {kind} quote; by default quotes are special to xargs unless you use the -0 \
             option"
        );
        return Err((text, 1));
    }
    words.extend(word);
    Ok(words)
}
