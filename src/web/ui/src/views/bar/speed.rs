//! The speed slider, and the toggle that slows time from when a command is entered until its
//! response arrives.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use ui_base::{
    drawing::glossary::FieldTerm,
    i18n::{Strings, bar::Bar},
};
use ui_host::host::{Host, PlaybackClock, Speed};

/// Renders the speed slider and the current speed.
pub(super) fn render_speed_slider(
    host: &Host,
    clock: PlaybackClock,
    strings: &'static Strings,
) -> Html {
    let disabled_reason = clock
        .has_external_clients
        .then_some(strings.external_clients.fixed_speed);
    let strings = &strings.bar;
    let speed = if clock.has_external_clients {
        clock.effective_speed()
    } else {
        clock.speed
    };
    let rate_label = if clock.is_fast_forwarding() {
        strings.fast_forward.to_owned()
    } else {
        clock.effective_speed().label()
    };
    let change = {
        let host = host.clone();
        Callback::from(move |event: InputEvent| {
            let slider: HtmlInputElement = event.target_unchecked_into();
            let stop = slider.value().parse().unwrap_or(0);
            host.set_clock(|clock| clock.speed = Speed::from_slider_stop(stop));
        })
    };
    html! {
        <div class="speed">
            <input type="range" min="0" max={Speed::LAST_SLIDER_STOP.to_string()} step="1"
                aria-label={strings.speed} aria-valuetext={speed.label()}
                value={speed.slider_stop().to_string()} oninput={change}
                disabled={disabled_reason.is_some()} title={disabled_reason} />
            <div class="reading" data-slowed={clock.slowed_for.is_some().to_string()}>
                <b data-testid="speed">{ rate_label }</b>
                { render_slow_motion_toggle(host, clock, strings) }
            </div>
        </div>
    }
}

/// Renders the button that turns automatic slow motion for commands on or off.
fn render_slow_motion_toggle(host: &Host, clock: PlaybackClock, strings: &Bar) -> Html {
    let toggle = {
        let host = host.clone();
        Callback::from(move |_: MouseEvent| {
            host.set_clock(|clock| {
                clock.auto_slow = !clock.auto_slow;
                clock.slowed_for = None;
            });
        })
    };
    let slows = clock.auto_slow;
    let text = match (slows, clock.slowed_for.is_some()) {
        (true, true) => strings.until_response,
        (true, false) => strings.auto_slow_on,
        (false, _) => strings.auto_slow_off,
    };
    html! {
        <button class="slowing" aria-pressed={slows.to_string()}
            data-explains={FieldTerm::Slowing.name()} onclick={toggle}>{ text }</button>
    }
}
