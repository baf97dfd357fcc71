//! Execution of simple commands (functions, builtins and programs) and of `[[ … ]]` tests.

use std::sync::Arc;

use super::{
    ShellNotice,
    builtins::to_string_lossy,
    lookup::make_executable_test_pass_for_simulated_programs,
    memory::Memory,
    options::BUILTIN_TOOLS,
    output_file::{write_error_message, write_error_status},
    position::Callee,
    process::{ActiveJob, BROKEN_PIPE_STATUS, CommandSettings, Frame, Process, ProcessState},
    resolve::{LookupScope, StartError, find_executable},
    shared::{Descriptor, InputSource, OutputTarget, SharedState, Streams, WriteOutcome},
};
use crate::{
    grammar::{Code, Op},
    known,
    variables::{single_quote, split_subscript},
    wrapper,
};
use ctl::job::{Effect, Event, Launch, Output, OutputRole, Signal};
use units::Files;

/// Programs that never read files, so buffered file output needn't be flushed before they run.
const PROGRAMS_WITHOUT_FILE_ACCESS: [&[u8]; 6] =
    [b"echo", b"printf", b"date", b"sleep", b"seq", b"put"];

/// Checks that a program such as `etcdctl lock` can start a command. The error is the message that
/// Go's `os/exec` would return.
pub(super) fn check_child_command_can_start(
    words: &[Vec<u8>],
    shared: &mut SharedState,
    files: &mut Files,
) -> Result<(), String> {
    let program = words.first().map_or(&b""[..], Vec::as_slice);
    shared.flush_files(files);
    let name = to_string_lossy(program);
    match find_executable(words, files) {
        Ok(_) => Ok(()),
        Err(StartError::NotFound) => {
            shared.effects.push(Effect::NotFound { name, print: false });
            Err(programs::not_found_error(program))
        }
        Err(_) => Err(format!("fork/exec {name}: permission denied")),
    }
}

/// Creates the process for a command that another program starts with the given environment. Fails
/// if the arguments and environment are too long.
pub(super) fn new_child_process(
    words: Vec<Vec<u8>>,
    environment: Vec<(String, String)>,
    shared: &mut SharedState,
) -> Result<Process, String> {
    if let Some(reason) = programs::args_too_long_error(&words, &environment) {
        return Err(reason);
    }
    let mut memory = Memory::default();
    for (name, value) in environment {
        memory.export(&name, value);
    }
    let code = Code::from_command(words, Vec::new(), None);
    Ok(Process::new(
        shared.allocate_id(),
        Arc::new(code),
        0,
        memory,
    ))
}

/// Builds the event that reports a child's exit status to a job, with the error text that Go's
/// `os/exec` uses.
pub(super) fn child_exit_event(status: i32) -> Event {
    let end = match status {
        0 => Ok(()),
        129 => Err("signal: hangup".to_owned()),
        130 => Err("signal: interrupt".to_owned()),
        137 => Err("signal: killed".to_owned()),
        143 => Err("signal: terminated".to_owned()),
        BROKEN_PIPE_STATUS => Err("signal: broken pipe".to_owned()),
        status => Err(format!("exit status {status}")),
    };
    Event::Ended { status, end }
}

/// Returns `word` as shell input, in single quotes if it is empty or contains special characters.
pub(super) fn quote_if_needed(word: &[u8]) -> String {
    let is_safe = |ch: char| ch.is_alphanumeric() || "_-+=./:,@%^".contains(ch);
    let word = String::from_utf8_lossy(word);
    if !word.is_empty() && word.chars().all(is_safe) {
        return word.into_owned();
    }
    single_quote(&word)
}

fn format_command(words: &[Vec<u8>]) -> String {
    let words: Vec<String> = words.iter().map(|word| quote_if_needed(word)).collect();
    words.join(" ")
}

impl Process {
    /// Runs the command whose words are on top of the word stack, with its pending assignments and
    /// redirections.
    pub(super) fn run_simple_command(&mut self, shared: &mut SharedState, files: &mut Files) {
        self.command = CommandSettings::default();
        self.start_simple_command(shared, files);
        // A command that has already ended must not leave its user to the next one.
        files.set_root(self.memory.state.is_root);
    }

    fn start_simple_command(&mut self, shared: &mut SharedState, files: &mut Files) {
        let mut words = self.pop_expanded_words(files);
        let mut assignments = std::mem::take(&mut self.assignments);
        self.hidden_variables.clear();
        let last = words.last().map(|word| to_string_lossy(word));
        self.memory.state.shell.last_argument = last.unwrap_or_default();
        for (name, _) in &assignments {
            shared.report_if_ignored(name);
        }
        let substitution_status = self.substitution_status.take();
        let streams = match self.apply_redirections(shared, files) {
            Ok(streams) => streams,
            Err(text) if text.is_empty() => return,
            Err(text) => {
                self.print_error(text.trim_end(), shared, files);
                self.status = 1;
                return;
            }
        };
        self.remove_substitution_files(false, files);
        if words.is_empty() {
            self.status = substitution_status.unwrap_or_default();
            return;
        }
        let is_exec = words.len() > 1 && words[0] == b"exec" && !words[1].starts_with(b"-");
        self.print_xtrace(|| format_command(&words), shared, files);
        if is_exec {
            // `exec` replaces the shell, so no further command runs after this one.
            (self.pc, self.terminated_early) = (self.code.ops.len(), true);
            self.frames.clear();
        }
        let scope = match self.resolve_command(&mut words, &mut assignments, shared, files) {
            Ok(scope) => scope,
            Err(failure) => return self.report_start_failure(failure, streams, shared, files),
        };
        let name = to_string_lossy(&words[0]);
        if matches!(name.as_str(), "test" | "[") {
            self.resolve_tests_needing_shell_state(&mut words, streams, shared);
            make_executable_test_pass_for_simulated_programs(&mut words, files);
        }
        let function = self.memory.state.functions.get(&name);
        if let Some(function) = function.filter(|_| scope == LookupScope::All).cloned() {
            let arguments = Some(Arc::new(words.split_off(1)));
            // In `f || …`, a failure inside the function must not trigger `set -e` either.
            let next = self.next_ops().next();
            let is_condition = !matches!(next, None | Some(Op::CheckErrexit | Op::Exit));
            self.push_call(Callee::Function(name, function.file));
            self.enter_call(
                function.code,
                function.entry_pc,
                arguments,
                streams,
                shared,
                files,
            );
            self.condition_depth += usize::from(is_condition);
            for (name, value) in assignments {
                self.make_local(&name);
                self.set_variable(&name, value, shared, files);
            }
        } else if super::is_builtin(&name) || BUILTIN_TOOLS.iter().any(|tool| tool.0 == name) {
            self.run_builtin(&name, &words, assignments, streams, shared, files);
        } else if known::PLAIN_LAUNCHERS.contains(&name.as_str()) {
            self.status = 125;
            let text = format!("{name}: missing operand\n");
            self.print(streams.outputs[1], text, shared, files);
        } else if let [_, option, ..] = words.as_slice()
            && name == "env"
            && option != b"--help"
            && option != b"--version"
        {
            // A command after `env` has been resolved already, so this can only be an option.
            self.status = 125;
            let text = format!(
                "env: {}: invalid option; supported options: -i, -u NAME\n",
                to_string_lossy(option)
            );
            self.print(streams.outputs[1], text, shared, files);
        } else if name == "printf" && words.get(1).is_some_and(|word| word.starts_with(b"-v")) {
            let (_, text, status) = self.printf_to_variable(&words, shared, files);
            self.status = status;
            if !text.is_empty() {
                self.print(streams.outputs[1], format!("bash: {text}\n"), shared, files);
            }
        } else {
            self.start_program(words, assignments, streams, shared, files);
        }
    }

    /// Under `set -x`, writes the text that `format_line` returns to stderr, prefixed with one `+`
    /// per nesting level.
    pub(super) fn print_xtrace(
        &self,
        format_line: impl FnOnce() -> String,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        if self.memory.state.xtrace {
            let line = format!("{} {}\n", "+".repeat(self.xtrace_depth()), format_line());
            shared.write(self.streams.outputs[1], line.into_bytes(), files);
        }
    }

    /// Returns the number of `+` characters in the `set -x` prefix: one, plus one for each
    /// enclosing `$(…)`, `eval` or `source`.
    pub(super) fn xtrace_depth(&self) -> usize {
        let is_eval_frame = |frame: &&Frame| {
            matches!(
                frame,
                Frame::Call {
                    arguments: None,
                    ..
                }
            )
        };
        1 + self.depth + self.frames.iter().filter(is_eval_frame).count()
    }

    /// Pushes a call frame and jumps to op `entry_pc` of `code`. If `arguments` is `Some`, it
    /// replaces the positional parameters until the call returns.
    pub(super) fn enter_call(
        &mut self,
        code: Arc<Code>,
        entry_pc: usize,
        arguments: Option<Arc<Vec<Vec<u8>>>>,
        streams: Streams,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        let caller_arguments =
            arguments.map(|arg| std::mem::replace(&mut self.memory.state.arguments, arg));
        let frame = Frame::Call {
            code: std::mem::replace(&mut self.code, code),
            return_pc: std::mem::replace(&mut self.pc, entry_pc),
            arguments: caller_arguments,
            locals: Vec::new(),
            saved_depths: self.stack_depths(),
            streams: std::mem::replace(&mut self.streams, streams),
        };
        self.push_frame(frame, shared, files);
    }

    /// Makes a variable local to the innermost call, saving its current value to restore on return.
    /// Does nothing outside a call.
    pub(super) fn make_local(&mut self, name: &str) {
        let value = self.memory.variables.get(name).cloned();
        let call_locals = self.frames.iter_mut().rev().find_map(|frame| match frame {
            Frame::Call { locals, .. } => Some(locals),
            _ => None,
        });
        if let Some(locals) = call_locals
            && !locals.iter().any(|local| local.0 == name)
        {
            locals.push((name.to_owned(), value));
        }
    }

    /// Starts a simulated program as this process's job, or hands a simulator command such as `sim`
    /// to the session.
    fn start_program(
        &mut self,
        mut words: Vec<Vec<u8>>,
        assignments: Vec<(String, String)>,
        streams: Streams,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        let name = String::from_utf8_lossy(&words[0]).into_owned();
        let is_node_program =
            known::is_kubernetes_node_program(&name) && files.is_dir(etcd::tls::PKI.as_bytes());
        if is_node_program || known::is_sim_command(&words) {
            if name == "etcd" {
                self.etcd_environment = self.memory_for_command().environment(assignments);
                self.etcd_environment
                    .retain(|(name, _)| name.starts_with("ETCD_"));
            }
            let words = words.iter().map(|word| to_string_lossy(word)).collect();
            self.state = ProcessState::SimCommand(words, streams, false);
            return;
        }
        // Only in sessions saved in an old file format can an unknown command get this far.
        if name != programs::JSON_TOOL && !known::is_known_command(&name) {
            let text = format!("bash: {name}: command not found\n");
            shared.write(streams.outputs[1], text.into_bytes(), files);
            self.status = 127;
            return;
        }
        if !PROGRAMS_WITHOUT_FILE_ACCESS.contains(&words[0].as_slice()) {
            shared.flush_files(files);
        }
        let mut environment = self.memory_for_command().environment(assignments);
        if matches!(name.as_str(), "etcdctl" | "etcdutl" | "curl")
            && let Some(path) = wrapper::strip_unavailable_tls(&mut words, &mut environment, files)
        {
            shared.notify(ShellNotice::IgnoredCertificate(path));
        }
        let input = match streams.input {
            InputSource::Pipe(pipe) => shared.pipes.get(&pipe),
            _ => None,
        };
        let mut launch = Launch {
            words,
            environment,
            terminal: streams.input == InputSource::Terminal,
            piped: !matches!(streams.outputs[0], OutputTarget::Terminal(_)),
            input_size: input.and_then(|input| input.file_size),
            chance: if shared.share_seed {
                shared.launch.chance
            } else {
                shared.rng.next_u64()
            },
            shell: true,
            ..shared.launch.clone()
        };
        self.use_member_of_host(&mut launch, shared);
        shared
            .effects
            .extend(Effect::program_started(&launch.words));
        // The line may call a function that runs many programs, which must not all pick the same endpoint.
        shared.share_seed = false;
        let (job, effects) = crate::start_job(launch, files);
        self.state = ProcessState::RunningJob(Box::new(ActiveJob {
            job,
            streams,
            wants_input: false,
            name,
            has_lost_output: false,
            child: None,
        }));
        self.handle_job_effects(effects, shared, files);
    }

    /// Passes an event to the job that this process is running, if any, and handles the resulting
    /// effects.
    pub(super) fn send_to_job(
        &mut self,
        event: Event,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        let ProcessState::RunningJob(work) = &mut self.state else {
            return;
        };
        work.job.set_clock(shared.launch.unix);
        let effects = work.job.step(event, files);
        self.handle_job_effects(effects, shared, files);
    }

    /// Handles the effects of this process's job: redirects output, spawns commands, records the
    /// exit, and forwards the rest to the session.
    fn handle_job_effects(
        &mut self,
        effects: Vec<Effect>,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        if self.stop_suspect_deletion(&effects, shared) || self.enforce_job_limit(shared, files) {
            return;
        }
        let mut start_error = None;
        for effect in effects {
            let ProcessState::RunningJob(work) = &mut self.state else {
                return;
            };
            let streams = work.streams;
            match effect {
                Effect::Print {
                    to,
                    text,
                    mut roles,
                } => {
                    let target = streams.outputs[usize::from(to == Output::Err)];
                    // Go's runtime opens `/dev/null` in place of a closed stream.
                    if target == OutputTarget::Closed && !programs::is_program(work.name.as_bytes())
                    {
                        continue;
                    }
                    // Help is still help after it has passed through a filter such as `less`.
                    let input_role = shared.role_of_input(streams.input);
                    if input_role != OutputRole::Plain
                        && to == Output::Out
                        && programs::is_program(work.name.as_bytes())
                    {
                        roles = input_role.covering(text.len());
                    }
                    match shared.write_with_roles(target, text, roles, files) {
                        WriteOutcome::BrokenPipe => return self.exit_on_broken_pipe(shared, files),
                        WriteOutcome::Failed(reason) if to == Output::Out => {
                            if !std::mem::replace(&mut work.has_lost_output, true) {
                                let message = write_error_message(&work.name, reason);
                                shared.write(streams.outputs[1], message.into_bytes(), files);
                            }
                        }
                        WriteOutcome::Written | WriteOutcome::Failed(_) => {}
                    }
                }
                Effect::Read => work.wants_input = true,
                Effect::Command {
                    mut words,
                    environment,
                } => {
                    self.memory.resolve_in_path(&mut words, &environment, files);
                    let found = check_child_command_can_start(&words, shared, files);
                    match found.and_then(|()| new_child_process(words, environment, shared)) {
                        Ok(mut child) => {
                            child.memory.state = self.state_for_new_process(files);
                            child.background = self.background;
                            child.group = self.group_of_child(shared.pid_of(child.id));
                            child
                                .unset_uses
                                .inherited
                                .clone_from(&self.unset_uses.running);
                            child.streams = Streams {
                                input: InputSource::Null,
                                ..streams
                            };
                            if let ProcessState::RunningJob(work) = &mut self.state {
                                work.child = Some(child.id);
                            }
                            shared.spawned.push(child);
                        }
                        Err(reason) => start_error = Some(reason),
                    }
                }
                Effect::Exit { mut code } => {
                    if work.has_lost_output && code == 0 {
                        code = write_error_status(&work.name);
                    }
                    // A program may handle a signal and exit with a code of its own.
                    self.signal_exit_code = self.signal_exit_code.and(Some(code));
                    shared.disconnect(self.id);
                    (self.status, self.state) = (code, ProcessState::Runnable);
                    return;
                }
                mut effect => {
                    if let Some(number) = effect.id_mut() {
                        *number = shared.register_route(self.id, *number);
                    }
                    shared.effects.push(effect);
                }
            }
        }
        if let Some(reason) = start_error {
            let end = Err(reason);
            self.send_to_job(Event::Ended { status: 1, end }, shared, files);
        }
    }

    /// Kills the running job, if any, and exits the process as if by `SIGPIPE`.
    fn exit_on_broken_pipe(&mut self, shared: &mut SharedState, files: &mut Files) {
        self.abort_job(shared, files);
        self.state = ProcessState::Exited(BROKEN_PIPE_STATUS);
    }

    /// Kills the running job, if any, and closes its connections. The caller sets the next state.
    pub(super) fn abort_job(&mut self, shared: &mut SharedState, files: &mut Files) {
        if let ProcessState::RunningJob(work) = &mut self.state {
            let effects = work.job.step(Event::Signal(Signal::Kill), files);
            for mut effect in effects {
                if let Effect::Close { .. } = effect {
                    if let Some(number) = effect.id_mut() {
                        *number = shared.register_route(self.id, *number);
                    }
                    shared.effects.push(effect);
                }
            }
            shared.disconnect(self.id);
        }
    }

    /// Writes `text` to an output target. The process exits as if by `SIGPIPE` if the target is a
    /// broken pipe.
    pub(super) fn print(
        &mut self,
        to: OutputTarget,
        text: impl Into<Vec<u8>>,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        if shared.write(to, text.into(), files) == WriteOutcome::BrokenPipe {
            self.exit_on_broken_pipe(shared, files);
        }
    }

    /// Like [`Self::print`], for the output of the builtin `name`, which fails if the write does.
    pub(super) fn print_result(
        &mut self,
        name: &str,
        (to, streams): (OutputTarget, Streams),
        (role, text): (OutputRole, String),
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        let roles = role.covering(text.len());
        match shared.write_with_roles(to, text.into_bytes(), roles, files) {
            WriteOutcome::Written => {}
            WriteOutcome::BrokenPipe => self.exit_on_broken_pipe(shared, files),
            WriteOutcome::Failed(reason) => {
                self.status = self.status.max(1);
                let message = write_error_message(name, reason);
                self.print(streams.outputs[1], message, shared, files);
            }
        }
    }

    /// Evaluates the `test` operators that need shell state, `-v NAME` and `-t FD`, and replaces
    /// each with an equivalent `-n` test.
    fn resolve_tests_needing_shell_state(
        &self,
        words: &mut [Vec<u8>],
        streams: Streams,
        shared: &SharedState,
    ) {
        for index in 1..words.len().saturating_sub(1) {
            let is_true = match words[index].as_slice() {
                b"-v" => self.is_variable_set(&to_string_lossy(&words[index + 1]), shared),
                b"-t" => match to_string_lossy(&words[index + 1]).parse() {
                    Ok(fd) => matches!(
                        streams.descriptor(fd),
                        Descriptor::Read(InputSource::Terminal)
                            | Descriptor::Write(OutputTarget::Terminal(_))
                    ),
                    Err(_) => false,
                },
                _ => continue,
            };
            words[index] = b"-n".to_vec();
            words[index + 1] = if is_true { b"1".to_vec() } else { Vec::new() };
        }
    }

    /// Whether a variable or array element has a value, as tested by `-v`.
    fn is_variable_set(&self, name: &str, shared: &SharedState) -> bool {
        let (base_name, key) = split_subscript(name);
        let variable = self.variable(base_name, shared);
        match key {
            Some("@" | "*") => variable.is_some_and(|variable| variable.element_count() > 0),
            _ => self.variable_value(name, shared).is_some(),
        }
    }

    /// Evaluates `[[ text =~ pattern ]]`, and stores the capture groups in `BASH_REMATCH`.
    fn match_regex(
        &mut self,
        pattern: &[u8],
        text: &[u8],
        shared: &mut SharedState,
        files: &mut Files,
    ) -> Result<bool, String> {
        let found = programs::captures(pattern, text)?;
        let is_true = found.is_some();
        let groups = found.into_iter().flatten();
        let groups = groups.map(|group| {
            (
                None,
                to_string_lossy(group.map_or(&b""[..], |range| &text[range])),
            )
        });
        self.set_array("BASH_REMATCH", false, groups.collect(), shared, files);
        Ok(is_true)
    }

    /// Evaluates `[[ left -lt right ]]` or a similar test, given its arithmetic operator.
    fn compare_numbers(
        &mut self,
        mut left: String,
        operator: &str,
        mut right: String,
        shared: &mut SharedState,
    ) -> Result<bool, String> {
        // Each operand is an expression of its own, so an empty one is 0.
        left = self.evaluate_arithmetic(&left, shared)?.to_string();
        right = self.evaluate_arithmetic(&right, shared)?.to_string();
        let result = self.evaluate_arithmetic(&format!("({left}) {operator} ({right})"), shared)?;
        Ok(result != 0)
    }

    /// Evaluates one unary or binary test inside `[[ … ]]`, and sets `$?`.
    pub(super) fn run_conditional(&mut self, shared: &mut SharedState, files: &mut Files) {
        let fields = self.word_stack.pop().unwrap_or_default().into_fields();
        let words = || {
            fields
                .iter()
                .map(|field| String::from_utf8_lossy(&field.text))
        };
        let format_line = || format!("[[ {} ]]", words().collect::<Vec<_>>().join(" "));
        self.print_xtrace(format_line, shared, files);
        let text = |index: usize| String::from_utf8_lossy(&fields[index].text).into_owned();
        let operator = fields.get(1).map_or(&b""[..], |field| &field.text);
        let is_true = match (fields.len(), operator) {
            (3, b"=" | b"==") => Ok(self.memory.matches_pattern(&fields[2], &fields[0].text)),
            (3, b"!=") => Ok(!self.memory.matches_pattern(&fields[2], &fields[0].text)),
            (3, b"<") => Ok(fields[0].text < fields[2].text),
            (3, b">") => Ok(fields[0].text > fields[2].text),
            (3, b"=~") => self.match_regex(&fields[2].text, &fields[0].text, shared, files),
            (2, _) if fields[0].text == b"-v" => Ok(self.is_variable_set(&text(1), shared)),
            (3, b"-eq" | b"-ne" | b"-lt" | b"-le" | b"-gt" | b"-ge") => {
                let operator = match operator {
                    b"-eq" => "==",
                    b"-ne" => "!=",
                    b"-lt" => "<",
                    b"-le" => "<=",
                    b"-gt" => ">",
                    _ => ">=",
                };
                self.compare_numbers(text(0), operator, text(2), shared)
            }
            _ => {
                let mut words = vec![b"test".to_vec()];
                words.extend(fields.into_iter().map(|field| field.text));
                make_executable_test_pass_for_simulated_programs(&mut words, files);
                let outcome = programs::run_with_input(files, &words, &[], &[]);
                self.print(self.streams.outputs[1], outcome.err, shared, files);
                self.status = outcome.status;
                return;
            }
        };
        match is_true {
            Ok(is_true) => self.status = i32::from(!is_true),
            Err(text) => {
                self.print_error(&format!("[[: {text}"), shared, files);
                self.status = 1;
            }
        }
    }
}
