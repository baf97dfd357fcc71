//! The level map: the chapters with their stars, the on-call challenges, and the recap.

use yew::prelude::*;

use super::{
    Levels, chapter_of, level_label,
    links::{CopyButton, render_link, share_url},
    record::Record,
};
use crate::screens::challenge::random_challenges;
use lesson::Lesson;
use session::{lesson::Released as _, task::Task};
use ui_base::{
    drawing::{
        icon::{Glyph, icon},
        prose::render_prose,
    },
    i18n::Strings,
    platform::route::Screen,
};
use ui_host::host::StableHost;

/// The number of levels at the end of each chapter that are marked as hard.
const HARD_LEVELS: usize = 2;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) app: StableHost,
    pub(super) words: &'static Strings,
    pub(super) levels: Levels,
    pub(super) is_link_unknown: bool,
}

type Entry<'a> = (&'a Lesson, Record);

pub(super) fn render_stars(earned: usize, strings: &Strings) -> Html {
    let star = |index| html! { <i data-earned={(index < earned).to_string()} /> };
    html! { <span class="puzzle-stars" role="img" aria-label={(strings.puzzle.stars)(earned, 3)}>{ for (0..3).map(star) }</span> }
}

#[component]
pub(super) fn LevelMap(props: &Props) -> Html {
    let (strings, text) = (&props.words.puzzle, props.words.lesson.text);
    let entries: Vec<Entry<'_>> = props
        .levels
        .iter()
        .map(|level| (&**level, Record::load(&level.name)))
        .collect();
    let chapters: Vec<_> = entries
        .chunk_by(|one, other| chapter_of(one.0) == chapter_of(other.0))
        .collect();
    let stars = entries.iter().map(|(_, record)| record.stars()).sum();
    let total = (strings.stars)(stars, 3 * entries.len());
    // Each chapter can be played on its own, so each has a next level.
    let next = chapters.iter().filter_map(|chapter| {
        chapter
            .iter()
            .filter(|(_, record)| record.stars() < 3)
            .min_by_key(|(_, record)| record.stars())
    });
    let squares = |chapter: &&[Entry<'_>]| {
        chapter
            .iter()
            .map(|(_, record)| ["⬜", "🟧", "🟨", "🟩"][record.stars()])
            .chain(["\n"])
            .collect::<String>()
    };
    let result = format!(
        "etcdscope · {} {total}\n{}{}",
        strings.heading,
        chapters.iter().map(squares).collect::<String>(),
        share_url("", None)
    );
    let solved = entries.iter().filter(|(_, record)| record.stars() > 0);
    let lists = chapters
        .iter()
        .map(|chapter| render_levels(props, chapter))
        .chain([random_challenges()
            .map(|challenge| render_challenge(props, challenge))
            .collect()]);
    let section = |([title, about], list): ([&'static str; 2], Html)| html! { <section class="puzzle-card"><h2>{ title }</h2><p>{ about }</p><ul>{ list }</ul></section> };
    html! {
        <main class="puzzle-map" data-testid="puzzle-map">
            <div class="puzzle-map-top">
                <div><h1>{ strings.heading }</h1><p>{ if props.is_link_unknown { strings.unknown } else { strings.about } }</p></div>
                <b>{ total }</b>
                <div class="puzzle-actions">
                    { for next.map(|(level, _)| render_link(&props.app.0, Screen::Puzzle(level.name.clone()), "button", html! { { format!("{} {}", strings.play, level_label(&props.levels, level)) } })) }
                    if stars > 0 { <CopyButton words={props.words} label={strings.copy_result} text={result} /> }
                </div>
            </div>
            <div class="puzzle-chapters">{ for strings.chapters.into_iter().zip(lists).map(section) }</div>
            if stars > 0 {
                <section class="puzzle-card puzzle-recap">
                    <h2>{ strings.recap }</h2>
                    <ul>{ for solved.map(|(level, _)| html! { <li><small>{ level_label(&props.levels, level) }</small>{ render_prose(text(&level.about)) }</li> }) }</ul>
                </section>
            }
        </main>
    }
}

fn render_levels(props: &Props, chapter: &[Entry<'_>]) -> Html {
    let strings = &props.words.puzzle;
    let row = |(index, (level, record)): (usize, &Entry<'_>)| {
        let note = match record.stars() {
            0 if !record.board.is_empty() => strings.begun,
            1.. if record.hints > 0 => strings.hinted,
            _ if index + HARD_LEVELS >= chapter.len() => strings.hard,
            _ => "",
        };
        let content = html! {
            <>
                <small>{ level_label(&props.levels, level) }</small>
                <span>{ (props.words.lesson.text)(&level.title) }{ " " }<em>{ note }</em></span>
                { render_stars(record.stars(), props.words) }
            </>
        };
        html! { <li>{ render_link(&props.app.0, Screen::Puzzle(level.name.clone()), "", content) }</li> }
    };
    chapter.iter().enumerate().map(row).collect()
}

fn render_challenge(props: &Props, (task, is_solved): (Task, bool)) -> Html {
    let content = html! {
        <>
            <span>{ (props.words.lesson.text)(&task.kind.title().to_model()) }</span>
            if is_solved { <i role="img" aria-label={props.words.lesson.done}>{ icon(Glyph::Check) }</i> } else { <small>{ (props.words.task.minutes)(task.time_limit_minutes()) }</small> }
        </>
    };
    html! { <li>{ render_link(&props.app.0, Screen::Challenge(task.to_string()), "", content) }</li> }
}
