//! The parts of the guide, which is the column of text and buttons in the tour, a lesson, a puzzle or a
//! challenge (`style/guide.css`). A screen renders a top, its own `.guide__body`, and a foot.

use yew::prelude::*;

use crate::i18n::FeatureStrings as _;
use ui_base::{
    components::{Button, GoalState, Notice, Tone, Variant, goal_mark},
    drawing::{
        icon::{Glyph, icon},
        prose::render_prose,
    },
    i18n::Strings,
};

/// The element ID of the main button.
pub(crate) const MAIN_BUTTON_ID: &str = "tour-button";

/// Says where the user is.
#[derive(Default)]
pub struct Top {
    /// The name of the activity, and the way back from it.
    pub label: Html,
    /// The position in the activity, and its links.
    pub position: Html,
    pub progress: Html,
}

impl Top {
    pub fn render(self) -> Html {
        html! {
            <div key="top" class="guide__top">
                <div class="guide__position"><div class="guide__label">{ self.label }</div>{ self.position }</div>
                { self.progress }
            </div>
        }
    }
}

/// Says what to do next. Its parts keep their elements from step to step, and with them the keyboard focus.
#[derive(Default)]
pub struct Foot {
    /// The notes and commands above the buttons.
    pub lead: Html,
    pub main: Html,
    pub tools: Html,
    /// The time label.
    pub time: Html,
}

impl Foot {
    pub fn render(self) -> Html {
        html! {
            <div key="foot" class="guide__foot">
                <div class="guide__lead">{ self.lead }</div>
                <div class="guide__main">{ self.main }</div>
                <div class="guide__tools">{ self.tools }</div>
                <div class="guide__time">{ self.time }</div>
            </div>
        }
    }
}

/// What a press on the main button does, which decides how it looks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    Advance,
    /// Advances, although the user should answer a question first.
    AdvanceEarly,
    /// Nothing, until the user has answered a question.
    Blocked,
    /// Ends an animation or a wait.
    Skip,
    /// Shows a hint or the solution.
    Help,
}

/// The button that leads through the tour, a lesson or a lecture. The loader, the site generator and the
/// tests read its `data-` attributes.
pub struct MainButton<'a> {
    pub label: &'a str,
    pub glyph: Glyph,
    pub purpose: Purpose,
    pub test_id: &'static str,
    /// Whether the lesson's step is finished.
    pub is_finished: bool,
    /// Whether a presenter's clicker presses it too.
    pub has_clicker: bool,
    pub on_press: Callback<()>,
}

impl MainButton<'_> {
    pub fn render(self) -> Html {
        let variant = (self.purpose == Purpose::Advance).then_some("button--primary");
        // The second click of a double click would act on a screen that the user has not read.
        let onclick = Callback::from(move |event: MouseEvent| {
            if event.detail() != 2 {
                self.on_press.emit(());
            }
        });
        html! {
            <button type="button" id={MAIN_BUTTON_ID} class={classes!("button", "button--large", variant)} data-testid={self.test_id}
                data-playing={(self.purpose == Purpose::Skip).to_string()} data-help={(self.purpose == Purpose::Help).to_string()}
                data-finished={self.is_finished.to_string()} data-clicker={self.has_clicker.then_some("forward")}
                aria-disabled={(self.purpose == Purpose::Blocked).then_some("true")} {onclick}>
                { icon(self.glyph) }{ self.label }
            </button>
        }
    }
}

/// Renders one of the foot's tools. It is unavailable without a handler.
pub fn render_tool(label: &str, onclick: Option<Callback<MouseEvent>>) -> Html {
    html! { <Button variant={Variant::Quiet} is_unavailable={onclick.is_none()} {onclick}>{ label.to_owned() }</Button> }
}

/// Renders a note on the user's own commands. `kind` is its `data-kind`.
pub fn render_note(kind: &'static str, test_id: &'static str, content: Html) -> Html {
    let tone = match kind {
        "off" => Tone::Caution,
        "own" | "back" => Tone::Success,
        _ => Tone::Hint,
    };
    html! { <div key={test_id} class="detour" data-kind={kind} data-testid={test_id}><Notice {tone}>{ content }</Notice></div> }
}

/// Renders the title of the step or lesson that the main button leads to.
pub fn render_up_next(label: &str, title: &str) -> Html {
    html! { <p class="guide__next"><span class="muted">{ label }</span>{ " " }{ title }</p> }
}

pub(crate) fn render_goal(text: &str, is_met: bool, strings: &Strings) -> Html {
    html! {
        <li class="goal" data-met={is_met.to_string()}>
            { goal_mark(if is_met { GoalState::Met } else { GoalState::Open }) }
            if is_met { <span class="unseen" role="img" aria-label={strings.lesson().done} /> }
            <span>{ render_prose(text) }</span>
        </li>
    }
}

pub(crate) fn render_hints<'a>(hints: impl Iterator<Item = &'a str>) -> Html {
    let hint = |text| html! { <li tabindex="-1"><Notice>{ render_prose(text) }</Notice></li> };
    html! { <ul class="task-hints stack">{ for hints.map(hint) }</ul> }
}
