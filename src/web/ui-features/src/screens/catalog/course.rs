//! The core course at the top of the catalog: its lessons, the *Continue* button, and its ending.

use yew::prelude::*;

use super::{Catalog, render_lesson_row, render_link};
use lesson::{CORE, LessonSummary, Track};
use ui_base::{
    drawing::{
        icon::{Glyph, icon},
        prose::{render_prose, strip_markup},
    },
    platform::{browser, route::Screen},
};

fn is_unfinished(catalog: &Catalog<'_>, summary: &LessonSummary) -> bool {
    catalog.done.completed_steps(summary) < summary.steps
}

fn core_lessons<'a>(catalog: &'a Catalog<'_>) -> impl Iterator<Item = &'a LessonSummary> {
    catalog
        .heads
        .iter()
        .filter(|summary| summary.track == Track::Core)
}

pub(super) fn render_course(catalog: &Catalog<'_>) -> Html {
    let done = core_lessons(catalog)
        .filter(|summary| !is_unfinished(catalog, summary))
        .count();
    let progress = (catalog.words.catalog.track_progress)(done, CORE.len());
    html! {
        <>
            <section class="track core-course" aria-label={(catalog.words.catalog.track)(Track::Core)} data-complete={catalog.done.is_course_complete().to_string()}>
                <div>
                    if !catalog.done.is_course_complete() { { render_continue_card(catalog) } }
                    <label><progress max={CORE.len().to_string()} value={done.to_string()} /><small>{ progress }</small></label>
                </div>
                <ul data-testid="track-core">{ for core_lessons(catalog).map(|summary| render_lesson_row(catalog, summary)) }</ul>
            </section>
            if catalog.done.is_course_complete() { { render_next_steps(catalog) } }
        </>
    }
}

/// Renders the link to the lesson that was opened last, if it is unfinished. Otherwise, it leads to the
/// first unfinished lesson.
fn render_continue_card(catalog: &Catalog<'_>) -> Option<Html> {
    let mut unfinished = catalog
        .heads
        .iter()
        .filter(|summary| is_unfinished(catalog, summary));
    let last = unfinished
        .clone()
        .find(|summary| Some(&summary.name) == catalog.done.last_opened());
    let summary = last.or_else(|| unfinished.find(|summary| summary.is_listed()))?;
    let label = match catalog.done.completed_steps(summary) {
        0 if summary.name == CORE[0] => catalog.words.course.start.to_owned(),
        0 => catalog.words.player.resume.to_owned(),
        done => (catalog.words.catalog.resume)(done + 1, summary.steps),
    };
    Some(html! {
        <a href={catalog.lesson_href(&summary.name)} data-route="" class="catalog-card" data-testid="continue" onclick={catalog.opens_lesson(summary)}>
            { icon(Glyph::Play) }<small>{ strip_markup((catalog.words.lesson.text)(&summary.title)) }</small><b>{ label }</b>
        </a>
    })
}

fn render_next_steps(catalog: &Catalog<'_>) -> Html {
    let [puzzles, electives, real] = catalog.words.course.next_steps;
    let card = |glyph, [title, text]: [&'static str; 2]| html! { <>{ icon(glyph) }<b>{ title }</b><small>{ render_prose(text) }</small></> };
    html! {
        <div class="course-ending" data-testid="course-ending">
            { render_link(&catalog.host.0, Screen::Puzzle(String::new()), "catalog-card", card(Glyph::Diamond, puzzles)) }
            <button type="button" class="catalog-card" onclick={|_| browser::scroll_to_and_focus("#electives")}>{ card(Glyph::Book, electives) }</button>
            if catalog.done.last_opened().is_some_and(|name| !CORE.contains(&name.as_str())) { { render_continue_card(catalog) } }
            <a class="catalog-card" href="https://etcd.io/docs/v3.5/install/" target="_blank" rel="noreferrer">{ card(Glyph::Prompt, real) }</a>
        </div>
    }
}
