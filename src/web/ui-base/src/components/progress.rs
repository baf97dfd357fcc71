//! Marks of progress. They are hidden from screen readers, so the text beside them must say the same.

use yew::prelude::*;

use crate::drawing::icon::{Glyph, icon};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GoalState {
    Open,
    Begun,
    Met,
    Missed,
}

pub fn goal_mark(state: GoalState) -> Html {
    let (class, glyph) = match state {
        GoalState::Open => (None, None),
        GoalState::Begun => (Some("goal__mark--begun"), None),
        GoalState::Met => (Some("goal__mark--met"), Some(Glyph::Check)),
        GoalState::Missed => (Some("goal__mark--missed"), Some(Glyph::Cross)),
    };
    html! { <span class={classes!("goal__mark", class)} aria-hidden="true">{ glyph.map(icon) }</span> }
}

/// Renders one segment for each step.
pub fn progress_bar(reached: usize, steps: usize) -> Html {
    let segment = |index| html! { <i class={classes!("progress__step", (index < reached).then_some("progress__step--reached"))} /> };
    html! { <div class="progress" aria-hidden="true">{ for (0..steps).map(segment) }</div> }
}
