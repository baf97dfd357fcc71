//! The lifecycle of a command line: it is submitted, waits in the shell's queue, is parsed, and
//! starts its programs.

use std::sync::Arc;

use super::script_context::{members_for_script, update_script};
use crate::{
    Command, Refusal,
    commands::{self, CommandError, CompleteCommand, Notice, SimCommand, WaitCondition},
    event_log::Source,
    kubelet::NodeCommandError,
    scene::{
        COMMAND_RECORD_CHARS_MAX, COMMAND_RECORD_PARSED_BYTES_MAX, COMMAND_RECORDS_MAX,
        CommandRecord, Scene, TimelineEvent,
    },
    terminal::{
        command_end::EndedCommand,
        command_output::CommandOutput,
        shell::{self, CommandSource, PENDING_MAX, QueuedCommand, RunningCommand, Submission},
        transcript::Transcript,
    },
    view::{CommandOutcome, CommandSummary, Diagnostic, LineKind, ShellKind, ShellState},
};
use ::shell::{
    Interpreter, ParsedCommand, SimCommandResult, StartOptions,
    grammar::{Code, CommandWarning},
};
use ctl::job::{Effect, Launch};
use raft::Role;
use sim::{Fault, MembershipState, Node, Owner, Power, ProcessFault, World};
use units::{Release, Rng, Set};

/// A command that is starting, and the index of its shell.
struct CommandLocation {
    shell_index: usize,
    record: Arc<CommandRecord>,
}

/// Derives a random seed for a command from the cluster's seed, the current time and the number of
/// command lines that have been submitted.
pub fn command_seed(world: &sim::World, runs: u64) -> u64 {
    let seed = world.config().seed ^ world.now().0.rotate_left(32);
    Rng::new(seed.wrapping_add(runs)).next_u64()
}

impl Scene {
    /// Returns the etcd release that the cluster simulates.
    pub(crate) fn release(&self) -> Release {
        self.world().config().flags.release
    }

    /// Handles text typed into a shell. The text goes to the running program if that is reading
    /// input, and is queued as commands otherwise.
    pub(crate) fn submit_text(&mut self, shell_index: usize, text: &str) {
        let shell = &self.shells[shell_index];
        if shell.running.is_some() && shell.state() == ShellState::Reading {
            let typed = format!("{text}\n");
            return self.echo_and_feed_input(shell_index, &typed);
        }
        let begun = shell.gathering.as_ref().map(|_| shell.gathering_since);
        let is_go = shell.kind == ShellKind::Go;
        let input = self.inputs;
        let shell = self.shell_mut(shell_index);
        shell.was_left = false;
        let (commands, gathering) = match is_go {
            true => (commands::split_go_calls(text), None),
            false => commands::split_commands(shell.gathering.take(), text),
        };
        let has_other_commands = commands.len() + usize::from(gathering.is_some()) > 1;
        let submission = Submission {
            input,
            has_other_commands,
        };
        shell.gathering = gathering;
        shell.gathering_since = begun.filter(|_| commands.is_empty()).unwrap_or(submission);
        for (index, command) in commands.into_iter().enumerate() {
            let submission = begun.filter(|_| index == 0).unwrap_or(submission);
            self.enqueue(shell_index, CommandSource::Line(command), submission);
        }
        self.start_queued_commands(shell_index);
    }

    /// Runs the partly typed command, whose end the user has signaled.
    pub(crate) fn enqueue_gathered_command(
        &mut self,
        shell_index: usize,
        command: CompleteCommand,
    ) {
        let submission = self.shells[shell_index].gathering_since;
        self.enqueue(shell_index, CommandSource::Line(command), submission);
        self.start_queued_commands(shell_index);
    }

    pub(crate) fn enqueue_command(&mut self, shell_index: usize, command: &Command) {
        let submission = Submission {
            input: self.inputs,
            has_other_commands: false,
        };
        self.enqueue(
            shell_index,
            CommandSource::Command(command.clone()),
            submission,
        );
        self.start_queued_commands(shell_index);
    }

    fn enqueue(&mut self, shell_index: usize, work: CommandSource, submission: Submission) {
        self.runs += 1;
        let (run, input) = (self.runs, self.inputs);
        let shell = self.shell_mut(shell_index);
        if shell.pending.len() < PENDING_MAX {
            let work = Arc::new(work);
            return shell.pending.push_back(QueuedCommand {
                run,
                input,
                submission,
                work,
            });
        }
        let text = match &work {
            CommandSource::Line(line) => &line.text,
            CommandSource::Command(command) => &command.text,
        };
        let refusal = Refusal::TooManyLines(PENDING_MAX);
        let diagnostic = Diagnostic::Refused(Some("session"), refusal);
        self.write_transcript(shell_index, |transcript, now| {
            transcript.push(now, LineKind::Command, text);
            transcript.push_diagnostic(now, &diagnostic);
        });
        self.cancel_queued_run(run, 1);
    }

    /// Starts a shell's queued commands in order, until one keeps running or the queue is empty.
    pub(crate) fn start_queued_commands(&mut self, shell_index: usize) {
        while self.shells[shell_index].running.is_none() {
            let Some(next) = self.shell_mut(shell_index).pending.pop_front() else {
                return;
            };
            self.shell_mut(shell_index).input = next.input;
            self.refresh_endpoints(shell_index);
            let origin = (next.run, next.submission);
            match Arc::unwrap_or_clone(next.work) {
                CommandSource::Line(line) => self.start_command_line(shell_index, origin, &line),
                CommandSource::Command(command) => self.start_command(shell_index, origin, command),
            }
        }
    }

    /// Echoes, parses and starts a command line that has reached the front of the queue.
    fn start_command_line(
        &mut self,
        shell_index: usize,
        origin: (u64, Submission),
        typed: &CompleteCommand,
    ) {
        let location = self.echo_command(shell_index, origin, typed);
        let text = commands::strip_prompt(&typed.text);
        let code = match self.shells[shell_index].kind {
            ShellKind::Go => Ok(self.parse_go_shell_line(shell_index, text)),
            ShellKind::Etcdctl
                if goprogram::may_have_go_statement(text) && paste::is_go_statement(text) =>
            {
                Ok(self.parse_go_line(shell_index, text))
            }
            ShellKind::Etcdctl => self.parse_and_check_command_line(shell_index, text),
        };
        match code {
            Ok(code) => self.start_parsed_command_line(&location, text, code),
            Err(diagnostic) => self.reject_command(&location, &diagnostic),
        }
    }

    /// Echoes and starts a command that is already split into arguments.
    fn start_command(&mut self, shell_index: usize, origin: (u64, Submission), command: Command) {
        let typed = CompleteCommand::without_heredoc(command.text.clone());
        let location = self.echo_command(shell_index, origin, &typed);
        let code = Code::from_command(command.words, command.environment, command.stdin);
        self.start_parsed_command_line(&location, &command.text, code);
    }

    /// Adds a command line and its here-documents to the transcript, and resets the shell's
    /// per-command state.
    fn echo_command(
        &mut self,
        shell_index: usize,
        (run, submission): (u64, Submission),
        typed: &CompleteCommand,
    ) -> CommandLocation {
        let (now, release) = (self.world.now(), self.release());
        let shell = self.shell_mut(shell_index);
        shell.memory.line += shell.last_line_count;
        (shell.rejected_line, shell.missing_program, shell.quit) = (None, None, false);
        shell.last_line_count = match typed.text.lines().count() as u64 {
            _ if typed.text.ends_with(shell::UNNUMBERED_LINE) => 0,
            count => count.max(1),
        };
        shell.last_command_text = typed.text.as_str().into();
        let (commands, documents) = typed.text.split_at(typed.head_len);
        let echo = |transcript: &mut Transcript| transcript.push(now, LineKind::Command, commands);
        let (line, mut echoed) = shell.transcript.capture(echo);
        let text = commands::strip_prompt(&typed.text);
        let record = Arc::new(CommandRecord {
            run,
            shell: shell.name.clone(),
            line,
            text: text.chars().take(COMMAND_RECORD_CHARS_MAX).collect(),
            parsed: Arc::new(ParsedCommand::truncated(
                commands::strip_prompt(commands),
                release,
                COMMAND_RECORD_PARSED_BYTES_MAX,
            )),
            submission,
            is_go: shell.kind == ShellKind::Go,
        });
        shell.last_command = Some(Arc::clone(&record));
        let echoed = echoed.lines.pop().unwrap_or_default();
        self.timeline_events
            .push(TimelineEvent::Typed(Arc::clone(&record), echoed));
        if !documents.is_empty() {
            self.write_transcript(shell_index, |transcript, now| {
                for input in documents.lines().skip(1) {
                    transcript.push(now, LineKind::Input, input);
                }
            });
        }
        CommandLocation {
            shell_index,
            record,
        }
    }

    /// Parses and checks a command line. If this fails, no part of the line runs.
    fn parse_and_check_command_line(
        &self,
        shell_index: usize,
        text: &str,
    ) -> Result<Code, Diagnostic> {
        let memory = &self.shells[shell_index].memory;
        let text = if text == "?" { "help" } else { text };
        let repeated = commands::watch_loop_script(text);
        let text = repeated.as_deref().unwrap_or(text);
        if text.contains('\0') {
            return Err(Diagnostic::Doubt(CommandWarning::Nul));
        }
        let code = memory.parse_script(text).map_err(CommandError::Script)?;
        self.precheck(shell_index, &code, text)?;
        Ok(code)
    }

    /// Records that the running command named a program that does not exist. If `print` is set,
    /// also prints the error with a hint.
    pub(crate) fn report_missing_program(&mut self, shell_index: usize, name: &str, print: bool) {
        let line = commands::strip_prompt(&self.shells[shell_index].last_command_text);
        let member_down = commands::member_down_error(line, &self.down_member_names());
        let error = member_down.unwrap_or_else(|| commands::command_not_found_error(name));
        let replacement = line
            .split([';', '&', '|', '\n'])
            .filter(|command| command.contains(name))
            .find_map(|command| paste::sim_command_for_containers(command, &self.member_names()));
        // That error already says how to start a member.
        let is_down = matches!(error, CommandError::Down(..));
        let has_no_data = |name: &String| {
            let mut nodes = self.world.nodes();
            nodes.any(|node| {
                node.member().name == *name && node.is_member() && node.disk().is_wiped()
            })
        };
        let is_bad_advice = matches!(&error, CommandError::Down(_, name) if has_no_data(name) || !commands::may_start_member(line));
        match replacement.filter(|command| !(is_down && command.contains("start"))) {
            _ if !print => {}
            Some(command) => {
                self.print_notice(shell_index, &Notice::NoContainers(name.to_owned(), command));
            }
            None if is_bad_advice => {
                self.print_notice(shell_index, &Notice::NoServiceManager(name.to_owned()));
            }
            None => self.print_diagnostic(shell_index, &error.clone().into()),
        }
        self.shell_mut(shell_index)
            .missing_program
            .get_or_insert(error);
    }

    /// Returns the names of the members that are down. Returns an empty list when simulating a
    /// Kubernetes control plane node, where the kubelet restarts etcd automatically.
    pub(crate) fn down_member_names(&self) -> Vec<String> {
        let nodes = self.world.nodes().filter(|node| {
            let is_down =
                node.power() == Power::Down && node.membership() == MembershipState::Member;
            is_down && self.kubelet.is_none()
        });
        nodes.map(|node| node.member().name.clone()).collect()
    }

    /// Starts executing a parsed command line.
    fn start_parsed_command_line(&mut self, location: &CommandLocation, text: &str, code: Code) {
        self.export_data_dir_for_command(text);
        let shell = &self.shells[location.shell_index];
        // Compiled code always ends with `Exit`, so a single op means that the line is empty.
        if code.ops.len() <= 1 {
            let status = shell.last_exit_code();
            return self.end_command_line(location, CommandOutput::default(), status, None);
        }
        let program = code.programs.first();
        let should_record = program.is_none_or(|program| !commands::is_sim_command(program, text));
        let begin = StartOptions {
            code,
            memory: shell.memory.clone(),
            status: shell.last_exit_code(),
            launch: self.launch_settings(location.shell_index),
            run: location.record.run,
            others: shell.has_background_jobs(),
            other_pids: shell.background_pids(),
            members: members_for_script(&self.world),
        };
        let (program, effects) = if shell.name == shell::SCRIPT_SHELL {
            Interpreter::start(begin, &mut self.files)
        } else {
            Interpreter::start_guarded(begin, &mut self.files)
        };
        if should_record {
            self.record_command_start(&location.record);
        }
        self.run_program(location, text, program, effects);
    }

    /// Makes a newly started interpreter the shell's foreground command and applies its first
    /// effects.
    fn run_program(
        &mut self,
        location: &CommandLocation,
        text: &str,
        program: Interpreter,
        effects: Vec<Effect>,
    ) {
        let (shell_index, record) = (location.shell_index, Arc::clone(&location.record));
        let (run, line, now) = (record.run, record.line, self.world.now());
        let shell = Arc::make_mut(&mut self.shells[shell_index]);
        let running = RunningCommand {
            run,
            line,
            prints_go_help: record.is_go && super::shell_kinds::is_go_help_command(text),
            failure: None,
            title: shell::tab_title_for(&record.parsed),
            record,
            program,
            stream_verbs: Set::new(),
            renewed_leases: Set::new(),
            foreign_addresses: units::Map::new(),
            started_at: now,
            output: std::mem::take(&mut shell.background_output),
        };
        let started = running.program.go_program();
        let started = started.filter(|program| !program.spec().is_shell_line());
        let started = started.map(|started| (run, started.spec().clone()));
        shell.running = Some(running);
        self.last_go_program = started.or(self.last_go_program.take());
        self.drive_command(shell_index, effects);
    }

    /// Records that a command line has started, for the timeline and for tracing revisions back to
    /// their commands.
    fn record_command_start(&mut self, record: &Arc<CommandRecord>) {
        if self.command_records.len() == COMMAND_RECORDS_MAX {
            self.command_records.pop_front();
        }
        self.command_records.push_back(Arc::clone(record));
        self.timeline_events
            .push(TimelineEvent::Command(Arc::clone(record)));
    }

    /// Returns the launch settings that all programs in a shell share. Arguments and environment
    /// variables are left empty.
    fn launch_settings(&self, shell_index: usize) -> Launch {
        let mut launch = Launch {
            unix: self.world.config().unix + self.world.now(),
            began: self.world.config().unix,
            chance: command_seed(&self.world, self.runs),
            release: self.release(),
            ..Launch::default()
        };
        self.set_default_endpoints(shell_index, &mut launch);
        launch
    }

    /// Runs a simulator command, such as `sim` or `goreman`, on behalf of a shell's foreground
    /// command, and returns that command's next effects. `errors_shown` is whether its stderr goes
    /// to the terminal.
    pub(crate) fn serve_sim_request(
        &mut self,
        shell_index: usize,
        command_line: &str,
        errors_shown: bool,
    ) -> Vec<Effect> {
        if let Some(version) = commands::version_output(command_line, self.release()) {
            return self.return_sim_result(shell_index, SimCommandResult::Said(version));
        }
        if let Some(flags) = commands::EtcdFlags::from_line(command_line) {
            let result = self.serve_etcd_command(shell_index, command_line, &flags, errors_shown);
            return self.return_sim_result(shell_index, result);
        }
        if let Some(notice) = commands::proxy_notice(command_line) {
            let result = self.refuse_with_notice(shell_index, &notice, errors_shown);
            return self.return_sim_result(shell_index, result);
        }
        let command = commands::parse(command_line, &self.member_names());
        let command = command.map(|command| command.unwrap_or(SimCommand::Nothing));
        let awaited = command.as_ref().ok().and_then(SimCommand::wait_condition);
        let is_help = matches!(command, Ok(SimCommand::Text(_)));
        let running = self.shells[shell_index].running.as_ref();
        if let Some(WaitCondition::Leadership(member)) = awaited
            && running.is_some_and(|running| running.program.has_sim_command_waited())
        {
            let result = self.finish_elect(shell_index, member, errors_shown);
            return self.return_sim_result(shell_index, result);
        }
        let result = command.map_err(Diagnostic::from).and_then(|command| {
            commands::check_join_flags(command_line, &command, &self.world)
                .map_err(Diagnostic::Join)?;
            Ok(command)
        });
        let result = match result {
            Ok(SimCommand::Node(args)) => {
                match self.run_node_command(&self.kubectl_words(shell_index).unwrap_or(args)) {
                    Err(NodeCommandError::Message(text)) => {
                        return self
                            .return_sim_result(shell_index, SimCommandResult::Refused(Some(text)));
                    }
                    Err(NodeCommandError::Unsupported(mistake)) => Err(mistake.into()),
                    Ok(text) => Ok(text),
                }
            }
            result => result.and_then(|command| self.run_sim_command(command)),
        };
        if result.is_ok() {
            self.report_ignored_etcd_flags(shell_index, command_line, false);
        }
        let awaited = awaited.filter(|awaited| {
            result.is_ok()
                && match awaited {
                    WaitCondition::ProcessExit(member) => self.world.is_stopping(*member),
                    WaitCondition::Leadership(member) => !self.is_member_leader(*member),
                }
        });
        let granted = match result {
            Ok(text) if is_help => SimCommandResult::Help(text),
            Ok(text) => SimCommandResult::Said(text),
            Err(diagnostic) => self.refuse_sim_command(shell_index, &diagnostic, errors_shown),
        };
        let Some(mut running) = self.shell_mut(shell_index).running.take() else {
            return Vec::new();
        };
        let timer = awaited.and_then(|awaited| match awaited {
            WaitCondition::Leadership(_) => running.program.suspend_sim_command(),
            WaitCondition::ProcessExit(_) => running.program.defer_sim_command(),
        });
        let effects = match awaited.zip(timer) {
            Some((awaited, timer)) => {
                let timer = (Owner(running.run), timer);
                match awaited {
                    WaitCondition::ProcessExit(member) => self.world.await_stop(member, timer),
                    WaitCondition::Leadership(member) => self.world.await_leadership(member, timer),
                }
                Vec::new()
            }
            None => {
                update_script(&mut running.program, &self.world);
                running.program.finish_sim_command(granted, &mut self.files)
            }
        };
        self.shell_mut(shell_index).running = Some(running);
        effects
    }

    /// Fails a simulator command. Its error goes to the terminal if `errors_shown`, and otherwise to
    /// wherever its stderr is redirected.
    pub(super) fn refuse_sim_command(
        &mut self,
        shell_index: usize,
        diagnostic: &Diagnostic,
        errors_shown: bool,
    ) -> SimCommandResult {
        if errors_shown {
            self.print_diagnostic(shell_index, diagnostic);
        }
        if let Diagnostic::Mistake(_) = diagnostic
            && let Some(running) = &mut self.shell_mut(shell_index).running
        {
            running.failure = Some(CommandOutcome::Rejected);
        }
        SimCommandResult::Refused((!errors_shown).then(|| format!("{diagnostic}\n")))
    }

    /// Returns the words of a pending `kubectl` command as they were quoted, because a selector may
    /// contain spaces.
    fn kubectl_words(&self, shell_index: usize) -> Option<Vec<String>> {
        let words = self.shells[shell_index]
            .running
            .as_ref()?
            .program
            .pending_sim_words()?;
        matches!(words.first()?.as_str(), "kubectl" | "k").then(|| words.to_vec())
    }

    pub(super) fn is_member_leader(&self, member: usize) -> bool {
        let server = self.world.node(member).and_then(Node::server);
        server.is_some_and(|server| server.raft().role() == Role::Leader)
    }

    /// Passes the result of a simulator command to the shell's foreground command, and returns that
    /// command's next effects.
    fn return_sim_result(&mut self, shell_index: usize, result: SimCommandResult) -> Vec<Effect> {
        let running = self.shell_mut(shell_index).running.take();
        running.map_or_else(Vec::new, |mut running| {
            update_script(&mut running.program, &self.world);
            let effects = running.program.finish_sim_command(result, &mut self.files);
            self.shell_mut(shell_index).running = Some(running);
            effects
        })
    }

    /// Reports a deletion that the interpreter has stopped, if any. If that ended the command line
    /// with `exit_code`, the rest of the paste is skipped.
    pub(crate) fn report_stopped_deletion(&mut self, shell_index: usize, exit_code: Option<i32>) {
        let Some(running) = &mut self.shell_mut(shell_index).running else {
            return;
        };
        if let Some(warning) = running.program.take_warning() {
            self.print_diagnostic(shell_index, &Diagnostic::Doubt(warning));
        } else if let Some(expansion) = running.program.take_empty_prefix() {
            self.print_notice(shell_index, &Notice::EmptyPrefix(expansion));
        } else {
            return;
        }
        if let Some(code) = exit_code {
            self.cancel_queued_lines(shell_index, code);
        }
    }

    /// Prints a diagnostic to the shell's transcript and adds it to the running command's stderr.
    fn print_diagnostic(&mut self, shell_index: usize, diagnostic: &Diagnostic) {
        self.write_transcript(shell_index, |transcript, now| {
            transcript.push_diagnostic(now, diagnostic);
        });
        if let Some(running) = &mut self.shell_mut(shell_index).running {
            let text = format!("{diagnostic}\n").into_bytes();
            running.output.append(LineKind::Err, text);
        }
    }

    /// Shows a notice in the shell's transcript and adds it to the running command's stderr.
    pub(super) fn print_notice(&mut self, shell_index: usize, notice: &Notice) {
        self.write_transcript(shell_index, |transcript, now| {
            transcript.push_notice(now, notice);
        });
        if let Some(running) = &mut self.shell_mut(shell_index).running {
            running
                .output
                .append(LineKind::Err, format!("{notice}\n").into_bytes());
        }
    }

    /// Executes a command that the simulator handles directly, without starting a program. Returns
    /// its output.
    fn run_sim_command(&mut self, command: SimCommand) -> Result<String, Diagnostic> {
        let report = |report: fn(&World) -> String| Ok(report(&self.world));
        let is_running = |member: usize| {
            let node = self.world.node(member);
            node.is_some_and(|node| node.server().is_some())
        };
        match command {
            SimCommand::Faults(faults) => self.inject_and_check_faults("sim", &faults),
            SimCommand::Elect(member) if self.is_member_leader(member) => Ok(String::new()),
            SimCommand::Elect(member) => self.inject_and_check_faults(
                "sim",
                &[Fault::Process(member, ProcessFault::TimeoutNow)],
            ),
            // goreman only starts members that are down and only stops members that are up.
            SimCommand::Start(member) if !is_running(member) => self.inject_and_check_faults(
                "goreman",
                &[Fault::Process(member, ProcessFault::Restart)],
            ),
            // If the member is already shutting down, the command only waits for it.
            SimCommand::Stop(member) | SimCommand::Restart(member)
                if self.world.is_stopping(member) =>
            {
                Ok(String::new())
            }
            SimCommand::Stop(member) if is_running(member) => self
                .inject_and_check_faults("goreman", &[Fault::Process(member, ProcessFault::Stop)]),
            SimCommand::Restart(member) => {
                let fault = Fault::Process(member, ProcessFault::StopAndStart);
                self.inject_and_check_faults("goreman", &[fault])
            }
            // Nothing is left to do. Node programs have already been run by the caller.
            SimCommand::Nothing
            | SimCommand::Start(_)
            | SimCommand::Stop(_)
            | SimCommand::Node(_) => Ok(String::new()),
            SimCommand::Status => report(commands::format_status),
            SimCommand::Messages => report(commands::format_messages),
            SimCommand::Processes => report(commands::format_processes),
            SimCommand::Rules => report(commands::format_rules),
            SimCommand::Boot(directories) => self
                .boot_from_data_dirs(&directories)
                .map(|()| String::new()),
            SimCommand::Restore(file) => self.restore_snapshot(&file).map(|()| String::new()),
            SimCommand::Program(fault, args) => self.apply_program_fault(fault, &args),
            SimCommand::Text(text) => Ok(text),
        }
    }

    /// Injects faults. Returns an error if they are rejected, or if a member that they start exits
    /// immediately.
    pub(super) fn inject_and_check_faults(
        &mut self,
        program: &'static str,
        faults: &[Fault],
    ) -> Result<String, Diagnostic> {
        self.apply_faults(faults)
            .map_err(|refusal| Diagnostic::Refused(Some(program), refusal))?;
        commands::start_failure_diagnostic(faults, &self.world).map_or(Ok(String::new()), Err)
    }

    /// Ends a command line without running it: prints the diagnostic and sets a failing exit code.
    fn reject_command(&mut self, location: &CommandLocation, diagnostic: &Diagnostic) {
        let mut printed = CommandOutput::default();
        self.write_transcript(location.shell_index, |transcript, now| {
            transcript.push_diagnostic(now, diagnostic);
        });
        self.shell_mut(location.shell_index).rejected_line = Some(location.record.line);
        printed.append(LineKind::Err, format!("{diagnostic}\n").into_bytes());
        self.cancel_queued_lines(location.shell_index, exit_code_for(diagnostic));
        let failure = Some(CommandOutcome::Rejected);
        self.end_command_line(location, printed, exit_code_for(diagnostic), failure);
    }

    fn end_command_line(
        &mut self,
        location: &CommandLocation,
        printed: CommandOutput,
        code: i32,
        failure: Option<CommandOutcome>,
    ) {
        let done = EndedCommand {
            source: Source {
                command: Arc::clone(&location.record),
                client: None,
            },
            printed,
            code,
            failure,
        };
        self.record_command_end(location.shell_index, done, CommandSummary::default());
    }
}

/// Returns the exit code that bash would use for this error: 127 for a command that is not found, 2
/// for a syntax error, and 1 otherwise.
const fn exit_code_for(diagnostic: &Diagnostic) -> i32 {
    match diagnostic {
        Diagnostic::Mistake(
            CommandError::Program(..)
            | CommandError::Absent(..)
            | CommandError::Down(..)
            | CommandError::NeedsSim(_)
            | CommandError::WideSpace,
        ) => 127,
        Diagnostic::Doubt(_) | Diagnostic::Mistake(CommandError::Script(_)) => 2,
        _ => 1,
    }
}
