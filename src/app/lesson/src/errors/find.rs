//! Searches the error catalog for pasted text: one or more log lines, or part of an error message.
//!
//! Texts are compared as sequences of words. Both sides drop numbers and long IDs, which differ
//! between clusters, and the prefixes that most errors share.

use std::cmp::Reverse;

use super::KnownError;
use units::Arrange;

/// A catalog entry that matches a search text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ErrorMatch<'a> {
    pub error: &'a KnownError,
    /// Whether the text contains the full error message, as opposed to only resembling it.
    pub whole: bool,
}

/// Words that prefix many errors and so do not help to tell them apart.
const NOISE_WORDS: [&str; 6] = ["etcdserver", "mvcc", "error", "rpc", "code", "desc"];

/// Substrings that identify a search query as a pasted error.
const ERROR_MARKERS: [&str; 17] = [
    "etcdserver:",
    "etcdclient:",
    "clientv3:",
    "concurrency:",
    "mvcc:",
    "auth:",
    "membership:",
    "raft:",
    "wal:",
    "snap:",
    "grpc:",
    "tls:",
    "x509:",
    "error:",
    "panic:",
    "error from server",
    "\"level\":",
];

/// The maximum length of a word that contains a digit but is not treated as an ID, such as `x509`
/// or `sha256`.
const MAX_NON_ID_LEN: usize = 6;

/// The maximum number of extra words, such as names and addresses, between two words of an error
/// message.
const MAX_WORD_GAP: usize = 3;

/// The maximum number of words that `…` in a catalog message can match.
const MAX_ELLIPSIS_GAP: usize = 12;

/// The number of consecutive words that a query must share with an error message to count as an
/// approximate match. Other etcd releases often word the rest of a message differently.
const PHRASE_WORDS: usize = 5;

/// The maximum number of words of a query that are searched, since a user may paste a whole log.
const MAX_QUERY_WORDS: usize = 20_000;

/// The maximum query length, in words, for fuzzy matching. Longer queries would resemble too many
/// errors, so they only match full messages and exact phrases.
const MAX_FUZZY_QUERY_WORDS: usize = 120;

/// The maximum number of approximate matches that a search returns.
const MAX_FUZZY_MATCHES: usize = 5;

/// The weighted percentage of either the query or the error message that must match for a fuzzy
/// hit.
const MIN_SIMILARITY_PERCENT: u32 = 60;

/// Returns the catalog errors whose full message appears in `text`, most specific first. If there
/// are none, returns the errors whose message resembles `text`.
pub fn find<'a>(catalog: &'a [KnownError], text: &str) -> Vec<ErrorMatch<'a>> {
    let weights = WordWeights::from_catalog(catalog);
    // In JSON logs, an escaped line break would otherwise join the next word.
    let text = text.replace("\\n", " ").replace("\\t", " ");
    let query: Vec<String> = significant_words(&text).take(MAX_QUERY_WORDS).collect();
    let full_matches = find_full_matches(catalog, &query, &weights);
    if !full_matches.is_empty() {
        return rank_matches(full_matches, true);
    }
    let similarity = |text: &String| {
        let error_words: Vec<String> = significant_words(text).collect();
        let is_short = query.len() <= MAX_FUZZY_QUERY_WORDS;
        let score = if is_short {
            weights.similarity(&error_words, &query)
        } else {
            0
        };
        score.max(weights.shared_phrase_weight(&error_words, &query))
    };
    let best = |error: &KnownError| error.texts.iter().map(similarity).max().unwrap_or_default();
    let mut fuzzy_matches = rank_matches(
        catalog.iter().map(|error| (best(error), error)).collect(),
        false,
    );
    fuzzy_matches.truncate(MAX_FUZZY_MATCHES);
    fuzzy_matches
}

/// Returns whether `text` looks like an error message or a log line, but contains none of the catalog's.
pub fn is_unknown_error(catalog: &[KnownError], text: &str) -> bool {
    let lowercase = text.to_lowercase();
    ERROR_MARKERS
        .iter()
        .any(|marker| lowercase.contains(marker))
        && !find(catalog, text).iter().any(|found| found.whole)
}

/// Sorts errors by descending weight, dropping duplicates and those with zero weight.
fn rank_matches(mut weighted: Vec<(u32, &KnownError)>, whole: bool) -> Vec<ErrorMatch<'_>> {
    weighted.arrange_by_key(|(weight, _)| Reverse(*weight));
    let mut found: Vec<ErrorMatch> = Vec::new();
    for (weight, error) in weighted {
        if weight > 0 && !found.iter().any(|known| known.error.name == error.name) {
            found.push(ErrorMatch { error, whole });
        }
    }
    found
}

/// Returns the errors whose full message occurs in `text`, with their weights. An occurrence inside
/// a longer one does not count: "request timed out, possibly due to connection lost" is not also
/// "request timed out".
fn find_full_matches<'a>(
    catalog: &'a [KnownError],
    text: &[String],
    weights: &WordWeights,
) -> Vec<(u32, &'a KnownError)> {
    let mut spans = Vec::new();
    for error in catalog {
        for message in &error.texts {
            let pattern = parse_pattern(message);
            let weight: u32 = pattern.iter().map(|(_, word)| weights.weight(word)).sum();
            let matches =
                (0..text.len()).filter_map(|at| Some((at, match_end(&pattern, text, at)?)));
            spans.extend(matches.map(|(start, end)| (start, Reverse(end), Reverse(weight), error)));
        }
    }
    spans.arrange_by_key(|&(start, end, weight, _)| (start, end, weight));
    let (mut outermost, mut covered) = (Vec::new(), 0);
    for (_, Reverse(end), Reverse(weight), error) in spans {
        if end > covered {
            covered = end;
            outermost.push((weight, error));
        }
    }
    outermost
}

/// Splits a catalog message into words, each with the maximum number of other words that may
/// precede it.
fn parse_pattern(message: &str) -> Vec<(usize, String)> {
    let parts = message
        .split('…')
        .flat_map(|part| significant_words(part).enumerate());
    let gap = |(index, word)| {
        (
            if index == 0 {
                MAX_ELLIPSIS_GAP
            } else {
                MAX_WORD_GAP
            },
            word,
        )
    };
    parts.map(gap).collect()
}

/// Matches `pattern` against `text` at word index `start`. Returns the index just past the match,
/// or `None` if it does not match.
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

/// Splits `text` into lowercase words, dropping IDs and noise words. Each Chinese character counts
/// as a word.
fn significant_words(text: &str) -> impl Iterator<Item = String> {
    let is_han = |ch: char| ('\u{4e00}'..='\u{9fff}').contains(&ch);
    let parts = text.split(|ch: char| !ch.is_alphanumeric());
    let parts = parts.flat_map(move |part| {
        let han = part.chars().any(is_han);
        let chars = part
            .char_indices()
            .map(|(at, ch)| &part[at..at + ch.len_utf8()]);
        let (one, each) = if han {
            (None, Some(chars))
        } else {
            (Some(part), None)
        };
        one.into_iter().chain(each.into_iter().flatten())
    });
    let is_significant = |word: &String| {
        let digits = word.bytes().filter(u8::is_ascii_digit).count();
        let is_id = digits == word.len() || digits > 0 && word.len() > MAX_NON_ID_LEN;
        !is_id && !NOISE_WORDS.contains(&word.as_str())
    };
    parts.map(str::to_lowercase).filter(is_significant)
}

/// Inverse document frequency weights for the words in the catalog: the fewer errors contain a
/// word, the more it weighs.
struct WordWeights {
    /// Each word with the number of errors that contain it, sorted by word.
    error_counts: Vec<(String, usize)>,
    total_errors: usize,
}

impl WordWeights {
    fn from_catalog(catalog: &[KnownError]) -> Self {
        let mut all = Vec::new();
        for error in catalog {
            let mut error_words: Vec<String> = error
                .texts
                .iter()
                .flat_map(|text| significant_words(text))
                .collect();
            error_words.arrange();
            error_words.dedup();
            all.append(&mut error_words);
        }
        all.arrange();
        let same = all.chunk_by(|one, other| one == other);
        Self {
            error_counts: same.map(|same| (same[0].clone(), same.len())).collect(),
            total_errors: catalog.len(),
        }
    }

    fn weight(&self, word: &str) -> u32 {
        let index = self
            .error_counts
            .binary_search_by(|(entry, _)| entry.as_str().cmp(word));
        let errors = index.map_or(1, |index| self.error_counts[index].1);
        1 + (self.total_errors / errors).max(1).ilog2()
    }

    fn total_weight(&self, words: &[String]) -> u32 {
        words.iter().map(|word| self.weight(word)).sum()
    }

    /// Scores how similar an error message is to `text`, as the sum of the matched percentage of
    /// each. Returns 0 if they are not similar enough.
    fn similarity(&self, error_words: &[String], text: &[String]) -> u32 {
        let common = self.common_subsequence_weight(error_words, text);
        let shares =
            [error_words, text].map(|words| common * 100 / self.total_weight(words).max(1));
        let best = shares.into_iter().max().unwrap_or_default();
        let enough = best >= MIN_SIMILARITY_PERCENT && common > self.weight("");
        if enough { shares.iter().sum() } else { 0 }
    }

    /// Returns the weight of the most distinctive phrase that an error message and `text` have in
    /// common, or 0 if they share no phrase.
    fn shared_phrase_weight(&self, error_words: &[String], text: &[String]) -> u32 {
        let is_in_text =
            |phrase: &&[String]| text.windows(PHRASE_WORDS).any(|part| part == *phrase);
        let shared = error_words.windows(PHRASE_WORDS).filter(is_in_text);
        shared
            .map(|phrase| self.total_weight(phrase))
            .max()
            .unwrap_or_default()
    }

    /// Returns the weight of the heaviest common subsequence of an error message and `text`.
    fn common_subsequence_weight(&self, error_words: &[String], text: &[String]) -> u32 {
        let mut previous_row = vec![0; text.len() + 1];
        for word in error_words {
            let mut row = vec![0];
            for (at, other) in text.iter().enumerate() {
                let with_match = if is_prefix_or_typo(other, word) {
                    previous_row[at] + self.weight(word)
                } else {
                    0
                };
                row.push(with_match.max(previous_row[at + 1]).max(row[at]));
            }
            previous_row = row;
        }
        previous_row.last().copied().unwrap_or_default()
    }
}

/// Returns whether `typed` equals `word`, is a prefix of it, or differs from it by one character.
/// Very short words must match exactly.
fn is_prefix_or_typo(typed: &str, word: &str) -> bool {
    const MIN_FUZZY_LEN: usize = 4;
    if typed == word {
        return true;
    }
    let length = typed.chars().count();
    if length < MIN_FUZZY_LEN {
        return false;
    }
    let same = typed.chars().zip(word.chars());
    let prefix_len = same.take_while(|(one, other)| one == other).count();
    let back = typed.chars().rev().zip(word.chars().rev());
    let suffix_len = back.take_while(|(one, other)| one == other).count();
    let other = word.chars().count();
    prefix_len == length
        || length.abs_diff(other) <= 1 && prefix_len + suffix_len + 1 >= length.max(other)
}

#[cfg(test)]
mod tests {
    use super::{
        super::{TABLE, read},
        *,
    };

    const LOG: &str = r#"{"level":"warn","ts":"2026-03-01T02:14:07.123456Z",
        "caller":"etcdserver/v3_server.go:897","msg":"TEXT","remote-peer":"10.0.0.7:2380"}"#;

    fn matching_error_names(text: &str) -> Vec<String> {
        let catalog = read(TABLE).expect("the error catalog is valid");
        let found = find(&catalog, text).into_iter();
        found.map(|found| found.error.name.clone()).collect()
    }

    #[test]
    fn each_message_ranks_its_own_error_first_alone_and_in_a_log_line() {
        let catalog = read(TABLE).expect("the error catalog is valid");
        for error in &catalog {
            for text in &error.texts {
                let found = matching_error_names(text);
                assert_eq!(found.first(), Some(&error.name), "{text}: {found:?}");
                let log = LOG.replace("TEXT", text);
                assert_eq!(
                    matching_error_names(&log).first(),
                    Some(&error.name),
                    "{log}"
                );
            }
        }
    }

    #[test]
    fn partial_or_misspelled_message_finds_the_error() {
        for (text, name) in [
            ("database space exc", "no-space"),
            ("database spcae exceeded", "no-space"),
            ("space exceeded", "no-space"),
            ("member count unequal", "member-count"),
            ("object has been modified", "object-modified"),
            ("certificate signed by unknown", "unknown-authority"),
            ("数据库空间满了", "no-space"),
        ] {
            let found = matching_error_names(text);
            assert!(found.iter().any(|found| found == name), "{text}: {found:?}");
        }
    }

    #[test]
    fn unrelated_text_matches_no_error() {
        for text in [
            "",
            "   ",
            "hello world",
            "12345",
            "how do I install this",
            "error:",
            "the",
        ] {
            assert_eq!(matching_error_names(text), Vec::<String>::new(), "{text}");
        }
    }
}
