//! What sed's commands do to a line: `s` with its letters' cases, and all that are simple.

use super::{Action, Address, Command, End, Sed};
use crate::{
    Work,
    text::regex::{Groups, Regex},
};

/// `s/…/…/`
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Replacement {
    /// None is the pattern that was looked for last.
    pub(super) regex: Option<Regex>,
    pub(super) by: Vec<Part>,
    /// Which match is the first to be replaced, and whether all behind it are.
    pub(super) nth: usize,
    pub(super) all: bool,
    pub(super) prints: usize,
    pub(super) file: Option<Vec<u8>>,
}

/// A part of what `s` writes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Part {
    Text(Vec<u8>),
    /// `&` is 0.
    Group(usize),
    /// `\U`, `\L`, `\u`, `\l` and `\E`.
    Case(u8),
}

/// The case of what is written next.
#[derive(Default)]
struct Cases {
    /// `U` or `L`, until `E`.
    all: u8,
    /// `u` or `l`, for one letter.
    one: u8,
}

impl Cases {
    fn take(&mut self, letter: u8) {
        match letter {
            b'u' | b'l' => self.one = letter,
            b'E' => *self = Self::default(),
            // It is the last word: `\\l\\U` writes large letters alone.
            _ => {
                *self = Self {
                    all: letter,
                    one: 0,
                }
            }
        }
    }

    fn write(&mut self, text: &[u8], new: &mut Vec<u8>) {
        if self.all == 0 && self.one == 0 {
            new.extend_from_slice(text);
            return;
        }
        for letter in String::from_utf8_lossy(text).chars() {
            let case = if self.one == 0 { self.all } else { self.one };
            self.one = 0;
            let text: String = match case {
                b'U' | b'u' => letter.to_uppercase().collect(),
                b'L' | b'l' => letter.to_lowercase().collect(),
                _ => letter.into(),
            };
            new.extend_from_slice(text.as_bytes());
        }
    }
}

impl Replacement {
    /// The line with what fits replaced, if anything does.
    fn of(&self, regex: &Regex, line: &[u8]) -> Option<Vec<u8>> {
        let (mut new, mut at, mut copied) = (Vec::new(), 0, 0);
        let (mut seen, mut done) = (0, false);
        let names = self.by.iter().any(|part| matches!(part, Part::Group(1..)));
        while let Some((start, end)) = regex.find(line, at) {
            // An empty match right behind another is none.
            let counts = end > start || start != copied || seen == 0;
            seen += usize::from(counts);
            if counts && seen >= self.nth {
                new.extend_from_slice(&line[copied..start]);
                let groups = if names {
                    regex.groups(line, (start, end))
                } else {
                    vec![Some(start..end)]
                };
                self.write(line, &groups, &mut new);
                done = true;
                copied = end;
                if !self.all {
                    break;
                }
            } else if counts {
                // It stays, but an empty match behind it is none either.
                new.extend_from_slice(&line[copied..end]);
                copied = end;
            }
            at = end.max(start + usize::from(end == start));
            if at > line.len() {
                break;
            }
        }
        new.extend_from_slice(&line[copied..]);
        done.then_some(new)
    }

    fn write(&self, line: &[u8], groups: &Groups, new: &mut Vec<u8>) {
        let mut cases = Cases::default();
        for part in &self.by {
            match part {
                Part::Text(text) => cases.write(text, new),
                Part::Case(letter) => cases.take(*letter),
                Part::Group(group) => {
                    if let Some(Some(range)) = groups.get(*group) {
                        cases.write(&line[range.clone()], new);
                    }
                }
            }
        }
    }
}

impl Sed {
    /// A pattern, or the one that was looked for last.
    fn regex(&mut self, regex: Option<&Regex>) -> Option<Regex> {
        if let Some(regex) = regex {
            self.last = Some(regex.clone());
        }
        self.last.clone()
    }

    fn fits(&mut self, address: &Address, last: bool) -> bool {
        match address {
            Address::Line(line) => *line == self.line,
            Address::Step(first, 0) => *first == self.line,
            Address::Step(first, step) => {
                self.line >= *first && (self.line - first).is_multiple_of(*step)
            }
            Address::Last => last,
            Address::Regex(regex) => {
                let fits = regex.find(&self.pattern_space, 0).is_some();
                // Only who names no pattern asks for the last one.
                if self.asks_again {
                    self.last = Some(regex.clone());
                }
                fits
            }
            Address::LastRegex => {
                let regex = self.regex(None);
                regex.is_some_and(|regex| regex.find(&self.pattern_space, 0).is_some())
            }
            Address::Further(_) | Address::Multiple(_) => false,
        }
    }

    /// Whether a command is meant for this line.
    pub(super) fn is_for(&mut self, command: &Command, place: usize, last: bool) -> bool {
        let Some(from) = &command.from else {
            return !command.not;
        };
        let Some(to) = &command.to else {
            return self.fits(from, last) != command.not;
        };
        let line = self.line;
        let fits = match self.ranges[place] {
            // It ended before this line was reached.
            Some(Some(end)) if line > end => {
                self.ranges[place] = None;
                matches!(from, Address::Regex(_) | Address::LastRegex)
                    && self.begins(from, to, place, last)
            }
            Some(Some(end)) => {
                if line == end {
                    self.ranges[place] = None;
                }
                true
            }
            Some(None) => {
                if self.fits(to, last) {
                    self.ranges[place] = None;
                }
                true
            }
            None if *from == Address::Line(0) => {
                // `0,/x/` may end in the first line.
                let begins = line == 1;
                if begins && !self.fits(to, last) {
                    self.ranges[place] = Some(None);
                }
                begins
            }
            None => self.begins(from, to, place, last),
        };
        fits != command.not
    }

    fn begins(&mut self, from: &Address, to: &Address, place: usize, last: bool) -> bool {
        let begins = self.fits(from, last);
        if begins {
            let line = self.line;
            let end = match to {
                Address::Line(end) => Some(*end),
                Address::Further(count) => Some(line + count),
                Address::Multiple(0) => Some(line),
                Address::Multiple(step) => Some(line.div_ceil(*step) * step),
                Address::Last if last => Some(line),
                _ => None,
            };
            self.ranges[place] = match end {
                Some(end) if end <= line => None,
                end => Some(end),
            };
        }
        begins
    }

    /// Does a command that leads to no other one; how the line ends, if it does.
    pub(super) fn run(
        &mut self,
        work: &mut Work<'_>,
        action: &Action,
        command: &Command,
        place: usize,
    ) -> Option<End> {
        match action {
            Action::Substitute(replacement) => {
                let regex = self.regex(replacement.regex.as_ref())?;
                if let Some(new) = replacement.of(&regex, &self.pattern_space) {
                    (self.pattern_space, self.replaced) = (new, true);
                    for _ in 0..replacement.prints {
                        self.print(work);
                    }
                    if let Some(path) = &replacement.file {
                        self.write_to(work, path);
                    }
                }
            }
            Action::Transliterate(pairs) => {
                let line = String::from_utf8_lossy(&self.pattern_space);
                let turned = |letter: char| {
                    let pair = pairs.iter().find(|(from, _)| *from == letter);
                    pair.map_or(letter, |(_, to)| *to)
                };
                self.pattern_space = line.chars().map(turned).collect::<String>().into_bytes();
            }
            Action::Text(b'a', text) => self.behind.extend_from_slice(text),
            Action::Text(b'i', text) => self.write(work, text),
            Action::Text(_, text) => {
                // A range is changed as a whole: at its end.
                let ends = command.to.is_none() || command.not || self.ranges[place].is_none();
                if ends {
                    self.write(work, text);
                }
                return Some(End::Gone);
            }
            Action::File(b'w', path) => self.write_to(work, path),
            Action::File(b'r', path) => {
                let text = work.files.read(path).unwrap_or_default();
                self.behind.extend_from_slice(&text);
            }
            Action::File(_, path) => {
                let text = work.files.read(path).unwrap_or_default();
                let at = self.lines_read.entry(path.clone()).or_default();
                let mut lines = text.split_inclusive(|byte| *byte == b'\n').skip(*at);
                if let Some(line) = lines.next() {
                    *at += 1;
                    self.behind
                        .extend_from_slice(line.strip_suffix(b"\n").unwrap_or(line));
                    self.behind.push(b'\n');
                }
            }
            Action::Plain(letter) => return self.plain(work, *letter),
            _ => {}
        }
        None
    }

    fn print(&mut self, work: &mut Work<'_>) {
        let text = [&self.pattern_space[..], &[self.end]].concat();
        self.write(work, &text);
    }

    fn write_to(&mut self, work: &mut Work<'_>, path: &[u8]) {
        let text = [&self.pattern_space[..], &[self.end]].concat();
        match path {
            b"/dev/stdout" => self.write(work, &text),
            b"/dev/stderr" => work.err.extend_from_slice(&text),
            _ => self.written.entry(path.to_vec()).or_default().extend(text),
        }
    }

    fn plain(&mut self, work: &mut Work<'_>, letter: u8) -> Option<End> {
        let newline = self.pattern_space.iter().position(|byte| *byte == self.end);
        match letter {
            b'd' => return Some(End::Gone),
            b'D' => {
                let Some(at) = newline else {
                    return Some(End::Gone);
                };
                self.pattern_space.drain(..=at);
                return Some(End::Again);
            }
            b'p' => self.print(work),
            b'P' => {
                let first = &self.pattern_space[..newline.unwrap_or(self.pattern_space.len())];
                let text = [first, &[self.end]].concat();
                self.write(work, &text);
            }
            b'h' => self.hold_space = self.pattern_space.clone(),
            b'H' => {
                self.hold_space.push(self.end);
                self.hold_space.extend_from_slice(&self.pattern_space);
            }
            b'g' => self.pattern_space = self.hold_space.clone(),
            b'G' => {
                self.pattern_space.push(self.end);
                self.pattern_space.extend_from_slice(&self.hold_space);
            }
            b'x' => std::mem::swap(&mut self.pattern_space, &mut self.hold_space),
            b'z' => self.pattern_space.clear(),
            b'=' => {
                let text = format!("{}\n", self.line);
                self.write(work, text.as_bytes());
            }
            b'F' => {
                let name = if self.path.is_empty() {
                    b"-"
                } else {
                    &self.path[..]
                };
                let text = [name, b"\n"].concat();
                self.write(work, &text);
            }
            b'l' => {
                let text = unambiguous(&self.pattern_space, 70);
                self.write(work, &text);
            }
            _ => {}
        }
        None
    }
}

/// `l`: what cannot be seen is written, long lines are folded.
fn unambiguous(line: &[u8], width: usize) -> Vec<u8> {
    let (mut text, mut column) = (Vec::new(), 0);
    for byte in line {
        let part = match byte {
            b'\\' => "\\\\".to_owned(),
            7 => "\\a".to_owned(),
            8 => "\\b".to_owned(),
            12 => "\\f".to_owned(),
            b'\n' => "\\n".to_owned(),
            b'\r' => "\\r".to_owned(),
            b'\t' => "\\t".to_owned(),
            11 => "\\v".to_owned(),
            b' '..=b'~' => char::from(*byte).to_string(),
            _ => format!("\\{byte:03o}"),
        };
        if column + part.len() >= width {
            text.extend_from_slice(b"\\\n");
            column = 0;
        }
        column += part.len();
        text.extend_from_slice(part.as_bytes());
    }
    text.extend_from_slice(b"$\n");
    text
}
