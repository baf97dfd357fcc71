//! awk's functions that look for patterns, and those that fill arrays.

use bytes::Bytes;

use super::{
    instructions::{ArrayPlace, Variable},
    machine::{AwkResult, Machine, RLENGTH, RSTART},
    places::of_fields,
    records::Separator,
    value::{Array, Key, Value},
};
use crate::{numbers::Double, order::sorted, text::Regex};

/// How many letters there are.
pub(super) fn letters(text: &[u8]) -> usize {
    String::from_utf8_lossy(text).chars().count()
}

/// A text with what fits replaced, from the match of this number on: one, or all. And how many.
fn replaced(
    text: &[u8],
    regex: &Regex,
    by: &[u8],
    all: bool,
    first: usize,
    groups: bool,
) -> (Vec<u8>, usize) {
    let (mut new, mut at, mut copied, mut seen, mut done) = (Vec::new(), 0, 0, 0, 0);
    while let Some((start, end)) = regex.find(text, at) {
        // An empty match right behind another is none.
        let counts = end > start || start != copied || seen == 0;
        seen += usize::from(counts);
        if counts && seen >= first {
            new.extend_from_slice(&text[copied..start]);
            let taken = if groups {
                regex.groups(text, (start, end))
            } else {
                vec![Some(start..end)]
            };
            written(text, by, &taken, groups, &mut new);
            (copied, done) = (end, done + 1);
            if !all {
                break;
            }
        }
        at = end.max(start + usize::from(end == start));
        if at > text.len() {
            break;
        }
    }
    new.extend_from_slice(&text[copied..]);
    (new, done)
}

/// What comes instead of a match: `&` is the match, `\\&` a sign; `gensub` knows `\\1` too.
fn written(
    text: &[u8],
    by: &[u8],
    taken: &[Option<std::ops::Range<usize>>],
    groups: bool,
    new: &mut Vec<u8>,
) {
    let group = |place: usize, new: &mut Vec<u8>| {
        if let Some(Some(range)) = taken.get(place) {
            new.extend_from_slice(&text[range.clone()]);
        }
    };
    let mut at = 0;
    while let Some(byte) = by.get(at) {
        at += 1;
        match (byte, by.get(at)) {
            (b'&', _) => group(0, new),
            (b'\\', Some(digit @ b'0'..=b'9')) if groups => {
                group(usize::from(digit - b'0'), new);
                at += 1;
            }
            (b'\\', Some(b'\\')) if by.get(at + 1) == Some(&b'&') || groups => {
                new.push(b'\\');
                at += 1;
            }
            (b'\\', Some(b'&')) => {
                new.push(b'&');
                at += 1;
            }
            (byte, _) => new.push(*byte),
        }
    }
}

impl Machine {
    /// `sub` and `gsub`.
    pub(super) fn substitute(&mut self, all: bool, place: Variable) -> AwkResult<()> {
        let key = self.key(place);
        let (by, pattern) = (self.pop_text(), self.pop());
        let regex = self.pattern(&pattern)?;
        let old = self.get_at(place, &key)?;
        let (new, count) = replaced(&self.as_text(&old), &regex, &by, all, 1, false);
        self.spend(new.len())?;
        if count > 0 {
            self.put_at(place, key, Value::text_of(new))?;
        }
        self.stack.push(Value::count(count));
        Ok(())
    }

    /// `gensub(PATTERN, TEXT, WHICH [, TARGET])`
    pub(super) fn gensub(&mut self, given: &[Value]) -> AwkResult<Value> {
        let [pattern, by, which, rest @ ..] = given else {
            return Ok(Value::Nothing);
        };
        let regex = self.pattern(pattern)?;
        let text = match rest.first() {
            Some(text) => self.as_text(text),
            None => self.whole(),
        };
        let (by, which) = (self.as_text(by), (self.as_text(which), which.number()));
        let all = which
            .0
            .first()
            .is_some_and(|byte| byte.eq_ignore_ascii_case(&b'g'));
        let first = which.1.place().unwrap_or(1).max(1);
        let (new, _) = replaced(&text, &regex, &by, all, if all { 1 } else { first }, true);
        self.spend(new.len())?;
        Ok(Value::text_of(new))
    }

    /// `split(TEXT, LIST [, SIGN [, BETWEEN]])`
    pub(super) fn split(
        &mut self,
        array: ArrayPlace,
        sign: bool,
        between: Option<ArrayPlace>,
    ) -> AwkResult<()> {
        let separator = if sign {
            match self.pop() {
                Value::Pattern(regex) => Separator::of(regex),
                sign => {
                    let mut separator = Separator::default();
                    separator.renew(&self.as_text(&sign), false, b"");
                    separator
                }
            }
        } else {
            of_fields(self)
        };
        let text = self.pop_text();
        self.spend(text.len())?;
        let (parts, signs) = separator.parted(&text);
        let count = parts.len();
        *self.array(array) = numbered(parts.into_iter().map(Value::Read));
        if let Some(between) = between {
            *self.array(between) = numbered(signs.into_iter().map(Value::Text));
        }
        self.stack.push(Value::count(count));
        Ok(())
    }

    /// `match(TEXT, PATTERN [, LIST])`
    pub(super) fn find(&mut self, array: Option<ArrayPlace>) -> AwkResult<()> {
        let (pattern, text) = (self.pop(), self.pop_text());
        let regex = self.pattern(&pattern)?;
        let found = regex.find(&text, 0);
        let place = |at: usize| letters(&text[..at]) + 1;
        let start = found.map_or(0, |(from, _)| place(from));
        let length = found.map_or(Double::whole(-1), |(from, end)| {
            Double::count(letters(&text[from..end]))
        });
        self.values[RSTART] = Value::count(start);
        self.values[RLENGTH] = Value::Number(length);
        if let Some(array) = array {
            let mut all = Array::new();
            let groups = found
                .map(|range| regex.groups(&text, range))
                .unwrap_or_default();
            for (group, range) in groups.into_iter().enumerate() {
                let Some(range) = range else { continue };
                let mut put = |name: &str, value: Value| {
                    let key = format!("{group}{name}").into_bytes();
                    all.insert(Key::of(key.into()), value);
                };
                put("\u{1c}start", Value::count(place(range.start)));
                put("\u{1c}length", Value::count(letters(&text[range.clone()])));
                put("", Value::Read(text.slice(range)));
            }
            *self.array(array) = all;
        }
        self.stack.push(Value::count(start));
        Ok(())
    }

    /// The keys of an array, the last one first, in the order that `PROCINFO` asks for.
    pub(super) fn sorted(&mut self, array: ArrayPlace) -> Vec<Key> {
        let key = Key::Text(Bytes::from_static(b"sorted_in"));
        let order = self.heap[2]
            .get(&key)
            .map(|value| self.as_text(value))
            .unwrap_or_default();
        let array = self.array(array);
        let keys: Vec<Key> = array.keys().cloned().collect();
        let value = |key: &Key| array.get(key).cloned().unwrap_or_default();
        let number = |key: &Key| Value::Number(value(key).number());
        let mut keys = if order.starts_with(b"@ind_str") {
            sorted(&keys, &|left, right| left.text().cmp(&right.text()))
        } else if order.starts_with(b"@val_num") {
            sorted(&keys, &|left, right| number(left).total(&number(right)))
        } else if order.starts_with(b"@val") {
            sorted(&keys, &|left, right| value(left).total(&value(right)))
        } else {
            keys
        };
        if !order.ends_with(b"_desc") {
            keys.reverse();
        }
        keys
    }

    /// `asort` and `asorti`.
    pub(super) fn sort(&mut self, from: ArrayPlace, to: ArrayPlace, by_keys: bool) {
        let array = self.array(from).clone();
        let values: Vec<Value> = if by_keys {
            array
                .into_keys()
                .map(|key| Value::Text(key.text()))
                .collect()
        } else {
            array.into_values().collect()
        };
        let values = sorted(&values, &Value::total);
        let count = values.len();
        *self.array(to) = numbered(values.into_iter());
        self.stack.push(Value::count(count));
    }
}

/// An array whose keys count from 1.
fn numbered(values: impl Iterator<Item = Value>) -> Array {
    (1..).map(Key::Number).zip(values).collect()
}
