//! Lists of expressions: they keep the lines of the source, and keys that are alike make a column.

use super::{Printer, Space};
use crate::format::tree::{At, Expr, Kind, List};

/// What a list stands between.
#[derive(Default)]
pub(super) struct Around {
    pub(super) before: Option<At>,
    pub(super) behind: Option<At>,
    pub(super) depth: usize,
    /// Whether a comma stands behind the last one where a line ends.
    pub(super) ends_with_comma: bool,
    /// Whether its later lines stand no further right.
    pub(super) is_flat: bool,
}

/// Lengths of the keys in a column so far.
#[derive(Default)]
struct Keys {
    /// In bits: the sum of their logarithms.
    sum: u64,
    count: u64,
}

/// Keys up to this length are alike.
const SHORT: usize = 40;

/// 2.5 in bits: how much longer or shorter than the others a key may be.
const RATIO: u64 = 5_677_637_652;

/// A number in bits, in units of 2⁻³²: floats round differently here and there.
fn bits(number: usize) -> u64 {
    let number = number.max(1) as u64;
    let whole = number.ilog2();
    let (mut rest, mut bits) = (number << (31 - whole), 0);
    for _ in 0..32 {
        rest = (rest * rest) >> 31;
        bits <<= 1;
        if rest >> 32 > 0 {
            rest >>= 1;
            bits |= 1;
        }
    }
    (u64::from(whole) << 32) | bits
}

impl Keys {
    fn add(&mut self, length: usize) {
        self.sum += bits(length);
        self.count += 1;
    }

    /// Whether a key belongs into the column.
    fn has(&self, before: usize, length: usize) -> bool {
        if self.count == 0 || (before <= SHORT && length <= SHORT) {
            return true;
        }
        (bits(length) * self.count).abs_diff(self.sum) < RATIO * self.count
    }
}

impl<'a> Printer<'a> {
    /// What stands between brackets.
    pub(super) fn between(&mut self, list: &'a List<Expr>, depth: usize) {
        let around = Around {
            before: Some(list.open),
            behind: Some(list.close),
            depth,
            ends_with_comma: true,
            is_flat: false,
        };
        self.list(&list.all, &around);
    }

    pub(super) fn list(&mut self, all: &'a [Expr], around: &Around) {
        let (Some(first), Some(last)) = (all.first(), all.last()) else {
            return;
        };
        let before = around.before.map_or(0, |before| self.line(before));
        let line = self.line(first.first);
        if before == line && line == self.end_line(last.last) {
            for (nth, one) in all.iter().enumerate() {
                if nth > 0 {
                    self.place(one.first);
                    self.sign(",");
                    self.blank();
                }
                self.expr(one, around.depth);
            }
            return;
        }
        let mut is_indented = around.is_flat;
        let mut last_break = None;
        if 0 < before && before < line && self.go_to_line(line, 0, [!is_indented, true]) > 0 {
            (is_indented, last_break) = (true, Some(0));
        }
        self.over_lines(all, around, (is_indented, last_break));
    }

    /// Writes a list that has several lines.
    fn over_lines(&mut self, all: &'a [Expr], around: &Around, begun: (bool, Option<usize>)) {
        let (mut is_indented, mut last_break) = begun;
        let is_between = around.before.is_some() && around.behind.is_some();
        let mut line_before = around.before.map_or(0, |before| self.line(before));
        let (mut keys, mut length) = (Keys::default(), 0);
        for (nth, one) in all.iter().enumerate() {
            let line = self.line(one.first);
            let length_before = length;
            length = if is_between { self.key_length(one) } else { 0 };
            let is_column = length_before > 0 && length > 0 && keys.has(length_before, length);
            let is_below = 0 < line_before && line_before < line;
            if nth > 0 {
                if !is_below {
                    self.place(one.first);
                }
                self.sign(",");
                let mut breaks = 0;
                if is_below {
                    // Several on one line are no column.
                    let is_alone = last_break.map_or(0, |last| last + 1) >= nth;
                    let how = [!is_indented, !is_column || !is_alone];
                    breaks = self.go_to_line(line, 0, how);
                }
                if breaks > 0 {
                    (is_indented, last_break) = (true, Some(nth));
                } else {
                    self.blank();
                }
                if breaks > 1 {
                    keys = Keys::default();
                }
            }
            match &one.kind {
                Kind::Pair(sides, colon) if all.len() > 1 && length > 0 && is_below => {
                    self.expression(&sides[0]);
                    self.word(*colon);
                    self.space(Space::Column);
                    self.expression(&sides[1]);
                }
                _ => self.expr(one, around.depth),
            }
            if length > 0 {
                keys.add(length);
            }
            line_before = line;
        }
        let close = around.behind.map_or(0, |behind| self.line(behind));
        let ends_line = around.ends_with_comma && self.pos.line < close;
        if ends_line {
            self.sign(",");
        }
        if is_indented && !around.is_flat {
            self.space(Space::Out);
        }
        if ends_line {
            self.space(Space::Section);
        }
    }

    /// The length of an element, or of its key if it has one; 0 if it needs several lines.
    fn key_length(&mut self, one: &'a Expr) -> usize {
        let whole = self.length_of(one);
        let key = match &one.kind {
            Kind::Pair(sides, _) if whole.is_some() => self.length_of(&sides[0]),
            _ => whole,
        };
        key.unwrap_or_default()
    }

    /// The elements of a literal, with their brackets.
    pub(super) fn literal(&mut self, elements: &'a List<Expr>) {
        self.literals += 1;
        self.word(elements.open);
        self.between(elements, 1);
        // A line's end before the bracket could end a statement; and comments alone between the
        // brackets stand further right.
        self.spaces(&[Space::In, Space::Out]);
        (self.joins, self.tight) = (true, !elements.all.is_empty());
        self.word(elements.close);
        (self.joins, self.tight) = (false, false);
        self.literals -= 1;
    }

    /// Whether a list looks better with all of it further right: several things in it have more
    /// than a line, or one begins below the end of another.
    pub(super) fn is_better_indented(&self, all: &[Expr]) -> bool {
        let ends = |one: &Expr| (self.line(one.first), self.end_line(one.last));
        let below = all
            .windows(2)
            .any(|pair| ends(&pair[0]).1 < ends(&pair[1]).0);
        let long = all.iter().map(ends).filter(|(first, last)| first < last);
        all.len() > 1 && (below || long.count() > 1)
    }
}
