//! Runs an article's commands in order, as a sans-IO state machine.
//!
//! The caller owns the session and its clock. It calls [`Runner::next_request`], carries out the returned
//! [`RunnerRequest`], and polls again.

use std::{
    collections::{BTreeMap, BTreeSet, VecDeque},
    ops::Range,
};

use crate::{
    Adapter, Article, PlannedCommand, Substitution,
    adapter::{Context, grants_lease},
    evaluate::read_output,
    go_blocks, linger, passwords,
    pause::{Pause, find_witness},
};
use session::{
    Input, Session,
    view::{ShellKind, ShellState},
};
use shell::grammar::is_assignment;
use units::{LeaseId, Micros};

/// The time after which a command that may never exit, such as a `lock` that waits for its turn, is
/// left running.
const BLOCKED_AFTER: Micros = Micros::from_secs(3);

/// The time that `watch -i` gets to create its watches.
const INPUT_TIME: Micros = Micros::from_ms(100);

/// The seconds that the cluster gets to elect a leader after a fault.
const SETTLE_SECS: u64 = 3;

/// etcd rejects membership changes until the members have been connected for five seconds.
const HEALTHY_AFTER_SECS: u64 = 7;

/// Who runs the commands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    /// The user pasted the text and types any passwords. A rejected command stops the rest, because
    /// it may have been a safety check.
    Paste,
    /// Like `Paste`, but later commands wait for a blocking command instead of using another shell.
    PasteInOneShell,
    /// An embedded code block. Further shells are named after the first, as in `api 2`.
    Embed,
    /// An article that is shown next to the terminal.
    Article,
    /// The checker, which compares the output itself and never reuses a shell.
    Check,
}

/// What the caller of [`Runner::next_request`] has to do next.
#[derive(Clone, Debug)]
pub enum RunnerRequest {
    /// Apply an input that prepares a command or provides its input.
    Apply(Input),
    /// The command with this index comes next, and [`Runner::shell`] is idle.
    Prepare(usize),
    /// Submit this command line to [`Runner::shell`].
    Run(String),
    /// Advance time.
    Wait,
    /// A command has exited, or was left running.
    Report(Outcome),
    /// Tell the user that the command with this index did not run, because it needs the named
    /// program or value.
    Skip(usize, String),
    /// Tell the user that the remaining commands did not run.
    Abort,
    Done,
}

/// How one of the article's commands ran.
#[derive(Clone, Debug, Default)]
pub struct Outcome {
    /// The command's index in [`Article::steps`].
    pub step: usize,
    pub shell: String,
    /// The command line after substitutions.
    pub line: String,
    pub is_running: bool,
    /// Whether the command has exited, and printed something else than its sample output. The checker
    /// does its own comparison, and leaves this `false`.
    pub differs: bool,
    /// Whether the command runs a block of Go that does not compile.
    pub is_invalid_go: bool,
    /// The number of the command's first line in the shell's transcript.
    pub(crate) first_line: u64,
    pub(crate) substitutions: Vec<Substitution>,
    /// The lines that were sent to the command's standard input.
    pub(crate) input: Vec<String>,
}

/// What happens next to the current command. Setup commands run between the stages.
#[derive(Clone, Debug)]
enum Stage {
    Announce,
    SetUp,
    Pause,
    Start,
    Running(Outcome),
    /// The step shows an earlier command again, which has been interrupted.
    Repeated(Outcome),
}

/// The progress of running some of an article's commands.
#[derive(Clone, Debug)]
pub struct Runner {
    steps: Vec<PlannedCommand>,
    pauses: BTreeMap<usize, Pause>,
    /// The leases that existed when the current Go program started.
    older_leases: Vec<LeaseId>,
    /// The time until which to stay with the current command, once that has been decided.
    linger_until: Option<Micros>,
    /// When the current command was interrupted.
    interrupted_at: Option<Micros>,
    /// Whether the article asked for a wait that is too long to simulate.
    missed_wait: bool,
    remaining: Range<usize>,
    mode: Mode,
    choices: BTreeMap<String, String>,
    first_shell: String,
    shell: String,
    /// The value of [`Session::cancellations`] when `shell` was first used. `None` until then.
    cancellations: Option<u64>,
    /// Whether `shell` is occupied by a command that was left running.
    is_blocked: bool,
    /// Whether `shell` existed or was requested. If it is missing then, the run ends.
    was_opened: bool,
    setup: VecDeque<String>,
    stage: Stage,
    /// When the latest command or setup command started.
    started_at: Micros,
}

impl Runner {
    /// The simulated time that the checker and a page let pass at each [`RunnerRequest::Prepare`]. A person
    /// typing the commands would be slower.
    pub const COMMAND_PAUSE: Micros = Micros::from_ms(200);

    /// Creates a runner for all commands of `article`, starting in `shell`.
    pub fn new(article: &Article, shell: &str, mode: Mode) -> Self {
        Self {
            steps: article.steps.clone(),
            pauses: article.pauses.clone(),
            older_leases: Vec::new(),
            linger_until: None,
            interrupted_at: None,
            missed_wait: false,
            remaining: 0..article.steps.len(),
            mode,
            choices: BTreeMap::new(),
            first_shell: shell.to_owned(),
            shell: shell.to_owned(),
            cancellations: None,
            is_blocked: false,
            was_opened: false,
            setup: VecDeque::new(),
            stage: Stage::Announce,
            started_at: Micros::ZERO,
        }
    }

    /// Runs only the commands with these indexes.
    #[must_use]
    pub fn with_steps(mut self, steps: Range<usize>) -> Self {
        self.remaining = steps.start..steps.end.min(self.steps.len());
        self
    }

    /// Ignores the wait that the prose describes before the first command, because the reader has waited.
    #[must_use]
    pub fn without_first_wait(mut self) -> Self {
        self.pauses.remove(&self.remaining.start);
        self
    }

    /// Returns the command with this index as it would run now.
    pub(crate) fn preview_line(
        &self,
        index: usize,
        adapter: &Adapter,
        session: &Session,
    ) -> String {
        let context = Context {
            session,
            shell: &self.shell,
            step: &self.steps[index],
            later_steps: &self.steps[index + 1..],
            choices: &self.choices,
            pending_variables: &BTreeSet::new(),
        };
        adapter.clone().rewrite(&context).0
    }

    /// Replaces the author's `value` with `replacement` instead of the adapter's proposal.
    pub fn choose(&mut self, value: &str, replacement: &str) {
        self.choices
            .insert(value.to_owned(), replacement.to_owned());
    }

    /// Returns the shell in which the commands currently run.
    pub fn shell(&self) -> &str {
        &self.shell
    }

    pub const fn mode(&self) -> Mode {
        self.mode
    }

    /// Returns the command with this index in [`Article::steps`].
    pub fn step(&self, index: usize) -> Option<&PlannedCommand> {
        self.steps.get(index)
    }

    /// Returns the number of commands that have not started.
    pub fn queued_count(&self) -> usize {
        self.remaining.len() - usize::from(matches!(self.stage, Stage::Running(_)))
    }

    /// Returns the commands that have not started, with the substitutions that are known so far.
    pub fn queued_lines(&self, adapter: &Adapter, session: &Session) -> Vec<String> {
        let (mut adapter, mut lines) = (adapter.clone(), Vec::new());
        for index in self.remaining.end - self.queued_count()..self.remaining.end {
            let step = &self.steps[index];
            let context = Context {
                session,
                shell: &self.shell,
                step,
                later_steps: &self.steps[index + 1..],
                choices: &self.choices,
                pending_variables: &BTreeSet::new(),
            };
            lines.push(adapter.rewrite(&context).0);
            lines.extend(step.command.typed.iter().cloned());
        }
        lines
    }

    /// Returns how long the current command has been running.
    pub fn running_time(&self, now: Micros) -> Micros {
        now.since(self.started_at)
    }

    /// Returns how far time may advance before the next poll. The interval grows with the running
    /// time of a command, so that the gap to the next command stays small in comparison.
    pub fn poll_interval(&self, now: Micros) -> Micros {
        Micros(self.running_time(now).0 / 32).clamp(Micros::from_ms(1), Micros::from_ms(100))
    }

    /// Runs further commands before the next one of the article.
    pub(crate) fn insert_setup(&mut self, lines: &[String]) {
        self.setup.extend(lines.iter().cloned());
    }

    /// Continues in another shell if the current command has not exited by the next poll.
    pub const fn stop_waiting(&mut self) {
        self.is_blocked = true;
    }

    const fn is_paste(&self) -> bool {
        matches!(self.mode, Mode::Paste | Mode::PasteInOneShell)
    }

    /// Returns the next instruction. Do not poll again after `Abort` or `Done`.
    pub fn next_request(&mut self, adapter: &mut Adapter, session: &Session) -> RunnerRequest {
        loop {
            if let Stage::Running(_) = self.stage {
                return self.poll_command(adapter, session);
            }
            if self.remaining.is_empty() && self.setup.is_empty() {
                return RunnerRequest::Done;
            }
            if let Some(instruction) = self.acquire_shell(adapter, session) {
                return instruction;
            }
            self.started_at = session.now();
            if let Some(line) = self.setup.pop_front() {
                let shell = self.shell.clone();
                return RunnerRequest::Apply(Input::Submit { shell, line });
            }
            if let Some(instruction) = self.next_stage(adapter, session) {
                return instruction;
            }
        }
    }

    /// Returns `None` once `shell` is idle and the commands that copy the article's variables to it
    /// are queued.
    fn acquire_shell(&mut self, adapter: &mut Adapter, session: &Session) -> Option<RunnerRequest> {
        let is_new = self.cancellations.is_none();
        let is_occupied = match session.shell_state(&self.shell) {
            None | Some(ShellState::Idle) => false,
            Some(ShellState::Holding) => true,
            Some(ShellState::Running | ShellState::Reading) => {
                self.is_blocked || (is_new && !self.is_paste())
            }
        };
        self.is_blocked = false;
        if is_occupied && self.mode == Mode::Paste {
            // What is pasted belongs to the user, who continues in a copy of their shell.
            let (copy, name) = session.shell_copy(&self.shell);
            (self.shell, self.cancellations, self.was_opened) = (name, None, true);
            return Some(RunnerRequest::Apply(copy));
        }
        if is_occupied && self.mode != Mode::PasteInOneShell {
            (self.shell, self.cancellations, self.was_opened) =
                (self.spare_shell(session), None, false);
        }
        let was_opened = std::mem::replace(&mut self.was_opened, true);
        match session.shell_state(&self.shell) {
            None if was_opened => return Some(RunnerRequest::Abort),
            None => {
                return Some(RunnerRequest::Apply(Input::OpenShell {
                    name: self.shell.clone(),
                }));
            }
            Some(ShellState::Idle) => {}
            Some(_) => return Some(RunnerRequest::Wait),
        }
        let cancellations = session.cancellations(&self.shell);
        if let Some(before) = self.cancellations.replace(cancellations) {
            return (cancellations > before && self.is_paste()).then_some(RunnerRequest::Abort);
        }
        let previous = adapter
            .shells
            .continued_in
            .insert(self.first_shell.clone(), self.shell.clone());
        let previous = previous.as_ref().unwrap_or(&self.first_shell);
        // The shell that the user pastes into keeps its own variables.
        let is_users_choice = self.is_paste() && self.shell == self.first_shell;
        if *previous != self.shell && !is_users_choice {
            let copies = adapter.shells.copy_commands(session, previous, &self.shell);
            self.setup = copies.into_iter().chain(self.setup.drain(..)).collect();
        }
        None
    }

    /// Returns the name of an idle or new shell.
    fn spare_shell(&self, session: &Session) -> String {
        let shells = session.shells();
        let spare = match self.mode {
            Mode::Check => None,
            Mode::Embed => {
                let stem = self
                    .first_shell
                    .strip_suffix(" 1")
                    .unwrap_or(&self.first_shell);
                let mut names = (2..=shells.len() + 2).map(|number| format!("{stem} {number}"));
                names.find(|name| {
                    session
                        .shell_state(name)
                        .is_none_or(|state| state == ShellState::Idle)
                })
            }
            Mode::Paste | Mode::PasteInOneShell | Mode::Article => shells
                .into_iter()
                .filter(|shell| shell.kind == ShellKind::Etcdctl && shell.state == ShellState::Idle)
                .map(|shell| shell.name)
                .find(|name| *name != self.first_shell),
        };
        spare.unwrap_or_else(|| session.free_shell_name())
    }

    fn next_stage(&mut self, adapter: &mut Adapter, session: &Session) -> Option<RunnerRequest> {
        let index = self.remaining.start;
        let step = &self.steps[index];
        let context = Context {
            session,
            shell: &self.shell,
            step,
            later_steps: &self.steps[index + 1..],
            choices: &self.choices,
            pending_variables: &BTreeSet::new(),
        };
        match self.stage {
            Stage::Announce => {
                if let Some(program) = step.command.needs.clone() {
                    return Some(self.end_step(RunnerRequest::Skip(index, program)));
                }
                // What the later commands print depends on the wait too.
                let pause = self.pauses.get(&index);
                self.missed_wait |= pause.is_some_and(|pause| pause.exceeds_limit(session));
                if self.missed_wait {
                    let needs = crate::pause::NEEDS_LONG_WAIT.to_owned();
                    return Some(self.end_step(RunnerRequest::Skip(index, needs)));
                }
                self.stage = Stage::SetUp;
                return Some(RunnerRequest::Prepare(index));
            }
            Stage::SetUp => {
                self.setup.extend(adapter.setup_commands(&context));
                self.stage = Stage::Pause;
                let file = self.steps[index].go_file.as_ref()?;
                return Some(RunnerRequest::Apply(Input::File {
                    path: session.resolve_path(&self.shell, &file.name),
                    bytes: file.source.clone().into_bytes().into(),
                }));
            }
            Stage::Pause => {
                let for_lease = self.pauses.get(&index).and_then(|pause| {
                    let witness = find_witness(&self.steps, index);
                    let line = self.preview_line(witness, adapter, session);
                    pause.seconds_before(&self.steps[witness], &line, session, &self.shell)
                });
                let seconds = for_lease.max(self.seconds_to_settle(session));
                self.setup
                    .extend(seconds.map(|seconds| format!("sleep {seconds}")));
                self.stage = Stage::Start;
            }
            Stage::Start => {
                let (line, substitutions) = adapter.rewrite(&context);
                let outcome = Outcome {
                    step: index,
                    shell: self.shell.clone(),
                    line,
                    first_line: session.next_line_number(&self.shell),
                    substitutions,
                    ..Outcome::default()
                };
                return Some(self.start_command(outcome, adapter, session));
            }
            Stage::Repeated(ref outcome) => {
                let report = RunnerRequest::Report(outcome.clone());
                return Some(self.end_step(report));
            }
            Stage::Running(_) => {}
        }
        None
    }

    /// Returns the time that passed for the author, who typed slowly, if the next command needs it.
    /// A script without output keeps its own timing after a fault.
    fn seconds_to_settle(&self, session: &Session) -> Option<u64> {
        let (earlier, step) = (
            &self.steps[..self.remaining.start],
            &self.steps[self.remaining.start],
        );
        let previous = earlier.last().map_or("", |step| &step.command.line);
        let follows_fault = previous.starts_with("sim ") || previous.starts_with("goreman ");
        let settles = follows_fault && (step.shows_output() || self.mode == Mode::Check);
        let changes_members = ["member add", "member remove"]
            .iter()
            .any(|verb| step.command.line.contains(verb));
        let until_healthy = HEALTHY_AFTER_SECS.saturating_sub(session.now().as_secs());
        (changes_members && until_healthy > 0)
            .then_some(until_healthy)
            .max(settles.then_some(SETTLE_SECS))
    }

    fn start_command(
        &mut self,
        outcome: Outcome,
        adapter: &mut Adapter,
        session: &Session,
    ) -> RunnerRequest {
        let line = outcome.line.clone();
        // A skipped assignment would leave an older value in force, so the shell rejects it instead.
        if let Some(placeholder) = paste::find_placeholders(&line).into_iter().next()
            && !(self.is_paste() && is_assignment(line.trim_start_matches("export ").as_bytes()))
        {
            return self.end_step(RunnerRequest::Skip(
                outcome.step,
                format!("a value for {}", &line[placeholder]),
            ));
        }
        // An article repeats a command to show what its terminal has printed since.
        let step = &self.steps[outcome.step];
        if step.shows_output()
            && let Some((shell, first_line)) = adapter.shells.find_repeated(&line, step, session)
        {
            let interrupt = step.is_interrupted.then(|| Input::Interrupt {
                shell: shell.clone(),
            });
            let outcome = Outcome {
                shell,
                first_line,
                is_running: true,
                ..outcome
            };
            let Some(interrupt) = interrupt else {
                return self.end_step(RunnerRequest::Report(outcome));
            };
            self.stage = Stage::Repeated(outcome);
            return RunnerRequest::Apply(interrupt);
        }
        adapter
            .shells
            .record_start(&self.shell, &line, step, outcome.first_line);
        (self.linger_until, self.interrupted_at) = (None, None);
        if step.go_file.is_some() || step.is_interrupted {
            self.older_leases = session
                .leases()
                .leases
                .iter()
                .map(|lease| lease.id)
                .collect();
        }
        self.stage = Stage::Running(outcome);
        RunnerRequest::Run(line)
    }

    /// Stays with a Go program or an interrupted command for as long as the author did, and then sends
    /// the author's `^C`. Returns `None` for other commands, and afterward.
    fn linger(&mut self, session: &Session) -> Option<RunnerRequest> {
        let Stage::Running(outcome) = &self.stage else {
            return None;
        };
        let step = &self.steps[outcome.step];
        let (now, is_go) = (session.now(), step.go_file.is_some());
        let may_never_exit = match session.shell_state(&self.shell)? {
            ShellState::Idle | ShellState::Reading => return None,
            ShellState::Holding => true,
            ShellState::Running => {
                self.linger_until.is_some()
                    || (is_go || step.command.holds) && self.running_time(now) >= BLOCKED_AFTER
            }
        };
        if !may_never_exit || self.is_blocked || !(is_go || step.is_interrupted) {
            return None;
        }
        let until = *self.linger_until.get_or_insert_with(|| {
            linger::find_end(
                session,
                step,
                outcome,
                step.is_interrupted,
                &self.older_leases,
            )
        });
        if now < until {
            return Some(RunnerRequest::Wait);
        }
        if step.is_interrupted && self.interrupted_at.is_none() {
            self.interrupted_at = Some(now);
            let shell = self.shell.clone();
            return Some(RunnerRequest::Apply(Input::Interrupt { shell }));
        }
        // A program may clean up before it exits, or ignore the signal.
        if self
            .interrupted_at
            .is_some_and(|time| now.since(time) < BLOCKED_AFTER)
        {
            return Some(RunnerRequest::Wait);
        }
        self.is_blocked = true;
        None
    }

    fn poll_command(&mut self, adapter: &mut Adapter, session: &Session) -> RunnerRequest {
        if let Some(instruction) = self.linger(session) {
            return instruction;
        }
        let (step, is_paste) = (&self.steps[self.remaining.start], self.is_paste());
        let Stage::Running(outcome) = &mut self.stage else {
            return RunnerRequest::Wait;
        };
        let (shell, elapsed) = (self.shell.clone(), session.now().since(self.started_at));
        let is_interactive = !step.command.typed.is_empty();
        let answers = !is_paste
            && (self.mode != Mode::Embed || step.shows_output())
            && !step.is_interactive_watch();
        outcome.is_running = match session.shell_state(&shell) {
            None | Some(ShellState::Idle) => false,
            Some(ShellState::Holding) => true,
            Some(_) if self.is_blocked => true,
            Some(ShellState::Running) if step.command.holds && elapsed >= BLOCKED_AFTER => true,
            Some(ShellState::Reading)
                if outcome.input.is_empty() && (is_interactive || answers) =>
            {
                outcome.input = if is_interactive {
                    step.command.typed.clone()
                } else {
                    let login = session.variable(&shell, "ETCDCTL_USER");
                    passwords::answers(&self.steps, outcome.step, login.as_deref())
                };
                let text = outcome.input.join("\n") + "\n";
                return RunnerRequest::Apply(Input::Stdin { shell, text });
            }
            Some(ShellState::Reading) if elapsed < INPUT_TIME => return RunnerRequest::Wait,
            Some(ShellState::Reading) if is_interactive || step.command.holds => true,
            Some(ShellState::Reading) if answers => {
                self.started_at = session.now();
                return RunnerRequest::Apply(Input::EndOfInput { shell });
            }
            Some(ShellState::Reading) if !is_paste => true,
            Some(ShellState::Running | ShellState::Reading) => return RunnerRequest::Wait,
        };
        let mut outcome = std::mem::take(outcome);
        self.is_blocked = outcome.is_running;
        if grants_lease(&outcome.line) {
            adapter.note_newest_lease(session);
        }
        if self.mode != Mode::Check && !outcome.is_running && !step.printed.is_empty() {
            let output = read_output(session, &shell, outcome.first_line);
            let mut comparison = step.compare(&output, false);
            adapter.learn(&outcome.line, &mut comparison);
            adapter.learn_grant(step, &output);
            outcome.differs = !comparison.has_no_differences();
        }
        if let Some(file) = &self.steps[outcome.step].go_file {
            let output = read_output(session, &shell, outcome.first_line);
            outcome.is_invalid_go = go_blocks::compile_error(&file.name, &output).is_some();
        }
        self.end_step(RunnerRequest::Report(outcome))
    }

    fn end_step(&mut self, instruction: RunnerRequest) -> RunnerRequest {
        self.remaining.start += 1;
        self.stage = Stage::Announce;
        instruction
    }
}
