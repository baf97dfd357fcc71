//! Finds the program invocations in a script, and the etcdctl commands among them, without running
//! the script.

use std::ops::Range;

use super::cluster_values::{flag_has_name, mask_placeholders};
use ctl::{
    flags::FlagKind,
    table::{Command, Program},
    tree,
};
use shell::grammar::{self, is_assignment};
use units::Release;

/// One invocation of a program in a script.
pub(super) struct Invocation<'a> {
    text: &'a str,
    /// The byte ranges of the `NAME=VALUE` assignments before the program name.
    pub(super) assignments: Vec<Range<usize>>,
    /// The byte ranges of the program name and its arguments.
    pub(super) words: Vec<Range<usize>>,
    /// The number of leading words that name the program: 1 if the first word is `etcdctl` or
    /// `etcdutl`, otherwise 0. Users may omit the name `etcdctl`.
    pub(super) program_word_count: usize,
    /// The etcdctl command and its remaining arguments, or `None` if this isn't an etcdctl command.
    pub(super) command: Option<(Command, Vec<Vec<u8>>)>,
}

/// Returns the program invocations in a script.
pub(super) fn parse_invocations(text: &str) -> Vec<Invocation<'_>> {
    let call = |mut words: Vec<Range<usize>>| {
        let text_of = |range: &Range<usize>| &text[range.clone()];
        let leading_assignments = words
            .iter()
            .take_while(|word| is_assignment(text_of(word).as_bytes()));
        let rest = words.split_off(leading_assignments.count());
        let (assigned, words) = (words, rest);
        let program = words.first().map_or("", text_of);
        let named = usize::from(["etcdctl", "etcdutl"].contains(&program));
        let args = words[named..]
            .iter()
            .map(|word| text_of(word).as_bytes().to_vec());
        let found = tree::find(Program::ctl(Release::V3_7), &args.collect::<Vec<_>>()).ok();
        let command = found.filter(|(command, _)| !command.path.is_empty());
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

    /// Returns the etcdctl command's arguments without flags and their values, or `None` if the flags are invalid.
    pub(super) fn operands(&self) -> Option<Vec<String>> {
        let (command, words) = self.command.as_ref()?;
        let flags = command.all_flags();
        let (mut words, mut operands) = (
            words.iter().map(|word| String::from_utf8_lossy(word)),
            Vec::new(),
        );
        while let Some(word) = words.next() {
            if word == "--" {
                operands.extend(words.by_ref().map(String::from));
            } else if !word.starts_with('-') {
                operands.push(word.into_owned());
            } else if !word.contains('=')
                && flags.iter().find(|flag| flag_has_name(flag, &word))?.kind != FlagKind::Bool
            {
                words.next()?;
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
#[doc(hidden)]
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
