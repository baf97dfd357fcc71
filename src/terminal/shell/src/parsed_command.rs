//! Describes a command line without running it: the programs that it starts, their verbs, and where
//! their flags and operands are.
//!
//! The words come from the shell's grammar, and their meaning from etcdctl's command table. Variables,
//! aliases and functions are not expanded, so the result depends only on the text and the release.

use std::ops::Range;

use ctl::{flags::Flag, tree};
use units::Release;

use crate::{
    grammar::{is_assignment, locate_simple_commands, split_simple_command},
    wrapper::innermost_command,
};

/// A command line, and what the parser understood of it. All ranges are byte ranges of [`Self::text`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ParsedCommand {
    text: String,
    invocations: Vec<Invocation>,
    is_simple: bool,
}

/// The kind of program that an [`Invocation`] starts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Program {
    /// etcdctl, whether or not its name was typed.
    Etcdctl,
    Etcdutl,
    Sim,
    Goreman,
    RedisCli,
    /// A program of a Kubernetes control plane node, such as `kubectl`.
    NodeProgram,
    Other,
}

/// One simple command. For a wrapper such as `sudo` or `kubectl exec`, it is the command inside.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Invocation {
    pub program: Program,
    /// The word that names the program. `None` if `etcdctl` was left out.
    pub name: Option<Range<usize>>,
    /// The subcommand. For etcdctl and etcdutl it is the full name, such as `lease grant` for `le gr`.
    /// `None` if the program has no subcommands, or no known one was given.
    pub verb: Option<String>,
    /// The known flags of etcdctl or etcdutl. Any other program has only operands.
    pub flags: Vec<FlagUse>,
    /// The arguments that are neither flags nor part of the verb, with their quotes.
    pub operands: Vec<Range<usize>>,
    /// The offset at which a flag can be added: the end of the last word, or of the word before `--`.
    pub flags_end: usize,
}

/// A flag on a command line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FlagUse {
    /// The long name without dashes, even if the short one was typed.
    pub name: &'static str,
    /// The flag with its value.
    pub range: Range<usize>,
}

impl ParsedCommand {
    /// Parses a command line with the default release's table of commands and flags.
    pub fn new(text: &str) -> Self {
        Self::for_release(text, Release::default())
    }

    /// Parses a command line up to its first syntax error.
    pub fn for_release(text: &str, release: Release) -> Self {
        let (commands, is_simple) = locate_simple_commands(text);
        let parse = |ranges: Vec<Range<usize>>| {
            let word = |range: Range<usize>| Some(Word::new(text.get(range.clone())?, range));
            let words = ranges.into_iter().filter_map(word);
            let words: Vec<Word> = words
                .skip_while(|word| is_assignment(text[word.range.clone()].as_bytes()))
                .collect();
            Invocation::new(skip_wrappers(&words), release)
        };
        Self {
            text: text.to_owned(),
            invocations: commands.into_iter().filter_map(parse).collect(),
            is_simple,
        }
    }

    /// Parses at most the first `bytes_max` bytes, which bounds the time and the memory. A line that is
    /// cut off has no [`Self::simple`] command.
    pub fn truncated(text: &str, release: Release, bytes_max: usize) -> Self {
        let mut parsed = Self::for_release(&text[..text.floor_char_boundary(bytes_max)], release);
        parsed.is_simple &= text.len() <= bytes_max;
        parsed
    }

    pub fn text(&self) -> &str {
        &self.text
    }

    /// Returns every simple command, in the order in which they end.
    pub fn invocations(&self) -> &[Invocation] {
        &self.invocations
    }

    /// Returns the line's only command. Returns `None` if the line is invalid, or has a pipe, a
    /// substitution, a redirection to or from a file, or several commands.
    pub fn simple(&self) -> Option<&Invocation> {
        self.invocations.first().filter(|_| self.is_simple)
    }

    /// Returns the first command that has a verb, such as the `put` in `echo v | etcdctl put k`, or else
    /// the first command.
    pub fn main(&self) -> Option<&Invocation> {
        let mut all = self.invocations.iter();
        all.find(|each| each.verb.is_some())
            .or(self.invocations.first())
    }

    /// Returns the program of the [`Self::main`] command.
    pub fn program(&self) -> Option<Program> {
        Some(self.main()?.program)
    }

    /// Returns the verb of the [`Self::main`] command.
    pub fn verb(&self) -> Option<&str> {
        self.main()?.verb.as_deref()
    }

    /// Returns whether any of the commands is etcdctl's `verb`.
    pub fn runs_etcdctl(&self, verb: &str) -> bool {
        self.invocations.iter().any(|each| each.is_etcdctl(verb))
    }

    /// Returns the name of a command's program as it was typed, or `None` if `etcdctl` was left out.
    pub fn program_name(&self, invocation: &Invocation) -> Option<&str> {
        self.text.get(invocation.name.clone()?)
    }

    /// Returns whether any of the commands starts this program.
    pub fn runs(&self, program: Program) -> bool {
        self.invocations.iter().any(|each| each.program == program)
    }

    /// Returns the command that the line starts with, if the line starts with the word `etcdctl`.
    pub fn leading_etcdctl(&self) -> Option<&Invocation> {
        let start = self.text.len() - self.text.trim_start().len();
        self.invocations.iter().find(|each| {
            each.program == Program::Etcdctl
                && each.name.as_ref().is_some_and(|name| name.start == start)
        })
    }

    /// Returns the trimmed text, without the program's name if the line starts with `etcdctl`.
    pub fn short_name(&self) -> &str {
        let name = self.leading_etcdctl().and_then(|each| each.name.as_ref());
        let rest = name.map(|name| self.text[name.end..].trim());
        rest.filter(|rest| !rest.is_empty())
            .unwrap_or(self.text.trim())
    }
}

impl Invocation {
    fn new(words: &[Word], release: Release) -> Option<Self> {
        let (first, arguments) = words.split_first()?;
        let name = first.value.rsplit('/').next().unwrap_or_default();
        let is_bare = ctl::is_bare_command(&first.value) || first.value.starts_with('-');
        let program = match name {
            "etcdctl" => Program::Etcdctl,
            "etcdutl" => Program::Etcdutl,
            "sim" => Program::Sim,
            "goreman" => Program::Goreman,
            "redis-cli" => Program::RedisCli,
            _ if is_bare => Program::Etcdctl,
            _ if crate::is_kubernetes_node_program(name) => Program::NodeProgram,
            _ => Program::Other,
        };
        let mut invocation = Self {
            program,
            name: (!is_bare).then(|| first.range.clone()),
            verb: None,
            flags: Vec::new(),
            operands: Vec::new(),
            flags_end: words.last()?.range.end,
        };
        let ranges = arguments.iter().map(|word| word.range.clone());
        match program {
            Program::Etcdctl => {
                let arguments = if is_bare { words } else { arguments };
                invocation.read_arguments(ctl::table::Program::ctl(release), arguments);
            }
            Program::Etcdutl => {
                invocation.read_arguments(ctl::table::Program::utl(release), arguments);
            }
            Program::Sim | Program::Goreman => {
                invocation.verb = arguments.first().map(|word| word.value.clone());
                invocation.operands.extend(ranges.skip(1));
            }
            Program::RedisCli | Program::NodeProgram | Program::Other => {
                invocation.operands.extend(ranges);
            }
        }
        Some(invocation)
    }

    /// Sorts the arguments of etcdctl or etcdutl into the verb, flags and operands.
    fn read_arguments(&mut self, table: &'static ctl::table::Program, arguments: &[Word]) {
        // Cobra skips an empty argument, so a variable before the verb is taken to hold flags.
        let to_arg = |word: &Word| match word.is_expansion() {
            true => Vec::new(),
            false => word.value.clone().into_bytes(),
        };
        let args: Vec<Vec<u8>> = arguments.iter().map(to_arg).collect();
        let command = tree::find(table, &args).map_or(table.root(), |(command, _)| command);
        self.verb = (!command.path.is_empty()).then(|| command.path.to_owned());
        let mut verb_words = command.path.split_whitespace().count();
        let (mut rest, mut previous_end) = (
            arguments.iter(),
            self.name.as_ref().map_or(0, |name| name.end),
        );
        while let Some(word) = rest.next() {
            let mut range = word.range.clone();
            match word.value.as_bytes() {
                b"--" => {
                    self.flags_end = previous_end;
                    self.operands
                        .extend(rest.by_ref().map(|word| word.range.clone()));
                }
                arg @ [b'-', _, ..] => {
                    let (flags, takes_next) = Flag::find_in_arg(command.all_flags(), arg);
                    if takes_next && let Some(value) = rest.next() {
                        range.end = value.range.end;
                    }
                    self.flags.extend(flags.into_iter().map(|flag| FlagUse {
                        name: flag.long,
                        range: range.clone(),
                    }));
                }
                _ if verb_words == 0 => self.operands.push(range.clone()),
                _ => verb_words -= usize::from(!word.is_expansion()),
            }
            previous_end = range.end;
        }
    }

    /// Returns whether this is etcdctl's `verb`.
    pub fn is_etcdctl(&self, verb: &str) -> bool {
        self.program == Program::Etcdctl && self.verb.as_deref() == Some(verb)
    }

    /// Returns whether the flag with this long name was given.
    pub fn has_flag(&self, name: &str) -> bool {
        self.flags.iter().any(|flag| flag.name == name)
    }
}

struct Word {
    range: Range<usize>,
    /// The word without its quotes. Each variable in it is replaced by `$`.
    value: String,
}

impl Word {
    fn new(typed: &str, range: Range<usize>) -> Self {
        let unquote = || {
            let words = split_simple_command(typed, |_| Some(b"$".to_vec())).ok()?;
            String::from_utf8(words.into_iter().next()?).ok()
        };
        let has_quotes = typed.contains(['\'', '"', '\\']) && !typed.contains('{');
        let value = has_quotes.then(unquote).flatten();
        Self {
            range,
            value: value.unwrap_or_else(|| typed.to_owned()),
        }
    }

    fn is_expansion(&self) -> bool {
        self.value.trim_start_matches('"').starts_with(['$', '`'])
    }
}

/// Returns the words of the command that wrappers such as `sudo` run.
fn skip_wrappers(words: &[Word]) -> &[Word] {
    let values: Vec<&str> = words.iter().map(|word| word.value.as_str()).collect();
    &words[words.len() - innermost_command(&values).len()..]
}
