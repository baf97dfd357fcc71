//! `sort`: whole lines by their bytes, or by keys.

use std::cmp::Ordering;

use super::{Begun, Piece, Tool, ends::owned};
use crate::{Work, options, quoted, reason, shown, version};
use units::{Arrange, StateHash};

/// What of two texts is compared.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum By {
    #[default]
    Bytes,
    /// `-f`
    Letters,
    /// `-n`
    Number,
    /// `-h`: `2K` comes behind `900`.
    Size,
    /// `-V`
    Version,
    /// `-R`: in no order, but equal ones stand together.
    Chance,
}

/// How two texts are compared.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Order {
    /// `-b`, for where a key begins and for where it ends.
    blanks: [bool; 2],
    by: By,
    reverse: bool,
}

impl Order {
    /// Takes a letter; whether it is one of an order.
    fn set(&mut self, letter: u8, end: usize) -> bool {
        match letter {
            b'b' => self.blanks[end] = true,
            b'f' => self.by = By::Letters,
            b'n' => self.by = By::Number,
            b'h' => self.by = By::Size,
            b'V' => self.by = By::Version,
            b'R' => self.by = By::Chance,
            b'r' => self.reverse = true,
            _ => return false,
        }
        true
    }

    fn compare(self, one: &[u8], other: &[u8], salt: u64) -> Ordering {
        let upper = |text: &'_ [u8]| text.to_ascii_uppercase();
        let mixed = |text: &[u8]| {
            let mut hash = StateHash::new();
            hash.u64(salt).bytes(text);
            hash.finish()
        };
        match self.by {
            By::Bytes => one.cmp(other),
            By::Letters => upper(one).cmp(&upper(other)),
            By::Number => Number::of(one).compare(&Number::of(other), false),
            By::Size => Number::of(one).compare(&Number::of(other), true),
            By::Version => version::compare(one, other),
            By::Chance => mixed(one).cmp(&mixed(other)),
        }
    }
}

/// What is done with the lines.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Task {
    #[default]
    Sort,
    /// `-m`: each input is in order already.
    Merge,
    /// `-c`, or `-C`, which says nothing.
    Check { quiet: bool },
}

/// A part of a line: from a field and a character in it to another, counted from 0.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Key {
    from: (usize, usize),
    /// The last field, and how many of its characters; 0 for all.
    to: Option<(usize, usize)>,
    order: Order,
}

/// `sort [-bcCfhmnrRsuVz] [-k KEY] [-t CHARACTER] [-o FILE]`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Sort {
    keys: Vec<Key>,
    reverse: bool,
    stable: bool,
    unique: bool,
    separator: Option<u8>,
    task: Task,
    /// What ends a line: `-z` has a NUL.
    end: u8,
    to: Option<Vec<u8>>,
    salt: u64,
    lines: Vec<bytes::Bytes>,
    /// Where the lines of each input begin, and the name of the last one.
    inputs: Vec<usize>,
    name: String,
}

pub(crate) fn begin(work: &mut Work<'_>, args: &[Vec<u8>]) -> Begun {
    let table = "b=ignore-leading-blanks f=ignore-case n=numeric-sort h=human-numeric-sort \
                 V=version-sort R=random-sort r=reverse s=stable u=unique k:key t:field-separator \
                 c?check C= m=merge o:output z=zero-terminated";
    let options = options::read(work, "sort", table, args)?;
    let (mut sort, mut order) = (Sort::default(), Order::default());
    if options.has("cC") {
        if let Some(extra) = options.words.get(1) {
            let text = format!("extra operand {} not allowed with -c", quoted(extra));
            work.complain("sort", &text);
            return None;
        }
        let silent = [&b"quiet"[..], b"silent"].map(Some);
        let quiet = options.has("C") || silent.contains(&options.value(b'c'));
        sort.task = Task::Check { quiet };
    } else if options.has("m") {
        sort.task = Task::Merge;
    }
    sort.end = if options.has("z") { 0 } else { b'\n' };
    sort.to = options.value(b'o').map(<[u8]>::to_vec);
    sort.salt = work.chance.next_u64();
    for (letter, value) in &options.given {
        match letter {
            b'k' => match key(value) {
                Ok(key) => sort.keys.push(key),
                Err(text) => {
                    work.complain("sort", &text);
                    return None;
                }
            },
            b't' => match separator(value) {
                Ok(sign) => sort.separator = Some(sign),
                Err(text) => {
                    work.complain("sort", &text);
                    return None;
                }
            },
            _ => drop(order.set(*letter, 0)),
        }
    }
    order.blanks[1] = order.blanks[0];
    sort.reverse = order.reverse;
    sort.stable = options.has("s");
    sort.unique = options.has("u");
    // Keys without an order of their own have that of the line.
    for key in sort
        .keys
        .iter_mut()
        .filter(|key| key.order == Order::default())
    {
        key.order = order;
    }
    if sort.keys.is_empty()
        && order
            != (Order {
                reverse: order.reverse,
                ..Order::default()
            })
    {
        sort.keys.push(Key {
            order,
            ..Key::default()
        });
    }
    Some((Tool::Sort(Box::new(sort)), owned(&options)))
}

/// What `-t` parts fields by.
fn separator(text: &[u8]) -> Result<u8, String> {
    match text {
        [one] => Ok(*one),
        b"\\0" => Ok(0),
        [] => Err("empty tab".to_owned()),
        _ => Err(format!("multi-character tab ‘{}’", shown(text))),
    }
}

/// Reads `F[.C][bfnr][,F[.C][bfnr]]`.
fn key(text: &[u8]) -> Result<Key, String> {
    let bad = |why: &str| format!("{why}: invalid field specification ‘{}’", shown(text));
    let (mut key, mut rest) = (Key::default(), text);
    for end in [0, 1] {
        let field = number(&mut rest).ok_or_else(|| {
            let place = if end == 0 { "field start" } else { "‘,’" };
            let place = if end == 0 {
                format!("at {place}")
            } else {
                format!("after {place}")
            };
            format!(
                "invalid number {place}: invalid count at start of ‘{}’",
                shown(rest)
            )
        })?;
        let field = field
            .checked_sub(1)
            .ok_or_else(|| bad("field number is zero"))?;
        let mut character = 0;
        if let Some(after) = rest.strip_prefix(b".") {
            rest = after;
            character = number(&mut rest).ok_or_else(|| {
                let rest = shown(rest);
                format!("invalid number after ‘.’: invalid count at start of ‘{rest}’")
            })?;
            if character == 0 && end == 0 {
                return Err(bad("character offset is zero"));
            }
        }
        if end == 0 {
            key.from = (field, character.saturating_sub(1));
        } else {
            key.to = Some((field, character));
        }
        while let Some((letter, after)) = rest.split_first() {
            if !key.order.set(*letter, end) {
                break;
            }
            rest = after;
        }
        match rest.strip_prefix(b",") {
            Some(after) if end == 0 => rest = after,
            _ if rest.is_empty() => break,
            _ => return Err(bad("stray character in field spec")),
        }
    }
    Ok(key)
}

/// The number at the start of a text, which is left without it.
fn number(text: &mut &[u8]) -> Option<usize> {
    let digits = text.iter().take_while(|byte| byte.is_ascii_digit()).count();
    let (number, rest) = text.split_at(digits);
    *text = rest;
    (digits > 0).then(|| shown(number).parse().unwrap_or(usize::MAX))
}

const fn is_blank(byte: u8) -> bool {
    matches!(byte, b' ' | b'\t' | b'\n')
}

/// The place behind blanks, if `blank`, or else behind what is none.
fn skip(line: &[u8], from: usize, blank: bool) -> usize {
    let other = line[from..]
        .iter()
        .position(|byte| is_blank(*byte) != blank);
    other.map_or(line.len(), |at| from + at)
}

impl Sort {
    pub(super) fn take(&mut self, piece: Piece<'_>) -> bool {
        let text = match piece {
            Piece::Begin(name) => {
                self.inputs.push(self.lines.len());
                self.name = shown(name);
                return true;
            }
            Piece::Text(text) => bytes::Bytes::copy_from_slice(text),
            Piece::End => return true,
        };
        let mut from = 0;
        for line in text.split_inclusive(|byte| *byte == self.end) {
            let end = from + line.len();
            let closed = usize::from(line.ends_with(&[self.end]));
            self.lines.push(text.slice(from..end - closed));
            from = end;
        }
        true
    }

    /// What a program says that cannot read a file.
    pub(super) const fn complaint(&self, folder: bool) -> &'static str {
        match self.task {
            Task::Check { .. } if !folder => "open failed",
            _ if folder => "read failed",
            _ => "cannot read",
        }
    }

    pub(super) fn end(&mut self, work: &mut Work<'_>) -> u8 {
        let mut lines = std::mem::take(&mut self.lines);
        match self.task {
            Task::Sort => lines.arrange_by(|one, other| self.compare(one, other)),
            Task::Merge => lines = self.merged(&lines),
            Task::Check { quiet } => return self.check(work, &lines, quiet),
        }
        if self.unique {
            lines.dedup_by(|one, other| self.by_keys(one, other) == Ordering::Equal);
        }
        let mut text = Vec::new();
        for line in &lines {
            text.extend_from_slice(line);
            text.push(self.end);
        }
        let Some(path) = &self.to else {
            work.out.extend(text);
            return 0;
        };
        if let Err(error) = work.files.write(path, text) {
            let text = format!("open failed: {}: {}", shown(path), reason(error));
            work.complain("sort", &text);
            return 2;
        }
        0
    }

    /// Always the least of those that come next in each input.
    fn merged(&self, lines: &[bytes::Bytes]) -> Vec<bytes::Bytes> {
        let ends = self.inputs.iter().skip(1).copied().chain([lines.len()]);
        let mut runs: Vec<_> = self
            .inputs
            .iter()
            .zip(ends)
            .map(|(from, to)| &lines[*from..to])
            .collect();
        let mut merged = Vec::with_capacity(lines.len());
        loop {
            let next = runs.iter_mut().filter(|byteses| !byteses.is_empty());
            let Some(run) = next.min_by(|one, other| self.compare(&one[0], &other[0])) else {
                return merged;
            };
            merged.push(run[0].clone());
            *run = &run[1..];
        }
    }

    /// Looks for the first line that stands wrong.
    fn check(&self, work: &mut Work<'_>, lines: &[bytes::Bytes], quiet: bool) -> u8 {
        let wrong = |pair: &[bytes::Bytes]| match self.compare(&pair[0], &pair[1]) {
            Ordering::Less => false,
            Ordering::Equal => self.unique,
            Ordering::Greater => true,
        };
        let Some(at) = lines.windows(2).position(wrong) else {
            return 0;
        };
        if !quiet {
            let (name, line) = (&self.name, shown(&lines[at + 1]));
            work.complain("sort", &format!("{name}:{}: disorder: {line}", at + 2));
        }
        1
    }

    fn compare(&self, one: &[u8], other: &[u8]) -> Ordering {
        let by_keys = self.by_keys(one, other);
        if by_keys != Ordering::Equal || self.unique || self.stable || self.keys.is_empty() {
            return by_keys;
        }
        let whole = one.cmp(other);
        if self.reverse { whole.reverse() } else { whole }
    }

    fn by_keys(&self, one: &[u8], other: &[u8]) -> Ordering {
        if self.keys.is_empty() {
            let whole = one.cmp(other);
            return if self.reverse { whole.reverse() } else { whole };
        }
        for key in &self.keys {
            let order = key
                .order
                .compare(self.part(key, one), self.part(key, other), self.salt);
            if order != Ordering::Equal {
                return if key.order.reverse {
                    order.reverse()
                } else {
                    order
                };
            }
        }
        Ordering::Equal
    }

    /// What a key is of a line.
    fn part<'a>(&self, key: &Key, line: &'a [u8]) -> &'a [u8] {
        let (field, character) = key.from;
        let mut from = self.field(line, field, false);
        if key.order.blanks[0] {
            from = skip(line, from, true);
        }
        let from = from.saturating_add(character).min(line.len());
        let end = match key.to {
            None => line.len(),
            Some((field, 0)) => self.field(line, field.saturating_add(1), true),
            Some((field, characters)) => {
                let mut end = self.field(line, field, false);
                if key.order.blanks[1] {
                    end = skip(line, end, true);
                }
                end.saturating_add(characters).min(line.len())
            }
        };
        &line[from..end.max(from)]
    }

    /// Where a field begins, or, if it `ends` there, where the one before it ends.
    fn field(&self, line: &[u8], count: usize, ends: bool) -> usize {
        let mut at = 0;
        for left in (0..count).rev() {
            if at == line.len() {
                break;
            }
            let Some(separator) = self.separator else {
                at = skip(line, skip(line, at, true), false);
                continue;
            };
            let next = line[at..].iter().position(|byte| *byte == separator);
            at = match next {
                Some(next) if ends && left == 0 => at + next,
                Some(next) => at + next + 1,
                None => line.len(),
            };
        }
        at
    }
}

/// A number as `-n` reads one: digits and a fraction, of any length.
struct Number<'a> {
    negative: bool,
    whole: &'a [u8],
    fraction: &'a [u8],
    /// What stands behind it: `K`, `M`, …
    unit: usize,
}

impl<'a> Number<'a> {
    fn of(text: &'a [u8]) -> Self {
        let text = &text[skip(text, 0, true)..];
        let (negative, text) = match text.strip_prefix(b"-") {
            Some(text) => (true, text),
            None => (false, text),
        };
        let digits = |text: &'a [u8]| {
            let count = text.iter().take_while(|byte| byte.is_ascii_digit()).count();
            text.split_at(count)
        };
        let (whole, rest) = digits(text);
        let zeros = whole.iter().take_while(|byte| **byte == b'0').count();
        let (fraction, rest) = rest.strip_prefix(b".").map_or((&[][..], rest), digits);
        let sign = rest.first().map(u8::to_ascii_uppercase);
        let unit = sign.and_then(|sign| b"KMGTPEZY".iter().position(|byte| *byte == sign));
        let used = fraction
            .iter()
            .rposition(|byte| *byte != b'0')
            .map_or(0, |at| at + 1);
        let (whole, fraction) = (&whole[zeros..], &fraction[..used]);
        Self {
            negative: negative && !(whole.is_empty() && fraction.is_empty()),
            whole,
            fraction,
            unit: unit.map_or(0, |unit| unit + 1),
        }
    }

    /// Compares them, with their units if those count.
    fn compare(&self, other: &Self, units: bool) -> Ordering {
        let size = |number: &Self| {
            let unit = if units && !(number.whole.is_empty() && number.fraction.is_empty()) {
                number.unit
            } else {
                0
            };
            (
                unit,
                number.whole.len(),
                number.whole.to_vec(),
                number.fraction.to_vec(),
            )
        };
        match (self.negative, other.negative) {
            (true, false) => Ordering::Less,
            (false, true) => Ordering::Greater,
            (false, false) => size(self).cmp(&size(other)),
            (true, true) => size(other).cmp(&size(self)),
        }
    }
}
