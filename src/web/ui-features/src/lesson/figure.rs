//! Lessons on the figures of the Raft paper: their index, and the box in each lesson that states
//! the figure's rule and how etcd implements it.

use std::rc::Rc;

use yew::prelude::*;

use super::{
    HEADING_SELECTOR, LessonVersion,
    actions::{LessonAction, LessonController, reveal_lesson_panel},
    panel::{PanelView, Props},
};
use lesson::{FIGURES, Figure, Lesson, Step, base_lesson_name, is_in_course};
use session::play::LessonSource;
use ui_base::{
    command::LayoutCommand,
    drawing::{
        formatting::format_seconds,
        icon::{Glyph, icon},
        prose::{render_prose, strip_markup},
    },
};

/// The value of the `lesson` URL parameter that opens the index of the Raft paper's figures.
pub(super) const FIGURE_INDEX_NAME: &str = "paper";

impl LessonController {
    /// Fetches all lessons on the Raft paper's figures, then shows their index.
    pub(super) fn show_raft_paper_lesson_index(&self) {
        let controller = self.clone();
        self.spawn_opening(async move {
            controller.fetch_raft_paper_lessons().await;
            let mut state = controller.state.borrow_mut();
            if !state.figures.is_empty() {
                state.view = PanelView::Figures;
                state.pending_focus = Some(HEADING_SELECTOR);
                LayoutCommand::ExpandLesson.send();
            }
            drop(state);
            reveal_lesson_panel();
        });
    }

    async fn fetch_raft_paper_lessons(&self) {
        let mut figures = Vec::new();
        for name in FIGURES {
            let version = LessonVersion::current(LessonSource::Course((*name).to_owned()));
            figures.extend(self.load_lesson(&version).await);
        }
        self.state.borrow_mut().figures = Rc::new(figures);
    }
}

/// Renders the index of the Raft paper's figures, each with its description and links to its steps.
pub(super) fn render_figure_index(props: &Props) -> Html {
    let strings = &props.words.lesson;
    html! {
        <div class="lesson-body figures">
            <h2>{ strings.figures }</h2>
            <p>{ strings.figures_about }</p>
            { for props.figures.iter().map(|lesson| render_index_entry(props, lesson)) }
            <p><a href={format!("./paper/{}", props.words.errors.file_suffix)}>{ strings.printable }</a></p>
        </div>
    }
}

fn render_index_entry(props: &Props, lesson: &Rc<Lesson>) -> Html {
    let strings = &props.words.lesson;
    let open = |step_index| {
        props.on_click(LessonAction::OpenLessonAtStep(
            lesson.name.clone(),
            step_index,
        ))
    };
    let step_item = |(step_index, step): (usize, &Step)| {
        html! {
            <li key={step_index}>
                <button onclick={open(step_index)}>{ strip_markup((strings.text)(&step.title)) }</button>
            </li>
        }
    };
    html! {
        <section key={lesson.name.clone()} data-testid={lesson.name.clone()}>
            <h3>
                <button onclick={open(0)}>{ strip_markup((strings.text)(&lesson.title)) }</button>
            </h3>
            <ol>{ for lesson.steps.iter().enumerate().map(step_item) }</ol>
            { render_data_loss_button(props, lesson, strings.without_rule) }
        </section>
    }
}

/// Renders a button that shows how data is lost without the lesson's Raft rule: it opens the lesson
/// variant in which that rule is disabled, at its last step. Returns `None` if there is no such
/// variant.
pub(super) fn render_data_loss_button(
    props: &Props,
    lesson: &Lesson,
    label: &'static str,
) -> Option<Html> {
    let name = lesson
        .disabled_rule_variant_name()
        .filter(|name| is_in_course(name))?;
    Some(html! {
        <button class="button" data-kind="small"
            onclick={props.on_click(LessonAction::OpenLessonAtStep(name, usize::MAX))}>
            { label }
        </button>
    })
}

/// Renders the Raft rule that a lesson is about, a button to toggle the rule, and where etcd
/// implements it.
pub(super) fn render_raft_rule_box(props: &Props, lesson: &Lesson, figure: &Figure) -> Html {
    let strings = &props.words.lesson;
    let other = match lesson
        .disabled_rule_variant_name()
        .filter(|name| is_in_course(name))
    {
        Some(name) => Some((name, strings.without_rule)),
        None if lesson.is_rule_disabled() => Some((
            base_lesson_name(&lesson.name).to_owned(),
            strings.with_the_rule,
        )),
        None => None,
    };
    html! {
        <div class="rule" data-out={lesson.is_rule_disabled().to_string()}>
            <p>
                <small>{ (strings.text)(&figure.place) }</small>
                if lesson.is_rule_disabled() { <strong>{ strings.disabled_rule }</strong> }
                // The rule answers the lesson's questions.
                if lesson.is_rule_disabled() || props.seen.steps_done.last() == Some(&true) {
                    <span>{ render_prose((strings.text)(&figure.rule)) }</span>
                }
            </p>
            if let Some((name, label)) = other {
                <button class="button" data-kind="small" data-act="without"
                    onclick={props.on_click(LessonAction::ToggleRule(name))}>{ label }</button>
            }
            <details>
                <summary>{ strings.in_etcd }</summary>
                <ul>{ for figure.sources.iter().map(|source| html! {
                    <li><code>{ source }</code></li>
                }) }</ul>
                { for figure.differs.iter().map(|text| html! {
                    <p><strong>{ strings.etcd_differs }</strong>{ render_prose((strings.text)(text)) }</p>
                }) }
            </details>
        </div>
    }
}

/// Renders the time at which a read revealed the data loss, with a button that jumps there. Renders
/// nothing if no data was lost.
pub(super) fn render_data_loss_note(props: &Props) -> Html {
    let strings = &props.words.lesson;
    let Some(at) = props.seen.data_loss_at else {
        return Html::default();
    };
    html! {
        <p>
            <strong>{ (strings.failure_time)(&format_seconds(at)) }</strong>
            <button class="button" data-kind="small" onclick={props.on_click(LessonAction::SeekTo(at))}>
                { props.words.rules.go_to_violation }
            </button>
        </p>
    }
}

/// Renders the button that opens the index of the Raft paper's figures.
pub(super) fn render_figure_index_link(props: &Props) -> Html {
    html! {
        <p class="besides">
            <button class="button" data-kind="small" onclick={props.on_click(LessonAction::ShowFigures)}>
                { icon(Glyph::Book) }{ props.words.lesson.figures }
            </button>
        </p>
    }
}
