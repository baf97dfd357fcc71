//! Lectures in *My work*, and how a URL names them. A browser sends the query to the site's host, so the query
//! has only a built-in lecture's name, or a reference to a saved lecture.

use crate::screens::{my_work::item::Item, navigation::words};
use lesson::{
    lecture::{LECTURES, Lecture, LectureError},
    stored::{EMPTY_LECTURE, is_lecture_reference, lecture_reference, referenced_lecture},
};
use ui_base::platform::storage::saved_work::{Details, SavedWork, WorkKind};

/// Returns the saved lecture that a URL parameter refers to, if any.
pub(super) fn referenced_item(value: &str) -> Option<SavedWork> {
    let name = referenced_lecture(value)?.to_owned();
    Some(SavedWork {
        kind: WorkKind::Lecture,
        name,
    })
}

/// Returns the text or built-in name of the lecture in a URL parameter.
pub(super) fn text_of(value: &str) -> Result<String, LectureError> {
    match referenced_item(value) {
        Some(item) => item.load().ok_or(LectureError::NotSaved),
        None if is_lecture_reference(value) => Err(LectureError::Incomplete),
        None => Ok(value.to_owned()),
    }
}

pub(super) fn open(value: &str) -> Result<Lecture, LectureError> {
    Lecture::parse(&text_of(value)?)
}

/// Returns the URL parameter for a lecture's text, after saving it. A name, or a text that is no lecture, is
/// returned as it is.
pub(in crate::screens) fn url_value(text: &str) -> String {
    // A new lecture is saved at its first edit.
    let is_built_in =
        is_same(text, EMPTY_LECTURE) || LECTURES.iter().any(|(name, _)| *name == text);
    match is_built_in || Lecture::parse(text).is_err() {
        true => text.to_owned(),
        false => lecture_reference(&add(text).name),
    }
}

/// An earlier release wrote the same lecture with another text.
fn is_same(one: &str, other: &str) -> bool {
    Lecture::parse(one).is_ok_and(|one| Lecture::parse(other) == Ok(one))
}

fn title(item: &Item) -> String {
    item.describe(words()).0
}

/// Returns the latest saved lecture that has this lecture's title, but other contents.
pub(super) fn other_version(text: &str) -> Option<Item> {
    let own = super::title_of(&Lecture::parse(text).ok()?, words())?;
    let mut saved = WorkKind::Lecture.list().into_iter().filter_map(Item::load);
    saved.find(|item| !is_same(&item.contents, text) && title(item) == own)
}

/// Saves a lecture. If its title is taken, it gets a number, so that the list has no twins.
fn add(text: &str) -> SavedWork {
    if let Some(same) = WorkKind::Lecture.find(|saved| is_same(saved, text)) {
        return same;
    }
    let (other, item) = (other_version(text), WorkKind::Lecture.add("", text));
    if let Some(other) = other {
        let taken: Vec<String> = WorkKind::Lecture
            .list()
            .iter()
            .map(|item| item.details().title)
            .collect();
        let mut titles =
            (2..=taken.len() + 2).map(|number| format!("{} ({number})", title(&other)));
        let title = titles
            .find(|title| !taken.contains(title))
            .unwrap_or_default();
        item.set_details(&Details {
            title,
            ..item.details()
        });
    }
    item
}

/// Replaces the saved lecture that has the text `old`, or else adds one. Returns the new URL parameter.
pub(super) fn revise(old: &str, new: &str) -> String {
    match WorkKind::Lecture.find(|saved| is_same(saved, old)) {
        Some(item) => _ = item.save(new),
        None => drop(add(new)),
    }
    url_value(new)
}
