//! The material for teachers in the catalog, and the list of demos that presentation mode starts with.

use yew::prelude::*;

use super::{
    actions::LessonAction,
    figure,
    panel::{PanelView, Props},
};
use crate::{class, presentation};
use lesson::base_lesson_name;
use session::play::{CLASSROOM_DEMOS, ClassroomDemo};
use ui_base::drawing::icon::{Glyph, icon};

/// Renders a button for each demo. `test_id_prefix` tells the two lists apart.
fn render_demo_list(props: &Props, test_id_prefix: &str) -> Html {
    let row = |demo: ClassroomDemo| {
        let ClassroomDemo { lesson, step, .. } = demo;
        let open = props.on_click(LessonAction::OpenLessonAtStep(lesson.to_owned(), step));
        let summary = props
            .heads
            .iter()
            .find(|summary| summary.name == base_lesson_name(lesson));
        html! {
            <li key={lesson}>
                <button type="button" data-testid={format!("{test_id_prefix}-{lesson}")} onclick={open}>
                    { icon(Glyph::Play) }<span>{ props.words.language.localize(&demo) }</span>
                    <small>{ summary.map(|summary| (props.words.task.minutes)(summary.estimated_minutes() as u64)) }</small>
                </button>
            </li>
        }
    };
    html! { <ul aria-label={props.words.lesson.demos}>{ for CLASSROOM_DEMOS.map(row) }</ul> }
}

/// Renders the page that presentation mode shows in place of the catalog.
pub(super) fn render_presentation_menu(props: &Props) -> Html {
    let strings = &props.words.lesson;
    html! {
        <div class="lesson-body presentation-menu">
            <h1 tabindex="-1">{ strings.demos }</h1>
            <section class="track">{ render_demo_list(props, "room") }</section>
            <p>{ props.words.teaching.clicker_help }</p>
            <p class="besides">
                <button type="button" class="button" data-act="all-lessons"
                    onclick={props.on_click(LessonAction::SetView(PanelView::AllLessons))}>{ strings.all }</button>
                if props.has_lesson_article_or_challenge() {
                    <button type="button" class="button" onclick={props.on_click(LessonAction::SetView(PanelView::Session))}>
                        { strings.to_lesson }
                    </button>
                }
            </p>
        </div>
    }
}

/// Renders the catalog's section for teachers.
pub(super) fn render_teacher_section(props: &Props) -> Html {
    let strings = props.words;
    html! {
        <>
            <p class="besides">
                if !props.is_presenting {
                    <button type="button" class="button" data-kind="small" onclick={presentation::toggle_handler(&props.host.0)}>
                        { icon(Glyph::Screen) }{ strings.lesson.presentation_mode }
                    </button>
                }
                <button type="button" class="button" data-kind="small" popovertarget={class::DIALOG_ID}>
                    { strings.teaching.collect }
                </button>
            </p>
            { render_demo_list(props, "moment") }
            { figure::render_figure_index_link(props) }
        </>
    }
}
