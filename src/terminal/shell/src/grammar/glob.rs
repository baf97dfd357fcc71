//! Shell patterns with `*`, `?`, `[…]` and `@(…)`, as used by `case`, `${X%…}` and file name
//! expansion. Without groups, matching takes time proportional to the text length times the pattern
//! length, for any input.

use std::{collections::BTreeSet, ops::RangeInclusive};

use super::Field;

/// The number of characters that are first searched for the end of a bracket expression.
const BRACKET_SEARCH_CHARS: usize = 1_000;

/// One element of a pattern.
#[derive(Clone, Debug, PartialEq, Eq)]
enum GlobToken {
    Literal(char),
    /// `?`: matches any single character.
    AnyChar,
    /// `*`: matches any string, including the empty one.
    AnyString,
    /// `[a-z]`: matches one character in the ranges, or outside them if the bool is true
    /// (`[!a-z]`).
    CharSet(bool, Vec<RangeInclusive<char>>),
    /// An extended pattern such as `@(a|b)`, with its operator character and its alternatives.
    Group(char, Vec<Glob>),
}

/// A parsed shell pattern.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Glob {
    tokens: Vec<GlobToken>,
}

impl Glob {
    pub fn new(field: &Field) -> Self {
        let mut searches_to_end = true;
        let text = String::from_utf8_lossy(&field.text);
        let (mut tokens, mut rest) = (Vec::new(), text.char_indices());
        while let Some((index, ch)) = rest.next() {
            let is_unquoted = field.signs.binary_search(&index).is_ok();
            let opens = text[index + ch.len_utf8()..].starts_with('(');
            if opens
                && "?*+@!".contains(ch)
                && field.signs.binary_search(&(index + 1)).is_ok()
                && let Some((count, choices)) = parse_alternatives(&text, index + 2, &field.signs)
            {
                tokens.push(GlobToken::Group(ch, choices));
                rest.nth(count);
                continue;
            }
            tokens.push(match ch {
                '*' if is_unquoted => GlobToken::AnyString,
                '?' if is_unquoted => GlobToken::AnyChar,
                '[' if is_unquoted => {
                    match find_bracket_expression(&text[index..], &mut searches_to_end) {
                        Some((count, token)) => {
                            // The opening bracket has already been consumed.
                            rest.nth(count - 2);
                            token
                        }
                        None => GlobToken::Literal('['),
                    }
                }
                ch => GlobToken::Literal(ch),
            });
        }
        Self { tokens }
    }

    /// Returns whether the pattern contains `*` or a group, so that its matches may vary in length.
    pub fn has_variable_length(&self) -> bool {
        self.tokens.contains(&GlobToken::AnyString) || self.has_groups()
    }

    fn has_groups(&self) -> bool {
        self.tokens
            .iter()
            .any(|token| matches!(token, GlobToken::Group(..)))
    }

    /// Returns the character indexes at which a match can end, given that it starts at one of the
    /// indexes in `from`.
    fn match_end_positions(&self, text: &[char], from: BTreeSet<usize>) -> BTreeSet<usize> {
        let mut positions = from;
        for token in &self.tokens {
            positions = match token {
                GlobToken::AnyString => match positions.first() {
                    Some(first) => (*first..=text.len()).collect(),
                    None => positions,
                },
                GlobToken::Group(operator, choices) => {
                    group_match_end_positions(*operator, choices, text, &positions)
                }
                token => {
                    let is_match =
                        |index: &usize| text.get(*index).is_some_and(|ch| token.matches_char(*ch));
                    positions
                        .into_iter()
                        .filter(is_match)
                        .map(|index| index + 1)
                        .collect()
                }
            };
        }
        positions
    }

    /// Implements [`Self::match_len`] for patterns that contain groups.
    fn match_len_with_groups(&self, text: &str, from_end: bool, longest: bool) -> Option<usize> {
        let chars: Vec<char> = text.chars().collect();
        let byte_len = |token: &[char]| token.iter().map(|ch| ch.len_utf8()).sum();
        if !from_end {
            let ends = self.match_end_positions(&chars, BTreeSet::from([0]));
            let found = if longest { ends.last() } else { ends.first() };
            return found.map(|index| byte_len(&chars[..*index]));
        }
        let reaches = |index: &usize| {
            self.match_end_positions(&chars, BTreeSet::from([*index]))
                .contains(&chars.len())
        };
        let mut starts = 0..=chars.len();
        let found = if longest {
            starts.find(reaches)
        } else {
            starts.rfind(reaches)
        };
        found.map(|index| byte_len(&chars[index..]))
    }

    /// Returns whether the pattern matches the whole text.
    pub fn matches(&self, text: &[u8]) -> bool {
        let text = String::from_utf8_lossy(text);
        if self.has_groups() {
            let chars: Vec<char> = text.chars().collect();
            return self
                .match_end_positions(&chars, BTreeSet::from([0]))
                .contains(&chars.len());
        }
        let mut last = None;
        self.for_each_match_len(text.chars(), false, &mut |length| {
            last = Some(length);
            true
        });
        last == Some(text.len())
    }

    /// Returns the length in bytes of the shortest or `longest` matching prefix of `text`, or of
    /// the suffix if `from_end` is true. Returns `None` if nothing matches.
    pub fn match_len(&self, text: &str, from_end: bool, longest: bool) -> Option<usize> {
        if self.has_groups() {
            return self.match_len_with_groups(text, from_end, longest);
        }
        let mut found = None;
        let mut on_match = |length| {
            found = Some(length);
            longest
        };
        if from_end {
            self.for_each_match_len(text.chars().rev(), true, &mut on_match);
        } else {
            self.for_each_match_len(text.chars(), false, &mut on_match);
        }
        found
    }

    /// Calls `on_match` with the byte length of each matching prefix, shortest first, until the
    /// callback returns `false`. If `reversed` is true, the pattern is applied backward, for
    /// reversed text.
    fn for_each_match_len(
        &self,
        mut text: impl Iterator<Item = char>,
        reversed: bool,
        on_match: &mut dyn FnMut(usize) -> bool,
    ) {
        let count = self.tokens.len();
        let token = |index: usize| &self.tokens[if reversed { count - 1 - index } else { index }];
        // The active NFA states: one for each token that may match next, and a final accepting
        // state.
        let mut active = vec![false; count + 1];
        active[0] = true;
        let mut length = 0;
        loop {
            for index in 0..count {
                if active[index] && *token(index) == GlobToken::AnyString {
                    active[index + 1] = true;
                }
            }
            if active[count] && !on_match(length) {
                return;
            }
            let Some(ch) = text.next().filter(|_| active.contains(&true)) else {
                return;
            };
            length += ch.len_utf8();
            let mut next = vec![false; count + 1];
            for index in (0..count).filter(|index| active[*index]) {
                match token(index) {
                    GlobToken::AnyString => next[index] = true,
                    token if token.matches_char(ch) => next[index + 1] = true,
                    _ => {}
                }
            }
            active = next;
        }
    }
}

impl GlobToken {
    fn matches_char(&self, ch: char) -> bool {
        match self {
            Self::Literal(literal) => *literal == ch,
            Self::AnyChar | Self::AnyString => true,
            Self::Group(..) => false,
            Self::CharSet(negated, ranges) => {
                ranges.iter().any(|range| range.contains(&ch)) != *negated
            }
        }
    }
}

/// Returns the character indexes at which a match of an extended pattern group can end, given that
/// it starts at one of the indexes in `from`.
fn group_match_end_positions(
    operator: char,
    choices: &[Glob],
    text: &[char],
    from: &BTreeSet<usize>,
) -> BTreeSet<usize> {
    let match_once = |from: &BTreeSet<usize>| -> BTreeSet<usize> {
        choices
            .iter()
            .flat_map(|choice| choice.match_end_positions(text, from.clone()))
            .collect()
    };
    if operator == '!' {
        let others = from.iter().flat_map(|index| {
            let taken = match_once(&BTreeSet::from([*index]));
            (*index..=text.len()).filter(move |end| !taken.contains(end))
        });
        return others.collect();
    }
    let mut found = match_once(from);
    if "*+".contains(operator) {
        let mut new = found.clone();
        while !new.is_empty() {
            new = match_once(&new).difference(&found).copied().collect();
            found.extend(&new);
        }
    }
    if "?*".contains(operator) {
        found.extend(from);
    }
    found
}

/// Parses the alternatives of a group such as `@(a|b)`, starting at byte `from`, just after the
/// `(`. Returns the number of characters through the closing `)`, and the alternatives.
fn parse_alternatives(text: &str, from: usize, wildcards: &[usize]) -> Option<(usize, Vec<Glob>)> {
    let (mut depth, mut start, mut found) = (0_usize, from, Vec::new());
    for (index, ch) in text[from..].char_indices() {
        let index = from + index;
        let ends = depth == 0 && matches!(ch, '|' | ')');
        match ch {
            '(' => depth += 1,
            ')' => depth = depth.saturating_sub(1),
            _ => {}
        }
        if ends {
            let inner_wildcards = wildcards
                .iter()
                .filter(|offset| (start..index).contains(*offset));
            found.push(Glob::new(&Field {
                text: text.as_bytes()[start..index].to_vec(),
                signs: inner_wildcards.map(|offset| offset - start).collect(),
            }));
            start = index + 1;
            if ch == ')' {
                return Some((text[from..=index].chars().count(), found));
            }
        }
    }
    None
}

/// Parses the bracket expression at the start of `text`, searching twice as far after each failure.
/// One unclosed bracket clears `searches_to_end`, so that many of them don't take quadratic time.
fn find_bracket_expression(text: &str, searches_to_end: &mut bool) -> Option<(usize, GlobToken)> {
    let mut length = BRACKET_SEARCH_CHARS;
    loop {
        let chars: Vec<char> = text.chars().take(length).collect();
        let found = parse_bracket_expression(&chars);
        *searches_to_end &= found.is_some() || chars.len() == length;
        if found.is_some() || !*searches_to_end {
            return found;
        }
        length *= 2;
    }
}

/// Parses the bracket expression, such as `[a-z]`, at the start of `chars`. Returns its length and its
/// token.
fn parse_bracket_expression(chars: &[char]) -> Option<(usize, GlobToken)> {
    let negated = matches!(chars.get(1), Some('!' | '^'));
    let first = 1 + usize::from(negated);
    let (mut index, mut ranges) = (first, Vec::new());
    loop {
        let ch = *chars.get(index)?;
        if ch == ']' && index > first {
            return Some((index + 1, GlobToken::CharSet(negated, ranges)));
        }
        if chars[index..].starts_with(&['[', ':']) {
            let rest = &chars[index + 2..chars.len().min(index + BRACKET_SEARCH_CHARS)];
            let Some(length) = rest.windows(2).position(|pair| pair == [':', ']']) else {
                // bash ignores the `[` of a class that has no closing `:]`, so `[[:]` means `[:]`.
                index += 1;
                continue;
            };
            let name: String = rest[..length].iter().collect();
            ranges.extend(posix_class_ranges(&name)?);
            index += length + 4;
            continue;
        }
        match (chars.get(index + 1), chars.get(index + 2)) {
            (Some('-'), Some(high)) if *high != ']' => {
                ranges.push(ch..=*high);
                index += 3;
            }
            _ => {
                ranges.push(ch..=ch);
                index += 1;
            }
        }
    }
}

#[allow(clippy::single_range_in_vec_init, reason = "these are lists of ranges")]
fn posix_class_ranges(name: &str) -> Option<Vec<RangeInclusive<char>>> {
    Some(match name {
        "digit" => vec!['0'..='9'],
        "lower" => vec!['a'..='z'],
        "upper" => vec!['A'..='Z'],
        "alpha" => vec!['a'..='z', 'A'..='Z'],
        "alnum" => vec!['a'..='z', 'A'..='Z', '0'..='9'],
        "space" => vec![' '..=' ', '\t'..='\r'],
        "blank" => vec![' '..=' ', '\t'..='\t'],
        "xdigit" => vec!['0'..='9', 'a'..='f', 'A'..='F'],
        "punct" => vec!['!'..='/', ':'..='@', '['..='`', '{'..='~'],
        _ => return None,
    })
}
