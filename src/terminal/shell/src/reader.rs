//! A program that was typed, as a job: it gets its standard input as it comes.

use super::sleep;
use ctl::{
    context::{Failure, JobContext},
    job::Event,
};
use programs::{Filter, Outcome, Stand, Work, begin_filter, date::date, is_filter, run_with};

/// A program that reads its standard input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum StdinReader {
    /// One that wants all of it first: its words and what has come.
    Whole(Vec<Vec<u8>>, Vec<u8>),
    /// One that takes it as it comes.
    Piecewise(Filter),
    /// `sleep`, which reads nothing.
    Asleep,
    /// `find … -exec`, whose commands the shell runs.
    Leads(Box<Lead>),
}

/// What is left of a program that leaves commands to the shell.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Lead {
    outcome: Outcome,
    environment: Vec<(String, String)>,
    /// Bytes of its output that were printed.
    printed: usize,
    /// Commands that were begun.
    begun: usize,
}

impl Lead {
    /// Begins the next command, or ends.
    fn go_on(mut self: Box<Self>, context: &mut JobContext) -> Option<Box<StdinReader>> {
        let next = self.outcome.commands.get(self.begun).cloned();
        let to = next
            .as_ref()
            .map_or(self.outcome.out.len(), |command| command.at);
        let piece = self.outcome.out.get(self.printed..to).unwrap_or_default();
        context.out(piece.to_vec());
        self.printed = to.max(self.printed);
        let Some(next) = next else {
            context.exit(self.outcome.status);
            return None;
        };
        self.begun += 1;
        context.command(next.words, self.environment.clone());
        Some(Box::new(StdinReader::Leads(self)))
    }

    fn hear(
        mut self: Box<Self>,
        context: &mut JobContext,
        status: i32,
    ) -> Option<Box<StdinReader>> {
        let counts = self
            .outcome
            .commands
            .get(self.begun - 1)
            .is_some_and(|command| command.counts);
        if counts && status != 0 {
            self.outcome.status = 1;
        }
        let all = &self.outcome.commands;
        while status != 0 && all.get(self.begun).is_some_and(|command| command.follows) {
            self.begun += 1;
        }
        self.go_on(context)
    }
}

/// Starts a program that was typed. One that reads standard input gets it first.
pub(crate) fn begin(
    context: &mut JobContext,
    words: &[Vec<u8>],
    environment: &[(String, String)],
) -> Option<Box<StdinReader>> {
    if words.first().is_some_and(|word| is_filter(word)) {
        let machine = with(context, environment, |work| {
            let mut filter = begin_filter(work, words)?;
            match filter.go_on(work) {
                Stand::Over(status) => Err(status),
                Stand::Reads => Ok(StdinReader::Piecewise(filter)),
            }
        });
        if !context.ended {
            context.read();
        }
        return machine;
    }
    if let Some((_, spans)) = words.split_first().filter(|(word, _)| *word == b"sleep") {
        return sleep::begin(context, spans);
    }
    if let Some((_, args)) = words.split_first().filter(|(word, _)| *word == b"date") {
        let outcome = date(args, context.now);
        return finish(context, outcome);
    }
    let copies = words.first().is_some_and(|word| word == b"dd");
    if copies && !words.iter().any(|word| word.starts_with(b"if=")) {
        context.read();
        return Some(Box::new(StdinReader::Whole(words.to_vec(), Vec::new())));
    }
    let mut outcome = run_with(&mut context.files, words, environment, &[]);
    if context.shell && !outcome.commands.is_empty() {
        context.err(std::mem::take(&mut outcome.err));
        let lead = Lead {
            outcome,
            environment: environment.to_vec(),
            printed: 0,
            begun: 0,
        };
        return Box::new(lead).go_on(context);
    }
    finish(context, outcome)
}

fn finish(context: &mut JobContext, outcome: Outcome) -> Option<Box<StdinReader>> {
    context.out(outcome.out);
    context.err(outcome.err);
    context.exit(outcome.status);
    None
}

/// Lets a program work: it goes on reading, or ends with a status. It looks at its environment as
/// it begins.
fn with(
    context: &mut JobContext,
    environment: &[(String, String)],
    work: impl FnOnce(&mut Work<'_>) -> Result<StdinReader, u8>,
) -> Option<Box<StdinReader>> {
    let mut files = std::mem::take(&mut context.files);
    let mut at = Work::new(&mut files, environment, &[]);
    at.unix = context.now;
    at.input_size = context.input_size;
    at.chance = context.chance;
    let worked = work(&mut at);
    let (out, err, chance) = (at.out, at.err, at.chance);
    context.chance = chance;
    context.files = files;
    context.out(out);
    context.err(err);
    match worked {
        Ok(reader) => Some(Box::new(reader)),
        Err(status) => {
            context.exit(i32::from(status));
            None
        }
    }
}

impl StdinReader {
    /// Takes one event.
    pub(crate) fn step(
        self,
        context: &mut JobContext,
        event: Event,
    ) -> Result<Option<Box<Self>>, Failure> {
        let (text, ends) = match event {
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
                    Self::Leads(lead) => lead.hear(context, status),
                    other => Some(Box::new(other)),
                });
            }
            _ => return Ok(Some(Box::new(self))),
        };
        let mut filter = match self {
            Self::Piecewise(filter) => filter,
            Self::Asleep | Self::Leads(_) => return Ok(Some(Box::new(self))),
            Self::Whole(words, mut input) => {
                input.extend_from_slice(&text);
                if !ends {
                    return Ok(Some(Box::new(Self::Whole(words, input))));
                }
                let outcome = run_with(&mut context.files, &words, &[], &input);
                return Ok(finish(context, outcome));
            }
        };
        Ok(with(context, &[], |work| {
            let mut stand = filter.read(work, &text);
            while ends && stand == Stand::Reads {
                stand = filter.end_input(work);
            }
            match stand {
                Stand::Over(status) => Err(status),
                Stand::Reads => Ok(Self::Piecewise(filter)),
            }
        }))
    }
}
