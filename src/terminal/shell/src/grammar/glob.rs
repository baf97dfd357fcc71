//! Patterns with `*`, `?`, `[…]` and `@(…)`, as `case`, `${X%…}` and the names of files have them.
//! Without groups their time grows with the text times the pattern, whatever both hold.

use std::{collections::BTreeSet, ops::RangeInclusive};

use super::Field;

/// One part of a pattern.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Part {
    Letter(char),
    /// `?`
    One,
    /// `*`
    Many,
    /// `[a-z]`, or with `!` all others.
    Of(bool, Vec<RangeInclusive<char>>),
    /// `@(a|b)`: its sign, and what may stand there.
    Group(char, Vec<Glob>),
}

/// A pattern, read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Glob {
    parts: Vec<Part>,
}

impl Glob {
    pub fn new(field: &Field) -> Self {
        let text = String::from_utf8_lossy(&field.text);
        let (mut parts, mut rest) = (Vec::new(), text.char_indices());
        while let Some((at, letter)) = rest.next() {
            let sign = field.signs.binary_search(&at).is_ok();
            let opens = text[at + letter.len_utf8()..].starts_with('(');
            if opens
                && "?*+@!".contains(letter)
                && field.signs.binary_search(&(at + 1)).is_ok()
                && let Some((count, choices)) = choices(&text, at + 2, &field.signs)
            {
                parts.push(Part::Group(letter, choices));
                rest.nth(count);
                continue;
            }
            parts.push(match letter {
                '*' if sign => Part::Many,
                '?' if sign => Part::One,
                '[' if sign => match set(&text[at..]) {
                    Some((count, part)) => {
                        // The bracket itself is taken.
                        rest.nth(count - 2);
                        part
                    }
                    None => Part::Letter('['),
                },
                letter => Part::Letter(letter),
            });
        }
        Self { parts }
    }

    /// Whether it may fit any length.
    pub fn is_open(&self) -> bool {
        self.parts.contains(&Part::Many) || self.has_groups()
    }

    fn has_groups(&self) -> bool {
        self.parts
            .iter()
            .any(|part| matches!(part, Part::Group(..)))
    }

    /// Where it may end that begins at one of these letters.
    fn ends(&self, text: &[char], from: BTreeSet<usize>) -> BTreeSet<usize> {
        let mut now = from;
        for part in &self.parts {
            now = match part {
                Part::Many => match now.first() {
                    Some(first) => (*first..=text.len()).collect(),
                    None => now,
                },
                Part::Group(sign, choices) => group(*sign, choices, text, &now),
                part => {
                    let fits = |at: &usize| text.get(*at).is_some_and(|letter| part.is(*letter));
                    now.into_iter().filter(fits).map(|at| at + 1).collect()
                }
            };
        }
        now
    }

    /// The same as [`Self::cut`] for patterns with groups.
    fn cut_groups(&self, text: &str, end: bool, longest: bool) -> Option<usize> {
        let letters: Vec<char> = text.chars().collect();
        let bytes = |part: &[char]| part.iter().map(|letter| letter.len_utf8()).sum();
        if !end {
            let ends = self.ends(&letters, BTreeSet::from([0]));
            let found = if longest { ends.last() } else { ends.first() };
            return found.map(|at| bytes(&letters[..*at]));
        }
        let reaches = |at: &usize| {
            self.ends(&letters, BTreeSet::from([*at]))
                .contains(&letters.len())
        };
        let mut places = 0..=letters.len();
        let found = if longest {
            places.find(reaches)
        } else {
            places.rfind(reaches)
        };
        found.map(|at| bytes(&letters[at..]))
    }

    /// Whether it fits all of a text.
    pub fn fits(&self, text: &[u8]) -> bool {
        let text = String::from_utf8_lossy(text);
        if self.has_groups() {
            let letters: Vec<char> = text.chars().collect();
            return self
                .ends(&letters, BTreeSet::from([0]))
                .contains(&letters.len());
        }
        let mut last = None;
        self.go(text.chars(), false, &mut |length| {
            last = Some(length);
            true
        });
        last == Some(text.len())
    }

    /// How much of a text it fits, at its beginning or its end: the most or the least.
    pub fn cut(&self, text: &str, end: bool, longest: bool) -> Option<usize> {
        if self.has_groups() {
            return self.cut_groups(text, end, longest);
        }
        let mut found = None;
        let mut note = |length| {
            found = Some(length);
            longest
        };
        if end {
            self.go(text.chars().rev(), true, &mut note);
        } else {
            self.go(text.chars(), false, &mut note);
        }
        found
    }

    /// Tells each length that fits, the least first, for as long as that is wanted.
    fn go(
        &self,
        mut text: impl Iterator<Item = char>,
        turned: bool,
        note: &mut dyn FnMut(usize) -> bool,
    ) {
        let count = self.parts.len();
        let part = |at: usize| &self.parts[if turned { count - 1 - at } else { at }];
        // The parts that may come next; the last place is the end.
        let mut now = vec![false; count + 1];
        now[0] = true;
        let mut length = 0;
        loop {
            for at in 0..count {
                if now[at] && *part(at) == Part::Many {
                    now[at + 1] = true;
                }
            }
            if now[count] && !note(length) {
                return;
            }
            let Some(letter) = text.next().filter(|_| now.contains(&true)) else {
                return;
            };
            length += letter.len_utf8();
            let mut next = vec![false; count + 1];
            for at in (0..count).filter(|at| now[*at]) {
                match part(at) {
                    Part::Many => next[at] = true,
                    part if part.is(letter) => next[at + 1] = true,
                    _ => {}
                }
            }
            now = next;
        }
    }
}

impl Part {
    fn is(&self, letter: char) -> bool {
        match self {
            Self::Letter(own) => *own == letter,
            Self::One | Self::Many => true,
            Self::Group(..) => false,
            Self::Of(not, ranges) => ranges.iter().any(|range| range.contains(&letter)) != *not,
        }
    }
}

/// Where a group may end that begins at one of these letters.
fn group(sign: char, choices: &[Glob], text: &[char], from: &BTreeSet<usize>) -> BTreeSet<usize> {
    let once = |from: &BTreeSet<usize>| -> BTreeSet<usize> {
        choices
            .iter()
            .flat_map(|choice| choice.ends(text, from.clone()))
            .collect()
    };
    if sign == '!' {
        let others = from.iter().flat_map(|at| {
            let taken = once(&BTreeSet::from([*at]));
            (*at..=text.len()).filter(move |end| !taken.contains(end))
        });
        return others.collect();
    }
    let mut found = once(from);
    if "*+".contains(sign) {
        let mut new = found.clone();
        while !new.is_empty() {
            new = once(&new).difference(&found).copied().collect();
            found.extend(&new);
        }
    }
    if "?*".contains(sign) {
        found.extend(from);
    }
    found
}

/// What stands between the brackets of a group, and how many letters that and both brackets take.
fn choices(text: &str, from: usize, signs: &[usize]) -> Option<(usize, Vec<Glob>)> {
    let (mut depth, mut begin, mut found) = (0_usize, from, Vec::new());
    for (at, letter) in text[from..].char_indices() {
        let at = from + at;
        let ends = depth == 0 && matches!(letter, '|' | ')');
        match letter {
            '(' => depth += 1,
            ')' => depth = depth.saturating_sub(1),
            _ => {}
        }
        if ends {
            let own = signs.iter().filter(|sign| (begin..at).contains(*sign));
            found.push(Glob::new(&Field {
                text: text.as_bytes()[begin..at].to_vec(),
                signs: own.map(|sign| sign - begin).collect(),
            }));
            begin = at + 1;
            if letter == ')' {
                return Some((text[from..=at].chars().count(), found));
            }
        }
    }
    None
}

/// `[a-z]` at the beginning of a text, and how many letters it has.
fn set(text: &str) -> Option<(usize, Part)> {
    let letters: Vec<char> = text.chars().take(1_000).collect();
    let not = matches!(letters.get(1), Some('!' | '^'));
    let first = 1 + usize::from(not);
    let (mut at, mut ranges) = (first, Vec::new());
    loop {
        let letter = *letters.get(at)?;
        if letter == ']' && at > first {
            return Some((at + 1, Part::Of(not, ranges)));
        }
        if letters[at..].starts_with(&['[', ':']) {
            let length = letters[at..]
                .windows(2)
                .position(|letter| letter == [':', ']'])?;
            let name: String = letters[at + 2..at + length].iter().collect();
            ranges.extend(class(&name)?);
            at += length + 2;
            continue;
        }
        match (letters.get(at + 1), letters.get(at + 2)) {
            (Some('-'), Some(high)) if *high != ']' => {
                ranges.push(letter..=*high);
                at += 3;
            }
            _ => {
                ranges.push(letter..=letter);
                at += 1;
            }
        }
    }
}

fn class(name: &str) -> Option<Vec<RangeInclusive<char>>> {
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
