//! Fetches the lessons and puzzles of a lecture, for their titles and the speaker notes.

use std::{cell::RefCell, rc::Rc, sync::Arc};

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::screens::{library::fetch_lesson, puzzle::fetch_levels};
use lesson::{
    Lesson, current_edition,
    lecture::{Content, Lecture},
};
use ui_base::{
    drawing::prose::strip_markup,
    i18n::{Language, Strings},
};

#[derive(Clone, Default)]
pub(super) struct Texts {
    lessons: Vec<Arc<Lesson>>,
    pub(super) puzzles: Rc<Vec<Arc<Lesson>>>,
    pub(super) has_failed: bool,
}

pub(super) fn in_language(texts: [&'static str; 2], words: &Strings) -> &'static str {
    texts[usize::from(words.language == Language::Zh)]
}

/// Returns the minutes at which a part starts and ends, such as `10–17′`.
pub(super) fn time_span(lecture: &Lecture, index: usize) -> String {
    format!(
        "{}–{}′",
        lecture.start_of(index),
        lecture.start_of(index + 1)
    )
}

fn lesson_version(content: &Content) -> Option<(&str, u32)> {
    match content {
        Content::Lesson { name, edition, .. } => Some((name, *edition)),
        Content::Homework(name) => Some((name, current_edition(name))),
        _ => None,
    }
}

impl Texts {
    /// Returns the part's lesson or puzzle, once it has been fetched.
    pub(super) fn lesson(&self, content: &Content) -> Option<&Arc<Lesson>> {
        match content {
            Content::Puzzle(name) => self.puzzles.iter().find(|level| level.name == *name),
            _ => self
                .lessons
                .iter()
                .find(|lesson| lesson_version(content) == Some((&lesson.name, lesson.edition()))),
        }
    }

    pub(super) fn title(&self, content: &Content, words: &Strings) -> String {
        let fetched = self
            .lesson(content)
            .map_or("…", |lesson| (words.lesson.text)(&lesson.title));
        strip_markup(&match content {
            Content::Lesson { .. } => fetched.to_owned(),
            Content::Puzzle(_) => format!("{} · {fetched}", words.lecture.puzzle),
            Content::Homework(_) => format!("{} · {fetched}", words.teaching.homework),
            Content::Slide(slide) => in_language(slide.title, words).to_owned(),
            Content::Text(text) => text.lines().next().unwrap_or_default().to_owned(),
            Content::Playground => words.learn.playground.to_owned(),
        })
    }
}

async fn fetch_missing(texts: &RefCell<Texts>, lecture: &Lecture) -> Option<()> {
    if texts.borrow().puzzles.is_empty() {
        let puzzles = fetch_levels().await?;
        texts.borrow_mut().puzzles = puzzles;
    }
    for part in &lecture.parts {
        let missing = lesson_version(&part.content)
            .filter(|_| texts.borrow().lesson(&part.content).is_none());
        if let Some((name, edition)) = missing {
            let lesson = fetch_lesson(name, edition).await?;
            texts.borrow_mut().lessons.push(Arc::new(lesson));
        }
    }
    Some(())
}

#[hook]
pub(super) fn use_texts(lecture: &Lecture) -> Texts {
    let (texts, redraw) = (use_mut_ref(Texts::default), use_force_update());
    let current = texts.borrow().clone();
    use_effect_with(lecture.clone(), move |lecture| {
        let lecture = lecture.clone();
        spawn_local(async move {
            let has_failed = fetch_missing(&texts, &lecture).await.is_none();
            texts.borrow_mut().has_failed = has_failed;
            redraw.force_update();
        });
    });
    current
}
