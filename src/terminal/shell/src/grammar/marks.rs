//! Where commands and words stand in a line as it was typed: for whoever completes it, or puts
//! another line in its place.

use std::ops::Range;

use super::{End, parser::Parser};
use units::Map;

/// A place in a line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Mark {
    /// A command begins; whether it reads from a pipe.
    Command(usize, bool),
    /// A word, quotes included.
    Word(Range<usize>),
    /// `NAME=VALUE` in front of a command.
    Assigned(Range<usize>),
    /// What a stream is turned to.
    Target(Range<usize>),
}

/// What a line goes on with at its end.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Last {
    /// Where its last command begins.
    pub from: usize,
    /// That one reads from a pipe.
    pub piped: bool,
    /// The last word is the file of a redirection.
    pub file: bool,
}

/// The places in a line, and whether it can be read whole.
fn marks(line: &str) -> (Vec<Mark>, bool) {
    let aliases = Map::new();
    let mut parser = Parser::new(line, &aliases);
    let read = parser.list(End::Text).is_ok();
    (parser.marks, read)
}

/// Looks at the end of a line that is being typed.
pub fn last(line: &str) -> Last {
    let (marks, _) = marks(line);
    let command = marks.iter().rev().find_map(|mark| match mark {
        Mark::Command(from, piped) => Some((*from, *piped)),
        _ => None,
    });
    let (from, piped) = command.unwrap_or_default();
    let file = match marks.last() {
        Some(Mark::Target(place)) => !line[place.start..].contains(' '),
        _ => false,
    };
    Last { from, piped, file }
}

/// The words of a line as they were typed, if it is one command whose streams go where they do.
pub fn words(line: &str) -> Option<Vec<&str>> {
    let (marks, read) = marks(line);
    let mut commands = 0;
    let words = marks.into_iter().filter_map(|mark| match mark {
        Mark::Word(place) => Some(line.get(place)),
        Mark::Command(..) => {
            commands += 1;
            None
        }
        Mark::Assigned(_) => None,
        Mark::Target(_) => Some(None),
    });
    let words: Option<Vec<&str>> = words.collect();
    words.filter(|_| read && commands <= 1)
}

/// Where the words of a line stand, those of all its commands, and which of them are files of
/// redirections.
pub fn places(line: &str) -> Vec<(Range<usize>, bool)> {
    let words = marks(line).0.into_iter().filter_map(|mark| match mark {
        Mark::Word(place) => Some((place, false)),
        Mark::Target(place) => Some((place, true)),
        Mark::Command(..) | Mark::Assigned(_) => None,
    });
    words.collect()
}

/// The simple commands of a script up to where it cannot be read any more, those in substitutions
/// before the ones that hold them: where each of their words stands, and what they set.
pub fn commands(script: &str) -> Vec<Vec<Range<usize>>> {
    let (mut open, mut found) = (Vec::<(usize, Vec<Range<usize>>)>::new(), Vec::new());
    for mark in marks(script).0 {
        match mark {
            Mark::Command(from, _) => open.push((from, Vec::new())),
            Mark::Target(_) => {}
            Mark::Word(place) | Mark::Assigned(place) => {
                // Those that begin within the word are over.
                while open.len() > 1 && open.last().is_some_and(|(begin, _)| *begin > place.start) {
                    found.extend(open.pop());
                }
                if let Some((_, words)) = open.last_mut() {
                    words.push(place);
                }
            }
        }
    }
    found.extend(open);
    let mut found: Vec<_> = found.into_iter().map(|(_, ranges)| ranges).collect();
    found.retain(|ranges| !ranges.is_empty());
    found.sort_by_key(|ranges| ranges.last().map(|range| range.end));
    found
}
