//! Routes terminal input in order: commands go to the session, and clock commands such as
//! `sim pause` go to the app's playback clock.
//!
//! The session queues commands for busy shells itself. Input waits here only behind something that
//! the app handles: a clock command, an editor or a download. Clock commands are not session
//! inputs. They never enter the journal, and their output is stored separately from the session's
//! transcript.

use std::{
    cell::{Cell, RefCell},
    collections::VecDeque,
    rc::Rc,
};

use wasm_bindgen_futures::spawn_local;
use yew::Callback;

use super::{
    DeferredAction, EditedFile, Goal, GoalRun, Host, Input, Navigation, PlaybackClock, Seek,
    Session, Speed,
    loops::{LoopKind, find_loop},
};
use session::{
    commands::{ClockCommand, parse_clock_command, parse_editor_command},
    view::{LineKind, ShellKind, ShellState},
};
use ui_base::{go, name_map::NameMap};
use units::Micros;

/// The virtual time after which "Run until response" gives up.
const RESPONSE_TIMEOUT: Micros = Micros::from_secs(60);
/// The number of queued commands at which the clock fast-forwards, because the user is unlikely to
/// be watching each response.
const FAST_FORWARD_QUEUE_LEN: usize = 2;
/// The running time after which a command stops being fast-forwarded, because it may never exit.
const FAST_FORWARD_TIMEOUT: Micros = Micros::from_secs(60);

/// The key prefix under which a shell's unstarted commands are saved with its draft.
pub(super) const INTERRUPTED_INPUT_PREFIX: &str = "queued/";

/// An item in the app's input queue for a shell.
#[derive(Clone, Debug)]
enum QueuedInput {
    Lines(String),
    /// A clock command, with the line as it was typed.
    ClockCommand(ClockCommand, String),
    /// A command that opens an editor: the editor and file names, and the line as it was typed.
    Edit((String, String), String),
    /// A comment that becomes a caption once the commands before it have run.
    Caption(String),
    /// Blocks the queue until the flag is set, which happens when the Go compiler's download ends.
    GoDownload(Rc<Cell<bool>>),
}

/// The unsubmitted text at each shell's prompt, keyed by shell name.
pub type Drafts = Rc<RefCell<NameMap<String>>>;

/// The per-shell terminal state that the app keeps outside the session: drafts, queued input,
/// app-printed lines and open editors.
#[derive(Debug, Default)]
pub(super) struct TerminalState {
    pub(super) drafts: Drafts,
    pub(super) runs: super::article_runs::ArticleRuns,
    queues: NameMap<VecDeque<QueuedInput>>,
    /// The value of [`Session::cancellations`] for each shell when its queue was last checked.
    cancellations: NameMap<u64>,
    pub(super) local_lines: VecDeque<super::LocalLine>,
    pub(super) next_local_line_id: u64,
    /// The file that is open in each shell's editor.
    pub(super) edited_files: NameMap<EditedFile>,
    pub(super) demonstration: Option<super::demonstration::OpenDemonstration>,
}

impl TerminalState {
    /// Creates a terminal state that contains only the given drafts.
    pub(super) fn new(drafts: Drafts) -> Self {
        Self {
            drafts,
            ..Self::default()
        }
    }

    /// Returns a copy of the drafts, plus the commands that the session has not received yet.
    pub(super) fn drafts_to_save(&self, session: &Session) -> Drafts {
        let text_of = |input: &QueuedInput| match input {
            QueuedInput::Lines(text)
            | QueuedInput::Caption(text)
            | QueuedInput::ClockCommand(_, text)
            | QueuedInput::Edit(_, text) => Some(text.clone()),
            QueuedInput::GoDownload(_) => None,
        };
        let queued = self
            .queues
            .iter()
            .map(|(shell, queue)| (shell.clone(), queue.iter().filter_map(text_of).collect()));
        let mut drafts = self.drafts.borrow().clone();
        for (shell, lines) in queued.chain(self.runs.queued_pastes(session)) {
            let saved = drafts.entry(&format!("{INTERRUPTED_INPUT_PREFIX}{shell}"));
            saved.extend(lines.iter().flat_map(|line| [line.as_str(), "\n"]));
        }
        Rc::new(RefCell::new(drafts))
    }
}

impl Host {
    /// Returns the commands that were still waiting for a shell when its session was saved.
    pub fn interrupted_input(&self, shell: &str) -> Option<String> {
        self.drafts()
            .borrow()
            .get(&format!("{INTERRUPTED_INPUT_PREFIX}{shell}"))
            .cloned()
    }

    pub fn discard_interrupted_input(&self, shell: &str) {
        self.drafts()
            .borrow_mut()
            .remove(&format!("{INTERRUPTED_INPUT_PREFIX}{shell}"));
    }

    /// Queues lines in a shell, each to run after the previous one has finished. If the session is
    /// rewound, a new branch is forked first and the clock stays paused. Lines that are all clock
    /// commands, such as `sim pause`, cause no fork.
    pub fn type_lines(&self, shell: &str, lines: impl IntoIterator<Item = String>) {
        let lines: Vec<String> = lines.into_iter().collect();
        self.close_explanation();
        if self.forward_commands(&lines) {
            return;
        }
        if self.read(Session::is_in_past)
            && !lines.iter().all(|line| parse_clock_command(line).is_some())
        {
            self.fork();
        }
        if !lines.iter().all(|line| parse_clock_command(line).is_some()) {
            self.record_default_endpoints(shell);
        }
        self.enqueue_lines(shell, lines);
        self.process_input_queues();
        self.notify_changed();
        self.request_frame();
    }

    /// Runs lines that the user entered in `shell`, or in a copy if a job has taken it. While rewound,
    /// they wait for the user to agree to a fork, unless all are clock commands.
    pub fn run_or_defer(&self, shell: &str, lines: Vec<String>) {
        if self.read(Session::is_in_past)
            && !lines.iter().all(|line| parse_clock_command(line).is_some())
        {
            let shell = shell.to_owned();
            return self.defer_until_fork(DeferredAction::Lines { shell, lines });
        }
        self.type_lines(&self.shell_for_typed_input(shell), lines);
    }

    /// Adds a comment as a caption, after the commands that were typed before it.
    pub fn type_caption(&self, shell: &str, line: &str) {
        if self.read(Session::is_in_past) {
            return self.write_typed_caption(line);
        }
        self.drop_canceled_input(shell);
        let caption = QueuedInput::Caption(line.to_owned());
        (self.inner.typed.borrow_mut().queues.entry(shell)).push_back(caption);
        self.process_input_queues();
        self.notify_changed();
    }

    pub(super) fn enqueue_lines(&self, shell: &str, lines: Vec<String>) {
        self.drop_canceled_input(shell);
        let download = self.needs_go_download(shell, &lines.join("\n"));
        let download = download.then(|| self.start_go_download());
        let queues = &mut self.inner.typed.borrow_mut().queues;
        queues
            .entry(shell)
            .extend(download.into_iter().chain(split_at_app_commands(lines)));
    }

    /// Returns whether the app is still handling earlier input for a shell.
    pub(super) fn is_app_handling_input(&self, shell: &str) -> bool {
        let typed = self.inner.typed.borrow();
        typed
            .queues
            .get(shell)
            .is_some_and(|queue| !queue.is_empty())
            || typed.edited_files.get(shell).is_some()
            || self.is_running_ahead()
    }

    /// Returns whether `sim run` is advancing time.
    fn is_running_ahead(&self) -> bool {
        let clock = self.inner.clock.borrow();
        clock
            .goal_run
            .as_ref()
            .is_some_and(|run| run.goal == Goal::Time)
    }

    /// Clears the app's queue for a shell if the session has canceled its own queue since the last
    /// check.
    fn drop_canceled_input(&self, shell: &str) {
        let count = self.read(|session| session.cancellations(shell));
        let mut typed = self.inner.typed.borrow_mut();
        let seen = std::mem::replace(typed.cancellations.entry(shell), count);
        if count > seen
            && typed
                .queues
                .get(shell)
                .is_some_and(|queue| !queue.is_empty())
        {
            typed.queues.remove(shell);
            drop(typed);
            self.print_skipped_note(shell);
        }
    }

    /// Returns whether the Go compiler must be downloaded before `shell` can run `lines`.
    pub fn needs_go_download(&self, shell: &str, lines: &str) -> bool {
        let shells = self.read(Session::shells);
        let mut named = shells.iter().filter(|candidate| candidate.name == shell);
        let is_go = named.any(|shell| shell.kind == ShellKind::Go);
        go::needs_loading_for(lines) || (is_go && go::needs_loading())
    }

    /// Starts downloading the Go compiler, and returns a queue item that blocks until the download
    /// ends.
    fn start_go_download(&self) -> QueuedInput {
        let (host, done) = (self.clone(), Rc::new(Cell::new(false)));
        let fetched = done.clone();
        spawn_local(async move {
            go::load_runner().await;
            done.set(true);
            host.process_input_queues();
            host.notify_changed();
            host.request_frame();
        });
        QueuedInput::GoDownload(fetched)
    }

    /// Runs one command as [`Self::run_lines`] does.
    pub fn run_line(&self, line: &str) {
        self.run_lines(vec![line.to_owned()]);
    }

    /// Returns a callback that passes its argument to `run_line`.
    pub fn make_run_line_callback(&self) -> Callback<&'static str> {
        let host = self.clone();
        Callback::from(move |line: &'static str| host.run_line(line))
    }

    /// Runs commands from a menu in the first idle shell. If no shell is idle, fault commands are
    /// applied directly and the rest use a second shell. While rewound, the commands wait for the
    /// user to agree to a fork, unless all are clock commands.
    pub fn run_lines(&self, lines: Vec<String>) {
        if self.forward_commands(&lines) {
            return;
        }
        let shells = self.read(Session::shells);
        let idle = shells.iter().find(|shell| shell.state == ShellState::Idle);
        let only_clock_commands = lines.iter().all(|line| parse_clock_command(line).is_some());
        if self.read(Session::is_in_past) && !only_clock_commands {
            // A menu action must not fork without the user's confirmation.
            let shell = idle
                .or(shells.first())
                .map_or_else(String::new, |idle| idle.name.clone());
            return self.defer_until_fork(DeferredAction::Lines { shell, lines });
        }
        if (idle.is_none() || !self.has_named_shells()) && !self.are_all_fault_commands(&lines) {
            return self.type_lines(&self.show_available_shell(), lines);
        }
        // The console shows a fault as the user's command, unless it would have to wait.
        let own = self.read(|session| session.prompt_shell().to_owned());
        let is_free = |session: &Session| {
            session.shell_state(&own) == Some(ShellState::Idle) || session.keeps_running(&own)
        };
        if self.keeps_prompt_free() && self.read(is_free) {
            return self.type_lines(&self.show_available_shell(), lines);
        }
        if let Some(shell) = idle.filter(|_| !self.keeps_prompt_free()) {
            return self.type_lines(&shell.name, lines);
        }
        for line in lines {
            for fault in self
                .read(|session| session.parse_faults(&line))
                .unwrap_or_default()
            {
                self.apply(Input::Fault(fault));
            }
        }
    }

    /// Returns the unsubmitted text at the active session's prompts.
    pub fn drafts(&self) -> Drafts {
        self.inner.typed.borrow().drafts.clone()
    }

    /// Returns the number of commands queued for a shell, in the app and in the session combined.
    pub fn queued_command_count(&self, shell: &str) -> usize {
        let queued_in_app = self
            .inner
            .typed
            .borrow()
            .queues
            .get(shell)
            .map_or(0, VecDeque::len);
        queued_in_app
            + self.runner_queue_len(shell)
            + self.read(|session| session.queued_command_count(shell))
    }

    /// Drops the commands that were typed ahead in any shell, so that they do not run after an undo.
    pub fn discard_queued_commands(&self) {
        self.inner.typed.borrow_mut().queues = NameMap::default();
        self.stop_runners(|_| true);
    }

    /// Sends Ctrl-C to a shell and drops its queued input, as a terminal does.
    pub fn interrupt(&self, shell: &str) {
        self.inner.typed.borrow_mut().queues.remove(shell);
        self.stop_runners(|runner| runner.shell() == shell);
        self.apply(Input::Interrupt {
            shell: shell.to_owned(),
        });
    }

    /// Returns whether a shell has enough queued commands that time should advance as fast as
    /// possible.
    pub(super) fn should_fast_forward_queue(&self) -> bool {
        if !self.inner.clock.borrow().is_advancing() {
            return false;
        }
        let shells = self.read(Session::shells);
        let mut running = shells
            .iter()
            .filter(|shell| shell.state == ShellState::Running);
        running.any(|shell| {
            let ran = shell
                .since
                .map_or(FAST_FORWARD_TIMEOUT, |since| self.now().since(since));
            shell.queued + self.runner_queue_len(&shell.name) >= FAST_FORWARD_QUEUE_LEN
                && ran < FAST_FORWARD_TIMEOUT
        })
    }

    /// Runs all queued input that is ready, in every shell.
    pub(super) fn process_input_queues(&self) {
        self.drain_input_queues();
        while self.step_runners() {
            self.drain_input_queues();
        }
    }

    fn drain_input_queues(&self) {
        let names = self.inner.typed.borrow().queues.names();
        for shell in names {
            while let Some(input) = self.pop_ready_input(&shell) {
                match input {
                    QueuedInput::GoDownload(_) => {}
                    QueuedInput::Lines(lines) => self.submit_to_session(&shell, lines),
                    QueuedInput::ClockCommand(command, line) => {
                        self.echo_and_run_clock_command(&shell, command, &line);
                    }
                    QueuedInput::Caption(line) => self.write_typed_caption(&line),
                    QueuedInput::Edit(file, line) => self.open_editor(&shell, &line, file),
                }
            }
        }
    }

    /// Removes and returns a shell's next queued input if it is ready to run.
    ///
    /// Ordinary commands don't need an idle shell, because the session queues them. Neither do
    /// clock commands while the simulation is paused, because only they can unblock the shell.
    fn pop_ready_input(&self, shell: &str) -> Option<QueuedInput> {
        self.drop_canceled_input(shell);
        let state = self.read(|session| session.shell_state(shell));
        let is_idle = state == Some(ShellState::Idle)
            && self.read(|session| session.queued_command_count(shell)) == 0;
        let runs_ahead = self.is_running_ahead();
        let is_blocked = self.is_blocked_by_pause(shell);
        let mut typed = self.inner.typed.borrow_mut();
        if state.is_none() {
            typed.queues.remove(shell);
            return None;
        }
        if typed.edited_files.get(shell).is_some() {
            return None;
        }
        let queue = typed.queues.get_mut(shell)?;
        let ready = match queue.front()? {
            QueuedInput::Lines(_) => true,
            QueuedInput::GoDownload(done) => done.get(),
            QueuedInput::ClockCommand(..) => is_idle || is_blocked,
            QueuedInput::Caption(_) => state != Some(ShellState::Running) || is_blocked,
            QueuedInput::Edit(..) => is_idle,
        };
        if runs_ahead || !ready {
            return None;
        }
        let input = queue.pop_front();
        if queue.is_empty() {
            typed.queues.remove(shell);
        }
        input
    }

    /// Submits command lines to the session. If the clock is running, it slows down for a single
    /// command's response. While stepping, the command waits.
    pub(super) fn submit_to_session(&self, shell: &str, lines: String) {
        if lines.contains(".go") {
            self.save_mentioned_programs(&lines);
        }
        self.round_up_to_millisecond();
        let (loop_kind, was_running) = (find_loop(&lines), self.is_command_running(shell));
        let input = Input::Submit {
            shell: shell.to_owned(),
            line: lines,
        };
        let result = self.inner.session.borrow_mut().apply_input(input.clone());
        if let Err(error) = result {
            return self.print_action_error(shell, error);
        }
        self.play_out(&input);
        if !self.is_command_running(shell) && !self.has_interactive_request() {
            return;
        }
        self.run_lesson_clock_for_command();
        if loop_kind == Some(LoopKind::Batch) && !was_running {
            self.inner.clock.borrow_mut().batch_loop = Some((shell.to_owned(), self.now()));
        } else if self.clock().is_advancing() {
            self.slow_down_for_command(shell);
        }
    }

    /// Returns whether the app has no queued input for any shell.
    pub(super) fn are_input_queues_empty(&self) -> bool {
        self.inner.typed.borrow().queues.iter().next().is_none() && !self.has_runner(|_| true)
    }

    /// Slows the clock down until the shell's command gets its response. Does nothing if auto
    /// slowdown is off, the command is a loop, more commands are queued, or a timed challenge is in
    /// progress.
    pub(super) fn slow_down_for_command(&self, shell: &str) {
        let now = self.now();
        let is_single_command = |session: &Session| {
            // A `sleep` sends nothing that slow motion would show.
            let is_sleep = |line: &str| line.starts_with("sleep ") && !line.contains([';', '&']);
            let is_sleep_or_loop = |input: &Input| matches!(input, Input::Submit { line, .. } if is_sleep(line) || find_loop(line).is_some());
            session.queued_command_count(shell) == 0
                && session.task().is_none()
                && !session.inputs().next_back().is_some_and(is_sleep_or_loop)
        };
        let should_slow = self.read(is_single_command) && self.runner_queue_len(shell) == 0;
        let mut clock = self.inner.clock.borrow_mut();
        if clock.auto_slow && should_slow {
            clock.slowed_for = Some((shell.to_owned(), now));
        }
    }

    /// Returns whether a command in `shell` can't finish because the simulation is paused.
    pub fn is_blocked_by_pause(&self, shell: &str) -> bool {
        !self.clock().is_advancing() && self.is_command_running(shell)
    }

    /// Advances time until the command in `shell` gets its response. A paused clock then pauses
    /// again.
    pub fn run_until_response(&self, shell: &str) {
        self.slow_down_for_command(shell);
        let goal = Goal::Response(shell.to_owned());
        let goal_run = GoalRun::new(goal, self.now(), RESPONSE_TIMEOUT);
        self.set_clock(|clock| clock.start_goal_run(goal_run));
    }

    /// Prints the command line in the transcript, then runs the clock command.
    fn echo_and_run_clock_command(&self, shell: &str, command: ClockCommand, line: &str) {
        self.print_line(shell, LineKind::Command, line);
        self.run_clock_command(shell, command);
        self.notify_changed();
    }

    /// Runs a clock command without printing its command line in the transcript.
    pub fn run_clock_command(&self, shell: &str, command: ClockCommand) {
        let now = self.now();
        match command {
            ClockCommand::Play => self.set_clock(PlaybackClock::play),
            ClockCommand::Pause => self.set_clock(PlaybackClock::pause),
            ClockCommand::Step => self.step(),
            ClockCommand::Speed(thousandths) => {
                self.set_clock(|clock| clock.speed = Speed(thousandths));
            }
            ClockCommand::Run(span) => self.set_clock(|clock| {
                clock.pause();
                clock.start_goal_run(GoalRun::new(Goal::Time, now, span).fast());
            }),
            ClockCommand::Bench { puts, in_flight } => self.spawn_benchmark(shell, puts, in_flight),
            ClockCommand::Back => self.seek(Seek::Back),
            ClockCommand::Seek(_)
            | ClockCommand::Now
            | ClockCommand::Fork(_)
            | ClockCommand::Branch(_)
            | ClockCommand::Rename(..)
            | ClockCommand::Delete(_) => {
                if let Some(action) = navigation_action(&command) {
                    self.navigate(action);
                }
            }
            ClockCommand::Branches => {
                for line in self.read(Session::format_branches).lines() {
                    self.print_line(shell, LineKind::Out, line);
                }
                self.notify_changed();
            }
        }
    }
}

/// Returns the action of a clock command that seeks to a given moment, or that acts on a branch.
pub fn navigation_action(command: &ClockCommand) -> Option<Navigation> {
    Some(match command.clone() {
        ClockCommand::Seek(time) => Navigation::Seek(Seek::To(time)),
        ClockCommand::Now => Navigation::Seek(Seek::Now),
        ClockCommand::Fork(name) => Navigation::Fork { name },
        ClockCommand::Branch(name) => Navigation::Switch { name },
        ClockCommand::Rename(from, to) => Navigation::RenameBranch { from, to },
        ClockCommand::Delete(name) => Navigation::DeleteBranch { name },
        _ => return None,
    })
}

/// Converts lines to queue items. Each clock or editor command becomes its own item, and
/// consecutive other lines are joined into one.
fn split_at_app_commands(lines: impl IntoIterator<Item = String>) -> Vec<QueuedInput> {
    let mut inputs: Vec<QueuedInput> = Vec::new();
    for line in lines {
        if let Some(command) = parse_clock_command(&line) {
            inputs.push(QueuedInput::ClockCommand(command, line));
        } else if let Some(file) = parse_editor_command(&line) {
            inputs.push(QueuedInput::Edit(file, line));
        } else if let Some(QueuedInput::Lines(text)) = inputs.last_mut() {
            text.push('\n');
            text.push_str(&line);
        } else {
            inputs.push(QueuedInput::Lines(line));
        }
    }
    inputs
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_between_clock_commands_are_grouped() {
        let lines = ["put a 1", "put b 2", "sim pause", "put c 3"];
        let inputs = split_at_app_commands(lines.map(str::to_owned));
        let shape: Vec<String> = inputs
            .into_iter()
            .map(|input| match input {
                QueuedInput::Lines(text) => text,
                QueuedInput::ClockCommand(_, line) => format!("clock: {line}"),
                QueuedInput::Edit(_, line) => format!("editor: {line}"),
                QueuedInput::Caption(line) => line,
                QueuedInput::GoDownload(_) => "a download".to_owned(),
            })
            .collect();
        assert_eq!(shape, ["put a 1\nput b 2", "clock: sim pause", "put c 3"]);
    }
}
