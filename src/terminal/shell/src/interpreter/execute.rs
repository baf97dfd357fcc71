//! Execution of all ops except `Op::Run`: control flow, subshells and word building.

use std::sync::Arc;

use super::{
    expansion::TransformKind,
    memory::Function,
    process::{ArrayElements, Frame, Process, ProcessState},
    shared::{Descriptor, InputSource, OutputTarget, Pipe, SharedState, Streams},
};
use crate::grammar::{FieldBuilder, NAMED_DESCRIPTOR, Op, Quoting, Redirect};
use units::Files;

/// The limit on the number of concurrent processes in one script, above which forking fails.
const MAX_PROCESSES: usize = 300;

impl Process {
    /// Executes any op except `Op::Run`, which `execute_ops` handles itself.
    pub(super) fn execute_op(&mut self, op: &Op, shared: &mut SharedState, files: &mut Files) {
        match op {
            Op::Jump(to) => self.pc = *to,
            Op::JumpIfFailed(to) if self.status != 0 => self.pc = *to,
            Op::JumpIfOk(to) if self.status == 0 => self.pc = *to,
            Op::JumpIfFailed(_) | Op::JumpIfOk(_) | Op::Run => {}
            Op::Status(status) => self.status = *status,
            Op::Not => self.status = i32::from(self.status == 0),
            Op::CheckErrexit => self.check_errexit(shared, files),
            Op::IgnoreErrexit(true) => self.condition_depth += 1,
            Op::IgnoreErrexit(false) => {
                self.condition_depth = self.condition_depth.saturating_sub(1);
            }

            // Words and expansions.
            Op::BeginWords => self.word_stack.push(FieldBuilder::default()),
            Op::Text(text, quoted) => self.current_words().push_text(text, *quoted),
            Op::SplitText(text) => self.append_split_text(text),
            Op::NextWord => self.current_words().finish_word(),
            Op::Pattern => self.current_words().begin_regex(),
            Op::Value(name, quoting) => {
                self.append_parameter(&self.resolve_parameter_name(name), *quoting, shared, files);
            }
            Op::Length(name) => self.append_length(name, shared, files),
            Op::JumpIfSet(name, require_nonempty, quoting, to) => {
                self.jump_if_set(name, *require_nonempty, *quoting, *to, shared, files);
            }
            Op::JumpIfUnset(name, require_nonempty, to) => {
                self.jump_if_unset(name, *require_nonempty, *to, shared);
            }
            Op::AssignDefault(name, quoting) => self.assign_default(name, *quoting, shared, files),
            Op::FailUnset(name) => self.exit_with_unset_parameter_error(name, shared, files),
            Op::Subscript(name) => self.push_subscripted_name(name, shared, files),
            Op::Indirect(name) => self.push_indirect_name(name, shared),
            Op::EndSubscript => drop(self.resolved_names.pop()),
            Op::Keys(name, all, quoting) => self.append_keys(name, *all, *quoting, shared),
            Op::Names(prefix, all, quoting) => self.append_variable_names(prefix, *all, *quoting),
            Op::Trim(name, ends, quoting) => {
                self.append_transformed(name, TransformKind::Trim(*ends), *quoting, shared, files);
            }
            Op::Replace(name, mode, quoting) => {
                self.append_transformed(
                    name,
                    TransformKind::Replace(*mode),
                    *quoting,
                    shared,
                    files,
                );
            }
            Op::Slice(name, has_length, quoting) => {
                self.append_transformed(
                    name,
                    TransformKind::Slice(*has_length),
                    *quoting,
                    shared,
                    files,
                );
            }
            Op::ChangeCase(name, flags, quoting) => {
                self.append_transformed(
                    name,
                    TransformKind::ChangeCase(*flags),
                    *quoting,
                    shared,
                    files,
                );
            }
            Op::Transform(name, letter, quoting) => {
                self.append_transformed(
                    name,
                    TransformKind::Operator(*letter),
                    *quoting,
                    shared,
                    files,
                );
            }
            Op::Arithmetic(quoting) => self.append_arithmetic(*quoting, shared, files),

            // Assignments.
            Op::Set(name, append) => self.push_command_assignment(name, *append),
            Op::Assign(name, append) => self.assign_variable(name, *append, shared, files),
            Op::BeginArray => self.array_stack.push(ArrayElements::new()),
            Op::ArrayWords => self.add_array_words(files),
            Op::ArrayElement => self.add_array_element(),
            Op::SetArray(name, [append, deferred]) => {
                self.finish_array(name, *append, *deferred, shared, files);
            }

            // Redirections.
            Op::NameStream(name) => {
                let name = name.clone().into_bytes();
                self.redirections
                    .push((Redirect::Named(NAMED_DESCRIPTOR), name));
            }
            Op::Redirect(redirect) => self.push_redirection(*redirect),
            Op::SaveStreams(to) => self.push_streams_frame(*to, shared, files),
            Op::RestoreStreams => self.pop_streams_frame(),

            // Conditions, loops and functions.
            Op::Let => self.run_arithmetic_command(shared, files),
            Op::Test => self.run_conditional(shared, files),
            Op::CaseSubject => {
                let subject = self.pop_field().text;
                self.case_subjects.push(subject);
            }
            Op::JumpIfMatches(to) => self.jump_if_case_matches(*to),
            Op::EndCase => drop(self.case_subjects.pop()),
            Op::ForEach(end) => {
                let items = self.pop_expanded_words(files);
                self.begin_loop(items, self.pc, *end, shared, files);
            }
            Op::Loop(next, end) => self.begin_loop(Vec::new(), *next, *end, shared, files),
            Op::Next(name) => self.assign_next_item(name),
            Op::NextTurn => self.begin_next_iteration(),
            Op::EndLoop => self.end_loop(),
            Op::SelectMenu => self.show_select_menu(shared, files),
            Op::SelectChoice(name) => self.assign_select_choice(name, shared, files),
            Op::DefineFunction(name, end) => self.define_function(name, *end),
            Op::Return => drop(self.return_from_call()),
            Op::Exit => self.state = ProcessState::Exited(self.status),

            // Tracing and timing.
            Op::Show(text) => self.print_xtrace(|| text.clone(), shared, files),
            Op::Marker(marker) => self.pass_marker(marker),
            Op::StartTimer => self.time_starts.push(shared.launch.unix),
            Op::PrintTimes(brief) => self.print_times(*brief, shared, files),

            // Child processes.
            Op::Subshell(end) => self.start_subshell(*end, shared, files),
            Op::CommandSubstitution(end, quoting) => {
                self.start_command_substitution(*end, *quoting, shared, files);
            }
            Op::ProcessSubstitution(end, kind) => {
                self.start_process_substitution(*end, *kind, shared, files);
            }
            Op::Drain => self.finish_output_substitutions(shared, files),
            Op::Pipeline(stages) => self.start_pipeline(stages, shared, files),
            Op::Background(start_pc, text) => {
                self.start_background_job(*start_pc, text, shared, files);
            }
            Op::Coproc(name, end) => self.start_coproc(name, *end, shared, files),
        }
    }

    /// Applies the pending redirections and saves the previous streams in a frame. Jumps to `to` if
    /// a redirection fails.
    fn push_streams_frame(&mut self, to: usize, shared: &mut SharedState, files: &mut Files) {
        match self.apply_redirections(shared, files) {
            Ok(streams) => {
                let before = std::mem::replace(&mut self.streams, streams);
                self.push_frame(Frame::Streams(before), shared, files);
            }
            Err(text) if text.is_empty() => {}
            Err(text) => {
                self.print_error(text.trim_end(), shared, files);
                let checked = self.skips_errexit_check(to);
                (self.status, self.pc) = (1, to);
                if checked {
                    self.check_errexit(shared, files);
                }
            }
        }
    }

    fn pop_streams_frame(&mut self) {
        if let Some(Frame::Streams(before)) = self.frames.pop() {
            self.streams = before;
        }
    }

    /// Defines a function whose body starts at the next op, and jumps past the body to `end`.
    fn define_function(&mut self, name: &str, end: usize) {
        let code = Arc::clone(&self.code);
        let function = Function {
            code,
            entry_pc: self.pc,
            file: self.current_file().into(),
        };
        let functions = &mut self.memory.state.functions;
        functions.insert(name.to_owned(), function);
        (self.status, self.pc) = (0, end);
    }

    fn begin_loop(
        &mut self,
        items: Vec<Vec<u8>>,
        continue_pc: usize,
        break_pc: usize,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        let frame = Frame::Loop {
            items: Arc::new(items),
            next_item: 0,
            continue_pc,
            break_pc,
            last_status: 0,
            saved_depths: self.stack_depths(),
        };
        self.push_frame(frame, shared, files);
    }

    /// Assigns the loop's next word to `name`, or leaves the loop if there are no more words.
    fn assign_next_item(&mut self, name: &str) {
        let Some(Frame::Loop {
            items,
            next_item,
            break_pc,
            ..
        }) = self.frames.last_mut()
        else {
            return;
        };
        match items.get(*next_item) {
            Some(item) => {
                *next_item += 1;
                let value = String::from_utf8_lossy(item).into_owned();
                self.memory.set(name, value);
            }
            None => self.pc = *break_pc,
        }
    }

    fn begin_next_iteration(&mut self) {
        if let Some(Frame::Loop {
            continue_pc,
            last_status,
            ..
        }) = self.frames.last_mut()
        {
            *last_status = self.status;
            self.pc = *continue_pc;
        }
    }

    fn end_loop(&mut self) {
        if let Some(Frame::Loop { last_status, .. }) = self.frames.last() {
            self.status = *last_status;
            self.frames.pop();
        }
    }

    /// Returns whether jumping to `end` after a failed redirection would skip a compound command's
    /// `set -e` check. That check sits inside the command's body, unless a following `||` or `&&`
    /// handles the failure.
    fn skips_errexit_check(&self, end: usize) -> bool {
        let ops = &self.code.ops;
        let Some(Op::Jump(body)) = ops.get(self.pc) else {
            return false;
        };
        let body = ops.get(*body..self.pc).unwrap_or_default();
        body.contains(&Op::CheckErrexit) && ops.get(end) != Some(&Op::CheckErrexit)
    }

    /// If the last command failed outside a condition, runs the `ERR` trap and applies
    /// `set -e`.
    fn check_errexit(&mut self, shared: &mut SharedState, files: &mut Files) {
        let failed = self.status != 0 && self.condition_depth == 0;
        let state = &self.memory.state;
        let is_function_frame = |frame: &Frame| {
            matches!(
                frame,
                Frame::Call {
                    arguments: Some(_),
                    ..
                }
            )
        };
        let trap_applies = state.errtrace || !self.frames.iter().any(is_function_frame);
        let trap = state.traps.get("ERR").filter(|_| failed && trap_applies);
        let mut trap = trap.cloned();
        if failed && state.errexit {
            match &mut trap {
                // The trap runs once, and then the shell exits.
                Some(text) if self.memory.parse_script(text).is_ok() => {
                    self.memory.state.traps.remove("ERR");
                    *text = format!("{text}\nexit {}", self.status);
                }
                _ => self.quit(self.status),
            }
        }
        if let Some(text) = trap {
            self.run_trap(&text, shared, files);
        }
    }

    /// Ends the process and returns `true` if the script has too many processes to fork another.
    pub(super) fn exit_if_too_many_processes(
        &mut self,
        shared: &mut SharedState,
        files: &mut Files,
    ) -> bool {
        let over_limit = shared.running_ids.len() + shared.spawned.len() > MAX_PROCESSES;
        if over_limit {
            self.exit_with_error(
                "fork: Resource temporarily unavailable (the limit is 300 processes)",
                254,
                shared,
                files,
            );
        }
        over_limit
    }

    fn start_subshell(&mut self, end: usize, shared: &mut SharedState, files: &mut Files) {
        if self.exit_if_too_many_processes(shared, files) {
            return;
        }
        let child = self.fork(shared, self.pc, self.streams);
        self.pc = end;
        self.state = ProcessState::WaitingForChildren(vec![child]);
    }

    fn start_command_substitution(
        &mut self,
        end: usize,
        quoting: Quoting,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        if self.exit_if_too_many_processes(shared, files) {
            return;
        }
        let pipe = shared.add_pipe(Pipe::default());
        let mut streams = self.streams;
        streams.outputs[0] = OutputTarget::Pipe(pipe);
        let child = self.fork(shared, self.pc, streams);
        if let Some(child) = shared.spawned.last_mut() {
            child.depth = self.xtrace_depth();
            // A command substitution inherits `set -e` only under
            // `shopt -s inherit_errexit`.
            let state = &mut child.memory.state;
            state.errexit &= state.shopt_overrides.contains("inherit_errexit");
        }
        self.pc = end;
        let quoting = Some(quoting);
        self.state = ProcessState::CapturingOutput {
            child,
            pipe,
            quoting,
        };
    }

    fn start_background_job(
        &mut self,
        start_pc: usize,
        text: &str,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        if self.exit_if_too_many_processes(shared, files) {
            return;
        }
        let mut streams = self.streams;
        streams.input = InputSource::Null;
        let child = self.fork(shared, start_pc, streams);
        if let Some(child) = shared.spawned.last_mut() {
            (child.background, child.job_command_count) = (true, Some(0));
        }
        self.children.push(child);
        let pid = shared.pid_of(child);
        self.memory.state.add_job(pid, text);
        self.status = 0;
    }

    /// Starts a `coproc`, and stores the file descriptors for its output and input in the array
    /// `name`.
    fn start_coproc(
        &mut self,
        name: &str,
        end: usize,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        if self.exit_if_too_many_processes(shared, files) {
            return;
        }
        let (stdin_pipe, stdout_pipe) = (
            shared.add_pipe(Pipe::default()),
            shared.add_pipe(Pipe::default()),
        );
        let mut streams = self.streams;
        (streams.input, streams.outputs[0]) = (
            InputSource::Pipe(stdin_pipe),
            OutputTarget::Pipe(stdout_pipe),
        );
        let child = self.fork(shared, self.pc, streams);
        self.pc = end;
        self.children.push(child);
        let mut fds = Vec::new();
        for end in [
            Descriptor::Read(InputSource::Pipe(stdout_pipe)),
            Descriptor::Write(OutputTarget::Pipe(stdin_pipe)),
        ] {
            let fd = self.streams.first_free_fd().unwrap_or_default();
            self.streams.set_descriptor(fd, end);
            fds.push((None, fd.to_string()));
        }
        let pid = shared.pid_of(child);
        self.memory.state.add_job(pid, name);
        self.memory.set(&format!("{name}_PID"), pid.to_string());
        self.set_array(name, false, fds, shared, files);
    }

    fn start_pipeline(
        &mut self,
        stages: &[(usize, bool)],
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        if self.exit_if_too_many_processes(shared, files) {
            return;
        }
        let (mut input, mut children) = (self.streams.input, Vec::new());
        for (index, (start_pc, pipe_stderr)) in stages.iter().enumerate() {
            let mut streams = Streams {
                input,
                ..self.streams
            };
            if index + 1 < stages.len() {
                let pipe = shared.add_pipe(Pipe::default());
                streams.outputs[0] = OutputTarget::Pipe(pipe);
                input = InputSource::Pipe(pipe);
            }
            if *pipe_stderr {
                streams.outputs[1] = streams.outputs[0];
            }
            children.push(self.fork(shared, *start_pc, streams));
            let code = Arc::clone(&self.code);
            if let Some(Op::Marker(marker)) = code.ops.get(*start_pc) {
                // An `ERR` trap reports the last command. Only a compound command counts as a subshell.
                self.pass_marker(marker);
                if let Some(child) = shared.spawned.last_mut() {
                    child.position.subshell_depth -= 1;
                }
            }
        }
        self.state = ProcessState::WaitingForChildren(children);
    }

    /// Pops a `case` pattern and jumps to `to` if it matches the subject.
    fn jump_if_case_matches(&mut self, to: usize) {
        let pattern = self.pop_field();
        let is_match = |bytes: &Vec<u8>| self.memory.matches_pattern(&pattern, bytes);
        if self.case_subjects.last().is_some_and(is_match) {
            self.pc = to;
        }
    }

    /// Expands `$((…))`.
    fn append_arithmetic(&mut self, quoting: Quoting, shared: &mut SharedState, files: &mut Files) {
        let text = self.pop_text();
        match self.evaluate_arithmetic(&text, shared) {
            Ok(value) => {
                self.current_words()
                    .push_value(value.to_string().as_bytes(), quoting, b"");
            }
            Err(text) => self.exit_with_error(&text, 1, shared, files),
        }
    }

    /// Runs `((…))`.
    fn run_arithmetic_command(&mut self, shared: &mut SharedState, files: &mut Files) {
        let text = self.pop_text();
        match self.evaluate_arithmetic(&text, shared) {
            Ok(value) => self.status = i32::from(value == 0),
            Err(text) => {
                self.print_error(&format!("((: {text}"), shared, files);
                self.status = 1;
            }
        }
    }

    /// Records a `NAME=…` or `NAME+=…` prefix for the next command.
    fn push_command_assignment(&mut self, name: &str, append: bool) {
        let (mut value, name) = (self.pop_text(), self.resolve_parameter_name(name));
        if append {
            let mut before = self
                .assignments
                .iter()
                .rev()
                .filter(|(known, _)| *known == name);
            let before = before.next().map(|(_, value)| value.as_str());
            let before = before.or(self.memory.get(&name));
            value = before.unwrap_or_default().to_owned() + &value;
        }
        self.assignments.push((name, value));
    }

    /// Adds a pending redirection, popping its operand if it has one.
    fn push_redirection(&mut self, redirect: Redirect) {
        let has_operand = !matches!(redirect, Redirect::Same(..) | Redirect::Close(_));
        let text = if has_operand {
            self.pop_field().text
        } else {
            Vec::new()
        };
        self.redirections.push((redirect, text));
    }
}
