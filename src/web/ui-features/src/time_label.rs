//! The label that says whether time is running, paused or waiting for the user.

use yew::prelude::*;

use ui_base::{drawing::formatting::format_minutes_seconds, i18n::Strings, platform::browser};
use ui_host::host::{Host, TimeState, motion::use_animation};
use units::Micros;

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub host: Host,
    pub words: &'static Strings,
    /// The time that is shown as 0:00.
    #[prop_or_default]
    pub start: Micros,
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

fn describe_time(Props { host, words, start }: &Props) -> String {
    let (strings, time) = (
        &words.player,
        format_minutes_seconds(host.now().since(*start)),
    );
    match host.time_state() {
        TimeState::Running => (strings.running_at)(&time),
        TimeState::Paused => (strings.paused_at)(&time),
        TimeState::WaitingForTyping => strings.paused_for_typing.to_owned(),
        TimeState::WaitingForFirstCommand => strings.paused_until_command.to_owned(),
        TimeState::Past => (strings.looking_back_at)(&time),
    }
}
