//! `logger`, and `sudo` without a command. Both act on the machine around the shell, which is
//! simulated only as far as scripts need it.

use super::{
    builtins::to_string_lossy,
    process::Process,
    shared::{SharedState, Streams, WriteOutcome},
};
use crate::wrapper;
use ctl::{Note, job::Effect};
use units::Files;

const SYSLOG: &str = "/var/log/syslog";

/// Whether a command is `sudo -i`, `sudo -s` or `sudo su -`.
pub(super) fn opens_root_shell(words: &[Vec<u8>]) -> bool {
    if words[0] != b"sudo" {
        return false;
    }
    let words: Vec<String> = words.iter().map(|word| to_string_lossy(word)).collect();
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    let start = wrapper::find_wrapped_command(&words).map_or(words.len(), |(start, _)| start);
    let any_of = |list: &'static [&str]| move |word: &&str| list.contains(word);
    match &words[start..] {
        [] => words
            .iter()
            .any(any_of(&["-i", "-s", "--login", "--shell"])),
        ["su", args @ ..] => args.iter().all(any_of(&["-", "-l", "--login", "root"])),
        _ => false,
    }
}

/// Whether a command is `sudo` or `doas`, and names no user other than root.
pub(super) fn is_sudo_for_root(words: &[Vec<u8>]) -> bool {
    if !matches!(&words[0][..], b"sudo" | b"doas") {
        return false;
    }
    let words: Vec<String> = words.iter().map(|word| to_string_lossy(word)).collect();
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    let start = wrapper::find_wrapped_command(&words).map_or(words.len(), |(start, _)| start);
    let mut user = words[..start]
        .iter()
        .skip_while(|word| !["-u", "--user"].contains(word));
    user.nth(1).is_none_or(|user| *user == "root")
}

/// The arguments of `logger [-s] [-p PRIORITY] [-t TAG] [MESSAGE]`.
pub(super) struct LoggerArgs {
    tag: String,
    copy_to_stderr: bool,
    /// The message to log. If `None`, `logger` logs each line of its standard input.
    pub(super) message: Option<String>,
}

impl LoggerArgs {
    pub(super) fn parse(args: &[Vec<u8>]) -> Result<Self, String> {
        let (mut tag, mut copy_to_stderr) = (programs::USER.to_owned(), false);
        let (mut args, mut message) = (args.iter().map(|arg| to_string_lossy(arg)), Vec::new());
        while let Some(arg) = args.next() {
            let missing = || format!("option requires an argument: {arg}");
            match arg.as_str() {
                "--" => message.extend(args.by_ref()),
                "-s" | "--stderr" => copy_to_stderr = true,
                "-t" | "--tag" => tag = args.next().ok_or_else(missing)?,
                // Messages of every priority go to the same file.
                "-p" | "--priority" => drop(args.next().ok_or_else(missing)?),
                _ if arg.starts_with('-') => return Err(format!("invalid option: {arg}")),
                _ => message.push(arg),
            }
        }
        Ok(Self {
            tag,
            copy_to_stderr,
            message: (!message.is_empty()).then(|| message.join(" ")),
        })
    }
}

impl Process {
    /// Runs `sudo` without a command. A root shell is not simulated, and there is no password to
    /// cache.
    pub(super) fn run_bare_sudo(
        &mut self,
        words: &[Vec<u8>],
        streams: Streams,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        self.status = 0;
        if opens_root_shell(words) {
            shared.effects.push(Effect::Note(Note::RootShell));
        } else if !matches!(words, [_, option] if option == b"-v" || option == b"-k") {
            self.status = 1;
            let usage = "usage: sudo [-u USER] COMMAND | -i | -s | -v | -k\n";
            self.print(streams.outputs[1], usage, shared, files);
        }
    }

    /// Runs `logger`, once its standard input is complete.
    pub(super) fn run_logger(
        &mut self,
        args: &[Vec<u8>],
        input: &[u8],
        streams: Streams,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        let logged = LoggerArgs::parse(args).and_then(|args| {
            let message = args.message.unwrap_or_else(|| to_string_lossy(input));
            let entry = |line| [&args.tag, ": ", line, "\n"].concat();
            let entries: String = message.lines().map(entry).collect();
            let log = shared.open_for_writing(SYSLOG.as_bytes(), true, files);
            let log = log.map_err(|error| format!("{SYSLOG}: {error}"))?;
            if let WriteOutcome::Failed(reason) = shared.write(log, entries.clone().into(), files) {
                return Err(format!("{SYSLOG}: {reason}"));
            }
            Ok(if args.copy_to_stderr {
                entries
            } else {
                String::new()
            })
        });
        self.status = i32::from(logged.is_err());
        let stderr = logged.unwrap_or_else(|error| format!("logger: {error}\n"));
        self.print(streams.outputs[1], stderr, shared, files);
    }
}
