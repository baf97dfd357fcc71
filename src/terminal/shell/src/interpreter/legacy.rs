//! Program lookup as it was in script formats 1 to 4, so that old sessions keep their results.
//!
//! Do not fix bugs here. [`super::resolve`] and [`super::lookup`] hold the current behavior.

use super::{
    builtins::{BuiltinOutput, lossy},
    hub::{Hub, Streams},
    lookup::BASH_BUILTINS,
    options::{has, knows},
    process::Process,
    resolve::strip_launcher,
};
use crate::{grammar::is_keyword, known};
use units::{Entry, Files};

/// The program that a path names, by its full name or in a folder where etcd was unpacked.
pub(super) fn by_path(path: &str) -> Option<&str> {
    let name = path.rsplit('/').next().filter(|part| !part.is_empty())?;
    let whole = path.starts_with('/') || path.starts_with("./");
    let known = known::is_known(name) && (whole || name.starts_with("etcd"));
    known.then_some(name)
}

/// Whether a word names a program that others can start: a shell's own words are none.
pub(super) fn is_program(word: &[u8]) -> bool {
    let others = ["etcdctl", "etcdutl", "sh", "bash", "xargs"].into_iter();
    let mut names = crate::programs().chain(others);
    names.any(|name| name.as_bytes() == word)
}

impl Process {
    /// Removes all launchers from the front of a command.
    pub(super) fn legacy_strip_launchers(
        &self,
        words: &mut Vec<Vec<u8>>,
        assigned: &mut Vec<(String, String)>,
    ) {
        while !self.memory.state.knows(&lossy(&words[0])) && strip_launcher(words, assigned) {}
    }

    /// Replaces a path with the program or script that it names. Returns `false` if there is none.
    pub(super) fn legacy_resolve_path(
        &mut self,
        words: &mut Vec<Vec<u8>>,
        streams: Streams,
        hub: &mut Hub,
        files: &mut Files,
    ) -> bool {
        let path = words[0].clone();
        let name = lossy(&path);
        hub.flush(files);
        let (text, status) = match files.entry(&path) {
            Ok(Entry::File(_)) if files.rights(&path).is_ok_and(|rights| rights & 0o111 != 0) => {
                words.insert(0, b"bash".to_vec());
                return true;
            }
            Ok(Entry::File(_)) => ("Permission denied", 126),
            Ok(Entry::Folder) => ("Is a directory", 126),
            Err(_) if let Some(name) = by_path(&name) => {
                words[0] = name.as_bytes().to_vec();
                return true;
            }
            Err(_) => ("No such file or directory", 127),
        };
        self.status = status;
        let text = format!("bash: {}: {text}\n", lossy(&path));
        self.print(streams.to[1], text, hub, files);
        false
    }

    /// Runs `command -v`, `type` or `hash`, which always succeeded.
    pub(super) fn legacy_look_up(
        &self,
        command: &str,
        options: &[(char, &str)],
        names: &[String],
    ) -> BuiltinOutput {
        match command {
            "type" => self.legacy_type(!options.is_empty(), names),
            "command" if has(options, 'V') => self.legacy_type(false, names),
            "command" => self.legacy_command_v(names),
            _ => BuiltinOutput::default(),
        }
    }

    /// `type NAME…`; with `-t` in one word.
    fn legacy_type(&self, brief: bool, args: &[String]) -> BuiltinOutput {
        let (mut out, mut err, mut status) = (String::new(), String::new(), 0);
        for arg in args {
            let (kind, text) = if is_keyword(arg) {
                ("keyword", "is a shell keyword".to_owned())
            } else if let Some(text) = self.memory.state.aliases.get(arg) {
                ("alias", format!("is aliased to `{text}'"))
            } else if self.memory.state.functions.contains_key(arg) {
                ("function", "is a function".to_owned())
            } else if knows(arg) && arg != "xargs" || BASH_BUILTINS.contains(&arg.as_str()) {
                ("builtin", "is a shell builtin".to_owned())
            } else if arg == "xargs" || known::is_known(arg) {
                ("file", format!("is /usr/bin/{arg}"))
            } else {
                status = 1;
                if !brief {
                    err = format!("type: {arg}: not found");
                }
                continue;
            };
            match brief {
                true => out.push_str(&format!("{kind}\n")),
                false => out.push_str(&format!("{arg} {text}\n")),
            }
        }
        (out, err, status)
    }

    /// `command -v NAME`
    fn legacy_command_v(&self, args: &[String]) -> BuiltinOutput {
        let (mut out, mut status) = (String::new(), 0);
        for arg in args {
            let own = knows(arg) || self.memory.state.knows(arg);
            if own || BASH_BUILTINS.contains(&arg.as_str()) {
                out.push_str(&format!("{arg}\n"));
            } else if known::is_known(arg) {
                out.push_str(&format!("/usr/bin/{arg}\n"));
            } else {
                status = 1;
            }
        }
        (out, String::new(), status)
    }
}
