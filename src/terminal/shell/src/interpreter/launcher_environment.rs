//! The environment that `sudo`, `ssh` and `docker exec` give their command.
//! Unlike `nohup` or `time`, they do not pass on the caller's variables.

use super::{ShellNotice, builtins::to_string_lossy, process::Process, shared::SharedState};
use crate::{known, variables::parse_assignment};
use units::Files;

/// The letters of `sudo`'s options that take a value.
const SUDO_VALUE_OPTIONS: &[u8] = b"CDghpu";

/// Gives each option of a `sudo` or `doas` command, and each value, a word of its own. For example,
/// `-Eunobody` becomes `-E -u nobody`.
pub(super) fn split_sudo_options(words: &mut Vec<Vec<u8>>) {
    let mut index = 1;
    while let Some(word) = words.get(index).cloned() {
        let mut takes_value = false;
        match word.as_slice() {
            b"--" => return,
            b"--user" | b"--group" | b"--host" | b"--prompt" => takes_value = true,
            [b'-', b'-', ..] => {
                if let Some(user) = word.strip_prefix(b"--user=") {
                    words.splice(index..=index, [b"-u".to_vec(), user.to_vec()]);
                    takes_value = true;
                }
            }
            [b'-', letter, rest @ ..] => {
                takes_value = SUDO_VALUE_OPTIONS.contains(letter);
                words[index].truncate(2);
                if !rest.is_empty() {
                    let dash: &[u8] = if takes_value { b"" } else { b"-" };
                    words.insert(index + 1, [dash, rest].concat());
                }
            }
            _ => return,
        }
        index += 1 + usize::from(takes_value);
    }
}

/// Returns the values of an option that is written `SHORT VALUE`, `SHORTVALUE`, `LONG VALUE` or
/// `LONG=VALUE`.
fn option_values<'a>(options: &'a [String], short: Option<&str>, long: &str) -> Vec<&'a str> {
    let values = options.iter().enumerate().filter_map(|(index, option)| {
        if option == long || Some(option.as_str()) == short {
            return options.get(index + 1).map(String::as_str);
        }
        match option.strip_prefix(long) {
            Some(rest) => rest.strip_prefix('='),
            None => Some(option.strip_prefix(short?)?.trim_start_matches('=')),
        }
    });
    values.collect()
}

/// Returns the `NAME` and `NAME=VALUE` entries that a launcher's options ask to pass on, or `None` if
/// it passes on everything.
fn requested_variables(launcher: &str, options: &[String], files: &Files) -> Option<Vec<String>> {
    let mut entries = Vec::new();
    match launcher {
        "sudo" | "doas" => {
            for option in options {
                if option == "-E" || option == "--preserve-env" {
                    return None;
                }
                let names = option.strip_prefix("--preserve-env=").unwrap_or_default();
                entries.extend(names.split(',').map(str::to_owned));
            }
        }
        "ssh" => {
            for setting in option_values(options, Some("-o"), "-o") {
                let listed = ["SendEnv", "SetEnv"].map(|key| setting.strip_prefix(key));
                let listed = listed
                    .into_iter()
                    .flatten()
                    .flat_map(|list| list.trim_start_matches('=').split_whitespace());
                entries.extend(listed.map(str::to_owned));
            }
        }
        "command" | "builtin" | "env" | "exec" | "winpty" => return None,
        _ if known::PLAIN_LAUNCHERS.contains(&launcher) => return None,
        _ => {
            for path in option_values(options, None, "--env-file") {
                let text = to_string_lossy(&files.read(path.as_bytes()).unwrap_or_default());
                let lines = text.lines().filter(|line| !line.starts_with('#'));
                entries.extend(lines.map(str::to_owned));
            }
            let listed = option_values(options, Some("-e"), "--env");
            entries.extend(listed.into_iter().map(str::to_owned));
        }
    }
    Some(entries)
}

/// Whether Debian's `sudo` and `ssh` pass on a variable without being asked.
fn is_locale_variable(name: &str) -> bool {
    name == "LANG" || name.starts_with("LC_")
}

impl Process {
    /// Hides the caller's variables from `command`, if its launcher would. `launcher` holds the
    /// launcher's name and options. The first `inherited` assignments were made in front of it.
    pub(super) fn reset_environment(
        &mut self,
        (launcher, command): (&[Vec<u8>], &[Vec<u8>]),
        (assignments, inherited): (&mut Vec<(String, String)>, usize),
        shared: &mut SharedState,
        files: &Files,
    ) {
        let words: Vec<String> = launcher.iter().map(|word| to_string_lossy(word)).collect();
        let Some((launcher, options)) = words.split_first() else {
            return;
        };
        if matches!(launcher.as_str(), "sudo" | "doas")
            && let Some(user) = option_values(options, Some("-u"), "--user").first()
            && !["root", programs::USER].contains(user)
        {
            shared.notify(ShellNotice::UnknownUser((*user).to_owned()));
        }
        let Some(requested) = requested_variables(launcher, options, files) else {
            return;
        };
        let own = assignments.split_off(inherited);
        let (kept, mut dropped): (Vec<_>, Vec<_>) = self
            .memory_for_command()
            .environment(std::mem::take(assignments))
            .into_iter()
            .partition(|(name, _)| requested.contains(name) || is_locale_variable(name));
        let given = requested.iter().map(String::as_bytes);
        assignments.extend(
            kept.into_iter()
                .chain(given.filter_map(parse_assignment))
                .chain(own),
        );
        self.hidden_variables = self.memory.variables.keys().cloned().collect();

        // etcdctl has used the v3 API by default since 3.4.
        dropped.retain(|(name, _)| {
            name.starts_with("ETCDCTL_")
                && name != "ETCDCTL_API"
                && !assignments.iter().any(|(other, _)| other == name)
        });
        let text = to_string_lossy(&command.join(&b' '));
        let program = text.split(' ').next().unwrap_or_default();
        let may_run_etcdctl = text.contains("etcdctl")
            || matches!(program, "bash" | "sh")
            || program.contains('/')
            || known::is_etcdctl_command(program);
        if may_run_etcdctl && !dropped.is_empty() {
            let names: Vec<String> = dropped.into_iter().map(|(name, _)| name).collect();
            let (launcher, names) = (launcher.clone(), names.join(", "));
            shared.notify(ShellNotice::DroppedVariables { launcher, names });
        }
    }
}
