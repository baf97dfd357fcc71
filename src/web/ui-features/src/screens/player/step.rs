//! Renders a lesson step in the Workbench: its number and title and, for the current step, its
//! text, question, Go calls and commands.

use yew::prelude::*;

use super::{
    actions::LessonAction,
    chip::render_run_command_button,
    figure,
    question::{answer_feedback, render_choice_feedback, render_question},
    task,
    view::Props,
};
use crate::{i18n::FeatureStrings as _, screens::figure_index};
use lesson::{Lesson, Step, Text};
use session::play::Standing;
use ui_base::{
    components::{Button, Size},
    drawing::{
        icon::{Glyph, icon},
        prose,
    },
};

/// The element ID of the explanation that appears when a step is done.
pub(super) const EXPLANATION_ID: &str = "step-then";

/// Renders the list item for the step at this index. Only the current step is expanded.
pub(super) fn render_step(props: &Props, lesson: &Lesson, index: usize) -> Html {
    let strings = props.words.lesson();
    let step = &lesson.steps[index];
    let is_current = index == props.seen.current_step;
    let is_done = props.seen.steps_done.get(index) == Some(&true);
    let state = props.seen.step_state_name(index);
    html! {
        <li key={index} data-state={state} data-testid={format!("step-{}", index + 1)}
            aria-current={is_current.then_some("step")}>
            <h3>
                <button id={format!("step-{}", index + 1)} aria-expanded={is_current.to_string()}
                    disabled={!props.can_go_to_step(index)} onclick={props.on_click(LessonAction::SelectStep(index))}>
                    if is_done {
                        <i class="mark" role="img" aria-label={strings.done}>
                            { icon(Glyph::Check) }
                        </i>
                    } else {
                        <i class="mark">{ index + 1 }</i>
                    }
                    <span>{ prose::render_prose((strings.labels.text)(&step.title)) }</span>
                </button>
            </h3>
            if is_current {
                { render_obstacle(props, lesson, index) }
                { render_step_body(props, lesson, step, is_done) }
            }
        </li>
    }
}

/// Renders a notice if this step builds on earlier steps that are unfinished, or cannot work
/// after the user's commands, with a button that remedies it.
fn render_obstacle(props: &Props, lesson: &Lesson, index: usize) -> Html {
    let strings = props.words.lesson();
    let done = |before: &usize| props.seen.steps_done.get(*before) == Some(&true);
    let way_back = |text| {
        (
            text,
            props.words.player().back_to_script,
            LessonAction::ReturnToScript,
        )
    };
    let (text, label, action) = match &props.seen.standing {
        _ if props.past || props.shows => return Html::default(),
        _ if !lesson.prerequisite_steps(index).iter().all(done) => (
            strings.skipped.to_owned(),
            strings.run_earlier_steps,
            LessonAction::RestartStep,
        ),
        Standing::OffScript(step, difference) => {
            way_back((props.words.player().off_script)(difference, step + 1))
        }
        Standing::Drifted => way_back(props.words.player().moved_on.to_owned()),
        _ => return Html::default(),
    };
    html! {
        <div class="skipped">
            <span>{ prose::render_prose(&text) }</span>
            <Button size={Size::Small} onclick={props.on_click(action)}>{ label }</Button>
        </div>
    }
}

/// Renders the expanded part of a step: its text, question, Go calls, commands and explanation.
fn render_step_body(props: &Props, lesson: &Lesson, step: &Step, done: bool) -> Html {
    let strings = props.words.lesson();
    let paragraph =
        |text: &Text| html! { <p>{ prose::render_prose((strings.labels.text)(text)) }</p> };
    html! {
        <>
            { for step.says.iter().map(paragraph) }
            if let Some(shown) = &step.question {
                { render_question(props, shown, true) }
            }
            if !step.go.is_empty() {
                <div class="go" role="group" aria-label={strings.go}>
                    <span aria-hidden="true">{ strings.go }</span>
                    { for step.go.iter().map(|call| html! { <code>{ prose::render_go_call(call) }</code> }) }
                </div>
            }
            if let Some(program) = &step.program {
                <Button size={Size::Small} onclick={props.on_click(LessonAction::OpenProgram)}>
                    { icon(Glyph::Script) }{ (strings.program)(program) }
                </Button>
            }
            // The data loss is the point of the lesson, so show it above the commands.
            if props.seen.data_loss_at.is_some() { { render_step_explanation(props, step) } }
            if step.task.is_some() {
                { task::render_goals_and_hints(props, lesson, step) }
                { task::task_foot(props, step).map(crate::guide::Foot::render) }
            } else {
                { render_hints_and_commands(props, step, done) }
            }
            if done && props.seen.data_loss_at.is_none() {
                { render_step_explanation(props, step) }
                if !step.damage.is_empty() { { figure_index::render_data_loss_button(props, lesson, strings.see_failure) } }
            }
        </>
    }
}

/// Renders the explanation shown when a step is done, with the feedback on its question.
pub(super) fn render_step_explanation(props: &Props, step: &Step) -> Html {
    let paragraph =
        |text: &Text| html! { <p>{ prose::render_prose((props.words.labels.text)(text)) }</p> };
    if step.then.is_empty() && props.seen.correct_answer.is_none() && step.task.is_none() {
        return Html::default();
    }
    html! {
        <div class="then" id={EXPLANATION_ID} data-lost={props.seen.data_loss_at.is_some().to_string()}>
            { figure::render_data_loss_note(props) }
            { task::render_success(props, step) }
            if let (Some(feedback), Some(answer)) = (answer_feedback(props), render_correct_answer(props, step)) {
                <p class="quiz-result" data-right={props.guess.map(|guess| (Some(guess) == props.seen.correct_answer).to_string())}>
                    <b>{ feedback }</b>{ answer }
                </p>
                { step.question.as_ref().and_then(|question| render_choice_feedback(props, question)) }
            }
            { for step.then.iter().map(paragraph) }
        </div>
    }
}

pub(super) fn render_recap(props: &Props, lesson: &Lesson) -> Option<Html> {
    let points = Some(lesson.closing_points()).filter(|points| !points.is_empty())?;
    Some(html! {
        <div class="recap" data-testid="recap">
            <h2>{ props.words.player().recap }</h2>
            <ul>{ for points.iter().map(|point| html! { <li>{ prose::render_prose((props.words.labels.text)(point)) }</li> }) }</ul>
            { crate::screens::puzzle::render_link_from_lesson(&props.host.0, props.words, &lesson.name) }
        </div>
    })
}

/// Renders the text of the correct answer, or returns `None` if that is not known yet.
fn render_correct_answer(props: &Props, step: &Step) -> Option<Html> {
    let question = step.question.as_ref()?;
    let right = question.choices.get(props.seen.correct_answer?)?;
    Some(prose::render_prose((props.words.labels.text)(&right.text)))
}

/// Renders the hints requested so far and the step's commands. If the step has hints, the commands
/// stay hidden until the user asks for them or has tried one.
fn render_hints_and_commands(props: &Props, step: &Step, done: bool) -> Html {
    let strings = props.words.lesson();
    if props.needs_answer() {
        return html! { <p class="aside">{ props.words.teaching().answer_first }</p> };
    }
    let shown_hints = &step.hints[..props.hints.min(step.hints.len())];
    let tried = done || props.seen.command_runs.iter().any(Option::is_some);
    let shows_commands = tried || props.hints > step.hints.len() || step.hints.is_empty();
    let hint_label = if shown_hints.len() < step.hints.len() {
        strings.hint
    } else {
        strings.show_lines
    };
    let chips = step.lines.iter().enumerate();
    let show_action = if step.lines.is_empty() {
        LessonAction::Continue
    } else {
        LessonAction::RunAllCommands
    };
    html! {
        <>
            { for shown_hints.iter().map(|text| html! {
                <p class="text-captioned">{ prose::render_prose((strings.labels.text)(text)) }</p>
            }) }
            if shows_commands {
                <ul class="chips">
                    { for chips.map(|(number, line)| render_run_command_button(props, line, number)) }
                </ul>
                if !done && !props.past {
                    <Button size={Size::Small} act="show" disabled={props.shows} onclick={props.on_click(show_action)}>{ strings.show_me }</Button>
                }
                if props.seen.command_runs.iter().any(Option::is_some) {
                    <Button size={Size::Small} act="again" onclick={props.on_click(LessonAction::RetryStep)}>{ strings.repeat_step }</Button>
                }
            } else {
                <Button size={Size::Small} onclick={props.on_click(LessonAction::ShowHint)}>
                    { hint_label }
                </Button>
            }
        </>
    }
}
