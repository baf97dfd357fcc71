//! A lesson's current step: its text and question scroll, and its commands stay
//! in view below them.

use yew::prelude::*;

use super::{
    actions::LessonAction, commands, detour, explanation, figure, question::render_question, task,
    view::Props,
};
use crate::{
    guide::{Foot, Top, render_tool},
    i18n::FeatureStrings as _,
    screens::{challenge, figure_index},
    time_label::TimeLabel,
};
use lesson::{Lesson, Text};
use ui_base::{
    components::IconButton,
    drawing::{
        icon::Glyph,
        prose::{render_prose, strip_markup},
    },
    platform::{announce::Announcement, route::Screen},
};

/// A step with no more text than this has room to show its commands in full.
const BRIEF_TEXT_BYTES: usize = 240;

pub(super) fn render_step_player(props: &Props, lesson: &Lesson) -> Html {
    let (strings, index) = (props.words.lesson(), props.seen.current_step);
    let Some(step) = lesson.steps.get(index) else {
        return Html::default();
    };
    let paragraph = |text: &Text| html! { <p>{ render_prose((strings.labels.text)(text)) }</p> };
    let (is_finished, is_last) = (props.seen.is_finished(), index + 1 == lesson.steps.len());
    let reveals = is_finished && (!step.only_asks() || props.guess.is_some());
    let announcement: Vec<&Text> = match reveals {
        true => props.explanation_of(step).iter().collect(),
        false => [&step.title]
            .into_iter()
            .chain(&step.says)
            .chain(step.question.iter().map(|asked| &asked.text))
            .chain(step.task.iter().flat_map(|task| &task.goals))
            .collect(),
    };
    let announcement = announcement.into_iter().map(strings.labels.text);
    let hints = step
        .hints
        .iter()
        .take(props.hints)
        .filter(|_| step.task.is_none());
    let is_brief = step.task.is_none()
        && step.says.iter().map(|text| text.en.len()).sum::<usize>() <= BRIEF_TEXT_BYTES;
    let (foot, mut controls) = detour::way_back(props)
        .or_else(|| task::task_foot(props, step))
        .unwrap_or_else(|| commands::command_foot(props, lesson, step));
    controls.on_previous_slide = props
        .is_presenting
        .then(|| props.callback(LessonAction::StepBack));
    let foot = Foot {
        lead: html! {
            <>
                <div>
                    { controls.render(&props.host.0) }
                    if step.task.is_none() { { detour::render_note(props) } }
                </div>
                { foot.lead }
            </>
        },
        tools: html! { <>if !props.is_presenting { { render_back_button(props) } }{ foot.tools }</> },
        time: html! { <TimeLabel host={props.host.0.clone()} words={props.words} /> },
        ..foot
    };
    html! {
        <>
            <div key="homework">{ props.render_homework_bar().or_else(|| super::view::render_members_notice(props)) }</div>
            { render_progress_bar(props, lesson) }
            <div key={format!("{} {index}", lesson.name)} class="guide__body" tabindex="0" role="group"
                aria-labelledby="player-title" data-brief={is_brief.to_string()} data-finished={is_finished.to_string()}>
                <h1 id="player-title" class="text-title" tabindex="-1">
                    if step.task.is_some() { <span class="task-badge">{ props.words.course().your_turn }</span>{ " " } }
                    { render_prose((strings.labels.text)(&step.title)) }
                </h1>
                { for step.says.iter().chain(hints).map(paragraph) }
                { task::render_goals_and_hints(props, lesson, step) }
                if let Some(asked) = &step.question { { render_question(props, asked, reveals) } }
                if is_finished || props.seen.data_loss_at.is_some() { { explanation::render_step_explanation(props, step) } }
                if is_finished && props.homework.is_none() && props.seen.data_loss_at.is_none() && !step.damage.is_empty() {
                    { figure_index::render_data_loss_button(props, lesson, strings.see_failure) }
                }
                if let Some(shown) = lesson.figure.as_ref().filter(|_| lesson.is_rule_disabled() || (is_last && is_finished)) {
                    { figure::render_raft_rule_box(props, lesson, shown) }
                }
                if is_last && is_finished && (props.homework.is_none() || !props.steps_done.contains(&false)) { { render_lesson_end(props, lesson) } }
            </div>
            <Announcement key="aloud" text={strip_markup(&announcement.collect::<Vec<_>>().join(" "))} />
            { foot.render() }
        </>
    }
}

fn render_back_button(props: &Props) -> Html {
    let (previous, label) = (
        props.seen.current_step.checked_sub(1),
        props.words.learn().back,
    );
    let onclick = previous.map(|step| props.on_click(LessonAction::GoToStep(step)));
    html! { <span class="player-back">{ render_tool(label, onclick) }</span> }
}

/// Renders the bar above a step: a button back to the catalog, the lesson's title, and a button for
/// each step.
fn render_progress_bar(props: &Props, lesson: &Lesson) -> Html {
    let (strings, current_step) = (props.words.lesson(), props.seen.current_step);
    let steps = props.step_range(lesson);
    let segment = |(index, step): (usize, &lesson::Step)| {
        let name = (props.words.player().step)(
            index + 1,
            &strip_markup((strings.labels.text)(&step.title)),
        );
        html! {
            <li data-testid={format!("step-{}", index + 1)} data-state={props.step_state_name(index)}
                aria-current={(index == current_step).then_some("step")}>
                <button type="button" aria-label={name.clone()} title={name} disabled={!props.can_go_to_step(index)} onclick={props.on_click(LessonAction::GoToStep(index))}>
                    <i class={classes!("progress__step", (index == current_step).then_some("progress__step--reached"))} />
                </button>
            </li>
        }
    };
    let label = html! {
        <>
            <IconButton icon={Glyph::Left} act="catalog" label={strings.all} onclick={props.on_click(LessonAction::Open(Screen::Catalog))} />
            <p>{ strip_markup((strings.labels.text)(&lesson.title)) }</p>
        </>
    };
    let position = html! {
        <>
            <span>{ format!("{}/{}", current_step + 1, steps.end() + 1) }</span>
            <div class="player-tools">
                if props.is_editable {
                    <IconButton icon={Glyph::Pen} label={strings.edit_own} onclick={props.on_click(LessonAction::EditOpenLesson)} />
                }
            </div>
        </>
    };
    let shown = lesson
        .steps
        .iter()
        .enumerate()
        .filter(|(index, _)| steps.contains(index));
    let progress = html! {
        <nav aria-label={props.words.player().steps}><ol class="progress guide__steps">{ for shown.map(segment) }</ol></nav>
    };
    Top {
        label,
        position,
        progress,
    }
    .render()
}

/// Renders the end of a finished lesson: its summary, its sources and a challenge on the same topic.
fn render_lesson_end(props: &Props, lesson: &Lesson) -> Html {
    html! {
        <div class="player-ending">
            { explanation::render_recap(props, lesson) }
            { props.render_references(&lesson.references) }
            { challenge::render_related_challenge_link(props, &lesson.name) }
        </div>
    }
}
