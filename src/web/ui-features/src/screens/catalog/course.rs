//! The core course at the top of the catalog: its lessons, the *Continue* button, and its ending.

use yew::prelude::*;

use super::Catalog;
use crate::{
    guide::render_up_next,
    i18n::FeatureStrings as _,
    screens::{navigation::link_to, thumbnail::Thumbnail},
};
use lesson::{CORE, LessonSummary, Track};
use ui_base::{
    components::{
        Button, Card, GoalState, Size, Target, Variant, goal_mark, progress_bar, section_title,
    },
    drawing::{
        icon::{Glyph, icon},
        prose::{render_prose, strip_markup},
    },
    platform::{browser, route::Screen},
};

const THUMBNAILS: [Thumbnail; CORE.len()] = [
    Thumbnail::Keys,
    Thumbnail::History,
    Thumbnail::Lease,
    Thumbnail::Watch,
    Thumbnail::Transaction,
    Thumbnail::Lock,
    Thumbnail::Crash,
    Thumbnail::Partition,
    Thumbnail::Code,
    Thumbnail::Comparison,
];

fn is_unfinished(catalog: &Catalog<'_>, summary: &LessonSummary) -> bool {
    catalog.done.completed_steps(summary) < summary.steps
}

fn core_lessons<'a>(catalog: &'a Catalog<'_>) -> impl Iterator<Item = &'a LessonSummary> {
    catalog
        .heads
        .iter()
        .filter(|summary| summary.track == Track::Core)
}

pub(super) fn render_progress(catalog: &Catalog<'_>) -> Html {
    let done = core_lessons(catalog)
        .filter(|summary| !is_unfinished(catalog, summary))
        .count();
    html! {
        <>
            <p class="inline">{ catalog.words.course().your_progress }<span class="push">{ format!("{done} / {}", CORE.len()) }</span></p>
            { progress_bar(done, CORE.len()) }
        </>
    }
}

pub(super) fn render_course(catalog: &Catalog<'_>) -> Html {
    let entry = |(index, summary)| render_lesson_card(catalog, index, summary);
    html! {
        <>
            { section_title("course", (catalog.words.catalog().track)(Track::Core), "") }
            <ul class="cards catalog__course" data-testid="track-core">
                { for core_lessons(catalog).enumerate().map(entry) }
            </ul>
            if catalog.done.is_course_complete() { { render_next_steps(catalog) } }
        </>
    }
}

/// Once the course is complete, a card names the skill that its lesson taught.
fn render_lesson_card(catalog: &Catalog<'_>, index: usize, summary: &LessonSummary) -> Html {
    let (words, state) = (catalog.words, catalog.state_of(summary));
    let title = summary
        .skill()
        .filter(|_| catalog.done.is_course_complete())
        .unwrap_or(&summary.title);
    let is_current = next_lesson(catalog).is_some_and(|next| next.name == summary.name);
    html! {
        <li>
            <Card target={catalog.lesson_target(summary)} onclick={catalog.opens_lesson(summary)} {is_current}
                test_id={format!("lesson-{}", summary.name)}>
                { THUMBNAILS.get(index).map(|thumbnail| thumbnail.render()) }
                <b>{ strip_markup((words.labels.text)(title)) }</b>
                <span class="card__foot inline text-caption">
                    { (words.course().lesson_number)(index + 1) }
                    <span class="push">
                        if state != GoalState::Open {
                            { goal_mark(state) }
                        } else if is_current {
                            <span class="accent">{ words.learn().up_next }</span>
                        } else {
                            { (words.task().minutes)(summary.estimated_minutes() as u64) }
                        }
                    </span>
                    { catalog.describe_progress(summary) }
                </span>
            </Card>
        </li>
    }
}

/// Returns the lesson that was opened last, if it is unfinished. Otherwise, returns the first unfinished one,
/// preferring those of the course that the user has begun.
fn next_lesson<'a>(catalog: &'a Catalog<'_>) -> Option<&'a LessonSummary> {
    let mut unfinished = catalog
        .heads
        .iter()
        .filter(|summary| is_unfinished(catalog, summary));
    let last = unfinished
        .clone()
        .find(|summary| Some(&summary.name) == catalog.done.last_opened());
    let is_begun = |summary: &&LessonSummary| catalog.state_of(summary) == GoalState::Begun;
    last.or_else(|| core_lessons(catalog).find(is_begun))
        .or_else(|| unfinished.next())
}

pub(super) fn render_continue_button(catalog: &Catalog<'_>) -> Option<Html> {
    let summary = next_lesson(catalog)?;
    let is_new = core_lessons(catalog).all(|lesson| catalog.state_of(lesson) == GoalState::Open);
    let label = match catalog.done.completed_steps(summary) {
        0 if is_new && summary.name == CORE[0] => catalog.words.course().start.to_owned(),
        // If the user has skipped a step, their session may be at any step.
        done @ 1.. if catalog.done.first_unfinished_step(summary) == Some(done) => {
            (catalog.words.catalog().resume)(done + 1, summary.steps)
        }
        _ => catalog.words.player().resume.to_owned(),
    };
    let title = strip_markup((catalog.words.labels.text)(&summary.title));
    Some(html! {
        <>
            <div class="text-label" data-testid="next-lesson">{ render_up_next(catalog.words.learn().up_next, &title) }</div>
            <Button variant={Variant::Primary} size={Size::Large} icon={Glyph::Play} test_id="continue" {title}
                target={catalog.lesson_target(summary)} onclick={catalog.opens_lesson(summary)}>{ label }</Button>
        </>
    })
}

fn render_next_steps(catalog: &Catalog<'_>) -> Html {
    let [puzzles, electives, real] = catalog.words.course().next_steps;
    let content = |glyph, [title, text]: [&'static str; 2]| {
        html! {
            <><b class="inline">{ icon(glyph) }{ title }</b><span class="text-caption">{ render_prose(text) }</span></>
        }
    };
    let (target, onclick) = link_to(&catalog.host.0, Screen::Puzzle(String::new()));
    html! {
        <div class="cards cards--wide catalog__ending" data-testid="course-ending">
            <Card {target} {onclick}>{ content(Glyph::Diamond, puzzles) }</Card>
            <Card onclick={|_| browser::scroll_to_and_focus("#electives")}>{ content(Glyph::Book, electives) }</Card>
            <Card target={Target::NewTab("https://etcd.io/docs/v3.5/install/".to_owned())}>{ content(Glyph::Prompt, real) }</Card>
        </div>
    }
}
