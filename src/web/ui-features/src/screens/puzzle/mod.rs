//! The Puzzles tab: the level map, and the screen of one level.
//!
//! `session::play::puzzle` has the rules. Each level has its own display-only `Host`s, so the
//! user's sessions and their commands never touch it.

mod classroom;
mod clients;
mod controls;
mod fixes;
mod guide;
mod history;
mod level;
mod links;
mod map;
mod message;
mod move_list;
mod record;
mod share_card;
mod state;
mod trial;

use std::{rc::Rc, sync::Arc};

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::PageTitle;
use crate::i18n::FeatureStrings as _;
pub(crate) use crate::puzzle_url::custom_name;
use lesson::{
    Lesson,
    puzzle::{Chapter, LEVELS, level_text},
};
pub(crate) use links::{
    CopyButton, custom_assignment, custom_link, open_assignment, open_custom,
    render_link_from_lesson,
};
pub(crate) use record::{export_progress, import_progress, is_blank_record, reset_progress};
use session::play::puzzle::{Game, Variant};
use ui_base::{assets, components::Button, go};
use ui_host::{
    PanelProps,
    host::{GuideControls, StableHost},
};

/// The built-in levels, in the order of the map.
type Levels = Rc<Vec<Arc<Lesson>>>;

#[derive(Clone)]
enum Content {
    Map(Levels),
    Level(Levels, Game),
    /// A download failed, or a custom puzzle has this error.
    Failed(Option<String>),
}

pub(super) async fn fetch_levels() -> Option<Levels> {
    let all = assets::fetch_text("./lessons/puzzles.txt").await?;
    let parsed = LEVELS.iter().map(|level| {
        lesson::parse(level.name, level_text(&all, level.name)?)
            .ok()
            .map(Arc::new)
    });
    parsed.collect::<Option<_>>().map(Rc::new)
}

async fn load(name: &str, known: Option<Levels>) -> Option<Content> {
    let levels = match known {
        Some(levels) => levels,
        None => fetch_levels().await?,
    };
    let built_in = levels
        .iter()
        .find(|level| level.name == name)
        .cloned()
        .map(Ok);
    let Some(lesson) =
        built_in.or_else(|| Some(lesson::parse(name, &links::custom_text(name)?).map(Arc::new)))
    else {
        return Some(Content::Map(levels));
    };
    if lesson
        .as_ref()
        .is_ok_and(|lesson| chapter_of(lesson) == Chapter::Client)
    {
        go::load_runner().await;
        go::is_loaded().then_some(())?;
    }
    Some(
        match lesson.and_then(|lesson| Game::new(lesson, Variant::Original)) {
            Ok(game) => Content::Level(levels, game),
            Err(error) => Content::Failed(Some(error.to_string())),
        },
    )
}

fn chapter_of(level: &Lesson) -> Chapter {
    level
        .puzzle()
        .map_or(Chapter::History, lesson::puzzle::Puzzle::chapter)
}

/// Returns a label such as `B3`, or an empty one for a custom puzzle.
fn level_label(levels: &Levels, level: &Lesson) -> String {
    position_in_chapter(levels, level).map_or_else(String::new, |(index, _)| {
        format!(
            "{}{}",
            ["A", "B", "C"][chapter_of(level) as usize],
            index + 1
        )
    })
}

/// Returns the level's index in its chapter, and the chapter's length. A teacher's puzzle has neither.
fn position_in_chapter(levels: &Levels, level: &Lesson) -> Option<(usize, usize)> {
    let chapter = || {
        levels
            .iter()
            .filter(|other| chapter_of(other) == chapter_of(level))
    };
    let index = chapter().position(|other| other.name == level.name)?;
    Some((index, chapter().count()))
}

#[derive(PartialEq, Properties)]
pub struct Props {
    pub pane: PanelProps,
    /// The puzzle's name, or an empty string for the level map.
    pub name: String,
}

#[component]
pub fn Puzzles(Props { pane, name }: &Props) -> Html {
    let words = pane.words;
    let (loaded, attempt) = (use_state(|| None::<(String, Content)>), use_state(|| 0_u32));
    {
        let loaded = loaded.clone();
        use_effect_with((name.clone(), *attempt), move |(name, _)| {
            let known = match &*loaded {
                Some((_, Content::Map(levels) | Content::Level(levels, _))) => Some(levels.clone()),
                _ => None,
            };
            let (name, wanted) = (name.clone(), Rc::new(()));
            let is_wanted = Rc::downgrade(&wanted);
            spawn_local(async move {
                let content = load(&name, known).await.unwrap_or(Content::Failed(None));
                if is_wanted.strong_count() > 0 {
                    loaded.set(Some((name, content)));
                }
            });
            move || drop(wanted)
        });
    }
    let content = loaded
        .as_ref()
        .filter(|(loaded, _)| loaded == name)
        .map(|(_, content)| content.clone());
    let title = words.page_title(match &content {
        Some(Content::Level(_, game)) => (words.labels.text)(&game.lesson().title),
        _ => words.learn().puzzles,
    });
    let app = StableHost(pane.host.clone());
    let screen = match content {
        Some(Content::Map(levels)) => {
            html! { <map::LevelMap {app} {words} {levels} is_link_unknown={!name.is_empty()} /> }
        }
        Some(Content::Level(levels, game)) => {
            let purpose = classroom::Purpose::current(name);
            let key = format!(
                "{} {}",
                purpose.record_name(&game),
                super::lecture::Place::current().map_or(0, |place| place.index)
            );
            html! { <level::Level {key} {purpose} {app} {words} {levels} start={game} /> }
        }
        Some(Content::Failed(error)) => html! {
            <main class="puzzle-status">
                <h1>{ error.as_deref().unwrap_or(words.puzzle().load_failed) }</h1>
                <Button onclick={move |_| attempt.set(*attempt + 1)}>{ words.puzzle().retry }</Button>
            </main>
        },
        // A clicker must not skip a puzzle that is still loading.
        None => {
            html! { <main class="puzzle-status"><h1>{ words.puzzle().loading }</h1>{ GuideControls::next_slide_only(Callback::noop()).render(&pane.host) }</main> }
        }
    };
    html! { <><PageTitle text={title} />{ screen }</> }
}
