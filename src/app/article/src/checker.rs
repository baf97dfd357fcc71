//! Runs an article's commands in order, in a simulation created for that article.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;

use super::{
    Adapter, Advice, Difference, Mode, Outcome, Runner, RunnerRequest, SkipReason, Substitution,
    access::expanded_variables,
    adapter::assigned_variables,
    compare::Comparison,
    evaluate::read_output,
    pause::{MAX_WAIT_SECS, seconds_to_expiries},
    plan::Article,
};
use session::{Input, Refusal, Session, Ticket, view::Hint};
use sim::Config;
use units::{Micros, Release};

/// The name of the session file that holds the article's text.
pub const ARTICLE_FILE: &str = "article.md";

const COMMAND_PAUSE: Micros = Runner::COMMAND_PAUSE;

/// The simulated time after which a running command is interrupted.
const COMMAND_TIMEOUT: Micros = Micros::from_secs(400);

/// The simulated time after which a setup command is left running. It exceeds the longest pause.
const SETUP_TIMEOUT: Micros = Micros::from_secs(MAX_WAIT_SECS + 10);

/// The simulated time after which an infinite loop such as `while true` is interrupted.
const INFINITE_LOOP_TIMEOUT: Micros = Micros::from_secs(2);

/// The number of polls after which a running command is interrupted.
const MAX_POLLS_PER_COMMAND: u32 = 60_000;

/// The number of polls after which a command counts as busy, like `check perf`. From then on, each
/// poll advances time by a fixed interval instead of one event.
const BUSY_POLL_THRESHOLD: u32 = 2_000;
const BUSY_POLL_INTERVAL: Micros = Micros::from_ms(20);

/// The time that the cluster gets to settle after the last command.
const SETTLE_TIME: Micros = Micros::from_secs(3);

/// The exit code after Ctrl-C.
const INTERRUPTED: i32 = 130;

/// The maximum number of blocking commands, such as watches, that are left running in their own
/// shells.
const MAX_BLOCKING_COMMANDS: usize = 40;

/// Runs an article's commands in a simulated cluster and compares their output with the output that
/// the article shows.
#[derive(Clone, Debug)]
pub struct ArticleChecker {
    pub(super) article: Article,
    pub(super) session: Session,
    pub(super) adapter: Adapter,
    pub(super) runner: Runner,
    pub(super) runs: Vec<CommandRun>,
    /// By the index of the command whose output is right only after the wait.
    pub(super) missing_waits: BTreeMap<usize, MissingWait>,
    /// The indexes of the steps that only show a command's syntax.
    pub(super) usage_lines: BTreeSet<usize>,
    current: Option<RunningCommand>,
    /// The commands that were left running, whose output is evaluated at the end.
    blocking: Vec<Outcome>,
    has_injected_fault: bool,
    finished: bool,
}

/// The outcome of running one of the article's commands.
#[derive(Clone, Debug, Default)]
pub(super) struct CommandRun {
    /// The command line as it was run, after substitutions.
    pub(super) command_line: String,
    pub(super) substitutions: Vec<Substitution>,
    /// Whether the command was left running, so that later commands used another shell.
    #[cfg(test)]
    pub(super) has_own_shell: bool,
    /// The lines that were typed into the command's stdin.
    pub(super) stdin_lines: Vec<String>,
    /// For a watch, the length of its output when the article showed it last and now.
    pub(super) watch_offsets: Vec<usize>,
    pub(super) output: Vec<String>,
    pub(super) exit: Option<i32>,
    /// Whether the shell or the session rejected the command.
    pub(super) rejected: bool,
    /// The session's explanation of what went wrong, with a corrected command if it has one.
    pub(super) hint: Option<Hint>,
    /// The program, file or other resource that the command needs and only the author's environment
    /// has.
    pub(super) missing_requirement: Option<String>,
    pub(super) skip_reason: Option<SkipReason>,
    /// The seconds from the end of the command until the last lease would expire.
    pub(super) seconds_to_last_expiry: Option<u64>,
    pub(super) comparison: Comparison,
    /// A variable that the command expands, and that had no value.
    pub(super) unset_variable: Option<String>,
    /// Whether every member was running when the command ended, and no fault had been injected.
    pub(super) is_cluster_whole: bool,
    /// The error of a whole Go program that real Go would reject too.
    pub(super) go_error: Option<String>,
    /// A row of the article's output that is wrong on any cluster, with its zero-based line.
    pub(super) contradiction: Option<(usize, Difference)>,
    pub(super) done: bool,
}

impl CommandRun {
    pub(super) fn printed_error(&self) -> bool {
        self.error_line().is_some()
    }

    /// Returns the first error message, which may follow prompts, warnings and other output.
    pub(super) fn error_line(&self) -> Option<&String> {
        let errors = [
            "Error",
            "error: unable",
            "panic: ",
            "curl: (",
            r#"{"level":"fatal""#,
        ];
        self.output
            .iter()
            .find(|row| errors.iter().any(|start| row.starts_with(start)))
    }

    /// Whether some part of the command did not do its work. An interrupted command has not failed.
    pub(super) fn has_failed(&self) -> bool {
        let was_interrupted = self.exit == Some(INTERRUPTED);
        self.rejected
            || (!was_interrupted
                && (self.printed_error() || self.exit.is_some_and(|code| code != 0)))
    }
}

/// A wait that the article lacks. The check continues as if it were there.
#[derive(Clone, Debug)]
pub(super) struct MissingWait {
    /// The zero-based line of the advice, and the advice.
    pub(super) advice: (usize, Advice),
    /// The comparison of the output without the wait.
    pub(super) comparison: Comparison,
}

/// A command that has been started and whose output hasn't been evaluated yet.
#[derive(Clone, Debug)]
struct RunningCommand {
    /// The command line, which a trial may have changed.
    line: String,
    skip_reason: Option<SkipReason>,
    unset_variable: Option<String>,
    ticket: Result<Ticket, Refusal>,
    deadline: Micros,
    polls: u32,
    was_interrupted: bool,
    /// Whether the command is meant to run until it is interrupted.
    is_endless_loop: bool,
}

/// Creates a session with a fresh three-member cluster, or a Kubernetes control plane node if the
/// article needs one. The cluster token is set to `ARTICLE_FILE`, which identifies the session as
/// created for an article.
fn new_session(article: &mut Article, release: Release) -> Session {
    let mut config = Config::tutorial();
    config.flags.release = release;
    if let Some((line, settings)) = &article.settings {
        match session::script::parse_config(&format!("release={} {settings}", release.name())) {
            Ok(chosen) => config = chosen,
            Err(error) => article.advice.push((*line, Advice::InvalidSettings(error))),
        }
    }
    if article.targets_control_plane {
        (config.kubeadm, config.members) = (true, vec![Config::control_plane_member()]);
    }
    ARTICLE_FILE.clone_into(&mut config.token);
    Session::with_ready_cluster(config)
}

/// Stores the article's text as a file in the session.
fn store_article_file(session: &mut Session, text: &str) -> Result<(), Refusal> {
    session.apply_input(Input::File {
        path: ARTICLE_FILE.to_owned(),
        bytes: text.as_bytes().to_vec().into(),
    })
}

impl ArticleChecker {
    /// Creates a session in which the user can read an article and try its commands.
    ///
    /// # Errors
    /// Fails if the text is too large for a session file.
    pub fn open_session(text: &str, release: Release) -> Result<Session, Refusal> {
        let mut session = new_session(&mut Article::parse(text), release);
        store_article_file(&mut session, text)?;
        Ok(session)
    }

    /// Parses an article and creates a simulation of the given etcd release to check it in.
    #[must_use]
    pub fn new(text: &str, release: Release) -> Self {
        let mut article = Article::parse(text);
        let mut session = new_session(&mut article, release);
        // An article that is too large to store as a file can still be checked.
        drop(store_article_file(&mut session, text));
        let mut usage_lines = BTreeSet::new();
        for (index, placeholder) in article.find_usage_lines() {
            article.steps[index].command.needs = Some(format!("a value for {placeholder}"));
            usage_lines.insert(index);
        }
        let front = session.shells().first().map(|shell| shell.name.clone());
        Self {
            runner: Runner::new(&article, &front.unwrap_or_default(), Mode::Check),
            article,
            session,
            adapter: Adapter::default(),
            runs: Vec::new(),
            missing_waits: BTreeMap::new(),
            usage_lines,
            current: None,
            blocking: Vec::new(),
            has_injected_fault: false,
            finished: false,
        }
    }

    /// Returns the text of the article that a session was created for, or `None` if it is not an
    /// article session.
    pub fn article_text_of(session: &Session) -> Option<Bytes> {
        let named = session.world().config().token == ARTICLE_FILE;
        named.then(|| session.files().read(ARTICLE_FILE.as_bytes()).ok())?
    }

    /// Returns the parsed article.
    pub const fn article(&self) -> &Article {
        &self.article
    }

    /// Returns the session in which the commands run.
    pub const fn session(&self) -> &Session {
        &self.session
    }

    /// Returns the number of commands processed so far, not counting the one in progress.
    pub const fn completed_count(&self) -> usize {
        self.runs.len()
    }

    /// Whether all commands have run and all verdicts are final.
    pub const fn is_finished(&self) -> bool {
        self.finished
    }

    /// Advances the check by at most `max_steps` steps. Returns `true` if work remains.
    pub fn run_steps(&mut self, max_steps: u32) -> bool {
        for _ in 0..max_steps {
            if self.finished {
                return false;
            }
            self.step_once();
        }
        !self.finished
    }

    fn step_once(&mut self) {
        match self.runner.next_request(&mut self.adapter, &self.session) {
            RunnerRequest::Apply(input) => self.apply_input(input),
            RunnerRequest::Prepare(step) => {
                self.advance_time(COMMAND_PAUSE);
                self.mark_watch_offsets(step);
                self.set_up_keys(step);
            }
            RunnerRequest::Run(line) => self.start_command(line),
            RunnerRequest::Wait => self.wait(),
            RunnerRequest::Report(outcome) => self.record_outcome(outcome),
            RunnerRequest::Skip(_, requirement) => self.skip_command(requirement),
            RunnerRequest::Abort | RunnerRequest::Done => self.finish(),
        }
    }

    /// A watch's separate output may show only the events of the block above it, as a page does.
    fn mark_watch_offsets(&mut self, next: usize) {
        let steps = &self.article.steps;
        if next > 0 && steps[next - 1].block == steps[next].block {
            return;
        }
        for outcome in &self.blocking {
            let shown_at = steps[outcome.step].printed.first().map_or(0, |row| row.0);
            if shown_at > steps[next].line {
                let printed = read_output(&self.session, &outcome.shell, outcome.first_line);
                self.runs[outcome.step].watch_offsets = vec![printed.len()];
            }
        }
    }

    fn apply_input(&mut self, input: Input) {
        // An action that no longer applies can safely be ignored.
        drop(self.session.apply_input(input));
    }

    /// Advances simulated time by `span`.
    pub(super) fn advance_time(&mut self, span: Micros) {
        self.session.advance(span);
    }

    /// Advances simulated time to the next event, but by no more than `COMMAND_PAUSE`.
    pub(super) fn advance_to_next_event(&mut self) {
        let next = self.session.next_event_time().unwrap_or_default();
        let span = next.since(self.session.now()).max(Micros(1));
        self.advance_time(span.min(COMMAND_PAUSE));
    }

    fn skip_command(&mut self, requirement: String) {
        self.runs.push(CommandRun {
            missing_requirement: Some(requirement),
            done: true,
            ..CommandRun::default()
        });
    }

    fn start_command(&mut self, mut line: String) {
        let ended_lease = self
            .adapter
            .replaced_lease
            .take()
            .map(SkipReason::EndedLease);
        let skip_reason = ended_lease.or_else(|| self.reconcile_with_output(&mut line));
        let loops = ["while true", "while :", "while sleep", "for ((;;))"];
        let is_loop = loops.iter().any(|head| line.contains(head));
        let timeout = if is_loop {
            INFINITE_LOOP_TIMEOUT
        } else {
            COMMAND_TIMEOUT
        };
        let unset_variable = expanded_variables(&line).into_iter().find(|name| {
            let value = self.session.variable(self.runner.shell(), name);
            value.is_none_or(|value| value.is_empty())
                && assigned_variables(&line).all(|assigned| assigned != name)
                && !["RANDOM", "SECONDS", "HOME", "PWD", "PATH"].contains(&name.as_str())
        });
        let ticket = self.session.exec(self.runner.shell(), &line, None);
        if let Some(seconds) = self.article.steps[self.runs.len()].wait {
            self.advance_time(Micros::from_secs(seconds));
        }
        self.current = Some(RunningCommand {
            ticket,
            line,
            skip_reason,
            unset_variable,
            deadline: self.session.now() + timeout,
            polls: 0,
            was_interrupted: false,
            is_endless_loop: is_loop,
        });
    }

    /// Advances time for the running command, or interrupts it if it has run for too long.
    fn wait(&mut self) {
        let now = self.session.now();
        let Some(running) = &mut self.current else {
            if self.runner.running_time(now) > SETUP_TIMEOUT {
                self.runner.stop_waiting();
            }
            return self.advance_time(self.runner.poll_interval(now));
        };
        running.polls += 1;
        if now >= running.deadline || running.polls > MAX_POLLS_PER_COMMAND {
            running.was_interrupted = true;
            self.runner.stop_waiting();
            let shell = self.runner.shell().to_owned();
            self.apply_input(Input::Interrupt { shell });
        } else if running.polls < BUSY_POLL_THRESHOLD {
            self.advance_to_next_event();
        } else {
            self.advance_time(BUSY_POLL_INTERVAL);
        }
    }

    fn record_outcome(&mut self, mut outcome: Outcome) {
        let cluster = self.session.cluster();
        self.has_injected_fault |= outcome.line.starts_with("sim ");
        let mut run = CommandRun {
            is_cluster_whole: cluster.voters_up == cluster.voters && !self.has_injected_fault,
            command_line: outcome.line.clone(),
            substitutions: outcome.substitutions.clone(),
            #[cfg(test)]
            has_own_shell: outcome.is_running,
            stdin_lines: outcome.input.clone(),
            seconds_to_last_expiry: seconds_to_expiries(&self.session).pop(),
            ..CommandRun::default()
        };
        // A repeated watch starts no command.
        let current = self.current.take();
        if let Some(current) = &current {
            run.command_line.clone_from(&current.line);
            run.skip_reason.clone_from(&current.skip_reason);
            run.unset_variable.clone_from(&current.unset_variable);
        }
        let was_interrupted = current
            .as_ref()
            .is_some_and(|current| current.was_interrupted);
        let was_cut_short = was_interrupted
            && current
                .as_ref()
                .is_some_and(|current| !current.is_endless_loop);
        match current.map(|current| current.ticket) {
            Some(Err(error)) => {
                (run.output, run.rejected, run.done) = (vec![error.to_string()], true, true);
                return self.runs.push(run);
            }
            Some(Ok(ticket)) if !was_interrupted => run.exit = self.session.exec_poll(&ticket).exit,
            _ => {}
        }
        self.runs.push(run);
        if outcome.is_running && !was_interrupted {
            return self.leave_running(outcome);
        }
        outcome.is_running = was_interrupted;
        self.evaluate_output(&outcome);
        // A command that waits for another terminal may have printed all that the article shows.
        let index = self.runs.len() - 1;
        if was_cut_short && !matches!(self.tentative_verdict(index), crate::Verdict::Equal(_)) {
            let limit = format!("more than {} simulated seconds", COMMAND_TIMEOUT.as_secs());
            self.runs[index].missing_requirement.get_or_insert(limit);
        }
    }

    /// Leaves a blocking command, such as a watch, running in its shell. Then runs any commands
    /// that the article tells the reader to type in another terminal.
    fn leave_running(&mut self, outcome: Outcome) {
        let shown_last = self
            .blocking
            .iter()
            .rfind(|other| other.shell == outcome.shell);
        if let Some(shown_last) = shown_last {
            let before = self.runs[shown_last.step].watch_offsets.last().copied();
            let now = read_output(&self.session, &outcome.shell, outcome.first_line).len();
            self.runs[outcome.step].watch_offsets = before.into_iter().chain([now]).collect();
        }
        self.runner
            .insert_setup(&self.article.steps[outcome.step].meanwhile);
        self.blocking.push(outcome);
        if self.blocking.len() > MAX_BLOCKING_COMMANDS {
            let oldest = self.blocking.remove(0);
            self.evaluate_output(&oldest);
            if self
                .blocking
                .iter()
                .all(|other| other.shell != oldest.shell)
            {
                self.apply_input(Input::CloseShell { name: oldest.shell });
            }
        }
    }

    /// A watch may show the deletion of a key whose lease has not expired yet. Lets it expire, and
    /// advises a wait above that output, or at the end if the output is beneath the watch itself.
    fn wait_for_shown_deletion(&mut self) {
        let steps = &self.article.steps;
        let Some(seconds) = seconds_to_expiries(&self.session).pop() else {
            return;
        };
        let mut later = None;
        let awaited = self.blocking.iter().find_map(|outcome| {
            let mut shown = steps[outcome.step].printed.iter();
            let (line, _) = shown.find(|(_, row)| row.contains("DELETE"))?;
            let compare = |session: &Session| {
                self.best_comparison(
                    outcome,
                    &read_output(session, &outcome.shell, outcome.first_line),
                )
            };
            let now = Some(compare(&self.session)).filter(|now| !now.has_no_differences())?;
            let later = later.get_or_insert_with(|| {
                let mut copy = self.session.clone();
                copy.advance(Micros::from_secs(seconds));
                copy
            });
            compare(later)
                .has_no_differences()
                .then_some((outcome.step, *line, now))
        });
        let Some((watch, shown_at, comparison)) = awaited else {
            return;
        };
        let above = (watch + 1..steps.len()).rfind(|at| steps[*at].line < shown_at);
        let (step, wait) = above
            .and_then(|at| Some((at, self.runs[at].seconds_to_last_expiry?)))
            .unwrap_or((steps.len() - 1, seconds + SETTLE_TIME.as_secs()));
        let advice = (steps[step].line, Advice::MissingFinalWait(wait));
        self.missing_waits
            .insert(watch, MissingWait { advice, comparison });
        self.advance_time(Micros::from_secs(seconds));
    }

    /// Evaluates the commands that are still running.
    fn finish(&mut self) {
        while self.runs.len() < self.article.steps.len() {
            self.skip_command("more shells than a session can have".to_owned());
        }
        self.advance_time(SETTLE_TIME);
        self.wait_for_shown_deletion();
        for outcome in std::mem::take(&mut self.blocking) {
            self.evaluate_output(&outcome);
        }
        self.withdraw_uncertain_findings();
        self.find_contradictions();
        let waits = self
            .missing_waits
            .iter()
            .filter(|(index, _)| self.runs[**index].skip_reason.is_none());
        self.article
            .advice
            .extend(waits.map(|(_, wait)| wait.advice.clone()));
        self.finished = true;
    }
}
