//! Numbers that depend on what the reader has done, such as `{r7}`.
//!
//! A placeholder names a change by the number that it gets when only the lesson's commands run. If
//! the reader writes a key first, `{r7}` becomes 8. Placeholders are replaced before a line is
//! parsed, so they work in texts, commands and conditions alike.

use super::{Lesson, parse::parse_with_numbers};

/// A sequence that the reader's writes advance.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Counter {
    Revision,
    /// The index of an entry in the Raft log.
    Index,
    /// A lease's label. Lease A is number 1.
    Lease,
}

/// A number that a step mentions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Citation {
    pub counter: Counter,
    /// The placeholder's number. `None` for a literal number, which is right only as long as the
    /// reader has not advanced the counter.
    pub number: Option<u64>,
}

/// Converts a placeholder's number to the number in a session.
pub type Renumber<'a> = &'a dyn Fn(Counter, u64) -> u64;

const LETTERS: u64 = 26;

/// Returns the label of the `number`th lease: `A` to `Z`, then `A2`, and so on.
pub fn lease_label(number: u64) -> String {
    let index = number.saturating_sub(1);
    let letter = char::from(b'A' + (index % LETTERS) as u8);
    match index / LETTERS {
        0 => letter.to_string(),
        round => format!("{letter}{}", round + 1),
    }
}

/// Parses the text between a placeholder's braces into its counter, number and offset.
fn parse_placeholder(text: &str) -> Option<(Counter, u64, i64)> {
    let counter = match text.as_bytes() {
        [b'l', letter @ b'A'..=b'Z'] => {
            return Some((Counter::Lease, u64::from(letter - b'A') + 1, 0));
        }
        [b'r', ..] => Counter::Revision,
        [b'i', ..] => Counter::Index,
        _ => return None,
    };
    let (number, offset) = text[1..]
        .find(['+', '-'])
        .map_or((&text[1..], "0"), |at| text[1..].split_at(at));
    Some((counter, number.parse().ok()?, offset.parse().ok()?))
}

/// Writes each placeholder in `text` as `{\r7}`, which stands for the literal text `{r7}`.
pub fn escape_placeholders(text: &str) -> String {
    let mut parts = text.split('{');
    let mut escaped = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        escaped.extend([
            if starts_with_placeholder(part) {
                "{\\"
            } else {
                "{"
            },
            part,
        ]);
    }
    escaped
}

/// `text` is what follows an opening brace.
fn starts_with_placeholder(text: &str) -> bool {
    text.split_once('}')
        .is_some_and(|(name, _)| parse_placeholder(name).is_some())
}

/// Replaces the placeholders in `text`. Other braces, and shell variables such as `${r1}`, are kept.
pub fn fill_numbers(text: &str, renumber: &mut dyn FnMut(Counter, u64) -> u64) -> String {
    let mut parts = text.split('{');
    let mut filled = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let placeholder = part.split_once('}').filter(|_| !filled.ends_with('$'));
        match placeholder.and_then(|(name, rest)| Some((parse_placeholder(name)?, rest))) {
            Some(((counter, number, offset), rest)) => {
                let number = renumber(counter, number).saturating_add_signed(offset);
                filled += &if counter == Counter::Lease {
                    lease_label(number)
                } else {
                    number.to_string()
                };
                filled += rest;
            }
            None => {
                let escaped = part
                    .strip_prefix('\\')
                    .filter(|rest| starts_with_placeholder(rest));
                filled.extend(["{", escaped.unwrap_or(part)]);
            }
        }
    }
    filled
}

/// Replaces each fixed number, such as `{=5}`, with its digits. It counts as a literal number, but the validator
/// knows that its author meant that.
pub(super) fn fill_fixed_numbers(text: &str) -> String {
    let mut parts = text.split("{=");
    let mut filled = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        match part
            .split_once('}')
            .filter(|(digits, _)| digits.parse::<u64>().is_ok())
        {
            Some((digits, rest)) => filled.extend([digits, rest]),
            None => filled.extend(["{=", part]),
        }
    }
    filled
}

/// Adds a citation for each counter that `line` mentions with a literal number.
pub(super) fn find_literal_numbers(line: &str, citations: &mut Vec<Citation>) {
    let counters = literal_numbers(line)
        .into_iter()
        .map(|(counter, _)| counter);
    citations.extend(counters.map(|counter| Citation {
        counter,
        number: None,
    }));
}

/// Returns the first number after each word in `line` that names a counter, if a reader's write can shift it.
pub fn literal_numbers(line: &str) -> Vec<(Counter, &str)> {
    const PREFIXES: [(&str, Counter); 5] = [
        ("evision ", Counter::Revision),
        ("--rev=", Counter::Revision),
        ("compaction ", Counter::Revision),
        ("ntry ", Counter::Index),
        ("ndex ", Counter::Index),
    ];
    // Nothing that the reader does comes before number 1.
    let can_shift =
        |rest: &&str| matches!(rest.as_bytes(), [b'2'..=b'9', ..] | [b'1', b'0'..=b'9', ..]);
    let number = |(prefix, counter)| {
        let rest = line.split(prefix).skip(1).find(can_shift)?;
        Some((counter, rest.split(|ch: char| !ch.is_ascii_digit()).next()?))
    };
    PREFIXES.into_iter().filter_map(number).collect()
}

/// Replaces each literal revision and log index in `text` with its placeholder.
pub fn with_placeholders(text: &str) -> String {
    let mut text = text.to_owned();
    while let Some(&(counter, number)) = literal_numbers(&text).first() {
        let start = number.as_ptr().addr() - text.as_ptr().addr();
        let (range, placeholder) = (start..start + number.len(), placeholder(counter, number));
        text.replace_range(range, &placeholder);
    }
    text
}

/// Returns the placeholder for a result of [`literal_numbers`].
pub fn placeholder(counter: Counter, number: &str) -> String {
    let letter = if counter == Counter::Index { 'i' } else { 'r' };
    format!("{{{letter}{number}}}")
}

impl Lesson {
    /// Returns the lesson with other values for its placeholders.
    #[must_use]
    pub fn renumbered(&self, renumber: Renumber<'_>) -> Self {
        let mut lesson = self.clone();
        if let Some(Ok(mut parsed)) = self
            .source
            .as_ref()
            .map(|text| parse_with_numbers("", text, renumber))
        {
            if self.is_rule_disabled() {
                parsed = parsed.with_rule_disabled();
            }
            if !self.has_stages() {
                parsed.steps.iter_mut().for_each(|step| step.stages.clear());
            }
            lesson.steps = parsed.steps;
        }
        lesson
    }
}
