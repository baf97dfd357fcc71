//! The material for teachers in the catalog, and the list of demos that presentation mode starts with.

use yew::prelude::*;

use crate::{
    i18n::FeatureStrings as _,
    presentation,
    screens::{
        figure_index,
        frame::Context,
        lecture, library,
        navigation::{link_to, render_link},
    },
};
use lesson::base_lesson_name;
use session::play::{CLASSROOM_DEMOS, ClassroomDemo};
use ui_base::{
    components::{Button, Card, ListRow, Notice, Page, Size, Target, Tone, Variant},
    drawing::icon::{Glyph, icon},
    platform::route::Screen,
};
use ui_host::host::GuideControls;

/// Renders a button for each demo. `test_id_prefix` tells the two lists apart.
fn render_demo_list(context: &Context, test_id_prefix: &str) -> Html {
    let row = |demo: ClassroomDemo| {
        let ClassroomDemo { lesson, step, .. } = demo;
        let open = context.opens(Screen::lesson(lesson, Some(step)));
        let summary = library::summary(base_lesson_name(lesson));
        html! {
            <ListRow key={lesson} test_id={format!("{test_id_prefix}-{lesson}")} onclick={open} lead={icon(Glyph::Play)}
                note={summary.map(|summary| (context.words.task().minutes)(summary.estimated_minutes() as u64)).unwrap_or_default()}>
                { context.words.language.localize(&demo) }
            </ListRow>
        }
    };
    html! { <ul class="list" aria-label={context.words.lesson().demos}>{ for CLASSROOM_DEMOS.map(row) }</ul> }
}

/// Renders the page that presentation mode shows in place of the catalog.
pub(super) fn render_presentation_menu(context: &Context, show_all: Callback<MouseEvent>) -> Html {
    let strings = context.words.lesson();
    html! {
        <div class="lesson-body presentation-menu">
            <h1 tabindex="-1">{ context.words.lecture().lectures }</h1>
            <section class="card">{ lecture::render_lecture_list(&context.host.0, context.words) }</section>
            <h2>{ strings.demos }</h2>
            <section class="card">{ render_demo_list(context, "room") }</section>
            <p>{ context.words.teaching().clicker_help }{ " " }{ ui_base::manual::link("teaching.md#present-a-lecture", context.words.menu.teaching_guide, context.words) }</p>
            if context.place.is_none() { { GuideControls::next_slide_only(lecture::first_lecture_callback(&context.host.0)).render(&context.host.0) } }
            <p class="inline inline--wrap">
                <Button act="all-lessons"
                    onclick={show_all}>{ strings.all }</Button>
                if context.has_activity {
                    <Button onclick={context.shows_session()}>
                        { strings.to_lesson }
                    </Button>
                }
            </p>
        </div>
    }
}

/// Renders the catalog's section for teachers.
pub(super) fn render_teacher_section(context: &Context) -> Html {
    let strings = context.words;
    html! {
        <>
            <p class="inline inline--wrap">
                if !context.is_presenting {
                    <Button size={Size::Small} onclick={presentation::toggle_handler(&context.host.0)} icon={Glyph::Screen}>
                        { strings.lesson().presentation_mode }
                    </Button>
                }
                { lecture::render_new_lecture_button(&context.host.0, strings) }
                <Button size={Size::Small} onclick={context.opens(Screen::GradeBook)}>
                    { strings.teaching().collect }
                </Button>
                <Button size={Size::Small} onclick={context.opens(Screen::Editor { from_session: false })}>{ strings.lecture().own_exercise }</Button>
                { ui_base::manual::link("teaching.md", strings.menu.teaching_guide, strings) }
            </p>
            { lecture::render_lecture_list(&context.host.0, context.words) }
            { render_demo_list(context, "moment") }
            { figure_index::render_figure_index_link(context) }
        </>
    }
}

/// Renders the page that leads to everything for teachers. `error` explains an invalid lecture link.
pub(in crate::screens) fn render_teacher_page(context: &Context, error: Option<String>) -> Html {
    let (words, host) = (context.words, &context.host.0);
    let screens = [
        Screen::MyWork,
        Screen::Editor {
            from_session: false,
        },
        Screen::GradeBook,
    ];
    let titles = [
        words.my_work().title,
        words.lecture().own_exercise,
        words.teaching().collect,
    ];
    let card = |((screen, title), about): ((Screen, &'static str), &'static str)| {
        let (target, onclick) = link_to(host, screen);
        html! { <Card {target} {onclick}><span class="card__title">{ title }</span><small class="text-caption">{ about }</small></Card> }
    };
    let back = render_link(
        host,
        Screen::Catalog,
        "guide__back",
        html! { <>{ icon(Glyph::Left) }{ words.lesson().all }</> },
    );
    let guide = html! {
        if let Some(error) = error { <Notice tone={Tone::Danger}><p data-testid="lecture-error">{ error }</p></Notice> }
    };
    let foot = html! {
        <div class="page__tools">
            <Button variant={Variant::Quiet} icon={Glyph::Screen} onclick={presentation::toggle_handler(host)}>{ words.lesson().presentation_mode }</Button>
            <Button variant={Variant::Quiet} target={Target::NewTab(ui_base::manual::url("teaching.md", words))}>{ words.menu.teaching_guide }</Button>
        </div>
    };
    html! {
        <Page test_id="teaching" top={html! { <p class="inline">{ back }</p> }} heading={words.lecture().for_teachers} text={words.lecture().teaching_about} {guide} {foot}>
            <div class="stack">
                <div class="cards cards--wide">{ for screens.into_iter().zip(titles).zip(words.lecture().tools_about).map(card) }</div>
                <section class="card">
                    <div class="inline"><h2 class="card__title">{ words.lecture().lectures }</h2><span class="push" />{ lecture::render_new_lecture_button(host, words) }</div>
                    { lecture::render_lecture_list(host, words) }
                </section>
                <section class="card">
                    <h2 class="card__title">{ words.lesson().demos }</h2>
                    { render_demo_list(context, "moment") }
                    { figure_index::render_figure_index_link(context) }
                </section>
            </div>
        </Page>
    }
}
