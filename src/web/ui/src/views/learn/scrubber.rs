//! A thin slider over the session's time. Moving it rewinds the cluster, the store and the
//! terminal.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::views::status::render_status_bar;
use ui_base::drawing::icon::{Glyph, icon};
use ui_host::{
    PanelProps,
    host::{PlaybackClock, Seek, Session},
};
use units::Micros;

/// The slider's maximum value, which represents the present.
const SLIDER_MAX: u64 = 1_000;

#[component]
pub(super) fn Scrubber(pane: &PanelProps) -> Html {
    let (host, strings) = (&pane.host, &pane.words.learn);
    let (at, end) = host.playhead_and_branch_end();
    let position = if host.read(Session::is_in_past) {
        at.0 / (end.0 / SLIDER_MAX).max(1)
    } else {
        SLIDER_MAX
    };
    let oninput = {
        let host = host.clone();
        move |event: InputEvent| {
            let input = event.target_dyn_into::<HtmlInputElement>();
            let position = input.and_then(|input| input.value().parse::<u64>().ok());
            host.seek(match position {
                Some(position @ ..SLIDER_MAX) => Seek::To(Micros(
                    host.playhead_and_branch_end().1.0 / SLIDER_MAX * position,
                )),
                _ => Seek::Now,
            });
        }
    };
    let is_running = host.clock().is_running();
    let onclick = {
        let host = host.clone();
        move |_| {
            host.set_clock(if is_running {
                PlaybackClock::pause
            } else {
                PlaybackClock::play
            });
        }
    };
    let (label, glyph) = if is_running {
        (strings.pause, Glyph::Pause)
    } else {
        (strings.play, Glyph::Play)
    };
    html! {
        <div class="learn-time">
            <button type="button" aria-label={label} {onclick}>{ icon(glyph) }</button>
            <input type="range" min="0" max={SLIDER_MAX.to_string()} value={position.to_string()}
                aria-label={strings.rewind} data-testid="scrubber" {oninput} />
            { render_status_bar(host, pane.words) }
        </div>
    }
}
