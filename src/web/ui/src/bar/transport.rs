//! Step back, play or pause, step. The button shows what pressing it does.

use yew::prelude::*;

use crate::{
    host::{Host, PageClock, Session},
    i18n::Words,
    icon::{Glyph, icon},
};

/// The three buttons; `playing` says whether virtual time flows, by itself or to a goal.
pub(super) fn transport(host: &Host, playing: bool, words: &'static Words) -> Html {
    let words = &words.bar;
    // It does what it says, though time may have stopped by itself since.
    let act = if playing {
        PageClock::stand
    } else {
        PageClock::play
    };
    let toggle = {
        let host = host.clone();
        Callback::from(move |_: MouseEvent| host.set_clock(act))
    };
    let step = {
        let host = host.clone();
        Callback::from(move |_: MouseEvent| {
            if host.read(Session::past) {
                host.turn(true);
            } else {
                host.step();
            }
        })
    };
    let back = {
        let host = host.clone();
        Callback::from(move |_: MouseEvent| host.turn(false))
    };
    let (name, glyph) = if playing {
        (words.pause, Glyph::Pause)
    } else {
        (words.play, Glyph::Play)
    };
    html! {
        <div class="group">
            <button class="button" aria-label={words.back} title={words.back_title}
                aria-keyshortcuts="," onclick={back}>
                { icon(Glyph::Back) }
            </button>
            <button class="button" data-kind="main" aria-label={name} title={name}
                aria-description=""
                aria-keyshortcuts="Space" onclick={toggle}>
                { icon(glyph) }
            </button>
            <button class="button" aria-label={words.step} title={words.step_title}
                aria-keyshortcuts="." onclick={step}>
                { icon(Glyph::Step) }
            </button>
        </div>
    }
}
