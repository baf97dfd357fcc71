//! Locates the commands and words in a command line as typed, for tab completion and for rewriting
//! commands.

use std::ops::Range;

use super::{ListEnd, parser::Parser};
use units::{Arrange, Map};

/// The position of a command or word in a command line, in bytes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Mark {
    /// The start of a command, and whether the command reads from a pipe.
    Command(usize, bool),
    /// The byte range of a word, including its quotes.
    Word(Range<usize>),
    /// The byte range of a `NAME=VALUE` before a program name.
    Assignment(Range<usize>),
    /// The byte range of a redirection's target.
    RedirectTarget(Range<usize>),
}

/// Describes the last command of a partly typed command line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LastCommand {
    /// The byte offset at which the last command starts.
    pub from: usize,
    /// Whether the last command reads from a pipe.
    pub piped: bool,
    /// Whether the word being typed is the target of a redirection.
    pub file: bool,
}

/// Returns the positions of the commands and words in `line`, and whether the whole line parsed
/// successfully.
fn locate_commands_and_words(line: &str) -> (Vec<Mark>, bool) {
    let aliases = Map::new();
    let mut parser = Parser::new(line, &aliases);
    parser.only_locates_words = true;
    let is_valid = parser.parse_list(ListEnd::EndOfInput).is_ok();
    (parser.marks, is_valid)
}

/// Returns a description of the last command in a partly typed line.
pub fn last_command(line: &str) -> LastCommand {
    let (marks, _) = locate_commands_and_words(line);
    let command = marks.iter().rev().find_map(|mark| match mark {
        Mark::Command(from, piped) => Some((*from, *piped)),
        _ => None,
    });
    let (from, piped) = command.unwrap_or_default();
    let file = match marks.last() {
        Some(Mark::RedirectTarget(span)) => !line[span.start..].contains(' '),
        _ => false,
    };
    LastCommand { from, piped, file }
}

/// Returns the words of a line as typed, including quotes. Returns `None` if the line is invalid or
/// has several commands or a redirection target.
pub fn simple_command_words(line: &str) -> Option<Vec<&str>> {
    let (marks, is_valid) = locate_commands_and_words(line);
    let words = marks.iter().filter_map(|mark| match mark {
        Mark::Word(span) => Some(line.get(span.clone())),
        _ => None,
    });
    let words: Option<Vec<&str>> = words.collect();
    words.filter(|_| is_valid && is_one_command(&marks))
}

/// Returns whether the marks belong to at most one command, which has no redirection target.
fn is_one_command(marks: &[Mark]) -> bool {
    let commands = marks
        .iter()
        .filter(|mark| matches!(mark, Mark::Command(..)));
    commands.count() <= 1
        && !marks
            .iter()
            .any(|mark| matches!(mark, Mark::RedirectTarget(_)))
}

/// Returns the byte ranges of the words of all commands in a line, each with whether it is the
/// target of a redirection.
pub fn word_ranges(line: &str) -> Vec<(Range<usize>, bool)> {
    let words = locate_commands_and_words(line)
        .0
        .into_iter()
        .filter_map(|mark| match mark {
            Mark::Word(span) => Some((span, false)),
            Mark::RedirectTarget(span) => Some((span, true)),
            Mark::Command(..) | Mark::Assignment(_) => None,
        });
    words.collect()
}

/// Returns the byte ranges of the assignments and words of each simple command, up to the first
/// syntax error. A command inside a substitution comes before the command that contains it.
pub fn simple_command_ranges(script: &str) -> Vec<Vec<Range<usize>>> {
    locate_simple_commands(script).0
}

/// Returns the same as [`simple_command_ranges`], and whether the script is valid and has only one
/// command, without a redirection target.
pub(crate) fn locate_simple_commands(script: &str) -> (Vec<Vec<Range<usize>>>, bool) {
    let (marks, is_valid) = locate_commands_and_words(script);
    let is_simple = is_valid && is_one_command(&marks);
    let (mut stack, mut found) = (Vec::<(usize, Vec<Range<usize>>)>::new(), Vec::new());
    for mark in marks {
        match mark {
            Mark::Command(from, _) => stack.push((from, Vec::new())),
            Mark::RedirectTarget(_) => {}
            Mark::Word(span) | Mark::Assignment(span) => {
                // Commands that started inside this word are substitutions, and have ended.
                while stack.len() > 1 && stack.last().is_some_and(|(start, _)| *start > span.start)
                {
                    found.extend(stack.pop());
                }
                if let Some((_, words)) = stack.last_mut() {
                    words.push(span);
                }
            }
        }
    }
    found.extend(stack);
    let mut found: Vec<_> = found.into_iter().map(|(_, ranges)| ranges).collect();
    found.retain(|ranges| !ranges.is_empty());
    found.arrange_by_key(|ranges| ranges.last().map(|range| range.end));
    (found, is_simple)
}
