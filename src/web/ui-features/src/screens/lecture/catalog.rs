//! The list of lectures, and the links that open a lecture or its plan.

use yew::prelude::*;

use super::texts::Texts;
use crate::{i18n::FeatureStrings as _, presentation, screens::my_work::item::Item};
use lesson::lecture::{LECTURES, Lecture};
use ui_base::{
    components::{Button, ListRow, Size, Target},
    drawing::icon::{Glyph, icon},
    i18n::Strings,
    platform::{
        route::{Param, Route, Screen, history},
        storage::saved_work::WorkKind,
    },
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
    // `name` is a built-in lecture's name, or an own lecture's text.
    let row = |name: &str, id: &str, own_title: Option<String>| {
        let (lecture, name) = (Lecture::parse(name).ok()?, &super::url_value(name));
        let route = lecture_route(name);
        let plan = Route::current()
            .without_presentation()
            .with_screen(&Screen::Plan(name.to_owned()));
        let title =
            own_title.unwrap_or_else(|| Texts::default().title(&lecture.parts[0].content, words));
        Some(html! {
            <>
                <ListRow target={Target::Route(route.to_string())} test_id={format!("lecture-{id}")} onclick={open_handler(host, route.clone())}
                    lead={icon(Glyph::Screen)} note={(words.task().minutes)(lecture.minutes().into())}>
                    { &title }
                </ListRow>
                <ListRow target={Target::Route(plan.to_string())} test_id={format!("plan-{id}")} onclick={open_handler(host, plan.clone())}>
                    <span class="text-caption accent">{ words.lecture().edit }</span><span class="unseen">{ &title }</span>
                </ListRow>
            </>
        })
    };
    let own = WorkKind::Lecture
        .list()
        .into_iter()
        .filter_map(Item::load)
        .filter_map(|item| {
            let title = format!("{} · {}", words.my_work().title, item.describe(words).0);
            row(&item.contents, &item.work.name, Some(title))
        });
    let built_in = LECTURES
        .into_iter()
        .filter_map(|(name, _)| row(name, name, None));
    html! { <ul class="list catalog__lectures" aria-label={words.lecture().lectures}>{ for own.chain(built_in) }</ul> }
}

pub(in crate::screens) fn render_new_lecture_button(host: &Host, words: &Strings) -> Html {
    let plan = Route::current()
        .without_presentation()
        .with_screen(&Screen::Plan(lesson::stored::EMPTY_LECTURE.to_owned()));
    html! {
        <Button size={Size::Small} icon={Glyph::Plus} target={Target::Route(plan.to_string())} onclick={open_handler(host, plan.clone())}>
            { words.my_work().new_lecture }
        </Button>
    }
}

pub(in crate::screens) fn first_lecture_callback(host: &Host) -> Callback<()> {
    let host = host.clone();
    Callback::from(move |()| presentation::navigate(&host, &lecture_route(LECTURES[0].0), true))
}
