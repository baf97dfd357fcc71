//! Runs the Unix utilities of the `programs` crate as jobs, feeding them stdin as it arrives.

use super::sleep;
use ctl::{
    context::{Failure, JobContext},
    job::Event,
};
use programs::{
    Filter, FilterState, Limit, Outcome, Work, begin_filter, date::date, is_filter, run_in,
};

/// A running Unix utility that is waiting for stdin, a timer or a child command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum UtilityJob {
    /// A utility that needs all of stdin before it runs. Holds its arguments and the input received
    /// so far.
    Buffering(Vec<Vec<u8>>, Vec<u8>),
    /// A filter that processes stdin as it arrives.
    Streaming(Filter),
    /// `sleep`, which waits for a timer and ignores stdin.
    Sleeping,
    /// A utility, such as `find … -exec`, that is waiting for the shell to run its commands.
    RunningCommands(Box<CommandRunner>),
}

/// The remaining work of a utility such as `find … -exec`: commands for the shell to run,
/// interleaved with the utility's own output.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct CommandRunner {
    outcome: Outcome,
    environment: Vec<(String, String)>,
    /// The number of bytes of the utility's output that have been printed.
    printed_bytes: usize,
    /// The index of the next command to start.
    next_command: usize,
}

impl CommandRunner {
    /// Prints the output that precedes the next command and starts that command. If none is left,
    /// exits and returns `None`.
    fn start_next_command(
        mut self: Box<Self>,
        context: &mut JobContext,
    ) -> Option<Box<UtilityJob>> {
        let next = self.outcome.commands.get(self.next_command).cloned();
        let end = next
            .as_ref()
            .map_or(self.outcome.out.len(), |command| command.at);
        let chunk = self
            .outcome
            .out
            .get(self.printed_bytes..end)
            .unwrap_or_default();
        context.write_stdout(chunk.to_vec());
        self.printed_bytes = end.max(self.printed_bytes);
        let Some(next) = next else {
            context.exit(self.outcome.status);
            return None;
        };
        self.next_command += 1;
        context.spawn_command(next.words, self.environment.clone());
        Some(Box::new(UtilityJob::RunningCommands(self)))
    }

    fn on_command_exit(
        mut self: Box<Self>,
        context: &mut JobContext,
        status: i32,
    ) -> Option<Box<UtilityJob>> {
        let affects_status = self
            .outcome
            .commands
            .get(self.next_command - 1)
            .is_some_and(|command| command.counts);
        if affects_status && status != 0 {
            self.outcome.status = 1;
        }
        let commands = &self.outcome.commands;
        while status != 0
            && commands
                .get(self.next_command)
                .is_some_and(|command| command.follows)
        {
            self.next_command += 1;
        }
        self.start_next_command(context)
    }
}

/// Starts the utility named by `words[0]`. Returns its state if it keeps running, or `None` if it
/// has already exited.
pub(crate) fn start_utility(
    context: &mut JobContext,
    words: &[Vec<u8>],
    environment: &[(String, String)],
) -> Option<Box<UtilityJob>> {
    if words.first().is_some_and(|word| is_filter(word)) {
        let job = run_filter_step(context, environment, |work| {
            let mut filter = begin_filter(work, words)?;
            match filter.resume(work) {
                FilterState::Over(status) => Err(status),
                FilterState::Reads => Ok(UtilityJob::Streaming(filter)),
            }
        });
        if !context.ended {
            context.request_stdin();
        }
        return job;
    }
    if let Some((_, operands)) = words.split_first().filter(|(word, _)| *word == b"sleep") {
        return sleep::start_sleep(context, operands);
    }
    if let Some((_, args)) = words.split_first().filter(|(word, _)| *word == b"date") {
        let mut formats = args.iter().filter(|arg| arg.starts_with(b"+"));
        context.reached_limit = formats.find_map(|format| Limit::exceeded_by_format(format));
        let mut outcome = date(args, context.now);
        let error = String::from_utf8_lossy(&outcome.err);
        let error = error.trim_start_matches("date: ");
        if let Some(text) = programs::explain_missing_option("date", error) {
            outcome.err = format!("date: {text}").into_bytes();
        }
        return exit_with_outcome(context, outcome);
    }
    let is_dd = words.first().is_some_and(|word| word == b"dd");
    if is_dd && !words.iter().any(|word| word.starts_with(b"if=")) {
        context.request_stdin();
        return Some(Box::new(UtilityJob::Buffering(words.to_vec(), Vec::new())));
    }
    let mut outcome = run_to_completion(context, words, environment, &[]);
    if context.shell && !outcome.commands.is_empty() {
        context.write_stderr(std::mem::take(&mut outcome.err));
        let runner = CommandRunner {
            outcome,
            environment: environment.to_vec(),
            printed_bytes: 0,
            next_command: 0,
        };
        return Box::new(runner).start_next_command(context);
    }
    exit_with_outcome(context, outcome)
}

fn run_to_completion(
    context: &mut JobContext,
    words: &[Vec<u8>],
    environment: &[(String, String)],
    input: &[u8],
) -> Outcome {
    let mut work = Work::new(&mut context.files, environment, input);
    work.reached_limit = context.input_limit;
    let outcome = run_in(&mut work, words);
    context.reached_limit = work.reached_limit;
    outcome
}

fn exit_with_outcome(context: &mut JobContext, outcome: Outcome) -> Option<Box<UtilityJob>> {
    context.write_stdout(outcome.out);
    context.write_stderr(outcome.err);
    context.exit(outcome.status);
    None
}

/// Runs one step of a filter against the job's files, clock and RNG, and forwards its output. The
/// closure returns the next state, or `Err(status)` to exit. Filters read `environment` only at
/// startup.
fn run_filter_step(
    context: &mut JobContext,
    environment: &[(String, String)],
    step: impl FnOnce(&mut Work<'_>) -> Result<UtilityJob, u8>,
) -> Option<Box<UtilityJob>> {
    let mut files = std::mem::take(&mut context.files);
    let mut work = Work::new(&mut files, environment, &[]);
    work.unix = context.now;
    work.input_size = context.input_size;
    work.chance = context.chance;
    let result = step(&mut work);
    context.reached_limit = work.reached_limit;
    let (out, err, chance) = (work.out, work.err, work.chance);
    context.chance = chance;
    context.files = files;
    context.write_stdout(out);
    context.write_stderr(err);
    match result {
        Ok(job) => Some(Box::new(job)),
        Err(status) => {
            context.exit(i32::from(status));
            None
        }
    }
}

impl UtilityJob {
    /// Handles one event. Returns the next state, or `None` if the utility has exited.
    pub(crate) fn step(
        self,
        context: &mut JobContext,
        event: Event,
    ) -> Result<Option<Box<Self>>, Failure> {
        let (text, at_eof) = match event {
            Event::Line(mut line) => {
                line.push(b'\n');
                (line, false)
            }
            Event::EndOfInput { rest } => (rest, true),
            Event::Timer { .. } => {
                context.exit(0);
                return Ok(None);
            }
            Event::Ended { status, .. } => {
                return Ok(match self {
                    Self::RunningCommands(runner) => runner.on_command_exit(context, status),
                    other => Some(Box::new(other)),
                });
            }
            _ => return Ok(Some(Box::new(self))),
        };
        let mut filter = match self {
            Self::Streaming(filter) => filter,
            Self::Sleeping | Self::RunningCommands(_) => return Ok(Some(Box::new(self))),
            Self::Buffering(words, mut input) => {
                input.extend_from_slice(&text);
                if !at_eof {
                    return Ok(Some(Box::new(Self::Buffering(words, input))));
                }
                let outcome = run_to_completion(context, &words, &[], &input);
                return Ok(exit_with_outcome(context, outcome));
            }
        };
        let input_limit = context.input_limit;
        Ok(run_filter_step(context, &[], |work| {
            let mut state = filter.read(work, &text);
            if at_eof && state == FilterState::Reads {
                work.reached_limit = work.reached_limit.or(input_limit);
            }
            while at_eof && state == FilterState::Reads {
                state = filter.end_input(work);
            }
            match state {
                FilterState::Over(status) => Err(status),
                FilterState::Reads => Ok(Self::Streaming(filter)),
            }
        }))
    }
}
