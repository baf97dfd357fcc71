//! Fetches the lessons and puzzles of a lecture, for their titles and the speaker notes.

use std::{cell::RefCell, rc::Rc, sync::Arc};

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::lecture_items::item_of;
use crate::{
    homework::{Assignment, LinkOptions, assignment_link, homework_url},
    i18n::FeatureStrings as _,
    screens::{
        library::fetch_lesson,
        my_work::item::Item,
        puzzle::{custom_assignment, fetch_levels},
    },
};
use lesson::{
    Lesson,
    lecture::{Content, Lecture, OwnPart},
};
use session::play::LessonSource;
use ui_base::{
    drawing::prose::strip_markup,
    i18n::{Language, Strings},
    platform::storage::saved_work::WorkKind,
};

#[derive(Clone, Default)]
pub(super) struct Texts {
    lessons: Vec<Arc<Lesson>>,
    pub(super) puzzles: Rc<Vec<Arc<Lesson>>>,
    pub(super) has_failed: bool,
    /// The teacher's own exercises, each with its name in *My work* and its assignment link.
    exercises: Vec<(String, Arc<Lesson>, String)>,
}

/// Returns the title of a lecture's first slide.
pub(in crate::screens) fn title_of(lecture: &Lecture, words: &Strings) -> Option<String> {
    let contents = lecture.parts.iter().map(|part| &part.content);
    let slides = contents.filter(|content| matches!(content, Content::Slide(_) | Content::Text(_)));
    slides
        .map(|slide| Texts::default().title(slide, words))
        .find(|title| !title.trim().is_empty())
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

fn lesson_name(content: &Content) -> Option<&str> {
    match content {
        Content::Lesson { name, .. } | Content::Homework(name) => Some(name),
        _ => None,
    }
}

impl Texts {
    /// Returns the part's lesson or puzzle, once it has been fetched.
    pub(super) fn lesson(&self, content: &Content) -> Option<&Arc<Lesson>> {
        match content {
            Content::Puzzle(name) => self.puzzles.iter().find(|level| level.name == *name),
            Content::Own(..) => self.exercise(content).map(|(_, lesson, _)| lesson),
            _ => self
                .lessons
                .iter()
                .find(|lesson| lesson_name(content) == Some(&lesson.name)),
        }
    }

    fn exercise(&self, content: &Content) -> Option<&(String, Arc<Lesson>, String)> {
        let item = item_of(content).filter(|item| item.kind == WorkKind::Draft)?;
        self.exercises.iter().find(|(name, ..)| *name == item.name)
    }

    /// Returns a slide's text in the form in which a teacher writes it.
    pub(super) fn slide_source(&self, content: &Content, words: &Strings) -> String {
        match content {
            Content::Slide(slide) => {
                let [title, body, answer] =
                    [slide.title, slide.body, slide.answer].map(|text| in_language(text, words));
                format!(
                    "{title}\n{body}{}{answer}",
                    if answer.is_empty() { "" } else { "\n> " }
                )
            }
            Content::Homework(name) => {
                format!("\n{}", homework_url(name, false).unwrap_or_default())
            }
            Content::Assigned { link, .. } => {
                format!("\n{}\n{link}", words.lecture().scan_homework)
            }
            Content::Text(text) => text.clone(),
            Content::Own(..) if own_item(content).is_none() => {
                format!("\n{}", words.lecture().missing_help)
            }
            Content::Own(OwnPart::Assignment, _) => match self.exercise(content) {
                Some((.., link)) if link.is_empty() => {
                    format!("\n{}", words.teaching().no_link_on_slide)
                }
                exercise => format!(
                    "\n{}\n{}",
                    words.lecture().scan_homework,
                    exercise.map_or("", |(.., link)| link)
                ),
            },
            _ => String::new(),
        }
    }

    pub(super) fn title(&self, content: &Content, words: &Strings) -> String {
        let fetched = self
            .lesson(content)
            .map_or("…", |lesson| (words.labels.text)(&lesson.title));
        strip_markup(&match content {
            Content::Lesson { .. } => fetched.to_owned(),
            Content::Puzzle(_) => format!("{} · {fetched}", words.lecture().puzzle),
            Content::Homework(_) => format!("{} · {fetched}", words.teaching().homework),
            Content::Assigned { title, .. } => format!("{} · {title}", words.teaching().homework),
            Content::Slide(slide) => in_language(slide.title, words).to_owned(),
            Content::Text(text) => super::markdown::title_of(text).to_owned(),
            Content::Playground => words.learn().playground.to_owned(),
            Content::Own(part, _) => {
                match (part, own_item(content).map(|item| item.describe(words).0)) {
                    (_, None) => words.lecture().missing_part.to_owned(),
                    (OwnPart::Demo, Some(title)) => format!("{} · {title}", words.lecture().demo),
                    (OwnPart::Exercise, Some(title)) => title,
                    (OwnPart::Assignment, Some(title)) => {
                        format!("{} · {title}", words.teaching().homework)
                    }
                }
            }
        })
    }
}

/// Returns a part's item, unless it is missing or is a draft with an error.
fn own_item(content: &Content) -> Option<Item> {
    let item = Item::load(item_of(content)?)?;
    (item.work.kind != WorkKind::Draft || lesson::parse("lesson", &item.contents).is_ok())
        .then_some(item)
}

/// Returns an exercise's name in *My work*, its lesson, and the link that assigns it.
pub(super) async fn load_exercise(content: &Content) -> Option<(String, Arc<Lesson>, String)> {
    let Item { work, contents, .. } =
        own_item(content).filter(|item| item.work.kind == WorkKind::Draft)?;
    let lesson = lesson::parse("lesson", &contents).ok()?;
    let assignment = match lesson.puzzle() {
        Some(_) => custom_assignment(&contents),
        None => Assignment::Lesson(LessonSource::Own(contents), Rc::new(lesson.clone())),
    };
    let link = assignment_link(&assignment, LinkOptions::default())
        .await
        .unwrap_or_default();
    Some((work.name, Arc::new(lesson), link))
}

async fn fetch_missing(texts: &RefCell<Texts>, lecture: &Lecture) -> Option<()> {
    for part in &lecture.parts {
        if texts.borrow().exercise(&part.content).is_none() {
            let exercise = load_exercise(&part.content).await;
            texts.borrow_mut().exercises.extend(exercise);
        }
    }
    if texts.borrow().puzzles.is_empty() {
        let puzzles = fetch_levels().await?;
        texts.borrow_mut().puzzles = puzzles;
    }
    for part in &lecture.parts {
        let missing =
            lesson_name(&part.content).filter(|_| texts.borrow().lesson(&part.content).is_none());
        if let Some(name) = missing {
            let lesson = fetch_lesson(name).await?;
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
