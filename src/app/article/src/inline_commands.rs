//! Finds complete etcdctl commands in the inline code of sentences.
//!
//! They don't run, and never fail the check, because a sentence may warn against a command or describe
//! another release.

use crate::{Article, access::find_calls, usage_lines::is_argument_name};
use ctl::{flags::Flags, table::Program, tree};
use units::Release;

/// A complete command in a sentence, which no code block repeats.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InlineCommand {
    pub text: String,
    /// The error with which etcdctl rejects the command's flags.
    pub error: Option<String>,
}

/// Returns the error that etcdctl prints for a command's flags.
fn find_flag_error(command: &str, release: Release) -> Option<String> {
    let words = shell::grammar::simple_command_ranges(command)
        .into_iter()
        .next()?;
    let words = words
        .into_iter()
        .skip(1)
        .map(|word| command[word].replace(['"', '\''], ""));
    let words: Vec<Vec<u8>> = words.map(String::into_bytes).collect();
    let (found, arguments) = tree::find(Program::ctl(release), &words).ok()?;
    let error = Flags::parse(found.all_flags(), &arguments).err()?;
    // `etcdctl get --rev` only names a flag.
    (!error.contains("needs an argument") && !command.contains('$')).then_some(error)
}

impl Article {
    /// Returns a command in the inline code of a row of prose. One that etcdctl rejects comes first.
    pub fn find_inline_command(&self, row: &str, release: Release) -> Option<InlineCommand> {
        let spans = row.split('`').skip(1).step_by(2);
        let commands = spans.filter_map(|code| {
            let (before, _) = code.split_once("etcdctl ")?;
            let is_prefix =
                |word: &str| word.contains('=') || ["$", "#", "sudo", "./"].contains(&word);
            let text = code[before.len()..].trim();
            let is_template =
                text.contains(['<', '…']) || text.contains("...") || paste::is_usage_synopsis(text);
            if is_template || !before.split_whitespace().all(is_prefix) {
                return None;
            }
            let error = find_flag_error(text, release);
            let has_arguments = match find_calls(text).first() {
                Some(call) => {
                    // The first operand of a group is a subcommand that this release lacks.
                    let is_group = tree::find(Program::ctl(Release::V3_7), &[call.path.into()])
                        .is_ok_and(|(command, _)| command.is_group());
                    !call
                        .operands
                        .iter()
                        .skip(usize::from(is_group))
                        .all(|word| is_argument_name(word))
                }
                None => {
                    text.split_whitespace()
                        .filter(|word| !word.starts_with('-'))
                        .count()
                        > 2
                }
            };
            ((has_arguments || error.is_some()) && !self.runs_words_of(text)).then(|| {
                InlineCommand {
                    text: text.to_owned(),
                    error,
                }
            })
        });
        commands.min_by_key(|command| command.error.is_none())
    }

    /// Whether a command that runs has all the words of `command`.
    fn runs_words_of(&self, command: &str) -> bool {
        let lines = self.steps.iter().flat_map(|step| {
            [&step.text, &step.command.line]
                .into_iter()
                .chain(&step.meanwhile)
        });
        lines.into_iter().any(|line| {
            let mut words = command.split_whitespace().skip(1);
            words.all(|word| line.split_whitespace().any(|other| other == word))
        })
    }
}
