//! The virtual clock: seconds, with the microseconds dimmed. It is written once per frame; a screen
//! reader, which hears of every change, has the seconds alone.

use yew::prelude::*;

use crate::{browser, host::Host, i18n::Words, motion::use_motion};
use units::Micros;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub host: Host,
    pub words: &'static Words,
}

/// Seconds, milliseconds, microseconds.
fn digits(now: Micros) -> [String; 3] {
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
    // The first text is the drawn one; later ones are written past the drawing, which never
    // changes and so never writes over them.
    let first = use_memo((), |()| digits(props.host.now()));
    {
        let parts = parts.clone();
        use_motion(&props.host, move |frame| {
            if !frame.texts {
                return;
            }
            for (part, text) in parts.iter().zip(digits(frame.now)) {
                browser::set_text(part, &text);
            }
        });
    }
    let [seconds, millis, micros] = parts;
    html! {
        <output class="clock" aria-label={props.words.bar.clock} aria-live="off"
            data-testid="clock">
            <span ref={seconds}>{ first[0].clone() }</span>
            <span ref={millis} aria-hidden="true">{ first[1].clone() }</span>
            <i ref={micros} aria-hidden="true">{ first[2].clone() }</i>
            <abbr>{ props.words.bar.seconds }</abbr>
        </output>
    }
}
