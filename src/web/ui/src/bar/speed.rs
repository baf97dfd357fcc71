//! The speed's slider, and whether time slows from Enter until the answer.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::{
    host::{Host, PageClock, Speed},
    i18n::{Words, bar::Bar},
    terms::FieldTerm,
};

/// The slider with its reading.
pub(super) fn speed_slider(host: &Host, clock: PageClock, words: &'static Words) -> Html {
    let why = clock.outside.then_some(words.outside.pace);
    let words = &words.bar;
    let speed = if clock.outside {
        clock.rate()
    } else {
        clock.speed
    };
    let now = if clock.fast() {
        words.ahead.to_owned()
    } else {
        clock.rate().label()
    };
    let change = {
        let host = host.clone();
        Callback::from(move |event: InputEvent| {
            let slider: HtmlInputElement = event.target_unchecked_into();
            let stop = slider.value().parse().unwrap_or(0);
            host.set_clock(|clock| clock.speed = Speed::of_stop(stop));
        })
    };
    html! {
        <div class="speed">
            <input type="range" min="0" max={Speed::LAST_STOP.to_string()} step="1"
                aria-label={words.speed} aria-valuetext={speed.label()}
                value={speed.stop().to_string()} oninput={change}
                disabled={why.is_some()} title={why} />
            <div class="reading" data-slowed={clock.slowed.is_some().to_string()}>
                <b data-testid="speed">{ now }</b>
                { slowing(host, clock, words) }
            </div>
        </div>
    }
}

/// The switch: one click to "always 1×" and back.
fn slowing(host: &Host, clock: PageClock, words: &Bar) -> Html {
    let toggle = {
        let host = host.clone();
        Callback::from(move |_: MouseEvent| {
            host.set_clock(|clock| {
                clock.slows = !clock.slows;
                clock.slowed = None;
            });
        })
    };
    let slows = clock.slows;
    let text = match (slows, clock.slowed.is_some()) {
        (true, true) => words.until_answer,
        (true, false) => words.slows,
        (false, _) => words.never_slows,
    };
    html! {
        <button class="slowing" aria-pressed={slows.to_string()}
            data-explains={FieldTerm::Slowing.name()} onclick={toggle}>{ text }</button>
    }
}
