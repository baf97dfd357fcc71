//! Where the lines of a text end: what a prompt asks, and whoever else must know which lines belong
//! together. It reads them as [`super::read`] does, and runs nothing.

use super::{BYTES_MAX, Snag, extent, parser::Parser};
use units::Map;

/// A line with all that belongs to it: those that it goes on with, and its here-documents.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Extent {
    pub from: usize,
    /// Where its commands end; the texts of its last here-documents follow.
    pub head: usize,
    pub to: usize,
}

/// What a text ends in the middle of.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rest {
    pub from: usize,
    /// The line that a here-document ends with, if it is one; tabs may stand before it.
    pub until: Option<(Vec<u8>, bool)>,
    /// A loop, a bracket or the like is open.
    pub is_block: bool,
}

impl Rest {
    fn of(text: &str, from: usize, until: Option<(Vec<u8>, bool)>) -> Self {
        let is_block = extent::end(&text.as_bytes()[from..]).is_none();
        Self {
            from,
            until,
            is_block,
        }
    }
}

/// The lines of a text, and what is begun at its end.
pub fn lines(text: &str) -> (Vec<Extent>, Option<Rest>) {
    let (mut lines, mut from) = (Vec::new(), 0);
    if text.len() > BYTES_MAX {
        // Nothing of it runs.
        let (head, to) = (text.len(), text.len());
        return (vec![Extent { from, head, to }], None);
    }
    let aliases = Map::new();
    let mut parser = Parser::new(text, &aliases);
    while from < text.len() || lines.is_empty() {
        parser.restart(from);
        let line = match parser.top_line() {
            Ok(head) => {
                let place = parser.place();
                let ended = place > head && text.as_bytes()[place - 1] == b'\n';
                let to = place - usize::from(ended);
                Extent { from, head, to }
            }
            Err(Snag::More) => {
                let until = parser.awaited.take();
                return (lines, Some(Rest::of(text, from, until)));
            }
            // Nothing that may lie in it must run by itself.
            Err(_) => {
                let length = extent::end(&text.as_bytes()[from..]);
                if length.is_none() && text[from..].contains('\n') {
                    // Lines before were taken, and what is yet to come belongs to them.
                    return (lines, Some(Rest::of(text, from, None)));
                }
                let to = length.map_or(text.len(), |length| from + length);
                Extent { from, head: to, to }
            }
        };
        from = line.to + 1;
        lines.push(line);
    }
    (lines, None)
}

/// Whether a text ends in the middle of anything, a quote or a here-document included.
pub fn is_open(text: &str) -> bool {
    lines(text).1.is_some()
}

impl Parser<'_> {
    /// Commands up to the end of their line, and the here-documents behind it; where the line ends.
    fn top_line(&mut self) -> Result<usize, Snag> {
        loop {
            self.blanks();
            match self.peek(0) {
                None if self.joins => return Err(Snag::More),
                None => {
                    let head = self.place();
                    self.documents()?;
                    return Ok(head);
                }
                Some(b'\n') => {
                    let head = self.place();
                    self.at += 1;
                    self.documents()?;
                    return Ok(head);
                }
                Some(_) => self.item()?,
            }
        }
    }
}
