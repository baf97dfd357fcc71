//! The working directory builtins: `cd`, `pushd`, `popd` and `dirs`.

use std::sync::Arc;

use super::{
    builtins::{BuiltinOutput, stderr_and_status, to_string_lossy},
    process::Process,
};
use units::Files;

/// The name of the array variable that holds the directory stack of `pushd` and `popd`.
const DIR_STACK_VARIABLE: &str = "DIRSTACK";

impl Process {
    /// Runs `cd [DIRECTORY]`, `pushd`, `popd` or `dirs`.
    pub(super) fn run_directory_builtin(
        &mut self,
        builtin: &str,
        args: &[String],
        files: &mut Files,
    ) -> BuiltinOutput {
        let previous_dir = to_string_lossy(files.working_dir());
        let mut stack: Vec<String> = match self.memory.variables.get(DIR_STACK_VARIABLE) {
            Some(list) => list.values().into_iter().map(str::to_owned).collect(),
            None => Vec::new(),
        };
        let target = match (builtin, args) {
            ("dirs", _) => String::new(),
            ("popd", _) if stack.is_empty() => {
                return stderr_and_status("popd: directory stack empty".to_owned(), 1);
            }
            ("popd", _) => stack.remove(0),
            ("pushd", []) if stack.is_empty() => {
                return stderr_and_status("pushd: no other directory".to_owned(), 1);
            }
            ("pushd", []) => std::mem::replace(&mut stack[0], previous_dir.clone()),
            (_, []) => self
                .memory
                .get("HOME")
                .unwrap_or(units::DEFAULT_WORKING_DIR)
                .to_owned(),
            (_, [path]) if path == "-" => match self.memory.get("OLDPWD") {
                Some(old) => old.to_owned(),
                None => return stderr_and_status(format!("{builtin}: OLDPWD not set"), 1),
            },
            (_, [path]) => path.clone(),
            _ => return stderr_and_status(format!("{builtin}: too many arguments"), 1),
        };
        if builtin == "pushd" && !args.is_empty() {
            stack.insert(0, previous_dir.clone());
        }
        if builtin != "dirs" {
            if let Err(error) = files.set_working_dir(target.as_bytes()) {
                let mut error = error.to_string();
                error[..1].make_ascii_uppercase();
                return stderr_and_status(format!("{builtin}: {target}: {error}"), 1);
            }
            self.memory.state.working_directory = Arc::from(files.working_dir());
            self.memory.set("OLDPWD", previous_dir);
            self.memory.set("PWD", to_string_lossy(files.working_dir()));
        }
        if builtin != "cd" {
            self.memory.variables.remove(DIR_STACK_VARIABLE);
            for (index, directory) in stack.iter().enumerate() {
                self.memory
                    .set(&format!("{DIR_STACK_VARIABLE}[{index}]"), directory.clone());
            }
        }
        let current_dir = to_string_lossy(files.working_dir());
        let out = match builtin {
            "cd" if args.first().is_some_and(|arg| arg == "-") => format!("{current_dir}\n"),
            "cd" => String::new(),
            _ => {
                let home = self
                    .memory
                    .get("HOME")
                    .unwrap_or(units::DEFAULT_WORKING_DIR);
                let abbreviate_home = |path: &String| match path.strip_prefix(home) {
                    Some(rest) if rest.is_empty() || rest.starts_with('/') => format!("~{rest}"),
                    _ => path.clone(),
                };
                let all = std::iter::once(&current_dir).chain(&stack);
                all.map(abbreviate_home).collect::<Vec<_>>().join(" ") + "\n"
            }
        };
        (out, String::new(), 0)
    }
}
