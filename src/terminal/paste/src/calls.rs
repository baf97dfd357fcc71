//! Finds the program invocations in a script, and the etcdctl commands among them, without running
//! the script.

use std::ops::Range;

use super::{classify::is_known_program, cluster_values::mask_placeholders};
use ctl::{
    flags::{Flag, FlagKind},
    table::{Command, Program},
    tree,
};
use shell::{
    grammar::{self, is_assignment},
    wrapper,
};
use units::Release;

/// One invocation of a program in a script.
pub(super) struct Invocation<'a> {
    text: &'a str,
    /// The byte ranges of the `NAME=VALUE` assignments before the program name.
    pub(super) assignments: Vec<Range<usize>>,
    /// The byte ranges of the program name and its arguments.
    pub(super) words: Vec<Range<usize>>,
    /// The number of leading words that name the program: 1 if the first word stands for `etcdctl` or
    /// `etcdutl`, otherwise 0. Users may omit the name `etcdctl`.
    program_word_count: usize,
    /// The etcdctl command and its remaining arguments, or `None` if this isn't an etcdctl command.
    pub(super) command: Option<(Command, Vec<Vec<u8>>)>,
}

/// An argument of an etcdctl command, with byte ranges in the script.
pub(super) enum Argument {
    /// `words` spans the flag and its value.
    Flag {
        flag: Flag,
        words: Range<usize>,
        value: Option<Range<usize>>,
    },
    /// A flag that is unknown or lacks its value.
    InvalidFlag,
    Operand(Range<usize>),
    /// An operand after `--`.
    Literal(Range<usize>),
}

/// Returns the program invocations in a script.
pub(super) fn parse_invocations(text: &str) -> Vec<Invocation<'_>> {
    let call = |mut words: Vec<Range<usize>>| {
        let text_of = |range: &Range<usize>| &text[range.clone()];
        let leading_assignments = words
            .iter()
            .take_while(|word| is_assignment(text_of(word).as_bytes()));
        let rest = words.split_off(leading_assignments.count());
        let (assigned, mut words) = (words, rest);
        // A wrapper that names a member may remain in a script.
        let texts: Vec<&str> = words.iter().map(text_of).collect();
        if !texts.is_empty() && wrapper::find_host(&texts).is_some() {
            words.drain(..texts.len() - wrapper::innermost_command(&texts).len());
        }
        let program = words.first().map_or("", text_of);
        let find_command = |skipped: usize| {
            let args = words.iter().skip(skipped);
            let args: Vec<_> = args.map(|word| text_of(word).as_bytes().to_vec()).collect();
            let found = tree::find(Program::ctl(Release::V3_7), &args).ok();
            found.filter(|(command, _)| !command.path.is_empty())
        };
        // An unknown name before an etcdctl command is an alias, a function or a variable.
        let may_be_alias = || {
            !program.starts_with('-')
                && !ctl::is_bare_command(program)
                && !is_known_program(program)
        };
        let named = usize::from(
            ["etcdctl", "etcdutl"].contains(&program)
                || (may_be_alias() && find_command(1).is_some()),
        );
        let command = find_command(named);
        Invocation {
            text,
            assignments: assigned,
            words,
            program_word_count: named,
            command,
        }
    };
    let found = grammar::simple_command_ranges(&mask_placeholders(text));
    found.into_iter().map(call).collect()
}

impl Invocation<'_> {
    /// Returns the program name, or an empty string if there are only assignments.
    pub(super) fn program(&self) -> &str {
        self.words
            .first()
            .map_or("", |word| &self.text[word.clone()])
    }

    /// Returns the etcdctl command path, such as `lease grant`, or an empty string for other
    /// programs.
    pub(super) fn command_path(&self) -> &'static str {
        self.command.as_ref().map_or("", |command| command.0.path)
    }

    fn has_flag(&self, flag: &str) -> bool {
        let words = self.words.iter().map(|word| &self.text[word.clone()]);
        words.into_iter().any(|word| word == flag)
    }

    /// Returns the etcdctl command's arguments that don't start with `-`.
    pub(super) fn positional_arguments(&self) -> impl Iterator<Item = &[u8]> {
        let words = self.command.iter().flat_map(|(_, words)| words);
        words
            .map(Vec::as_slice)
            .filter(|bytes| !bytes.starts_with(b"-"))
    }

    /// Returns the flag of the etcdctl command that a word such as `--rev=5` or `-w` names.
    pub(super) fn find_flag(&self, word: &str) -> Option<Flag> {
        let name = word.split('=').next()?;
        let mut flags = self.command.as_ref()?.0.all_flags().iter().copied();
        flags.find(|flag| match name.as_bytes() {
            [b'-', b'-', long @ ..] => flag.long.as_bytes() == long,
            [b'-', short] => flag.short == Some(*short),
            _ => false,
        })
    }

    /// Returns the etcdctl command's arguments, without the words that name the command.
    pub(super) fn arguments(&self) -> Vec<Argument> {
        let mut path_words_left = self.command_path().split(' ').count();
        let mut words = self.words[self.program_word_count..].iter().cloned();
        let mut arguments = Vec::new();
        while let Some(word) = words.next() {
            let text = &self.text[word.clone()];
            if text == "--" {
                arguments.extend(words.by_ref().map(Argument::Literal));
            } else if text.starts_with('-') && text.len() > 1 {
                let attached = text.find('=').map(|at| word.start + at + 1..word.end);
                let argument = self.find_flag(text).and_then(|flag| {
                    let value = match attached {
                        None if flag.kind != FlagKind::Bool => Some(words.next()?),
                        attached => attached,
                    };
                    let end = value.as_ref().map_or(word.end, |value| value.end);
                    Some(Argument::Flag {
                        flag,
                        words: word.start..end,
                        value,
                    })
                });
                arguments.push(argument.unwrap_or(Argument::InvalidFlag));
            } else if path_words_left > 0 {
                path_words_left -= 1;
            } else {
                arguments.push(Argument::Operand(word));
            }
        }
        arguments
    }

    /// Returns the etcdctl command's arguments without flags and their values, or `None` if the flags are invalid.
    pub(super) fn operands(&self) -> Option<Vec<String>> {
        let mut operands = Vec::new();
        for argument in self.arguments() {
            match argument {
                Argument::Flag { .. } => {}
                Argument::InvalidFlag => return None,
                Argument::Operand(word) | Argument::Literal(word) => {
                    operands.push(self.text[word].to_owned());
                }
            }
        }
        Some(operands)
    }

    /// Returns whether the command is followed by `&`.
    fn runs_in_background(&self) -> bool {
        let from = self.words.last().map_or(0, |word| word.end);
        let rest = &self.text.as_bytes()[from..];
        let index = (0..rest.len()).find(|index| {
            let is_redirection =
                *index > 0 && rest[index - 1] == b'>' || rest.get(index + 1) == Some(&b'>');
            b"\n;|".contains(&rest[*index]) || rest[*index] == b'&' && !is_redirection
        });
        index.is_some_and(|index| rest[index] == b'&' && rest.get(index + 1) != Some(&b'&'))
    }

    /// Returns whether the command occupies the shell until it is interrupted.
    fn runs_until_interrupted(&self) -> bool {
        let is_endless = match self.command_path() {
            "watch" | "elect" | "make-mirror" => true,
            "lock" => self.positional_arguments().count() < 2,
            "lease keep-alive" => !self.has_flag("--once"),
            _ => {
                let word = |index: usize| {
                    self.words
                        .get(index)
                        .map_or("", |word| &self.text[word.clone()])
                };
                let is_watch_url =
                    |index: usize| word(index).trim_matches(['\'', '"']).ends_with("/watch");
                word(0) == "curl" && (1..self.words.len()).any(is_watch_url)
            }
        };
        is_endless && !self.has_flag("--help") && !self.has_flag("-h") && !self.runs_in_background()
    }
}

/// Returns the first subcommand that etcdctl 3.7 lacks in a group that it has, such as `lease show`. etcdctl
/// only prints the group's help for it, and exits with 0.
pub fn find_unknown_subcommand(text: &str) -> Option<String> {
    parse_invocations(text).iter().find_map(|call| {
        let (group, _) = call
            .command
            .as_ref()
            .filter(|(command, _)| command.is_group())?;
        let name = call.operands()?.into_iter().next()?;
        let wants_help = name == "help" || call.has_flag("--help") || call.has_flag("-h");
        (!wants_help).then(|| format!("{} {name}", group.path))
    })
}

/// An etcdctl command in a script, as it is written.
#[derive(Clone, Debug)]
pub struct EtcdctlCall {
    /// The subcommand, such as `lease grant`.
    pub path: &'static str,
    pub operands: Vec<String>,
    /// The long names of the valid flags.
    pub flags: Vec<&'static str>,
}

/// Returns the etcdctl commands in a script whose subcommands exist.
pub fn find_etcdctl_calls(text: &str) -> Vec<EtcdctlCall> {
    let describe = |call: &Invocation<'_>| {
        let (mut operands, mut flags) = (Vec::new(), Vec::new());
        for argument in call.arguments() {
            match argument {
                Argument::Flag { flag, .. } => flags.push(flag.long),
                Argument::InvalidFlag => {}
                Argument::Operand(word) | Argument::Literal(word) => {
                    operands.push(text[word].to_owned());
                }
            }
        }
        EtcdctlCall {
            path: call.command_path(),
            operands,
            flags,
        }
    };
    let calls = parse_invocations(text);
    calls
        .iter()
        .filter(|call| call.command.is_some())
        .map(describe)
        .collect()
}

/// Returns whether a script runs until it is interrupted, because of an endless loop or a command
/// such as `watch`.
pub fn runs_until_interrupted(text: &str) -> bool {
    let keywords = [
        "watch",
        "lock",
        "elect",
        "keep-alive",
        "make-mirror",
        "while",
        "until",
        "for ((",
    ];
    if !keywords.iter().any(|keyword| text.contains(keyword)) {
        return false;
    }
    let endless_loops = ["while true", "while :", "for ((;;))", "until false"];
    let endless =
        endless_loops.iter().any(|header| text.contains(header)) && !text.contains("break");
    let in_background = text.trim_end().ends_with('&');
    (endless && !in_background)
        || parse_invocations(text)
            .iter()
            .any(Invocation::runs_until_interrupted)
}

/// Whether a script does nothing but print the help of etcd, etcdctl or etcdutl.
pub fn only_prints_help(text: &str) -> bool {
    let calls = parse_invocations(text);
    let Some((call, others)) = calls.split_first() else {
        return false;
    };
    let words = call.words.iter().map(|word| &text[word.clone()]);
    let words: Vec<&str> = words.take_while(|word| *word != "--").collect();
    let is_help = match words[..] {
        ["etcdctl" | "etcdutl"] | ["etcdctl" | "etcdutl", "help", ..] => true,
        ["etcd" | "etcdctl" | "etcdutl", ..] => words.contains(&"--help") || words.contains(&"-h"),
        _ => false,
    };
    let is_pager = |call: &Invocation<'_>| {
        ["cat", "grep", "head", "less", "more", "tail"].contains(&call.program())
    };
    is_help && others.iter().all(is_pager)
}

/// Whether a script starts etcdctl or etcdutl by name, with any arguments.
pub fn starts_etcd_tool(text: &str) -> bool {
    let is_tool = |call: &Invocation<'_>| ["etcdctl", "etcdutl"].contains(&call.program());
    parse_invocations(text).iter().any(is_tool)
}
