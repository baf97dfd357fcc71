//! A lecture's printable speaker notes, with timings and answers.

use yew::prelude::*;

use super::{
    markdown::SlideBody,
    texts::{Texts, time_span},
};
use crate::i18n::FeatureStrings as _;
use lesson::{
    Step, Text,
    lecture::{Content, Lecture, OwnPart},
};
use session::{Input, script::Script};
use ui_base::{components::Shown, drawing::prose::render_prose, i18n::Strings};
use ui_cluster::i18n::ClusterStrings as _;

fn render_answer(text: &str, words: &Strings) -> Html {
    html! { <p class="notes-answer"><b>{ words.lecture().answer }</b>{ render_prose(text) }</p> }
}

fn render_step(step: &Step, words: &Strings) -> Html {
    let text = words.labels.text;
    let paragraph = |says: &Text| html! { <p>{ render_prose(text(says)) }</p> };
    let puzzle = step.task.as_ref().and_then(|task| task.puzzle.as_ref());
    let commands: Vec<String> = match puzzle {
        Some(puzzle) => puzzle
            .moves_of(&step.lines)
            .iter()
            .map(|played| words.moves().describe_move(played))
            .collect(),
        None => step
            .lines
            .iter()
            .map(|line| {
                format!(
                    "{}$ {}",
                    line.shell.as_deref().unwrap_or_default(),
                    line.text
                )
            })
            .collect(),
    };
    html! {
        <div class="notes-step">
            <div>
                if puzzle.is_none() { <h4>{ render_prose(text(&step.title)) }</h4> }
                { for step.says.iter().map(paragraph) }
                if step.task.is_some() { <b>{ words.lecture().solution }</b> }
                <pre>{ commands.join("\n") }</pre>
            </div>
            <div>
                if let Some(question) = &step.question {
                    <p><b>{ render_prose(text(&question.text)) }</b></p>
                    { for question.shuffled_choices().zip('A'..).map(|((index, choice), letter)| html! {
                        if index == 0 {
                            { render_answer(&format!("{letter}. {}", text(&choice.text)), words) }
                        } else {
                            <p class="muted">{ format!("✗ {letter}. ") }{ render_prose(text(&choice.text)) }if !choice.feedback.en.is_empty() { { " — " }{ render_prose(text(&choice.feedback)) } }</p>
                        }
                    }) }
                }
                { for step.hints.iter().map(|hint| html! { <p class="muted">{ words.lesson().hint }{ " · " }{ render_prose(text(hint)) }</p> }) }
                { for step.then.iter().map(paragraph) }
            </div>
        </div>
    }
}

/// Returns the captions and commands of a demonstration.
fn demo_commands(content: &Content) -> Option<String> {
    let script = Script::parse(&crate::lecture_items::item_of(content)?.load()?).ok()?;
    let (branch, mut text) = (script.branches.last()?, String::new());
    let mut captions = branch.captions.iter().peekable();
    for index in 0..=branch.inputs.len() {
        while let Some((_, caption)) = captions.next_if(|(at, _)| at.inputs <= index) {
            text += &format!("# {caption}\n");
        }
        if let Some(Input::Submit { line, .. }) =
            branch.inputs.get(index).map(|recorded| &recorded.input)
        {
            text += &format!("$ {line}\n");
        }
    }
    Some(text)
}

fn render_part(content: &Content, texts: &Texts, words: &Strings) -> Html {
    let all_steps = texts
        .lesson(content)
        .map_or(&[][..], |lesson| &lesson.steps);
    match content {
        Content::Lesson { steps, .. } => all_steps
            .iter()
            .take(steps.end() + 1)
            .skip(*steps.start())
            .map(|step| render_step(step, words))
            .collect(),
        Content::Own(OwnPart::Exercise, _) if !all_steps.is_empty() => all_steps
            .iter()
            .map(|step| render_step(step, words))
            .collect(),
        Content::Own(OwnPart::Demo, _) if let Some(commands) = demo_commands(content) => {
            html! { <pre>{ commands }</pre> }
        }
        Content::Puzzle(_) => {
            html! { <><p class="muted">{ words.lecture().puzzle_notes }</p>{ for all_steps.iter().map(|step| render_step(step, words)) }</> }
        }
        _ => render_slide_body(&texts.slide_source(content, words), words),
    }
}

/// Renders a slide's text and answer in the page's own type size.
pub(super) fn render_slide_body(source: &str, words: &Strings) -> Html {
    let body = SlideBody::parse(source);
    html! {
        <div class="markdown">
            { body.render(None) }
            if !body.answer.is_empty() { { render_answer(&body.answer, words) } }
        </div>
    }
}

pub(super) fn render_notes(lecture: &Lecture, texts: &Texts, words: &Strings) -> Html {
    html! {
        <div class="notes" data-testid="lecture-notes">
            <Shown name="notes" />
            <h2>{ words.lecture().notes }</h2>
            <p>{ words.teaching().clicker_help }{ " " }{ words.lecture().improvise }</p>
            { for lecture.parts.iter().enumerate().map(|(index, part)| html! {
                <><h3><small>{ time_span(lecture, index) }</small>{ texts.title(&part.content, words) }</h3>
                    if !part.notes.is_empty() { <p class="notes-own">{ &part.notes }</p> }
                    { render_part(&part.content, texts, words) }
                </>
            }) }
        </div>
    }
}
