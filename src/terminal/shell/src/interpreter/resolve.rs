//! Finds what a command runs: a function, a builtin, a simulated program or a script file.
//!
//! Launchers such as `env` and `sudo` are removed from the front of the command, and a path is
//! replaced by the name of the program. A command that cannot start is an ordinary runtime error
//! with the exit status that bash or the launcher would return.

use super::{
    builtins::to_string_lossy,
    launcher_environment::split_sudo_options,
    lookup::BASH_BUILTINS,
    process::Process,
    shared::{OutputTarget, SharedState, Streams},
    system_tools::{is_sudo_for_root, opens_root_shell},
};
use crate::{grammar::is_assignment, known, variables::parse_assignment, wrapper};
use ctl::job::{Effect, Output};
use units::{Entry, Files};

/// The kinds of command that the first word of a command line may resolve to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum LookupScope {
    /// Functions, builtins and programs.
    All,
    /// Builtins and programs, as after `command`.
    NoFunctions,
    /// Programs only, as after `env`.
    Programs,
}

/// The reason why a command cannot start.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum StartError {
    NotFound,
    NotExecutable,
    IsDirectory,
    /// The command was to run in the container of a member that is stopped.
    ContainerStopped,
    ContainerPaused,
}

/// A failed attempt to start a command, with the details needed for the error message.
pub(super) struct StartFailure {
    /// The program that tried to start the command, such as `env`. Empty for the shell itself.
    pub(super) launcher: String,
    pub(super) name: String,
    pub(super) error: StartError,
}

/// A program or script file that another program can start.
pub(super) enum Executable {
    /// A simulated program, by its name.
    Program(String),
    /// A script file with execute permission in the session's file system.
    Script,
}

/// Finds the executable that the first word names, as `execvp` does. The other words matter for
/// launchers: `docker exec` is simulated, but `docker` alone is not.
pub(super) fn find_executable(words: &[Vec<u8>], files: &Files) -> Result<Executable, StartError> {
    let path = words.first().map_or(&b""[..], Vec::as_slice);
    let mut name = to_string_lossy(path);
    if name.contains('/') {
        match files.entry(path) {
            Ok(Entry::File(_)) if files.mode(path).is_ok_and(|mode| mode & 0o111 != 0) => {
                return Ok(Executable::Script);
            }
            Ok(Entry::File(_)) => return Err(StartError::NotExecutable),
            Ok(Entry::Folder) => return Err(StartError::IsDirectory),
            Err(_) => {
                let installed =
                    known::program_name_at_install_path(&name).ok_or(StartError::NotFound)?;
                name = installed.to_owned();
            }
        }
    }
    let launches = || {
        let args: Vec<String> = words
            .iter()
            .skip(1)
            .map(|word| to_string_lossy(word))
            .collect();
        let command: Vec<&str> = [&name]
            .into_iter()
            .chain(&args)
            .map(|word| &word[..])
            .collect();
        wrapper::find_wrapped_command(&command).is_some_and(|(start, _)| start < command.len())
    };
    if known::is_installed(&name, files)
        || json_tool_word_count(&name, words).is_some()
        || launches()
    {
        return Ok(Executable::Program(name));
    }
    Err(StartError::NotFound)
}

/// Returns the number of leading words that spell `python3 -m json.tool`, the only simulated use of
/// Python. `name` is the program's name without its directory.
fn json_tool_word_count(name: &str, words: &[Vec<u8>]) -> Option<usize> {
    match words {
        _ if !matches!(name, "python" | "python3") => None,
        [_, option, ..] if option == b"-mjson.tool" => Some(2),
        [_, option, module, ..] if option == b"-m" && module == b"json.tool" => Some(3),
        _ => None,
    }
}

/// Checks that `launcher`, a program such as `env` or `sudo`, can start the command in `words`.
/// etcdctl's subcommands count as programs, because this shell accepts them without `etcdctl` in
/// front.
pub(super) fn check_command_can_start(
    launcher: &str,
    words: &[Vec<u8>],
    files: &Files,
) -> Result<(), StartFailure> {
    let name = words
        .first()
        .map(|word| to_string_lossy(word))
        .unwrap_or_default();
    match find_executable(words, files) {
        Err(error) if name.contains('/') || !known::is_known_command(&name) => Err(StartFailure {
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
    assignments: &mut Vec<(String, String)>,
) -> bool {
    let [name, first_arg, ..] = words.as_slice() else {
        return false;
    };
    let name = to_string_lossy(name);
    if name == "command" && first_arg.starts_with(b"-") && first_arg != b"-p" {
        return false;
    }
    if matches!(name.as_str(), "env" | "exec" | "builtin") {
        let program = words.iter().skip(1).position(|word| !is_assignment(word));
        let Some(program) = program.filter(|at| *at == 0 || name == "env") else {
            assignments.extend(words.drain(1..).filter_map(|word| parse_assignment(&word)));
            return false;
        };
        if words[program + 1].starts_with(b"-") {
            return false;
        }
        let variables = words.drain(..=program).skip(1);
        assignments.extend(variables.filter_map(|word| parse_assignment(&word)));
        return true;
    }
    let texts: Vec<String> = words.iter().map(|word| to_string_lossy(word)).collect();
    let texts: Vec<&str> = texts.iter().map(String::as_str).collect();
    let inner = wrapper::find_wrapped_command(&texts).filter(|(start, _)| *start < words.len());
    let Some((start, variables)) = inner else {
        return false;
    };
    assignments.extend(
        variables
            .iter()
            .filter_map(|word| parse_assignment(word.as_bytes())),
    );
    words.drain(..start);
    while words.len() > 1 && is_assignment(&words[0]) {
        assignments.extend(parse_assignment(&words.remove(0)));
    }
    true
}

impl StartFailure {
    /// Returns the error message and exit status that bash, or the real launcher, gives for this
    /// failure.
    fn message_and_status(&self) -> (String, i32) {
        let Self { launcher, name, .. } = self;
        let by_shell = matches!(launcher.as_str(), "" | "command" | "builtin" | "exec");
        let searched = !name.contains('/');
        let daemon_error = |text: String| (format!("Error response from daemon: {text}\n"), 1);
        let (reason, status) = match self.error {
            StartError::ContainerStopped if wrapper::is_kubernetes_client(launcher) => {
                let text = "error: unable to upgrade connection: container not found (\"etcd\")\n";
                return (text.to_owned(), 1);
            }
            StartError::ContainerStopped => {
                return daemon_error(format!("container {name} is not running"));
            }
            StartError::ContainerPaused => {
                return daemon_error(format!(
                    "Container {name} is paused, unpause the container before exec"
                ));
            }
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
    /// Strips launchers and resolves paths until the first word names the command to run. Returns
    /// the scope in which to look that name up.
    pub(super) fn resolve_command(
        &mut self,
        words: &mut Vec<Vec<u8>>,
        assignments: &mut Vec<(String, String)>,
        shared: &mut SharedState,
        files: &mut Files,
    ) -> Result<LookupScope, StartFailure> {
        let (mut scope, mut launcher) = (LookupScope::All, String::new());
        loop {
            let mut name = to_string_lossy(&words[0]);
            if scope == LookupScope::All && self.memory.state.functions.contains_key(&name) {
                return Ok(scope);
            }
            let is_builtin = super::is_builtin(&name) || BASH_BUILTINS.contains(&name.as_str());
            if scope == LookupScope::Programs || !is_builtin {
                self.memory_for_command()
                    .resolve_in_path(words, assignments, files);
                name = to_string_lossy(&words[0]);
            }
            if name.contains('/') {
                // The script may have just been written.
                shared.flush_files(files);
            }
            if scope == LookupScope::Programs || !super::is_builtin(&name) {
                check_command_can_start(&launcher, words, files)?;
            }
            if name.contains('/') {
                scope = LookupScope::Programs;
                let Ok(Executable::Program(program)) = find_executable(words, files) else {
                    words.insert(0, b"bash".to_vec());
                    return Ok(scope);
                };
                words[0] = program.clone().into_bytes();
                name = program;
            }
            if name == "env" {
                self.apply_env_options(words, assignments);
            }
            if let Some(count) = json_tool_word_count(&name, words) {
                words.splice(..count, [programs::JSON_TOOL.into()]);
            }
            if matches!(name.as_str(), "sudo" | "doas") {
                split_sudo_options(words);
            }
            let runs_as_root = is_sudo_for_root(words);
            let may_launch = wrapper::may_be_wrapper(&name, "exec");
            let before = may_launch.then(|| (words.clone(), assignments.len()));
            if opens_root_shell(words) || !strip_launcher(words, assignments) {
                return Ok(scope);
            }
            if let Some((before, inherited)) = before {
                let launcher = &before[..before.len() - words.len()];
                self.enter_host(launcher, shared)?;
                shared.flush_files(files);
                self.reset_environment((launcher, words), (assignments, inherited), shared, files);
            }
            self.command.is_root |= runs_as_root;
            self.command.ignores_hangup |= name == "nohup";
            files.set_root(files.is_root() || runs_as_root);
            if name == "ssh" {
                // The remote shell starts in the home directory.
                let script = [b"cd; ".to_vec(), words.join(&b' ')].concat();
                *words = vec![b"bash".to_vec(), b"-c".to_vec(), script];
            }
            // `ssh` passes its command to a shell.
            scope = match name.as_str() {
                "command" | "builtin" | "ssh" => LookupScope::NoFunctions,
                _ => LookupScope::Programs,
            };
            launcher = name;
        }
    }

    /// Reports a command that cannot start, and sets `$?`.
    ///
    /// If the program is missing and stderr is the terminal, printing is left to the session, which
    /// can translate the message and add a hint. A file or a pipe gets the message that bash or the
    /// launcher would print.
    pub(super) fn report_start_failure(
        &mut self,
        failure: StartFailure,
        streams: Streams,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        let (message, status) = failure.message_and_status();
        self.status = status;
        let missing = failure.error == StartError::NotFound;
        let print = missing && streams.outputs[1] == OutputTarget::Terminal(Output::Err);
        if missing {
            let name = failure.name;
            shared.effects.push(Effect::NotFound { name, print });
        }
        if !print {
            self.print(streams.outputs[1], message, shared, files);
        }
    }
}
