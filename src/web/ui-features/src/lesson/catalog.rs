//! The lesson catalog: a search box, the core course, the electives grouped by goal, the
//! challenges and the material for teachers. The catalog is a full page in the Learn view, and part
//! of the lesson panel in the Workbench view.

use yew::prelude::*;

use super::{
    actions::LessonAction,
    challenge, course, demos, files, lecture,
    panel::{PanelView, Props},
    puzzle::render_link,
    search,
};
use crate::sheet;
use lesson::{Door, LessonSummary, Reference, Track};
use ui_base::{
    drawing::{
        icon::{Glyph, icon},
        prose::strip_markup,
    },
    platform::route::{Screen, history},
};
use ui_host::{host::StableHost, snapshot_viewer};
use units::Arrange;

pub(super) fn render_catalog(props: &Props) -> Html {
    let (strings, StableHost(host)) = (&props.words.catalog, &props.host);
    let open_snapshot = {
        let host = host.clone();
        move |_| snapshot_viewer::open_snapshot_viewer(&host, &wasm_bindgen::JsValue::UNDEFINED)
    };
    let course = &props.words.course;
    let (heading, about) = if course::is_complete(props) {
        (course.completed, course.abilities)
    } else {
        (course.heading, course.about)
    };
    let electives = props
        .heads
        .iter()
        .filter(|summary| summary.is_listed() && summary.track != Track::Core);
    let merged = props.heads.iter().filter(|summary| !summary.is_listed());
    html! {
        <div class="lesson-body catalog" data-testid="catalog">
            <div class="catalog-top">
                <div>
                    <@{ if props.is_in_learn { "h1" } else { "h2" } } tabindex="-1">{ heading }</@>
                    <p>{ about }if props.is_in_learn { { " " }{ render_link(host, Screen::Plan(String::new()), "catalog-teach", props.words.lecture.for_teachers.into()) } }</p>
                </div>
                { search::render_search_box(props) }
            </div>
            if let Some(found) = &props.found {
                if lecture::is_search_for_lectures(&props.sought) { <section class="track">{ demos::render_teacher_section(props) }</section> }
                { search::render_search_results(props, found) }
            } else {
                // A link to one track shows that track first.
                if props.door.is_none() { { course::render_course(props) } }
                <div class="catalog-electives">
                    <div>
                        <h2 id="electives" tabindex="-1">{ course.electives }</h2>
                        <p>{ (strings.about)(electives.count()) }</p>
                    </div>
                    <button type="button" class="catalog-card own-database" onclick={open_snapshot}>
                        { icon(Glyph::Script) }<b>{ strings.open_snapshot }</b><small>{ strings.stays_local }</small>
                    </button>
                </div>
                if props.whole { <div class="catalog-tracks">{ for render_sections(props) }</div> }
                if props.door.is_some() { { course::render_course(props) } }
                if props.whole {
                    <div class="merged-lessons">{ strings.merged }<ul>{ for merged.map(|summary| render_lesson_row(props, summary)) }</ul></div>
                }
            }
        </div>
    }
}

pub(super) fn open_lesson_handler(props: &Props, summary: &LessonSummary) -> Callback<MouseEvent> {
    let action = match props.current_lesson_summary() == Some(summary) {
        true => LessonAction::SetView(PanelView::Session),
        false => LessonAction::OpenLesson(summary.name.clone()),
    };
    history::link_handler(props.on_click(action))
}

/// Renders the catalog's sections. Those requested by the URL parameter `door` come first.
fn render_sections(props: &Props) -> impl Iterator<Item = Html> {
    let strings = &props.words.catalog;
    let is_requested = |doors: &[Door]| props.door.is_some_and(|door| doors.contains(&door));
    let tracks = Track::ALL
        .into_iter()
        .filter(|track| *track != Track::Core)
        .map(|track| {
            (
                is_requested(track.door().as_slice()),
                self::render_track(props, track),
            )
        });
    let section = |title: &'static str, about: &'static str, body: Html| {
        html! { <>{ render_section_heading(props, title, None) }<p>{ about }</p>{ body }</> }
    };
    let open_sheet = |sheet| props.on_click(LessonAction::SetView(PanelView::Sheet(sheet)));
    let sheets = &props.words.sheet;
    let others = [
        (
            is_requested(&[Door::Broken, Door::Exam]),
            section(
                strings.challenges,
                strings.challenges_about,
                html! { <div id="challenges">{ challenge::render_challenge_list(props) }</div> },
            ),
        ),
        (
            is_requested(&[Door::Teach]),
            section(
                strings.demos,
                strings.demos_about,
                demos::render_teacher_section(props),
            ),
        ),
        (
            is_requested(&[Door::Teach]),
            section(
                sheets.heading,
                sheets.about,
                sheet::render_sheet_list(props.words, open_sheet),
            ),
        ),
        (
            false,
            section(
                strings.own_files,
                props.words.lesson.files,
                files::render_import_export_controls(props),
            ),
        ),
    ];
    let mut all: Vec<(bool, Html)> = tracks.chain(others).collect();
    all.arrange_by_key(|(is_requested, _)| !is_requested);
    all.into_iter().map(|(is_requested, body)| {
        html! {
            <section class="track" data-asked={is_requested.then_some("true")}>{ body }</section>
        }
    })
}

fn render_section_heading(props: &Props, title: &'static str, door: Option<Door>) -> Html {
    let test_id = door.map(|door| format!("door-{}", door.as_str()));
    html! {
        <@{ if props.is_in_learn { "h2" } else { "h3" } } class="track-title" tabindex="-1" data-testid={test_id}>{ title }</@>
    }
}

fn render_track(props: &Props, track: Track) -> Html {
    let strings = &props.words.catalog;
    let heads = || {
        props
            .heads
            .iter()
            .filter(|summary| summary.track == track && summary.is_listed())
    };
    let done = heads()
        .filter(|summary| props.done.completed_steps(summary) == summary.steps)
        .count();
    html! {
        <>
            { render_section_heading(props, (strings.track)(track), track.door()) }
            <p>{ (strings.track_progress)(done, heads().count()) }</p>
            <ul data-testid={format!("track-{}", track.as_str())}>{ for heads().map(|summary| render_lesson_row(props, summary)) }</ul>
        </>
    }
}

pub(super) fn render_lesson_row(props: &Props, summary: &LessonSummary) -> Html {
    let (strings, done) = (&props.words.lesson, props.done.completed_steps(summary));
    let state = match done {
        0 => "later",
        _ if done < summary.steps => "begun",
        _ => "done",
    };
    html! {
        <li key={summary.name.clone()}>
            <a href={props.lesson_href(&summary.name)} data-route="" data-state={state} data-testid={format!("lesson-{}", summary.name)}
                aria-current={(props.current_lesson_summary() == Some(summary)).then_some("true")}
                onclick={open_lesson_handler(props, summary)}>
                <i class="mark">
                    if state == "done" { { icon(Glyph::Check) } }
                </i>
                <span>
                    { strip_markup((strings.text)(&summary.title)) }
                    if let Some(skill) = summary.skill() { <em>{ (strings.text)(skill) }</em> }
                </span>
                <small>{ (props.words.task.minutes)(summary.estimated_minutes() as u64) }</small>
                if done > 0 { <i class="heard">{ (strings.progress)(done, summary.steps) }</i> }
            </a>
        </li>
    }
}

/// Renders links to the sources that a lesson or a search answer cites, or returns `None` if there
/// are none.
pub(super) fn render_references(props: &Props, references: &[Reference]) -> Option<Html> {
    let link = |Reference { url, title }: &Reference| {
        html! { <li><a href={url.clone()} target="_blank" rel="noreferrer">{ title }</a></li> }
    };
    (!references.is_empty()).then(|| html! {
        <div class="references"><small>{ props.words.catalog.sources }</small><ul>{ for references.iter().map(link) }</ul></div>
    })
}
