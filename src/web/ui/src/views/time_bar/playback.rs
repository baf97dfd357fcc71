//! The play button with its menu of speeds, and the buttons that step by one event.

use yew::prelude::*;

use super::{fixed_speed_reason, on_click};
use ui_base::{
    command::UiCommand,
    components::{Button, Menu, MenuItem, Target, Variant, anchor_menu},
    drawing::icon::{Glyph, icon},
    i18n::Strings,
};
use ui_host::host::{Host, PlaybackClock, Speed};

const MENU_ID: &str = "speed-menu";
/// The keyboard shortcuts and `sim speed` reach the other speeds.
const SPEEDS: [u64; 4] = [10, 100, 1_000, 10_000];

/// Renders a button in two parts. One plays or pauses, and the other opens the menu of speeds.
pub(super) fn render_play_button(host: &Host, words: &'static Strings) -> Html {
    let strings = &words.bar;
    let (label, title, icon) = match host.can_pause() {
        true if host.has_playground_clock() => (strings.pause, strings.pause_title, Glyph::Pause),
        true => (strings.pause, strings.pause, Glyph::Pause),
        false => (strings.play, strings.play, Glyph::Play),
    };
    // The button does what it says, even if the clock has changed since it was drawn.
    let onclick = match host.can_pause() {
        true => on_click(host, Host::pause),
        false => on_click(host, |host| host.set_clock(PlaybackClock::play)),
    };
    html! {
        <span class="time-bar__playback">
            <span class="time-bar__play">
                <Button variant={Variant::Quiet} test_id="play" {icon} {label} {title}
                    shortcut={UiCommand::TogglePlayback.shortcut()} {onclick} />
            </span>
            { render_speed_menu(host, words) }
        </span>
    }
}

fn render_speed_menu(host: &Host, words: &'static Strings) -> Html {
    let fixed_reason = fixed_speed_reason(host, words);
    let (clock, strings) = (host.clock(), &words.bar);
    let item = |speed: Speed| {
        let host = host.clone();
        html! {
            <MenuItem is_checked={clock.speed == speed} target={Target::Close(MENU_ID)}
                onclick={move |_| host.set_clock(|clock| clock.speed = speed)}>{ speed.label() }</MenuItem>
        }
    };
    let toggle_slowing = on_click(host, |host| {
        host.set_clock(|clock| (clock.auto_slow, clock.slowed_for) = (!clock.auto_slow, None));
    });
    let current = if clock.is_fast_forwarding() {
        strings.fast_forward.to_owned()
    } else {
        clock.effective_speed(host.has_steady_clock()).label()
    };
    html! {
        <span class="time-bar__speed">
            <Button variant={Variant::Quiet} act="speed" target={Target::Menu(MENU_ID)} onclick={anchor_menu}
                disabled={fixed_reason.is_some()} title={fixed_reason.unwrap_or(strings.speed)}>
                <span class="unseen">{ strings.speed }</span><b data-testid="speed">{ current }</b>{ icon(Glyph::Down) }
            </Button>
            <Menu id={MENU_ID} label={strings.speed}>
                { for SPEEDS.map(Speed).map(item) }
                <hr />
                <MenuItem act="slowing" is_checked={clock.auto_slow} note={if clock.auto_slow { words.menu.on } else { words.menu.off }}
                    onclick={toggle_slowing}>{ strings.auto_slow }</MenuItem>
            </Menu>
        </span>
    }
}

/// The buttons keep their room while time runs, but are shown only once it stands still.
pub(super) fn render_step_buttons(host: &Host, words: &'static Strings) -> Html {
    let strings = &words.bar;
    html! {
        <span class="time-bar__steps" data-running={host.clock().playing.then_some("true")}>
            <Button variant={Variant::Quiet} icon={Glyph::StepBack} label={strings.back} title={strings.back_title}
                shortcut={UiCommand::StepBack.shortcut()} onclick={host.on_click(UiCommand::StepBack)} />
            <Button variant={Variant::Quiet} icon={Glyph::Step} label={strings.step} title={strings.step_title}
                shortcut={UiCommand::StepForward.shortcut()} onclick={host.on_click(UiCommand::StepForward)} />
        </span>
    }
}
