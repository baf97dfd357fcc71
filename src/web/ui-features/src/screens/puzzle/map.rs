//! The level map: the chapters with their stars, the on-call challenges, and the recap.

use yew::prelude::*;

use super::{
    Levels, chapter_of, level_label,
    links::{CopyButton, share_url},
    record::Record,
};
use crate::{
    i18n::FeatureStrings as _,
    screens::{challenge::random_challenges, navigation::link_to, thumbnail::Thumbnail},
};
use lesson::Lesson;
use session::task::Task;
use ui_base::{
    components::{
        Button, GoalState, ListRow, Notice, Page, Size, Tone, Variant, goal_mark, section_title,
    },
    drawing::{icon::Glyph, prose::render_prose},
    i18n::Strings,
    platform::route::Screen,
};
use ui_host::host::StableHost;

/// The number of levels at the end of each chapter that are marked as hard.
const HARD_LEVELS: usize = 2;

const THUMBNAILS: [Thumbnail; 4] = [
    Thumbnail::History,
    Thumbnail::Code,
    Thumbnail::Partition,
    Thumbnail::Crash,
];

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
    html! { <span class="puzzle-stars" role="img" aria-label={(strings.puzzle().stars)(earned, 3)}>{ for (0..3).map(star) }</span> }
}

#[component]
pub(super) fn LevelMap(props: &Props) -> Html {
    let (strings, text) = (props.words.puzzle(), props.words.labels.text);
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
    // The main button leads to a level that was begun, or else to the first with the fewest stars.
    let next = entries
        .iter()
        .filter(|(_, record)| record.stars() < 3)
        .min_by_key(|(_, record)| (record.stars(), record.board.is_empty()));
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
    let section = |(([title, about], thumbnail), list): (([&'static str; 2], Thumbnail), Html)| {
        html! {
            <section class="card">
                { thumbnail.render() }<h2 class="card__title">{ title }</h2><p class="text-caption">{ about }</p><ul class="list">{ list }</ul>
            </section>
        }
    };
    let top = html! { <p class="inline">{ props.words.course().your_progress }<span class="push">{ total }</span></p> };
    let guide = html! { if props.is_link_unknown { <Notice tone={Tone::Danger}>{ strings.unknown }</Notice> } };
    let foot = html! {
        <>
            { next.map(|(level, _)| render_play_button(props, level)) }
            if stars > 0 { <CopyButton words={props.words} label={strings.copy_result} text={result} /> }
        </>
    };
    let recap = |(level, _): &Entry<'_>| {
        html! {
            <li class="inline"><b>{ level_label(&props.levels, level) }</b><span class="text-body">{ render_prose(text(&level.about)) }</span></li>
        }
    };
    html! {
        <main class="puzzle-map">
            <Page test_id="puzzle-map" {top} heading={strings.heading} text={strings.about} {guide} {foot}>
                <div class="cards puzzle-chapters">{ for strings.chapters.into_iter().zip(THUMBNAILS).zip(lists).map(section) }</div>
                if stars > 0 {
                    { section_title("recap", strings.recap, "") }
                    <ul class="card puzzle-recap">{ for solved.map(recap) }</ul>
                }
            </Page>
        </main>
    }
}

fn render_play_button(props: &Props, level: &Lesson) -> Html {
    let (target, onclick) = link_to(&props.app.0, Screen::Puzzle(level.name.clone()));
    html! {
        <>
            <div class="text-label">{ crate::guide::render_up_next(props.words.learn().up_next, (props.words.labels.text)(&level.title)) }</div>
            <Button variant={Variant::Primary} size={Size::Large} icon={Glyph::Play} {target} {onclick}>
                { format!("{} {}", props.words.puzzle().play, level_label(&props.levels, level)) }
            </Button>
        </>
    }
}

fn render_levels(props: &Props, chapter: &[Entry<'_>]) -> Html {
    let strings = props.words.puzzle();
    let row = |(index, (level, record)): (usize, &Entry<'_>)| {
        let note = match record.stars() {
            0 if !record.board.is_empty() => strings.begun,
            1.. if record.hints > 0 => strings.hinted,
            _ if index + HARD_LEVELS >= chapter.len() => strings.hard,
            _ => "",
        };
        let (target, onclick) = link_to(&props.app.0, Screen::Puzzle(level.name.clone()));
        let lead =
            html! { <small class="text-caption">{ level_label(&props.levels, level) }</small> };
        html! {
            <ListRow {target} {onclick} {lead} note={render_stars(record.stars(), props.words)}>
                { (props.words.labels.text)(&level.title) }{ " " }<span class="text-caption catalog__count">{ note }</span>
            </ListRow>
        }
    };
    chapter.iter().enumerate().map(row).collect()
}

fn render_challenge(props: &Props, (task, is_solved): (Task, bool)) -> Html {
    let (target, onclick) = link_to(&props.app.0, Screen::Challenge(task.to_string()));
    html! {
        <ListRow {target} {onclick} lead={goal_mark(if is_solved { GoalState::Met } else { GoalState::Open })}
            note={(props.words.task().minutes)(task.time_limit_minutes())}>
            { (props.words.labels.text)(&task.kind.title().to_model()) }
            if is_solved { <span class="unseen">{ props.words.lesson().done }</span> }
        </ListRow>
    }
}
