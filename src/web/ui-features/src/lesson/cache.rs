//! Fetches lesson files when they are first opened, and caches the parsed lessons.

use std::rc::Rc;

use super::LessonVersion;
use lesson::{Lesson, base_lesson_name, parse};
use session::play::{self, LessonSource};
use ui_base::{assets, go, name_map::NameMap, platform::browser};

/// The pause before each background compilation, which leaves time for input and animations.
const BACKGROUND_COMPILE_PAUSE_MS: i32 = 150;

/// The lessons that have been loaded and parsed.
#[derive(Debug, Default)]
pub(super) struct LessonCache {
    built_in: NameMap<Rc<Lesson>>,
    /// The most recent user-written lesson, with the text it was parsed from.
    custom: Option<(String, Rc<Lesson>)>,
}

impl LessonCache {
    /// Returns a cached built-in lesson, or parses and caches a user-written one. Returns `None` if
    /// the lesson has not been fetched or doesn't parse.
    pub(super) fn get(&mut self, version: &LessonVersion) -> Option<Rc<Lesson>> {
        match &version.source {
            LessonSource::Course(name) => self
                .built_in
                .get(&cache_key(name, version.edition))
                .cloned(),
            LessonSource::Own(text) => {
                if self
                    .custom
                    .as_ref()
                    .is_none_or(|(cached_text, _)| cached_text != text)
                {
                    let lesson = parse("lesson", text).ok()?;
                    self.custom = Some((text.clone(), Rc::new(lesson)));
                }
                self.custom.as_ref().map(|(_, lesson)| lesson.clone())
            }
        }
    }

    /// Adds a fetched built-in lesson to the cache.
    pub(super) fn insert(&mut self, lesson: Lesson) {
        let key = cache_key(&lesson.name, lesson.edition());
        *self.built_in.entry(&key) = Rc::new(lesson);
    }
}

fn cache_key(name: &str, edition: u32) -> String {
    format!("{name} {edition}")
}

/// Fetches and parses a built-in lesson, along with its programs and snapshot. Returns `None` if
/// any of that fails.
pub(super) async fn fetch_lesson(name: &str, edition: u32) -> Option<Lesson> {
    let text = assets::fetch_lesson_text(name, edition).await?;
    let mut lesson = parse(base_lesson_name(name), &text)
        .ok()?
        .with_edition(edition);
    if lesson.name != name {
        lesson = lesson.with_rule_disabled();
    }
    fetch_lesson_resources(&mut lesson).await.then_some(lesson)
}

/// Fetches a lesson's Go programs and the snapshot that its members start from. Returns `false` if
/// that fails.
pub(super) async fn fetch_lesson_resources(lesson: &mut Lesson) -> bool {
    if lesson.runs_program("") {
        go::load_runner().await;
        if go::needs_loading() {
            return false;
        }
        lesson.supply_programs(go::sample_programs());
    }
    let Some(database) = &mut lesson.database else {
        return true;
    };
    let bytes = assets::fetch_lesson_database(&database.file).await;
    database.bytes = bytes.unwrap_or_default();
    !database.bytes.is_empty()
}

/// Compiles a lesson's Go programs while the user reads. After the user's first own command, the
/// player tries the whole lesson at once, and compiling them then would freeze the page.
pub(super) async fn precompile_in_background(lesson: Rc<Lesson>) {
    precompile_programs(&lesson, lesson.steps.len(), BACKGROUND_COMPILE_PAUSE_MS).await;
}

/// Fills the Go runner's compile cache with the programs of the first `step_count` steps. Yields to
/// the browser for `pause_ms` before each program.
pub(super) async fn precompile_programs(lesson: &Lesson, step_count: usize, pause_ms: i32) {
    let Ok(config) = play::config(lesson) else {
        return;
    };
    for (name, text) in &lesson.programs {
        let steps = lesson.steps.iter().take(step_count);
        let mut lines = steps.flat_map(|step| &step.lines);
        if lines.any(|line| line.runs_program(name)) {
            browser::sleep_ms(pause_ms).await;
            // Errors are reported when the program runs.
            go::compile_errors(config.flags.release, name, text);
        }
    }
}
