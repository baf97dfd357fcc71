//! Finds what a pasted text is about: a whole line of a log, several of them, or half an error.
//!
//! A text is the row of its words. What differs from cluster to cluster is left out on both sides:
//! numbers, long ids, and what stands before every error.

use std::cmp::Reverse;

use super::KnownError;

/// An error that a text may be about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Found<'a> {
    pub error: &'a KnownError,
    /// Whether it stands there whole.
    pub whole: bool,
}

/// Words that stand before many errors and tell none from another.
const NOISE: [&str; 6] = ["etcdserver", "mvcc", "error", "rpc", "code", "desc"];

/// Letters of a word with a digit in it that is no id: `x509`, `sha256`.
const PLAIN_LETTERS: usize = 6;

/// Words that may stand between two of an error's own: names and addresses.
const GAP: usize = 3;

/// Words that `…` in an error's text may stand for.
const ELLIPSIS_GAP: usize = 12;

/// This many consecutive words of an error identify it, whatever surrounds them. Other releases
/// often word the rest of a message differently.
const PHRASE_WORDS: usize = 5;

/// Words that are looked at; a log can be pasted whole.
const WORDS_MAX: usize = 20_000;

/// In longer texts only whole errors and phrases are found: everything is a little like something there.
const NEAR_WORDS_MAX: usize = 120;

/// Errors that are only like the text, at most.
const NEAR_MAX: usize = 5;

/// Of what is sought or of an error, so much has to be alike, in hundredths.
const NEAR_SHARE: u32 = 60;

/// Finds the errors that a text contains, the most specific first. If it contains none in full,
/// returns those that it resembles.
pub fn find<'a>(table: &'a [KnownError], text: &str) -> Vec<Found<'a>> {
    let rarity = Rarity::of(table);
    // In JSON logs, an escaped line break would otherwise join the next word.
    let text = text.replace("\\n", " ").replace("\\t", " ");
    let sought: Vec<String> = words(&text).take(WORDS_MAX).collect();
    let whole = contained(table, &sought, &rarity);
    if !whole.is_empty() {
        return ranked(whole, true);
    }
    let likeness = |text: &String| {
        let own: Vec<String> = words(text).collect();
        let is_short = sought.len() <= NEAR_WORDS_MAX;
        let alike = if is_short {
            rarity.likeness(&own, &sought)
        } else {
            0
        };
        alike.max(rarity.shared_phrase(&own, &sought))
    };
    let best = |error: &KnownError| error.texts.iter().map(likeness).max().unwrap_or_default();
    let mut near = ranked(
        table.iter().map(|error| (best(error), error)).collect(),
        false,
    );
    near.truncate(NEAR_MAX);
    near
}

/// Orders errors by weight, and drops those that have none.
fn ranked(mut weighted: Vec<(u32, &KnownError)>, whole: bool) -> Vec<Found<'_>> {
    weighted.sort_by_key(|(weight, _)| Reverse(*weight));
    let mut found: Vec<Found> = Vec::new();
    for (weight, error) in weighted {
        if weight > 0 && !found.iter().any(|known| known.error.name == error.name) {
            found.push(Found { error, whole });
        }
    }
    found
}

/// The errors that occur in a text, with their weights. An occurrence inside a longer one does not
/// count: "request timed out, possibly due to connection lost" is not also "request timed out".
fn contained<'a>(
    table: &'a [KnownError],
    text: &[String],
    rarity: &Rarity,
) -> Vec<(u32, &'a KnownError)> {
    let mut spans = Vec::new();
    for error in table {
        for message in &error.texts {
            let pattern = pattern(message);
            let weight: u32 = pattern.iter().map(|(_, word)| rarity.weight(word)).sum();
            let matches =
                (0..text.len()).filter_map(|at| Some((at, match_end(&pattern, text, at)?)));
            spans.extend(matches.map(|(start, end)| (start, Reverse(end), Reverse(weight), error)));
        }
    }
    spans.sort_by_key(|&(start, end, weight, _)| (start, end, weight));
    let (mut outermost, mut covered) = (Vec::new(), 0);
    for (_, Reverse(end), Reverse(weight), error) in spans {
        if end > covered {
            covered = end;
            outermost.push((weight, error));
        }
    }
    outermost
}

/// The words of a message, each with the number of other words that may come before it.
fn pattern(message: &str) -> Vec<(usize, String)> {
    let parts = message.split('…').flat_map(|part| words(part).enumerate());
    let gap = |(index, word)| (if index == 0 { ELLIPSIS_GAP } else { GAP }, word);
    parts.map(gap).collect()
}

/// Where a pattern ends if its first word matches the text at `start`.
fn match_end(pattern: &[(usize, String)], text: &[String], start: usize) -> Option<usize> {
    let ((_, word), rest) = pattern.split_first()?;
    if text.get(start) != Some(word) {
        return None;
    }
    let Some((gap, _)) = rest.first() else {
        return Some(start + 1);
    };
    (start + 1..=start + 1 + gap).find_map(|next| match_end(rest, text, next))
}

/// The telling words of a text, in small letters; a Chinese character is a word.
fn words(text: &str) -> impl Iterator<Item = String> {
    let is_han = |letter: char| ('\u{4e00}'..='\u{9fff}').contains(&letter);
    let parts = text.split(|letter: char| !letter.is_alphanumeric());
    let parts = parts.flat_map(move |part| {
        let han = part.chars().any(is_han);
        let letters = part
            .char_indices()
            .map(|(at, letter)| &part[at..at + letter.len_utf8()]);
        let (one, each) = if han {
            (None, Some(letters))
        } else {
            (Some(part), None)
        };
        one.into_iter().chain(each.into_iter().flatten())
    });
    let tells = |word: &String| {
        let digits = word.bytes().filter(u8::is_ascii_digit).count();
        let is_id = digits == word.len() || digits > 0 && word.len() > PLAIN_LETTERS;
        !is_id && !NOISE.contains(&word.as_str())
    };
    parts.map(str::to_lowercase).filter(tells)
}

/// How much each word of the table tells: the fewer errors have it, the more.
struct Rarity {
    /// Each word with the number of errors that have it, in their order.
    words: Vec<(String, usize)>,
    errors: usize,
}

impl Rarity {
    fn of(table: &[KnownError]) -> Self {
        let mut all = Vec::new();
        for error in table {
            let mut own: Vec<String> = error.texts.iter().flat_map(|text| words(text)).collect();
            own.sort_unstable();
            own.dedup();
            all.append(&mut own);
        }
        all.sort_unstable();
        let same = all.chunk_by(|one, other| one == other);
        Self {
            words: same.map(|same| (same[0].clone(), same.len())).collect(),
            errors: table.len(),
        }
    }

    fn weight(&self, word: &str) -> u32 {
        let place = self
            .words
            .binary_search_by(|(own, _)| own.as_str().cmp(word));
        let errors = place.map_or(1, |place| self.words[place].1);
        1 + (self.errors / errors).max(1).ilog2()
    }

    fn sum(&self, words: &[String]) -> u32 {
        words.iter().map(|word| self.weight(word)).sum()
    }

    /// How much an error is like a text, in hundredths; 0 where it is not enough.
    fn likeness(&self, own: &[String], text: &[String]) -> u32 {
        let common = self.common(own, text);
        let shares = [own, text].map(|words| common * 100 / self.sum(words).max(1));
        let most = shares.into_iter().max().unwrap_or_default();
        let enough = most >= NEAR_SHARE && common > self.weight("");
        if enough { shares.iter().sum() } else { 0 }
    }

    /// The weight of the most specific phrase of an error that a text contains, or 0.
    fn shared_phrase(&self, own: &[String], text: &[String]) -> u32 {
        let is_in_text =
            |phrase: &&[String]| text.windows(PHRASE_WORDS).any(|part| part == *phrase);
        let shared = own.windows(PHRASE_WORDS).filter(is_in_text);
        shared
            .map(|phrase| self.sum(phrase))
            .max()
            .unwrap_or_default()
    }

    /// What the words tell that two rows have in common, in their order.
    fn common(&self, own: &[String], text: &[String]) -> u32 {
        let mut before = vec![0; text.len() + 1];
        for word in own {
            let mut now = vec![0];
            for (at, other) in text.iter().enumerate() {
                let both = if is_alike(other, word) {
                    before[at] + self.weight(word)
                } else {
                    0
                };
                now.push(both.max(before[at + 1]).max(now[at]));
            }
            before = now;
        }
        before.last().copied().unwrap_or_default()
    }
}

/// Whether somebody may mean a word: it is cut off, or has one wrong letter.
fn is_alike(typed: &str, word: &str) -> bool {
    const CUT_MIN: usize = 4;
    if typed == word {
        return true;
    }
    let length = typed.chars().count();
    if length < CUT_MIN {
        return false;
    }
    let same = typed.chars().zip(word.chars());
    let begin = same.take_while(|(one, other)| one == other).count();
    let back = typed.chars().rev().zip(word.chars().rev());
    let end = back.take_while(|(one, other)| one == other).count();
    let other = word.chars().count();
    begin == length || length.abs_diff(other) <= 1 && begin + end + 1 >= length.max(other)
}

#[cfg(test)]
mod tests {
    use super::{
        super::{TABLE, read},
        *,
    };

    const LOG: &str = r#"{"level":"warn","ts":"2026-03-01T02:14:07.123456Z",
        "caller":"etcdserver/v3_server.go:897","msg":"TEXT","remote-peer":"10.0.0.7:2380"}"#;

    fn names(text: &str) -> Vec<String> {
        let table = read(TABLE).expect("the table can be read");
        let found = find(&table, text).into_iter();
        found.map(|found| found.error.name.clone()).collect()
    }

    #[test]
    fn each_error_finds_itself_alone_in_a_log_and_by_half() {
        let table = read(TABLE).expect("the table can be read");
        for error in &table {
            for text in &error.texts {
                let found = names(text);
                assert_eq!(found.first(), Some(&error.name), "{text}: {found:?}");
                let log = LOG.replace("TEXT", text);
                assert_eq!(names(&log).first(), Some(&error.name), "{log}");
            }
        }
    }

    #[test]
    fn half_an_error_and_a_wrong_letter_are_enough() {
        for (text, name) in [
            ("database space exc", "no-space"),
            ("database spcae exceeded", "no-space"),
            ("space exceeded", "no-space"),
            ("member count unequal", "member-count"),
            ("object has been modified", "object-modified"),
            ("certificate signed by unknown", "unknown-authority"),
            ("数据库空间满了", "no-space"),
        ] {
            let found = names(text);
            assert!(found.iter().any(|found| found == name), "{text}: {found:?}");
        }
    }

    #[test]
    fn what_is_no_error_finds_nothing() {
        for text in [
            "",
            "   ",
            "hello world",
            "12345",
            "how do I install this",
            "error:",
            "the",
        ] {
            assert_eq!(names(text), Vec::<String>::new(), "{text}");
        }
    }
}
