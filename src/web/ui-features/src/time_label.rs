//! The label that says whether time is running, paused or stepping, and what time it is.

use yew::prelude::*;

use crate::i18n::FeatureStrings as _;
use ui_base::{
    drawing::formatting::{format_clock_time, format_minutes_seconds},
    i18n::Strings,
    platform::browser,
};
use ui_host::host::{Host, Speed, TimeState, motion::use_animation};
use units::Micros;

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub host: Host,
    pub words: &'static Strings,
    /// The time that is shown as 0:00.
    #[prop_or_default]
    pub start: Micros,
    /// Shows milliseconds, unless they pass too quickly to read.
    #[prop_or_default]
    pub is_precise: bool,
}

/// The text follows the animation frames, so the parent need not render again when the clock changes.
#[component]
pub fn TimeLabel(props: &Props) -> Html {
    let nodes = [use_node_ref(), use_node_ref()];
    // Later values are written directly to the DOM, so the text that Yew renders must never change.
    let initial_text = use_memo((), |()| describe_time(props));
    let (animated, props) = (nodes.clone(), props.clone());
    use_animation(&props.host.clone(), move |frame| {
        if frame.update_texts {
            let (state, detail) = describe_time(&props);
            browser::set_text(&animated[0], state);
            browser::set_text(&animated[1], &detail);
        }
    });
    let ([state_node, detail_node], (state, detail)) = (nodes, (*initial_text).clone());
    html! {
        <span class="time-label" data-testid="time-label"><b ref={state_node}>{ state }</b>{ " " }<span ref={detail_node}>{ detail }</span></span>
    }
}

/// Returns the name of the state, and the time or the reason why it stands still.
fn describe_time(props: &Props) -> (&'static str, String) {
    let (host, strings) = (&props.host, props.words.player());
    let (state, elapsed) = (host.time_state(), host.now().since(props.start));
    let is_slow = || {
        let clock = host.clock();
        !clock.is_advancing() || clock.effective_speed(host.has_steady_clock()) < Speed::REAL_TIME
    };
    let time = if props.is_precise && is_slow() {
        format_clock_time(elapsed)
    } else {
        format_minutes_seconds(elapsed)
    };
    let [running, paused, stepping, past] = strings.time_states;
    match state {
        TimeState::Running => (running, time),
        TimeState::Paused => (paused, time),
        TimeState::Stepping => (stepping, time),
        TimeState::WaitingForTyping => (paused, strings.paused_for_typing.to_owned()),
        TimeState::WaitingForFirstCommand => (paused, strings.paused_until_command.to_owned()),
        TimeState::LookingAhead => (paused, strings.looking_ahead.to_owned()),
        TimeState::Past => (past, time),
    }
}
