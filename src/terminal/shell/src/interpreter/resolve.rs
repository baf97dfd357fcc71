//! Finds what a command runs: a function, a builtin, a simulated program or a script file.
//!
//! Launchers such as `env` and `sudo` are removed from the front of the command, and a path is
//! replaced by the name of the program. A command that cannot start is an ordinary runtime error
//! with the exit status that bash or the launcher would return.

use super::{
    builtins::lossy,
    hub::{Hub, Streams, Target},
    process::Process,
    system_tools::opens_root_shell,
};
use crate::{grammar::is_assignment, known, variables::assignment, wrapper};
use ctl::job::{Effect, Output};
use units::{Entry, Files};

/// What the first word of a command may name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Scope {
    /// Functions, builtins and programs.
    All,
    /// Builtins and programs, as after `command`.
    NoFunctions,
    /// Programs only, as after `env`.
    Programs,
}

/// Why a command cannot start.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum StartError {
    NotFound,
    NotExecutable,
    IsDirectory,
}

/// A command that cannot start.
pub(super) struct StartFailure {
    /// The program that tried to start it, such as `env`. Empty for the shell itself.
    pub(super) launcher: String,
    pub(super) name: String,
    pub(super) error: StartError,
}

/// Something that another program can start.
pub(super) enum Executable {
    /// A simulated program, by its name.
    Program(String),
    /// An executable file of the session.
    Script,
}

/// Finds the executable that the first word names, as `execvp` does. The other words matter for
/// launchers: `docker exec` is simulated, but `docker` alone is not.
pub(super) fn find_executable(words: &[Vec<u8>], files: &Files) -> Result<Executable, StartError> {
    let path = words.first().map_or(&b""[..], Vec::as_slice);
    let mut name = lossy(path);
    if name.contains('/') {
        match files.entry(path) {
            Ok(Entry::File(_)) if files.rights(path).is_ok_and(|mode| mode & 0o111 != 0) => {
                return Ok(Executable::Script);
            }
            Ok(Entry::File(_)) => return Err(StartError::NotExecutable),
            Ok(Entry::Folder) => return Err(StartError::IsDirectory),
            Err(_) => {
                let installed = known::installed_name(&name).ok_or(StartError::NotFound)?;
                name = installed.to_owned();
            }
        }
    }
    let launches = || {
        let args: Vec<String> = words.iter().skip(1).map(|word| lossy(word)).collect();
        let command: Vec<&str> = [&name]
            .into_iter()
            .chain(&args)
            .map(|word| &word[..])
            .collect();
        wrapper::inside(&command).is_some_and(|(start, _)| start < command.len())
    };
    if known::is_installed(&name, files) || launches() {
        return Ok(Executable::Program(name));
    }
    Err(StartError::NotFound)
}

/// Checks that `launcher` can start a command. etcdctl's subcommands count as programs, because
/// this shell accepts them without `etcdctl` in front.
pub(super) fn check_launch(
    launcher: &str,
    words: &[Vec<u8>],
    files: &Files,
) -> Result<(), StartFailure> {
    let name = words.first().map(|word| lossy(word)).unwrap_or_default();
    match find_executable(words, files) {
        Err(error) if name.contains('/') || !known::is_known(&name) => Err(StartFailure {
            launcher: launcher.to_owned(),
            name,
            error,
        }),
        _ => Ok(()),
    }
}

/// Removes one launcher, such as `env A=1`, `command`, `sudo` or `docker exec NAME`, from the front
/// of a command, and collects the variables that it sets. Returns whether there was one.
pub(super) fn strip_launcher(
    words: &mut Vec<Vec<u8>>,
    assigned: &mut Vec<(String, String)>,
) -> bool {
    let [name, first_arg, ..] = words.as_slice() else {
        return false;
    };
    let name = lossy(name);
    if name == "command" && first_arg.starts_with(b"-") && first_arg != b"-p" {
        return false;
    }
    if matches!(name.as_str(), "env" | "exec" | "builtin") {
        let program = words.iter().skip(1).position(|word| !is_assignment(word));
        let Some(program) = program.filter(|at| *at == 0 || name == "env") else {
            assigned.extend(words.drain(1..).filter_map(|word| assignment(&word)));
            return false;
        };
        if words[program + 1].starts_with(b"-") {
            return false;
        }
        let variables = words.drain(..=program).skip(1);
        assigned.extend(variables.filter_map(|word| assignment(&word)));
        return true;
    }
    let texts: Vec<String> = words.iter().map(|word| lossy(word)).collect();
    let texts: Vec<&str> = texts.iter().map(String::as_str).collect();
    let inner = wrapper::inside(&texts).filter(|(start, _)| *start < words.len());
    let Some((start, variables)) = inner else {
        return false;
    };
    assigned.extend(
        variables
            .iter()
            .filter_map(|word| assignment(word.as_bytes())),
    );
    words.drain(..start);
    while words.len() > 1 && is_assignment(&words[0]) {
        assigned.extend(assignment(&words.remove(0)));
    }
    true
}

impl StartFailure {
    /// The message and exit status of bash, or of the real launcher.
    fn message_and_status(&self) -> (String, i32) {
        let Self { launcher, name, .. } = self;
        let by_shell = matches!(launcher.as_str(), "" | "command" | "builtin" | "exec");
        let searched = !name.contains('/');
        let (reason, status) = match self.error {
            StartError::NotFound if launcher == "sudo" => ("command not found", 1),
            StartError::NotFound if by_shell && searched => ("command not found", 127),
            StartError::NotFound => ("No such file or directory", 127),
            StartError::IsDirectory if by_shell => ("Is a directory", 126),
            StartError::IsDirectory | StartError::NotExecutable => ("Permission denied", 126),
        };
        let subject = match launcher.as_str() {
            _ if by_shell => format!("bash: {name}"),
            "env" | "nice" => format!("{launcher}: ‘{name}’"),
            "timeout" | "nohup" => format!("{launcher}: failed to run command ‘{name}’"),
            _ => format!("{launcher}: {name}"),
        };
        (format!("{subject}: {reason}\n"), status)
    }
}

impl Process {
    /// Rewrites a command until its first word names what finally runs.
    pub(super) fn resolve(
        &self,
        words: &mut Vec<Vec<u8>>,
        assigned: &mut Vec<(String, String)>,
        hub: &mut Hub,
        files: &mut Files,
    ) -> Result<Scope, StartFailure> {
        let (mut scope, mut launcher) = (Scope::All, String::new());
        loop {
            let mut name = lossy(&words[0]);
            if scope == Scope::All && self.memory.state.functions.contains_key(&name) {
                return Ok(scope);
            }
            if name.contains('/') {
                // The script may have just been written.
                hub.flush(files);
            }
            if scope == Scope::Programs || !super::knows(&name) {
                check_launch(&launcher, words, files)?;
            }
            if name.contains('/') {
                scope = Scope::Programs;
                let Ok(Executable::Program(program)) = find_executable(words, files) else {
                    words.insert(0, b"bash".to_vec());
                    return Ok(scope);
                };
                words[0] = program.clone().into_bytes();
                name = program;
            }
            if name == "env" && words.get(1).is_some_and(|word| word == b"--") {
                words.remove(1);
            }
            if opens_root_shell(words) || !strip_launcher(words, assigned) {
                return Ok(scope);
            }
            // `ssh` passes its command to a shell.
            scope = match name.as_str() {
                "command" | "builtin" | "ssh" => Scope::NoFunctions,
                _ => Scope::Programs,
            };
            launcher = name;
        }
    }

    /// Reports a command that cannot start, and sets `$?`.
    ///
    /// If stderr is the terminal, the session prints the message for a missing program, because it
    /// can add a hint and translate it. A file or a pipe gets the real message.
    pub(super) fn report_start_failure(
        &mut self,
        failure: StartFailure,
        streams: Streams,
        hub: &mut Hub,
        files: &mut Files,
    ) {
        let (message, status) = failure.message_and_status();
        self.status = status;
        let missing = failure.error == StartError::NotFound;
        let print = missing && streams.to[1] == Target::Screen(Output::Err);
        if missing {
            let name = failure.name;
            hub.wanted.push(Effect::NotFound { name, print });
        }
        if !print {
            self.print(streams.to[1], message, hub, files);
        }
    }
}
