//! The commands that scripts use to ask whether a program exists: `command -v`, `type`, `hash` and
//! `which`. They agree with [`super::resolve`] about what can run.

use super::{
    builtins::BuiltinOutput,
    memory::Memory,
    options::{has_option, is_builtin},
    process::Process,
    resolve::{Executable, check_command_can_start, find_executable},
};
use crate::{grammar::is_keyword, known};
use units::Files;

/// Simulated programs that are builtins in bash.
pub(super) const BASH_BUILTINS: [&str; 6] = ["echo", "printf", "test", "[", "true", "false"];

/// Builtins of this shell that are programs on a real machine.
const REAL_PROGRAMS: [&str; 4] = ["bash", "sh", "timeout", "xargs"];

/// The kind of command that a name resolves to, as reported by `type`.
enum Definition {
    Alias(String),
    Keyword,
    Function,
    Builtin,
    File(String),
}

impl Definition {
    /// Returns the one-word kind that `type -t` prints.
    const fn kind(&self) -> &'static str {
        match self {
            Self::Alias(_) => "alias",
            Self::Keyword => "keyword",
            Self::Function => "function",
            Self::Builtin => "builtin",
            Self::File(_) => "file",
        }
    }

    /// Returns the sentence that `type` prints for `name`.
    fn describe(&self, name: &str) -> String {
        match self {
            Self::Alias(text) => format!("{name} is aliased to `{text}'"),
            Self::Function => format!("{name} is a function"),
            Self::Keyword | Self::Builtin => format!("{name} is a shell {}", self.kind()),
            Self::File(path) => format!("{name} is {path}"),
        }
    }
}

fn find_program_file(name: &str, memory: &Memory, files: &Files) -> Option<Definition> {
    let script = memory.find_in_path(name, &[], files);
    let name = script.as_deref().unwrap_or(name);
    check_command_can_start("", &[name.into()], files).ok()?;
    let directory = if name.contains('/') { "" } else { "/usr/bin/" };
    Some(Definition::File(format!("{directory}{name}")))
}

/// Makes `test -x PATH` true for the path of a simulated program, although there is no such file.
pub(super) fn make_executable_test_pass_for_simulated_programs(
    words: &mut [Vec<u8>],
    files: &Files,
) {
    for index in 2..words.len() {
        if words[index - 1] == b"-x"
            && words[index].contains(&b'/')
            && let Ok(Executable::Program(_)) = find_executable(&words[index..=index], files)
        {
            words[index - 1] = b"-n".to_vec();
        }
    }
}

impl Process {
    fn find_definition(&self, name: &str, files: &Files) -> Option<Definition> {
        let state = &self.memory.state;
        if let Some(text) = state.aliases.get(name) {
            Some(Definition::Alias(text.clone()))
        } else if is_keyword(name) {
            Some(Definition::Keyword)
        } else if state.functions.contains_key(name) {
            Some(Definition::Function)
        } else if (is_builtin(name) && !REAL_PROGRAMS.contains(&name))
            || BASH_BUILTINS.contains(&name)
        {
            Some(Definition::Builtin)
        } else {
            find_program_file(name, &self.memory, files)
        }
    }

    /// Runs `command -v`, `type`, `hash` or `which`.
    pub(super) fn run_lookup_builtin(
        &self,
        command: &str,
        options: &[(char, &str)],
        names: &[String],
        files: &Files,
    ) -> BuiltinOutput {
        let option = |letter| has_option(options, letter);
        let verbose = option('V') || (command == "type" && !"tpP".chars().any(option));
        let (mut out, mut errors, mut found) = (String::new(), Vec::new(), 0);
        for name in names {
            // `hash` does not check paths.
            if command == "hash" && name.contains('/') {
                found += 1;
                continue;
            }
            let definition = match command {
                "which"
                    if known::is_etcdctl_command(name)
                        && self.memory.find_in_path(name, &[], files).is_none() =>
                {
                    None
                }
                _ if command == "which" || option('P') => {
                    find_program_file(name, &self.memory, files)
                }
                _ => self.find_definition(name, files),
            };
            let Some(definition) = definition else {
                if verbose || command == "hash" {
                    errors.push(format!("{command}: {name}: not found"));
                }
                continue;
            };
            found += 1;
            let line = match definition {
                _ if command == "hash" => continue,
                _ if verbose => definition.describe(name),
                _ if option('t') => definition.kind().to_owned(),
                Definition::File(path) => path,
                _ if command == "type" => continue,
                _ => name.clone(),
            };
            out.push_str(&line);
            out.push('\n');
        }
        // `command` succeeds if it finds any name. The others need all of them.
        let succeeded = found == names.len() || (command == "command" && found > 0);
        (out, errors.join("\nbash: "), i32::from(!succeeded))
    }
}
