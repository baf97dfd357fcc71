//! `watch`: one stream per watcher, alone or many of them from lines of input. It must not know
//! how events look.

use std::collections::VecDeque;

use crate::client::{cancel_reason, prefix_end};
use crate::flags::Flags;
use crate::input::argify;
use crate::note::Note;
use crate::table::{Command, Program};
use etcd::api;
use units::Map;
use units::golang::quote;

use super::watch_args::{self, Words};
use super::{Event, Failure, Invocation, JobContext, Machine, Next};

/// All watchers of one command.
#[derive(Clone, Debug, PartialEq)]
pub struct Watch {
    /// By the number of their stream.
    watchers: Map<u32, Watcher>,
    /// The stream of the one that was registered first.
    first: Option<u32>,
    /// Lines of input ask for more watchers.
    interactive: bool,
    /// The variables for programs, and for lines of input.
    environment: Vec<(String, String)>,
    /// Programs to start, one after the other.
    programs: VecDeque<Start>,
    /// The one that runs.
    runs: Option<Words>,
    /// What came while it did.
    later: VecDeque<Event>,
}

/// A program to start, and its variables.
type Start = (Words, Vec<(String, String)>);

#[derive(Clone, Debug, Default, PartialEq)]
struct Watcher {
    /// The program to start for each event, with its arguments.
    program: Words,
    /// It watches all keys from its first one on.
    endless: bool,
    /// The member has registered it.
    created: bool,
}

fn variable<'a>(environment: &'a [(String, String)], name: &str) -> &'a str {
    let found = environment.iter().find(|(variable, _)| variable == name);
    found.map_or("", |(_, value)| value)
}

/// How a program ended: a failure takes the watch with it.
fn ended(program: &[Vec<u8>], end: Result<(), String>) -> Result<(), Failure> {
    end.map_err(|error| {
        let words: Vec<String> = program.iter().map(|word| quote(word)).collect();
        let lines = format!("command [{}] error ({error})\n", words.join(" "));
        Failure {
            code: Failure::ERROR,
            lines,
        }
    })
}

fn bad_args(text: impl std::fmt::Display) -> Failure {
    Failure::new(Failure::BAD_ARGS, text)
}

/// `watch KEY [RANGE_END] [-- PROGRAM …]` or `watch -i`.
pub(super) fn begin(mut invocation: Invocation, context: &mut JobContext) -> Next {
    let key = invocation.variable(watch_args::KEY).to_owned();
    let end = invocation.variable(watch_args::RANGE_END).to_owned();
    if key.is_empty() && !end.is_empty() {
        let end = quote(end.as_bytes());
        return Err(bad_args(format!(
            "ETCDCTL_WATCH_KEY is empty but got ETCDCTL_WATCH_RANGE_END={end}"
        )));
    }
    let environment = invocation.environment.clone();
    let mut watch = Watch {
        watchers: Map::new(),
        first: None,
        interactive: false,
        environment,
        programs: VecDeque::new(),
        runs: None,
        later: VecDeque::new(),
    };
    if invocation.flags.bool("interactive") {
        invocation.connect(context)?;
        watch.interactive = true;
        context.read();
        return Ok(Machine::Watch(Box::new(watch)));
    }
    let raw = watch_args::after_watch(&invocation.words);
    let plain = invocation.flags.args.clone();
    let (args, program) = watch_args::parse(raw, plain, (&key, &end), false).map_err(bad_args)?;
    invocation.connect(context)?;
    let request = create(&args, &invocation.flags).map_err(bad_args)?;
    watch.open(context, request, program);
    Ok(Machine::Watch(Box::new(watch)))
}

/// The first message of a watcher's stream.
fn create(args: &[Vec<u8>], flags: &Flags) -> Result<api::WatchCreateRequest, String> {
    let Some(key) = args.first() else {
        return Err(watch_args::BAD_NUMBER.to_owned());
    };
    let prefix = flags.bool("prefix");
    let mut request = api::WatchCreateRequest {
        key: key.clone().into(),
        start_revision: flags.int("rev"),
        progress_notify: flags.bool("progress-notify"),
        prev_kv: flags.bool("prev-kv"),
        ..api::WatchCreateRequest::default()
    };
    if let [_, end] = args {
        if prefix {
            return Err("`range_end` and `--prefix` are mutually exclusive".to_owned());
        }
        request.range_end = end.clone().into();
    }
    if prefix {
        request.range_end = prefix_end(key);
        if key.is_empty() {
            request.key = bytes::Bytes::from_static(b"\0");
        }
    }
    Ok(request)
}

impl Watch {
    /// Whether it holds its shell: one watcher, registered.
    pub(super) fn holds(&self) -> bool {
        !self.interactive && self.watchers.values().any(|watcher| watcher.created)
    }

    /// Whether it waits for lines of input.
    pub(super) const fn reads(&self) -> bool {
        self.interactive
    }

    fn open(&mut self, context: &mut JobContext, request: api::WatchCreateRequest, program: Words) {
        let endless = request.range_end[..] == [0];
        let stream = context.open(api::StreamRequest::WatchCreate(request));
        let watcher = Watcher {
            program,
            endless,
            created: false,
        };
        self.watchers.insert(stream, watcher);
    }

    pub(super) fn step(mut self, context: &mut JobContext, event: Event) -> Next {
        match (&self.runs, event) {
            (Some(program), Event::Ended { end, .. }) => {
                ended(program, end)?;
                self.runs = None;
            }
            (_, event) => self.later.push_back(event),
        }
        // Whatever comes while a program runs waits for its end.
        while self.runs.is_none() {
            if let Some((program, environment)) = self.programs.pop_front() {
                match context.run(&program, &environment) {
                    Some((_, end)) => ended(&program, end)?,
                    None => self.runs = Some(program),
                }
            } else if let Some(event) = self.later.pop_front() {
                self.take(context, event)?;
            } else {
                break;
            }
        }
        Ok(Machine::Watch(Box::new(self)))
    }

    fn take(&mut self, context: &mut JobContext, event: Event) -> Result<(), Failure> {
        match event {
            Event::Message {
                stream,
                message: api::StreamResponse::Watch(answer),
            } => {
                self.answered(context, stream, &answer)?;
            }
            Event::Closed { stream, error } if self.watchers.contains_key(&stream) => {
                context.closed(stream);
                let end = api::WatchResponse {
                    canceled: true,
                    ..Default::default()
                };
                self.canceled(context, stream, &end, &error.to_string())?;
            }
            Event::Line(line) if self.interactive => self.line(context, &line)?,
            Event::EndOfInput { .. } if self.interactive => {
                let text = "error reading watch request line: EOF";
                return Err(Failure::new(Failure::BAD_INPUT, text));
            }
            _ => {}
        }
        Ok(())
    }

    fn answered(
        &mut self,
        context: &mut JobContext,
        stream: u32,
        answer: &api::WatchResponse,
    ) -> Result<(), Failure> {
        let Some(watcher) = self.watchers.get_mut(&stream) else {
            return Ok(());
        };
        if answer.canceled {
            let reason = cancel_reason(answer);
            if answer.created {
                // The refusal of 3.5.1 bears number 0, which is the first watcher's. The member
                // keeps that one's events back from then on.
                if answer.watch_id >= 0
                    && reason.contains("PermissionDenied")
                    && let Some(first) = self.first.filter(|first| *first != stream)
                    && self.watchers.remove(&first).is_some()
                {
                    context.note(Note::FirstWatch);
                }
                // It never came to be: the client knows no more of it than the reason.
                let end = api::WatchResponse {
                    canceled: true,
                    ..Default::default()
                };
                return self.canceled(context, stream, &end, &reason);
            }
            return self.canceled(context, stream, answer, &reason);
        }
        if answer.created {
            watcher.created = true;
            self.first.get_or_insert(stream);
            if watcher.endless && context.is_restricted() {
                context.note(Note::OpenWatch);
            }
            return Ok(());
        }
        let revision = answer.header.unwrap_or_default().revision;
        if answer.events.is_empty() && revision != 0 && answer.compact_revision == 0 {
            context.out(format!("progress notify: {revision}\n"));
        }
        context.out(context.printer.watch(answer)?);
        let program = watcher.program.clone();
        if !program.is_empty() {
            for event in &answer.events {
                let variables = self.variables(revision, event);
                self.programs.push_back((program.clone(), variables));
            }
        }
        Ok(())
    }

    /// A watcher is gone; alone, it takes the command with it.
    fn canceled(
        &mut self,
        context: &mut JobContext,
        stream: u32,
        answer: &api::WatchResponse,
        reason: &str,
    ) -> Result<(), Failure> {
        context.err(format!("watch was canceled ({reason})\n"));
        context.out(context.printer.watch(answer)?);
        self.watchers.remove(&stream);
        if self.interactive {
            return Ok(());
        }
        Err(Failure::new(
            Failure::INTERRUPTED,
            "watch is canceled by the server",
        ))
    }

    /// What a program finds that is started for an event.
    fn variables(&self, revision: i64, event: &api::Event) -> Vec<(String, String)> {
        let kind = match event.r#type() {
            api::EventType::Put => "\"PUT\"",
            api::EventType::Delete => "\"DELETE\"",
        };
        let kv = event.kv.clone().unwrap_or_default();
        let mut environment = self.environment.clone();
        let variables = [
            ("ETCD_WATCH_REVISION", revision.to_string()),
            ("ETCD_WATCH_EVENT_TYPE", kind.to_owned()),
            ("ETCD_WATCH_KEY", quote(&kv.key)),
            ("ETCD_WATCH_VALUE", quote(&kv.value)),
        ];
        environment.extend(variables.map(|(name, value)| (name.to_owned(), value)));
        environment
    }

    /// One line of input.
    fn line(&mut self, context: &mut JobContext, line: &[u8]) -> Result<(), Failure> {
        let text = String::from_utf8_lossy(line);
        let words = argify(context, line)?;
        let key = variable(&self.environment, watch_args::KEY).to_owned();
        let end = variable(&self.environment, watch_args::RANGE_END).to_owned();
        let invalid = |why: &str| format!("Invalid command {text} ({why})\n");
        match words
            .split_first()
            .map(|(verb, rest)| (verb.as_slice(), rest))
        {
            None => context.err(format!(
                "Invalid command: {text} (watch and progress supported)\n"
            )),
            Some((b"watch", [])) if key.is_empty() => {
                context.err(invalid("command type or key is not provided"));
            }
            Some((b"watch", rest)) => {
                let watch = Program::ctl(context.release).at("watch");
                let table = watch.map(Command::flags).unwrap_or_default();
                let flags = Flags::parse(&table, rest).map_err(bad_args)?;
                let plain = flags.args.clone();
                let (args, program) =
                    watch_args::parse(rest, plain, (&key, &end), true).map_err(bad_args)?;
                match create(&args, &flags) {
                    Ok(request) => self.open(context, request, program),
                    Err(why) => context.err(invalid(&why)),
                }
            }
            Some((b"progress", _)) => {
                for stream in self.watchers.keys() {
                    context.send(*stream, api::StreamRequest::WatchProgress);
                }
            }
            Some(_) => context.err(invalid("only support watch")),
        }
        Ok(())
    }
}
