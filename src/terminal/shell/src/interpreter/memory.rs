//! The shell state that persists between command lines: variables, functions, aliases, options,
//! traps and jobs.

use std::{borrow::Cow, collections::BTreeSet, sync::Arc};

use super::{shared::SavedDescriptor, special_variables::ShellInfo};
use crate::{
    grammar::{Code, Field, Glob, ParseError, parse_for_running},
    variables::{Variable, split_subscript},
};
use units::{Map, Set, StateHash};

/// A shell function: the compiled script that defines it and the index of its first op.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Function {
    pub(super) code: Arc<Code>,
    pub(super) entry_pc: usize,
    /// The file that defined the function, for `$BASH_SOURCE`.
    pub(super) file: Arc<str>,
}

/// The persistent state of a shell other than its variables: functions, aliases, options, traps and
/// jobs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct InterpreterState {
    pub(super) functions: Map<String, Function>,
    pub aliases: Map<String, String>,
    /// The positional parameters: `$1`, `$2` and so on.
    pub(super) arguments: Arc<Vec<Vec<u8>>>,
    /// `set -e`: exit when a command fails.
    pub errexit: bool,
    /// `set -u`: treat expanding an unset variable as a fatal error.
    pub nounset: bool,
    /// `set -o pipefail`: a pipeline fails if any of its commands fails.
    pub(super) pipefail: bool,
    /// `set -x`: print each command before running it.
    pub(super) xtrace: bool,
    /// `set -a`: export every variable that is assigned.
    pub(super) allexport: bool,
    /// `set -E`: functions and subshells inherit the `ERR` trap.
    pub(super) errtrace: bool,
    /// `set -f`: disable pathname expansion of `*` and `?`.
    pub(super) noglob: bool,
    /// The simulation time, in seconds, at which the `SECONDS` variable was last
    /// assigned.
    pub(super) seconds_assigned_at: Option<u64>,
    /// The PID of the most recent background job, `$!`.
    pub(super) last_background_pid: Option<u64>,
    /// The PIDs of the background jobs that haven't been waited for.
    pub(super) jobs: Vec<u64>,
    /// The command text of each background job, by PID.
    pub(super) job_titles: Map<u64, String>,
    /// The commands set with `trap`, by signal or condition name, such as `INT` or
    /// `EXIT`.
    pub(super) traps: Map<String, String>,
    /// The names of the `shopt` options whose value differs from the default.
    pub(super) shopt_overrides: Set<String>,
    /// The working directory. Empty means the default directory that every shell starts in.
    pub(super) working_directory: Arc<[u8]>,
    /// Whether this shell was started by `sudo`.
    pub(super) is_root: bool,
    /// The file descriptors that `exec` has redirected, saved between command lines.
    pub(super) saved_streams: Vec<(u8, SavedDescriptor)>,
    /// The number of characters that `getopts` has consumed from the argument at `$OPTIND`.
    pub(super) getopts_offset: usize,
    /// The exit statuses of background jobs started by earlier command lines, by PID.
    pub(super) exit_statuses: Map<u64, i32>,
    pub(super) shell: ShellInfo,
    /// The container, pod or host in which this shell runs.
    pub(super) host: Option<Arc<str>>,
    /// Whether an assignment was dropped because its array is full. The command line must end then.
    pub(super) has_oversized_array: bool,
}

/// The maximum number of background jobs, and of their exit statuses, retained for `wait`.
const MAX_TRACKED_JOBS: usize = 1_000;

impl InterpreterState {
    pub fn has_function_or_alias(&self, name: &str) -> bool {
        self.functions.contains_key(name) || self.aliases.contains_key(name)
    }

    /// Returns whether no command has changed the state.
    pub fn is_initial(&self) -> bool {
        let shell = self.shell.clone();
        *self
            == Self {
                shell,
                ..Self::default()
            }
    }

    /// Returns the state that a new process starts with. Only the working directory, the user,
    /// `$SHLVL` and ignored signals are inherited.
    pub(super) fn for_new_process(&self, is_root: bool) -> Self {
        let mut state = Self {
            is_root,
            shell: self.shell.for_new_process(),
            working_directory: Arc::clone(&self.working_directory),
            traps: self.traps.clone(),
            ..Self::default()
        };
        state.keep_only_ignored_signals();
        state
    }

    /// Removes the traps that a child does not inherit.
    pub(super) fn keep_only_ignored_signals(&mut self) {
        self.traps
            .retain(|name, text| text.is_empty() && name != "EXIT" && name != "ERR");
    }

    /// Records the exit status of a background job from an earlier command line. Returns `true` if
    /// the job is known and had no status yet.
    pub fn record_job_exit(&mut self, pid: u64, status: i32) -> bool {
        let is_new = self.jobs.contains(&pid) && self.exit_statuses.insert(pid, status).is_none();
        if self.exit_statuses.len() > MAX_TRACKED_JOBS
            && let Some((oldest, _)) = self.exit_statuses.pop_first()
        {
            self.forget_job(oldest);
        }
        is_new
    }

    /// Registers a job started with `&`, and sets `$!` to its PID.
    pub(super) fn add_job(&mut self, pid: u64, title: &str) {
        self.last_background_pid = Some(pid);
        self.jobs.push(pid);
        self.job_titles.insert(pid, title.to_owned());
    }

    /// Sets `$!` to the PID of a process substitution, so that `wait` accepts it. It has no title,
    /// because it is not a job.
    pub(super) fn add_process_substitution(&mut self, pid: u64) {
        self.last_background_pid = Some(pid);
        self.jobs.push(pid);
    }

    /// Returns the PIDs of the jobs that haven't been waited for, without process substitutions.
    pub(super) fn listed_jobs(&self) -> Vec<u64> {
        let jobs = self.jobs.iter().copied();
        jobs.filter(|job| self.job_titles.contains_key(job))
            .collect()
    }

    pub(super) fn forget_job(&mut self, pid: u64) {
        if let Some(index) = self.jobs.iter().position(|job| *job == pid) {
            self.jobs.remove(index);
        }
        self.job_titles.remove(&pid);
    }

    /// Returns the value of `$-`: the letters of the enabled shell options.
    pub(super) fn option_letters(&self) -> String {
        let all = [
            ('a', self.allexport),
            ('e', self.errexit),
            ('f', self.noglob),
            ('h', true),
            ('u', self.nounset),
            ('x', self.xtrace),
            ('B', true),
            ('E', self.errtrace),
        ];
        let on = all.into_iter().filter(|(_, on)| *on);
        on.map(|(letter, _)| letter).collect()
    }

    /// Turns a `set` option on or off by letter or name, such as `e` or `errexit`. Returns `false`
    /// if the option or that value is unsupported.
    pub(super) fn set_option(&mut self, name: &str, on: bool) -> bool {
        match name {
            "e" | "errexit" => self.errexit = on,
            "u" | "nounset" => self.nounset = on,
            "pipefail" => self.pipefail = on,
            "x" | "xtrace" => self.xtrace = on,
            "a" | "allexport" => self.allexport = on,
            "f" | "noglob" => self.noglob = on,
            "E" | "errtrace" => self.errtrace = on,
            // Accepted but ignored: these control interactive features, path caching and debug
            // traps, which aren't simulated.
            "b" | "notify" | "m" | "monitor" | "h" | "hashall" | "H" | "histexpand" | "T"
            | "functrace" => {}
            "B" | "braceexpand" => return on,
            _ => return false,
        }
        true
    }

    pub fn hash_into(&self, hash: &mut StateHash) {
        for (name, function) in &self.functions {
            hash.bytes(name.as_bytes()).len(function.entry_pc);
        }
        for (name, text) in &self.aliases {
            hash.bytes(name.as_bytes()).bytes(text.as_bytes());
        }
        for argument in self.arguments.iter() {
            hash.bytes(argument);
        }
        hash.flag(self.errexit)
            .flag(self.nounset)
            .flag(self.pipefail);
        for (name, text) in &self.traps {
            hash.bytes(name.as_bytes()).bytes(text.as_bytes());
        }
        hash.len(self.saved_streams.len());
        if !self.working_directory.is_empty() {
            hash.bytes(&self.working_directory);
        }
        for set in [self.xtrace, self.allexport, self.noglob, self.errtrace] {
            if set {
                hash.flag(set);
            }
        }
        hash.u64(self.last_background_pid.unwrap_or_default());
    }
}

/// All the state that a shell carries from one command line to the next.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Memory {
    pub variables: Map<String, Variable>,
    pub state: InterpreterState,
    /// The number of lines entered before the current command, used to compute `$LINENO`.
    pub line: u64,
}

/// The number of `declare -n` references that are followed before looking for a cycle.
const UNCHECKED_NAMEREF_DEPTH: usize = 10;

impl Memory {
    /// Follows `declare -n` references from `name` and returns the name of the target variable,
    /// keeping any subscript.
    pub(super) fn resolve_nameref<'a>(&self, name: &'a str) -> Cow<'a, str> {
        let mut name = Cow::Borrowed(name);
        let mut visited = BTreeSet::new();
        for depth in 0.. {
            let (base_name, key) = split_subscript(&name);
            if depth >= UNCHECKED_NAMEREF_DEPTH && !visited.insert(base_name.to_owned()) {
                break;
            }
            let target = self
                .variables
                .get(base_name)
                .filter(|variable| variable.is_reference);
            let Some(target) = target.and_then(Variable::scalar_value) else {
                break;
            };
            let key = key.map_or_else(String::new, |key| format!("[{key}]"));
            name = Cow::Owned(target.to_owned() + &key);
        }
        name
    }

    /// Whether `text` matches a `case` or `[[ … ]]` pattern, honoring `shopt -s nocasematch`.
    pub(super) fn matches_pattern(&self, pattern: &Field, text: &[u8]) -> bool {
        glob_matches(
            pattern,
            text,
            self.state.shopt_overrides.contains("nocasematch"),
        )
    }

    /// Sets a variable or an array element (`name[key]`), even if it is readonly. An exported
    /// variable stays exported.
    pub fn set(&mut self, name: &str, value: String) {
        let exports = self.state.allexport;
        let name = self.resolve_nameref(name);
        let (name, key) = split_subscript(&name);
        let variable = self.variables.get_or_insert_default(name.to_owned());
        variable.exported |= exports;
        if key.is_some() && !variable.has_room_for(&value) {
            self.state.has_oversized_array = true;
        } else {
            variable.set_element(key, value);
        }
    }

    /// Sets a variable or an array element, or returns an error message if the variable is
    /// readonly.
    pub(super) fn try_set(&mut self, name: &str, value: String) -> Result<(), String> {
        if self.is_readonly(name) {
            return Err(format!("{}: readonly variable", split_subscript(name).0));
        }
        self.set(name, value);
        Ok(())
    }

    pub(super) fn is_readonly(&self, name: &str) -> bool {
        let name = self.resolve_nameref(name);
        let name = split_subscript(&name).0;
        let variable = self.variables.get(name);
        variable.is_some_and(|variable| variable.readonly) || self.is_special_and_readonly(name)
    }

    /// Replaces a variable with an exported one that holds `value`.
    pub fn export(&mut self, name: &str, value: String) {
        let variable = Variable::text(value, true);
        self.variables.insert(name.to_owned(), variable);
    }

    /// Compiles a script using this shell's aliases and `extglob` setting.
    ///
    /// # Errors
    ///
    /// Returns the same errors as [`crate::grammar::parse_script`].
    pub fn parse_script(&self, text: &str) -> Result<Code, ParseError> {
        self.parse_script_after(text, self.line)
    }

    /// Like [`Self::parse_script`], for text whose line numbers start after `lines_before`.
    pub(super) fn parse_script_after(
        &self,
        text: &str,
        lines_before: u64,
    ) -> Result<Code, ParseError> {
        let extended = self.state.shopt_overrides.contains("extglob");
        parse_for_running(text, &self.state.aliases, extended, lines_before)
    }

    /// Whether a variable has a value, either assigned or provided by the shell itself.
    pub fn has_value(&self, name: &str) -> bool {
        let is_dynamic = ["LINENO", "RANDOM"]
            .iter()
            .any(|prefix| name.starts_with(prefix));
        let is_provided = self.is_special(split_subscript(name).0);
        is_dynamic || is_provided || self.get(name).is_some()
    }

    pub fn has_function(&self, name: &str) -> bool {
        self.state.functions.contains_key(name)
    }

    /// Returns the value of a variable or an array element (`name[key]`), or `None` if it is unset.
    pub fn get(&self, name: &str) -> Option<&str> {
        // For a `declare -n` reference, `${!x}` expands to the name of its target.
        if let Some(name) = name.strip_prefix('!') {
            return self.variables.get(name)?.scalar_value();
        }
        let name = self.resolve_nameref(name);
        let (name, key) = split_subscript(&name);
        let variable = self.variables.get(name)?;
        match key {
            Some(key) => variable.element(key),
            None => variable.scalar_value(),
        }
    }

    /// Returns the environment for a program: the exported variables, overridden by the command's
    /// own `NAME=VALUE` assignments.
    pub fn environment(&self, assignments: Vec<(String, String)>) -> Vec<(String, String)> {
        let exported = self
            .variables
            .iter()
            .filter(|(_, variable)| variable.exported);
        let all = exported.filter_map(|(name, variable)| {
            Some((name.clone(), variable.scalar_value()?.to_owned()))
        });
        let all: Map<String, String> = all.chain(assignments).collect();
        let all = all.iter();
        all.map(|(name, value)| (name.clone(), value.clone()))
            .collect()
    }
}

/// Whether `text` matches a glob pattern, optionally ignoring ASCII case.
pub(super) fn glob_matches(pattern: &Field, text: &[u8], ignore_case: bool) -> bool {
    if !ignore_case {
        return Glob::new(pattern).matches(text);
    }
    let pattern = Field {
        text: pattern.text.to_ascii_lowercase(),
        signs: pattern.signs.clone(),
    };
    Glob::new(&pattern).matches(&text.to_ascii_lowercase())
}
