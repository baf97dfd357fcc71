//! The playback buttons: step back, play or pause, and step forward. The middle button shows the
//! action that a click performs.

use yew::prelude::*;

use ui_base::{
    command::UiCommand,
    drawing::icon::{Glyph, icon},
    i18n::Strings,
};
use ui_host::host::{Host, PlaybackClock, Session};

/// Renders the three playback buttons. `playing` is whether virtual time is advancing, either
/// normally or toward a jump's goal.
pub(super) fn render_playback_buttons(
    host: &Host,
    playing: bool,
    strings: &'static Strings,
) -> Html {
    let strings = &strings.bar;
    // Do what the label says rather than toggling, because time may have stopped since the last
    // render.
    let set_state = if playing {
        PlaybackClock::pause
    } else {
        PlaybackClock::play
    };
    let toggle = {
        let host = host.clone();
        Callback::from(move |()| host.set_clock(set_state))
    };
    let step = {
        let host = host.clone();
        Callback::from(move |()| {
            if host.read(Session::is_in_past) {
                host.step_through_history(true);
            } else {
                host.step();
            }
        })
    };
    let back = {
        let host = host.clone();
        Callback::from(move |()| host.step_through_history(false))
    };
    let (name, glyph) = if playing {
        (strings.pause, Glyph::Pause)
    } else {
        (strings.play, Glyph::Play)
    };
    html! {
        <div class="group">
            <button class="legacy-button" aria-label={strings.back} title={strings.back_title}
                aria-keyshortcuts={UiCommand::StepBack.shortcut()} onclick={back.reform(drop)}>
                { UiCommand::StepBack.bind(&back) }
                { icon(Glyph::StepBack) }
            </button>
            <button class="legacy-button" data-kind="main" aria-label={name} title={name}
                aria-description=""
                aria-keyshortcuts={UiCommand::TogglePlayback.shortcut()} onclick={toggle.reform(drop)}>
                { UiCommand::TogglePlayback.bind(&toggle) }
                { icon(glyph) }
            </button>
            <button class="legacy-button" aria-label={strings.step} title={strings.step_title}
                aria-keyshortcuts={UiCommand::StepForward.shortcut()} onclick={step.reform(drop)}>
                { UiCommand::StepForward.bind(&step) }
                { icon(Glyph::Step) }
            </button>
        </div>
    }
}
