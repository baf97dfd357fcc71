//! The editor's preview: each step's text and question, with the real output of its commands.

use yew::prelude::*;

use super::{EditorView, Validation};
use crate::i18n::FeatureStrings as _;
use lesson::{Question, Step, Text};
use ui_base::{
    components::{Notice, Tone},
    drawing::{
        icon::{Glyph, icon},
        prose::render_prose,
    },
    i18n::Strings,
};

pub(super) fn render_preview(strings: &'static Strings, view: &EditorView) -> Html {
    let Some(lesson) = &view.lesson else {
        return html! { <p class="muted">{ strings.editor().no_preview }</p> };
    };
    let is_outdated = matches!(
        view.validation,
        Validation::Outdated | Validation::InProgress
    );
    let step = |(index, step)| render_step(strings, index, step, view.transcripts.get(index));
    html! {
        <div class="own-preview stack" data-testid="lesson-preview" data-outdated={is_outdated.to_string()}>
            if lesson::parse("lesson", &view.text).is_err() { <Notice tone={Tone::Caution}>{ strings.editor().stale_preview }</Notice> }
            <h3>{ render_prose((strings.labels.text)(&lesson.title)) }</h3>
            { for lesson.steps.iter().enumerate().map(step) }
            <ul>{ for lesson.recap.iter().map(|point| html! { <li>{ render_prose((strings.labels.text)(point)) }</li> }) }</ul>
        </div>
    }
}

fn render_step(strings: &Strings, index: usize, step: &Step, transcript: Option<&String>) -> Html {
    let prose = |text: &Text| render_prose((strings.labels.text)(text));
    let paragraph = |text: &Text| html! { <p>{ prose(text) }</p> };
    let question = |question: &Question| {
        let choices = question.shuffled_choices().map(|(index, choice)| {
            html! {
                <li data-right={(index == 0).to_string()}>
                    { prose(&choice.text) }
                    if index == 0 { <i role="img" aria-label={strings.lesson().right}>{ icon(Glyph::Check) }</i> }
                    if !choice.feedback.en.is_empty() { <small>{ " — " }{ prose(&choice.feedback) }</small> }
                </li>
            }
        });
        html! { <><p><b>{ prose(&question.text) }</b></p><ul>{ for choices }</ul></> }
    };
    let stage_texts = step
        .stages
        .iter()
        .flat_map(|stage| [&stage.title].into_iter().chain(&stage.says));
    let commands = || {
        step.lines
            .iter()
            .map(|line| format!("$ {}\n", line.text))
            .collect::<String>()
    };
    let pictures: Vec<&str> = step
        .pictures()
        .iter()
        .map(|picture| (strings.pictures().title)(*picture))
        .collect();
    html! {
        <section class="card">
            <h4>{ format!("{}. ", index + 1) }{ prose(&step.title) }</h4>
            { for step.says.iter().chain(stage_texts).chain(&step.hints).map(paragraph) }
            if let Some(task) = &step.task {
                <p><span class="task-badge">{ strings.course().your_turn }</span></p>
                <ul>{ for task.goals.iter().filter(|goal| !goal.en.is_empty()).map(|goal| html! { <li>{ prose(goal) }</li> }) }</ul>
                <div class="stack">{ for task.rules.iter().chain(&task.mistakes).map(|check| html! { <Notice>{ prose(&check.feedback) }</Notice> }) }</div>
            }
            { step.question.as_ref().map(question) }
            if !step.only_asks() { <pre lang="en">{ transcript.cloned().unwrap_or_else(commands) }</pre> }
            if !step.then.is_empty() { <blockquote>{ for step.then.iter().map(paragraph) }</blockquote> }
            if step.stages.is_empty() { <small>{ strings.editor().pictures }{ pictures.join(" · ") }</small> }
        </section>
    }
}
