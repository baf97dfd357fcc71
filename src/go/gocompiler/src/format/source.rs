//! A text's tokens and comments, each with its place.

use std::borrow::Cow;

use crate::{scan::Scanner, token::Token};

/// A place in a text. Lines and columns are counted from 1, columns in bytes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Place {
    pub(super) offset: usize,
    pub(super) line: usize,
    pub(super) column: usize,
}

impl Place {
    pub(super) const START: Self = Self {
        offset: 0,
        line: 1,
        column: 1,
    };

    /// The place behind a text that begins here.
    pub(super) fn behind(self, text: &str) -> Self {
        let lines = text.bytes().filter(|byte| *byte == b'\n').count();
        let column = match text.rfind('\n') {
            Some(last) => text.len() - last,
            None => self.column + text.len(),
        };
        Self {
            offset: self.offset + text.len(),
            line: self.line + lines,
            column,
        }
    }
}

/// A token as it is written.
#[derive(Debug)]
pub(super) struct Piece<'a> {
    pub(super) token: Token,
    pub(super) text: Cow<'a, str>,
    pub(super) start: Place,
    pub(super) end: Place,
    /// Whether comments are the last thing on its line.
    pub(super) is_explained: bool,
    /// Whether comments end on the line above it.
    pub(super) has_doc: bool,
}

#[derive(Clone, Debug)]
pub(super) struct Comment<'a> {
    pub(super) text: Cow<'a, str>,
    pub(super) start: Place,
}

impl Comment<'_> {
    /// Whether it goes on to the end of its line.
    pub(super) fn is_line(&self) -> bool {
        self.text.starts_with("//")
    }
}

/// Comments with no empty line between them.
#[derive(Debug)]
pub(super) struct Group<'a> {
    pub(super) comments: Vec<Comment<'a>>,
    pub(super) end: Place,
    /// Whether a line ends within it, or with it.
    pub(super) breaks: bool,
}

impl Group<'_> {
    pub(super) fn start(&self) -> Place {
        self.comments[0].start
    }
}

/// A whole text.
#[derive(Debug, Default)]
pub(super) struct Source<'a> {
    /// The last one is the text's end.
    pub(super) pieces: Vec<Piece<'a>>,
    pub(super) groups: Vec<Group<'a>>,
}

impl<'a> Source<'a> {
    /// None where something is no token.
    pub(super) fn new(text: &'a str) -> Option<Self> {
        let (mut source, mut scanner) = (Self::default(), Scanner::new(text, 0));
        let (mut behind, mut last) = (Place::START, None);
        loop {
            let (pos, token) = scanner.next().ok()?;
            // It has no letters, and comments stand on both sides of it.
            let is_implied = matches!(token, Token::Semicolon("newline" | "EOF"));
            let (start, end) = if is_implied {
                (behind, behind)
            } else {
                let start = behind.behind(&text[behind.offset..pos as usize]);
                (start, start.behind(&text[start.offset..scanner.place()]))
            };
            let has_doc =
                !is_implied && source.comments(&text[..start.offset], behind, start, last);
            let is_end = token == Token::End;
            let text = shown(&token, &text[start.offset..end.offset]);
            source.pieces.push(Piece {
                token,
                text,
                start,
                end,
                is_explained: false,
                has_doc,
            });
            if is_end {
                return scanner.faults.is_empty().then_some(source);
            }
            if !is_implied {
                (behind, last) = (end, Some(source.pieces.len() - 1));
            }
        }
    }

    /// Reads what stands between two tokens; whether it explains the second one.
    fn comments(&mut self, text: &'a str, from: Place, next: Place, last: Option<usize>) -> bool {
        let first = self.groups.len();
        let is_behind = |group: &Group<'_>| last.is_some() && group.start().line == from.line;
        let mut at = from;
        while let Some(blanks) = text[at.offset..].find('/') {
            let start = at.behind(&text[at.offset..at.offset + blanks]);
            let rest = &text[start.offset..];
            let length = if rest.starts_with("//") {
                rest.find('\n')
            } else {
                rest.find("*/").map(|length| length + 2)
            };
            let comment = &rest[..length.unwrap_or(rest.len())];
            at = start.behind(comment);
            let comment = Comment {
                text: comment.into(),
                start,
            };
            let breaks = comment.is_line() || start.line < at.line;
            // What stands behind a token is not one with what stands below it.
            let most = |group: &Group<'_>| group.end.line + usize::from(!is_behind(group));
            let group = self.groups[first..].last_mut();
            let group = group.filter(|group| start.line <= most(group));
            match group {
                Some(group) => {
                    group.breaks |= breaks || start.line > group.start().line;
                    group.end = at;
                    group.comments.push(comment);
                }
                None => self.groups.push(Group {
                    comments: vec![comment],
                    end: at,
                    breaks,
                }),
            }
        }
        let own = &self.groups[first..];
        let behind = own.first().filter(|group| is_behind(group));
        if let (Some(last), Some(group)) = (last, behind) {
            // A text of several lines is not explained on its last one.
            let last = &mut self.pieces[last];
            last.is_explained = group.end.line < next.line && last.start.line == from.line;
        }
        let above = own[usize::from(behind.is_some())..].last();
        above.is_some_and(|group| group.end.line + 1 == next.line)
    }
}

impl Source<'_> {
    /// Makes one line of all that stands below a token, down to the line of a bracket.
    pub(super) fn join_lines(&mut self, above: usize, bracket: usize) {
        let (first, last) = (
            self.pieces[above].end.line + 1,
            self.pieces[bracket].start.line,
        );
        let Some(gone) = last.checked_sub(first).filter(|gone| *gone > 0) else {
            return;
        };
        let pieces = self.pieces[above + 1..].iter_mut();
        let pieces = pieces.flat_map(|piece| [&mut piece.start, &mut piece.end]);
        let groups = self.groups.iter_mut().flat_map(|group| {
            let comments = group.comments.iter_mut().map(|comment| &mut comment.start);
            comments.chain([&mut group.end])
        });
        for place in pieces.chain(groups).filter(|place| place.line > first) {
            if place.line <= last {
                // Nothing else begins where it did.
                place.column += place.offset;
            }
            place.line = first.max(place.line.saturating_sub(gone));
        }
    }
}

/// A token's letters: prefixes and exponents of numbers are small ones.
fn shown<'a>(token: &Token, text: &'a str) -> Cow<'a, str> {
    if !matches!(token, Token::Int(_) | Token::Float(_)) {
        return text.into();
    }
    let (head, rest) = text.split_at(text.len().min(2));
    let exponent = match head {
        "0x" | "0X" => 'P',
        "0b" | "0B" | "0o" | "0O" => return (head.to_lowercase() + rest).into(),
        _ => return text.replace('E', "e").into(),
    };
    (head.to_lowercase() + &rest.replace(exponent, "p")).into()
}
