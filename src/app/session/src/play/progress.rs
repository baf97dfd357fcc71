//! Runs a lesson: creates its session, submits its commands, and tracks the reader's progress.

use crate::model::ParsedCommand;
use crate::terminal::shell::SETUP_SHELL;
use crate::{
    Input, Refusal, Session, Status,
    analysis::MemberLog,
    play, script,
    terminal::transcript::Transcript,
    time::LeaseEvent,
    view::{Line, LineKind, ShellState},
};
use ctl::job::Signal;
use lesson::{
    LEASE, Lesson, LessonLine, Step, is_in_course, matches_command, parse_head,
    stored::current_name,
};
use sim::Config;
use units::{Arrange, FileError, LeaseId, Micros, StateHash};

/// The name of the session file that stores the text of a custom (not built-in) lesson.
pub const CUSTOM_LESSON_FILE: &str = "lesson.story";

/// The virtual time between checks for a finished command or step. The web app and the lesson
/// validator use the same interval, so that a lesson behaves the same in both.
pub const POLL_INTERVAL: Micros = Micros::from_ms(10);

/// The maximum virtual time to wait for each of the setup commands that run before a lesson's first
/// step.
const PRELUDE_COMMAND_TIMEOUT: Micros = Micros::from_secs(60);

/// The state of a lesson command that has been submitted to a shell.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExecutedCommand {
    /// The command as it was typed, with the lease ID filled in.
    pub text: String,
    /// Whether the command is still running. A command that merely stays open waiting for events,
    /// such as an established watch, counts as finished.
    pub runs: bool,
    /// Whether the command exited with an error.
    pub failed: bool,
}

/// Identifies the lesson that a session is running.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LessonSource {
    /// The name of a built-in lesson.
    Course(String),
    /// The text of a custom lesson.
    Own(String),
}

/// Returns the lesson's cluster configuration: the tutorial's, changed by the lesson's `world`
/// line. The cluster token is the lesson's name, which later identifies the session's lesson.
///
/// # Errors
/// Returns the invalid cluster setting.
pub fn config(lesson: &Lesson) -> Result<sim::Config, String> {
    let settings = &lesson.world;
    // Links to this lesson predate the use of the lesson name as the cluster token.
    if let Some(cuts) = settings.strip_prefix("article") {
        return Ok(Config {
            cuts_stall: script::parse_config(cuts)?.cuts_stall,
            ..Config::tutorial_with_article_start_time()
        });
    }
    let mut config = script::parse_config(settings)?;
    lesson.name.clone_into(&mut config.token);
    Ok(config)
}

fn is_article_cluster(config: &Config) -> bool {
    let article = Config::tutorial_with_article_start_time();
    (config.unix, &config.token) == (article.unix, &article.token)
}

/// Creates a session for this lesson and runs the lesson's setup commands (its prelude). Those
/// commands are recorded in the journal.
///
/// # Errors
/// Fails if the lesson's snapshot cannot be loaded, or the session rejects a command.
pub fn open(lesson: &Lesson) -> Result<Session, Refusal> {
    let config = config(lesson).unwrap_or_else(|_| Config::tutorial());
    let mut session = create_session(lesson, config)?;
    run_setup(&mut session, &lesson.prelude)?;
    Ok(session)
}

/// Creates a session with `config`, starting from the lesson's snapshot if it has one.
fn create_session(lesson: &Lesson, config: sim::Config) -> Result<Session, Refusal> {
    let mut session = create_cluster(lesson, config)?;
    for (name, source) in &lesson.own_programs {
        session.apply_input(Input::File {
            path: name.clone(),
            bytes: source.clone().into(),
        })?;
    }
    Ok(session)
}

fn create_cluster(lesson: &Lesson, config: sim::Config) -> Result<Session, Refusal> {
    let Some(database) = &lesson.database else {
        return Ok(Session::with_ready_cluster(config));
    };
    if database.bytes.is_empty() {
        let missing = FileError::NotFound;
        return Err(Refusal::File(database.file.clone(), missing));
    }
    let bytes = database.bytes.clone().into();
    Session::from_snapshot(config, &database.file, bytes)
}

/// Creates a session for a custom lesson and runs its prelude. The session stores the lesson's
/// source `text` as a file.
///
/// # Errors
/// Fails like `crate::play::open`, or if the text is too long.
pub fn open_custom(lesson: &Lesson, text: &str) -> Result<Session, Refusal> {
    let mut config = config(lesson).unwrap_or_else(|_| Config::tutorial());
    CUSTOM_LESSON_FILE.clone_into(&mut config.token);
    let mut session = create_session(lesson, config)?;
    session.apply_input(Input::File {
        path: CUSTOM_LESSON_FILE.to_owned(),
        bytes: text.as_bytes().to_vec().into(),
    })?;
    run_setup(&mut session, &lesson.prelude)?;
    Ok(session)
}

/// Runs a prelude's or a task's setup commands, closes the extra shells that they opened, and advances to the
/// next whole second.
pub(super) fn run_setup(session: &mut Session, lines: &[LessonLine]) -> Result<(), Refusal> {
    for line in lines {
        let shell = line.shell.as_deref().unwrap_or(SETUP_SHELL);
        let ticket = session.exec(shell, &line.text, None)?;
        let deadline = session.now() + PRELUDE_COMMAND_TIMEOUT;
        while session.exec_poll(&ticket).status == Status::Running && session.now() < deadline {
            session.advance(Micros::from_ms(1));
        }
    }
    let opened = session.shells().into_iter().skip(1);
    for name in opened.map(|shell| shell.name) {
        session.apply_input(Input::CloseShell { name })?;
    }
    // Start on a whole second, as a new cluster does.
    let second = Micros::from_secs(1).0;
    let to = Micros(session.now().0.div_ceil(second) * second);
    session.advance(to.since(session.now()));
    Ok(())
}

/// Returns the command with `$LEASE` replaced by the lease granted last. Returns `None` if the
/// command needs a lease and there is none.
pub fn text_with_lease(command: &LessonLine, session: &Session) -> Option<String> {
    if !command.text.contains(LEASE) {
        return Some(command.text.clone());
    }
    let lease = session.last_lease(Micros::ZERO)?;
    Some(command.text.replace(LEASE, &lease.to_string()))
}

/// Returns the inputs that run this lesson command. If the command names a shell, that shell
/// is opened or interrupted as needed. Otherwise the first shell that is not blocked is used,
/// or a new one. Returns an empty list if the command uses `$LEASE` and no lease exists.
pub fn inputs_for_command(command: &LessonLine, session: &Session) -> Vec<Input> {
    let Some(line) = text_with_lease(command, session) else {
        return Vec::new();
    };
    let (shell, mut inputs) = choose_shell(command, session);
    let shell = shell.unwrap_or_else(|| session.free_shell_name());
    if session.shell_state(&shell).is_none() {
        let name = shell.clone();
        inputs.push(Input::OpenShell { name });
    }
    inputs.push(Input::Submit { shell, line });
    inputs
}

/// Chooses the shell to run this command in. Returns the shell's name (`None` if a new shell is
/// needed) and any inputs that first interrupt what is running there.
fn choose_shell(command: &LessonLine, session: &Session) -> (Option<String>, Vec<Input>) {
    let busy = [ShellState::Holding, ShellState::Reading];
    let Some(name) = command.shell.as_deref() else {
        let mut shells = session.shells().into_iter();
        let free = shells.find(|shell| !busy.contains(&shell.state));
        return (free.map(|shell| shell.name), Vec::new());
    };
    let is_busy = session
        .shell_state(name)
        .is_some_and(|state| busy.contains(&state));
    let shell = name.to_owned();
    let interrupt = is_busy.then(|| Input::Interrupt {
        shell: shell.clone(),
    });
    (Some(shell), interrupt.into_iter().collect())
}

impl Session {
    /// Returns every execution of the command `line` in its shell at or after `since`, oldest
    /// first.
    fn executions_of(&self, line: &LessonLine, since: Micros) -> Vec<(Micros, ExecutedCommand)> {
        let shells = self.scene.transcripts();
        let matching_shells =
            shells.filter(|(name, _)| line.shell.as_ref().is_none_or(|shell| shell == name));
        let mut executions: Vec<(Micros, ExecutedCommand)> = Vec::new();
        for (name, transcript) in matching_shells {
            for (at, text, is_last, exit) in
                find_command_in_transcript(transcript, &line.text, since)
            {
                let runs = is_last && self.shell_state(name) == Some(ShellState::Running);
                // A command that the user stopped with Ctrl-C has not failed.
                let failed =
                    exit.is_some_and(|code| ![0, Signal::Interrupt.exit_code()].contains(&code));
                executions.push((at, ExecutedCommand { text, runs, failed }));
            }
        }
        executions.arrange_by_key(|(at, _)| *at);
        executions
    }

    /// Returns the time when the command `line` was first typed in any shell.
    pub(super) fn first_typed_at(&self, line: &LessonLine) -> Option<Micros> {
        let all = self.scene.transcripts();
        let all = all.flat_map(|(_, transcript)| {
            find_command_in_transcript(transcript, &line.text, Micros::ZERO)
        });
        all.map(|(at, ..)| at).min()
    }

    /// Returns a hash of the state that lesson progress depends on. Barring collisions, it changes
    /// whenever progress does.
    pub fn progress_digest(&self) -> u64 {
        let mut hash = StateHash::new();
        for (_, transcript) in self.scene.transcripts() {
            hash.u64(transcript.hash());
        }
        for shell in self.scene.shells() {
            hash.flag(shell.is_busy());
        }
        for node in self.scene.world().nodes() {
            let store = &node.state().store;
            let leases = node.state().lessor.len();
            hash.u64(store.revision())
                .i64(store.compacted())
                .len(leases);
            hash.u64(node.power() as u64).u64(u64::from(node.epoch()));
            hash.len(node.state().members.len());
            hash.u64(MemberLog::new(node).last_index().0);
        }
        let leader = crate::analysis::leader_index(&self.scene);
        hash.len(leader.map_or(0, |leader| leader + 1));
        hash.finish()
    }

    /// Returns the most recently granted lease that still exists and was granted at or after
    /// `since`.
    pub fn last_lease(&self, since: Micros) -> Option<LeaseId> {
        let (now, live) = (self.position(), self.leases().leases);
        let events = self.branches[self.current_branch].chronicle.leases.iter();
        let granted = events.filter(|event| event.what == LeaseEvent::Granted && event.at <= now);
        let granted = granted.filter(|event| event.at.stamp.time >= since);
        let mut newest_first = granted.map(|granted| granted.lease).rev();
        newest_first.find(|id| live.iter().any(|lease| lease.id == *id))
    }

    /// Returns whether this session runs a lesson that pauses the simulation between steps.
    pub fn waits_for_reader(&self) -> bool {
        match self.lesson() {
            None => false,
            Some(LessonSource::Course(_)) => true,
            Some(LessonSource::Own(text)) => {
                !parse_head(CUSTOM_LESSON_FILE, &text).is_ok_and(|lesson| lesson.flows)
            }
        }
    }

    /// Returns the lesson that this session is running, if any.
    pub fn lesson(&self) -> Option<LessonSource> {
        let config = self.world().config();
        if config.token == CUSTOM_LESSON_FILE {
            let text = self.files().read(CUSTOM_LESSON_FILE.as_bytes()).ok()?;
            return Some(LessonSource::Own(
                String::from_utf8_lossy(&text).into_owned(),
            ));
        }
        if is_article_cluster(config) {
            return Some(LessonSource::Course("article".to_owned()));
        }
        let name = current_name(&config.token);
        is_in_course(name).then(|| LessonSource::Course(name.to_owned()))
    }
}

/// Returns, for each step of `lesson`, whether it is complete at the current playhead.
pub fn progress(session: &Session, lesson: &Lesson) -> Vec<bool> {
    let steps = lesson.steps.iter();
    if let Some(start) = super::task::task_start(session) {
        // A task begins only after the earlier steps, and their history is on another branch.
        let is_solved =
            |step| play::task_status(session, step).is_some_and(|status| status.is_solved());
        return steps
            .enumerate()
            .map(|(index, step)| index < start.step || is_solved(step))
            .collect();
    }
    let mut done: Vec<bool> = steps
        .map(|step| step.task.is_none() && play::are_met(session, &step.expects))
        .collect();
    // A step that only asks leaves no trace in the session.
    for index in 1..done.len() {
        if lesson.steps[index].only_asks() {
            done[index] = done[index - 1];
        }
    }
    if let Some(last) = done
        .last_mut()
        .filter(|done| **done && lesson.is_rule_disabled())
    {
        *last = play::violation_observed_at(session, lesson).is_some();
    }
    // A step with `after` undoes the steps in between, but the reader has already seen those.
    for (index, step) in lesson.steps.iter().enumerate() {
        if done[index] {
            done[step.after.unwrap_or(index)..index].fill(true);
        }
    }
    done
}

/// Returns the latest execution of each of the step's commands at or after `since`, or `None`
/// for a command that has not run. Identical commands each need their own execution.
pub fn executed_commands(
    session: &Session,
    step: &Step,
    since: Micros,
) -> Vec<Option<ExecutedCommand>> {
    executed_commands_after(session, step, since, &[])
}

/// Returns how many times each of the step's commands has been typed at or after `since`.
pub fn times_typed(session: &Session, step: &Step, since: Micros) -> Vec<usize> {
    step.lines
        .iter()
        .map(|line| session.executions_of(line, since).len())
        .collect()
}

/// Like [`crate::play::executed_commands`], but ignores the first `earlier[i]` executions of
/// command `i`, as counted by [`crate::play::times_typed`]. This is needed because the previous
/// step may have run the same command at the same simulated time.
pub fn executed_commands_after(
    session: &Session,
    step: &Step,
    since: Micros,
    earlier: &[usize],
) -> Vec<Option<ExecutedCommand>> {
    let mut preceding_ran_at = Micros::ZERO;
    let ran = |(index, line): (usize, &LessonLine)| {
        let count_identical = |lines: &[LessonLine]| {
            lines
                .iter()
                .filter(|lesson_line| *lesson_line == line)
                .count()
        };
        let executions = session.executions_of(line, since);
        let newest = executions
            .len()
            .saturating_sub(count_identical(&step.lines))
            .max(earlier.get(index).copied().unwrap_or(0));
        let (repeats, skipped) = (
            count_identical(&step.lines[..index]),
            earlier.get(index).copied().unwrap_or(0),
        );
        // A read that was typed ahead of the write that it follows has to run again.
        let (_, run) = executions
            .get(newest + repeats)
            .filter(|(at, _)| *at >= preceding_ran_at)?;
        let mut times = executions.iter().skip(skipped).map(|(at, _)| *at);
        preceding_ran_at = times.find(|at| *at >= preceding_ran_at)?;
        Some(run.clone())
    };
    step.lines.iter().enumerate().map(ran).collect()
}

/// Returns the lease that `$LEASE` refers to in `step`. If the step grants its own lease,
/// leases granted before `since`, the time when the step was opened, are ignored.
pub fn lease_for_step(session: &Session, step: &Step, since: Micros) -> Option<LeaseId> {
    let is_grant = |line: &&LessonLine| ParsedCommand::new(&line.text).runs_etcdctl("lease grant");
    let before_first_use = step
        .lines
        .iter()
        .take_while(|line| !line.text.contains(LEASE));
    let since = before_first_use
        .clone()
        .find(is_grant)
        .map_or(Micros::ZERO, |_| since);
    session.last_lease(since)
}

/// Finds every occurrence of the command `text` in a transcript at or after `since`. `$LEASE` in
/// `text` matches any lease ID. Each result holds the time, the text as typed, whether it is the
/// shell's last input, and the exit code.
fn find_command_in_transcript(
    transcript: &Transcript,
    text: &str,
    since: Micros,
) -> Vec<(Micros, String, bool, Option<i32>)> {
    let expected: Vec<&str> = text.lines().collect();
    let is_input = |kind| matches!(kind, LineKind::Command | LineKind::Input);
    let lines = transcript.lines_from(0).filter(|line| line.time >= since);
    let lines: Vec<_> = lines.filter(|line| is_input(line.kind)).collect();
    let found = lines.windows(expected.len().max(1)).filter(|lines| {
        let mut pairs = lines.iter().zip(&expected);
        lines[0].kind == LineKind::Command
            && pairs.all(|(candidate, line)| matches_command(line, &candidate.text))
    });
    let summarize = |found: &[&Line]| {
        let rows: Vec<&str> = found.iter().map(|line| line.text.as_str()).collect();
        let is_last = lines.last().map(|line| line.id) == found.last().map(|line| line.id);
        let exit = found[0].did.as_ref().and_then(|did| did.exit);
        (found[0].time, rows.join("\n"), is_last, exit)
    };
    found.map(summarize).collect()
}
