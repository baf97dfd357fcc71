//! `grep`: the lines that match a pattern.

use std::collections::VecDeque;

use super::{
    Begun, Piece, Tool,
    ends::owned,
    pattern::{Pattern, Style},
};
use crate::{
    Work, glob,
    options::{self, Options},
    paths::{WalkedPath, last, walk},
    reason, shown,
};
use bytes::Bytes;
use units::Files;

/// A search, and how far it is.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Grep {
    pattern: Pattern,
    show: Show,
    /// Lines that do not match are the ones.
    inverts: bool,
    /// Names or numbers stand before the lines.
    names: bool,
    numbers: bool,
    /// `-a`
    binary: bool,
    /// `-s`
    pub(super) silent: bool,
    most: usize,
    /// A line is shown between those that stand apart.
    parts: bool,
    /// Lines shown before and after each that matches.
    before: usize,
    after: usize,

    name: String,
    /// The number of the last line read.
    line: usize,
    /// Lines of this input that were selected.
    hits: usize,
    /// Lines that may stand before the next hit.
    held: VecDeque<Vec<u8>>,
    /// Lines after the last hit that are still to be shown.
    due: usize,
    /// The last line shown.
    last: Option<usize>,
    /// Something was shown already.
    begun: bool,
    /// A NUL byte was seen.
    has_nul: bool,
    found: bool,
}

/// What is shown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Show {
    #[default]
    Lines,
    /// `-o`
    Matches,
    /// `-c`
    Count,
    /// `-l`, `-L`
    Names(bool),
    /// `-q`
    Nothing,
}

const TABLE: &str = "E=extended-regexp F=fixed-strings i=ignore-case y= \
                     v=invert-match w=word-regexp x=line-regexp c=count o=only-matching q=quiet \
                     q=silent n=line-number h=no-filename H=with-filename s=no-messages a=text \
                     l=files-with-matches L=files-without-match e:regexp A:after-context \
                     B:before-context C:context m:max-count #= r=recursive \
                     R=dereference-recursive f:file ~:include ^:exclude %:exclude-dir \
                     | .?color .?colour .=line-buffered G=basic-regexp";

pub(crate) fn begin(work: &mut Work<'_>, args: &[Vec<u8>]) -> Begun {
    const USAGE: &str = "Usage: grep [OPTION]... PATTERNS [FILE]...\n";
    let before = work.err.len();
    let Some(mut options) = options::read(work, "grep", TABLE, args) else {
        // grep alone has its usage between the two lines.
        let first = work.err[before..].iter().position(|byte| *byte == b'\n');
        let at = before + first.map_or(0, |at| at + 1);
        drop(work.err.splice(at..at, USAGE.bytes()));
        return None;
    };
    let mut listed = Vec::new();
    for path in options.values(b'f') {
        match work.files.read(path) {
            Ok(text) => listed.push(text),
            Err(error) => {
                work.complain("grep", &format!("{}: {}", shown(path), reason(error)));
                return None;
            }
        }
    }
    if !options.has("ef") {
        if options.words.is_empty() {
            let text = format!("{USAGE}Try 'grep --help' for more information.\n");
            work.err.extend_from_slice(text.as_bytes());
            return None;
        }
        let pattern = options.words.remove(0);
        options.given.push((b'e', pattern));
    }
    let mut warned = Vec::new();
    let read = read(&options, &listed, &mut warned);
    for sign in warned {
        work.complain("grep", &format!("warning: {sign} at start of expression"));
    }
    match read {
        Ok(mut grep) if options.has("rR") => {
            let (paths, within) = inside(work.files, &options);
            grep.names |= within && !options.has("h");
            if paths.is_empty() {
                // Nothing to look into is nothing found.
                grep.show = Show::Nothing;
                return Some((Tool::Grep(Box::new(grep)), vec![b"/dev/null".to_vec()]));
            }
            Some((Tool::Grep(Box::new(grep)), paths))
        }
        Ok(grep) => Some((Tool::Grep(Box::new(grep)), owned(&options))),
        Err(text) => {
            work.complain("grep", &text);
            None
        }
    }
}

pub(crate) fn egrep(work: &mut Work<'_>, args: &[Vec<u8>]) -> Begun {
    begin(work, &[&[b"-E".to_vec()], args].concat())
}

pub(crate) fn fgrep(work: &mut Work<'_>, args: &[Vec<u8>]) -> Begun {
    begin(work, &[&[b"-F".to_vec()], args].concat())
}

/// The files below the folders of a line, and whether it names a folder.
fn inside(files: &Files, options: &Options<'_>) -> (Vec<Vec<u8>>, bool) {
    let globs = |letter: u8| options.values(letter);
    let wanted = |place: &WalkedPath| {
        let name = last(&place.path);
        let included = globs(b'~').count() == 0 || globs(b'~').any(|bytes| glob::fits(bytes, name));
        let excluded = globs(b'^').any(|bytes| glob::fits(bytes, name));
        let folders = place.path.split(|byte| *byte == b'/').rev().skip(1);
        let mut folders = folders.take(place.depth.saturating_sub(1));
        let hidden = folders.any(|folder| globs(b'%').any(|bytes| glob::fits(bytes, folder)));
        included && !excluded && !hidden
    };
    let here = [&b"."[..]];
    let words = if options.words.is_empty() {
        &here
    } else {
        options.words.as_slice()
    };
    let (mut paths, mut within) = (Vec::new(), options.words.len() > 1);
    for word in words {
        if !files.is_folder(word) {
            paths.push(word.to_vec());
            continue;
        }
        within = true;
        let places = walk(files, word).into_iter();
        let found = places
            .filter(|place| !place.folder && wanted(place))
            .map(|place| place.path);
        // Without a word, paths begin in the working folder.
        let bare = |path: Vec<u8>| match path.strip_prefix(b"./") {
            Some(rest) if options.words.is_empty() => rest.to_vec(),
            _ => path,
        };
        paths.extend(found.map(bare));
    }
    (paths, within)
}

fn read(
    options: &Options<'_>,
    listed: &[Bytes],
    warned: &mut Vec<&'static str>,
) -> Result<Grep, String> {
    let listed = listed.iter().filter(|bytes| !bytes.is_empty());
    let listed = listed.map(|listed| listed.strip_suffix(b"\n").unwrap_or(listed));
    let patterns = options.values(b'e').chain(listed);
    let patterns = patterns.flat_map(|text| text.split(|byte| *byte == b'\n'));
    let mode = options.last("EFG");
    let style = Style {
        extended: mode == Some(b'E'),
        fixed: mode == Some(b'F'),
        folds: options.has("iy"),
        words: options.has("w"),
        lines: options.has("x"),
    };
    let pattern = Pattern::new(&patterns.collect::<Vec<_>>(), style, warned)?;
    let number = |letter| {
        let value = options.value(letter)?;
        let digits = shown(value);
        let plain = !value.is_empty() && value.iter().all(u8::is_ascii_digit);
        Some(
            plain
                .then(|| digits.parse().unwrap_or(usize::MAX))
                .ok_or(digits),
        )
    };
    let context = |letters: [u8; 2]| match letters.into_iter().find_map(number) {
        Some(Err(text)) => Err(format!("{text}: invalid context length argument")),
        Some(Ok(lines)) => Ok(Some(lines)),
        None => Ok(None),
    };
    let both = context([b'C', b'#'])?;
    let around = [
        context([b'B', b'B'])?.or(both),
        context([b'A', b'A'])?.or(both),
    ];
    let most = number(b'm').transpose().map_err(|_| "invalid max count")?;
    let names = |letter: &str| options.has(letter);
    let show = match () {
        () if options.has("q") || most == Some(0) => Show::Nothing,
        () if names("lL") => Show::Names(names("l")),
        () if options.has("c") => Show::Count,
        () if options.has("o") => Show::Matches,
        () => Show::Lines,
    };
    Ok(Grep {
        pattern,
        show,
        inverts: options.has("v"),
        names: options
            .last("hH")
            .map_or(options.words.len() > 1, |byte| byte == b'H'),
        numbers: options.has("n"),
        binary: options.has("a"),
        silent: options.has("s"),
        most: most.unwrap_or(usize::MAX),
        parts: around != [None; 2],
        before: around[0].unwrap_or(0),
        after: around[1].unwrap_or(0),
        ..Grep::default()
    })
}

impl Grep {
    pub(super) fn take(&mut self, work: &mut Work<'_>, piece: Piece<'_>) -> bool {
        match piece {
            Piece::Begin(name) => {
                self.name = if name == b"-" {
                    "(standard input)".to_owned()
                } else {
                    shown(name)
                };
                (self.line, self.hits, self.due, self.last) = (0, 0, 0, None);
                self.has_nul = false;
                self.held.clear();
                self.most > 0
            }
            Piece::Text(text) => {
                self.has_nul |= !self.binary && text.contains(&0);
                let mut lines = text.split_inclusive(|byte| *byte == b'\n');
                lines.all(|line| self.line(work, line.strip_suffix(b"\n").unwrap_or(line)))
            }
            Piece::End => {
                self.end_input(work);
                !(self.show == Show::Nothing && self.found)
            }
        }
    }

    /// One line; false if none after it is wanted.
    fn line(&mut self, work: &mut Work<'_>, line: &[u8]) -> bool {
        self.line += 1;
        if self.hits == self.most {
            return self.context(work, line);
        }
        if self.pattern.find(line, 0).is_some() == self.inverts {
            return self.context(work, line);
        }
        self.hits += 1;
        self.found |= !matches!(self.show, Show::Names(false));
        match self.show {
            Show::Nothing | Show::Names(_) => return false,
            Show::Count => {}
            Show::Lines | Show::Matches if self.has_nul => {
                let text = format!("{}: binary file matches", self.name);
                work.complain("grep", &text);
                return false;
            }
            Show::Lines | Show::Matches => {
                let held = std::mem::take(&mut self.held);
                let first = self.line - held.len();
                self.part(work, first);
                for (place, line) in held.iter().enumerate() {
                    self.print(work, b'-', first + place, line);
                }
                self.print(work, b':', self.line, line);
                self.due = self.after;
            }
        }
        self.hits < self.most || self.due > 0
    }

    /// A line that is shown, if at all, for one that stands near.
    fn context(&mut self, work: &mut Work<'_>, line: &[u8]) -> bool {
        if self.due > 0 {
            self.due -= 1;
            self.print(work, b'-', self.line, line);
        } else if self.before > 0 {
            if self.held.len() == self.before {
                self.held.pop_front();
            }
            self.held.push_back(line.to_vec());
        }
        self.hits < self.most || self.due > 0
    }

    /// Parts what is shown from `next` on from what was shown before, if lines lie between.
    fn part(&mut self, work: &mut Work<'_>, next: usize) {
        let apart = self.last.is_none_or(|last| last + 1 < next);
        if self.begun && apart && self.parts {
            work.out.extend_from_slice(b"--\n");
        }
        self.begun = true;
    }

    fn matches(&self, work: &mut Work<'_>, line: &[u8]) {
        let mut from = 0;
        while let Some((start, end)) = self.pattern.find(line, from) {
            if start < end {
                self.head(work, b':', self.line);
                work.out.extend_from_slice(&line[start..end]);
                work.out.push(b'\n');
            }
            from = end.max(start + 1);
            if from > line.len() {
                break;
            }
        }
    }

    fn print(&mut self, work: &mut Work<'_>, sign: u8, number: usize, line: &[u8]) {
        self.last = Some(number);
        if self.show == Show::Matches {
            if sign == b':' && !self.inverts {
                self.matches(work, line);
            }
            return;
        }
        self.head(work, sign, number);
        work.out.extend_from_slice(line);
        work.out.push(b'\n');
    }

    fn head(&self, work: &mut Work<'_>, sign: u8, number: usize) {
        if self.names {
            work.out.extend_from_slice(self.name.as_bytes());
            work.out.push(sign);
        }
        if self.numbers {
            work.out.extend_from_slice(number.to_string().as_bytes());
            work.out.push(sign);
        }
    }

    fn end_input(&mut self, work: &mut Work<'_>) {
        match self.show {
            Show::Count => {
                let name = if self.names {
                    format!("{}:", self.name)
                } else {
                    String::new()
                };
                work.out
                    .extend_from_slice(format!("{name}{}\n", self.hits).as_bytes());
            }
            Show::Names(with) if (self.hits > 0) == with => {
                self.found = true;
                work.out
                    .extend_from_slice(format!("{}\n", self.name).as_bytes());
            }
            _ => {}
        }
    }

    /// The exit status: 0 if a line was selected, 2 after an error.
    pub(super) const fn status(&self, failed: u8) -> u8 {
        match (self.found, failed) {
            (true, _) if matches!(self.show, Show::Nothing) => 0,
            (found, 0) => !found as u8,
            (_, failed) => failed,
        }
    }
}
