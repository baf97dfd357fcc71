//! The environment that a command runs in: the options of `env`, and the search of `$PATH`.

use super::{builtins::to_string_lossy, memory::Memory, process::Process};
use crate::{known, variables::DEFAULT_PATH};
use units::{Entry, Files};

impl Memory {
    /// Returns the path of the script that `name` runs. Returns `None` if `$PATH` has no such file,
    /// or if a simulated program, which counts as installed in `/usr/bin`, comes first.
    pub(super) fn find_in_path(
        &self,
        name: &str,
        assignments: &[(String, String)],
        files: &Files,
    ) -> Option<String> {
        if name.contains('/') {
            return None;
        }
        let assigned = assignments.iter().rfind(|(name, _)| name == "PATH");
        let search_path = assigned
            .map(|(_, value)| value.as_str())
            .or_else(|| self.get("PATH"));
        let mut not_executable = None;
        for directory in search_path.unwrap_or(DEFAULT_PATH).split(':') {
            let directory = if directory.is_empty() {
                "."
            } else {
                directory.trim_end_matches('/')
            };
            let path = format!("{directory}/{name}");
            if let Ok(Entry::File(_)) = files.entry(path.as_bytes()) {
                if files
                    .mode(path.as_bytes())
                    .is_ok_and(|mode| mode & 0o111 != 0)
                {
                    return Some(path);
                }
                not_executable.get_or_insert(path);
            }
            if directory == "/usr/bin" && known::is_installed(name, files) {
                return None;
            }
        }
        not_executable.filter(|_| !known::is_known_command(name))
    }

    /// Replaces a command's name with a path if it names a script in `$PATH`.
    pub(super) fn resolve_in_path(
        &self,
        words: &mut [Vec<u8>],
        assignments: &[(String, String)],
        files: &Files,
    ) {
        if let Some(name) = words.first_mut()
            && let Some(path) = self.find_in_path(&to_string_lossy(name), assignments, files)
        {
            *name = path.into_bytes();
        }
    }
}

impl Process {
    /// Returns the shell's memory as the current command sees it.
    pub(super) fn memory_for_command(&self) -> Memory {
        let mut memory = self.memory.clone();
        // A real shell inherits `PATH`, so it is exported without `export`.
        if let Some(path) = self.memory.get("PATH") {
            memory.export("PATH", path.to_owned());
        }
        for name in &self.hidden_variables {
            memory.variables.remove(name);
        }
        memory
    }

    /// Applies and removes the options `-i`, `-u NAME` and `--` of an `env` command. Any other option
    /// stays, and is reported when `env` runs.
    pub(super) fn apply_env_options(
        &mut self,
        words: &mut Vec<Vec<u8>>,
        assignments: &mut Vec<(String, String)>,
    ) {
        while let Some(option) = words.get(1).map(|word| to_string_lossy(word)) {
            let attached = option
                .strip_prefix("--unset=")
                .or_else(|| option.strip_prefix("-u"));
            let name = match (option.as_str(), attached) {
                ("--", _) => return drop(words.remove(1)),
                ("-" | "-i" | "--ignore-environment", _) => None,
                ("-u" | "--unset", _) if words.len() > 2 => Some(to_string_lossy(&words.remove(2))),
                (_, Some(name)) if !name.is_empty() => Some(name.to_owned()),
                _ => return,
            };
            words.remove(1);
            let is_removed = |other: &String| name.as_ref().is_none_or(|name| name == other);
            assignments.retain(|(name, _)| !is_removed(name));
            let removed = self.memory.variables.keys().filter(|name| is_removed(name));
            self.hidden_variables.extend(removed.cloned());
        }
    }
}
