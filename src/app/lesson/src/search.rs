//! The catalog's full-text search over lessons, short answers and errors, in both languages at
//! once.
//!
//! The build writes the index as a text file, which the app fetches at the first search. With about
//! sixty documents, scanning them all is fast enough. The build's page tool includes this file, so
//! it may use only the `text`, `answers` and `errors` modules.

use super::{Answer, Lesson, Text};
use crate::errors::{KnownError, find};
use units::Arrange;

/// The number of leading characters of a query that are used. A user may paste a whole log.
const QUERY_CHARS_MAX: usize = 400;
/// The length above which a query that contains a known error is treated as a pasted log, whose
/// other words are ignored.
const QUESTION_BYTES_MAX: usize = 120;
const HITS_MAX: usize = 8;
/// A hit must reach this percentage of the best hit's score.
const SCORE_PERCENT_MIN: u64 = 30;

const STOP_WORDS: &str = "a an and are at be but by can do does doesn for from how i if in is it \
    its me my no not of on or s t than that the then though to was what when where which why with";
const CHINESE_STOP_WORDS: &str =
    "为什么 怎么样 怎么办 是不是 会不会 能不能 什么 怎么 怎样 如何 可以 我的 吗 呢 的 了 是 我";

/// A search result: the name of a lesson, a short answer or a known error.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Hit {
    Lesson(String),
    Answer(String),
    Error(String),
}

/// Builds the text of the search index. Each lesson or answer gets one lowercase line with these
/// tab-separated fields: kind, name, title, keywords and body.
pub fn search_index(lessons: &[Lesson], answers: &[Answer]) -> String {
    let line = |kind: &str, name: &str, title: &Text, keywords: &str, body: Vec<&Text>| {
        let both = |text: &Text| format!("{} {} ", text.en, text.zh).replace(['*', '`'], "");
        let body: String = body.into_iter().map(both).collect();
        let fields = [kind, name, &both(title), keywords, &body];
        fields
            .map(|field| field.replace('\t', " ").to_lowercase())
            .join("\t")
            + "\n"
    };
    let lessons = lessons.iter().map(|lesson| {
        let steps = lesson.steps.iter().flat_map(|step| {
            let question = step.question.iter().map(|question| &question.text);
            question
                .chain([&step.title])
                .chain(&step.says)
                .chain(&step.then)
        });
        let body = steps.chain([&lesson.about]).chain(&lesson.recap).collect();
        line(
            "lesson",
            &lesson.name,
            &lesson.title,
            &lesson.keywords,
            body,
        )
    });
    let answers = answers.iter().map(|answer| {
        let body = answer.says.iter().collect();
        line(
            "answer",
            &answer.name,
            &answer.title,
            &answer.keywords,
            body,
        )
    });
    lessons.chain(answers).collect()
}

/// Searches an index that [`search_index`] wrote, and the error catalog. The best hit comes first.
pub fn search(index: &str, errors: &[KnownError], query: &str) -> Vec<Hit> {
    let found = find(errors, query);
    let exact = found.first().filter(|found| found.whole);
    let mut documents = match exact {
        Some(exact) if query.len() > QUESTION_BYTES_MAX => {
            vec![Hit::Lesson(exact.error.lesson.clone())]
        }
        _ => search_documents(index, query),
    }
    .into_iter();
    let mut errors = found
        .iter()
        .map(|found| Hit::Error(found.error.name.clone()));
    let mut hits = Vec::from_iter(exact.and_then(|_| errors.next()));
    hits.extend(documents.by_ref().take(3 - hits.len()));
    hits.extend(errors.chain(documents));
    hits
}

fn search_documents(index: &str, query: &str) -> Vec<Hit> {
    let query = query
        .chars()
        .take(QUERY_CHARS_MAX)
        .collect::<String>()
        .to_lowercase();
    let documents: Vec<Document<'_>> = index.lines().filter_map(Document::parse).collect();
    let mut scores = vec![0; documents.len()];
    for term in query_terms(&query) {
        let weights: Vec<u64> = documents
            .iter()
            .map(|document| document.term_weight(&term))
            .collect();
        let rarity = inverse_document_frequency(
            weights.iter().filter(|weight| **weight > 0).count(),
            documents.len(),
        );
        for (score, weight) in scores.iter_mut().zip(weights) {
            *score += weight * rarity;
        }
    }
    let scored = scores.into_iter().zip(&documents);
    let scored = scored
        .map(|(score, document)| (score + score * document.phrase_bonus(&query) / 4, document));
    let mut scored: Vec<_> = scored.filter(|(score, _)| *score > 0).collect();
    scored.arrange_by_key(|(score, _)| std::cmp::Reverse(*score));
    let min_score = scored
        .first()
        .map_or(0, |(best, _)| best * SCORE_PERCENT_MIN / 100);
    let good = scored.into_iter().filter(|(score, _)| *score >= min_score);
    good.take(HITS_MAX)
        .map(|(_, document)| document.to_hit())
        .collect()
}

/// The inverse document frequency of a term that is in `matching` of `all` documents.
fn inverse_document_frequency(matching: usize, all: usize) -> u64 {
    u64::from((all * all / (matching * matching).max(1)).max(1).ilog2()) + 1
}

struct Document<'a> {
    kind: &'a str,
    name: &'a str,
    title: &'a str,
    keywords: &'a str,
    body: &'a str,
}

impl<'a> Document<'a> {
    fn parse(line: &'a str) -> Option<Self> {
        let mut fields = line.split('\t');
        Some(Self {
            kind: fields.next()?,
            name: fields.next()?,
            title: fields.next()?,
            keywords: fields.next()?,
            body: fields.next()?,
        })
    }

    fn to_hit(&self) -> Hit {
        match self.kind {
            "answer" => Hit::Answer(self.name.to_owned()),
            _ => Hit::Lesson(self.name.to_owned()),
        }
    }

    /// Scores how relevant the document is to `term`. A match in the title or keywords counts more
    /// than one in the body.
    fn term_weight(&self, term: &str) -> u64 {
        let count = |field: &str, limit: usize| {
            let starts_word = |(at, _): &(usize, &str)| {
                !term.is_ascii()
                    || !field[..*at].ends_with(|before: char| before.is_ascii_alphanumeric())
            };
            field
                .match_indices(term)
                .filter(starts_word)
                .take(limit)
                .count() as u64
        };
        6 * count(self.title, 1) + 6 * count(self.keywords, 1) + count(self.body, 3)
    }

    /// Returns a bonus for whole-phrase matches: when the query contains one of the document's
    /// longer keywords, or the document's title contains the query.
    fn phrase_bonus(&self, query: &str) -> u64 {
        let keywords = self.keywords.split([',', '，']).map(str::trim);
        let whole = keywords.filter(|keyword| keyword.len() > 5 && query.contains(keyword));
        let is_title = query.trim().len() > 5 && self.title.contains(query.trim());
        whole.take(2).count() as u64 + 4 * u64::from(is_title)
    }
}

/// Splits a lowercase query into English word stems and pairs of Chinese characters. A term matches
/// the beginning of a word, so results appear while a word is being typed.
fn query_terms(query: &str) -> Vec<String> {
    let words = query.split(|ch: char| !ch.is_ascii_alphanumeric() && ch != '_');
    let words =
        words.filter(|word| !word.is_empty() && !STOP_WORDS.split(' ').any(|stop| stop == *word));
    let mut terms: Vec<String> = words.map(|word| stem(word).to_owned()).collect();
    let stop_words = CHINESE_STOP_WORDS.split(' ');
    let chinese = stop_words.fold(query.to_owned(), |query, stop| query.replace(stop, " "));
    for run in chinese.split(|ch: char| ch.is_ascii() || !ch.is_alphabetic()) {
        let chars: Vec<char> = run.chars().collect();
        terms.extend(
            chars
                .windows(chars.len().clamp(1, 2))
                .map(String::from_iter),
        );
    }
    terms.arrange();
    terms.dedup();
    terms
}

fn stem(word: &str) -> &str {
    let mut stems = ["ing", "ed", "es", "s", "e"]
        .iter()
        .filter_map(|ending| word.strip_suffix(ending));
    stems.find(|stem| stem.len() >= 3).unwrap_or(word)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_query_becomes_stems_and_character_pairs() {
        assert_eq!(
            query_terms("why are my leases expiring?"),
            ["expir", "leas"]
        );
        assert_eq!(
            query_terms("为什么watch收不到的锁"),
            ["watch", "不到", "收不", "锁"]
        );
    }

    #[test]
    fn a_title_outweighs_the_body_and_terms_match_only_at_word_starts() {
        let index = "lesson\tbody\tother\t\tlock lock lock\nanswer\ttitle\tlock\t\t\nlesson\tnone\tclock\t\tblock\n";
        let expected = [
            Hit::Answer("title".to_owned()),
            Hit::Lesson("body".to_owned()),
        ];
        assert_eq!(search(index, &[], "Locks"), expected);
        assert_eq!(search(index, &[], " ?! "), []);
    }
}
