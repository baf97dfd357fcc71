//! A pattern whose groups can be told: what sed, awk and jq look for, and `=~` of a shell.

use std::ops::Range;

use super::{
    pattern::{Pattern, Style},
    perl,
    syntax::parse,
};

/// Where each group stands, the whole match first.
pub(crate) type Groups = Vec<Option<Range<usize>>>;

/// A pattern, and the names of its groups.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Regex {
    pattern: Pattern,
    names: Vec<Option<String>>,
    /// The first way counts, not the longest.
    perl: bool,
}

/// The groups of the first match of an extended pattern, leftmost and longest as POSIX has it. The
/// first is the whole match; one that took no part is none. The error is grep's.
pub fn captures(pattern: &[u8], text: &[u8]) -> Result<Option<Groups>, &'static str> {
    let style = Style {
        extended: true,
        ..Style::default()
    };
    let regex = Regex::of(pattern, style)?;
    Ok(regex.find(text, 0).map(|range| regex.groups(text, range)))
}

impl Regex {
    /// Reads an extended pattern.
    pub(crate) fn new(text: &[u8]) -> Result<Self, &'static str> {
        let style = Style {
            extended: true,
            ..Style::default()
        };
        Self::of(text, style)
    }

    /// Reads a basic pattern.
    pub(crate) fn basic(text: &[u8]) -> Result<Self, &'static str> {
        Self::of(text, Style::default())
    }

    pub(super) fn of(text: &[u8], style: Style) -> Result<Self, &'static str> {
        Ok(Self {
            pattern: Pattern::of(&parse(text, style, &mut Vec::new())?)?,
            names: Vec::new(),
            perl: false,
        })
    }

    /// Reads a pattern whose `^` and `$` stand at each newline too.
    pub(super) fn by_lines(text: &[u8], style: Style) -> Result<Self, &'static str> {
        let node = parse(text, style, &mut Vec::new())?;
        Ok(Self {
            pattern: Pattern::of(&node.by_lines())?,
            names: Vec::new(),
            perl: false,
        })
    }

    /// Reads a pattern with Perl's signs, and letters such as `ix` that say how it is meant.
    pub(crate) fn perl(text: &str, flags: &str) -> Result<Self, &'static str> {
        let (node, names) = perl::parse(text, flags)?;
        Ok(Self {
            pattern: Pattern::of(&node)?,
            names,
            perl: true,
        })
    }

    /// The names of the groups.
    pub(crate) fn names(&self) -> &[Option<String>] {
        &self.names
    }

    /// How many groups it has.
    pub(super) const fn count(&self) -> usize {
        self.pattern.groups()
    }

    /// The first match that begins at `from` or later.
    pub(crate) fn find(&self, text: &[u8], from: usize) -> Option<(usize, usize)> {
        self.pattern.find(text, from)
    }

    /// What the groups of a match took, the whole match first.
    pub(crate) fn groups(&self, text: &[u8], (start, end): (usize, usize)) -> Groups {
        let end = (!self.perl).then_some(end);
        let found = self.pattern.groups_of(text, start, end);
        let (end, slots) = found.unwrap_or((end.unwrap_or(start), Vec::new()));
        let mut groups = vec![Some(start..end)];
        groups.extend((0..self.pattern.groups()).map(|group| {
            let (from, to) = (*slots.get(2 * group)?, *slots.get(2 * group + 1)?);
            (from <= to && to != usize::MAX).then_some(from..to)
        }));
        groups
    }
}

#[cfg(test)]
mod tests {
    use std::{sync::mpsc, thread, time::Duration};

    use super::captures;

    fn told(pattern: &str, text: &str) -> String {
        let found = captures(pattern.as_bytes(), text.as_bytes());
        match found {
            Err(why) => why.to_owned(),
            Ok(None) => "none".to_owned(),
            Ok(Some(groups)) => {
                let text = |range: &Option<std::ops::Range<usize>>| {
                    range
                        .clone()
                        .map_or("-".to_owned(), |range| text[range].to_owned())
                };
                groups.iter().map(text).collect::<Vec<_>>().join("|")
            }
        }
    }

    /// What bash has in `BASH_REMATCH`.
    #[test]
    fn groups_are_those_of_bash() {
        for (pattern, text, wanted) in [
            ("^(b|c)$", "a", "none"),
            ("^(b|c)$", "b", "b|b"),
            ("(a|ab|abc)(.*)", "abcd", "abcd|a|bcd"),
            ("(a|ab)(c|bcd)", "abcd", "abcd|a|bcd"),
            ("((a)|(b))*", "abab", "abab|b|a|b"),
            ("(a?)(ab)?", "ab", "ab||ab"),
            ("(a|aa)(a|ab|b)?", "aab", "aab|a|ab"),
            ("(a*)+", "aa", "aa|aa"),
            ("(x)?(é.)", "-éü-", "éü|-|éü"),
            (r"(.)\1", "abccd", "cc|c"),
            ("(", "a", "Unmatched ( or \\("),
            (r"(a)\2", "a", "Invalid back reference"),
        ] {
            assert_eq!(told(pattern, text), wanted, "{pattern} {text}");
        }
    }

    /// A backtracking matcher needs about 2^3000 steps for each of these patterns.
    #[test]
    #[expect(
        clippy::disallowed_methods,
        reason = "a watchdog thread turns a hang into a failure"
    )]
    fn patterns_with_catastrophic_backtracking_finish() {
        let (sender, receiver) = mpsc::channel();
        thread::spawn(move || {
            let text = "a".repeat(3_000);
            let patterns = [
                "(a*)*b",
                "(a|a)*b",
                "(a|aa)+$",
                "(a?){50}(a){50}",
                r"(a*)*\1b",
            ];
            sender.send(patterns.map(|pattern| {
                let groups = captures(pattern.as_bytes(), text.as_bytes());
                groups.expect("the pattern is valid")?.swap_remove(0)
            }))
        });
        let matches = receiver.recv_timeout(Duration::from_secs(60));
        assert_eq!(
            matches,
            Ok([None, None, Some(0..3_000), Some(0..100), None])
        );
    }
}
