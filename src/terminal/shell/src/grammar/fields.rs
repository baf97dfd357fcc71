//! Builds the words of a command from literal text and expanded values. It implements field
//! splitting and brace expansion.

use super::Quoting;

/// An expanded word, with the positions of its unquoted pattern characters.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Field {
    pub text: Vec<u8>,
    /// The byte offsets of the unquoted `*`, `?`, `[` and `(` in `text`, in ascending order. A `(`
    /// matters for patterns such as `@(…)`.
    pub signs: Vec<usize>,
}

/// Builds a list of words from literal text and expanded values.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FieldBuilder {
    finished: Vec<Field>,
    /// The total length of the finished words, which the interpreter checks after every operation.
    finished_bytes: usize,
    current: Option<Field>,
    /// Whether the current word is the regular expression of a `=~` test, in which quoted text is
    /// escaped.
    is_regex: bool,
}

impl Field {
    fn push_text(&mut self, text: &[u8], quoted: bool) {
        if !quoted {
            let wildcards = text.iter().enumerate();
            let wildcards = wildcards.filter(|(_, byte)| b"*?[(".contains(byte));
            self.signs
                .extend(wildcards.map(|(index, _)| self.text.len() + index));
        }
        self.text.extend_from_slice(text);
    }
}

impl FieldBuilder {
    /// Appends literal text to the current word, starting a word if necessary.
    pub fn push_text(&mut self, text: &[u8], quoted: bool) {
        let current = self.current.get_or_insert_default();
        if !(self.is_regex && quoted) {
            return current.push_text(text, quoted);
        }
        for byte in text {
            if b"\\.[]()*+?{}^$|".contains(byte) {
                current.text.push(b'\\');
            }
            current.text.push(*byte);
        }
    }

    /// Marks the next word as the regular expression of a `=~` test.
    pub const fn begin_regex(&mut self) {
        self.is_regex = true;
    }

    /// Appends an expanded value. With `Quoting::Split`, the value is split into words at the bytes
    /// in `ifs`.
    pub fn push_value(&mut self, value: &[u8], quoting: Quoting, ifs: &[u8]) {
        if quoting != Quoting::Split {
            // An empty value needn't start a word: if it is quoted, the quotes already have.
            if !value.is_empty() {
                self.push_text(value, quoting == Quoting::Quoted);
            }
            return;
        }
        let is_ifs_space = |byte: &u8| ifs.contains(byte) && byte.is_ascii_whitespace();
        let mut rest = value;
        while !rest.is_empty() {
            let is_separator = |byte: &u8| ifs.contains(byte);
            let length = rest.iter().position(is_separator).unwrap_or(rest.len());
            if length > 0 {
                self.push_text(&rest[..length], false);
            }
            rest = &rest[length..];
            if rest.is_empty() {
                return;
            }
            let spaces = rest.iter().take_while(|byte| is_ifs_space(byte)).count();
            rest = &rest[spaces..];
            if rest.first().is_some_and(is_separator) {
                // A separator that isn't whitespace ends a word even if the word is empty.
                self.current.get_or_insert_default();
                rest = &rest[1..];
                let spaces = rest.iter().take_while(|byte| is_ifs_space(byte)).count();
                rest = &rest[spaces..];
            }
            self.finish_word();
        }
    }

    /// Returns the text of the current word, if one has been started.
    pub(crate) fn current_text(&self) -> Option<&[u8]> {
        self.current.as_ref().map(|field| field.text.as_slice())
    }

    /// Finishes the current word, if one has been started.
    pub fn finish_word(&mut self) {
        self.finished_bytes = self.byte_len();
        self.finished.extend(self.current.take());
        self.is_regex = false;
    }

    pub const fn finished_count(&self) -> usize {
        self.finished.len()
    }

    /// Finishes the current word and returns all words.
    pub fn into_fields(mut self) -> Vec<Field> {
        self.finish_word();
        self.finished
    }

    /// Returns all words joined by spaces, as a single field.
    pub fn into_joined_field(self) -> Field {
        let mut joined = Field::default();
        for (position, field) in self.into_fields().into_iter().enumerate() {
            if position > 0 {
                joined.text.push(b' ');
            }
            let offset = joined.text.len();
            joined
                .signs
                .extend(field.signs.iter().map(|index| offset + index));
            joined.text.extend_from_slice(&field.text);
        }
        joined
    }

    /// Returns the total length of all words, in bytes.
    pub fn byte_len(&self) -> usize {
        self.finished_bytes + self.current_text().map_or(0, <[u8]>::len)
    }
}

/// The limit on the number of words that the brace expansion of one word may produce.
const MAX_EXPANDED_WORDS: usize = 100_000;

/// The maximum number of bytes searched for the end of a quoted string or an expansion.
const MAX_LOOKAHEAD_BYTES: usize = 64 * 1024;

/// Returns the length of the escape, quoted string, `${…}` or `$(…)` at the start of `text`, or 0
/// if there is none. Braces inside it aren't expanded.
pub(super) fn quoted_prefix_len(text: &[u8]) -> usize {
    let text = text.get(..MAX_LOOKAHEAD_BYTES).unwrap_or(text);
    let skip_past = |from: usize, end: u8, escapes: bool| {
        let mut index = from;
        while let Some(byte) = text.get(index).filter(|byte| **byte != end) {
            index += if escapes && *byte == b'\\' { 2 } else { 1 };
        }
        (index + 1).min(text.len())
    };
    match text {
        [b'\\', ..] => text.len().min(2),
        [b'\'', ..] => skip_past(1, b'\'', false),
        [b'$', b'\'', ..] => skip_past(2, b'\'', true),
        [b'"', ..] => skip_past(1, b'"', true),
        [b'`', ..] => skip_past(1, b'`', true),
        [b'$', open @ (b'{' | b'('), ..] => {
            let close = if *open == b'{' { b'}' } else { b')' };
            let mut depth = 0_usize;
            let ends = text.iter().position(|byte| {
                depth += usize::from(byte == open);
                depth -= usize::from(*byte == close);
                *byte == close && depth == 0
            });
            ends.map_or(text.len(), |index| index + 1)
        }
        _ => 0,
    }
}

/// The maximum number of scanning steps spent on the brace expansion of one word.
const MAX_SCAN_STEPS: usize = 4 << 20;
const MAX_BRACE_DEPTH: usize = 20;

/// Performs brace expansion: `a{1..3}` becomes `a1 a2 a3`, and `{x,y}` becomes `x y`. A word
/// without such braces is returned unchanged, and so are braces that exceed a limit. Also returns
/// whether any do.
pub(super) fn expand_braces(word: &str) -> (Vec<String>, bool) {
    let mut expander = BraceExpander {
        steps_left: MAX_SCAN_STEPS,
        depth: 0,
        is_too_deep: false,
        has_too_many_words: false,
    };
    let words = expander.expand_word(word);
    let has_excess =
        expander.is_too_deep || expander.has_too_many_words || expander.steps_left == 0;
    (words.unwrap_or_else(|| vec![word.to_owned()]), has_excess)
}

/// Expands the braces of one word, within limits on work and recursion depth.
struct BraceExpander {
    steps_left: usize,
    depth: usize,
    is_too_deep: bool,
    has_too_many_words: bool,
}

impl BraceExpander {
    /// Returns the words that `word` expands to, or `None` if there are too many words or brace
    /// groups.
    fn expand_word(&mut self, word: &str) -> Option<Vec<String>> {
        self.is_too_deep |= self.depth > MAX_BRACE_DEPTH;
        let mut from = 0;
        while from < word.len() && !self.is_too_deep {
            let skipped = quoted_prefix_len(&word.as_bytes()[from..]);
            if skipped > 0 {
                from += skipped;
                continue;
            }
            if word.as_bytes()[from] == b'{'
                && let Some((length, choices)) = self.expand_brace_group(&word[from..])
            {
                let (prefix, suffix) = (&word[..from], &word[from + length..]);
                self.depth += 1;
                let suffix = self.expand_word(suffix)?;
                self.depth -= 1;
                if choices.len().saturating_mul(suffix.len()) > MAX_EXPANDED_WORDS {
                    self.has_too_many_words = true;
                    return None;
                }
                let expanded = choices.iter().flat_map(|choice| {
                    let joined = |end: &String| format!("{prefix}{choice}{end}");
                    suffix.iter().map(joined).collect::<Vec<_>>()
                });
                return Some(expanded.collect());
            }
            from += 1;
        }
        (!self.is_too_deep).then(|| vec![word.to_owned()])
    }

    /// Expands the brace group at the start of `text`. Returns its length in bytes and its
    /// alternatives, or `None` if it is invalid or exceeds a limit.
    fn expand_brace_group(&mut self, text: &str) -> Option<(usize, Vec<String>)> {
        let (mut depth, mut parts, mut from, mut index) = (0, Vec::new(), 1, 0);
        while let Some(byte) = text.as_bytes().get(index) {
            self.steps_left = self.steps_left.checked_sub(1)?;
            match byte {
                b'{' => depth += 1,
                b'}' if depth == 1 => {
                    parts.push(&text[from..index]);
                    self.depth += 1;
                    let expanded = match parts.as_slice() {
                        [single] => expand_sequence(single, &mut self.has_too_many_words),
                        parts => {
                            let expanded = parts.iter().map(|part| self.expand_word(part));
                            let expanded: Option<Vec<_>> = expanded.collect();
                            expanded.map(|word_lists| word_lists.concat())
                        }
                    };
                    self.depth -= 1;
                    return Some((index + 1, expanded?));
                }
                b'}' => depth -= 1,
                b',' if depth == 1 => {
                    parts.push(&text[from..index]);
                    from = index + 1;
                }
                _ => {}
            }
            index += quoted_prefix_len(&text.as_bytes()[index..]).max(1);
        }
        None
    }
}

/// Expands a sequence expression such as `1..5`, `01..10`, `1..9..2` or `a..e`.
fn expand_sequence(text: &str, has_too_many_words: &mut bool) -> Option<Vec<String>> {
    let mut bounds = text.split("..");
    let (first, last, step) = (bounds.next()?, bounds.next()?, bounds.next());
    if bounds.next().is_some() {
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
    let char_code = |text: &str| (text.len() == 1).then(|| i64::from(text.as_bytes()[0]));
    let numbers = first.parse::<i64>().ok().zip(last.parse::<i64>().ok());
    let (low, high) = numbers.or_else(|| char_code(first).zip(char_code(last)))?;
    if low.abs_diff(high) / step as u64 > MAX_EXPANDED_WORDS as u64 {
        *has_too_many_words = true;
        return None;
    }
    let format_item = |number: i64| match numbers {
        Some(_) => format!("{number:0width$}"),
        None => char::from(number as u8).to_string(),
    };
    Some(if low <= high {
        (low..=high).step_by(step).map(format_item).collect()
    } else {
        (high..=low).rev().step_by(step).map(format_item).collect()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn byte_len_counts_finished_words_and_the_current_one() {
        let mut words = FieldBuilder::default();
        words.push_value(b"one three ", Quoting::Split, b" ");
        words.finish_word();
        words.push_text(b"ab", false);
        assert_eq!(words.byte_len(), 10);
    }
}
