//! The lessons that screens share: their summaries, and the files that have been fetched so far.

use std::{cell::RefCell, rc::Rc};

use wasm_bindgen_futures::spawn_local;

use lesson::{
    Lesson, LessonSummary, Track, base_lesson_name, lesson_file_name, lesson_summaries, parse,
};
use session::play::{self, LessonSource};
use ui_base::{assets, go, name_map::NameMap, platform::browser};
use units::Arrange;

/// The pause before each background compilation, which leaves time for input and animations.
const BACKGROUND_COMPILE_PAUSE_MS: i32 = 150;

thread_local! {
    static CACHE: RefCell<LessonCache> = RefCell::default();
    static SUMMARIES: Rc<Vec<LessonSummary>> = {
        let mut summaries = lesson_summaries();
        summaries.arrange_by_key(|summary| Track::ALL.iter().position(|track| *track == summary.track));
        Rc::new(summaries)
    };
}

/// Returns the summaries of the built-in lessons, in the catalog's order.
pub(super) fn summaries() -> Rc<Vec<LessonSummary>> {
    SUMMARIES.with(Rc::clone)
}

pub(super) fn summary(name: &str) -> Option<LessonSummary> {
    summaries()
        .iter()
        .find(|summary| summary.name == name)
        .cloned()
}

/// Returns a lesson if that needs no download.
pub(super) fn cached(source: &LessonSource) -> Option<Rc<Lesson>> {
    CACHE.with_borrow_mut(|cache| cache.get(source))
}

/// Returns a lesson with the programs and the snapshot that its sessions need, and fetches those first if
/// necessary.
pub(super) async fn load(source: &LessonSource) -> Option<Rc<Lesson>> {
    let name = match (cached(source), source) {
        (None, LessonSource::Course(name)) => name,
        (Some(known), LessonSource::Own(text)) => {
            let mut lesson = Lesson::clone(&known);
            fetch_lesson_resources(&mut lesson).await.then_some(())?;
            CACHE.with_borrow_mut(|cache| cache.custom = Some((text.clone(), Rc::new(lesson))));
            return cached(source);
        }
        (known, _) => return known,
    };
    let lesson = fetch_lesson(name).await?;
    CACHE.with_borrow_mut(|cache| cache.insert(lesson));
    cached(source).inspect(|lesson| spawn_local(precompile_in_background(lesson.clone())))
}

/// The lessons that have been loaded and parsed.
#[derive(Debug, Default)]
struct LessonCache {
    built_in: NameMap<Rc<Lesson>>,
    /// The most recent user-written lesson, with the text it was parsed from.
    custom: Option<(String, Rc<Lesson>)>,
}

impl LessonCache {
    /// Returns a cached built-in lesson, or parses and caches a user-written one. Returns `None` if
    /// the lesson has not been fetched or doesn't parse.
    fn get(&mut self, source: &LessonSource) -> Option<Rc<Lesson>> {
        match source {
            LessonSource::Course(name) => self.built_in.get(name).cloned(),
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
    fn insert(&mut self, lesson: Lesson) {
        let key = lesson.name.clone();
        *self.built_in.entry(&key) = Rc::new(lesson);
    }
}

/// Fetches and parses a built-in lesson, along with its programs and snapshot. Returns `None` if
/// any of that fails.
pub(super) async fn fetch_lesson(name: &str) -> Option<Lesson> {
    let text = assets::fetch_lesson_file(&lesson_file_name(name)).await?;
    let mut lesson = parse(base_lesson_name(name), &text).ok()?;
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
    let Some(database) = (lesson.database.as_mut()).filter(|database| database.bytes.is_empty())
    else {
        return true;
    };
    let bytes = assets::fetch_lesson_database(&database.file).await;
    database.bytes = bytes.unwrap_or_default();
    !database.bytes.is_empty()
}

/// Compiles a lesson's Go programs while the user reads. After the user's first own command, the
/// player tries the whole lesson at once, and compiling them then would freeze the page.
async fn precompile_in_background(lesson: Rc<Lesson>) {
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
            go::compile_errors(config.flags.release, name, text, &[]);
        }
    }
}
