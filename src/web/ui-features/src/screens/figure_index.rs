//! The index of the lessons on the Raft paper's figures, and the buttons that lead to it and into it.

use yew::prelude::*;

use super::{
    frame::{Context, Frame},
    library,
    navigation::{Prepared, load_failed},
};
use crate::i18n::FeatureStrings as _;
use lesson::{FIGURES, Lesson, Step, is_in_course};
use session::play::LessonSource;
use ui_base::{
    components::{Button, Size},
    drawing::{icon::Glyph, prose::strip_markup},
    platform::route::Screen,
};

fn sources() -> impl Iterator<Item = LessonSource> {
    FIGURES
        .iter()
        .map(|name| LessonSource::Course((*name).to_owned()))
}

pub(super) async fn prepare() -> Prepared {
    for source in sources() {
        library::load(&source).await.ok_or_else(load_failed)?;
    }
    Ok(Some(Screen::Figures))
}

#[component]
pub(super) fn FigureIndexScreen(context: &Context) -> Html {
    Frame {
        title: context.words.learn().lessons,
        ..Frame::default()
    }
    .render(context, render_index(context))
}

/// Renders the index of the Raft paper's figures, each with its description and links to its steps.
fn render_index(context: &Context) -> Html {
    let strings = context.words.lesson();
    html! {
        <div class="lesson-body figures">
            <h2>{ strings.figures }</h2>
            <p>{ strings.figures_about }</p>
            { for sources().filter_map(|source| library::cached(&source)).map(|lesson| render_index_entry(context, &lesson)) }
            <p><a href={format!("./paper/{}", context.words.errors.file_suffix)}>{ strings.printable }</a></p>
        </div>
    }
}

fn render_index_entry(context: &Context, lesson: &Lesson) -> Html {
    let strings = context.words.lesson();
    let open = |step_index| context.opens(Screen::lesson(&lesson.name, Some(step_index)));
    let step_item = |(step_index, step): (usize, &Step)| {
        html! {
            <li key={step_index}>
                <button onclick={open(step_index)}>{ strip_markup((strings.labels.text)(&step.title)) }</button>
            </li>
        }
    };
    html! {
        <section key={lesson.name.clone()} data-testid={lesson.name.clone()}>
            <h3>
                <button onclick={open(0)}>{ strip_markup((strings.labels.text)(&lesson.title)) }</button>
            </h3>
            <ol>{ for lesson.steps.iter().enumerate().map(step_item) }</ol>
            { render_data_loss_button(context, lesson, strings.without_rule) }
        </section>
    }
}

/// Renders a button that shows how data is lost without the lesson's Raft rule: it opens the lesson
/// variant in which that rule is disabled, at its last step. Returns `None` if there is no such
/// variant.
pub(super) fn render_data_loss_button(
    context: &Context,
    lesson: &Lesson,
    label: &'static str,
) -> Option<Html> {
    let name = lesson
        .disabled_rule_variant_name()
        .filter(|name| is_in_course(name))?;
    Some(html! {
        <Button size={Size::Small} onclick={context.opens(Screen::lesson(&name, Some(usize::MAX)))}>
            { label }
        </Button>
    })
}

/// Renders the button that opens the index of the Raft paper's figures.
pub(super) fn render_figure_index_link(context: &Context) -> Html {
    html! {
        <p><Button size={Size::Small} icon={Glyph::Book} onclick={context.opens(Screen::Figures)}>{ context.words.lesson().figures }</Button></p>
    }
}
