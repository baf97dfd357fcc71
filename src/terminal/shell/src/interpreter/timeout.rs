//! The `timeout` command, which signals a program that runs for too long.

use super::{
    jobs::parse_duration,
    process::{Process, ProcessState},
    resolve::check_command_can_start,
    run::new_child_process,
    shared::{SharedState, Streams},
    signals::{PendingSignal, SignalNumber},
};
use ctl::job::Effect;
use units::{Files, Micros};

/// The exit status of `timeout` when the command timed out.
const TIMED_OUT_STATUS: i32 = 124;

/// The exit status of `timeout` when its own arguments are invalid.
const USAGE_ERROR_STATUS: i32 = 125;

/// The options and progress of a running `timeout` command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct TimeoutState {
    pub(super) child: u32,
    signal: SignalNumber,
    /// `--foreground`: whether the children of the command get no signal.
    spares_children: bool,
    expired: bool,
    /// `--preserve-status`: whether to exit with the child's status even after a timeout.
    preserve_status: bool,
    /// `-k`: the delay between the first signal and `SIGKILL`.
    kill_after: Option<Micros>,
}

impl TimeoutState {
    /// Signals the child when the timeout expires, or kills it when the `-k` delay expires.
    pub(super) fn on_timer(&mut self, process: u32, shared: &mut SharedState) {
        if self.expired {
            self.signal = SignalNumber::KILL;
        }
        self.expired = true;
        self.signal_command(self.signal, shared);
        if let Some(after) = self.kill_after.take() {
            let timer = shared.register_route(process, 1);
            shared.effects.push(Effect::Timer { timer, after });
        }
    }

    pub(super) fn signal_command(&self, signal: SignalNumber, shared: &mut SharedState) {
        shared.pending_signals.push(PendingSignal {
            pid: shared.pid_of(self.child),
            signal,
            is_for_group: !self.spares_children,
        });
    }

    pub(super) fn exit_status(&self, child_status: i32) -> i32 {
        let preserve = self.preserve_status || self.signal == SignalNumber::KILL;
        if self.expired && !preserve {
            TIMED_OUT_STATUS
        } else {
            child_status
        }
    }
}

/// Parses the options of `timeout`. Returns the initial state and the number of arguments consumed,
/// or an error message, which may not be valid UTF-8.
fn parse_timeout_options(args: &[String]) -> Result<(TimeoutState, usize), Vec<u8>> {
    let mut timeout = TimeoutState {
        child: 0,
        signal: SignalNumber::TERM,
        spares_children: false,
        expired: false,
        preserve_status: false,
        kill_after: None,
    };
    let mut index = 0;
    while let Some(option) = args
        .get(index)
        .filter(|arg| arg.starts_with('-') && arg.len() > 1)
    {
        index += 1;
        let (name, value) = match option.split_once('=') {
            Some((name, value)) => (name, Some(value)),
            None if option.starts_with("--") => (option.as_str(), None),
            None => {
                let (name, value) = option.split_at_checked(2).unwrap_or((option.as_str(), ""));
                (name, Some(value).filter(|value| !value.is_empty()))
            }
        };
        let mut value = || {
            value.map(str::to_owned).or_else(|| {
                index += 1;
                args.get(index - 1).cloned()
            })
        };
        match name {
            "--" => break,
            "--preserve-status" => timeout.preserve_status = true,
            "--foreground" => timeout.spares_children = true,
            "-v" | "--verbose" => {}
            "-k" | "--kill-after" => {
                let text = value().unwrap_or_default();
                let error = || format!("invalid time interval ‘{text}’");
                timeout.kill_after = Some(parse_duration(&text).ok_or_else(error)?);
            }
            "-s" | "--signal" => {
                let text = value().unwrap_or_default();
                let error = || format!("‘{text}’: invalid signal");
                timeout.signal = SignalNumber::parse(&text).ok_or_else(error)?;
                if timeout.signal.pauses() {
                    return Err(format!("‘{text}’: this signal is not simulated").into_bytes());
                }
            }
            name if name.starts_with("--") => {
                return Err(format!("unrecognized option '{option}'").into_bytes());
            }
            _ => {
                // Like getopt, report one byte, even if it is only part of a character.
                let letter = &option.as_bytes()[1..2];
                return Err([b"invalid option -- '".as_slice(), letter, b"'".as_slice()].concat());
            }
        }
    }
    Ok((timeout, index))
}

impl Process {
    /// Runs `timeout [-s SIGNAL] [-k DURATION] DURATION COMMAND…`.
    pub(super) fn timeout_builtin(
        &mut self,
        args: &[String],
        assignments: Vec<(String, String)>,
        streams: Streams,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        let parsed = parse_timeout_options(args).and_then(|(timeout, index)| {
            match &args[index.min(args.len())..] {
                [] | [_] => Err(b"missing operand".to_vec()),
                [text, words @ ..] => match parse_duration(text) {
                    Some(after) => Ok((timeout, after, words)),
                    None => Err(format!("invalid time interval ‘{text}’").into_bytes()),
                },
            }
        });
        let (mut timeout, after, words) = match parsed {
            Ok(parsed) => parsed,
            Err(text) => {
                let help = "\nTry 'timeout --help' for more information.\n";
                self.status = USAGE_ERROR_STATUS;
                let message = String::from_utf8_lossy(&text);
                let explained = programs::explain_missing_option("timeout", &message);
                let text = explained.map_or(text, String::into_bytes);
                let text = [b"timeout: ".as_slice(), text.as_slice(), help.as_bytes()].concat();
                return self.print(streams.outputs[1], text, shared, files);
            }
        };
        let memory = self.memory_for_command();
        let mut words: Vec<Vec<u8>> = words.iter().map(|word| word.clone().into()).collect();
        shared.flush_files(files);
        memory.resolve_in_path(&mut words, &assignments, files);
        if let Err(failure) = check_command_can_start("timeout", &words, files) {
            return self.report_start_failure(failure, streams, shared, files);
        }
        match new_child_process(words, memory.environment(assignments), shared) {
            Ok(mut process) => {
                (process.streams, process.background) = (streams, self.background);
                process.memory.state = self.state_for_new_process(files);
                process.group = shared.pid_of(process.id);
                process
                    .unset_uses
                    .inherited
                    .clone_from(&self.unset_uses.running);
                timeout.child = process.id;
                shared.spawned.push(process);
                if after > Micros::ZERO {
                    let timer = shared.register_route(self.id, 1);
                    shared.effects.push(Effect::Timer { timer, after });
                }
                self.state = ProcessState::Timeout(timeout);
            }
            Err(text) => {
                self.status = 127;
                let text = format!("timeout: failed to run command: {text}\n");
                self.print(streams.outputs[1], text, shared, files);
            }
        }
    }
}
