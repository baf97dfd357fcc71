//! Drives the [`Runner`]s of pasted text and of articles from the frame loop, so that their
//! commands run in the terminal at the clock's speed.

use super::{Host, Input, Session};
use article::{Adapter, Mode, Runner, RunnerRequest};
use session::{ALL_MEMBERS, view::LineKind};
use ui_base::prefs::Prefs;
use units::Micros;

/// A session's running pastes and articles, and what has been learned from earlier ones.
#[derive(Debug, Default)]
pub(super) struct ArticleRuns {
    adapter: Adapter,
    /// Oldest first. Only the oldest runner of each shell makes progress.
    runners: Vec<Runner>,
    /// Whether the user's shell returns to all members when the last paste has ended.
    restores_all_members: bool,
}

impl ArticleRuns {
    /// Returns the shell and the unstarted commands of each paste.
    pub(super) fn queued_pastes(&self, session: &Session) -> Vec<(String, Vec<String>)> {
        let pastes = self
            .runners
            .iter()
            .filter(|runner| matches!(runner.mode(), Mode::Paste | Mode::PasteInOneShell));
        pastes
            .map(|runner| {
                (
                    runner.shell().to_owned(),
                    runner.queued_lines(&self.adapter, session),
                )
            })
            .collect()
    }
}

impl Host {
    /// Calls `read` with the session and its adapter.
    pub fn read_adapter<T>(&self, read: impl FnOnce(&Adapter, &Session) -> T) -> T {
        let terminal = self.inner.typed.borrow();
        self.read(|session| read(&terminal.runs.adapter, session))
    }

    /// Changes the settings of the adapter that rewrites an article's commands.
    pub fn configure_adapter(&self, configure: impl FnOnce(&mut Adapter)) {
        configure(&mut self.inner.typed.borrow_mut().runs.adapter);
    }

    /// Polls a runner that the caller drives itself.
    pub fn poll_runner(&self, runner: &mut Runner) -> RunnerRequest {
        let mut terminal = self.inner.typed.borrow_mut();
        self.read(|session| runner.next_request(&mut terminal.runs.adapter, session))
    }

    /// Starts running commands in the terminal. A rewound session forks first, as it does for typing.
    pub fn start_runner(&self, runner: Runner) {
        if self.read(Session::is_in_past) {
            self.stop_rewound_runners();
            self.fork();
        }
        if runner.mode() != Mode::Article && self.will_use_all_members(runner.shell()) {
            self.use_one_member(runner.shell());
            self.inner.typed.borrow_mut().runs.restores_all_members = true;
        }
        self.inner.typed.borrow_mut().runs.runners.push(runner);
        self.process_input_queues();
        self.notify_changed();
        self.request_frame();
    }

    /// Tutorials are written for one endpoint: their output differs with several.
    fn use_one_member(&self, shell: &str) {
        let first = self
            .cluster()
            .members
            .first()
            .map(|member| member.client.clone());
        let fallback = self
            .read(Session::fallback_for_new_shell)
            .map(|other| other.endpoint);
        if let Some(endpoint) = fallback.or(first) {
            self.apply(Input::Endpoint {
                shell: shell.to_owned(),
                endpoint,
            });
        }
    }

    /// Drops the commands that the matching runners have not started.
    pub fn stop_runners(&self, matches: impl Fn(&Runner) -> bool) {
        let runners = &mut self.inner.typed.borrow_mut().runs.runners;
        runners.retain(|runner| !matches(runner));
    }

    pub fn has_runner(&self, matches: impl Fn(&Runner) -> bool) -> bool {
        self.inner.typed.borrow().runs.runners.iter().any(matches)
    }

    /// Returns the number of commands that runners have yet to start in `shell`.
    pub(super) fn runner_queue_len(&self, shell: &str) -> usize {
        let runners = &self.inner.typed.borrow().runs.runners;
        let in_shell = runners.iter().filter(|runner| runner.shell() == shell);
        in_shell.map(Runner::queued_count).sum()
    }

    /// Returns how far time may advance before a runner needs to be polled.
    pub(super) fn runner_poll_interval(&self) -> Option<Micros> {
        let runners = &self.inner.typed.borrow().runs.runners;
        runners
            .iter()
            .map(|runner| runner.poll_interval(self.now()))
            .min()
    }

    /// Carries out one instruction. Returns `false` if all runners are waiting.
    pub(super) fn step_runners(&self) -> bool {
        self.stop_rewound_runners();
        let shells = self.runner_shells();
        shells.iter().enumerate().any(|(index, shell)| {
            !shells[..index].contains(shell)
                && !self.is_app_handling_input(shell)
                && self.step_runner(index)
        })
    }

    fn runner_shells(&self) -> Vec<String> {
        let runners = &self.inner.typed.borrow().runs.runners;
        runners
            .iter()
            .map(|runner| runner.shell().to_owned())
            .collect()
    }

    /// The remaining commands depend on results that a rewind has undone.
    fn stop_rewound_runners(&self) {
        if self.read(Session::is_in_past) {
            for shell in self
                .runner_shells()
                .iter()
                .filter(|shell| self.runner_queue_len(shell) > 0)
            {
                self.print_skipped_note(shell);
            }
            self.stop_runners(|_| true);
        }
    }

    fn step_runner(&self, index: usize) -> bool {
        let mut terminal = self.inner.typed.borrow_mut();
        let ArticleRuns {
            adapter, runners, ..
        } = &mut terminal.runs;
        let runner = &mut runners[index];
        let instruction = self.read(|session| runner.next_request(adapter, session));
        let shell = runner.shell().to_owned();
        // An article's panel already marks the commands that cannot run.
        let reports_skips = runner.mode() != Mode::Article;
        let skipped = match &instruction {
            RunnerRequest::Skip(step, _) if reports_skips => {
                runner.step(*step).map(|step| step.title().to_owned())
            }
            _ => None,
        };
        if matches!(instruction, RunnerRequest::Abort | RunnerRequest::Done) {
            runners.remove(index);
        }
        let is_last = terminal.runs.runners.is_empty();
        let restores = is_last && std::mem::take(&mut terminal.runs.restores_all_members);
        drop(terminal);
        if restores {
            self.apply(Input::Endpoint {
                shell: shell.clone(),
                endpoint: ALL_MEMBERS.to_owned(),
            });
        }
        if let Some(line) = skipped {
            let note = (Prefs::load().language.strings().app.unfilled)(&line);
            self.print_line(&shell, LineKind::Note, &note);
        }
        match instruction {
            RunnerRequest::Wait => return false,
            RunnerRequest::Run(line) | RunnerRequest::Apply(Input::Submit { line, .. }) => {
                self.enqueue_lines(&shell, vec![line]);
            }
            RunnerRequest::Apply(action) => self.apply(action),
            RunnerRequest::Abort => {
                self.print_skipped_note(&shell);
                self.notify_changed();
            }
            RunnerRequest::Done => self.notify_changed(),
            _ => {}
        }
        true
    }

    /// Returns the name of the shell in which pasted commands would continue if `shell` were
    /// blocked by a long-running command.
    pub fn next_available_shell(&self, shell: &str) -> String {
        self.read(|session| session.shell_copy(shell)).1
    }
}
