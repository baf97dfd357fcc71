//! The awk built-in functions that match regexes or fill arrays: `sub`, `gsub`, `gensub`, `match`,
//! `split`, `asort` and `asorti`.

use bytes::Bytes;

use super::{
    instructions::{ArrayRef, Variable},
    machine::{AwkResult, Machine, RLENGTH, RSTART},
    records::Separator,
    value::{Array, Key, Value},
    variables::separator_from_fs,
};
use crate::{numbers::Double, order::sorted_copy, text::Regex};

/// Returns the number of Unicode characters in `text`.
pub(super) fn char_count(text: &[u8]) -> usize {
    String::from_utf8_lossy(text).chars().count()
}

/// Replaces match number `first` (counting from 1) of `regex`, and all later matches if
/// `replace_all` is set. Returns the new text and the number of replacements.
fn replace_matches(
    text: &[u8],
    regex: &Regex,
    replacement: &[u8],
    replace_all: bool,
    first: usize,
    allow_groups: bool,
) -> (Vec<u8>, usize) {
    let (mut output, mut at, mut copied, mut seen, mut replacements) = (Vec::new(), 0, 0, 0, 0);
    while let Some((start, end)) = regex.find(text, at) {
        // An empty match directly after the previous match doesn't count.
        let is_counted = end > start || start != copied || seen == 0;
        seen += usize::from(is_counted);
        if is_counted && seen >= first {
            output.extend_from_slice(&text[copied..start]);
            let captures = if allow_groups {
                regex.capture_groups(text, (start, end))
            } else {
                vec![Some(start..end)]
            };
            expand_replacement(text, replacement, &captures, allow_groups, &mut output);
            (copied, replacements) = (end, replacements + 1);
            if !replace_all {
                break;
            }
        }
        at = end.max(start + usize::from(end == start));
        if at > text.len() {
            break;
        }
    }
    output.extend_from_slice(&text[copied..]);
    (output, replacements)
}

/// Appends the replacement for one match to `output`. `&` expands to the match, and `\&` is a
/// literal ampersand. With `allow_groups`, which `gensub` sets, `\1` expands to a capture group.
fn expand_replacement(
    text: &[u8],
    replacement: &[u8],
    captures: &[Option<std::ops::Range<usize>>],
    allow_groups: bool,
    output: &mut Vec<u8>,
) {
    let group = |index: usize, output: &mut Vec<u8>| {
        if let Some(Some(range)) = captures.get(index) {
            output.extend_from_slice(&text[range.clone()]);
        }
    };
    let mut at = 0;
    while let Some(byte) = replacement.get(at) {
        at += 1;
        match (byte, replacement.get(at)) {
            (b'&', _) => group(0, output),
            (b'\\', Some(digit @ b'0'..=b'9')) if allow_groups => {
                group(usize::from(digit - b'0'), output);
                at += 1;
            }
            (b'\\', Some(b'\\')) if replacement.get(at + 1) == Some(&b'&') || allow_groups => {
                output.push(b'\\');
                at += 1;
            }
            (b'\\', Some(b'&')) => {
                output.push(b'&');
                at += 1;
            }
            (byte, _) => output.push(*byte),
        }
    }
}

impl Machine {
    /// Implements awk's `sub`, or `gsub` if `replace_all` is set.
    pub(super) fn substitute(&mut self, replace_all: bool, target: Variable) -> AwkResult<()> {
        let key = self.pop_field_number_or_key(target);
        let (replacement, pattern) = (self.pop_text(), self.pop());
        let regex = self.compile_regex_value(&pattern)?;
        let old = self.load_with_key(target, &key)?;
        let (new, count) = replace_matches(
            &self.to_text(&old),
            &regex,
            &replacement,
            replace_all,
            1,
            false,
        );
        self.charge_steps_for_bytes(new.len())?;
        if count > 0 {
            self.store_with_key(target, key, Value::from_text(new))?;
        }
        self.stack.push(Value::from_count(count));
        Ok(())
    }

    /// Implements awk's `gensub(PATTERN, REPLACEMENT, WHICH [, TARGET])`.
    pub(super) fn gensub(&mut self, args: &[Value]) -> AwkResult<Value> {
        let [pattern, replacement, which, rest @ ..] = args else {
            return Ok(Value::Uninitialized);
        };
        let regex = self.compile_regex_value(pattern)?;
        let text = match rest.first() {
            Some(text) => self.to_text(text),
            None => self.current_record(),
        };
        let (replacement, which) = (
            self.to_text(replacement),
            (self.to_text(which), which.to_number()),
        );
        let replace_all = which
            .0
            .first()
            .is_some_and(|byte| byte.eq_ignore_ascii_case(&b'g'));
        let first = which.1.to_index().unwrap_or(1).max(1);
        let (new, _) = replace_matches(
            &text,
            &regex,
            &replacement,
            replace_all,
            if replace_all { 1 } else { first },
            true,
        );
        self.charge_steps_for_bytes(new.len())?;
        Ok(Value::from_text(new))
    }

    /// Implements awk's `split(TEXT, ARRAY [, SEPARATOR [, SEPARATORS]])`.
    pub(super) fn split_into_array(
        &mut self,
        array: ArrayRef,
        separator_arg: bool,
        separators_array: Option<ArrayRef>,
    ) -> AwkResult<()> {
        let separator = if separator_arg {
            match self.pop() {
                Value::Pattern(regex) => Separator::from_regex(regex),
                separator_arg => {
                    let mut separator = Separator::default();
                    separator.update(&self.to_text(&separator_arg), false, b"");
                    separator
                }
            }
        } else {
            separator_from_fs(self)
        };
        let text = self.pop_text();
        self.charge_steps_for_bytes(text.len())?;
        let (parts, separators) = separator.split_with_separators(&text);
        let count = parts.len();
        *self.array_mut(array) = array_from_values(parts.into_iter().map(Value::StrNum));
        if let Some(separators_array) = separators_array {
            *self.array_mut(separators_array) =
                array_from_values(separators.into_iter().map(Value::Text));
        }
        self.stack.push(Value::from_count(count));
        Ok(())
    }

    /// Implements awk's `match(TEXT, PATTERN [, ARRAY])`.
    pub(super) fn match_regex(&mut self, array: Option<ArrayRef>) -> AwkResult<()> {
        let (pattern, text) = (self.pop(), self.pop_text());
        let regex = self.compile_regex_value(&pattern)?;
        let found = regex.find(&text, 0);
        let char_position = |at: usize| char_count(&text[..at]) + 1;
        let start = found.map_or(0, |(from, _)| char_position(from));
        let length = found.map_or(Double::from_integer(-1), |(from, end)| {
            Double::from_usize(char_count(&text[from..end]))
        });
        self.globals[RSTART] = Value::from_count(start);
        self.globals[RLENGTH] = Value::Number(length);
        if let Some(array) = array {
            let mut captures = Array::new();
            let groups = found
                .map(|range| regex.capture_groups(&text, range))
                .unwrap_or_default();
            for (group, range) in groups.into_iter().enumerate() {
                let Some(range) = range else { continue };
                let mut put = |name: &str, value: Value| {
                    let key = format!("{group}{name}").into_bytes();
                    captures.insert(Key::from_text(key.into()), value);
                };
                put("\u{1c}start", Value::from_count(char_position(range.start)));
                put(
                    "\u{1c}length",
                    Value::from_count(char_count(&text[range.clone()])),
                );
                put("", Value::StrNum(text.slice(range)));
            }
            *self.array_mut(array) = captures;
        }
        self.stack.push(Value::from_count(start));
        Ok(())
    }

    /// Returns the keys for a `for (key in array)` loop, ordered by `PROCINFO["sorted_in"]`. The
    /// list is reversed so that the loop can pop from it.
    pub(super) fn iteration_keys(&mut self, array: ArrayRef) -> Vec<Key> {
        let key = Key::Text(Bytes::from_static(b"sorted_in"));
        let order = self.heap[2]
            .get(&key)
            .map(|value| self.to_text(value))
            .unwrap_or_default();
        let array = self.array_mut(array);
        let keys: Vec<Key> = array.keys().cloned().collect();
        let value = |key: &Key| array.get(key).cloned().unwrap_or_default();
        let number = |key: &Key| Value::Number(value(key).to_number());
        let mut keys = if order.starts_with(b"@ind_str") {
            sorted_copy(&keys, &|left, right| left.to_text().cmp(&right.to_text()))
        } else if order.starts_with(b"@val_num") {
            sorted_copy(&keys, &|left, right| number(left).total_cmp(&number(right)))
        } else if order.starts_with(b"@val") {
            sorted_copy(&keys, &|left, right| value(left).total_cmp(&value(right)))
        } else {
            keys
        };
        if !order.ends_with(b"_desc") {
            keys.reverse();
        }
        keys
    }

    /// Implements awk's `asort`, or `asorti` if `by_keys` is set.
    pub(super) fn sort_array(&mut self, from: ArrayRef, to: ArrayRef, by_keys: bool) {
        let array = self.array_mut(from).clone();
        let values: Vec<Value> = if by_keys {
            array
                .into_keys()
                .map(|key| Value::Text(key.to_text()))
                .collect()
        } else {
            array.into_values().collect()
        };
        let values = sorted_copy(&values, &Value::total_cmp);
        let count = values.len();
        *self.array_mut(to) = array_from_values(values.into_iter());
        self.stack.push(Value::from_count(count));
    }
}

/// Builds an array of `values` with the keys 1, 2, 3 and so on.
fn array_from_values(values: impl Iterator<Item = Value>) -> Array {
    // `collect` would add a copy of the standard sort for each type of iterator.
    let mut array = Array::new();
    array.extend((1..).map(Key::Number).zip(values));
    array
}
