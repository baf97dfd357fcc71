//! What a shell knows: its variables, and what scripts leave behind for the lines to come.

use std::{borrow::Cow, sync::Arc};

use super::{hub::Kept, legacy::by_path};
use crate::{
    grammar::{Code, Field, Glob, Snag, read_with},
    variables::{Variable, always, parted},
};
use units::{Files, Map, Set, StateHash};

/// A function: its script, and the step that it begins at.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Function {
    pub(super) code: Arc<Code>,
    pub(super) at: usize,
}

/// What lines leave behind beside variables.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct InterpreterState {
    pub(super) functions: Map<String, Function>,
    pub aliases: Map<String, String>,
    /// `$1` and so on.
    pub(super) arguments: Arc<Vec<Vec<u8>>>,
    /// `set -e`: a failure ends the script.
    pub errexit: bool,
    /// `set -u`: a variable without a value ends it.
    pub nounset: bool,
    /// `set -o pipefail`
    pub(super) pipefail: bool,
    /// `set -x`: programs are shown before they run.
    pub(super) xtrace: bool,
    /// `set -a`: programs see every variable that is set.
    pub(super) allexport: bool,
    /// `set -E`: functions and shells within have the trap for failures too.
    pub(super) errtrace: bool,
    /// `set -f`: `*` and `?` match no files.
    pub(super) noglob: bool,
    /// `SECONDS=0`: when that was.
    pub(super) seconds_since: Option<u64>,
    /// `$!`
    pub(super) last_background: Option<u64>,
    /// What was started with `&` and nobody has waited for.
    pub(super) jobs: Vec<u64>,
    /// What was typed of it.
    pub(super) job_titles: Map<u64, String>,
    /// `trap`: what is done at a signal, or at the end.
    pub(super) traps: Map<String, String>,
    /// `shopt -s`
    pub(super) options: Set<String>,
    /// Where it works; nothing is where every shell begins.
    pub(super) folder: Arc<[u8]>,
    /// Where `exec` has turned streams to.
    pub(super) streams: Vec<(u8, Kept)>,
    /// Letters of `$OPTIND`'s word that `getopts` has taken.
    pub(super) getopts_taken: usize,
    /// How such programs of earlier lines ended.
    pub(super) ended: Map<u64, i32>,
}

/// Programs begun with `&`, and statuses of earlier ones, that are kept for `wait`.
const ENDED_MAX: usize = 1_000;

impl InterpreterState {
    pub fn knows(&self, word: &str) -> bool {
        self.functions.contains_key(word) || self.aliases.contains_key(word)
    }

    /// The state that a new process starts with: it inherits only the working directory.
    pub(super) fn for_new_process(&self) -> Self {
        Self {
            folder: Arc::clone(&self.folder),
            ..Self::default()
        }
    }

    /// A program of an earlier line has ended; whether that is news.
    pub fn note_end(&mut self, number: u64, status: i32) -> bool {
        let news = self.jobs.contains(&number) && self.ended.insert(number, status).is_none();
        if self.ended.len() > ENDED_MAX {
            self.ended.pop_first();
        }
        news
    }

    /// A program was started with `&`.
    pub(super) fn begin_job(&mut self, number: u64, title: &str) {
        self.last_background = Some(number);
        self.jobs.push(number);
        self.job_titles.insert(number, title.to_owned());
        if self.jobs.len() > ENDED_MAX {
            let oldest = self.jobs.remove(0);
            self.job_titles.remove(&oldest);
        }
    }

    /// `$-`
    pub(super) fn letters(&self) -> String {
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

    /// `set -e` or `set -o errexit`; false if there is no such setting here.
    pub(super) fn set(&mut self, name: &str, on: bool) -> bool {
        match name {
            "e" | "errexit" => self.errexit = on,
            "u" | "nounset" => self.nounset = on,
            "pipefail" => self.pipefail = on,
            "x" | "xtrace" => self.xtrace = on,
            "a" | "allexport" => self.allexport = on,
            "f" | "noglob" => self.noglob = on,
            "E" | "errtrace" => self.errtrace = on,
            // They steer prompts, what a shell remembers of paths, and traps: none of that is here.
            "b" | "notify" | "m" | "monitor" | "h" | "hashall" | "H" | "histexpand" | "T"
            | "functrace" => {}
            "B" | "braceexpand" => return on,
            _ => return false,
        }
        true
    }

    pub fn fold(&self, hash: &mut StateHash) {
        for (name, function) in &self.functions {
            hash.bytes(name.as_bytes()).len(function.at);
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
        hash.len(self.streams.len());
        if !self.folder.is_empty() {
            hash.bytes(&self.folder);
        }
        for set in [self.xtrace, self.allexport, self.noglob, self.errtrace] {
            if set {
                hash.flag(set);
            }
        }
        hash.u64(self.last_background.unwrap_or_default());
    }
}

/// All that a shell knows.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Memory {
    pub variables: Map<String, Variable>,
    pub state: InterpreterState,
    /// Lines that were typed before this text.
    pub line: u64,
}

/// Names that stand for each other, at most.
const REFERENCES_MAX: usize = 10;

impl Memory {
    /// The name that is meant by one; `declare -n` gives a variable another one's.
    pub(super) fn meant<'a>(&self, name: &'a str) -> Cow<'a, str> {
        let mut name = Cow::Borrowed(name);
        for _ in 0..REFERENCES_MAX {
            let (list, key) = parted(&name);
            let other = self
                .variables
                .get(list)
                .filter(|variable| variable.is_reference);
            let Some(other) = other.and_then(Variable::plain) else {
                break;
            };
            let key = key.map_or_else(String::new, |key| format!("[{key}]"));
            name = Cow::Owned(other.to_owned() + &key);
        }
        name
    }

    /// Whether a text fits a pattern of `case` or `[[ … ]]`.
    pub(super) fn fits(&self, pattern: &Field, text: &[u8]) -> bool {
        fits(pattern, text, self.state.options.contains("nocasematch"))
    }

    /// Sets a variable, or the element of a list; one that programs see stays so.
    pub fn set(&mut self, name: &str, value: String) {
        let exports = self.state.allexport;
        let name = self.meant(name);
        let (name, key) = parted(&name);
        let variable = self.variables.or_default(name.to_owned());
        variable.exported |= exports;
        variable.put(key, value);
    }

    /// The same, but for what may not change.
    pub(super) fn put(&mut self, name: &str, value: String) -> Result<(), String> {
        if self.is_readonly(name) {
            return Err(format!("{}: readonly variable", parted(name).0));
        }
        self.set(name, value);
        Ok(())
    }

    pub(super) fn is_readonly(&self, name: &str) -> bool {
        let variable = self.variables.get(parted(&self.meant(name)).0);
        variable.is_some_and(|variable| variable.readonly)
    }

    /// Sets a variable that programs see.
    pub fn export(&mut self, name: &str, value: String) {
        let variable = Variable::text(value, true);
        self.variables.insert(name.to_owned(), variable);
    }

    /// Reads a text with what lines before asked for.
    ///
    /// # Errors
    ///
    /// As [`read_with`].
    pub fn read(&self, text: &str) -> Result<Code, Snag> {
        let extended = self.state.options.contains("extglob");
        read_with(text, &self.state.aliases, extended)
    }

    /// Whether a word is one of the shell's own, or one that a line before made.
    pub fn knows(&self, word: &str) -> bool {
        super::knows(word) || self.state.knows(word)
    }

    /// Whether a path names something that may run: a file that is there, or a program by its full
    /// name. This is the rule of script formats 1 to 4.
    pub fn finds(&self, path: &str, files: &Files) -> bool {
        let folder = String::from_utf8_lossy(&self.state.folder);
        let own = path.starts_with('/') || folder.is_empty();
        let whole = if own {
            path.to_owned()
        } else {
            format!("{folder}/{path}")
        };
        files.exists(whole.as_bytes()) || by_path(path).is_some()
    }

    /// Whether a variable has a value: it was set, or a shell always has it.
    pub fn has_value(&self, name: &str) -> bool {
        let moves = ["LINENO", "RANDOM"]
            .iter()
            .any(|prefix| name.starts_with(prefix));
        moves || self.get(name).is_some() || always(name, 0).is_some()
    }

    /// The value of a variable, or of the element of a list.
    pub fn get(&self, name: &str) -> Option<&str> {
        // What `${!x}` shows of one that stands for another.
        if let Some(name) = name.strip_prefix('!') {
            return self.variables.get(name)?.plain();
        }
        let name = self.meant(name);
        let (name, key) = parted(&name);
        let variable = self.variables.get(name)?;
        match key {
            Some(key) => variable.element(key),
            None => variable.plain(),
        }
    }

    /// What programs see, with variables for this one alone.
    pub fn environment(&self, assigned: Vec<(String, String)>) -> Vec<(String, String)> {
        let exported = self
            .variables
            .iter()
            .filter(|(_, variable)| variable.exported);
        let all = exported
            .filter_map(|(name, variable)| Some((name.clone(), variable.plain()?.to_owned())));
        let all: Map<String, String> = all.chain(assigned).collect();
        let all = all.iter();
        all.map(|(name, value)| (name.clone(), value.clone()))
            .collect()
    }
}

/// Whether a text fits a pattern, great letters or small ones if need be.
pub(super) fn fits(pattern: &Field, text: &[u8], folds: bool) -> bool {
    if !folds {
        return Glob::new(pattern).fits(text);
    }
    let pattern = Field {
        text: pattern.text.to_ascii_lowercase(),
        signs: pattern.signs.clone(),
    };
    Glob::new(&pattern).fits(&text.to_ascii_lowercase())
}
