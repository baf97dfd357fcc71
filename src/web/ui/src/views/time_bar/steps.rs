//! The buttons that step back and forward by one event.

use yew::prelude::*;

use ui_base::{
    command::UiCommand,
    components::{Button, Variant},
    drawing::icon::Glyph,
    i18n::Strings,
};
use ui_host::host::Host;

/// Hidden buttons keep their place, because dragging the slider pauses the clock, and must not move the slider.
pub(super) fn render_step_buttons(host: &Host, is_shown: bool, words: &'static Strings) -> Html {
    let strings = &words.bar;
    html! {
        <span class="time-bar__steps" data-shown={is_shown.to_string()}>
            <Button variant={Variant::Quiet} icon={Glyph::StepBack} label={strings.back} title={strings.back_title}
                shortcut={UiCommand::StepBack.shortcut()} onclick={host.on_click(UiCommand::StepBack)} />
            <Button variant={Variant::Quiet} icon={Glyph::Step} label={strings.step} title={strings.step_title}
                shortcut={UiCommand::StepForward.shortcut()} onclick={host.on_click(UiCommand::StepForward)} />
        </span>
    }
}
