//! Words as they are put together from texts and values.

use super::Quoting;

/// A word, and which of its signs are no text: `*`, `?` and `[` that stood unquoted.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Field {
    pub text: Vec<u8>,
    /// Their places, in order; a `(` is one of `@(…)`.
    pub signs: Vec<usize>,
}

/// Words that are complete, and one that is begun.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Words {
    done: Vec<Field>,
    open: Option<Field>,
    /// The word that is begun is a pattern of `=~`: what is quoted means itself there.
    pattern: bool,
}

impl Field {
    fn add(&mut self, text: &[u8], quoted: bool) {
        if !quoted {
            let signs = text.iter().enumerate();
            let signs = signs.filter(|(_, byte)| b"*?[(".contains(byte));
            self.signs.extend(signs.map(|(at, _)| self.text.len() + at));
        }
        self.text.extend_from_slice(text);
    }
}

impl Words {
    /// Adds text to the word that is begun.
    pub fn add(&mut self, text: &[u8], quoted: bool) {
        let open = self.open.get_or_insert_default();
        if !(self.pattern && quoted) {
            return open.add(text, quoted);
        }
        for byte in text {
            if b"\\.[]()*+?{}^$|".contains(byte) {
                open.text.push(b'\\');
            }
            open.text.push(*byte);
        }
    }

    /// The next word is a pattern.
    pub const fn begin_pattern(&mut self) {
        self.pattern = true;
    }

    /// Adds a value; `ifs` holds the bytes that part words.
    pub fn value(&mut self, value: &[u8], quoting: Quoting, ifs: &[u8]) {
        if quoting != Quoting::Split {
            // An empty value in quotes is a word all the same; the quotes have said so.
            if !value.is_empty() {
                self.add(value, quoting == Quoting::Quoted);
            }
            return;
        }
        let blank = |byte: &u8| ifs.contains(byte) && byte.is_ascii_whitespace();
        let mut rest = value;
        while !rest.is_empty() {
            let parts = |byte: &u8| ifs.contains(byte);
            let length = rest.iter().position(parts).unwrap_or(rest.len());
            if length > 0 {
                self.add(&rest[..length], false);
            }
            rest = &rest[length..];
            if rest.is_empty() {
                return;
            }
            let blanks = rest.iter().take_while(|byte| blank(byte)).count();
            rest = &rest[blanks..];
            if rest.first().is_some_and(parts) {
                // A sign parts words even where nothing stands between two.
                self.open.get_or_insert_default();
                rest = &rest[1..];
                let blanks = rest.iter().take_while(|byte| blank(byte)).count();
                rest = &rest[blanks..];
            }
            self.next();
        }
    }

    /// The word that is begun is complete.
    pub fn next(&mut self) {
        self.done.extend(self.open.take());
        self.pattern = false;
    }

    /// All words.
    pub fn all(mut self) -> Vec<Field> {
        self.next();
        self.done
    }

    /// All of it as one.
    pub fn one(self) -> Field {
        let mut whole = Field::default();
        for (place, field) in self.all().into_iter().enumerate() {
            if place > 0 {
                whole.text.push(b' ');
            }
            let from = whole.text.len();
            whole.signs.extend(field.signs.iter().map(|at| from + at));
            whole.text.extend_from_slice(&field.text);
        }
        whole
    }

    /// Bytes held.
    pub fn size(&self) -> usize {
        let all = self.done.iter().chain(&self.open);
        all.map(|field| field.text.len()).sum()
    }
}

/// Words that one with braces may become.
const BRACED_MAX: usize = 100_000;

/// Bytes that one looks ahead for the end of what is quoted or a value.
const AHEAD: usize = 64 * 1024;

/// The length of what a text begins with, if that is quoted or a value: no brace in it counts.
pub(super) fn opaque(text: &[u8]) -> usize {
    let text = text.get(..AHEAD).unwrap_or(text);
    let until = |from: usize, end: u8, escapes: bool| {
        let mut at = from;
        while let Some(byte) = text.get(at).filter(|byte| **byte != end) {
            at += if escapes && *byte == b'\\' { 2 } else { 1 };
        }
        (at + 1).min(text.len())
    };
    match text {
        [b'\\', ..] => text.len().min(2),
        [b'\'', ..] => until(1, b'\'', false),
        [b'$', b'\'', ..] => until(2, b'\'', true),
        [b'"', ..] => until(1, b'"', true),
        [b'`', ..] => until(1, b'`', true),
        [b'$', open @ (b'{' | b'('), ..] => {
            let close = if *open == b'{' { b'}' } else { b')' };
            let mut depth = 0_usize;
            let ends = text.iter().position(|byte| {
                depth += usize::from(byte == open);
                depth -= usize::from(*byte == close);
                *byte == close && depth == 0
            });
            ends.map_or(text.len(), |at| at + 1)
        }
        _ => 0,
    }
}

/// Bytes that are looked at for the braces of one word, and pairs that may follow each other.
const LOOKS_MAX: usize = 4 << 20;
const PAIRS_MAX: usize = 20;

/// `a{1..3}` as `a1 a2 a3`, `{x,y}` as `x y`; a word without such braces as it is.
pub(super) fn braces(word: &str) -> Vec<String> {
    Braces {
        looks: LOOKS_MAX,
        depth: 0,
        over: false,
    }
    .words(word)
    .unwrap_or_else(|| vec![word.to_owned()])
}

/// Writes out the braces of one word, up to some length.
struct Braces {
    looks: usize,
    depth: usize,
    over: bool,
}

impl Braces {
    /// None where it would be too many.
    fn words(&mut self, word: &str) -> Option<Vec<String>> {
        self.over |= self.depth > PAIRS_MAX;
        let mut from = 0;
        while from < word.len() && !self.over {
            let skipped = opaque(&word.as_bytes()[from..]);
            if skipped > 0 {
                from += skipped;
                continue;
            }
            if word.as_bytes()[from] == b'{'
                && let Some((length, choices)) = self.choices(&word[from..])
            {
                let (before, behind) = (&word[..from], &word[from + length..]);
                self.depth += 1;
                let behind = self.words(behind)?;
                self.depth -= 1;
                if choices.len().saturating_mul(behind.len()) > BRACED_MAX {
                    return None;
                }
                let all = choices.iter().flat_map(|choice| {
                    let joined = |end: &String| format!("{before}{choice}{end}");
                    behind.iter().map(joined).collect::<Vec<_>>()
                });
                return Some(all.collect());
            }
            from += 1;
        }
        (!self.over).then(|| vec![word.to_owned()])
    }

    /// What a pair of braces offers, and its length.
    fn choices(&mut self, text: &str) -> Option<(usize, Vec<String>)> {
        let (mut depth, mut parts, mut from, mut at) = (0, Vec::new(), 1, 0);
        while let Some(byte) = text.as_bytes().get(at) {
            self.looks = self.looks.checked_sub(1)?;
            match byte {
                b'{' => depth += 1,
                b'}' if depth == 1 => {
                    parts.push(&text[from..at]);
                    self.depth += 1;
                    let all = match parts.as_slice() {
                        [one] => range(one),
                        parts => {
                            let all = parts.iter().map(|part| self.words(part));
                            let all: Option<Vec<_>> = all.collect();
                            all.map(|textses| textses.concat())
                        }
                    };
                    self.depth -= 1;
                    return Some((at + 1, all?));
                }
                b'}' => depth -= 1,
                b',' if depth == 1 => {
                    parts.push(&text[from..at]);
                    from = at + 1;
                }
                _ => {}
            }
            at += opaque(&text.as_bytes()[at..]).max(1);
        }
        None
    }
}

/// `1..5`, `01..10`, `1..9..2` or `a..e`.
fn range(text: &str) -> Option<Vec<String>> {
    let mut ends = text.split("..");
    let (first, last, step) = (ends.next()?, ends.next()?, ends.next());
    if ends.next().is_some() {
        return None;
    }
    let step = step.map_or(Some(1), |step| step.parse::<i64>().ok())?;
    let step = step.unsigned_abs().clamp(1, i64::MAX as u64) as usize;
    let padded = |text: &str| {
        let digits = text.trim_start_matches('-');
        digits.len() > 1 && digits.starts_with('0')
    };
    let width = if padded(first) || padded(last) {
        first.len().max(last.len())
    } else {
        0
    };
    let letter = |text: &str| (text.len() == 1).then(|| i64::from(text.as_bytes()[0]));
    let numbers = first.parse::<i64>().ok().zip(last.parse::<i64>().ok());
    let (low, high) = numbers.or_else(|| letter(first).zip(letter(last)))?;
    if low.abs_diff(high) / step as u64 > BRACED_MAX as u64 {
        return None;
    }
    let shown = |number: i64| match numbers {
        Some(_) => format!("{number:0width$}"),
        None => char::from(number as u8).to_string(),
    };
    Some(if low <= high {
        (low..=high).step_by(step).map(shown).collect()
    } else {
        (high..=low).rev().step_by(step).map(shown).collect()
    })
}
