//! The sample programs: the tutorial's functions, two ways to read a key, common uses of etcd, and
//! the programs for lessons.

/// The file name and source of each sample program.
pub const SAMPLES: &[(&str, &str)] = &[
    ("tutorial.go", include_str!("samples/tutorial.go")),
    ("stale.go", include_str!("samples/stale.go")),
    ("discovery.go", include_str!("samples/discovery.go")),
    ("config.go", include_str!("samples/config.go")),
    ("lock.go", include_str!("samples/lock.go")),
    ("fencing.go", include_str!("samples/fencing.go")),
    ("election.go", include_str!("samples/election.go")),
    ("queue.go", include_str!("samples/queue.go")),
    ("balance.go", include_str!("samples/balance.go")),
];

/// The programs for the lessons about common bugs. Each has a buggy version and a fixed one.
pub const LESSON_PROGRAMS: &[(&str, &str)] = &[
    ("register.go", include_str!("samples/lessons/register.go")),
    (
        "register-fixed.go",
        include_str!("samples/lessons/register-fixed.go"),
    ),
    ("watch.go", include_str!("samples/lessons/watch.go")),
    (
        "watch-fixed.go",
        include_str!("samples/lessons/watch-fixed.go"),
    ),
    ("connect.go", include_str!("samples/lessons/connect.go")),
    (
        "connect-fixed.go",
        include_str!("samples/lessons/connect-fixed.go"),
    ),
    ("restore.go", include_str!("samples/lessons/restore.go")),
    (
        "restore-fixed.go",
        include_str!("samples/lessons/restore-fixed.go"),
    ),
    ("retry.go", include_str!("samples/lessons/retry.go")),
    (
        "retry-fixed.go",
        include_str!("samples/lessons/retry-fixed.go"),
    ),
    ("paging.go", include_str!("samples/lessons/paging.go")),
    (
        "paging-fixed.go",
        include_str!("samples/lessons/paging-fixed.go"),
    ),
];

macro_rules! client_programs {
    ($($name:literal)+) => {
        &[$((
            concat!("client-", $name, ".go"),
            concat!(
                include_str!("samples/client/imports.go"),
                include_str!(concat!("samples/client/", $name, ".go")),
                include_str!("samples/client/shared.go"),
            ),
        )),+]
    };
}

/// The programs of the clientv3 lesson, which share their imports and helper functions.
const CLIENT_PROGRAMS: &[(&str, &str)] = client_programs!(
    "prefix" "status" "timeout" "put" "lease" "get" "history" "delete" "watch" "replay" "events"
    "compacted" "tutorial"
);

/// The program that the learner repairs in the course's Go lesson.
const TASK_PROGRAM: (&str, &str) = ("service.go", include_str!("samples/lessons/service.go"));

/// Returns the file name and source of every program that the editor offers.
pub fn built_in_programs() -> impl Iterator<Item = &'static (&'static str, &'static str)> {
    SAMPLES
        .iter()
        .chain(LESSON_PROGRAMS)
        .chain(CLIENT_PROGRAMS)
        .chain([&TASK_PROGRAM])
}

const CHINESE_TRANSLATIONS: &str = include_str!("samples/chinese.txt");

/// Returns each English comment or string in the built-in programs, paired with its Chinese
/// translation.
fn translation_pairs() -> impl Iterator<Item = (&'static str, &'static str)> {
    let is_text = |line: &&str| !line.is_empty() && !line.starts_with('#');
    let mut lines = CHINESE_TRANSLATIONS.lines().filter(is_text);
    std::iter::from_fn(move || Some((lines.next()?, lines.next()?)))
}

/// Translates the comments and strings of a built-in program into Chinese.
#[must_use]
pub fn translate_sample_to_chinese(program: &str) -> String {
    translation_pairs().fold(program.to_owned(), |program, (english, chinese)| {
        program.replace(english, chinese)
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Highlight, highlight};

    /// Splits a program's tokens into two lists: comments and string literals, and all other code.
    fn split_prose_and_code(program: &str) -> (Vec<&str>, Vec<&str>) {
        let mut offset = 0;
        let pieces = highlight(program).into_iter().map(|(end, color)| {
            let piece = &program[std::mem::replace(&mut offset, end)..end];
            (matches!(color, Highlight::Comment | Highlight::Text), piece)
        });
        let (prose, code): (Vec<_>, Vec<_>) = pieces.partition(|(is_prose, _)| *is_prose);
        let without_flags =
            |pieces: Vec<(bool, _)>| pieces.into_iter().map(|piece| piece.1).collect();
        (without_flags(prose), without_flags(code))
    }

    /// Returns whether the text contains two consecutive lowercase ASCII words.
    fn looks_like_english(text: &str) -> bool {
        let words: Vec<&str> = text.trim_matches('"').split(' ').collect();
        let is_word =
            |word: &&str| word.len() > 1 && word.bytes().all(|byte| byte.is_ascii_lowercase());
        words.windows(2).any(|pair| pair.iter().all(is_word))
    }

    #[test]
    fn chinese_go_samples_translate_all_comments_and_strings_but_no_code() {
        for (name, english) in built_in_programs() {
            let chinese = translate_sample_to_chinese(english);
            let ((_, code), (prose, translated_code)) = (
                split_prose_and_code(english),
                split_prose_and_code(&chinese),
            );
            assert_eq!(code, translated_code, "{name}");
            for text in prose {
                let comment = text.trim_start().starts_with("//");
                let lines = text.lines().filter(|line| !line.trim().is_empty());
                let untranslated =
                    |line: &str| comment && line.is_ascii() || !comment && looks_like_english(line);
                let untranslated: Vec<&str> = lines.filter(|line| untranslated(line)).collect();
                assert!(
                    untranslated.is_empty(),
                    "{name}: chinese.txt lacks {untranslated:?}"
                );
            }
        }
        for (english, _) in translation_pairs() {
            let is_used = built_in_programs().any(|(_, text)| text.contains(english));
            assert!(is_used, "no program says {english}");
        }
    }
}
