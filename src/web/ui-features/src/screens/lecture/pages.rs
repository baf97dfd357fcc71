//! A lecture's two screens: a slide and the plan. The URL names the lecture and its part.

use yew::prelude::*;

use super::{Place, plan::Plan, saved, slide::Slide};
use crate::{
    i18n::FeatureStrings as _,
    presentation::{self, Direction},
    screens::{
        catalog,
        frame::{self, Context, Frame, PageTitle},
        library,
    },
};
use lesson::lecture::Lecture;
use ui_base::platform::route::{Param, Route, Screen};
use ui_host::host::Host;

/// Returns the slide that a bare lecture link names. If that part is no slide, goes to its URL instead.
pub(in crate::screens) fn prepare_slide(host: &Host) -> Option<Screen> {
    match Place::current() {
        Some(place) if place.screen() == Screen::Slide => return Some(Screen::Slide),
        Some(place) => place.open(host, Some(Direction::Forward)),
        // The plan explains what is wrong with the link.
        None => {
            let route = Route::current();
            let plan = Screen::Plan(route.get(Param::Lecture).unwrap_or_default());
            presentation::navigate(host, &route.with_screen(&plan), false);
        }
    }
    None
}

pub(in crate::screens) fn render_slide(context: &Context) -> Html {
    let Some(place) = context
        .place
        .clone()
        .filter(|place| place.screen() == Screen::Slide)
    else {
        return frame::render_loading(context);
    };
    html! {
        <main data-page="true">
            <PageTitle key="title" text={context.words.page_title(context.words.lecture().lectures)} />
            <Slide key={place.index} host={context.host.clone()} words={context.words} place={place.clone()} />
        </main>
    }
}

#[derive(PartialEq, Properties)]
pub(in crate::screens) struct PlanProps {
    pub context: Context,
    pub text: String,
}

/// A lecture's plan or, without a valid one, the page for teachers.
#[component]
pub(in crate::screens) fn PlanScreen(PlanProps { context, text }: &PlanProps) -> Html {
    let (host, words) = (context.host.0.clone(), context.words);
    // An edit of a saved lecture does not change the URL.
    let redraw = use_force_update();
    let opened = saved::text_of(text).and_then(|source| Ok((Lecture::parse(&source)?, source)));
    let body = match opened {
        Ok((lecture, source)) => html! {
            <Plan host={context.host.clone()} {words} lessons={library::summaries()} {lecture} text={source} url_value={text.clone()}
                top={context.render_link_to_teaching()} on_grade_book={context.opens(Screen::GradeBook)}
                on_change={move |value| { host.set_page(Some(Screen::Plan(value))); redraw.force_update(); }} />
        },
        Err(error) => catalog::render_teacher_page(
            context,
            (!text.is_empty()).then(|| words.language.localize(&error)),
        ),
    };
    Frame {
        title: if text.is_empty() {
            words.lecture().for_teachers
        } else {
            words.lecture().plan
        },
        is_catalog: true,
        ..Frame::default()
    }
    .render(context, body)
}
