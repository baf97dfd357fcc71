//! The material for teachers in the catalog, and the list of demos that presentation mode starts with.

use yew::prelude::*;

use crate::{
    class, presentation,
    screens::{figure_index, frame::Context, lecture, library},
};
use lesson::base_lesson_name;
use session::play::{CLASSROOM_DEMOS, ClassroomDemo};
use ui_base::{
    command::UiCommand,
    components::{Button, ListRow, Size, Target},
    drawing::icon::{Glyph, icon},
    platform::route::Screen,
};

/// Renders a button for each demo. `test_id_prefix` tells the two lists apart.
fn render_demo_list(context: &Context, test_id_prefix: &str) -> Html {
    let row = |demo: ClassroomDemo| {
        let ClassroomDemo { lesson, step, .. } = demo;
        let open = context.opens(Screen::lesson(lesson, Some(step)));
        let summary = library::summary(base_lesson_name(lesson));
        html! {
            <ListRow key={lesson} test_id={format!("{test_id_prefix}-{lesson}")} onclick={open} lead={icon(Glyph::Play)}
                note={summary.map(|summary| (context.words.task.minutes)(summary.estimated_minutes() as u64)).unwrap_or_default()}>
                { context.words.language.localize(&demo) }
            </ListRow>
        }
    };
    html! { <ul class="list" aria-label={context.words.lesson.demos}>{ for CLASSROOM_DEMOS.map(row) }</ul> }
}

/// Renders the page that presentation mode shows in place of the catalog.
pub(super) fn render_presentation_menu(context: &Context, show_all: Callback<MouseEvent>) -> Html {
    let strings = &context.words.lesson;
    html! {
        <div class="lesson-body presentation-menu">
            <h1 tabindex="-1">{ context.words.lecture.lectures }</h1>
            <section class="card">{ lecture::render_lecture_list(&context.host.0, context.words) }</section>
            <h2>{ strings.demos }</h2>
            <section class="card">{ render_demo_list(context, "room") }</section>
            <p>{ context.words.teaching.clicker_help }{ " " }{ ui_base::manual::link("teaching.md#present-a-lecture", context.words.menu.teaching_guide, context.words) }</p>
            if context.place.is_none() { { UiCommand::NextSlide.bind(&lecture::first_lecture_callback(&context.host.0)) } }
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
pub(in crate::screens) fn render_teacher_section(context: &Context) -> Html {
    let strings = context.words;
    html! {
        <>
            <p class="inline inline--wrap">
                if !context.is_presenting {
                    <Button size={Size::Small} onclick={presentation::toggle_handler(&context.host.0)} icon={Glyph::Screen}>
                        { strings.lesson.presentation_mode }
                    </Button>
                }
                <Button size={Size::Small} target={Target::Dialog(class::DIALOG_ID)}>
                    { strings.teaching.collect }
                </Button>
                <Button size={Size::Small} onclick={context.opens(Screen::Editor { from_session: false })}>{ strings.lecture.own_exercise }</Button>
                { ui_base::manual::link("teaching.md", strings.menu.teaching_guide, strings) }
            </p>
            { lecture::render_lecture_list(&context.host.0, context.words) }
            { render_demo_list(context, "moment") }
            { figure_index::render_figure_index_link(context) }
        </>
    }
}
