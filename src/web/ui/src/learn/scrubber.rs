//! A thin slider over the session's time. Moving it rewinds the cluster, the store and the terminal.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::{
    Pane,
    host::{PageClock, Seek, Session},
    icon::{Glyph, icon},
    status::status,
};
use units::Micros;

/// The slider's positions. The last one is now.
const STEPS: u64 = 1_000;

#[component]
pub(super) fn Scrubber(pane: &Pane) -> Html {
    let (host, words) = (&pane.host, &pane.words.learn);
    let (at, end) = host.span();
    let position = if host.read(Session::past) {
        at.0 / (end.0 / STEPS).max(1)
    } else {
        STEPS
    };
    let oninput = {
        let host = host.clone();
        move |event: InputEvent| {
            let input = event.target_dyn_into::<HtmlInputElement>();
            let position = input.and_then(|input| input.value().parse::<u64>().ok());
            host.seek(match position {
                Some(position @ ..STEPS) => Seek::To(Micros(host.span().1.0 / STEPS * position)),
                _ => Seek::Now,
            });
        }
    };
    let is_running = host.clock().runs();
    let onclick = {
        let host = host.clone();
        move |_| {
            host.set_clock(if is_running {
                PageClock::stand
            } else {
                PageClock::play
            });
        }
    };
    let (label, glyph) = if is_running {
        (words.pause, Glyph::Pause)
    } else {
        (words.play, Glyph::Play)
    };
    html! {
        <div class="learn-time">
            <button type="button" aria-label={label} {onclick}>{ icon(glyph) }</button>
            <input type="range" min="0" max={STEPS.to_string()} value={position.to_string()}
                aria-label={words.rewind} data-testid="scrubber" {oninput} />
            { status(host, pane.words) }
        </div>
    }
}
