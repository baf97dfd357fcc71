//! The items in browser storage that belong to the student at this computer, apart from their progress:
//! attempts at homework, puzzles and lab sheets, their name, and the prompt's history.

use crate::{homework, screens::puzzle};
use lesson::puzzle::LEVELS;
use ui_base::platform::storage::Key;
use units::StateHash;

/// A storage item's name without `etcdscope.`, and its text.
pub(super) type Record = (String, String);

/// Starts the homework keys under which release `f0e717eb` set a student's work aside. `HASH/` follows, where
/// `HASH` is that of their name, and then `homework/NAME`, `sheet/NAME` or `id/`.
const SET_ASIDE_MARK: char = '@';

/// Returns the key of a record, or `None` if a student's file may not contain such an item.
fn key_of(name: &str) -> Option<Key<'_>> {
    Some(match name.split_once('.').unwrap_or((name, "")) {
        ("homework", name) if !name.starts_with(SET_ASIDE_MARK) => Key::Homework(name),
        ("sheet", name) => Key::Sheet(name),
        // The built-in puzzles' practice records are part of the progress.
        ("puzzle", name)
            if !name.starts_with("presented.") && LEVELS.iter().all(|level| level.name != name) =>
        {
            Key::Puzzle(name)
        }
        ("student", "") => Key::StudentName,
        ("student-id", "") => Key::StudentId,
        ("history", "") => Key::CommandHistory,
        ("last-lesson", "") => Key::LastLesson,
        _ => return None,
    })
}

pub(super) fn load() -> Vec<Record> {
    let mut names = ["student", "student-id", "history", "last-lesson"]
        .map(str::to_owned)
        .to_vec();
    for (stem, key) in [
        ("homework", Key::Homework("")),
        ("sheet", Key::Sheet("")),
        ("puzzle", Key::Puzzle("")),
    ] {
        names.extend(key.suffixes().iter().map(|name| format!("{stem}.{name}")));
    }
    units::Arrange::arrange_by_key(&mut names[..], String::clone);
    names.dedup();
    let record = |name: String| Some(key_of(&name)?.text()).zip(Some(name));
    let records = names.into_iter().filter_map(record);
    records
        .filter_map(|(text, name)| (!text.is_empty()).then_some((name, text)))
        .collect()
}

/// Deletes the records, and the boards and stars of all puzzles.
pub(super) fn clear() {
    for (name, _) in load() {
        key_of(&name).into_iter().for_each(Key::remove);
    }
    for name in Key::Puzzle("").suffixes() {
        Key::Puzzle(&name).remove();
    }
    Key::PuzzleScreen.remove();
}

/// Returns the records that were set aside under a student's name.
pub(super) fn load_set_aside(student: &str) -> Vec<Record> {
    let hash = StateHash::new()
        .bytes(student.to_lowercase().as_bytes())
        .finish();
    let prefix = format!("{SET_ASIDE_MARK}{hash:016x}/");
    let record = |rest: String| {
        let name = match rest.split_once('/')? {
            ("id", _) => "student-id".to_owned(),
            (kind, name) => format!("{kind}.{name}"),
        };
        Some((name, Key::Homework(&(prefix.clone() + &rest)).text()))
    };
    let mut records: Vec<Record> = Key::Homework(&prefix)
        .suffixes()
        .into_iter()
        .filter_map(record)
        .collect();
    if !records.is_empty() {
        records.push(("student".to_owned(), student.to_owned()));
    }
    records
}

/// Returns the attempt that a record is part of. The items of a homework attempt differ in a final word.
fn attempt_of(name: &str) -> Option<&str> {
    let (kind, rest) = name.split_once('.')?;
    let starts_word =
        |(index, _): &(usize, &str)| rest[index + 1..].starts_with(char::is_alphabetic);
    let suffix = rest
        .match_indices('.')
        .find(starts_word)
        .filter(|_| kind == "homework");
    Some(suffix.map_or(name, |(index, _)| &name[..=kind.len() + index]))
}

/// Whether a record holds only what opening an assignment writes.
fn is_blank((name, text): &Record) -> bool {
    match key_of(name) {
        Some(Key::Homework(name)) => homework::is_blank_record(name, text),
        Some(Key::Puzzle(_)) => puzzle::is_blank_record(text),
        _ => false,
    }
}

fn of_attempt<'a>(records: &'a [Record], attempt: &'a str) -> impl Iterator<Item = &'a Record> {
    records
        .iter()
        .filter(move |(name, _)| attempt_of(name) == Some(attempt))
}

/// Whether adding these records would mix two students' work, or replace some.
pub(super) fn conflict_with_stored(records: &[Record]) -> bool {
    let stored = load();
    records
        .iter()
        .any(|record @ (name, text)| match attempt_of(name) {
            Some(attempt) => {
                !stored.contains(record) && !of_attempt(&stored, attempt).all(is_blank)
            }
            None => stored.iter().any(|(other, own)| {
                other == name
                    && name.starts_with("student")
                    && own.to_lowercase() != text.to_lowercase()
            }),
        })
}

/// Adds records that don't [conflict](conflict_with_stored) with the stored ones.
pub(super) fn store(records: &[Record]) {
    let stored = load();
    let attempts = records.iter().filter_map(|(name, _)| attempt_of(name));
    for attempt in attempts.filter(|attempt| of_attempt(&stored, attempt).all(is_blank)) {
        of_attempt(&stored, attempt)
            .filter_map(|(name, _)| key_of(name))
            .for_each(Key::remove);
    }
    for (name, text) in records {
        if let Some(key) = key_of(name).filter(|key| key.text().is_empty()) {
            key.set_persistently(text);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn records(pairs: &[(&str, &str)]) -> Vec<Record> {
        pairs
            .iter()
            .map(|(name, text)| ((*name).to_owned(), (*text).to_owned()))
            .collect()
    }

    #[test]
    fn file_replaces_an_attempt_that_was_only_opened() {
        let done = [("homework.old", "1 0:1:1"), ("homework.old.attempt", "1")];
        store(&records(&done));
        store(&records(&[
            ("homework.new.2_a", "1"),
            ("homework.new.2_a.parts", "0:0"),
        ]));
        let file = [
            ("homework.new.2_a", "1 2:0:1"),
            ("homework.new.2_a.attempt", "7"),
        ];
        assert!(!conflict_with_stored(&records(&file)));
        store(&records(&file));
        assert_eq!(load(), records(&[file, done].concat()));
    }

    #[test]
    fn file_conflicts_with_other_answers_or_another_name() {
        let own = [
            ("homework.a", "1 0:1:1"),
            ("homework.a.attempt", "1"),
            ("student", "Ann"),
        ];
        store(&records(&own));
        assert!(!conflict_with_stored(&records(&own)));
        assert!(!conflict_with_stored(&records(&[
            ("student", "ANN"),
            ("sheet.stale", "text")
        ])));
        assert!(conflict_with_stored(&records(&[("student", "Bob")])));
        assert!(conflict_with_stored(&records(&[(
            "homework.a.attempt",
            "2"
        )])));
    }

    #[test]
    fn clearing_keeps_the_teachers_data_and_work_that_was_set_aside() {
        let set_aside = Key::Homework("@fc56400e8b95a7f6/sheet/leader");
        let kept = [Key::Submissions, Key::SavedIndex, set_aside];
        let cleared = [
            Key::Puzzle("presented.a"),
            Key::Puzzle("one-more-revision"),
            Key::CommandHistory,
            Key::Sheet("a"),
        ];
        for key in kept.into_iter().chain(cleared) {
            key.set("text");
        }
        store(&records(&[
            ("class", "forged"),
            ("homework.@1/id/", "forged"),
        ]));
        clear();
        assert!(cleared.iter().all(|key| key.get().is_none()));
        assert!(kept.iter().all(|key| key.text() == "text"));
        assert_eq!(Key::Homework("@1/id/").get(), None);
        assert_eq!(
            load_set_aside("ADA"),
            records(&[("sheet.leader", "text"), ("student", "ADA")])
        );
    }
}
