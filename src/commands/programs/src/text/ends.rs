//! `cat`, `head` and `tail`: all of a text, its beginning, its end.

use super::{Begun, Piece, Tool};
use crate::{
    Work,
    copy::number,
    options::{self, Options},
    shown,
};

/// `cat [-AbeEnstTv]`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Cat {
    /// Lines numbered so far, if they are.
    numbers: Option<usize>,
    /// Empty lines have no number.
    skips: bool,
    /// One empty line stands for several.
    joins: bool,
    /// `$` at the end of a line, `^I` for a tab, and the like for what cannot be seen.
    ends: bool,
    tabs: bool,
    hidden: bool,
    /// Empty lines that came last.
    empty: usize,
    /// The last line has no end yet.
    open: bool,
}

pub(crate) fn cat(work: &mut Work<'_>, args: &[Vec<u8>]) -> Begun {
    let table = "A=show-all b=number-nonblank e= E=show-ends n=number s=squeeze-blank t= \
                 T=show-tabs v=show-nonprinting | u=";
    let options = options::read(work, "cat", table, args)?;
    let cat = Cat {
        numbers: options.has("bn").then_some(0),
        skips: options.has("b"),
        joins: options.has("s"),
        ends: options.has("AeE"),
        tabs: options.has("AtT"),
        hidden: options.has("Aetv"),
        ..Cat::default()
    };
    Some((Tool::Cat(cat), owned(&options)))
}

/// The words of a line that are no options.
pub(super) fn owned(options: &Options<'_>) -> Vec<Vec<u8>> {
    options.words.iter().map(|word| word.to_vec()).collect()
}

impl Cat {
    pub(super) fn take(&mut self, work: &mut Work<'_>, piece: Piece<'_>) -> bool {
        let Piece::Text(text) = piece else {
            return true;
        };
        if *self == Self::default() {
            work.out.extend_from_slice(text);
            return true;
        }
        for line in text.split_inclusive(|byte| *byte == b'\n') {
            let empty = line == b"\n" && !self.open;
            self.empty = if empty { self.empty + 1 } else { 0 };
            if self.joins && self.empty > 1 {
                continue;
            }
            let numbered = !(self.open || self.skips && empty);
            if let Some(numbers) = self.numbers.as_mut().filter(|_| numbered) {
                *numbers += 1;
                let number = format!("{numbers:6}\t");
                work.out.extend_from_slice(number.as_bytes());
            }
            line.iter().for_each(|byte| self.show(work, *byte));
            self.open = !line.ends_with(b"\n");
        }
        true
    }

    fn show(&self, work: &mut Work<'_>, byte: u8) {
        match byte {
            b'\n' if self.ends => work.out.extend_from_slice(b"$\n"),
            b'\t' if self.tabs => work.out.extend_from_slice(b"^I"),
            b'\n' | b'\t' => work.out.push(byte),
            _ if !self.hidden => work.out.push(byte),
            128.. => {
                work.out.extend_from_slice(b"M-");
                match byte - 128 {
                    low @ (0..32 | 127) => work.out.extend([b'^', low ^ 64]),
                    low => work.out.push(low),
                }
            }
            0..32 | 127 => work.out.extend([b'^', byte ^ 64]),
            _ => work.out.push(byte),
        }
    }
}

/// Names above the texts of several files.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Titles {
    wanted: bool,
    begun: bool,
}

impl Titles {
    fn of(options: &Options<'_>) -> Self {
        let wanted = (options.words.len() > 1 || options.has("v")) && !options.has("q");
        let begun = false;
        Self { wanted, begun }
    }

    fn begin(&mut self, work: &mut Work<'_>, name: &[u8]) {
        if !self.wanted {
            return;
        }
        let name = if name == b"-" {
            "standard input".to_owned()
        } else {
            shown(name)
        };
        let gap = if self.begun { "\n" } else { "" };
        work.out
            .extend_from_slice(format!("{gap}==> {name} <==\n").as_bytes());
        self.begun = true;
    }
}

/// So many lines or bytes, with a sign before them or none.
struct Amount {
    bytes: bool,
    sign: u8,
    count: usize,
}

fn amount(work: &mut Work<'_>, program: &str, options: &Options<'_>) -> Option<Amount> {
    let mut amount = Amount {
        bytes: false,
        sign: 0,
        count: 10,
    };
    for (letter, value) in &options.given {
        if !b"nc#".contains(letter) {
            continue;
        }
        amount.bytes = *letter == b'c';
        let (sign, digits) = match value.split_first() {
            Some((sign @ (b'+' | b'-'), digits)) => (*sign, digits),
            _ => (0, *value),
        };
        let Some(count) = number(digits) else {
            let what = if amount.bytes { "bytes" } else { "lines" };
            work.complain(
                program,
                &format!("invalid number of {what}: ‘{}’", shown(digits)),
            );
            return None;
        };
        (amount.sign, amount.count) = (sign, count);
    }
    Some(amount)
}

const TABLE: &str = "n:lines c:bytes q=quiet v=verbose #=";

/// `head [-n LINES] [-c BYTES]`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Head {
    titles: Titles,
    bytes: bool,
    most: usize,
    /// What is still to be printed of this input.
    left: usize,
    /// What may be the end, if all but the end is wanted.
    window: Option<Window>,
}

pub(crate) fn head(work: &mut Work<'_>, args: &[Vec<u8>]) -> Begun {
    let options = options::read(work, "head", TABLE, args)?;
    let Amount { bytes, sign, count } = amount(work, "head", &options)?;
    let head = Head {
        titles: Titles::of(&options),
        bytes,
        most: count,
        left: count,
        window: (sign == b'-').then(|| Window::new(bytes, count)),
    };
    Some((Tool::Head(head), owned(&options)))
}

impl Head {
    pub(super) fn take(&mut self, work: &mut Work<'_>, piece: Piece<'_>) -> bool {
        match (piece, &mut self.window) {
            (Piece::Begin(name), window) => {
                self.titles.begin(work, name);
                self.left = self.most;
                window.is_some() || self.left > 0
            }
            (Piece::Text(text), Some(window)) => {
                work.out.extend(window.push(text));
                true
            }
            (Piece::Text(text), None) => {
                let end = length(text, self.bytes, &mut self.left);
                work.out.extend_from_slice(&text[..end]);
                self.left > 0
            }
            (Piece::End, window) => {
                drop(window.as_mut().map(Window::take));
                true
            }
        }
    }
}

/// The bytes that `left` units take, which are gone from it then.
fn length(text: &[u8], bytes: bool, left: &mut usize) -> usize {
    if bytes {
        let end = text.len().min(*left);
        *left -= end;
        return end;
    }
    let mut end = 0;
    while *left > 0 && end < text.len() {
        end += line(&text[end..]);
        *left -= 1;
    }
    end
}

/// The length of the first line, its newline included.
fn line(text: &[u8]) -> usize {
    let newline = text.iter().position(|byte| *byte == b'\n');
    newline.map_or(text.len(), |at| at + 1)
}

/// The last lines or bytes of what has come.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Window {
    bytes: bool,
    most: usize,
    held: Vec<u8>,
    /// Where the window begins in what is held.
    from: usize,
    units: usize,
}

impl Window {
    const fn new(bytes: bool, most: usize) -> Self {
        Self {
            bytes,
            most,
            held: Vec::new(),
            from: 0,
            units: 0,
        }
    }

    /// Takes more text, and gives what leaves the window.
    fn push(&mut self, text: &[u8]) -> Vec<u8> {
        self.held.extend_from_slice(text);
        self.units += if self.bytes {
            text.len()
        } else {
            text.split_inclusive(|byte| *byte == b'\n').count()
        };
        let mut leaving = self.units.saturating_sub(self.most);
        self.units -= leaving;
        let from = self.from;
        self.from += length(&self.held[from..], self.bytes, &mut leaving);
        let gone = self.held[from..self.from].to_vec();
        if self.from * 2 > self.held.len() {
            drop(self.held.drain(..self.from));
            self.from = 0;
        }
        gone
    }

    /// What is in the window, which is empty then.
    fn take(&mut self) -> Vec<u8> {
        let held = std::mem::take(&mut self.held).split_off(self.from);
        (self.from, self.units) = (0, 0);
        held
    }
}

/// `tail [-n [+]LINES] [-c [+]BYTES]`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Tail {
    titles: Titles,
    window: Window,
    /// With a `+`: what is still to be passed over, of so much.
    skips: Option<(usize, usize)>,
}

pub(crate) fn tail(work: &mut Work<'_>, args: &[Vec<u8>]) -> Begun {
    let options = options::read(work, "tail", TABLE, args)?;
    if let Some(digits) = options.value(b'#').filter(|_| options.words.len() > 1) {
        let text = format!("option used in invalid context -- {}", shown(&digits[..1]));
        work.complain("tail", &text);
        return None;
    }
    let Amount { bytes, sign, count } = amount(work, "tail", &options)?;
    let skipped = count.saturating_sub(1);
    let tail = Tail {
        // Nothing of any input is nothing at all.
        titles: if count == 0 && sign != b'+' {
            Titles::default()
        } else {
            Titles::of(&options)
        },
        window: Window::new(bytes, count),
        skips: (sign == b'+').then_some((skipped, skipped)),
    };
    Some((Tool::Tail(tail), owned(&options)))
}

impl Tail {
    pub(super) fn take(&mut self, work: &mut Work<'_>, piece: Piece<'_>) -> bool {
        match (piece, &mut self.skips) {
            (Piece::Begin(name), skips) => {
                self.titles.begin(work, name);
                if let Some((left, all)) = skips {
                    *left = *all;
                }
            }
            (Piece::Text(text), Some((left, _))) => {
                let from = length(text, self.window.bytes, left);
                work.out.extend_from_slice(&text[from..]);
            }
            (Piece::Text(text), None) => drop(self.window.push(text)),
            (Piece::End, _) => work.out.extend(self.window.take()),
        }
        true
    }
}
