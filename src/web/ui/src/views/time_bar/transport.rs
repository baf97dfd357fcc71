//! The playback buttons: step back, play or pause, and step forward. The middle button shows the
//! action that a click performs.

use yew::prelude::*;

use ui_base::{
    command::UiCommand,
    components::{Button, Variant},
    drawing::icon::Glyph,
    i18n::Strings,
};
use ui_host::host::{Host, PlaybackClock};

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
        Callback::from(move |_| host.set_clock(set_state))
    };
    let (name, glyph) = if playing {
        (strings.pause, Glyph::Pause)
    } else {
        (strings.play, Glyph::Play)
    };
    html! {
        <>
            <Button variant={Variant::Quiet} icon={Glyph::StepBack} label={strings.back} title={strings.back_title}
                shortcut={UiCommand::StepBack.shortcut()} onclick={host.on_click(UiCommand::StepBack)} />
            <Button icon={glyph} label={name} title={name}
                shortcut={UiCommand::TogglePlayback.shortcut()} onclick={toggle} />
            <Button variant={Variant::Quiet} icon={Glyph::Step} label={strings.step} title={strings.step_title}
                shortcut={UiCommand::StepForward.shortcut()} onclick={host.on_click(UiCommand::StepForward)} />
        </>
    }
}
