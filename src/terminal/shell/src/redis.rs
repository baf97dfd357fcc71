//! `redis-cli` as a job: one command behind its name, or lines at its prompt. It must not know what
//! a command means.

use std::collections::VecDeque;

use bytes::Bytes;

use ::redis::{
    Reply,
    cli::{CLOSED, LISTENING, Typed, listens, print, read},
};
use ctl::{
    context::{Failure, JobContext},
    job::Event,
};

/// An answer as it is where nobody looks at it: a program reads it.
fn raw(reply: &Reply) -> Vec<u8> {
    match reply {
        Reply::Status(text) => text.clone().into_bytes(),
        Reply::Error(text) => [text.as_bytes(), b"\n"].concat(),
        Reply::Integer(number) => number.to_string().into_bytes(),
        Reply::Bulk(text) => text.to_vec(),
        Reply::Nil => Vec::new(),
        Reply::Array(items) => items.iter().map(raw).collect::<Vec<_>>().join(&b'\n'),
    }
}

const USAGE: &str = "redis-cli: type redis-cli [-h HOST] [-p PORT] [COMMAND…]\n";

/// Where it stands.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct RedisCli {
    address: String,
    /// The words whose answer is awaited, and how often they are still to be sent.
    asked: Option<(Vec<Bytes>, u64)>,
    /// Whether lines come from standard input.
    prompt: bool,
    /// Lines that came while an answer was awaited: one is sent after the other.
    later: VecDeque<String>,
    /// Whether it only listens from now on.
    listens: bool,
    /// Answers are as they are, not as a terminal shows them.
    raw: bool,
    /// Its one connection.
    number: u32,
}

/// Starts it with what follows its name; its output may be a pipe.
pub(crate) fn begin(
    context: &mut JobContext,
    words: &[Vec<u8>],
    piped: bool,
) -> Result<Option<Box<RedisCli>>, Failure> {
    let mut shows = !piped;
    let (mut host, mut port) = ("127.0.0.1".to_owned(), "6379".to_owned());
    let mut rest = words;
    while let [flag, after @ ..] = rest {
        if matches!(flag.as_slice(), b"--raw" | b"--no-raw") {
            shows = flag == b"--no-raw";
            rest = after;
            continue;
        }
        let [value, after @ ..] = after else { break };
        let value = || String::from_utf8_lossy(value).into_owned();
        match flag.as_slice() {
            b"-h" => host = value(),
            b"-p" => port = value(),
            _ => break,
        }
        rest = after;
    }
    if rest.first().is_some_and(|bytes| bytes.starts_with(b"-")) {
        let lines = USAGE.to_owned();
        return Err(Failure { code: 1, lines });
    }
    let mut cli = RedisCli {
        address: format!("{host}:{port}"),
        prompt: rest.is_empty(),
        raw: !shows,
        number: context.number(),
        ..RedisCli::default()
    };
    if cli.prompt {
        context.read();
    } else {
        let words: Vec<Bytes> = rest.iter().cloned().map(Bytes::from).collect();
        cli.ask(context, words, 1);
    }
    Ok(Some(Box::new(cli)))
}

impl RedisCli {
    fn ask(&mut self, context: &mut JobContext, words: Vec<Bytes>, times: u64) {
        if listens(&words) {
            context.out(LISTENING);
        }
        context.redis(self.number, &self.address, words.clone());
        self.asked = Some((words, times - 1));
    }

    /// Whether it holds its shell until it is interrupted.
    pub(crate) const fn holds(&self) -> bool {
        self.listens
    }

    /// Whether it waits for a line.
    pub(crate) const fn reads(&self) -> bool {
        self.prompt && self.asked.is_none() && !self.listens
    }

    /// Takes one event.
    pub(crate) fn step(
        mut self: Box<Self>,
        context: &mut JobContext,
        event: Event,
    ) -> Result<Option<Box<Self>>, Failure> {
        match event {
            Event::Redis { told, .. } => self.hear(context, told),
            Event::Line(line) => self.take(context, &line),
            Event::EndOfInput { rest } => {
                self.prompt = false;
                self.take(context, &rest);
            }
            Event::Signal(signal) => return Err(Failure::silent(signal.exit_code())),
            _ => {}
        }
        Ok((!context.ended).then_some(self))
    }

    /// An answer, or the end of the connection.
    fn hear(&mut self, context: &mut JobContext, told: Option<Reply>) {
        let asked = self.asked.take();
        let Some(reply) = told else {
            let lines = match asked {
                Some(_) => format!(
                    "Could not connect to Redis at {}: Connection refused\n",
                    self.address
                ),
                None => CLOSED.to_owned(),
            };
            context.err(lines);
            return self.go_on(context, 1);
        };
        let words = asked.as_ref().map_or(&[][..], |(words, _)| words);
        if self.raw {
            context.out([&raw(&reply)[..], b"\n"].concat());
        } else {
            context.out(print(words, &reply));
        }
        match asked {
            Some((words, _)) if listens(&words) => self.listens = true,
            None if self.listens => {}
            Some((words, times @ 1..)) => self.ask(context, words, times),
            _ => self.go_on(context, 0),
        }
    }

    /// A line of standard input, or the last of it.
    fn take(&mut self, context: &mut JobContext, line: &[u8]) {
        self.later
            .push_back(String::from_utf8_lossy(line).into_owned());
        if self.asked.is_none() && !self.listens {
            self.go_on(context, 0);
        }
    }

    /// The next line, or the end.
    fn go_on(&mut self, context: &mut JobContext, code: i32) {
        while let Some(line) = self.later.pop_front() {
            self.line(context, &line);
            if self.asked.is_some() || context.ended {
                return;
            }
        }
        if self.prompt {
            context.read();
        } else {
            context.exit(code);
        }
    }

    fn line(&mut self, context: &mut JobContext, line: &str) {
        match read(line) {
            Typed::Command { times, words } => self.ask(context, words, times),
            Typed::Quit => context.exit(0),
            Typed::Refused(text) => context.out(text),
            Typed::Empty | Typed::Clear => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;

    use ::redis::Reply;
    use ctl::job::{Effect, Event, Launch};
    use units::Files;

    /// What it prints into a pipe, whose lines are answered one after the other.
    fn piped(words: &[&str], input: &[&str], answers: &[Reply]) -> String {
        let launch = Launch {
            words: words.iter().map(|word| word.as_bytes().to_vec()).collect(),
            piped: true,
            ..Launch::default()
        };
        let mut files = Files::default();
        let (mut job, mut effects) = crate::start_job(launch, &mut files);
        for line in input {
            let event = Event::Line(line.as_bytes().to_vec());
            effects.extend(job.step(event, &mut files));
        }
        effects.extend(job.step(Event::EndOfInput { rest: Vec::new() }, &mut files));
        let (mut text, mut answers) = (String::new(), answers.iter());
        while !effects.is_empty() {
            let asked = effects
                .iter()
                .filter(|effect| matches!(effect, Effect::Redis { .. }));
            assert!(asked.count() <= 1, "a line overtakes another: {effects:?}");
            let mut next = Vec::new();
            for effect in effects {
                match effect {
                    Effect::Print { text: own, .. } => text += &String::from_utf8_lossy(&own),
                    Effect::Redis { number, .. } => {
                        let told = answers.next().cloned();
                        next.extend(job.step(Event::Redis { number, told }, &mut files));
                    }
                    Effect::Exit { code } => text += &format!("= {code}"),
                    _ => {}
                }
            }
            effects = next;
        }
        text
    }

    /// So `redis-cli` of Redis 7.0 writes into a pipe.
    #[test]
    fn a_pipe_gets_answers_as_they_are() {
        let bulk = |text: &'static str| Reply::Bulk(Bytes::from_static(text.as_bytes()));
        let list = Reply::Array(vec![
            Reply::Integer(1),
            Reply::Array(vec![bulk("a b"), Reply::Nil]),
            bulk("x"),
        ]);
        for (answer, text) in [
            (bulk("a\"b"), "a\"b\n= 0"),
            (Reply::Nil, "\n= 0"),
            (Reply::Integer(3), "3\n= 0"),
            (Reply::Error("ERR no".to_owned()), "ERR no\n\n= 0"),
            (list, "1\na b\n\nx\n= 0"),
            (Reply::Array(Vec::new()), "\n= 0"),
        ] {
            assert_eq!(piped(&["redis-cli", "X"], &[], &[answer]), text);
        }
        let shown = piped(&["redis-cli", "--no-raw", "X"], &[], &[bulk("a")]);
        assert_eq!(shown, "\"a\"\n= 0");
    }

    #[test]
    fn each_line_waits_for_the_answer_of_the_one_before() {
        let answers = [Reply::ok(), Reply::text("1")];
        let said = piped(&["redis-cli"], &["SET a 1", "GET a"], &answers);
        assert_eq!(said, "OK\n1\n= 0");
    }
}
