//! The core course at the top of the catalog: its lessons, the *Continue* button, and its ending.

use yew::prelude::*;

use super::{
    catalog::{open_lesson_handler, render_lesson_row},
    panel::Props,
};
use lesson::{CORE, LessonSummary, Track};
use ui_base::{
    drawing::{
        icon::{Glyph, icon},
        prose::{render_prose, strip_markup},
    },
    platform::{browser, route::Screen},
};

fn is_unfinished(props: &Props, summary: &LessonSummary) -> bool {
    props.done.completed_steps(summary) < summary.steps
}

fn core_lessons(props: &Props) -> impl Iterator<Item = &LessonSummary> {
    props
        .heads
        .iter()
        .filter(|summary| summary.track == Track::Core)
}

pub(super) fn is_complete(props: &Props) -> bool {
    !core_lessons(props).any(|summary| is_unfinished(props, summary))
}

pub(super) fn render_course(props: &Props) -> Html {
    let done = core_lessons(props)
        .filter(|summary| !is_unfinished(props, summary))
        .count();
    let progress = (props.words.catalog.track_progress)(done, CORE.len());
    html! {
        <>
            <section class="track core-course" aria-label={(props.words.catalog.track)(Track::Core)} data-complete={is_complete(props).to_string()}>
                <div>
                    if !is_complete(props) { { render_continue_card(props) } }
                    <label><progress max={CORE.len().to_string()} value={done.to_string()} /><small>{ progress }</small></label>
                </div>
                <ul data-testid="track-core">{ for core_lessons(props).map(|summary| render_lesson_row(props, summary)) }</ul>
            </section>
            if is_complete(props) { { render_next_steps(props) } }
        </>
    }
}

/// Renders the link to the lesson that was opened last, if it is unfinished. Otherwise, it leads to the
/// first unfinished lesson.
fn render_continue_card(props: &Props) -> Option<Html> {
    let mut unfinished = props
        .heads
        .iter()
        .filter(|summary| is_unfinished(props, summary));
    let last = unfinished
        .clone()
        .find(|summary| Some(&summary.name) == props.done.last_opened());
    let summary = last.or_else(|| unfinished.find(|summary| summary.is_listed()))?;
    let label = match props.done.completed_steps(summary) {
        0 if summary.name == CORE[0] => props.words.course.start.to_owned(),
        0 => props.words.player.resume.to_owned(),
        done => (props.words.catalog.resume)(done + 1, summary.steps),
    };
    Some(html! {
        <a href={props.lesson_href(&summary.name)} data-route="" class="catalog-card" data-testid="continue" onclick={open_lesson_handler(props, summary)}>
            { icon(Glyph::Play) }<small>{ strip_markup((props.words.lesson.text)(&summary.title)) }</small><b>{ label }</b>
        </a>
    })
}

fn render_next_steps(props: &Props) -> Html {
    let [puzzles, electives, real] = props.words.course.next_steps;
    let card = |glyph, [title, text]: [&'static str; 2]| html! { <>{ icon(glyph) }<b>{ title }</b><small>{ render_prose(text) }</small></> };
    html! {
        <div class="course-ending" data-testid="course-ending">
            { super::puzzle::render_link(&props.host.0, Screen::Puzzle(String::new()), "catalog-card", card(Glyph::Diamond, puzzles)) }
            <button type="button" class="catalog-card" onclick={|_| browser::scroll_to_and_focus("#electives")}>{ card(Glyph::Book, electives) }</button>
            if props.done.last_opened().is_some_and(|name| !CORE.contains(&name.as_str())) { { render_continue_card(props) } }
            <a class="catalog-card" href="https://etcd.io/docs/v3.5/install/" target="_blank" rel="noreferrer">{ card(Glyph::Prompt, real) }</a>
        </div>
    }
}
