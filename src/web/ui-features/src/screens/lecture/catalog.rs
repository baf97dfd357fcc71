//! The list of built-in lectures, and the links that open a lecture or its plan.

use yew::prelude::*;

use super::texts::Texts;
use crate::presentation;
use lesson::lecture::{LECTURES, Lecture};
use ui_base::{
    components::{ListRow, Target},
    drawing::icon::{Glyph, icon},
    i18n::Strings,
    platform::route::{Mode, Param, Route, Screen, history},
};
use ui_host::host::Host;

const SEARCH_TERMS: [&str; 10] = [
    "lecture",
    "teach",
    "classroom",
    "homework",
    "slides",
    "讲座",
    "讲课",
    "教案",
    "教学",
    "作业",
];

pub(in crate::screens) fn is_search_for_lectures(query: &str) -> bool {
    SEARCH_TERMS
        .iter()
        .any(|term| query.to_lowercase().contains(term))
}

pub(super) fn lecture_route(lecture: &str) -> Route {
    Route::current()
        .settings()
        .without_presentation()
        .with(Param::Lecture, lecture)
}

pub(super) fn open_handler(host: &Host, route: Route) -> Callback<MouseEvent> {
    let host = host.clone();
    history::link_handler(Callback::from(move |_| {
        presentation::navigate(&host, &route, true);
    }))
}

pub(in crate::screens) fn render_lecture_list(host: &Host, words: &Strings) -> Html {
    let row = |(name, _): (&str, _)| {
        let (lecture, route) = (Lecture::parse(name).ok()?, lecture_route(name));
        let plan = Route::current()
            .without_presentation()
            .with_screen(Mode::Learn, &Screen::Plan(name.to_owned()));
        let title = Texts::default().title(&lecture.parts[0].content, words);
        Some(html! {
            <>
                <ListRow target={Target::Route(route.to_string())} test_id={format!("lecture-{name}")} onclick={open_handler(host, route.clone())}
                    lead={icon(Glyph::Screen)} note={(words.task.minutes)(lecture.minutes().into())}>
                    { &title }
                </ListRow>
                <ListRow target={Target::Route(plan.to_string())} test_id={format!("plan-{name}")} onclick={open_handler(host, plan.clone())}>
                    <span class="text-caption accent">{ words.lecture.edit }</span><span class="unseen">{ &title }</span>
                </ListRow>
            </>
        })
    };
    html! { <ul class="list catalog__lectures" aria-label={words.lecture.lectures}>{ for LECTURES.into_iter().filter_map(row) }</ul> }
}

pub(in crate::screens) fn first_lecture_callback(host: &Host) -> Callback<()> {
    let host = host.clone();
    Callback::from(move |()| presentation::navigate(&host, &lecture_route(LECTURES[0].0), true))
}
