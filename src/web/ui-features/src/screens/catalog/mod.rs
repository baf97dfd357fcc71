//! The lesson catalog: a search box, the core course, the electives grouped by goal, the
//! challenges and the material for teachers.

mod course;
mod own_files;
mod search;
mod teaching;

use std::{ops::Deref, rc::Rc};

use yew::prelude::*;

use super::{
    challenge,
    frame::{Context, Frame},
    lecture, library,
    navigation::link_to,
    saved_progress::SavedProgress,
};
use crate::{i18n::FeatureStrings as _, sheet};
use lesson::{Door, LessonSummary, Track};
use session::{play::LessonSource, sheet::Sheet};
pub(super) use teaching::render_teacher_page;
use ui_base::{
    components::{Button, GoalState, ListRow, Page, Target, Variant, goal_mark, section_title},
    drawing::prose::strip_markup,
    platform::route::{Param, Route, Screen, history},
};
use ui_host::{
    host::{Session, StableHost},
    snapshot_viewer,
};
use units::Arrange;

/// Everything that the parts of the catalog are rendered from.
struct Catalog<'a> {
    context: &'a Context,
    heads: Rc<Vec<LessonSummary>>,
    done: SavedProgress,
    /// The section to show first, from the `door` URL parameter.
    door: Option<Door>,
    open_lesson: Option<LessonSource>,
    search: search::Search,
}

impl Deref for Catalog<'_> {
    type Target = Context;

    fn deref(&self) -> &Context {
        self.context
    }
}

impl Catalog<'_> {
    fn is_open(&self, summary: &LessonSummary) -> bool {
        matches!(&self.open_lesson, Some(LessonSource::Course(name)) if *name == summary.name)
    }

    fn state_of(&self, summary: &LessonSummary) -> GoalState {
        match self.done.completed_steps(summary) {
            0 => GoalState::Open,
            done if done < summary.steps => GoalState::Begun,
            _ => GoalState::Met,
        }
    }

    /// Renders the text that screen readers get in place of a lesson's mark.
    fn describe_progress(&self, summary: &LessonSummary) -> Option<Html> {
        let done = Some(self.done.completed_steps(summary)).filter(|done| *done > 0)?;
        Some(
            html! { <span class="unseen">{ (self.words.lesson().progress)(done, summary.steps) }</span> },
        )
    }

    fn lesson_target(&self, summary: &LessonSummary) -> Target {
        let screen = Screen::lesson(&summary.name, None);
        Target::Route(Route::current().with_screen(&screen).to_string())
    }

    fn opens_lesson(&self, summary: &LessonSummary) -> Callback<MouseEvent> {
        history::link_handler(match self.is_open(summary) {
            true => self.shows_session(),
            false => self.opens(Screen::lesson(&summary.name, None)),
        })
    }
}

#[component]
pub(super) fn CatalogScreen(context: &Context) -> Html {
    let search = search::use_search(context);
    let search_error = search
        .has_failed
        .then(|| context.words.catalog().unavailable.to_owned());
    let context = &Context {
        error: context.error.clone().or(search_error),
        ..context.clone()
    };
    // The value of `page_id` when a presenter asked for all lessons instead of the demos.
    let all_lessons_page = use_state(|| None);
    let shows_demos = context.is_presenting && *all_lessons_page != Some(context.page_id);
    use_effect_with(*all_lessons_page, |page| {
        if page.is_some() {
            super::frame::focus_heading();
        }
    });
    let body = if shows_demos {
        let page = context.page_id;
        teaching::render_presentation_menu(
            context,
            Callback::from(move |_| all_lessons_page.set(Some(page))),
        )
    } else {
        render_catalog(&Catalog {
            context,
            heads: library::summaries(),
            done: SavedProgress::load(),
            door: Route::current()
                .get(Param::Door)
                .and_then(|name| Door::from_name(&name)),
            open_lesson: context.host.0.read(Session::lesson),
            search,
        })
    };
    Frame {
        title: context.words.learn().lessons,
        is_catalog: true,
        ..Frame::default()
    }
    .render(context, body)
}

fn render_catalog(catalog: &Catalog<'_>) -> Html {
    let (strings, StableHost(host)) = (catalog.words.catalog(), &catalog.host);
    let open_snapshot = {
        let host = host.clone();
        move |_| snapshot_viewer::open_snapshot_viewer(&host, &wasm_bindgen::JsValue::UNDEFINED)
    };
    let course = catalog.words.course();
    let (heading, about) = if catalog.done.is_course_complete() {
        (course.completed, course.abilities)
    } else {
        (course.heading, course.about)
    };
    let electives = catalog
        .heads
        .iter()
        .filter(|summary| summary.track != Track::Core);
    let (target, onclick) = link_to(host, Screen::Plan(String::new()));
    let has_request = catalog.search.results.is_some() || catalog.door.is_some();
    let foot = html! {
        // On a phone, these would push the search results or the requested track out of view.
        <div class={classes!("stack", has_request.then_some("catalog__aside"))}>
            { course::render_continue_button(catalog) }
            <div class="page__tools">
                <Button variant={Variant::Quiet} {target} {onclick}>{ catalog.words.lecture().for_teachers }</Button>
                <Button variant={Variant::Quiet} title={strings.stays_local} onclick={open_snapshot}>{ strings.open_snapshot }</Button>
            </div>
        </div>
    };
    html! {
        <Page test_id="catalog" top={course::render_progress(catalog)} {heading} text={about}
            guide={search::render_search_box(catalog)} {foot}>
            if let Some(found) = &catalog.search.results {
                if lecture::is_search_for_lectures(&catalog.search.query) { <section class="card">{ teaching::render_teacher_section(catalog.context) }</section> }
                { search::render_search_results(catalog, found) }
            } else {
                // A link to one track shows that track first.
                if catalog.door.is_none() { { course::render_course(catalog) } }
                { section_title("electives", course.electives, &(strings.about)(electives.count())) }
                if catalog.is_startup_complete { <div class="catalog__tracks">{ for render_sections(catalog) }</div> }
                if catalog.door.is_some() { { course::render_course(catalog) } }
            }
        </Page>
    }
}

/// Renders the catalog's sections. Those requested by the URL parameter `door` come first.
fn render_sections(catalog: &Catalog<'_>) -> impl Iterator<Item = Html> {
    let strings = catalog.words.catalog();
    let is_requested = |doors: &[Door]| catalog.door.is_some_and(|door| doors.contains(&door));
    let tracks = Track::ALL
        .into_iter()
        .filter(|track| *track != Track::Core)
        .map(|track| {
            (
                is_requested(track.door().as_slice()),
                self::render_track(catalog, track),
            )
        });
    let section = |title: &'static str, about: &'static str, body: Html| {
        html! { <>{ render_section_heading(title, None) }<p class="text-caption">{ about }</p>{ body }</> }
    };
    let open_sheet = |sheet: Sheet| catalog.opens(Screen::Sheet(sheet.name().to_string()));
    let sheets = catalog.words.sheet();
    let others = [
        (
            is_requested(&[Door::Broken, Door::Exam]),
            section(
                strings.challenges,
                strings.challenges_about,
                challenge::render_challenge_list(catalog, &catalog.done),
            ),
        ),
        (
            is_requested(&[Door::Teach]),
            section(
                strings.demos,
                strings.demos_about,
                teaching::render_teacher_section(catalog.context),
            ),
        ),
        (
            is_requested(&[Door::Teach]),
            section(
                sheets.heading,
                sheets.about,
                sheet::render_sheet_list(
                    catalog.words,
                    open_sheet,
                    catalog.opens(Screen::GradeBook),
                ),
            ),
        ),
        (
            false,
            section(
                strings.own_files,
                catalog.words.lesson().files,
                own_files::render_import_export_controls(catalog),
            ),
        ),
    ];
    let mut all: Vec<(bool, Html)> = tracks.chain(others).collect();
    all.arrange_by_key(|(is_requested, _)| !is_requested);
    all.into_iter().map(|(is_requested, body)| {
        html! {
            <section class="card" data-asked={is_requested.then_some("true")}>{ body }</section>
        }
    })
}

fn render_section_heading(title: &'static str, door: Option<Door>) -> Html {
    let test_id = door.map(|door| format!("door-{}", door.as_str()));
    html! {
        <h3 class="card__title" tabindex="-1" data-testid={test_id}>{ title }</h3>
    }
}

fn render_track(catalog: &Catalog<'_>, track: Track) -> Html {
    let strings = catalog.words.catalog();
    let heads = || {
        catalog
            .heads
            .iter()
            .filter(|summary| summary.track == track)
    };
    let done = heads()
        .filter(|summary| catalog.done.completed_steps(summary) == summary.steps)
        .count();
    html! {
        <>
            <div class="inline">
                { render_section_heading((strings.track)(track), track.door()) }
                <span class="text-caption push catalog__count">{ (strings.track_progress)(done, heads().count()) }</span>
            </div>
            <ul class="list" data-testid={format!("track-{}", track.as_str())}>{ for heads().map(|summary| render_lesson_row(catalog, summary)) }</ul>
        </>
    }
}

fn render_lesson_row(catalog: &Catalog<'_>, summary: &LessonSummary) -> Html {
    html! {
        <ListRow key={summary.name.clone()} target={catalog.lesson_target(summary)} onclick={catalog.opens_lesson(summary)}
            test_id={format!("lesson-{}", summary.name)} is_current={catalog.is_open(summary)} lead={goal_mark(catalog.state_of(summary))}
            note={(catalog.words.task().minutes)(summary.estimated_minutes() as u64)}>
            { strip_markup((catalog.words.labels.text)(&summary.title)) }{ catalog.describe_progress(summary) }
        </ListRow>
    }
}
