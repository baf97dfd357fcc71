//! The Workbench's time bar. It steps and jumps from event to event, and leaves rewinding to the timeline.

use yew::prelude::*;

use super::{
    jumps::render_jump_buttons, render_time_label, render_undo_buttons, skip::render_skip_button,
    speed::render_speed_menu, transport::render_playback_buttons,
};
use session::PaneData;
use ui_base::{components::Button, i18n::Strings};
use ui_features::i18n::FeatureStrings as _;
use ui_host::host::{Host, Session, use_host_updates};

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) host: Host,
    pub(crate) words: &'static Strings,
    /// Switches to the Learn view. `None` in an iframe, which cannot switch views.
    pub(crate) on_learn: Option<Callback<MouseEvent>>,
}

#[component]
pub(crate) fn WorkbenchTimeBar(props: &Props) -> Html {
    let (host, words) = (&use_host_updates(&props.host, PaneData::Store), props.words);
    html! {
        <div class="time-bar time-bar--workbench" role="toolbar" aria-label={words.bar.time}>
            if let Some(onclick) = props.on_learn.clone() {
                <span class="time-bar__view"><Button act="learn" {onclick}>{ words.learn().simple_view }</Button></span>
            }
            if !host.read(Session::is_guided) { { render_undo_buttons(host, words) } }
            { render_playback_buttons(host, host.clock().is_running(), words) }
            { render_jump_buttons(host, words) }
            { render_time_label(host, words, true) }
            { render_skip_button(host, None, words) }
            { render_speed_menu(host, words) }
        </div>
    }
}
