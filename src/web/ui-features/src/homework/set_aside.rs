//! Keeps each student's homework and lab sheets apart on a shared computer.
//!
//! *Next student* moves the records to homework keys with the prefix `@HASH/`, where `HASH` is that of the
//! student's name. The rest of such a key is `homework/NAME`, `sheet/NAME` or `id/`.

use super::{Answers, answers::KEPT_MARK};
use ui_base::platform::storage::Key;
use units::StateHash;

fn prefix_of(student: &str) -> String {
    let hash = StateHash::new()
        .bytes(student.to_lowercase().as_bytes())
        .finish();
    format!("{KEPT_MARK}{hash:016x}/")
}

fn kept_keys(student: &str) -> Vec<String> {
    let (prefix, mut keys) = (prefix_of(student), Key::Homework("").suffixes());
    keys.retain(|key| key.starts_with(&prefix));
    keys
}

pub(super) fn has_kept_work(student: &str) -> bool {
    !student.is_empty() && !kept_keys(student).is_empty()
}

/// Copies the student's records, so that they can be discarded. Returns `false` if the storage is full.
pub(super) fn keep_work(student: &str) -> bool {
    let prefix = prefix_of(student);
    let keep = |kind: &str, name: &str, key: Key<'_>| {
        let text = key.text();
        text.is_empty()
            || text == "discarded"
            || Key::Homework(&format!("{prefix}{kind}/{name}")).set(&text)
    };
    let homework = Key::Homework("").suffixes();
    homework
        .iter()
        .filter(|name| !name.starts_with(KEPT_MARK))
        .all(|name| keep("homework", name, Key::Homework(name)))
        && Key::Sheet("")
            .suffixes()
            .iter()
            .all(|name| keep("sheet", name, Key::Sheet(name)))
        && keep("id", "", Key::StudentId)
}

/// Replaces the current records with those that were kept for the student.
pub(super) fn restore_work(student: &str) {
    Answers::discard_all();
    for kept in kept_keys(student) {
        let key = match kept.splitn(3, '/').collect::<Vec<_>>()[..] {
            [_, "homework", name] => Key::Homework(name),
            [_, "sheet", name] => Key::Sheet(name),
            _ => Key::StudentId,
        };
        if key.set(&Key::Homework(&kept).text()) {
            Key::Homework(&kept).remove();
        }
    }
}
