//! `timeout`: a program that has to end in time.

use super::{
    hub::{Hub, Streams},
    jobs::{signal, span},
    process::{Doing, Process},
    resolve::check_launch,
    run::{check_exec, child},
};
use ctl::job::{Effect, Signal};
use units::{Files, Micros};

/// How it ends where it had to end its program.
const TIMED_OUT: i32 = 124;

/// How it ends where it cannot begin.
const NOT_BEGUN: i32 = 125;

/// What it knows of its program.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Timed {
    pub(super) child: u32,
    sent: Signal,
    over: bool,
    /// `--preserve-status`
    keeps: bool,
    /// `-k`: how long it then waits before it kills it.
    patience: Option<Micros>,
}

impl Timed {
    /// The time is over.
    pub(super) fn ring(&mut self, process: u32, hub: &mut Hub) {
        if self.over {
            self.sent = Signal::Kill;
        }
        self.over = true;
        hub.kills.push((hub.shown(self.child), self.sent));
        if let Some(after) = self.patience.take() {
            let timer = hub.route(process, 1);
            hub.wanted.push(Effect::Timer { timer, after });
        }
    }

    pub(super) fn status(&self, own: i32) -> i32 {
        let keeps = self.keeps || self.sent == Signal::Kill;
        if self.over && !keeps { TIMED_OUT } else { own }
    }
}

/// Its options, and how many words they take; the error is its own.
fn options(args: &[String]) -> Result<(Timed, usize), String> {
    let mut timed = Timed {
        child: 0,
        sent: Signal::Terminate,
        over: false,
        keeps: false,
        patience: None,
    };
    let mut at = 0;
    while let Some(option) = args
        .get(at)
        .filter(|arg| arg.starts_with('-') && arg.len() > 1)
    {
        at += 1;
        let (name, value) = match option.split_once('=') {
            Some((name, value)) => (name, Some(value)),
            None if option.starts_with("--") => (option.as_str(), None),
            None => {
                let (name, value) = option.split_at(2.min(option.len()));
                (name, Some(value).filter(|value| !value.is_empty()))
            }
        };
        let mut value = || {
            value.map(str::to_owned).or_else(|| {
                at += 1;
                args.get(at - 1).cloned()
            })
        };
        match name {
            "--" => break,
            "--preserve-status" => timed.keeps = true,
            // It changes who hears a terminal's signals, and what is said: nothing of that is here.
            "--foreground" | "-v" | "--verbose" => {}
            "-k" | "--kill-after" => {
                let text = value().unwrap_or_default();
                let wrong = || format!("invalid time interval ‘{text}’");
                timed.patience = Some(span(&text).ok_or_else(wrong)?);
            }
            "-s" | "--signal" => {
                let text = value().unwrap_or_default();
                let wrong = || format!("‘{text}’: invalid signal");
                timed.sent = signal(&text).flatten().ok_or_else(wrong)?;
            }
            name if name.starts_with("--") => {
                return Err(format!("unrecognized option '{option}'"));
            }
            name => return Err(format!("invalid option -- '{}'", &name[1..])),
        }
    }
    Ok((timed, at))
}

impl Process {
    /// `timeout [-s SIGNAL] [-k SPAN] SPAN PROGRAM…`
    pub(super) fn time_out(
        &mut self,
        args: &[String],
        assigned: Vec<(String, String)>,
        streams: Streams,
        hub: &mut Hub,
        files: &mut Files,
    ) {
        let read = options(args).and_then(|(timed, at)| match &args[at.min(args.len())..] {
            [] | [_] => Err("missing operand".to_owned()),
            [text, words @ ..] => match span(text) {
                Some(after) => Ok((timed, after, words)),
                None => Err(format!("invalid time interval ‘{text}’")),
            },
        });
        let (mut timed, after, words) = match read {
            Ok(read) => read,
            Err(text) => {
                let help = "Try 'timeout --help' for more information.";
                self.status = NOT_BEGUN;
                let text = format!("timeout: {text}\n{help}\n");
                return self.print(streams.to[1], text, hub, files);
            }
        };
        let words: Vec<Vec<u8>> = words.iter().map(|word| word.clone().into()).collect();
        let found = if hub.launch.legacy {
            check_exec(&words, hub, files)
        } else {
            hub.flush(files);
            if let Err(failure) = check_launch("timeout", &words, files) {
                return self.report_start_failure(failure, streams, hub, files);
            }
            Ok(())
        };
        match found.and_then(|()| child(words, self.memory.environment(assigned), hub)) {
            Ok(mut process) => {
                (process.streams, process.background) = (streams, self.background);
                process.memory.state.folder = self.memory.state.folder.clone();
                timed.child = process.id;
                hub.born.push(process);
                if after > Micros::ZERO {
                    let timer = hub.route(self.id, 1);
                    hub.wanted.push(Effect::Timer { timer, after });
                }
                self.doing = Doing::Timed(timed);
            }
            Err(text) => {
                self.status = 127;
                let text = format!("timeout: failed to run command: {text}\n");
                self.print(streams.to[1], text, hub, files);
            }
        }
    }
}
