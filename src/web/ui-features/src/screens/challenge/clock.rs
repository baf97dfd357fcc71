//! The challenge timer, which shows the simulated time since the challenge started, in whole
//! seconds.

use yew::prelude::*;

use session::task::START_TIME;
use ui_base::platform::browser;
use ui_host::host::{Host, motion::use_animation};
use units::Micros;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub(super) host: Host,
    pub(super) name: AttrValue,
    /// The formatted time limit that an exam would allow for the challenge.
    pub(super) most: AttrValue,
}

/// Formats a duration as minutes and seconds, such as `2:07`.
pub(super) fn format_minutes_seconds(duration: Micros) -> String {
    format!("{}:{:02}", duration.as_secs() / 60, duration.as_secs() % 60)
}

#[component]
pub(super) fn ChallengeTimer(props: &Props) -> Html {
    let text = use_node_ref();
    // Later values are written directly to the DOM, so the text that Yew renders must never change.
    let initial_text = use_memo((), |()| {
        format_minutes_seconds(props.host.now().since(START_TIME))
    });
    {
        let text = text.clone();
        use_animation(&props.host, move |frame| {
            browser::set_text(&text, &format_minutes_seconds(frame.now.since(START_TIME)));
        });
    }
    html! {
        <span class="task-clock" role="timer" aria-label={props.name.clone()}>
            <b ref={text}>{ (*initial_text).clone() }</b>{ " / " }{ &props.most }
        </span>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn timer_pads_seconds_to_two_digits() {
        let times = [0, 7, 60, 725].map(|secs| format_minutes_seconds(Micros::from_secs(secs)));
        assert_eq!(times, ["0:00", "0:07", "1:00", "12:05"]);
    }
}
