//! A task's clock: virtual time since it opened, written once a second.

use yew::prelude::*;

use crate::{browser, host::Host, motion::use_motion};
use session::task::OPENS;
use units::Micros;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub(super) host: Host,
    pub(super) name: AttrValue,
    /// What an exam gives.
    pub(super) most: AttrValue,
}

/// A span in minutes and seconds: `2:07`.
pub(super) fn written(span: Micros) -> String {
    format!("{}:{:02}", span.as_secs() / 60, span.as_secs() % 60)
}

#[component]
pub(super) fn TaskClock(props: &Props) -> Html {
    let text = use_node_ref();
    // Later texts are written past the drawing, which never changes.
    let first = use_memo((), |()| written(props.host.now().since(OPENS)));
    {
        let text = text.clone();
        use_motion(&props.host, move |frame| {
            browser::set_text(&text, &written(frame.now.since(OPENS)));
        });
    }
    html! {
        <span class="task-clock" role="timer" aria-label={props.name.clone()}>
            <b ref={text}>{ (*first).clone() }</b>{ " / " }{ &props.most }
        </span>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn seconds_have_two_digits() {
        let times = [0, 7, 60, 725].map(|secs| written(Micros::from_secs(secs)));
        assert_eq!(times, ["0:00", "0:07", "1:00", "12:05"]);
    }
}
