//! The label that says whether time is running, paused or waiting for the user.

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
    let node = use_node_ref();
    // Later values are written directly to the DOM, so the text that Yew renders must never change.
    let initial_text = use_memo((), |()| describe_time(props));
    let (animated, props) = (node.clone(), props.clone());
    use_animation(&props.host.clone(), move |frame| {
        if frame.update_texts {
            browser::set_text(&animated, &describe_time(&props));
        }
    });
    html! { <span ref={node} class="time-label" data-testid="time-label">{ (*initial_text).clone() }</span> }
}

fn describe_time(props: &Props) -> String {
    let (host, strings) = (&props.host, props.words.player());
    let (state, elapsed) = (host.time_state(), host.now().since(props.start));
    let is_slow = || {
        let clock = host.clock();
        !clock.is_advancing() || clock.effective_speed(host.mode()) < Speed::REAL_TIME
    };
    let time = if props.is_precise && is_slow() {
        format_clock_time(elapsed)
    } else {
        format_minutes_seconds(elapsed)
    };
    match state {
        TimeState::Running => (strings.running_at)(&time),
        TimeState::Paused => (strings.paused_at)(&time),
        TimeState::Waiting => (strings.waiting_at)(&time),
        TimeState::WaitingForTyping => strings.paused_for_typing.to_owned(),
        TimeState::WaitingForFirstCommand => strings.paused_until_command.to_owned(),
        TimeState::LookingAhead => strings.looking_ahead.to_owned(),
        TimeState::Past => (strings.looking_back_at)(&time),
    }
}
