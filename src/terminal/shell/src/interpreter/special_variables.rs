//! The variables that bash sets or obeys ("Shell Variables" in its manual).
//!
//! Each one works, or is reported by name. Their values are computed on demand, so they are not among
//! the shell's own variables, and are not hashed.

use std::{borrow::Cow, sync::Arc};

use super::{
    ShellNotice,
    builtins::to_string_lossy,
    memory::{InterpreterState, Memory},
    position::StackFrame,
    process::Process,
    shared::SharedState,
};
use crate::{
    grammar::{Op, RESOLVED_PARAMETER},
    variables::{Value, Variable, predefined_value, split_subscript},
};
use units::{Micros, Set};

/// The value of `$$` in a shell that no other simulated shell started.
pub(super) const FIRST_SHELL_PID: u64 = 1_000;

const MACHINE_TYPE: &str = "x86_64-pc-linux-gnu";

/// Variables whose value does not change when they are assigned.
const DYNAMIC: &str = "BASHPID BASH_COMMAND BASH_LINENO BASH_SOURCE DIRSTACK EPOCHREALTIME \
    EPOCHSECONDS FUNCNAME GROUPS LINENO PIPESTATUS SRANDOM";

/// Variables that have a value until they are assigned, besides those of [`predefined_value`].
const DEFAULTED: &str = "_ BASH_ALIASES BASH_ARGV0 BASH_EXECUTION_STRING BASH_SUBSHELL HOSTTYPE IFS \
    MACHTYPE OPTERR PS4 SHLVL";

const READONLY: &str = "BASHOPTS BASH_VERSINFO EUID PPID SHELLOPTS UID";

/// Variables that have a value in bash, but not here.
const UNSUPPORTED: &str =
    "BASHOPTS BASH_ARGC BASH_ARGV BASH_CMDS BASH_LOADABLES_PATH COMP_WORDBREAKS HISTCMD";

/// Variables whose assignment changes how bash behaves, but not how this shell does.
const IGNORED: &str = "BASH_ALIASES BASH_ARGV0 BASH_CMDS BASH_COMPAT BASH_ENV BASH_XTRACEFD CDPATH \
    CHILD_MAX COMPREPLY DIRSTACK EXECIGNORE FCEDIT FIGNORE FUNCNEST GLOBIGNORE HISTCONTROL HISTFILE \
    HISTFILESIZE HISTIGNORE HISTSIZE HISTTIMEFORMAT HOSTFILE IGNOREEOF INPUTRC MAILCHECK MAILPATH \
    POSIXLY_CORRECT PROMPT_COMMAND PROMPT_DIRTRIM PS0 PS1 PS2 PS4 RANDOM TIMEFORMAT TMOUT auto_resume \
    histchars";

fn is_listed(name: &str, list: &str) -> bool {
    // Loops look up their own variables all the time, and those are mostly short or in lower case.
    let may_be_listed = name.len() > 8 || !name.starts_with(|first: char| first.is_lowercase());
    may_be_listed && list.split(' ').any(|listed| listed == name)
}

/// What a shell knows about itself and its latest command.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct ShellInfo {
    pub(super) pipe_statuses: Vec<i32>,
    pub(super) last_argument: String,
    /// The file that `bash FILE` runs.
    pub(super) script_file: Option<Arc<str>>,
    /// The text that `bash -c` runs.
    pub(super) inline_script: Option<Arc<str>>,
    /// The Unix time at which the shell ran its first command.
    pub(super) started_at: Option<Micros>,
    /// The number of shells above this one.
    pub(super) ancestors: u32,
    /// `$$` and `$PPID`, if another simulated shell started this one.
    pids: Option<(u64, u64)>,
    /// The special variables that `unset` has turned into ordinary ones.
    unset: Set<String>,
}

impl ShellInfo {
    pub(super) fn pid(&self) -> u64 {
        self.pids.map_or(FIRST_SHELL_PID, |(pid, _)| pid)
    }

    /// Returns what a program that this shell starts passes on to the shells that it starts.
    pub(super) fn for_new_process(&self) -> Self {
        Self {
            ancestors: self.ancestors,
            ..Self::default()
        }
    }
}

impl InterpreterState {
    /// Returns the value of `$SHELLOPTS`.
    fn option_names(&self) -> String {
        let all = [
            ("allexport", self.allexport),
            ("braceexpand", true),
            ("errexit", self.errexit),
            ("errtrace", self.errtrace),
            ("hashall", true),
            ("interactive-comments", true),
            ("noglob", self.noglob),
            ("nounset", self.nounset),
            ("pipefail", self.pipefail),
            ("xtrace", self.xtrace),
        ];
        let on = all.into_iter().filter(|(_, on)| *on).map(|(name, _)| name);
        on.collect::<Vec<_>>().join(":")
    }
}

impl Memory {
    /// Whether the shell itself provides the variable `name`.
    pub(super) fn is_special(&self, name: &str) -> bool {
        let lists = [DYNAMIC, DEFAULTED, READONLY, UNSUPPORTED];
        (lists.iter().any(|list| is_listed(name, list)) || predefined_value(name, 0).is_some())
            && !self.state.shell.unset.contains(name)
    }

    pub(super) fn is_special_and_readonly(&self, name: &str) -> bool {
        is_listed(name, READONLY) && self.is_special(name)
    }

    /// Makes a special variable an ordinary one, as `unset` does.
    pub(super) fn unset_special(&mut self, name: &str) {
        // bash sets these two again after every command.
        if self.is_special(name) && !matches!(name, "_" | "PIPESTATUS") {
            self.state.shell.unset.insert(name.to_owned());
        }
    }
}

fn array(elements: impl Iterator<Item = String>) -> Value {
    Value::Array((0..).zip(elements).collect())
}

impl Process {
    /// Returns the variable `name`, which has no subscript, whether it was assigned or is special.
    pub(super) fn variable(&self, name: &str, shared: &SharedState) -> Option<Cow<'_, Variable>> {
        let assigned = self.memory.variables.get(name);
        if (assigned.is_some() && !is_listed(name, DYNAMIC)) || !self.memory.is_special(name) {
            return assigned.map(Cow::Borrowed);
        }
        Some(Cow::Owned(Variable {
            value: self.special_value(name, shared)?,
            readonly: is_listed(name, READONLY),
            ..Variable::default()
        }))
    }

    fn special_value(&self, name: &str, shared: &SharedState) -> Option<Value> {
        let (state, now) = (&self.memory.state, shared.launch.unix);
        let shell = &state.shell;
        let stack = |field: fn(StackFrame<'_>) -> String| array(self.stack_frames().map(field));
        let user = if state.is_root { "0" } else { "1000" };
        let text = match name {
            "PIPESTATUS" => return Some(array(shell.pipe_statuses.iter().map(i32::to_string))),
            "BASH_SOURCE" => return Some(stack(|frame| frame.file.to_owned())),
            "BASH_LINENO" => return Some(stack(|frame| frame.line.to_string())),
            "FUNCNAME" if self.position.is_in_function() => {
                return Some(stack(|frame| frame.name.to_owned()));
            }
            "BASH_ALIASES" => return Some(Value::Associative(state.aliases.clone())),
            "BASH_VERSINFO" => {
                let parts = ["5", "2", "15", "1", "release", MACHINE_TYPE];
                return Some(array(parts.into_iter().map(str::to_owned)));
            }
            "GROUPS" => return Some(array([user.to_owned()].into_iter())),
            "DIRSTACK" => {
                // `pushd` stores the directories below the current one under this name.
                let below = self.memory.variables.get(name).map(Variable::entries);
                let below = below.into_iter().flatten().map(|(_, path)| path.to_owned());
                return Some(array([self.working_directory()].into_iter().chain(below)));
            }
            "_" => shell.last_argument.clone(),
            "BASHPID" => self.pid().to_string(),
            "BASH_ARGV0" => self.memory.get("0").unwrap_or("bash").to_owned(),
            "BASH_COMMAND" => self.position.command.clone(),
            "BASH_EXECUTION_STRING" => shell.inline_script.as_deref()?.to_owned(),
            "BASH_SUBSHELL" => self.position.subshell_depth.to_string(),
            "EPOCHREALTIME" => format!("{}.{:06}", now.as_secs(), now.0 % 1_000_000),
            "EPOCHSECONDS" => now.as_secs().to_string(),
            "EUID" | "UID" => user.to_owned(),
            "HOSTTYPE" => "x86_64".to_owned(),
            "IFS" => " \t\n".to_owned(),
            "LINENO" => self.position.line.to_string(),
            "MACHTYPE" => MACHINE_TYPE.to_owned(),
            "OPTERR" => "1".to_owned(),
            "PPID" if let Some((_, parent)) = shell.pids => parent.to_string(),
            "PS4" => "+ ".to_owned(),
            "PWD" => self.working_directory(),
            "SHELLOPTS" => state.option_names(),
            "SHLVL" => (shell.ancestors + 1).to_string(),
            "SRANDOM" => {
                // As for `RANDOM`, the caller that consumes the value advances the real RNG.
                let mut rng = shared.rng;
                (rng.next_u64() >> 32).to_string()
            }
            _ => predefined_value(name, now.since(shell.started_at.unwrap_or(now)).as_secs())?,
        };
        Some(Value::Text(text))
    }

    fn working_directory(&self) -> String {
        match &*self.memory.state.working_directory {
            [] => units::DEFAULT_WORKING_DIR.to_owned(),
            path => to_string_lossy(path),
        }
    }

    fn pid(&self) -> u64 {
        let shell_pid = self.memory.state.shell.pid();
        self.position.subshell_pid.unwrap_or(shell_pid)
    }

    /// Gives a shell that this process starts its own PID, level and start time.
    pub(super) fn introduce_child_shell(&self, child: &mut Self, shared: &SharedState) {
        // A subshell replaces itself with its last command, so `$!` is that command's `$$`.
        let is_last = self.next_ops().find(|op| **op != Op::CheckErrexit) == Some(&Op::Exit);
        let shell = &mut child.memory.state.shell;
        shell.pids = Some(match self.position.subshell_pid.filter(|_| is_last) {
            Some(pid) => (pid, self.memory.state.shell.pid()),
            None => (shared.pid_of(child.id), self.pid()),
        });
        shell.ancestors += 1;
        shell.started_at = Some(shared.launch.unix);
    }

    /// Ends the command line and returns `true` if `op` expands a variable that this shell lacks.
    pub(super) fn stop_at_unsupported_expansion(
        &mut self,
        op: &Op,
        shared: &mut SharedState,
    ) -> bool {
        let (Op::Value(name, _)
        | Op::Length(name)
        | Op::JumpIfSet(name, ..)
        | Op::JumpIfUnset(name, ..)
        | Op::Trim(name, ..)
        | Op::Replace(name, ..)
        | Op::Slice(name, ..)
        | Op::ChangeCase(name, ..)
        | Op::Transform(name, ..)
        | Op::Indirect(name)
        | Op::Keys(name, ..)) = op
        else {
            return false;
        };
        match name == RESOLVED_PARAMETER {
            true => self.stop_if_unsupported(&self.resolve_parameter_name(name), shared),
            false => self.stop_if_unsupported(name, shared),
        }
    }

    /// Ends the command line and returns `true` if this shell lacks the variable `name`.
    pub(super) fn stop_if_unsupported(&mut self, name: &str, shared: &mut SharedState) -> bool {
        let name = split_subscript(name).0;
        let is_unsupported = is_listed(name, UNSUPPORTED)
            && self.memory.is_special(name)
            && !self.memory.variables.contains_key(name);
        if is_unsupported {
            shared.notify(ShellNotice::UnsupportedVariable(name.to_owned()));
            shared.must_end_line |= !self.background;
            self.exit_as_rejected(shared);
        }
        is_unsupported
    }
}

impl SharedState {
    /// Tells the user if assigning `name` would change how bash behaves, but has no effect here.
    pub(super) fn report_if_ignored(&mut self, name: &str) {
        let name = split_subscript(name).0;
        if is_listed(name, IGNORED) {
            self.notify(ShellNotice::IgnoredSetting(name.to_owned()));
        }
    }
}
