//! The multiple-choice question that a step asks before its commands run, and the feedback on the
//! user's answer.

use yew::prelude::*;

use super::{actions::LessonAction, view::Props};
use crate::i18n::FeatureStrings as _;
use lesson::{Choice, Question};
use ui_base::{
    drawing::{
        icon::{Glyph, icon},
        prose,
    },
    platform::announce,
};

/// Renders the current step's multiple-choice question. If the correct answer depends on what
/// happens in the cluster, that answer is only marked when `reveals` is set.
pub(super) fn render_question(props: &Props, question: &Question, reveals: bool) -> Html {
    let answer = props.seen.correct_answer.filter(|_| reveals);
    let strings = props.words.lesson();
    let choices = question.shuffled_choices();
    // From the step's first command on, the picture and the terminal can show the answer.
    let has_started = props.seen.has_run_any_command() || props.seen.correct_answer.is_some();
    let is_closed = (has_started && !question.is_conceptual())
        || props
            .homework
            .as_ref()
            .is_some_and(|answers| answers.is_locked(props.seen.current_step));
    // If nothing in the cluster can answer the question, the lesson file does: its first choice is
    // correct. Reveal that as soon as the user has chosen.
    let (right, feedback) = match (question.is_conceptual(), props.guess) {
        (_, Some(_)) if props.hides_right_answers() => (None, props.words.teaching().answer_saved),
        _ if props.hides_right_answers() => (None, ""),
        (true, Some(guess)) => (Some(0), strings.quiz_feedback[usize::from(guess == 0)]),
        (true, None) if reveals && props.is_presenting => (Some(0), ""),
        (false, Some(_)) if !has_started => (None, strings.try_it),
        (false, None) if has_started && !reveals && !props.is_presenting => {
            (None, strings.ran_without_guess)
        }
        _ => (answer, ""),
    };
    html! {
        <fieldset class="question" data-closed={is_closed.to_string()}>
            <legend>{ prose::render_prose((strings.labels.text)(&question.text)) }</legend>
            { for choices.zip('A'..).map(|((index, answer), letter)| render_choice(props, answer, index, letter, right, is_closed)) }
            <p class="told" role="status" aria-live="off">
                { announce::render_text_and_read_aloud(feedback) }
            </p>
            if question.is_conceptual() { { render_choice_feedback(props, question) } }
        </fieldset>
    }
}

/// Renders what the lesson says about the choice that the user picked.
pub(super) fn render_choice_feedback(props: &Props, question: &Question) -> Option<Html> {
    let (choice, localize) = (question.choices.get(props.guess?)?, props.words.labels.text);
    let text =
        &((props.words.course().picked)(localize(&choice.text)) + localize(&choice.feedback));
    (!choice.feedback.en.is_empty() && !props.hides_right_answers()).then(|| html! {
        <p class="choice-feedback" data-testid="choice-feedback">{ prose::render_prose(text) }<announce::Announcement text={prose::strip_markup(text)} /></p>
    })
}

/// Returns the message that says whether the user's answer was right, or `None` while the correct
/// answer is unknown.
pub(super) fn answer_feedback(props: &Props) -> Option<&'static str> {
    let strings = props.words.lesson();
    props
        .seen
        .correct_answer
        .filter(|_| !props.hides_right_answers())
        .map(|right| match props.guess {
            Some(guess) if guess == right => strings.correct_prefix,
            Some(_) => strings.incorrect_prefix,
            None => strings.unanswered_prefix,
        })
}

/// Renders one choice as a radio button. `right` is the index of the correct choice, once it has
/// been revealed.
fn render_choice(
    props: &Props,
    choice: &Choice,
    index: usize,
    letter: char,
    right: Option<usize>,
    is_closed: bool,
) -> Html {
    let strings = props.words.lesson();
    let guessed = props.guess == Some(index);
    let right = right.map(|right| right == index);
    let name = format!("guess-{}", props.seen.current_step);
    html! {
        <label key={index} class="choice" data-letter={letter.to_string()} data-right={right.map(|yes| yes.to_string())}>
            <input type="radio" {name} checked={guessed} disabled={right.is_some() || is_closed}
                onclick={props.on_click(LessonAction::ChooseAnswer(index))} />
            <span>{ prose::render_prose((strings.labels.text)(&choice.text)) }</span>
            if right == Some(true) {
                <i class="choice__mark" role="img" aria-label={strings.right}>{ icon(Glyph::Check) }</i>
            }
        </label>
    }
}
