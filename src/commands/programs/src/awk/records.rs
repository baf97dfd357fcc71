//! Records of a text, and fields of a record: what parts them is a sign, blanks or a pattern.

use std::sync::Arc;

use bytes::Bytes;

use super::machine::{Machine, RS};
use crate::text::Regex;

/// What parts a text.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
enum By {
    /// Blanks and newlines, any number of them.
    #[default]
    Blanks,
    Byte(u8),
    /// A byte or a newline.
    Either(u8),
    /// Each letter stands alone.
    Letters,
    Pattern(Arc<Regex>),
    /// What fits is a part, not what lies between.
    Parts(Arc<Regex>),
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Separator {
    by: By,
    /// What it was made of.
    sign: Vec<u8>,
    lines: bool,
    parts: Vec<u8>,
}

impl Separator {
    /// Parts by this sign from now on, and at newlines too if `lines`.
    pub(super) fn renew(&mut self, sign: &[u8], lines: bool, parts: &[u8]) {
        if self.sign == sign && self.lines == lines && self.parts == parts && !sign.is_empty() {
            return;
        }
        (self.sign, self.lines, self.parts) = (sign.to_vec(), lines, parts.to_vec());
        let pattern = |text: &[u8]| super::patterns::pattern(text).map(Arc::new);
        if !parts.is_empty()
            && let Ok(regex) = pattern(parts)
        {
            self.by = By::Parts(regex);
            return;
        }
        self.by = match sign {
            b" " => By::Blanks,
            b"" => By::Letters,
            [byte] if lines && *byte != b'\\' => By::Either(*byte),
            [byte] if *byte != b'\\' => By::Byte(*byte),
            _ => {
                let text = match sign {
                    b"\\" => b"\\\\".to_vec(),
                    _ if lines => [b"(", sign, b")|\n"].concat(),
                    _ => sign.to_vec(),
                };
                // What is no pattern is looked for as it is.
                pattern(&text).map_or(By::Byte(sign[0]), By::Pattern)
            }
        };
    }

    /// The same from a pattern that was written as one.
    pub(super) fn of(regex: Arc<Regex>) -> Self {
        Self {
            by: By::Pattern(regex),
            ..Self::default()
        }
    }

    pub(super) fn split(&self, text: &Bytes) -> Vec<Bytes> {
        self.parted(text).0
    }

    /// The parts, and what lay between them.
    pub(super) fn parted(&self, text: &Bytes) -> (Vec<Bytes>, Vec<Bytes>) {
        if text.is_empty() {
            return (Vec::new(), Vec::new());
        }
        let cut = |is: &dyn Fn(u8) -> bool| {
            let (mut parts, mut between, mut from) = (Vec::new(), Vec::new(), 0);
            for (at, _) in text.iter().enumerate().filter(|(_, byte)| is(**byte)) {
                parts.push(text.slice(from..at));
                between.push(text.slice(at..at + 1));
                from = at + 1;
            }
            parts.push(text.slice(from..));
            (parts, between)
        };
        match &self.by {
            By::Blanks => {
                let blank = |byte: &u8| b" \t\n".contains(byte);
                let (mut parts, mut between, mut at) = (Vec::new(), Vec::new(), 0);
                while at < text.len() {
                    let from = at;
                    while text.get(at).is_some_and(blank) {
                        at += 1;
                    }
                    if from > 0 && at < text.len() {
                        between.push(text.slice(from..at));
                    }
                    let from = at;
                    while text.get(at).is_some_and(|byte| !blank(byte)) {
                        at += 1;
                    }
                    if at > from {
                        parts.push(text.slice(from..at));
                    }
                }
                (parts, between)
            }
            By::Byte(sign) => cut(&|byte| byte == *sign),
            By::Either(sign) => cut(&|byte| byte == *sign || byte == b'\n'),
            By::Letters => {
                let letters = String::from_utf8_lossy(text);
                let parts = letters.chars().map(|letter| letter.to_string().into());
                (parts.collect(), Vec::new())
            }
            By::Pattern(regex) => {
                let (places, end) = (places(regex, text), text.len());
                let starts = std::iter::once(0).chain(places.iter().map(|place| place.1));
                let ends = places.iter().map(|place| place.0).chain([end]);
                let parts = starts.zip(ends).map(|(from, to)| text.slice(from..to));
                let between = places.iter().map(|place| text.slice(place.0..place.1));
                (parts.collect(), between.collect())
            }
            By::Parts(regex) => {
                let places = places(regex, text).into_iter();
                (
                    places.map(|place| text.slice(place.0..place.1)).collect(),
                    Vec::new(),
                )
            }
        }
    }
}

/// Where a pattern fits and takes something.
fn places(regex: &Regex, text: &[u8]) -> Vec<(usize, usize)> {
    let (mut places, mut at) = (Vec::new(), 0);
    while let Some((start, end)) = regex.find(text, at) {
        if end > start {
            places.push((start, end));
        }
        at = end.max(start + 1);
        if at > text.len() {
            break;
        }
    }
    places
}

/// Text that is still to be read as records.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Records {
    text: Vec<u8>,
    at: usize,
    /// The file has no more text.
    ended: bool,
    /// No file follows.
    pub(super) closed: bool,
    skips: bool,
    between: Separator,
}

impl Records {
    /// All of a text.
    pub(super) fn of(text: Vec<u8>) -> Self {
        Self {
            text,
            ended: true,
            closed: true,
            ..Self::default()
        }
    }

    pub(super) const fn begin_file(&mut self) {
        (self.ended, self.skips) = (false, false);
    }

    pub(super) const fn end_file(&mut self) {
        self.ended = true;
    }

    /// `nextfile`
    pub(super) fn skip(&mut self) {
        self.skips = true;
        self.text.clear();
        self.at = 0;
    }

    pub(super) fn add(&mut self, text: &[u8]) {
        if self.skips {
            return;
        }
        self.text.drain(..self.at);
        self.at = 0;
        self.text.extend_from_slice(text);
    }

    /// Whether a record may still come, but is not there yet.
    pub(super) fn waits(&mut self, machine: &Machine) -> bool {
        !self.closed && self.peek(machine).is_none()
    }

    /// The next record, and what parts it from the one behind it.
    pub(super) fn next(&mut self, machine: &Machine) -> Option<(Bytes, Bytes)> {
        let (from, to, next) = self.peek(machine)?;
        self.at = next;
        let part = |from: usize, to: usize| Bytes::copy_from_slice(&self.text[from..to]);
        Some((part(from, to), part(to, next)))
    }

    /// Where the next record begins and ends, and the one behind it begins.
    fn peek(&mut self, machine: &Machine) -> Option<(usize, usize, usize)> {
        let sign = machine.as_text(&machine.values[RS]);
        let text = &self.text;
        let mut from = self.at;
        let by = match &*sign {
            b"" => {
                // Newlines before a paragraph are none of it.
                from += text[from..]
                    .iter()
                    .take_while(|byte| **byte == b'\n')
                    .count();
                None
            }
            [byte] => Some(*byte),
            _ => {
                self.between.renew(&sign, false, b"");
                None
            }
        };
        let rest = &text[from..];
        if rest.is_empty() {
            return None;
        }
        let found = match by {
            Some(byte) => {
                let at = rest.iter().position(|sign| *sign == byte);
                at.map(|at| (at, at + 1))
            }
            None if sign.is_empty() => {
                let at = rest.windows(2).position(|bytes| bytes == b"\n\n");
                at.map(|place| {
                    let lines = rest[place..]
                        .iter()
                        .take_while(|byte| **byte == b'\n')
                        .count();
                    (place, place + lines)
                })
            }
            None => match &self.between.by {
                // More of what comes may belong to it.
                By::Pattern(regex) => {
                    let found = regex.find(rest, 0).filter(|(from, end)| end > from);
                    found.filter(|(_, end)| self.ended || *end < rest.len())
                }
                _ => None,
            },
        };
        match found {
            Some((end, next)) => Some((from, from + end, from + next)),
            None if self.ended => {
                // The last newline of a file is no text of its last paragraph.
                let lines = sign.is_empty() && rest.ends_with(b"\n");
                let end = text.len() - usize::from(lines);
                Some((from, end, text.len()))
            }
            None => None,
        }
    }
}
