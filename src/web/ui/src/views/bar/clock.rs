//! The virtual clock, shown in seconds with the microseconds dimmed. It is updated from animation
//! frames. Only the whole seconds are exposed to screen readers, which are notified of every
//! change.

use yew::prelude::*;

use ui_base::{i18n::Strings, platform::browser};
use ui_host::host::{Host, motion::use_animation};
use units::Micros;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub host: Host,
    pub words: &'static Strings,
}

/// Formats a time as the clock's three parts: seconds, milliseconds and microseconds.
fn format_clock_parts(now: Micros) -> [String; 3] {
    let micros = now.0 % 1_000_000;
    [
        now.as_secs().to_string(),
        format!(".{:03}", micros / 1_000),
        format!("{:03}", micros % 1_000),
    ]
}

#[component]
pub(super) fn VirtualClock(props: &Props) -> Html {
    let parts = [use_node_ref(), use_node_ref(), use_node_ref()];
    // Yew renders only the initial text. Later values are written directly to the DOM, and Yew
    // never overwrites them because its own value never changes.
    let initial = use_memo((), |()| format_clock_parts(props.host.now()));
    {
        let parts = parts.clone();
        use_animation(&props.host, move |frame| {
            if !frame.update_texts {
                return;
            }
            for (part, text) in parts.iter().zip(format_clock_parts(frame.now)) {
                browser::set_text(part, &text);
            }
        });
    }
    let [seconds, millis, micros] = parts;
    html! {
        <output class="clock" aria-label={props.words.bar.clock} aria-live="off"
            data-testid="clock">
            <span ref={seconds}>{ initial[0].clone() }</span>
            <span ref={millis} aria-hidden="true">{ initial[1].clone() }</span>
            <i ref={micros} aria-hidden="true">{ initial[2].clone() }</i>
            <abbr>{ props.words.bar.seconds }</abbr>
        </output>
    }
}
